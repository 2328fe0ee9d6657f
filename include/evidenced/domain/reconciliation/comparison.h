/*
 * The blinded comparison of reviewers' answers, and the gold answers that follow from it. Pure.
 *
 * Candidates are ordered by a hash of their answers. Unit instances are lined up by the outcome that they pick or else
 * by name, then by what they refer to, then by their answers, under derived ids that hide the reviewers' own.
 */
#ifndef EVIDENCED_DOMAIN_COMPARISON_H
#define EVIDENCED_DOMAIN_COMPARISON_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/forms/answer.h"
#include "evidenced/domain/forms/form_history.h"
#include "evidenced/domain/forms/item.h"

/* What an earlier release stored is read under its rules, because they decide the instance ids. */
enum evd_comparison_rules {
    EVD_RULES_CURRENT,
    EVD_RULES_0_7, /* picked outcomes line up by their names */
    EVD_RULES_0_4, /* also: more than 256 namesakes pair in the order of their hashes */
    EVD_RULES_0_3, /* also: decimals are texts, and measures play no part in lining up */
    EVD_RULES_0_2, /* also: only ASCII case is ignored, and namesakes pair by id */
};

static inline bool evd_rules_compare_by_value(enum evd_comparison_rules rules) {
    return rules <= EVD_RULES_0_4;
}

static inline enum evd_comparison_rules evd_basis_rules(const struct evd_resolution_basis *basis) {
    if (basis->scores_all) return basis->by_outcome ? EVD_RULES_CURRENT : EVD_RULES_0_7;
    return basis->by_value ? EVD_RULES_0_4 : EVD_RULES_0_3;
}

static inline enum evd_comparison_rules evd_gold_rules(const struct evd_gold_snapshot *gold) {
    if (gold->scores_all) return gold->by_outcome ? EVD_RULES_CURRENT : EVD_RULES_0_7;
    if (gold->by_value) return EVD_RULES_0_4;
    return gold->mapped_seq == 0 ? EVD_RULES_0_2 : EVD_RULES_0_3;
}

static inline bool evd_lineup_is_by_control(const struct evd_arm_lineup *lineup) {
    return lineup != NULL && lineup->by_control;
}

struct evd_candidate {
    evd_uuid author;
    int64_t form_version_seq;
    struct evd_coverage coverage;
    const struct evd_annotation_revision **revisions;
    size_t count;
    /* As they are stored, once the reader of old notes has replaced `revisions`; else NULL. */
    const struct evd_annotation_revision **stored;
    size_t stored_count;
    bool has_arm_sizes;    /* false: an old note may hold an arm's n */
    evd_uuid order;        /* set by evd_compare */
    struct evd_text label; /* set by evd_compare: A to Z, then AA */
};

/** The gold's answers as a candidate without an author or a coverage, so that its options can be mapped. */
struct evd_candidate evd_gold_candidate(const struct evd_gold_snapshot *gold,
                                        const struct evd_annotation_revision *const *revisions,
                                        struct evd_arena *arena);

/** The form version up to which the gold's options were mapped when it was published. */
static inline int64_t evd_gold_mapped_seq(const struct evd_gold_snapshot *gold) {
    return gold->mapped_seq > gold->form_version ? gold->mapped_seq : gold->form_version;
}

/* One question at one path. */
struct evd_compared {
    evd_uuid context;
    const struct evd_question *question;
    const struct evd_answer *first;
    const struct evd_answer **answers; /* by candidate; NULL: not answered */
    int64_t item_seq;                  /* the form version that it dates from */
    size_t answerer_count;             /* the candidates that take part: see evd_row_is_answered_by */
    bool agreed;                       /* they gave the same value, and gold may take it; notes and quotes may differ */
    bool is_label;                     /* an instance's name that agrees although it is spelt in several ways */
    bool follows_arm;                  /* a result's n that needs no choice, because gold takes its arm's */
    const struct evd_answer_value *value; /* if agreed: its most precise spelling */
};

struct evd_comparison {
    evd_uuid task;                           /* salts the derived ids and the order */
    const struct evd_definition *definition; /* that rows and gold follow */
    const struct evd_definition *pinned;     /* the newest among the candidates and `reconciled_seq` */
    const struct evd_definition *published;  /* gold may take only its options; NULL: those of `definition` */
    struct evd_form_versions versions;       /* that bound the candidates' coverage, to date items by */
    struct evd_form_history history;
    int64_t mapped_seq;     /* options are mapped up to this form version */
    int64_t reconciled_seq; /* the form version that a reconciler has answered on; may be 0 */
    enum evd_comparison_rules rules;
    struct evd_arm_lineup *arms; /* NULL: arms line up by their names alone */
    bool by_duty;          /* false in old gold: every blank is compared, and so are answers under a removed outcome */
    bool awaits_successor; /* so the additions are not left to the reconciler */
    struct evd_candidate *candidates;
    size_t candidate_count;
    const struct evd_glossary *glossary; /* for publishing; NULL until a typed name needs it */
    /* Set by evd_compare. */
    struct evd_compared *rows; /* by path, then in the form's order */
    size_t row_count;
    struct evd_uuid_map by_context;
    const struct evd_alignment *alignment;
};

/** Line the instances up as the basis of a resolution did. */
static inline void evd_comparison_use_basis(struct evd_comparison *comparison,
                                            const struct evd_resolution_basis *basis) {
    comparison->rules = evd_basis_rules(basis);
    comparison->arms = basis->arms;
}

/** Has a load left some additions open in a candidate? Then `versions` must be read before evd_resolve. */
bool evd_comparison_has_partial_load(const struct evd_comparison *comparison);

/** One of the candidate's answers, with its options mapped. */
struct evd_answer evd_candidate_answer(const struct evd_comparison *comparison, const struct evd_candidate *candidate,
                                       size_t at, struct evd_arena *arena);

/** The pinned definition. It is the published one if a candidate chose an option that was since mapped or removed, or
 * if all candidates are excused from its additions and no successor is awaited. */
const struct evd_definition *evd_comparison_definition(const struct evd_comparison *comparison,
                                                       struct evd_arena *arena);

/**
 * Sort and label the candidates, and fill in the rows. Answers to items that the definition lacks are left out.
 * Invalid pairings of `resolution` (may be NULL) are noted in `errors`, and then none is applied. Uses the errors'
 * arena.
 */
void evd_compare(struct evd_comparison *comparison, const struct evd_resolution *resolution, struct evd_errors *errors);

/** The first step of evd_compare. Does nothing if the candidates have labels. */
void evd_candidates_label(struct evd_comparison *comparison, struct evd_arena *arena);

/** Labels them as they stand, which is much faster. Only for labels that nobody sees: these reveal who was first. */
void evd_candidates_label_in_order(struct evd_comparison *comparison, struct evd_arena *arena);

/** Did the candidate at this index answer the row, with a value or with a blank that means "not reported"? */
bool evd_row_is_answered_by(const struct evd_comparison *comparison, const struct evd_compared *row, size_t candidate);

/** The items of all candidates' answers, under the shared ids. */
struct evd_item_index evd_comparison_items(const struct evd_comparison *comparison, struct evd_arena *arena);

/** The row of a context, or NULL. */
const struct evd_compared *evd_comparison_find(const struct evd_comparison *comparison, evd_uuid context);

/** The author's candidate, or NULL. */
const struct evd_candidate *evd_comparison_candidate(const struct evd_comparison *comparison, evd_uuid author);

/** The row that shows one of a candidate's own answers, or NULL. */
const struct evd_compared *evd_comparison_find_own(const struct evd_comparison *comparison, evd_uuid author,
                                                   const struct evd_annotation_revision *revision);

/* Parallel arrays. */
struct evd_gold_answers {
    struct evd_answer *answers;
    enum evd_gold_origin *origins;
    bool *overrules; /* all candidates give one other value */
    size_t count;
};

/**
 * The agreed answers with the resolution (may be NULL) laid over them, validated as for a reviewer's Save or Complete.
 * To complete, every difference must be answered, withdrawn, or below a withdrawn element.
 */
struct evd_gold_answers evd_resolve(const struct evd_comparison *comparison, const struct evd_resolution *resolution,
                                    bool completes, struct evd_errors *errors);

/** The answers and withdrawals as a draft's content. Borrows. */
struct evd_draft_content evd_resolution_content(const struct evd_resolution *resolution);

#endif
