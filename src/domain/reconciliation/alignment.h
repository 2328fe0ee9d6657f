/*
 * Lining up the candidates' unit instances. Pure.
 *
 * An instance's id is replaced by one derived from its parent and its name (NFC, case-folded, trimmed). Where a
 * candidate has several of one name, they are matched by what they refer to and then by their other answers. The
 * reviewers' own ids decide nothing.
 */
#ifndef EVIDENCED_SRC_DOMAIN_ALIGNMENT_H
#define EVIDENCED_SRC_DOMAIN_ALIGNMENT_H

#include "evidenced/domain/reconciliation/comparison.h"

/** The name in NFC and case-folded, in the arena. */
struct evd_text evd_name_folded(struct evd_text name, struct evd_arena *arena);

/** Order of answers: an instance sorts before everything below it. */
int evd_answer_outermost_first(const void *a, const void *b);

/**
 * Each candidate's answers, with options mapped and under the shared ids. The resolution's unpairings apply first, then
 * its pairs; invalid ones are noted. Uses the errors' arena.
 */
struct evd_answer **evd_align(const struct evd_comparison *comparison, const struct evd_resolution *resolution,
                              struct evd_errors *errors);

#endif
