/*
 * The chain scenario: a review of three stages changes course at random, without faults, and after each step every
 * reader must agree with the oracle about every study.
 */
#ifndef EVIDENCED_TESTS_SIM_CHAIN_H
#define EVIDENCED_TESTS_SIM_CHAIN_H

#include "../../support/behind.h"
#include "../../support/extraction.h"
#include "../../support/imports.h"

#include "evidenced/domain/screening.h"
#include "evidenced/domain/summary.h"
#include "evidenced/records/list.h"

enum { ABSTRACTS, FULL_TEXT, EXTRACTION, STAGES, PROFILES = EXTRACTION };
enum { MAX_STUDIES = 8, REVIEWERS = 3, ADMIN = 0 };

/* Bit i stands for chain.studies[i]. */
typedef unsigned study_set;

struct chain_stage {
    evd_uuid id, profile;
    bool is_batched, is_completed;
    unsigned batches, published, counted_from;
    enum { SINGLE, DUAL, TIE_BREAK, MODES } mode;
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
    study_set was_split; /* such a primary's gold may describe two papers, and is then not exported */
    bool has_left[REVIEWERS + 1];
};

#define CHAIN_EXPECT(chain, condition, format, ...)                                                                    \
    ck_assert_msg(condition, "seed %u, step %u, after %s: " format, (chain)->seed, (chain)->step, (chain)->action,     \
                  __VA_ARGS__)

/** Point the next requests at this stage, its profile and this study. */
void chain_select(struct chain *chain, unsigned stage, unsigned study);

/** A call with the ids that the command's path names, not yet sent. body: taken, or NULL. */
struct asked *chain_request(struct chain *chain, const struct evd_command *command, unsigned who, char *body);

/** Send it and finish the operation that it begins. True when both succeeded. The response is in chain->last. */
bool chain_send(struct chain *chain, struct asked *asked);

/** Request and send. */
bool chain_try(struct chain *chain, const struct evd_command *command, unsigned who, char *body);

/** The same, and it must succeed. The response is borrowed until the next request. */
json_t *chain_must(struct chain *chain, const struct evd_command *command, unsigned who, char *body);

/** The id as JSON, `null` when nil. Valid for this step. */
const char *chain_json_id(struct chain *chain, evd_uuid id);

/** The index of the study with this id, which must exist. */
unsigned chain_study_index(struct chain *chain, const char *id);

const struct evd_study *chain_study(struct chain *chain, unsigned study);

/* The oracle. It starts from stored votes, sessions and marks, and calls none of the product's rules. */

enum result { UNTOUCHED, PENDING, CONFLICT, INCLUDED, EXCLUDED, RESULTS };

struct expected_stage {
    study_set counted, open; /* the position is open or notOpened; it is open */
    study_set below_target;  /* whatever the position, as are the next two */
    study_set has_slot;
    study_set results[RESULTS];
};

struct expected {
    study_set present, merged, removed, not_retrieved, voted, gold, started, ready;
    study_set unfinished[REVIEWERS + 1]; /* by reviewer */
    struct expected_stage stages[STAGES];
};

struct expected chain_expected(struct chain *chain);

/** Compare every reader with the oracle. */
void chain_check_readers(struct chain *chain);

#endif
