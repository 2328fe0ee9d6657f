#include "evidenced/synthesis/domain/counts_themes_outside/set.h"

#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"

evd_uuid evd_synthesis_set_id(evd_uuid project, int64_t seq) {
    return evd_made_id("synthesisSet", project, project, (uint64_t)seq);
}

const struct evd_synthesis *evd_synthesis_find(const struct evd_synthesis_set *set, evd_uuid id) {
    return EVD_LIST_FIND(set->syntheses, id, id);
}

void evd_synthesis_error(struct evd_errors *errors, const char *pointer, const char *message) {
    evd_errors_add(errors, evd_text_from(pointer), evd_error_code_name(EVD_ERROR_INVALID_SYNTHESIS),
                   evd_text_from(message));
}
