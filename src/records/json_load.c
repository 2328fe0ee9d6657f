#include "evidenced/records/json_load.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/budget.h"

#include <jansson.h>
#include <pthread.h>

static bool (*interceptor)(void);

/* jansson's allocator is global. Outside a parse it remains malloc. */
static thread_local struct evd_arena *parse_arena;

static void *allocate(size_t size_bytes) {
    struct evd_arena *arena = parse_arena;
    if (arena == NULL) return malloc(size_bytes);
    if (interceptor != NULL && !interceptor()) evd_arena_exhausted(arena);
    return evd_arena_alloc(arena, size_bytes);
}

static void release(void *memory) {
    if (parse_arena == NULL) free(memory);
}

void evd_json_intercept(bool (*may_allocate)(void)) {
    interceptor = may_allocate;
}

/* jansson seeds its hash tables once; doing it here keeps threads from racing to. */
static void prepare(void) {
    json_set_alloc_funcs(allocate, release);
    json_object_seed(0);
}

const struct json_t *evd_json_load(struct evd_text text, struct evd_arena *arena, struct json_error_t *ret_error,
                                   bool *ret_no_memory) {
    static pthread_once_t prepared = PTHREAD_ONCE_INIT;
    jmp_buf escape, *outer = arena->escape;
    json_t *volatile json = NULL;
    volatile bool ran_out = true;
    (void)pthread_once(&prepared, prepare);
    arena->escape = &escape;
    parse_arena = arena;
    if (setjmp(escape) == 0) {
        json = json_loadb(text.bytes == NULL ? "" : text.bytes, text.size_bytes, JSON_REJECT_DUPLICATES, ret_error);
        ran_out = false;
    }
    parse_arena = NULL;
    arena->escape = outer;
    /* A refusal by the budget says nothing about the text, so the caller must not blame that. */
    if (ran_out && arena->account != NULL && arena->account->refusal != EVD_BUDGET_NOT_REFUSED)
        evd_arena_exhausted(arena);
    *ret_no_memory = ran_out;
    return json;
}
