#include "evidenced/domain/sessions/exposure.h"

enum evd_exposure_class evd_exposure_class_of(int64_t version_seq, bool declared_so_far, int64_t first_exposed_seq) {
    if (first_exposed_seq > 0 && first_exposed_seq <= version_seq) return EVD_EXPOSURE_INFORMED;
    return declared_so_far ? EVD_EXPOSURE_INDEPENDENT : EVD_EXPOSURE_UNKNOWN;
}

enum evd_exposure_class evd_version_class(const struct evd_form_session_version *version, int64_t first_exposed_seq) {
    if (version->questioned || version->access.value == EVD_EXPOSURE_INFORMED) return EVD_EXPOSURE_INFORMED;
    return evd_exposure_class_of(version->seq, version->exposures_declared_so_far, first_exposed_seq);
}

enum evd_exposure_class evd_counted_complete_class(const struct evd_form_session_version *version,
                                                   int64_t first_exposed_seq) {
    if (version->counted_seq == 0) return evd_version_class(version, first_exposed_seq);
    if (version->counted_class.value == EVD_EXPOSURE_INFORMED) return EVD_EXPOSURE_INFORMED;
    return evd_exposure_class_of(version->counted_seq, version->counted_class.value == EVD_EXPOSURE_INDEPENDENT,
                                 first_exposed_seq);
}

enum evd_exposure_class evd_exposure_worse(enum evd_exposure_class a, enum evd_exposure_class b) {
    return a == EVD_EXPOSURE_INFORMED || b == EVD_EXPOSURE_INDEPENDENT ? a : b;
}
