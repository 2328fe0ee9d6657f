/* Exports for analysis: formats of the gold of a form's included studies, in the order of their labels. */
#ifndef SYNTHESIS_REPORTS_RESULTS_RESULTS_H
#define SYNTHESIS_REPORTS_RESULTS_RESULTS_H

#include "evidenced/synthesis/domain/results/result_table.h"
#include "export/stream/stream.h"
#include "synthesis/reports/reader/report.h"

/* Asks for a figure in the layout of evidenced/synthesis/formats/figures/figure_pages.h. */
extern const struct evd_parameter evd_parameter_journal;

/* One file. */
struct evd_results {
    const struct evd_result_format *format;
    const struct evd_result_form *form;
    struct evd_arena *arena;       /* outlasts the file */
    struct evd_review_scope scope; /* may be zero unless the format needs it */
    struct evd_result_columns columns;
    struct evd_spellings spellings;
    struct evd_bias_row *figure_rows;
    size_t figure_count, figure_judgements;
    size_t rows_written; /* of the study that did not fit in the last piece */
    bool has_header;
    bool is_for_journal;           /* of a figure */
    struct evd_gold_cursor cursor; /* of a file that is sent while it is read */
};

/* One call of a format's hook. */
struct evd_results_page {
    struct evd_results *results;
    const struct evd_result_form *form;
    struct evd_arena *arena;
    struct evd_sheet_writer writer;
    size_t row;
    bool is_full;
};

struct evd_result_format {
    bool needs_columns, needs_effects, needs_judgements, needs_scope;
    bool names_others;                             /* than the included studies; their labels depend on every record */
    void (*header)(struct evd_results_page *page); /* NULL: not a table */
    void (*study)(struct evd_results_page *page, const struct evd_result_study *study); /* NULL: reads no studies */
    void (*end)(struct evd_results_page *page);                                         /* may be NULL */
};

/**
 * Should the next row be written now? Call it before each row of `study` or `end`. A hook whose rows do not fit in one
 * piece is called again for the next piece, where this passes over the rows that were sent.
 */
bool evd_results_next_row(struct evd_results_page *page);

static inline void evd_results_write_flag(struct evd_results_page *page, bool is_set) {
    evd_sheet_text(&page->writer, is_set ? EVD_TEXT("true") : EVD_TEXT("false"));
}

/**
 * Start a file whose `format`, `form`, `arena` and `scope` are set. NotFound if the form's questions do not measure
 * what the format needs; SizeLimitExceeded, with its text in `scratch`.
 */
struct evd_outcome evd_results_begin(struct evd_results *results, struct evd_arena *scratch);

/** Append a study's rows, or for NULL the end of the file. False if the piece is full: call again with an empty one. */
bool evd_results_add(struct evd_results *results, const struct evd_result_study *study,
                     const struct evd_export_sheet *sheet, struct evd_buffer *out);

/** SizeLimitExceeded once a figure has too many rows. */
struct evd_outcome evd_results_refuse_size(const struct evd_results *results, struct evd_arena *scratch);

void evd_results_read(struct evd_call *call, const struct evd_export_stream *stream);
struct evd_outcome evd_results_refuse(struct evd_call *call, struct evd_export_stream *stream);
bool evd_results_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out);

#define EVD_RESULT_SOURCE(name, ...)                                                                                   \
    static const struct evd_result_format name##_format = {__VA_ARGS__};                                               \
    const struct evd_export_source evd_source_##name = {.read = evd_results_read,                                      \
                                                        .refuse = evd_results_refuse,                                  \
                                                        .write = evd_results_write,                                    \
                                                        .results = &name##_format,                                     \
                                                        .is_report = true}

extern const struct evd_export_source evd_source_results, evd_source_codebook, evd_source_effects, evd_source_left_out,
    evd_source_bias_table, evd_source_bias_robvis, evd_source_traffic_light, evd_source_bias_summary;

#endif
