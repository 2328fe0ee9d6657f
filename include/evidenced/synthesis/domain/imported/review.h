/*
 * A review as a file gave it: a team's sheet of results, SyRF's export, a RevMan 5 file or a RevMan data package. Pure.
 *
 * The readers fill this model, and the commands store it. Everything lives in the reader's arena or borrows from the
 * file. Lists keep the file's order and refer to one another by index. An empty text or an enum of 0 was not given.
 * A number is a decimal with a point and no thousands separators, digit for digit as in the file.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_IMPORTED_REVIEW_H
#define EVIDENCED_SYNTHESIS_DOMAIN_IMPORTED_REVIEW_H

#include "evidenced/base/limits.h"
#include "evidenced/base/text.h"
#include "evidenced/records/dictionary.h"

/* A reader refuses a file that exceeds one of these, and names it. */
#define EVD_IMPORTED_FILE_BYTES     (32 * EVD_MIB) /* of a review or a table of results */
#define EVD_IMPORTED_INFLATED_BYTES (64 * EVD_MIB) /* all entries of an archive */
#define EVD_IMPORTED_STUDIES        5000           /* whatever their status */
#define EVD_IMPORTED_REFERENCES     10000          /* of all its studies */
#define EVD_IMPORTED_RESULTS        40000          /* each for one arm or one estimate */
#define EVD_IMPORTED_ANSWERS        500000         /* that a file becomes */
#define EVD_IMPORTED_OUTCOMES       2000           /* of one file */
#define EVD_IMPORTED_RECIPES        2000           /* of one file */
#define EVD_IMPORTED_ROW_SELECTIONS 200     /* of one table: recipes that take or name its rows in their own way */
#define EVD_IMPORTED_CELL_READS     2000000 /* by sent recipes, once for each slot and filter that reads a cell */
#define EVD_IMPORTED_QUESTIONS      200     /* characteristics; likewise bias domains */

#define EVD_IMPORTED_NONE SIZE_MAX /* an index that refers to nothing */

enum evd_imported_kind { EVD_IMPORTED_SHEET, EVD_IMPORTED_REVMAN_5, EVD_IMPORTED_REVMAN_PACKAGE };

enum evd_imported_status { EVD_IMPORTED_INCLUDED, EVD_IMPORTED_EXCLUDED, EVD_IMPORTED_AWAITING, EVD_IMPORTED_ONGOING };

/* What a question is asked about. Each divides the one before it. */
enum evd_described { EVD_DESCRIBES_STUDY, EVD_DESCRIBES_ARM, EVD_DESCRIBES_RESULT };

/* A description, such as "Methods", "Dose" or "Task". */
struct evd_imported_characteristic {
    struct evd_text label;
    enum evd_question_kind kind;  /* text, integer, decimal, or choice, whose options are the distinct values */
    enum evd_described describes; /* which have its values */
    bool has_names;               /* its values name things, so "NR" is a drug and not "not reported" */
};

struct evd_imported_value {
    size_t characteristic;
    struct evd_text text; /* plain text */
};

struct evd_imported_arm {
    struct evd_text name; /* distinct within its study */
    bool is_control;
    size_t control; /* its own control, where the study has several; otherwise EVD_IMPORTED_NONE */
    bool has_sham;
    size_t sham; /* the healthy arm that a normalised mean difference measures it against */
    /* The intervention that it belongs to, if that is not its name: "Placebo" for the arm "Placebo (2)". */
    struct evd_text intervention;
    struct evd_imported_value *values;
    size_t value_count;
};

/* Outcomes with one name are listed once. Some studies may give an SD and others an SE, or analyses may share it. */
struct evd_imported_outcome {
    struct evd_text name, unit;
    struct evd_text title; /* the name without what the import added to tell namesakes apart; empty: the name */
    enum evd_outcome_format format;
    enum evd_benefit_direction better;
    bool is_neither_better;     /* as a person has said */
    enum evd_event_value event; /* only where the file or a person says whether the event is wanted */
    enum evd_score_type score;
    enum evd_effect_measure estimate_type; /* of the format `estimate` */
    bool is_ratio_of_means;                /* the variant of that type */
    struct evd_text ci_level;              /* in percent; empty: 95 */
    enum evd_effect_measure measure;       /* for means or counts, where a person chose it */
    bool pools_ratio_of_means;             /* that variant of the measure */
    bool has_correlated_rows;              /* each result is pooled, and those of a study may share participants */
    bool pools_changes;                    /* which the analysis calculates from its baselines and final scores */
};

/** Do its counts join an SMD, by way of their odds ratio? */
static inline bool evd_imported_outcome_converts_counts(const struct evd_imported_outcome *outcome) {
    return outcome->format == EVD_REPORTED_AS_EVENTS && outcome->measure == EVD_EFFECT_SMD &&
           !outcome->pools_ratio_of_means;
}

enum { EVD_IMPORTED_NUMBERS = EVD_MEASURE_TRUE_NEGATIVES + 1 };

/* One row of an outcome table: one arm's numbers, an estimate, or the numbers of a study with one group. */
struct evd_imported_result {
    size_t outcome;
    struct evd_text time, subgroup;
    size_t effect;                     /* from 1, where its study has several of this outcome and time; otherwise 0 */
    struct evd_text experiment;        /* unless its arms belong to one */
    struct evd_imported_value *values; /* the results of one row share them */
    size_t value_count;
    size_t arm;        /* in its study's arms; an estimate's treatment; or EVD_IMPORTED_NONE */
    size_t comparator; /* an estimate's; otherwise EVD_IMPORTED_NONE */
    /* By enum evd_measure. A ratio and its limits are as people read them; its SE is that of the logarithm. */
    struct evd_text numbers[EVD_IMPORTED_NUMBERS];
    struct evd_text adjusted_for; /* an estimate's covariates */
    struct evd_text note;         /* the file's footnote */
    struct evd_text sheet;        /* where it was read, for messages */
    int64_t row;
};

struct evd_imported_bias_domain {
    struct evd_text name; /* as the file names it */
    bool is_overall;
    bool is_blank; /* its column has at most "Not applicable" */
    /* In a load, where its name does not say what it is. See domains.h. */
    struct evd_text question; /* the id of the form's question that takes it */
    bool is_left_out;
};

struct evd_imported_judgement {
    size_t domain;
    size_t outcome;            /* EVD_IMPORTED_NONE: the whole study */
    struct evd_text judgement; /* as evd_judgement_name gives it */
    struct evd_text support;
    bool is_beside_result;  /* its row has numbers */
    struct evd_text result; /* what a table says was judged, if that is none of the outcomes */
};

struct evd_imported_study {
    struct evd_text label;       /* "Lund 2020"; distinct within the review */
    struct evd_text external_id; /* in the tool that wrote the file */
    int64_t year;
    enum evd_imported_status status;
    struct evd_text reason;           /* for its exclusion */
    struct evd_study_row *references; /* the main report first. A sheet may give none */
    size_t reference_count;
    struct evd_imported_value *values;
    size_t value_count;
    struct evd_text design; /* parallel, cluster, crossover, cohort, caseControl, crossSectional or other */
    struct evd_text cluster_size, icc;
    struct evd_imported_arm *arms;
    size_t arm_count;
    struct evd_imported_result *results;
    size_t result_count;
    struct evd_text *unread_outcomes; /* a row has numbers for these that gave no result; may repeat */
    size_t unread_outcome_count;
    struct evd_imported_judgement *judgements;
    size_t judgement_count;
    struct evd_text sheet; /* where a table first names it */
    int64_t row;
};

struct evd_imported_values {
    struct evd_imported_value *items;
    size_t count;
};

/** The owners of a study's values are its arms, then the study itself, then its results. */
static inline size_t evd_imported_owner_count(const struct evd_imported_study *study) {
    return study->arm_count + 1 + study->result_count;
}

static inline enum evd_described evd_imported_owner_kind(const struct evd_imported_study *study, size_t owner) {
    if (owner == study->arm_count) return EVD_DESCRIBES_STUDY;
    return owner < study->arm_count ? EVD_DESCRIBES_ARM : EVD_DESCRIBES_RESULT;
}

static inline struct evd_imported_values evd_imported_values_of(const struct evd_imported_study *study, size_t owner) {
    if (owner == study->arm_count) return (struct evd_imported_values){study->values, study->value_count};
    if (owner < study->arm_count)
        return (struct evd_imported_values){study->arms[owner].values, study->arms[owner].value_count};
    const struct evd_imported_result *result = &study->results[owner - study->arm_count - 1];
    return (struct evd_imported_values){result->values, result->value_count};
}

/* A pooled result as the file states it, on the scale that people read. */
struct evd_imported_total {
    bool is_given;
    double estimate, lower, upper;
};

struct evd_imported_subgroup {
    struct evd_text name; /* distinct within its analysis, and the `subgroup` of its results */
    struct evd_imported_total published;
};

/*
 * An analysis that the file defines. Its outcome has a name of its own unless it can be shared (shared_outcomes.h).
 * That is how one trial keeps different counts in two analyses.
 */
struct evd_imported_analysis {
    struct evd_text number;     /* "1.2" */
    struct evd_text comparison; /* the title of its group of analyses */
    size_t outcome;
    struct evd_text outcome_title; /* the outcome's name before it was made distinct */
    size_t *left_out;              /* studies with its arms that only other analyses of its outcome have */
    size_t left_out_count;
    struct evd_text intervention, comparator; /* the names of the arms of its results */
    /* Its name, measure, method, conventions, totals, order and axis. The import adds what refers to the project. */
    struct evd_analysis_definition definition;
    struct evd_imported_subgroup *subgroups;
    size_t subgroup_count;
    struct evd_imported_total published;
};

/* Two interventions that the file's design compares. */
struct evd_imported_comparison {
    struct evd_text intervention, comparator;
    struct evd_text title; /* follows the outcome in the name of an analysis; may be empty */
};

enum { EVD_IMPORTED_FINDINGS = 64 };

/* The "3621 (15)" of a row in the file's summary of findings, by which its analysis is recognised. */
struct evd_imported_size {
    double participants;
    int64_t studies;
};

/* Something in the file that the project will not have. */
struct evd_imported_omission {
    struct evd_text where;  /* "Analysis 2.3", "Sheet Pain, row 14" */
    struct evd_text reason; /* a sentence */
    int64_t row;            /* of a table; 0: none */
};

enum evd_imported_topic {
    EVD_IMPORTED_ASKS_CONTROL,
    EVD_IMPORTED_ASKS_DIRECTION,
    EVD_IMPORTED_ASKS_SPREAD, /* SD or SE */
    EVD_IMPORTED_ASKS_COLUMN,
    EVD_IMPORTED_ASKS_OTHER,
    EVD_IMPORTED_ASKS_VALUE, /* what one value of a column means */
    EVD_IMPORTED_ASKS_ARM    /* which intervention an arm belongs to */
};

struct evd_imported_option {
    struct evd_text value, label;
};

/* What the file does not say, or a reading that a person may correct. It stays listed once it is answered. */
struct evd_imported_question {
    struct evd_text id; /* the same at every reading: "control", "direction:Pain", "spread:Pain", "column:Sheet1:3" */
    enum evd_imported_topic topic;
    struct evd_text text;
    struct evd_imported_option *options; /* none: any text */
    size_t option_count;
    struct evd_text answer;   /* the value in force, given or read */
    bool is_open;             /* nothing is imported until it is answered */
    bool is_doubt;            /* likewise, but a preview reads the file by `answer` until then */
    bool changes_no_number;   /* of a doubt: it does not stop the import, and leaves the analyses unconfirmed instead */
    struct evd_text outcome;  /* the name of the only outcome that a doubt concerns; empty: it may concern any */
    struct evd_text proposal; /* the likeliest answer to a doubt; empty: a person has to choose */
};

/* An answer to the question with that id. The id "direction" also answers each "direction:…" that has none, and so on.
 */
struct evd_imported_choice {
    struct evd_text id, value;
};

struct evd_imported_differing_value {
    struct evd_text text; /* empty: the cell is empty */
    size_t row_count;
};

enum { EVD_IMPORTED_SHOWN_ROWS = 300, EVD_IMPORTED_SHOWN_VALUES = 100 }; /* of a table; of a column */

struct evd_imported_column {
    struct evd_text letter, heading;
    struct evd_text meaning;  /* in words: "Mean of the control arm" */
    struct evd_text question; /* the id of the question that changes it; empty if only a recipe can */
    struct evd_text examples[3];
    bool is_hidden;
    struct evd_imported_differing_value *values; /* only if the file `shows_cells` */
    size_t value_count;
    size_t other_row_count; /* with further values */
};

struct evd_imported_row {
    int64_t number;
    struct evd_texts cells; /* each cut to EVD_LIMIT_NAME_BYTES */
};

/* How one sheet was read. */
struct evd_imported_table {
    struct evd_text name;
    struct evd_text sheet;  /* that it stands in, as a recipe names it; empty outside a workbook */
    struct evd_text layout; /* in words: "A row for each arm" */
    bool is_read;
    size_t row_count;
    int64_t first_row, last_row; /* of its data */
    struct evd_imported_column *columns;
    size_t column_count;
    struct evd_imported_row *shown_rows; /* only if the file `shows_cells` */
    size_t shown_row_count;
};

struct evd_imported_slot {
    struct evd_text name, text;
    size_t arm; /* from 1; 0: none */
};

struct evd_imported_slotted_row {
    int64_t number;
    struct evd_imported_slot *slots;
    size_t slot_count;
};

struct evd_imported_untaken_row {
    int64_t number;
    bool is_filtered; /* otherwise it is incomplete */
};

enum { EVD_IMPORTED_SLOTTED_ROWS = 3 };

/* What one recipe took from its rows. */
struct evd_imported_yield {
    size_t table;
    struct evd_texts outcomes;
    size_t taken, filtered, incomplete, continued;
    struct evd_imported_untaken_row *untaken; /* the first EVD_IMPORTED_SHOWN_ROWS */
    size_t untaken_count;
    struct evd_imported_slotted_row first_rows[EVD_IMPORTED_SLOTTED_ROWS];
    size_t first_row_count;
};

enum { EVD_IMPORTED_DIFFERENCES = 12, EVD_IMPORTED_DIFFERING_VALUES = 8 }; /* listed for an outcome; for a column */

/* A column in which the rows of one outcome differ. Its question has its meaning, and says whether that is in doubt. */
struct evd_imported_difference {
    struct evd_text outcome, heading, question;
    struct evd_imported_differing_value values[EVD_IMPORTED_DIFFERING_VALUES];
    size_t value_count;
    size_t other_row_count; /* with further values */
};

struct evd_imported_review {
    enum evd_imported_kind kind;
    struct evd_text format, encoding; /* of a table: "csv", "tsv" or "xlsx", and an iconv name */
    struct evd_text title, doi;
    enum evd_question_type question_type;
    enum evd_review_subjects subjects;
    struct evd_text published_on, searched_on; /* YYYY, YYYY-MM or YYYY-MM-DD */
    struct evd_imported_study *studies;
    size_t study_count;
    struct evd_imported_characteristic *characteristics;
    size_t characteristic_count;
    struct evd_imported_outcome *outcomes;
    size_t outcome_count;
    struct evd_imported_bias_domain *bias_domains;
    size_t bias_domain_count;
    bool judges_very_high;                  /* a judgement that is read as critical has that name, as in ROBINS-E */
    bool numbers_effects;                   /* so its form asks for the number, also for the studies that come later */
    bool has_disjoint_subgroups;            /* those of one study share no participant */
    struct evd_imported_analysis *analyses; /* none: the import proposes them */
    size_t analysis_count;
    const struct evd_imported_comparison *comparisons; /* only these are proposed, in this order; none: any */
    size_t comparison_count;
    struct evd_text pooled_time;   /* the only time of the proposed correlated rows; empty: all but the baseline */
    struct evd_syrf_reading *syrf; /* NULL for other files */
    struct evd_imported_size findings[EVD_IMPORTED_FINDINGS];
    size_t finding_count;
    struct evd_imported_omission *omissions;
    size_t omission_count;
    struct evd_imported_question *questions;
    size_t question_count;
    struct evd_imported_table *tables;
    size_t table_count;
    struct evd_imported_difference *differences; /* by outcome, and there the likeliest to matter first */
    size_t difference_count;
    struct evd_text recipes;           /* those in force, as a JSON list; empty if there are none */
    struct evd_imported_yield *yields; /* one for each of them */
    size_t recipe_count;
    struct evd_imported_choice *recipe_choices; /* the given answers that can be sent with these recipes */
    size_t recipe_choice_count;
    const bool *is_choice_used; /* by the reader, also without a question. Parallel to the file's, or NULL */
    struct evd_text obstacle;   /* only if the file `shows_cells`: why it was not read to its end */
};

#endif
