/* An effect and its interval as text. Everything that shows a result rounds it by one format. Pure. */
#ifndef EVIDENCED_DOMAIN_WORDING_EFFECTS_H
#define EVIDENCED_DOMAIN_WORDING_EFFECTS_H

#include "evidenced/domain/analysis/meta.h"

/** The lower median of one or more numbers, which it sorts. */
double evd_meta_median(double *numbers, size_t count);

/* How one analysis prints its effects. */
struct evd_meta_format {
    enum evd_meta_measure measure;
    int decimals;
    struct evd_arena *arena;
};

struct evd_meta_format evd_meta_format_of(const struct evd_meta_result *result, struct evd_arena *arena);

/** An effect or a limit on the natural scale. */
const char *evd_meta_value_text(const struct evd_meta_format *format, double value);

#endif
