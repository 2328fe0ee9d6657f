/* How a file was read and what it would become. */
#include "commands/project/create.h"

#include "evidenced/records/list.h"
#include "evidenced/synthesis/commands/bodies.h"
#include "evidenced/synthesis/commands/reading.h"
#include "evidenced/synthesis/domain/imported/questions.h"
#include "evidenced/synthesis/domain/wording/numbers.h"
#include "evidenced/synthesis/reports/analyses/outline.h"
#include "synthesis/commands/project_import/source.h"

static void add_reading(struct evd_project_import_report *report, const struct evd_imported_review *review,
                        struct evd_arena *arena) {
    const struct evd_results_preview reading = evd_results_preview_of(review, arena);
    report->questions.items = reading.questions.items;
    report->questions.count = reading.questions.count;
    report->tables.items = reading.tables.items;
    report->tables.count = reading.tables.count;
    report->differences.items = reading.differences.items;
    report->differences.count = reading.differences.count;
    report->recipes = reading.recipes;
    report->recipe_answers.items = reading.recipe_answers.items;
    report->recipe_answers.count = reading.recipe_answers.count;
    report->recipe_results.items = reading.recipe_results.items;
    report->recipe_results.count = reading.recipe_results.count;
}

/* A receipt is stored whole, so recipes that could crowd it are only in the project's report. */
static void add_receipt_recipes(struct evd_project_import_report *report, const struct evd_imported_review *review,
                                struct evd_arena *arena) {
    if (review->recipes.size_bytes <= EVD_LIMIT_RECEIPT_BYTES / 8)
        report->recipes = evd_recipes_member(review->recipes, arena);
}

static struct evd_file_estimate *estimate_view(struct evd_imported_total total, struct evd_arena *arena) {
    if (!total.is_given) return NULL;
    const struct evd_file_estimate view = {.estimate = evd_text_print(arena, "%.6g", evd_meta_bounded(total.estimate)),
                                           .lower = evd_text_print(arena, "%.6g", evd_meta_bounded(total.lower)),
                                           .upper = evd_text_print(arena, "%.6g", evd_meta_bounded(total.upper))};
    return evd_arena_copy(arena, &view, sizeof view);
}

static void add_analyses(struct evd_project_import_report *report, const struct evd_imported_project *project,
                         bool has_ids, struct evd_arena *arena) {
    enum { NUMBER_BYTES = 40 };
    report->analyses.items = EVD_NEW_ARRAY(arena, struct evd_file_analysis, project->plan.analyses.count);
    for (size_t at = 0; at < project->plan.analyses.count; at++) {
        const struct evd_analysis *analysis = &project->plan.analyses.items[at];
        const struct evd_planned_analysis *planned = &project->analyses[at];
        struct evd_file_total *totals = EVD_NEW_ARRAY(arena, struct evd_file_total, planned->total_count);
        for (size_t i = 0; i < planned->total_count; i++) {
            const struct evd_compared_total *total = &planned->totals[i];
            totals[i] = (struct evd_file_total){.subgroup = total->subgroup,
                                                .computed = estimate_view(total->computed, arena),
                                                .published = estimate_view(total->published, arena),
                                                .differs = evd_compared_total_differs(total)};
            report->totals_compared += total->published.is_given;
            report->totals_differing += totals[i].differs;
        }
        report->analyses.items[report->analyses.count++] =
            (struct evd_file_analysis){.id = has_ids ? analysis->id : evd_uuid_nil(),
                                       .number = evd_text_cut(planned->number, NUMBER_BYTES),
                                       .name = analysis->definition->name,
                                       .measure = analysis->definition->measure,
                                       .ratio_of_means = analysis->definition->ratio_of_means,
                                       .role = analysis->definition->role,
                                       .study_count = (int64_t)planned->study_count,
                                       .totals = {totals, planned->total_count}};
    }
}

static void add_studies(struct evd_project_import_report *report, const struct evd_imported_review *review,
                        struct evd_arena *arena) {
    report->studies.items = EVD_NEW_ARRAY(arena, struct evd_file_study, EVD_LIMIT_PAGE);
    for (size_t i = 0; i < review->study_count; i++) {
        const struct evd_imported_study *study = &review->studies[i];
        report->counts->references += (int64_t)study->reference_count;
        report->counts->results += (int64_t)study->result_count;
        report->counts->judgements += (int64_t)study->judgement_count;
        if (i < EVD_LIMIT_PAGE)
            report->studies.items[report->studies.count++] =
                (struct evd_file_study){.label = evd_text_cut(study->label, EVD_LIMIT_NAME_BYTES),
                                        .status = evd_origin_status_of(study),
                                        .results = (int64_t)study->result_count};
    }
}

static int64_t count_outcomes(const struct evd_imported_review *review) {
    int64_t count = 0;
    for (size_t i = 0; i < review->outcome_count; i++) {
        size_t first = 0;
        while (!evd_text_equal(review->outcomes[first].name, review->outcomes[i].name))
            first++;
        count += first == i;
    }
    return count;
}

static struct evd_texts unused_answers(const struct evd_review_source *source, struct evd_arena *arena) {
    enum { MOST = 100 };
    struct evd_texts ids = {0};
    for (size_t i = 0; i < source->choice_count && ids.count < MOST; i++) {
        if (evd_imported_choice_is_used(source->project->review, source->choices, i)) continue;
        *EVD_LIST_APPEND(arena, ids) = evd_text_cut(source->choices[i].id, EVD_LIMIT_NAME_BYTES);
    }
    return ids;
}

struct evd_project_import_report *evd_review_source_report(const struct evd_review_source *source, bool is_preview,
                                                           struct evd_arena *arena) {
    const struct evd_imported_project *project = source->project;
    const struct evd_project_origin origin = evd_review_source_origin(source);
    const struct evd_file_counts counts = {.included = origin.included,
                                           .excluded = origin.excluded,
                                           .awaiting = origin.awaiting,
                                           .ongoing = origin.ongoing,
                                           .outcomes = count_outcomes(project->review),
                                           .analyses = (int64_t)project->plan.analyses.count};
    struct evd_project_import_report *report = EVD_NEW(arena, struct evd_project_import_report);
    *report = (struct evd_project_import_report){
        .kind = origin.kind,
        .name = source->name,
        .title = origin.title,
        .doi = origin.doi,
        .is_ready = evd_review_source_refuse_unready(source, arena).code == EVD_OK,
        .obstacle = project->obstacle,
        .counts = evd_arena_copy(arena, &counts, sizeof counts),
        .omissions.items = EVD_NEW_ARRAY(arena, struct evd_file_omission, EVD_IMPORTED_LISTED_OMISSIONS),
        .omission_count = (int64_t)project->omission_count};
    for (size_t i = 0; i < project->omission_count && i < EVD_IMPORTED_LISTED_OMISSIONS; i++)
        report->omissions.items[report->omissions.count++] =
            (struct evd_file_omission){.where = project->omissions[i].where, .reason = project->omissions[i].reason};
    for (size_t i = 0; i < project->review->question_count; i++)
        report->doubt_count += evd_imported_question_is_doubt(&project->review->questions[i]);
    if (is_preview)
        add_reading(report, project->review, arena);
    else
        add_receipt_recipes(report, project->review, arena);
    if (project->obstacle.size_bytes == 0) report->unused_answers = unused_answers(source, arena);
    add_studies(report, project->review, arena);
    add_analyses(report, project, !is_preview, arena);
    return report;
}

static void keep_notable_totals(struct evd_file_analysis *analysis) {
    enum { MOST_TOTALS = 21 };
    size_t kept = 0;
    for (size_t i = 0; i < analysis->totals.count && kept < MOST_TOTALS; i++)
        if (analysis->totals.items[i].subgroup.size_bytes == 0 || analysis->totals.items[i].differs)
            analysis->totals.items[kept++] = analysis->totals.items[i];
    analysis->totals.count = kept;
}

struct evd_import_details *evd_review_source_details(const struct evd_review_source *source, struct evd_arena *arena) {
    const struct evd_project_import_report *report = evd_review_source_report(source, false, arena);
    struct evd_import_details details = {.counts = report->counts,
                                         .analyses = {report->analyses.items, report->analyses.count},
                                         .totals_compared = report->totals_compared,
                                         .totals_differing = report->totals_differing,
                                         .omissions = {report->omissions.items, report->omissions.count},
                                         .omission_count = report->omission_count};
    for (size_t i = 0; i < details.analyses.count; i++)
        keep_notable_totals(&details.analyses.items[i]);
    evd_imported_readings_list(source->project->review, source->choices, source->choice_count, arena, &details);
    return evd_arena_copy(arena, &details, sizeof details);
}

static struct evd_texts combined_rows_of(const struct evd_meta_result *meta, struct evd_arena *arena) {
    struct evd_texts labels = {0};
    for (size_t i = 0; i < meta->row_count; i++) {
        if (!meta->rows[i].data.has_combined_arms) continue;
        *EVD_LIST_APPEND(arena, labels) = evd_text_copy(arena, evd_text_cut(meta->rows[i].label, EVD_LIMIT_NAME_BYTES));
    }
    return labels;
}

/* What one preview may still draw. */
struct budget {
    size_t plots, rows;
};

static const struct budget WHOLE_BUDGET = {.plots = 30, .rows = EVD_LIMIT_ANALYSIS_ROWS};

static void add_plots(struct evd_call *call, struct evd_project_import_report *report,
                      const struct evd_imported_project *project, struct budget *left) {
    struct evd_arena *arena = evd_call_arena(call), *scratch = &call->parts.arenas[EVD_IMPORTED_SCRATCH_ARENA];
    const bool sketches = call->media == EVD_MEDIA_IMPORT && project->review->kind == EVD_IMPORTED_SHEET &&
                          project->review->table_count > 0;
    const enum evd_outline_plot kind = sketches ? EVD_OUTLINE_SKETCH : EVD_OUTLINE_FOREST;
    report->plots.items = EVD_NEW_ARRAY(arena, struct evd_file_plot, project->plan.analyses.count);
    for (size_t i = 0; i < project->plan.analyses.count; i++) {
        const struct evd_analysis *analysis = &project->plan.analyses.items[i];
        const size_t rows = project->analyses[i].row_count;
        const bool draws = left->plots > 0 && rows > 0 && rows <= left->rows;
        const struct evd_pooling *pooling = (sketches ? evd_analysis_pool_unchecked : evd_analysis_pool_totals)(
            analysis, &project->plan, project->data, scratch);
        const struct evd_analysis_outline outline =
            evd_analysis_outline_of(pooling, draws ? kind : EVD_OUTLINE_NO_PLOT, scratch);
        struct evd_file_plot *plot = &report->plots.items[report->plots.count++];
        plot->outcome = analysis->definition->outcomes.items[0];
        plot->sentence = evd_text_copy(arena, outline.sentence);
        if (outline.model.size_bytes > 0) plot->model = evd_text_copy(arena, outline.model);
        if (pooling->view.warning.size_bytes > 0) plot->warning = evd_text_copy(arena, pooling->view.warning);
        plot->combined_rows = combined_rows_of(&pooling->meta, arena);
        plot->better = analysis->definition->better;
        plot->row_correlation = analysis->definition->row_correlation;
        plot->conversions = analysis->definition->conversions;
        if (draws) {
            *(sketches ? &plot->sketch : &plot->forest) = evd_text_copy(arena, outline.svg);
            left->plots--;
            left->rows -= rows;
        }
        evd_arena_reset(scratch);
    }
}

void evd_results_preview_pool(struct evd_call *call, const struct evd_reviewers_reading *readings, size_t count,
                              struct evd_results_preview *view) {
    struct evd_arena *arena = evd_call_arena(call);
    struct budget left = WHOLE_BUDGET;
    view->analyses.items = EVD_NEW_ARRAY(arena, struct evd_file_analysis, EVD_LIMIT_ANALYSES);
    view->plots.items = EVD_NEW_ARRAY(arena, struct evd_file_plot, EVD_LIMIT_ANALYSES);
    for (size_t at = 0; at < count && view->plots.count < EVD_LIMIT_ANALYSES; at++) {
        struct evd_review_source source = {0};
        struct evd_project_import_report report = {0};
        evd_review_source_plan(call, readings[at].review, &source);
        add_analyses(&report, source.project, false, arena);
        add_plots(call, &report, source.project, &left);
        for (size_t i = 0; i < report.plots.count && view->plots.count < EVD_LIMIT_ANALYSES; i++) {
            if (readings[at].reviewer.size_bytes > 0)
                report.plots.items[i].reviewer = evd_text_cut(readings[at].reviewer, EVD_LIMIT_NAME_BYTES);
            view->analyses.items[view->analyses.count++] = report.analyses.items[i];
            view->plots.items[view->plots.count++] = report.plots.items[i];
        }
    }
}

static void preview_read(struct evd_call *call) {
    if (evd_project_refuse_creation(call, false).code == EVD_OK) evd_review_source_read(call);
}

static struct evd_outcome preview_refuse(struct evd_call *call) {
    const struct evd_review_source *source = call->parts.state;
    const struct evd_outcome outcome = evd_project_refuse_creation(call, false);
    return outcome.code != EVD_OK ? outcome : source->refusal;
}

static void preview_derive(struct evd_call *call) {
    const struct evd_review_source *source = call->parts.state;
    struct evd_project_import_report *report = evd_review_source_report(source, true, evd_call_arena(call));
    struct budget left = WHOLE_BUDGET;
    add_plots(call, report, source->project, &left);
    evd_call_receipt(call, &evd_type_project_import_report, report);
}

const struct evd_command evd_command_preview_project_import = {
    EVD_REVIEW_FILE_COMMAND("PreviewProjectImport", "/v1/project-imports/preview"),
    .commit = EVD_COMMIT_READ,
    .scope = EVD_WRITES_NOTHING,
    .outside = true,
    .answer = &evd_type_project_import_report,
    .read = preview_read,
    .refuse = preview_refuse,
    .derive = preview_derive,
};
