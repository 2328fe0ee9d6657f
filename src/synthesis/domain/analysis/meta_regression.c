/* Meta-regression. Its columns are centred and scaled, so that a moderator such as the year costs no digits. */
#include "evidenced/base/arena.h"
#include "synthesis/domain/analysis/meta_fit.h"
#include "synthesis/domain/correlated/robust.h"
#include "synthesis/domain/glmm/fit.h"
#include "synthesis/domain/results/quantile.h"

#include <assert.h>
#include <math.h>

static const double LARGEST = 1e30, CONSTANT_SPREAD = 1e-12;

struct column {
    size_t moderator;
    struct evd_text choice, reference;
    double mean, spread; /* the design holds (value - mean) / spread */
};

struct regression {
    const struct evd_meta_table *table;
    struct evd_arena *arena;
    struct evd_meta_regression result;
    size_t *rows; /* of the table, by row of the data */
    struct evd_mixed_data data;
    struct column columns[EVD_META_MAX_COEFFICIENTS];
    struct evd_mixed_fit fit;
    const struct evd_robust *robust; /* NULL unless the rows are correlated */
    double inflation, critical;      /* Hartung-Knapp's factor for variances, or 1; and the critical t or z */
};

static bool has_all_values(const struct evd_meta_row *row, const struct evd_meta_settings *settings) {
    if (row->moderators == NULL) return false;
    for (size_t i = 0; i < settings->moderator_count; i++)
        if (!row->moderators[i].is_present ||
            (settings->moderators[i].is_numeric && !(fabs(row->moderators[i].number) < LARGEST)))
            return false;
    return true;
}

static void select_rows(struct regression *regression) {
    const struct evd_meta_table *table = regression->table;
    struct evd_meta_regression *result = &regression->result;
    struct evd_meta_effect *effects = EVD_NEW_ARRAY(regression->arena, struct evd_meta_effect, table->count);
    size_t *studies = EVD_NEW_ARRAY(regression->arena, size_t, table->count);
    size_t *samples = EVD_NEW_ARRAY(regression->arena, size_t, table->count);
    size_t *lacking = EVD_NEW_ARRAY(regression->arena, size_t, table->count), count = 0;
    regression->rows = EVD_NEW_ARRAY(regression->arena, size_t, table->count);
    for (size_t at = 0; at < table->count; at++) {
        size_t i = table->by_study[at];
        if (table->results[i].effect.estimability != EVD_META_ESTIMABLE) continue;
        if (!has_all_values(&table->rows[i], table->settings)) {
            lacking[result->lacking_count++] = i;
            continue;
        }
        result->study_count += count == 0 || studies[count - 1] != table->studies[i];
        effects[count] = table->results[i].effect;
        studies[count] = table->studies[i];
        samples[count] = table->rows[i].sample;
        regression->rows[count++] = i;
    }
    result->row_count = count;
    result->lacking_rows = lacking;
    regression->data =
        (struct evd_mixed_data){.effects = effects,
                                .studies = studies,
                                .row_count = count,
                                .column_count = 1,
                                .samples = evd_meta_model_of(table->settings)->is_correlated ? samples : NULL,
                                .correlation = table->settings->correlation,
                                .memo = table->settings->memo};
}

/* The design. */

static const struct evd_meta_value *value_of(const struct regression *regression, size_t row, size_t moderator) {
    return &regression->table->rows[regression->rows[row]].moderators[moderator];
}

static bool is_in_use(const struct regression *regression, size_t moderator, struct evd_text choice) {
    for (size_t row = 0; row < regression->data.row_count; row++)
        if (evd_text_equal(value_of(regression, row, moderator)->choice, choice)) return true;
    return false;
}

/* The choices in use, in order. It stops at one more than a design can hold. */
static size_t list_choices(const struct regression *regression, size_t index,
                           struct evd_text choices[EVD_META_MAX_COEFFICIENTS + 1]) {
    const struct evd_meta_moderator *moderator = &regression->table->settings->moderators[index];
    size_t listed = moderator->choice_count, count = 0;
    for (size_t i = 0; i < listed + regression->data.row_count && count <= EVD_META_MAX_COEFFICIENTS; i++) {
        struct evd_text choice = i < listed ? moderator->choices[i] : value_of(regression, i - listed, index)->choice;
        size_t at = 0;
        while (at < count && !evd_text_equal(choices[at], choice))
            at++;
        if (at == count && is_in_use(regression, index, choice)) choices[count++] = choice;
    }
    return count;
}

static enum evd_meta_regression_status add_columns(struct regression *regression, size_t moderator) {
    struct evd_text choices[EVD_META_MAX_COEFFICIENTS + 1] = {{0}};
    bool is_numeric = regression->table->settings->moderators[moderator].is_numeric;
    size_t added = is_numeric ? 1 : list_choices(regression, moderator, choices) - 1;
    regression->result.refused_moderator = moderator;
    if (added == 0) return EVD_META_REGRESSION_CONSTANT;
    if (regression->data.column_count + added > EVD_META_MAX_COEFFICIENTS)
        return EVD_META_REGRESSION_TOO_MANY_COEFFICIENTS;
    for (size_t i = 1; i <= added; i++)
        regression->columns[regression->data.column_count++] =
            (struct column){.moderator = moderator, .choice = choices[i], .reference = choices[0]};
    return EVD_META_REGRESSION_FITTED;
}

static double cell_of(const struct regression *regression, size_t row, const struct column *column) {
    const struct evd_meta_value *value = value_of(regression, row, column->moderator);
    if (regression->table->settings->moderators[column->moderator].is_numeric) return value->number;
    return evd_text_equal(value->choice, column->choice);
}

/* False if the column is constant. */
static bool fill_column(struct regression *regression, size_t at, double *design) {
    struct column *column = &regression->columns[at];
    size_t rows = regression->data.row_count;
    for (size_t row = 0; row < rows; row++)
        column->mean += cell_of(regression, row, column) / (double)rows;
    for (size_t row = 0; row < rows; row++)
        column->spread = fmax(column->spread, fabs(cell_of(regression, row, column) - column->mean));
    if (column->spread <= CONSTANT_SPREAD * fabs(column->mean) + 1 / LARGEST) return false;
    for (size_t row = 0; row < rows; row++)
        design[row * regression->data.column_count + at] =
            (cell_of(regression, row, column) - column->mean) / column->spread;
    return true;
}

static enum evd_meta_regression_status refuse(struct regression *regression, size_t column,
                                              enum evd_meta_regression_status status) {
    regression->result.refused_moderator = regression->columns[column].moderator;
    return status;
}

static enum evd_meta_regression_status build_design(struct regression *regression) {
    struct evd_mixed_data *data = &regression->data;
    if (data->row_count <= 2) return EVD_META_REGRESSION_TOO_FEW_ROWS;
    for (size_t i = 0; i < regression->table->settings->moderator_count; i++) {
        enum evd_meta_regression_status status = add_columns(regression, i);
        if (status != EVD_META_REGRESSION_FITTED) return status;
    }
    regression->result.refused_moderator = 0;
    if (data->row_count <= data->column_count) return EVD_META_REGRESSION_TOO_FEW_ROWS;
    double *design = EVD_NEW_ARRAY(regression->arena, double, data->row_count * data->column_count);
    for (size_t row = 0; row < data->row_count; row++)
        design[row * data->column_count] = 1;
    for (size_t i = 1; i < data->column_count; i++)
        if (!fill_column(regression, i, design)) return refuse(regression, i, EVD_META_REGRESSION_CONSTANT);
    data->design = design;
    if (data->samples != NULL)
        data->weighted = EVD_NEW_ARRAY(regression->arena, double, data->row_count *(data->column_count + 1));
    size_t dependent = evd_mixed_dependent_column(data);
    if (dependent < data->column_count) return refuse(regression, dependent, EVD_META_REGRESSION_COLLINEAR);
    return EVD_META_REGRESSION_FITTED;
}

/* The fit. */

static bool fit_glmm(struct regression *regression) {
    struct evd_meta_regression *result = &regression->result;
    const struct evd_glmm_data data = {.rows = regression->table->rows,
                                       .selected = regression->rows,
                                       .design = regression->data.design,
                                       .row_count = regression->data.row_count,
                                       .column_count = regression->data.column_count};
    const size_t df = data.row_count - data.column_count;
    struct evd_glmm_estimates estimates;
    if (!evd_glmm_fit(&data, NULL, &regression->fit, &estimates)) return false;
    result->residual = evd_meta_q_test_of(estimates.deviance, df);
    result->has_tau2 = true;
    result->tau2 = estimates.tau2;
    result->is_hartung_knapp = regression->table->settings->is_hartung_knapp;
    regression->inflation = 1;
    regression->critical = result->is_hartung_knapp ? evd_t_critical_value(0.95, (int64_t)df) : EVD_META_Z_95;
    return true;
}

static bool fit_model(struct regression *regression) {
    const struct evd_meta_settings *settings = regression->table->settings;
    const struct evd_meta_model_info *model = evd_meta_model_of(settings);
    if (model->fits_counts) return fit_glmm(regression);
    const struct evd_mixed_data *data = &regression->data;
    struct evd_meta_regression *result = &regression->result;
    struct evd_mixed_fit *fit = &regression->fit;
    struct evd_mixed_variances variances = {0};
    size_t df = data->row_count - data->column_count;
    if (!evd_mixed_solve(data, variances, fit)) return false;
    double q = fit->q;
    bool has_levels = model->is_nested && evd_mixed_has_levels(data);
    if (model->is_reml) {
        if (!evd_mixed_reml(data, has_levels, &variances)) return false;
    } else if (model->is_random) {
        if (!(fit->traces.within > 0)) return false;
        variances.within = fmax(0, (q - (double)df) / fit->traces.within);
    }
    if (!evd_mixed_solve(data, variances, fit)) return false;
    result->residual = evd_meta_q_test_of(q, df);
    result->has_tau2 = model->is_random;
    result->has_levels = has_levels;
    result->tau2 = variances.within + variances.between;
    result->tau2_within_studies = has_levels ? variances.within : 0;
    result->tau2_between_studies = variances.between;
    result->is_hartung_knapp =
        settings->is_hartung_knapp && (model->has_plain_t || (q > EVD_META_NEGLIGIBLE_Q && fit->q > 0));
    regression->inflation = result->is_hartung_knapp && !model->has_plain_t ? fit->q / (double)df : 1;
    regression->critical = result->is_hartung_knapp ? evd_t_critical_value(0.95, (int64_t)df) : EVD_META_Z_95;
    result->is_narrower_than_wald = regression->critical * sqrt(regression->inflation) < EVD_META_Z_95;
    if (!model->is_correlated) return true;
    regression->robust = evd_robust_of(data, variances, fit, regression->arena);
    return regression->robust != NULL;
}

/* A weighted sum of the design's coefficients. */
static struct evd_meta_coefficient contrast(const struct regression *regression, const double *weights) {
    struct evd_meta_coefficient sum = {
        .se = sqrt(regression->inflation * evd_mixed_variance_at(&regression->fit, weights))};
    for (size_t i = 0; i < regression->data.column_count; i++)
        sum.estimate += weights[i] * regression->fit.coefficients[i];
    if (regression->robust != NULL) {
        const struct evd_robust_error error = evd_robust_error_of(regression->robust, weights);
        sum.se = error.se;
        sum.robust_df = error.df;
    }
    const double critical =
        sum.robust_df > 0 ? evd_fractional_t_critical_value(0.95, sum.robust_df) : regression->critical;
    sum.interval = evd_meta_around(sum.estimate, critical * sum.se);
    return sum;
}

static void add_coefficients(struct regression *regression) {
    struct evd_meta_regression *result = &regression->result;
    const struct column *columns = regression->columns;
    size_t count = regression->data.column_count;
    struct evd_meta_coefficient *coefficients = EVD_NEW_ARRAY(regression->arena, struct evd_meta_coefficient, count);
    for (size_t i = 0; i < count; i++) {
        double weights[EVD_META_MAX_COEFFICIENTS] = {i == 0};
        for (size_t j = 1; j < count; j++)
            weights[j] = (i == 0 ? -columns[j].mean : (double)(i == j)) / columns[j].spread;
        struct evd_meta_coefficient *each = &coefficients[i];
        *each = contrast(regression, weights);
        each->moderator = columns[i].moderator;
        each->choice = columns[i].choice;
        each->reference = columns[i].reference;
        each->statistic = each->estimate / each->se;
        each->p = result->is_hartung_knapp ? evd_t_p_value(each->statistic, (int64_t)result->residual.df)
                                           : evd_normal_p_value(each->statistic);
        if (each->robust_df > 0)
            each->p = evd_fractional_f_p_value(each->statistic * each->statistic, 1, each->robust_df);
        result->is_inconclusive |= regression->robust != NULL && i > 0 && !evd_robust_df_is_reliable(each->robust_df);
    }
    result->coefficients = coefficients;
    result->coefficient_count = count;
    result->has_few_studies = result->study_count < EVD_META_STUDIES_PER_COEFFICIENT * (count - 1);
}

static struct evd_meta_q_test joint_test(const struct regression *regression) {
    if (regression->robust != NULL) return evd_robust_joint_test(regression->robust);
    size_t df = regression->data.column_count - 1;
    double q = evd_mixed_joint_statistic(&regression->fit), f = q / (double)df / regression->inflation;
    if (!regression->result.is_hartung_knapp) return evd_meta_q_test_of(q, df);
    return (struct evd_meta_q_test){
        .q = f, .df = df, .p = evd_f_p_value(f, (int64_t)df, (int64_t)regression->result.residual.df)};
}

static void add_bubbles(struct regression *regression, size_t at) {
    struct evd_meta_regression *result = &regression->result;
    const struct column *column = &regression->columns[at];
    struct evd_meta_bubble *bubbles = EVD_NEW_ARRAY(regression->arena, struct evd_meta_bubble, result->row_count);
    double lowest = INFINITY, highest = -INFINITY, total = 0;
    for (size_t row = 0; row < result->row_count; row++) {
        const struct evd_meta_effect *effect = &regression->data.effects[row];
        bubbles[row] = (struct evd_meta_bubble){.row = regression->rows[row],
                                                .x = cell_of(regression, row, column),
                                                .effect = effect->estimate,
                                                .weight = 1 / (effect->variance + result->tau2)};
        lowest = fmin(lowest, bubbles[row].x);
        highest = fmax(highest, bubbles[row].x);
        total += bubbles[row].weight;
    }
    for (size_t row = 0; row < result->row_count; row++)
        bubbles[row].weight *= 100 / total;
    for (size_t i = 0; i < EVD_META_BUBBLE_LINE_POINTS; i++) {
        double share = (double)i / (EVD_META_BUBBLE_LINE_POINTS - 1), x = lowest * (1 - share) + highest * share;
        double weights[EVD_META_MAX_COEFFICIENTS] = {1};
        weights[at] = (x - column->mean) / column->spread;
        struct evd_meta_coefficient fitted = contrast(regression, weights);
        result->line[i] = (struct evd_meta_line_point){.x = x, .effect = fitted.estimate, .interval = fitted.interval};
    }
    result->has_bubbles = true;
    result->bubble_moderator = column->moderator;
    result->bubbles = bubbles;
}

static struct evd_meta_regression regress(const struct evd_meta_table *table, bool has_bubbles,
                                          struct evd_arena *arena) {
    const struct evd_meta_settings *settings = table->settings;
    assert(settings->moderator_count >= 1 && settings->moderator_count <= EVD_META_MAX_MODERATORS);
    struct regression regression = {.table = table, .arena = arena};
    struct evd_meta_regression *result = &regression.result;
    select_rows(&regression);
    result->status = build_design(&regression);
    if (result->status == EVD_META_REGRESSION_FITTED && !fit_model(&regression))
        result->status = EVD_META_REGRESSION_NOT_CONVERGED;
    if (result->status != EVD_META_REGRESSION_FITTED) return *result;
    add_coefficients(&regression);
    result->joint = joint_test(&regression);
    result->is_inconclusive |= regression.robust != NULL && !evd_robust_df_is_reliable(result->joint.robust_df);
    for (size_t i = 1; has_bubbles && i < regression.data.column_count && !result->has_bubbles; i++)
        if (settings->moderators[regression.columns[i].moderator].is_numeric) add_bubbles(&regression, i);
    return *result;
}

struct evd_meta_regression evd_meta_regress(const struct evd_meta_table *table, struct evd_arena *arena) {
    return regress(table, true, arena);
}

struct evd_meta_regression evd_meta_regress_on(const struct evd_meta_table *table, bool is_numeric,
                                               const struct evd_meta_value *values, struct evd_arena *arena) {
    const struct evd_meta_moderator moderator = {.is_numeric = is_numeric};
    struct evd_meta_settings settings = evd_meta_settings_for_total(table->settings);
    struct evd_meta_row *rows = evd_arena_copy(arena, table->rows, table->count * sizeof *rows);
    struct evd_meta_table other = *table;
    for (size_t i = 0; i < table->count; i++)
        rows[i].moderators = &values[i];
    settings.moderators = &moderator;
    settings.moderator_count = 1;
    other.rows = rows;
    other.settings = &settings;
    // NOLINTNEXTLINE(clang-analyzer-core.StackAddressEscape): the result has no pointer to the table
    return regress(&other, false, arena);
}
