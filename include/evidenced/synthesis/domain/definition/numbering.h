/* What an analysis stores beside its definition: its number, such as "1.2", and the exclusions of an import. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_DEFINITION_NUMBERING_H
#define EVIDENCED_SYNTHESIS_DOMAIN_DEFINITION_NUMBERING_H

#include "evidenced/records/dictionary.h"

struct evd_errors;

/** Is it a group and a place in it, each from 1 to 9999, as in "1.2"? */
bool evd_analysis_number_is_valid(struct evd_text number);

/** Negative, zero or positive. Compares part by part, so "1.2" comes before "1.10". An empty number comes last. */
int evd_analysis_number_compare(struct evd_text a, struct evd_text b);

/** The 4 of "4.8", or 0. */
uint64_t evd_analysis_group_of(struct evd_text number);

/**
 * Notes an error at "/number" if a request's number is malformed, or is that of another analysis of the plan. An
 * analysis may always keep its own, because an import can repeat one.
 *
 * stored   the analysis of the plan that gets the number; NULL for a new one
 */
void evd_analysis_number_check(struct evd_text number, const struct evd_analysis_plan *plan,
                               const struct evd_analysis *stored, struct evd_errors *errors);

/** "Pain" for the title "1.2 Pain" and the number "1.2". Only for an analysis with `name_has_number`. Borrows. */
struct evd_text evd_title_without_number(struct evd_text title, struct evd_text number);

/** A title that was made from the analysis's name, with its number once at the start. Borrows, or is in the arena. */
struct evd_text evd_analysis_numbered_title(const struct evd_analysis *analysis, struct evd_text title,
                                            struct evd_arena *arena);

struct evd_numbered_name {
    struct evd_text number, name;
    bool name_has_number;
};

/**
 * What to store for an analysis that is given this number and name. Borrows from the arguments.
 *
 * A name is only text, unless an import put the analysis's number at its start. It then goes on holding the number
 * for as long as it begins with it. A former number is removed from its start: plots would go on printing it.
 *
 * stored   NULL for a new analysis
 * number   empty for none
 */
struct evd_numbered_name evd_numbered_name_of(const struct evd_analysis *stored, struct evd_text number,
                                              struct evd_text name);

/** Sorts an array of structs by the text at `offset`, which is an analysis's number. Equal ones keep their order. */
void evd_sort_by_number(void *items, size_t count, size_t item_bytes, size_t offset, struct evd_arena *arena);

#define EVD_SORT_BY_NUMBER(items, count, member, arena)                                                                \
    evd_sort_by_number(items, count, sizeof *(items), offsetof(typeof(*(items)), member), arena)

/**
 * The studies among the exclusions of `next` that an import left out: an analysis of the plan has the same exclusion,
 * with the same reason, from the import. Another reason is the authors' own. In the arena.
 */
struct evd_uuids evd_imported_exclusions_kept(const struct evd_analysis_plan *plan,
                                              const struct evd_analysis_definition *next, struct evd_arena *arena);

#endif
