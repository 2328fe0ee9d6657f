/* The analyses in a manuscript: their methods, results and plots. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_ANALYSES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_ANALYSES_H

#include "evidenced/synthesis/domain/analysis/not_pooled.h"
#include "evidenced/synthesis/domain/analysis/views.h"
#include "evidenced/synthesis/domain/grade/views.h"
#include "evidenced/synthesis/domain/manuscript/figures.h"
#include "evidenced/synthesis/domain/manuscript/methods/synthesis.h"
#include "evidenced/synthesis/domain/manuscript/results/small_studies.h"
#include "evidenced/synthesis/domain/manuscript/results/studies.h"
#include "evidenced/synthesis/domain/manuscript/results/subgroup_rows.h"
#include "evidenced/synthesis/domain/manuscript/retractions.h"

/* All that a manuscript says about one analysis, so that its rows need not be kept. */
struct evd_written_analysis {
    evd_uuid id;
    struct evd_text title, comparison, outcome;
    struct evd_sentences topics[EVD_META_TOPICS]; /* of the methods; without an arena */
    bool has_rivals;        /* a main analysis makes another comparison, so its title does not say which it makes */
    struct evd_text sides;  /* "Aspirin versus Placebo"; empty unless both are named */
    bool has_default_sides; /* "Experimental versus Control" is no comparison of its own */
    bool title_has_sides;
    bool name_has_number; /* as stored */
    enum evd_analysis_role role;
    struct evd_text method; /* equal for analyses that follow the same rules */
    bool has_total;
    bool lacks_outcome_name;
    bool ends_with_interval; /* `estimate` does, in brackets */
    long long i2_percent;
    bool has_nothing_to_pool; /* fewer than two estimates */
    bool has_counts, predicts_by_t, is_inconclusive;
    const struct evd_meta_measure_info *measure;
    struct evd_text estimator; /* see evd_meta_estimator_note */
    struct evd_text variables; /* of its subgroups and its meta-regression */
    struct evd_text estimate, effect, direction, spread, results, limitation; /* see analysis_text.h */
    struct evd_text regression;                                               /* its terms and tests, one to a line */
    struct evd_subgroup_results subgroups;
    struct evd_text small_studies; /* the test of asymmetry; empty if none is reported */
    struct evd_figure_pages forest, funnel, bubble, leave_one_out,
        row_numbers; /* without pages if there is no such plot */
    struct evd_small_studies_cells further_tests;
    struct evd_uuids row_studies, total_row_studies;
    int64_t with_rows, without_outcome, left_out; /* included studies, apart from those of other comparisons */
    bool is_tested;                               /* for asymmetry */
    const char *other_test;                       /* its constant name, if it is not Egger's; or NULL */
    bool has_unsought;                            /* further studies, from which nobody collected the outcome */
    bool has_other_comparison;                    /* some study makes only that */
    bool has_imported_study;
    bool has_unnamed_grouping;
    bool forgoes_regression;     /* its funnel plot lacks the test that the review chose */
    bool is_restricted;          /* by answers; the studies outside are not counted either */
    bool omits_usable;           /* it leaves out studies with usable data by a rule or by choice */
    bool lacks_unit;             /* its measure has one, and nobody has named it */
    bool is_regression;          /* a meta-regression without subgroups */
    bool omits_reasons;          /* `excluded` does, because they are many */
    struct evd_text excluded;    /* the exclusions by choice, as a sentence without its full stop */
    struct evd_text unexplained; /* the names of the studies that an import left out, or their number */
    size_t excluded_count, unexplained_count;
    bool has_time_point; /* its definition states one, or a window */
    bool takes_longest;  /* of each study's follow-ups, because its window has no limits */
    bool lists_unplaced; /* with that: a study's result at such a time, as "End of treatment", comes first */
    size_t size_bytes;
    /* The caller's: */
    bool is_primary; /* the form ranks its outcome so */
    int64_t open_findings;
    struct evd_text without_retracted; /* the result, as a sentence; empty without retracted studies */
    struct evd_studies_not_pooled not_pooled;
    evd_uuid main_id; /* see evd_analysis_main_of */
    /* Set by evd_analyses_number: */
    struct evd_text number;                  /* until then the stored one, which may be empty */
    const struct evd_written_analysis *main; /* to which it belongs, or NULL */
    bool repeats_total;                      /* of that one */
    bool is_duplicate;                       /* of that one: the same title, studies, methods and results */
};

/** Copies all that it keeps to the arena. */
struct evd_written_analysis evd_written_analysis_of(const struct evd_meta_report *report,
                                                    const struct evd_analysis_result *view,
                                                    const struct evd_figure_renderer *renderer, struct evd_arena *arena,
                                                    struct evd_arena *scratch);

struct evd_written_analyses {
    struct evd_written_analysis *items;
    size_t count;
    struct evd_grade_summary certainty;
    const struct evd_retraction_facts *retractions; /* may be NULL */
    bool are_imported; /* the review came from RevMan, whose analyses hold only what their authors entered */
};

/**
 * Sort them, the main analyses of primary outcomes first, then the other main ones, and number them from 1. If any has
 * a stored number, such as "1.2", and no two the same, they are sorted by those instead, and any without one form a
 * last group. If none is main, all become so. One that belongs to another loses its funnel plot and its tests.
 */
void evd_analyses_number(struct evd_written_analyses analyses, struct evd_arena *arena);

/** A copy in the arena, after evd_analyses_number. Its `main` pointers lead into the given array. */
struct evd_written_analyses evd_analyses_without_duplicates(struct evd_written_analyses analyses,
                                                            struct evd_arena *arena);

/** The methods of synthesis. With analyses, also the sections on effect measures and on reporting bias. */
void evd_analyses_write_methods(struct evd_written_analyses analyses, struct evd_builder *builder);

/** A section for each analysis, and one on reporting bias. Nothing without analyses. */
void evd_analyses_write_results(struct evd_written_analyses analyses, struct evd_builder *builder);

#endif
