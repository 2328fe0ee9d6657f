/* Who screened, how far they agreed, and how screening ended. */
#include "synthesis/domain/manuscript/methods/parts.h"

#include "evidenced/base/array.h"
#include "evidenced/base/rounding.h"
#include "evidenced/domain/screening/stopping_text.h"
#include "evidenced/synthesis/domain/manuscript/methods/priority.h"

#include <math.h>

void evd_methods_add_team(const char *start, const struct evd_methods_team *team, struct evd_builder *builder) {
    const struct evd_share shares[] = {{"by one reviewer", team->studies[0]},
                                       {"by two reviewers", team->studies[1]},
                                       {"by three or more reviewers", team->studies[2]}};
    evd_prose_shares(builder, start, shares, EVD_COUNT_OF(shares));
    /* Omit the total if the same two reviewers did every study, because the previous sentence implies it. */
    bool is_obvious = team->reviewers.count == 2 && team->studies[0] == 0;
    if (team->reviewers.count > 1 && !is_obvious)
        evd_builder_print(builder, "In all, %zu reviewers took part. ", team->reviewers.count);
}

/* The sentence before the agreement counts only decided records, so the agreement can have more. */
static const char *undecided_part(const struct evd_methods_screening *screening, struct evd_arena *arena) {
    if (screening->undecided == 0) return "";
    return evd_text_print(arena, ", including %lld without a final decision", (long long)screening->undecided).bytes;
}

static void add_agreement(const struct evd_methods_screening *screening, struct evd_builder *builder) {
    const struct evd_rating_table *table = &screening->ratings;
    if (table->items == 0) return;
    bool is_pair = table->pair_count == 1;
    double kappa = is_pair ? evd_cohen_kappa(table->pairs) : evd_fleiss_kappa(table);
    evd_builder_print(builder, "Where reviewers %s (%s%s), their initial agreement was %.1f%% ",
                      screening->rated_adopted + screening->rated_unknown > 0 ? "could be compared"
                                                                              : "voted independently",
                      evd_prose_n(builder, table->items), undecided_part(screening, evd_builder_arena(builder)),
                      evd_round(100 * table->agreement / (double)table->items, 1));
    if (isnan(kappa))
        evd_builder_print(builder, "(kappa is undefined, because all votes were the same). ");
    else
        evd_builder_print(builder, "(%s kappa = %.2f). ", is_pair ? "Cohen's" : "Fleiss'",
                          evd_round(evd_round(kappa, 6), 2)); /* the console gets six places */
    if (screening->rated_unknown == 0) return;
    evd_prose_counted(builder, "They voted independently on some of these records",
                      table->items - screening->rated_unknown - screening->rated_adopted, "");
    evd_prose_counted_gap(builder, EVD_PLACE_AUTHORS,
                          "It is not recorded whether a reviewer had seen a colleague's vote", screening->rated_unknown,
                          "Say whether they had.");
}

static void add_maybe_rule(const struct evd_methods_screening *screening, struct evd_builder *builder) {
    if (screening->with_maybe == 0) return;
    evd_builder_print(builder, "A vote of Maybe counted as a vote to include, %s. ",
                      screening->maybes_conflict ? "but Maybes alone needed a further decision"
                                                 : "even if nobody voted Include");
}

static void add_settlements(const struct evd_methods_screening *screening, struct evd_builder *builder) {
    const struct evd_share settled[] = {{"by a person who had not voted", screening->by_adjudicator},
                                        {"by a consensus that one of the reviewers recorded", screening->by_consensus},
                                        {"by majority vote", screening->by_majority},
                                        {"by a reviewer changing their vote", screening->by_changed_vote},
                                        {"by a reviewer withdrawing their vote", screening->by_withdrawn_vote}};
    evd_prose_shares(builder, "Disagreements were settled", settled, EVD_COUNT_OF(settled));
    evd_prose_counted(builder,
                      "A further decision settled other doubts, such as Maybe votes or duplicates with different "
                      "outcomes",
                      screening->other_doubts, "");
    evd_prose_counted(builder, "A lead of the review overruled the reviewers' decision, and recorded the reason",
                      screening->overruled, "");
    evd_prose_counted_gap(builder, EVD_PLACE_AUTHORS, "Some decisions were made without a reviewer's vote",
                          screening->without_votes, "Say by whom and why.");
    evd_prose_counted_gap(builder, EVD_PLACE_AUTHORS, "Some of these decisions were made in another tool",
                          screening->adopted, "Name it, and say whether the reviewers were independent.");
}

static void add_screening(const struct evd_methods *methods, const struct evd_methods_screening *screening,
                          struct evd_builder *builder) {
    struct evd_arena *arena = evd_builder_arena(builder);
    const char *start = screening->is_full_text ? "Full texts were assessed" : "Titles and abstracts were screened";
    if (screening->name.size_bytes > 0 && screening->team.reviewers.count == 0)
        start = evd_text_print(arena, "%s against “" EVD_TEXT_FMT "”", start, EVD_TEXT_ARG(screening->name)).bytes;
    if (screening->name.size_bytes > 0 && screening->team.reviewers.count > 0)
        evd_builder_strong(builder, EVD_TEXT_FMT ". ", EVD_TEXT_ARG(screening->name));
    bool has_nothing_new = methods->previous_end_ms != 0 && evd_methods_awaiting(methods) == 0;
    if (screening->team.reviewers.count == 0 && screening->with_token == 0 && methods->origin == NULL &&
        !has_nothing_new) {
        evd_builder_print(builder, "%s ", start);
        evd_builder_gap(builder, EVD_PLACE_OVERVIEW, "no decision is final yet");
        evd_builder_print(builder, ". ");
    }
    evd_methods_add_team(start, &screening->team, builder);
    evd_prose_counted_gap(builder, EVD_PLACE_AUTHORS,
                          screening->is_full_text
                              ? "A program sent a vote or decision on full texts with a personal token"
                              : "A program sent a vote or decision on titles and abstracts with a personal token",
                          screening->with_token, EVD_METHODS_TOKEN_QUESTION);
    evd_prose_counted(builder, "The exclusions also count records that were removed before a decision",
                      screening->removed, "");
    if (screening->hidden == 0) evd_methods_add_priority(&screening->priority, builder);
    bool hides_priority = screening->hidden > 0 && evd_stopping_methods(&screening->priority, arena).size_bytes > 0;
    evd_prose_counted_gap(builder, EVD_PLACE_OVERVIEW,
                          "Blinding hides your colleagues' votes on some undecided records", screening->hidden,
                          hides_priority ? "They are left out, and so is the description of priority screening."
                                         : "They are left out.");
    add_maybe_rule(screening, builder);
    add_agreement(screening, builder);
    evd_prose_counted(builder, "On some records a reviewer could see a colleague's vote before voting",
                      screening->informed,
                      screening->ratings.items > 0 ? "The agreement leaves those votes out. " : "");
    evd_prose_counted_gap(builder, EVD_PLACE_CONFLICTS, "The agreement includes records without a final decision",
                          screening->undecided, "Decide them.");
    add_settlements(screening, builder);
}

static void add_screenings(const struct evd_methods *methods, struct evd_builder *builder) {
    evd_builder_paragraph(builder);
    if (methods->imported > 0)
        evd_builder_gap(builder, EVD_PLACE_AUTHORS, "Describe how the imported studies were selected.");
    for (size_t i = 0; i < methods->screening_count; i++) {
        const struct evd_counted_unit unit = *evd_builder_unit(builder);
        if (methods->screenings[i].is_full_text)
            *evd_builder_unit(builder) = (struct evd_counted_unit){.one = "report", .many = "reports"};
        evd_builder_paragraph(builder);
        add_screening(methods, &methods->screenings[i], builder);
        *evd_builder_unit(builder) = unit;
    }
    evd_methods_add_model_runs(methods, builder);
}

/* An imported study has a decision, although nobody may have screened anything here. */
static void add_removed(const struct evd_methods *methods, struct evd_builder *builder) {
    bool has_screening = false, has_agreement = false;
    for (size_t i = 0; i < methods->screening_count; i++) {
        const struct evd_methods_screening *screening = &methods->screenings[i];
        has_agreement |= screening->ratings.items > 0;
        has_screening |=
            screening->ratings.items > 0 || screening->team.reviewers.count > 0 || screening->with_token > 0;
    }
    evd_prose_counted_gap(
        builder, EVD_PLACE_AUTHORS,
        has_screening ? "Some studies were removed after screening began" : "Some studies were removed from the review",
        methods->removed, has_agreement ? "The agreement leaves them out. Say why they were removed." : "Say why.");
}

static void add_selection_gaps(const struct evd_methods *methods, struct evd_builder *builder) {
    const struct evd_flow_count *counts = methods->flow->counts.items;
    if (methods->screening_count == 0)
        evd_builder_gap(builder, EVD_PLACE_AUTHORS, "No screening is recorded. Describe it. ");
    evd_prose_counted_gap(builder, EVD_PLACE_AUTHORS,
                          "The flow diagram also counts records that were screened elsewhere",
                          counts[EVD_FLOW_SCREENED].unlisted + counts[EVD_FLOW_OTHER_SCREENED_OUT].unlisted +
                              counts[EVD_FLOW_OTHER_SOUGHT].unlisted,
                          "Describe how.");
    add_removed(methods, builder);
    evd_prose_counted_gap(builder, EVD_PLACE_OVERVIEW, "Records still await a decision", evd_methods_awaiting(methods),
                          "These numbers will change.");
    bool needs_repair = false;
    for (size_t i = 0; i < methods->flow->warnings.count; i++)
        needs_repair |= evd_flow_warning_kind(methods->flow, i) == EVD_WARNS_OF_ERROR;
    if (needs_repair) evd_builder_gap(builder, EVD_PLACE_FLOW, "The flow diagram has warnings. Resolve them. ");
}

void evd_methods_write_selection(const struct evd_methods *methods, struct evd_builder *builder) {
    evd_prose_section(builder, 2, "selection", "Selection process");
    *evd_builder_unit(builder) = (struct evd_counted_unit){.one = "record", .many = "records"};
    if (methods->previous_end_ms != 0)
        evd_builder_print(builder, "We describe the selection and the exclusions of this update. The previous version "
                                   "reports on the records of earlier searches. ");
    add_screenings(methods, builder);
    evd_builder_paragraph(builder);
    add_selection_gaps(methods, builder);
}
