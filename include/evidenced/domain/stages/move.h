/* What a change to a study's position means for a stage that is completing or completed. Pure. */
#ifndef EVIDENCED_DOMAIN_MOVE_H
#define EVIDENCED_DOMAIN_MOVE_H

#include "evidenced/domain/stages/admission.h"

enum evd_move {
    EVD_MOVE_FREE,
    EVD_MOVE_FENCED,  /* the study enters or leaves a Completing stage */
    EVD_MOVE_REFUSED, /* a retrieval status or a link takes finished work out of a Completed stage */
    EVD_MOVE_REPORTED /* a removal, merge, split or corrected vote does so */
};

/** Finished work is a final screening outcome, a completed session or gold. */
enum evd_move evd_move_classify(const struct evd_stage_rules *rules, const struct evd_study *before,
                                const struct evd_study *after, struct evd_arena *arena);

#endif
