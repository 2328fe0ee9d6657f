/* The manuscript's section on the changes since the previous version. */
#include "evidenced/synthesis/domain/manuscript/changes/section.h"
#include "evidenced/base/array.h"
#include "evidenced/base/ascii.h"
#include "evidenced/synthesis/domain/manuscript/changes/syntheses.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/versions/changes.h"
#include "evidenced/synthesis/domain/wording/dates.h"
#include "evidenced/synthesis/domain/wording/lists.h"

#include <assert.h>

enum { MOST_NAMED = 50 };

/* "One study is new" or "Two studies are new", so that no sentence begins with a digit. */
static void write_count(struct evd_builder *builder, size_t count, const char *one, const char *many) {
    static const char *const words[] = {"One", "Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine"};
    assert(count > 0);
    if (count <= EVD_COUNT_OF(words))
        evd_builder_print(builder, "%s %s", words[count - 1], count == 1 ? one : many);
    else
        evd_builder_print(builder, "A total of %s", evd_prose_count(builder, (int64_t)count, one, many));
}

/* An exclusion's reason is the team's text. The others are ours, such as "Still included". */
static void write_reason(struct evd_builder *builder, const struct evd_changed_study *study, bool is_dropped) {
    const struct evd_text reason = study->reason;
    if (reason.size_bytes == 0) return;
    if (is_dropped && evd_uuid_is_nil(study->successor))
        evd_builder_print(builder, " (reason: " EVD_TEXT_FMT ")", EVD_TEXT_ARG(reason));
    else
        evd_builder_print(builder, " (%c%.*s)", evd_ascii_lower(reason.bytes[0]), (int)reason.size_bytes - 1,
                          reason.bytes + 1);
}

static void write_studies(struct evd_builder *builder, const struct evd_changed_study *studies, size_t count,
                          bool are_dropped, const char *one, const char *many) {
    size_t named = count < MOST_NAMED ? count : MOST_NAMED;
    if (count == 0) return;
    write_count(builder, count, one, many);
    evd_builder_print(builder, ": ");
    for (size_t i = 0; i < named; i++) {
        evd_builder_print(builder, "%s" EVD_TEXT_FMT, evd_list_separator(i, count), EVD_TEXT_ARG(studies[i].label));
        evd_builder_cite_study(builder, studies[i].id);
        write_reason(builder, &studies[i], are_dropped);
    }
    if (named < count) evd_builder_print(builder, " and %zu more", count - named);
    evd_builder_print(builder, ". ");
}

static void write_overview(const struct evd_review_changes *changes, struct evd_builder *builder) {
    evd_builder_print(builder,
                      "The previous version (“" EVD_TEXT_FMT "”, as recorded in evidenced on " EVD_TEXT_FMT
                      ") included %s, and this one includes %lld. ",
                      EVD_TEXT_ARG(changes->from->name),
                      EVD_TEXT_ARG(evd_day_in_words(changes->from->as_of, evd_builder_arena(builder))),
                      evd_prose_count(builder, changes->studies_before, "study", "studies"),
                      (long long)changes->studies_after);
    write_studies(builder, changes->added.items, changes->added.count, false, "study is new", "studies are new");
    write_studies(builder, changes->dropped.items, changes->dropped.count, true, "study is no longer included",
                  "studies are no longer included");
    write_studies(builder, changes->merged.items, changes->merged.count, false, "study has another main report",
                  "studies have another main report");
    write_studies(builder, changes->retracted.items, changes->retracted.count, false,
                  "study has been marked as retracted since", "studies have been marked as retracted since");
    if (changes->amendments.count > 0)
        evd_builder_print(builder, "The protocol has %s since then. ",
                          evd_prose_count(builder, (int64_t)changes->amendments.count, "amendment", "amendments"));
}

/* Analyses. */

static void write_result(struct evd_builder *builder, const struct evd_analysis_change *change, struct evd_text name,
                         const struct evd_pooled_totals *totals, struct evd_texts details) {
    evd_builder_row(builder)->analysis = change->analysis;
    evd_builder_text_cell(builder, name);
    evd_builder_cell(builder);
    if (totals == NULL)
        evd_builder_print(builder, "Not reported");
    else
        evd_builder_print(builder, EVD_TEXT_FMT ": " EVD_TEXT_FMT, EVD_TEXT_ARG(totals->measure_name),
                          EVD_TEXT_ARG(totals->text));
    for (size_t i = 0; i < details.count; i++)
        evd_builder_print(builder, "\n" EVD_TEXT_FMT, EVD_TEXT_ARG(details.items[i]));
    evd_builder_cell(builder);
}

static void write_steps(const struct evd_analysis_change *change, struct evd_builder *builder) {
    evd_builder_row(builder)->analysis = change->analysis;
    evd_builder_spanning_cell(builder, 3);
    evd_builder_strong(builder, EVD_TEXT_FMT, EVD_TEXT_ARG(change->name));
    write_result(builder, change, EVD_TEXT("Previous version"), change->before, (struct evd_texts){0});
    for (const struct evd_change_step *step = change->steps.items; step < change->steps.items + change->steps.count;
         step++) {
        write_result(builder, change, step->title, step->totals, step->details);
        for (size_t i = 0; i < step->studies.count; i++)
            evd_builder_print(builder, "%s" EVD_TEXT_FMT, i > 0 ? "; " : "",
                              EVD_TEXT_ARG(step->studies.items[i].label));
    }
    write_result(builder, change, EVD_TEXT("This version"), change->after, (struct evd_texts){0});
}

static void write_status(struct evd_builder *builder, size_t count, const char *one, const char *many) {
    if (count == 0) return;
    write_count(builder, count, one, many);
    evd_builder_print(builder, ". ");
}

/* Says how many changed analyses still have the same result, as when one loses or gains a trial without events. */
static void write_same_results(const struct evd_review_changes *changes, struct evd_builder *builder) {
    size_t changed = 0, same = 0;
    for (size_t i = 0; i < changes->analyses.count; i++) {
        const struct evd_analysis_change *change = &changes->analyses.items[i];
        if (change->status.value != EVD_ANALYSIS_CHANGED) continue;
        changed++;
        same += change->before != NULL && change->after != NULL && change->after->pooled != NULL &&
                evd_text_equal(change->before->measure_name, change->after->measure_name) &&
                evd_text_equal(change->before->text, change->after->text);
    }
    if (same == 0) return;
    if (same < changed)
        evd_builder_print(builder, "In %zu of these, the", same);
    else
        evd_builder_print(builder, changed == 1 ? "Its" : "In all of these, the");
    evd_builder_print(builder, " pooled estimate and its interval stay as they were reported. ");
}

static void write_analyses(const struct evd_review_changes *changes, struct evd_builder *builder) {
    size_t counts[EVD_END_OF_analysis_change_status] = {0};
    if (changes->analyses.count == 0) return;
    for (size_t i = 0; i < changes->analyses.count; i++)
        counts[changes->analyses.items[i].status.value]++;
    evd_builder_paragraph(builder);
    write_status(builder, counts[EVD_ANALYSIS_UNCHANGED], "analysis is unchanged", "analyses are unchanged");
    write_status(builder, counts[EVD_ANALYSIS_CHANGED], "analysis has changed", "analyses have changed");
    write_same_results(changes, builder);
    write_status(builder, counts[EVD_ANALYSIS_ADDED], "analysis is new", "analyses are new");
    write_status(builder, counts[EVD_ANALYSIS_DELETED], "analysis is no longer reported",
                 "analyses are no longer reported");
    for (size_t i = 0; i < changes->analyses.count; i++) {
        const struct evd_analysis_change *change = &changes->analyses.items[i];
        if (change->warning.size_bytes > 0)
            evd_builder_print(builder, EVD_TEXT_FMT ": " EVD_TEXT_FMT " ", EVD_TEXT_ARG(change->name),
                              EVD_TEXT_ARG(change->warning));
    }
    for (size_t i = 0; i < changes->notes.count; i++)
        evd_prose_sentence(builder, changes->notes.items[i]);
    if (counts[EVD_ANALYSIS_UNCHANGED] == changes->analyses.count) return;
    evd_builder_refer(builder, "change-steps");
    evd_builder_print(builder, " shows how each result changed. ");
    evd_builder_table(builder, "change-steps");
    evd_builder_print(builder, "Results of the previous version and of this one, with the steps between them. "
                               "Each step is compared with the row above it.");
    evd_builder_headings(builder, (const char *const[]){"Step", "Result", "Studies whose rows changed", NULL});
    for (size_t i = 0; i < changes->analyses.count; i++)
        if (changes->analyses.items[i].status.value != EVD_ANALYSIS_UNCHANGED)
            write_steps(&changes->analyses.items[i], builder);
}

/* Corrections. */

/* Without its reason, which is a message within the team and may name members. A version stores this section. */
static void write_correction(const struct evd_number_correction *correction, struct evd_builder *builder) {
    static const struct evd_analysis_number none;
    const struct evd_analysis_number *before = correction->before == NULL ? &none : correction->before,
                                     *after = correction->after == NULL ? &none : correction->after;
    struct evd_arena *arena = evd_builder_arena(builder);
    const struct evd_text subject = evd_names_join(correction->result, ", ", correction->arm, arena);
    evd_builder_row(builder)->study = correction->study;
    evd_builder_text_cell(builder, correction->study_label);
    evd_builder_text_cell(builder, evd_names_join(subject, ": ", after == &none ? before->label : after->label, arena));
    evd_builder_text_cell_or(builder, before->value, "None");
    evd_builder_text_cell_or(builder, after->value, "None");
    evd_builder_cell(builder);
    if (after != &none && after->quotes.count == 0) evd_builder_print(builder, "No quote recorded");
    for (size_t i = 0; i < after->quotes.count; i++)
        evd_builder_print(builder, "“" EVD_TEXT_FMT "” (p. %lld) ", EVD_TEXT_ARG(after->quotes.items[i].text),
                          (long long)after->quotes.items[i].page);
}

/* Once for each result, although several of its numbers may have changed. */
static void write_copies(const struct evd_review_changes *changes, struct evd_builder *builder) {
    const struct evd_number_correction *last = NULL;
    for (size_t at = 0; at < changes->corrections.count; at++) {
        const struct evd_number_correction *each = &changes->corrections.items[at];
        if (each->unchanged_in.count == 0 ||
            (last != NULL && evd_uuid_equal(last->study, each->study) && evd_text_equal(last->result, each->result)))
            continue;
        last = each;
        evd_builder_print(builder, "In " EVD_TEXT_FMT ", the earlier numbers of “" EVD_TEXT_FMT "” still stand under ",
                          EVD_TEXT_ARG(each->study_label), EVD_TEXT_ARG(each->result));
        for (size_t i = 0; i < each->unchanged_in.count; i++)
            evd_builder_print(builder, "%s“" EVD_TEXT_FMT "”", evd_list_separator(i, each->unchanged_in.count),
                              EVD_TEXT_ARG(each->unchanged_in.items[i]));
        evd_builder_print(builder, ". ");
    }
}

static void write_corrections(const struct evd_review_changes *changes, struct evd_builder *builder) {
    if (changes->corrections.count == 0) return;
    evd_builder_paragraph(builder);
    int64_t added = 0, removed = 0;
    for (size_t i = 0; i < changes->corrections.count; i++) {
        added += changes->corrections.items[i].before == NULL; /* as for an outcome that was sought later */
        removed += changes->corrections.items[i].after == NULL;
    }
    const int64_t changed = (int64_t)changes->corrections.count - added - removed;
    const char *clauses[3];
    size_t count = 0;
    if (changed > 0)
        clauses[count++] =
            evd_prose_count(builder, changed, "extracted number has changed", "extracted numbers have changed");
    if (added > 0) clauses[count++] = evd_prose_count(builder, added, "number was added", "numbers were added");
    if (removed > 0) clauses[count++] = evd_prose_count(builder, removed, "number was removed", "numbers were removed");
    evd_builder_print(builder, "In studies of the previous version, ");
    for (size_t i = 0; i < count; i++)
        evd_builder_print(builder, "%s%s", evd_list_separator(i, count), clauses[i]);
    evd_builder_print(builder, " (");
    evd_builder_refer(builder, "corrections");
    evd_builder_print(builder, "). ");
    write_copies(changes, builder);
    bool has_quotes = false;
    for (size_t i = 0; i < changes->corrections.count; i++)
        has_quotes |=
            changes->corrections.items[i].after != NULL && changes->corrections.items[i].after->quotes.count > 0;
    evd_builder_table(builder, "corrections")->is_wide = has_quotes;
    evd_builder_print(builder, "Numbers that changed since the previous version.");
    evd_builder_headings(builder, (const char *const[]){"Study", "Number", "Before", "Now", "Source", NULL});
    for (size_t i = 0; i < changes->corrections.count; i++)
        write_correction(&changes->corrections.items[i], builder);
}

/* Conclusions. */

static void write_conclusion(const struct evd_conclusion_change *change, struct evd_builder *builder) {
    evd_builder_list_item(builder);
    evd_builder_strong(builder, EVD_TEXT_FMT, EVD_TEXT_ARG(change->outcome));
    evd_builder_print(builder, " (" EVD_TEXT_FMT "): ", EVD_TEXT_ARG(change->comparison));
    if (change->before == NULL) evd_builder_print(builder, "new");
    if (change->after == NULL) evd_builder_print(builder, "no longer drawn");
    for (size_t i = 0; i < change->parts.count; i++)
        evd_builder_print(builder, "%s" EVD_TEXT_FMT,
                          i == 0 ? "changed in " : evd_list_separator(i, change->parts.count),
                          EVD_TEXT_ARG(change->parts.items[i]));
    evd_builder_print(builder, ". ");
    if (change->before != NULL)
        evd_builder_print(builder, "Before: " EVD_TEXT_FMT " ", EVD_TEXT_ARG(change->before_text));
    if (change->after != NULL) evd_builder_print(builder, "Now: " EVD_TEXT_FMT " ", EVD_TEXT_ARG(change->after_text));
}

/* Nobody knows yet whether the certainty of an outdated rating differs. */
static void write_conclusions(const struct evd_review_changes *changes, struct evd_builder *builder) {
    int64_t outdated = 0;
    for (size_t i = 0; i < changes->ratings.count; i++)
        outdated += changes->ratings.items[i].is_outdated;
    write_status(builder, changes->conclusions.count, "conclusion differs from the previous version",
                 "conclusions differ from the previous version");
    write_status(builder, (size_t)changes->unchanged_conclusions, "conclusion is unchanged",
                 "conclusions are unchanged");
    evd_prose_sentence(builder, changes->conclusions_note);
    evd_prose_counted_gap(builder, EVD_PLACE_FINDINGS, "Some ratings of certainty are outdated", outdated,
                          "Confirm or change them, so that they can be compared with the previous version.");
    for (size_t i = 0; i < changes->conclusions.count; i++)
        write_conclusion(&changes->conclusions.items[i], builder);
    evd_builder_paragraph(builder);
}

static void write_appraisals(const struct evd_review_changes *changes, struct evd_builder *builder) {
    if (changes->appraisals.count == 0) return;
    evd_builder_paragraph(builder);
    evd_builder_print(builder, "The appraisal of the studies differs from the previous version:");
    for (size_t i = 0; i < changes->appraisals.count; i++) {
        evd_builder_list_item(builder);
        evd_builder_text(builder, changes->appraisals.items[i]);
    }
}

void evd_changes_write_section(const struct evd_review_changes *changes, struct evd_builder *builder) {
    evd_prose_section(builder, 2, "changes", "Changes since the previous version");
    write_conclusions(changes, builder);
    write_overview(changes, builder);
    write_analyses(changes, builder);
    evd_changes_write_syntheses(changes, builder);
    write_corrections(changes, builder);
    write_appraisals(changes, builder);
}
