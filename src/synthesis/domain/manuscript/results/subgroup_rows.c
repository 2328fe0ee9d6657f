#include "evidenced/synthesis/domain/manuscript/results/subgroup_rows.h"

#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/synthesis/domain/manuscript/meta_size.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "evidenced/synthesis/domain/wording/names.h"

#include <assert.h>

struct cells {
    const struct evd_meta_report *report;
    struct evd_meta_format format;
    struct evd_arena *arena;
};

static struct evd_text interval_of(const struct evd_meta_format *format, const char *label,
                                   struct evd_meta_shown shown) {
    return evd_text_print(format->arena, "%s%s (%s to %s)", label, evd_meta_value_text(format, shown.estimate),
                          evd_meta_value_text(format, shown.lower), evd_meta_value_text(format, shown.upper));
}

static const char *range_of(const struct evd_listed_subgroup *listed, struct evd_arena *arena) {
    const char *from = evd_meta_name(listed->from, "", arena), *to = evd_meta_name(listed->to, "", arena);
    if (from[0] == '\0' || to[0] == '\0')
        return EVD_META_PRINT(arena, "%s %s%s", from[0] == '\0' ? "≤" : "≥", from, to);
    return evd_text_equal(listed->from, listed->to) ? from : EVD_META_PRINT(arena, "%s to %s", from, to);
}

/* "Early (≤ 1984)" */
static struct evd_text name_of(const struct evd_meta_subgroup *subgroup,
                               const struct evd_analysis_definition *definition, struct evd_arena *arena) {
    const char *name = evd_meta_name(evd_name_without_stop(subgroup->name), "Not stated", arena);
    for (size_t i = 0; i < definition->subgroups.count; i++) {
        const struct evd_listed_subgroup *listed = &definition->subgroups.items[i];
        if (!evd_listed_subgroup_has_range(listed) || !evd_text_equal(evd_text_trim(listed->name), subgroup->name))
            continue;
        return evd_name_with_range(name, range_of(listed, arena), arena);
    }
    return evd_text_from(name);
}

static void add_check(struct evd_subgroup_row *row, struct evd_text line, const char *caution) {
    assert(row->check_count < EVD_MOST_SUBGROUP_CHECKS);
    row->checks[row->check_count++] = (struct evd_subgroup_check){.line = line, .caution = caution};
}

static void add_model_checks(const struct cells *cells, size_t index, struct evd_subgroup_row *row) {
    const struct evd_meta_result *result = cells->report->result;
    const struct evd_meta_fit *fit = &result->subgroups[index].fit;
    const struct evd_meta_fragility *fragility = &fit->fragility;
    if (fragility->models_disagree)
        add_check(row,
                  interval_of(&cells->format, fit->has_tau2 ? "Common effect: " : "Random effects: ", fragility->other),
                  "Whether this result is statistically significant depends on the model.");
    if (evd_meta_fit_looks_narrower_than_wald(fit, &cells->format))
        add_check(row, interval_of(&cells->format, "Wald: ", fragility->wald),
                  "The Hartung-Knapp interval may be too narrow, so the Wald interval is also given.");
    if (evd_meta_fit_is_poorly_determined(result, fit))
        add_check(row,
                  evd_text_print(cells->arena, "Crude: %s",
                                 evd_meta_value_text(&cells->format, evd_meta_crude_estimate(result, fit))),
                  "The studies differ so much that the estimate is poorly determined. The crude value is from the "
                  "summed counts.");
    const struct evd_meta_fit *glmm = evd_meta_glmm_fit(result, index);
    if (result->by_glmm != NULL)
        add_check(row, glmm == NULL ? EVD_TEXT("") : interval_of(&cells->format, "GLMM: ", glmm->shown),
                  glmm == NULL ? "A Freeman-Tukey estimate can mislead if the studies differ in size."
                               : "GLMM: the estimate from a binomial-normal model.");
    if (fit->is_inconclusive)
        add_check(row, EVD_TEXT(""),
                  "The studies are too few for a reliable interval, so nothing can be concluded from it.");
}

/* Without a total, the subtotals are the result, so they are tested as a total would be. */
static void add_sensitivity_checks(const struct cells *cells, size_t index, struct evd_subgroup_row *row) {
    const struct evd_meta_result *result = cells->report->result;
    const struct evd_meta_fit *unconverted = result->subgroups[index].unconverted;
    if (unconverted != NULL && result->unconverted == NULL)
        add_check(row, interval_of(&cells->format, "Unconverted: ", unconverted->shown),
                  "This estimate omits the converted results.");
    const struct evd_meta_range range = evd_meta_range_without_each(result, index);
    if (!result->is_within_subgroups || range.least > range.most) return;
    add_check(row,
              evd_text_print(cells->arena, "Leave-one-out: %s to %s", evd_meta_value_text(&cells->format, range.least),
                             evd_meta_value_text(&cells->format, range.most)),
              range.change_count > 0 ? "Statistical significance changed in at least one leave-one-out analysis."
                                     : NULL);
}

static bool is_eventless(const struct evd_meta_result *result, size_t index) {
    for (size_t i = 0; i < result->row_count; i++)
        if (result->row_results[i].subgroup == index &&
            result->row_results[i].effect.estimability != EVD_META_NO_EVENTS)
            return false;
    return result->subgroups[index].fit.left_out.row_count > 0;
}

/* The studies behind the estimate, which its size counts too, and the others apart. */
static struct evd_text studies_of(const struct cells *cells, const struct evd_meta_fit *fit) {
    const char *studies = fit->row_count == fit->study_count
                              ? evd_count_digits(fit->study_count, cells->arena)
                              : EVD_META_PRINT(cells->arena, "%zu (%zu %s)", fit->study_count, fit->row_count,
                                               evd_meta_row_noun(cells->report->result, fit->row_count));
    if (fit->left_out.row_count == 0) return evd_text_from(studies);
    return evd_text_print(cells->arena, "%s, plus %s without an estimate", studies,
                          evd_count_text((int64_t)fit->left_out.row_count, "result", "results", cells->arena));
}

static struct evd_subgroup_row row_of(const struct cells *cells, size_t index) {
    const struct evd_meta_result *result = cells->report->result;
    const struct evd_meta_fit *fit = &result->subgroups[index].fit;
    if (fit->row_count == 0)
        return (struct evd_subgroup_row){
            .studies = evd_text_from(evd_count_digits(fit->left_out.study_count, cells->arena)),
            .size = EVD_TEXT(""),
            .estimate = evd_text_from(is_eventless(result, index) ? "No events" : "No estimate")};
    struct evd_subgroup_row row = {.studies = studies_of(cells, fit),
                                   .size = evd_text_from(evd_meta_fit_size_digits(cells->report, fit, cells->arena)),
                                   .estimate = fit->status == EVD_META_FITTED
                                                   ? interval_of(&cells->format, "", fit->shown)
                                                   : EVD_TEXT("Not pooled")};
    if (!evd_meta_fit_pools(fit)) return row;
    if (fit->heterogeneity.df > 0)
        row.i2 = evd_text_print(cells->arena, "%s%%", evd_meta_fixed(fit->i2, 0, cells->arena));
    add_model_checks(cells, index, &row);
    add_sensitivity_checks(cells, index, &row);
    return row;
}

/* The test cannot tell a subgroup of one study from that study's other features. */
static size_t count_lone_studies(const struct evd_meta_result *result) {
    size_t count = 0;
    for (const struct evd_meta_subgroup *each = result->subgroups; each < result->subgroups + result->subgroup_count;
         each++)
        count += !each->is_unstated && each->fit.status == EVD_META_FITTED && each->fit.study_count == 1;
    return count;
}

static void add_test(const struct evd_meta_report *report, struct evd_subgroup_results *subgroups,
                     struct evd_arena *arena) {
    const struct evd_meta_result *result = report->result;
    const struct evd_meta_q_test test = result->subgroup_test;
    if (test.df == 0) return;
    const size_t lone = count_lone_studies(result);
    if (test.robust_df > 0 && !evd_robust_df_is_reliable(test.robust_df))
        subgroups->caution = "This test has fewer than 4 degrees of freedom, so nothing can be concluded from it.";
    else if (lone == 1)
        subgroups->caution = "This test may mislead, because one subgroup's estimate is from a single study.";
    else if (lone > 1)
        subgroups->caution = "This test may mislead, because several subgroups' estimates are from single studies.";
    subgroups->p = evd_text_from(evd_meta_p(test.p, arena));
}

static struct evd_text heading_of(const struct evd_meta_report *report, struct evd_arena *arena) {
    if (report->result->subgroup_count == 0 || evd_meta_grouping(report, arena)[0] == '\0') return EVD_TEXT("");
    return evd_text_print(arena, "Subgroups: %s",
                          evd_meta_name(evd_label_in_paper(report->subgroup_by, arena), "", arena));
}

/* "Risk ratio for death", or the axis's title. */
static struct evd_text measure_of(const struct evd_meta_report *report, struct evd_arena *arena) {
    const struct evd_meta_measure_info *info = evd_meta_measure_info(report->result->settings.measure);
    return evd_text_from(info->kind == EVD_META_EVENTS
                             ? evd_review_capitalised(evd_meta_measure_of_event(report, arena), arena)
                             : evd_meta_axis_title(report, arena));
}

static bool is_joined(const struct evd_meta_result *result, struct evd_text name, struct evd_arena *arena) {
    for (size_t i = 0; i < result->subgroup_count; i++)
        if (evd_name_lists(name, result->subgroups[i].name, arena)) return true;
    return false;
}

struct evd_subgroup_results evd_subgroup_results_of(const struct evd_meta_report *report,
                                                    const struct evd_analysis_definition *definition,
                                                    struct evd_arena *arena) {
    const struct evd_meta_result *result = report->result;
    const size_t count = result->subgroup_count;
    if (count == 0 || result->overall.row_count == 0 || (count == 1 && result->overall.status == EVD_META_FITTED))
        return (struct evd_subgroup_results){0};
    const struct cells cells = {.report = report, .format = evd_meta_format_of(result, arena), .arena = arena};
    const size_t *order = evd_meta_subgroup_order(report, arena);
    struct evd_subgroup_results subgroups = {.rows = {EVD_NEW_ARRAY(arena, struct evd_subgroup_row, count), count},
                                             .heading = heading_of(report, arena),
                                             .measure = measure_of(report, arena)};
    bool is_settled = true;
    for (size_t i = 0; i < count; i++) {
        subgroups.rows.items[i] = row_of(&cells, order[i]);
        subgroups.rows.items[i].name = name_of(&result->subgroups[order[i]], definition, arena);
        subgroups.rows.items[i].is_joined = report->has_imported_study && definition->subgroups.count == 0 &&
                                            is_joined(result, result->subgroups[order[i]].name, arena);
        is_settled &= !subgroups.rows.items[i].is_joined;
    }
    if (is_settled) add_test(report, &subgroups, arena);
    return subgroups;
}

struct evd_text evd_analysis_variables(const struct evd_meta_report *report, struct evd_arena *arena) {
    const struct evd_meta_settings *settings = &report->result->settings;
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 64);
    evd_buffer_add_text(&out, heading_of(report, arena));
    if (out.size_bytes == 0 && report->result->subgroup_count > 1)
        evd_buffer_print(&out, "%zu subgroups", report->result->subgroup_count);
    if (out.size_bytes > 0 && settings->moderator_count > 0) evd_buffer_add_byte(&out, '\n');
    for (size_t i = 0; i < settings->moderator_count; i++)
        evd_buffer_print(&out, "%s%s", i == 0 ? "Moderators: " : "; ",
                         evd_meta_name(evd_label_in_paper(settings->moderators[i].name, arena), "Unnamed", arena));
    return evd_buffer_text(&out);
}
