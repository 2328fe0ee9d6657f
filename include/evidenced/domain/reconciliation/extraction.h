/*
 * What became of the extractions that final answers were made from. Pure.
 *
 * Final answers count until a person replaces them, retracts them, or withdraws the last whole extraction behind them.
 * A Save, an Upgrade, a query, the policy `needsUpdating` and a member's leaving withdraw nothing.
 */
#ifndef EVIDENCED_DOMAIN_RECONCILIATION_EXTRACTION_H
#define EVIDENCED_DOMAIN_RECONCILIATION_EXTRACTION_H

#include "evidenced/domain/forms/form_history.h"

/* Consecutive versions of one session, the oldest first. */
struct evd_session_versions {
    const struct evd_form_session_version **items;
    size_t count;
};

struct evd_extraction {
    const struct evd_form_session_version *input; /* the completed version that was compared */
    struct evd_session_versions later;            /* all after it. They may be left out if they only repeat it */
};

enum evd_extraction_fate {
    EVD_EXTRACTION_KEPT,
    EVD_EXTRACTION_RELEASED, /* its author left with unfinished changes, which freed her slot. It still counts here */
    EVD_EXTRACTION_WITHDRAWN /* by a Withdraw, or by the policy `notCounted` */
};

enum evd_extraction_fate evd_extraction_fate_at(const struct evd_extraction *extraction,
                                                struct evd_form_history history, evd_stamp stamp,
                                                struct evd_arena *scratch);

/**
 * Has the last whole extraction of the gold gone between its publication and the stamp? A successor's is not whole. If
 * none was left when it was published, its reconciler chose to do without, and it stands.
 */
bool evd_gold_is_withdrawn(const struct evd_gold_snapshot *gold, const struct evd_extraction *extractions, size_t count,
                           struct evd_form_history history, evd_stamp stamp, struct evd_arena *scratch);

/** The last Complete among them. NULL if there is none, or if it was withdrawn afterwards. */
const struct evd_form_session_version *evd_last_completed(struct evd_session_versions versions);

/** Does it withdraw the session's earlier versions? The Withdraw that a member's leaving makes does not. */
bool evd_version_withdraws(const struct evd_form_session_version *version);

#endif
