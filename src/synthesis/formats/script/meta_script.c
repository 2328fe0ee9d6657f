/* The script holds raw numbers and no result, and has only the steps that its analysis needs. It is ASCII. */
#include "synthesis/formats/script/parts.h"

#include "evidenced/synthesis/formats/script/meta_script.h"

/* rma.mv and rma.glmm take too long to repeat for more. */
enum { MOST_SLOW_REFITS = 30 };

/* Defines natural(y), and shown(m) for a fit's estimate and limits. */
static void write_inverse(const struct evd_meta_script *script) {
    static const char *const inverses[] = {[EVD_META_LINEAR] = "identity",
                                           [EVD_META_LOG] = "exp",
                                           [EVD_META_LOGIT] = "plogis",
                                           [EVD_META_FISHER_Z] = "tanh",
                                           [EVD_META_DOUBLE_ARCSINE] = "function(y) miller(y, NULL)"};
    const bool needs_sizes = script->info->scale == EVD_META_DOUBLE_ARCSINE;
    if (needs_sizes)
        evd_meta_script_add(
            script, "\n# Miller's inverse, at the harmonic mean of the sizes of these rows, or of all.\n"
                    "miller <- function(y, numbers) {\n"
                    "  sizes <- rowsum(raw$ni, raw$row)[as.character(if (is.null(numbers)) rows$row else numbers), ]\n"
                    "  transf.ipft.hm(y, list(ni = sizes))\n"
                    "}");
    evd_buffer_print(
        script->out, "\nnatural <- %s\nshown <- function(m) %s%s(c(m$b[[1]], m$ci.lb[[1]], m$ci.ub[[1]])%s)\n",
        inverses[script->info->scale], script->info->no_effect != NULL ? "" : "if (!is.null(m$exact)) m$exact else ",
        needs_sizes ? "miller" : "natural", needs_sizes ? ", m$rows" : "");
}

static void write_report(const struct evd_meta_script *script) {
    write_inverse(script);
    evd_meta_script_add(
        script, "report <- function(name, fits) {\n"
                "  line <- function(m) setNames(c(shown(m), m$I2), c(\"estimate\", \"lower\", \"upper\", \"I2\"))\n"
                "  print(data.frame(name, t(sapply(fits, line))), row.names = FALSE)\n"
                "}\n");
    if (script->info->no_effect != NULL)
        evd_meta_script_add(script,
                            "margins <- qnorm(0.975) * sqrt(rows$vi) %o% c(estimate = 0, lower = -1, upper = 1)\n"
                            "each <- natural(c(rows$yi) + margins)\n");
    else
        evd_meta_script_add(script, "each <- t(sapply(split(rows, rows$row), function(x) shown(pool(x))))\n"
                                    "colnames(each) <- c(\"estimate\", \"lower\", \"upper\")\n");
    evd_meta_script_add(script, "print(data.frame(study = rows$study, each), row.names = FALSE)\n");
}

/* `rows` is R code for the rows of the fit. */
static void write_warnings(const struct evd_meta_script *script, const struct evd_meta_fit *fit, const char *name,
                           const char *rows) {
    const struct evd_meta_fragility *fragility = &fit->fragility;
    if (fragility->is_narrower_than_wald)
        evd_buffer_print(script->out, "report(paste(%s, \"with Wald's interval\"), list(pool(%s, \"z\")))\n", name,
                         rows);
    if (fragility->models_disagree)
        evd_buffer_print(script->out, "report(paste(%s, \"by the %s\"), list(other <- %s(%s)))\n", name,
                         evd_meta_model_name(fragility->other_model, script->result->settings.measure),
                         evd_meta_model_info(fragility->other_model)->r_function, rows);
}

/* Without its converted rows, an analysis may have the counts that Mantel-Haenszel needs. */
static void write_unconverted(const struct evd_meta_script *script, const struct evd_meta_fit *fit, const char *name,
                              const char *rows) {
    if (fit == NULL) return;
    const enum evd_meta_model model = script->result->unconverted_model;
    const bool is_other = evd_meta_model_is_mantel_haenszel(model);
    evd_buffer_print(
        script->out,
        "report(paste(%s, \"without converted results\"), list(unconverted <- %s(subset(%s, !converted)%s)))\n", name,
        is_other ? evd_meta_model_info(model)->r_function : "pool", rows,
        is_other && fit->is_hartung_knapp ? ", \"knha\"" : "");
}

/* `fit` is the GLMM's, beside one of the double arcsine. */
static void write_by_glmm(const struct evd_meta_script *script, const struct evd_meta_fit *fit, const char *name,
                          const char *rows) {
    if (evd_meta_fit_pools(fit) && !fit->shown.is_exact)
        evd_buffer_print(
            script->out,
            "try(cat(%s, \"by a GLMM:\", with(by_glmm <- glmm(%s), plogis(c(b, ci.lb, ci.ub))), \"\\n\"))\n", name,
            rows);
}

static void write_subgroup_test(const struct evd_meta_script *script) {
    const struct evd_meta_result *result = script->result;
    evd_meta_script_add(script, "tested <- c(");
    for (size_t i = 0, count = 0; i < result->subgroup_count; i++)
        if (!result->subgroups[i].is_unstated && result->subgroups[i].fit.status == EVD_META_FITTED)
            evd_buffer_print(script->out, "%s%zu", count++ > 0 ? ", " : "", i + 1);
    evd_meta_script_add(script, ") # the subgroups that are stated\n");
    const struct evd_meta_model_info *model = evd_meta_model_of(&result->settings);
    if (model->is_nested)
        evd_buffer_print(script->out,
                         "stated <- rows[rows$subgroup %%in%% tested, ]\n"
                         "between <- %s(stated, model.matrix(~ factor(subgroup), stated))\n"
                         "differences <- c(%s = between$QM, df = between$%s, p = between$QMp)\n",
                         model->r_function, model->is_correlated ? "F" : "Q", model->is_correlated ? "QMdf" : "m");
    else
        evd_buffer_print(script->out,
                         "wald <- %s[as.character(tested)]\n"
                         "between <- rma(sapply(wald, coef), sapply(wald, vcov), method = \"FE\")\n"
                         "differences <- c(Q = between$QE, df = between$k - 1, p = between$QEp)\n",
                         result->settings.is_hartung_knapp && result->settings.conventions == EVD_META_METAFOR
                             ? "lapply(groups, pool, test = \"z\")"
                             : "subtotals");
    evd_meta_script_add(script, "cat(\"Subgroup differences:\", paste(names(differences), \"=\", "
                                "signif(differences, 7)), \"\\n\")\n");
}

static void write_subgroups(const struct evd_meta_script *script) {
    const struct evd_meta_result *result = script->result;
    struct evd_arena *arena = script->out->arena;
    for (size_t i = 0; i < result->subgroup_count; i++) {
        evd_meta_script_add(script, i == 0 ? "\nsubgroups <- c(\n  " : ",\n  ");
        evd_meta_script_add_string(script,
                                   evd_text_from(evd_meta_name(result->subgroups[i].name, "Not stated", arena)));
    }
    evd_meta_script_add(script, "\n)\n"
                                "groups <- split(rows, rows$subgroup)\n"
                                "subtotals <- lapply(groups, pool)\n"
                                "report(subgroups[as.integer(names(groups))], subtotals)\n");
    for (size_t i = 0; i < result->subgroup_count; i++) {
        const char *name = EVD_META_PRINT(arena, "subgroups[%zu]", i + 1),
                   *rows = EVD_META_PRINT(arena, "groups[[\"%zu\"]]", i + 1);
        write_warnings(script, &result->subgroups[i].fit, name, rows);
        write_unconverted(script, result->subgroups[i].unconverted, name, rows);
        if (result->by_glmm != NULL) write_by_glmm(script, &result->by_glmm->subgroups[i].fit, name, rows);
    }
    if (result->subgroup_test.df > 0) write_subgroup_test(script);
}

static void write_prediction(const struct evd_meta_script *script) {
    const struct evd_meta_fit *overall = &script->result->overall;
    if (!script->result->settings.predicts_by_t) {
        evd_meta_script_add(script, "print(predict(fit, transf = natural))\n");
        return;
    }
    struct evd_arena *arena = script->out->arena;
    const bool is_multilevel = overall->has_levels || evd_meta_model_of(&script->result->settings)->is_correlated;
    const bool counts_studies = evd_meta_fit_prediction_count(overall) < overall->row_count;
    const char *df = counts_studies ? "length(unique(total$paper)) - 1" : "nrow(total) - 1", *se = "fit$se";
    if (overall->is_hartung_knapp) se = "max(fit$se, pool(total, \"z\")$se)";
    if (overall->robust_df > 0) {
        df = EVD_META_PRINT(arena, "min(fit$ddf, %s)", df);
        se = "max(fit$se, fit$wald_se)";
    }
    evd_buffer_print(script->out,
                     "margin <- qt(0.975, %s) * sqrt(%s^2 + %s)\n"
                     "cat(\"Prediction interval:\", prediction <- natural(fit$b[[1]] + c(-margin, margin)), \"\\n\")\n",
                     df, se, is_multilevel ? "sum(fit$sigma2)" : "fit$tau2");
}

/* The assumed risks are those of a summary of findings, so the script has only the function. */
static void write_number_needed(const struct evd_meta_script *script, enum evd_meta_direction direction) {
    const struct evd_meta_measure_info *info = script->info;
    const char *treated = info->is_ratio ? "risk * effect" : "risk + effect";
    if (info->is_of_odds) treated = "risk * effect / (1 - risk + risk * effect)";
    if (info->assumption == EVD_ASSUMES_RISK_AT_TIME) treated = "1 - (1 - risk)^effect";
    evd_buffer_print(script->out,
                     "# The number needed to treat at an assumed risk, as in needed(0.02). Below 0, it is for a harm.\n"
                     "needed <- function(risk, effect = shown(fit)) {\n"
                     "  benefit <- %s(pmin(pmax(%s, 0), 1) - risk)\n"
                     "  sign(benefit) * ceiling(1 / abs(benefit) - 1e-9)\n"
                     "}\n",
                     direction == EVD_META_LOWER_IS_BETTER ? "-" : "", treated);
}

static void write_total(const struct evd_meta_script *script) {
    const struct evd_meta_fit *overall = &script->result->overall;
    const struct evd_meta_model_info *model = evd_meta_model_of(&script->result->settings);
    evd_meta_script_add(script, "\nfit <- pool(total)\nreport(\"Total\", list(fit))\n");
    write_warnings(script, overall, "\"Total\"", "total");
    write_unconverted(script, script->result->unconverted, "\"Total\"", "total");
    if (script->result->by_glmm != NULL) write_by_glmm(script, &script->result->by_glmm->overall, "\"Total\"", "total");
    evd_meta_script_write_other_correlations(script);
    const char *weights = model->fits_counts || model->is_correlated ? "FALSE" : "TRUE";
    if (overall->status == EVD_META_FITTED && !overall->shown.is_exact)
        evd_buffer_print(script->out,
                         "print(fit)\nif (interactive()) forest(fit, atransf = natural, showweights = %s)\n",
                         overall->has_levels && !model->is_correlated ? "\"rowsum\"" : weights);
    if (overall->has_prediction) write_prediction(script);
    if (overall->has_tau2_interval)
        evd_meta_script_add(
            script, "limits <- list(tau2.max = 1e4 * (var(total$yi) + min(total$vi)), tol = 1e-10 * min(total$vi))\n"
                    "print(profile <- confint(fit, control = limits))\n");
    if (script->result->egger.df > 0 && !script->result->settings.asymmetry.omits_regression)
        evd_meta_script_write_asymmetry(script);
    if (script->small_studies != NULL) evd_meta_script_write_small_studies(script);
}

static void write_leave_one_out(const struct evd_meta_script *script) {
    const struct evd_meta_result *result = script->result;
    const struct evd_meta_model_info *model = evd_meta_model_of(&result->settings);
    const bool is_slow = model->r_slowness != NULL && result->row_count > MOST_SLOW_REFITS;
    evd_buffer_print(script->out,
                     "\nleave_one_out <- function(x) {\n"
                     "  part <- x$%s\n"
                     "  first <- which(!duplicated(part))\n"
                     "  if (length(first) < 2) return(NULL)\n"
                     "  fits <- lapply(first, function(i) tryCatch(pool(x[part != part[i], ]), error = function(e) {\n"
                     "    cat(\"No fit without \", x$study[i], \": \", conditionMessage(e), \"\\n\", sep = \"\")\n"
                     "    NULL\n"
                     "  }))\n"
                     "  fitted <- !sapply(fits, is.null)\n"
                     "  if (!any(fitted)) return(fits)\n"
                     "  report(paste(\"Without%s\", x$study[first[fitted]]), fits[fitted])\n"
                     "  whole <- pool(x)\n"
                     "  cook <- sapply(fits[fitted], function(m) ((whole$b[[1]] - m$b[[1]]) / whole$se[[1]])^2)\n"
                     "  cat(\"Cook's distances:\", signif(cook, 4), \"\\n\")\n"
                     "  structure(fits, cook = cook)\n"
                     "}\n",
                     model->is_correlated ? "paper" : "row", model->is_correlated ? " the study of" : "");
    const char *prefix = is_slow ? "# " : "";
    if (is_slow) evd_buffer_print(script->out, "# With %s, this takes minutes or hours:\n", model->r_slowness);
    if (result->settings.totals == EVD_META_ALL_TOTALS)
        evd_buffer_print(script->out, "%swithout <- leave_one_out(total)\n", prefix);
    if (result->is_within_subgroups && result->subgroup_count > 0)
        evd_buffer_print(script->out, "%swithin_subgroups <- lapply(groups, leave_one_out)\n", prefix);
}

static bool has_estimable_row(const struct evd_meta_result *result) {
    for (size_t i = 0; i < result->row_count; i++)
        if (result->row_results[i].effect.estimability == EVD_META_ESTIMABLE) return true;
    return false;
}

void evd_meta_write_script(const struct evd_meta_report *report, struct evd_buffer *out) {
    const struct evd_meta_result *result = report->result;
    struct evd_meta_script script = {.result = result,
                                     .small_studies = report->small_studies,
                                     .info = evd_meta_measure_info(result->settings.measure),
                                     .out = out};
    evd_meta_script_add(&script, "# Repeats the analysis ");
    evd_meta_script_add_string(&script, evd_text_from(evd_meta_numbered_title(report, out->arena)));
    evd_meta_script_add(&script,
                        ".\n# Run it with Rscript, after install.packages(\"metafor\").\nlibrary(metafor)\n\n");
    if (!has_estimable_row(result)) {
        evd_meta_script_add(&script, "cat(\"This analysis has no row with an estimate.\\n\")\n");
        return;
    }
    evd_meta_script_write_rows(&script);
    evd_meta_script_write_models(&script);
    write_report(&script);
    if (result->settings.totals == EVD_META_NO_TOTALS) return;
    if (result->settings.totals == EVD_META_ALL_TOTALS && result->overall.row_count > 0) write_total(&script);
    if (result->overall.status == EVD_META_FITTED && report->direction != EVD_META_DIRECTION_UNKNOWN &&
        script.info->has_comparator && evd_measure_is_of_risk(script.info->id) &&
        evd_review_words_of(report->scope).may_favour)
        write_number_needed(&script, report->direction);
    if (result->subgroup_count > 0) write_subgroups(&script);
    if (result->regression != NULL && result->regression->status == EVD_META_REGRESSION_FITTED)
        evd_meta_script_write_regression(&script);
    write_leave_one_out(&script);
}
