/*
 * What differs between two versions of a definition. net_changes.h says which differences are amendments. Pure.
 *
 *   subject    changes that count                            the work begins with
 *   question   any part that was stated before               the first vote or saved form
 *   criteria   their text, and the reasons for exclusion     the first vote under that profile
 *   outcomes   the listed outcomes                           the first saved answers on that form
 *   analysis   what a planned one stated, and its removal    likewise
 *   methods    any, once they were chosen                    likewise
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_AMENDMENTS_AMENDMENT_H
#define EVIDENCED_SYNTHESIS_DOMAIN_AMENDMENTS_AMENDMENT_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/protocol/views.h"
#include "evidenced/synthesis/domain/amendments/question_names.h"

#define EVD_WORK_NOT_BEGUN UINT64_MAX

/* What makes a plan of an analysis, in rising order. Chosen methods are one at every basis. */
enum evd_plan_basis {
    EVD_BASIS_NONE,      /* it was entered after the work began, or by an import */
    EVD_BASIS_PLANNED,   /* the team entered it before the work began */
    EVD_BASIS_PUBLISHED, /* a version of the team's own has it, and so states the default methods too */
    EVD_BASIS_EXPLAINED, /* somebody gave a reason, so every difference counts */
};

/* A difference. The amendment's id is that of the record which made it, and its summary is empty if there is none. */
struct evd_protocol_change {
    struct evd_amendment amendment;
    struct evd_texts before, after; /* the lines that the amendment shows */
    evd_uuid scope;                 /* the profile or form whose work counts; nil: all */
    unsigned settings;              /* a bit for each part of the subject that differs */
    bool leaves_default;            /* a model that nobody chose */
    bool adds_analysis, removes_analysis;
    /* Digests of the subject before and after, the second without what was stated for the first time. Nil for subjects
     * that have no such parts. */
    evd_uuid finds, leaves;
};

/* The functions copy their texts into the arena. */

/** `stated` holds the parts that any earlier entry had. It starts at 0, and is updated. */
struct evd_protocol_change evd_question_change(const struct evd_protocol_entry *before,
                                               const struct evd_protocol_entry *after, unsigned *stated,
                                               struct evd_arena *arena);

/** White space around a line, empty lines and the order of lines do not count. `name` is the profile's. */
struct evd_protocol_change evd_criteria_change(const struct evd_profile_version *before,
                                               const struct evd_profile_version *after, struct evd_text name,
                                               struct evd_arena *arena);

/* The outcomes that an import named. Renaming one is an amendment only if somebody has explained it. */
struct evd_imported_labels {
    const struct evd_uuid_map *keys; /* may be NULL */
    bool is_explained;
};

/** Adds the keys of a version that an import made. */
void evd_imported_labels_add(struct evd_uuid_map *labels, const struct evd_form_version *version);

/** `name` is the form's. */
struct evd_protocol_change evd_outcomes_change(const struct evd_form_version *before,
                                               const struct evd_form_version *after, struct evd_text name,
                                               struct evd_imported_labels imported, struct evd_arena *arena);

struct evd_plan_ends {
    const struct evd_analysis_plan *before, *after;
    enum evd_plan_basis basis;
    const struct evd_question_names *names; /* may be NULL */
};

/** The subject of a change of the review's methods. */
evd_uuid evd_methods_subject(void);

/**
 * Of the methods, or of one analysis, which either plan may lack. Its name, its role, its layout, and how reported
 * arms, names and scales are matched to it do not count. Unless the change was explained, nor does an
 * addition, or a setting that the protocol did not state.
 */
struct evd_protocol_change evd_plan_change(struct evd_plan_ends ends, evd_uuid subject, struct evd_arena *arena);

#endif
