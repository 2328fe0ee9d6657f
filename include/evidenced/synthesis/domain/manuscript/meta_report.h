/* A meta-analysis with all that its sentences, plots and files say about it. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_META_REPORT_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_META_REPORT_H

#include "evidenced/base/buffer.h"
#include "evidenced/synthesis/domain/analysis/meta.h"
#include "evidenced/synthesis/domain/analysis/time_words.h"
#include "evidenced/synthesis/domain/small_studies/small_studies.h"
#include "evidenced/synthesis/domain/wording/name_list.h"
#include "evidenced/synthesis/domain/wording/review_words.h"

enum evd_meta_direction { EVD_META_DIRECTION_UNKNOWN, EVD_META_LOWER_IS_BETTER, EVD_META_HIGHER_IS_BETTER };

/* An included study that has no row. Studies with equal reasons are listed together. */
struct evd_meta_omission {
    struct evd_text label, reason;
    bool is_unsought; /* that is about the form and not the study, so a plot only counts it */
};

/* The arms on one side of a row, as the study names them. */
struct evd_meta_arm_names {
    const struct evd_text *items;
    size_t count;
};

/* What the files say about a row, apart from its numbers. */
struct evd_meta_row_detail {
    const struct evd_meta_time *times; /* of its results: none if unstated, several if its experiments differ */
    size_t time_count;
    struct evd_meta_arm_names treated, controls;
    bool is_crossover;
    bool is_observational;        /* and other rows are not known to be */
    double stated_size;           /* the n beside a reported estimate; 0: unknown */
    struct evd_text adjusted_for; /* its covariates */
    int year;                     /* of publication, or 0 */
    bool is_change_negated;       /* the paper gives the change with the opposite sign */
    bool is_disputed;             /* a final answer behind it */
    bool is_new;                  /* the study is not in the version that `new_since` names */
    bool is_of_some_participants; /* such as the men; its label names them */
    bool shares_control;          /* another row of its study has the same, undivided control group */
};

/* Effects and years ascend, weights descend. Rows without the value come last, and ties keep their given order. */
enum evd_meta_order { EVD_META_ORDER_GIVEN, EVD_META_ORDER_YEAR, EVD_META_ORDER_EFFECT, EVD_META_ORDER_WEIGHT };

/* On the natural scale. An end is ignored if the axis cannot show it, such as a ratio of 0. */
struct evd_meta_axis_ends {
    bool has_lower, has_upper;
    double lower, upper;
};

/* Borrows everything. Any text may be empty. */
struct evd_meta_report {
    const struct evd_meta_result *result;
    const struct evd_small_studies *small_studies; /* of that result; may be NULL */
    struct evd_text title, intervention, comparator, outcome, unit, subgroup_by;
    struct evd_text number;        /* the analysis's, unless `title` begins with it; may be empty */
    struct evd_text only_subgroup; /* as in evd_pooling */
    bool lacks_outcome_name;       /* likewise */
    const char *grouping_noun;     /* "time point"; may be empty; NULL where `subgroup_by` is a user's text */
    bool has_imported_study;       /* nobody looked for the outcome in its reports */
    enum evd_meta_direction direction;
    bool is_unconfirmed;   /* nobody has said which side is better */
    bool has_doubts;       /* it rests on a reading of an imported file that nobody has confirmed */
    struct evd_text event; /* what the rows count, such as "death" */
    struct evd_review_scope scope;
    bool omits_cautions; /* in its plots, because the text around them has those */
    bool omits_high_risk, omits_by_choice, omits_other_subgroups;
    bool omits_critical_risk;
    struct evd_name_list
        at_critical_risk;          /* the studies with such results, if a person or a proposal decided on them */
    size_t other_score_count;      /* studies with final scores where changes are pooled, or the reverse */
    struct evd_text restricted_to; /* as in evd_pooling */
    struct evd_name_list opposed_controls;              /* likewise */
    const struct evd_analysis_conversions *conversions; /* the definition's; may be NULL if no row is converted */
    const struct evd_text *bias_columns;                /* the names of the rows' judgements, such as "Overall" */
    size_t bias_column_count;
    const struct evd_meta_omission *omissions;
    size_t omission_count;
    const struct evd_meta_omission *notes; /* footnotes on studies that do have a row */
    size_t note_count;
    const struct evd_meta_row_detail *details; /* one for each row, or NULL */
    const struct evd_text *listed_times;       /* those that the definition asks for, one of which the title may name */
    size_t listed_time_count;
    bool has_overlap;        /* some participants are in several subgroups, which rules out a total */
    size_t excess_row_count; /* if there are more rows than EVD_LIMIT_ANALYSIS_ROWS, how many in all; else 0 */
    enum evd_meta_order order;
    const struct evd_text *subgroup_order; /* names that come first; the other subgroups keep the result's order */
    size_t subgroup_order_count;
    struct evd_meta_axis_ends axis;
    struct evd_text new_since; /* for the note on rows that are marked as new */
};

/** The title. An "at 3 years" in it gives way to the times that were pooled, or their range is added. */
const char *evd_meta_title(const struct evd_meta_report *report, struct evd_arena *arena);

/** The same for a plot or a file, with the analysis's number once at its start. */
const char *evd_meta_numbered_title(const struct evd_meta_report *report, struct evd_arena *arena);

/** Does that title name the comparison, or the pooled times? */
bool evd_meta_title_states_sides(const struct evd_meta_report *report, struct evd_arena *arena);
bool evd_meta_title_states_times(const struct evd_meta_report *report, struct evd_arena *arena);

/** Indexes of the result's subgroups, and of its rows, from the top of the forest plot to its bottom. */
const size_t *evd_meta_subgroup_order(const struct evd_meta_report *report, struct evd_arena *arena);
const size_t *evd_meta_row_order(const struct evd_meta_report *report, struct evd_arena *arena);

#endif
