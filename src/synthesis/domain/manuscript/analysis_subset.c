#include "evidenced/synthesis/domain/manuscript/analysis_subset.h"

#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/synthesis/domain/wording/lists.h"
#include "evidenced/synthesis/domain/wording/names.h"

bool evd_analysis_is_among(const struct evd_written_analysis *analysis, enum evd_analysis_group group) {
    if (group == EVD_ALL_ANALYSES) return true;
    if (group == EVD_INDEPENDENT_ANALYSES) return analysis->main == NULL;
    return (group == EVD_MAIN_ANALYSES) == (analysis->role == EVD_ANALYSIS_MAIN);
}

size_t evd_analyses_count(struct evd_written_analyses analyses, enum evd_analysis_group group) {
    size_t count = 0;
    for (size_t i = 0; i < analyses.count; i++)
        count += evd_analysis_is_among(&analyses.items[i], group);
    return count;
}

bool evd_analyses_compare_nothing(struct evd_written_analyses analyses, struct evd_builder *builder) {
    for (size_t i = 0; i < analyses.count; i++)
        if (analyses.items[i].comparison.size_bytes > 0) return false;
    return !evd_review_words_of(*evd_builder_scope(builder)).may_favour;
}

const char *evd_analysis_label(const struct evd_written_analysis *analysis, bool with_sides,
                               struct evd_builder *builder) {
    struct evd_arena *arena = evd_builder_arena(builder);
    const char *title = evd_text_copy(arena, evd_name_without_stop(analysis->title)).bytes;
    if (!with_sides || analysis->sides.size_bytes == 0 || analysis->title_has_sides) return title;
    return evd_text_print(arena, "%s%s" EVD_TEXT_FMT, title, evd_title_separator(title),
                          EVD_TEXT_ARG(evd_name_without_stop(analysis->sides)))
        .bytes;
}

void evd_analysis_begin_row(const struct evd_written_analysis *analysis, bool with_sides, struct evd_builder *builder) {
    evd_builder_row(builder)->analysis = analysis->id;
    evd_builder_cell(builder);
    evd_builder_print(builder, "%s: " EVD_TEXT_FMT, analysis->number.bytes, EVD_TEXT_ARG(analysis->title));
    if (with_sides && analysis->has_rivals && analysis->sides.size_bytes > 0)
        evd_builder_print(builder, "\n" EVD_TEXT_FMT, EVD_TEXT_ARG(analysis->sides));
}

struct evd_analysis_subset evd_analysis_subset_new(struct evd_written_analyses analyses, struct evd_builder *builder) {
    return (struct evd_analysis_subset){.items = analyses.items,
                                        .has = EVD_NEW_ARRAY(evd_builder_arena(builder), bool, analyses.count),
                                        .total = analyses.count};
}

void evd_analysis_subset_put(struct evd_analysis_subset *set, size_t at, bool has) {
    set->has[at] = has;
    set->count += has;
}

bool evd_analysis_subset_starts_at(struct evd_analysis_subset set, size_t first) {
    for (size_t i = 0; i < first; i++)
        if (set.has[i]) return false;
    return true;
}

/* A range is one item of the list. */
const char *evd_analysis_subset_text(struct evd_analysis_subset set, struct evd_builder *builder) {
    struct evd_buffer out;
    evd_buffer_init(&out, evd_builder_arena(builder), 64);
    evd_buffer_print(&out, "%s ", set.count == 1 ? "analysis" : "analyses");
    for (size_t i = 0, named = 0; i < set.total; i++) {
        size_t length = 0;
        while (i + length < set.total && set.has[i + length])
            length++;
        if (length == 0) continue;
        if (length == 2) length = 1;
        evd_buffer_print(&out, "%s%s", evd_list_separator(named, set.count - (length - 1)), set.items[i].number.bytes);
        if (length > 1) evd_buffer_print(&out, "–%s", set.items[i + length - 1].number.bytes);
        named += length;
        i += length - 1;
    }
    return evd_text_copy(out.arena, evd_buffer_text(&out)).bytes;
}

void evd_analysis_subset_write_unless_all(struct evd_analysis_subset set, struct evd_builder *builder) {
    if (set.count < set.total) evd_builder_print(builder, " (%s)", evd_analysis_subset_text(set, builder));
}
