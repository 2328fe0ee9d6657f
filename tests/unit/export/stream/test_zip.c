#include "../../../support/test.h"
#include "evidenced/base/buffer.h"
#include "evidenced/base/limits.h"
#include "export/stream/zip.h"

#include <zip.h>

static struct evd_buffer empty_buffer(struct evd_arena *arena) {
    struct evd_buffer buffer;
    evd_buffer_init(&buffer, arena, EVD_KIB);
    return buffer;
}

static zip_t *open_with_libzip(struct evd_text file) {
    zip_t *read =
        zip_open_from_source(zip_source_buffer_create(file.bytes, file.size_bytes, 0, NULL), ZIP_RDONLY, NULL);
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
    evd_arena_init(&arena, 64 * EVD_MIB);
    struct evd_buffer file = empty_buffer(&arena), numbers = empty_buffer(&arena);
    for (uint32_t i = 0; numbers.size_bytes <= EVD_ZIP_HELD_BYTES; i++)
        evd_buffer_print(&numbers, "%u,", i);
    struct evd_zip *zip = evd_zip_new(&arena, EVD_ZIP_ANY_SIZE);
    evd_zip_begin(zip, "empty");
    evd_zip_begin(zip, "כהן/numbers.csv");
    evd_zip_add(zip, (struct evd_text){(const char *)numbers.bytes, 10});
    evd_buffer_add_text(&file, evd_zip_take(zip, &arena));
    evd_zip_add(zip, (struct evd_text){(const char *)numbers.bytes + 10, numbers.size_bytes - 10});
    evd_buffer_add_text(&file, evd_zip_take(zip, &arena));
    evd_zip_finish(zip);
    evd_buffer_add_text(&file, evd_zip_take(zip, &arena));

    zip_t *read = open_with_libzip(evd_buffer_text(&file));
    assert_entry(read, "empty", EVD_TEXT(""), &arena);
    assert_entry(read, "כהן/numbers.csv", evd_buffer_text(&numbers), &arena);
    zip_discard(read);
    evd_arena_done(&arena);
}
END_TEST

/* Java 17 expects 32-bit sizes after an entry below 4 GiB. */
static void assert_32_bit_descriptor(struct evd_zip *zip, struct evd_text content, struct evd_arena *arena) {
    enum { DESCRIPTOR_BYTES = 16 };
    evd_zip_add(zip, content);
    evd_zip_finish(zip);
    const struct evd_text file = evd_zip_take(zip, arena);
    const char *descriptor = memmem(file.bytes, file.size_bytes, "PK\x07\x08", 4);
    ck_assert_ptr_nonnull(descriptor);
    ck_assert_mem_eq(descriptor + DESCRIPTOR_BYTES, "PK\x01\x02", 4);
}

START_TEST(short_entries_sized_entries_and_bounded_archives_are_not_zip64) {
    struct evd_arena arena;
    evd_arena_init(&arena, 32 * EVD_MIB); /* each zip takes EVD_ZIP_HELD_BYTES of it */
    const struct evd_text zeros = {evd_arena_alloc(&arena, EVD_ZIP_HELD_BYTES + 1), EVD_ZIP_HELD_BYTES + 1};
    struct evd_zip *zip = evd_zip_new(&arena, EVD_ZIP_ANY_SIZE);
    evd_zip_begin(zip, "short");
    assert_32_bit_descriptor(zip, (struct evd_text){zeros.bytes, EVD_ZIP_HELD_BYTES}, &arena);

    zip = evd_zip_new(&arena, EVD_ZIP_ANY_SIZE);
    evd_zip_begin_sized(zip, "sized", (int64_t)zeros.size_bytes);
    assert_32_bit_descriptor(zip, zeros, &arena);

    zip = evd_zip_new(&arena, EVD_ZIP_BELOW_4_GIB);
    evd_zip_begin(zip, "long");
    assert_32_bit_descriptor(zip, zeros, &arena);
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("export: zip", entries_that_are_taken_in_pieces_read_back,
              short_entries_sized_entries_and_bounded_archives_are_not_zip64)
