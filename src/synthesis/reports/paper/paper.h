/*
 * paper.zip while it is built. Its files are staged on disk, so that many can be written from one reading of the gold,
 * and so that a failure is a refusal and never half a download.
 */
#ifndef SYNTHESIS_REPORTS_PAPER_PAPER_H
#define SYNTHESIS_REPORTS_PAPER_PAPER_H

#include "export/stream/stream.h"
#include "synthesis/reports/reader/report.h"

struct evd_paper {
    struct evd_call *call;
    struct evd_report *report;
    struct evd_arena *arena; /* outlasts reader scopes */
    struct evd_manuscript_reading *manuscript;
    struct evd_zip *zip;
    struct evd_export_sheet *staged;      /* the archive so far */
    struct evd_text folder;               /* of the next files, with its slash; empty: the top */
    struct evd_buffer contents, left_out; /* for the README */
    struct evd_outcome outcome;           /* the first failure */
};

struct evd_paper_file {
    const char *name; /* CSV files and scripts go to for-R/, because Excel misreads CSV in many locales */
    const char *about;
    bool has_own_path; /* its name is a path, which stays as it is */
    bool has_bom;      /* Excel and Word need it to read accents */
};

/** Add a file that is in memory. */
void evd_paper_add(struct evd_paper *paper, struct evd_paper_file file, struct evd_text content);

/** A sheet for evd_sheet_stage, of the type that the name says. */
struct evd_export_sheet *evd_paper_open(struct evd_paper *paper, struct evd_paper_file file);

/** Add what was staged. A file whose error is SizeLimitExceeded is named in the README instead. */
void evd_paper_close(struct evd_paper *paper, struct evd_paper_file file, struct evd_export_sheet *sheet);

/** Add the README and end the archive. `checks` is NULL for an earlier time. */
void evd_paper_finish(struct evd_paper *paper, const struct evd_review_checks *checks);

/** Up to 50 characters of a name, without what a file system forbids. May be empty. In the arena, and terminated. */
struct evd_text evd_paper_safe_name(struct evd_text given, struct evd_arena *arena);

#endif
