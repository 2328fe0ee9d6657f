#include "commands/session/exposed.h"

#include "evidenced/records/keys.h"
#include "evidenced/workflow/answer_heads.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/revisions.h"

void evd_exposed_want(struct evd_call *call, struct evd_exposed *exposed, const evd_uuid *asked, size_t count) {
    exposed->asked = asked;
    exposed->count = count;
    exposed->revisions = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_annotation_revision *, count);
    for (size_t i = 0; i < count; i++)
        evd_revision_want_unpacked(call, asked[i], &exposed->revisions[i]);
}

void evd_exposed_find(struct evd_call *call, struct evd_exposed *exposed) {
    exposed->packs = evd_revisions_search(call, (struct evd_revision_search){.study = evd_path_study(call),
                                                                             .ids = exposed->asked,
                                                                             .count = exposed->count,
                                                                             .revisions = exposed->revisions});
    const struct evd_study *study = evd_path_study(call);
    const struct evd_annotation_revision **unpacked =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_annotation_revision *, exposed->count);
    for (size_t i = 0; study != NULL && i < exposed->count; i++)
        if (evd_uuid_is_nil(exposed->packs[i])) unpacked[i] = exposed->revisions[i];
    exposed->is_unpacked_here = evd_answer_heads_are_on_study(call, study, unpacked, exposed->count);
}

struct shown {
    evd_uuid revision, pack;
};

static int by_id(const void *a, const void *b) {
    return evd_uuid_compare(((const struct shown *)a)->revision, ((const struct shown *)b)->revision);
}

static bool is_of_others(struct evd_call *call, const struct evd_exposed *exposed, size_t at) {
    /* A revision that was found in a pack is this study's, because only its packs were searched. */
    bool is_here = !evd_uuid_is_nil(exposed->packs[at]) || exposed->is_unpacked_here[at];
    return is_here && !evd_uuid_equal(exposed->revisions[at]->author, call->caller);
}

size_t evd_exposed_write(struct evd_call *call, const struct evd_exposed *exposed, evd_uuid session, evd_uuid version,
                         int64_t version_seq, bool late) {
    struct shown *shown = EVD_NEW_ARRAY(evd_call_arena(call), struct shown, exposed->count);
    size_t count = 0, distinct = 0;
    for (size_t i = 0; i < exposed->count; i++)
        if (is_of_others(call, exposed, i))
            shown[count++] = (struct shown){.revision = exposed->asked[i], .pack = exposed->packs[i]};
    if (count > 1) qsort(shown, count, sizeof *shown, by_id);
    for (size_t i = 0; i < count; i++) {
        if (i > 0 && evd_uuid_equal(shown[i].revision, shown[i - 1].revision)) continue;
        struct evd_exposure exposure = {.base.id = evd_exposure_id(version, shown[i].revision),
                                        .session = session,
                                        .version_id = version,
                                        .version_seq = version_seq,
                                        .revision = shown[i].revision,
                                        .pack = shown[i].pack,
                                        .late = late,
                                        .recorded_at = call->now_ms};
        EVD_INSERT_ONCE(call, exposure, &exposure);
        distinct++;
    }
    return distinct;
}
