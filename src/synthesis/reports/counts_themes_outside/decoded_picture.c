#include "evidenced/synthesis/reports/counts_themes_outside/decoded_picture.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/budget.h"

static struct evd_picture decoded(struct evd_text bytes, bool is_stored, const struct evd_arena *arena) {
    struct evd_picture picture = evd_picture_of(bytes);
    if (picture.fault != EVD_PICTURE_SOUND) return picture;
    if (!evd_budget_take(arena->account, picture.decoding_bytes)) {
        if (!is_stored || arena->account->refusal != EVD_BUDGET_TOO_SMALL) evd_arena_exhausted(arena);
        arena->account->refusal = EVD_BUDGET_NOT_REFUSED;
        return picture;
    }
    picture.fault = evd_picture_decode(&picture);
    evd_budget_release(arena->account, picture.decoding_bytes);
    return picture;
}

struct evd_picture evd_picture_decoded(struct evd_text bytes, const struct evd_arena *arena) {
    return decoded(bytes, false, arena);
}

struct evd_picture evd_stored_picture_decoded(struct evd_text bytes, const struct evd_arena *arena) {
    return decoded(bytes, true, arena);
}
