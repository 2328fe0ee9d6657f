/* The script holds raw numbers and no result, and has only the steps that its analysis needs. It is ASCII. */
#include "formats/meta_text.h"

#include <assert.h>
#include <math.h>
#include <utf8proc.h>

struct script {
    const struct evd_meta_result *result;
    const struct evd_meta_measure_info *info;
    struct evd_buffer *out;
    const char *inputs; /* "ai = ai, n1i = n1i, ..." */
    bool has_raw, has_reported, has_reversed, has_experiments;
};

static void add(const struct script *script, const char *code) {
    evd_buffer_add_text(script->out, evd_text_from(code));
}

static void add_string(const struct script *script, const char *text) {
    add(script, "\"");
    while (*text != '\0') {
        int32_t code;
        utf8proc_ssize_t size = utf8proc_iterate((const uint8_t *)text, (utf8proc_ssize_t)strlen(text), &code);
        if (size < 1 || code == 0xFFFE || code == 0xFFFF) code = ' ';
        if (code == '"' || code == '\\') add(script, "\\");
        if (code >= ' ' && code <= '~')
            evd_buffer_add_byte(script->out, (uint8_t)code);
        else
            evd_buffer_print(script->out, "\\U{%x}", (unsigned)code);
        text += size < 1 ? 1 : size;
    }
    add(script, "\"");
}

static void add_number(const struct script *script, const char *name, double value) {
    if (isfinite(value))
        evd_buffer_print(script->out, ", %s = %.15g", name, value);
    else
        evd_buffer_print(script->out, ", %s = NA", name);
}

/* None for a row whose numbers metafor would refuse. */
static size_t experiments_of(const struct evd_meta_result *result, size_t row, const struct evd_meta_data **ret_data) {
    size_t count = evd_meta_row_experiments(&result->rows[row], ret_data);
    return result->row_results[row].effect.estimability == EVD_META_UNUSABLE ? 0 : count;
}

static void survey(struct script *script) {
    const struct evd_meta_result *result = script->result;
    for (size_t row = 0; row < result->row_count; row++) {
        const struct evd_meta_data *data;
        for (size_t i = 0, count = experiments_of(result, row, &data); i < count; i++) {
            script->has_raw |= data[i].kind != EVD_META_ESTIMATE;
            script->has_reported |= data[i].kind == EVD_META_ESTIMATE;
            script->has_reversed |= data[i].is_reversed;
            script->has_experiments |= i > 0;
        }
    }
    struct evd_meta_input inputs[EVD_META_MAX_INPUTS];
    size_t count = evd_meta_inputs(result->settings.measure, &result->rows[0].data, inputs);
    script->inputs = EVD_META_PRINT(script->out->arena, "measure = \"%s\"", script->info->metafor);
    for (size_t i = 0; i < count; i++)
        script->inputs =
            EVD_META_PRINT(script->out->arena, "%s, %s = %s", script->inputs, inputs[i].name, inputs[i].name);
}

static void write_experiment(const struct script *script, size_t row, const struct evd_meta_data *data) {
    const struct evd_meta_result *result = script->result;
    struct evd_meta_input inputs[EVD_META_MAX_INPUTS];
    size_t count = script->has_raw ? evd_meta_inputs(result->settings.measure, data, inputs) : 0;
    evd_buffer_print(script->out, "\n  data.frame(row = %zu, study = ", row + 1);
    add_string(script, evd_meta_name(result->rows[row].label, "", script->out->arena));
    if (result->subgroup_count > 0) add_number(script, "subgroup", (double)result->row_results[row].subgroup + 1);
    for (size_t i = 0; i < count; i++)
        add_number(script, inputs[i].name, inputs[i].value);
    if (script->has_reported) {
        add_number(script, "reported", data->kind == EVD_META_ESTIMATE ? data->estimate : NAN);
        add_number(script, "se", data->kind == EVD_META_ESTIMATE ? data->se : NAN);
    }
    if (script->has_reversed) add_number(script, "sign", data->is_reversed ? -1 : 1);
    add(script, ")");
}

static void write_data(const struct script *script) {
    const char *separator = "# Arms are already combined, and cluster trials adjusted.\nraw <- rbind(";
    for (size_t row = 0; row < script->result->row_count; row++) {
        const struct evd_meta_data *data;
        for (size_t i = 0, count = experiments_of(script->result, row, &data); i < count; i++) {
            add(script, separator);
            write_experiment(script, row, &data[i]);
            separator = ",";
        }
    }
    add(script, "\n)\n\n");
}

static void write_effects(const struct script *script) {
    if (script->has_raw) {
        evd_buffer_print(script->out, "rows <- data.frame(escalc(%s, data = raw))\n", script->inputs);
        if (script->info->has_comparator && script->info->scale == EVD_META_LOG)
            evd_buffer_print(script->out, "rows$yi[with(raw, which(%s == 0))] <- NA # no events in either arm\n",
                             script->info->kind == EVD_META_EVENTS ? "ai + ci" : "x1i + x2i");
        if (script->has_reported)
            add(script,
                "rows <- transform(rows, yi = ifelse(is.na(se), yi, reported), vi = ifelse(is.na(se), vi, se^2))\n");
    } else {
        add(script, "rows <- transform(raw, yi = reported, vi = se^2)\n");
    }
    if (script->has_reversed) add(script, "rows$yi <- rows$yi * rows$sign # scales that run the other way\n");
}

static void write_count_combination(const struct script *script) {
    bool is_table = script->info->kind == EVD_META_EVENTS;
    if (!script->info->has_comparator) {
        evd_buffer_print(script->out, "  with(escalc(\"%s\", xi = sum(x$xi), %s), c(yi, vi))\n", script->info->metafor,
                         is_table ? "ni = sum(x$ni)" : "ti = sum(x$ti)");
        return;
    }
    evd_buffer_print(
        script->out,
        "  zero <- with(x, %s) # the strata then share one correction of 0.5\n"
        "  m <- rma.mh(%s, data = x,\n"
        "              add = c(0.5, zero * 0.5 / nrow(x)), to = c(\"only0\", \"all\"), drop00 = c(FALSE, FALSE))\n"
        "  c(coef(m), vcov(m))\n",
        is_table ? "sum(ai * (n2i - ci)) == 0 || sum(ci * (n1i - ai)) == 0" : "sum(x1i) == 0 || sum(x2i) == 0",
        script->inputs);
}

static void write_combination(const struct script *script) {
    static const char average[] = "with(x[!is.na(x$yi), ], c(weighted.mean(yi, 1 / vi), 1 / sum(1 / vi)))";
    add(script, "\n# Independent experiments of one study become one row.\n"
                "combine <- function(x) {\n"
                "  if (nrow(x) == 1 || all(is.na(x$yi))) return(c(x$yi[1], x$vi[1]))\n");
    if (script->has_raw && evd_meta_kind_has_counts(script->info->kind)) {
        if (script->has_reported) evd_buffer_print(script->out, "  if (any(!is.na(x$se))) return(%s)\n", average);
        write_count_combination(script);
    } else {
        evd_buffer_print(script->out, "  %s\n", average);
    }
    add(script, "}\n"
                "combined <- sapply(split(rows, rows$row), combine)\n"
                "rows <- transform(rows[!duplicated(rows$row), ], yi = combined[1, ], vi = combined[2, ])\n");
}

static void write_model(const struct script *script) {
    const struct evd_meta_settings *settings = &script->result->settings;
    const char *test = settings->is_hartung_knapp ? ", test = test" : "";
    add(script, settings->is_hartung_knapp ? "pool <- function(x, test = \"knha\") {\n" : "pool <- function(x) {\n");
    if (settings->is_hartung_knapp)
        evd_buffer_print(
            script->out,
            "  if (with(x, sum((yi - weighted.mean(yi, 1 / vi))^2 / vi)) <= %g) test <- \"z\" # equal effects\n",
            EVD_META_NEGLIGIBLE_Q);
    switch (settings->model) {
    case EVD_META_THREE_LEVEL:
    case EVD_META_REML:
        evd_buffer_print(script->out,
                         "  # The restricted likelihood can have several maxima, so start near the highest.\n"
                         "  grid <- c(0, diff(range(x$yi))^2 * 10^seq(-12, 1, by = 0.02))\n"
                         "  w <- 1 / outer(x$vi, grid, \"+\")\n"
                         "  residuals <- outer(x$yi, colSums(w * x$yi) / colSums(w), \"-\")\n"
                         "  start <- grid[which.min(colSums(w * residuals^2 - log(w)) + log(colSums(w)))]\n"
                         "  control <- list(tau2.init = start, threshold = 1e-9 * (start + min(x$vi)), stepadj = 0.3, "
                         "maxiter = 1e4)\n"
                         "  rma(yi, vi, data = x, slab = study, method = \"REML\"%s, control = control)\n",
                         test);
        break;
    case EVD_META_MANTEL_HAENSZEL_RANDOM:
    case EVD_META_DERSIMONIAN_LAIRD:
        evd_buffer_print(script->out, "  rma(yi, vi, data = x, slab = study, method = \"DL\"%s)\n", test);
        break;
    case EVD_META_INVERSE_VARIANCE: add(script, "  rma(yi, vi, data = x, slab = study, method = \"FE\")\n"); break;
    case EVD_META_MANTEL_HAENSZEL:
        assert(!script->has_reported);
        evd_buffer_print(script->out, "  rma.mh(%s, data = raw[raw$row %%in%% x$row, ], slab = study)\n",
                         script->inputs);
        break;
    }
    add(script, "}\n");
}

static void write_subgroups(const struct script *script) {
    const struct evd_meta_result *result = script->result;
    for (size_t i = 0; i < result->subgroup_count; i++) {
        add(script, i == 0 ? "\nsubgroups <- c(\n  " : ",\n  ");
        add_string(script, evd_meta_name(result->subgroups[i].name, "Not stated", script->out->arena));
    }
    add(script, "\n)\n"
                "groups <- split(rows, rows$subgroup)\n"
                "subtotals <- lapply(groups, pool)\n"
                "report(subgroups[as.integer(names(groups))], subtotals)\n");
    if (result->subgroup_test.df == 0) return;
    evd_buffer_print(
        script->out,
        "wald <- Filter(function(m) isTRUE(m$se > 0), %s)\n"
        "between <- rma(sapply(wald, coef), sapply(wald, vcov), method = \"FE\")\n"
        "cat(\"Subgroup differences: Q =\", between$QE, \"df =\", between$k - 1, \"p =\", between$QEp, \"\\n\")\n",
        result->settings.is_hartung_knapp ? "lapply(groups, pool, test = \"z\")" : "subtotals");
}

static void write_results(const struct script *script) {
    static const char *const inverses[] = {[EVD_META_LINEAR] = "identity",
                                           [EVD_META_LOG] = "exp",
                                           [EVD_META_LOGIT] = "plogis",
                                           [EVD_META_FISHER_Z] = "tanh"};
    const struct evd_meta_result *result = script->result;
    evd_buffer_print(script->out,
                     "natural <- %s\n"
                     "report <- function(name, fits) {\n"
                     "  line <- function(m) c(natural(c(estimate = m$b[[1]], lower = m$ci.lb[[1]], upper = "
                     "m$ci.ub[[1]])), I2 = m$I2)\n"
                     "  print(data.frame(name, t(sapply(fits, line))), row.names = FALSE)\n"
                     "}\n\n"
                     "fit <- pool(rows)\n"
                     "report(\"Total\", list(fit))\n",
                     inverses[script->info->scale]);
    if (result->overall.status == EVD_META_FITTED)
        add(script, "print(fit)\nif (interactive()) forest(fit, atransf = natural, showweights = TRUE)\n");
    if (result->overall.has_tau2)
        add(script, "print(predict(fit, transf = natural))\n"
                    "limits <- list(tau2.max = 1e4 * (var(rows$yi) + min(rows$vi)), tol = 1e-10 * min(rows$vi))\n"
                    "print(profile <- confint(fit, control = limits))\n");
    if (result->egger.df > 0) add(script, "print(egger <- regtest(rows$yi, rows$vi, model = \"lm\"))\n");
    if (result->subgroup_count > 0) write_subgroups(script);
    if (result->overall.row_count > 1)
        add(script, "\nwithout <- lapply(seq_len(nrow(rows)), function(i) pool(rows[-i, ]))\n"
                    "report(paste(\"Without\", rows$study), without)\n");
}

void evd_meta_write_script(const struct evd_meta_report *report, struct evd_buffer *out) {
    struct script script = {
        .result = report->result, .info = evd_meta_measure_info(report->result->settings.measure), .out = out};
    add(&script, "# Repeats the analysis ");
    add_string(&script, evd_meta_title(report, out->arena));
    add(&script, ".\n# Run it with Rscript, after install.packages(\"metafor\").\nlibrary(metafor)\n\n");
    if (report->result->overall.row_count == 0) {
        add(&script, "cat(\"No study gives an estimate for this analysis.\\n\")\n");
        return;
    }
    survey(&script);
    write_data(&script);
    write_effects(&script);
    if (script.has_experiments) write_combination(&script);
    add(&script, "rows <- rows[!is.na(rows$yi), ]\n\n");
    write_model(&script);
    write_results(&script);
}
