/* Reconciliation in the in-process fixture. */
#ifndef EVIDENCED_TESTS_SUPPORT_RECONCILING_H
#define EVIDENCED_TESTS_SUPPORT_RECONCILING_H

#include "house.h"

/* A project of its own with one study, which person(1) and person(2) completed: q1 is "same", q2 differs. */
struct reconciling {
    struct house *house;
    struct evd_ids ids;
    unsigned key;
    struct reply last;
    json_t *seen; /* the latest value of every response member, by name */
};

/** person(3) is a reconciler. */
void reconciling_open(struct reconciling *run, struct house *house);
void reconciling_close(struct reconciling *run);

/** body: JSON with single quotes, in which $name is a member of `seen`; NULL for the command's usual body. */
enum evd_outcome_code reconciling_ask(struct reconciling *run, const struct evd_command *command, unsigned who,
                                      const char *body);

/** As screening_body and screening_run_all, for the reconciliation commands. */
char *reconciling_body(const struct evd_command *command);
void reconciling_run_all(struct house *house, void (*budgeted)(const struct evd_command *));

#define RECONCILING_BASES                                                                                              \
    "'generation':$generation,'inputEtag':$inputEtag,'baseGold':$goldId,'baseVersion':$versionId,'draftEtag':$"        \
    "draftEtag"
#define RECONCILING_CHOICE(value) "'resolution':{'answers':[{'question':'q2','value':'" value "','baseRevision':null}]}"

#endif
