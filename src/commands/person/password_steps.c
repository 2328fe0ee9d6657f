#include "commands/person/password_steps.h"

#include "evidenced/effects/password_hasher.h"

#include <assert.h>
#include <inttypes.h>

enum { MINUTE_MS = 60000 };

struct evd_outcome evd_password_parse(struct evd_call *call) {
    struct evd_password_hasher *hasher = call->sign_in.service->hasher;
    if (hasher == NULL)
        return evd_refused(EVD_REASON_NOT_YET_AVAILABLE,
                           EVD_TEXT("The operator has turned passwords off. Use a sign-in link."));
    if (evd_password_hasher_is_busy(hasher))
        return (struct evd_outcome){.code = EVD_BUSY,
                                    .detail = EVD_TEXT("Many people are signing in; please try again shortly.")};
    call->parts.state = EVD_NEW(call->arena, struct evd_password_job);
    return evd_ok();
}

static void resume(void *owner) {
    evd_call_resume(owner);
}

static void submit(struct evd_call *call) {
    struct evd_password_job *job = call->parts.state;
    job->done = resume;
    job->owner = call;
    evd_password_hasher_submit(call->sign_in.service->hasher, job);
}

/* Returns the job, for the first part to fill in. */
static struct evd_password_job *hash_after_commit(struct evd_call *call) {
    assert(call->parts.state != NULL && !evd_password_is_hashed(call));
    evd_call_continue(call);
    call->parts.pause = submit;
    return call->parts.state;
}

void evd_password_guess_read(struct evd_password_guess *guess, struct evd_call *call, evd_uuid name, evd_uuid client) {
    const struct evd_guess_counter *stored[EVD_GUESS_KINDS];
    assert(guess->holder->key != NULL); /* the daemon opened it before it offered sign-in */
    guess->guesses = evd_guesses_of(guess->holder->key->seed, name, client);
    for (size_t i = 0; i < EVD_GUESS_KINDS; i++)
        EVD_WANT(call, GUESS_COUNTER, guess->guesses.counters[i].base.id, &stored[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < EVD_GUESS_KINDS; i++)
        if (stored[i] != NULL) guess->guesses.counters[i] = *stored[i];
}

/* Not Busy, which clients retry by themselves. */
static struct evd_outcome refuse_too_many(const struct evd_password_guess *guess, struct evd_call *call) {
    int64_t minutes = (evd_guesses_wait_ms(&guess->guesses, call->now_ms) + MINUTE_MS - 1) / MINUTE_MS;
    if (minutes == 0) return evd_ok();
    return evd_refused(EVD_REASON_ADMISSION, evd_text_print(evd_call_arena(call),
                                                            "Too many wrong passwords. Try again in %" PRId64
                                                            " minute%s, or use a sign-in link.",
                                                            minutes, minutes == 1 ? "" : "s"));
}

struct evd_outcome evd_password_guess_refuse(const struct evd_password_guess *guess, struct evd_call *call,
                                             struct evd_text if_wrong) {
    const struct evd_password_job *job = call->parts.state;
    if (!evd_password_is_hashed(call)) return refuse_too_many(guess, call);
    if (job->result == EVD_PASSWORD_NO_MEMORY) return evd_outcome_of(EVD_OUT_OF_MEMORY);
    /* The password may have been set or changed between the parts. */
    bool is_current = job->stored_hash[0] != '\0' &&
                      evd_text_equal(evd_text_from(job->stored_hash), guess->holder->account.password_hash);
    return is_current && job->result == EVD_PASSWORD_ACCEPTED ? evd_ok() : evd_refused(EVD_REASON_PERMISSION, if_wrong);
}

void evd_password_guess_derive(struct evd_password_guess *guess, struct evd_call *call) {
    if (evd_password_is_hashed(call)) {
        evd_guesses_refund(&guess->guesses, call->now_ms);
    } else {
        struct evd_password_job *job = hash_after_commit(call);
        struct evd_text hash = guess->holder->account.password_hash;
        job->guess = evd_password_normalize(guess->password, call->arena);
        memset(job->stored_hash, 0, sizeof job->stored_hash);
        if (hash.size_bytes > 0 && hash.size_bytes < sizeof job->stored_hash)
            memcpy(job->stored_hash, hash.bytes, hash.size_bytes);
        evd_guesses_charge(&guess->guesses, call->now_ms);
    }
    for (size_t i = 0; i < EVD_GUESS_KINDS; i++)
        EVD_PUT_RECORD(call, guess_counter, &guess->guesses.counters[i]);
}

void evd_password_choice_read(struct evd_password_choice *choice, struct evd_call *call) {
    struct evd_arena *arena = evd_call_arena(call);
    choice->name_key = evd_person_name_key(choice->name, arena);
    EVD_WANT(call, NAME_OWNER, choice->name_key, &choice->owner);
    EVD_WANT(call, NAME_OWNER, evd_person_name_key(choice->account->sign_in_name, arena), &choice->owner_before);
}

struct evd_outcome evd_password_choice_refuse(const struct evd_password_choice *choice, struct evd_call *call) {
    const struct evd_password_job *job = call->parts.state;
    if (evd_uuid_is_nil(choice->name_key)) return evd_invalid(call, "/signInName", EVD_ERROR_BLANK);
    if (evd_text_length(choice->password) < EVD_PASSWORD_MIN_CHARACTERS)
        return evd_invalid(call, "/password", EVD_ERROR_SHORT_PASSWORD);
    if (evd_uuid_equal(evd_person_name_key(choice->password, evd_call_arena(call)), choice->name_key))
        return evd_invalid(call, "/password", EVD_ERROR_PASSWORD_IS_NAME);
    if (choice->owner != NULL && !evd_uuid_equal(choice->owner->investigator, choice->account->base.id))
        return evd_invalid(call, "/signInName", EVD_ERROR_SIGN_IN_NAME_TAKEN);
    if (!evd_password_is_hashed(call) || job->result == EVD_PASSWORD_ACCEPTED) return evd_ok();
    return evd_outcome_of(job->result == EVD_PASSWORD_NO_MEMORY ? EVD_OUT_OF_MEMORY : EVD_RETRYABLE_CONFLICT);
}

void evd_password_choice_derive(const struct evd_password_choice *choice, struct evd_call *call) {
    const struct evd_password_job *job = call->parts.state;
    if (!evd_password_is_hashed(call)) {
        hash_after_commit(call)->chosen = evd_password_normalize(choice->password, call->arena);
        return;
    }
    assert(job->new_hash[0] != '\0');
    choice->account->sign_in_name = evd_text_trim(choice->name);
    choice->account->password_hash = evd_text_from(job->new_hash);
    if (choice->owner != NULL) return;
    struct evd_name_owner owner = {.base.id = choice->name_key, .investigator = choice->account->base.id};
    EVD_INSERT_RECORD(call, name_owner, &owner);
    if (choice->owner_before != NULL) EVD_DELETE_RECORD(call, name_owner, choice->owner_before);
}
