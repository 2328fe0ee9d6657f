#include "evidenced/synthesis/reports/counts_themes_outside/decoded_picture.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/budget.h"

struct evd_picture evd_picture_decoded(struct evd_text bytes, const struct evd_arena *arena) {
    struct evd_picture picture = evd_picture_of(bytes);
    if (picture.fault != EVD_PICTURE_SOUND) return picture;
    if (!evd_budget_take(arena->account, picture.decoding_bytes)) evd_arena_exhausted(arena);
    picture.fault = evd_picture_decode(&picture);
    evd_budget_release(arena->account, picture.decoding_bytes);
    return picture;
}
