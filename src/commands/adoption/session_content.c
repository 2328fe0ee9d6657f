#include "commands/adoption/session_content.h"

#include "evidenced/domain/forms/item.h"
#include "evidenced/domain/forms/late_items.h"
#include "evidenced/domain/forms/removed_outcomes.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/studies/external_additions.h"

bool evd_adopted_session_has_version(const struct evd_adopted_session *session) {
    return session->stored != NULL && session->stored->version_seq > 0;
}

struct evd_answer *evd_adopted_own_answers(const struct evd_adopted_session *session, struct evd_answer *ret_answers) {
    for (size_t i = 0; i < session->own.pins.count; i++) {
        const struct evd_annotation_revision *revision = session->own.revisions[i];
        ret_answers[i] = (struct evd_answer){.question = revision->question,
                                             .path = revision->path.items,
                                             .path_count = revision->path.count,
                                             .value = &revision->value,
                                             .notes = revision->notes,
                                             .marks = revision->marks,
                                             .quotes = EVD_QUOTES_INIT(revision->quotes)};
    }
    return ret_answers;
}

/* Those under a removed question or outcome stay in the session, and are not validated. */
static size_t keep_asked(const struct evd_adoption *adoption, struct evd_answer *own, size_t count) {
    size_t kept = 0;
    for (size_t i = 0; i < count; i++)
        if (!evd_answer_is_deleted(adoption->definition, &own[i])) own[kept++] = own[i];
    return evd_answers_set_removed_aside(adoption->definition, adoption->history, own, kept, kept,
                                         evd_call_arena(adoption->call));
}

static void add_own_answers(const struct evd_adoption *adoption, struct evd_adopted_content *content,
                            const struct evd_adopted_session *session) {
    struct evd_arena *arena = evd_call_arena(adoption->call);
    struct evd_pin *added = EVD_NEW_ARRAY(arena, struct evd_pin, content->count);
    for (size_t i = 0; i < content->count; i++)
        added[i].context = added[i].revision = content->pins[i].context;
    struct evd_answer *own = evd_adopted_own_answers(session, content->answers + content->count);
    content->all =
        (struct evd_answer_set){content->answers, content->count + keep_asked(adoption, own, session->own.pins.count)};
    content->all_pins = evd_pins_overlay(session->own.pins, added, content->count, arena);
}

bool evd_adopted_session_counts(const struct evd_adoption *adoption, const struct evd_adopted_session *session) {
    return evd_adopted_session_has_version(session) &&
           evd_standing_qualifies(evd_session_standing(session->stored, adoption->form));
}

static void add_conflict(struct evd_adopted_content *content, const struct evd_answer *answer,
                         struct evd_answer_value value, const struct evd_annotation_revision *current,
                         struct evd_arena *arena) {
    content->conflicts[content->conflict_count++] = (struct evd_conflicting_answer){
        .question = answer->question,
        .path = {evd_arena_copy(arena, answer->path, answer->path_count * sizeof *answer->path), answer->path_count},
        .value = value,
        .base_revision = current == NULL ? evd_uuid_nil() : current->base.id};
}

struct evd_adopted_content evd_adopted_content_of(const struct evd_adoption *adoption,
                                                  const struct evd_adopted_session *session) {
    struct evd_arena *arena = evd_call_arena(adoption->call);
    struct evd_adopted_content content = {
        .answers = EVD_NEW_ARRAY(arena, struct evd_answer, session->count + session->own.pins.count),
        .pins = EVD_NEW_ARRAY(arena, struct evd_pin, session->count),
        .packs = EVD_NEW_ARRAY(arena, struct evd_pin_pack, session->count),
        .positions = EVD_NEW_ARRAY(arena, size_t, session->count),
        .conflicts = EVD_NEW_ARRAY(arena, struct evd_conflicting_answer, 2 * session->count)};
    for (size_t start = 0, end = 0; start < session->count; start = end) {
        const struct evd_annotation_revision *current = session->current[start];
        struct evd_answer answer = evd_external_answer(&session->values[start], arena);
        evd_uuid context = session->values[start].context;
        /* An instance that was renamed is still the same instance. */
        bool differs = current != NULL && !evd_answer_is_element(answer.question, answer.path, answer.path_count);
        for (; end < session->count && evd_uuid_equal(session->values[end].context, context); end++)
            differs = differs && !evd_uuid_equal(session->values[end].digest, evd_external_digest(&current->value));
        if (evd_pins_find(session->own.pins, context) != NULL) continue;
        if (end - start == 1 && !differs) {
            content.answers[content.count] = answer;
            content.pins[content.count].context = content.packs[content.count].context = context;
            if (current != NULL) content.packs[content.count].pack = session->heads[start]->pack;
            content.positions[content.count++] = start;
            continue;
        }
        for (size_t i = start; i < end; i++)
            add_conflict(&content, &answer, session->values[i].value, current, arena);
        if (differs) add_conflict(&content, &answer, current->value, current, arena);
    }
    evd_errors_init(&content.errors, arena);
    add_own_answers(adoption, &content, session);
    evd_answers_check_covered(adoption->definition, (struct evd_covered_versions){.sought = session->sought},
                              content.all.items, content.all.count, &content.errors);
    /* A form that its reviewer has left unfinished, or must update, stays theirs to complete. */
    content.is_complete = content.errors.total == 0 && content.conflict_count == 0 &&
                          (!evd_adopted_session_has_version(session) || evd_adopted_session_counts(adoption, session));
    return content;
}

struct evd_answer_set evd_adopted_loaded_answers(const struct evd_adopted_session *session, struct evd_arena *arena) {
    struct evd_answer *answers = EVD_NEW_ARRAY(arena, struct evd_answer, session->count);
    for (size_t i = 0; i < session->count; i++)
        answers[i] = evd_external_answer(&session->values[i], arena);
    return (struct evd_answer_set){answers, session->count};
}
