/*
 * Arena: the memory of one call, taken piece by piece and given back whole.
 *
 * One owner, one thread at a time. Blocks come from malloc and grow geometrically; nothing is freed singly.
 * An arena never returns NULL: past its cap or its budget, or when the system has no memory, it jumps to the escape its
 * owner set. Code that runs between the two (parse, read, refuse, derive) must therefore hold nothing that needs
 * releasing. Without an escape it overdraws its budget.
 */
#ifndef EVIDENCED_BASE_ARENA_H
#define EVIDENCED_BASE_ARENA_H

#include <setjmp.h>
#include <stddef.h>
#include <stdint.h>

struct evd_arena_block;
struct evd_budget_account;

struct evd_arena {
    struct evd_arena_block *blocks; /* newest first */
    size_t cap_bytes;               /* what the blocks may hold together */
    size_t held_bytes;
    struct evd_arena_cleanup *cleanups;
    const struct evd_arena *owner; /* of a child */
    /* Borrowed, and set while the arena is empty; NULL: it is outside any budget. */
    struct evd_budget_account *account;
    jmp_buf *escape; /* borrowed; NULL: exhaustion is a programmer error and aborts */
    int64_t fail_at; /* tests: fail at this allocation, counted down; 0: never */
};

/** Start an empty arena. Takes no memory until the first allocation. cap_bytes: at most this much, block headers
 * included. */
void evd_arena_init(struct evd_arena *arena, size_t cap_bytes);

/** Start an empty arena that ends with `owner`, and uses its account and its escape. */
void evd_arena_init_child(struct evd_arena *arena, struct evd_arena *owner, size_t cap_bytes);

/** Give everything back. NULL is fine; the arena is empty, and may be used again. */
void evd_arena_done(struct evd_arena *arena);

/** Forget all allocations but keep the first block for reuse: an attempt that is run again starts clean. */
void evd_arena_reset(struct evd_arena *arena);

struct evd_arena_mark {
    struct evd_arena_block *newest, *older;
    size_t used_bytes;
    const struct evd_arena_cleanup *cleanups;
};

/** The present state of an arena that holds something. */
struct evd_arena_mark evd_arena_mark(const struct evd_arena *arena);

/** Free what was allocated since the mark. Nothing may have been deferred since. */
void evd_arena_rewind(struct evd_arena *arena, struct evd_arena_mark mark);

/** size_bytes of zeroed memory, aligned for any type; lives until reset or done. Jumps to `escape` when exhausted. */
void *evd_arena_alloc(struct evd_arena *arena, size_t size_bytes) __attribute__((malloc, returns_nonnull));

/** count elements of size_bytes each, zeroed; an overflowing product counts as exhaustion. */
void *evd_arena_alloc_array(struct evd_arena *arena, size_t count, size_t size_bytes)
    __attribute__((malloc, returns_nonnull));

/** A copy of size_bytes bytes at `from`. */
void *evd_arena_copy(struct evd_arena *arena, const void *from, size_t size_bytes)
    __attribute__((malloc, returns_nonnull));

/** Is `memory` in one of its blocks? Takes a step for each block. */
bool evd_arena_contains(const struct evd_arena *arena, const void *memory);

/** Call release(context) at the next reset or done, newest first. Register before acquiring: this allocates. */
void evd_arena_defer(struct evd_arena *arena, void (*release)(void *context), void *context);

/** Memory that is not the arena's ran out on its owner's behalf: leave as the arena itself does. */
_Noreturn void evd_arena_exhausted(const struct evd_arena *arena);

#define EVD_NEW(arena, type)              ((type *)evd_arena_alloc((arena), sizeof(type)))
#define EVD_NEW_ARRAY(arena, type, count) ((type *)evd_arena_alloc_array((arena), (count), sizeof(type)))

#endif
