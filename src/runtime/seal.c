#include "evidenced/runtime/seal.h"

#include "evidenced/records/keys.h"
#include "evidenced/runtime/watermark.h"
#include "runtime/private.h"

#include <assert.h>

struct evd_outcome evd_seal_failure(void) {
    return (struct evd_outcome){
        .code = EVD_STORE_IS_UNAVAILABLE,
        .detail = EVD_TEXT("Earlier changes may still commit: a daemon is not responding or has a wrong clock, an "
                           "upgrade is under way, or the store is slow or takes no writes. Try again.")};
}

struct evd_outcome evd_seal_check_clock(const struct evd_call *call) {
    const struct evd_runtime_fleet *fleet = call->runtime->options.fleet;
    if (fleet == NULL) return evd_ok();
    const struct evd_outcome outcome = fleet->may_write(fleet->self, call->place);
    const bool is_unmeasured = outcome.code == EVD_STORE_IS_UNAVAILABLE && fleet->lease(fleet->self) == EVD_LEASE_LOST;
    if (outcome.code != EVD_CLOCK_DRIFT) return is_unmeasured ? outcome : evd_ok();
    return (struct evd_outcome){.code = EVD_STORE_IS_UNAVAILABLE, /* the API allows a view no ClockDrift */
                                .detail = EVD_TEXT("This daemon's clock is wrong. Try again, or ask another daemon.")};
}

evd_stamp evd_seal_begun(const struct evd_call *call, evd_stamp least) {
    const struct evd_runtime_fleet *fleet = call->runtime->options.fleet;
    return evd_call_is_alone(call) ? 0 : fleet->begun_seal(fleet->self, call->ids.project, least);
}

evd_stamp evd_reader_final_stamp(struct evd_call *call) {
    assert(call->long_read.is_open);
    if (call->runtime->options.fleet == NULL) return call->reads->final;
    const struct evd_service *service;
    const struct evd_known_project *project;
    EVD_WANT(call, SERVICE, evd_service_id(), &service);
    EVD_WANT(call, KNOWN_PROJECT, call->ids.project, &project);
    evd_reader_fetch(call);
    /* A set-back of the clock is recorded only if it passes the watermark. */
    const evd_stamp sealed = evd_call_sealed(call, service, project),
                    watermark = evd_watermark_stored(service, call->now_ms);
    return sealed < watermark ? sealed : watermark;
}

struct evd_outcome evd_reader_seal(struct evd_call *call, evd_stamp stamp) {
    assert(call->lane_count == 0 && call->reads->admitted);
    if (stamp == 0) return evd_ok(); /* nothing is that old */
    if (call->cut.stamp == stamp && !call->cut.is_requested) return call->cut.is_sealed ? evd_ok() : evd_seal_failure();
    /* This part ends as a stream's run does, but the runtime then resumes the call instead of answering it. */
    evd_call_seal(call, stamp);
    evd_call_continue(call);
    call->parts.pause = evd_runtime_finish;
    evd_attempt_settle(call, evd_ok());
}
