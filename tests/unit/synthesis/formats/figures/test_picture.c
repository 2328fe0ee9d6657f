#include "../../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/base/budget.h"
#include "evidenced/base/limits.h"
#include "evidenced/synthesis/formats/figures/picture.h"
#include "evidenced/synthesis/reports/counts_themes_outside/decoded_picture.h"

#include <endian.h>
#include <zlib.h>

static struct evd_arena arena = {.cap_bytes = 64 << 20};

/* One grey pixel. */
static const struct evd_text png =
    EVD_TEXT_INIT("\x89\x50\x4e\x47\x0d\x0a\x1a\x0a"
                  "\x00\x00\x00\x0d\x49\x48\x44\x52\x00\x00\x00\x01\x00\x00\x00\x01\x08\x00\x00\x00\x00\x3a\x7e\x9b\x55"
                  "\x00\x00\x00\x0a\x49\x44\x41\x54\x78\x9c\x63\x88\x02\x00\x00\x5c\x00\x5b\xd8\xb4\x56\x5a"
                  "\x00\x00\x00\x00\x49\x45\x4e\x44\xae\x42\x60\x82");

#define ONES_8   "\1\1\1\1\1\1\1\1"
#define ONE_CODE "\1\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0"

/* A comment, a grey frame of 24 by 8 pixels, its tables, a scan of three blocks, and the end. */
static const struct evd_text jpeg = EVD_TEXT_INIT(
    "\xff\xd8\xff\xfe\x00\x04\xff\xd9"
    "\xff\xff\xc0\x00\x0b\x08\x00\x08\x00\x18\x01\x01\x11\x00"
    "\xff\xdb\x00\x43\x00" ONES_8 ONES_8 ONES_8 ONES_8 ONES_8 ONES_8 ONES_8 ONES_8 "\xff\xc4\x00\x14\x00" ONE_CODE
    "\xff\xc4\x00\x14\x10" ONE_CODE "\xff\xda\x00\x08\x01\x01\x00\x00\x3f\x00\x03\xff\xd9");

enum { AT_MARKER = 10, AT_BITS = 13, AT_HEIGHT = 14, AT_WIDTH = 16 };

static enum evd_picture_fault fault_of(struct evd_text file) {
    const struct evd_picture picture = evd_picture_of(file);
    return picture.fault == EVD_PICTURE_SOUND ? evd_picture_decode(&picture) : picture.fault;
}

static struct evd_text changed(struct evd_text file, size_t at, char byte) {
    char *copy = evd_arena_copy(&arena, file.bytes, file.size_bytes);
    copy[at] = byte;
    return (struct evd_text){copy, file.size_bytes};
}

static enum evd_picture_fault fault_with(struct evd_text file, size_t at, char byte) {
    return fault_of(changed(file, at, byte));
}

START_TEST(a_file_that_is_cut_anywhere_is_refused) {
    const struct evd_text files[] = {png, jpeg};
    for (size_t i = 0; i < 2; i++) {
        ck_assert_int_eq(fault_of(files[i]), EVD_PICTURE_SOUND);
        for (size_t size_bytes = 0; size_bytes < files[i].size_bytes; size_bytes++)
            ck_assert_int_ne(fault_of((struct evd_text){files[i].bytes, size_bytes}), EVD_PICTURE_SOUND);
    }
}
END_TEST

/* Its header claims that size, and has the right checksum. */
static struct evd_text png_claiming(uint32_t width, uint32_t height) {
    enum { AT_TYPE = 12, AT_SIZE = 16, AT_CHECKSUM = 29 };
    uint8_t *copy = evd_arena_copy(&arena, png.bytes, png.size_bytes);
    const uint32_t size[] = {htobe32(width), htobe32(height)};
    memcpy(copy + AT_SIZE, size, sizeof size);
    const uint32_t checksum = htobe32((uint32_t)crc32_z(0, copy + AT_TYPE, AT_CHECKSUM - AT_TYPE));
    memcpy(copy + AT_CHECKSUM, &checksum, sizeof checksum);
    return (struct evd_text){(const char *)copy, png.size_bytes};
}

START_TEST(a_sound_header_over_too_few_pixels_is_damage) {
    ck_assert_int_eq(evd_picture_of(png_claiming(1, 2)).fault, EVD_PICTURE_SOUND);
    ck_assert_int_eq(fault_of(png_claiming(1, 2)), EVD_PICTURE_DAMAGED);
    ck_assert_int_eq(evd_picture_of(changed(jpeg, AT_HEIGHT, 1)).fault, EVD_PICTURE_SOUND);
    ck_assert_int_eq(fault_with(jpeg, AT_HEIGHT, 1), EVD_PICTURE_DAMAGED);
}
END_TEST

START_TEST(the_header_alone_decides_the_limits) {
    const struct {
        uint32_t width, height;
        enum evd_picture_fault fault;
    } cases[] = {
        {7016, 9921, EVD_PICTURE_SOUND}, /* A3 at 600 dpi */
        {16000, 6250, EVD_PICTURE_SOUND},
        {16000, 6251, EVD_PICTURE_TOO_MANY_PIXELS},
        {1, 16001, EVD_PICTURE_TOO_MANY_PIXELS},
        {INT32_MAX, INT32_MAX, EVD_PICTURE_TOO_MANY_PIXELS},
        {0, 1, EVD_PICTURE_DAMAGED},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++)
        ck_assert_int_eq(evd_picture_of(png_claiming(cases[i].width, cases[i].height)).fault, cases[i].fault);
}
END_TEST

START_TEST(a_progressive_jpeg_states_its_memory_before_it_takes_any) {
    const struct evd_text progressive = changed(jpeg, AT_MARKER, '\xc2');
    const struct evd_text large = changed(changed(progressive, AT_HEIGHT, 0x10), AT_WIDTH, 0x10);
    const struct evd_text huge = changed(changed(progressive, AT_HEIGHT, 0x38), AT_WIDTH, 0x38);
    ck_assert_uint_gt(evd_picture_of(large).decoding_bytes, 32 * EVD_MIB);
    ck_assert_int_eq(evd_picture_of(huge).fault, EVD_PICTURE_COSTLY_JPEG);
}
END_TEST

START_TEST(any_changed_byte_of_a_png_is_noticed) {
    for (size_t at = 0; at < png.size_bytes; at++)
        ck_assert_int_ne(fault_with(png, at, (char)(png.bytes[at] ^ 0x40)), EVD_PICTURE_SOUND);
}
END_TEST

START_TEST(a_jpeg_needs_a_frame_that_browsers_draw_within_the_limit) {
    ck_assert_int_eq(fault_with(jpeg, AT_MARKER, '\xc9'), EVD_PICTURE_RARE_JPEG);
    ck_assert_int_eq(fault_with(jpeg, AT_MARKER, '\xc3'), EVD_PICTURE_RARE_JPEG);
    ck_assert_int_eq(fault_with(jpeg, AT_BITS, 12), EVD_PICTURE_RARE_JPEG);
    ck_assert_int_eq(fault_with(jpeg, AT_MARKER, '\xc4'), EVD_PICTURE_DAMAGED);
    ck_assert_int_eq(fault_with(jpeg, AT_WIDTH, '\x40'), EVD_PICTURE_TOO_MANY_PIXELS);
}
END_TEST

/* With these bytes after its start. */
static struct evd_picture jpeg_with(struct evd_text added) {
    struct evd_buffer file;
    evd_buffer_init(&file, &arena, 128);
    evd_buffer_add(&file, jpeg.bytes, 2);
    evd_buffer_add_text(&file, added);
    evd_buffer_add(&file, jpeg.bytes + 2, jpeg.size_bytes - 2);
    return evd_picture_of(evd_buffer_text(&file));
}

#define EXIF(tiff) EVD_TEXT("\xff\xe1\x00\x1e\x45xif\0\0" tiff)

START_TEST(a_jpeg_has_the_size_that_a_browser_shows) {
    const struct {
        struct evd_text added;
        uint32_t width;
    } cases[] = {
        {EVD_TEXT("\xff\xfe\x00\x02\x00\x00"), 24}, /* stray bytes after a comment */
        {EXIF("MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0"), 8},
        {EXIF("II*\0\x08\0\0\0\x01\0\x12\x01\x03\0\x01\0\0\0\x08\0\0\0"), 8},
        {EXIF("II*\0\x08\0\0\0\x01\0\x12\x01\x03\0\x01\0\0\0\x03\0\0\0"), 24},       /* upside down */
        {EXIF("II*\0\xff\xff\xff\xff\x01\0\x12\x01\x03\0\x01\0\0\0\x06\0\0\0"), 24}, /* no such directory */
        {EXIF("II*\0\x08\0\0\0\xff\xff\x13\x01\x03\0\x01\0\0\0\x06\0\0\0"), 24},     /* too few entries */
    };
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        const struct evd_picture picture = jpeg_with(cases[i].added);
        ck_assert_int_eq(picture.fault, EVD_PICTURE_SOUND);
        ck_assert_uint_eq(picture.width, cases[i].width);
        ck_assert_uint_eq(picture.height, 32 - cases[i].width);
    }
}
END_TEST

/* In quadratic time this would exceed any time limit. */
START_TEST(a_jpeg_may_have_a_million_exif_segments) {
    struct evd_buffer segments;
    evd_buffer_init(&segments, &arena, 4 * EVD_MIB);
    for (size_t i = 0; i < 1000000; i++)
        evd_buffer_add_text(&segments, EVD_TEXT("\xff\xe1\x00\x02"));
    evd_buffer_add_text(&segments, EXIF("MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0"));
    const struct evd_picture picture = jpeg_with(evd_buffer_text(&segments));
    ck_assert_int_eq(fault_of(picture.bytes), EVD_PICTURE_SOUND);
    ck_assert_uint_eq(picture.width, 8);
    ck_assert_int_eq(jpeg_with(EVD_TEXT("\xff\xe1\xff\xff")).fault, EVD_PICTURE_DAMAGED);
}
END_TEST

START_TEST(a_marker_without_a_length_is_sound) {
    const struct evd_text markers[] = {EVD_TEXT("\xff\xd0"), EVD_TEXT("\xff\x01"), EVD_TEXT("\xff\x00"),
                                       EVD_TEXT("\xff\xfe\x00\x00")};
    for (size_t i = 0; i < EVD_COUNT_OF(markers); i++)
        ck_assert_int_eq(fault_of(jpeg_with(markers[i]).bytes), EVD_PICTURE_SOUND);
}
END_TEST

static void add_chunk(struct evd_buffer *file, const char *type, const uint8_t *data, size_t size_bytes) {
    const uint32_t length = htobe32((uint32_t)size_bytes),
                   checksum = htobe32((uint32_t)crc32_z(crc32_z(0, (const uint8_t *)type, 4), data, size_bytes));
    evd_buffer_add(file, &length, sizeof length);
    evd_buffer_add(file, type, 4);
    evd_buffer_add(file, data, size_bytes);
    evd_buffer_add(file, &checksum, sizeof checksum);
}

/* One pixel, with so many zeros in its stream, uncompressed, and in a private chunk after it. */
static struct evd_text png_with_zeros(size_t stream_bytes, size_t private_bytes) {
    enum { HEAD_BYTES = 33, END_BYTES = 12 };
    uLongf size_bytes = compressBound(stream_bytes);
    const uint8_t *zeros = memset(evd_arena_alloc(&arena, EVD_MIB), 0, EVD_MIB);
    uint8_t *stream = evd_arena_alloc(&arena, size_bytes);
    struct evd_buffer file;
    ck_assert_int_eq(compress2(stream, &size_bytes, zeros, stream_bytes, Z_NO_COMPRESSION), Z_OK);
    evd_buffer_init(&file, &arena, 128);
    evd_buffer_add(&file, png.bytes, HEAD_BYTES);
    add_chunk(&file, "IDAT", stream, size_bytes);
    add_chunk(&file, "prIv", zeros, private_bytes);
    evd_buffer_add(&file, png.bytes + png.size_bytes - END_BYTES, END_BYTES);
    return evd_buffer_text(&file);
}

START_TEST(a_png_has_little_data_after_its_last_row) {
    ck_assert_int_eq(fault_of(png_with_zeros(EVD_KIB, EVD_MIB)), EVD_PICTURE_SOUND);
    ck_assert_int_eq(fault_of(png_with_zeros(128 * EVD_KIB, 1)), EVD_PICTURE_DAMAGED);
}
END_TEST

START_TEST(a_stored_jpeg_that_the_budget_could_never_decode_is_trusted) {
    static struct evd_budget budget = {.limit_bytes = 32 * EVD_MIB};
    struct evd_budget_account account = {.budget = &budget};
    const struct evd_arena charged = {.account = &account};
    const struct evd_text progressive = changed(jpeg, AT_MARKER, '\xc2');
    const struct evd_text large = changed(changed(progressive, AT_HEIGHT, 0x10), AT_WIDTH, 0x10);
    ck_assert_int_eq(evd_stored_picture_decoded(large, &charged).fault, EVD_PICTURE_SOUND);
    ck_assert_int_eq(account.refusal, EVD_BUDGET_NOT_REFUSED);
    ck_assert_int_eq(evd_stored_picture_decoded(png_claiming(1, 2), &charged).fault, EVD_PICTURE_DAMAGED);
    ck_assert_uint_eq(account.held_bytes, 0);
}
END_TEST

START_TEST(a_page_shrinks_its_picture_and_escapes_its_texts) {
    const struct evd_picture picture = evd_picture_of(png_claiming(3000, 600));
    const struct evd_text page = evd_picture_page(&picture, EVD_TEXT("<image>"), EVD_TEXT(""), &arena);
    const char *svg = evd_text_copy(&arena, page).bytes;
    ck_assert_ptr_nonnull(strstr(svg, "<title>&lt;image&gt;</title>"));
    ck_assert_ptr_nonnull(strstr(svg, "<image href=\"data:image/png;base64,iVBORw0KGgo"));
    ck_assert_ptr_nonnull(strstr(svg, "rkJggg==\" width=\"875\" height=\"175\"/>"));
}
END_TEST

EVD_TEST_MAIN("formats: pictures", a_file_that_is_cut_anywhere_is_refused, any_changed_byte_of_a_png_is_noticed,
              a_jpeg_needs_a_frame_that_browsers_draw_within_the_limit, a_jpeg_has_the_size_that_a_browser_shows,
              a_sound_header_over_too_few_pixels_is_damage, the_header_alone_decides_the_limits,
              a_progressive_jpeg_states_its_memory_before_it_takes_any, a_jpeg_may_have_a_million_exif_segments,
              a_marker_without_a_length_is_sound, a_png_has_little_data_after_its_last_row,
              a_stored_jpeg_that_the_budget_could_never_decode_is_trusted,
              a_page_shrinks_its_picture_and_escapes_its_texts)
