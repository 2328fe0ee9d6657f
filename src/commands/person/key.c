/* The signing key of built-in sign-in. It is in the store, so all daemons on one database share it. */
#include "commands/person/account.h"
#include "evidenced/base/random.h"
#include "evidenced/commands/integrity.h"
#include "evidenced/commands/sign_in.h"
#include "evidenced/runtime/job.h"

static void key_read(struct evd_call *call) {
    EVD_WANT(call, SIGN_IN_KEY, evd_sign_in_key_id(), &call->state);
}

static struct evd_text new_seed(struct evd_call *call) {
    const struct evd_random *generator = evd_random_system();
    char *bytes = evd_arena_alloc(evd_call_arena(call), EVD_SIGN_IN_SEED_BYTES);
    generator->fill(generator->self, bytes, EVD_SIGN_IN_SEED_BYTES);
    return (struct evd_text){bytes, EVD_SIGN_IN_SEED_BYTES};
}

static struct evd_outcome open_refuse(struct evd_call *call) {
    const struct evd_sign_in_key *key = call->state;
    return evd_outcome_of(key == NULL || key->seed.size_bytes == EVD_SIGN_IN_SEED_BYTES ? EVD_OK
                                                                                        : EVD_STORE_IS_CORRUPT);
}

static void open_derive(struct evd_call *call) {
    struct evd_sign_in_seed *seed = call->request;
    struct evd_sign_in_key *key = call->state;
    if (key == NULL) {
        key = EVD_NEW(evd_call_arena(call), struct evd_sign_in_key);
        *key = (struct evd_sign_in_key){.base.id = evd_sign_in_key_id(),
                                        .seed = new_seed(call),
                                        .generation = evd_uuid_random(evd_random_system()),
                                        .owner = evd_uuid_random(evd_random_system())};
        EVD_INSERT_RECORD(call, sign_in_key, key);
    }
    memcpy(seed->bytes, key->seed.bytes, sizeof seed->bytes);
}

const struct evd_command evd_open_sign_in_key = {EVD_JOB_COMMAND("OpenSignInKey"), .read = key_read,
                                                 .refuse = open_refuse, .derive = open_derive};

static void replace_derive(struct evd_call *call) {
    struct evd_restore *restore = call->request;
    const struct evd_sign_in_key *stored = call->state;
    restore->has_accounts = stored != NULL;
    if (stored == NULL || evd_uuid_equal(stored->generation, restore->id)) return;
    struct evd_sign_in_key *key = EVD_CHANGE(call, sign_in_key, stored);
    key->seed = new_seed(call);
    key->generation = restore->id;
    if (restore->clears_passwords) key->password_generation = restore->id;
    EVD_REPLACE_RECORD(call, sign_in_key, key);
}

const struct evd_command evd_replace_sign_in_key = {EVD_JOB_COMMAND("ReplaceSignInKey"), .read = key_read,
                                                    .derive = replace_derive};
