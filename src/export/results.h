/*
 * Exports for analysis: the gold of a form's included studies, in the order of their labels.
 *
 * The runs read the form's columns, then the labels, then the studies a page at a time. A last run ends the file.
 */
#ifndef EVIDENCED_SRC_EXPORT_RESULTS_H
#define EVIDENCED_SRC_EXPORT_RESULTS_H

#include "evidenced/domain/results/analysis_groups.h"
#include "evidenced/domain/results/bias_table.h"
#include "evidenced/domain/results/effect_table.h"
#include "evidenced/domain/results/result_table.h"
#include "export/export.h"
#include "export/study_labels.h"

/* Carried from run to run, in the file's arena. */
struct evd_results {
    struct evd_study_labels labels;
    size_t next; /* among the labels */
    struct evd_result_columns columns;
    struct evd_spellings spellings;
    struct evd_analysis_groups groups;
    struct evd_bias_row *figure_rows;
    size_t figure_count, figure_capacity;
};

struct evd_result_study {
    const struct evd_labelled_study *labelled;
    const struct evd_export_entry *entry; /* NULL: it has no gold to export */
    struct evd_elements elements;         /* of the entry */
    enum evd_omission_reason reason;      /* why it has no entry, or why its gold is not to be analysed */
};

/* One run. */
struct evd_results_page {
    const struct evd_definition *definition; /* the newest at the cut */
    struct evd_effect_form effect_form;
    struct evd_bias_form bias_form;
    struct evd_label_page labels;
    size_t end; /* of the studies to write, among the labels */
    /* Set for writing. */
    struct evd_export_stream *stream;
    struct evd_results *results;
    struct evd_arena *arena, *file_arena;
    struct evd_sheet_writer writer;
    size_t row, rows_written;
    bool is_full;
};

struct evd_result_format {
    bool needs_columns, needs_effects, needs_judgements;
    void (*header)(struct evd_results_page *page);                                      /* NULL: not a table */
    void (*study)(struct evd_results_page *page, const struct evd_result_study *study); /* NULL: reads no studies */
    void (*end)(struct evd_results_page *page);                                         /* may be NULL */
};

/**
 * Should the next row be written now? Call it before each row of `study` or `end`. A hook whose rows do not fit in one
 * piece is called again in the next run, where this passes over the rows that were sent.
 */
bool evd_results_next_row(struct evd_results_page *page);

/** The study's rows of left-out.csv, in the page's arena. Returns their number. */
size_t evd_results_omissions(struct evd_results_page *page, const struct evd_result_study *study,
                             struct evd_omission **ret_omissions);

void evd_results_read(struct evd_call *call, const struct evd_export_stream *stream);
struct evd_outcome evd_results_refuse(struct evd_call *call, struct evd_export_stream *stream);
bool evd_results_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out);

#define EVD_RESULT_SOURCE(name, ...)                                                                                   \
    static const struct evd_result_format name##_format = {__VA_ARGS__};                                               \
    const struct evd_export_source evd_source_##name = {                                                               \
        .read = evd_results_read, .refuse = evd_results_refuse, .write = evd_results_write, .results = &name##_format}

extern const struct evd_export_source evd_source_results, evd_source_codebook, evd_source_effects, evd_source_left_out,
    evd_source_analysis_script, evd_source_bias_table, evd_source_bias_robvis, evd_source_traffic_light,
    evd_source_bias_summary;

#endif
