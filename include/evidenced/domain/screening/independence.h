/*
 * Independence: could an author have seen a colleague's work before handing in their own? Pure.
 *
 * Reads leave no trace, so the class follows from what blinding would have shown. That is decided when the work is
 * written, from two records that the command reads anyway: the membership says until when each kind of work was
 * readable, and the study says since when there was any to read.
 */
#ifndef EVIDENCED_DOMAIN_INDEPENDENCE_H
#define EVIDENCED_DOMAIN_INDEPENDENCE_H

#include "evidenced/base/arena.h"
#include "evidenced/records/dictionary.h"

/** Until when the member could read each kind of work: UINT64_MAX while they still can, 0 if they never could. */
struct evd_past_access evd_access_of(const struct evd_membership *member);

/** Stores what the member could read up to `now`. Call it before a change to their roles or their blinding. */
void evd_access_record(struct evd_membership *member, evd_stamp now, struct evd_arena *arena);

/** Ends blinding by role for this member at `now`. Does nothing if it has ended. */
void evd_member_make_strict(struct evd_membership *member, evd_stamp now, struct evd_arena *arena);

/**
 * Ends blinding by role for this member as of the store's activation, whose time is not stored. Instead, work and
 * messages say whether they came after it. That needs no clock, so it also holds in a dump on another server.
 */
void evd_member_activate_strict(struct evd_membership *member, struct evd_arena *arena);

/* Stands for a stamp from before the history of steps was stored. It is less than any real one. */
enum { EVD_NOT_RECORDED = 1 };

/** The stored history of the study's profile or form, or NULL. */
const struct evd_step_history *evd_step_history_find(const struct evd_study *study, evd_uuid scope);

/** A copy of that history to change and store. If there is none, a new one. */
struct evd_step_history evd_step_history_of(const struct evd_study *study, evd_uuid scope, struct evd_arena *arena);

/** Replaces the history of the step's scope. A step that finds no room counts as not recorded. */
void evd_step_history_store(struct evd_study *study, const struct evd_step_history *step, struct evd_arena *arena);

/** Call it before a vote or version is added to the study's summary. `scope` is its profile or form. */
void evd_step_note_work(struct evd_study *study, evd_uuid scope, struct evd_work_start start, struct evd_arena *arena);

/** Had anybody begun on this profile or form by then, even if that work no longer counts? */
bool evd_step_was_begun_at(const struct evd_study *study, evd_uuid scope, evd_stamp stamp);

/** Call it before the duplicate's work is added to the primary's summary. */
void evd_steps_merge(struct evd_study *primary, const struct evd_study *duplicate, struct evd_arena *arena);

/**
 * Had a merge by then joined work on this form that may not be independent? Each version was classed by its own record,
 * and its author may have read a colleague's answers on the other.
 */
bool evd_step_was_joined_at(const struct evd_study *study, evd_uuid form, evd_stamp stamp);

/** After a split: whoever could see the primary has seen this study's work too. */
void evd_steps_split(struct evd_study *duplicate, struct evd_arena *arena);

/**
 * The class of a vote that `author` casts now.
 *
 * Independent unless a colleague has voted. Informed if the author asked to see the votes, or was shown them because
 * the study is settled or their own vote was in. Unknown if a role of theirs could have shown them without a record.
 */
enum evd_exposure_class evd_vote_class(const struct evd_membership *author, const struct evd_study *study,
                                       evd_uuid profile);

/**
 * The same for the version that follows `base` (NULL: the first). Answers are shown only on demand, so only asking
 * makes it informed, and any other access unknown. That includes access to gold.
 */
enum evd_exposure_class evd_version_access_class(const struct evd_membership *author, const struct evd_study *study,
                                                 evd_uuid form, const struct evd_form_session_version *base);

/**
 * The same for a version that somebody else writes in the author's name, which shows her nothing. But a withdrawal ends
 * her access to the gold, so it must record that she had it.
 */
enum evd_exposure_class evd_imposed_version_class(const struct evd_study *study, evd_uuid form,
                                                  enum evd_version_kind kind,
                                                  const struct evd_form_session_version *base);

/** Is `base` (NULL: none) a Complete, or an administrator's withdrawal, which may have ended a completed session? */
bool evd_version_may_have_been_handed_in(const struct evd_form_session_version *base);

/** Could the author ever read a colleague's answers to this form? Another form's version may share some of them. */
bool evd_form_was_readable(const struct evd_membership *author, const struct evd_study *study, evd_uuid form);

#endif
