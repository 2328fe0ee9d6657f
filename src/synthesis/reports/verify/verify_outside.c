/* Each uploaded figure and file of a run is stored, and has the bytes that its id names. */
#include "synthesis/reports/verify/verify_outside.h"

#include "evidenced/synthesis/domain/scripts/definition.h"
#include "evidenced/synthesis/reports/scripts/run.h"

static bool is_lost(struct evd_call *call, evd_uuid id) {
    struct evd_reader_scope scope = evd_reader_scope_begin(call);
    const struct evd_text *bytes = evd_upload_read(call, id);
    const bool is_whole = bytes != NULL && evd_uuid_equal(evd_upload_id(call->ids.project, *bytes), id);
    evd_reader_scope_end(call, &scope);
    return !is_whole;
}

evd_uuid evd_verify_lost_figure(struct evd_call *call, const struct evd_synthesis_set *set) {
    for (size_t i = 0; i < set->syntheses.count; i++) {
        const struct evd_synthesis_definition *definition = set->syntheses.items[i].definition;
        const struct evd_script_run *run = definition->script == NULL ? NULL : definition->script->run;
        const evd_uuid figure = definition->outside == NULL ? evd_uuid_nil() : definition->outside->figure;
        if (!evd_uuid_is_nil(figure) && is_lost(call, figure)) return figure;
        for (size_t at = 0; run != NULL && at < run->files.count; at++)
            if (is_lost(call, run->files.items[at].id)) return run->files.items[at].id;
    }
    return evd_uuid_nil();
}
