/* What the records show about how a review was done. manuscript/methods/ puts it in words. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_METHODS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_METHODS_H

#include "evidenced/base/buffer.h"
#include "evidenced/domain/flow/flow.h"
#include "evidenced/domain/forms/late_items.h"
#include "evidenced/domain/protocol/views.h"
#include "evidenced/domain/screening/kappa.h"
#include "evidenced/domain/screening/reading.h"
#include "evidenced/domain/screening/stopping.h"
#include "evidenced/synthesis/domain/results/form_study.h"

/* Who did the finished work of one step. */
struct evd_methods_team {
    struct evd_uuids reviewers;
    int64_t studies[3]; /* done by one reviewer, by two, and by more */
};

struct evd_methods_screening {
    struct evd_text name; /* empty unless several profiles assess full texts */
    struct evd_text criteria;
    struct evd_text reasons; /* the labels of those for an exclusion, with "; " between them */
    struct evd_stopping_report priority;
    bool is_full_text;
    struct evd_methods_team team;
    int64_t by_adjudicator, by_consensus, by_majority, by_changed_vote, by_withdrawn_vote, overruled, adopted;
    int64_t other_doubts;  /* adjudicated, although no reviewers disagreed */
    int64_t with_maybe;    /* decided, and a Maybe is among the votes that count */
    bool maybes_conflict;  /* Maybes alone include no study */
    int64_t without_votes; /* decided here, but by no reviewer */
    int64_t with_token;    /* decided, and a program sent a vote or the adjudication */
    int64_t removed;       /* at this step, without a final outcome */
    int64_t undecided;     /* in the ratings, but without a final outcome */
    struct evd_rating_table ratings;
    int64_t rated_unknown, rated_adopted; /* among the ratings */
    int64_t informed;                     /* decided, with such a vote as `is_informed` describes */
    int64_t hidden;                       /* left out, because the reader is blinded to their votes */
};

struct evd_methods_form {
    const struct evd_result_form *results;
    uint32_t used_tools;          /* a bit for each tool with a complete judgement. Only the manuscript sets it */
    struct evd_methods_team team; /* of the studies whose data were not imported */
    int64_t imported, imported_and_extracted;
    int64_t imported_and_revised; /* among the `imported` */
    int64_t moved_in;             /* among the team's: some answers came from another tool */
    int64_t with_token;           /* a program sent an extraction or the final answers */
    int64_t approved, by_reconciler, by_consensus, unfinished;
    int64_t checked;      /* extracted by one reviewer, and checked by another; not among the team's `studies` */
    int64_t also_checked; /* checked, and counted as imported, as extracted by several, or as sent by a program */
    int64_t unchecked;    /* although the form asks for checks */
    int64_t revised;      /* later, by one of the reviewers; also counted by how they were first settled */
    int64_t by_class[EVD_END_OF_exposure_class]; /* studies with several reviewers, by the worst class among them */
    int64_t newest_seq;
    struct evd_late_items *late_items; /* by version, up to that; only those that have studies have labels */
};

struct evd_methods {
    const struct evd_flow *flow;
    int64_t previous_end_ms; /* the last millisecond of the version that is updated; otherwise 0 */
    const struct evd_protocol *protocol;
    const struct evd_project_origin *origin;           /* NULL unless the review was imported */
    const struct evd_outcome_sorting *outcome_sorting; /* labelled; may be NULL */
    struct evd_methods_screening *screenings;
    struct evd_methods_form *forms;
    size_t screening_count, form_count;
    struct evd_reported_runs model_runs;
    int64_t removed;                        /* studies, after their first vote */
    int64_t authors_asked, authors_replied; /* studies, by the contacts logged in their discussions */
    int64_t imported_records; /* all that came with the file. The flow may count them as from an unnamed database */
    int64_t imported;         /* reports that are included or excluded as the imported file had them */
};

/* One study under one profile. */
struct evd_methods_votes {
    const struct evd_profile_summary *entry; /* NULL: the study is in no stage of the profile */
    const struct evd_rating *ratings;        /* the verdicts that are not informed */
    size_t rating_count;
    bool is_adopted;
    bool is_imported; /* its adjudication came with the imported file */
    bool is_unknown;  /* a rating is not known to be independent */
    bool is_informed; /* a first vote, or a correction before the study had its votes, is informed */
    bool is_hidden;   /* from the reader */
    bool is_removed;  /* after its first vote */
    bool is_merged;   /* the votes were cast on several records */
    bool has_token_vote, has_token_adjudication; /* sent with a personal token, so perhaps by no person */
};

/** Count one study. Only its ratings count while it has no final outcome. What is kept goes to the ratings' arena. */
void evd_methods_add_votes(struct evd_methods_screening *screening, const struct evd_profile *profile,
                           const struct evd_methods_votes *votes, struct evd_arena *scratch);

/* The reviewers who completed the versions that a study's gold rests on. */
struct evd_methods_authors {
    struct evd_uuids ids;
    struct evd_uuids successors; /* who answered only additions */
    enum evd_exposure_class worst_class;
    bool has_import;         /* it also rests on answers from the imported file, whose importer is not among `ids` */
    bool has_moved_in;       /* one of `ids` answered in another tool */
    bool with_token;         /* one of the versions was sent with a personal token */
    bool revises_first_gold; /* with `has_import` and no `ids`: an answer was changed, removed or filled in */
    const struct evd_gold_snapshot *settlement; /* the earlier snapshot that a reviewer has since revised, or NULL */
    struct evd_answered_versions versions;
};

/** Count one study of the form. `gold` is NULL if it has none. */
void evd_methods_add_gold(struct evd_methods_form *form, const struct evd_gold_snapshot *gold,
                          struct evd_methods_authors authors, struct evd_arena *arena);

/** Whether the flow's previous studies are those of an imported spreadsheet, which is no earlier version of a review.
 */
bool evd_methods_continue_sheet(const struct evd_methods *methods);

/** How many records await a decision. */
int64_t evd_methods_awaiting(const struct evd_methods *methods);

#endif
