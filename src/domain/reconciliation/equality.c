#include "evidenced/domain/reconciliation/equality.h"

#include "domain/forms/answer_bound.h"
#include "evidenced/base/arena.h"

#include <assert.h>

struct evd_sha256 evd_value_digest(const struct evd_question *question, const struct evd_answer_value *value,
                                   struct evd_arena *arena) {
    struct evd_arena_mark mark = evd_arena_mark(arena);
    struct evd_answer_value shortest = *value;
    if (question != NULL && question->kind.value == EVD_QUESTION_DECIMAL)
        shortest.text = evd_decimal_shortest(value->text, arena);
    if (question != NULL && value->kind == EVD_ANSWER_POINTS) {
        shortest.points.items = EVD_NEW_ARRAY(arena, struct evd_answer_point, value->points.count);
        for (size_t i = 0; i < value->points.count; i++) {
            const struct evd_answer_point *point = &value->points.items[i];
            shortest.points.items[i] = (struct evd_answer_point){.time = evd_decimal_shortest(point->time, arena),
                                                                 .average = evd_decimal_shortest(point->average, arena),
                                                                 .error = evd_decimal_shortest(point->error, arena)};
        }
    }
    struct evd_sha256 digest = evd_answer_digest(&shortest, EVD_TEXT(""));
    evd_arena_rewind(arena, mark);
    return digest;
}

bool evd_values_agree(const struct evd_question *question, const struct evd_answer_value *a,
                      const struct evd_answer_value *b, struct evd_arena *arena) {
    if (evd_answer_value_equal(a, b)) return true;
    struct evd_sha256 left = evd_value_digest(question, a, arena), right = evd_value_digest(question, b, arena);
    return memcmp(left.bytes, right.bytes, sizeof left.bytes) == 0;
}

static size_t places_in(struct evd_text decimal) {
    const char *point = decimal.size_bytes == 0 ? NULL : memchr(decimal.bytes, '.', decimal.size_bytes);
    return point == NULL ? 0 : decimal.size_bytes - (size_t)(point - decimal.bytes) - 1;
}

static size_t count_places(const struct evd_answer_value *value) {
    size_t places = places_in(value->text);
    for (size_t i = 0; i < value->points.count; i++) {
        const struct evd_answer_point *point = &value->points.items[i];
        places += places_in(point->time) + places_in(point->average) + places_in(point->error);
    }
    return places;
}

const struct evd_answer_value *evd_value_more_precise(const struct evd_answer_value *a,
                                                      const struct evd_answer_value *b) {
    assert(a->kind == b->kind);
    return count_places(b) > count_places(a) ? b : a;
}
