#include "evidenced/synthesis/domain/manuscript/changes/syntheses.h"

#include "evidenced/synthesis/domain/wording/lists.h"

enum { MOST_DETAILS = 100, NOT_COMPARED = -1 };

static int status_of(const struct evd_synthesis_change *change) {
    return change->is_not_compared ? NOT_COMPARED : change->status.value;
}

/* Returns the number of syntheses that it named. */
static size_t write_status(const struct evd_review_changes *changes, int status, const char *one, const char *many,
                           struct evd_builder *builder) {
    const struct evd_synthesis_change *items = changes->syntheses.items;
    size_t count = 0;
    for (size_t i = 0; i < changes->syntheses.count; i++)
        count += status_of(&items[i]) == status;
    for (size_t i = 0, at = 0; i < changes->syntheses.count; i++)
        if (status_of(&items[i]) == status)
            evd_builder_print(builder, "%s“" EVD_TEXT_FMT "”", evd_list_separator(at++, count),
                              EVD_TEXT_ARG(items[i].name));
    if (count > 0) evd_builder_print(builder, " %s", count == 1 ? one : many);
    return count;
}

static void write_row(const struct evd_synthesis_change *change, struct evd_builder *builder) {
    evd_builder_row(builder);
    evd_builder_text_cell(builder, change->name);
    evd_builder_cell(builder);
    for (size_t i = 0; i < change->details.count && i < MOST_DETAILS; i++)
        evd_builder_print(builder, "%s" EVD_TEXT_FMT, i > 0 ? "\n" : "", EVD_TEXT_ARG(change->details.items[i]));
    if (change->details.count > MOST_DETAILS)
        evd_builder_print(builder, "\nAnd %zu more.", change->details.count - MOST_DETAILS);
}

void evd_changes_write_syntheses(const struct evd_review_changes *changes, struct evd_builder *builder) {
    if (changes->syntheses.count == 0) return;
    evd_builder_paragraph(builder);
    write_status(changes, EVD_ANALYSIS_UNCHANGED, "is unchanged. ", "are unchanged. ", builder);
    write_status(changes, EVD_ANALYSIS_ADDED, "is new. ", "are new. ", builder);
    write_status(changes, EVD_ANALYSIS_DELETED, "is no longer reported. ", "are no longer reported. ", builder);
    write_status(changes, NOT_COMPARED, "was too large to be compared. ", "were too large to be compared. ", builder);
    if (write_status(changes, EVD_ANALYSIS_CHANGED, "has changed (", "have changed (", builder) == 0) return;
    evd_builder_refer(builder, "synthesis-changes");
    evd_builder_print(builder, "). ");
    evd_builder_begin_supplement(builder);
    evd_builder_table(builder, "synthesis-changes");
    evd_builder_print(builder, "Changes in the syntheses without pooling since the previous version.");
    evd_builder_headings(builder, (const char *const[]){"Synthesis", "Changes", NULL});
    for (size_t i = 0; i < changes->syntheses.count; i++)
        if (status_of(&changes->syntheses.items[i]) == EVD_ANALYSIS_CHANGED)
            write_row(&changes->syntheses.items[i], builder);
    evd_builder_end_supplement(builder);
}
