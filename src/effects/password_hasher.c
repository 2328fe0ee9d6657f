#include "evidenced/effects/password_hasher.h"

#include <assert.h>
#include <errno.h>
#include <pthread.h>
#include <sodium.h>

enum { QUEUE_JOBS = 16 };

static_assert(EVD_PASSWORD_HASH_BYTES == crypto_pwhash_STRBYTES, "a job holds any hash");

struct evd_password_hasher {
    pthread_t thread;
    pthread_mutex_t mutex; /* of all that follows */
    pthread_cond_t changed;
    struct evd_password_job *first, *last;
    size_t count;
    bool is_closing;
};

static bool hash(struct evd_text password, char ret_hash[EVD_PASSWORD_HASH_BYTES]) {
    return crypto_pwhash_str_alg(ret_hash, password.bytes, password.size_bytes, crypto_pwhash_OPSLIMIT_INTERACTIVE,
                                 crypto_pwhash_MEMLIMIT_INTERACTIVE, crypto_pwhash_ALG_ARGON2ID13) == 0;
}

static enum evd_password_result verify(const struct evd_password_job *job) {
    char unused[EVD_PASSWORD_HASH_BYTES];
    if (job->stored_hash[0] == '\0') return hash(job->guess, unused) ? EVD_PASSWORD_WRONG : EVD_PASSWORD_NO_MEMORY;
    errno = 0;
    if (crypto_pwhash_str_verify(job->stored_hash, job->guess.bytes, job->guess.size_bytes) == 0)
        return EVD_PASSWORD_ACCEPTED;
    return errno == ENOMEM ? EVD_PASSWORD_NO_MEMORY : EVD_PASSWORD_WRONG;
}

/* NULL: the hasher is closing. */
static struct evd_password_job *take(struct evd_password_hasher *hasher) {
    (void)pthread_mutex_lock(&hasher->mutex);
    while (hasher->first == NULL && !hasher->is_closing)
        (void)pthread_cond_wait(&hasher->changed, &hasher->mutex);
    struct evd_password_job *job = hasher->first;
    if (job != NULL) {
        hasher->first = job->next;
        hasher->count--;
    }
    (void)pthread_mutex_unlock(&hasher->mutex);
    return job;
}

static void *work(void *self) {
    for (struct evd_password_job *job; (job = take(self)) != NULL;) {
        job->result = job->guess.bytes == NULL ? EVD_PASSWORD_ACCEPTED : verify(job);
        if (job->result == EVD_PASSWORD_ACCEPTED && job->chosen.bytes != NULL && !hash(job->chosen, job->new_hash))
            job->result = EVD_PASSWORD_NO_MEMORY;
        job->done(job->owner);
    }
    return NULL;
}

static void destroy(struct evd_password_hasher *hasher) {
    (void)pthread_cond_destroy(&hasher->changed);
    (void)pthread_mutex_destroy(&hasher->mutex);
    free(hasher);
}

struct evd_password_hasher *evd_password_hasher_open(void) {
    struct evd_password_hasher *hasher = sodium_init() < 0 ? NULL : calloc(1, sizeof *hasher);
    if (hasher == NULL) return NULL;
    (void)pthread_mutex_init(&hasher->mutex, NULL);
    (void)pthread_cond_init(&hasher->changed, NULL);
    if (pthread_create(&hasher->thread, NULL, work, hasher) == 0) return hasher;
    destroy(hasher);
    return NULL;
}

void evd_password_hasher_close(struct evd_password_hasher *hasher) {
    if (hasher == NULL) return;
    (void)pthread_mutex_lock(&hasher->mutex);
    hasher->is_closing = true;
    (void)pthread_cond_signal(&hasher->changed);
    (void)pthread_mutex_unlock(&hasher->mutex);
    (void)pthread_join(hasher->thread, NULL);
    destroy(hasher);
}

bool evd_password_hasher_is_busy(struct evd_password_hasher *hasher) {
    (void)pthread_mutex_lock(&hasher->mutex);
    bool is_busy = hasher->count >= QUEUE_JOBS;
    (void)pthread_mutex_unlock(&hasher->mutex);
    return is_busy;
}

void evd_password_hasher_submit(struct evd_password_hasher *hasher, struct evd_password_job *job) {
    assert(job->done != NULL && job->next == NULL);
    (void)pthread_mutex_lock(&hasher->mutex);
    assert(!hasher->is_closing);
    *(hasher->first == NULL ? &hasher->first : &hasher->last->next) = job;
    hasher->last = job;
    hasher->count++;
    (void)pthread_cond_signal(&hasher->changed);
    (void)pthread_mutex_unlock(&hasher->mutex);
}
