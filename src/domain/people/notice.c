#include "evidenced/domain/people/notice.h"

#include "evidenced/base/array.h"
#include "evidenced/base/ascii.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study_label.h"

#include <assert.h>

const char *evd_notice_message(const struct evd_notice_content *content) {
    static const char *const messages[] = {
        [EVD_NOTICE_ASSIGNED] = "You were asked to compare the extractions of a study",
        [EVD_NOTICE_ASSIGNMENT_RELEASED] = "One of your assignments was released",
        [EVD_NOTICE_ASSIGNMENT_EXPIRING] = "One of your assignments expires soon",
        [EVD_NOTICE_ASSIGNMENT_EXPIRED] = "One of your assignments has expired",
        [EVD_NOTICE_INPUTS_CHANGED] = "The extractions that you are comparing have changed",
        [EVD_NOTICE_REVIEW_REQUESTED] = "You were asked for an extra review",
        [EVD_NOTICE_REVIEW_RETURNED] = "A review that you requested is complete",
        [EVD_NOTICE_QUERY_RAISED] = "A final answer was queried",
        [EVD_NOTICE_QUERY_RESOLVED] = "Your query was resolved",
        [EVD_NOTICE_QUERY_ADDRESSED] = "A queried answer has changed",
        [EVD_NOTICE_CHANGE_REQUESTED] = "A change request needs a decision",
        [EVD_NOTICE_CHANGE_DECIDED] = "Your change request was decided",
        [EVD_NOTICE_STAGE_COMPLETED] = "A stage was completed",
        [EVD_NOTICE_STAGE_ADOPTED] = "A stage was adopted from another tool and is open for work",
        [EVD_NOTICE_PUBLISHED] = "A new version of a form or screening profile was published",
        [EVD_NOTICE_OPERATION_FINISHED] = "An operation that you started has ended",
        [EVD_NOTICE_OPERATION_STALLED] = "An operation that you started has passed its time limit",
        [EVD_NOTICE_WORKLOAD_CHANGED] = "The work available to you in a stage has changed",
        [EVD_NOTICE_CLAIM_RELEASED] = "An administrator released your hold on a study",
        [EVD_NOTICE_DRAFT_RELEASED] = "An administrator released the editing lease of your draft",
    };
    if (content->is_arrival) return "New studies have entered a completed stage. Reopen it to review them";
    if (content->is_departure) return "A study has left a completed stage, so its results have changed";
    if (content->is_retraction) return "A study of this review has been retracted. See what its results are without it";
    if (content->roles.count > 0) return "Your roles in this review have changed";
    if (content->is_reminder) return "A lead of this review reminds you of your open work";
    if (content->is_flagged_file) return "A colleague says that a PDF which you attached is another paper";
    if (content->is_discussion) return "A colleague wrote in the discussion of a study";
    if (content->is_namesake) return "Somebody joined under the name of another member. Check that they are two people";
    if (content->consensus != NULL && content->consensus->is_reopened)
        return "A colleague reopened your consensus on a study";
    if (content->consensus != NULL && evd_uuid_is_nil(content->consensus->decision))
        return "A colleague finalised or corrected the final answers of a study. Reopen them if you disagree";
    if (content->consensus != NULL) return "A colleague recorded your consensus on a study. Reopen it if you disagree";
    struct evd_name kind = content->kind;
    bool known = (size_t)kind.value < EVD_COUNT_OF(messages) && messages[kind.value] != NULL;
    return known ? messages[kind.value] : "You have a new notice";
}

static struct evd_text quoted(struct evd_text name, struct evd_arena *arena) {
    struct evd_text start = evd_text_cut(name, EVD_LIMIT_NAME_BYTES / 3);
    return evd_text_print(arena, "“" EVD_TEXT_FMT "%s”", EVD_TEXT_ARG(start),
                          start.size_bytes < name.size_bytes ? "…" : "");
}

struct evd_text evd_notice_departure_message(const struct evd_stage *stage, const struct evd_study *study,
                                             struct evd_arena *arena) {
    struct evd_text subject = EVD_TEXT("At least one study"), name = quoted(stage->name, arena);
    if (study != NULL)
        subject = quoted(study->title.size_bytes > 0 ? study->title : evd_study_label(study, arena), arena);
    return evd_text_print(arena,
                          EVD_TEXT_FMT " has left the completed stage " EVD_TEXT_FMT ", so its results have changed",
                          EVD_TEXT_ARG(subject), EVD_TEXT_ARG(name));
}

static evd_uuid gold_of(const struct evd_canonical_summary *summary, evd_uuid form) {
    for (size_t i = 0; i < summary->tasks.count; i++)
        if (evd_uuid_equal(summary->tasks.items[i].form, form)) return summary->tasks.items[i].gold;
    return evd_uuid_nil();
}

bool evd_consensus_notice_is_over(const struct evd_recorded_consensus *consensus, const struct evd_study *study) {
    if (study == NULL) return true;
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    if (evd_uuid_is_nil(consensus->decision)) {
        evd_uuid gold = gold_of(summary, consensus->form);
        return consensus->is_reopened ? !evd_uuid_is_nil(gold) : !evd_uuid_equal(gold, consensus->gold);
    }
    for (size_t i = 0; i < summary->profiles.count; i++) {
        const struct evd_screening_outcome *outcome = summary->profiles.items[i].outcome;
        if (consensus->is_reopened ? outcome->final.value == EVD_SCREENING_CONFLICT
                                   : evd_uuid_equal(outcome->adjudication, consensus->decision))
            return false;
    }
    return true;
}

bool evd_mail_address_is_valid(struct evd_text address) {
    size_t separators = 0;
    for (size_t i = 0; i < address.size_bytes; i++) {
        unsigned char byte = (unsigned char)address.bytes[i];
        if (byte <= ' ' || byte > '~' || strchr("<>()[]\\,;:\"", byte) != NULL) return false;
        separators += byte == '@';
    }
    return separators == 1 && address.size_bytes <= EVD_MAIL_ADDRESS_BYTES && address.bytes[0] != '@' &&
           address.bytes[address.size_bytes - 1] != '@';
}

static bool is_letter_at(struct evd_text text, size_t at) {
    if (at >= text.size_bytes) return false;
    const char lower = evd_ascii_lower(text.bytes[at]);
    return lower >= 'a' && lower <= 'z';
}

/*
 * Does the word contain the name? A match inside a longer run of letters does not count, or the recipient "al" would
 * hide "local".
 */
static bool has_name(struct evd_text word, struct evd_text name) {
    for (size_t at = 0; name.size_bytes > 0 && at + name.size_bytes <= word.size_bytes; at++)
        if (evd_text_equal_ignoring_case((struct evd_text){word.bytes + at, name.size_bytes}, name) &&
            (at == 0 || !is_letter_at(word, at - 1)) && !is_letter_at(word, at + name.size_bytes))
            return true;
    return false;
}

static bool is_private(struct evd_text word, struct evd_text local_part) {
    for (size_t at = 0; at < word.size_bytes; at++) {
        const unsigned char byte = (unsigned char)word.bytes[at];
        if (byte == '@' || byte > '~' || (byte == '/' && at > 0 && word.bytes[at - 1] == '#')) return true;
    }
    return has_name(word, local_part);
}

void evd_mail_reply_redact(struct evd_text reply, struct evd_text recipient, size_t capacity_bytes, char *ret_line) {
    assert(capacity_bytes > 0);
    struct evd_text local_part = {recipient.bytes, 0};
    while (local_part.size_bytes < recipient.size_bytes && recipient.bytes[local_part.size_bytes] != '@')
        local_part.size_bytes++;
    size_t size_bytes = 0;
    for (size_t start = 0, end = 0; start < reply.size_bytes; start = ++end) {
        while (end < reply.size_bytes && (unsigned char)reply.bytes[end] > ' ')
            end++;
        struct evd_text word = {reply.bytes + start, end - start};
        if (word.size_bytes == 0) continue;
        if (is_private(word, local_part)) word = EVD_TEXT("[hidden]");
        if (size_bytes + (size_bytes > 0) + word.size_bytes >= capacity_bytes) break;
        if (size_bytes > 0) ret_line[size_bytes++] = ' ';
        memcpy(ret_line + size_bytes, word.bytes, word.size_bytes);
        size_bytes += word.size_bytes;
    }
    ret_line[size_bytes] = '\0';
}
