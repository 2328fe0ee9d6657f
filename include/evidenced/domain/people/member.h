/*
 * Members and accounts. Work belongs to a project's member, and one account signs in as that member: at first the one
 * with the member's id, and after a move whichever is linked to it.
 */
#ifndef EVIDENCED_DOMAIN_MEMBER_H
#define EVIDENCED_DOMAIN_MEMBER_H

#include "evidenced/domain/outcome.h"
#include "evidenced/records/dictionary.h"

/** The account that signs in as this member. Nil if there is none, and for NULL. */
evd_uuid evd_member_account(const struct evd_membership *member);

/** The person record that has the name which came with the member's work. */
evd_uuid evd_member_original_person(const struct evd_membership *member);

/** Whether these records of an id show that somebody uses it here. Either may be NULL. */
bool evd_account_is_known(const struct evd_account *account, const struct evd_person *person);

/** The member's work counts, and nobody is known to sign in as it here. The records are its account's, or NULL. */
bool evd_member_awaits_account(const struct evd_membership *member, const struct evd_account *account,
                               const struct evd_person *person);

/** Whether the member has an enabled account here. The records are as above. */
bool evd_member_can_sign_in(const struct evd_membership *member, const struct evd_account *account,
                            const struct evd_person *person);

/** A nil account unlinks the member. `inviter` is nil for the operator. */
void evd_member_link(struct evd_membership *member, evd_uuid account, evd_uuid inviter, int64_t now_ms);

/** The member that the account signs in as; otherwise the unlinked one with its id; otherwise NULL. */
const struct evd_membership *evd_member_of_account(const struct evd_membership *const *members, size_t count,
                                                   evd_uuid account);

/**
 * May an account become another member, when it is or was `former` (NULL: never)? Only after its removal, and only if
 * none of that work still counts. `has_worked`: `former` ever voted or began a form.
 */
struct evd_outcome evd_member_refuse_second(const struct evd_membership *former, bool has_worked,
                                            struct evd_arena *arena);

/**
 * A member's name and addresses: the account's, with the original name until the account sets or erases its own.
 * Either record may be NULL, and the result is if both are.
 */
const struct evd_person *evd_member_person(const struct evd_person *of_account, const struct evd_person *original,
                                           struct evd_arena *arena);

/** One entry for each link, so that erasing the person erases the original names too. False: the list is full. */
bool evd_person_add_alias(struct evd_person *person, const struct evd_membership *member, struct evd_arena *arena);
void evd_person_remove_alias(struct evd_person *person, const struct evd_membership *member, struct evd_arena *arena);

/** Is it the id that all old installations of evidenced-local share? That id identifies nobody. */
bool evd_account_is_shared(evd_uuid account);

/** Does a member stay in the project, but with other roles? Their order does not matter. `member` may be NULL. */
bool evd_member_changes_roles(const struct evd_membership *member, struct evd_texts roles);

#endif
