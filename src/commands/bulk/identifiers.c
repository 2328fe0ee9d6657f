/*
 * Identifiers are checked against the state after the whole update, so studies can swap them. Until the release both
 * studies of a swap hold the same identifier.
 */
#include "commands/bulk/bulk.h"
#include "evidenced/domain/references/identity_holder.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"

/* Nil when the patch does not set that identifier. */
static evd_uuid reservation_id(const struct evd_call *call, const struct evd_study_patch *patch, size_t field) {
    return evd_study_row_identity(patch->values, call->ids.operation, field);
}

struct evd_uuids evd_bulk_identifier_ids(struct evd_call *call, const struct evd_study_patch *patch) {
    struct evd_uuids ids = {0};
    for (size_t field = 0; field < EVD_STUDY_IDENTIFIERS; field++) {
        evd_uuid id = reservation_id(call, patch, field);
        if (!evd_uuid_is_nil(id)) EVD_LIST_PUT(evd_call_arena(call), ids, NULL, &id);
    }
    return ids;
}

static const struct evd_study_identity *identity_of(const struct evd_bulk_batch *batch,
                                                    const struct evd_study_patch *patch, size_t field) {
    static const struct evd_study_identity none;
    evd_uuid id = evd_study_row_identity(patch->values, batch->identities.call->ids.project, field);
    return evd_uuid_is_nil(id) ? &none : evd_identities_get(&batch->identities, id);
}

/* The study as the update leaves it. */
static struct evd_identity_holder new_holder(struct evd_call *call, const struct evd_bulk_batch *batch, size_t at) {
    const struct evd_study_patch *after = batch->changes[at].after;
    struct evd_study study = {.base.id = batch->changes[at].study};
    if (batch->studies[at] != NULL) study = *batch->studies[at];
    evd_study_set_fields(&study, after->values, (unsigned)after->fields);
    return evd_identity_holder_of(&study, evd_call_arena(call));
}

void evd_bulk_identities_read(struct evd_call *call, struct evd_bulk_batch *batch, bool all) {
    evd_identities_init(&batch->identities, call, batch->count);
    for (size_t i = 0; i < batch->count; i++) {
        evd_identities_want(&batch->identities, batch->changes[i].after->values);
        if (!all || batch->changes[i].after->fields == 0) continue;
        evd_identities_want(&batch->identities, batch->changes[i].before->values);
        evd_identities_want_study(&batch->identities, batch->studies[i]);
    }
    evd_identities_fetch(&batch->identities);
    for (size_t i = 0; i < batch->count * EVD_STUDY_IDENTIFIERS; i++) {
        const struct evd_study_identity *identity =
            identity_of(batch, batch->changes[i / EVD_STUDY_IDENTIFIERS].after, i % EVD_STUDY_IDENTIFIERS);
        for (size_t at = 0; at < identity->holders.count; at++)
            evd_bulk_want(call, batch, EVD_IN_BULK_CHANGE,
                          evd_bulk_change_id(call->ids.operation, identity->holders.items[at].study));
        if (identity->holders.count > 4) evd_reader_fetch(call); /* keeps a fetch below the reader's limit */
    }
}

static bool identifiers_fit(const struct evd_bulk_batch *batch, const struct evd_study_patch *patch) {
    for (size_t field = 0; field < EVD_STUDY_IDENTIFIERS; field++)
        if (identity_of(batch, patch, field)->holders.count >= EVD_LIMIT_IDENTITY_HOLDERS) return false;
    return true;
}

static struct evd_bulk_problem *held_by(struct evd_call *call, size_t field, evd_uuid study) {
    struct evd_bulk_problem *problem =
        evd_bulk_problem_new(evd_call_arena(call), EVD_ERROR_HELD_BY_ANOTHER_STUDY, evd_study_field_name(field));
    problem->held_by = study;
    return problem;
}

/* A holder whose identifier this update changes either gives it up, or has passed evd_bulk_identifiers_reserve. */
static bool is_rival(struct evd_call *call, const struct evd_bulk_batch *batch,
                     const struct evd_identity_holder *holder, size_t field, const struct evd_identity_holder *taker) {
    const struct evd_bulk_change *change =
        evd_bulk_related(batch, EVD_IN_BULK_CHANGE, evd_bulk_change_id(call->ids.operation, holder->study));
    struct evd_identity_holder other = *holder;
    if (change != NULL && change->after->fields & 1U << field) return false;
    if (change != NULL && change->after->fields & EVD_FIELDS_TITLE) {
        other.title_key = evd_title_key(change->after->values->title, evd_call_arena(call));
        other.title_signs = evd_title_signs(change->after->values->title, evd_call_arena(call));
    }
    if (change != NULL && change->after->fields & EVD_FIELDS_AUTHORS) other.author_key = (struct evd_text){0};
    if (change != NULL && change->after->fields & EVD_FIELDS_PAGES) other.first_page = 0;
    return evd_identity_holders_compare(taker, &other, 1U << field) != EVD_TITLE_DIFFERENT;
}

struct evd_bulk_problem *evd_bulk_identifier_conflict(struct evd_call *call, const struct evd_bulk_batch *batch,
                                                      size_t at) {
    const struct evd_study_patch *after = batch->changes[at].after;
    if (!identifiers_fit(batch, after))
        return evd_bulk_problem_new(evd_call_arena(call), EVD_ERROR_TOO_MANY_HOLDERS, NULL);
    for (size_t field = 0; field < EVD_STUDY_IDENTIFIERS; field++) {
        const struct evd_study_identity *identity = identity_of(batch, after, field);
        if (identity->holders.count == 0) continue;
        struct evd_identity_holder taker = new_holder(call, batch, at);
        for (size_t i = 0; i < identity->holders.count; i++)
            if (is_rival(call, batch, &identity->holders.items[i], field, &taker))
                return held_by(call, field, identity->holders.items[i].study);
    }
    return NULL;
}

static struct evd_bulk_problem *reserve(struct evd_call *call, struct evd_bulk_identifier *record, size_t field,
                                        const struct evd_identity_holder *holder) {
    if (record->holders.count == EVD_LIMIT_IDENTITY_HOLDERS)
        return evd_bulk_problem_new(evd_call_arena(call), EVD_ERROR_TOO_MANY_HOLDERS, evd_study_field_name(field));
    for (size_t i = 0; i < record->holders.count; i++)
        if (evd_identity_holders_compare(holder, &record->holders.items[i], 1U << field) != EVD_TITLE_DIFFERENT)
            return held_by(call, field, record->holders.items[i].study);
    EVD_LIST_PUT(evd_call_arena(call), record->holders, NULL, holder);
    return NULL;
}

struct evd_bulk_problem **evd_bulk_identifiers_reserve(struct evd_call *call, const struct evd_bulk_batch *batch) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_bulk_problem **problems = EVD_NEW_ARRAY(arena, struct evd_bulk_problem *, batch->count);
    struct evd_bulk_identifier *records =
        EVD_NEW_ARRAY(arena, struct evd_bulk_identifier, batch->count * EVD_STUDY_IDENTIFIERS);
    struct evd_uuid_map by_id;
    size_t count = 0;
    evd_uuid_map_init(&by_id, arena, batch->count);
    for (size_t i = 0; i < batch->count; i++) {
        for (size_t field = 0; field < EVD_STUDY_IDENTIFIERS && problems[i] == NULL; field++) {
            evd_uuid id = reservation_id(call, batch->changes[i].after, field);
            if (evd_uuid_is_nil(id)) continue;
            if (evd_uuid_map_get(&by_id, id) == NULL) {
                const struct evd_bulk_identifier *stored = evd_bulk_related(batch, EVD_IN_BULK_IDENTIFIER, id);
                records[count] = stored != NULL ? *stored : (struct evd_bulk_identifier){.base.id = id};
                evd_uuid_map_put(&by_id, id, &records[count++]);
            }
            struct evd_identity_holder holder = new_holder(call, batch, i);
            problems[i] = reserve(call, evd_uuid_map_get(&by_id, id), field, &holder);
        }
    }
    for (size_t i = 0; i < count; i++)
        EVD_PUT_RECORD(call, bulk_identifier, &records[i]);
    return problems;
}
