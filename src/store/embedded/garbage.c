/* Markers of garbage, in the metadata family. Key: "garbage/" kind(1) record key(33) sequence(8). Value: 8 bytes. */
#include "reclaim.h"

#include "evidenced/base/clock.h"
#include "evidenced/base/limits.h"

#include <assert.h>
#include <endian.h>

enum { LARGE_RECORD_BYTES = 128 * EVD_KIB };

static const char prefix[] = "garbage/";

struct marker_key {
    uint8_t prefix[sizeof prefix - 1], kind, record[EVD_RECORD_KEY_BYTES], sequence[sizeof(uint64_t)];
};

static struct marker_key key_of(enum evd_garbage_kind kind, const struct evd_garbage *marker) {
    struct marker_key key = {.kind = (uint8_t)kind};
    memcpy(key.prefix, prefix, sizeof key.prefix);
    evd_record_key_encode(&marker->key, key.record);
    memcpy(key.sequence, &marker->sequence, sizeof key.sequence);
    return key;
}

static void put(rocksdb_writebatch_t *batch, enum evd_garbage_kind kind, const struct evd_garbage *marker) {
    const struct marker_key key = key_of(kind, marker);
    uint64_t value = htobe64((uint64_t)marker->value);
    rocksdb_writebatch_put(batch, (const char *)&key, sizeof key, (const char *)&value, sizeof value);
}

bool evd_garbage_write(struct evd_embedded *store, rocksdb_writebatch_t *batch) {
    char *error = NULL;
    bool may_write = !evd_gate_is_poisoned(&store->gate) && evd_space_admits_in_reserve(&store->space, 0);
    if (may_write) rocksdb_write(store->database.base, store->options.write, batch, &error);
    rocksdb_writebatch_destroy(batch);
    if (error == NULL) return may_write;
    evd_gate_poison(&store->gate);
    rocksdb_free(error);
    return false;
}

static bool is_bulky(const struct evd_catalogue *catalogue, const struct evd_write *write) {
    if (write->kind != EVD_DELETE) return false;
    if (catalogue->files != NULL && write->key.in == catalogue->files->chunks)
        return false; /* its bytes are in a file */
    return write->before.size_bytes >= LARGE_RECORD_BYTES ||
           (catalogue->is_retired != NULL && catalogue->is_retired(write->key.in));
}

bool evd_garbage_stage_erasure(const struct evd_embedded *store, const struct evd_write *write, uint64_t sequence,
                               rocksdb_writebatch_t *batch) {
    const struct evd_catalogue *catalogue = store->base.catalogue;
    struct evd_garbage erased = {.key = write->key, .sequence = sequence};
    if (catalogue->erases == NULL || !catalogue->erases(write, &erased.key.project)) return false;
    if (!evd_uuid_is_nil(write->key.project)) {
        assert(evd_uuid_equal(erased.key.project, write->key.project));
        erased.sequence |= EVD_GARBAGE_ONE_COLLECTION;
    }
    erased.value = evd_clock_wall_ms(store->clock);
    put(batch, EVD_GARBAGE_ERASED, &erased);
    return true;
}

/* A record whose key is a name is renamed by deleting it and inserting another. */
static bool is_renamed(const struct evd_write *write, const struct evd_write *writes, size_t count) {
    for (size_t i = 0; i < count && write->kind == EVD_DELETE && evd_uuid_is_nil(write->key.project); i++)
        if (writes[i].kind == EVD_INSERT && writes[i].key.in == write->key.in) return true;
    return false;
}

unsigned evd_garbage_stage(const struct evd_embedded *store, const struct evd_write *writes, size_t count,
                           rocksdb_writebatch_t *batch) {
    const struct evd_catalogue *catalogue = store->base.catalogue;
    struct evd_garbage bulky = {.sequence = rocksdb_get_latest_sequence_number(store->database.base)};
    unsigned kinds = 0;
    for (size_t i = 0; i < count; i++) {
        const struct evd_key *key = &writes[i].key;
        const uint64_t sequence = is_renamed(&writes[i], writes, count) ? EVD_GARBAGE_MINOR : bulky.sequence;
        if (evd_garbage_stage_erasure(store, &writes[i], sequence, batch)) kinds |= EVD_GARBAGE_ERASED;
        if (!is_bulky(catalogue, &writes[i])) continue;
        if (bulky.value > 0 && !(bulky.key.in == key->in && evd_uuid_equal(bulky.key.project, key->project))) {
            put(batch, EVD_GARBAGE_BULKY, &bulky);
            bulky.value = 0;
        }
        bulky.key = *key;
        bulky.value += writes[i].before.size_bytes;
        kinds |= EVD_GARBAGE_BULKY;
    }
    if (bulky.value > 0) put(batch, EVD_GARBAGE_BULKY, &bulky);
    return kinds;
}

bool evd_garbage_end_scan(rocksdb_iterator_t *at) {
    char *error = NULL;
    rocksdb_iter_get_error(at, &error);
    rocksdb_iter_destroy(at);
    if (error == NULL) return true;
    rocksdb_free(error);
    return false;
}

/* Decodes the marker at the iterator. False once it has passed the markers of `first`'s kind. */
static bool read_marker(const rocksdb_iterator_t *at, const struct marker_key *first, struct evd_garbage *ret_marker) {
    size_t key_bytes = 0, value_bytes = 0;
    uint64_t number = 0;
    if (!rocksdb_iter_valid(at)) return false;
    const struct marker_key *key = (const struct marker_key *)rocksdb_iter_key(at, &key_bytes);
    const char *value = rocksdb_iter_value(at, &value_bytes);
    if (key_bytes != sizeof *key || memcmp(key, first, offsetof(struct marker_key, record)) != 0) return false;
    if (value_bytes == sizeof number) memcpy(&number, value, sizeof number);
    ret_marker->value = (int64_t)be64toh(number);
    memcpy(&ret_marker->sequence, key->sequence, sizeof key->sequence);
    return evd_record_key_decode(key->record, sizeof key->record, &ret_marker->key);
}

bool evd_garbage_list(const struct evd_embedded *store, enum evd_garbage_kind kind, struct evd_garbage **ret_markers,
                      size_t *ret_count) {
    struct evd_garbage marker = {0};
    const struct marker_key first = key_of(kind, &marker);
    rocksdb_readoptions_t *options = evd_read_options_new();
    rocksdb_iterator_t *at = rocksdb_create_iterator(store->database.base, options);
    size_t count = 0, filled = 0;
    for (rocksdb_iter_seek(at, (const char *)&first, sizeof first); read_marker(at, &first, &marker);
         rocksdb_iter_next(at))
        count++;
    struct evd_garbage *markers = calloc(count + 1, sizeof *markers);
    for (rocksdb_iter_seek(at, (const char *)&first, sizeof first);
         markers != NULL && filled <= count && read_marker(at, &first, &markers[filled]); rocksdb_iter_next(at))
        filled++;
    bool is_read = evd_garbage_end_scan(at) && markers != NULL && filled == count;
    rocksdb_readoptions_destroy(options);
    if (!is_read) {
        free(markers);
        return false;
    }
    *ret_markers = markers;
    *ret_count = count;
    return true;
}

bool evd_garbage_forget(struct evd_embedded *store, enum evd_garbage_kind kind, const struct evd_garbage *markers,
                        size_t count) {
    rocksdb_writebatch_t *batch = rocksdb_writebatch_create();
    for (size_t i = 0; i < count; i++) {
        const struct marker_key key = key_of(kind, &markers[i]);
        rocksdb_writebatch_delete(batch, (const char *)&key, sizeof key);
    }
    return evd_garbage_write(store, batch);
}

bool evd_garbage_touch(struct evd_embedded *store, enum evd_garbage_kind kind, const struct evd_garbage *marker) {
    rocksdb_writebatch_t *batch = rocksdb_writebatch_create();
    put(batch, kind, marker);
    return evd_garbage_write(store, batch);
}
