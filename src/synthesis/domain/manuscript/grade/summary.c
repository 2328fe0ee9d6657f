#include "evidenced/synthesis/domain/manuscript/grade/summary.h"

#include "evidenced/synthesis/domain/grade/certainty.h"
#include "evidenced/synthesis/domain/grade/conclusion.h"
#include "evidenced/synthesis/domain/grade/proposals.h"
#include "evidenced/synthesis/domain/identity/findings.h"
#include "evidenced/synthesis/domain/manuscript/conclusion_text.h"
#include "evidenced/synthesis/domain/manuscript/grade/contradictions.h"
#include "evidenced/synthesis/domain/manuscript/grade/statement.h"
#include "evidenced/synthesis/domain/versions/conclusions.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "evidenced/synthesis/domain/wording/names.h"
#include "evidenced/synthesis/domain/wording/review_words.h"
#include "synthesis/domain/manuscript/grade/outside.h"
#include "synthesis/domain/manuscript/grade/text.h"

#include <assert.h>
#include <math.h>
#include <string.h>

struct run {
    struct evd_grade_sources sources;
    struct evd_arena *arena;
    struct evd_grade_words words;
    bool has_unknown_design;                          /* in a rating that starts low */
    struct evd_pooling *poolings[EVD_LIMIT_ANALYSES]; /* by the plan's order, once they are needed */
};

static const struct evd_pooling *pooling_of(struct run *run, const struct evd_analysis *analysis) {
    size_t at = (size_t)(analysis - run->sources.plan->analyses.items);
    assert(at < EVD_LIMIT_ANALYSES);
    if (run->poolings[at] == NULL)
        run->poolings[at] = evd_analysis_pool_totals(analysis, run->sources.plan, run->sources.data, run->arena);
    return run->poolings[at];
}

static struct evd_evidence evidence_of(struct run *run, const struct evd_grade_definition *table,
                                       const struct evd_grade_row *row) {
    const struct evd_analysis *analysis = evd_analysis_find(run->sources.plan, row->analysis);
    if (analysis == NULL) return (struct evd_evidence){.problem = "The analysis of this outcome was deleted."};
    if (!evd_grade_compares(table, analysis->definition))
        return (struct evd_evidence){.problem = "The analysis of this outcome now makes another comparison."};
    if (evd_review_data_refuse(run->sources.data, run->arena).code != EVD_OK)
        return (struct evd_evidence){.problem = "The review has more data than its analyses can read."};
    struct evd_evidence evidence = evd_evidence_of(row, pooling_of(run, analysis), run->arena);
    evidence.table = table;
    return evidence;
}

/* Rows of one analysis are one outcome, such as its subgroups. */
static struct evd_evidence shown_evidence_of(struct run *run, const struct evd_grade_definition *table,
                                             const struct evd_grade_row *row) {
    struct evd_evidence evidence = evidence_of(run, table, row);
    for (const struct evd_grade_row *each = table->rows.items; each < table->rows.items + table->rows.count; each++) {
        if (each == row || evidence.effects[0].absolute.per != 1000 || !evd_uuid_equal(each->analysis, row->analysis))
            continue;
        const struct evd_arena_mark mark = evd_arena_mark(run->arena);
        const struct evd_evidence other = evd_evidence_of(each, evidence.pooling, run->arena);
        evd_evidence_share_denominator(&evidence, &other);
        evd_arena_rewind(run->arena, mark);
    }
    return evidence;
}

/* Results. */

static const char *size_of(const struct evd_grade_format *format) {
    const struct evd_evidence *evidence = format->evidence;
    const char *studies = evd_count_studies(evidence->study_count, format->arena);
    if (evidence->participants <= 0) return studies;
    /* It is shown beside the text that an older release stored with the rating. */
    const char *subjects = evidence->pooling->scope.subjects == 0 ? "participants" : format->words.review.subjects;
    return EVD_META_PRINT(format->arena, "%s with %s%s %s", studies, evidence->unsized_count > 0 ? "at least " : "",
                          evd_count_rounded(evidence->participants, format->arena), subjects);
}

static struct evd_grade_result *result_of_evidence(const struct evd_grade_format *format) {
    const struct evd_evidence *evidence = format->evidence;
    struct evd_arena *arena = format->arena;
    const char *effect = "No estimate";
    if (evidence->fit->status == EVD_META_FITTED) {
        const struct evd_grade_phrase pooled = evd_grade_pooled(format, evidence->fit->shown);
        effect = EVD_META_PRINT(arena, "%s (%s)", pooled.estimate, pooled.interval);
    }

    const struct evd_grade_result result = {.id = evd_evidence_digest(evidence, arena),
                                            .text = evd_text_print(arena, "%s, from %s", effect, size_of(format))};
    return evd_arena_copy(arena, &result, sizeof result);
}

/* Without studies there is no evidence to rate. */
static struct evd_grade_result *result_of_narrative(const struct evd_grade_row *row, struct evd_arena *arena) {
    if (row->study_count == 0) return NULL;
    const struct evd_text narrative = evd_text_trim(row->narrative);
    /* A narrative rating does not read the protocol, which names the subjects, so the text says only "n". */
    const char *size = row->participants == 0
                           ? ""
                           : EVD_META_PRINT(arena, " (n = %s)", evd_count_rounded((double)row->participants, arena));
    const struct evd_grade_result result = {
        .id = evd_narrative_digest(row, arena),
        .text = evd_text_print(arena, "“" EVD_TEXT_FMT "”, from %s%s", EVD_TEXT_ARG(narrative),
                               evd_count_studies((size_t)row->study_count, arena), size)};
    return evd_arena_copy(arena, &result, sizeof result);
}

struct evd_grade_result *evd_grade_result_of(struct evd_grade_sources sources, const struct evd_grade_table *table,
                                             const struct evd_grade_row *row, struct evd_arena *arena) {
    if (!evd_uuid_is_nil(row->outside)) return evd_grade_outside_result(sources.syntheses, row, arena);
    if (evd_uuid_is_nil(row->analysis)) return result_of_narrative(row, arena);
    struct run run = {.sources = sources, .arena = arena};
    const struct evd_grade_table *renamed =
        evd_grade_table_labelled(table, run.sources.plan, run.sources.data->glossary, run.arena);
    const struct evd_grade_row present = *evd_grade_row_find(renamed->definition, row->id);
    const struct evd_evidence evidence = evidence_of(&run, table->definition, &present);
    if (evidence.problem != NULL) return NULL;
    const struct evd_grade_format format = evd_grade_format_of(&evidence, arena);
    return result_of_evidence(&format);
}

/* Cells. */

static bool is_of_one_group(const struct evd_grade_row_view *row) {
    const struct evd_meta_measure_info *measure = evd_meta_measure_named(row->measure);
    return measure != NULL && !measure->has_comparator;
}

/* `evidence` is NULL for a row without an analysis. The studies' recorded designs overrule the rater's choice. */
static const char *studies_of(const struct run *run, const struct evd_grade_row_view *row,
                              const struct evd_evidence *evidence) {
    const int64_t count = row->study_count;
    const int64_t observational = evidence == NULL ? 0 : (int64_t)evidence->observational_count;
    /* Randomisation says nothing about a study of one group. */
    const bool is_rated = row->state.value == EVD_GRADE_STATE_CURRENT && !is_of_one_group(row);
    const bool is_randomised = is_rated && row->rating->judgement->design.value == EVD_GRADE_DESIGN_RANDOMISED;
    /* The rater's word stands for a design that is recorded as "other". */
    const int64_t non_randomised =
        observational + (evidence != NULL && is_rated ? (int64_t)evidence->other_design_count : 0);
    if (observational > 0 && ((non_randomised < count && !is_of_one_group(row)) || is_randomised))
        return EVD_META_PRINT(run->arena, "%s, %s observational%s", evd_count_studies((size_t)count, run->arena),
                              observational == count ? "all" : evd_count_digits((size_t)observational, run->arena),
                              evidence->unstated_design_count == 0
                                  ? ""
                                  : EVD_META_PRINT(run->arena, ", %s of unknown design",
                                                   evd_count_digits(evidence->unstated_design_count, run->arena)));
    /* Another design may or may not be randomised, and a low start does not say that no study was. */
    if (!is_rated || (evidence != NULL && (is_randomised ? evidence->other_design_count > 0 : non_randomised < count)))
        return evd_count_studies((size_t)count, run->arena);
    if (!is_randomised) return evd_count_text(count, "non-randomised study", "non-randomised studies", run->arena);
    /* One study may report many experiments. */
    if (run->words.are_experiments) return evd_count_text(count, "randomised study", "randomised studies", run->arena);
    return evd_count_text(count, "randomised trial", "randomised trials", run->arena);
}

static void show_size(const struct run *run, struct evd_grade_cells *cells, const struct evd_evidence *evidence) {
    const struct evd_grade_row_view *row = cells->row;
    const bool is_partial = evidence != NULL && (evidence->unsized_count > 0 || evidence->participants > 1e15);
    const char *studies = studies_of(run, row, evidence);
    const char *participants = evd_count_rounded((double)row->participants, cells->arena);
    if (is_partial) participants = EVD_META_PRINT(cells->arena, "At least %s", participants);
    evd_grade_line(cells, EVD_GRADE_COLUMN_PARTICIPANTS, row->participants > 0 ? participants : "Not stated");
    if (row->study_count > 0)
        evd_grade_line(cells, EVD_GRADE_COLUMN_PARTICIPANTS, EVD_META_PRINT(cells->arena, "(%s)", studies));
}

/* The reason, if all rows without an estimate have the same. */
static const char *unestimated_reason(const struct evd_evidence *evidence, struct evd_arena *arena) {
    enum evd_meta_estimability shared = EVD_META_ESTIMABLE;
    for (size_t i = 0; i < evidence->row_count; i++) {
        enum evd_meta_estimability own = evidence->rows[i].result->effect.estimability;
        if (own == EVD_META_ESTIMABLE) continue;
        if (shared != EVD_META_ESTIMABLE && own != shared) return "";
        shared = own;
    }
    return EVD_META_PRINT(arena, " (%s)", evd_meta_estimability_reason(shared));
}

static void note_size(const struct run *run, struct evd_grade_cells *cells, const struct evd_evidence *evidence) {
    struct evd_arena *arena = cells->arena;
    if (evidence->unestimated_count > 0)
        evd_grade_footnote(cells, EVD_GRADE_COLUMN_PARTICIPANTS,
                           EVD_META_PRINT(arena, "This includes %s that gave no estimate%s.",
                                          evd_count_studies(evidence->unestimated_count, arena),
                                          unestimated_reason(evidence, arena)));
    if (evidence->unsized_count > 0 && evidence->participants > 0) /* otherwise the cell says so */
        evd_grade_footnote(cells, EVD_GRADE_COLUMN_PARTICIPANTS,
                           EVD_META_PRINT(arena, "The number of %s is not known for %s.", run->words.review.subjects,
                                          evd_count_studies(evidence->unsized_count, arena)));
    if (evidence->has_clusters)
        evd_grade_footnote(cells, EVD_GRADE_COLUMN_PARTICIPANTS,
                           "Cluster trials count with their effective sample size.");
}

static struct evd_grade_suggestion suggestion_of(const struct evd_evidence *evidence, int certainty, int size,
                                                 struct evd_arena *arena) {
    const struct evd_conclusion_heading none = {0};
    const bool is_causal = evd_review_words_of(evd_evidence_conclusion(evidence, 0, 0, arena).subject.scope).is_causal;
    return (struct evd_grade_suggestion){
        .certainty = evd_name_of(certainty),
        .size = evd_name_of(size),
        .statement = evd_evidence_statement(evidence, certainty, size, none, arena),
        .template = evd_evidence_template(*evidence, certainty, size, false, arena),
        .absence_template =
            is_causal ? ((struct evd_text){0}) : evd_evidence_template(*evidence, certainty, size, true, arena)};
}

static void suggest(struct evd_grade_row_view *row, struct evd_grade_suggestion suggestion) {
    if (suggestion.statement.size_bytes > 0) row->suggestions.items[row->suggestions.count++] = suggestion;
}

static void suggest_by_size(struct evd_grade_row_view *row, const struct evd_evidence *evidence,
                            struct evd_arena *arena) {
    if (evd_evidence_conclusion(evidence, 0, 0, arena).kind < EVD_CONCLUSION_UNSIZED) return;
    row->sized_suggestions.items =
        EVD_NEW_ARRAY(arena, struct evd_grade_suggestion, (size_t)EVD_CERTAINTY_HIGH * EVD_SIZE_LARGE);
    for (int certainty = EVD_CERTAINTY_HIGH; certainty > EVD_CERTAINTY_VERY_LOW; certainty--)
        for (int size = EVD_SIZE_TRIVIAL; size <= EVD_SIZE_LARGE; size++)
            row->sized_suggestions.items[row->sized_suggestions.count++] =
                suggestion_of(evidence, certainty, size, arena);
}

static struct evd_text phrase_or(struct evd_text phrase, struct evd_text name, struct evd_arena *arena) {
    return phrase.size_bytes > 0 ? phrase : evd_text_cut(evd_name_as_phrase(name, arena), EVD_LIMIT_NAME_BYTES);
}

/* The authors' phrases, or else proposals. A row of those without the event is named for the opposite of its phrase. */
static struct evd_grade_phrases *phrases_of(const struct evd_evidence *evidence, struct evd_arena *arena) {
    const struct evd_conclusion_subject subject = evd_evidence_conclusion(evidence, 0, 0, arena).subject;
    struct evd_grade_phrases *phrases = EVD_NEW(arena, struct evd_grade_phrases);
    const bool is_event =
        subject.is_event_free ||
        (subject.event.size_bytes > 0 && !evd_title_is_kind_of(evidence->pooling->outcome, subject.event, arena));
    phrases->outcome = phrase_or(subject.phrases.outcome, is_event ? subject.event : evidence->pooling->outcome, arena);
    if (subject.comparator.size_bytes == 0) return phrases;
    const bool is_unnamed = evd_comparison_is_unnamed(subject.intervention, subject.comparator);
    phrases->intervention =
        phrase_or(subject.phrases.intervention, is_unnamed ? EVD_TEXT("") : subject.intervention, arena);
    phrases->comparator = phrase_or(subject.phrases.comparator, is_unnamed ? EVD_TEXT("") : subject.comparator, arena);
    return phrases;
}

static void show_evidence(const struct run *run, struct evd_grade_cells *cells, const struct evd_evidence *evidence) {
    assert(evidence->pooling != NULL && evidence->row != NULL); /* it has no problem */
    struct evd_grade_row_view *row = cells->row;
    const struct evd_grade_format format = evd_grade_format_of(evidence, run->arena);
    row->result = result_of_evidence(&format);
    row->state = evd_name_of(evd_grade_state_of(row->rating, row->result));
    row->study_count = (int64_t)evidence->study_count;
    row->unestimated_count = (int64_t)evidence->unestimated_count;
    row->participants = llround(fmin(evidence->participants, 1e15));
    row->has_funnel = evidence->pooling->meta.has_funnel && evidence->row->subgroup.size_bytes == 0;
    row->measure = evd_text_from(evd_meta_measure_info(evidence->measure)->name);
    show_size(run, cells, evidence);
    note_size(run, cells, evidence);
    evd_grade_show_effects(cells, &format);
    if (run->sources.protocol == NULL) return;
    for (int certainty = EVD_CERTAINTY_HIGH; certainty >= EVD_CERTAINTY_VERY_LOW; certainty--)
        suggest(row, suggestion_of(evidence, certainty, 0, run->arena));
    suggest_by_size(row, evidence, run->arena);
    row->phrases = phrases_of(evidence, run->arena);
    evd_grade_show_facts(row, &format, run->sources.protocol);
}

static const struct evd_grade_suggestion uncertain_narrative = {
    .certainty.value = EVD_CERTAINTY_VERY_LOW, .statement = EVD_TEXT_INIT("The evidence is very uncertain.")};

static void show_narrative(const struct run *run, struct evd_grade_cells *cells, const struct evd_grade_row *stored) {
    struct evd_grade_row_view *row = cells->row;
    row->result = result_of_narrative(stored, cells->arena);
    row->state = evd_name_of(evd_grade_state_of(row->rating, row->result));
    row->study_count = stored->study_count;
    row->participants = stored->participants;
    evd_grade_line(cells, EVD_GRADE_COLUMN_STATEMENT, evd_grade_sentence(stored->narrative, cells->arena).bytes);
    if (row->result == NULL) {
        evd_grade_line(cells, EVD_GRADE_COLUMN_PARTICIPANTS, "No studies");
        return;
    }
    show_size(run, cells, NULL);
    evd_grade_line(cells, EVD_GRADE_COLUMN_RELATIVE, "Not pooled");
    if (run->sources.protocol != NULL) suggest(row, uncertain_narrative);
}

static void check_stated_count(const struct run *run, struct evd_grade_row_view *row, struct evd_arena *arena) {
    const int64_t *included = run->sources.included_count;
    if (included != NULL && row->study_count > *included)
        row->request = evd_text_print(arena, "Correct the number of studies: the review includes only %lld.",
                                      (long long)*included);
}

static void show_outside(const struct run *run, struct evd_grade_cells *cells, const struct evd_grade_row *stored) {
    struct evd_grade_row_view *row = cells->row;
    evd_grade_show_outside(cells, run->sources.syntheses, stored);
    if (row->result == NULL) return;
    row->state = evd_name_of(evd_grade_state_of(row->rating, row->result));
    show_size(run, cells, NULL);
    if (run->sources.protocol != NULL) suggest(row, uncertain_narrative);
}

static bool is_only_retracted_since(const struct evd_grade_rating *rating, struct evd_evidence evidence,
                                    struct evd_arena *arena) {
    evidence.retracted_count = 0;
    return evd_uuid_equal(rating->result->id, evd_evidence_digest(&evidence, arena));
}

/* `evidence` is NULL for a narrative, or a row without a result. */
static struct evd_text change_of(const struct evd_grade_row_view *row, const struct evd_evidence *evidence,
                                 struct evd_arena *arena) {
    assert(row->rating != NULL); /* only a rating can be outdated */
    const struct evd_text rated = row->rating->result->text;
    if (row->result == NULL)
        return evd_text_print(arena, "It was made for " EVD_TEXT_FMT ". The outcome now has no result.",
                              EVD_TEXT_ARG(rated));
    if (evidence != NULL && is_only_retracted_since(row->rating, *evidence, arena))
        return evd_text_print(arena, "It does not take into account that %s a retracted report.",
                              evd_count_text((int64_t)evidence->retracted_count, "study has", "studies have", arena));
    if (row->result->is_of_outdated_run)
        return evd_text_print(arena,
                              "It was made for " EVD_TEXT_FMT ". The data have changed since that result was computed.",
                              EVD_TEXT_ARG(rated));
    if (!evd_uuid_is_nil(row->analysis) && evd_text_equal(rated, row->result->text))
        return evd_text_print(arena,
                              "The pooled effect reads the same, but a study's numbers%s, the "
                              "direction, an assumed value or the smallest important effect has changed.",
                              evidence != NULL && evidence->retracted_count > 0 ? ", risk of bias or retraction"
                                                                                : " or risk of bias");
    if (evd_text_equal(rated, row->result->text))
        return EVD_TEXT("The result reads the same, but what it rests on has changed.");
    return evd_text_print(arena, "It was made for " EVD_TEXT_FMT ". The result is now " EVD_TEXT_FMT ".",
                          EVD_TEXT_ARG(rated), EVD_TEXT_ARG(row->result->text));
}

/* `evidence` is NULL for a narrative. */
static struct evd_text conclude(struct evd_grade_cells *cells, const struct evd_evidence *evidence) {
    struct evd_grade_row_view *row = cells->row;
    const int certainty = row->certainty.value, size = row->rating->judgement->size.value;
    if (evidence == NULL) return certainty == EVD_CERTAINTY_VERY_LOW ? uncertain_narrative.statement : EVD_TEXT("");
    if (certainty != EVD_CERTAINTY_VERY_LOW && evidence->pooling->view.doubts.count > 0)
        row->request = evd_names_join(
            row->request, " ", EVD_TEXT("Confirm in the analysis how the imported file was read."), cells->arena);
    if (certainty != EVD_CERTAINTY_VERY_LOW && evidence->pooling->view.lacks_direction)
        row->request =
            evd_names_join(row->request, " ", EVD_TEXT("State in the analysis which side is better."), cells->arena);
    const struct evd_conclusion conclusion = evd_evidence_conclusion(evidence, certainty, size, cells->arena);
    row->lacks_phrases = evd_conclusion_lacks_phrases(&conclusion, cells->arena);
    if (certainty != EVD_CERTAINTY_VERY_LOW && !evd_evidence_contradicts_size(evidence, size) &&
        conclusion.kind == EVD_CONCLUSION_UNSIZED)
        row->request = evd_names_join(
            row->request, " ",
            size == 0 ? EVD_TEXT("Choose the size of the effect in the rating, which the conclusion needs.")
                      : EVD_TEXT("Choose the size again, because the estimate shows no difference."),
            cells->arena);
    return evd_evidence_statement(evidence, certainty, size, (struct evd_conclusion_heading){0}, cells->arena);
}

/* A rating that starts low does not record the studies' designs. Nobody is randomised to an exposure. */
static bool may_be_randomised(const struct evd_grade_row_view *row, const struct evd_evidence *evidence) {
    return evidence != NULL && !is_of_one_group(row) && !evd_review_words_of(evidence->pooling->scope).is_association &&
           evidence->observational_count + evidence->other_design_count < evidence->study_count;
}

static const char *low_start_note(const struct evd_grade_row_view *row, const struct evd_evidence *evidence) {
    if (may_be_randomised(row, evidence)) return "Studies that are not known to be randomised start at low certainty.";
    return is_of_one_group(row) && evd_meta_measure_named(row->measure)->kind != EVD_META_R
               ? "We started at low certainty, as for other non-randomised evidence."
               : "Non-randomised studies start at low certainty.";
}

static void show_current_rating(const struct run *run, struct evd_grade_cells *cells,
                                const struct evd_evidence *evidence) {
    struct evd_grade_row_view *row = cells->row;
    const struct evd_grade_judgement *judgement = row->rating->judgement;
    if (judgement->design.value == EVD_GRADE_DESIGN_NON_RANDOMISED)
        evd_grade_footnote(cells, EVD_GRADE_COLUMN_CERTAINTY, low_start_note(row, evidence));
    for (int domain = EVD_GRADE_RISK_OF_BIAS; domain < EVD_END_OF_grade_domain; domain++)
        for (size_t i = 0; i < judgement->steps.count; i++) {
            const struct evd_grade_step *step = &judgement->steps.items[i];
            if (step->domain.value == domain && evd_text_trim(step->reason).size_bytes > 0)
                evd_grade_footnote(cells, EVD_GRADE_COLUMN_CERTAINTY, evd_grade_step_note(step, cells->arena).bytes);
        }
    if (evidence != NULL) row->contradiction = evd_rating_contradiction(evidence, judgement, cells->arena);
    row->request = evd_names_join(row->request, " ", row->contradiction, cells->arena);
    const bool is_by_authors = evd_text_trim(judgement->statement).size_bytes > 0;
    const struct evd_text statement = is_by_authors ? judgement->statement : conclude(cells, evidence);
    if (statement.size_bytes == 0) return;
    row->statement = evd_grade_sentence(statement, cells->arena);
    if (is_by_authors || evidence == NULL) {
        evd_grade_line(cells, EVD_GRADE_COLUMN_STATEMENT, row->statement.bytes);
        return;
    }
    /* The table's title or columns state the sides. */
    struct evd_conclusion_heading heading = {.outcome = row->outcome, .has_sides = true};
    const int certainty = row->certainty.value, size = judgement->size.value;
    evd_grade_line(cells, EVD_GRADE_COLUMN_STATEMENT,
                   evd_evidence_statement(evidence, certainty, size, heading, cells->arena).bytes);
    heading.time = evd_text_trim(evidence->row->follow_up);
    if (run->sources.protocol != NULL)
        row->brief_statement = evd_evidence_statement(evidence, certainty, size, heading, cells->arena);
}

/* An outdated rating keeps its level, but not its reasons or its sentence, which are about another result. */
static void show_rating(const struct run *run, struct evd_grade_cells *cells, const struct evd_evidence *evidence) {
    struct evd_grade_row_view *row = cells->row;
    bool is_outdated = row->state.value == EVD_GRADE_STATE_OUTDATED;
    row->certainty_text =
        row->result == NULL && row->problem.size_bytes == 0 ? EVD_TEXT("No evidence") : EVD_TEXT("Not rated");
    if (row->rating != NULL) {
        row->certainty = evd_name_of(evd_certainty_of(row->rating->judgement));
        row->certainty_text = evd_text_print(cells->arena, "%s%s", evd_certainty_name(row->certainty.value),
                                             is_outdated ? " (outdated)" : "");
    }
    evd_grade_line(cells, EVD_GRADE_COLUMN_CERTAINTY, row->certainty_text.bytes);
    if (row->state.value == EVD_GRADE_STATE_CURRENT) show_current_rating(run, cells, evidence);
    if (!is_outdated) return;
    row->change = change_of(row, evidence, cells->arena);
    evd_grade_footnote(
        cells, EVD_GRADE_COLUMN_CERTAINTY,
        EVD_META_PRINT(cells->arena, "This rating is outdated. " EVD_TEXT_FMT, EVD_TEXT_ARG(row->change)));
}

static void show_row(struct run *run, const struct evd_grade_table *table, struct evd_grade_table_view *view,
                     size_t at) {
    struct evd_arena *arena = run->arena;
    const struct evd_grade_row *stored = &table->definition->rows.items[at];
    const struct evd_grade_rating *rating = evd_grade_rating_find(table, stored->id);
    struct evd_grade_row_view *row = &view->rows.items[at];
    struct evd_grade_cells cells = {.table = view, .row = row, .arena = arena};
    const struct evd_evidence evidence = evd_uuid_is_nil(stored->analysis)
                                             ? ((struct evd_evidence){0})
                                             : shown_evidence_of(run, table->definition, stored);
    const struct evd_text outcome = evidence.pooling == NULL ? stored->outcome
                                                             : evd_finding_name(evidence.row->outcome, evidence.pooling,
                                                                                evidence.row->subgroup, arena);
    *row = (struct evd_grade_row_view){
        .id = stored->id,
        .outcome = evd_text_cut(outcome, EVD_LIMIT_NAME_BYTES),
        .analysis = stored->analysis,
        .state = evd_name_of(evd_grade_state_of(rating, NULL)),
        .rating = rating == NULL ? NULL : evd_arena_copy(arena, rating, sizeof *rating),
        .cells = {EVD_NEW_ARRAY(arena, struct evd_grade_cell, EVD_GRADE_COLUMNS), EVD_GRADE_COLUMNS},
        .suggestions.items = EVD_NEW_ARRAY(arena, struct evd_grade_suggestion, EVD_CERTAINTY_HIGH)};
    evd_grade_line(&cells, EVD_GRADE_COLUMN_OUTCOME, evd_text_copy(arena, evd_text_trim(row->outcome)).bytes);
    if (evd_text_trim(stored->follow_up).size_bytes > 0)
        evd_grade_line(&cells, EVD_GRADE_COLUMN_OUTCOME,
                       EVD_META_PRINT(arena, "Follow-up: %s", evd_meta_name(stored->follow_up, "", arena)));
    if (!evd_uuid_is_nil(stored->outside)) {
        show_outside(run, &cells, stored);
        check_stated_count(run, row, arena);
    } else if (evd_uuid_is_nil(stored->analysis)) {
        show_narrative(run, &cells, stored);
        check_stated_count(run, row, arena);
    } else if (evidence.problem == NULL) {
        show_evidence(run, &cells, &evidence);
    } else {
        row->problem = evd_text_from(evidence.problem);
        evd_grade_line(&cells, EVD_GRADE_COLUMN_STATEMENT, evidence.problem);
    }
    show_rating(run, &cells, evidence.pooling == NULL ? NULL : &evidence);
    run->has_unknown_design |= rating != NULL && rating->judgement->design.value == EVD_GRADE_DESIGN_NON_RANDOMISED &&
                               evidence.pooling != NULL && may_be_randomised(row, &evidence);
    row->conclusion = evd_row_conclusion(row, stored, evidence.pooling == NULL ? NULL : &evidence, arena);
    if (row->conclusion != NULL && evidence.pooling != NULL && row->conclusion->size.value == 0)
        row->conclusion->estimate = evd_evidence_stated_estimate(&evidence, arena);
    for (int column = 0; column < EVD_GRADE_COLUMNS; column++)
        if (row->cells.items[column].lines.count == 0) evd_grade_line(&cells, (enum evd_grade_column)column, "–");
}

/* Tables. */

static struct evd_text name_of(const struct run *run, struct evd_text id) {
    const struct evd_intervention *found = evd_intervention_find(run->sources.plan->sorting, id);
    return found == NULL ? ((struct evd_text){0}) : evd_text_from(evd_meta_name(found->name, "", run->arena));
}

static struct evd_text title_of(const struct run *run, const struct evd_grade_definition *table) {
    if (evd_text_trim(table->title).size_bytes > 0) return evd_text_trim(table->title);
    const struct evd_text intervention = name_of(run, table->intervention);
    if (intervention.size_bytes == 0) return EVD_TEXT("Main outcomes");
    return evd_names_join(intervention, " versus ", name_of(run, table->comparator), run->arena);
}

/* "With the comparator: Placebo", or `side` alone. */
static const char *heading_of(const struct run *run, struct evd_text id, const char *side) {
    const struct evd_text name = name_of(run, id);
    const char *heading = evd_review_capitalised(side, run->arena);
    const bool adds_nothing =
        evd_text_equal_ignoring_case(name, evd_text_from((const char *)memrchr(side, ' ', strlen(side)) + 1));
    return name.size_bytes == 0 || adds_nothing ? heading : EVD_META_PRINT(run->arena, "%s: %s", heading, name.bytes);
}

/* An analysis fits a table without a comparator only if it is of one group. */
static bool is_of_single_groups(const struct run *run, const struct evd_grade_definition *table) {
    const int kind = run->sources.data->scope.kind;
    bool compares_nothing = kind == EVD_REVIEW_OF_SINGLE_GROUPS || kind == EVD_REVIEW_SCOPING;
    for (size_t i = 0; i < table->rows.count; i++)
        compares_nothing |= !evd_uuid_is_nil(table->rows.items[i].analysis);
    return compares_nothing && table->comparator.size_bytes == 0;
}

static struct evd_text *columns_of(const struct run *run, const struct evd_grade_definition *table) {
    struct evd_arena *arena = run->arena;
    struct evd_text columns[EVD_GRADE_COLUMNS] = {
        [EVD_GRADE_COLUMN_OUTCOME] = EVD_TEXT("Outcome"),
        [EVD_GRADE_COLUMN_PARTICIPANTS] =
            evd_text_print(arena, "%s (studies)", evd_review_capitalised(run->words.review.subjects, arena)),
        [EVD_GRADE_COLUMN_RELATIVE] =
            run->words.review.is_association ? EVD_TEXT("Association (95% CI)") : EVD_TEXT("Effect (95% CI)"),
        [EVD_GRADE_COLUMN_COMPARATOR] = evd_text_from(heading_of(run, table->comparator, run->words.with_untreated)),
        [EVD_GRADE_COLUMN_INTERVENTION] =
            evd_text_print(arena, "%s (95%% CI)", heading_of(run, table->intervention, run->words.with_treated)),
        [EVD_GRADE_COLUMN_DIFFERENCE] = EVD_TEXT("Difference (95% CI)"),
        [EVD_GRADE_COLUMN_CERTAINTY] = EVD_TEXT("Certainty (GRADE)"),
        [EVD_GRADE_COLUMN_STATEMENT] = EVD_TEXT("What this means")};
    if (is_of_single_groups(run, table)) {
        columns[EVD_GRADE_COLUMN_RELATIVE] = EVD_TEXT("Estimate (95% CI)");
        columns[EVD_GRADE_COLUMN_COMPARATOR] = EVD_TEXT("Range of the studies");
        columns[EVD_GRADE_COLUMN_INTERVENTION] = EVD_TEXT("Frequency (95% CI)");
        columns[EVD_GRADE_COLUMN_DIFFERENCE] = EVD_TEXT("95% prediction interval");
    }
    return evd_arena_copy(arena, columns, sizeof columns);
}

static struct evd_grade_table_view show_table(struct run *run, const struct evd_grade_table *stored) {
    const struct evd_grade_table *table =
        evd_grade_table_labelled(stored, run->sources.plan, run->sources.data->glossary, run->arena);
    struct evd_arena *arena = run->arena;
    size_t count = table->definition->rows.count;
    struct evd_grade_table_view view = {
        .id = table->id,
        .version = table->version,
        .definition = table->definition,
        .title = title_of(run, table->definition),
        .has_unnamed_arm = evd_arm_is_unnamed(name_of(run, table->definition->intervention)) ||
                           evd_arm_is_unnamed(name_of(run, table->definition->comparator)),
        .columns = {columns_of(run, table->definition), EVD_GRADE_COLUMNS},
        .rows = {EVD_NEW_ARRAY(arena, struct evd_grade_row_view, count), count},
        .footnotes.items = EVD_NEW_ARRAY(arena, struct evd_grade_footnote, count * EVD_GRADE_ROW_FOOTNOTES)};
    for (size_t i = 0; i < count; i++)
        show_row(run, table, &view, i);
    view.legend = evd_grade_legend(&view, arena);
    struct evd_text population = evd_text_trim(table->definition->population);
    if (population.size_bytes == 0) population = evd_text_trim(run->sources.population);
    if (population.size_bytes > 0) view.population = population;
    return view;
}

static void count_ratings(struct evd_grade_summary *summary, const struct evd_grade_table_view *table) {
    for (size_t i = 0; i < table->rows.count; i++) {
        const struct evd_grade_row_view *row = &table->rows.items[i];
        summary->current_count += row->state.value == EVD_GRADE_STATE_CURRENT;
        summary->outdated_count += row->state.value == EVD_GRADE_STATE_OUTDATED;
        summary->unrated_count += row->rating == NULL && (row->result != NULL || row->problem.size_bytes > 0);
    }
}

static void add_proposals(struct run *run, struct evd_grade_summary *summary) {
    const struct evd_analysis_plan *plan = run->sources.plan;
    if (evd_review_data_refuse(run->sources.data, run->arena).code != EVD_OK) return;
    struct evd_uuid_map totals;
    evd_uuid_map_init(&totals, run->arena, plan->analyses.count + 1);
    summary->proposals.items = EVD_NEW_ARRAY(run->arena, struct evd_grade_proposal, plan->analyses.count);
    for (size_t i = 0; i < plan->analyses.count; i++)
        if (evd_grade_lacks_table(run->sources.set, plan->analyses.items[i].definition))
            evd_grade_propose(summary, pooling_of(run, &plan->analyses.items[i]), &totals, run->arena);
    for (size_t i = 0; i < summary->proposals.count; i++) {
        struct evd_grade_proposal *proposal = &summary->proposals.items[i];
        proposal->title = title_of(run, proposal->definition);
        evd_grade_propose_overall_risks(proposal->definition, plan, run->arena);
    }
}

struct evd_grade_summary evd_grade_summary_of(struct evd_grade_sources sources, struct evd_arena *arena) {
    struct run run = {.sources = sources, .arena = arena, .words = evd_grade_words_of(sources.data->scope)};
    size_t count = sources.set->tables.count;
    struct evd_grade_summary summary = {.tables = {EVD_NEW_ARRAY(arena, struct evd_grade_table_view, count), count}};
    for (size_t i = 0; i < count; i++) {
        summary.tables.items[i] = show_table(&run, &sources.set->tables.items[i]);
        count_ratings(&summary, &summary.tables.items[i]);
    }
    evd_grade_show_methods(&summary, &run.words, run.has_unknown_design, arena);
    if (sources.protocol != NULL) add_proposals(&run, &summary);
    return summary;
}
