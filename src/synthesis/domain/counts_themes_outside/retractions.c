#include "evidenced/synthesis/domain/counts_themes_outside/retractions.h"

#include "evidenced/base/buffer.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "evidenced/synthesis/domain/wording/lists.h"

enum { EXPECTED_STUDIES = 64 };

static bool rests_on(const struct evd_synthesis_result *result, evd_uuid study) {
    if (result->outside != NULL) return !result->outside->is_outdated;
    if (result->summary->run != NULL) return EVD_LIST_FIND(result->summary->run->studies, id, study) != NULL;
    for (size_t i = 0; i < result->summary->groups.count; i++)
        if (EVD_LIST_FIND(result->summary->groups.items[i].studies, id, study) != NULL) return true;
    return false;
}

/* The sentence in one piece for each study, so that a citation can follow its label. */
static struct evd_text piece_of(const char *opening, const struct evd_synthesis_study *studies, size_t count, size_t at,
                                struct evd_arena *arena) {
    const char *lead =
        at > 0
            ? evd_list_separator(at, count)
            : evd_text_print(arena, "%s %s with a retracted report: ", opening, evd_count_studies(count, arena)).bytes;
    return evd_text_print(arena, "%s" EVD_TEXT_FMT, lead, EVD_TEXT_ARG(studies[at].label));
}

struct evd_synthesis_retractions *evd_synthesis_retractions_of(const struct evd_synthesis_result *result,
                                                               const struct evd_synthesis_study *retracted,
                                                               size_t count, struct evd_arena *arena) {
    struct evd_synthesis_retractions view = {.studies.items = EVD_NEW_ARRAY(arena, struct evd_synthesis_study, count)};
    for (size_t i = 0; i < count; i++)
        if (rests_on(result, retracted[i].id)) view.studies.items[view.studies.count++] = retracted[i];
    if (view.studies.count == 0) return NULL;
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 256);
    for (size_t i = 0; i < view.studies.count; i++)
        evd_buffer_add_text(&out, piece_of("This includes", view.studies.items, view.studies.count, i, arena));
    if (out.bytes[out.size_bytes - 1] != '.') evd_buffer_add_byte(&out, '.');
    view.text = evd_text_cut(evd_buffer_text(&out), EVD_MIB);
    return evd_arena_copy(arena, &view, sizeof view);
}

void evd_syntheses_write_retracted(struct evd_synthesis_results results, const char *opening,
                                   struct evd_builder *builder) {
    struct evd_arena *arena = evd_builder_arena(builder);
    struct evd_synthesis_study *studies = NULL;
    size_t count = 0;
    struct evd_uuid_map seen;
    evd_uuid_map_init(&seen, arena, EXPECTED_STUDIES);
    for (const struct evd_synthesis_result *each = results.items; each < results.items + results.count; each++)
        for (size_t i = 0; each->retractions != NULL && i < each->retractions->studies.count; i++) {
            struct evd_synthesis_study *study = &each->retractions->studies.items[i];
            if (evd_uuid_map_add(&seen, study->id)) *EVD_ARRAY_APPEND(arena, studies, count) = *study;
        }
    if (count == 0) return;
    for (size_t i = 0; i < count; i++) {
        const struct evd_text piece = piece_of(opening, studies, count, i, arena);
        evd_builder_print(builder, EVD_TEXT_FMT, EVD_TEXT_ARG(piece));
        evd_builder_cite_study(builder, studies[i].id);
    }
    evd_builder_print(builder, ". ");
}
