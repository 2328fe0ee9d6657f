#include "evidenced/formats/dump/dump.h"

#include "evidenced/base/arena.h"
#include "evidenced/records/bounds.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/level.h"

#include <assert.h>

enum {
    AT_FORMAT = 8,
    AT_LEVEL = 10,
    AT_SIZE = 12,
    AT_NUMBER = 16,
    AT_LAST = 20,
    AT_TIME = 24,
    AT_PROJECT = 32,
    AT_PREVIOUS = 48
};
enum { EMPTY_BSON_BYTES = 5 };

static const uint8_t magic[AT_FORMAT] = {'E', 'V', 'D', 'D', 'U', 'M', 'P', '\n'};

const char *evd_dump_fault_sentence(enum evd_dump_fault fault) {
    switch (fault) {
    case EVD_DUMP_SOUND: break;
    case EVD_DUMP_NOT_A_DUMP:
        return "This is not a project dump. Make one with `evidencectl project dump`, or decompress it first.";
    case EVD_DUMP_NEWER: return "A newer version of evidenced wrote this dump. Upgrade before you load it.";
    case EVD_DUMP_TRUNCATED: return "The dump is cut short. Copy or dump it again.";
    case EVD_DUMP_DAMAGED: return "The dump is damaged. Copy or dump it again.";
    case EVD_DUMP_FOREIGN_RECORD: return "The dump holds a record that does not belong to its project.";
    }
    return "";
}

bool evd_dump_position_equal(const struct evd_dump_position *a, const struct evd_dump_position *b) {
    return evd_uuid_equal(a->project, b->project) && a->dumped_at_ms == b->dumped_at_ms && a->number == b->number &&
           evd_sha256_equal(&a->previous, &b->previous);
}

/* Numbers are little-endian, as in BSON. */
static void put_number(uint8_t *to, size_t size_bytes, uint64_t number) {
    for (size_t i = 0; i < size_bytes; i++)
        to[i] = (uint8_t)(number >> (8 * i));
}

static uint64_t get_number(const char *from, size_t size_bytes) {
    uint64_t number = 0;
    for (size_t i = 0; i < size_bytes; i++)
        number |= (uint64_t)(uint8_t)from[i] << (8 * i);
    return number;
}

/* Writing. */

void evd_dump_block_begin(struct evd_buffer *block) {
    block->size_bytes = 0;
    memcpy(evd_buffer_extend(block, EVD_DUMP_HEADER_BYTES), magic, sizeof magic);
}

void evd_dump_block_add(struct evd_buffer *block, evd_collection in, struct evd_image image) {
    assert(block->size_bytes >= EVD_DUMP_HEADER_BYTES);
    evd_buffer_add_byte(block, in);
    evd_buffer_add(block, image.bson, image.size_bytes);
}

void evd_dump_block_end(struct evd_buffer *block, struct evd_dump_position *position, bool is_last) {
    uint8_t *header = block->bytes;
    assert(block->size_bytes + EVD_SHA256_BYTES <= EVD_DUMP_BLOCK_BYTES);
    put_number(header + AT_FORMAT, 2, EVD_DUMP_FORMAT);
    put_number(header + AT_LEVEL, 2, position->level);
    put_number(header + AT_SIZE, 4, block->size_bytes + EVD_SHA256_BYTES);
    put_number(header + AT_NUMBER, 4, position->number++);
    put_number(header + AT_LAST, 4, is_last);
    put_number(header + AT_TIME, 8, (uint64_t)position->dumped_at_ms);
    memcpy(header + AT_PROJECT, &position->project, sizeof position->project);
    memcpy(header + AT_PREVIOUS, &position->previous, EVD_SHA256_BYTES);
    position->previous = evd_sha256_of(block->bytes, block->size_bytes);
    evd_buffer_add(block, &position->previous, EVD_SHA256_BYTES);
}

/* Reading. */

enum evd_dump_fault evd_dump_block_size(struct evd_text start, size_t *ret_size_bytes) {
    if (start.size_bytes >= sizeof magic && memcmp(start.bytes, magic, sizeof magic) != 0) return EVD_DUMP_NOT_A_DUMP;
    if (start.size_bytes < EVD_DUMP_HEADER_BYTES) return EVD_DUMP_TRUNCATED;
    if (get_number(start.bytes + AT_FORMAT, 2) > EVD_DUMP_FORMAT) return EVD_DUMP_NEWER;
    size_t size_bytes = get_number(start.bytes + AT_SIZE, 4);
    if (size_bytes < EVD_DUMP_HEADER_BYTES + EVD_SHA256_BYTES || size_bytes > EVD_DUMP_BLOCK_BYTES)
        return EVD_DUMP_DAMAGED;
    *ret_size_bytes = size_bytes;
    return EVD_DUMP_SOUND;
}

/* Cuts the first record off `rest`. False if it is incomplete or too large. */
static bool take_record(struct evd_text *rest, struct evd_dump_record *ret_record) {
    if (rest->size_bytes <= EMPTY_BSON_BYTES) return false;
    uint32_t size_bytes = (uint32_t)get_number(rest->bytes + 1, 4);
    if (size_bytes < EMPTY_BSON_BYTES || size_bytes >= rest->size_bytes || size_bytes > EVD_LIMIT_DOCUMENT_BYTES)
        return false;
    *ret_record =
        (struct evd_dump_record){.in = (evd_collection)rest->bytes[0],
                                 .image = {.bson = (const uint8_t *)rest->bytes + 1, .size_bytes = size_bytes}};
    *rest = (struct evd_text){rest->bytes + 1 + size_bytes, rest->size_bytes - 1 - size_bytes};
    return true;
}

static enum evd_dump_fault decode_record(struct evd_dump_record *record, struct evd_arena *arena) {
    const struct evd_type *type = evd_type_of_collection(record->in);
    if (type == NULL) return EVD_DUMP_NEWER;
    record->decoded = evd_arena_alloc(arena, type->size_bytes);
    switch (evd_bson_decode(type, record->image.bson, record->image.size_bytes, arena, record->decoded)) {
    case EVD_DECODED: break;
    case EVD_DECODED_UNKNOWN_NAME: return EVD_DUMP_NEWER;
    case EVD_DECODED_CORRUPT: return EVD_DUMP_DAMAGED;
    }
    if (evd_unsound_field(type, record->decoded) != NULL) return EVD_DUMP_DAMAGED;
    record->image.version = record->decoded->version;
    return record->decoded->version < 1 || evd_uuid_is_nil(record->decoded->id) ? EVD_DUMP_DAMAGED : EVD_DUMP_SOUND;
}

static int compare_keys(const void *left, const void *right) {
    const struct evd_dump_record *a = left, *b = right;
    return a->in != b->in ? a->in - b->in : evd_uuid_compare(a->decoded->id, b->decoded->id);
}

const void *evd_dump_block_find(const struct evd_dump_block *block, evd_collection in, evd_uuid id) {
    const struct evd_dump_record key = {.in = in, .decoded = &(struct evd_record){.id = id}};
    const struct evd_dump_record *found = bsearch(&key, block->records, block->count, sizeof key, compare_keys);
    return found == NULL ? NULL : found->decoded;
}

static enum evd_dump_fault read_records(struct evd_dump_block *block, struct evd_text payload,
                                        struct evd_arena *arena) {
    struct evd_dump_record record;
    for (struct evd_text rest = payload; rest.size_bytes > 0; block->count++)
        if (block->count == EVD_DUMP_BLOCK_RECORDS || !take_record(&rest, &record)) return EVD_DUMP_DAMAGED;
    block->records = EVD_NEW_ARRAY(arena, struct evd_dump_record, block->count);
    for (size_t i = 0; take_record(&payload, &record); i++) {
        enum evd_dump_fault fault = decode_record(&record, arena);
        if (fault != EVD_DUMP_SOUND) return fault;
        block->records[i] = record;
    }
    qsort(block->records, block->count, sizeof record, compare_keys);
    return EVD_DUMP_SOUND;
}

static bool belongs(const struct evd_dump_block *block, evd_collection in, const struct evd_record *record) {
    evd_uuid project = block->position.project;
    if (evd_dump_section_of(in) == EVD_DUMP_OMITTED) return false;
    if (!evd_uuid_equal(record->project_id, evd_collection_project(in, project))) return false;
    if (in == EVD_IN_PROJECT || in == EVD_IN_PROJECT_CHECK) return evd_uuid_equal(record->id, project);
    if (in == EVD_IN_MEMBERSHIP)
        return evd_uuid_equal(record->id,
                              evd_membership_id(project, ((const struct evd_membership *)record)->investigator));
    if (in == EVD_IN_PERSON)
        return evd_dump_block_find(block, EVD_IN_MEMBERSHIP, evd_membership_id(project, record->id)) != NULL;
    if (in == EVD_IN_OPEN_OPERATION)
        return evd_uuid_equal(((const struct evd_open_operation *)record)->project, project);
    if (in == EVD_IN_INTENT) return evd_uuid_equal(((const struct evd_intent *)record)->project, project);
    assert(in < EVD_COLLECTION_OUTSIDE);
    return true;
}

static enum evd_dump_fault check_records(const struct evd_dump_block *block) {
    size_t members = 0;
    for (size_t i = 0; i < block->count; i++) {
        const struct evd_dump_record *record = &block->records[i];
        if (!belongs(block, record->in, record->decoded)) return EVD_DUMP_FOREIGN_RECORD;
        if ((evd_dump_section_of(record->in) == EVD_DUMP_LAST_BLOCK) != block->is_last) return EVD_DUMP_DAMAGED;
        if (i > 0 && compare_keys(record - 1, record) == 0) return EVD_DUMP_DAMAGED;
        members += record->in == EVD_IN_MEMBERSHIP;
    }
    if (evd_uuid_is_nil(block->position.project) || members > EVD_LIMIT_PROJECT_MEMBERS) return EVD_DUMP_DAMAGED;
    if (block->position.number == 0 && block->count > 0) return EVD_DUMP_DAMAGED;
    if (block->is_last && evd_dump_block_find(block, EVD_IN_PROJECT, block->position.project) == NULL)
        return EVD_DUMP_DAMAGED;
    return EVD_DUMP_SOUND;
}

enum evd_dump_fault evd_dump_block_read(struct evd_text bytes, struct evd_arena *arena,
                                        struct evd_dump_block *ret_block) {
    size_t size_bytes = 0;
    enum evd_dump_fault fault = evd_dump_block_size(bytes, &size_bytes);
    if (fault != EVD_DUMP_SOUND) return fault;
    if (bytes.size_bytes != size_bytes) return bytes.size_bytes < size_bytes ? EVD_DUMP_TRUNCATED : EVD_DUMP_DAMAGED;
    size_t digest_at = size_bytes - EVD_SHA256_BYTES;
    struct evd_sha256 digest = evd_sha256_of(bytes.bytes, digest_at);
    if (memcmp(digest.bytes, bytes.bytes + digest_at, EVD_SHA256_BYTES) != 0) return EVD_DUMP_DAMAGED;
    if (get_number(bytes.bytes + AT_LEVEL, 2) > EVD_RECORDS_LEVEL) return EVD_DUMP_NEWER;

    struct evd_dump_block block = {.position = {.dumped_at_ms = (int64_t)get_number(bytes.bytes + AT_TIME, 8),
                                                .level = (uint16_t)get_number(bytes.bytes + AT_LEVEL, 2),
                                                .number = (uint32_t)get_number(bytes.bytes + AT_NUMBER, 4)},
                                   .is_last = get_number(bytes.bytes + AT_LAST, 4) != 0};
    memcpy(&block.position.project, bytes.bytes + AT_PROJECT, sizeof block.position.project);
    memcpy(&block.position.previous, bytes.bytes + AT_PREVIOUS, EVD_SHA256_BYTES);
    block.next = block.position;
    block.next.number++;
    block.next.previous = digest;
    fault = read_records(
        &block, (struct evd_text){bytes.bytes + EVD_DUMP_HEADER_BYTES, digest_at - EVD_DUMP_HEADER_BYTES}, arena);
    if (fault == EVD_DUMP_SOUND) fault = check_records(&block);
    if (fault == EVD_DUMP_SOUND) *ret_block = block;
    return fault;
}
