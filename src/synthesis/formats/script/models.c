/* The script's models. Each is an R function from some rows to a fit of metafor's. */
#include "synthesis/formats/script/parts.h"

#include <assert.h>

static const char REML[] =
    "# The restricted likelihood can have several maxima, so start near the highest.\n"
    "reml <- function(x, test = \"z\", design = matrix(1, nrow(x))) {\n"
    "  deviance <- function(tau2) {\n"
    "    root <- 1 / sqrt(x$vi + tau2)\n"
    "    m <- .lm.fit(design * root, x$yi * root, tol = 0)\n"
    "    sum(m$residuals^2) - 2 * sum(log(root)) + 2 * sum(log(abs(diag(m$qr))))\n"
    "  }\n"
    "  grid <- c(0, diff(range(x$yi))^2 * 10^seq(-12, 2, by = 0.1))\n"
    "  start <- grid[which.min(sapply(grid, deviance))]\n"
    "  control <- list(tau2.init = start, threshold = 1e-9 * (start + min(x$vi)), stepadj = 0.3, maxiter = 1e4)\n"
    "  rma(yi, vi, mods = design, intercept = FALSE, data = x, slab = study, test = test, control = control)\n"
    "}\n";

static const char DERSIMONIAN_LAIRD[] =
    "dersimonian_laird <- function(x, test = \"z\", design = matrix(1, nrow(x))) {\n"
    "  rma(yi, vi, mods = design, intercept = FALSE, data = x, slab = study, method = \"DL\", test = test)\n"
    "}\n";

static const char INVERSE_VARIANCE[] =
    "inverse_variance <- function(x, design = matrix(1, nrow(x))) {\n"
    "  rma(yi, vi, mods = design, intercept = FALSE, data = x, slab = study, method = \"FE\")\n"
    "}\n";

static const char MANTEL_HAENSZEL_RANDOM[] =
    "mantel_haenszel_random <- function(x, test = \"z\") {\n"
    "  common <- coef(mantel_haenszel(x))\n"
    "  w <- 1 / x$vi\n"
    "  excess <- sum(w * (x$yi - common)^2) - (nrow(x) - 1)\n"
    "  tau2 <- if (nrow(x) > 1) max(0, excess / (sum(w) - sum(w^2) / sum(w))) else 0\n"
    "  with_q(rma(yi, vi, data = x, slab = study, method = \"DL\", tau2 = tau2, test = test), x, common)\n"
    "}\n";

static const char HAS_LEVELS[] =
    "# Two variances cannot be told apart if each study has one row, or the design explains every study.\n"
    "has_levels <- function(x, design) {\n"
    "  papers <- crossprod(qr.resid(qr(design), outer(x$paper, unique(x$paper), \"==\") + 0))\n"
    "  sum(papers^2) - sum(diag(papers))^2 / max(1, nrow(x) - ncol(design)) > 1e-6\n"
    "}\n";

static const char THREE_LEVEL[] =
    "three_level <- function(x, design = matrix(1, nrow(x)), test = \"z\") {\n"
    "  if (!has_levels(x, design)) return(reml(x, if (nrow(x) > 1) test else \"z\", design))\n"
    "  fit <- function(start) {\n"
    "    try(rma.mv(yi, vi, mods = design, intercept = FALSE, random = ~ 1 | paper / row, data = x, slab = study,\n"
    "               test = test, control = list(sigma2.init = start)), silent = TRUE)\n"
    "  }\n"
    "  small <- min(x$vi) / 10\n"
    "  large <- var(x$yi) + small\n"
    "  fits <- lapply(list(c(large, large), c(large, small), c(small, large), c(small, small)), fit)\n"
    "  fits <- Filter(function(m) !inherits(m, \"try-error\"), fits)\n"
    "  m <- fits[[which.max(sapply(fits, logLik))]]\n"
    "  w <- 1 / x$vi\n"
    "  m$I2 <- 100 * sum(m$sigma2) / (sum(m$sigma2) + (nrow(x) - 1) / (sum(w) - sum(w^2) / sum(w)))\n"
    "  m\n"
    "}\n";

static const char WITH_Q[] = "# The fit, with the Q of some effects around an estimate.\n"
                             "with_q <- function(m, effects, estimate = coef(m)) {\n"
                             "  df <- length(effects$yi) - 1\n"
                             "  m$QE <- if (df > 0) sum((effects$yi - estimate)^2 / effects$vi) else 0\n"
                             "  m$QEp <- if (df > 0) pchisq(m$QE, df, lower.tail = FALSE) else 1\n"
                             "  m$I2 <- if (df > 0) max(0, 100 * (1 - df / m$QE)) else 0\n"
                             "  m\n"
                             "}\n";

static bool fills_by(const struct evd_meta_script *script, enum evd_meta_model model) {
    const struct evd_small_studies *tests = script->small_studies;
    return tests != NULL && tests->trim_fill.status == EVD_TRIM_FILL_DONE && tests->trim_fill.model == model;
}

static bool uses(const struct evd_meta_result *result, enum evd_meta_model model) {
    bool is_used = result->settings.model == model ||
                   (result->regression != NULL && evd_meta_model_of(&result->settings)->regression_model == model);
    is_used |= evd_meta_model_is_mantel_haenszel(model) && result->unconverted_model == model;
    for (size_t i = 0; i <= result->subgroup_count; i++) {
        const struct evd_meta_fit *fit = i == 0 ? &result->overall : &result->subgroups[i - 1].fit;
        is_used |= fit->fragility.models_disagree && fit->fragility.other_model == model;
    }
    return is_used;
}

bool evd_meta_script_has_mantel_haenszel(const struct evd_meta_result *result) {
    return uses(result, EVD_META_MANTEL_HAENSZEL) || uses(result, EVD_META_MANTEL_HAENSZEL_RANDOM);
}

static void write_mantel_haenszel(const struct evd_meta_script *script) {
    const struct evd_meta_settings *settings = &script->result->settings;
    bool follows_revman = evd_meta_follows_revman(settings);
    evd_meta_script_add(script, WITH_Q);
    evd_meta_script_add(script, "mantel_haenszel <- function(x) {\n  strata <- raw[raw$row %in% x$row, ]\n");
    if (follows_revman)
        evd_meta_script_add(script, "  # RevMan 5 adds 0.5 to the rows that have a zero cell.\n");
    else
        evd_buffer_print(script->out,
                         "  plain <- suppressWarnings(rma.mh(%s, data = strata, slab = study))\n"
                         "  if (isTRUE(plain$se > 1e-9)) return(plain)\n"
                         "  # It is undefined, so add 0.5 to the rows that have a zero cell.\n",
                         script->inputs);
    const bool is_difference = script->info->correction == EVD_CORRECTS_VARIANCE;
    if (is_difference)
        evd_meta_script_add(script, "  size <- function(s) with(s, c(rowsum(n1i * n2i / (n1i + n2i), row)))\n");
    if (is_difference && follows_revman) evd_meta_script_add(script, "  sizes <- size(strata)\n");
    evd_meta_script_add(script, "  strata <- do.call(rbind, lapply(split(strata, strata$row), corrected))\n");
    if (is_difference && follows_revman)
        evd_meta_script_add(script, "  # Only the variance takes it. A total of one row keeps that row's interval.\n"
                                    "  scaled <- if (nrow(x) > 1) x$vi * (size(strata) / sizes)^2 else x$vi\n"
                                    "  m <- rma(x$yi, scaled, weights = sizes, slab = x$study, method = \"FE\")\n");
    else if (is_difference)
        evd_meta_script_add(script,
                            "  m <- rma(yi, vi, weights = size(strata), data = x, slab = study, method = \"FE\")\n");
    else
        evd_buffer_print(script->out, "  m <- rma.mh(%s, data = strata, slab = study, drop00 = FALSE)\n",
                         script->inputs);
    evd_buffer_print(script->out, "  with_q(m, %s)\n}\n", follows_revman ? "x" : "plain");
}

static void write_glmm(const struct evd_meta_script *script) {
    const bool is_proportion = script->info->kind == EVD_META_EVENTS;
    const char *size = is_proportion ? "ni" : "ti";
    evd_buffer_print(
        script->out,
        "# rma.glmm needs install.packages(\"lme4\"). Q is its likelihood-ratio test.\n"
        "glmm <- function(x, test = \"z\", design = matrix(1, nrow(x))) {\n"
        "  if (nrow(x) == 1) return(rma(yi, vi, data = x, slab = study, method = \"FE\"))\n"
        "  counts <- rowsum(cbind(raw$xi, raw$%s), raw$row)[as.character(x$row), ]\n"
        "  method <- if (diff(range(counts[, 1] / counts[, 2])) > 0) \"ML\" else \"FE\" # lme4 refuses equal results\n"
        "  m <- rma.glmm(measure = \"%s\", xi = counts[, 1], %s = counts[, 2], mods = design, intercept = FALSE,\n"
        "                slab = x$study, method = method, test = test, nAGQ = 25)\n"
        "  # This is m$QE.LRT, but also for counts that a design effect has divided.\n"
        "  m$QE <- glm.fit(design, counts[, 1] / counts[, 2], counts[, 2], family = quasi%s())$deviance\n"
        "  m$QEp <- pchisq(m$QE, nrow(x) - ncol(design), lower.tail = FALSE)\n"
        "  m\n"
        "}\n",
        size, is_proportion ? "PLO" : "IRLN", size, is_proportion ? "binomial" : "poisson");
}

/* In R, the `test` of Hartung-Knapp. */
static const char *adjusted_test(const struct evd_meta_script *script) {
    return EVD_META_PRINT(script->out->arena, "\"%s\"", evd_meta_model_of(&script->result->settings)->r_t_test);
}

/*
 * Writes the R code for single-group counts that cannot differ between rows. They are added up, and shown with the
 * exact interval.
 */
static void write_exact_total(const struct evd_meta_script *script) {
    bool is_proportion = script->info->kind == EVD_META_EVENTS;
    evd_buffer_print(script->out,
                     "  counts <- raw[raw$row %%in%% x$row, ]\n"
                     "  cases <- sum(counts$xi)\n"
                     "  size <- sum(counts$%s)\n"
                     "  if (%s%s) {\n"
                     "    m <- rma(measure = \"%s\", xi = cases, %s = size, method = \"FE\")\n"
                     "    m$exact <- %s\n"
                     "    return(m)\n"
                     "  }\n",
                     is_proportion ? "ni" : "ti",
                     evd_meta_model_of(&script->result->settings)->is_correlated ? "nrow(x) == 1 && " : "",
                     is_proportion ? "!is.na(cases) && (nrow(x) == 1 || cases %in% c(0, size))" : "cases %in% 0",
                     script->info->metafor, is_proportion ? "ni" : "ti",
                     is_proportion ? "c(cases / size, qbeta(0.025, cases, size - cases + 1), "
                                     "qbeta(0.975, cases + 1, size - cases))"
                                   : "c(0, 0, qgamma(0.975, 1) / size)");
}

static void write_pool(const struct evd_meta_script *script) {
    const struct evd_meta_settings *settings = &script->result->settings;
    const struct evd_meta_model_info *model = evd_meta_model_of(settings);
    evd_buffer_print(script->out, "pool <- function(x%s%s) {\n", settings->is_hartung_knapp ? ", test = " : "",
                     settings->is_hartung_knapp ? adjusted_test(script) : "");
    if (script->has_raw && script->info->strata == EVD_STRATA_SUMMED) write_exact_total(script);
    if (settings->is_hartung_knapp && !model->has_plain_t)
        evd_buffer_print(
            script->out,
            "  if (with(x, sum((yi - weighted.mean(yi, 1 / vi))^2 / vi)) <= %g) test <- \"z\" # equal effects\n",
            EVD_META_NEGLIGIBLE_Q);
    const char *fit = EVD_META_PRINT(script->out->arena, "%s(x%s)", model->r_function,
                                     !settings->is_hartung_knapp ? ""
                                     : model->is_nested          ? ", test = test"
                                                                 : ", test");
    if (script->info->scale == EVD_META_DOUBLE_ARCSINE)
        evd_buffer_print(script->out, "  m <- %s\n  m$rows <- x$row\n  m\n}\n", fit);
    else
        evd_buffer_print(script->out, "  %s\n}\n", fit);
}

void evd_meta_script_write_models(const struct evd_meta_script *script) {
    const struct evd_meta_result *result = script->result;
    evd_meta_script_add(script, "\n");
    if (uses(result, EVD_META_REML) || uses(result, EVD_META_THREE_LEVEL)) evd_meta_script_add(script, REML);
    if (evd_meta_model_of(&result->settings)->is_nested) evd_meta_script_add(script, HAS_LEVELS);
    if (uses(result, EVD_META_THREE_LEVEL)) evd_meta_script_add(script, THREE_LEVEL);
    if (uses(result, EVD_META_DERSIMONIAN_LAIRD) || fills_by(script, EVD_META_DERSIMONIAN_LAIRD))
        evd_meta_script_add(script, DERSIMONIAN_LAIRD);
    if (uses(result, EVD_META_INVERSE_VARIANCE) || fills_by(script, EVD_META_INVERSE_VARIANCE))
        evd_meta_script_add(script, INVERSE_VARIANCE);
    if (evd_meta_script_has_mantel_haenszel(result)) write_mantel_haenszel(script);
    if (uses(result, EVD_META_MANTEL_HAENSZEL_RANDOM)) evd_meta_script_add(script, MANTEL_HAENSZEL_RANDOM);
    if (uses(result, EVD_META_GLMM) || result->by_glmm != NULL) write_glmm(script);
    if (uses(result, EVD_META_CORRELATED)) evd_meta_script_write_correlated(script);
    write_pool(script);
}

static void write_column(const struct evd_meta_script *script, size_t at) {
    const struct evd_meta_coefficient *coefficient = &script->result->regression->coefficients[at];
    const struct evd_meta_moderator *moderator = &script->result->settings.moderators[coefficient->moderator];
    struct evd_arena *arena = script->out->arena;
    const char *name = evd_meta_name(moderator->name, "Moderator", arena);
    if (!moderator->is_numeric)
        name = EVD_META_PRINT(arena, "%s: %s, against %s", name, evd_meta_name(coefficient->choice, "", arena),
                              evd_meta_name(coefficient->reference, "", arena));
    evd_buffer_print(script->out,
                     moderator->is_logarithm ? "design <- cbind(design, log(known$moderator%zu)"
                                             : "design <- cbind(design, known$moderator%zu",
                     coefficient->moderator + 1);
    if (!moderator->is_numeric) evd_buffer_print(script->out, " == %zu", at);
    evd_meta_script_add(script, ")\ncolnames(design)[ncol(design)] <- ");
    evd_meta_script_add_string(script, evd_text_from(name));
    evd_meta_script_add(script, "\n");
}

void evd_meta_script_write_regression(const struct evd_meta_script *script) {
    const struct evd_meta_regression *regression = script->result->regression;
    assert(regression->status == EVD_META_REGRESSION_FITTED);
    evd_meta_script_add(script, "\n# The meta-regression, on the rows that have every moderator.\n"
                                "known <- total[complete.cases(total[startsWith(names(total), \"moderator\")]), ]\n"
                                "design <- cbind(intrcpt = rep(1, nrow(known)))\n");
    for (size_t i = 1; i < regression->coefficient_count; i++)
        write_column(script, i);
    evd_buffer_print(script->out, "print(regression <- %s(known, %s%sdesign = design))\n",
                     evd_meta_model_info(evd_meta_model_of(&script->result->settings)->regression_model)->r_function,
                     regression->is_hartung_knapp ? adjusted_test(script) : "",
                     regression->is_hartung_knapp ? ", " : "");
}
