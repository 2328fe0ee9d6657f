#include "evidenced/base/arena.h"

#include "arena_private.h"
#include "evidenced/base/budget.h"
#include "evidenced/base/sanitizer.h"

#include <assert.h>

/*
 * ASan sees a block as one object, so the arena poisons all of it that is not allocated. Blocks and offsets are then
 * SPACING times as large, which leaves a gap after each allocation and keeps every cap the same as in other builds.
 */
#if EVD_HAS_ASAN
#include <sanitizer/asan_interface.h>
enum { SPACING = 2 };
#else
#define ASAN_POISON_MEMORY_REGION(start, size_bytes)   ((void)(start), (void)(size_bytes))
#define ASAN_UNPOISON_MEMORY_REGION(start, size_bytes) ((void)(start), (void)(size_bytes))
enum { SPACING = 1 };
#endif

enum { FIRST_BLOCK_BYTES = 16 * 1024, LARGEST_STEP_BYTES = 64 * 1024, ALIGNMENT = alignof(max_align_t) };

struct evd_arena_block {
    struct evd_arena_block *older;
    size_t size_bytes, used_bytes;
    alignas(max_align_t) uint8_t bytes[];
};

static uint8_t *address_in(struct evd_arena_block *block, size_t offset_bytes) {
    return block->bytes + offset_bytes * SPACING;
}

static void truncate_block(struct evd_arena_block *block, size_t used_bytes) {
    ASAN_POISON_MEMORY_REGION(address_in(block, used_bytes), (block->size_bytes - used_bytes) * SPACING);
    block->used_bytes = used_bytes;
}

void evd_arena_init(struct evd_arena *arena, size_t cap_bytes) {
    *arena = (struct evd_arena){.cap_bytes = cap_bytes};
}

struct evd_arena_cleanup {
    struct evd_arena_cleanup *older;
    void (*release)(void *context);
    void *context;
};

void evd_arena_defer(struct evd_arena *arena, void (*release)(void *context), void *context) {
    struct evd_arena_cleanup cleanup = {.older = arena->cleanups, .release = release, .context = context};
    arena->cleanups = evd_arena_copy(arena, &cleanup, sizeof cleanup);
}

static void release_child(void *arena) {
    evd_arena_done(arena);
}

void evd_arena_init_child(struct evd_arena *arena, struct evd_arena *owner, size_t cap_bytes) {
    *arena = (struct evd_arena){.cap_bytes = cap_bytes, .account = owner->account, .owner = owner};
    evd_arena_defer(owner, release_child, arena);
}

bool evd_arena_contains(const struct evd_arena *arena, const void *memory) {
    for (const struct evd_arena_block *block = arena->blocks; block != NULL; block = block->older)
        if ((uintptr_t)memory - (uintptr_t)block->bytes < block->size_bytes * SPACING) return true;
    return false;
}

static void free_blocks(struct evd_arena *arena, struct evd_arena_block **list, const struct evd_arena_block *keep) {
    while (*list != keep) {
        struct evd_arena_block *older = (*list)->older;
        const size_t size_bytes = sizeof(struct evd_arena_block) + (*list)->size_bytes;
        free(*list);
        arena->held_bytes -= size_bytes;
        evd_budget_release(arena->account, size_bytes);
        *list = older;
    }
}

static void free_blocks_above(struct evd_arena *arena, const struct evd_arena_block *keep) {
    for (; arena->cleanups != NULL; arena->cleanups = arena->cleanups->older)
        arena->cleanups->release(arena->cleanups->context);
    free_blocks(arena, &arena->blocks, keep);
}

struct evd_arena_mark evd_arena_mark(const struct evd_arena *arena) {
    assert(arena->blocks != NULL);
    return (struct evd_arena_mark){arena->blocks, arena->blocks->older, arena->blocks->used_bytes, arena->cleanups};
}

void evd_arena_rewind(struct evd_arena *arena, struct evd_arena_mark mark) {
    assert(arena->cleanups == mark.cleanups);
    free_blocks(arena, &arena->blocks, mark.newest);
    free_blocks(arena, &mark.newest->older, mark.older); /* large blocks are linked behind the newest */
    truncate_block(mark.newest, mark.used_bytes);
}

void evd_arena_done(struct evd_arena *arena) {
    if (arena == NULL) return;
    free_blocks_above(arena, NULL);
    assert(arena->held_bytes == 0);
}

void evd_arena_reset(struct evd_arena *arena) {
    struct evd_arena_block *first = arena->blocks;
    if (first == NULL) return;
    while (first->older != NULL)
        first = first->older;
    free_blocks_above(arena, first);
    truncate_block(first, 0);
}

static jmp_buf *escape_of(const struct evd_arena *arena) {
    while (arena->escape == NULL && arena->owner != NULL)
        arena = arena->owner;
    return arena->escape;
}

void evd_arena_exhausted(const struct evd_arena *arena) {
    jmp_buf *escape = escape_of(arena);
    if (escape == NULL) abort();
    longjmp(*escape, 1);
}

/* A large one goes behind the newest, which may have room left, but never last: a reset keeps that one. */
static void link_block(struct evd_arena *arena, struct evd_arena_block *block, bool is_large) {
    struct evd_arena_block *newest = arena->blocks;
    if (is_large && newest != NULL && newest->older != NULL) {
        block->older = newest->older;
        newest->older = block;
    } else {
        block->older = newest;
        arena->blocks = block;
    }
}

static struct evd_arena_block *allocate_block(struct evd_arena *arena, size_t size_bytes) {
    const size_t charged_bytes = sizeof(struct evd_arena_block) + size_bytes;
    if (escape_of(arena) == NULL)
        evd_budget_overdraw(arena->account, charged_bytes);
    else if (!evd_budget_take(arena->account, charged_bytes))
        evd_arena_exhausted(arena);
    struct evd_arena_block *block = malloc(sizeof *block + size_bytes * SPACING);
    if (block == NULL) {
        evd_budget_release(arena->account, charged_bytes);
        evd_arena_exhausted(arena);
    }
    arena->held_bytes += charged_bytes;
    return block;
}

/* One whose cap made its first block small is kept in large numbers, so it grows by an eighth instead of doubling. */
static size_t step_bytes_of(const struct evd_arena *arena) {
    const struct evd_arena_block *first = arena->blocks;
    if (first == NULL) return FIRST_BLOCK_BYTES;
    size_t step_bytes = first->size_bytes * 2;
    if (arena->held_bytes / 8 < LARGEST_STEP_BYTES) {
        while (first->older != NULL)
            first = first->older;
        if (first->size_bytes < FIRST_BLOCK_BYTES) step_bytes = first->size_bytes + arena->held_bytes / 8;
    }
    return step_bytes < LARGEST_STEP_BYTES ? step_bytes : LARGEST_STEP_BYTES;
}

static struct evd_arena_block *block_new(struct evd_arena *arena, size_t need_bytes) {
    size_t size_bytes = step_bytes_of(arena);
    if (size_bytes < need_bytes) size_bytes = need_bytes;
    if (arena->held_bytes + sizeof(struct evd_arena_block) > arena->cap_bytes) evd_arena_exhausted(arena);
    size_t left_bytes = arena->cap_bytes - arena->held_bytes - sizeof(struct evd_arena_block);
    if (size_bytes > left_bytes) size_bytes = left_bytes;
    if (size_bytes < need_bytes) evd_arena_exhausted(arena);
    struct evd_arena_block *block = allocate_block(arena, size_bytes);
    *block = (struct evd_arena_block){.size_bytes = size_bytes};
    truncate_block(block, 0);
    link_block(arena, block, need_bytes > LARGEST_STEP_BYTES);
    return block;
}

static size_t aligned(size_t size_bytes) {
    return (size_bytes + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
}

static void count_down(struct evd_arena *arena) {
    if (arena->fail_at > 0 && --arena->fail_at == 0) evd_arena_exhausted(arena);
}

/* As evd_arena_alloc, but not zeroed. */
static void *take(struct evd_arena *arena, size_t size_bytes) {
    count_down(arena);
    if (size_bytes > PTRDIFF_MAX / SPACING) evd_arena_exhausted(arena);
    size_t need_bytes = aligned(size_bytes);
    struct evd_arena_block *block = arena->blocks;
    if (block == NULL || block->size_bytes - block->used_bytes < need_bytes) block = block_new(arena, need_bytes);
    /* An empty allocation must not share its address with the next one, or ASan would allow its use. */
    void *memory = address_in(block, size_bytes == 0 ? block->size_bytes : block->used_bytes);
    ASAN_UNPOISON_MEMORY_REGION(memory, size_bytes);
    block->used_bytes += need_bytes;
    return memory;
}

void *evd_arena_alloc(struct evd_arena *arena, size_t size_bytes) {
    return memset(take(arena, size_bytes), 0, size_bytes);
}

void *evd_arena_alloc_array(struct evd_arena *arena, size_t count, size_t size_bytes) {
    size_t product;
    if (__builtin_mul_overflow(count, size_bytes, &product)) evd_arena_exhausted(arena);
    return evd_arena_alloc(arena, product);
}

#pragma GCC diagnostic push
#ifndef __clang__ /* GCC's analyzer assumes that a copy of unknown size overwrites the link to its block. */
#pragma GCC diagnostic ignored "-Wanalyzer-malloc-leak"
#endif
void *evd_arena_copy(struct evd_arena *arena, const void *from, size_t size_bytes) {
    void *copy = take(arena, size_bytes);
    return size_bytes == 0 ? copy : memcpy(copy, from, size_bytes);
}
#pragma GCC diagnostic pop

bool evd_arena_extend(struct evd_arena *arena, const void *newest, size_t size_bytes, size_t wanted_bytes) {
    struct evd_arena_block *block = arena->blocks;
    size_t held_bytes = aligned(size_bytes);
    assert(size_bytes <= wanted_bytes);
    if (block == NULL || block->used_bytes < held_bytes || wanted_bytes > LARGEST_STEP_BYTES) return false;
    size_t at = block->used_bytes - held_bytes;
    if (address_in(block, at) != newest || block->size_bytes - at < aligned(wanted_bytes)) return false;
    count_down(arena);
    ASAN_UNPOISON_MEMORY_REGION(newest, wanted_bytes);
    block->used_bytes = at + aligned(wanted_bytes);
    return true;
}
