#include "evidenced/domain/results/moderator_id.h"

enum evd_moderator_source evd_moderator_source_of(struct evd_text id) {
    if (evd_text_equal(id, EVD_TEXT(EVD_MODERATOR_YEAR))) return EVD_MODERATOR_OF_YEAR;
    const bool is_total = evd_text_starts_with(id, EVD_TEXT(EVD_MODERATOR_POINTS)) ||
                          evd_text_starts_with(id, EVD_TEXT(EVD_MODERATOR_PERCENT));
    return is_total ? EVD_MODERATOR_OF_APPRAISAL : EVD_MODERATOR_OF_QUESTION;
}
