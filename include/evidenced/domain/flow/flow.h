/*
 * The PRISMA 2020 flow. Every record is counted once under its source and once where it ended, and all other numbers
 * are sums of those, so the flow always adds up. Pure.
 */
#ifndef EVIDENCED_DOMAIN_FLOW_FLOW_H
#define EVIDENCED_DOMAIN_FLOW_FLOW_H

#include "evidenced/domain/stages/admission.h"

enum evd_flow_key {
#define EVD_FLOW_COUNT(name, ...) EVD_FLOW_##name,
#include "evidenced/domain/flow/flow.def"
#undef EVD_FLOW_COUNT
    EVD_FLOW_NONE
};

/* By key; NULL-terminated. */
extern const char *const evd_flow_keys[];

/* Stored as it is. A flow's entries are sorted. */
struct evd_flow_entry {
    evd_uuid study;
    uint8_t key, label_hash[7];
};

/* The profiles that a study must pass, in order. */
struct evd_flow_rules {
    const struct evd_workflow *workflow;
    struct evd_flow_profile {
        const struct evd_profile *head;
        const struct evd_profile_version **versions; /* newest first; for the labels of reasons */
    } profiles[EVD_LIMIT_SUMMARY_FORMS];
    size_t count;
    bool screens; /* the first screens titles and abstracts; all others assess full texts */
};

/**
 * Choose the profiles, without their versions. Those not given (NULL) follow from the stages' requirements.
 * False when the stages leave more than one choice.
 */
bool evd_flow_rules_init(struct evd_flow_rules *rules, const struct evd_workflow *workflow,
                         const struct evd_profile *screening, const struct evd_profile *eligibility);

/* Where a study ended, as a count of the databases' column. */
struct evd_flow_result {
    enum evd_flow_key key;
    struct evd_text reason;
    bool is_set_aside;
    bool is_still_extracted; /* the flow drops the study, but the stage of a form holds it */
};

/**
 * Follows the position rule: a profile's votes count only for a study that its stages hold. A study that was removed
 * after its first vote is excluded at the step that it had reached, with the reason for its removal.
 */
struct evd_flow_result evd_flow_classify(const struct evd_flow_rules *rules, const struct evd_study *study,
                                         struct evd_arena *arena);

#define EVD_FLOW_NO_LABEL     "Not specified"
#define EVD_FLOW_UNDONE_LABEL "Its import was undone"

/** A source or a reason as the flow names it. Borrows the text. */
struct evd_text evd_flow_label(struct evd_text text);

/** Why a record with this result, which is not EVD_FLOW_INCLUDED, is not in the review. Borrows the result's reason. */
struct evd_text evd_flow_drop_reason(struct evd_flow_result result);

/** False for a dry run, and for an import that was refused or undone. */
bool evd_flow_counts_import(const struct evd_operation *import);
/** False for a file that only updates records. An import without a source (NULL) is a database search. */
bool evd_flow_counts_source(const struct evd_import_source *source);
/** Is it a website, an organisation or citation searching? source: may be NULL. */
bool evd_flow_is_other_method(const struct evd_import_source *source);

struct evd_label_register;

/* Counts records, added in the order of these functions. It copies what it needs. */
struct evd_flow_tally;

struct evd_flow_tally *evd_flow_tally_new(struct evd_arena *arena);
/** Makes the flow an update of a frozen report, which has these packed entries. Borrows the report and its labels. */
void evd_flow_set_previous(struct evd_flow_tally *tally, const struct evd_flow_report *report, struct evd_text entries,
                           struct evd_label_register *labels);
/** If that report is itself an update: the entries of each version before it, newest first. */
void evd_flow_add_earlier(struct evd_flow_tally *tally, struct evd_text entries);
void evd_flow_add_source(struct evd_flow_tally *tally, const struct evd_import_source *source);
void evd_flow_add_operation(struct evd_flow_tally *tally, const struct evd_operation *operation);
void evd_flow_add_study(struct evd_flow_tally *tally, const struct evd_study *study, struct evd_flow_result result);
void evd_flow_add_citation(struct evd_flow_tally *tally, const struct evd_citation *citation);
/** begun_ms: when the step was first recorded, before any corrections. */
void evd_flow_add_step(struct evd_flow_tally *tally, const struct evd_external_step *step, int64_t begun_ms);

/** The flow and its packed entries, in the tally's arena. Call it once. */
struct evd_flow *evd_flow_finish(struct evd_flow_tally *tally, const struct evd_flow_rules *rules,
                                 struct evd_text *ret_entries);

/** The last millisecond that a frozen report counts. */
static inline int64_t evd_flow_report_end_ms(const struct evd_flow_report *report) {
    return report->flow->as_of != 0 ? report->flow->as_of : evd_stamp_ms(report->base.stamp);
}

/** 0 for a count that the flow does not have. */
static inline int64_t evd_flow_n(const struct evd_flow *flow, enum evd_flow_key key) {
    return (size_t)key < flow->counts.count ? flow->counts.items[key].n : 0;
}

/** Does the flow follow the studies of a saved version or an imported file, and not only numbers that were entered? */
bool evd_flow_follows_previous(const struct evd_flow *flow);

/** How many studies the review can report on: the included ones, or every one if nothing is screened here. */
int64_t evd_flow_reportable_studies(const struct evd_flow *flow);

/** The studies whose packed entries add to `total`, each once, in the order of their ids. In the arena. */
struct evd_uuids evd_flow_studies_of(struct evd_text entries, enum evd_flow_key total, struct evd_arena *arena);

/** Is a study with an entry of `key` one of those behind the count? A previous version's include those that left. */
bool evd_flow_lists_under(enum evd_flow_key key, enum evd_flow_key count);

/**
 * A copy of the flow that has these studies and reports in its meta-analyses. It replaces *entries by a copy with
 * theirs. Both are in the arena. For a flow whose pooled studies are unknown.
 */
struct evd_flow *evd_flow_with_pooled(const struct evd_flow *flow, struct evd_uuids studies, struct evd_uuids reports,
                                      struct evd_text *entries, struct evd_arena *arena);

enum evd_flow_warning_kind {
    EVD_WARNS_OF_ERROR,
    EVD_WARNS_OF_UPDATE, /* a change to the previous version. The counts allow for it, so nothing can be resolved */
    EVD_WARNS_OF_KEPT_RECORDS /* that an undo kept. Nothing removes them, so the authors may have to explain them */
};

/* What a warning of a counted flow is about. */
struct evd_flow_warning_key {
    enum evd_flow_warning_kind kind;
    const char *cause; /* static */
    evd_uuid subjects; /* a digest of its ids and numbers */
    /* The warning's former wording, which dismissals without a key match; empty if unchanged. It is inline, because
     * the cache copies keys. */
    char old_sentence[EVD_LIMIT_NAME_BYTES + 200];
};

/** A flow that was read from the store has only the sentences, and each counts as an error. */
static inline enum evd_flow_warning_kind evd_flow_warning_kind(const struct evd_flow *flow, size_t at) {
    return flow->warning_keys == NULL ? EVD_WARNS_OF_ERROR : flow->warning_keys[at].kind;
}

struct evd_flow_entry evd_flow_entry_of(evd_uuid study, enum evd_flow_key key, struct evd_text label);

/** The source or reason of one of the flow's entries. */
struct evd_text evd_flow_entry_label(const struct evd_flow *flow, struct evd_flow_entry entry);

/** Is `key` the count `total`, or one that adds to it? */
bool evd_flow_adds_to(enum evd_flow_key key, enum evd_flow_key total);

/** SHA-256 in hexadecimal, of the flow's JSON and of packed entries. */
struct evd_text evd_flow_digest(const struct evd_flow *flow, struct evd_arena *arena);
struct evd_text evd_flow_entries_digest(struct evd_text entries, struct evd_arena *arena);

#endif
