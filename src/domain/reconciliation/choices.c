#include "evidenced/domain/reconciliation/choices.h"

#include "domain/forms/answer_private.h"
#include "evidenced/domain/reconciliation/equality.h"
#include "evidenced/records/keys.h"

#include <assert.h>

evd_uuid evd_input_etag(struct evd_uuids inputs) {
    evd_uuid etag = evd_uuid_derive("inputEtag", NULL, 0);
    for (size_t i = 0; i < inputs.count; i++)
        etag = evd_made_id("inputEtag", etag, inputs.items[i], 0);
    return etag;
}

evd_uuid evd_choice_id(const struct evd_answer *answer) {
    evd_uuid context = evd_answer_context(answer->question, answer->path, answer->path_count);
    struct evd_sha256 digest = evd_answer_digest(answer->value, EVD_TEXT(""));
    const struct evd_text parts[] = {evd_uuid_part(&context), {(const char *)digest.bytes, sizeof digest.bytes}};
    return evd_uuid_derive("choice", parts, 2);
}

static struct evd_answer answer_at(const struct evd_resolution *resolution, size_t at) {
    static const struct evd_answer_value none = {.kind = EVD_ANSWER_NONE};
    if (at >= resolution->answers.count) {
        const struct evd_answer_place *place = &resolution->withdrawn.items[at - resolution->answers.count];
        return (struct evd_answer){
            .question = place->question, .path = place->path.items, .path_count = place->path.count, .value = &none};
    }
    const struct evd_answer_change *given = &resolution->answers.items[at];
    return (struct evd_answer){.question = given->question,
                               .path = given->path.items,
                               .path_count = given->path.count,
                               .value = &given->value};
}

struct evd_choices evd_choices_of(const struct evd_based_resolution *based, struct evd_arena *arena) {
    size_t count = based->resolution.answers.count + based->resolution.withdrawn.count;
    struct evd_choices choices = {EVD_NEW_ARRAY(arena, struct evd_choice, count), count};
    struct evd_uuid_map stale;
    evd_uuid_map_init(&stale, arena, based->basis.stale.count);
    for (size_t i = 0; i < based->basis.stale.count; i++)
        evd_uuid_map_put(&stale, based->basis.stale.items[i].choice, &based->basis.stale.items[i]);
    for (size_t i = 0; i < count; i++) {
        struct evd_answer answer = answer_at(&based->resolution, i);
        evd_uuid id = evd_choice_id(&answer);
        choices.items[i] =
            (struct evd_choice){.answer = answer,
                                .context = evd_answer_context(answer.question, answer.path, answer.path_count),
                                .id = id,
                                .stale = evd_uuid_map_get(&stale, id)};
    }
    return choices;
}

struct evd_uuid_map evd_choices_by_id(struct evd_choices choices, struct evd_arena *arena) {
    struct evd_uuid_map map;
    evd_uuid_map_init(&map, arena, choices.count);
    for (size_t i = 0; i < choices.count; i++)
        evd_uuid_map_put(&map, choices.items[i].id, &choices.items[i]);
    return map;
}

/* Without the etag, a confirmation that is merely resent would also cover the next correction. */
static struct evd_uuid_map confirmed_contexts(const struct evd_resolution *resolution, struct evd_arena *arena) {
    struct evd_uuid_map map;
    evd_uuid_map_init(&map, arena, resolution->confirmed.count);
    for (size_t i = 0; !evd_uuid_is_nil(resolution->inputs) && i < resolution->confirmed.count; i++) {
        struct evd_answer_place *place = &resolution->confirmed.items[i];
        evd_uuid_map_put(&map, evd_answer_context(place->question, place->path.items, place->path.count), place);
    }
    return map;
}

void evd_resolution_refresh(struct evd_based_resolution *based, struct evd_arena *arena) {
    struct evd_resolution *resolution = &based->resolution;
    if (!evd_uuid_equal(resolution->inputs, evd_input_etag(based->basis.inputs))) resolution->inputs = evd_uuid_nil();
    if (resolution->confirmed.count == 0) return;
    struct evd_uuid_map valid = confirmed_contexts(resolution, arena);
    struct evd_choices choices = evd_choices_of(based, arena);
    for (size_t i = 0; i < choices.count; i++)
        if (choices.items[i].stale != NULL) evd_uuid_map_put(&valid, choices.items[i].context, NULL);
    struct evd_answer_place *kept = EVD_NEW_ARRAY(arena, struct evd_answer_place, resolution->confirmed.count);
    size_t count = 0;
    for (size_t i = 0; i < resolution->confirmed.count; i++) {
        const struct evd_answer_place *place = &resolution->confirmed.items[i];
        if (evd_uuid_map_get(&valid, evd_answer_context(place->question, place->path.items, place->path.count)) != NULL)
            kept[count++] = *place;
    }
    resolution->confirmed.items = kept;
    resolution->confirmed.count = count;
}

struct evd_based_resolution evd_resolution_replace(const struct evd_based_resolution *stored,
                                                   const struct evd_resolution *next, bool is_foreign,
                                                   struct evd_arena *arena) {
    struct evd_based_resolution based = {.resolution = *next, .basis = stored->basis};
    if (!evd_uuid_is_nil(next->inputs)) is_foreign = !evd_uuid_equal(next->inputs, evd_input_etag(based.basis.inputs));
    if (!is_foreign && based.basis.stale.count == 0) return based;
    struct evd_choices choices = evd_choices_of(&based, arena);
    struct evd_uuid_map known = evd_choices_by_id(evd_choices_of(stored, arena), arena);
    struct evd_uuid_map confirmed = confirmed_contexts(next, arena);
    based.basis.stale.items = EVD_NEW_ARRAY(arena, struct evd_stale_choice, choices.count);
    based.basis.stale.count = 0;
    for (size_t i = 0; i < choices.count; i++) {
        const struct evd_choice *choice = &choices.items[i];
        if (!is_foreign && evd_uuid_map_get(&confirmed, choice->context) != NULL) continue;
        if (choice->stale != NULL)
            based.basis.stale.items[based.basis.stale.count++] = *choice->stale;
        else if (is_foreign && evd_uuid_map_get(&known, choice->id) == NULL)
            based.basis.stale.items[based.basis.stale.count++].choice = choice->id;
    }
    return based;
}

bool evd_choice_is_unanimous(const struct evd_comparison *comparison, const struct evd_choice *choice,
                             struct evd_arena *arena) {
    const struct evd_compared *row = evd_comparison_find(comparison, choice->context);
    if (row == NULL) return choice->answer.value->kind == EVD_ANSWER_NONE;
    return row->agreed && evd_values_agree(row->question, row->value, choice->answer.value, arena);
}

void evd_choices_check(const struct evd_comparison *comparison, const struct evd_based_resolution *based,
                       struct evd_errors *errors) {
    assert(comparison->candidate_count == based->basis.inputs.count);
    struct evd_choices choices = evd_choices_of(based, errors->arena);
    size_t answers = based->resolution.answers.count;
    for (size_t i = 0; i < choices.count; i++) {
        const struct evd_choice *choice = &choices.items[i];
        if (choice->stale == NULL || evd_choice_is_unanimous(comparison, choice, errors->arena)) continue;
        struct evd_text pointer = i < answers ? evd_text_print(errors->arena, "/resolution/answers/%zu", i)
                                              : evd_text_print(errors->arena, "/resolution/withdrawn/%zu", i - answers);
        evd_answer_note(&choice->answer, pointer, EVD_ERROR_CHOICE_OUTDATED, "required", (struct evd_text){0},
                        (struct evd_text){0}, errors);
    }
}
