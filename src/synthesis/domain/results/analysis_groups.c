#include "evidenced/synthesis/domain/results/analysis_groups.h"
#include "evidenced/domain/forms/result_name.h"
#include "evidenced/synthesis/domain/analysis/follow_up.h"

#include <assert.h>
#include <math.h>
#include <utf8proc.h>

/* Takes the first character off the text. An invalid byte equals only itself. */
static int32_t take_lowered(struct evd_text *text) {
    assert(text->size_bytes > 0);
    const uint8_t *bytes = (const uint8_t *)text->bytes;
    int32_t code;
    utf8proc_ssize_t size = utf8proc_iterate(bytes, (utf8proc_ssize_t)text->size_bytes, &code);
    size_t taken = size > 0 ? (size_t)size : 1;
    text->bytes += taken;
    text->size_bytes -= taken;
    return size > 0 ? utf8proc_tolower(code) : -bytes[0];
}

/* Lower case only. Case folding would also join the micro sign with mu. */
static bool is_same_unit(struct evd_text a, struct evd_text b) {
    while (a.size_bytes > 0 && b.size_bytes > 0)
        if (take_lowered(&a) != take_lowered(&b)) return false;
    return a.size_bytes == b.size_bytes;
}

static bool is_group_of(const struct evd_analysis_group *group, enum evd_result_type type,
                        struct evd_result_subject subject, struct evd_text unit) {
    return group->type == type && evd_text_equal(group->outcome, subject.outcome) &&
           evd_text_equal(group->time, subject.time) && is_same_unit(group->unit, unit);
}

void evd_analysis_groups_add(struct evd_analysis_groups *groups, evd_uuid study, enum evd_result_type type,
                             struct evd_result_subject subject, struct evd_text unit, struct evd_arena *arena) {
    size_t at = 0;
    subject.outcome = evd_text_cut(subject.outcome, EVD_LIMIT_RESULT_NAME_BYTES);
    subject.time = evd_text_cut(subject.time, EVD_LIMIT_RESULT_NAME_BYTES);
    unit = evd_text_cut(unit, EVD_LIMIT_RESULT_NAME_BYTES);
    while (at < groups->count && !is_group_of(groups->items[at], type, subject, unit))
        at++;
    if (at == EVD_MOST_ANALYSIS_GROUPS) {
        groups->uncompared_count++;
        groups->uncompared_study = study;
        return;
    }
    if (at == groups->count) {
        const struct evd_analysis_group first = {.outcome = evd_text_copy(arena, subject.outcome),
                                                 .time = evd_text_copy(arena, subject.time),
                                                 .unit = evd_text_copy(arena, unit),
                                                 .type = type};
        groups->items[groups->count++] = evd_arena_copy(arena, &first, sizeof first);
    }
    struct evd_analysis_group *group = groups->items[at];
    group->study_count += !evd_uuid_equal(group->last_study, study);
    group->last_study = study;
    for (size_t i = 0; i < groups->count; i++)
        if (evd_uuid_equal(groups->items[i]->last_study, study))
            group->shares_study[i] = groups->items[i]->shares_study[at] = true;
}

void evd_analysis_groups_join(struct evd_analysis_groups *groups, struct evd_texts outcomes,
                              struct evd_arena *scratch) {
    bool is_joined[EVD_MOST_ANALYSIS_GROUPS];
    struct evd_uuid_map names;
    evd_uuid_map_init(&names, scratch, outcomes.count + 1);
    for (size_t i = 0; i < outcomes.count; i++)
        evd_uuid_map_put(&names, evd_result_name_id(EVD_MEASURE_OUTCOME, outcomes.items[i], scratch), groups);
    for (size_t i = 0; i < groups->count; i++) {
        is_joined[i] = evd_uuid_map_get(
                           &names, evd_result_name_id(EVD_MEASURE_OUTCOME, groups->items[i]->outcome, scratch)) != NULL;
        for (size_t j = 0; is_joined[i] && j < i; j++)
            if (is_joined[j]) groups->items[i]->shares_study[j] = groups->items[j]->shares_study[i] = true;
    }
}

void evd_analysis_groups_mark_listed(struct evd_analysis_groups *groups, struct evd_text outcome,
                                     struct evd_arena *scratch) {
    struct evd_arena_mark mark = evd_arena_mark(scratch);
    const evd_uuid name = evd_result_name_id(EVD_MEASURE_OUTCOME, outcome, scratch);
    for (size_t i = 0; i < groups->count; i++)
        groups->items[i]->is_listed |=
            evd_uuid_equal(evd_result_name_id(EVD_MEASURE_OUTCOME, groups->items[i]->outcome, scratch), name);
    evd_arena_rewind(scratch, mark);
}

/* 12 weeks may be another name for 3 months, but 36 weeks are not 3.1 years. */
static bool differ_in_length(struct evd_text a, struct evd_text b) {
    const struct evd_follow_up first = evd_follow_up_of(a), second = evd_follow_up_of(b);
    return first.kind == EVD_FOLLOW_UP_DAYS && second.kind == EVD_FOLLOW_UP_DAYS &&
           fabs(first.length - second.length) > fmax(first.length, second.length) / 10;
}

bool evd_analysis_group_may_be_split(const struct evd_analysis_groups *groups, size_t at) {
    assert(at < groups->count);
    const struct evd_analysis_group *group = groups->items[at];
    for (size_t i = 0; i < groups->count; i++) {
        const struct evd_analysis_group *other = groups->items[i];
        bool is_same_outcome = evd_text_equal(other->outcome, group->outcome);
        bool is_other_time = is_same_outcome && !evd_text_equal(other->time, group->time);
        if (!is_same_outcome && group->is_listed && other->is_listed) continue;
        if (group->shares_study[i]) continue;
        if (is_other_time ? !differ_in_length(group->time, other->time) : other->type == group->type) return true;
    }
    return false;
}
