#include "../../support/test.h"

#include "evidenced/api/refusal.h"
#include "evidenced/base/arena.h"
#include "evidenced/base/limits.h"

static struct evd_outcome outcome_of(struct evd_arena *arena, const char *status, const char *refusal) {
    return evd_refusal_outcome(
        evd_text_print(
            arena,
            "{\"id\":\"5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910\",\"kind\":\"import\",\"status\":\"%s\",\"phase\":"
            "\"settled\","
            "\"progress\":{\"done\":0,\"total\":0},\"requestedBy\":\"9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b\","
            "\"requestedAt\":\"2026-03-01T09:40:00.000Z\",\"finishedAt\":null,\"dryRun\":false,\"skipRefused\":false,"
            "\"source\":null,\"counts\":{\"rows\":0,\"added\":0,\"matched\":0,\"refused\":0,\"removed\":0,\"stayed\":0}"
            ","
            "\"undoes\":null,\"undoneBy\":null,\"refusal\":\"%s\"}",
            status, refusal),
        arena);
}

START_TEST(every_refusal_is_a_409_that_is_not_retryable) {
    struct evd_arena arena;
    evd_arena_init(&arena, 4 * EVD_MIB);
    for (enum evd_outcome_code code = EVD_OK + 1; code < EVD_OUTCOME_COUNT; code++) {
        const struct evd_outcome outcome = outcome_of(&arena, "refused", evd_outcome_entry_of(code)->name);
        ck_assert_int_eq(outcome.code, evd_refusal_may_be(code) ? code : EVD_CANCELLED);
        ck_assert_uint_eq(evd_outcome_entry_of(outcome.code)->status, 409);
        ck_assert(!evd_outcome_entry_of(outcome.code)->retryable);
        ck_assert((outcome.reason != EVD_NO_REASON) == (code == EVD_REFUSED));
        ck_assert((outcome.errors != NULL) == (code == EVD_VALIDATION_FAILED));
    }
    ck_assert_int_eq(outcome_of(&arena, "refused", "AddedLater").code, EVD_CANCELLED);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(an_operation_that_is_still_rolling_back_has_no_problem) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    ck_assert_int_eq(outcome_of(&arena, "running", "NotReady").code, EVD_OK);
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("http: refusals of operations", every_refusal_is_a_409_that_is_not_retryable,
              an_operation_that_is_still_rolling_back_has_no_problem)
