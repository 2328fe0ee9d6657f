/*
 * A study's discussion: who reads a message, and what that means for the reader's later work. Pure.
 *
 * A message belongs to the steps of its stage, and may say how its author voted or what she extracted. So it is blinded
 * like that work, with two differences. A plain reviewer reads it too, once she has handed in her own. And it is hidden
 * from a reviewer who has not, even in a project without strict blinding.
 */
#ifndef EVIDENCED_DOMAIN_DISCUSSION_H
#define EVIDENCED_DOMAIN_DISCUSSION_H

#include "evidenced/records/dictionary.h"

/* On one study. The total is far above one member's share, so that reaching a limit reveals no hidden message. */
enum {
    EVD_MOST_MEMBER_MESSAGES = 100, /* on one study; approximate */
    EVD_MOST_STUDY_MESSAGES = 2000  /* approximate */
};

struct evd_study_messages {
    const struct evd_study_message **items;
    size_t count;
};

/**
 * May the viewer read the message? `study` is the one that it is shown with.
 *
 * Its author may. So may whoever has handed in her work on each step of its stage, or may see colleagues' work there.
 * In a stage with a profile and a form, an Exclude leaves no form to hand in.
 */
bool evd_message_is_visible(const struct evd_membership *viewer, const struct evd_study *study,
                            const struct evd_study_message *message);

/**
 * Can colleagues' messages affect the class of the author's next work on this profile or form? If not, they need not be
 * read. `base` is the version that a session continues; NULL for a vote or a first version.
 */
bool evd_messages_may_inform(const struct evd_membership *author, const struct evd_study *study, evd_uuid scope,
                             const struct evd_form_session_version *base);

/**
 * The class of that work, judged by the messages alone. Informed if a colleague's message on the step is visible to the
 * author, or she has handed in before. Unknown if an earlier role showed her one. A removed message counts too.
 */
enum evd_exposure_class evd_messages_class(const struct evd_membership *author, const struct evd_study *study,
                                           evd_uuid scope, const struct evd_form_session_version *base,
                                           struct evd_study_messages messages);

/**
 * Does the message count in a report at `stamp`? It must stand then, and its steps must be settled, so that the count
 * is the same for every reader. A study that was not retrieved is settled. `study` has the votes of that stamp.
 */
bool evd_message_counts_at(const struct evd_study_message *message, const struct evd_study *study, evd_stamp stamp);

/** Would a current report count the message, unless it is removed? Only a contact or reply on settled steps counts. */
bool evd_message_affects_reports(const struct evd_study_message *message, const struct evd_study *study);

static inline bool evd_message_is_removed(const struct evd_study_message *message) {
    return !evd_uuid_is_nil(message->removed_by);
}

#endif
