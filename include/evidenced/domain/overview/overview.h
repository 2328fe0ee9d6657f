/* A review's steps in order, with what waits in each for one member and for the others. Pure. */
#ifndef EVIDENCED_DOMAIN_OVERVIEW_H
#define EVIDENCED_DOMAIN_OVERVIEW_H

#include "evidenced/domain/overview/checklist.h"
#include "evidenced/domain/stages/visible_totals.h"

#define EVD_SCHEMA_FILE "domain/overview/views.def"
#include "evidenced/records/schema_declare.h"
#undef EVD_SCHEMA_FILE

/* A finding that nobody has accepted. It holds no pointer, so it can be cached. */
struct evd_open_finding {
    enum evd_checklist_kind kind;
    evd_uuid form;
    evd_uuid waits_for; /* the only member who can settle it; nil: any */
};

struct evd_open_findings {
    bool is_known;
    const struct evd_open_finding *items;
    size_t count;
};

struct evd_overview_stage {
    const struct evd_stage_rules *rules;
    const struct evd_visible_totals *totals; /* NULL: not counted */
    bool hides_sessions;                     /* as its totals were told */
    int64_t change_requests;                 /* open ones; only for administrators */
};

/* A study whose form the viewer has begun, must update, or was asked to fill in. */
struct evd_own_form {
    evd_uuid form, study;
    evd_uuid stage; /* that it was last worked on through; nil: a requested review */
    bool is_completed, is_unsaved, owes_additions;
};

struct evd_own_forms {
    struct evd_own_form *items;
    size_t count;
    bool has_more;
};

struct evd_overview_facts {
    const struct evd_membership *viewer;
    const struct evd_overview_stage *stages;
    size_t stage_count;
    bool has_studies;
    bool is_as_imported; /* the review came from a file, and has had no new study and no vote since */
    struct evd_own_forms own_forms;
    /* Only for administrators. */
    struct evd_uuids left; /* the former reviewers who have unfinished forms */
    int64_t running_imports, running_searches;
    struct evd_texts missing_files;
    int64_t unsearched; /* studies */
    bool is_search_due; /* the checks report those, and nobody has accepted that */
    int64_t pairs;
    bool has_more_pairs;
    /* Only for those who may export. */
    int64_t analyses;
    struct evd_open_findings findings;
};

/**
 * The steps that the viewer's roles can read. A step is done only if nothing waits in it, it is fully counted, and the
 * steps that supply it are done. Findings are not missed, and make no step partial, until there are final answers or
 * analyses, or nothing else is left. Also the viewer's to-do list.
 */
struct evd_overview evd_overview_of(const struct evd_overview_facts *facts, struct evd_arena *arena);

#endif
