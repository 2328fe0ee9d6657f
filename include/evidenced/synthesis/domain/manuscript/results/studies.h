/* The results on the studies themselves: the flow, their characteristics and the exclusions. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_STUDIES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_RESULTS_STUDIES_H

#include "evidenced/synthesis/domain/manuscript/builder.h"
#include "evidenced/synthesis/domain/manuscript/figures.h"
#include "evidenced/synthesis/domain/results/methods.h"
#include "evidenced/synthesis/domain/results/result_table.h"

/* Reports that the builder can cite. An additional report follows its main one. */
struct evd_cited_studies {
    const struct evd_labelled_study *items;
    size_t count;
    struct evd_uuid_map by_id;
    int64_t untitled; /* reports whose reference lacks a title */
};

/** Borrows the studies. */
struct evd_cited_studies evd_cited_studies_of(const struct evd_labelled_study *items, size_t count,
                                              struct evd_arena *arena);

/** "Smith 2001 [3] [4]": the label, and a citation for each report. */
void evd_cited_studies_name(const struct evd_cited_studies *studies, evd_uuid study, struct evd_text label,
                            struct evd_builder *builder);

struct evd_characteristic {
    size_t column;
    struct evd_text text;
};

struct evd_described_study {
    struct evd_described_study *next;
    const struct evd_labelled_study *labelled;
    enum evd_omission_reason reason;
    struct evd_characteristic *answers; /* those that are not empty, in the order of the columns */
    struct evd_bias_row *judged;        /* the complete ones, then those that have only some judgements */
    size_t answer_count, judged_count, partial_count;
};

/* What a form says about its included studies, kept while its gold is read in batches. */
struct evd_described_form {
    const struct evd_result_form *form;
    struct evd_arena *arena;
    struct evd_result_columns columns;
    bool *is_answered; /* by column */
    struct evd_described_study *studies, *last;
    size_t judged_count, partial_count;
    bool has_arm_sizes;
    uint32_t used_tools;                  /* a bit for each tool with a complete judgement */
    size_t answer_bytes, judgement_bytes; /* that their tables would take */
    bool has_too_many_answers;            /* set by the caller: no more are kept, and their table is left out */
};

/** Borrows the form. False if it has too many columns. */
bool evd_described_form_init(struct evd_described_form *described, const struct evd_result_form *form,
                             struct evd_arena *arena);

/** Copies what it keeps, except the label. */
void evd_described_form_add(struct evd_described_form *described, const struct evd_result_study *study,
                            struct evd_arena *scratch);

/** The paragraph on the selection. It refers to the figure `flow-diagram` and to the section `excluded`. */
void evd_studies_write_flow(const struct evd_methods *methods, struct evd_builder *builder);

/** A sentence that cites the reports that could not be retrieved, if there are any. */
void evd_studies_write_unretrieved(const struct evd_cited_studies *reports, struct evd_builder *builder);

/** The section that cites each included study, with a table for each form that describes any. */
void evd_studies_write_characteristics(const struct evd_cited_studies *included, const struct evd_described_form *forms,
                                       size_t form_count, struct evd_builder *builder);

struct evd_exclusions {
    struct evd_cited_studies studies;
    const struct evd_uuid_map *reasons; /* struct evd_text by study; empty: none was given */
    int64_t unlisted;                   /* beyond the manuscript's limit */
    int64_t elsewhere;                  /* only counted, because they were made in another tool */
    const struct evd_text *previous;    /* the name of the version that is being updated, or NULL */
    bool has_dropped;                   /* studies of that version are no longer included */
};

/** The appendix of the reports that were excluded at full text. An update lists only its own. */
void evd_studies_write_excluded(const struct evd_exclusions *exclusions, struct evd_builder *builder);

/** The section on the selection of the studies, with the PRISMA diagram. */
void evd_flow_write_section(const struct evd_methods *methods, const struct evd_figure_renderer *renderer,
                            struct evd_builder *builder, struct evd_arena *scratch);

/** The results on the risk of bias, with their figures. Nothing unless a form judges it. */
void evd_bias_write_section(const struct evd_described_form *forms, size_t form_count,
                            const struct evd_figure_renderer *renderer, struct evd_builder *builder,
                            struct evd_arena *scratch);

/** The appendix with each judgement. Nothing if there is none. */
void evd_bias_write_tables(const struct evd_described_form *forms, size_t form_count, struct evd_builder *builder);

#endif
