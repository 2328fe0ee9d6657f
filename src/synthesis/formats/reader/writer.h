/* What the parts of the reader's page share. Its own ids have an underscore, which those of a manuscript never have. */
#ifndef SYNTHESIS_FORMATS_READER_WRITER_H
#define SYNTHESIS_FORMATS_READER_WRITER_H

#include "evidenced/base/arena.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/synthesis/domain/wording/effects.h"
#include "evidenced/synthesis/formats/reader/page.h"
#include "synthesis/formats/reader/html.h"

struct evd_page_report {
    const struct evd_version_study *study;
    int64_t reference; /* its number in the references; 0: it is not cited */
    bool is_retracted, has_concern;
    struct evd_page_report *next; /* from a main report: the study's other reports */
};

struct evd_page_analysis {
    const struct evd_analysis_result *result;
    struct evd_meta_format format;
    size_t number;                 /* from 1, for ids */
    struct evd_text stored_number; /* such as "1.2", by which the analyses are sorted; or empty */
    struct evd_text title;
    struct evd_text plot_id; /* of its forest plot, or else of its section */
};

struct evd_page_writer {
    struct evd_buffer *out;
    struct evd_arena *arena;
    const struct evd_version_content *content;
    const struct evd_manuscript *manuscript;
    struct evd_page_analysis *analyses; /* parallel to the content's */
    struct evd_uuid_map reports;        /* struct evd_page_report by id */
    bool omits_data, omits_sources;     /* the page is too large with them */
};

/* writer.c */

void evd_page_writer_init(struct evd_page_writer *writer, const struct evd_reader_page *page, struct evd_buffer *out);

/** Long loops stop once this is true. */
bool evd_page_is_too_large(const struct evd_page_writer *writer);

/** NULL if the content has no such analysis. */
const struct evd_page_analysis *evd_page_analysis_find(const struct evd_page_writer *writer, evd_uuid id);

/** The study's main report, or NULL. */
const struct evd_page_report *evd_page_reports_of(const struct evd_page_writer *writer, evd_uuid study);

/** Is any of the study's reports retracted? */
bool evd_page_study_is_retracted(const struct evd_page_writer *writer, evd_uuid study);

#define EVD_PAGE_RETRACTED " <strong class=\"flag\">Retracted</strong>"

/* manuscript.c */

bool evd_page_section_is_shown(const struct evd_manuscript_section *section);

/** Does a gap or an open finding say that work on the review goes on? */
bool evd_page_is_unfinished(const struct evd_manuscript *manuscript);

void evd_page_write_manuscript(const struct evd_page_writer *writer);

/* findings.c, sources.c and data.c: each writes what stands under one heading. */

void evd_page_write_findings(const struct evd_page_writer *writer);
void evd_page_write_sources(const struct evd_page_writer *writer);
void evd_page_write_data(const struct evd_page_writer *writer);

#endif
