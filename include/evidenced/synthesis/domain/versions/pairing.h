/* A review's data at two times, and which later study continues which earlier one. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_VERSIONS_PAIRING_H
#define EVIDENCED_SYNTHESIS_DOMAIN_VERSIONS_PAIRING_H

#include "evidenced/synthesis/domain/analysis/form_data.h"
#include "evidenced/synthesis/domain/versions/views.h"

struct evd_review_state {
    const struct evd_analysis_plan *plan;
    const struct evd_review_data *data; /* with the forms and outcomes of the analyses of both times */
};

/* What became of a record by the later time. */
struct evd_record_fate {
    evd_uuid study;              /* the main report of the record that it is merged into; often itself */
    struct evd_text drop_reason; /* empty if that record is included */
    bool is_retracted;
};

struct evd_review_pair {
    struct evd_review_state before, after;     /* both with the labels of the later time */
    const struct evd_analysis_plan *corrected; /* the earlier plan with the later units; NULL: it has them */
    struct evd_uuid_map fates; /* of the earlier records; one that it lacks is neither merged nor linked */
    int64_t before_ms;
};

/* One form's studies. No two earlier ones have the same successor. */
struct evd_form_pairing {
    const struct evd_form_data *before, *after;   /* never NULL */
    struct evd_uuid_map successors, predecessors; /* struct evd_study_data, by the id of the other */
};

struct evd_form_pairing evd_form_pairing_of(const struct evd_review_pair *pair, evd_uuid form, struct evd_arena *arena);

/** Is this later study new to the form, or were its data not final at the earlier time? */
bool evd_form_pairing_is_new(const struct evd_form_pairing *pairing, evd_uuid study);

/** The id of the earlier study's successor, or else its own. */
evd_uuid evd_form_pairing_follow(const struct evd_form_pairing *pairing, evd_uuid study);

/**
 * The earlier analysis and plan, made to fit the later data. Settings for one study follow it through a merge. The
 * later settings for new studies are added, and so are the later rules for names that no earlier study reported.
 */
struct evd_analysis_plan *evd_form_pairing_carry(const struct evd_form_pairing *pairing,
                                                 const struct evd_review_pair *pair, struct evd_analysis *analysis,
                                                 struct evd_arena *arena);

#endif
