#include "evidenced/domain/outcome.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/limits.h"

const struct evd_outcome_entry *evd_outcome_entry_of(enum evd_outcome_code code) {
    static const struct evd_outcome_entry entries[EVD_OUTCOME_COUNT] = {
        [EVD_OK] = {.name = "OK", .kebab = "ok", .status = 200, .title = "Done", .detail = "Done."},
#define EVD_OUTCOME(enumerator, outcome_name, kebab_name, http_status, again, heading, sentence)                       \
    [enumerator] = {.name = outcome_name,                                                                              \
                    .kebab = kebab_name,                                                                               \
                    .status = http_status,                                                                             \
                    .retryable = again,                                                                                \
                    .title = heading,                                                                                  \
                    .detail = sentence},
#include "evidenced/domain/outcome.def"
#undef EVD_OUTCOME
    };
    return &entries[code];
}

const char *evd_reason_name(enum evd_reason reason) {
    switch (reason) {
    case EVD_NO_REASON: return NULL;
    case EVD_REASON_OWNERSHIP: return "ownership";
    case EVD_REASON_ENROLMENT: return "enrolment";
    case EVD_REASON_PERMISSION: return "permission";
    case EVD_REASON_ADMISSION: return "admission";
    case EVD_REASON_STATISTICS_MODE: return "statisticsMode";
    case EVD_REASON_NOT_ASSIGNED: return "notAssigned";
    case EVD_REASON_REVIEWED_THE_STUDY: return "reviewedTheStudy";
    case EVD_REASON_WRITER_FLOOR: return "writerFloor";
    case EVD_REASON_BLINDED: return "blinded";
    case EVD_REASON_NOT_YET_AVAILABLE: return "notYetAvailable";
    case EVD_REASON_NOT_ACTIVATED: return "notActivated";
    }
    return NULL;
}

const char *evd_cause_name(enum evd_cause cause) {
    switch (cause) {
    case EVD_NO_CAUSE: return NULL;
    case EVD_CAUSE_API_MISUSE: return "apiMisuse";
    case EVD_CAUSE_ACCOUNT_DISABLED: return "accountDisabled";
    case EVD_CAUSE_TOKEN_SCOPE: return "tokenScope";
    }
    return NULL;
}

const char *evd_outcome_advice(const struct evd_outcome *outcome) {
    static const char *const usual[EVD_OUTCOME_COUNT] = {[EVD_OUTCOME_UNKNOWN] =
                                                             "Retry with the same Idempotency-Key to find out.",
                                                         [EVD_NOT_READY] = "See `operation.result.blockers`.",
                                                         [EVD_VALIDATION_FAILED] = "See `errors` for details."};
    return outcome->advice != NULL ? outcome->advice : usual[outcome->code];
}

struct evd_outcome evd_size_exceeded(struct evd_arena *arena, size_t limit, const char *what) {
    return (struct evd_outcome){.code = EVD_SIZE_LIMIT_EXCEEDED,
                                .detail = evd_text_print(arena, "The limit is %zu %s.", limit, what)};
}

void evd_errors_init(struct evd_errors *errors, struct evd_arena *arena) {
    *errors = (struct evd_errors){.arena = arena};
}

struct evd_error *evd_errors_add(struct evd_errors *errors, struct evd_text pointer, const char *code,
                                 struct evd_text message) {
    enum { FIRST_CAPACITY = 16 };
    errors->total++;
    if (errors->count == EVD_LIMIT_VALIDATION_ERRORS) return NULL;
    if (errors->count == errors->capacity) {
        size_t capacity = errors->capacity == 0 ? FIRST_CAPACITY : errors->capacity * 2;
        struct evd_error *items = EVD_NEW_ARRAY(errors->arena, struct evd_error, capacity);
        if (errors->count > 0) memcpy(items, errors->items, errors->count * sizeof *items);
        errors->items = items;
        errors->capacity = capacity;
    }
    struct evd_error *error = &errors->items[errors->count++];
    *error = (struct evd_error){.pointer = pointer, .code = code, .message = message};
    return error;
}

void evd_errors_add_broken(struct evd_errors *errors, struct evd_text at, const char *code,
                           const struct evd_input_rule *rules, size_t count) {
    for (size_t i = 0; i < count; i++)
        if (rules[i].is_broken)
            evd_errors_add(errors, evd_text_print(errors->arena, EVD_TEXT_FMT "/%s", EVD_TEXT_ARG(at), rules[i].member),
                           code, evd_text_from(rules[i].message));
}

struct evd_outcome evd_errors_outcome(const struct evd_errors *errors) {
    if (errors->total == 0) return evd_ok();
    return (struct evd_outcome){.code = EVD_VALIDATION_FAILED, .errors = errors};
}
