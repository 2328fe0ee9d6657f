#include "evidenced/synthesis/domain/appraisal/changes.h"

#include "evidenced/base/buffer.h"

struct comparison {
    struct evd_form_pairing forms;
    struct evd_text *sentences;
    size_t count; /* also of those that are not kept */
    struct evd_arena *arena, *scratch;
};

static void add(struct comparison *comparison, struct evd_text sentence) {
    if (comparison->count < EVD_MOST_APPRAISAL_CHANGES)
        comparison->sentences[comparison->count] = evd_text_copy(comparison->arena, sentence);
    comparison->count++;
}

static bool has_same_columns(const struct evd_analysed_tool *a, const struct evd_analysed_tool *b) {
    for (size_t i = 0; a->column_count == b->column_count && i < a->column_count; i++)
        if (!evd_text_equal(a->columns[i], b->columns[i])) return false;
    return a->column_count == b->column_count;
}

/* The same tool at the other time, or NULL. Judgements that had no tool may have been given one since. */
static const struct evd_analysed_tool *counterpart(const struct evd_form_data *other,
                                                   const struct evd_analysed_tool *tool) {
    for (const struct evd_analysed_tool *each = other->tools; each < other->tools + other->tool_count; each++)
        if (evd_text_equal(each->id, tool->id) ||
            ((each->id.size_bytes == 0 || tool->id.size_bytes == 0) && has_same_columns(each, tool)))
            return each;
    return NULL;
}

static struct evd_text or_none(struct evd_text text) {
    return text.size_bytes > 0 ? text : EVD_TEXT("none");
}

static void compare_tools(struct comparison *comparison) {
    const struct evd_form_data *before = comparison->forms.before, *after = comparison->forms.after;
    struct evd_arena *scratch = comparison->scratch;
    for (const struct evd_analysed_tool *tool = before->tools; tool < before->tools + before->tool_count; tool++)
        if (counterpart(after, tool) == NULL)
            add(comparison, evd_text_print(scratch, EVD_TEXT_FMT ": no longer used.", EVD_TEXT_ARG(tool->name)));
    for (const struct evd_analysed_tool *tool = after->tools; tool < after->tools + after->tool_count; tool++) {
        const struct evd_analysed_tool *earlier = counterpart(before, tool);
        if (earlier == NULL) {
            add(comparison, evd_text_print(scratch, EVD_TEXT_FMT ": newly used.", EVD_TEXT_ARG(tool->name)));
            continue;
        }
        const size_t was = earlier->column_count - earlier->has_overall, is = tool->column_count - tool->has_overall;
        if (was != is)
            add(comparison, evd_text_print(scratch, EVD_TEXT_FMT ": the number of items was %zu, and is now %zu.",
                                           EVD_TEXT_ARG(tool->name), was, is));
        if (!evd_text_equal(earlier->cut_offs, tool->cut_offs))
            add(comparison,
                evd_text_print(scratch,
                               EVD_TEXT_FMT ": the cut-offs were " EVD_TEXT_FMT ". They are now " EVD_TEXT_FMT ".",
                               EVD_TEXT_ARG(tool->name), EVD_TEXT_ARG(or_none(earlier->cut_offs)),
                               EVD_TEXT_ARG(or_none(tool->cut_offs))));
    }
}

/* Items are compared by position, so only where both times have the same. */
static void add_changed_items(const struct evd_analysed_tool *earlier_tool, const struct evd_analysed_tool *tool,
                              const struct evd_appraised_result *earlier, const struct evd_appraised_result *later,
                              struct evd_buffer *out) {
    const size_t count = tool->column_count - tool->has_overall;
    size_t changed = 0;
    if (count != earlier_tool->column_count - earlier_tool->has_overall) return;
    for (size_t i = 0; i < count; i++)
        if (evd_text_equal(earlier_tool->columns[i], tool->columns[i]) &&
            earlier->judgements[i] != later->judgements[i])
            evd_buffer_print(out, "%s" EVD_TEXT_FMT, changed++ == 0 ? " Judged differently: " : "; ",
                             EVD_TEXT_ARG(evd_text_cut(tool->columns[i], EVD_LIMIT_NAME_BYTES)));
    if (changed > 0) evd_buffer_add_byte(out, '.');
}

static void compare_result(struct comparison *comparison, struct evd_text study,
                           const struct evd_appraised_result *earlier, const struct evd_appraised_result *later) {
    const struct evd_analysed_tool *tool = &comparison->forms.after->tools[later->tool];
    struct evd_buffer out;
    evd_buffer_init(&out, comparison->scratch, 128);
    evd_buffer_add_text(&out, study);
    if (later->name.size_bytes > 0) evd_buffer_print(&out, " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(later->name));
    evd_buffer_print(&out, ", " EVD_TEXT_FMT ".", EVD_TEXT_ARG(tool->name));
    const size_t subject_bytes = out.size_bytes;
    if (!evd_text_equal(earlier->summary, later->summary))
        evd_buffer_print(&out, " Before: " EVD_TEXT_FMT ". Now: " EVD_TEXT_FMT ".",
                         EVD_TEXT_ARG(or_none(earlier->summary)), EVD_TEXT_ARG(or_none(later->summary)));
    add_changed_items(&comparison->forms.before->tools[earlier->tool], tool, earlier, later, &out);
    if (out.size_bytes > subject_bytes) add(comparison, evd_buffer_text(&out));
}

/* Results of one name are paired in their order. */
static void compare_study(struct comparison *comparison, const struct evd_study_data *before,
                          const struct evd_study_data *after) {
    bool *is_paired = EVD_NEW_ARRAY(comparison->scratch, bool, after->bias_count);
    for (size_t at = 0; at < before->bias_count; at++) {
        const struct evd_appraised_result *earlier = &before->bias_rows[at];
        const struct evd_analysed_tool *tool =
            counterpart(comparison->forms.after, &comparison->forms.before->tools[earlier->tool]);
        if (tool == NULL) continue;
        for (size_t i = 0; i < after->bias_count; i++) {
            const struct evd_appraised_result *later = &after->bias_rows[i];
            if (is_paired[i] || &comparison->forms.after->tools[later->tool] != tool ||
                !evd_text_equal(earlier->name, later->name))
                continue;
            is_paired[i] = true;
            compare_result(comparison, after->label, earlier, later);
            break;
        }
    }
}

static void compare_form(struct comparison *comparison, const struct evd_review_pair *pair, evd_uuid form) {
    evd_arena_reset(comparison->scratch);
    comparison->forms = evd_form_pairing_of(pair, form, comparison->scratch);
    compare_tools(comparison);
    for (const struct evd_study_data *study = comparison->forms.before->studies; study != NULL; study = study->next) {
        const struct evd_study_data *later = evd_uuid_map_get(&comparison->forms.successors, study->id);
        const struct evd_arena_mark mark = evd_arena_mark(comparison->scratch);
        if (later != NULL) compare_study(comparison, study, later);
        evd_arena_rewind(comparison->scratch, mark);
    }
}

struct evd_texts evd_appraisal_changes(const struct evd_review_pair *pair, struct evd_arena *arena,
                                       struct evd_arena *scratch) {
    struct comparison comparison = {.sentences = EVD_NEW_ARRAY(arena, struct evd_text, EVD_MOST_APPRAISAL_CHANGES + 1),
                                    .arena = arena,
                                    .scratch = scratch};
    for (const struct evd_form_data *form = pair->before.data->forms; form != NULL; form = form->next)
        compare_form(&comparison, pair, form->id);
    for (const struct evd_form_data *form = pair->after.data->forms; form != NULL; form = form->next)
        if (evd_review_data_form(pair->before.data, form->id) == NULL) compare_form(&comparison, pair, form->id);
    if (comparison.count <= EVD_MOST_APPRAISAL_CHANGES)
        return (struct evd_texts){.items = comparison.sentences, .count = comparison.count};
    comparison.sentences[EVD_MOST_APPRAISAL_CHANGES] =
        evd_text_print(arena, "Further changes: %zu.", comparison.count - EVD_MOST_APPRAISAL_CHANGES);
    return (struct evd_texts){.items = comparison.sentences, .count = EVD_MOST_APPRAISAL_CHANGES + 1};
}
