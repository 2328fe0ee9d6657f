/*
 * An effect and its interval as text. Everything that shows a result rounds it by one format. Pure.
 * The console has the same rule in effect-text.ts, and tests/fixtures/effects.json tests both.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_WORDING_EFFECTS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_WORDING_EFFECTS_H

#include "evidenced/synthesis/domain/analysis/meta.h"
#include "evidenced/synthesis/domain/analysis/views.h"

/** The lower median of one or more numbers, which it sorts. */
double evd_meta_median(double *numbers, size_t count);

/* How one analysis prints its effects. Its texts are constant or in its arena. */
struct evd_meta_format {
    enum evd_meta_measure measure;
    int decimals;
    struct evd_arena *arena;
};

/** Two decimals, or as many as give the width of a typical row's interval two digits. */
struct evd_meta_format evd_meta_format_of(const struct evd_meta_result *result, struct evd_arena *arena);

/** The same for a result as the API shows it and a version stores it. */
struct evd_meta_format evd_meta_format_of_view(const struct evd_analysis_result *result, enum evd_meta_measure measure,
                                               struct evd_arena *arena);

/** An effect or a limit on the natural scale. A proportion is in percent. */
const char *evd_meta_value_text(const struct evd_meta_format *format, double value);

/** "−4.20 UNIT (95% CI −6.10 to −2.30; DETAIL)". The unit and the detail may be empty. */
const char *evd_effect_text(const struct evd_meta_format *format, struct evd_meta_shown shown, const char *unit,
                            const char *detail);

/** "−0.30 (95% CI −0.45 to −0.15; 12 studies)" */
struct evd_text evd_fit_text(const struct evd_meta_format *format, const struct evd_analysis_fit *fit);

/** The same, followed by the fit without converted results unless that is NULL. */
struct evd_text evd_total_text(const struct evd_meta_format *format, const struct evd_analysis_fit *fit,
                               const struct evd_analysis_fit *unconverted);

/** "−0.30 (95% CI −0.45 to −0.15)". The row must have an interval. */
struct evd_text evd_row_effect_text(const struct evd_meta_format *format, const struct evd_analysis_row *row);

/** "12.5%" */
const char *evd_weight_text(double percent, struct evd_arena *arena);

#endif
