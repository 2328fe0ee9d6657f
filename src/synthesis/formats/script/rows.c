/* The script's data, and its steps from raw numbers to one effect for each row. */
#include "evidenced/base/printable.h"
#include "evidenced/synthesis/domain/conversion/choices.h"
#include "synthesis/formats/script/parts.h"

#include <math.h>

void evd_meta_script_add_string(const struct evd_meta_script *script, struct evd_text text) {
    evd_meta_script_add(script, "\"");
    for (size_t at = 0; at < text.size_bytes;) {
        struct evd_character character = evd_character_at(text, at);
        int32_t code = evd_character_is_printable(character.code) ? character.code : ' ';
        if (code == '"' || code == '\\') evd_meta_script_add(script, "\\");
        if (code <= '~')
            evd_buffer_add_byte(script->out, (uint8_t)code);
        else
            evd_buffer_print(script->out, "\\U{%x}", (unsigned)code);
        at += character.size_bytes;
    }
    evd_meta_script_add(script, "\"");
}

static void add_number(const struct evd_meta_script *script, const char *name, double value) {
    if (isfinite(value))
        evd_buffer_print(script->out, ", %s = %.15g", name, value);
    else
        evd_buffer_print(script->out, ", %s = NA", name);
}

/* The script numbers the rows that are shown, and after them any other rows of the overall total. */
struct numbered_row {
    size_t number;
    const struct evd_meta_row *row;
    const struct evd_meta_row_result *computed;
    const struct evd_meta_data *experiments;
    size_t experiment_count; /* 0 for a row whose numbers metafor would refuse */
};

static bool has_other_rows(const struct evd_meta_result *result) {
    return result->total_row_results != result->row_results;
}

static size_t count_rows(const struct evd_meta_result *result) {
    return result->row_count + (has_other_rows(result) ? result->total_row_count : 0);
}

static struct numbered_row row_at(const struct evd_meta_result *result, size_t at) {
    bool is_shown = at < result->row_count;
    struct numbered_row row = {.number = at + 1,
                               .row = is_shown ? &result->rows[at] : &result->total_rows[at - result->row_count],
                               .computed = is_shown ? &result->row_results[at]
                                                    : &result->total_row_results[at - result->row_count]};
    enum evd_meta_estimability estimability = row.computed->effect.estimability;
    if (estimability != EVD_META_UNUSABLE && estimability != EVD_META_MEAN_NOT_POSITIVE)
        row.experiment_count = evd_meta_row_experiments(row.row, &row.experiments);
    return row;
}

static void survey(struct evd_meta_script *script) {
    const struct evd_meta_result *result = script->result;
    for (size_t at = 0; at < count_rows(result); at++) {
        const struct numbered_row row = row_at(result, at);
        for (size_t i = 0; i < row.experiment_count; i++) {
            script->has_raw |= row.experiments[i].kind != EVD_META_ESTIMATE;
            script->has_reported |= row.experiments[i].kind == EVD_META_ESTIMATE;
            script->has_reversed |= row.experiments[i].is_reversed;
            script->has_experiments |= i > 0;
            script->has_converted |= evd_conversions_are_chosen(row.row->conversions);
        }
    }
    struct evd_meta_input inputs[EVD_META_MAX_INPUTS];
    size_t count = evd_meta_inputs(result->settings.measure, &(struct evd_meta_data){0}, inputs);
    script->inputs = EVD_META_PRINT(script->out->arena, "measure = \"%s\"", script->info->metafor);
    for (size_t i = 0; i < count; i++)
        script->inputs =
            EVD_META_PRINT(script->out->arena, "%s, %s = %s", script->inputs, inputs[i].name, inputs[i].name);
}

/* The number of the first row of its study, or of its sample. */
static size_t first_beside(const struct evd_meta_result *result, const struct evd_meta_row *row, bool is_by_sample) {
    size_t at = 0;
    while (!evd_uuid_equal(row_at(result, at).row->study_id, row->study_id) ||
           (is_by_sample && row_at(result, at).row->sample != row->sample))
        at++;
    return at + 1;
}

/* A choice is written as the number of its coefficient, or 0 for the reference, since names may differ unprintably. */
static double moderator_of(const struct evd_meta_result *result, const struct evd_meta_row *row, size_t moderator) {
    const struct evd_meta_value *value = row->moderators == NULL ? NULL : &row->moderators[moderator];
    if (value == NULL || !value->is_present) return NAN;
    if (result->settings.moderators[moderator].is_logarithm) return exp(value->number); /* the script takes it again */
    if (result->settings.moderators[moderator].is_numeric) return value->number;
    for (size_t i = 1; i < result->regression->coefficient_count; i++) {
        const struct evd_meta_coefficient *coefficient = &result->regression->coefficients[i];
        if (coefficient->moderator == moderator && evd_text_equal(coefficient->choice, value->choice)) return (double)i;
    }
    return 0;
}

static void write_experiment(const struct evd_meta_script *script, const struct numbered_row *row,
                             const struct evd_meta_data *data) {
    const struct evd_meta_result *result = script->result;
    struct evd_arena *arena = script->out->arena;
    struct evd_meta_input inputs[EVD_META_MAX_INPUTS];
    size_t count = script->has_raw ? evd_meta_inputs(result->settings.measure, data, inputs) : 0;
    bool has_regression = result->regression != NULL && result->regression->status == EVD_META_REGRESSION_FITTED;
    evd_buffer_print(script->out, "\n  data.frame(row = %zu, study = ", row->number);
    evd_meta_script_add_string(script, evd_text_from(evd_meta_name(row->row->label, "", arena)));
    const struct evd_meta_model_info *model = evd_meta_model_of(&result->settings);
    if (model->is_nested || evd_meta_fit_prediction_count(&result->overall) < result->overall.row_count)
        add_number(script, "paper", (double)first_beside(result, row->row, false));
    if (model->is_correlated) add_number(script, "sample", (double)first_beside(result, row->row, true));
    if (result->subgroup_count > 0)
        add_number(script, "subgroup", row->number <= result->row_count ? (double)row->computed->subgroup + 1 : NAN);
    for (size_t i = 0; i < count; i++)
        add_number(script, inputs[i].name, inputs[i].value);
    if (script->has_reported) {
        add_number(script, "reported", data->kind == EVD_META_ESTIMATE ? data->estimate : NAN);
        add_number(script, "se", data->kind == EVD_META_ESTIMATE ? data->se : NAN);
    }
    if (script->has_converted) add_number(script, "converted", evd_conversions_are_chosen(row->row->conversions));
    if (script->has_reversed) add_number(script, "sign", data->is_reversed ? -1 : 1);
    for (size_t i = 0; has_regression && i < result->settings.moderator_count; i++)
        add_number(script, EVD_META_PRINT(arena, "moderator%zu", i + 1), moderator_of(result, row->row, i));
    evd_meta_script_add(script, ")");
}

static void write_data(const struct evd_meta_script *script) {
    if (script->has_converted)
        evd_meta_script_add(script, "# A row with converted = 1 has the numbers that its conversion gave.\n");
    const char *separator = "# Arms are already combined, and cluster trials adjusted.\nraw <- rbind(";
    for (size_t at = 0; at < count_rows(script->result); at++) {
        const struct numbered_row row = row_at(script->result, at);
        for (size_t i = 0; i < row.experiment_count; i++) {
            evd_meta_script_add(script, separator);
            write_experiment(script, &row, &row.experiments[i]);
            separator = ",";
        }
    }
    evd_meta_script_add(script, "\n)\n\n");
}

static void write_raw_effects(const struct evd_meta_script *script) {
    enum evd_meta_measure measure = script->result->settings.measure;
    if (measure == EVD_META_SMD && script->result->settings.conventions == EVD_META_REVMAN_5) {
        evd_meta_script_add(script, "# Hedges' g and its variance, as RevMan 5 approximates them.\n"
                                    "rows <- transform(raw, n = n1i + n2i)\n"
                                    "rows$yi <- with(rows, (1 - 3 / (4 * n - 9)) * (m1i - m2i) /\n"
                                    "                      sqrt(((n1i - 1) * sd1i^2 + (n2i - 1) * sd2i^2) / (n - 2)))\n"
                                    "rows$vi <- with(rows, n / (n1i * n2i) + yi^2 / (2 * (n - 3.94)))\n");
        return;
    }
    if (measure == EVD_META_NMD) {
        evd_meta_script_add(script,
                            "# The percentage of the control's distance from the healthy mean, m0i, that is removed.\n"
                            "rows <- transform(raw, yi = 100 * (m2i - m1i) / (m2i - m0i),\n"
                            "                  vi = (100 / (m2i - m0i))^2 * (sd1i^2 / n1i + sd2i^2 / n2i))\n");
        return;
    }
    if (measure == EVD_META_ROM) {
        evd_meta_script_add(script, "rows <- transform(raw, yi = log(m1i / m2i), "
                                    "vi = (sd1i / m1i)^2 / n1i + (sd2i / m2i)^2 / n2i)\n");
        return;
    }
    evd_buffer_print(script->out, "rows <- data.frame(escalc(%s, data = raw%s))\n", script->inputs,
                     measure == EVD_META_PETO_OR || measure == EVD_META_FREEMAN_TUKEY ? ", add = 0" : "");
    if (script->info->is_ratio && evd_meta_kind_has_counts(script->info->kind))
        evd_buffer_print(script->out, "rows$yi[with(raw, which(%s == 0))] <- NA # no events in either arm\n",
                         script->info->kind == EVD_META_EVENTS ? "ai + ci" : "x1i + x2i");
    if (script->info->is_of_odds)
        evd_meta_script_add(script,
                            "rows$yi[with(raw, which(ai == n1i & ci == n2i))] <- NA # everybody had the event\n");
    if (measure == EVD_META_RD)
        evd_meta_script_add(
            script, "rows$yi <- with(raw, ai / n1i - ci / n2i) # only the variance takes 0.5 for a zero cell\n");
}

static void write_effects(const struct evd_meta_script *script) {
    if (script->has_raw) write_raw_effects(script);
    if (!script->has_raw)
        evd_meta_script_add(script, "rows <- transform(raw, yi = reported, vi = se^2)\n");
    else if (script->has_reported)
        evd_meta_script_add(
            script,
            "rows <- transform(rows, yi = ifelse(is.na(se), yi, reported), vi = ifelse(is.na(se), vi, se^2))\n");
    if (script->has_reversed)
        evd_meta_script_add(script, "rows$yi <- rows$yi * rows$sign # scales that run the other way\n");
}

static bool has_strata(const struct evd_meta_script *script) {
    return script->has_raw && script->info->strata == EVD_STRATA_MANTEL_HAENSZEL;
}

static void write_correction(const struct evd_meta_script *script) {
    bool is_table = script->info->kind == EVD_META_EVENTS;
    evd_buffer_print(script->out,
                     "\n# The counts of one row. If it has a zero cell, its experiments share one correction of 0.5.\n"
                     "corrected <- function(x) {\n"
                     "  added <- with(x, %s) * 0.5 / nrow(x)\n"
                     "  transform(x, %s)\n"
                     "}\n",
                     is_table ? "sum(ai * (n2i - ci)) == 0 || sum(ci * (n1i - ai)) == 0"
                              : "sum(x1i) == 0 || sum(x2i) == 0",
                     is_table ? "ai = ai + added, n1i = n1i + 2 * added, ci = ci + added, n2i = n2i + 2 * added"
                              : "x1i = x1i + added, x2i = x2i + added");
}

static void write_count_combination(const struct evd_meta_script *script) {
    if (!script->info->has_comparator) {
        evd_buffer_print(script->out, "  with(escalc(\"%s\", xi = sum(x$xi), %s), c(yi, vi))\n", script->info->metafor,
                         script->info->kind == EVD_META_EVENTS ? "ni = sum(x$ni)" : "ti = sum(x$ti)");
        return;
    }
    evd_buffer_print(
        script->out, "  m <- rma.mh(%s, data = corrected(x), drop00 = FALSE)\n  c(%s, vcov(m))\n", script->inputs,
        script->info->correction == EVD_CORRECTS_VARIANCE ? "with(x, weighted.mean(yi, n1i * n2i / (n1i + n2i)))"
                                                          : "coef(m)");
}

static void write_combination(const struct evd_meta_script *script) {
    static const char average[] = "with(x[!is.na(x$yi), ], c(weighted.mean(yi, 1 / vi), 1 / sum(1 / vi)))";
    evd_meta_script_add(script, "\n# Independent experiments of one study become one row.\n"
                                "combine <- function(x) {\n"
                                "  if (nrow(x) == 1 || all(is.na(x$yi))) return(c(x$yi[1], x$vi[1]))\n");
    if (script->has_raw && evd_meta_kind_has_counts(script->info->kind) && script->info->strata != EVD_STRATA_PETO) {
        if (script->has_reported) evd_buffer_print(script->out, "  if (any(!is.na(x$se))) return(%s)\n", average);
        write_count_combination(script);
    } else {
        evd_buffer_print(script->out, "  %s\n", average);
    }
    evd_meta_script_add(script,
                        "}\n"
                        "combined <- sapply(split(rows, rows$row), combine)\n"
                        "rows <- transform(rows[!duplicated(rows$row), ], yi = combined[1, ], vi = combined[2, ])\n");
}

void evd_meta_script_write_rows(struct evd_meta_script *script) {
    const struct evd_meta_result *result = script->result;
    survey(script);
    write_data(script);
    write_effects(script);
    if (has_strata(script) && (script->has_experiments || evd_meta_script_has_mantel_haenszel(result)))
        write_correction(script);
    if (script->has_experiments) write_combination(script);
    evd_meta_script_add(script, "rows <- rows[!is.na(rows$yi), ]\n");
    if (has_other_rows(result))
        evd_buffer_print(script->out,
                         "# The total has rows of its own, in which a shared control counts once.\n"
                         "total <- rows[rows$row > %zu, ]\nrows <- rows[rows$row <= %zu, ]\n",
                         result->row_count, result->row_count);
    else if (result->settings.totals == EVD_META_ALL_TOTALS)
        evd_meta_script_add(script, "total <- rows\n");
}
