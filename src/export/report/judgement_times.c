/*
 * When a judged result was named. The name means the outcome that had it then. Gold lines its instances up by name, so
 * two exchanged names look like two changed judgements there. Only the reviewers' own answers tell these apart.
 */
#include "evidenced/domain/reconciliation/equality.h"
#include "evidenced/workflow/revisions.h"
#include "export/report/parts.h"

enum { MOST_REVISIONS = 20 }; /* of one answer that are searched */

struct trail {
    struct evd_bias_row *row;
    const struct evd_annotation_revision *revision, *previous;
};

static const struct evd_annotation_revision *name_of(const struct evd_element *element) {
    for (size_t i = 0; i < element->answer_count; i++)
        if (element->answers[i].question == element->question) return element->answers[i].revision;
    return NULL;
}

/* Adds a trail for each of a reviewer's instances that has the name of `unit`. */
static void add_namesakes(struct evd_buffer *trails, struct evd_bias_row *row, const struct evd_element *unit,
                          const struct evd_elements *input) {
    for (size_t i = 0; i < input->count; i++) {
        const struct evd_element *each = &input->items[i];
        if (each->question != unit->question || !evd_text_equal_ignoring_case(each->name, unit->name)) continue;
        const struct trail trail = {.row = row, .revision = name_of(each)};
        if (trail.revision != NULL) evd_buffer_add(trails, &trail, sizeof trail);
    }
}

/* One for each input. It is empty if its answers are gone. */
static const struct evd_elements *read_inputs(struct evd_call *call, const struct evd_result_study *study) {
    struct evd_elements *inputs = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_elements, study->gold->inputs.count);
    for (size_t i = 0; i < study->gold->inputs.count; i++)
        (void)evd_pinned_elements_read(call, study->elements.dataset, study->gold->inputs.items[i], &inputs[i]);
    return inputs;
}

static struct evd_buffer read_trails(struct evd_call *call, const struct evd_result_study *study) {
    const struct evd_elements *inputs = NULL;
    struct evd_buffer trails;
    evd_buffer_init(&trails, evd_call_arena(call), 0);
    for (size_t at = 0; at < study->bias_count; at++) {
        struct evd_bias_row *row = &study->bias_rows[at];
        if (row->typed_unit == 0) continue;
        const struct evd_element *unit = &study->elements.items[row->typed_unit];
        const struct trail of_gold = {.row = row, .revision = name_of(unit)};
        if (of_gold.revision == NULL) continue;
        const size_t size_before = trails.size_bytes;
        if (of_gold.revision->origin.value != EVD_ORIGIN_RECONCILED) {
            if (inputs == NULL) inputs = read_inputs(call, study);
            for (size_t i = 0; i < study->gold->inputs.count; i++)
                add_namesakes(&trails, row, unit, &inputs[i]);
        }
        if (trails.size_bytes == size_before) evd_buffer_add(&trails, &of_gold, sizeof of_gold);
    }
    return trails;
}

/* A new note, quote or origin makes a revision too. */
static bool repeats_previous(const struct trail *trail, struct evd_arena *arena) {
    return trail->previous != NULL && evd_values_agree(NULL, &trail->previous->value, &trail->revision->value, arena);
}

static void add_times(struct evd_call *call, const struct evd_result_study *study) {
    const struct evd_buffer found = read_trails(call, study);
    struct trail *trails = (void *)found.bytes;
    for (size_t round = 1, count = found.size_bytes / sizeof *trails; count > 0; round++) {
        struct evd_revision_reads reads = {0};
        for (struct trail *each = trails; each < trails + count; each++)
            evd_revision_want(call, &reads, each->revision->previous, each->revision->previous_pack, &each->previous);
        evd_revisions_fetch(call, &reads);
        size_t open = 0;
        for (size_t i = 0; i < count; i++) {
            const struct trail trail = trails[i];
            const int64_t written_ms = evd_stamp_ms(trail.revision->base.stamp);
            if (round < MOST_REVISIONS && repeats_previous(&trail, evd_call_arena(call)))
                trails[open++] = (struct trail){.row = trail.row, .revision = trail.previous};
            else if (written_ms > trail.row->typed_ms)
                trail.row->typed_ms = written_ms;
        }
        count = open;
    }
}

void evd_gold_batch_add_judgement_times(struct evd_call *call, const struct evd_gold_batch *batch) {
    for (size_t i = 0; i < batch->count; i++) {
        const struct evd_result_study *study = &batch->studies[i];
        if (study->elements.count == 0) continue;
        const struct evd_reader_scope scope = evd_reader_scope_inherit(call);
        add_times(call, study);
        evd_reader_scope_end(call, &scope);
    }
}
