#include "evidenced/synthesis/domain/results/replaced.h"

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/fold.h"
#include "evidenced/domain/forms/answer.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/records/keys.h"

/*
 * Can another question with the same measure replace this one? Not where such questions ask different things, as
 * domains of bias do, and results that are named by their label.
 */
static bool can_be_replaced(const struct evd_dataset *dataset, const struct evd_dataset_question *question) {
    if (question == NULL || question->measure == EVD_NONE_OF_measure || question->kind == EVD_QUESTION_UNIT ||
        question->split || evd_measure_is_in(question->measure, EVD_MEASURES(BIAS_DOMAIN) | EVD_MEASURES(BIAS_OVERALL)))
        return false;
    return evd_measure_is_in(EVD_MEASURE_OUTCOME, dataset->measures) ||
           (question->measure != EVD_MEASURE_EVENTS && question->kind != EVD_QUESTION_SERIES);
}

static evd_uuid key_of(const struct evd_dataset_question *question, const struct evd_annotation_revision *revision) {
    return evd_answer_context(evd_name_text(&evd_names_measure, evd_name_of(question->measure)), revision->path.items,
                              revision->path.count);
}

static void note_newest(struct evd_uuid_map *newest, evd_uuid key, const int64_t *first_seq) {
    const int64_t *seq = evd_uuid_map_get(newest, key);
    if (seq == NULL || *seq < *first_seq)
        evd_uuid_map_put(newest, key, evd_arena_copy(newest->arena, first_seq, sizeof *seq));
}

static evd_uuid instance_at(const struct evd_annotation_revision *revision, size_t depth) {
    return evd_answer_context(revision->path.items[depth - 1].question, revision->path.items, depth);
}

/* The group that holds a measured answer, or NULL. Arms stay, because other rows may still refer to them. */
static const struct evd_dataset_question *group_of(const struct evd_dataset *dataset,
                                                   const struct evd_annotation_revision *revision) {
    if (revision->path.count == 0 || !can_be_replaced(dataset, evd_dataset_question(dataset, revision->question)))
        return NULL;
    const struct evd_dataset_question *group =
        evd_dataset_question(dataset, revision->path.items[revision->path.count - 1].question);
    return group == NULL || group->measure == EVD_MEASURE_ARM ? NULL : group;
}

/*
 * A key for what an answer means: its measure, and the names of its outcome and time. Unlike the answer's path, the key
 * is the same in a group that has replaced the original one.
 */
static evd_uuid meaning_of(const struct evd_dataset *dataset, const struct evd_annotation_revision *revision,
                           const struct evd_uuid_map *names) {
    evd_uuid key = {.bytes = {(uint8_t)evd_dataset_question(dataset, revision->question)->measure}};
    for (size_t depth = 1; depth <= revision->path.count; depth++) {
        const struct evd_text *name = evd_uuid_map_get(names, instance_at(revision, depth));
        if (name != NULL) key = evd_uuid_derive("meaning", (struct evd_text[]){evd_uuid_part(&key), *name}, 2);
    }
    return key;
}

static size_t drop_replaced_rows(const struct evd_dataset *dataset, const struct evd_annotation_revision **revisions,
                                 size_t count, struct evd_arena *arena) {
    struct evd_uuid_map names, newest, replaced;
    evd_uuid_map_init(&names, arena, count);
    evd_uuid_map_init(&newest, arena, count);
    evd_uuid_map_init(&replaced, arena, count);
    for (size_t i = 0; i < count; i++) {
        const struct evd_dataset_question *question = evd_dataset_question(dataset, revisions[i]->question);
        if (question == NULL || question->kind != EVD_QUESTION_UNIT || question->measure == EVD_NONE_OF_measure ||
            revisions[i]->path.count == 0)
            continue;
        const struct evd_text name = evd_fold(evd_text_trim(revisions[i]->value.text), EVD_FOLD_CASE, arena);
        evd_uuid_map_put(&names, instance_at(revisions[i], revisions[i]->path.count),
                         evd_arena_copy(arena, &name, sizeof name));
    }
    for (size_t i = 0; i < count; i++) {
        const struct evd_dataset_question *group = group_of(dataset, revisions[i]);
        if (group != NULL) note_newest(&newest, meaning_of(dataset, revisions[i], &names), &group->first_seq);
    }
    for (size_t i = 0; i < count; i++) {
        const struct evd_dataset_question *group = group_of(dataset, revisions[i]);
        int64_t *seq = group == NULL ? NULL : evd_uuid_map_get(&newest, meaning_of(dataset, revisions[i], &names));
        if (seq != NULL && *seq > group->last_seq)
            evd_uuid_map_put(&replaced, instance_at(revisions[i], revisions[i]->path.count), seq);
    }
    size_t kept = 0;
    for (size_t i = 0; i < count; i++) {
        size_t depth = revisions[i]->path.count;
        while (depth > 0 && evd_uuid_map_get(&replaced, instance_at(revisions[i], depth)) == NULL)
            depth--;
        if (depth == 0) revisions[kept++] = revisions[i];
    }
    return kept;
}

size_t evd_answers_drop_replaced(const struct evd_dataset *dataset, const struct evd_annotation_revision **revisions,
                                 size_t count, struct evd_arena *arena) {
    struct evd_uuid_map newest; /* by measure and path: the version that added the newest answered question */
    bool has_later_question = false;
    evd_uuid_map_init(&newest, arena, count);
    for (size_t i = 0; i < count; i++) {
        const struct evd_dataset_question *question = evd_dataset_question(dataset, revisions[i]->question);
        if (!can_be_replaced(dataset, question) || question->first_seq == 1) continue;
        has_later_question = true;
        note_newest(&newest, key_of(question, revisions[i]), &question->first_seq);
    }
    if (!has_later_question) return count;
    size_t kept = 0;
    for (size_t i = 0; i < count; i++) {
        const struct evd_dataset_question *question = evd_dataset_question(dataset, revisions[i]->question);
        const int64_t *seq =
            can_be_replaced(dataset, question) ? evd_uuid_map_get(&newest, key_of(question, revisions[i])) : NULL;
        if (seq == NULL || *seq <= question->last_seq) revisions[kept++] = revisions[i];
    }
    return drop_replaced_rows(dataset, revisions, kept, arena);
}
