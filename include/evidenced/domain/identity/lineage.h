/*
 * What one publication of gold passes on to the next: its instances' keys, the outcomes that their typed names mean,
 * and its arms' earlier names. Pure. See "Ids for names" in src/domain/identity/glossary.c.
 *
 * An instance's id in gold is derived from its name, so a rename changes it. Its key does not change, because it
 * follows the reviewers' own instances.
 */
#ifndef EVIDENCED_DOMAIN_IDENTITY_LINEAGE_H
#define EVIDENCED_DOMAIN_IDENTITY_LINEAGE_H

#include "evidenced/domain/identity/glossary.h"
#include "evidenced/domain/reconciliation/comparison.h"

/* What the answers say about an instance. */
struct evd_instance_facts {
    bool is_arm, is_control;
    struct evd_uuids results;        /* of an arm, for old gold: the digests of its numbers, sorted */
    bool is_outcome;                 /* its name is that of an outcome of its form */
    bool is_judged;                  /* its name may begin with an outcome of any form */
    bool is_open;                    /* its name has not been looked up */
    bool is_old;                     /* it was named in gold that stores no ids */
    int64_t seen_seq;                /* the version of the form in which it was named; 0: unknown */
    int64_t earlier_ms, earlier_seq; /* when and in which version the first reviewer typed it; 0: unknown */
    struct evd_text arm_name;
    evd_uuid arm_name_key, list; /* of an arm: evd_name_key, and the context of the list that it is in */
};

/* Parallel arrays. A zeroed one comes before the first publication. */
struct evd_lineage {
    struct evd_gold_instance *instances;
    struct evd_instance_facts *facts;
    size_t count;
    bool has_keys; /* it is stored, or descends from one that is. Otherwise a key is the context */
};

struct evd_published_gold {
    const struct evd_definition *definition;
    const struct evd_answer *answers;
    const int64_t *written_ms; /* by answer; NULL: all at `published_ms` */
    size_t count;
    const struct evd_comparison *comparison; /* that it came from; NULL: unknown */
    int64_t published_ms;
    bool is_old;        /* it has no stored instances */
    bool needs_results; /* it is in a chain of old gold, whose arms are matched by their numbers */
};

/** The lineage of gold whose instances are stored. This function and the next borrow from their arguments. */
struct evd_lineage evd_lineage_stored(const struct evd_published_gold *gold, const struct evd_pin_map *map,
                                      struct evd_arena *arena);

struct evd_lineage evd_lineage_next(const struct evd_published_gold *gold, const struct evd_lineage *previous,
                                    struct evd_arena *arena);

/** Does the glossary go back to when each open name was typed? NULL will do if none is open. */
bool evd_lineage_can_identify(const struct evd_lineage *lineage, evd_uuid form, const struct evd_glossary *glossary);

/** Gives the open names their outcomes. */
void evd_lineage_identify(struct evd_lineage *lineage, evd_uuid form, const struct evd_glossary *glossary,
                          struct evd_arena *arena);

/** Does the unit or split question hold a judgement of bias, as the outermost one around it? */
bool evd_question_is_judged(const struct evd_definition *definition, struct evd_text question);

#endif
