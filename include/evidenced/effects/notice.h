/*
 * Notices. Call these in a command's derive step: they need no reads and commit with the command.
 *
 * An occurrence is a kind, subject and study in one command. Each recipient gets one inbox item per occurrence.
 * The caller gets none, except about an operation.
 */
#ifndef EVIDENCED_EFFECTS_NOTICE_H
#define EVIDENCED_EFFECTS_NOTICE_H

#include "evidenced/runtime/call.h"

enum { EVD_INLINE_RECIPIENTS = 200 };

struct evd_notice {
    enum evd_notice_kind kind;
    evd_uuid subject, study; /* either may be nil */
};

/** Notify one person; nil is nobody. */
void evd_notify(struct evd_call *call, struct evd_notice notice, evd_uuid person);

/** Up to EVD_INLINE_RECIPIENTS items are written in the commit; a longer list is left to the dispatcher. */
void evd_notify_each(struct evd_call *call, struct evd_notice notice, struct evd_uuids people);

/** Notify every member who has the capability when the dispatcher reaches them. */
void evd_notify_members(struct evd_call *call, struct evd_notice notice, enum evd_capability capability);

/** Tell every administrator, the caller too, that a study entered this Completed stage. Delivered once a day. */
void evd_notify_arrivals(struct evd_call *call, const struct evd_stage *stage);

/** Notify the other administrators, once in a commit, that finished work has left this Completed stage. */
void evd_notify_departure(struct evd_call *call, const struct evd_stage *stage, evd_uuid study);

/** Notify the other members who may read the message when the dispatcher reaches them. */
void evd_notify_message(struct evd_call *call, const struct evd_study_message *message);

/** Notify the other administrators that the caller has joined under the name of another member. */
void evd_notify_namesake(struct evd_call *call);

/** Notify a member that the caller has changed their roles to these, of which there is at least one. */
void evd_notify_roles(struct evd_call *call, evd_uuid member, struct evd_texts roles);

/** Notify its uploader that the caller has flagged this file as another paper. */
void evd_notify_flagged_file(struct evd_call *call, const struct evd_study_file *file);

enum { EVD_REMINDER_PAUSE_MS = 86400000 };

/** The id of the inbox item that a reminder at `at_ms` has. A person has one such id for each UTC day. */
evd_uuid evd_reminder_id(evd_uuid project, evd_uuid person, int64_t at_ms);

/** Remind the person of open work. Reminders of one day are one occurrence, so two at once are delivered once. */
void evd_notify_reminder(struct evd_call *call, evd_uuid person);

/** Notify the administrators that a study which the review uses has been retracted. */
void evd_notify_retraction(struct evd_call *call, evd_uuid study);

/* The reviewers whose work a consensus settles. */
struct evd_partners {
    const struct evd_membership *members[EVD_LIMIT_SUMMARY_MEMBERS];
    size_t count;
};

/** For a read step: add a reviewer, for the next fetch. `partners` must stay valid until then. */
void evd_partner_want(struct evd_call *call, struct evd_partners *partners, evd_uuid reviewer);

/**
 * Notify the partners that the caller recorded or reopened a consensus on the path's study. A plain reviewer gets no
 * notice, because it would reveal that the votes differed.
 */
void evd_notify_consensus(struct evd_call *call, const struct evd_partners *partners, evd_uuid stage,
                          struct evd_recorded_consensus consensus);

/** Delivered once, at the next midnight UTC, so that its time, order and id do not identify the command behind it. */
void evd_notify_next_day(struct evd_call *call, struct evd_notice notice, evd_uuid person);

/** Notify the operation's requester if it is still running at its time limit. */
void evd_notify_if_stalled(struct evd_call *call, const struct evd_operation *operation);

/** Earlier notices about the subject need no more action. Only the first resolution of a subject counts. */
void evd_notices_resolve(struct evd_call *call, evd_uuid subject);

evd_uuid evd_inbox_item_id(const struct evd_notice_content *content, evd_uuid recipient);

/** Insert the recipient's item unless it exists. */
void evd_inbox_item_write(struct evd_call *call, struct evd_notice_content *content, evd_uuid recipient);

/* What tells whether a notice still needs action. A task is assigned again and again, so its study decides. A file can
 * be flagged again too. */
struct evd_notice_subject {
    const struct evd_notice_resolution *resolution;
    const struct evd_study *study;
    const struct evd_study_file *file;
};

/** For a read step: name the record for the next fetch. `subject` must stay valid until then. */
void evd_notice_subject_want(struct evd_call *call, const struct evd_notice_content *content,
                             struct evd_notice_subject *subject);

bool evd_notice_is_resolved(const struct evd_inbox_item *item, const struct evd_notice_subject *subject);

#endif
