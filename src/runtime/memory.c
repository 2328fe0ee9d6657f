#include "evidenced/runtime/memory.h"

#include "evidenced/base/limits.h"
#include "runtime/private.h"

#include <malloc.h>

enum { WORTH_SHRINKING_BYTES = 2 * EVD_MIB, WORTH_TRIMMING_BYTES = 64 * EVD_MIB };

struct evd_budget *evd_runtime_budget(const struct evd_runtime *runtime) {
    return runtime->options.budget;
}

/* The budget. */

/* May the call use the budget's reserve? A batch of studies is interactive too, but a few could take all of it. */
static bool is_urgent(const struct evd_call *call) {
    return evd_command_is_interactive(call->command) &&
           call->command->body_limit_bytes <= EVD_LIMIT_COMMAND_BODY_BYTES && !call->long_read.is_needed &&
           call->parts.committed == 0;
}

static void bind_arenas(struct evd_call *call, jmp_buf *escape) {
    call->arena->escape = call->attempt_arena.escape = escape;
    call->attempt_arena.account = call->arena->account;
    for (size_t i = 0; i < EVD_PART_ARENAS; i++) {
        call->parts.arenas[i].escape = escape;
        call->parts.arenas[i].account = call->arena->account;
    }
}

void evd_memory_enter(struct evd_call *call, jmp_buf *escape) {
    struct evd_budget_account *account = call->arena->account;
    bind_arenas(call, escape);
    if (account == NULL) return;
    const uint8_t *person = call->account.bytes; /* a hash or random, at least at its end */
    if (!evd_uuid_is_nil(call->account)) evd_budget_assign(account, (size_t)person[14] << 8 | person[15]);
    account->is_urgent = is_urgent(call);
    account->refusal = EVD_BUDGET_NOT_REFUSED;
}

void evd_memory_leave(struct evd_call *call) {
    bind_arenas(call, NULL);
}

struct evd_outcome evd_memory_exhaustion(const struct evd_call *call) {
    const struct evd_budget_account *account = call->arena->account;
    const enum evd_budget_refusal refusal = account == NULL ? EVD_BUDGET_NOT_REFUSED : account->refusal;
    switch (refusal) {
    case EVD_BUDGET_NOT_REFUSED: break;
    case EVD_BUDGET_BUSY: return (struct evd_outcome){.code = EVD_BUSY, .detail = EVD_TEXT(EVD_BUDGET_BUSY_DETAIL)};
    case EVD_BUDGET_TOO_SMALL:
        return (struct evd_outcome){.code = EVD_OUT_OF_MEMORY,
                                    .detail = EVD_TEXT("This request needs more memory than the server allows. Ask the "
                                                       "operator to raise memory-mib, and then send it again."),
                                    .advice = "Use the same Idempotency-Key, if the request has one."};
    }
    return evd_outcome_of(EVD_OUT_OF_MEMORY);
}

/* The response. */

static bool is_owned(const struct evd_call *call, const void *memory) {
    return evd_arena_contains(&call->attempt_arena, memory) || evd_arena_contains(call->arena, memory);
}

static void own_text(struct evd_call *call, struct evd_text *text) {
    if (text->size_bytes > 0 && !is_owned(call, text->bytes)) *text = evd_text_copy(&call->attempt_arena, *text);
}

static const struct evd_errors *own_errors(struct evd_call *call, const struct evd_errors *errors) {
    struct evd_arena *arena = &call->attempt_arena;
    if (!is_owned(call, errors) || !is_owned(call, errors->items)) {
        const struct evd_errors copy = {.arena = arena,
                                        .items =
                                            evd_arena_copy(arena, errors->items, errors->count * sizeof *errors->items),
                                        .count = errors->count,
                                        .capacity = errors->count,
                                        .total = errors->total};
        errors = evd_arena_copy(arena, &copy, sizeof copy);
    }
    for (size_t i = 0; i < errors->count; i++) {
        own_text(call, &errors->items[i].pointer);
        own_text(call, &errors->items[i].message);
        own_text(call, &errors->items[i].members);
    }
    return errors;
}

void evd_memory_own_response(struct evd_call *call) {
    own_text(call, &call->outcome.detail);
    own_text(call, &call->outcome.members);
    if (call->outcome.errors != NULL) call->outcome.errors = own_errors(call, call->outcome.errors);
    if (call->outcome.code == EVD_OK) own_text(call, &call->receipt);
}

/* Releasing. */

/* Each of malloc's heaps would keep its own peak, and together those could exceed the budget. */
static void trim_after(size_t freed_bytes) {
    if (freed_bytes >= WORTH_TRIMMING_BYTES) (void)malloc_trim(0);
}

void evd_memory_release_parts(struct evd_call *call) {
    size_t freed_bytes = 0;
    for (size_t i = 0; i < EVD_PART_ARENAS; i++) {
        freed_bytes += call->parts.arenas[i].held_bytes;
        evd_arena_done(&call->parts.arenas[i]);
    }
    trim_after(freed_bytes);
}

/* False: there is no memory for the copy, and the receipt stays where it is. */
static bool move_receipt(struct evd_call *call, struct evd_arena *to) {
    jmp_buf escape;
    to->escape = &escape;
    if (setjmp(escape) == 0) call->receipt = evd_text_copy(to, call->receipt);
    to->escape = NULL;
    return to->held_bytes > 0;
}

void evd_call_shrink(struct evd_call *call) {
    const size_t held_bytes = call->attempt_arena.held_bytes;
    struct evd_arena kept;
    if (call->arena->account != NULL) call->arena->account->is_urgent = true;
    if (call->outcome.code != EVD_OK || held_bytes < call->receipt.size_bytes + WORTH_SHRINKING_BYTES) return;
    evd_arena_init(&kept, call->attempt_arena.cap_bytes);
    kept.account = call->attempt_arena.account;
    if (!move_receipt(call, &kept)) return;
    evd_arena_done(&call->attempt_arena);
    call->attempt_arena = kept;
    call->state = NULL;
    trim_after(held_bytes);
}
