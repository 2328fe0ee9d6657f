/*
 * The files that hold the bytes of chunks: when they are written, and when they may be deleted.
 */
#include "../../src/store/embedded/files.h"
#include "embedded_suite.h"

#include "evidenced/records/bson.h"
#include "evidenced/records/dictionary.h"
#include "evidenced/records/keys.h"

#include <unistd.h>

static struct evd_write content, chunk;
static const char *file_path;

static struct evd_write insertion(const struct evd_type *type, struct evd_record *record) {
    record->project_id = thing_key(0).project;
    record->version = 1;
    return inserting((struct evd_key){.project = record->project_id, .id = record->id, .in = type->in},
                     evd_bson_encode(type, record, &arena));
}

static void store_file(void) {
    ck_assert_int_eq(commit(begin(), (struct evd_write[]){content, chunk}, 2), EVD_STORE_OK);
}

static void delete_file(void) {
    const struct evd_write writes[] = {deleting(content.key, content.after), deleting(chunk.key, chunk.after)};
    ck_assert_int_eq(commit(begin(), writes, 2), EVD_STORE_OK);
}

static void open_with_file(void) {
    char project[EVD_UUID_TEXT_BYTES + 1];
    prepare();
    const struct evd_embedded_options options = {.directory = directory,
                                                 .catalogue = evd_catalogue_stored(),
                                                 .clock = evd_clock_system(),
                                                 .free_bytes_floor = 1};
    store = evd_embedded_open(&options, sentence);
    ck_assert_msg(store != NULL, "%s", sentence);
    const struct evd_text bytes = EVD_TEXT("%PDF-"), sha256 = evd_sha256_text(evd_sha256_of(bytes.bytes, 5), &arena);
    evd_uuid id = evd_file_content_id(thing_key(0).project, sha256);
    content = insertion(&evd_type_file_content,
                        &(struct evd_file_content){.base.id = id, .sha256 = sha256, .size_bytes = 5}.base);
    chunk =
        insertion(&evd_type_file_chunk, &(struct evd_file_chunk){.base.id = id, .sha256 = sha256, .bytes = bytes}.base);
    evd_uuid_format(content.key.project, project);
    file_path = evd_text_print(&arena, "%s/files/%s-" EVD_TEXT_FMT, directory, project, EVD_TEXT_ARG(sha256)).bytes;
    store_file();
}

static bool survives_collection(void) {
    (void)evd_files_collect((struct evd_embedded *)store);
    return access(file_path, F_OK) == 0;
}

START_TEST(a_deleted_file_stays_until_the_last_snapshot_that_has_it_ends) {
    open_with_file();
    struct evd_txn *earlier = begin_in(&arena, EVD_READ_LONG);
    delete_file();
    struct evd_txn *later = begin();
    ck_assert(survives_collection());
    const struct evd_image found = get(earlier, chunk.key);
    ck_assert(same_image(&found, &chunk.after));
    evd_txn_close(earlier);
    ck_assert(!survives_collection());
    evd_txn_close(later);
    suite_close();
}
END_TEST

START_TEST(a_file_that_is_stored_again_before_its_collection_stays) {
    open_with_file();
    delete_file();
    store_file();
    ck_assert(survives_collection());
    const struct evd_image found = latest(chunk.key);
    ck_assert(same_image(&found, &chunk.after));
    suite_close();
}
END_TEST

START_TEST(nothing_commits_when_the_bytes_cannot_be_written) {
    open_with_file();
    delete_file();
    ck_assert(!survives_collection());
    const char *files = evd_text_print(&arena, "%s/files", directory).bytes;
    ck_assert(rmdir(files) == 0 && symlink("CURRENT", files) == 0);
    ck_assert_int_eq(commit(begin(), (struct evd_write[]){content, chunk}, 2), EVD_STORE_UNAVAILABLE);
    ck_assert_uint_eq(latest(content.key).size_bytes, 0);
    suite_close();
}
END_TEST

EVD_TEST_MAIN("store: files", a_deleted_file_stays_until_the_last_snapshot_that_has_it_ends,
              a_file_that_is_stored_again_before_its_collection_stays, nothing_commits_when_the_bytes_cannot_be_written)
