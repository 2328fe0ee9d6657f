/*
 * The standing scenario: a team extracts three trials while the form, the team and the answers change. After each step
 * the results must have exactly the final answers of a model, and its marks. At the end the team does its to-do lists.
 */
#ifndef EVIDENCED_TESTS_SIM_CHAIN_STANDING_H
#define EVIDENCED_TESTS_SIM_CHAIN_STANDING_H

#include "steps.h"

/* What the form can ask: a choice, some numbers about the study, and listed outcomes. Only standing_arms.c changes
 * arms. */
enum { FUNDING, FIRST_NUMBER, FIRST_OUTCOME = FIRST_NUMBER + 4, ITEMS = FIRST_OUTCOME + 4 };
enum { TRIALS = 3, PEOPLE = 7, NOBODY = ADMIN, OPTIONS = 4, MAX_LOADS = 4 };
enum { BLANK, PLACEBO_EVENTS = 50 };
enum { CHECKED_ITEMS = ITEMS + 4 }; /* see standing_checks.c */

/* Bit i stands for item i. */
typedef unsigned item_set;

/* Owed with any additions. It remains if the form loses them again, until she completes it. */
enum { HANDING_IN = 1U << ITEMS };

/* By item: an option, a number, or the events in the drug's arm. */
struct answers {
    int values[ITEMS];
};

/* A completed version. It covers the items that date from after one form version, up to another. */
struct extract {
    bool exists;
    struct answers answers;
    unsigned version, after, sought;
};

struct reviewer {
    enum { NO_SESSION, SAVED, COMPLETED, WITHDRAWN } state;
    struct extract current; /* also if it is only saved */
    struct extract last;    /* completed, unless that was withdrawn */
    bool is_newer;          /* `last` came after the final answers, or counted when they were made */
    struct extract by_version[MAX_VERSIONS + 1]; /* her last completed one on each version of the form */
    struct extract compared;
    bool is_compared_withdrawn;
};

/* Somebody confirmed this value of an item. */
struct check {
    bool exists;
    unsigned who;
    int value;
};

struct trial {
    struct answers paper; /* what a careful reviewer finds */
    struct reviewer reviewers[PEOPLE];
    unsigned requested, requested_after; /* who is asked for a review, or NOBODY; of the items after this version */
    enum { NO_FINAL, FINAL, ENDED } state;
    struct answers final;
    item_set settled; /* those with a final answer or a final blank */
    item_set chosen;  /* by a reconciler, since the last retraction */
    bool is_retracted;
    struct check checks[CHECKED_ITEMS];
    bool is_checked;
    evd_uuid gold;
    struct {
        enum { NO_QUERY, OPEN, ACCEPTED } state;
        unsigned item;
        evd_uuid id;
    } query;
};

/* An answer that the reviewer enters instead of the one that her step drew. */
struct slip {
    bool is_made;
    unsigned item;
    int value;
};

struct checking {
    bool is_run; /* false in the scenario without checks */
    bool is_asked, was_asked;
    bool is_finishing; /* the team does its to-do lists, and confirms everything */
    /* Of the Finalise that is under way. */
    struct check confirmed[CHECKED_ITEMS];
    bool leaves_unchecked;
};

struct standing {
    struct chain *chain;
    unsigned published;
    unsigned added[ITEMS], removed[ITEMS]; /* by this version; 0: not yet */
    struct policy policies[MAX_VERSIONS + 1];
    int merged_into[OPTIONS + 1]; /* 0: the option is still there */
    unsigned merged_at[OPTIONS + 1];
    struct trial trials[TRIALS];
    evd_uuid stages[1 + MAX_LOADS]; /* the first, and one for each load */
    unsigned stage_count;
    struct slip slip;
    unsigned reconciler; /* of the next comparison */
    struct checking checking;
    struct {
        unsigned item; /* 0: there is no analysis yet */
        int events[TRIALS];
        char total[40];
    } analysis;
};

static inline bool is_outcome(unsigned item) {
    return item >= FIRST_OUTCOME;
}

static inline bool is_required(unsigned item) {
    return !is_outcome(item) && item % 2 == 0;
}

static inline bool has_item(item_set items, unsigned item) {
    return (items >> item & 1) != 0;
}

/* The model. It follows the scenario's own log, and reads neither the store nor a rule of the product. */

item_set standing_items(const struct standing *model, unsigned version);

/** The value with the options merged as of this version. */
int standing_mapped(const struct standing *model, unsigned version, unsigned item, int value);

/** The strictest policy after this version. */
enum treatment standing_treatment(const struct standing *model, unsigned version);

bool standing_is_candidate(const struct standing *model, const struct reviewer *reviewer);
unsigned standing_whole_candidates(const struct standing *model, const struct trial *trial);
item_set standing_answered(const struct standing *model, const struct extract *extract);

/** The additions that this person, or anybody, owes. Requested reviews of whole forms are not among them. */
item_set standing_owed(const struct standing *model, const struct trial *trial, unsigned who);
item_set standing_owed_by_anybody(const struct standing *model, const struct trial *trial);

/** What a comparison takes from this person. While some still owe additions, that is her work before them. */
struct extract standing_input(const struct standing *model, const struct trial *trial, unsigned who);

/** Are all candidates excused from the additions? The reconciler then answers them, with a value or a blank. */
bool standing_is_left_to_reconciler(const struct standing *model, const struct trial *trial);

/** The items on which the inputs that answered them differ. The form may have lost some of them. */
item_set standing_differences(const struct standing *model, const struct trial *trial);

/** The items that a reviewer's later work disputes. */
item_set standing_disputes(const struct standing *model, const struct trial *trial);

/** The same for the candidates alone, also by work that an earlier comparison passed over. Approval goes by this. */
item_set standing_unsettled(const struct standing *model, const struct trial *trial);

void standing_note_version(struct standing *model, struct trial *trial, unsigned who, struct extract version,
                           bool completes);
void standing_note_withdrawal(struct trial *trial, unsigned who);
void standing_note_retraction(struct trial *trial);
void standing_note_leaving(struct standing *model, unsigned who, unsigned successor);

/** New final answers were made from the present candidates. */
void standing_note_final(struct standing *model, struct trial *trial, struct answers final, item_set settled);

/** Ends the final answers that have lost their last whole extraction. Call it after every step. */
void standing_note_ended(struct standing *model);

/* Between the model's answers and the API's. Texts are valid for this step, and have ' for ". */

const char *standing_questions(const struct standing *model, unsigned version);
const char *standing_outcome_name(unsigned item);

/** False for a row of a comparison that only shows an earlier choice. */
bool standing_has_values(const json_t *row);

/** The item of one of `answers`, which may be the rows of a comparison. ITEMS for an arm. */
unsigned standing_item_of(const json_t *answers, const json_t *answer);

/** The answer that holds the item's value, or NULL. */
const json_t *standing_find(const json_t *answers, unsigned item);
struct answers standing_parse(const json_t *answers);

/** Sets `answers` and `withdrawn` of a Save that turns `saved` into `wanted`. arms: those to begin with, or NULL. */
void standing_set_changes(struct standing *model, json_t *request, const json_t *saved, const json_t *arms,
                          struct answers wanted);

/** A resolution of the comparison's rows that gives `wanted` for these items. New reference. */
json_t *standing_resolution(struct standing *model, const json_t *rows, struct answers wanted, item_set items);

/** A file with these answers for the selected study. To be freed. */
char *standing_file(struct standing *model, struct answers answers, bool has_arms);

/* Steps. False: refused, or not applicable. */

#define STANDING_STEP(name, weight, weight_with_checks) bool standing_##name(struct standing *model, struct target at);
#include "standing_steps.def"
#undef STANDING_STEP

/** Complete the published form as its page would, with what the paper says for the items that are new to her. */
bool standing_finish_form(struct standing *model, struct target at);

/** Free what a member holds, and remove her. successor: may be NOBODY. */
void standing_release(struct standing *model, unsigned who, unsigned successor);

/** Compare the results, their marks, the comparisons and the work lists with the model. */
void standing_check(struct standing *model);

/** Check the step that was just taken, and count it. */
void standing_end_step(struct standing *model, struct target at);

void standing_set_up(struct standing *model, struct chain *chain, unsigned target);

/** Everybody does what their to-do list says, until it is empty. Then nothing may be left. */
void standing_finish(struct standing *model);

/** Run one seed on an empty house. Returns a bit for each kind of step that succeeded. */
uint64_t standing_run(struct chain *chain, bool has_checks);

void standing_expect_every_step(uint64_t succeeded, bool has_checks);

/* Checks. */

void standing_set_up_checks(struct standing *model);

/* What a reconciler finalises, and the items for which that takes a choice. */
struct choices {
    struct answers wanted;
    item_set chosen;
};

/** The reconciler confirms all items or some, and adds that to the request of her Finalise. */
void standing_confirm(struct standing *model, struct target at, const json_t *comparison, struct choices choices,
                      json_t *request);

/** After standing_note_final: the new gold must have exactly the checks that the model expects. */
void standing_note_checks(struct standing *model, struct trial *trial, const json_t *gold);

/** Compare the exports, the findings, the methods and the stage's blockers with the model's checks. */
void standing_check_checks(struct standing *model);

/** The person finalises the first listed study that is work for her. False if there is none. */
bool standing_check_from_list(struct standing *model, struct target *at);

/** The scenario in which the arms change instead. Runs one seed on an empty house. */
void standing_run_arms(struct chain *chain);

#endif
