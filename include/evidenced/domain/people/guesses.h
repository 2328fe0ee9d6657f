/*
 * Limits on wrong passwords, as leaky buckets.
 *
 * A client may guess 100 times an hour in all, and 10 times for one name. Once a name has had 20 guesses from anywhere,
 * each client gets 2 an hour. A name's counter never refuses by itself, so that nobody can lock its owner out.
 */
#ifndef EVIDENCED_DOMAIN_GUESSES_H
#define EVIDENCED_DOMAIN_GUESSES_H

#include "evidenced/records/dictionary.h"

enum evd_guess_kind { EVD_GUESS_BY_CLIENT, EVD_GUESS_AT_NAME, EVD_GUESS_BY_CLIENT_AT_NAME, EVD_GUESS_KINDS };

struct evd_guesses {
    struct evd_guess_counter counters[EVD_GUESS_KINDS];
};

/**
 * Empty counters with their ids. Each kind has 65,536 slots, so the store holds no name or address and needs no
 * clean-up. Without `secret`, nobody can aim at the slot of another.
 */
struct evd_guesses evd_guesses_of(struct evd_text secret, evd_uuid name, evd_uuid client);

/** The time until a guess is allowed; 0: now. */
int64_t evd_guesses_wait_ms(const struct evd_guesses *guesses, int64_t now_ms);

/** Counts an allowed guess. Do it before verifying, so that simultaneous guesses cannot exceed the limit. */
void evd_guesses_charge(struct evd_guesses *guesses, int64_t now_ms);

/** After a right password: takes its charge back, and forgets this client's mistakes with this name. */
void evd_guesses_refund(struct evd_guesses *guesses, int64_t now_ms);

#endif
