/*
 * Versions, in the order their study saw them: each hangs on the one before, has its pins, its answers and the command
 * that made it. Of the pins only those are followed that the base version does not have: the base was looked at too.
 */
#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/forms/answer.h"
#include "evidenced/domain/forms/sharing.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/answer_heads.h"
#include "evidenced/workflow/revisions.h"
#include "verify/verify.h"

enum { VERSIONS = 16, MOST_CHANGED = 2000 }; /* of a page; one version's whatever they are */
static_assert(EVD_LIMIT_PINS * 2 <= EVD_LIMIT_READ_KEYS, "the heads and predecessors of a page's answers");

struct revision_parts {
    struct evd_pin pin;
    evd_uuid pack;
    const struct evd_annotation_revision *revision, *previous, *current;
    const struct evd_answer_head *head;
};

struct version_parts {
    const struct evd_form_session *session;
    const struct evd_form *form;
    const struct evd_form_session_version *base;
    const struct evd_command_ledger *ledger;
    const struct evd_operation *operation;
    const struct evd_pin_map *map, *base_map;
    const struct evd_definition *definition; /* read only when a head is in a namespace */
    struct evd_pins pins;
    bool unpacked;
    struct revision_parts *changed;
    size_t changed_count;
};

static const struct evd_form_session_version *version_at(const struct evd_verify_page *page, size_t at) {
    return page->records[at];
}

/* Not more pins than a version may have: then all they lead to can be read at once. */
static int64_t bounded(int64_t count) {
    return count < 0 || count > EVD_LIMIT_PINS ? EVD_LIMIT_PINS : count;
}

static void cut(struct evd_verify_page *page) {
    int64_t pins = 0, changed = 0;
    for (size_t i = 0; i < page->count; i++) {
        pins += bounded(version_at(page, i)->pin_count);
        changed += bounded(version_at(page, i)->changed_count);
        if (i == 0 || (pins <= EVD_LIMIT_PINS && changed <= MOST_CHANGED)) continue;
        page->count = i;
        page->ends = false;
        return;
    }
}

static void want_version_parts(struct evd_call *call, const struct evd_form_session_version *version,
                               struct version_parts *found) {
    EVD_WANT(call, FORM_SESSION, version->session, &found->session);
    EVD_WANT(call, FORM, version->form, &found->form);
    EVD_WANT(call, FORM_SESSION_VERSION, version->base_version, &found->base);
    EVD_WANT(call, COMMAND_LEDGER, evd_ledger_id(call->ids.project, version->command_id), &found->ledger);
    EVD_WANT(call, OPERATION, version->operation, &found->operation);
    EVD_WANT(call, PIN_MAP, version->base.id, &found->map);
    EVD_WANT(call, PIN_MAP, version->base_version, &found->base_map);
}

static void want_changed(struct evd_call *call, struct evd_revision_reads *reads,
                         const struct evd_form_session_version *version, struct version_parts *found) {
    struct evd_pins base = {0};
    found->unpacked = found->map != NULL && evd_pins_unpack(found->map->pins, &found->pins);
    if (!found->unpacked || (int64_t)found->pins.count != version->pin_count) return; /* told, and not followed */
    if (found->base_map != NULL && !evd_pins_unpack(found->base_map->pins, &base)) base.count = 0;
    found->changed = EVD_NEW_ARRAY(evd_call_arena(call), struct revision_parts, found->pins.count);
    for (size_t i = 0; i < found->pins.count; i++) {
        const struct evd_pin *pin = &found->pins.items[i], *before = evd_pins_find(base, pin->context);
        evd_uuid pack = evd_pin_map_pack(found->map, pin);
        if (before != NULL && evd_uuid_equal(before->revision, pin->revision) &&
            evd_uuid_equal(evd_pin_map_pack(found->base_map, before), pack))
            continue;
        struct revision_parts *changed = &found->changed[found->changed_count++];
        changed->pin = *pin;
        changed->pack = pack;
        evd_revision_want(call, reads, pin->revision, pack, &changed->revision);
    }
}

static evd_uuid expected_head_id(const struct evd_call *call, const struct evd_form_session_version *version,
                                 const struct evd_definition *definition, const struct revision_parts *changed) {
    evd_uuid answer_namespace = evd_question_namespace(definition, changed->revision->question);
    return evd_author_head_id(call->ids.project, version->study, version->author,
                              evd_head_context(answer_namespace, changed->pin.context));
}

static void want_heads(struct evd_call *call, struct evd_revision_reads *reads, struct evd_answer_heads *heads,
                       const struct evd_form_session_version *version, struct version_parts *found) {
    bool needs_definition = false;
    struct evd_author_heads *author = evd_author_heads_want(call, heads, version->study, version->author);
    for (size_t i = 0; i < found->changed_count; i++) {
        struct revision_parts *changed = &found->changed[i];
        if (changed->revision == NULL) continue;
        evd_answer_head_want(call, author, changed->revision->head, &changed->head);
        evd_revision_want(call, reads, changed->revision->previous, changed->revision->previous_pack,
                          &changed->previous);
        needs_definition |= !evd_uuid_equal(changed->revision->head, expected_head_id(call, version, NULL, changed));
    }
    if (needs_definition) evd_reader_want_definition(call, version->form_version, &found->definition);
}

static void want_current(struct evd_call *call, struct evd_revision_reads *reads, struct version_parts *found) {
    for (size_t i = 0; i < found->changed_count; i++) {
        struct revision_parts *changed = &found->changed[i];
        if (changed->head != NULL)
            evd_revision_want(call, reads, changed->head->current_revision, changed->head->pack, &changed->current);
    }
}

static void versions_read(struct evd_call *call, struct evd_verification *verification) {
    size_t limit = call->page.limit < VERSIONS ? call->page.limit : VERSIONS;
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_versions_of_study, limit);
    struct evd_revision_reads reads = {0};
    struct evd_answer_heads heads = {.tolerates_damage = true};
    cut(page);
    struct version_parts *found = page->extra = EVD_NEW_ARRAY(evd_call_arena(call), struct version_parts, page->count);
    for (size_t i = 0; i < page->count; i++)
        want_version_parts(call, version_at(page, i), &found[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < page->count; i++)
        want_changed(call, &reads, version_at(page, i), &found[i]);
    evd_revisions_fetch(call, &reads);
    for (size_t i = 0; i < page->count; i++)
        want_heads(call, &reads, &heads, version_at(page, i), &found[i]);
    evd_revisions_fetch(call, &reads);
    evd_answer_heads_fetch(call, &heads);
    for (size_t i = 0; i < page->count; i++)
        want_current(call, &reads, &found[i]);
    evd_revisions_fetch(call, &reads);
}

/* The version itself. */

static void judge_chain(struct evd_call *call, const struct evd_form_session_version *version,
                        const struct version_parts *found) {
    evd_uuid id = version->base.id;
    (void)evd_verify_same(call, EVD_CHECK_VERSION, EVD_IN_FORM_SESSION_VERSION, id,
                          evd_session_version_id(version->session, version->seq, version->command_id), id);
    if (version->seq == 1)
        (void)evd_verify_same(call, EVD_CHECK_VERSION, EVD_IN_FORM_SESSION_VERSION, id, evd_uuid_nil(),
                              version->base_version);
    if (version->seq == 1 ||
        !evd_verify_there(call, EVD_CHECK_VERSION, EVD_IN_FORM_SESSION_VERSION, version->base_version, found->base))
        return;
    (void)evd_verify_same(call, EVD_CHECK_VERSION, EVD_IN_FORM_SESSION_VERSION, id,
                          evd_session_version_id(version->session, version->seq - 1, found->base->command_id),
                          version->base_version);
    if (found->base->base.stamp >= version->base.stamp)
        evd_verify_note(call, EVD_CHECK_STAMP, EVD_IN_FORM_SESSION_VERSION, id,
                        EVD_TEXT("a stamp after its base version's"), EVD_TEXT("none after it"));
}

static void judge_owner(struct evd_call *call, const struct evd_form_session_version *version,
                        const struct version_parts *found) {
    evd_uuid id = version->base.id;
    if (evd_verify_there(call, EVD_CHECK_VERSION, EVD_IN_FORM_SESSION, version->session, found->session)) {
        const struct evd_form_session *session = found->session;
        bool same = evd_uuid_equal(session->study, version->study) && evd_uuid_equal(session->form, version->form) &&
                    evd_uuid_equal(session->author, version->author) && session->version_seq >= version->seq;
        if (!same)
            evd_verify_note(call, EVD_CHECK_VERSION, EVD_IN_FORM_SESSION_VERSION, id,
                            EVD_TEXT("study, form, author and number of its session"), EVD_TEXT("others"));
    }
    if (!evd_verify_there(call, EVD_CHECK_VERSION, EVD_IN_FORM, version->form, found->form)) return;
    bool published = version->form_version_seq >= 1 && version->form_version_seq <= found->form->published_seq;
    evd_uuid pinned = evd_form_version_id(call->ids.project, version->form, version->form_version_seq);
    if (!published || !evd_uuid_equal(pinned, version->form_version))
        evd_verify_note(call, EVD_CHECK_VERSION, EVD_IN_FORM_SESSION_VERSION, id,
                        EVD_TEXT("a published version of its form"), EVD_TEXT("another"));
}

/* An operation's steps have no ledger entries. */
static void judge_operation(struct evd_call *call, const struct evd_form_session_version *version,
                            const struct evd_operation *operation) {
    evd_uuid id = version->operation;
    if (!evd_verify_there(call, EVD_CHECK_LEDGER, EVD_IN_OPERATION, id, operation)) return;
    (void)evd_verify_same(call, EVD_CHECK_LEDGER, EVD_IN_OPERATION, id, version->actor, operation->requested_by);
    if (operation->base.stamp < version->base.stamp)
        evd_verify_note(call, EVD_CHECK_STAMP, EVD_IN_OPERATION, id, EVD_TEXT("a stamp not before what it wrote"),
                        EVD_TEXT("an earlier one"));
}

static void judge_ledger(struct evd_call *call, const struct evd_form_session_version *version,
                         const struct version_parts *found) {
    evd_uuid id = evd_ledger_id(call->ids.project, version->command_id);
    if (!evd_verify_there(call, EVD_CHECK_LEDGER, EVD_IN_COMMAND_LEDGER, id, found->ledger)) return;
    (void)evd_verify_same(call, EVD_CHECK_LEDGER, EVD_IN_COMMAND_LEDGER, id, version->command_id,
                          found->ledger->command_id);
    if (found->ledger->base.stamp != version->base.stamp)
        evd_verify_note(call, EVD_CHECK_STAMP, EVD_IN_COMMAND_LEDGER, id, EVD_TEXT("the stamp of what it wrote"),
                        EVD_TEXT("another"));
}

/* Its study wrote with each of them, so their stamps rise. The index is in the order of stamps: equal ones are left. */
static void judge_order(struct evd_call *call, struct evd_verification *verification,
                        const struct evd_form_session_version *version) {
    bool same_study = evd_uuid_equal(verification->last_study, version->study);
    if (same_study && version->base.stamp <= verification->last_stamp)
        evd_verify_note(call, EVD_CHECK_STAMP, EVD_IN_FORM_SESSION_VERSION, version->base.id,
                        EVD_TEXT("a stamp after the study's version before it"), EVD_TEXT("the same"));
    verification->last_study = version->study;
    verification->last_stamp = version->base.stamp;
}

/* Its answers. */

static struct evd_sha256 digest_of(const struct evd_annotation_revision *revision) {
    return evd_revision_digest(&revision->value, revision->notes, EVD_QUOTES(revision->quotes), revision->marks);
}

static bool has_own_digest(const struct evd_annotation_revision *revision) {
    struct evd_sha256 computed = digest_of(revision);
    return evd_text_equal(revision->digest, (struct evd_text){(const char *)computed.bytes, sizeof computed.bytes});
}

static void judge_revision(struct evd_call *call, const struct evd_form_session_version *version,
                           const struct revision_parts *found) {
    const struct evd_annotation_revision *revision = found->revision;
    evd_uuid id = revision->base.id;
    bool in_place = revision->path.count <= EVD_LIMIT_QUESTION_DEPTH &&
                    evd_uuid_equal(found->pin.context,
                                   evd_answer_context(revision->question, revision->path.items, revision->path.count));
    if (!in_place)
        evd_verify_note(call, EVD_CHECK_REVISION, EVD_IN_ANNOTATION_REVISION, id,
                        EVD_TEXT("an answer at the place it is pinned at"), EVD_TEXT("at another"));
    if (!has_own_digest(revision))
        evd_verify_note(call, EVD_CHECK_REVISION, EVD_IN_ANNOTATION_REVISION, id,
                        EVD_TEXT("the value it was written with"), EVD_TEXT("another"));
    if (revision->base.stamp > version->base.stamp)
        evd_verify_note(call, EVD_CHECK_STAMP, EVD_IN_ANNOTATION_REVISION, id,
                        EVD_TEXT("a stamp not after the version's that pins it"), EVD_TEXT("a later one"));
}

static void judge_previous(struct evd_call *call, const struct revision_parts *found) {
    const struct evd_annotation_revision *revision = found->revision;
    evd_uuid id = revision->base.id;
    if (revision->seq == 1) {
        (void)evd_verify_same(call, EVD_CHECK_REVISION, EVD_IN_ANNOTATION_REVISION, id, evd_uuid_nil(),
                              revision->previous);
        return;
    }
    if (!evd_verify_there(call, EVD_CHECK_REVISION, EVD_IN_ANNOTATION_REVISION, revision->previous, found->previous))
        return;
    if (!evd_uuid_equal(found->previous->head, revision->head) || found->previous->seq != revision->seq - 1)
        evd_verify_note(call, EVD_CHECK_REVISION, EVD_IN_ANNOTATION_REVISION, id,
                        EVD_TEXT("the revision before it of the same answer"), EVD_TEXT("another"));
    if (found->previous->base.stamp >= revision->base.stamp)
        evd_verify_note(call, EVD_CHECK_STAMP, EVD_IN_ANNOTATION_REVISION, id,
                        EVD_TEXT("a stamp after the revision's before it"), EVD_TEXT("none after it"));
}

static void judge_head(struct evd_call *call, const struct evd_form_session_version *version,
                       const struct evd_definition *definition, const struct revision_parts *found) {
    const struct evd_answer_head *head = found->head;
    evd_uuid id = found->revision->head;
    if (!evd_verify_there(call, EVD_CHECK_HEAD, EVD_IN_ANNOTATION_HEAD, id, head)) return;
    (void)evd_verify_same(call, EVD_CHECK_HEAD, EVD_IN_ANNOTATION_HEAD, id,
                          expected_head_id(call, version, definition, found), id);
    if (!evd_verify_there(call, EVD_CHECK_HEAD, EVD_IN_ANNOTATION_REVISION, head->current_revision, found->current))
        return;
    struct evd_sha256 digest = digest_of(found->current);
    bool is_newest = evd_uuid_equal(found->current->head, id) && found->current->seq == head->revision_seq;
    if (!is_newest || head->revision_seq < found->revision->seq || !evd_answer_head_has_digest(head, &digest))
        evd_verify_note(call, EVD_CHECK_HEAD, EVD_IN_ANNOTATION_HEAD, id,
                        EVD_TEXT("its newest revision, and its digest"), EVD_TEXT("another's"));
    if (head->stamp < found->current->base.stamp)
        evd_verify_note(call, EVD_CHECK_STAMP, EVD_IN_ANNOTATION_HEAD, id,
                        EVD_TEXT("a stamp not before its revision's"), EVD_TEXT("an earlier one"));
}

/* A search by revision id looks in the packs that a version counts, and in no others. */
static void judge_packs(struct evd_call *call, const struct evd_form_session_version *version,
                        const struct version_parts *found) {
    struct evd_uuid_map counted;
    bool is_counted =
        version->pack_count >= 0 && version->pack_count <= version->pin_count && version->pack_count <= EVD_LIMIT_PINS;
    evd_uuid_map_init(&counted, evd_call_arena(call), is_counted ? (size_t)version->pack_count : 0);
    for (int64_t number = 0; is_counted && number < version->pack_count; number++)
        evd_uuid_map_put(&counted, evd_revision_pack_id(version->base.id, number), &counted);
    for (size_t i = 0; i < found->changed_count; i++) {
        const struct revision_parts *changed = &found->changed[i];
        if (changed->revision == NULL || changed->revision->base.stamp != version->base.stamp) continue;
        is_counted &= evd_uuid_is_nil(changed->pack) || evd_uuid_map_get(&counted, changed->pack) != NULL;
    }
    if (!is_counted)
        evd_verify_note(call, EVD_CHECK_VERSION, EVD_IN_FORM_SESSION_VERSION, version->base.id,
                        EVD_TEXT("the number of its revision packs"), EVD_TEXT("another"));
}

static void judge_pins(struct evd_call *call, struct evd_verification *verification,
                       const struct evd_form_session_version *version, const struct version_parts *found) {
    evd_uuid id = version->base.id;
    if (!evd_verify_there(call, EVD_CHECK_PINS, EVD_IN_PIN_MAP, id, found->map)) return;
    if (!found->unpacked) {
        evd_verify_note(call, EVD_CHECK_PINS, EVD_IN_PIN_MAP, id, EVD_TEXT("pins in order"),
                        EVD_TEXT("something else"));
        return;
    }
    (void)evd_verify_number(call, EVD_CHECK_PINS, EVD_IN_PIN_MAP, id, version->pin_count, (int64_t)found->pins.count);
    if (!evd_pin_map_has_valid_packs(found->map))
        evd_verify_note(call, EVD_CHECK_PINS, EVD_IN_PIN_MAP, id, EVD_TEXT("a pack number for each pin"),
                        EVD_TEXT("something else"));
    for (size_t i = 0; i < found->changed_count; i++) {
        const struct revision_parts *changed = &found->changed[i];
        if (!evd_verify_there(call, EVD_CHECK_REVISION, EVD_IN_ANNOTATION_REVISION, changed->pin.revision,
                              changed->revision))
            continue;
        verification->sum.revisions += changed->revision->base.stamp == version->base.stamp; /* written with it */
        judge_revision(call, version, changed);
        judge_previous(call, changed);
        judge_head(call, version, found->definition, changed);
    }
}

static void versions_judge(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct version_parts *found = page->extra;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_form_session_version *version = version_at(page, i);
        judge_chain(call, version, &found[i]);
        judge_owner(call, version, &found[i]);
        if (evd_uuid_is_nil(version->operation))
            judge_ledger(call, version, &found[i]);
        else
            judge_operation(call, version, found[i].operation);
        judge_order(call, verification, version);
        judge_pins(call, verification, version, &found[i]);
        judge_packs(call, version, &found[i]);
        verification->sum.versions++;
    }
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_versions = {versions_read, versions_judge};
