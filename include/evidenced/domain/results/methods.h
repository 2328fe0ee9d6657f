/*
 * A draft of a paper's methods. It states only what the records show; what the authors must add is in square brackets.
 * Pure.
 */
#ifndef EVIDENCED_DOMAIN_METHODS_H
#define EVIDENCED_DOMAIN_METHODS_H

#include "evidenced/base/buffer.h"
#include "evidenced/domain/results/flow.h"
#include "evidenced/domain/screening/kappa.h"
#include "evidenced/domain/screening/stopping.h"

/* Who did the finished work of one step. */
struct evd_methods_team {
    struct evd_uuids reviewers;
    int64_t studies[3]; /* done by one reviewer, by two, and by more */
};

struct evd_methods_screening {
    struct evd_text name; /* empty unless several profiles assess full texts */
    struct evd_stopping_report priority;
    bool is_full_text;
    struct evd_methods_team team;
    int64_t by_adjudicator, by_consensus, by_majority, by_changed_vote, overruled, adopted;
    int64_t other_doubts; /* adjudicated, although no reviewers disagreed */
    int64_t removed;      /* at this step, without a final outcome */
    int64_t undecided;    /* in the ratings, but without a final outcome */
    struct evd_rating_table ratings;
    int64_t rated_unknown, rated_adopted; /* among the ratings */
    int64_t informed;                     /* decided, with such a vote as `is_informed` describes */
    int64_t hidden;                       /* left out, because the reader is blinded to their votes */
};

struct evd_methods_form {
    evd_uuid id;
    struct evd_text name;
    struct evd_methods_team team;
    int64_t approved, by_reconciler, by_consensus, unfinished, in_doubt;
    int64_t by_class[EVD_END_OF_exposure_class]; /* studies with several reviewers, by the worst class among them */
};

/* The days on which a source's files were imported, as they are printed. */
struct evd_methods_import {
    struct evd_text source, first_day, last_day;
    bool is_ignored; /* all are updates or undone, which count only for studies without another record */
};

struct evd_methods {
    const struct evd_flow *flow;
    struct {
        struct evd_methods_import *items;
        size_t count;
    } imports;
    struct evd_methods_screening *screenings;
    struct evd_methods_form *forms;
    size_t screening_count, form_count;
    int64_t removed; /* studies, after their first vote */
};

/* One study under one profile. */
struct evd_methods_votes {
    const struct evd_profile_summary *entry; /* NULL: the study is in no stage of the profile */
    const struct evd_rating *ratings;        /* the verdicts that are not informed */
    size_t rating_count;
    bool is_adopted;
    bool is_unknown;  /* a rating is not known to be independent */
    bool is_informed; /* a first vote, or a correction before the study had its votes, is informed */
    bool is_hidden;   /* from the reader */
    bool is_removed;  /* after its first vote */
    bool is_merged;   /* the votes were cast on several records */
};

/** Count one study. Only its ratings count while it has no final outcome. What is kept goes to the ratings' arena. */
void evd_methods_add_votes(struct evd_methods_screening *screening, const struct evd_profile *profile,
                           const struct evd_methods_votes *votes, struct evd_arena *scratch);

/* The reviewers who completed the versions that a study's gold rests on. */
struct evd_methods_authors {
    struct evd_uuids ids;
    enum evd_exposure_class worst_class;
};

/** Count one study of the form. `gold` is NULL if it has none. */
void evd_methods_add_gold(struct evd_methods_form *form, const struct evd_gold_snapshot *gold,
                          enum evd_gold_state state, struct evd_methods_authors authors, struct evd_arena *arena);

/** Imports arrive oldest first. An ignored one dates its source only if no other does. */
void evd_methods_add_import(struct evd_methods *methods, struct evd_text source, struct evd_text day, bool is_ignored,
                            struct evd_arena *arena);

/** Plain text: a paragraph for the sources, one for each step, and one for what else is missing. */
void evd_methods_write(const struct evd_methods *methods, struct evd_buffer *out);

#endif
