/* Any bytes as the list of retractions: refused with a sentence, or read so that loading it twice changes nothing. */
#include "evidenced/base/arena.h"
#include "evidenced/formats/references/retraction_watch.h"

#include "expect.h"

static void expect_settled(const struct evd_retraction_file *file, size_t shard, struct evd_arena *arena) {
    struct evd_shard_change first = evd_retraction_shard_merge(NULL, file, shard, arena);
    if (first.is_too_large) return;
    EXPECT(!evd_retraction_shard_merge(&first.shard, file, shard, arena).is_changed);
    struct evd_study_row marks;
    EXPECT(evd_listed_marks(&first.shard, file->shards[shard]->notice.paper, arena, &marks));
    EXPECT(marks.retraction.bytes == NULL || evd_text_is_utf8(marks.retraction));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    struct evd_arena arena;
    struct evd_retraction_reader *reader;
    struct evd_table_refusal refusal;
    enum evd_table_next next = EVD_TABLE_REFUSED;
    evd_arena_init(&arena, EVD_TABLE_READER_BYTES);
    if (evd_retraction_reader_open((struct evd_text){(const char *)data, size}, EVD_TEXT(""),
                                   (struct evd_page_eviction){0}, EVD_TEXT("2026-03-01"), &arena, &reader, &refusal))
        next = evd_retraction_reader_advance(reader, SIZE_MAX, &arena, &refusal);
    if (next == EVD_TABLE_REFUSED) EXPECT(refusal.message.size_bytes > 0 && evd_text_is_utf8(refusal.message));
    for (size_t shard = 0; next == EVD_TABLE_END && shard < EVD_RETRACTION_SHARDS; shard++)
        if (evd_retraction_reader_file(reader)->shards[shard] != NULL)
            expect_settled(evd_retraction_reader_file(reader), shard, &arena);
    evd_arena_done(&arena);
    return 0;
}
