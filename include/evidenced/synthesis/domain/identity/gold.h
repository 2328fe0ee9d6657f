/* Gives a form's options and a study's final answers their ids and present labels. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_GOLD_H
#define EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_GOLD_H

#include "evidenced/domain/forms/elements.h"
#include "evidenced/domain/identity/glossary.h"

/* An outcome that a judgement names. */
struct evd_judged_outcome {
    evd_uuid form, id;
    struct evd_text rest; /* of the name, such as " at 6 weeks" */
};

struct evd_element_identity {
    evd_uuid key;     /* the same in later publications */
    evd_uuid outcome; /* that it is, in its own form; may be nil */
    struct evd_text entered_name;
    struct evd_text title; /* in the tables of bias; empty: its name */
    struct {
        struct evd_judged_outcome *items;
        size_t count;
    } judged;
    struct {
        struct evd_arm_label *items;
        size_t count;
    } arm_labels;
    bool is_doubtful; /* see gold_instance */
};

static inline struct evd_text evd_element_entered_name(const struct evd_element *element) {
    return element->identity == NULL ? element->name : element->identity->entered_name;
}

/* What identifies the answers to one form. */
struct evd_form_naming {
    const struct evd_glossary *glossary;
    const struct evd_outcome_sorting *sorting; /* labelled */
    const struct evd_definition *definition;
    evd_uuid form;
};

struct evd_study_naming {
    const struct evd_form_naming *form;
    evd_uuid study;
    struct evd_gold_instance *instances;
    size_t count;
    bool is_old; /* they were inferred */
};

void evd_dataset_label(struct evd_dataset *dataset, const struct evd_form_naming *naming, struct evd_arena *scratch);

/** Of a labelled dataset. An answer whose name differs from that of its instance counts as a typed text. */
void evd_elements_identify(const struct evd_elements *elements, const struct evd_study_naming *naming,
                           struct evd_arena *arena);

#endif
