/* One block of a project dump: as it is, and with its size and digest repaired so that its records are read. */
#include "expect.h"

#include "evidenced/base/arena.h"
#include "evidenced/formats/dump/dump.h"

enum { AT_SIZE = 12 };

static void read_block(const uint8_t *bytes, size_t size_bytes) {
    struct evd_arena arena;
    struct evd_dump_block block = {0};
    evd_arena_init(&arena, EVD_DUMP_ARENA_BYTES);
    enum evd_dump_fault fault = evd_dump_block_read((struct evd_text){(const char *)bytes, size_bytes}, &arena, &block);
    EXPECT(fault == EVD_DUMP_SOUND || block.count == 0);
    for (size_t i = 0; i < block.count; i++) {
        const struct evd_dump_record *record = &block.records[i];
        EXPECT(evd_dump_section_of(record->in) != EVD_DUMP_OMITTED);
        EXPECT(evd_uuid_equal(record->decoded->project_id, evd_collection_project(record->in, block.position.project)));
        EXPECT(evd_dump_block_find(&block, record->in, record->decoded->id) == record->decoded);
    }
    EXPECT(block.count == 0 ||
           block.is_last == (evd_dump_block_find(&block, EVD_IN_PROJECT, block.position.project) != NULL));
    evd_arena_done(&arena);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    read_block(data, size);
    if (size < EVD_DUMP_HEADER_BYTES + EVD_SHA256_BYTES) return 0;
    uint8_t *repaired = malloc(size);
    EXPECT(repaired != NULL);
    memcpy(repaired, data, size);
    for (size_t i = 0; i < 4; i++)
        repaired[AT_SIZE + i] = (uint8_t)(size >> (8 * i));
    struct evd_sha256 digest = evd_sha256_of(repaired, size - EVD_SHA256_BYTES);
    memcpy(repaired + size - EVD_SHA256_BYTES, digest.bytes, EVD_SHA256_BYTES);
    read_block(repaired, size);
    free(repaired);
    return 0;
}
