/*
 * The cut of an export: the append-only records whose stamp is at most call->cut.stamp.
 *
 * A record's stamp is never below that of a record it refers to, so every reference resolves inside the cut. Once the
 * cut is sealed (runtime/watermark.h), every snapshot shows the same one, and an export needs no long transaction.
 */
#ifndef EXPORT_STREAM_CUT_H
#define EXPORT_STREAM_CUT_H

#include "evidenced/export/views.h"
#include "evidenced/workflow/history.h"
#include "evidenced/workflow/view.h"

extern const struct evd_parameter evd_parameter_as_of;

/* A position among all of a project's studies, removed ones included. Zero: the start. */
struct evd_study_cursor {
    int64_t added_at;
    evd_uuid id;
};

struct evd_study_batch {
    const struct evd_study *const *items;
    size_t count;
    bool has_more;
};

struct evd_study_batch evd_study_batch_read(struct evd_call *call, struct evd_study_cursor after);

/* What a current cut must cover besides studies, forms, profiles and analyses. */
struct evd_cut_search {
    bool covers_stages; /* their settings decide the studies' positions */
};

/** Malformed if `asOf` is not a time. */
struct evd_outcome evd_cut_parse(struct evd_call *call);

/** The read and derive hooks of a stream's run while call->cut.stamp is 0. */
void evd_cut_read(struct evd_call *call, const struct evd_cut_search *search);
void evd_cut_derive(struct evd_call *call);

/** After evd_cut_read without `asOf`: the stamp of the last change that it found, or 0. */
evd_stamp evd_cut_last_change(const struct evd_call *call);

/** For every run: AsOfTooRecent, or StoreUnavailable if a requested cut could not be sealed. */
struct evd_outcome evd_cut_refuse(struct evd_call *call);

/** The cut as manifests show it. */
struct evd_export_cut *evd_cut_describe(struct evd_call *call);

static inline bool evd_cut_holds(const struct evd_call *call, const struct evd_record *record) {
    return record->stamp <= call->cut.stamp;
}

/** Scan all of an index that is small, such as the forms. Returns the count. */
size_t evd_export_scan_all(struct evd_call *call, enum evd_index_number index, void *ret_records);

/** The forms and profiles that were published at the cut, ordered by id. Return the count. */
size_t evd_cut_forms(struct evd_call *call, const struct evd_form ***ret_forms);
size_t evd_cut_profiles(struct evd_call *call, const struct evd_profile ***ret_profiles);

/** The id, name and last version of a published form that was deleted after the cut. Otherwise, and for NULL, NULL. */
const struct evd_form *evd_cut_deleted_form(struct evd_call *call, const struct evd_deleted_definition *deleted);

/** The last record in the cut, or NULL. `scan` fixes all paths of its index but the last, a rising sequence number. */
const void *evd_cut_latest(struct evd_call *call, struct evd_scan scan, size_t seq_offset);

#endif
