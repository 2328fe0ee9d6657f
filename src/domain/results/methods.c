#include "evidenced/domain/results/methods.h"

#include "evidenced/base/printable.h"
#include "evidenced/base/rounding.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/records/list.h"

#include <assert.h>
#include <math.h>

#define COUNT(array) (sizeof(array) / sizeof *(array))

static void add_work(struct evd_methods_team *team, struct evd_uuids authors, struct evd_arena *arena) {
    assert(authors.count > 0);
    team->studies[(authors.count < COUNT(team->studies) ? authors.count : COUNT(team->studies)) - 1]++;
    for (size_t i = 0; i < authors.count; i++)
        if (!evd_uuids_contain(team->reviewers, authors.items[i]))
            EVD_LIST_PUT(arena, team->reviewers, NULL, &authors.items[i]);
}

static bool reviewers_disagreed(const struct evd_methods_votes *votes, const struct evd_profile *profile,
                                const struct evd_screening_outcome *outcome) {
    for (size_t i = 1; i < votes->rating_count; i++)
        if (!evd_uuid_equal(votes->ratings[i].category, votes->ratings[0].category)) return true;
    if (votes->is_merged) return false;
    return (outcome->includes > 0 && outcome->excludes > 0) ||
           (profile->agreement->reasons_must_match && evd_screening_reasons_differ(votes->entry, profile));
}

static void add_settlement(struct evd_methods_screening *screening, const struct evd_methods_votes *votes,
                           const struct evd_profile *profile, const struct evd_screening_outcome *outcome) {
    bool is_adjudicated = !evd_uuid_is_nil(outcome->adjudication);
    int origin = is_adjudicated ? votes->entry->adjudication->origin.value : EVD_NONE_OF_adjudication_origin;
    if (origin == EVD_ADJUDICATION_OVERRULE)
        screening->overruled++;
    else if (!reviewers_disagreed(votes, profile, outcome))
        screening->other_doubts += is_adjudicated;
    else if (origin == EVD_ADJUDICATION_CONSENSUS)
        screening->by_consensus++;
    else if (is_adjudicated)
        screening->by_adjudicator++;
    else if (outcome->includes > 0 && outcome->excludes > 0)
        screening->by_majority++;
    else
        screening->by_changed_vote++;
}

void evd_methods_add_votes(struct evd_methods_screening *screening, const struct evd_profile *profile,
                           const struct evd_methods_votes *votes, struct evd_arena *scratch) {
    const struct evd_profile_summary *entry = votes->entry;
    if (entry == NULL) return;
    if (votes->is_hidden) {
        screening->hidden += !votes->is_removed;
        screening->removed += votes->is_removed;
        return;
    }
    int64_t rated = screening->ratings.items;
    if (!votes->is_removed) evd_rating_table_add(&screening->ratings, votes->ratings, votes->rating_count);
    if (votes->is_adopted)
        screening->rated_adopted += screening->ratings.items - rated;
    else if (votes->is_unknown)
        screening->rated_unknown += screening->ratings.items - rated;
    const struct evd_screening_outcome *outcome = evd_screening_evaluate(entry, profile, scratch);
    if (outcome->final.value != EVD_SCREENING_INCLUDED && outcome->final.value != EVD_SCREENING_EXCLUDED) {
        screening->undecided += screening->ratings.items - rated;
        screening->removed += votes->is_removed;
        return;
    }
    struct evd_uuids authors = {EVD_NEW_ARRAY(scratch, evd_uuid, entry->votes.count), 0};
    for (size_t i = 0; i < entry->votes.count; i++)
        if (evd_vote_counts(&entry->votes.items[i], profile))
            authors.items[authors.count++] = entry->votes.items[i].reviewer;
    add_work(&screening->team, authors, screening->ratings.counters->arena);
    add_settlement(screening, votes, profile, outcome);
    screening->adopted += votes->is_adopted;
    screening->informed += votes->is_informed;
}

void evd_methods_add_gold(struct evd_methods_form *form, const struct evd_gold_snapshot *gold,
                          enum evd_gold_state state, struct evd_methods_authors authors, struct evd_arena *arena) {
    if (gold == NULL || authors.ids.count == 0) {
        form->unfinished++;
        return;
    }
    if (state != EVD_GOLD_CURRENT) {
        form->in_doubt++;
        return;
    }
    add_work(&form->team, authors.ids, arena);
    form->by_class[authors.worst_class] += authors.ids.count > 1;
    if (evd_uuid_is_nil(gold->saved))
        form->approved++;
    else if (gold->by_consensus)
        form->by_consensus++;
    else
        form->by_reconciler++;
}

void evd_methods_add_import(struct evd_methods *methods, struct evd_text source, struct evd_text day, bool is_ignored,
                            struct evd_arena *arena) {
    for (size_t i = 0; i < methods->imports.count; i++) {
        struct evd_methods_import *known = &methods->imports.items[i];
        if (!evd_text_equal(known->source, source)) continue;
        if (is_ignored && !known->is_ignored) return;
        if (!is_ignored && known->is_ignored) known->first_day = day;
        known->last_day = day;
        known->is_ignored = is_ignored;
        return;
    }
    const struct evd_methods_import first = {
        .source = evd_text_copy(arena, source), .first_day = day, .last_day = day, .is_ignored = is_ignored};
    EVD_LIST_PUT(arena, methods->imports, NULL, &first);
}

/* Writing. Each sentence ends with a space, which the end of a paragraph takes back. */

struct share {
    const char *words;
    int64_t n;
};

static const char *separator(size_t at, size_t count) {
    if (at == 0) return "";
    return at + 1 == count ? " and " : ", ";
}

/* "START a (n = 1), b (n = 2) and c (n = 3). ", without the shares that are zero. Nothing if all are. */
static void write_shares(struct evd_buffer *out, const char *start, const struct share *shares, size_t count) {
    size_t used = 0;
    for (size_t i = 0; i < count; i++)
        used += shares[i].n > 0;
    if (used == 0) return;
    evd_buffer_print(out, "%s ", start);
    for (size_t i = 0, at = 0; i < count; i++)
        if (shares[i].n > 0)
            evd_buffer_print(out, "%s%s (n = %lld)", separator(at++, used), shares[i].words, (long long)shares[i].n);
    evd_buffer_print(out, ". ");
}

static void write_gap(struct evd_buffer *out, const char *what, int64_t n, const char *request) {
    if (n > 0) evd_buffer_print(out, "[%s (n = %lld). %s] ", what, (long long)n, request);
}

static void write_count(struct evd_buffer *out, const char *what, int64_t n, const char *rest) {
    if (n > 0) evd_buffer_print(out, "%s (n = %lld). %s", what, (long long)n, rest);
}

static void end_paragraph(struct evd_buffer *out, const char *end) {
    assert(out->size_bytes > 0 && out->bytes[out->size_bytes - 1] == ' ');
    out->size_bytes--;
    evd_buffer_print(out, "%s", end);
}

static void write_source(struct evd_buffer *out, const struct evd_methods *methods, struct evd_flow_part part) {
    bool is_named = !evd_text_equal(part.label, EVD_TEXT(EVD_FLOW_NO_LABEL));
    evd_buffer_add_text(out, is_named ? part.label : EVD_TEXT("[name the source]"));
    evd_buffer_print(out, " (n = %lld", (long long)part.n);
    for (size_t i = 0; i < methods->imports.count; i++) {
        const struct evd_methods_import *import = &methods->imports.items[i];
        if (!evd_text_equal(import->source, part.label)) continue;
        if (evd_text_equal(import->first_day, import->last_day))
            evd_buffer_print(out, "; imported on " EVD_TEXT_FMT, EVD_TEXT_ARG(import->first_day));
        else
            evd_buffer_print(out, "; imported between " EVD_TEXT_FMT " and " EVD_TEXT_FMT,
                             EVD_TEXT_ARG(import->first_day), EVD_TEXT_ARG(import->last_day));
    }
    evd_buffer_print(out, ")");
}

static void write_sources(struct evd_buffer *out, const struct evd_methods *methods) {
    static const enum evd_flow_key keys[] = {EVD_FLOW_DATABASES, EVD_FLOW_REGISTERS, EVD_FLOW_WEBSITES,
                                             EVD_FLOW_ORGANISATIONS, EVD_FLOW_CITATIONS};
    const struct evd_flow_count *counts = methods->flow->counts.items;
    struct {
        struct evd_flow_part *items;
        size_t count;
    } parts = {0};
    for (size_t i = 0; i < COUNT(keys); i++) {
        const struct evd_flow_count *count = &counts[keys[i]];
        const struct evd_flow_part unnamed = {.label = EVD_TEXT(EVD_FLOW_NO_LABEL), .n = count->n};
        if (count->n > 0 && count->parts.count == 0) EVD_LIST_PUT(out->arena, parts, NULL, &unnamed);
        for (size_t at = 0; at < count->parts.count; at++)
            EVD_LIST_PUT(out->arena, parts, NULL, &count->parts.items[at]);
    }
    if (!evd_uuid_is_nil(methods->flow->previous))
        evd_buffer_print(out, "This review updates an earlier version. The numbers for searching and screening are "
                              "those of the update. ");
    evd_buffer_print(out, "Records were identified from %s", parts.count == 0 ? "[name the sources]" : "");
    for (size_t i = 0; i < parts.count; i++) {
        evd_buffer_print(out, "%s", separator(i, parts.count));
        write_source(out, methods, parts.items[i]);
    }
    evd_buffer_print(out, ". [Add the date on which each source was last searched, and its search strategy.] ");
    int64_t duplicates = counts[EVD_FLOW_DUPLICATES].n + counts[EVD_FLOW_OTHER_DUPLICATES].n;
    if (duplicates > 0) evd_buffer_print(out, "Duplicates were removed (n = %lld). ", (long long)duplicates);
    const struct share previous = {"from the earlier version of the review", counts[EVD_FLOW_PREVIOUS_STUDIES].n},
                       additional = {"as part of that study", counts[EVD_FLOW_ADDITIONAL_REPORTS].n};
    write_shares(out, "Included studies were carried over", &previous, 1);
    write_shares(out, "Additional reports of an included study were counted", &additional, 1);
    write_gap(out, "Another tool marked records as ineligible", counts[EVD_FLOW_AUTOMATION].unlisted, "Describe it.");
    end_paragraph(out, "\n\n");
}

static void write_team(struct evd_buffer *out, const char *start, const struct evd_methods_team *team) {
    const struct share shares[] = {{"by one reviewer", team->studies[0]},
                                   {"by two reviewers", team->studies[1]},
                                   {"by three or more reviewers", team->studies[2]}};
    write_shares(out, start, shares, COUNT(shares));
    if (team->reviewers.count > 1) evd_buffer_print(out, "In all, %zu reviewers took part. ", team->reviewers.count);
}

static void write_agreement(struct evd_buffer *out, const struct evd_methods_screening *screening) {
    const struct evd_rating_table *table = &screening->ratings;
    if (table->items == 0) return;
    bool is_pair = table->pair_count == 1;
    double kappa = is_pair ? evd_cohen_kappa(table->pairs) : evd_fleiss_kappa(table);
    evd_buffer_print(out, "Where reviewers %s (n = %lld), their agreement was %.1f%% ",
                     screening->rated_adopted + screening->rated_unknown > 0 ? "could be compared"
                                                                             : "voted independently",
                     (long long)table->items, evd_round(100 * table->agreement / (double)table->items, 1));
    if (isnan(kappa))
        evd_buffer_print(out, "(kappa is undefined, because all votes were the same). ");
    else
        evd_buffer_print(out, "(%s kappa = %.2f). ", is_pair ? "Cohen's" : "Fleiss'",
                         evd_round(evd_round(kappa, 6), 2)); /* the console gets six places */
    if (screening->rated_unknown == 0) return;
    write_count(out, "They voted independently on some of these records",
                table->items - screening->rated_unknown - screening->rated_adopted, "");
    write_gap(out, "It is not recorded whether a reviewer had seen a colleague's vote", screening->rated_unknown,
              "Say whether they had.");
}

static void write_screening(struct evd_buffer *out, const struct evd_methods_screening *screening) {
    const struct share settled[] = {{"by a person who had not voted", screening->by_adjudicator},
                                    {"by a consensus that one of the reviewers recorded", screening->by_consensus},
                                    {"by majority vote", screening->by_majority},
                                    {"by a reviewer changing their vote", screening->by_changed_vote}};
    const char *start = screening->is_full_text ? "Full texts were assessed" : "Titles and abstracts were screened";
    if (screening->name.size_bytes > 0)
        start = evd_text_print(out->arena, "%s against “" EVD_TEXT_FMT "”", start, EVD_TEXT_ARG(screening->name)).bytes;
    if (screening->team.reviewers.count == 0) evd_buffer_print(out, "%s [no decision is final yet]. ", start);
    write_team(out, start, &screening->team);
    const struct share removed = {"removed before a decision", screening->removed},
                       doubts = {"such as Maybe votes or duplicates with different outcomes", screening->other_doubts};
    write_shares(out, "The exclusions also count records that were", &removed, 1);
    struct evd_text priority = evd_stopping_methods(&screening->priority, out->arena);
    if (priority.size_bytes > 0 && screening->hidden == 0)
        evd_buffer_print(out, EVD_TEXT_FMT " ", EVD_TEXT_ARG(priority));
    write_gap(out, "Blinding hides your colleagues' votes on some undecided records", screening->hidden,
              priority.size_bytes > 0 ? "They are left out, and so is the description of priority screening."
                                      : "They are left out.");
    write_agreement(out, screening);
    write_count(out, "On some records a reviewer could see a colleague's vote before voting", screening->informed,
                "The agreement leaves those votes out. ");
    write_gap(out, "The agreement includes records without a final decision", screening->undecided, "Settle them.");
    write_shares(out, "Disagreements were settled", settled, COUNT(settled));
    write_shares(out, "A further decision settled other doubts,", &doubts, 1);
    write_gap(out, "The reviewers' decision was overruled", screening->overruled, "Say by whom and why.");
    write_gap(out, "Some of these decisions were made in another tool", screening->adopted,
              "Name it, and say whether the reviewers were independent.");
    end_paragraph(out, "\n\n");
}

static void write_form(struct evd_buffer *out, const struct evd_methods_form *form) {
    const struct share settled[] = {{"approved without changes", form->approved},
                                    {"settled by a person who had not filled in the form", form->by_reconciler},
                                    {"settled by a consensus that one of the reviewers recorded", form->by_consensus}};
    const char *start =
        evd_text_print(out->arena, "The form “" EVD_TEXT_FMT "” was filled in for each study", EVD_TEXT_ARG(form->name))
            .bytes;
    if (form->team.reviewers.count == 0)
        evd_buffer_print(out, "[The form “" EVD_TEXT_FMT "” has no usable answers yet.] ", EVD_TEXT_ARG(form->name));
    write_team(out, start, &form->team);
    write_count(out, "The reviewers worked independently", form->by_class[EVD_EXPOSURE_INDEPENDENT], "");
    write_count(out, "A reviewer had access to a colleague's answers before finishing",
                form->by_class[EVD_EXPOSURE_INFORMED], "");
    write_gap(out, "It is not recorded whether a reviewer had seen a colleague's answers",
              form->by_class[EVD_EXPOSURE_UNKNOWN], "Say whether they had.");
    write_shares(out, "The answers were", settled, COUNT(settled));
    write_gap(out, "Some studies have no final answers yet", form->unfinished, "They are not counted here.");
    write_gap(out, "The final answers of some studies are outdated or queried", form->in_doubt,
              "They are not counted here, or in the effect table.");
    evd_buffer_print(out, "[Say what the form collected.] ");
    end_paragraph(out, "\n\n");
}

static void write_gaps(struct evd_buffer *out, const struct evd_methods *methods) {
    const struct evd_flow_count *counts = methods->flow->counts.items;
    if (methods->screening_count == 0) evd_buffer_print(out, "[No screening is recorded. Describe it.] ");
    write_gap(out, "The flow diagram also counts records that were screened elsewhere",
              counts[EVD_FLOW_SCREENED].unlisted + counts[EVD_FLOW_OTHER_SCREENED_OUT].unlisted +
                  counts[EVD_FLOW_OTHER_SOUGHT].unlisted,
              "Describe how.");
    write_gap(out, "Some of these studies were removed after screening began", methods->removed,
              "The agreement leaves them out. Say why they were removed.");
    write_gap(out, "Records still await a decision",
              counts[EVD_FLOW_UNSCREENED].n + counts[EVD_FLOW_UNASSESSED].n + counts[EVD_FLOW_OTHER_UNSCREENED].n +
                  counts[EVD_FLOW_OTHER_UNASSESSED].n,
              "These numbers will change.");
    if (methods->flow->warnings.count > 0) evd_buffer_print(out, "[The flow diagram has warnings. Resolve them.] ");
    evd_buffer_print(out, "[Add the eligibility criteria, any contact with study authors, and the methods of "
                          "synthesis.] The review was managed in evidenced. ");
    end_paragraph(out, "\n");
}

void evd_methods_write(const struct evd_methods *methods, struct evd_buffer *out) {
    assert(methods->flow->counts.count == EVD_FLOW_NONE);
    size_t start = out->size_bytes;
    write_sources(out, methods);
    for (size_t i = 0; i < methods->screening_count; i++)
        write_screening(out, &methods->screenings[i]);
    for (size_t i = 0; i < methods->form_count; i++)
        write_form(out, &methods->forms[i]);
    write_gaps(out, methods);
    evd_printable_rewrite(out, start);
}
