#include "evidenced/domain/reconciliation/extraction.h"

enum evd_extraction_fate evd_extraction_fate_at(const struct evd_extraction *extraction,
                                                struct evd_form_history history, evd_stamp stamp,
                                                struct evd_arena *scratch) {
    const struct evd_form_session_version *input = extraction->input;
    if (evd_form_history_standing(history, stamp, input->form_version_seq, scratch) ==
        EVD_STANDING_PINNED_OLDER_NOT_COUNTED)
        return EVD_EXTRACTION_WITHDRAWN;
    enum evd_extraction_fate fate = EVD_EXTRACTION_KEPT;
    for (size_t i = 0; i < extraction->later.count && extraction->later.items[i]->base.stamp <= stamp; i++) {
        const struct evd_form_session_version *version = extraction->later.items[i];
        if (version->kind.value == EVD_VERSION_WITHDRAW && fate != EVD_EXTRACTION_WITHDRAWN)
            fate = version->is_released ? EVD_EXTRACTION_RELEASED : EVD_EXTRACTION_WITHDRAWN;
        /* A Complete with the input's answers is recorded as that input again, unless the gold had ended. */
        if (evd_uuid_equal(version->repeats, input->base.id)) fate = EVD_EXTRACTION_KEPT;
    }
    return fate;
}

static bool has_whole_extraction(const struct evd_extraction *extractions, size_t count,
                                 struct evd_form_history history, evd_stamp stamp, struct evd_arena *scratch) {
    for (size_t i = 0; i < count; i++)
        if (extractions[i].input->after_seq == 0 &&
            evd_extraction_fate_at(&extractions[i], history, stamp, scratch) != EVD_EXTRACTION_WITHDRAWN)
            return true;
    return false;
}

bool evd_gold_is_withdrawn(const struct evd_gold_snapshot *gold, const struct evd_extraction *extractions, size_t count,
                           struct evd_form_history history, evd_stamp stamp, struct evd_arena *scratch) {
    return !has_whole_extraction(extractions, count, history, stamp, scratch) &&
           has_whole_extraction(extractions, count, history, gold->base.stamp, scratch);
}

bool evd_version_withdraws(const struct evd_form_session_version *version) {
    return version->kind.value == EVD_VERSION_WITHDRAW && !version->is_released;
}

const struct evd_form_session_version *evd_last_completed(struct evd_session_versions versions) {
    for (size_t i = versions.count; i-- > 0;) {
        const struct evd_form_session_version *version = versions.items[i];
        if (version->kind.value == EVD_VERSION_COMPLETE) return version;
        if (evd_version_withdraws(version)) break;
    }
    return NULL;
}
