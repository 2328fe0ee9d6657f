/* The filter of the studies list: what the request asks for, and whether a study matches it as it is now. */
#ifndef EVIDENCED_SRC_COMMANDS_STUDY_FILTER_H
#define EVIDENCED_SRC_COMMANDS_STUDY_FILTER_H

#include "evidenced/domain/stages/admission.h"
#include "evidenced/index/study_index.h"
#include "evidenced/runtime/call.h"
#include "evidenced/runtime/parameter.h"
#include "evidenced/workflow/study_sources.h"

extern const struct evd_parameter evd_parameter_outcome, evd_parameter_vote, evd_parameter_gold_state,
    evd_parameter_tag, evd_parameter_import, evd_parameter_removed, evd_parameter_found_in;

#define EVD_FILTER_PARAMETERS                                                                                          \
    &evd_parameter_outcome, &evd_parameter_vote, &evd_parameter_gold_state, &evd_parameter_tag, &evd_parameter_import, \
        &evd_parameter_removed, &evd_parameter_found_in

struct evd_study_filter {
    const struct evd_workflow *workflow;
    const struct evd_stage_rules *rules;                             /* NULL: no stage is named */
    struct evd_facet_condition conditions[EVD_INDEX_CONDITIONS - 2]; /* a count adds two */
    size_t condition_count;
    bool is_removed, by_tag, by_gold;
    const struct evd_source_imports *imports; /* NULL: it names neither an import nor a source */
    struct evd_uuids source_imports;          /* those with the source's name */
    bool by_source;
    bool needs_records;             /* the conditions select too much, even apart from blinded tags */
    evd_uuid own_tag;               /* the facet of the tag, if the caller set it */
    enum evd_gold_state gold_state; /* none: any */
};

/** Malformed, naming the parameter. */
struct evd_outcome evd_bad_parameter(struct evd_call *call, const char *name, const char *why);

/** The checks that need no records. */
struct evd_outcome evd_study_filter_check(struct evd_call *call);

/** NotFound for an unknown stage, Refused where blinding hides what is asked, Malformed where the stage lacks it. */
struct evd_outcome evd_study_filter_of(struct evd_call *call, const struct evd_workflow *workflow,
                                       struct evd_study_filter *ret_filter);

/** Reads the studies. In the result, each one that is missing or does not match for the caller is NULL. */
const struct evd_study **evd_study_filter_read(struct evd_call *call, const struct evd_study_filter *filter,
                                               struct evd_uuids ids);

#endif
