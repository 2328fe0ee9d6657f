#include "synthesis/reports/reader/export_read.h"

struct evd_outcome evd_export_report_read(struct evd_call *call, unsigned parts, struct evd_report **ret_report) {
    struct evd_export_stream *stream = call->stream.carried;
    struct evd_report_request request = {.parts = parts,
                                         .stamp = call->cut.stamp,
                                         .flow_time = {.studies = call->cut.stamp, .searches = call->cut.stamp},
                                         .forms = {.items = &call->ids.form, .count = !evd_uuid_is_nil(call->ids.form)},
                                         .arena = &stream->part_arena};
    if (evd_call_argument(call, &evd_parameter_as_of).count == 0) {
        request.uses_current_rules = true;
        /* Imports and external steps do not move the default cut, so it has all of them. */
        request.flow_time.searches = UINT64_MAX;
        /* The same flow, and the PRISMA page shares its count. */
        if (evd_export_is_current(call, stream)) request.flow_time.studies = UINT64_MAX;
    }
    return evd_report_read(call, request, ret_report);
}
