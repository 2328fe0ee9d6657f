/* Reads a JPEG file with libjpeg. */
#include "evidenced/base/limits.h"
#include "synthesis/formats/figures/picture_readers.h"

#include <setjmp.h>

#include <jpeglib.h>

#include <jerror.h>

/* A progressive file is decoded in memory, and each scan is a pass over all of it. Encoders write about ten. */
enum { MOST_COEFFICIENT_BYTES = 256 * EVD_MIB, MOST_SCANS = 64 };
enum { EXIF_MARKER = JPEG_APP0 + 1, LENGTH_BYTES = 2, DRAWN_BITS = 8 };

/* Exif data. */

/* Big-endian. */
static uint32_t number_at(const uint8_t *bytes, size_t size_bytes) {
    uint32_t number = 0;
    for (size_t i = 0; i < size_bytes; i++)
        number = number << 8 | bytes[i];
    return number;
}

static uint32_t tiff_number(const uint8_t *tiff, size_t at, size_t size_bytes) {
    const uint32_t number = number_at(tiff + at, size_bytes);
    return tiff[0] == 'M' ? number : __builtin_bswap32(number) >> (32 - 8 * size_bytes);
}

/* A camera stores an upright photo on its side, and says so in the first directory of the Exif data. */
static bool is_on_its_side(const uint8_t *data, size_t size_bytes) {
    enum { NAME_BYTES = 6, TIFF_HEADER_BYTES = 8, ENTRY_BYTES = 12, ORIENTATION = 0x112, FIRST_ON_SIDE = 5, LAST = 8 };
    if (size_bytes < NAME_BYTES + TIFF_HEADER_BYTES || memcmp(data, "Exif\0", NAME_BYTES) != 0) return false;
    const uint8_t *tiff = data + NAME_BYTES;
    const size_t end = size_bytes - NAME_BYTES, directory = tiff_number(tiff, 4, 4);
    if (directory > end - 2) return false;
    for (size_t left = tiff_number(tiff, directory, 2), at = directory + 2; left > 0 && end - at >= ENTRY_BYTES;
         left--, at += ENTRY_BYTES) {
        const uint32_t value = tiff_number(tiff, at + 8, 2);
        if (tiff_number(tiff, at, 2) == ORIENTATION) return value >= FIRST_ON_SIDE && value <= LAST;
    }
    return false;
}

/* The library's callbacks. Its own would print and exit. */

struct reader {
    struct jpeg_decompress_struct jpeg;
    struct jpeg_error_mgr errors;
    struct jpeg_progress_mgr progress;
    jmp_buf escape;
    enum evd_picture_fault fault;
    bool is_turned;
};

static _Noreturn void stop(struct reader *reader, enum evd_picture_fault fault) {
    reader->fault = fault;
    longjmp(reader->escape, 1);
}

static void fail(j_common_ptr jpeg) {
    const bool is_rare = jpeg->err->msg_code == JERR_SOF_UNSUPPORTED || jpeg->err->msg_code == JERR_BAD_PRECISION;
    stop(jpeg->client_data, is_rare ? EVD_PICTURE_RARE_JPEG : EVD_PICTURE_DAMAGED);
}

/* The library only warns of missing or corrupt pixels, and makes some up. These warnings cost no pixel. */
static void fail_on_warning(j_common_ptr jpeg, int level) {
    const int code = jpeg->err->msg_code;
    const bool is_harmless = code == JWRN_EXTRANEOUS_DATA || code == JWRN_JFIF_MAJOR || code == JWRN_ADOBE_XFORM ||
                             code == JWRN_NOT_SEQUENTIAL;
    if (level < 0 && !is_harmless) stop(jpeg->client_data, EVD_PICTURE_DAMAGED);
}

static void limit_scans(j_common_ptr jpeg) {
    struct reader *reader = jpeg->client_data;
    if (reader->jpeg.input_scan_number > MOST_SCANS) stop(reader, EVD_PICTURE_COSTLY_JPEG);
}

/* Reads the segment in place, since the source holds the whole file. jpeg_save_markers takes quadratic time. */
static boolean read_exif(j_decompress_ptr jpeg) {
    struct reader *reader = jpeg->client_data;
    const uint8_t *segment = jpeg->src->next_input_byte;
    const size_t left_bytes = jpeg->src->bytes_in_buffer;
    const size_t size_bytes = left_bytes < LENGTH_BYTES ? 0 : number_at(segment, LENGTH_BYTES);
    if (size_bytes < LENGTH_BYTES || size_bytes > left_bytes) stop(reader, EVD_PICTURE_DAMAGED);
    reader->is_turned |= is_on_its_side(segment + LENGTH_BYTES, size_bytes - LENGTH_BYTES);
    jpeg->src->skip_input_data(jpeg, (long)size_bytes);
    return TRUE;
}

/* Reading. */

static size_t coefficient_bytes(struct jpeg_decompress_struct *jpeg) {
    size_t block_count = 0;
    for (int i = 0; i < jpeg->num_components; i++)
        block_count += (size_t)jpeg->comp_info[i].width_in_blocks * jpeg->comp_info[i].height_in_blocks;
    return jpeg_has_multiple_scans(jpeg) ? block_count * sizeof(JBLOCK) : 0;
}

static void read_header(struct reader *reader, struct evd_picture *picture) {
    struct jpeg_decompress_struct *jpeg = &reader->jpeg;
    jpeg_mem_src(jpeg, (const unsigned char *)picture->bytes.bytes, picture->bytes.size_bytes);
    jpeg_set_marker_processor(jpeg, EXIF_MARKER, read_exif);
    (void)jpeg_read_header(jpeg, TRUE);
    if (jpeg->arith_code || jpeg->data_precision != DRAWN_BITS) stop(reader, EVD_PICTURE_RARE_JPEG);
    if (coefficient_bytes(jpeg) > MOST_COEFFICIENT_BYTES) stop(reader, EVD_PICTURE_COSTLY_JPEG);
    picture->width = reader->is_turned ? jpeg->image_height : jpeg->image_width;
    picture->height = reader->is_turned ? jpeg->image_width : jpeg->image_height;
    picture->decoding_bytes = coefficient_bytes(jpeg) + EVD_MIB;
}

/* At an eighth of the size, which reads every coefficient all the same. */
static void read_rows(struct jpeg_decompress_struct *jpeg) {
    jpeg->scale_num = 1;
    jpeg->scale_denom = DCTSIZE;
    (void)jpeg_start_decompress(jpeg);
    JSAMPARRAY row = jpeg->mem->alloc_sarray((j_common_ptr)jpeg, JPOOL_IMAGE,
                                             jpeg->output_width * (JDIMENSION)jpeg->output_components, 1);
    while (jpeg->output_scanline < jpeg->output_height)
        (void)jpeg_read_scanlines(jpeg, row, 1);
    (void)jpeg_finish_decompress(jpeg);
}

static void try_read(struct reader *reader, struct evd_picture *picture, enum evd_picture_extent extent) {
    if (setjmp(reader->escape) != 0) return;
    jpeg_create_decompress(&reader->jpeg);
    reader->jpeg.progress = &reader->progress;
    read_header(reader, picture);
    if (extent == EVD_PICTURE_WHOLE) read_rows(&reader->jpeg);
}

enum evd_picture_fault evd_jpeg_read(struct evd_picture *picture, enum evd_picture_extent extent) {
    struct reader reader = {.progress.progress_monitor = limit_scans, .fault = EVD_PICTURE_SOUND};
    reader.jpeg.err = jpeg_std_error(&reader.errors);
    reader.jpeg.client_data = &reader;
    reader.errors.error_exit = fail;
    reader.errors.emit_message = fail_on_warning;
    try_read(&reader, picture, extent);
    jpeg_destroy_decompress(&reader.jpeg);
    return reader.fault;
}
