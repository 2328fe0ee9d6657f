/* The protocol's head names the newest entry of each subject, and those hold only what the commands would accept. */
#include "evidenced/domain/protocol/protocol.h"
#include "verify/verify.h"

struct subject_entries {
    const struct evd_protocol_entry *named, *later;
};

struct protocol {
    const struct evd_protocol_head *head;
    const struct evd_protocol_entry *const *any;
    size_t any_count;
    struct subject_entries *subjects;
};

static void protocol_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = EVD_CALL_STATE(call, evd_verify_page);
    struct protocol *read = page->extra = EVD_NEW(evd_call_arena(call), struct protocol);
    const evd_uuid project = call->ids.project;
    (void)verification;
    page->ends = true;
    EVD_WANT(call, PROTOCOL_HEAD, project, &read->head);
    evd_reader_fetch(call);
    if (read->head == NULL) {
        evd_reader_scan(call, &(struct evd_scan){.all_of = EVD_IN_PROTOCOL_ENTRY, .limit = 1}, &read->any,
                        &read->any_count);
        return;
    }
    read->subjects = EVD_NEW_ARRAY(evd_call_arena(call), struct subject_entries, read->head->subjects.count);
    for (size_t i = 0; i < read->head->subjects.count; i++) {
        const struct evd_protocol_subject *subject = &read->head->subjects.items[i];
        EVD_WANT(call, PROTOCOL_ENTRY, evd_protocol_entry_id(project, subject->id, subject->seq),
                 &read->subjects[i].named);
        EVD_WANT(call, PROTOCOL_ENTRY, evd_protocol_entry_id(project, subject->id, subject->seq + 1),
                 &read->subjects[i].later);
    }
    evd_reader_fetch(call);
}

static void check_subject(struct evd_call *call, const struct evd_protocol_subject *subject,
                          struct subject_entries entries) {
    struct evd_errors errors;
    if (entries.named == NULL || entries.later != NULL ||
        evd_protocol_entry_size(entries.named) != subject->size_bytes) {
        evd_verify_note(call, EVD_CHECK_REPORT, EVD_IN_PROTOCOL_HEAD, call->ids.project,
                        EVD_TEXT("the number and size of each newest entry"),
                        EVD_TEXT("those of a missing or different one"));
        return;
    }
    evd_errors_init(&errors, evd_call_arena(call));
    evd_protocol_entry_check(entries.named, &errors);
    if (errors.count > 0)
        evd_verify_note(call, EVD_CHECK_REPORT, EVD_IN_PROTOCOL_ENTRY, entries.named->base.id,
                        EVD_TEXT("a valid entry"), errors.items[0].pointer);
    if (!evd_protocol_entry_fits_mark(entries.named))
        evd_verify_note(call, EVD_CHECK_REPORT, EVD_IN_PROTOCOL_ENTRY, entries.named->base.id,
                        EVD_TEXT("a mark that fits its subject and action"), EVD_TEXT("a different one, or none"));
}

static void protocol_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct protocol *read = page->extra;
    if (read->any_count > 0)
        evd_verify_note(call, EVD_CHECK_REPORT, EVD_IN_PROTOCOL_HEAD, call->ids.project,
                        EVD_TEXT("a head for the protocol's entries"), EVD_TEXT("none"));
    for (size_t i = 0; read->head != NULL && i < read->head->subjects.count; i++)
        check_subject(call, &read->head->subjects.items[i], read->subjects[i]);
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_protocol = {.read = protocol_read, .judge = protocol_check};
