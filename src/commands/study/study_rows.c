#include "commands/study/study_rows.h"

#include "evidenced/base/canary.h"
#include "evidenced/records/keys.h"

static const enum evd_identity_kind kinds[EVD_ROW_IDENTIFIERS] = {EVD_IDENTITY_CUSTOM, EVD_IDENTITY_DOI,
                                                                  EVD_IDENTITY_PMID, EVD_IDENTITY_OPENALEX};

/* What the study's own field holds at most (src/records/study.def). */
static size_t stored_bytes(enum evd_identity_kind kind) {
    return kind == EVD_IDENTITY_PMID ? 40 : kind == EVD_IDENTITY_OPENALEX ? 80 : EVD_LIMIT_NAME_BYTES;
}

/* The member is called as the kind is. */
struct evd_row_identifier evd_row_identifier_of(struct evd_call *call, enum evd_identity_kind kind,
                                                struct evd_text given) {
    struct evd_row_identifier identifier = {.kind = kind, .member = evd_names_identity_kind.names[kind]};
    if (evd_text_is_blank(given)) return identifier;
    struct evd_text normal = evd_study_identity_normalise(kind, given, evd_call_arena(call));
    identifier.malformed = normal.bytes == NULL || normal.size_bytes > stored_bytes(kind);
    if (identifier.malformed) return identifier;
    identifier.normal = normal;
    identifier.id = evd_study_identity_id(call->ids.project, kind, normal);
    return identifier;
}

void evd_study_row_want(struct evd_call *call, struct evd_judged_row *row) {
    const struct evd_study_row *given = row->given;
    struct evd_text texts[EVD_ROW_IDENTIFIERS] = {given->custom_id, given->doi, given->pmid, given->open_alex_id};
    for (size_t at = 0; at < EVD_ROW_IDENTIFIERS; at++) {
        row->identifiers[at] = evd_row_identifier_of(call, kinds[at], texts[at]);
        EVD_WANT(call, STUDY_IDENTITY, row->identifiers[at].id, &row->identifiers[at].held);
    }
}

void evd_study_identifiers_want(struct evd_call *call, const struct evd_study *study,
                                struct evd_row_identifier ret_identifiers[EVD_ROW_IDENTIFIERS]) {
    struct evd_text texts[EVD_ROW_IDENTIFIERS] = {study->custom_id, study->doi, study->pmid, study->open_alex_id};
    for (size_t at = 0; at < EVD_ROW_IDENTIFIERS; at++) {
        struct evd_row_identifier *identifier = &ret_identifiers[at];
        *identifier = (struct evd_row_identifier){
            .kind = kinds[at], .member = evd_names_identity_kind.names[kinds[at]], .normal = texts[at]};
        if (texts[at].bytes != NULL) identifier->id = evd_study_identity_id(call->ids.project, kinds[at], texts[at]);
        EVD_WANT(call, STUDY_IDENTITY, identifier->id, &identifier->held);
    }
}

struct evd_taken_identifiers evd_taken_new(struct evd_arena *arena, size_t rows) {
    struct evd_taken_identifiers taken = {.size = rows * EVD_ROW_IDENTIFIERS * 2 + 1};
    taken.slots = EVD_NEW_ARRAY(arena, struct evd_taken_identifier, taken.size);
    return taken;
}

static struct evd_taken_identifier *find_taken(const struct evd_taken_identifiers *taken, evd_uuid id) {
    uint64_t hash;
    memcpy(&hash, id.bytes + 8, sizeof hash);
    size_t at = hash % taken->size;
    while (!evd_uuid_is_nil(taken->slots[at].id) && !evd_uuid_equal(taken->slots[at].id, id))
        at = (at + 1) % taken->size;
    return &taken->slots[at];
}

static void refuse(struct evd_judged_row *row, enum evd_error_code code) {
    row->result = EVD_ROW_REFUSED;
    row->code = code;
    row->study = evd_uuid_nil();
}

/* A study that holds one of a row's identifiers. */
struct holder {
    evd_uuid study;
    bool has_doi, has_pmid;
};

/* From the store, or a row above; a nil study: nobody holds it. */
static struct holder holder_of(const struct evd_row_identifier *identifier, const struct evd_taken_identifiers *taken) {
    const struct evd_study_identity *held = identifier->held;
    if (held != NULL) return (struct holder){held->study, held->has_doi, held->has_pmid};
    const struct evd_taken_identifier *slot = find_taken(taken, identifier->id);
    return (struct holder){slot->study, slot->has_doi, slot->has_pmid};
}

static bool has(const struct evd_judged_row *row, enum evd_identity_kind kind) {
    for (size_t at = 0; at < EVD_ROW_IDENTIFIERS; at++)
        if (kinds[at] == kind) return row->identifiers[at].normal.bytes != NULL;
    return false;
}

/* Numbers people give begin anew with each file. Where nothing else leads to the study, and both have a DOI, or both a
 * PMID, these differ. */
static bool is_another(const struct evd_judged_row *row, struct holder holder) {
    return (holder.has_doi && has(row, EVD_IDENTITY_DOI)) || (holder.has_pmid && has(row, EVD_IDENTITY_PMID));
}

static void match(struct evd_judged_row *row, const struct evd_taken_identifiers *taken) {
    struct holder by_custom_id = {.study = evd_uuid_nil()};
    bool by_others = false;
    for (size_t at = 0; at < EVD_ROW_IDENTIFIERS; at++) {
        const struct evd_row_identifier *identifier = &row->identifiers[at];
        if (identifier->normal.bytes == NULL) continue;
        struct holder holder = holder_of(identifier, taken);
        if (evd_uuid_is_nil(holder.study)) continue;
        if (!evd_uuid_is_nil(row->study) && !evd_uuid_equal(row->study, holder.study)) {
            refuse(row, EVD_ERROR_MATCHES_TWO_STUDIES);
            return;
        }
        row->study = holder.study;
        row->result = EVD_ROW_MATCHED;
        row->is_stored |= identifier->held != NULL;
        if (kinds[at] == EVD_IDENTITY_CUSTOM)
            by_custom_id = holder;
        else
            by_others = true;
    }
    if (!by_others && is_another(row, by_custom_id)) refuse(row, EVD_ERROR_CUSTOM_ID_OF_ANOTHER);
}

static bool has_identifier(const struct evd_judged_row *row) {
    for (size_t at = 0; at < EVD_ROW_IDENTIFIERS; at++)
        if (row->identifiers[at].normal.bytes != NULL) return true;
    return false;
}

static const struct evd_row_identifier *malformed_identifier(const struct evd_judged_row *row) {
    for (size_t at = 0; at < EVD_ROW_IDENTIFIERS; at++)
        if (row->identifiers[at].malformed) return &row->identifiers[at];
    return NULL;
}

void evd_study_row_judge(struct evd_judged_row *row, struct evd_taken_identifiers *taken) {
    row->result = EVD_ROW_ADDED;
    row->study = evd_uuid_nil();
    row->is_stored = false;
    if (malformed_identifier(row) != NULL)
        refuse(row, EVD_ERROR_MALFORMED_IDENTIFIER);
    else if (!has_identifier(row) && evd_text_is_blank(row->given->title))
        refuse(row, EVD_ERROR_NEITHER_TITLE_NOR_IDENTIFIER);
    else
        match(row, taken);
    if (row->result != EVD_ROW_ADDED) return;
    row->study = row->would_be;
    for (size_t at = 0; at < EVD_ROW_IDENTIFIERS; at++) {
        const struct evd_row_identifier *identifier = &row->identifiers[at];
        if (identifier->normal.bytes != NULL)
            *find_taken(taken, identifier->id) = (struct evd_taken_identifier){.id = identifier->id,
                                                                               .study = row->study,
                                                                               .has_doi = has(row, EVD_IDENTITY_DOI),
                                                                               .has_pmid = has(row, EVD_IDENTITY_PMID)};
    }
}

/* Who was matched: ids, packed. */

static size_t claim_count(const struct evd_study_identity *identity) {
    return identity->matched_by.size_bytes / sizeof(evd_uuid);
}

static evd_uuid claim_at(const struct evd_study_identity *identity, size_t at) {
    evd_uuid by;
    memcpy(&by, identity->matched_by.bytes + at * sizeof by, sizeof by);
    return by;
}

bool evd_identity_is_claimed(const struct evd_study_identity *identity, evd_uuid own) {
    for (size_t i = 0; i < claim_count(identity); i++)
        if (!evd_uuid_equal(claim_at(identity, i), own)) return true;
    return false;
}

/* Without `by`, and with room for one more. */
static evd_uuid *claims_but(struct evd_call *call, const struct evd_study_identity *identity, evd_uuid by,
                            size_t *ret_count) {
    evd_uuid *claims = EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, claim_count(identity) + 1);
    *ret_count = 0;
    for (size_t i = 0; i < claim_count(identity); i++) {
        claims[*ret_count] = claim_at(identity, i);
        *ret_count += !evd_uuid_equal(claims[*ret_count], by);
    }
    return claims;
}

static void write_claims(struct evd_call *call, const struct evd_study_identity *identity, const evd_uuid *claims,
                         size_t count) {
    struct evd_study_identity *changed = EVD_CHANGE(call, study_identity, identity);
    changed->matched_by = (struct evd_text){(const char *)claims, count * sizeof *claims};
    EVD_REPLACE_RECORD(call, study_identity, changed);
}

void evd_identity_release(struct evd_call *call, const struct evd_study_identity *identity, evd_uuid by) {
    size_t count;
    const evd_uuid *claims = claims_but(call, identity, by, &count);
    if (count < claim_count(identity)) write_claims(call, identity, claims, count);
}

/* The identifier that led to the stored study. */
static const struct evd_study_identity *led_to_study(const struct evd_judged_row *row) {
    for (size_t at = 0; row->given != NULL && row->result == EVD_ROW_MATCHED && at < EVD_ROW_IDENTIFIERS; at++)
        if (row->identifiers[at].held != NULL) return row->identifiers[at].held;
    return NULL;
}

/* A record that was read once is one, whoever named it. */
static bool is_claimed_above(const struct evd_judged_row *rows, size_t at, const struct evd_study_identity *identity) {
    for (size_t i = 0; i < at; i++)
        if (led_to_study(&rows[i]) == identity) return true;
    return false;
}

void evd_study_rows_claim(struct evd_call *call, const struct evd_judged_row *rows, size_t count, evd_uuid by) {
    for (size_t i = 0; i < count; i++) {
        const struct evd_study_identity *identity = led_to_study(&rows[i]);
        size_t others;
        if (identity == NULL || is_claimed_above(rows, i, identity)) continue;
        evd_uuid *claims = claims_but(call, identity, by, &others);
        if (others < claim_count(identity) || others == EVD_LIMIT_MATCHED_BY)
            continue; /* it is there, or there are enough */
        claims[others] = by;
        write_claims(call, identity, claims, others + 1);
    }
}

const char *evd_study_row_member(const struct evd_judged_row *row) {
    const struct evd_row_identifier *malformed = malformed_identifier(row);
    return malformed == NULL ? NULL : malformed->member;
}

int64_t evd_study_random_key(evd_uuid study) {
    uint64_t key;
    memcpy(&key, study.bytes + 8, sizeof key);
    return (int64_t)((key & INT64_MAX) | 1); /* 0 is no place */
}

void evd_row_identifier_insert(struct evd_call *call, const struct evd_row_identifier *identifier,
                               const struct evd_study *study) {
    struct evd_study_identity identity = {.base.id = identifier->id,
                                          .kind = evd_name_of(identifier->kind),
                                          .value = identifier->normal,
                                          .study = study->base.id,
                                          .has_doi = study->doi.bytes != NULL,
                                          .has_pmid = study->pmid.bytes != NULL};
    if (!EVD_CANARY(IDENTIFIER_NOT_TAKEN)) EVD_INSERT_RECORD(call, study_identity, &identity);
}

void evd_study_row_write(struct evd_call *call, const struct evd_judged_row *row, struct evd_study_origin origin) {
    const struct evd_study_row *given = row->given;
    struct evd_study *study = EVD_NEW(evd_call_arena(call), struct evd_study);
    *study = (struct evd_study){.base.id = row->study,
                                .title = given->title,
                                .abstract = given->abstract,
                                .authors = given->authors,
                                .year = given->year,
                                .journal = given->journal,
                                .custom_id = row->identifiers[0].normal,
                                .doi = row->identifiers[1].normal,
                                .pmid = row->identifiers[2].normal,
                                .open_alex_id = row->identifiers[3].normal,
                                .url = given->url,
                                .pdf_relative_path = given->pdf_relative_path,
                                .volume = given->volume,
                                .issue = given->issue,
                                .pages = given->pages,
                                .keywords = given->keywords,
                                .imported_by = origin.operation,
                                .random_key = evd_study_random_key(row->study),
                                .added_at = call->now_ms};
    study->labels.items =
        evd_arena_copy(evd_call_arena(call), origin.labels, origin.label_count * sizeof *origin.labels);
    study->labels.count = origin.label_count;
    EVD_INSERT_RECORD(call, study, study);
    for (size_t at = 0; at < EVD_ROW_IDENTIFIERS; at++)
        if (row->identifiers[at].normal.bytes != NULL) evd_row_identifier_insert(call, &row->identifiers[at], study);
}
