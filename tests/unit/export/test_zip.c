#include "../../support/test.h"
#include "evidenced/base/limits.h"
#include "evidenced/formats/zip_records.h"
#include "export/zip.h"

#include <stdio.h>
#include <zip.h>

#define FIVE_GIB (UINT64_C(5) << 30)

static struct evd_buffer empty_buffer(struct evd_arena *arena) {
    struct evd_buffer buffer;
    evd_buffer_init(&buffer, arena, EVD_KIB);
    return buffer;
}

/* Opens, with libzip, a sparse file that has `content` at this offset. */
static zip_t *open_at(uint64_t offset_bytes, struct evd_text content) {
    FILE *file = tmpfile();
    ck_assert_ptr_nonnull(file);
    ck_assert_int_eq(fseeko(file, (off_t)offset_bytes, SEEK_SET), 0);
    ck_assert_uint_eq(fwrite(content.bytes, 1, content.size_bytes, file), content.size_bytes);
    ck_assert_int_eq(fseeko(file, 0, SEEK_SET), 0);
    zip_t *read = zip_open_from_source(zip_source_filep_create(file, 0, -1, NULL), ZIP_RDONLY, NULL);
    ck_assert_ptr_nonnull(read);
    return read;
}

static void assert_entry(zip_t *read, const char *name, struct evd_text expected, struct evd_arena *arena) {
    char *content = evd_arena_alloc(arena, expected.size_bytes + 1);
    zip_file_t *file = zip_fopen(read, name, ZIP_FL_ENC_STRICT);
    ck_assert_ptr_nonnull(file);
    ck_assert_int_eq(zip_fread(file, content, expected.size_bytes + 1), (zip_int64_t)expected.size_bytes);
    ck_assert(evd_text_equal((struct evd_text){content, expected.size_bytes}, expected));
    ck_assert_int_eq(zip_fclose(file), 0); /* reports a wrong checksum */
}

START_TEST(entries_that_are_taken_in_pieces_read_back) {
    struct evd_arena arena;
    evd_arena_init(&arena, 16 * EVD_MIB);
    struct evd_buffer file = empty_buffer(&arena), numbers = empty_buffer(&arena);
    for (uint32_t i = 0; i < 50000; i++)
        evd_buffer_print(&numbers, "%u,", i * 2654435761U);
    struct evd_zip *zip = evd_zip_new(&arena);
    evd_zip_begin(zip, "empty");
    evd_zip_begin(zip, "כהן/numbers.csv");
    evd_zip_add(zip, evd_buffer_text(&numbers));
    evd_buffer_add_text(&file, evd_zip_take(zip, &arena));
    evd_buffer_add_text(&file, evd_zip_take(zip, &arena));
    evd_zip_finish(zip);
    evd_buffer_add_text(&file, evd_zip_take(zip, &arena));

    zip_t *read = open_at(0, evd_buffer_text(&file));
    assert_entry(read, "empty", EVD_TEXT(""), &arena);
    assert_entry(read, "כהן/numbers.csv", evd_buffer_text(&numbers), &arena);
    zip_discard(read);
    evd_arena_done(&arena);
}
END_TEST

/* Java 17 takes the width of a descriptor's sizes from the size of the entry. */
START_TEST(a_small_entry_has_a_descriptor_of_32_bit_sizes) {
    enum { DESCRIPTOR_BYTES = 16 };
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    struct evd_zip *zip = evd_zip_new(&arena);
    evd_zip_begin(zip, "a");
    evd_zip_add(zip, EVD_TEXT("small"));
    evd_zip_finish(zip);
    const struct evd_text file = evd_zip_take(zip, &arena);
    const char *descriptor = memmem(file.bytes, file.size_bytes, "PK\x07\x08", 4);
    ck_assert_ptr_nonnull(descriptor);
    ck_assert_mem_eq(descriptor + DESCRIPTOR_BYTES - 4, "\x05\0\0\0PK\x01\x02", 8);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(sizes_and_offsets_beyond_4_gib_are_zip64) {
    const struct evd_zip_entry large = {.name = EVD_TEXT("large"), .size_bytes = FIVE_GIB + 7, .compressed_bytes = 9};
    const struct evd_zip_entry late = {.name = EVD_TEXT("late"), .offset_bytes = FIVE_GIB, .compressed_bytes = 2};
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    struct evd_buffer descriptor = empty_buffer(&arena), tail = empty_buffer(&arena);
    evd_zip_write_descriptor(&large, &descriptor);
    ck_assert_mem_eq(descriptor.bytes + 8, "\x09\0\0\0\0\0\0\0\x07\0\0\x40\x01\0\0\0", 16);

    evd_zip_write_header(late.name, &tail);
    evd_buffer_add(&tail, "\x03\0", 2); /* an empty deflate stream */
    evd_zip_write_descriptor(&late, &tail);
    struct evd_zip_directory directory = {.entry_count = 2, .offset_bytes = FIVE_GIB + tail.size_bytes};
    evd_zip_write_listing(&large, &tail);
    evd_zip_write_listing(&late, &tail);
    directory.size_bytes = FIVE_GIB + tail.size_bytes - directory.offset_bytes;
    evd_zip_write_end(&directory, &tail);

    zip_t *read = open_at(FIVE_GIB, evd_buffer_text(&tail));
    zip_stat_t status;
    ck_assert_int_eq(zip_stat(read, "large", 0, &status), 0);
    ck_assert_uint_eq(status.size, large.size_bytes);
    ck_assert_uint_eq(status.comp_size, large.compressed_bytes);
    assert_entry(read, "late", EVD_TEXT(""), &arena);
    zip_discard(read);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(an_archive_holds_more_than_65535_entries) {
    enum { ENTRIES = 65537 };
    struct evd_arena arena;
    evd_arena_init(&arena, 64 * EVD_MIB);
    struct evd_zip *zip = evd_zip_new(&arena);
    for (int i = 0; i < ENTRIES; i++)
        evd_zip_begin(zip, evd_text_print(&arena, "%d", i).bytes);
    evd_zip_finish(zip);
    zip_t *read = open_at(0, evd_zip_take(zip, &arena));
    ck_assert_int_eq(zip_get_num_entries(read, 0), ENTRIES);
    zip_discard(read);
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("export: zip", entries_that_are_taken_in_pieces_read_back, a_small_entry_has_a_descriptor_of_32_bit_sizes,
              sizes_and_offsets_beyond_4_gib_are_zip64, an_archive_holds_more_than_65535_entries)
