/* A kind of synthesis that pools nothing. Each kind is one constant in a file of its own, listed in kinds.c. */
#ifndef SYNTHESIS_REPORTS_COUNTS_THEMES_OUTSIDE_KIND_H
#define SYNTHESIS_REPORTS_COUNTS_THEMES_OUTSIDE_KIND_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/synthesis/domain/checks/checks.h"
#include "evidenced/synthesis/domain/counts_themes_outside/set.h"
#include "evidenced/synthesis/domain/manuscript/figures.h"
#include "export/stream/sheet.h"
#include "synthesis/reports/reader/report.h"

/* The uploaded figures of a report's syntheses that were finished so far. */
struct evd_report_figures {
    size_t shown_bytes;
    struct evd_uuid_map inspected; /* struct evd_picture by the figure's id, in the report's totals */
};

/* One synthesis while a report is read. */
struct evd_synthesis_reading {
    struct evd_call *call;
    const struct evd_report *report;
    const struct evd_synthesis *synthesis; /* it passed `check` */
    struct evd_arena *arena;               /* lasts as long as the report's totals */
    void *state;                           /* the kind's own; NULL at first */
    struct evd_synthesis_study *retracted;
    size_t retracted_count;
    struct evd_report_figures *figures;
};

/** Notes a study with a retracted report, and copies its label. Those that `add_study` gets are noted already. */
void evd_synthesis_note_retracted(struct evd_synthesis_reading *reading, evd_uuid study, struct evd_text label);

/** For `check_references`: the form's newest version. NULL if the project has no such form, or never published it.
 * Fetches. */
const struct evd_form_version *evd_synthesis_form_read(struct evd_call *call, evd_uuid form);

/* All functions but is_of, check, finish and write_results may be NULL. */
struct evd_synthesis_kind {
    bool (*is_of)(const struct evd_synthesis_definition *definition);
    bool has_default_name; /* the definition's name may be empty, and `finish` then names the summary */
    /* Pure. Pointers begin with `/definition`. */
    void (*check)(const struct evd_synthesis_definition *definition, struct evd_errors *errors);
    /* In a command, after `check`: does what it refers to exist? May fetch. `stored` is NULL for a new one. */
    void (*check_references)(struct evd_call *call, const struct evd_synthesis_definition *definition,
                             const struct evd_synthesis_definition *stored, struct evd_errors *errors);

    /* The parts of the report that it needs besides the forms: 0 or EVD_REPORT_ANALYSES. With 0, studies may lack
     * effects and judgements. */
    unsigned parts;
    /* Does it need the final answers of this form? */
    bool (*reads)(const struct evd_synthesis_definition *definition, evd_uuid form);
    /* These three go with `reads`. The first is a digest of all that `summarise` takes from the reading. */
    evd_uuid (*digest)(struct evd_synthesis_reading *reading, struct evd_arena *scratch);
    /* What it needs of an included study that has gold. This is cached, as `make` in reader/summaries.h describes. */
    const void *(*summarise)(struct evd_synthesis_reading *reading, const struct evd_result_form *form,
                             const struct evd_result_study *study, struct evd_arena *arena, struct evd_arena *scratch);
    /* For each included study; `summary` is NULL without gold. Only the study's label outlasts the call. */
    void (*add_study)(struct evd_synthesis_reading *reading, const struct evd_result_form *form,
                      const struct evd_labelled_study *study, const void *summary, struct evd_arena *scratch);
    /* Sets the kind's member of the result, and the text and groups of its summary. May fetch.
     * SizeLimitExceeded leaves this synthesis out of the report. */
    struct evd_outcome (*finish)(struct evd_synthesis_reading *reading, struct evd_synthesis_result *result);
    /* For the checks before publishing. A case's `analysis` is the synthesis. */
    void (*add_findings)(const struct evd_synthesis_result *result, struct evd_checks *checks);

    /* These two get all results of the kind, at least one. The first continues the section "Synthesis methods", and
     * the second begins its own sections. */
    void (*write_methods)(struct evd_synthesis_results results, struct evd_builder *builder);
    void (*write_results)(struct evd_synthesis_results results, struct evd_builder *builder, struct evd_arena *scratch);
    /* With its header. */
    void (*write_csv)(const struct evd_synthesis_result *result, struct evd_sheet_writer *writer);
    /* No pages if this result has no figure. */
    struct evd_figure_pages (*figure)(const struct evd_synthesis_result *result, struct evd_arena *arena);
};

/* In the order of their sections in a manuscript. The last is NULL. */
extern const struct evd_synthesis_kind *const evd_synthesis_kinds[];

/** NULL unless the definition is of exactly one kind. */
const struct evd_synthesis_kind *evd_synthesis_kind_of(const struct evd_synthesis_definition *definition);

extern const struct evd_synthesis_kind evd_synthesis_counts;
extern const struct evd_synthesis_kind evd_synthesis_themes;
extern const struct evd_synthesis_kind evd_synthesis_outside;

#endif
