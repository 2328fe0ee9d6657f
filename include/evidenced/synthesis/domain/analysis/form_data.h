/* What analyses need of a form's included studies: a summary of their gold that outlives the reader's batches. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_FORM_DATA_H
#define EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_FORM_DATA_H

#include "evidenced/base/memo.h"
#include "evidenced/synthesis/domain/analysis/views.h"
#include "evidenced/synthesis/domain/conversion/formulas.h"
#include "evidenced/synthesis/domain/identity/arms.h"
#include "evidenced/synthesis/domain/identity/exclusions.h"
#include "evidenced/synthesis/domain/identity/gold.h"
#include "evidenced/synthesis/domain/identity/plan.h"
#include "evidenced/synthesis/domain/results/form_study.h"
#include "evidenced/synthesis/domain/wording/review_words.h"

/* The list of the two arms that stand in for those that an estimate does not name. */
#define EVD_UNNAMED_ARMS SIZE_MAX

/* These structs are cached and hashed: a new pointer must point into the arena of its study, and needs a line in
 * data_digest.c. */

/* An answer to one of the form's `moderators`. Both texts are empty if there is none. */
struct evd_trait {
    struct evd_text name;  /* as it is shown */
    struct evd_text value; /* the id of the choice, or the number */
};

/** Accepts NULL. */
static inline struct evd_trait evd_trait_at(const struct evd_trait *traits, size_t question) {
    return traits == NULL ? ((struct evd_trait){EVD_TEXT(""), EVD_TEXT("")}) : traits[question];
}

struct evd_study_arm {
    struct evd_term name;
    struct evd_arm_identity identity;
    struct evd_group experiment;
    size_t list;                          /* only arms of one list are compared */
    const struct evd_study_arm *control;  /* the one that it names, or NULL */
    const struct evd_study_arm *original; /* that RevMan's import made it a copy of, or NULL */
    const struct evd_study_arm *sham;     /* the healthy arm that it names, or NULL */
    bool is_control;
    bool has_several_shams;   /* then `sham` is NULL */
    bool is_sham;             /* another arm names it so */
    struct evd_trait *traits; /* its own answers to the form's `moderators`, and its experiment's; may be NULL */
};

/** Is `other` its control? That is the one it names, or else any control in its list. Being a sham implies neither
 * role. */
static inline bool evd_study_arm_has_control(const struct evd_study_arm *arm, const struct evd_study_arm *other) {
    if (arm->control != NULL) return other == arm->control;
    return !arm->is_control && !arm->is_sham && other->is_control && !other->is_sham && other->list == arm->list;
}

/** NULL: nobody has sorted it. */
static inline const struct evd_arm_assignment *
evd_study_arm_assignment(const struct evd_sorted_arms *sorted, evd_uuid study, const struct evd_study_arm *arm) {
    return evd_arm_assignment_of(sorted, study, arm->name, &arm->identity);
}

/* A study's design, as far as the analyses distinguish designs. */
enum evd_study_design {
    EVD_DESIGN_UNSTATED,
    EVD_DESIGN_TRIAL, /* parallel, cluster or crossover */
    EVD_DESIGN_COHORT,
    EVD_DESIGN_CASE_CONTROL,
    EVD_DESIGN_CROSS_SECTIONAL,
    EVD_DESIGN_OTHER
};

static inline bool evd_design_is_observational(enum evd_study_design design) {
    return design == EVD_DESIGN_COHORT || design == EVD_DESIGN_CASE_CONTROL || design == EVD_DESIGN_CROSS_SECTIONAL;
}

/* What a conversion can use of a median, or of a mean or an estimate that lacks only its spread. */
struct evd_convertible {
    struct evd_five_numbers five;
    struct evd_reported_test test;
};

struct evd_study_result {
    evd_uuid key;     /* the same in later publications; nil unless its gold is identified */
    size_t element;   /* that holds its numbers */
    bool is_doubtful; /* its outcome was typed under a name that two have had */
    enum evd_result_type type;
    enum evd_omission_reason reason;
    bool is_blank;                          /* nothing is entered, so `type` means nothing */
    const struct evd_study_arm *arm;        /* of an estimate: its treatment. NULL for a single group */
    const struct evd_study_arm *comparator; /* of an estimate */
    struct evd_term outcome, time, unit;
    struct evd_group subgroup;
    evd_uuid variant; /* these two as in struct evd_result */
    struct evd_text description;
    int64_t effect;                   /* the number that its row states, or 0 */
    evd_uuid experiment;              /* the key of the name that its row states, or nil */
    struct evd_trait *traits;         /* its answers to the form's `moderators` about results; may be NULL */
    int estimate_type, score, better; /* effect_measure, score_type and benefit_direction; 0: unknown */
    const char *estimate_flag;        /* of the measure's row, if the estimate is of a variant of `estimate_type` */
    bool states_better;               /* a reviewer answered it, so it is not only the outcome list's */
    bool is_crossover, is_from_figure, is_percent;
    enum evd_study_design design;
    enum evd_spread_method spread_method;
    double design_effect; /* 1 without clusters; NaN if their size or ICC is missing */
    double value, spread; /* of an estimate: on the scale of the analysis, and its SE */
    double participants, person_time;
    const struct evd_convertible *convertible; /* NULL for other results */
    size_t order;                              /* among all results of its study, also those that are not kept */
    struct evd_text printed, adjusted_for;     /* of an estimate: its numbers and covariates as they were entered */
    bool is_asked_in_arm;                      /* an estimate whose `participants` may be those of one arm */
    struct evd_analysis_number *numbers;       /* with `keeps_sources` */
    size_t number_count;
};

static inline bool evd_study_result_lacks_spread(const struct evd_study_result *result) {
    return result->convertible != NULL && result->type != EVD_RESULT_MEDIAN;
}

/** Does it have a p or t value in place of its spread? */
bool evd_study_result_has_test(const struct evd_study_result *result);

/* A row of evd_bias_rows. */
struct evd_appraised_result {
    struct evd_text name;
    struct evd_text summary; /* with `keeps_sources`: its overall rating and points in words; may be empty */
    size_t tool;
    enum evd_judgement *judgements;
    enum evd_judgement risk;
    int64_t points, most_points;         /* of a tool that has points */
    struct evd_judged_outcome *outcomes; /* that `name` begins with, at most one of each form */
    size_t outcome_count;
    struct evd_judged_subjects subjects; /* of `name` */
    size_t first_element, end_element;   /* of the table of results that it is in; both 0: it is in none */
    bool is_of_table;                    /* it judges that table as a whole */
    bool is_doubtful;                    /* as of a result */
};

struct evd_analysed_tool {
    struct evd_text id, name, cut_offs; /* the last in words */
    struct evd_text *columns;           /* the items, then the overall judgement if there is one */
    size_t column_count;
    bool has_overall, has_domains, has_points;
};

struct evd_study_data {
    struct evd_study_data *next;
    evd_uuid id;
    struct evd_text label;
    struct evd_text new_since; /* the name of the version being updated, if it has gold and that version lacks it */
    enum evd_omission_reason reason; /* why it has no gold to analyse */
    struct evd_study_arm *arms;
    struct evd_study_result *results;
    struct evd_appraised_result *bias_rows;     /* the complete ones */
    struct evd_appraised_result *critical_rows; /* see evd_bias_row_is_critical */
    size_t arm_count, result_count, bias_count, critical_count;
    struct evd_trait *traits; /* its answers to the form's `moderators`; NULL with a reason */
    bool *disputed;           /* by the `order` of its results, for the caller; NULL without a dispute */
    size_t disputed_count;
    struct evd_term *typed_outcomes; /* the names that the form does not offer, also of results that are not kept */
    size_t typed_outcome_count;
    struct evd_term *untaken_outcomes; /* it reports these, but Move in left their results out */
    size_t untaken_outcome_count;
    int64_t form_seq;       /* the version of the form that its reviewers answered */
    int64_t first_final_ms; /* when its oldest final answer was published */
    bool is_imported;       /* its first final answers came from a file */
    bool is_corrected;      /* its final answers are not the first ones */
    int year;               /* of publication, or 0 */
    bool is_retracted;      /* any of its reports */
    /* Of its arms, appraisals and results, which therefore must not change. May be NULL. */
    const struct evd_summary_digests *digests;
};

struct evd_event_meaning {
    struct evd_text name; /* may be empty */
    int value;            /* an event_value; 0: nobody has stated the event */
};

struct evd_listed_event {
    evd_uuid outcome; /* the key of its term */
    struct evd_event_meaning meaning;
};

struct evd_form_data {
    struct evd_form_data *next;
    evd_uuid id;
    struct evd_text name;
    struct evd_study_data *studies, *last_study; /* in the order of their labels */
    struct evd_uuid_map by_study;
    struct evd_moderator_question *moderators;
    struct evd_listed_event *events;
    size_t event_count;
    struct evd_uuid_map offered_outcomes; /* by the keys of their names */
    struct evd_analysed_tool *tools;
    size_t study_count, moderator_count, tool_count;
    bool has_results, has_arm_moderators, has_result_moderators;
};

struct evd_review_data {
    struct evd_arena *arena;
    struct evd_form_data *forms;
    struct evd_uuid_map outcomes;         /* those to keep; without an arena: all */
    struct evd_uuid_map previous_reports; /* that the version being updated included; without an arena: no update */
    struct evd_text previous_name;
    int64_t previous_until_ms; /* if that version screened nothing in: its end, up to which every record is its own */
    struct evd_review_scope scope;
    const struct evd_glossary *glossary; /* that labelled the gold and the plan; may be NULL */
    struct evd_doubtful_names doubts;    /* of the plan */
    struct evd_moved_exclusions moved;   /* likewise */
    const struct evd_memo *memo;         /* for slow fits; may be NULL */
    bool keeps_sources;
    bool describes_rows;   /* an analysis gives each row its `descriptions` */
    bool keeps_appraisals; /* also of the forms that no analysis names */
    size_t item_count;     /* past EVD_MOST_ANALYSED_ITEMS nothing more is added, and the data must not be used */
};

/** Keep the results of these analyses' outcomes, and of those of earlier calls, only. Call it before adding studies. */
void evd_review_data_restrict(struct evd_review_data *data, const struct evd_analysis_plan *plan,
                              const struct evd_analysis *analyses, size_t count);

/** Copies the study's summary to the data's arena, if it is included. */
void evd_review_data_add(struct evd_review_data *data, const struct evd_result_form *form,
                         const struct evd_result_study *study, struct evd_arena *scratch);

/** SizeLimitExceeded if the data are incomplete. */
struct evd_outcome evd_review_data_refuse(const struct evd_review_data *data, struct evd_arena *arena);

/** NULL if the form has no included study. */
struct evd_form_data *evd_review_data_form(const struct evd_review_data *data, evd_uuid form);

#endif
