/*
 * The outcomes and options of a project's forms, by id, with the labels that they have at one cut. Pure. The essay "Ids
 * for names" in src/domain/identity/glossary.c explains the design.
 *
 * Records refer to them by id, so a rename changes only a label here. Labels are unique within a scope. If another
 * outcome has taken the label "Death", a removed outcome is shown as "Death (removed)", and a typed text as "Death
 * (typed)". If one list has two outcomes of that name, the one that got it later is "Death (2)".
 */
#ifndef EVIDENCED_DOMAIN_IDENTITY_GLOSSARY_H
#define EVIDENCED_DOMAIN_IDENTITY_GLOSSARY_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/records/dictionary.h"

struct evd_glossary_entry {
    struct evd_glossary_entry *next; /* in the order of their first publication */
    evd_uuid id, form, scope;
    evd_uuid list;                         /* the id of its question */
    const struct evd_glossary_entry *main; /* itself, or the one that another question lists under the same label */
    struct evd_text label, first_label;
    struct evd_text imported_title; /* of an outcome, in its file; empty unless its import stored one */
    int64_t first_seq, last_seq;    /* of the versions that have it */
    int64_t last_asked_seq;         /* a question may still be asked when its label no longer names its results */
    int64_t dropped_ms;             /* when the version after that was published; 0: it is still asked */
    bool is_question, is_removed;
    bool is_text;                                  /* a time, a unit or an arm, which the rules read by its label */
    struct evd_label_span *first_span, *last_span; /* see domain/identity/name_history.h */
    struct evd_unit_span *first_unit, *last_unit;
};

struct evd_glossary_form {
    struct evd_glossary_form *next;
    evd_uuid id;
    int64_t first_seq, last_seq; /* of the versions that were added */
    int64_t *published_ms;       /* from `first_seq` on */
    bool judges_bias;            /* its last version does */
};

/* A zeroed one knows nothing, and changes no name. */
struct evd_glossary {
    struct evd_arena *arena;
    struct evd_glossary_entry *entries, *last_entry;
    struct evd_glossary_form *forms;
    struct evd_uuid_map by_id, by_label, by_name, scopes;
    evd_uuid digest; /* of the versions */
    bool has_later_versions, has_renamed_outcomes, has_reused_names;
};

struct evd_glossary *evd_glossary_new(struct evd_arena *arena);

/** Add each form's versions in their order, and then finish. Copies what it keeps. */
void evd_glossary_add(struct evd_glossary *glossary, const struct evd_form_version *version, struct evd_arena *scratch);
void evd_glossary_finish(struct evd_glossary *glossary, struct evd_arena *scratch);

/** `option` is empty for a question whose label names its results. */
evd_uuid evd_glossary_id(evd_uuid form, struct evd_text question, struct evd_text option);

/** The scopes: a form's outcomes, its subgroups of participants, and the options of one question. */
evd_uuid evd_outcome_scope(evd_uuid form);
evd_uuid evd_subgroup_scope(evd_uuid form);
evd_uuid evd_question_scope(const struct evd_glossary *glossary, evd_uuid form, struct evd_text question);

/** The unit that the form last listed for the outcome. May be empty. */
struct evd_text evd_glossary_unit(const struct evd_glossary_entry *outcome);

/** These return the main entry, or NULL. The first accepts a NULL glossary. */
const struct evd_glossary_entry *evd_glossary_find(const struct evd_glossary *glossary, evd_uuid id);
const struct evd_glossary_entry *evd_glossary_holder(const struct evd_glossary *glossary, evd_uuid scope,
                                                     struct evd_text label, struct evd_arena *scratch);

/** A key that ignores case and outer spaces. */
evd_uuid evd_name_key(struct evd_text name, struct evd_arena *scratch);

/** How a typed text is shown beside the form's outcomes, and the reverse. */
struct evd_text evd_typed_label(const struct evd_glossary *glossary, evd_uuid form, struct evd_text text,
                                struct evd_arena *arena);
struct evd_text evd_typed_text(struct evd_text label);

#endif
