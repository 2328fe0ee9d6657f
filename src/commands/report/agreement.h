/*
 * What the agreement views share. They read one page of studies per part of the call, so a project's size is not
 * limited by the deadline. A study's ratings never depend on another study.
 */
#ifndef EVIDENCED_SRC_COMMANDS_REPORT_AGREEMENT_H
#define EVIDENCED_SRC_COMMANDS_REPORT_AGREEMENT_H

#include "commands/support.h"
#include "evidenced/domain/screening/kappa.h"

enum { EVD_AGREEMENT_PAGE = 100 };

struct evd_agreement_table {
    struct evd_rating_table ratings;
    evd_uuid last_study; /* that added ratings, and in which comparison */
    uint64_t last_comparison;
    int64_t token_votes;
};

/* In call->parts.state. */
struct evd_agreement_walk {
    struct evd_uuid_map tables, counters;
    int64_t after_key;
    evd_uuid after_id;
    uint64_t comparisons;
    bool more;
};

/** The page after the last study passed. Empty for a caller whom the runtime is about to refuse. */
size_t evd_agreement_page(struct evd_call *call, const struct evd_study *const **ret_studies);

/** The study is counted: a repeated attempt starts after it. */
void evd_agreement_pass(struct evd_call *call, const struct evd_study *study);

/** In derive: true, and the call runs again, unless that was the last page. */
bool evd_agreement_continues(struct evd_call *call);

/** The table of that name, created on first use. */
struct evd_agreement_table *evd_agreement_table(struct evd_call *call, struct evd_text name);

struct evd_agreement_view evd_agreement_show(struct evd_call *call, struct evd_text name);

#endif
