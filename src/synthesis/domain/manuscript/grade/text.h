/* What the parts of the summary of findings share. Strings are constant or in the arena. */
#ifndef SYNTHESIS_DOMAIN_MANUSCRIPT_GRADE_TEXT_H
#define SYNTHESIS_DOMAIN_MANUSCRIPT_GRADE_TEXT_H

#include "evidenced/synthesis/domain/grade/evidence.h"
#include "evidenced/synthesis/domain/grade/views.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"

/* The review's words, and those that only the summary of findings needs. */
struct evd_grade_words {
    struct evd_review_words review;
    const char *control;                       /* "control arm"; its plural takes an s */
    const char *with_treated, *with_untreated; /* "with the intervention", "without the exposure" */
    const char *treated_arms, *untreated_arms; /* as headings */
    bool are_experiments;                      /* and not trials */
    const char *years;                         /* "person-years" */
};

struct evd_grade_words evd_grade_words_of(struct evd_review_scope scope);

/** "very low" */
struct evd_text evd_grade_level_name(int certainty, struct evd_arena *arena);

/** "CI: confidence interval; OR: odds ratio." */
struct evd_text evd_grade_legend(const struct evd_grade_table_view *table, struct evd_arena *arena);

/* How one row prints its numbers: as the forest plot does. */
struct evd_grade_format {
    const struct evd_evidence *evidence;
    struct evd_meta_format meta;
    struct evd_grade_words words;
    struct evd_arena *arena;
};

struct evd_grade_format evd_grade_format_of(const struct evd_evidence *evidence, struct evd_arena *arena);

/* An estimate and its interval: "RR 0.92" and "0.80 to 1.05". */
struct evd_grade_phrase {
    const char *estimate, *interval;
};

struct evd_grade_phrase evd_grade_pooled(const struct evd_grade_format *format, struct evd_meta_shown shown);

/** "24 fewer per 1,000" and "60 fewer to 15 more", or "4.20 mm lower" and "6.10 lower to 2.30 lower". */
struct evd_grade_phrase evd_grade_difference(const struct evd_grade_format *format, int per,
                                             struct evd_meta_shown difference);

/** "276 per 1,000" and "240 to 315", or a mean with its unit. */
struct evd_grade_phrase evd_grade_level(const struct evd_grade_format *format, int per, struct evd_meta_shown level);

/** A value of a measure of one group, as the row counts it: "12.0%" or "0.31". */
const char *evd_grade_value(const struct evd_grade_format *format, double value);

/** Two such values, the lower first: "8.0% to 20.0%". */
const char *evd_grade_range(const struct evd_grade_format *format, double one, double other);

/** The range of the studies' values. NULL with fewer than two. */
const char *evd_grade_study_range(const struct evd_grade_format *format);

/** "20 per 1,000", "5 mm" or "0.2 standard deviations". The evidence must have one. */
const char *evd_grade_important(const struct evd_grade_format *format);

/** The row's result without its retracted studies, in two sentences. It must have some. */
const char *evd_grade_without_retracted(const struct evd_grade_format *format);

/** "Low risk: ", or nothing. */
const char *evd_grade_label(const struct evd_assumed_effect *effect, struct evd_arena *arena);

/** Why there is no absolute effect. */
const char *evd_grade_obstacle(const struct evd_grade_format *format, enum evd_absolute_obstacle obstacle);

/* One row's cells while they are filled. Footnotes are lettered in the order of the calls. */
struct evd_grade_cells {
    struct evd_grade_table_view *table; /* with room for its footnotes */
    struct evd_grade_row_view *row;
    struct evd_arena *arena;
};

enum { EVD_GRADE_CELL_LINES = 8, EVD_GRADE_ROW_FOOTNOTES = EVD_MOST_GRADE_FOOTNOTES / EVD_MOST_GRADE_ROWS };

void evd_grade_line(struct evd_grade_cells *cells, enum evd_grade_column column, const char *line);

/** Equal texts share a letter. */
void evd_grade_footnote(struct evd_grade_cells *cells, enum evd_grade_column column, const char *text);

/** The numbers of the row's view, and its cells from the pooled effect to the difference. */
void evd_grade_show_effects(struct evd_grade_cells *cells, const struct evd_grade_format *format);

/** Sets the row's `domains` and `size_facts`. */
void evd_grade_show_facts(struct evd_grade_row_view *row, const struct evd_grade_format *format,
                          const struct evd_protocol_statements *protocol);

/** Sets the summary's `methods` from its tables. */
void evd_grade_show_methods(struct evd_grade_summary *summary, const struct evd_grade_words *words,
                            bool has_unknown_design, struct evd_arena *arena);

#endif
