/* Argon2id on one thread of its own, so that sign-ins take at most one core and 64 MiB, and no request worker. */
#ifndef EVIDENCED_EFFECTS_PASSWORD_HASHER_H
#define EVIDENCED_EFFECTS_PASSWORD_HASHER_H

#include "evidenced/base/text.h"

struct evd_password_hasher;

enum { EVD_PASSWORD_HASH_BYTES = 128 };

enum evd_password_result { EVD_PASSWORD_ACCEPTED = 1, EVD_PASSWORD_WRONG, EVD_PASSWORD_NO_MEMORY };

/* Verifies `guess`, and then hashes `chosen`. A text whose bytes are NULL skips its step. */
struct evd_password_job {
    struct evd_text guess, chosen;
    char stored_hash[EVD_PASSWORD_HASH_BYTES]; /* empty: every guess is wrong, and takes as long */
    char new_hash[EVD_PASSWORD_HASH_BYTES];
    enum evd_password_result result;
    void (*done)(void *owner); /* on the hasher's thread */
    void *owner;
    struct evd_password_job *next;
};

/** NULL without memory or a thread. */
struct evd_password_hasher *evd_password_hasher_open(void);

/** Finishes the queued jobs first. NULL is fine. */
void evd_password_hasher_close(struct evd_password_hasher *hasher);

/** Is the queue so long that new requests should be refused? Callers ask before they commit anything. */
bool evd_password_hasher_is_busy(struct evd_password_hasher *hasher);

/** Borrows the job until its `done`. */
void evd_password_hasher_submit(struct evd_password_hasher *hasher, struct evd_password_job *job);

#endif
