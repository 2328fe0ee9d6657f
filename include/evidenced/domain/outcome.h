/*
 * Outcomes: the typed answers a call can have, and what a person or a client needs to go on from each.
 */
#ifndef EVIDENCED_DOMAIN_OUTCOME_H
#define EVIDENCED_DOMAIN_OUTCOME_H

#include "evidenced/base/text.h"

#include <stddef.h>
#include <stdint.h>

struct evd_arena;

enum evd_outcome_code {
    EVD_OK,
#define EVD_OUTCOME(enumerator, ...) enumerator,
#include "evidenced/domain/outcome.def"
#undef EVD_OUTCOME
    EVD_OUTCOME_COUNT
};

/* A set of outcomes: a list that ends with EVD_OK. NULL is the empty set. */
#define EVD_OUTCOMES(...) ((const enum evd_outcome_code[]){__VA_ARGS__, EVD_OK})

static inline bool evd_outcomes_contain(const enum evd_outcome_code *set, enum evd_outcome_code code) {
    for (; set != NULL && *set != EVD_OK; set++)
        if (*set == code) return true;
    return false;
}

/* Why something is Refused. */
enum evd_reason {
    EVD_NO_REASON,
    EVD_REASON_OWNERSHIP,
    EVD_REASON_ENROLMENT,
    EVD_REASON_PERMISSION,
    EVD_REASON_ADMISSION,
    EVD_REASON_STATISTICS_MODE,
    EVD_REASON_NOT_ASSIGNED,
    EVD_REASON_REVIEWED_THE_STUDY,
    EVD_REASON_WRITER_FLOOR,
    EVD_REASON_BLINDED,
    EVD_REASON_NOT_YET_AVAILABLE,
    EVD_REASON_NOT_ACTIVATED
};

/* Why a call is refused, where clients must tell apart what the outcome and reason do not. */
enum evd_cause {
    EVD_NO_CAUSE,
    EVD_CAUSE_API_MISUSE, /* only the calling program can correct it, so the detail is in the API's terms */
    EVD_CAUSE_ACCOUNT_DISABLED,
    EVD_CAUSE_TOKEN_SCOPE
};

/* One thing wrong with a request's content. `code` is one of a closed set, in api/openapi.yaml. */
struct evd_error {
    struct evd_text pointer; /* JSON pointer into the body; empty: the whole */
    const char *code;
    struct evd_text message;
    const char *advice;      /* as in an outcome */
    struct evd_text members; /* more rendered JSON members (question, path, expected, found), or empty */
};

/* All that is wrong, in the order it was found; the list is bounded, the count is whole. */
struct evd_errors {
    struct evd_arena *arena;
    struct evd_error *items;
    size_t count, capacity, total;
};

struct evd_outcome {
    enum evd_outcome_code code;
    enum evd_reason reason;
    enum evd_cause cause;
    const char *advice;              /* what a program can do, in the API's terms; may be NULL */
    struct evd_text detail;          /* instead of the outcome's own; bytes NULL: its own */
    struct evd_text members;         /* rendered JSON members the client needs to go on, or empty */
    const struct evd_errors *errors; /* ValidationFailed; NULL otherwise */
    bool for_now;                    /* refused, but it passes by itself: clients and operations retry */
};

struct evd_outcome_entry {
    const char *name, *kebab;
    unsigned status;
    bool retryable;
    const char *title, *detail;
};

/** The catalogue's entry. EVD_OK: name "OK", status 200. */
const struct evd_outcome_entry *evd_outcome_entry_of(enum evd_outcome_code code);

/** May the same request succeed later? */
static inline bool evd_outcome_is_retryable(const struct evd_outcome *outcome) {
    return outcome->for_now || evd_outcome_entry_of(outcome->code)->retryable;
}

/** `permission`, `writerFloor`, …; NULL for EVD_NO_REASON. */
const char *evd_reason_name(enum evd_reason reason);

/** `apiMisuse`, …; NULL for EVD_NO_CAUSE. */
const char *evd_cause_name(enum evd_cause cause);

/** The outcome's own advice, or else that of its code. May be NULL. */
const char *evd_outcome_advice(const struct evd_outcome *outcome);

static inline struct evd_outcome evd_ok(void) {
    return (struct evd_outcome){.code = EVD_OK};
}

static inline struct evd_outcome evd_outcome_of(enum evd_outcome_code code) {
    return (struct evd_outcome){.code = code};
}

/** NotFound, with a sentence for the person, which it borrows. */
static inline struct evd_outcome evd_not_found(const char *detail) {
    return (struct evd_outcome){.code = EVD_NOT_FOUND, .detail = evd_text_from(detail)};
}

/** Refused, for a reason, with a sentence for the person (a literal; bytes NULL: the outcome's own). */
static inline struct evd_outcome evd_refused(enum evd_reason reason, struct evd_text detail) {
    return (struct evd_outcome){.code = EVD_REFUSED, .reason = reason, .detail = detail};
}

/** Malformed, because the calling program misuses the API. `members` may be empty. */
static inline struct evd_outcome evd_misuse(struct evd_text detail, struct evd_text members) {
    return (struct evd_outcome){
        .code = EVD_MALFORMED, .cause = EVD_CAUSE_API_MISUSE, .detail = detail, .members = members};
}

/** SizeLimitExceeded, with the detail "The limit is <limit> <what>." in the arena. */
struct evd_outcome evd_size_exceeded(struct evd_arena *arena, size_t limit, const char *what);

void evd_errors_init(struct evd_errors *errors, struct evd_arena *arena);

/** Note one more. pointer and message must live in the arena or be static. Past EVD_LIMIT_VALIDATION_ERRORS only the
 * total grows. Returns the noted error for `members`, or NULL. */
struct evd_error *evd_errors_add(struct evd_errors *errors, struct evd_text pointer, const char *code,
                                 struct evd_text message);

/* One line of a table of checks. Its texts are static. */
struct evd_input_rule {
    bool is_broken;
    const char *member, *message;
};

/** Note an error of this code for each broken rule, at the pointer `at`, a slash and the rule's member. */
void evd_errors_add_broken(struct evd_errors *errors, struct evd_text at, const char *code,
                           const struct evd_input_rule *rules, size_t count);

/** EVD_OK when there are none, else ValidationFailed with them. Borrows. */
struct evd_outcome evd_errors_outcome(const struct evd_errors *errors);

#endif
