/* Which experiments and subgroups lie within others. */
#include "evidenced/base/buffer.h"
#include "evidenced/synthesis/domain/identity/gold.h"

static struct evd_term term_of(const struct evd_text *names, size_t count, struct evd_arena *arena,
                               struct evd_arena *scratch) {
    struct evd_buffer joined;
    evd_buffer_init(&joined, scratch, 32);
    for (size_t i = 0; i < count; i++)
        evd_buffer_add_item(&joined, ", ", names[i]);
    struct evd_term term = evd_term_of(evd_buffer_text(&joined), scratch);
    if (!evd_term_is_empty(term)) term.name = evd_text_copy(arena, term.name);
    return term;
}

struct evd_group evd_group_of(struct evd_texts names, struct evd_arena *arena, struct evd_arena *scratch) {
    const struct evd_group *outer = NULL;
    for (size_t count = 1; count < names.count; count++) {
        const struct evd_group group = {.term = term_of(names.items, count, arena, scratch),
                                        .outer = outer,
                                        .inner =
                                            term_of(names.items + count, names.count - count, arena, scratch).name};
        if (!evd_term_is_empty(group.term)) outer = evd_arena_copy(arena, &group, sizeof group);
    }
    return (struct evd_group){.term = term_of(names.items, names.count, arena, scratch), .outer = outer};
}
