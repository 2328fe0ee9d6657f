/* What a manuscript reads, and the order of its sections. */
#include "synthesis/reports/manuscript/reading.h"

#include "evidenced/base/printable.h"
#include "evidenced/domain/identity/glossary.h"
#include "evidenced/domain/overview/todo.h"
#include "evidenced/domain/references/retraction_status.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/manuscript/analyses.h"
#include "evidenced/synthesis/domain/manuscript/changes/section.h"
#include "evidenced/synthesis/domain/manuscript/checklist.h"
#include "evidenced/synthesis/domain/manuscript/declarations.h"
#include "evidenced/synthesis/domain/manuscript/grade/section.h"
#include "evidenced/synthesis/domain/manuscript/methods/methods.h"
#include "evidenced/synthesis/domain/manuscript/open_findings.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/manuscript/results/not_pooled.h"
#include "evidenced/synthesis/domain/manuscript/retractions.h"
#include "evidenced/synthesis/domain/versions/size.h"
#include "evidenced/synthesis/domain/wording/names.h"
#include "evidenced/synthesis/formats/figures/figure_pages.h"
#include "evidenced/synthesis/formats/references/citation.h"
#include "synthesis/reports/analyses/accounts.h"
#include "synthesis/reports/analyses/analyses.h"
#include "synthesis/reports/analyses/grade.h"
#include "synthesis/reports/counts_themes_outside/syntheses.h"
#include "synthesis/reports/manuscript/described.h"
#include "synthesis/reports/manuscript/manuscript.h"
#include "synthesis/reports/manuscript/written.h"
#include "synthesis/reports/reader/parts.h"
#include "synthesis/reports/versions/retractions.h"
#include "synthesis/reports/versions/versions.h"

#include "version.inc"

#include <assert.h>

struct evd_manuscript_reading {
    struct evd_call *call;
    struct evd_report *report;
    struct evd_builder *builder;
    const struct evd_review_checks *checks;
    struct evd_described_form *forms; /* parallel to the report's */
    struct evd_cited_studies included, unretrieved;
    struct evd_exclusions exclusions;
    struct evd_retraction_facts retractions;
    struct evd_written_analyses analyses;
    struct evd_synthesis_results syntheses;
    size_t reference_bytes;     /* of all lists */
    int64_t shortened_count;    /* references past MOST_REFERENCE_BYTES, which have only the study's label */
    struct evd_outcome outcome; /* the first failure */
};

/* Bounds on what is read, before the builder decides what fits. The answers allow for one table that is left out. */
enum { MOST_REFERENCE_BYTES = EVD_MANUSCRIPT_BYTES / 2, MOST_ANSWER_BYTES = 2 * EVD_MANUSCRIPT_BYTES };

/* A refusal outlasts the report and the reader's scopes. */
static struct evd_outcome too_many_judgements(const struct evd_call *call) {
    return evd_size_exceeded(call->arena, EVD_MANUSCRIPT_BYTES, "bytes of risk-of-bias judgements in a manuscript");
}

static struct evd_outcome too_many_reports(const struct evd_call *call) {
    return evd_size_exceeded(call->arena, EVD_MANUSCRIPT_REPORTS, "included reports in a manuscript");
}

struct evd_manuscript_reading *evd_manuscript_begin(struct evd_call *call, struct evd_report *report) {
    assert((report->request.parts & EVD_MANUSCRIPT_PARTS) == EVD_MANUSCRIPT_PARTS);
    struct evd_arena *arena = report->totals;
    struct evd_manuscript_reading *reading = EVD_NEW(arena, struct evd_manuscript_reading);
    *reading =
        (struct evd_manuscript_reading){.call = call,
                                        .report = report,
                                        .builder = evd_builder_new(arena),
                                        .forms = EVD_NEW_ARRAY(arena, struct evd_described_form, report->form_count)};
    if (report->included.studies.count > EVD_MANUSCRIPT_REPORTS) reading->outcome = too_many_reports(call);
    for (size_t i = 0; i < report->form_count && reading->outcome.code == EVD_OK; i++)
        if (!evd_described_form_init(&reading->forms[i], &report->forms[i].results, arena))
            reading->outcome =
                evd_size_exceeded(call->arena, EVD_LIMIT_EXPORT_COLUMNS, "questions and options in an export");
    return reading;
}

static struct evd_described_form *described_of(const struct evd_manuscript_reading *reading,
                                               const struct evd_result_form *form) {
    struct evd_described_form *described = reading->forms;
    while (described->form != form)
        described++;
    return described;
}

static void note_study(struct evd_manuscript_reading *reading, struct evd_described_form *described) {
    size_t answer_bytes = 0, judgement_bytes = 0;
    for (size_t i = 0; i < reading->report->form_count; i++) {
        reading->report->methods.forms[i].used_tools = reading->forms[i].used_tools;
        answer_bytes += reading->forms[i].answer_bytes;
        judgement_bytes += reading->forms[i].judgement_bytes;
    }
    if (described->answer_bytes > EVD_MANUSCRIPT_BYTES ||
        (described->answer_bytes > 0 && answer_bytes > MOST_ANSWER_BYTES))
        described->has_too_many_answers = true;
    if (judgement_bytes > EVD_MANUSCRIPT_BYTES) reading->outcome = too_many_judgements(reading->call);
}

void evd_manuscript_add_study(void *self, const struct evd_result_form *form, const struct evd_result_study *study) {
    struct evd_manuscript_reading *reading = self;
    if (reading->outcome.code != EVD_OK) return;
    evd_described_form_add(described_of(reading, form), study, evd_call_arena(reading->call));
    note_study(reading, described_of(reading, form));
}

static const void *make_description(void *self, const struct evd_result_form *form,
                                    const struct evd_result_study *study, struct evd_arena *arena,
                                    struct evd_arena *scratch) {
    const struct evd_manuscript_reading *reading = self;
    if (reading->outcome.code != EVD_OK || !study->is_included) return NULL;
    return evd_study_description_of(described_of(reading, form), study, arena, scratch);
}

static void append_description(void *self, const struct evd_result_form *form, const struct evd_result_study *study,
                               const void *description) {
    struct evd_manuscript_reading *reading = self;
    if (reading->outcome.code != EVD_OK) return;
    evd_described_form_append(described_of(reading, form), study->labelled, description);
    note_study(reading, described_of(reading, form));
}

/* Reading. */

static struct evd_manuscript_reference reference_of(struct evd_manuscript_reading *reading,
                                                    const struct evd_study *study, struct evd_text label) {
    if (reading->reference_bytes > MOST_REFERENCE_BYTES) {
        reading->shortened_count++;
        return (struct evd_manuscript_reference){.study = study->base.id, .text = label};
    }
    const struct evd_manuscript_reference reference = evd_reference_of_study(study, label, reading->report->totals);
    reading->reference_bytes +=
        reference.text.size_bytes + reference.fields->authors.size_bytes + reference.fields->title.size_bytes;
    return reference;
}

/* Makes the first reports of a list known to the builder. */
static struct evd_cited_studies read_references(struct evd_manuscript_reading *reading,
                                                const struct evd_report_list *list) {
    struct evd_arena *arena = reading->report->totals;
    size_t count = list->studies.count < EVD_MANUSCRIPT_REPORTS ? list->studies.count : EVD_MANUSCRIPT_REPORTS;
    /* A draft with checks agrees with them, and they know every dismissal. */
    const evd_stamp dismissed_by = reading->checks != NULL ? UINT64_MAX : reading->report->request.stamp;
    struct evd_cited_studies cited = evd_cited_studies_of(list->studies.items, count, arena);
    for (size_t done = 0; done < count && reading->outcome.code == EVD_OK;) {
        struct evd_reader_scope scope = evd_reader_scope_inherit(reading->call);
        const struct evd_list_batch batch = evd_list_batch_read(reading->call, reading->report, list, done);
        for (size_t i = 0; i < batch.count && done < count; i++, done++) {
            struct evd_manuscript_reference reference =
                reference_of(reading, &batch.studies[i], list->studies.items[done].label);
            const struct evd_retraction_status status =
                evd_retraction_status_at(&batch.studies[i], evd_stamp_ms(reading->report->request.stamp));
            const struct evd_text mark = evd_retraction_of_reference(status);
            reference.text = evd_names_join(reference.text, " ", mark, arena);
            if (status.is_retracted && !status.is_replaced) reference.retraction_mark = mark;
            evd_builder_add_source(reading->builder, reference);
            if (!list->is_of_exclusions)
                evd_retraction_facts_add(
                    &reading->retractions, &batch.studies[i], status, list->studies.items[done].main_report,
                    evd_retraction_match_is_dismissed(reading->call, reference.study, status.match, dismissed_by),
                    arena);
            cited.untitled += batch.studies[i].title.size_bytes == 0;
        }
        reading->outcome = batch.outcome;
        evd_reader_scope_end(reading->call, &scope);
    }
    return cited;
}

/* A form may hold studies that the flow does not include, as in a project without screening. */
static void read_other_references(struct evd_manuscript_reading *reading) {
    struct evd_arena *arena = reading->report->totals;
    struct evd_report_list others = {0};
    struct evd_uuid_map listed;
    evd_uuid_map_init(&listed, arena, EVD_MANUSCRIPT_REPORTS);
    for (size_t i = 0; i < reading->report->form_count; i++)
        for (struct evd_described_study *study = reading->forms[i].studies; study != NULL; study = study->next) {
            evd_uuid id = study->labelled->id;
            if (evd_uuid_map_get(&reading->included.by_id, id) != NULL || !evd_uuid_map_add(&listed, id)) continue;
            evd_study_labels_add(&others.studies, *study->labelled, arena);
        }
    if (reading->included.count + others.studies.count > EVD_MANUSCRIPT_REPORTS)
        reading->outcome = too_many_reports(reading->call);
    reading->included.untitled += read_references(reading, &others).untitled;
}

static void note_dropped_retractions(struct evd_manuscript_reading *reading) {
    const struct evd_review_changes *changes = reading->report->changes;
    for (size_t i = 0; i < changes->dropped.count; i++) {
        const struct evd_changed_study *study = &changes->dropped.items[i];
        if (study->is_retracted && evd_uuid_is_nil(study->successor))
            EVD_LIST_PUT(reading->report->totals, reading->retractions.dropped, NULL, &study->id);
    }
}

static void read_lists(struct evd_manuscript_reading *reading) {
    const struct evd_report_list *excluded = &reading->report->excluded;
    struct evd_exclusions *exclusions = &reading->exclusions;
    reading->retractions.coverage = evd_retraction_coverage_read(reading->call, reading->report->request.stamp);
    reading->included = read_references(reading, &reading->report->included);
    read_other_references(reading);
    reading->unretrieved = read_references(reading, &reading->report->unretrieved);
    exclusions->studies = read_references(reading, excluded);
    exclusions->reasons = &excluded->reasons;
    if (reading->report->changes != NULL) {
        exclusions->previous = &reading->report->changes->from->name;
        exclusions->has_dropped = reading->report->changes->dropped.count > 0;
        note_dropped_retractions(reading);
    }
    (void)read_references(reading, &reading->report->dropped);
    exclusions->unlisted = (int64_t)(excluded->studies.count - exclusions->studies.count);
    for (const struct evd_external_exclusion *step = excluded->elsewhere; step != NULL; step = step->next)
        exclusions->elsewhere += step->count;
}

static int64_t count_open_findings(const struct evd_review_checks *checks, evd_uuid analysis) {
    int64_t count = 0;
    for (size_t i = 0; checks != NULL && i < checks->findings.count; i++)
        count +=
            checks->findings.items[i].accepted == NULL && evd_uuid_equal(checks->findings.items[i].analysis, analysis);
    return count;
}

static bool is_of_primary_outcome(const struct evd_methods *methods, const struct evd_analysis_definition *definition) {
    for (const struct evd_methods_form *form = methods->forms; form < methods->forms + methods->form_count; form++) {
        const struct evd_form_version *version = evd_definition_version(form->results->definition);
        for (const struct evd_question *list = version->questions.items;
             list < version->questions.items + version->questions.count; list++)
            for (size_t i = 0; i < list->options.count; i++) {
                const struct evd_question_option *option = &list->options.items[i];
                if (option->outcome != NULL && option->outcome->rank.value == EVD_RANK_PRIMARY &&
                    EVD_LIST_FIND(definition->ids, id, evd_glossary_id(version->form, list->id, option->id)) != NULL)
                    return true;
            }
    }
    return false;
}

static void pool_analyses(struct evd_manuscript_reading *reading) {
    struct evd_report_analyses *stored = reading->report->analyses;
    struct evd_arena *arena = reading->report->totals;
    size_t size_bytes = 0;
    reading->outcome = evd_review_data_refuse(&stored->data, reading->call->arena);
    if (reading->outcome.code != EVD_OK) return;
    reading->analyses.items = EVD_NEW_ARRAY(arena, struct evd_written_analysis, stored->count);
    for (size_t i = 0; i < stored->count; i++) {
        struct evd_written_analysis *written = &reading->analyses.items[reading->analyses.count++];
        *written = evd_analysis_write(reading->call, reading->report, i, size_bytes <= EVD_MANUSCRIPT_BYTES);
        written->open_findings = count_open_findings(reading->checks, written->id);
        written->is_primary = is_of_primary_outcome(&reading->report->methods, stored->items[i].definition);
        written->main_id = evd_analysis_main_of(stored->plan, stored->items[i].definition);
        size_bytes += written->size_bytes;
    }
    for (size_t i = 0; i < reading->analyses.count; i++)
        reading->analyses.items[i].not_pooled = evd_report_accounts(reading->call, reading->report)->by_analysis[i];
    const struct evd_project_origin *origin = reading->report->methods.origin;
    reading->analyses.are_imported = origin != NULL && origin->kind.value != EVD_ORIGIN_SHEET;
    reading->analyses.retractions = &reading->retractions;
    evd_analyses_number(reading->analyses, arena);
}

/* Writing. */

/* Findings of one kind are adjacent. */
static void write_open_findings(const struct evd_manuscript_reading *reading) {
    const struct evd_review_checks *checks = reading->checks;
    const size_t finding_count = checks == NULL ? 0 : checks->findings.count;
    struct evd_open_finding_kind *kinds =
        EVD_NEW_ARRAY(evd_call_arena(reading->call), struct evd_open_finding_kind, finding_count);
    size_t kind_count = 0;
    int64_t count = 0, studies = 0;
    for (size_t i = 0; i < finding_count; i++) {
        const struct evd_review_finding *finding = &checks->findings.items[i];
        count += finding->accepted == NULL;
        studies += finding->accepted == NULL ? finding->study_count : 0;
        if (count == 0 || (i + 1 < finding_count && evd_text_equal(finding[1].kind, finding->kind))) continue;
        kinds[kind_count++] =
            (struct evd_open_finding_kind){.title = finding->title,
                                           .effect = finding->effect,
                                           .count = count,
                                           .waiting_studies = evd_finding_is_of_work(finding->kind) ? studies : 0};
        count = studies = 0;
    }
    const struct evd_project *project = reading->report->project;
    const bool lacks_title = project->origin != NULL && !evd_text_equal(project->name, project->origin->title) &&
                             evd_title_is_file_name(project->name, project->origin->file_name);
    evd_open_findings_write(kinds, kind_count, reading->call->cut.is_sealed, lacks_title, reading->builder);
}

static bool has_certainty(const struct evd_manuscript_reading *reading) {
    return reading->analyses.count > 0 || reading->analyses.certainty.tables.count > 0;
}

/* The methods of the analyses end in sections of their own, so those without pooling then need a heading. */
static void write_synthesis_methods(const struct evd_manuscript_reading *reading) {
    if (reading->analyses.count > 0 || reading->syntheses.count == 0)
        evd_analyses_write_methods(reading->analyses, reading->builder);
    if (reading->syntheses.count == 0) return;
    if (reading->analyses.count > 0)
        evd_prose_section(reading->builder, 2, "other-syntheses", "Other synthesis methods");
    else
        evd_prose_section(reading->builder, 2, "synthesis", "Synthesis methods");
    evd_syntheses_write_methods(reading->syntheses, reading->builder);
}

static void write_methods(const struct evd_manuscript_reading *reading) {
    const struct evd_methods *methods = &reading->report->methods;
    struct evd_builder *builder = reading->builder;
    evd_prose_section(builder, 1, "methods", "Methods");
    evd_methods_write_question(methods, builder);
    evd_methods_write_sources(methods, builder);
    evd_methods_write_selection(methods, builder);
    evd_retractions_write_methods(&reading->retractions, builder);
    evd_methods_write_collection(methods, builder);
    evd_methods_write_bias(methods, builder);
    write_synthesis_methods(reading);
    if (has_certainty(reading)) {
        evd_prose_section(builder, 2, "certainty-methods", "Assessment of certainty");
        evd_grade_write_methods(&reading->analyses.certainty, builder);
    }
    evd_methods_write_software(EVD_VERSION, reading->analyses.count > 0, builder);
}

static void write_results(const struct evd_manuscript_reading *reading) {
    const struct evd_report *report = reading->report;
    struct evd_builder *builder = reading->builder;
    struct evd_arena *scratch = evd_call_arena(reading->call);
    evd_prose_section(builder, 1, "results", "Results");
    evd_flow_write_section(&report->methods, &evd_journal_renderer, builder, scratch);
    evd_builder_paragraph(builder);
    evd_studies_write_unretrieved(&reading->unretrieved, builder);
    evd_retractions_write_results(&reading->retractions, builder);
    evd_studies_write_characteristics(&reading->included, reading->forms, report->form_count, builder);
    evd_bias_write_section(reading->forms, report->form_count, &evd_journal_renderer, builder, scratch);
    evd_analyses_write_results(reading->analyses, builder);
    evd_syntheses_write_results(reading->syntheses, builder, scratch);
    evd_not_pooled_write_section(evd_report_accounts(reading->call, report)->not_pooled, reading->analyses.count > 0,
                                 builder);
    if (has_certainty(reading)) {
        evd_prose_section(builder, 2, "certainty", "Certainty of the evidence");
        evd_grade_write_tables(&reading->analyses.certainty, builder);
    }
    if (report->changes != NULL) evd_changes_write_section(report->changes, builder);
}

static unsigned checklist_work_of(struct evd_written_analyses analyses) {
    unsigned done = 0;
    for (const struct evd_written_analysis *each = analyses.items; each < analyses.items + analyses.count; each++) {
        if (each->role == EVD_ANALYSIS_SUBGROUP || each->variables.size_bytes > 0) done |= EVD_EXPLORED_HETEROGENEITY;
        if (each->role == EVD_ANALYSIS_SENSITIVITY || each->topics[EVD_META_SENSITIVITY].count > 0)
            done |= EVD_TESTED_SENSITIVITY;
    }
    return done;
}

/* The references come last, because the appendices cite too. */
static void write_rest(const struct evd_manuscript_reading *reading) {
    const struct evd_report *report = reading->report;
    struct evd_builder *builder = reading->builder;
    evd_declarations_write(&report->methods, builder);
    evd_methods_write_strategies(&report->methods, builder);
    evd_studies_write_excluded(&reading->exclusions, builder);
    evd_bias_write_tables(reading->forms, report->form_count, builder);
    evd_checklist_write(checklist_work_of(reading->analyses), builder);
    evd_prose_section(builder, 1, "references", "References");
    if (reading->shortened_count > 0)
        evd_builder_left_out(
            builder, evd_uuid_nil(),
            evd_text_print(report->totals, "the details of up to %s",
                           evd_prose_count(builder, reading->shortened_count, "reference", "references")),
            evd_text_print(report->totals, "A manuscript holds at most %zu MiB of references.",
                           MOST_REFERENCE_BYTES / EVD_MIB));
    evd_builder_references(builder);
}

static void describe(const struct evd_manuscript_reading *reading, struct evd_manuscript *manuscript) {
    const struct evd_report *report = reading->report;
    const struct evd_manuscript_cut cut = {.as_of = evd_stamp_ms(report->request.stamp),
                                           .stamp = report->request.stamp,
                                           .is_sealed = reading->call->cut.is_sealed};
    manuscript->title = evd_text_copy(report->totals, evd_printable_line(report->project->name, report->totals));
    manuscript->software_version = EVD_TEXT(EVD_VERSION);
    manuscript->cut = evd_arena_copy(report->totals, &cut, sizeof cut);
}

struct evd_outcome evd_manuscript_finish(struct evd_manuscript_reading *reading, const struct evd_review_checks *checks,
                                         struct evd_manuscript **ret_manuscript) {
    reading->checks = checks;
    if (reading->outcome.code == EVD_OK) read_lists(reading);
    if (reading->outcome.code == EVD_OK) pool_analyses(reading);
    if (reading->outcome.code == EVD_OK) evd_report_count_pooled(reading->call, reading->report);
    if (reading->outcome.code == EVD_OK) reading->outcome = evd_report_syntheses(reading->report, &reading->syntheses);
    if (reading->outcome.code == EVD_OK)
        reading->outcome = evd_report_grade(reading->call, reading->report, &reading->analyses.certainty);
    if (reading->outcome.code != EVD_OK) return reading->outcome;
    *evd_builder_scope(reading->builder) = reading->report->analyses->data.scope;
    write_open_findings(reading);
    write_methods(reading);
    write_results(reading);
    write_rest(reading);
    struct evd_manuscript *manuscript = evd_builder_document(reading->builder);
    describe(reading, manuscript);
    *ret_manuscript = manuscript;
    return evd_ok();
}

struct evd_outcome evd_manuscript_visit_forms(struct evd_manuscript_reading *reading) {
    const struct evd_report *report = reading->report;
    struct evd_summariser summariser = {.make = make_description,
                                        .append = append_description,
                                        .self = reading,
                                        .context = evd_uuid_derive("description", NULL, 0),
                                        .holder = report->totals};
    const struct evd_study_visitor visitor = {.summariser = &summariser};
    for (size_t i = 0; i < report->form_count && reading->outcome.code == EVD_OK; i++) {
        summariser.is_partial = &reading->forms[i].has_too_many_answers;
        struct evd_outcome outcome = evd_report_visit(reading->call, report, &report->forms[i], visitor);
        if (outcome.code != EVD_OK) return outcome;
    }
    return reading->outcome;
}

struct evd_outcome evd_manuscript_read(struct evd_call *call, struct evd_report *report,
                                       struct evd_manuscript **ret_manuscript) {
    struct evd_manuscript_reading *reading = evd_manuscript_begin(call, report);
    const struct evd_outcome outcome = evd_manuscript_visit_forms(reading);
    if (outcome.code != EVD_OK) return outcome;
    if (report->checks == NULL) return evd_manuscript_finish(reading, NULL, ret_manuscript);
    const struct evd_review_checks checks = evd_export_findings(call, report);
    // NOLINTNEXTLINE(clang-analyzer-core.StackAddressEscape): the reading is not used again
    return evd_manuscript_finish(reading, &checks, ret_manuscript);
}
