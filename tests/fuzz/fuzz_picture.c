/* Any bytes as an uploaded figure: the decoders return, and what they accept is within the limits. */
#include "evidenced/base/limits.h"
#include "evidenced/synthesis/formats/figures/picture.h"

#include "expect.h"

/* Larger pictures only slow the search down. */
enum { MOST_DECODED_PIXELS = 1000000 };

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    const struct evd_picture picture = evd_picture_of((struct evd_text){(const char *)data, size});
    if (picture.fault != EVD_PICTURE_SOUND) return 0;
    const uint64_t pixel_count = (uint64_t)picture.width * picture.height;
    EXPECT(pixel_count > 0 && pixel_count <= EVD_LIMIT_FIGURE_PIXELS);
    if (pixel_count <= MOST_DECODED_PIXELS) (void)evd_picture_decode(&picture);
    return 0;
}
