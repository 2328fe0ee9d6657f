#include "evidenced/synthesis/domain/manuscript/left_out.h"

#include "evidenced/base/printable.h"
#include "evidenced/synthesis/domain/manuscript/builder.h"
#include "evidenced/synthesis/domain/manuscript/checklist.h"

#include <assert.h>

enum { CAPTION_BYTES = 300 };

struct evd_manuscript_run evd_left_out_gap(struct evd_text what, struct evd_text why, struct evd_arena *arena) {
    const struct evd_text left_out = evd_printable_line(
        evd_text_print(arena, EVD_TEXT_FMT ". " EVD_TEXT_FMT, EVD_TEXT_ARG(what), EVD_TEXT_ARG(why)), arena);
    return (struct evd_manuscript_run){
        .kind = evd_name_of(EVD_RUN_GAP),
        .text = evd_text_print(arena, "[Left out: " EVD_TEXT_FMT "]", EVD_TEXT_ARG(left_out)),
        .left_out = left_out,
        .place = evd_name_of(EVD_PLACE_AUTHORS)};
}

struct evd_text evd_left_out_name(const struct evd_manuscript_block *block, struct evd_arena *arena) {
    const bool is_table = block->table != NULL;
    assert(is_table || block->figure != NULL);
    const struct evd_manuscript_run *runs = is_table ? block->table->caption.items : block->figure->caption.items;
    const size_t count = is_table ? block->table->caption.count : block->figure->caption.count;
    struct evd_buffer words;
    evd_buffer_init(&words, arena, CAPTION_BYTES);
    for (size_t i = 0; i < count && runs[i].kind.value == EVD_RUN_TEXT; i++)
        evd_buffer_add_text(&words, runs[i].text);
    struct evd_text caption = evd_text_trim(evd_text_cut(evd_buffer_text(&words), CAPTION_BYTES));
    if (caption.size_bytes > 0 && caption.bytes[caption.size_bytes - 1] == '.') caption.size_bytes--;
    return evd_text_print(arena, "the %s “" EVD_TEXT_FMT "”", is_table ? "table" : "figure", EVD_TEXT_ARG(caption));
}

static void number_tables(struct evd_manuscript *manuscript, struct evd_arena *arena) {
    size_t count = 0;
    for (size_t i = 0; i < manuscript->sections.count; i++)
        for (size_t at = 0; at < manuscript->sections.items[i].blocks.count; at++) {
            struct evd_manuscript_table *table = manuscript->sections.items[i].blocks.items[at].table;
            if (table != NULL) table->label = evd_text_print(arena, "Table %zu", ++count);
        }
}

void evd_manuscript_leave_out_table(struct evd_manuscript *manuscript, struct evd_manuscript_block *block,
                                    struct evd_text why, struct evd_arena *arena) {
    assert(block->table != NULL);
    const struct evd_manuscript_run gap = evd_left_out_gap(evd_left_out_name(block, arena), why, arena);
    *block = (struct evd_manuscript_block){.kind = evd_name_of(EVD_BLOCK_PARAGRAPH),
                                           .runs = {.items = evd_arena_copy(arena, &gap, sizeof gap), .count = 1},
                                           .is_supplement = block->is_supplement};
    number_tables(manuscript, arena);
    evd_manuscript_resolve(manuscript);
    evd_checklist_refresh(manuscript, arena);
}

void evd_manuscript_list_left_out(const struct evd_manuscript *manuscript, const char *lead, struct evd_buffer *out) {
    for (size_t i = 0; i < manuscript->sections.count; i++)
        for (size_t at = 0; at < manuscript->sections.items[i].blocks.count; at++) {
            const struct evd_manuscript_block *block = &manuscript->sections.items[i].blocks.items[at];
            if (block->runs.count > 0 && block->runs.items[0].left_out.size_bytes > 0)
                evd_buffer_print(out, "%s" EVD_TEXT_FMT "\n\n", lead, EVD_TEXT_ARG(block->runs.items[0].left_out));
        }
}
