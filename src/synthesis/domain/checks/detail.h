/* Parts of a finding's detail that quote what people typed, and the ids behind them. Pure. */
#ifndef SYNTHESIS_DOMAIN_CHECKS_DETAIL_H
#define SYNTHESIS_DOMAIN_CHECKS_DETAIL_H

#include "evidenced/base/buffer.h"
#include "evidenced/domain/forms/elements.h"
#include "evidenced/synthesis/domain/results/omission.h"

enum { EVD_DETAIL_PART_BYTES = 200 };

/** The text, or its beginning and an ellipsis if it is longer than a part may be. */
struct evd_text evd_detail_shortened(struct evd_text text, struct evd_arena *arena);

/** Append a shortened part after a comma. An empty one adds nothing. */
void evd_detail_add(struct evd_buffer *list, struct evd_text part);

/**
 * Append the parts that say where an element is, from the inside out: "Aspirin, 1 year, Death". A finding's `fact` is
 * brief: it leaves out an unstated time, and the name of a row that its arm stands for.
 */
void evd_detail_add_place(struct evd_buffer *list, const struct evd_elements *elements,
                          const struct evd_element *element, bool is_brief);

/** The label of the outcome that the element is in. May be empty. */
struct evd_text evd_detail_outcome(const struct evd_element *element);

/** What a rename leaves of a label: the id of the form's option or outcome, or else a digest of the typed text. */
evd_uuid evd_label_key(const struct evd_dataset *dataset, struct evd_text label, struct evd_arena *scratch);

/** The same for a result's arm, outcome, time and subgroup. `elements` is zero for a study without gold. */
evd_uuid evd_subject_key(const struct evd_elements *elements, const struct evd_result_subject *subject,
                         struct evd_arena *scratch);

#endif
