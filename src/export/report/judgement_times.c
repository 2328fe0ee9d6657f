/*
 * When a result was judged. Its typed name means the outcome that had it then, and a later correction of other answers
 * must not give it to the outcome that has the name now.
 */
#include "evidenced/domain/reconciliation/equality.h"
#include "export/report/parts.h"

enum { MOST_REVISIONS = 20 }; /* of one answer that are searched */

struct trail {
    struct evd_bias_row *row;
    const struct evd_annotation_revision *revision, *previous;
};

static bool is_judgement(const struct evd_bias_tool *tool, const struct evd_dataset_answer *answer) {
    for (size_t i = 0; i < tool->count; i++)
        if (evd_text_equal(tool->columns[i]->id, answer->question->id)) return true;
    return false;
}

/* One for each name and judgement. */
static struct evd_buffer trails_of(const struct evd_bias_form *form, const struct evd_result_study *study,
                                   struct evd_arena *arena) {
    struct evd_buffer trails;
    evd_buffer_init(&trails, arena, 0);
    for (size_t at = 0; at < study->bias_count; at++) {
        struct evd_bias_row *row = &study->bias_rows[at];
        if (row->element == 0) continue; /* the study as a whole */
        const struct evd_element *element = &study->elements.items[row->element];
        for (size_t i = 0; i < element->answer_count; i++) {
            const struct evd_dataset_answer *answer = &element->answers[i];
            const struct trail trail = {.row = row, .revision = answer->revision};
            if (answer->question == element->question || is_judgement(&form->tools[row->tool], answer))
                evd_buffer_add(&trails, &trail, sizeof trail);
        }
    }
    return trails;
}

/* A new note, quote or origin makes a revision too, and so does a mapping of options. */
static bool repeats_previous(const struct trail *trail, struct evd_arena *arena) {
    return trail->previous != NULL && (!evd_uuid_is_nil(trail->revision->derived_by) ||
                                       evd_values_agree(NULL, &trail->previous->value, &trail->revision->value, arena));
}

static void add_times(struct evd_call *call, const struct evd_bias_form *form, const struct evd_result_study *study) {
    const struct evd_buffer found = trails_of(form, study, evd_call_arena(call));
    struct trail *trails = (void *)found.bytes;
    for (size_t round = 1, count = found.size_bytes / sizeof *trails; count > 0; round++) {
        for (size_t i = 0; i < count; i++)
            EVD_WANT(call, ANNOTATION_REVISION, trails[i].revision->previous, &trails[i].previous);
        evd_reader_fetch(call);
        size_t open = 0;
        for (size_t i = 0; i < count; i++) {
            const struct trail trail = trails[i];
            const int64_t written_ms = evd_stamp_ms(trail.revision->base.stamp);
            if (round < MOST_REVISIONS && repeats_previous(&trail, evd_call_arena(call)))
                trails[open++] = (struct trail){.row = trail.row, .revision = trail.previous};
            else if (written_ms > trail.row->judged_ms)
                trail.row->judged_ms = written_ms;
        }
        count = open;
    }
}

void evd_gold_batch_add_judgement_times(struct evd_call *call, const struct evd_result_form *form,
                                        const struct evd_gold_batch *batch) {
    for (size_t i = 0; i < batch->count; i++) {
        const struct evd_result_study *study = &batch->studies[i];
        if (study->elements.count == 0 || evd_uuid_is_nil(study->gold->previous)) continue;
        const struct evd_reader_scope scope = evd_reader_scope_inherit(call);
        add_times(call, &form->bias, study);
        evd_reader_scope_end(call, &scope);
    }
}
