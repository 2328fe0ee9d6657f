/* The parts of the report reader, as its walk calls them. All may fetch. */
#ifndef SYNTHESIS_REPORTS_READER_PARTS_H
#define SYNTHESIS_REPORTS_READER_PARTS_H

#include "evidenced/synthesis/domain/checks/gold.h"
#include "evidenced/workflow/record_copy.h"
#include "synthesis/reports/reader/summaries.h"

/*
 * How many of a study's reviewers have their records fetched with the batch. Each further one costs more store calls.
 */
enum { EVD_PREFETCHED_PEOPLE = 8 };

struct evd_cut_studies {
    struct evd_cut_study *items;
    size_t count;
};

/** Append a copy, with its label, in the arena. */
void evd_study_labels_add(struct evd_study_labels *labels, struct evd_labelled_study study, struct evd_arena *arena);

/** Did the previous version of the review leave nothing to report about the study's screening? False without one. */
bool evd_report_is_previous(const struct evd_report *report, evd_uuid study);

/** Does the report need only the studies for which evd_study_may_be_in_results is true? */
bool evd_report_is_of_inclusions(const struct evd_report *report);

/** Had a screening included it at the cut? Also true if it may have gold, which earlier rules may have pooled. */
bool evd_study_may_be_in_results(struct evd_call *call, const struct evd_report *report, const struct evd_study *study);

/** The walk through the studies that the report needs, in the order they were added. */
struct evd_copy_walk *evd_report_study_walk(struct evd_call *call, const struct evd_report *report);

struct evd_outcome evd_report_forms_read(struct evd_call *call, struct evd_report *report);
/** Reads the plan and the glossary, and labels the forms. StoreCorrupt. */
struct evd_outcome evd_report_forms_label(struct evd_call *call, struct evd_report *report);
void evd_report_gold_heads_read(struct evd_call *call, struct evd_report *report);
void evd_report_forms_add(struct evd_call *call, struct evd_report *report, struct evd_cut_studies studies);

/** Sets the form's `has_disputed_effects` and `retracted`, which a file needs before its first row. StoreCorrupt. */
struct evd_outcome evd_report_find_marks(struct evd_call *call, const struct evd_report *report,
                                         struct evd_report_form *form);

/** Likewise for every form's `critical_effects`. StoreCorrupt or SizeLimitExceeded. */
struct evd_outcome evd_report_find_critical_effects(struct evd_call *call, struct evd_report *report);

/** Sets its studies' `answered_seq`. Fetches. */
void evd_gold_batch_add_answered_versions(struct evd_call *call, const struct evd_gold_batch *batch);

void evd_report_lists_begin(struct evd_report *report);
void evd_report_lists_add(struct evd_report *report, struct evd_cut_studies studies);
void evd_report_lists_finish(struct evd_call *call, struct evd_report *report);

struct evd_report_methods *evd_report_methods_new(struct evd_call *call, struct evd_report *report,
                                                  const struct evd_copy_walk *studies);
void evd_report_methods_add(struct evd_call *call, struct evd_report_methods *draft, struct evd_cut_studies studies);
void evd_report_methods_finish(struct evd_call *call, struct evd_report_methods *draft);

/** Adds the studies that have a logged contact with their authors to the set. */
void evd_contacted_studies_read(struct evd_call *call, struct evd_uuid_map *studies);

/** Counts the study, as it was at the cut, in the methods' contacts. Reads only for one that is in that set. */
void evd_report_contacts_add(struct evd_call *call, struct evd_report *report, const struct evd_uuid_map *contacted,
                             const struct evd_study *study);

struct evd_report_checks *evd_report_checks_new(struct evd_call *call, const struct evd_report *report);
void evd_report_checks_add(struct evd_call *call, struct evd_report_checks *reading, struct evd_cut_studies studies);
void evd_report_checks_add_citations(struct evd_call *call, struct evd_report_checks *reading,
                                     const struct evd_copy_walk *walk, struct evd_records batch);

/** Sets each study's `untaken` as of the stamp. Fetches only for studies that others were merged into. */
void evd_gold_batch_add_untaken(struct evd_call *call, evd_stamp stamp, const struct evd_gold_batch *batch);

#endif
