#include "evidenced/domain/stages/claim.h"

#include "evidenced/domain/sessions/draft.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/records/list.h"

const struct evd_claim *evd_claim_find(const struct evd_study *study, evd_uuid scope, evd_uuid reviewer) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    for (size_t i = 0; i < summary->claims.count; i++) {
        const struct evd_claim *claim = &summary->claims.items[i];
        if (evd_uuid_equal(claim->scope, scope) && evd_uuid_equal(claim->reviewer, reviewer)) return claim;
    }
    return NULL;
}

const struct evd_stage_reviewer *evd_skip_find(const struct evd_study *study, evd_uuid stage, evd_uuid reviewer) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    for (size_t i = 0; i < summary->skips.count; i++) {
        const struct evd_stage_reviewer *skip = &summary->skips.items[i];
        if (evd_uuid_equal(skip->stage, stage) && evd_uuid_equal(skip->reviewer, reviewer)) return skip;
    }
    return NULL;
}

static void replace(struct evd_study *study, const struct evd_claim *old, const struct evd_claim *claim,
                    struct evd_arena *arena) {
    struct evd_canonical_summary *summary = evd_summary_change(study, arena);
    EVD_LIST_PUT(arena, summary->claims, old, claim);
    summary->first_expiry = 0;
    for (size_t i = 0; i < summary->claims.count; i++)
        if (i == 0 || summary->claims.items[i].expires_at < summary->first_expiry)
            summary->first_expiry = summary->claims.items[i].expires_at;
}

void evd_claim_put(struct evd_study *study, const struct evd_claim *claim, struct evd_arena *arena) {
    replace(study, evd_claim_find(study, claim->scope, claim->reviewer), claim, arena);
}

void evd_claim_release(struct evd_study *study, evd_uuid scope, evd_uuid reviewer, struct evd_arena *arena) {
    const struct evd_claim *claim = evd_claim_find(study, scope, reviewer);
    if (claim != NULL) replace(study, claim, NULL, arena);
}

void evd_claim_renew(struct evd_claim *claim, evd_uuid page, int64_t now_ms, struct evd_arena *arena) {
    claim->expires_at = now_ms + claim->lease_ms;
    if (evd_uuid_is_nil(page) || evd_uuids_contain(claim->pages, page)) return;
    if (claim->pages.count == EVD_LIMIT_CLAIM_PAGES) EVD_LIST_PUT(arena, claim->pages, claim->pages.items, NULL);
    EVD_LIST_PUT(arena, claim->pages, NULL, &page);
}

void evd_claim_lapse(struct evd_study *study, const struct evd_claim *claim, const struct evd_session_draft *draft,
                     int64_t now_ms, struct evd_arena *arena) {
    struct evd_claim kept = *claim;
    bool has_content = draft != NULL && evd_draft_places(draft->content) > 0;
    kept.expires_at = has_content ? draft->last_activity + claim->lease_ms : 0;
    replace(study, evd_claim_find(study, claim->scope, claim->reviewer), kept.expires_at > now_ms ? &kept : NULL,
            arena);
}
