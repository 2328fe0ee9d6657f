/* What saving a version and comparing two share. All may fetch. */
#ifndef SYNTHESIS_REPORTS_VERSIONS_PARTS_H
#define SYNTHESIS_REPORTS_VERSIONS_PARTS_H

#include "evidenced/synthesis/domain/versions/changes.h"
#include "evidenced/workflow/version.h"
#include "synthesis/reports/analyses/analyses.h"

/* A stamp after all records, for a view that has one snapshot and so needs no sealed cut. */
#define EVD_SNAPSHOT_STAMP ((evd_stamp)INT64_MAX - 1)

/* Besides the report reader's own arena, of call->parts.arenas. */
enum { EVD_ARENA_OF_REPORT = 1, EVD_ARENA_OF_CHANGES, EVD_ARENA_OF_SCRATCH };

struct evd_analysed_request {
    evd_stamp stamp;
    const struct evd_analysis_plan *also; /* whose forms and outcomes are read too; may be NULL */
    const struct evd_glossary *glossary;  /* as in a report's request */
    struct evd_arena *arena;              /* for the data; NULL: report->totals */
    bool uses_current_rules;              /* as in a report's request */
    bool keeps_sources, keeps_appraisals, has_syntheses;
};

/** A report with the data of its analyses. It lasts until the next report is read. SizeLimitExceeded; StoreCorrupt. */
struct evd_outcome evd_analysed_report_read(struct evd_call *call, struct evd_analysed_request request,
                                            struct evd_report **ret_report);

/**
 * The included reports with these ids, as they were at the report's cut, into summary->studies. They are marked as
 * retracted if they were by `marks_ms`. StoreCorrupt.
 */
struct evd_outcome evd_version_studies_read(struct evd_call *call, const struct evd_report *report,
                                            struct evd_uuids included, int64_t marks_ms, struct evd_arena *arena,
                                            struct evd_version_summary *summary);

/** The tables' rows, into summary->ratings. Borrows their texts. */
void evd_version_ratings_add(const struct evd_grade_summary *findings, struct evd_arena *arena,
                             struct evd_version_summary *summary);

/**
 * The content but for its name, manuscript and analyses, and the studies and ratings of `summary`. Of a report whose
 * analysed forms were visited. SizeLimitExceeded; StoreCorrupt.
 */
struct evd_outcome evd_version_content_read(struct evd_call *call, const struct evd_report *report,
                                            const struct evd_flow_reads *counted, int64_t marks_ms,
                                            struct evd_version_content *content, struct evd_version_summary *summary);

/** The reports that a version included, in `arena`. StoreCorrupt. */
struct evd_outcome evd_version_included_read(struct evd_call *call, const struct evd_flow_report *version,
                                             struct evd_arena *arena, struct evd_uuids *ret_included);

/** What GetVersionContent gives, in the attempt's arena. Refused if blinding hides it; StoreCorrupt. */
struct evd_outcome evd_version_stored_content_read(struct evd_call *call, const struct evd_flow_report *version,
                                                   struct evd_version_content *content);

/** The version with this id, or that in the path. NotFound; StoreCorrupt. */
struct evd_outcome evd_version_record_read(struct evd_call *call, evd_uuid id,
                                           const struct evd_flow_report **ret_version);
struct evd_outcome evd_path_version_read(struct evd_call *call, const struct evd_flow_report **ret_version);

/** Fill in the reasons that the records give for the corrections between two stamps. */
void evd_correction_reasons_read(struct evd_call *call, evd_stamp from, evd_stamp to,
                                 struct evd_review_changes *changes, struct evd_arena *arena);

#endif
