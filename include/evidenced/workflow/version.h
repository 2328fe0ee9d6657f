/* Saved versions of a review: their stored files, and which version the project is currently updating. */
#ifndef EVIDENCED_WORKFLOW_VERSION_H
#define EVIDENCED_WORKFLOW_VERSION_H

#include "evidenced/workflow/flow_report.h"

#define EVD_VERSION_CONTENT  "content.json"
#define EVD_VERSION_SUMMARY  "summary.bson"
#define EVD_VERSION_MARKDOWN "manuscript.md"
#define EVD_VERSION_LABELS   "labels.bson"

extern const struct evd_parameter evd_parameter_previous;

/** The stamp as of which the saved version shows the project. */
evd_stamp evd_version_cut(const struct evd_flow_report *version);

/** The stamp of the command that saved the version. A rename does not change it. */
evd_stamp evd_version_saved_stamp(const struct evd_flow_report *version);

/**
 * For a read hook: ValidationFailed at /name if the name is blank, or if a version other than `renamed` (nil for a new
 * one) has it. Case and surrounding spaces make no difference. Reads all versions.
 */
struct evd_outcome evd_version_name_read(struct evd_call *call, struct evd_text name, evd_uuid renamed);

/** A NotFound refusal that says that the project has no such version. */
struct evd_outcome evd_version_not_found(void);

/** NULL if the version has no such file. */
const struct evd_version_file *evd_version_file_find(const struct evd_flow_report *version, const char *name);

/** The key of the chunk that holds this byte of a file. */
evd_uuid evd_version_chunk_id(evd_uuid project, evd_uuid version, struct evd_text file, size_t offset_bytes);

/**
 * Store a file in chunks, and list it in `version`. The version's id must be set, and the caller inserts it afterwards.
 */
void evd_version_file_write(struct evd_call *call, struct evd_flow_report *version, const char *name,
                            struct evd_text content);

/**
 * Read one of the version's files into the attempt's arena, in a long read if it has several chunks. False if it is
 * incomplete or does not match its digest. If `ret_content` is NULL, the file is only verified.
 */
bool evd_version_file_read(struct evd_call *call, const struct evd_flow_report *version,
                           const struct evd_version_file *file, struct evd_text *ret_content);

/**
 * Store a counted PRISMA flow as a frozen report, with its lists of studies. The caller sets the report's id, name and
 * files, and this sets the rest.
 */
void evd_flow_report_write(struct evd_call *call, struct evd_flow_report *report, const struct evd_flow_reads *counted);

/**
 * The record that began the update of the review that was in progress at `stamp` (UINT64_MAX: now). NULL if none was in
 * progress, or `history` is NULL.
 */
const struct evd_update_change *evd_update_at(const struct evd_update_history *history, evd_stamp stamp);

/**
 * The saved version to compare with: the request's parameter `previous`, or else the version that the project was
 * updating at `stamp`. Nil if there is neither. May fetch.
 */
evd_uuid evd_previous_version_id(struct evd_call *call, evd_stamp stamp);

#endif
