/* A picture inside SVG, so that every writer of figures takes it, and a version stores its bytes. */
#include "evidenced/synthesis/formats/figures/figure_pages.h"
#include "evidenced/synthesis/formats/figures/picture.h"
#include "synthesis/formats/figures/svg_text.h"

#include <assert.h>
#include <math.h>

/* The tags, and a name and a caption in which every byte is escaped. */
enum { FRAME_BYTES = 16 * EVD_KIB };

static_assert(EVD_LIMIT_FIGURE_BYTES <= EVD_LIMIT_SHOWN_FIGURES_BYTES, "a manuscript shows the largest figure");
static_assert(EVD_LIMIT_FIGURE_BYTES < EVD_LIMIT_DOCUMENT_BYTES / 2, "a figure is one document");
static_assert(EVD_LIMIT_FIGURE_BYTES / 3 * 4 + FRAME_BYTES < 10000000, "libxml2 reads no longer attribute");
static_assert(EVD_LIMIT_SHOWN_FIGURES_BYTES / 3 * 4 + (size_t)EVD_LIMIT_SYNTHESES * FRAME_BYTES <=
                  EVD_LIMIT_PICTURE_PAGES_BYTES,
              "the pages of all shown figures fit");

struct evd_text evd_picture_page(const struct evd_picture *picture, struct evd_text title, struct evd_text description,
                                 struct evd_arena *arena) {
    assert(picture->fault == EVD_PICTURE_SOUND);
    const double scale =
        fmin(1, fmin((double)EVD_FIGURE_WIDTH / picture->width, (double)EVD_FIGURE_HEIGHT / picture->height));
    const int width = (int)fmax(1, round(scale * picture->width)),
              height = (int)fmax(1, round(scale * picture->height));
    struct evd_buffer out;
    evd_buffer_init(&out, arena, picture->bytes.size_bytes / 3 * 4 + FRAME_BYTES);
    evd_svg_begin_with(" data-page=\"1\" data-pages=\"1\"", width, height, title, description, &out);
    evd_buffer_print(&out, EVD_SVG_IMAGE_START "%s;base64,", picture->format);
    evd_buffer_add_base64(&out, picture->bytes);
    evd_buffer_print(&out, "\" width=\"%d\" height=\"%d\"/>\n</svg>\n", width, height);
    return evd_buffer_text(&out);
}
