/* A form and its studies at a cut, as the result tables, the checks and the analyses take them. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_FORM_STUDY_H
#define EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_FORM_STUDY_H

#include "evidenced/domain/studies/study_label.h"
#include "evidenced/synthesis/domain/results/bias_table.h"
#include "evidenced/synthesis/domain/results/marks.h"

struct evd_result_form {
    evd_uuid id;
    struct evd_text name;
    const struct evd_definition *definition; /* the newest at the cut */
    struct evd_dataset dataset;
    struct evd_effect_form effects;
    struct evd_bias_form bias;
    bool has_figures;           /* the gold of an included study has a number from a figure */
    bool asks_checks;           /* at the cut */
    struct evd_uuids item_keys; /* of `definition`, if the form has ever asked for checks */
    /* Read only for the tables that mark their rows. */
    bool has_disputed_effects;            /* for the caller */
    struct evd_uuids retracted;           /* the studies with gold and a retracted report */
    struct evd_uuid_map critical_effects; /* by evd_critical_effect_key; may be zero */
};

/* A study in a stage of the form, or one that a reader might miss there. */
struct evd_result_study {
    const struct evd_labelled_study *labelled;
    bool is_included;                     /* it is in a stage of the form */
    enum evd_omission_reason reason;      /* why it has no gold */
    const struct evd_study *study;        /* as it is stored now; may be NULL without gold */
    const struct evd_gold_snapshot *gold; /* NULL: it has none to export, and the rest is zero */
    struct evd_name gold_state;
    struct evd_elements elements;
    /* These four depend on the caller, so no cached summary may. */
    struct evd_items queried, differing;
    struct evd_marks marks;
    bool has_lost_reviewer;
    /* Read only for analyses. */
    int64_t answered_seq;                      /* the newest version of the form that a reviewer answered; 0: unknown */
    bool is_retracted;                         /* any of its reports, at the time of the data */
    const struct evd_untaken_outcome *untaken; /* whose results Move in left out of this form */
    size_t untaken_count;
    struct evd_effect_table effects;
    struct evd_bias_row *bias_rows;
    size_t bias_count;
};

/** From the elements of a study that has gold: its effects, its judgements and its marks, in the arena. */
void evd_result_study_tabulate(struct evd_result_study *study, const struct evd_result_form *form,
                               struct evd_arena *arena);

/** The study's rows of left-out.csv, in the arena. Returns their number. */
size_t evd_result_study_omissions(const struct evd_result_study *study, struct evd_arena *arena,
                                  struct evd_omission **ret_omissions);

#endif
