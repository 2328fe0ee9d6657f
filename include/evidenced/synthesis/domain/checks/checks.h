/*
 * What all checks before publishing share. Pure.
 *
 * A check is a function that takes records and adds its cases to the checklist. Its kind is a line of checklist.def.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_CHECKS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_CHECKS_CHECKS_H

#include "evidenced/base/memo.h"
#include "evidenced/domain/overview/checklist.h"
#include "evidenced/synthesis/domain/wording/review_words.h"

struct evd_person_name {
    struct evd_text text;
    evd_uuid key; /* equal for two spellings of a name; nil: the person has none */
};

struct evd_checks {
    struct evd_checklist *checklist;
    struct evd_arena *arena;                     /* outlasts all checks */
    struct evd_arena *scratch;                   /* may be freed after each check */
    const struct evd_membership *viewer;         /* findings show nothing that blinding hides from them */
    struct evd_uuid_map names;                   /* struct evd_person_name by person */
    struct evd_uuid_map registrations;           /* those seen so far; starts zeroed */
    struct evd_other_form_study *in_other_forms; /* see other_forms.h */
    const struct evd_memo *memo;                 /* for the hints; may be NULL */
    struct evd_review_scope scope;               /* for the words of findings */
};

/** Borrows all three. */
void evd_checks_init(struct evd_checks *checks, const struct evd_membership *viewer, struct evd_arena *arena,
                     struct evd_arena *scratch);

/** Copies the name of a person whose work is checked. `person` is NULL if they have no record. */
void evd_checks_add_person(struct evd_checks *checks, evd_uuid id, const struct evd_person *person);

/** Zero for a person who was not added. */
struct evd_person_name evd_checks_name(const struct evd_checks *checks, evd_uuid id);

#endif
