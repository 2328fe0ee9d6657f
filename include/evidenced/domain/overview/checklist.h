/*
 * The findings of the checks before publishing. Pure.
 *
 * A finding's *key* is a digest of its cases, in any order: of their kind, their cause, the ids of their subjects, and
 * the numbers whose change should reopen it. A dismissal stores the key, so it ends when one of those changes, and
 * outlasts every rename and rewording. So put no name and no sentence into a case's `cause` or digests.
 *
 * The cases of a grouped kind are one finding if they have the same cause, stage, form or analysis, and subjects. So
 * those must determine the detail. Other cases are one finding only if they have the same key.
 */
#ifndef EVIDENCED_DOMAIN_OVERVIEW_CHECKLIST_H
#define EVIDENCED_DOMAIN_OVERVIEW_CHECKLIST_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/records/dictionary.h"

enum evd_checklist_kind {
#define EVD_CHECKLIST_KIND(enumerator, ...) EVD_CHECKLIST_##enumerator,
#include "evidenced/domain/overview/checklist.def"
#undef EVD_CHECKLIST_KIND
    EVD_CHECKLIST_KINDS
};

enum {
    EVD_MOST_FINDINGS_OF_KIND = 200, /* one more finding holds all further cases */
    EVD_MOST_NAMED_STUDIES = 100,    /* that one finding names */
    EVD_FINDING_DETAIL_BYTES = 2000
};

struct evd_checklist_entry {
    const char *name, *title, *effect;
    bool is_grouped;
};

extern const struct evd_checklist_entry evd_checklist_kinds[EVD_CHECKLIST_KINDS];

/* One observation. All but the kind is optional. */
struct evd_checklist_case {
    enum evd_checklist_kind kind;
    evd_uuid stage, form, analysis, study;
    const char *cause; /* static: a code that tells the findings of one kind apart */
    evd_uuid subjects; /* a digest of the ids and numbers behind what the detail names */
    evd_uuid facts;    /* a digest of whatever else it rests on */
    evd_uuid problems; /* more facts, which are in no id of old_finding_ids.h */
    evd_uuid
        likeness; /* groups it instead of `subjects`, where each study has its own: a digest of codes and typed names */
    struct evd_text heading; /* such as an analysis's name; the finding's detail is "HEADING: DETAIL" */
    struct evd_text detail;
    struct evd_text fact;    /* the detail without heading and advice, where that is shorter or clearer */
    struct evd_text outcome; /* the label of the one that it is about */
    evd_uuid table;
    struct evd_text row; /* the id of a row in that summary of findings */
    evd_uuid waits_for;  /* the only member who can settle it */
    /* For old_finding_ids.h. The first two replace the finding's detail and the facts there. */
    struct evd_text old_detail;
    evd_uuid old_facts;
    bool is_detail_by_role; /* it differs between callers */
};

struct evd_finding_ids {
    evd_uuid key, old_id;
    evd_uuid old_key;  /* the key without its cases' `problems` */
    evd_uuid joint_id; /* the old id of a finding that also held other cases, or nil */
};

struct evd_checklist_finding {
    struct evd_finding_ids ids;
    evd_uuid stage, form, analysis, table, waits_for;
    const evd_uuid *old_group; /* the old id of the group that held all its cases, or NULL */
    const char *cause;
    struct evd_text detail, heading, fact, outcome, row;
    int64_t study_count;
    struct evd_uuids studies; /* the first EVD_MOST_NAMED_STUDIES */
    evd_uuid last_study;
};

/* Cases that are kept to be added later. Starts zeroed but for the arena. */
struct evd_recorded_cases {
    struct evd_arena *arena;
    struct evd_recorded_case *first, *last;
};

struct evd_checklist {
    struct evd_recorded_cases *recording; /* while it is not NULL, cases go there instead */
    struct evd_checklist_finding *findings[EVD_CHECKLIST_KINDS][EVD_MOST_FINDINGS_OF_KIND + 1];
    size_t counts[EVD_CHECKLIST_KINDS];
    struct evd_uuid_map by_group, old_groups;
    struct evd_uuid_map named; /* has a value for each study in any `studies` */
};

struct evd_checklist *evd_checklist_new(struct evd_arena *arena);

/** Copies what it keeps. Consecutive cases of a finding that have one study count it once. */
void evd_checklist_add(struct evd_checklist *checklist, struct evd_checklist_case observed);

void evd_checklist_add_recorded(struct evd_checklist *checklist, const struct evd_recorded_cases *cases);

/** After the last case. Completes the findings' ids. */
void evd_checklist_finish(struct evd_checklist *checklist);

/** Add to a digest of facts, which starts as nil. The order does not matter. */
void evd_checklist_add_fact(evd_uuid *digest, struct evd_text fact);

void evd_checklist_add_id(evd_uuid *digest, evd_uuid id);
/** `role` tells it from the other numbers of the digest. */
void evd_checklist_add_number(evd_uuid *digest, const char *role, int64_t number);

/** A digest of one fact. */
evd_uuid evd_checklist_fact(struct evd_text fact);

/** The ids of a finding that consists of only this case. The case must have no heading. */
struct evd_finding_ids evd_checklist_finding_ids(struct evd_checklist_case observed);

/** The id of the acceptance that is stored under a finding's key or old id. */
evd_uuid evd_acceptance_id(evd_uuid project, evd_uuid finding);

#endif
