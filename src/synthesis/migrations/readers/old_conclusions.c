/* Needed for versions that releases up to 0.8.0 saved. */
#include "evidenced/synthesis/migrations/readers/old_conclusions.h"

#include "evidenced/synthesis/domain/grade/certainty.h"
#include "evidenced/synthesis/domain/versions/conclusions.h"

/* 0 for a row without a current rating. */
static int stored_certainty(const struct evd_version_rating *rating) {
    for (int level = EVD_CERTAINTY_VERY_LOW; level <= EVD_CERTAINTY_HIGH; level++)
        if (evd_text_equal(rating->certainty, evd_text_from(evd_certainty_name(level)))) return level;
    return 0;
}

static bool lacks_conclusion(const struct evd_version_rating *rating) {
    return rating->conclusion == NULL && (rating->is_outdated || stored_certainty(rating) != 0);
}

/* Only a conclusion without parts is compared by its estimate, which releases up to 0.8.0 did not store. */
static bool lacks_estimate(const struct evd_version_rating *rating) {
    const struct evd_grade_conclusion *stored = rating->conclusion;
    return stored != NULL && stored->estimate.size_bytes == 0 && !stored->is_by_authors &&
           stored->certainty.value > EVD_CERTAINTY_VERY_LOW && stored->direction.value == 0 && stored->size.value == 0;
}

bool evd_summary_lacks_conclusions(const struct evd_version_summary *stored) {
    for (size_t i = 0; i < stored->ratings.count; i++)
        if (lacks_conclusion(&stored->ratings.items[i]) || lacks_estimate(&stored->ratings.items[i])) return true;
    return false;
}

void evd_summary_add_conclusions(struct evd_version_summary *stored, const struct evd_version_summary *recomputed,
                                 struct evd_arena *arena) {
    for (size_t i = 0; i < stored->ratings.count; i++) {
        struct evd_version_rating *rating = &stored->ratings.items[i];
        const struct evd_version_rating *today = evd_summary_find_rating(recomputed, rating);
        struct evd_grade_conclusion conclusion = {0};
        if (today != NULL && today->conclusion != NULL) conclusion = *today->conclusion;
        if (lacks_estimate(rating)) {
            /* Release 0.7.0 stored no subject, and used other words. */
            if (rating->conclusion->outcome.size_bytes == 0) rating->conclusion->statement = conclusion.statement;
            rating->conclusion->estimate = conclusion.estimate;
        }
        if (!lacks_conclusion(rating)) continue;
        conclusion.certainty = evd_name_of(stored_certainty(rating));
        if (conclusion.certainty.value == EVD_CERTAINTY_VERY_LOW)
            conclusion.direction = conclusion.size = evd_name_of(0);
        /* The release that saved the version may have printed another sentence, so drop the recomputed one. */
        if (!conclusion.is_by_authors) conclusion.statement = (struct evd_text){0};
        rating->conclusion = evd_arena_copy(arena, &conclusion, sizeof conclusion);
        rating->is_recomputed = true;
    }
}
