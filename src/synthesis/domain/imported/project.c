#include "evidenced/domain/references/study_fields.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/manuscript.h"
#include "evidenced/synthesis/domain/versions/size.h"
#include "synthesis/domain/imported/parts.h"

#include <assert.h>

enum { MOST_STUDY_TEXT_BYTES = 4 * EVD_MIB, MESSAGE_BYTES = 600 };

evd_uuid evd_imported_report_id(const struct evd_imported_project *project, size_t study, size_t report) {
    assert(study < project->review->study_count && report <= EVD_LIMIT_LINKED_REPORTS);
    return evd_made_id("study", project->form, project->form, study * (EVD_LIMIT_LINKED_REPORTS + 1) + report);
}

size_t evd_imported_report_count(const struct evd_imported_study *study) {
    if (study->reference_count == 0) return 1;
    return study->reference_count <= EVD_LIMIT_LINKED_REPORTS ? study->reference_count : EVD_LIMIT_LINKED_REPORTS + 1;
}

struct evd_study_row evd_imported_report_row(const struct evd_imported_study *study, size_t report,
                                             struct evd_arena *arena) {
    struct evd_study_row row = {0};
    assert(report < evd_imported_report_count(study));
    if (study->reference_count > 0) row = study->references[report];
    if (evd_text_trim(row.title).size_bytes == 0) row.title = evd_text_cut(study->label, EVD_LIMIT_NAME_BYTES);
    if (row.year == 0 && report == 0 && study->year >= 1 && study->year <= 9999) row.year = study->year;
    (void)evd_study_row_normalise(&row, arena);
    return row;
}

struct evd_imported_answers evd_imported_project_answers(const struct evd_imported_project *project, size_t study,
                                                         struct evd_arena *arena) {
    assert(project->review->studies[study].status == EVD_IMPORTED_INCLUDED);
    return evd_imported_study_answers(project->mapping, &project->review->studies[study],
                                      evd_imported_report_id(project, study, 0), arena);
}

void evd_imported_project_omit(struct evd_imported_project *project, struct evd_imported_omission omission,
                               struct evd_arena *arena) {
    if (project->omission_count < EVD_IMPORTED_LISTED_OMISSIONS)
        project->omissions[project->omission_count] = (struct evd_imported_omission){
            .where = evd_text_copy(arena, evd_text_cut(omission.where, MESSAGE_BYTES)),
            .reason = evd_text_copy(arena, evd_text_cut(omission.reason, MESSAGE_BYTES))};
    project->omission_count++;
}

struct planning {
    struct evd_imported_project *project;
    struct evd_result_form form;
    struct evd_review_data data;
    size_t answer_count;
    struct evd_arena *arena, *scratch;
};

static void obstruct(struct planning *planning, struct evd_text where, struct evd_text reason) {
    if (planning->project->obstacle.size_bytes == 0)
        planning->project->obstacle =
            evd_text_copy(planning->arena, evd_names_join(where, ": ", reason, planning->arena));
}

static void omit(struct planning *planning, const struct evd_imported_study *study, const char *reason) {
    const struct evd_imported_omission omission = {.where = study->label, .reason = evd_text_from(reason)};
    evd_imported_project_omit(planning->project, omission, planning->arena);
}

static void check_references(struct planning *planning, const struct evd_imported_study *study) {
    const size_t count = evd_imported_report_count(study);
    if (count < study->reference_count) omit(planning, study, "Only its first 31 references are imported.");
    if (study->status != EVD_IMPORTED_INCLUDED && study->result_count + study->judgement_count > 0)
        omit(planning, study, "It is not an included study, so its results and judgements are not imported.");
    for (size_t i = 0; i < count; i++) {
        const struct evd_study_row row = evd_imported_report_row(study, i, planning->scratch);
        struct evd_study_row given = i < study->reference_count ? study->references[i] : row;
        if (evd_study_row_normalise(&given, planning->scratch) != 0)
            omit(planning, study, "A reference is imported without its malformed identifier.");
        if (!evd_bson_can_store(&evd_type_study_row, &row, planning->scratch))
            obstruct(planning, study->label, EVD_TEXT("A field of its reference is too long."));
    }
}

static bool check_answers(struct planning *planning, const struct evd_imported_study *study,
                          const struct evd_imported_answers *answers) {
    struct evd_errors errors;
    size_t text_bytes = 0;
    for (size_t i = 0; i < answers->count; i++)
        text_bytes += answers->items[i].value->text.size_bytes + answers->items[i].notes.size_bytes;
    if (answers->count > EVD_LIMIT_PINS || text_bytes > MOST_STUDY_TEXT_BYTES) {
        obstruct(planning, study->label, EVD_TEXT("A study can have at most 10,000 answers, with 4 MiB of text."));
        return false;
    }
    evd_errors_init(&errors, planning->scratch);
    evd_answers_check_complete(planning->form.definition, answers->items, answers->count, &errors);
    if (errors.count > 0) obstruct(planning, study->label, errors.items[0].message);
    return errors.count == 0;
}

/* Adds a study's answers to the review's data, as the report reader would after the import. */
static void add_data(struct planning *planning, size_t at, const struct evd_imported_answers *answers) {
    struct evd_arena *scratch = planning->scratch;
    const struct evd_annotation_revision **revisions =
        EVD_NEW_ARRAY(scratch, const struct evd_annotation_revision *, answers->count);
    for (size_t i = 0; i < answers->count; i++) {
        const struct evd_answer *answer = &answers->items[i];
        struct evd_annotation_revision revision = {.question = answer->question, .value = *answer->value};
        revision.path.count = answer->path_count;
        if (answer->path_count > 0)
            revision.path.items = evd_arena_copy(scratch, answer->path, answer->path_count * sizeof *answer->path);
        revisions[i] = evd_arena_copy(scratch, &revision, sizeof revision);
    }
    struct evd_dataset_session session;
    bool is_arranged = evd_dataset_arrange(&planning->form.dataset, revisions, answers->count, scratch, &session);
    assert(is_arranged); /* the answers were checked against this form */
    const struct evd_labelled_study labelled = {.id = evd_imported_report_id(planning->project, at, 0),
                                                .label = planning->project->review->studies[at].label};
    struct evd_result_study study = {.labelled = &labelled,
                                     .is_included = true,
                                     .elements = evd_elements_of(&planning->form.dataset, &session, scratch)};
    study.elements.form_seq = planning->project->version.seq;
    if (planning->form.bias.count > 0)
        study.bias_count = evd_bias_rows(&planning->form.bias, &study.elements, scratch, &study.bias_rows);
    evd_review_data_add(&planning->data, &planning->form, &study, scratch);
}

static void add_study(struct planning *planning, size_t at) {
    const struct evd_imported_study *study = &planning->project->review->studies[at];
    evd_arena_reset(planning->scratch);
    check_references(planning, study);
    if (study->status != EVD_IMPORTED_INCLUDED) return;
    const struct evd_imported_answers answers = evd_imported_project_answers(planning->project, at, planning->scratch);
    for (size_t i = 0; i < answers.omission_count; i++)
        evd_imported_project_omit(planning->project, answers.omissions[i], planning->arena);
    planning->project->answer_counts[at] = answers.count;
    planning->answer_count += answers.count;
    if (check_answers(planning, study, &answers)) add_data(planning, at, &answers);
    if (planning->answer_count > EVD_IMPORTED_ANSWERS || planning->data.item_count > EVD_MOST_ANALYSED_ITEMS)
        obstruct(planning, EVD_TEXT(""),
                 EVD_TEXT("An import can have at most 500,000 answers, and 100,000 studies, arms and results."));
}

static void define_form(struct planning *planning) {
    const struct evd_form_version *version = &planning->project->version;
    struct evd_result_form *form = &planning->form;
    struct evd_errors errors;
    evd_errors_init(&errors, planning->scratch);
    evd_definition_check(version->questions.items, version->questions.count, &errors);
    if (errors.count > 0) obstruct(planning, EVD_TEXT("Its form"), errors.items[0].message);
    form->definition = evd_definition_compile(version, planning->arena);
    form->effects = evd_effect_form_of(form->definition, planning->arena);
    form->bias = evd_bias_form_of(form->definition, planning->arena);
    evd_dataset_init(&form->dataset, planning->arena);
    bool fits = evd_dataset_add(&form->dataset, version);
    assert(fits); /* it has one multiple choice */
}

static void check_plan(struct planning *planning) {
    const struct evd_analysis_plan *plan = &planning->project->plan;
    if (plan->sorting->arms.count > EVD_LIMIT_ARM_NAMES || plan->sorting->interventions.count > EVD_LIMIT_ARM_NAMES)
        obstruct(planning, EVD_TEXT(""), EVD_TEXT("A project can have at most 5,000 names of arms."));
    else if (evd_bson_encode(&evd_type_analysis_plan, plan, planning->scratch).size_bytes >
             EVD_LIMIT_ANALYSIS_PLAN_BYTES)
        obstruct(planning, EVD_TEXT(""), EVD_TEXT("The analyses of a project can take at most 1 MiB."));
}

static_assert(EVD_IMPORTED_STUDIES <= EVD_MANUSCRIPT_REPORTS, "a manuscript cites every study of a sheet");
static_assert(EVD_IMPORTED_STUDIES * EVD_TYPICAL_REPORT_BYTES +
                      EVD_IMPORTED_RESULTS / 2 * EVD_TYPICAL_MANUSCRIPT_ROW_BYTES <=
                  EVD_MANUSCRIPT_BYTES,
              "a manuscript plots the largest import of two-arm results");

static struct evd_review_size size_of(const struct evd_imported_project *project) {
    struct evd_review_size size = {0};
    for (size_t i = 0; i < project->plan.analyses.count; i++)
        size.rows += project->analyses[i].row_count;
    for (size_t at = 0; at < project->review->study_count; at++) {
        const struct evd_imported_study *study = &project->review->studies[at];
        if (study->status != EVD_IMPORTED_INCLUDED) continue;
        size.reports += evd_imported_report_count(study);
        size.listings += project->plan.analyses.count;
        size.cells += study->judgement_count;
        for (size_t owner = 0; owner <= study->arm_count; owner++) {
            const struct evd_imported_values values = evd_imported_values_of(study, owner);
            size.cells += values.count;
            for (size_t i = 0; i < values.count; i++)
                size.cell_bytes += values.items[i].text.size_bytes;
        }
        for (size_t i = 0; i < study->judgement_count; i++)
            size.cell_bytes += study->judgements[i].support.size_bytes;
    }
    return size;
}

/* The warning goes first, because a long list is cut off. */
static void warn_of_size(struct evd_imported_project *project, enum evd_review_fit fit) {
    assert(fit != EVD_REVIEW_FITS);
    memmove(project->omissions + 1, project->omissions, sizeof project->omissions - sizeof *project->omissions);
    project->omissions[0] = (struct evd_imported_omission){.where = EVD_TEXT("Saved versions"),
                                                           .reason = evd_text_from(evd_review_fit_warning(fit))};
    project->omission_count++;
}

/* The import builds its version in memory, beside the file and its model. */
static void plan_version(struct planning *planning) {
    enum { MOST_RESULTS = 4000, MOST_LISTINGS = 20000 };
    struct evd_imported_project *project = planning->project;
    const struct evd_imported_review *review = project->review;
    const struct evd_review_size size = size_of(project);
    const enum evd_review_fit fit = evd_review_fit_estimate(size);
    const struct evd_imported_omission omission = {
        .where = EVD_TEXT("The published version"),
        .reason =
            EVD_TEXT("The import saves no version of so large a review. Save one before you change the project.")};
    size_t results = 0;
    if (fit != EVD_REVIEW_FITS) warn_of_size(project, fit);
    if (review->kind == EVD_IMPORTED_SHEET) return;
    for (size_t i = 0; i < review->study_count; i++)
        results += review->studies[i].result_count;
    project->has_version = results <= MOST_RESULTS && size.listings <= MOST_LISTINGS;
    if (!project->has_version) evd_imported_project_omit(project, omission, planning->arena);
}

struct evd_imported_project *evd_imported_project_plan(const struct evd_imported_review *review,
                                                       const struct evd_question *tables, size_t table_count,
                                                       evd_uuid form, struct evd_arena *arena,
                                                       struct evd_arena *scratch) {
    struct evd_imported_project *project = EVD_NEW(arena, struct evd_imported_project);
    struct planning *planning = EVD_NEW(arena, struct planning); /* the project keeps its data */
    *planning = (struct planning){
        .project = project,
        .form.id = form,
        .data = {.arena = arena, .scope = {.kind = (int)review->question_type, .subjects = (int)review->subjects}},
        .arena = arena,
        .scratch = scratch};
    project->data = &planning->data;
    project->review = review;
    project->form = form;
    project->version = evd_imported_form(review, tables, table_count, arena);
    project->answer_counts = EVD_NEW_ARRAY(arena, size_t, review->study_count);
    for (size_t i = 0; i < review->omission_count; i++)
        evd_imported_project_omit(project, review->omissions[i], arena);
    if (review->obstacle.size_bytes > 0) obstruct(planning, EVD_TEXT(""), review->obstacle);
    define_form(planning);
    project->mapping = evd_imported_mapping_new(review, planning->form.definition, arena);
    if (review->study_count == 0) obstruct(planning, EVD_TEXT(""), EVD_TEXT("No study was read from this file."));
    for (size_t i = 0; i < review->study_count && project->obstacle.size_bytes == 0; i++)
        add_study(planning, i);
    if (project->obstacle.size_bytes == 0) {
        evd_imported_analyses_plan(project, project->data, arena, scratch);
        check_plan(planning);
        plan_version(planning);
    }
    evd_arena_reset(scratch);
    return project;
}
