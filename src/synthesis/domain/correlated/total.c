#include "synthesis/domain/correlated/total.h"

#include "evidenced/synthesis/domain/correlated/head_count.h"
#include "synthesis/domain/correlated/robust.h"
#include "synthesis/domain/correlated/solve.h"

#include <assert.h>

/* The number of studies, times the sum of the cubes of their rows. */
static const double MOST_LEAVE_ONE_OUT_WORK = 5e8;
/* That sum alone. Two studies of the largest size are within it. */
static const double MOST_REFITTED_WORK = 3e8;

bool evd_correlated_make_robust(const struct evd_meta_table *table, const struct evd_mixed_fit *solved,
                                struct evd_meta_fit *fit) {
    assert(fit->row_count > 1 && fit->has_tau2);
    const struct evd_mixed_data data = evd_meta_table_data(table);
    const struct evd_arena_mark mark = evd_arena_mark(table->arena);
    const struct evd_robust *robust = evd_robust_of(&data, evd_meta_fit_variances(fit), solved, table->arena);
    if (robust != NULL) {
        const struct evd_robust_error error = evd_robust_error_of(robust, table->ones);
        fit->se = error.se;
        fit->robust_df = error.df;
        fit->is_inconclusive = !evd_robust_df_is_reliable(error.df);
    }
    evd_arena_rewind(table->arena, mark);
    return robust != NULL;
}

static struct evd_head_count count_rows(const struct evd_meta_table *table, size_t subgroup, bool is_of_all) {
    const struct evd_arena_mark mark = evd_arena_mark(table->arena);
    const struct evd_meta_row **rows = EVD_NEW_ARRAY(table->arena, const struct evd_meta_row *, table->count);
    size_t count = 0;
    for (size_t i = 0; i < table->count; i++)
        if ((subgroup == EVD_META_ALL || table->results[i].subgroup == subgroup) &&
            (is_of_all || table->results[i].effect.estimability == EVD_META_ESTIMABLE))
            rows[count++] = &table->rows[i];
    const struct evd_head_count heads = evd_head_count_of(rows, count, table->arena);
    evd_arena_rewind(table->arena, mark);
    return heads;
}

/* Events of several outcomes cannot be added up. The rows that are left out may be of those who are in other rows. */
void evd_correlated_count_heads(const struct evd_meta_table *table, size_t subgroup, struct evd_meta_fit *fit) {
    const struct evd_head_count estimable = count_rows(table, subgroup, false);
    const struct evd_head_count summed =
        table->settings->conventions == EVD_META_REVMAN_5 ? count_rows(table, subgroup, true) : estimable;
    fit->participants = estimable.unsized_count == 0 ? estimable.total : 0;
    fit->sums = (struct evd_meta_data){
        .kind = EVD_META_ESTIMATE, .intervention.n = summed.treated, .comparator.n = summed.controls};
    fit->left_out.participants = 0;
}

bool evd_correlated_has_shared_samples(const struct evd_meta_table *table) {
    for (size_t i = 1; i < table->sample.count; i++)
        if (table->selected_studies[i] == table->selected_studies[i - 1] &&
            table->selected_samples[i] == table->selected_samples[i - 1])
            return true;
    return false;
}

struct evd_correlated_excess evd_correlated_excess_of(const struct evd_meta_table *table) {
    const struct evd_mixed_data data = evd_meta_table_data(table);
    double studies = 0, cubes = 0;
    for (size_t first = 0, end; first < data.row_count; first = end) {
        end = evd_correlated_study_end(&data, first);
        const double size = (double)(end - first);
        cubes += size * size * size;
        studies++;
    }
    return (struct evd_correlated_excess){.to_leave_out = studies * cubes > MOST_LEAVE_ONE_OUT_WORK,
                                          .to_refit = cubes > MOST_REFITTED_WORK};
}
