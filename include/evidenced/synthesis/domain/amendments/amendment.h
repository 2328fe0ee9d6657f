/*
 * What differs between two versions of a definition. net_changes.h says which differences are amendments. Pure.
 *
 *   subject    its parts
 *   question   the question, each of its elements, its kind, and who was studied
 *   criteria   their text, and the reasons for exclusion
 *   outcomes   the listed outcomes of a form, and the cut-offs of its appraisal tools
 *   analysis   each setting that affects its result
 *   methods    all as one
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_AMENDMENTS_AMENDMENT_H
#define EVIDENCED_SYNTHESIS_DOMAIN_AMENDMENTS_AMENDMENT_H

#include "evidenced/domain/protocol/views.h"
#include "evidenced/synthesis/domain/amendments/question_names.h"
#include "evidenced/synthesis/domain/wording/review_words.h"

enum evd_compared_parts {
    EVD_STATED_PARTS, /* only those that the earlier version had */
    EVD_ALL_PARTS,
};

/* A difference. The amendment's id is that of the record which made it, and its summary is empty if there is none. */
struct evd_protocol_change {
    struct evd_amendment amendment;
    struct evd_texts before, after; /* the lines that the amendment shows */
    unsigned settings;              /* a bit for each part of the subject that differs */
    unsigned filled;                /* those of the parts that were empty before */
    bool adds_analysis;
};

/* The functions copy their texts into the arena. `before` is NULL for a first version. */

struct evd_protocol_change evd_question_change(const struct evd_protocol_entry *before,
                                               const struct evd_protocol_entry *after, enum evd_compared_parts parts,
                                               struct evd_arena *arena);

/**
 * White space around a line, empty lines and the order of lines do not count. The reasons that come with the first
 * criteria are part of that first statement. `name` is the profile's.
 */
struct evd_protocol_change evd_criteria_change(const struct evd_profile_version *before,
                                               const struct evd_profile_version *after, struct evd_text name,
                                               enum evd_compared_parts parts, struct evd_arena *arena);

/** An outcome's first event or rank is no difference, unless it reverses the sides. `name` is the form's. */
struct evd_protocol_change evd_outcomes_change(const struct evd_form_version *before,
                                               const struct evd_form_version *after, struct evd_text name,
                                               enum evd_compared_parts parts, struct evd_arena *arena);

struct evd_plan_ends {
    const struct evd_analysis_plan *before, *after; /* neither is NULL */
    enum evd_compared_parts parts;
    const struct evd_question_names *names; /* may be NULL */
    struct evd_review_scope scope;          /* for the words */
};

/** The subject of a change of the review's methods. */
evd_uuid evd_methods_subject(void);

/**
 * The change between two plans for one subject: the methods, or one analysis, which either plan may lack. An analysis's
 * name, role and layout do not count, nor how reported arms, names and scales are matched to it. Nor does what it takes
 * over from a change of the methods.
 */
struct evd_protocol_change evd_plan_change(struct evd_plan_ends ends, evd_uuid subject, struct evd_arena *arena);

#endif
