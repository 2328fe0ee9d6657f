/*
 * The roles of an animal experiment's cohorts, and which is compared with which. Pure.
 *
 * A cohort has disease models and treatments, and a reviewer has flagged each of these as a control procedure or not.
 * No label is read. With fluoxetine flagged as a control, because the review is about exercise:
 *
 *   models   treatments              role      compared with
 *   (sham)   (rest)                  sham
 *   stress   (rest)                  control   the sham
 *   stress   (fluoxetine)            control   the sham
 *   stress   exercise                treated   stress + rest
 *   stress   exercise, (fluoxetine)  treated   stress + fluoxetine
 *
 * Fluoxetine is a co-treatment here: a control procedure that some treated cohort gets too.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_IMPORTED_COHORTS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_IMPORTED_COHORTS_H

#include "evidenced/base/text.h"

/* Pairing takes time by the square of each. */
enum { EVD_EXPERIMENT_COHORTS = 100, EVD_COHORT_PROCEDURES = 10 };

/* A disease model or a treatment. */
struct evd_procedure {
    size_t id;
    bool is_control;
};

struct evd_procedures {
    struct evd_procedure *items;
    size_t count;
};

struct evd_cohort {
    struct evd_procedures models, treatments;
    const struct evd_text *answers; /* about its animals, such as their sex; in one order for all cohorts */
    size_t answer_count;
};

enum evd_cohort_role { EVD_COHORT_SHAM, EVD_COHORT_HEALTHY_TREATED, EVD_COHORT_CONTROL, EVD_COHORT_TREATED };

/**
 * A cohort is diseased if one of its models is not a control procedure, and treated if one of its treatments is not.
 */
enum evd_cohort_role evd_cohort_role(const struct evd_cohort *cohort);

/** A treated cohort is compared with a control. A control and a treated healthy cohort are compared with a sham. */
bool evd_cohort_roles_compare(enum evd_cohort_role role, enum evd_cohort_role comparator);

/** Both are treated and have the same disease models, and the first has all the other's treatments and more. */
bool evd_cohort_adds_to(const struct evd_cohort *cohort, const struct evd_cohort *other);

/**
 * Which of one experiment's cohorts fit best as each one's comparator. Element `a * count + b` says it of b for a.
 * None or several may fit.
 *
 * A treated cohort's comparator has exactly its disease models and its co-treatments. The flags cannot tell a
 * co-treatment from a vehicle that another treated cohort gets too, so none fits there either. Nor does any
 * where a co-treatment may be flagged as a treatment, as with "drug, knockout" and "(vehicle), knockout".
 * A control's sham has the most similar treatments. Ties go to the most similar control models, and then, among
 * cohorts with the same treatments, to the most similar answers.
 */
bool *evd_cohorts_pair(const struct evd_cohort *cohorts, size_t count, struct evd_arena *arena);

#endif
