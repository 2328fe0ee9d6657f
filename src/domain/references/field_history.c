#include "evidenced/domain/references/field_history.h"

#include "evidenced/domain/references/retraction_status.h"
#include "evidenced/records/list.h"

void evd_study_note_changes(struct evd_study *study, const struct evd_study *before, evd_stamp stamp,
                            struct evd_arena *arena) {
    evd_study_note_retraction(study, before, stamp, arena);
    if (study->year == before->year) return;
    if (study->former_years.count == EVD_LIMIT_YEAR_CHANGES)
        EVD_LIST_PUT(arena, study->former_years, &study->former_years.items[0], NULL);
    const struct evd_former_year former = {.until = stamp, .year = before->year};
    EVD_LIST_PUT(arena, study->former_years, NULL, &former);
}

const struct evd_study *evd_study_with_year_at(const struct evd_study *study, evd_stamp stamp,
                                               struct evd_arena *arena) {
    for (size_t i = 0; study != NULL && i < study->former_years.count; i++) {
        if (study->former_years.items[i].until <= stamp) continue;
        struct evd_study *earlier = evd_arena_copy(arena, study, sizeof *study);
        earlier->year = study->former_years.items[i].year;
        return earlier;
    }
    return study;
}
