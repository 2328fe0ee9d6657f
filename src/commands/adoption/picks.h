/* The lead's choices for doubtful rows: pick=12=STUDY,15=new,16=skip. */
#ifndef EVIDENCED_SRC_COMMANDS_ADOPTION_PICKS_H
#define EVIDENCED_SRC_COMMANDS_ADOPTION_PICKS_H

#include "evidenced/workflow/outcomes.h"

extern const struct evd_parameter evd_parameter_load_pick;

struct evd_picks {
    struct evd_pick {
        int64_t row;
        evd_uuid study;      /* nil: a new one */
        bool skips;          /* the row is left out */
        evd_uuid first_name; /* of the first row that found `study`, with or without a pick */
        bool has_second_name;
    } * items;
    size_t count;
};

/** In the request's arena. Malformed for a bad pick, or for two of one row. */
struct evd_outcome evd_picks_parse(struct evd_call *call, struct evd_picks *ret_picks);

/** NULL when the row has none. */
const struct evd_pick *evd_picks_find(struct evd_picks picks, int64_t row);

bool evd_picks_skip(struct evd_picks picks, int64_t row);

/**
 * Note that a row of this name has found the study. Returns the row of the study's first pick when it gets its second
 * name, and otherwise 0.
 */
int64_t evd_picks_note_row(struct evd_picks *picks, evd_uuid study, struct evd_text name);

#endif
