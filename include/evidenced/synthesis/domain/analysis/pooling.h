/* A stored analysis applied to gold. Every included study gets rows or a reason. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_POOLING_H
#define EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_POOLING_H

#include "evidenced/synthesis/domain/analysis/form_data.h"
#include "evidenced/synthesis/domain/analysis/meta.h"
#include "evidenced/synthesis/domain/wording/name_list.h"

/* A result of a pooled study that has no row, and needs attention. */
struct evd_unused_result {
    evd_uuid study;
    int64_t effect;             /* as in struct evd_study_result */
    struct evd_text time;       /* as it was entered */
    struct evd_text label, why; /* a sentence, which may be empty */
    struct evd_unused_result *next;
};

/* Why a total over the subgroups might count somebody twice. Of several reasons, the last here is given. */
enum evd_analysis_overlap {
    EVD_OVERLAP_NONE,
    EVD_OVERLAP_CONTROL,    /* arms in several subgroups have one control */
    EVD_OVERLAP_UNDECLARED, /* nobody has said that the subgroups of participants share nobody */
    EVD_OVERLAP_PARTICIPANTS
};

/* What the files say about a row, apart from its numbers. */
struct evd_pooled_row {
    struct evd_texts times;       /* none if unstated, several if its experiments differ */
    struct evd_text participants; /* the subgroup to which it is limited, unless its heading names that */
    struct evd_text new_since;    /* of its study */
    struct evd_texts arms[2];     /* of the intervention and of the comparator, as the study names them */
    evd_uuid reported_as;         /* a digest of the time and the subgroup that its first result was entered under */
    int year;
    enum evd_study_design design;
    double stated_size;            /* of an estimate: the n beside it; 0: unknown */
    struct evd_text adjusted_for;  /* the covariates of its estimates */
    size_t *results, result_count; /* the `order` of each result that it is made of */
    bool is_change_negated, shares_control, is_crossover, is_disputed;
};

/* A subgroup that is named after an arm, and a name that this arm has had. */
struct evd_renamed_subgroup {
    struct evd_text name, former;
    const struct evd_renamed_subgroup *next;
};

struct evd_pooling {
    struct evd_analysis_result view; /* without what the writers of the plots and the methods give */
    struct evd_meta_result meta;
    const struct evd_pooled_row *details; /* one for each row */
    int better;                           /* the benefit_direction of the effect as it is shown; 0: unconfirmed */
    int rated_better;      /* what a rating rests on: `better`, or else a direction that could mean two things */
    struct evd_text event; /* what the rows count, such as "death"; may be empty */
    struct evd_review_scope scope;
    struct evd_text outcome, unit; /* of the rows */
    bool lacks_outcome_name;       /* its import had none, and nobody has given one since */
    struct evd_text subgroup_by;
    const char *grouping_noun;     /* the same in a sentence; NULL where that is a user's text */
    bool has_imported_study;       /* in the form */
    struct evd_text only_subgroup; /* "Women" or "Rats or Mice", if the total is of no others; may be empty */
    struct evd_text restricted_to; /* "Species: Mouse"; empty without restrictions */
    struct evd_texts subgroup_order;
    const struct evd_renamed_subgroup *renamed_subgroups; /* a list */
    struct evd_unused_result *unused;                     /* a list */
    enum evd_analysis_overlap overlap;
    const struct evd_sd_donors *donors;    /* NULL unless SDs are taken from other studies */
    struct evd_uuids retracted;            /* the studies with rows that have a retracted report */
    struct evd_pooling *without_retracted; /* NULL unless there are any */
    size_t excess_row_count;               /* how many rows there would be, if that is more than the limit */
    const struct evd_text *bias_columns;   /* none unless a row is judged */
    size_t bias_column_count;
    struct evd_name_list opposed_controls; /* the studies whose control is on the other side than the rest */
};

/** In the arena. Borrows its arguments. `data` must hold the analysis's forms and outcomes. */
struct evd_pooling *evd_analysis_pool(const struct evd_analysis *analysis, const struct evd_analysis_plan *plan,
                                      const struct evd_review_data *data, struct evd_arena *arena);

/** The same without leave-one-out, whose time grows with the square of the rows, and without offers of conversions. */
struct evd_pooling *evd_analysis_pool_totals(const struct evd_analysis *analysis, const struct evd_analysis_plan *plan,
                                             const struct evd_review_data *data, struct evd_arena *arena);

/**
 * As evd_analysis_pool_totals, and also without the test of asymmetry and the fits at other correlations, each of which
 * costs as much as a correlated total.
 */
struct evd_pooling *evd_analysis_pool_unchecked(const struct evd_analysis *analysis,
                                                const struct evd_analysis_plan *plan,
                                                const struct evd_review_data *data, struct evd_arena *arena);

/** Does it make another comparison, or lie outside the restrictions? Then the analysis does not miss it. */
bool evd_analysis_study_is_outside(const struct evd_analysis_study *study);

/** Adds the numbers of `meta` to the view. */
void evd_pooling_show_numbers(struct evd_pooling *pooling, struct evd_arena *arena);

/** Why the regression is not fitted. Empty if it is, or if there is none. */
struct evd_text evd_pooling_regression_refusal(const struct evd_meta_result *meta, struct evd_arena *arena);

#endif
