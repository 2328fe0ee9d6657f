/*
 * Studies and their identities: each points at the other; whoever stands in a study's summary has a session.
 */
#include "evidenced/base/array.h"
#include "evidenced/domain/references/study_identity.h"
#include "evidenced/domain/references/study_match.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/link.h"
#include "verify/verify.h"

enum { IDENTIFIERS = 4, MOST_MEMBERS = 10000 }; /* of a page; one study's whatever they are */

static_assert(EVD_LIMIT_SUMMARY_FORMS * EVD_LIMIT_SUMMARY_MEMBERS + IDENTIFIERS <= EVD_LIMIT_READ_KEYS,
              "one study's members can be read at once");
static_assert(MOST_MEMBERS + (IDENTIFIERS + 1) * EVD_LIMIT_PAGE <= EVD_LIMIT_READ_KEYS, "and a page's");

static struct evd_text identifier_of(const struct evd_study *study, enum evd_identity_kind kind) {
    switch (kind) {
    case EVD_IDENTITY_CUSTOM: return study->custom_id;
    case EVD_IDENTITY_DOI: return study->doi;
    case EVD_IDENTITY_PMID: return study->pmid;
    case EVD_IDENTITY_OPENALEX: return study->open_alex_id;
    case EVD_NONE_OF_identity_kind:
    case EVD_END_OF_identity_kind: break;
    }
    return (struct evd_text){0};
}

static enum evd_identity_kind kind_at(size_t at) {
    return (enum evd_identity_kind)(EVD_IDENTITY_CUSTOM + (int)at);
}

/* Studies. */

struct study_parts {
    evd_uuid identity_ids[IDENTIFIERS]; /* nil: it has none of that kind */
    const struct evd_study_identity *identities[IDENTIFIERS];
    const struct evd_citation *citation, *other_fields;
    const struct evd_citation_backfill *backfill;
    const struct evd_form_session **members; /* of all forms, in the summary's order */
    bool has_broken_link;
};

static bool has_later_source(const struct evd_study *study) {
    return !evd_uuid_is_nil(study->other_fields_from) && !evd_uuid_equal(study->other_fields_from, study->base.id);
}

static size_t members_of(const struct evd_study *study) {
    size_t count = 0;
    for (size_t i = 0; study->summary != NULL && i < study->summary->forms.count; i++)
        count += study->summary->forms.items[i].members.count;
    return count;
}

static void want_identities(struct evd_call *call, const struct evd_study *study, struct study_parts *found) {
    for (size_t at = 0; at < IDENTIFIERS; at++) {
        struct evd_text value = identifier_of(study, kind_at(at));
        if (value.size_bytes == 0) continue;
        found->identity_ids[at] = evd_study_identity_id(call->ids.project, kind_at(at), value);
        EVD_WANT(call, STUDY_IDENTITY, found->identity_ids[at], &found->identities[at]);
    }
}

static void want_members(struct evd_call *call, const struct evd_study *study, struct study_parts *found) {
    size_t at = 0;
    found->members = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_form_session *, members_of(study));
    for (size_t f = 0; study->summary != NULL && f < study->summary->forms.count; f++) {
        const struct evd_form_summary *entry = &study->summary->forms.items[f];
        for (size_t i = 0; i < entry->members.count; i++) {
            evd_uuid reviewer = entry->members.items[i].reviewer;
            evd_uuid session = evd_study_session_id(study, entry->form, reviewer);
            EVD_WANT(call, FORM_SESSION, session, &found->members[at++]);
        }
    }
}

/* A link is checked from both ends. */
static bool has_broken_link(struct evd_call *call, const struct evd_study *study) {
    const struct evd_study_reports reports = evd_study_reports_read(call, study);
    if (evd_link_exists(study))
        return study->linked_reports.count > 0 || !evd_study_is_there(reports.items[0]) ||
               !evd_uuids_contain(reports.items[0]->linked_reports, study->base.id);
    for (size_t i = 1; i < reports.count; i++)
        if (!evd_study_is_there(reports.items[i]) || !evd_uuid_equal(evd_link_main(reports.items[i]), study->base.id))
            return true;
    return reports.count != 1 + study->linked_reports.count;
}

static void references_read(struct evd_call *call, struct evd_verify_page *page) {
    struct study_parts *found = page->extra = EVD_NEW_ARRAY(evd_call_arena(call), struct study_parts, page->count);
    size_t members = 0;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_study *study = page->records[i];
        members += members_of(study);
        if (i > 0 && members > MOST_MEMBERS) {
            page->count = i;
            page->ends = false;
            break;
        }
        EVD_WANT(call, CITATION, study->base.id, &found[i].citation);
        if (has_later_source(study)) EVD_WANT(call, CITATION, study->other_fields_from, &found[i].other_fields);
        EVD_WANT(call, CITATION_BACKFILL, call->ids.project, &found[i].backfill);
        found[i].has_broken_link = has_broken_link(call, study);
        want_identities(call, study, &found[i]);
        want_members(call, study, &found[i]);
    }
    evd_reader_fetch(call);
}

static void judge_identities(struct evd_call *call, const struct evd_study *study, const struct study_parts *found) {
    for (size_t at = 0; at < IDENTIFIERS; at++) {
        evd_uuid id = found->identity_ids[at];
        if (evd_uuid_is_nil(id)) continue;
        if (evd_verify_there(call, EVD_CHECK_IDENTITY, EVD_IN_STUDY_IDENTITY, id, found->identities[at]) &&
            !evd_identity_is_held_by(found->identities[at], study->base.id))
            (void)evd_verify_same(call, EVD_CHECK_IDENTITY, EVD_IN_STUDY_IDENTITY, id, study->base.id,
                                  found->identities[at]->study);
    }
}

/* That they are all there, and what is said of them, is looked at from the sessions' side. */
static void judge_members(struct evd_call *call, const struct evd_study *study, const struct study_parts *found) {
    size_t missing = 0, count = members_of(study);
    for (size_t i = 0; i < count; i++)
        missing += found->members[i] == NULL;
    if (missing > 0)
        (void)evd_verify_number(call, EVD_CHECK_SUMMARY, EVD_IN_STUDY, study->base.id, (int64_t)(count - missing),
                                (int64_t)count);
}

static void references_judge(struct evd_call *call, const struct evd_verify_page *page) {
    const struct study_parts *found = page->extra;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_study *study = page->records[i];
        if (found[i].backfill != NULL && found[i].backfill->is_done)
            (void)evd_verify_there(call, EVD_CHECK_IDENTITY, EVD_IN_CITATION, study->base.id, found[i].citation);
        if (has_later_source(study) && evd_verify_there(call, EVD_CHECK_IDENTITY, EVD_IN_CITATION,
                                                        study->other_fields_from, found[i].other_fields))
            (void)evd_verify_same(call, EVD_CHECK_IDENTITY, EVD_IN_CITATION, study->other_fields_from, study->base.id,
                                  found[i].other_fields->study);
        evd_verify_not_future(call, EVD_IN_STUDY, study);
        judge_identities(call, study, &found[i]);
        judge_members(call, study, &found[i]);
        if (found[i].has_broken_link)
            evd_verify_note(call, EVD_CHECK_REPORT, EVD_IN_STUDY, study->base.id,
                            EVD_TEXT("linked reports that refer to each other"), EVD_TEXT("a mismatch"));
        if (study->lock_token.size_bytes > 0 && !evd_lock_token_parse(study->lock_token, &(struct evd_lock_token){0}))
            evd_verify_note(call, EVD_CHECK_STAMP, EVD_IN_STUDY, study->base.id, EVD_TEXT("a lock token"),
                            study->lock_token);
        if (study->removed != NULL)
            evd_verify_note(call, EVD_CHECK_IDENTITY, EVD_IN_STUDY, study->base.id,
                            EVD_TEXT("in no list: it was removed"), EVD_TEXT("a place in lists"));
    }
}

static const struct evd_verify_study_check references = {.read = references_read, .judge = references_judge};

/* The tasks are judged as they were read, not by study, so no check after them may shorten the page. */
static const struct evd_verify_study_check *const study_checks[] = {
    &references, &evd_verify_review, &evd_verify_ownership, &evd_verify_sweeps, &evd_verify_tasks};
enum { STUDY_CHECKS = EVD_COUNT_OF(study_checks) };

static void studies_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_studies, call->page.limit);
    void **extras = EVD_NEW_ARRAY(evd_call_arena(call), void *, STUDY_CHECKS);
    for (size_t i = 0; i < STUDY_CHECKS; i++) {
        page->extra = NULL;
        study_checks[i]->read(call, page);
        evd_reader_fetch(call);
        extras[i] = page->extra;
    }
    page->extra = extras;
}

static void studies_judge(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page page = *(const struct evd_verify_page *)call->state;
    void *const *extras = page.extra;
    for (size_t i = 0; i < STUDY_CHECKS; i++) {
        page.extra = extras[i];
        study_checks[i]->judge(call, &page);
    }
    verification->sum.studies += (int64_t)page.count;
    evd_verify_page_done(verification, &page);
}

const struct evd_verify_part evd_verify_studies = {studies_read, studies_judge};

/* Identities. */

static size_t holder_count(const struct evd_study_identity *identity) {
    return identity->holders.count == 0 ? 1 : identity->holders.count;
}

static evd_uuid holder_at(const struct evd_study_identity *identity, size_t at) {
    return at == 0 ? identity->study : identity->holders.items[at].study;
}

static void identities_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_identities, call->page.limit);
    const struct evd_study **studies = page->extra =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, EVD_LIMIT_IDENTITY_HOLDERS);
    for (size_t i = 0, count = 0; i < page->count; i++) {
        if (count + holder_count(page->records[i]) > EVD_LIMIT_IDENTITY_HOLDERS) {
            page->count = i;
            page->ends = false;
            break;
        }
        for (size_t at = 0; at < holder_count(page->records[i]); at++)
            EVD_WANT(call, STUDY, holder_at(page->records[i], at), &studies[count++]);
    }
    evd_reader_fetch(call);
}

static void judge_holder(struct evd_call *call, evd_uuid identity, const struct evd_identity_holder *stored,
                         const struct evd_study *study) {
    struct evd_identity_holder holder = evd_identity_holder_of(study, evd_call_arena(call));
    if (holder.fields == stored->fields && evd_text_equal(holder.title_key, stored->title_key)) return;
    evd_verify_note(call, EVD_CHECK_IDENTITY, EVD_IN_STUDY_IDENTITY, identity,
                    evd_verify_id_text(call, "the title and fields of study", study->base.id),
                    EVD_TEXT("an outdated copy"));
}

static void judge_identity(struct evd_call *call, const struct evd_study_identity *identity, size_t at,
                           const struct evd_study *study) {
    enum evd_identity_kind kind = (enum evd_identity_kind)identity->kind.value;
    evd_uuid id = identity->base.id;
    if (kind == EVD_NONE_OF_identity_kind) return; /* of a newer version: not ours to judge */
    (void)evd_verify_same(call, EVD_CHECK_IDENTITY, EVD_IN_STUDY_IDENTITY, id,
                          evd_study_identity_id(call->ids.project, kind, identity->value), id);
    bool held = evd_study_exists(study) && evd_text_equal(identifier_of(study, kind), identity->value);
    if (held && identity->holders.count > 0) judge_holder(call, id, &identity->holders.items[at], study);
    if (held || (study != NULL && study->bulk_lock != NULL)) return; /* a locked study keeps its old identifiers */
    evd_verify_note(call, EVD_CHECK_IDENTITY, EVD_IN_STUDY_IDENTITY, id,
                    evd_verify_id_text(call, "an identifier of study", holder_at(identity, at)),
                    study == NULL            ? EVD_TEXT("no such study")
                    : study->removed != NULL ? EVD_TEXT("a study that was removed")
                                             : EVD_TEXT("a study with another identifier"));
}

static void identities_judge(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct evd_study *const *studies = page->extra;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_study_identity *identity = page->records[i];
        for (size_t at = 0; at < holder_count(identity); at++)
            judge_identity(call, identity, at, *studies++);
        verification->sum.identities++;
    }
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_identities = {identities_read, identities_judge};
