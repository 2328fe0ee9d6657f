/*
 * A study's reports and supplements. Pure.
 *
 * A file names a content, whose bytes are stored once per project as numbered chunks. Only the first bytes of a file
 * are ever interpreted.
 */
#ifndef EVIDENCED_DOMAIN_FILE_H
#define EVIDENCED_DOMAIN_FILE_H

#include "evidenced/domain/stages/admission.h"
#include "evidenced/records/keys.h"

evd_uuid evd_file_chunk_id(const struct evd_file_content *content, int64_t number);
evd_uuid evd_study_file_id(evd_uuid study, evd_uuid content);

/** A new chunk record. Borrows `bytes`, and the digest of `content`. */
struct evd_file_chunk evd_file_chunk_of(const struct evd_file_content *content, int64_t number, struct evd_text bytes);

/** The number of chunks when all are stored. */
int64_t evd_file_chunk_total(const struct evd_file_content *content);

/** The size that a chunk must have. */
size_t evd_file_chunk_bytes(const struct evd_file_content *content, int64_t number);

/** Would the project stay within its limit even if all these contents, which have no file yet, were attached? */
bool evd_file_limit_has_room_for(int64_t limit_bytes, int64_t used_bytes,
                                 const struct evd_file_content *const *unattached, size_t count);

/** May an upload attach this content without writing the project's total, if the limit has room? */
bool evd_file_content_is_announced(const struct evd_file_content *content);

enum evd_file_format { EVD_FILE_FORMAT_OTHER, EVD_FILE_FORMAT_PDF, EVD_FILE_FORMAT_WEB_PAGE };

/** By the first KiB, anywhere in which PDF readers accept the header. */
enum evd_file_format evd_file_format_of(struct evd_text bytes);

/** `application/pdf`, or `application/octet-stream`: no browser runs either as a page. */
const char *evd_file_media_type(const struct evd_study_file *file);

/** The last component of a path, trimmed, with `_` for control characters. Empty for `.` and `..`. In the arena. */
struct evd_text evd_file_name_of(struct evd_text path, struct evd_arena *arena);

bool evd_file_name_is_pdf(struct evd_text name);

enum evd_range_result { EVD_RANGE_WHOLE, EVD_RANGE_PARTIAL, EVD_RANGE_OUTSIDE };

/**
 * Reads a Range header (RFC 9110). One that is absent or invalid, or has several ranges, selects the whole file.
 * The outputs are set unless the result is EVD_RANGE_OUTSIDE.
 */
enum evd_range_result evd_file_range(struct evd_text header, int64_t size_bytes, int64_t *ret_first,
                                     int64_t *ret_count);

/** Reviewers and administrators may. */
bool evd_file_may_upload(const struct evd_membership *member);

/** Administrators may, and the uploader while they may upload. */
bool evd_file_may_delete(const struct evd_membership *member, evd_uuid id, const struct evd_study_file *file);

/**
 * May the viewer learn who uploaded the file, and when? Fetching a full text suggests an Include vote, so only the
 * uploader may, and administrators and reconcilers from whom no vote on the study is hidden.
 */
bool evd_file_uploader_is_visible(const struct evd_membership *viewer, evd_uuid id, const struct evd_study *study,
                                  const struct evd_study_file *file);

/**
 * Has the study reached a stage that needs its full text? With a nil `stage`, those are the stages that require an
 * inclusion or have a form, or all studies while there is no such stage. Studies marked `notRetrieved` count.
 * One that the stage itself excluded does not, unless that outcome is hidden from the viewer.
 */
bool evd_study_needs_full_text(const struct evd_membership *viewer, const struct evd_workflow *workflow, evd_uuid stage,
                               const struct evd_study *study, struct evd_arena *arena);

/** Does that hold only for studies that a screening has included? */
bool evd_full_texts_need_inclusion(const struct evd_workflow *workflow, evd_uuid stage);

#endif
