/*
 * What the readers of RevMan 5 files (xml.c), of their exported tables (table.c) and of RevMan data packages
 * (package.c) share: a builder of the imported review.
 *
 * Errors go to the builder's source. After one, the functions that add something do nothing.
 */
#ifndef SYNTHESIS_FORMATS_REVMAN_REVMAN_H
#define SYNTHESIS_FORMATS_REVMAN_REVMAN_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/imported/names.h"
#include "evidenced/synthesis/domain/imported/review.h"
#include "evidenced/synthesis/domain/wording/names.h"
#include "formats/input/source.h"

enum {
    EVD_REVMAN_ROWS = EVD_IMPORTED_RESULTS / 2, /* of all analyses; a row has up to two results */
    EVD_REVMAN_ANSWERS = 100000,                /* characteristics and judgements of all studies */
    EVD_REVMAN_OMISSIONS = 10000,
    EVD_REVMAN_NAME_BYTES = EVD_LIMIT_NAME_BYTES - 40 /* leaves room for what makes a name distinct */
};

struct evd_review_file;

/* The arms of one row, as indexes into its study's. */
struct evd_revman_pair {
    size_t intervention, comparator;
};

struct evd_revman_study {
    struct evd_imported_study study; /* without the lists that grow here */
    struct evd_buffer arms, results;
    size_t index, pair_count;
};

/* An omission that asks for an outcome's direction. */
struct evd_revman_direction_note {
    size_t outcome, omission;
};

struct evd_revman_builder {
    struct evd_source *source;
    struct evd_text encoding; /* as it was given; may be empty */
    struct evd_arena *arena;
    struct evd_imported_review review; /* without the lists that grow here */
    struct evd_buffer studies;         /* of pointers */
    struct evd_buffer outcomes, analyses, omissions, direction_notes;
    struct evd_uuid_map named; /* see evd_revman_key */
    bool takes_ratios_of_means;
    size_t reference_count, row_count, answer_count, analysis_count;
};

/* A number of this size or more is unreadable. */
#define EVD_REVMAN_LARGEST 1e12

/* A buffer as a list of one type. Adding may move the items. */
#define EVD_REVMAN_ITEMS(buffer, type) ((type *)(void *)(buffer).bytes)
#define EVD_REVMAN_COUNT(buffer, type) ((buffer).size_bytes / sizeof(type))

static inline struct evd_buffer evd_revman_list(struct evd_arena *arena) {
    return evd_buffer_of(arena, 0);
}

void evd_revman_builder_init(struct evd_revman_builder *builder, struct evd_source *source,
                             enum evd_imported_kind kind);
struct evd_imported_review evd_revman_builder_finish(struct evd_revman_builder *builder);

/** The key in `named` of a name of some kind, within `owner`. It ignores case, as the analyses do. */
evd_uuid evd_revman_key(struct evd_revman_builder *builder, const char *kind, size_t owner, struct evd_text name);

/** A copy of the name on one line. If it is taken among those of its kind, " (SUFFIX)" or a number follows. */
struct evd_text evd_revman_distinct(struct evd_revman_builder *builder, const char *kind, size_t owner,
                                    struct evd_text name, struct evd_text suffix);

/** A trimmed copy on one line, made to fit EVD_REVMAN_NAME_BYTES. */
struct evd_text evd_revman_name(struct evd_revman_builder *builder, struct evd_text text);

/** Is `count` still below the limit? If not, the file is refused. False also after any other error. */
bool evd_revman_has_room(struct evd_revman_builder *builder, size_t count, size_t limit, const char *what);

/** Refuse a package whose `file` ends inside a `part`, such as "row" 7. */
void evd_revman_fail_cut(struct evd_revman_builder *builder, struct evd_text file, const char *part, int64_t number);

/** List something as not taken, once. Copies `where`. */
void evd_revman_omit(struct evd_revman_builder *builder, struct evd_text where, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/** The study to which the file refers by `id`, or NULL. */
struct evd_revman_study *evd_revman_find_study(struct evd_revman_builder *builder, struct evd_text id);

/* These copy their texts. */

/** NULL after an error. */
struct evd_revman_study *evd_revman_add_study(struct evd_revman_builder *builder, struct evd_text id,
                                              struct evd_text label, struct evd_text year,
                                              enum evd_imported_status status);
void evd_revman_add_value(struct evd_revman_builder *builder, struct evd_revman_study *study, struct evd_text label,
                          struct evd_text text);
void evd_revman_set_reason(struct evd_revman_builder *builder, struct evd_revman_study *study, struct evd_text text);

/** RevMan's code for whether a study's data are published. */
void evd_revman_add_data_source(struct evd_revman_builder *builder, struct evd_revman_study *study,
                                struct evd_text code);

/* In the words of either format. */
struct evd_revman_judgement {
    struct evd_text domain, judgement, support;
};

/** One that the whole study already has is not repeated for a result. `outcome` may be EVD_IMPORTED_NONE. */
void evd_revman_add_judgement(struct evd_revman_builder *builder, struct evd_revman_study *study, size_t outcome,
                              struct evd_revman_judgement given);

/** Add the references of a RIS file, whose tag NS has the id of each one's study. `where` names it in messages. */
void evd_revman_add_references(struct evd_revman_builder *builder, struct evd_text ris, struct evd_text where);

/** List, once, that references have fields for which a report has no place. */
void evd_revman_omit_reference_details(struct evd_revman_builder *builder);

/* Analyses, in analysis.c. A number that the file does not give is NAN. */

enum evd_revman_type { EVD_REVMAN_DICHOTOMOUS, EVD_REVMAN_CONTINUOUS, EVD_REVMAN_GENERIC, EVD_REVMAN_O_E };

enum evd_revman_use { EVD_REVMAN_EVERYWHERE, EVD_REVMAN_IN_SUBGROUP_ONLY, EVD_REVMAN_IN_TOTAL_ONLY };

struct evd_revman_arm {
    double events, n, mean, sd;
};

struct evd_revman_row {
    struct evd_revman_study *study;
    size_t subgroup; /* or EVD_IMPORTED_NONE */
    enum evd_revman_use use;
    struct evd_revman_arm arms[2];
    double estimate, se, o_e, variance;
    double shown;          /* the effect that RevMan calculated, as people read it */
    bool is_not_estimable; /* RevMan says so */
    struct evd_text note;
    struct evd_revman_judgement *judgements;
    size_t judgement_count;
};

/* An analysis as the file states it. Borrows its texts, which must live as long as the review. */
struct evd_revman_analysis {
    enum evd_revman_type type;
    struct evd_text number, comparison, name;
    struct evd_text groups[2], graph_labels[2];
    struct evd_text measure, method, unit, order;
    bool is_log, is_random, is_reml, is_hartung_knapp, swaps_events, has_total, has_subtotals;
    bool has_plot_settings, has_prediction_interval;
    double level_percent;
    struct evd_imported_total published;
    struct evd_buffer subgroups; /* of struct evd_imported_subgroup */
    struct evd_buffer rows;      /* of struct evd_revman_row */
};

/** A decimal number, perhaps with an exponent. NAN for any other text. */
double evd_revman_number(struct evd_text text);

/** Not given unless the numbers are an estimate in an interval. RevMan writes zeros where it has none. */
struct evd_imported_total evd_revman_total(double estimate, double lower, double upper);

/** Start an analysis. NULL after an error. */
struct evd_revman_analysis *evd_revman_analysis_new(struct evd_revman_builder *builder, enum evd_revman_type type,
                                                    struct evd_text number);

/** Returns its index. Subgroups count towards the limit on rows. */
size_t evd_revman_add_subgroup(struct evd_revman_builder *builder, struct evd_revman_analysis *analysis,
                               struct evd_text name, struct evd_imported_total published);
void evd_revman_add_row(struct evd_revman_builder *builder, struct evd_revman_analysis *analysis,
                        const struct evd_revman_row *row);

/** Add the analyses of whole comparisons to the review, with their outcomes and results. Empties the list of pointers.
 */
void evd_revman_add_analyses(struct evd_revman_builder *builder, struct evd_buffer *list);

struct evd_revman_arms {
    struct evd_text intervention, comparator;
    bool is_corrected; /* see evd_revman_correct_groups */
};

/**
 * The arms of each analysis of one comparison. Labels that RevMan proposes, such as "Experimental", give way to the
 * names that the comparison's other analyses share, or else to those in its title. One that stays gets the comparison's
 * number, if an earlier comparison of other studies has it too.
 */
const struct evd_revman_arms *evd_revman_arms_of(struct evd_revman_builder *builder,
                                                 const struct evd_revman_analysis *const *analyses, size_t count);
bool evd_revman_are_default_arms(const struct evd_text groups[2]);

/** The direction that the labels under a plot state, or 0. In direction.c. */
enum evd_benefit_direction evd_revman_direction(const struct evd_text groups[2], const struct evd_text graph_labels[2]);

/**
 * Replace a plot's label that stands where an arm's name belongs, such as "Favours zinc", by the name in it. That is
 * empty if the label names the other arm. False if there was no such label.
 */
bool evd_revman_correct_groups(struct evd_text groups[2], struct evd_arena *arena);

/**
 * Whether an outcome's event is wanted or unwanted, as its direction of benefit implies. 0 unless the outcome is a
 * count, a rate or a hazard with a direction.
 */
enum evd_event_value evd_revman_event(const struct evd_imported_outcome *outcome);

/** Sets the review's questions: a doubt for each analysis whose scale has the opposite direction in another. */
void evd_revman_ask_about_opposed(const struct evd_review_file *file, struct evd_imported_review *review,
                                  struct evd_arena *arena);

/* The three formats. */

void evd_revman_read_xml(struct evd_revman_builder *builder);
bool evd_revman_is_package(struct evd_text content, struct evd_arena *scratch);
void evd_revman_read_package(struct evd_revman_builder *builder);
bool evd_revman_is_table(struct evd_text content);
void evd_revman_read_table(struct evd_revman_builder *builder);

#endif
