/*
 * From one study's results to its rows. Pure.
 *
 * A candidate is one way to fill a row: the arms of one experiment with the same outcome, time, subgroup and unit, or
 * one reported estimate. candidate_find.c groups them, candidate_data.c computes their numbers, and candidate_select.c
 * keeps those that count nobody twice or, for correlated rows, no effect twice.
 */
#ifndef SYNTHESIS_DOMAIN_ANALYSIS_CANDIDATE_H
#define SYNTHESIS_DOMAIN_ANALYSIS_CANDIDATE_H

#include "synthesis/domain/analysis/direction.h"

/*
 * Why a candidate is not pooled. Among a study's unusable candidates at one time, the reason that comes first here is
 * given.
 */
enum evd_unpooled {
    EVD_POOLED,
#define EVD_UNPOOLED(enumerator, code, is_finding, sentence) EVD_UNPOOLED_##enumerator,
#include "synthesis/domain/analysis/reasons.def"
#undef EVD_UNPOOLED
};

/** The reason's name in the API. */
struct evd_text evd_unpooled_code(enum evd_unpooled reason);

struct evd_obstacle {
    enum evd_unpooled reason;
    struct evd_text detail;
    struct evd_term *names; /* the arms, times or units that the definition lacks */
    size_t name_count;
    evd_uuid subjects; /* a digest of what the detail says; with neither this nor names, no study shares the finding */
    evd_uuid problem; /* a digest of evd_problem_of each thing that is wrong, if the reason and names leave that open */
};

/** What is wrong, and in which arm, which may be NULL. Dismissals store it, so a code never changes. */
evd_uuid evd_problem_of(const char *code, const struct evd_study_arm *arm);

/** Adds to its names and its detail, once, and only the first dozen. */
void evd_obstacle_add_name(struct evd_obstacle *obstacle, struct evd_term name, struct evd_arena *arena);

/** The obstacle for final answers that are missing, outdated or queried. */
struct evd_obstacle evd_obstacle_of_gold(const struct evd_analysis_rules *rules, enum evd_omission_reason reason);

bool evd_obstacle_is_finding(struct evd_obstacle obstacle);

/** The sentence that explains an obstacle, with its details. There must be an obstacle. */
struct evd_text evd_obstacle_sentence(struct evd_obstacle obstacle, const struct evd_analysis_rules *rules);

enum evd_side { EVD_SIDE_INTERVENTION, EVD_SIDE_COMPARATOR, EVD_SIDE_NEITHER, EVD_SIDE_UNSORTED };

enum evd_side evd_arm_side(const struct evd_analysis_rules *rules, evd_uuid study, const struct evd_study_arm *arm);

struct evd_candidate_member {
    struct evd_candidate_member *next;
    const struct evd_study_result *result;
    enum evd_side side; /* of its arm; a single group counts as the intervention */
    /* The result's, until a conversion replaces them. */
    enum evd_omission_reason reason;
    double value, spread;
    unsigned conversions;                            /* a set of evd_meta_conversion */
    struct evd_text note, refusal;                   /* what was converted, or why that is impossible */
    const char *fault;                               /* the code of that refusal */
    const struct evd_study_result *baseline, *final; /* the further results that a change is from; each may be NULL */
    bool is_skewed;
};

static inline struct evd_candidate_member evd_candidate_member_of(const struct evd_study_result *result) {
    return (struct evd_candidate_member){.result = result,
                                         .side = EVD_SIDE_INTERVENTION,
                                         .reason = result->reason,
                                         .value = result->value,
                                         .spread = result->spread};
}

struct evd_candidate {
    const struct evd_study_result *first;
    struct evd_candidate_member *members, *last_member;
    const struct evd_study_arm *stratum; /* the control that tells its experiment from others in the list, or NULL */
    bool spans_study;                    /* its participants may be any of the study's */
    bool has_row_per_result;             /* as the rules have */
    const struct evd_study_arm *dose;    /* then its only treated arm, or NULL if that is not known */
    bool has_other_doses;                /* it is one of several that share their control's result */
    evd_uuid study;
    const struct evd_study_data *of_study;
    const struct evd_meta_measure_info *measure; /* that its numbers give: the analysis's, or one to convert from */
    struct evd_analysed_time time;
    double rank;                 /* of its time; infinite unless that counts */
    struct evd_text name, label; /* what tells it from other experiments, and from all other candidates */
    struct evd_text description; /* of its treated arm's result */
    struct evd_text shown_as;    /* the label without an unstated time, and without its end */
    struct evd_text label_end;   /* the part of an estimate's label that has its covariates or numbers */
    evd_uuid subject;            /* equal for twins: see candidate_twins.c */
    bool has_twin;
    bool is_bare_twin;            /* neither it nor a twin states covariates; or it is one of an arm's described rows */
    struct evd_term participants; /* empty for everybody */
    struct evd_text missing_arms; /* of the two interventions, that it has no numbers for */
    evd_uuid missing_arm_keys;    /* a digest of theirs */
    const struct evd_study_result *sham; /* of a normalised measure; NULL if the healthy value is a stated one */
    struct evd_obstacle obstacle;
    struct evd_meta_data data;
    unsigned conversions;            /* a set of evd_meta_conversion */
    struct evd_text conversion_note; /* a sentence for each */
    bool is_unknown_change;          /* a change from baseline whose direction nobody has stated */
    bool is_change_negated;
    bool is_calculated_change;   /* from baseline and final scores, so it runs as its scale does */
    bool is_beside_lower_scale;  /* in another subgroup, its study has changes on a scale where lower is better */
    bool has_other_unit;         /* and is not converted, because its scale is a subgroup of its own */
    bool is_opposed;             /* its subgroup runs the other way than the analysis, and is not reversed */
    bool shares_control;         /* with a candidate in another subgroup */
    bool is_selected, is_unused; /* the second: it has no row, and its study is warned of that */
};

struct evd_candidates {
    struct evd_candidate **items;
    size_t count;
    struct evd_obstacle obstacle; /* of the whole study; without one there is a candidate */
    struct evd_obstacle
        unanswered; /* names the arms and results of the outcome that lack an answer that a restriction needs */
    struct evd_candidate **unused; /* beside the selected ones */
    size_t unused_count;
};

/** `subgroups` is NULL, or has the keys of those to search, where the rules split studies. */
struct evd_candidates evd_candidates_find(const struct evd_analysis_rules *rules, const struct evd_study_data *study,
                                          const struct evd_uuid_map *subgroups);

/** None for EVD_ELIGIBLE. */
struct evd_obstacle evd_obstacle_of_eligibility(const struct evd_analysis_rules *rules,
                                                enum evd_eligibility eligibility);

/** Sets its name and its label, which must be empty. */
void evd_candidate_describe(struct evd_candidate *candidate, struct evd_arena *arena);

/** Adds an estimate's covariates to its label, and its numbers where a twin would otherwise have the same. */
void evd_candidates_label_estimates(struct evd_candidates candidates, struct evd_arena *arena);

/** Is it an estimate that has its precision, or a test that can give that? Each is a candidate of its own. */
bool evd_study_result_is_whole_estimate(const struct evd_study_result *result);

/** Adds to its conversions, and the sentence to its note unless it has all of them already. */
void evd_candidate_note_conversion(struct evd_candidate *candidate, unsigned conversions, struct evd_text sentence,
                                   struct evd_arena *arena);

/** Sets the data or the obstacle, and drops the members that cannot be used. */
void evd_candidate_derive(struct evd_candidate *candidate, const struct evd_analysis_rules *rules);

/** Marks the candidates to pool and explains them, or returns why there are none. Adds to the study's options. */
struct evd_obstacle evd_candidates_select(struct evd_candidates candidates, const struct evd_analysis_rules *rules,
                                          struct evd_analysis_study *study);

/** A time that waits to be sorted may be better than the one that was pooled. */
void evd_candidates_note_unsorted_times(struct evd_candidates candidates, struct evd_analysis_study *study,
                                        const struct evd_analysis_rules *rules);

/** NULL if the study has none. */
const struct evd_analysis_choice *evd_analysis_choice_of(const struct evd_analysis_definition *definition,
                                                         evd_uuid study);

/** Is it the choice's result at this place? */
bool evd_candidate_is_choice(const struct evd_candidate *candidate, const struct evd_analysis_choice *choice, size_t at,
                             struct evd_arena *scratch);

/** Does the choice have it? Accepts NULL. */
bool evd_candidate_is_chosen(const struct evd_candidate *candidate, const struct evd_analysis_choice *choice,
                             struct evd_arena *scratch);

/** Has it a description, and does the choice name it by a label without one, as old choices do? */
bool evd_candidate_was_chosen_undescribed(const struct evd_candidate *candidate,
                                          const struct evd_analysis_choice *choice, struct evd_arena *scratch);

/** Might a participant be in both? */
bool evd_candidates_overlap(const struct evd_candidate *a, const struct evd_candidate *b);

/** Is one outcome measured at one time, on one scale and in one variant in both? */
bool evd_candidates_share_occasion(const struct evd_candidate *a, const struct evd_candidate *b);

/** Might they overlap in a way that the model does not allow for? Among correlated rows, only for the same effect. */
bool evd_candidates_compete(const struct evd_candidate *a, const struct evd_candidate *b);

/** Are they of different sexes, so that they share nobody? */
bool evd_candidates_differ_in_sex(const struct evd_candidate *a, const struct evd_candidate *b);

/** Does its name say that others of the list hold its participants, as men and women hold the smokers? */
bool evd_candidate_is_among_sexes(const struct evd_candidate *candidate, const struct evd_candidate *const *others,
                                  size_t count);

/** Neither holds the other, as "Experiment 1" holds "Experiment 1, men". */
bool evd_names_are_disjoint(struct evd_group a, struct evd_group b);

/** The candidate's number of participants, or its person-time. */
double evd_candidate_size(const struct evd_candidate *candidate);

/** 1 or -1 for a change that has this sign in both arms, in the direction of the analysis. Otherwise 0. */
int evd_candidate_change_sign(const struct evd_candidate *candidate);

/** Gives the study a reason instead of rows. */
void evd_analysis_study_omit(struct evd_analysis_study *study, struct evd_obstacle obstacle,
                             const struct evd_analysis_rules *rules);

/** These add to the explanation of a study that has rows. */
void evd_analysis_study_explain(struct evd_analysis_study *study, struct evd_obstacle obstacle,
                                const struct evd_analysis_rules *rules);
void evd_analysis_study_note(struct evd_analysis_study *study, struct evd_text sentence, struct evd_arena *arena);

/**
 * Notes "LEAD DETAIL.", and makes the study a finding. Its key has `cause`, a static code, and `subject`, which stands
 * for what the detail names and may be nil.
 */
void evd_analysis_study_warn(struct evd_analysis_study *study, const char *cause, evd_uuid subject, const char *lead,
                             struct evd_text detail, struct evd_arena *arena);

bool evd_study_result_is_of_outcome(const struct evd_analysis_rules *rules, evd_uuid study,
                                    const struct evd_study_result *result);

/** Can it be pooled as this effect_measure? */
bool evd_study_result_gives(const struct evd_study_result *result, int measure);

/** Does its study's design allow this effect_measure? */
bool evd_study_result_design_allows(const struct evd_study_result *result, int measure);

/** Is it of a kind that the analysis pools? A ratio of means, for example, takes no reported difference. */
bool evd_study_result_suits(const struct evd_study_result *result, const struct evd_analysis_rules *rules);

/** "means", "reported HR", … */
struct evd_text evd_study_result_kind(const struct evd_study_result *result, struct evd_arena *arena);

#endif
