#include "evidenced/synthesis/domain/manuscript/prose.h"

#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "evidenced/synthesis/domain/wording/lists.h"
#include "evidenced/synthesis/domain/wording/names.h"

#include <string.h>

const char *evd_prose_count(struct evd_builder *builder, int64_t n, const char *one, const char *many) {
    return evd_count_text(n, one, many, evd_builder_arena(builder));
}

const char *evd_prose_n(struct evd_builder *builder, int64_t n) {
    const struct evd_counted_unit *unit = evd_builder_unit(builder);
    return unit->one != NULL ? evd_prose_count(builder, n, unit->one, unit->many)
                             : evd_text_print(evd_builder_arena(builder), "n = %lld", (long long)n).bytes;
}

void evd_prose_shares(struct evd_builder *builder, const char *start, const struct evd_share *shares, size_t count) {
    size_t used = 0;
    for (size_t i = 0; i < count; i++)
        used += shares[i].n > 0;
    if (used == 0) return;
    evd_builder_print(builder, "%s ", start);
    for (size_t i = 0, at = 0; i < count; i++)
        if (shares[i].n > 0)
            evd_builder_print(builder, "%s%s (%s)", evd_list_separator(at++, used), shares[i].words,
                              evd_prose_n(builder, shares[i].n));
    evd_builder_print(builder, ". ");
}

void evd_prose_listed_shares(struct evd_builder *builder, const struct evd_share *shares, size_t count) {
    for (size_t i = 0; i < count; i++) {
        if (shares[i].n == 0) continue;
        evd_builder_list_item(builder);
        evd_builder_print(builder, "%s: %s", shares[i].words, evd_prose_n(builder, shares[i].n));
    }
    evd_builder_paragraph(builder);
}

void evd_prose_counted(struct evd_builder *builder, const char *what, int64_t n, const char *rest) {
    if (n > 0) evd_builder_print(builder, "%s (%s). %s", what, evd_prose_n(builder, n), rest);
}

void evd_prose_counted_gap(struct evd_builder *builder, enum evd_gap_place place, const char *what, int64_t n,
                           const char *request) {
    if (n > 0) evd_builder_gap(builder, place, "%s (n = %lld). %s ", what, (long long)n, request);
}

void evd_prose_sentence(struct evd_builder *builder, struct evd_text words) {
    words = evd_text_trim(words);
    if (words.size_bytes == 0) return;
    evd_builder_text(builder, words);
    evd_builder_print(builder, "%s ", evd_has_final_mark(words, ".?!:;") ? "" : ".");
}

void evd_prose_lines(struct evd_builder *builder, struct evd_text text) {
    for (size_t start = 0, end = 0; start < text.size_bytes; start = ++end) {
        while (end < text.size_bytes && text.bytes[end] != '\n')
            end++;
        const struct evd_text line = evd_text_trim((struct evd_text){text.bytes + start, end - start});
        size_t skipped = evd_line_bullet_bytes(line);
        (skipped > 0 ? evd_builder_list_item : evd_builder_paragraph)(builder);
        evd_builder_text(builder, evd_text_trim((struct evd_text){line.bytes + skipped, line.size_bytes - skipped}));
    }
    evd_builder_paragraph(builder);
}

void evd_prose_section(struct evd_builder *builder, int level, const char *id, const char *title) {
    evd_builder_section(builder, level, id, evd_text_from(title));
}

static void write_runs(const struct evd_manuscript_run *runs, size_t count, struct evd_buffer *out) {
    for (size_t i = 0; i < count; i++) {
        if (runs[i].kind.value != EVD_RUN_CITATION)
            evd_buffer_add_text(out, runs[i].text);
        else if (i > 0)
            out->size_bytes--; /* the space before it */
    }
}

static void write_row(const struct evd_manuscript_row *row, struct evd_buffer *out) {
    for (size_t i = 0; i < row->cells.count; i++) {
        evd_buffer_add_byte(out, i == 0 ? '\n' : '\t');
        write_runs(row->cells.items[i].runs.items, row->cells.items[i].runs.count, out);
    }
}

static void write_table(const struct evd_manuscript_table *table, struct evd_buffer *out) {
    evd_buffer_print(out, EVD_TEXT_FMT ". ", EVD_TEXT_ARG(table->label));
    write_runs(table->caption.items, table->caption.count, out);
    for (size_t i = 0; i < table->head.count; i++)
        write_row(&table->head.items[i], out);
    for (size_t i = 0; i < table->rows.count; i++)
        write_row(&table->rows.items[i], out);
    for (size_t i = 0; i < table->footnotes.count; i++) {
        const struct evd_manuscript_footnote *note = &table->footnotes.items[i];
        evd_buffer_print(out, "\n" EVD_TEXT_FMT "%s", EVD_TEXT_ARG(note->mark), note->mark.size_bytes > 0 ? " " : "");
        write_runs(note->runs.items, note->runs.count, out);
    }
}

static void write_block(const struct evd_manuscript_block *block, struct evd_buffer *out) {
    if (block->kind.value == EVD_BLOCK_LIST_ITEM) evd_buffer_print(out, "- ");
    write_runs(block->runs.items, block->runs.count, out);
    evd_buffer_add_text(out, block->text);
    if (block->table != NULL) write_table(block->table, out);
    evd_buffer_add_byte(out, '\n');
}

void evd_prose_write_plain(const struct evd_manuscript_section *section, struct evd_buffer *out) {
    for (size_t i = 0; i < section->blocks.count; i++) {
        const struct evd_manuscript_block *block = &section->blocks.items[i];
        if (i > 0 && block->kind.value != EVD_BLOCK_LIST_ITEM) evd_buffer_add_byte(out, '\n');
        write_block(block, out);
    }
}
