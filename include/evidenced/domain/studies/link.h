/*
 * Several reports of one study. One is the main report, which is extracted; the others are linked to it. Links are one
 * level deep, and a record that has any is neither merged away nor removed. Pure.
 */
#ifndef EVIDENCED_DOMAIN_LINK_H
#define EVIDENCED_DOMAIN_LINK_H

#include "evidenced/domain/stages/stage_rules.h"
#include "evidenced/domain/studies/study.h"

/** May `report` and its own linked reports be linked to `main`? That may be one of them, which then takes its role. */
struct evd_outcome evd_link_admit(const struct evd_study *report, const struct evd_study *main,
                                  struct evd_arena *arena);

/** Would the record be extracted in some stage if it were not linked? */
bool evd_link_reaches_form(const struct evd_workflow *workflow, const struct evd_study *study, struct evd_arena *arena);

/**
 * Has the record, linked or not, reached a stage with a form? One that this stage's own screening excluded has not,
 * unless that outcome is hidden from the viewer.
 */
bool evd_link_is_offered(const struct evd_membership *viewer, const struct evd_workflow *workflow,
                         const struct evd_study *study, struct evd_arena *arena);

struct evd_link_end {
    const struct evd_study *study;
    struct evd_uuids finalised; /* the forms whose final answers it has */
};

/**
 * A form whose final answers count on `report` and would not count on `main`, so that the link takes the study out of
 * its results. Nil if there is none. Final answers that would reveal a vote to the viewer are treated as absent.
 */
evd_uuid evd_link_lost_form(const struct evd_membership *viewer, const struct evd_workflow *workflow,
                            struct evd_link_end report, struct evd_link_end main, struct evd_arena *arena);

/* A record that names more trials is taken for a review of them. */
enum { EVD_MOST_REGISTRATIONS = 4 };

/** The distinct trial registration numbers in a record, in upper case; none if it has too many. Returns the count. */
size_t evd_registrations_of(const struct evd_study *study, struct evd_arena *arena,
                            struct evd_text ret_numbers[static EVD_MOST_REGISTRATIONS]);

/** The same for one text. */
size_t evd_registrations_in(struct evd_text text, struct evd_arena *arena,
                            struct evd_text ret_numbers[static EVD_MOST_REGISTRATIONS]);

#endif
