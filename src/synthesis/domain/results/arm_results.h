/* The first half of the effect table: finding each arm's results in a study's answers. */
#ifndef SYNTHESIS_DOMAIN_RESULTS_ARM_RESULTS_H
#define SYNTHESIS_DOMAIN_RESULTS_ARM_RESULTS_H

#include "evidenced/synthesis/domain/results/effect_table.h"

struct evd_found_result {
    struct evd_result result;
    const struct evd_element *element; /* that holds its numbers */
    const struct evd_element *arm;     /* NULL with a reason, or if it needs no control */
    struct evd_text key;               /* equal for the same outcome, time and subgroup */
    struct evd_texts subgroups;        /* the names that its subject's subgroup joins, outermost first */
    size_t order;
    enum evd_omission_reason reason;
    bool is_sought; /* another arm's result looked for it as its control */
};

/** All results, usable or not, in the order of the elements. Returns their number. */
size_t evd_arm_results_find(const struct evd_effect_form *form, const struct evd_elements *elements,
                            struct evd_arena *arena, struct evd_found_result **ret_results);

bool evd_element_is_arm(const struct evd_element *element);

/** Is the answer yes to whether this arm is a control? */
bool evd_element_is_control(const struct evd_element *arm);

/** Does the form ask this arm, yes or no, whether it is a control? */
bool evd_element_asks_if_control(const struct evd_effect_form *form, const struct evd_element *element);

/** The element's own answers of this measure and value kind: their number, and in *ret_value one of them if any. */
size_t evd_element_measured(const struct evd_element *element, enum evd_measure measure, enum evd_answer_kind kind,
                            const struct evd_answer_value **ret_value);

/** The ids that it names as its sham. A reference may have several. */
struct evd_texts evd_element_sham_ids(const struct evd_element *arm);

/** The other arm with one of these ids, or NULL. */
const struct evd_element *evd_element_sham(const struct evd_elements *elements, const struct evd_element *arm,
                                           struct evd_text id);

#endif
