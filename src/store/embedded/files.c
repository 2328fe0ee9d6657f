/* Writes the bytes of chunks to their files, and reads them back. */
#include "check.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/limits.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

/* Stored as the chunk's `bytes`, with BSON's user-defined subtype. */
struct reference {
    uint32_t size_le;
    struct evd_sha256 digest;
};

static_assert(sizeof(struct reference) == sizeof(uint32_t) + EVD_SHA256_BYTES, "it is stored without padding");

struct chunk {
    struct evd_image image;
    const char *sha256;
    int64_t offset;
    const uint8_t *bytes; /* within `image` */
    uint32_t size_bytes;
    bson_subtype_t subtype;
};

static bool is_digest(const char *text) {
    return strspn(text, "0123456789abcdef") == EVD_DIGEST_TEXT_BYTES && text[EVD_DIGEST_TEXT_BYTES] == '\0';
}

/* Returns false if the record is not a chunk with a valid file reference. */
static bool chunk_parse(const struct evd_embedded *store, const struct evd_key *key, struct evd_image image,
                        struct chunk *ret_chunk) {
    const struct evd_file_layout *layout = store->base.catalogue->files;
    bson_iter_t field;
    if (layout == NULL || key->in != layout->chunks || image.size_bytes == 0) return false;
    struct chunk chunk = {
        .image = image, .sha256 = evd_document_text(image, "sha256"), .offset = evd_document_number(image, "offset")};
    if (!is_digest(chunk.sha256) || chunk.offset < 0 || chunk.offset > (int64_t)EVD_LIMIT_FILE_BYTES) return false;
    if (!evd_document_find(image, "bytes", &field) || !BSON_ITER_HOLDS_BINARY(&field)) return false;
    bson_iter_binary(&field, &chunk.subtype, &chunk.size_bytes, &chunk.bytes);
    *ret_chunk = chunk;
    return true;
}

static size_t bytes_position(const struct chunk *chunk) {
    return (size_t)(chunk->bytes - chunk->image.bson);
}

/* Copies the record into `to`, leaving a gap of gap_bytes in place of its `bytes`. All else is unchanged, so the change
 * is reversible. */
static struct evd_image copy_around(const struct chunk *chunk, bson_subtype_t subtype, uint32_t gap_bytes,
                                    uint8_t *to) {
    size_t head_bytes = bytes_position(chunk), tail_bytes = chunk->image.size_bytes - head_bytes - chunk->size_bytes;
    uint32_t total_bytes = (uint32_t)(head_bytes + gap_bytes + tail_bytes);
    uint32_t total_le = BSON_UINT32_TO_LE(total_bytes), gap_le = BSON_UINT32_TO_LE(gap_bytes);
    assert(head_bytes > sizeof total_le + sizeof gap_le && tail_bytes > 0);
    memcpy(to, chunk->image.bson, head_bytes);
    memcpy(to + head_bytes + gap_bytes, chunk->bytes + chunk->size_bytes, tail_bytes);
    memcpy(to, &total_le, sizeof total_le);
    memcpy(to + head_bytes - 1 - sizeof gap_le, &gap_le, sizeof gap_le);
    to[head_bytes - 1] = (uint8_t)subtype;
    return (struct evd_image){.bson = to, .size_bytes = total_bytes, .version = chunk->image.version};
}

static bool path_of(const struct evd_embedded *store, evd_uuid project, const char *sha256, char ret_path[PATH_MAX]) {
    char id[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(project, id);
    return snprintf(ret_path, PATH_MAX, "%s/" EVD_FILES_DIRECTORY "/%s-%s", store->directory, id, sha256) < PATH_MAX;
}

enum evd_store_status evd_write_error_status(int error) {
    return error == ENOSPC || error == EDQUOT ? EVD_STORE_FULL : EVD_STORE_UNAVAILABLE;
}

enum evd_store_status evd_file_writer_finish(struct evd_file_writer *writer) {
    char files[PATH_MAX];
    if (writer->path[0] == '\0') return EVD_STORE_OK;
    bool is_synced = fdatasync(writer->file) == 0;
    if (is_synced && writer->is_new)
        is_synced = evd_path_join(writer->store->directory, EVD_FILES_DIRECTORY, files) && evd_directory_sync(files) &&
                    evd_directory_sync(writer->store->directory);
    enum evd_store_status status = is_synced ? EVD_STORE_OK : evd_write_error_status(errno);
    (void)close(writer->file);
    /* A repair reads the rest of the file, and records any remaining damage. */
    if (is_synced) evd_damage_clear(writer->store, writer->path);
    writer->path[0] = '\0';
    return status;
}

static enum evd_store_status writer_open(struct evd_file_writer *writer, const char path[PATH_MAX]) {
    char files[PATH_MAX];
    if (strcmp(path, writer->path) == 0) return EVD_STORE_OK;
    enum evd_store_status status = evd_file_writer_finish(writer);
    if (status != EVD_STORE_OK) return status;
    writer->file = open(path, O_WRONLY | O_CLOEXEC);
    writer->is_new = writer->file < 0 && errno == ENOENT;
    if (writer->is_new && evd_path_join(writer->store->directory, EVD_FILES_DIRECTORY, files) &&
        (mkdir(files, 0700) == 0 || errno == EEXIST))
        writer->file = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    if (writer->file < 0) return evd_write_error_status(errno);
    memcpy(writer->path, path, strlen(path) + 1);
    return EVD_STORE_OK;
}

enum evd_store_status evd_file_writer_add(struct evd_file_writer *writer, const struct evd_key *key,
                                          struct evd_image *image) {
    char path[PATH_MAX];
    struct chunk chunk;
    if (!chunk_parse(writer->store, key, *image, &chunk) || chunk.subtype != BSON_SUBTYPE_BINARY) return EVD_STORE_OK;
    if (!path_of(writer->store, key->project, chunk.sha256, path)) return EVD_STORE_UNAVAILABLE;
    enum evd_store_status status = writer_open(writer, path);
    if (status != EVD_STORE_OK) return status;
    writer->is_new |= chunk.offset == 0; /* another commit may have created it without a sync */
    for (size_t done = 0; done < chunk.size_bytes;) {
        ssize_t written = pwrite(writer->file, chunk.bytes + done, chunk.size_bytes - done, chunk.offset + (off_t)done);
        if (written <= 0) return evd_write_error_status(errno);
        done += (size_t)written;
    }
    const struct reference reference = {.size_le = BSON_UINT32_TO_LE(chunk.size_bytes),
                                        .digest = evd_sha256_of(chunk.bytes, chunk.size_bytes)};
    uint8_t *stored = malloc(image->size_bytes - chunk.size_bytes + sizeof reference);
    if (stored == NULL) return EVD_STORE_UNAVAILABLE;
    memcpy(stored + bytes_position(&chunk), &reference, sizeof reference);
    *image = copy_around(&chunk, BSON_SUBTYPE_USER, sizeof reference, stored);
    return EVD_STORE_OK;
}

/* Reads a chunk's bytes and checks their digest. CORRUPT: the bytes are lost. UNAVAILABLE: a retry may succeed. */
static enum evd_store_status read_checked(const char *path, int64_t offset, const struct reference *reference,
                                          uint8_t *to) {
    size_t size_bytes = BSON_UINT32_FROM_LE(reference->size_le);
    int file = open(path, O_RDONLY | O_CLOEXEC);
    if (file < 0) return errno == ENOENT ? EVD_STORE_CORRUPT : EVD_STORE_UNAVAILABLE;
    ssize_t count = pread(file, to, size_bytes, offset);
    bool is_transient = count < 0 && errno != EIO;
    (void)close(file);
    if (count != (ssize_t)size_bytes) return is_transient ? EVD_STORE_UNAVAILABLE : EVD_STORE_CORRUPT;
    const struct evd_sha256 digest = evd_sha256_of(to, size_bytes);
    return evd_sha256_equal(&digest, &reference->digest) ? EVD_STORE_OK : EVD_STORE_CORRUPT;
}

static void record_damage(const struct evd_embedded *store, const char *path) {
    char message[EVD_DAMAGE_MESSAGE_BYTES];
    (void)snprintf(message, sizeof message, "%.150s %s", path + strlen(store->directory) + 1,
                   access(path, F_OK) == 0 ? "has changed or missing bytes" : "is missing");
    evd_damage_record(store, path, message);
}

enum evd_store_status evd_file_chunk_load(const struct evd_embedded *store, const struct evd_key *key,
                                          struct evd_arena *arena, struct evd_image *image) {
    char path[PATH_MAX];
    struct chunk chunk;
    struct reference reference;
    if (!chunk_parse(store, key, *image, &chunk) || chunk.subtype != BSON_SUBTYPE_USER) return EVD_STORE_OK;
    if (chunk.size_bytes != sizeof reference) return EVD_STORE_CORRUPT;
    memcpy(&reference, chunk.bytes, sizeof reference);
    uint32_t size_bytes = BSON_UINT32_FROM_LE(reference.size_le);
    if (size_bytes > EVD_LIMIT_DOCUMENT_BYTES) return EVD_STORE_CORRUPT;
    if (!path_of(store, key->project, chunk.sha256, path)) return EVD_STORE_UNAVAILABLE;
    /* May longjmp, so no file is open yet. */
    uint8_t *loaded = evd_arena_alloc(arena, (size_t)image->size_bytes + size_bytes);
    enum evd_store_status status = read_checked(path, chunk.offset, &reference, loaded + bytes_position(&chunk));
    if (status == EVD_STORE_UNAVAILABLE) return status;
    if (status == EVD_STORE_CORRUPT) record_damage(store, path);
    *image = copy_around(&chunk, BSON_SUBTYPE_BINARY, status == EVD_STORE_OK ? size_bytes : 0, loaded);
    return EVD_STORE_OK;
}

int64_t evd_file_content_size(const struct evd_embedded *store, const rocksdb_readoptions_t *options,
                              const char *name) {
    const struct evd_file_layout *layout = store->base.catalogue->files;
    if (layout == NULL || strlen(name) <= EVD_UUID_TEXT_BYTES) return -1;
    const char *sha256 = name + EVD_UUID_TEXT_BYTES + 1;
    struct evd_key key = {.in = layout->contents};
    if (!is_digest(sha256) || !evd_uuid_parse((struct evd_text){name, EVD_UUID_TEXT_BYTES}, &key.project)) return -1;
    key.id = layout->content_id(key.project, evd_text_from(sha256));
    struct evd_image content;
    if (evd_database_get(&store->database, options, EVD_FAMILY_RECORDS, &key, &content) != EVD_STORE_OK) return -1;
    if (content.size_bytes == 0) return 0;
    int64_t size_bytes = evd_document_number(content, "sizeBytes");
    evd_image_free(content);
    return size_bytes > 0 ? size_bytes : -1;
}
