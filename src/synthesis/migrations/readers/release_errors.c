/* Needed for versions that release 0.6.0 saved. */
#include "evidenced/synthesis/migrations/readers/release_errors.h"

bool evd_version_may_reverse_hazards(const struct evd_version_content *content) {
    if (content->is_recomputed || !evd_text_equal(content->software_version, EVD_TEXT("0.6.0"))) return false;
    for (size_t i = 0; i < content->analyses.count; i++) {
        const struct evd_analysis_result *result = &content->analyses.items[i];
        if (result->rows.count > 0 && result->analysis->definition->measure.value == EVD_EFFECT_HR) return true;
    }
    return false;
}
