/* The categories that one study falls in, on one axis of a count. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_COUNTS_THEMES_OUTSIDE_COUNT_VALUES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_COUNTS_THEMES_OUTSIDE_COUNT_VALUES_H

#include "evidenced/synthesis/domain/results/form_study.h"

/* The first byte of a value's key. Saved versions hold these. */
enum { EVD_COUNT_KEY_TYPED = 't', EVD_COUNT_KEY_OUTCOME = 'i' };

/* Why a study has no value. */
enum evd_count_gap {
    EVD_COUNT_ANSWERED,
    EVD_COUNT_UNLISTED, /* the placeholder for outcomes that the review does not list */
    EVD_COUNT_NOT_REPORTED,
    EVD_COUNT_NOT_APPLICABLE, /* the answer to its parent question hid the question */
    EVD_COUNT_NOT_SOUGHT      /* the question joined the form after the study was extracted */
};

struct evd_count_value {
    struct evd_text key, label; /* equal keys are one category */
    enum evd_count_gap gap;
    double order;                                 /* an option's place, the start of a range, or INFINITY for a text */
    double number;                                /* NAN unless it is a number or a year */
    const struct evd_annotation_revision *answer; /* NULL for a year of publication and for a gap */
};

struct evd_count_values {
    struct evd_count_value *items;
    size_t count;
};

/* An axis, bound to a form. */
struct evd_counted_axis {
    const struct evd_count_axis *axis;
    const struct evd_result_form *form;
    const struct evd_dataset_question *question; /* NULL: the year of publication */
};

/** Can studies be counted by a question of this kind? References and series cannot. */
bool evd_question_is_countable(int kind);

/** Can its answers be put in ranges? A date counts as its year. */
bool evd_question_has_ranges(int kind);

/**
 * At least one value of a settled study, possibly with repeats. Texts that differ only in case and outer spaces have
 * one key. In the arena; borrows from the study and the form.
 */
struct evd_count_values evd_count_values_of(const struct evd_counted_axis *axis, const struct evd_result_study *study,
                                            struct evd_arena *arena);

/** In how many repeating groups both of their questions are asked, such as 1 for two questions about each arm. */
size_t evd_count_shared_depth(const struct evd_count_value *a, const struct evd_count_value *b);

/** An id of the instance that it describes at that depth. Two values are a pair if they have the same. */
evd_uuid evd_count_value_instance(const struct evd_count_value *value, size_t depth);

struct evd_count_value evd_count_value_of_gap(enum evd_count_gap gap);
struct evd_count_value evd_count_value_of_number(const struct evd_counted_axis *axis, double number,
                                                 struct evd_arena *arena);

/** The categories that are shown even without a study: the options of the newest form, or Yes and No. */
struct evd_count_values evd_count_values_offered(const struct evd_counted_axis *axis, struct evd_arena *arena);

/** The distance between neighbouring categories of numbers, or 0 if they have none. */
double evd_count_step(const struct evd_counted_axis *axis);

/** A number as a label prints it. In the arena. */
struct evd_text evd_count_number_text(double number, struct evd_arena *arena);

#endif
