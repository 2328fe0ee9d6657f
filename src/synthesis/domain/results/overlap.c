#include "synthesis/domain/results/overlap.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/forms/result_name.h"

struct row {
    const struct evd_effect *effect;
    evd_uuid key, subgroup;
    const struct row *previous; /* with the same key */
};

static evd_uuid key_of(const struct evd_result *result, const struct evd_found_result *control,
                       struct evd_arena *scratch) {
    const evd_uuid names[] = {
        evd_result_name_id(EVD_MEASURE_OUTCOME, result->subject.outcome, scratch),
        evd_result_name_id(EVD_MEASURE_TIME, result->subject.time, scratch),
        evd_result_name_id(EVD_MEASURE_ESTIMATE_TYPE, evd_result_reported(result, EVD_MEASURE_ESTIMATE_TYPE), scratch)};
    const uintptr_t kind[] = {result->type, control == NULL ? 0 : (uintptr_t)control->arm};
    const struct evd_text parts[] = {{(const char *)names, sizeof names}, {(const char *)kind, sizeof kind}};
    return evd_uuid_derive("overlap", parts, 2);
}

static bool may_be_one_arm(struct evd_text a, struct evd_text b) {
    return a.size_bytes == 0 || b.size_bytes == 0 || evd_text_equal(a, b);
}

/* Might two rows with the same key be about the same arm? */
static bool may_share_arm(const struct evd_result *a, const struct evd_result *b) {
    if (evd_result_needs_control(a) || may_be_one_arm(a->subject.arm, b->subject.arm)) return true;
    return a->type == EVD_RESULT_ESTIMATE && may_be_one_arm(evd_result_reported(a, EVD_MEASURE_COMPARATOR),
                                                            evd_result_reported(b, EVD_MEASURE_COMPARATOR));
}

static bool is_subgroup(const struct evd_effect *effect) {
    return effect->treatment->subject.subgroup.size_bytes > 0;
}

void evd_overlaps_mark(struct evd_effect_table *table, struct evd_found_result *const *controls,
                       struct evd_arena *arena) {
    size_t subgroups = 0;
    for (size_t i = 0; i < table->effect_count; i++)
        subgroups += is_subgroup(&table->effects[i]);
    if (subgroups < 2) return;
    struct evd_arena_mark mark = evd_arena_mark(arena);
    struct row *rows = EVD_NEW_ARRAY(arena, struct row, table->effect_count);
    struct evd_uuid_map last;
    evd_uuid_map_init(&last, arena, table->effect_count);
    for (size_t i = 0; i < table->effect_count; i++) {
        const struct evd_result *result = table->effects[i].treatment;
        rows[i] = (struct row){.effect = &table->effects[i],
                               .key = key_of(result, controls[i], arena),
                               .subgroup = evd_result_name_id(EVD_MEASURE_SUBGROUP, result->subject.subgroup, arena)};
        rows[i].previous = evd_uuid_map_get(&last, rows[i].key);
        evd_uuid_map_put(&last, rows[i].key, &rows[i]);
    }
    for (size_t i = 0; i < table->effect_count; i++) {
        size_t others = 0;
        bool has_whole = false;
        if (!is_subgroup(rows[i].effect)) continue;
        for (const struct row *other = evd_uuid_map_get(&last, rows[i].key); other != NULL; other = other->previous) {
            if (evd_uuid_equal(other->subgroup, rows[i].subgroup) ||
                !may_share_arm(rows[i].effect->treatment, other->effect->treatment))
                continue;
            others += is_subgroup(other->effect);
            has_whole |= !is_subgroup(other->effect);
        }
        table->effects[i].may_overlap = others > 0 && !has_whole;
    }
    evd_arena_rewind(arena, mark);
}
