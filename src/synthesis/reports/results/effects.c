/* effects.csv, and left-out.csv, which names what that and the risk-of-bias exports leave out. */
#include "synthesis/reports/results/results.h"

#include "evidenced/base/array.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/selection/critical_effects.h"

static void write_subject(struct evd_sheet_writer *writer, const struct evd_result_subject *subject) {
    evd_sheet_text(writer, subject->outcome);
    evd_sheet_text(writer, subject->time);
    evd_sheet_text(writer, subject->subgroup);
    evd_sheet_text(writer, subject->arm);
}

/* Whose answer a column holds: one arm's of a comparison, that of a result without a control, or any row's. */
enum owner { TREATMENT, CONTROL, STUDY, ANY };

static const struct {
    const char *name;
    enum owner of;
    enum evd_measure measure;
} reported_columns[] = {
    {.name = "design", .of = ANY, .measure = EVD_MEASURE_DESIGN},
    {.name = "cluster_size", .of = ANY, .measure = EVD_MEASURE_CLUSTER_SIZE},
    {.name = "icc", .of = ANY, .measure = EVD_MEASURE_ICC},
    {.name = "unit", .of = ANY, .measure = EVD_MEASURE_SCALE},
    {.name = "better", .of = ANY, .measure = EVD_MEASURE_DIRECTION},
    {.name = "score", .of = ANY, .measure = EVD_MEASURE_SCORE},
    {.name = "ci_level", .of = ANY, .measure = EVD_MEASURE_CI_LEVEL},
    {.name = "se1i", .of = TREATMENT, .measure = EVD_MEASURE_SE},
    {.name = "ci_lb1i", .of = TREATMENT, .measure = EVD_MEASURE_CI_LOWER},
    {.name = "ci_ub1i", .of = TREATMENT, .measure = EVD_MEASURE_CI_UPPER},
    {.name = "se2i", .of = CONTROL, .measure = EVD_MEASURE_SE},
    {.name = "ci_lb2i", .of = CONTROL, .measure = EVD_MEASURE_CI_LOWER},
    {.name = "ci_ub2i", .of = CONTROL, .measure = EVD_MEASURE_CI_UPPER},
    {.name = "median1i", .of = TREATMENT, .measure = EVD_MEASURE_MEDIAN},
    {.name = "q1_1i", .of = TREATMENT, .measure = EVD_MEASURE_Q1},
    {.name = "q3_1i", .of = TREATMENT, .measure = EVD_MEASURE_Q3},
    {.name = "min1i", .of = TREATMENT, .measure = EVD_MEASURE_MINIMUM},
    {.name = "max1i", .of = TREATMENT, .measure = EVD_MEASURE_MAXIMUM},
    {.name = "median2i", .of = CONTROL, .measure = EVD_MEASURE_MEDIAN},
    {.name = "q1_2i", .of = CONTROL, .measure = EVD_MEASURE_Q1},
    {.name = "q3_2i", .of = CONTROL, .measure = EVD_MEASURE_Q3},
    {.name = "min2i", .of = CONTROL, .measure = EVD_MEASURE_MINIMUM},
    {.name = "max2i", .of = CONTROL, .measure = EVD_MEASURE_MAXIMUM},
    {.name = "x1i", .of = TREATMENT, .measure = EVD_MEASURE_EVENT_COUNT},
    {.name = "t1i", .of = TREATMENT, .measure = EVD_MEASURE_PERSON_TIME},
    {.name = "x2i", .of = CONTROL, .measure = EVD_MEASURE_EVENT_COUNT},
    {.name = "t2i", .of = CONTROL, .measure = EVD_MEASURE_PERSON_TIME},
    {.name = "xi", .of = STUDY, .measure = EVD_MEASURE_CASES},
    {.name = "ri", .of = STUDY, .measure = EVD_MEASURE_CORRELATION},
    {.name = "ni", .of = STUDY, .measure = EVD_MEASURE_PARTICIPANTS},
    {.name = "ti", .of = STUDY, .measure = EVD_MEASURE_PERSON_TIME},
    {.name = "tp", .of = STUDY, .measure = EVD_MEASURE_TRUE_POSITIVES},
    {.name = "fp", .of = STUDY, .measure = EVD_MEASURE_FALSE_POSITIVES},
    {.name = "fn", .of = STUDY, .measure = EVD_MEASURE_FALSE_NEGATIVES},
    {.name = "tn", .of = STUDY, .measure = EVD_MEASURE_TRUE_NEGATIVES},
    {.name = "measure", .of = STUDY, .measure = EVD_MEASURE_ESTIMATE_TYPE},
    {.name = "estimate", .of = STUDY, .measure = EVD_MEASURE_ESTIMATE},
    {.name = "ci_lb", .of = STUDY, .measure = EVD_MEASURE_CI_LOWER},
    {.name = "ci_ub", .of = STUDY, .measure = EVD_MEASURE_CI_UPPER},
    {.name = "se", .of = STUDY, .measure = EVD_MEASURE_SE},
};

/* A form with only the first measures keeps the narrower table that earlier exports had. */
static bool has_more_columns(const struct evd_results_page *page) {
    return page->form->dataset.measures >= EVD_MEASURE_BIT(EVD_MEASURE_BIAS_OVERALL + 1);
}

static bool has_covariates(const struct evd_results_page *page) {
    return evd_measure_is_in(EVD_MEASURE_ADJUSTED_FOR, page->form->dataset.measures);
}

static void effects_header(struct evd_results_page *page) {
    evd_sheet_header(&page->writer,
                     "study,outcome,time,subgroup,treatment,control,type,ai,n1i,ci,n2i,m1i,sd1i,m2i,sd2i,"
                     "sd_from_se,shared_control,control_comparisons,study_id");
    if (has_more_columns(page)) {
        for (size_t i = 0; i < EVD_COUNT_OF(reported_columns); i++)
            evd_sheet_header(&page->writer, reported_columns[i].name);
        evd_sheet_header(&page->writer, "bi,di,yi,sei,vi,yi_method,sei_method,sd1i_method,sd2i_method");
    }
    if (page->form->has_figures) evd_sheet_header(&page->writer, "from_figure1,from_figure2");
    if (has_covariates(page)) evd_sheet_header(&page->writer, "adjusted_for");
    if (page->form->effects.has_descriptions) evd_sheet_header(&page->writer, "description");
    if (page->form->has_disputed_effects) evd_sheet_header(&page->writer, "disputed");
    if (page->form->retracted.count > 0) evd_sheet_header(&page->writer, "retracted");
    if (page->form->critical_effects.arena != NULL) evd_sheet_header(&page->writer, "critical_risk");
}

/* An empty result where the row has none of that owner. */
static const struct evd_result *result_of(const struct evd_effect *effect, enum owner owner) {
    static const struct evd_reported nothing;
    static const struct evd_result empty = {.reported = &nothing};
    if (effect->control == NULL) return owner == STUDY || owner == ANY ? effect->treatment : &empty;
    if (owner == STUDY) return &empty;
    return owner == CONTROL ? effect->control : effect->treatment;
}

static void write_reported(struct evd_sheet_writer *writer, const struct evd_result *result, enum evd_measure measure) {
    bool is_number = evd_measure_allows(measure, EVD_QUESTION_INTEGER);
    (is_number ? evd_sheet_number : evd_sheet_text)(writer, evd_result_reported(result, measure));
}

/* One line of a diagnostic table: those who test positive, and all. */
static void write_tested(struct evd_results_page *page, const struct evd_result *result, enum evd_measure positive,
                         enum evd_measure negative) {
    double all = strtod(evd_text_copy(page->arena, evd_result_reported(result, positive)).bytes, NULL) +
                 strtod(evd_text_copy(page->arena, evd_result_reported(result, negative)).bytes, NULL);
    write_reported(&page->writer, result, positive);
    evd_sheet_number(&page->writer, evd_text_print(page->arena, "%.0f", all));
}

/* ai to sd_from_se. */
static void write_arms(struct evd_results_page *page, const struct evd_effect *effect) {
    static const char *const converted[2][2] = {{"neither", "control"}, {"treatment", "both"}};
    const struct evd_result *arms[] = {result_of(effect, TREATMENT), result_of(effect, CONTROL)};
    struct evd_sheet_writer *writer = &page->writer;
    if (effect->treatment->type == EVD_RESULT_DIAGNOSTIC) {
        write_tested(page, effect->treatment, EVD_MEASURE_TRUE_POSITIVES, EVD_MEASURE_FALSE_NEGATIVES);
        write_tested(page, effect->treatment, EVD_MEASURE_FALSE_POSITIVES, EVD_MEASURE_TRUE_NEGATIVES);
    } else {
        for (size_t i = 0; i < 2; i++) {
            write_reported(writer, arms[i], EVD_MEASURE_EVENTS);
            write_reported(writer, arms[i], EVD_MEASURE_PARTICIPANTS);
        }
    }
    for (size_t i = 0; i < 2; i++) {
        write_reported(writer, arms[i], EVD_MEASURE_MEAN);
        evd_sheet_number(writer, arms[i]->spread);
    }
    const char *which = converted[arms[0]->method == EVD_SPREAD_FROM_SE][arms[1]->method == EVD_SPREAD_FROM_SE];
    evd_sheet_text(writer, evd_text_from(arms[0]->type == EVD_RESULT_CONTINUOUS ? which : ""));
}

static void write_more_columns(struct evd_sheet_writer *writer, const struct evd_effect *effect) {
    static const char *const methods[] = {[EVD_SPREAD_NONE] = "",
                                          [EVD_SPREAD_REPORTED] = "reported",
                                          [EVD_SPREAD_FROM_SE] = "from_se",
                                          [EVD_SPREAD_FROM_T_INTERVAL] = "from_ci_t",
                                          [EVD_SPREAD_FROM_NORMAL_INTERVAL] = "from_ci_normal"};
    const struct evd_result *alone = result_of(effect, STUDY);
    for (size_t i = 0; i < EVD_COUNT_OF(reported_columns); i++)
        write_reported(writer, result_of(effect, reported_columns[i].of), reported_columns[i].measure);
    write_reported(writer, alone, EVD_MEASURE_FALSE_NEGATIVES);
    write_reported(writer, alone, EVD_MEASURE_TRUE_NEGATIVES);
    evd_sheet_number(writer, alone->effect);
    evd_sheet_number(writer, alone->spread);
    evd_sheet_number(writer, alone->variance);
    const char *scale = evd_result_is_ratio(alone) ? "log" : alone->is_percent ? "from_percent" : "reported";
    evd_sheet_text(writer, evd_text_from(alone->type == EVD_RESULT_ESTIMATE ? scale : ""));
    evd_sheet_text(writer, evd_text_from(methods[alone->method]));
    evd_sheet_text(writer, evd_text_from(methods[result_of(effect, TREATMENT)->method]));
    evd_sheet_text(writer, evd_text_from(methods[result_of(effect, CONTROL)->method]));
}

/* `result` may be NULL. */
static void write_from_figures(struct evd_results_page *page, const struct evd_result *result) {
    uint64_t measures = result == NULL ? 0 : evd_result_from_figures(result);
    struct evd_buffer names;
    evd_buffer_init(&names, page->arena, 32);
    for (enum evd_measure measure = EVD_NONE_OF_measure + 1; measure < EVD_END_OF_measure; measure++)
        if (evd_measure_is_in(measure, measures))
            evd_buffer_print(&names, "%s%s", names.size_bytes > 0 ? "; " : "", evd_names_measure.names[measure]);
    evd_sheet_text(&page->writer, evd_buffer_text(&names));
}

static void write_marks(struct evd_results_page *page, const struct evd_result_study *study,
                        const struct evd_effect *effect) {
    const struct evd_result_form *form = page->form;
    const evd_uuid id = study->labelled->id;
    if (form->has_disputed_effects)
        evd_results_write_flag(page, evd_marks_cover(&study->marks, &effect->treatment->subject));
    if (form->retracted.count > 0) evd_results_write_flag(page, evd_uuids_contain(form->retracted, id));
    if (form->critical_effects.arena == NULL) return;
    const evd_uuid key = evd_critical_effect_key(id, (size_t)(effect - study->effects.effects));
    evd_results_write_flag(page, evd_uuid_map_get(&form->critical_effects, key) != NULL);
}

static void write_effect(struct evd_results_page *page, const struct evd_result_study *study,
                         const struct evd_effect *effect) {
    const struct evd_result *treatment = effect->treatment, *control = effect->control;
    const struct evd_result_subject subject =
        evd_spellings_apply(&page->results->spellings, treatment->subject, page->results->arena, page->arena);
    size_t comparisons = (control == NULL ? treatment : control)->comparisons;
    struct evd_sheet_writer *writer = &page->writer;
    evd_sheet_text(writer, study->labelled->label);
    write_subject(writer, &subject);
    evd_sheet_text(writer,
                   control == NULL ? evd_result_reported(treatment, EVD_MEASURE_COMPARATOR) : control->subject.arm);
    evd_sheet_text(writer, evd_text_from(evd_result_type_name(treatment->type)));
    write_arms(page, effect);
    evd_results_write_flag(page, comparisons > 1);
    evd_sheet_integer(writer, (int64_t)comparisons);
    evd_sheet_id(writer, study->labelled->id);
    if (has_more_columns(page)) write_more_columns(writer, effect);
    if (page->form->has_figures) {
        write_from_figures(page, treatment);
        write_from_figures(page, control);
    }
    if (has_covariates(page)) write_reported(writer, treatment, EVD_MEASURE_ADJUSTED_FOR);
    if (page->form->effects.has_descriptions) evd_sheet_text(writer, treatment->description);
    write_marks(page, study, effect);
    evd_sheet_end_row(writer);
}

static void effects_rows(struct evd_results_page *page, const struct evd_result_study *study) {
    for (size_t i = 0; i < study->effects.effect_count; i++)
        if (evd_results_next_row(page)) write_effect(page, study, &study->effects.effects[i]);
}

EVD_RESULT_SOURCE(effects, .needs_effects = true, .header = effects_header, .study = effects_rows);

static void left_out_header(struct evd_results_page *page) {
    evd_sheet_header(&page->writer, "study,outcome,time,subgroup,arm,reason,explanation,study_id");
}

static void write_omission(struct evd_results_page *page, const struct evd_labelled_study *study,
                           struct evd_omission omission) {
    if (!evd_results_next_row(page)) return;
    evd_sheet_text(&page->writer, study->label);
    write_subject(&page->writer, &omission.subject);
    evd_sheet_text(&page->writer, evd_text_from(evd_omission_code(omission.reason)));
    evd_sheet_text(&page->writer,
                   evd_text_from(evd_omission_sentence(omission.reason, page->results->scope, page->arena)));
    evd_sheet_id(&page->writer, study->id);
    evd_sheet_end_row(&page->writer);
}

static void left_out_rows(struct evd_results_page *page, const struct evd_result_study *study) {
    struct evd_omission *omissions = NULL;
    for (size_t i = 0, count = evd_result_study_omissions(study, page->arena, &omissions); i < count; i++)
        write_omission(page, study->labelled, omissions[i]);
}

EVD_RESULT_SOURCE(left_out, .names_others = true, .needs_scope = true, .header = left_out_header,
                  .study = left_out_rows);
