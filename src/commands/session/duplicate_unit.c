/* DuplicateUnit: a Save of a copy of one unit instance and everything below it, with each answer's source recorded. */
#include "commands/session/session.h"

#include "evidenced/migrations/readers/old_notes.h"

struct duplication {
    const struct evd_duplicate_unit_request *request;
    const struct evd_definition *definition;
    const struct evd_annotation_revision **sources; /* the instance and the answers below it */
    size_t count;
    struct evd_texts instances; /* the ids of the instances among them, sorted */
    bool id_is_taken;
};

static int by_text(const void *a, const void *b) {
    return evd_text_compare(*(const struct evd_text *)a, *(const struct evd_text *)b);
}

static struct evd_text id_text(struct evd_call *call, evd_uuid id) {
    char text[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(id, text);
    return evd_text_copy(evd_call_arena(call), evd_text_from(text));
}

static bool is_of_kind(const struct duplication *state, struct evd_text id, int kind) {
    const struct evd_question *question = evd_definition_question(state->definition, id);
    return question != NULL && question->kind.value == kind;
}

static bool is_within(const struct evd_annotation_revision *revision, const struct evd_answer_place *source) {
    for (size_t i = 0; i < source->path.count; i++)
        if (i == revision->path.count ||
            !evd_text_equal(revision->path.items[i].question, source->path.items[i].question) ||
            !evd_text_equal(revision->path.items[i].element, source->path.items[i].element))
            return false;
    return true;
}

static void read_sources(struct evd_call *call, struct duplication *state, const struct evd_pin_map *map,
                         struct evd_pins pins) {
    struct evd_revision_reads reads = {0};
    const struct evd_answer_place *source = state->request->source;
    struct evd_text new_id = id_text(call, state->request->instance);
    state->sources = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_annotation_revision *, pins.count);
    state->instances.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_text, pins.count);
    for (size_t i = 0; i < pins.count; i++)
        evd_revision_want_pinned(call, &reads, map, &pins.items[i], &state->sources[i]);
    evd_revisions_fetch(call, &reads);
    if (state->definition == NULL || !is_of_kind(state, source->question, EVD_QUESTION_UNIT) ||
        !evd_answer_is_element(source->question, source->path.items, source->path.count))
        return;
    for (size_t i = 0; i < pins.count; i++) {
        const struct evd_annotation_revision *revision = state->sources[i];
        if (revision == NULL || revision->path.count == 0) continue;
        struct evd_text element = revision->path.items[revision->path.count - 1].element;
        state->id_is_taken |= evd_text_equal(element, new_id);
        if (!is_within(revision, source) || evd_definition_question(state->definition, revision->question) == NULL)
            continue;
        state->sources[state->count++] = revision;
        if (is_of_kind(state, revision->question, EVD_QUESTION_UNIT))
            state->instances.items[state->instances.count++] = element;
    }
    qsort(state->instances.items, state->instances.count, sizeof(struct evd_text), by_text);
}

/* Copied instances get new ids. Anything else, such as the target of a reference out of the copy, keeps its own. */
static struct evd_text renamed(struct evd_call *call, const struct duplication *state, struct evd_text element) {
    const struct evd_answer_place *source = state->request->source;
    if (evd_text_equal(element, source->path.items[source->path.count - 1].element))
        return id_text(call, state->request->instance);
    if (bsearch(&element, state->instances.items, state->instances.count, sizeof element, by_text) == NULL)
        return element;
    const struct evd_text parts[] = {evd_uuid_part(&state->request->instance), element};
    return id_text(call, evd_uuid_derive("instance", parts, 2));
}

/* Quotes are not copied: they are about the original instance. */
static struct evd_answer_change copy_of(struct evd_call *call, const struct duplication *state,
                                        const struct evd_annotation_revision *source) {
    struct evd_answer_change copy = {.question = source->question, .value = source->value};
    EVD_REMARKS_SHOW(&copy, source, evd_call_arena(call));
    copy.path.count = source->path.count;
    copy.path.items =
        evd_arena_copy(evd_call_arena(call), source->path.items, copy.path.count * sizeof *copy.path.items);
    for (size_t i = 0; i < copy.path.count; i++)
        copy.path.items[i].element = renamed(call, state, copy.path.items[i].element);
    if (evd_text_equal(source->question, state->request->source->question)) copy.value.text = state->request->name;
    if (!is_of_kind(state, source->question, EVD_QUESTION_REFERENCE)) return copy;
    copy.value.texts.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_text, copy.value.texts.count);
    for (size_t i = 0; i < copy.value.texts.count; i++)
        copy.value.texts.items[i] = renamed(call, state, source->value.texts.items[i]);
    return copy;
}

static void duplicate_read(struct evd_call *call) {
    const struct evd_duplicate_unit_request *request = call->request;
    struct duplication *state = EVD_NEW(evd_call_arena(call), struct duplication);
    struct evd_save_request *save = EVD_NEW(evd_call_arena(call), struct evd_save_request);
    const struct evd_form_session_version *base;
    const struct evd_pin_map *map;
    struct evd_pins pins;
    state->request = request;
    *save = (struct evd_save_request){.stage = request->stage,
                                      .base_version = request->base_version,
                                      .draft = request->draft,
                                      .exposures = request->exposures};
    EVD_WANT(call, FORM_SESSION_VERSION, request->base_version, &base);
    EVD_WANT(call, PIN_MAP, request->base_version, &map);
    evd_path_study_read(call);
    if (base != NULL && map != NULL && evd_uuid_equal(base->session, evd_own_session(call)) &&
        evd_pins_unpack(map->pins, &pins)) {
        save->form_version = base->form_version_seq;
        evd_reader_want_definition(call, base->form_version, &state->definition);
        read_sources(call, state, map, pins);
    }
    save->answers.count = state->id_is_taken ? 0 : state->count;
    save->answers.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_answer_change, state->count);
    evd_uuid *copied_from = EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, state->count);
    for (size_t i = 0; i < save->answers.count; i++) {
        save->answers.items[i] = copy_of(call, state, state->sources[i]);
        copied_from[i] = state->sources[i]->base.id;
    }
    (void)evd_save_read(call, (struct evd_save_options){.request = save, .copied_from = copied_from, .extra = state});
}

static struct evd_outcome duplicate_refuse(struct evd_call *call) {
    const struct duplication *state = evd_save_extra(call);
    if (evd_text_is_blank(state->request->name)) return evd_invalid(call, "/name", EVD_ERROR_BLANK);
    struct evd_outcome outcome = evd_save_refuse(call);
    if (outcome.code != EVD_OK) return outcome;
    if (state->count == 0) return evd_invalid(call, "/source", EVD_ERROR_UNKNOWN_ELEMENT);
    return state->id_is_taken ? evd_invalid(call, "/instanceId", EVD_ERROR_REPEATED_ELEMENT) : evd_ok();
}

const struct evd_command evd_command_duplicate_unit = {
    EVD_SESSION_COMMAND("DuplicateUnit", "duplicate-unit", duplicate_unit_request),
    .outcomes = EVD_SESSION_OUTCOMES,
    .read = duplicate_read,
    .refuse = duplicate_refuse,
    .derive = evd_save_derive,
    .keep = evd_save_keep,
};
