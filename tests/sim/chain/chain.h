/*
 * The chain scenario: a review of three stages changes course at random, without faults, and after each step every
 * reader must agree with the oracle about every study.
 */
#ifndef EVIDENCED_TESTS_SIM_CHAIN_H
#define EVIDENCED_TESTS_SIM_CHAIN_H

#include "../../support/behind.h"
#include "../../support/extraction.h"
#include "../../support/imports.h"

#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/job.h"

enum { ABSTRACTS, FULL_TEXT, EXTRACTION, STAGES, PROFILES = EXTRACTION };
enum { MAX_STUDIES = 8, MAX_VERSIONS = 32, MAX_CITATIONS = 32 };
enum { TURNS = 5 }; /* some checks take turns, to keep a step cheap */

/* People. The administrator reviews too in a team of one or two. The observer is an administrator who only reads. */
enum { ADMIN, RECONCILER, REVIEWERS = 3, MEMBERS, OBSERVER = MEMBERS, MAX_PEOPLE = 8 };

/* Bit i stands for chain.studies[i]. */
typedef unsigned study_set;

enum { REPORT, SUPPLEMENT, FILE_KINDS };

enum treatment { KEEP, NEEDS_UPDATING, NOT_COUNTED, TREATMENTS };

/* What a published version does to the work on earlier ones. */
struct policy {
    enum treatment completed, incomplete;
    bool overrides_earlier, rechecks, asks_additions;
    bool is_excused[MEMBERS]; /* from those */
};

struct chain_stage {
    evd_uuid id, profile;
    bool is_batched, is_completed;
    unsigned batches, published;
    struct policy policies[MAX_VERSIONS + 1]; /* by version */
    enum { SINGLE, DUAL, TIE_BREAK, MAJORITY, MODES } mode;
    study_set stayed, counted; /* in the stage ever since its completion; in it after the last step */
    unsigned notices;          /* about arrivals */
    bool was_notified;         /* since its completion */
    bool has_priority_order;
    study_set had_vote;   /* at any time */
    study_set closed_for; /* imported when screening was closed; none while it is open */
};

/* An export that a paper could cite. */
struct citation {
    const struct evd_command *command;
    const char *parameter, *value; /* NULL: none */
    bool is_of_release;            /* 0.2.0 exported it */
    char as_of[32];
    struct streamed file;
};

struct chain {
    struct house house;
    struct evd_arena arena; /* of one step */
    struct reply last;
    unsigned seed, step, key, study_count;
    uint64_t random;
    const char *action;
    struct evd_ids ids; /* of the next request */
    struct chain_stage stages[STAGES];
    evd_uuid studies[MAX_STUDIES], external_stage;
    unsigned first_reviewer, team; /* who reviews: so many people from this one */
    bool has_left[MAX_PEOPLE], is_archived;
    evd_uuid imports[MAX_STUDIES];
    study_set uncited, undone;                  /* its import was undone; and that removed it */
    evd_uuid spare_stage, spare_profile;        /* unused; the stage binds the form and requires nothing */
    unsigned target, cap, option;               /* of the form; each mapping replaces its only option by the next */
    unsigned unit;                              /* of its listed outcome, which a correction replaces likewise */
    unsigned reconciled_additions[MAX_STUDIES]; /* its `left_to_reconciler` when the gold was published */
    evd_uuid queries[MAX_STUDIES];              /* open */
    study_set was_split; /* such a primary's gold may describe two papers, and is then not exported */
    study_set has_old_option, has_accepted_query, has_newer_resolution; /* each since its gold was published */
    study_set linked, was_linked;                                       /* to a main report; at any time */
    unsigned main_report[MAX_STUDIES];                                  /* of a linked one */
    study_set files[FILE_KINDS];                                        /* at most one of each kind */
    evd_uuid file_ids[FILE_KINDS][MAX_STUDIES];
    study_set fetched;       /* its report was attached, and nobody has set a status since */
    char data[256];          /* has the embedded `store` that is to be moved to MongoDB; or empty */
    struct release *release; /* gets the requests instead of the house; or NULL */
    struct citation citations[MAX_CITATIONS];
    unsigned citation_count;
};

/* Is the person on the reviewing team now? */
static inline bool chain_reviews(const struct chain *chain, unsigned who) {
    return who >= chain->first_reviewer && who < chain->first_reviewer + chain->team && !chain->has_left[who];
}

/* The votes that `majority` needs. */
static inline unsigned chain_panel(const struct chain *chain) {
    return chain->team == REVIEWERS ? 3 : 2;
}

static inline unsigned chain_main_report(const struct chain *chain, unsigned study) {
    return (chain->linked >> study & 1) != 0 ? chain->main_report[study] : study;
}

#define CHAIN_EXPECT(chain, condition, format, ...)                                                                    \
    ck_assert_msg(condition, "seed %u, step %u, after %s: " format, (chain)->seed, (chain)->step, (chain)->action,     \
                  __VA_ARGS__)

/** Point the next requests at this stage, its profile and this study. */
void chain_select(struct chain *chain, unsigned stage, unsigned study);

/** A call with the ids that the command's path names, not yet sent. body: taken, or NULL. */
struct asked *chain_request(struct chain *chain, const struct evd_command *command, unsigned who, char *body);

/** Add a query parameter: a flag ("true"), a choice, an id or a text. value: borrowed. Returns `asked`. */
struct asked *chain_with(struct chain *chain, struct asked *asked, const char *name, const char *value);

/** All bytes of an export, to be freed. Takes `asked`. ret_cut may be NULL. */
struct streamed chain_download(struct chain *chain, struct asked *asked, evd_stamp *ret_cut);

/** Send it and finish the operation that it begins. True when both succeeded. The response is in chain->last. */
bool chain_send(struct chain *chain, struct asked *asked);

/** Request and send. */
bool chain_try(struct chain *chain, const struct evd_command *command, unsigned who, char *body);

/** The same, and it must succeed. The response is borrowed until the next request. */
json_t *chain_must(struct chain *chain, const struct evd_command *command, unsigned who, char *body);

/** `roles` is the content of a JSON list. A former member is brought back on the base that the refusal names. */
void chain_set_roles(struct chain *chain, unsigned by, unsigned who, const char *roles);

/** The id as JSON, `null` when nil. Valid for this step. */
const char *chain_json_id(struct chain *chain, evd_uuid id);

/** The index of the study with this id, which must exist. */
unsigned chain_study_index(struct chain *chain, const char *id);

const struct evd_study *chain_study(struct chain *chain, unsigned study);

/** The study and those that were merged into it. */
study_set chain_family(struct chain *chain, unsigned study);

/** The session that counts as this person's on the study, and its draft if that has content. Or NULL. */
const struct evd_form_session *chain_session(struct chain *chain, const struct evd_study *study, unsigned who);
const struct evd_session_draft *chain_draft(struct chain *chain, const struct evd_form_session *session);

/* Release 0.2.0 as a daemon of its own. The house meanwhile holds a copy of its store, from which steps read. */

/** Starts the `evidenced` of this directory on an empty store. */
void release_start(struct chain *chain, const char *directory);

/** Send it over HTTP, and wait for the operation that it begins. Takes `asked`. */
struct reply release_ask(struct chain *chain, struct asked *asked);

/** Downloads the export into the citation. Takes `asked`. */
void release_cite(struct chain *chain, struct asked *asked, struct citation *citation);

/** Renews the copy if the release has written since. Does nothing without a release. */
void release_copy(struct chain *chain);

/** Stops the release, and continues in the house on its data directory. */
void release_upgrade(struct chain *chain);

/** Continue on the embedded store in this directory, which is first restored from `backup` unless that is NULL. */
void chain_open_embedded(struct chain *chain, const char *directory, const char *backup);

/** Run a job of the project until it has nothing left to do. */
void chain_run_job(struct chain *chain, const struct evd_job *job);

/* The oracle. It starts from stored votes, sessions, claims and marks, and calls none of the product's rules. */

enum result { UNTOUCHED, PENDING, CONFLICT, INCLUDED, EXCLUDED, RESULTS };

struct expected_stage {
    study_set counted, open; /* the position is open or notOpened; it is open */
    study_set set_aside;
    study_set below_target; /* whatever the position, as is the rest */
    study_set has_slot, begun, done;
    study_set results[RESULTS];
    study_set worked_on[MEMBERS], claimed[MEMBERS];
    study_set handed_in[MEMBERS]; /* a vote that counts */
};

struct expected {
    study_set present, merged, removed, not_retrieved, voted, started, ready;
    study_set included;   /* at full text, whether linked or not */
    study_set in_form;    /* counted in any stage of the form */
    study_set in_results; /* of those, the ones that the flow has not dropped */
    study_set flow_excluded, flow_unretrieved;
    study_set automated[PROFILES]; /* set aside in every stage of the profile */
    study_set gold, retracted, outdated, queried, open_query, open_task, blocking_task;
    study_set unsupported;       /* its gold has lost every extraction, and so is withdrawn */
    study_set compared[MEMBERS]; /* its gold was made from this person's session */
    study_set ahead;             /* its gold lacks only additions that somebody still owes */
    study_set unfinished[MEMBERS], incomplete[MEMBERS], drafted[MEMBERS], completed[MEMBERS];
    study_set discounted[MEMBERS];            /* completed, but it no longer counts */
    study_set owed[MEMBERS];                  /* it counts, but lacks additions that this person is asked for */
    unsigned left_to_reconciler[MAX_STUDIES]; /* the version whose additions all who count are excused from, or 0 */
    study_set awaited[MEMBERS];               /* meets its target when this person's session counts */
    struct expected_stage stages[STAGES];
};

struct expected chain_expected(struct chain *chain);

static inline study_set by_anybody(const study_set sets[static MEMBERS]) {
    study_set any = 0;
    for (unsigned who = 0; who < MEMBERS; who++)
        any |= sets[who];
    return any;
}

/** Compare every reader with the oracle. The exports and the flow are one part of that. */
void chain_check_readers(struct chain *chain);
void chain_check_files(struct chain *chain, const struct expected *expected);
void chain_check_overview(struct chain *chain, const struct expected *expected);
void chain_check_reports(struct chain *chain, const struct expected *expected);

/** Compare the checks before publishing with what reaches a paper. Returns the number of findings. */
size_t chain_check_findings(struct chain *chain, const struct expected *expected);

/** Keep track of the studies that enter a completed stage, and return those that just did. */
study_set chain_note_arrivals(struct chain_stage *stage, study_set counted);

/** Repeat a cited export, which must give the same bytes. */
void chain_check_citation(struct chain *chain, const struct citation *citation);

void expect_set(struct chain *chain, const char *reader, study_set found, study_set expected);
void expect_count(struct chain *chain, const json_t *object, const char *member, study_set expected);
void expect_optional_count(struct chain *chain, const json_t *object, const char *member, study_set expected);

static inline const char *string_in(const json_t *object, const char *member) {
    return json_string_value(json_object_get(object, member));
}

/** The studies that a JSON list names. kind: only the items of that kind; NULL for all. */
study_set studies_in(struct chain *chain, const json_t *items, const char *id_member, const char *kind);

#endif
