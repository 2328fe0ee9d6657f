/* The parts of a project's history that the service has not observed, for manifests. */
#ifndef EXPORT_STREAM_COVERAGE_H
#define EXPORT_STREAM_COVERAGE_H

#include "evidenced/runtime/reader.h"

struct evd_coverage_gaps {
    struct evd_coverage_gap *items;
    size_t count;
};

/** The gaps of external and adopted stages, then the oldest capture overflows; at most 1,000 in all. Fetches. */
struct evd_coverage_gaps evd_coverage_gaps_read(struct evd_call *call);

#endif
