/* Reads a PNG file with libpng. */
#include "evidenced/base/limits.h"
#include "synthesis/formats/figures/picture_readers.h"

#include <png.h>

enum { IDAT = 0x49444154, MOST_SURPLUS_BYTES = 64 * EVD_KIB };

struct source {
    struct evd_text rest;
    size_t allowed_bytes; /* of further compressed pixels */
};

static void read_bytes(png_structp png, png_bytep into, size_t size_bytes) {
    struct source *source = png_get_io_ptr(png);
    struct evd_text *rest = &source->rest;
    if ((png_get_io_state(png) & PNG_IO_CHUNK_DATA) != 0 && png_get_io_chunk_type(png) == IDAT) {
        if (size_bytes > source->allowed_bytes) png_error(png, "too many pixels");
        source->allowed_bytes -= size_bytes;
    }
    if (size_bytes > rest->size_bytes) png_error(png, "cut short");
    memcpy(into, rest->bytes, size_bytes);
    *rest = (struct evd_text){rest->bytes + size_bytes, rest->size_bytes - size_bytes};
}

/* The library's own handlers print. */

static void fail(png_structp png, png_const_charp message) {
    (void)message;
    png_longjmp(png, 1);
}

static void ignore_warning(png_structp png, png_const_charp message) {
    (void)png;
    (void)message;
}

static void read_header(png_structp png, png_infop info, struct evd_picture *picture) {
    png_set_user_limits(png, PNG_UINT_31_MAX, PNG_UINT_31_MAX); /* evd_picture_of has a message for ours */
    png_set_crc_action(png, PNG_CRC_ERROR_QUIT, PNG_CRC_ERROR_QUIT);
    png_set_keep_unknown_chunks(png, PNG_HANDLE_CHUNK_NEVER, NULL, -1); /* so no text or profile is inflated */
    png_read_info(png, info);
    picture->width = png_get_image_width(png, info);
    picture->height = png_get_image_height(png, info);
    picture->decoding_bytes = 2 * png_get_rowbytes(png, info) + 64 * EVD_KIB;
}

/* With the last row the library inflates the rest of the stream, which can be a thousand times its size. */
static void read_rows(png_structp png, png_infop info) {
    struct source *source = png_get_io_ptr(png);
    const int pass_count = png_set_interlace_handling(png);
    png_read_update_info(png, info);
    for (size_t left = (size_t)pass_count * png_get_image_height(png, info); left > 1; left--)
        png_read_row(png, NULL, NULL);
    source->allowed_bytes = 2 * png_get_rowbytes(png, info) + MOST_SURPLUS_BYTES;
    png_read_row(png, NULL, NULL);
    png_read_end(png, info);
}

static bool try_read(png_structp png, png_infop info, struct evd_picture *picture, enum evd_picture_extent extent) {
    if (setjmp(png_jmpbuf(png)) != 0) return false;
    read_header(png, info, picture);
    if (extent == EVD_PICTURE_WHOLE) read_rows(png, info);
    return true;
}

enum evd_picture_fault evd_png_read(struct evd_picture *picture, enum evd_picture_extent extent) {
    struct source source = {.rest = picture->bytes, .allowed_bytes = SIZE_MAX};
    png_structp png = png_create_read_struct(PNG_LIBPNG_VER_STRING, NULL, fail, ignore_warning);
    png_infop info = png == NULL ? NULL : png_create_info_struct(png);
    if (info != NULL) png_set_read_fn(png, &source, read_bytes);
    const bool is_sound = info != NULL && try_read(png, info, picture, extent);
    png_destroy_read_struct(&png, &info, NULL);
    return is_sound ? EVD_PICTURE_SOUND : EVD_PICTURE_DAMAGED;
}
