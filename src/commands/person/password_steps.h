/*
 * The steps of a command that takes a password. It runs in two parts: the first checks the request and counts the
 * guess, then the hasher has the call, and the second checks everything again and takes effect.
 */
#ifndef EVIDENCED_SRC_COMMANDS_PERSON_PASSWORD_STEPS_H
#define EVIDENCED_SRC_COMMANDS_PERSON_PASSWORD_STEPS_H

#include "commands/person/account.h"
#include "evidenced/domain/people/guesses.h"

/** A `parse`: Refused while passwords are off, and Busy while the hasher is. */
struct evd_outcome evd_password_parse(struct evd_call *call);

static inline bool evd_password_is_hashed(const struct evd_call *call) {
    return call->parts.committed > 0;
}

/* A password to verify. The command sets the first two members. */
struct evd_password_guess {
    const struct evd_account_state *holder;
    struct evd_text password;
    struct evd_guesses guesses;
};

void evd_password_guess_read(struct evd_password_guess *guess, struct evd_call *call, evd_uuid name, evd_uuid client);

/** Refused in the first part after too many guesses, and in the second, with `if_wrong`, for a wrong password. */
struct evd_outcome evd_password_guess_refuse(const struct evd_password_guess *guess, struct evd_call *call,
                                             struct evd_text if_wrong);

/** In both parts: the first counts the guess and has it verified, and the second takes the count back. */
void evd_password_guess_derive(struct evd_password_guess *guess, struct evd_call *call);

/* A sign-in name and password to store. The command sets the first three members. */
struct evd_password_choice {
    struct evd_account *account;
    struct evd_text name, password;
    evd_uuid name_key;
    const struct evd_name_owner *owner_before, *owner;
};

void evd_password_choice_read(struct evd_password_choice *choice, struct evd_call *call);

/** ValidationFailed for a name that is blank or taken, and for a password that is short or equals the name. */
struct evd_outcome evd_password_choice_refuse(const struct evd_password_choice *choice, struct evd_call *call);

/** In both parts: the first has the password hashed, and the second changes the account, which the command writes. */
void evd_password_choice_derive(const struct evd_password_choice *choice, struct evd_call *call);

#endif
