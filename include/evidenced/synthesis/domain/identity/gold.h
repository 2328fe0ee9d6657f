/* Gives a form's options and a study's final answers their ids and present labels. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_GOLD_H
#define EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_GOLD_H

#include "evidenced/domain/forms/elements.h"
#include "evidenced/domain/identity/glossary.h"
#include "evidenced/synthesis/domain/analysis/plan.h"

/*
 * An experiment or a subgroup. Its name joins the answers that name it, outermost first: "Experiment 1, men" lies
 * within "Experiment 1" if the form nests the one in the other. A comma that somebody typed is only part of a name.
 */
struct evd_group {
    struct evd_term term;          /* empty: the whole study */
    const struct evd_group *outer; /* the next one that it lies within, or NULL */
    struct evd_text inner;         /* of an outer group: what the innermost adds to its name, such as "men" */
};

/** The group with these names, outermost first. Wholly in the arena. */
struct evd_group evd_group_of(struct evd_texts names, struct evd_arena *arena, struct evd_arena *scratch);

/* An outcome that a judgement names. */
struct evd_judged_outcome {
    evd_uuid form, id;
    struct evd_text
        entered; /* the outcome's name as it was typed; empty if it was picked, or the gold lacks `wholeNames` */
    struct evd_text rest; /* of the name, such as " at 6 weeks" */
};

/* One way to read the name of a judgement, such as "Pain", "Pain at 6 weeks" or "Pain, 6 weeks". */
struct evd_judged_subject {
    struct evd_term outcome, time; /* the outcome has its name as it is written there */
    bool has_time;
};

struct evd_judged_subjects {
    struct evd_judged_subject *items;
    size_t count;
};

/** Every reading, from the shortest outcome on. No outcome has its key yet. Borrows the name. */
struct evd_judged_subjects evd_judged_subjects_of(struct evd_text name, struct evd_arena *arena,
                                                  struct evd_arena *scratch);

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
    bool is_old;          /* they were inferred */
    bool has_whole_names; /* as the gold */
};

void evd_dataset_label(struct evd_dataset *dataset, const struct evd_form_naming *naming, struct evd_arena *scratch);

/**
 * Identifies the elements of a labelled dataset. An answer whose name differs from that of its instance counts as a
 * typed text.
 */
void evd_elements_identify(const struct evd_elements *elements, const struct evd_study_naming *naming,
                           struct evd_arena *arena);

#endif
