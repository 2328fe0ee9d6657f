/* Reads a PNG file with libpng. */
#include "evidenced/base/limits.h"
#include "synthesis/formats/figures/picture_readers.h"

#include <png.h>

static void read_bytes(png_structp png, png_bytep into, size_t size_bytes) {
    struct evd_text *rest = png_get_io_ptr(png);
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

static void read_rows(png_structp png, png_infop info) {
    const int pass_count = png_set_interlace_handling(png);
    png_read_update_info(png, info);
    for (int pass = 0; pass < pass_count; pass++)
        for (uint32_t row = png_get_image_height(png, info); row > 0; row--)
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
    struct evd_text rest = picture->bytes;
    png_structp png = png_create_read_struct(PNG_LIBPNG_VER_STRING, NULL, fail, ignore_warning);
    png_infop info = png == NULL ? NULL : png_create_info_struct(png);
    if (info != NULL) png_set_read_fn(png, &rest, read_bytes);
    const bool is_sound = info != NULL && try_read(png, info, picture, extent);
    png_destroy_read_struct(&png, &info, NULL);
    return is_sound ? EVD_PICTURE_SOUND : EVD_PICTURE_DAMAGED;
}
