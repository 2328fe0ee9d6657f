/* Needed for versions that releases up to 0.9.0 saved. */
#include "evidenced/synthesis/migrations/readers/old_manuscripts.h"

bool evd_old_gap_is_for_readers(const struct evd_manuscript_run *gap) {
    return evd_text_equal(gap->text, EVD_TEXT("[not shown]"));
}

struct evd_text evd_old_retraction_mark(struct evd_text software_version) {
    return evd_text_starts_with(software_version, EVD_TEXT("0.")) ? EVD_TEXT("Retracted.") : EVD_TEXT("");
}
