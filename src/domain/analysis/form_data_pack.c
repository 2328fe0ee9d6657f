/*
 * A review's data as bytes, for this process's cache. One walk serves both directions: it writes what each pointer
 * points to, or replaces the pointer by a copy of what was written there. So it must visit every pointer.
 */
#include "evidenced/base/buffer.h"
#include "evidenced/domain/analysis/form_data.h"
#include "evidenced/records/bson.h"

#include <assert.h>

struct transfer {
    struct evd_buffer *out; /* NULL: unpacking */
    struct evd_text in;
    struct evd_arena *arena;
};

static void *take(struct transfer *transfer, size_t size_bytes) {
    assert(size_bytes <= transfer->in.size_bytes);
    void *copy = evd_arena_copy(transfer->arena, transfer->in.bytes, size_bytes);
    transfer->in = (struct evd_text){transfer->in.bytes + size_bytes, transfer->in.size_bytes - size_bytes};
    return copy;
}

#define TRANSFER(transfer, pointer, count)                                                                             \
    do {                                                                                                               \
        if ((pointer) == NULL) break;                                                                                  \
        if ((transfer)->out != NULL)                                                                                   \
            evd_buffer_add((transfer)->out, (pointer), (count) * sizeof *(pointer));                                   \
        else                                                                                                           \
            (pointer) = take((transfer), (count) * sizeof *(pointer));                                                 \
    } while (0)

static void transfer_texts(struct transfer *transfer, struct evd_text *texts, size_t count) {
    for (size_t i = 0; texts != NULL && i < count; i++)
        TRANSFER(transfer, texts[i].bytes, texts[i].size_bytes);
}

static size_t transfer_number(struct transfer *transfer, size_t number) {
    const size_t *place = &number;
    TRANSFER(transfer, place, 1);
    return *place;
}

static void transfer_view(struct transfer *transfer, const struct evd_type *type, void *view) {
    if (transfer->out != NULL) {
        struct evd_image image = evd_bson_encode(type, view, transfer->arena);
        evd_buffer_add(transfer->out, image.bson, transfer_number(transfer, image.size_bytes));
        return;
    }
    size_t size_bytes = transfer_number(transfer, 0);
    memset(view, 0, type->size_bytes);
    enum evd_decoded decoded = evd_bson_decode(type, take(transfer, size_bytes), size_bytes, transfer->arena, view);
    assert(decoded == EVD_DECODED);
}

static void transfer_arm(struct transfer *transfer, const struct evd_study_data *study,
                         const struct evd_study_arm **arm) {
    if (*arm != NULL)
        *arm = &study->arms[transfer_number(transfer, transfer->out == NULL ? 0 : (size_t)(*arm - study->arms))];
}

static void transfer_result(struct transfer *transfer, const struct evd_study_data *study,
                            struct evd_study_result *result) {
    struct evd_term *terms[] = {&result->outcome, &result->time, &result->subgroup, &result->unit};
    for (size_t i = 0; i < sizeof terms / sizeof terms[0]; i++)
        transfer_texts(transfer, &terms[i]->name, 1);
    transfer_arm(transfer, study, &result->arm);
    transfer_arm(transfer, study, &result->comparator);
    transfer_texts(transfer, &result->printed, 1);
    transfer_texts(transfer, &result->adjusted_for, 1);
    TRANSFER(transfer, result->convertible, 1);
    TRANSFER(transfer, result->numbers, result->number_count);
    for (size_t i = 0; i < result->number_count; i++)
        transfer_view(transfer, &evd_type_analysis_number, &result->numbers[i]);
}

static void transfer_study(struct transfer *transfer, const struct evd_form_data *form, struct evd_study_data *study) {
    transfer_texts(transfer, &study->label, 1);
    transfer_texts(transfer, &study->new_since, 1);
    TRANSFER(transfer, study->traits, form->moderator_count);
    transfer_texts(transfer, study->traits, form->moderator_count);
    TRANSFER(transfer, study->waiting_traits, form->moderator_count);
    TRANSFER(transfer, study->arms, study->arm_count);
    for (size_t i = 0; i < study->arm_count; i++) {
        transfer_texts(transfer, &study->arms[i].name.name, 1);
        transfer_texts(transfer, &study->arms[i].experiment.name, 1);
        TRANSFER(transfer, study->arms[i].former, study->arms[i].former_count);
        for (size_t at = 0; at < study->arms[i].former_count; at++)
            transfer_texts(transfer, &study->arms[i].former[at].name, 1);
        transfer_arm(transfer, study, &study->arms[i].control);
        TRANSFER(transfer, study->arms[i].traits, form->moderator_count);
        transfer_texts(transfer, study->arms[i].traits, form->moderator_count);
    }
    TRANSFER(transfer, study->typed_outcomes, study->typed_outcome_count);
    for (size_t i = 0; i < study->typed_outcome_count; i++)
        transfer_texts(transfer, &study->typed_outcomes[i].name, 1);
    TRANSFER(transfer, study->results, study->result_count);
    for (size_t i = 0; i < study->result_count; i++)
        transfer_result(transfer, study, &study->results[i]);
    assert(study->bias_rows != NULL || study->bias_count == 0);
    TRANSFER(transfer, study->bias_rows, study->bias_count);
    for (size_t i = 0; i < study->bias_count; i++) {
        transfer_texts(transfer, &study->bias_rows[i].name, 1);
        transfer_texts(transfer, &study->bias_rows[i].summary, 1);
        TRANSFER(transfer, study->bias_rows[i].judgements, form->tools[study->bias_rows[i].tool].column_count);
    }
}

static void transfer_form(struct transfer *transfer, struct evd_form_data *form) {
    transfer_texts(transfer, &form->name, 1);
    TRANSFER(transfer, form->tools, form->tool_count);
    for (size_t i = 0; i < form->tool_count; i++) {
        struct evd_analysed_tool *tool = &form->tools[i];
        transfer_texts(transfer, &tool->id, 1);
        transfer_texts(transfer, &tool->name, 1);
        transfer_texts(transfer, &tool->cut_offs, 1);
        TRANSFER(transfer, tool->columns, tool->column_count);
        transfer_texts(transfer, tool->columns, tool->column_count);
    }
    TRANSFER(transfer, form->events, form->event_count);
    for (size_t i = 0; i < form->event_count; i++)
        transfer_texts(transfer, &form->events[i].meaning.name, 1);
    TRANSFER(transfer, form->moderators, form->moderator_count);
    for (size_t i = 0; i < form->moderator_count; i++)
        transfer_view(transfer, &evd_type_moderator_question, &form->moderators[i]);
    if (transfer->out == NULL) {
        form->offered_outcomes = (struct evd_uuid_map){0};
        evd_uuid_map_init(&form->by_study, transfer->arena, form->study_count);
    }
    for (struct evd_study_data **study = &form->studies; *study != NULL; study = &(*study)->next) {
        TRANSFER(transfer, *study, 1);
        transfer_study(transfer, form, *study);
        if (transfer->out == NULL) evd_uuid_map_put(&form->by_study, (*study)->id, *study);
        form->last_study = *study;
    }
}

static struct evd_form_data *transfer_forms(struct transfer *transfer, struct evd_review_data *data) {
    assert(data != NULL && data->item_count <= EVD_MOST_ANALYSED_ITEMS);
    TRANSFER(transfer, data, 1);
    for (struct evd_form_data **form = &data->forms; *form != NULL; form = &(*form)->next) {
        TRANSFER(transfer, *form, 1);
        transfer_form(transfer, *form);
    }
    return data->forms;
}

struct evd_text evd_review_data_pack(struct evd_review_data *data, struct evd_arena *arena) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 64 * EVD_KIB);
    (void)transfer_forms(&(struct transfer){.out = &out, .arena = arena}, data);
    return evd_buffer_text(&out);
}

void evd_review_data_unpack(struct evd_review_data *data, struct evd_text packed) {
    struct transfer transfer = {.in = packed, .arena = data->arena};
    data->forms = transfer_forms(&transfer, data);
    assert(transfer.in.size_bytes == 0);
}
