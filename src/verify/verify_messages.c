/* A message belongs to a study that is stored and to a step, has a text unless it was removed, and a reply its contact.
 */
#include "evidenced/domain/studies/discussion.h"
#include "verify/verify.h"

struct named_records {
    const struct evd_study *study;
    const struct evd_study_message *contact;
};

static void messages_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_messages_of_study, call->page.limit);
    struct named_records *named = page->extra = EVD_NEW_ARRAY(evd_call_arena(call), struct named_records, page->count);
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_study_message *message = page->records[i];
        EVD_WANT(call, STUDY, message->study, &named[i].study);
        EVD_WANT(call, STUDY_MESSAGE, message->contact, &named[i].contact);
    }
}

static void check_message(struct evd_call *call, const struct evd_study_message *message, struct named_records named) {
    (void)evd_verify_there(call, EVD_CHECK_IDENTITY, EVD_IN_STUDY, message->study, named.study);
    if (message->kind.value == EVD_DISCUSSION_REPLY)
        (void)evd_verify_there(call, EVD_CHECK_IDENTITY, EVD_IN_STUDY_MESSAGE, message->contact, named.contact);
    if (evd_uuid_is_nil(message->steps->profile) && evd_uuid_is_nil(message->steps->form))
        evd_verify_note(call, EVD_CHECK_IDENTITY, EVD_IN_STUDY_MESSAGE, message->base.id,
                        EVD_TEXT("a profile or a form"), EVD_TEXT("neither"));
    if (evd_message_is_removed(message) != (message->text.size_bytes == 0))
        evd_verify_note(call, EVD_CHECK_IDENTITY, EVD_IN_STUDY_MESSAGE, message->base.id,
                        EVD_TEXT("either a text or a removal"), EVD_TEXT("both or neither"));
}

static void messages_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct named_records *named = page->extra;
    for (size_t i = 0; i < page->count; i++)
        check_message(call, page->records[i], named[i]);
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_messages = {messages_read, messages_check};
