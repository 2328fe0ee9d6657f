#include "evidenced/synthesis/formats/figures/picture.h"

#include "evidenced/base/limits.h"
#include "synthesis/formats/figures/picture_readers.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

static const struct format {
    struct evd_text signature;
    enum evd_picture_fault (*read)(struct evd_picture *picture, enum evd_picture_extent extent);
} png = {EVD_TEXT_INIT("\x89PNG\r\n\x1a\n"), evd_png_read}, jpeg = {EVD_TEXT_INIT("\xff\xd8\xff"), evd_jpeg_read};

static bool has_format(struct evd_text bytes, const struct format *format) {
    const size_t size_bytes = format->signature.size_bytes;
    return bytes.size_bytes >= size_bytes && memcmp(bytes.bytes, format->signature.bytes, size_bytes) == 0;
}

static enum evd_picture_fault read_picture(struct evd_picture *picture, enum evd_picture_extent extent) {
    const struct format *format = has_format(picture->bytes, &png) ? &png : &jpeg;
    return has_format(picture->bytes, format) ? format->read(picture, extent) : EVD_PICTURE_OTHER_FORMAT;
}

static bool has_too_many_pixels(const struct evd_picture *picture) {
    return picture->width > EVD_LIMIT_FIGURE_SIDE_PIXELS || picture->height > EVD_LIMIT_FIGURE_SIDE_PIXELS ||
           (uint64_t)picture->width * picture->height > EVD_LIMIT_FIGURE_PIXELS;
}

struct evd_picture evd_picture_of(struct evd_text bytes) {
    struct evd_picture picture = {.format = has_format(bytes, &png) ? "png" : "jpeg", .bytes = bytes};
    picture.fault = read_picture(&picture, EVD_PICTURE_HEADER);
    if (picture.fault == EVD_PICTURE_SOUND && has_too_many_pixels(&picture))
        picture.fault = EVD_PICTURE_TOO_MANY_PIXELS;
    return picture;
}

enum evd_picture_fault evd_picture_decode(const struct evd_picture *picture) {
    assert(picture->fault == EVD_PICTURE_SOUND);
    struct evd_picture again = *picture;
    return read_picture(&again, EVD_PICTURE_WHOLE);
}

struct evd_text evd_picture_fault_sentence(const struct evd_picture *picture, struct evd_arena *arena) {
    switch (picture->fault) {
    case EVD_PICTURE_OTHER_FORMAT: return EVD_TEXT("This is not a PNG or JPEG file.");
    case EVD_PICTURE_DAMAGED: return EVD_TEXT("This image is damaged or cut short.");
    case EVD_PICTURE_RARE_JPEG: return EVD_TEXT("Browsers cannot show this kind of JPEG file.");
    case EVD_PICTURE_TOO_MANY_PIXELS:
        return evd_text_print(arena,
                              "This image has %" PRIu32 " × %" PRIu32 " pixels. A figure has at most %d a side, and %d "
                              "million in all.",
                              picture->width, picture->height, EVD_LIMIT_FIGURE_SIDE_PIXELS,
                              EVD_LIMIT_FIGURE_PIXELS / 1000000);
    case EVD_PICTURE_COSTLY_JPEG: return EVD_TEXT("This progressive JPEG file is too large to decode.");
    case EVD_PICTURE_SOUND: break;
    }
    return EVD_TEXT("");
}

const char *evd_picture_fault_advice(enum evd_picture_fault fault) {
    switch (fault) {
    case EVD_PICTURE_OTHER_FORMAT: return "Save the figure in one of these.";
    case EVD_PICTURE_DAMAGED: return "Save the figure again.";
    case EVD_PICTURE_RARE_JPEG: return "Save the figure as PNG.";
    case EVD_PICTURE_TOO_MANY_PIXELS: return "Save it at a lower resolution.";
    case EVD_PICTURE_COSTLY_JPEG: return "Save the figure as PNG or baseline JPEG.";
    case EVD_PICTURE_SOUND: break;
    }
    return "";
}
