/* A definition, prepared for look-ups: which results it asks for, and in which subgroup. Pure. */
#ifndef SYNTHESIS_DOMAIN_ANALYSIS_RULES_H
#define SYNTHESIS_DOMAIN_ANALYSIS_RULES_H

#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "evidenced/synthesis/domain/analysis/form_data.h"
#include "evidenced/synthesis/domain/analysis/meta_row.h"
#include "evidenced/synthesis/domain/analysis/sorted_names.h"
#include "evidenced/synthesis/domain/conversion/choices.h"
#include "synthesis/domain/selection/restrictions.h"

#define EVD_NO_QUESTION SIZE_MAX
#define EVD_NOT_LISTED  SIZE_MAX

/* 12 weeks are a little less than 3 months, so times that differ by less than this share are reported. */
#define EVD_NEAR_TIME 0.1

/* What divides a study between subgroups. */
enum evd_split { EVD_SPLIT_NONE, EVD_SPLIT_RESULTS, EVD_SPLIT_ARMS };

struct evd_analysis_rules {
    const struct evd_analysis_definition *definition;
    const struct evd_form_data *form;
    const struct evd_form_data *all_forms; /* a list; any of them may judge a result critical */
    const struct evd_glossary *glossary;   /* may be NULL */
    struct evd_review_scope scope;
    struct evd_sorted_names names;
    struct evd_sorted_arms arms;
    /* To the items of the sorting and the definition. Outcomes and times have the keys of the review's own names. */
    struct evd_uuid_map outcomes, times, scales, changes, signs, subgroups, bias_results, namesakes;
    struct evd_uuid_map healthy_values; /* by evd_assignment_key of study and unit */
    struct evd_uuid_map directions; /* of subgroups by outcome or scale: to the benefit_direction of their results */
    struct evd_term unit;
    struct evd_term *named_outcomes; /* parallel to the definition's outcomes */
    uint64_t outcome_bits;           /* a Bloom filter of the names that may be sorted as one of them */
    bool has_imported_study;         /* in the form */
    struct evd_term only_outcome;    /* empty if the definition names several */
    const struct evd_meta_measure_info *measure;
    int better; /* the benefit_direction to which results are aligned; 0: unknown. It may be in an outcome's own words
                 */
    struct evd_event_meaning event; /* of the first outcome that has one; none unless the measure is of events */
    struct evd_term event_outcome;  /* that outcome */
    struct evd_moderators moderators;
    size_t question;          /* the one of them that forms the subgroups */
    struct evd_texts options; /* of that question, in the order that the form gives them */
    bool is_question_numeric;
    bool describes_rows;     /* as in the data */
    bool has_row_per_result; /* an experiment gives a row for each outcome, time, scale and dose */
    bool is_correlated;      /* and the model allows for the participants that these share */
    enum evd_split split;
    struct evd_restrictions restrictions;
    struct evd_conversion_choices conversions;
    const struct evd_sd_donors *donors; /* NULL until the rows with their own SDs are known */
    bool asks_change; /* beside the other rows, a change whose direction nobody has stated must wait */
    /* The definition has times such as "Effect 2", as one for an old import does, but no result has such a time.
     */
    bool names_effects;
    struct evd_known_times *known_times; /* what evd_analysis_time has found so far */
    struct evd_arena *arena;
};

/** Borrows its arguments. */
struct evd_analysis_rules evd_analysis_rules_of(const struct evd_analysis_definition *definition,
                                                const struct evd_analysis_plan *plan, const struct evd_form_data *form,
                                                const struct evd_review_data *data, struct evd_arena *arena);

/** Does a question about each result form the subgroups? */
static inline bool evd_analysis_splits_by_description(const struct evd_analysis_rules *rules) {
    return rules->split == EVD_SPLIT_RESULTS && rules->question != EVD_NO_QUESTION;
}

/** A question that asks for no number has no logarithm. */
static inline bool evd_moderator_takes_logarithm(const struct evd_analysis_definition *definition,
                                                 const struct evd_moderator_question *question) {
    return question->is_numeric && evd_texts_contain(definition->log_moderators, question->id);
}

/** evd_review_message, in the rules' scope and arena. */
struct evd_text evd_analysis_words(const struct evd_analysis_rules *rules, const char *sentence);

bool evd_analysis_has_outcome(const struct evd_analysis_rules *rules, evd_uuid study, struct evd_term outcome);

/** Is it the analysis's unit, or a physical unit like it, so that it runs in the same direction? */
bool evd_analysis_has_same_scale(const struct evd_analysis_rules *rules, struct evd_term unit);

/*
 * Whether a time counts for an analysis. If none of a study's times counts, the reason that comes first here is
 * reported.
 */
enum evd_time_status {
    EVD_TIME_COUNTS,
    EVD_TIME_UNSORTED, /* a window cannot place it */
    EVD_TIME_OTHER,    /* it is not listed, or just misses a window */
    EVD_TIME_EXCLUDED  /* a baseline, outside the windows, or sorted as not analysed */
};

/** With one key for all names of a length of time, such as "Week 12" and "12 weeks". Empty if it is unstated. */
struct evd_term evd_time_keyed_by_length(struct evd_term time);

struct evd_analysed_time {
    enum evd_time_status status;
    struct evd_term term; /* the review's name, keyed by its length */
    double rank;          /* if it counts: the lower, the more it is preferred */
    size_t listed;        /* its subgroup by time, or EVD_NOT_LISTED */
};

struct evd_analysed_time evd_analysis_time(const struct evd_analysis_rules *rules, evd_uuid study,
                                           struct evd_term time);

/** The same for a result's time. The definition may also name it with the number of the effect: see `names_effects`. */
struct evd_analysed_time evd_analysis_time_of_result(const struct evd_analysis_rules *rules, evd_uuid study,
                                                     const struct evd_study_result *result);

struct evd_subgroup {
    struct evd_term term;
    size_t listed;    /* its place in the definition, or EVD_NOT_LISTED */
    double size;      /* the time, dose, number or risk that orders those that are not listed */
    bool is_unstated; /* "Not stated", or all participants */
};

/** The subgroup that holds this answer or judgement, which may be empty. */
struct evd_subgroup evd_subgroup_named(const struct evd_analysis_rules *rules, struct evd_term name);

/** For EVD_SPLIT_ARMS, and for EVD_SPLIT_RESULTS. */
struct evd_subgroup evd_subgroup_of_answer(const struct evd_analysis_rules *rules, struct evd_text answer);
struct evd_subgroup evd_subgroup_of_arm(const struct evd_analysis_rules *rules, const struct evd_study_arm *arm);
struct evd_subgroup evd_subgroup_of_result(const struct evd_analysis_rules *rules, evd_uuid study,
                                           const struct evd_study_result *result);

/** The name of its participants as it was entered, without that of its experiment. */
struct evd_term evd_study_result_participants(const struct evd_study_result *result, struct evd_arena *arena);

/** The same, but empty for a word such as "Total" unless the analysis lists that as a subgroup. */
struct evd_term evd_analysis_participants(const struct evd_analysis_rules *rules,
                                          const struct evd_study_result *result);

enum evd_sex { EVD_SEX_UNNAMED, EVD_SEX_MEN, EVD_SEX_WOMEN, EVD_SEX_BOYS, EVD_SEX_GIRLS };

/** What a name of participants, such as "Males", says. */
enum evd_sex evd_sex_of(struct evd_text participants);

#endif
