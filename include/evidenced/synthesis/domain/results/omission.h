/* What an export for analysis leaves out, and why. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_OMISSION_H
#define EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_OMISSION_H

#include "evidenced/base/text.h"
#include "evidenced/base/uuid.h"
#include "evidenced/synthesis/domain/wording/review_words.h"

enum evd_omission_reason {
    EVD_NOT_OMITTED,
#define EVD_OMISSION(enumerator, code, sentence) EVD_OMITTED_##enumerator,
#include "evidenced/synthesis/domain/results/omissions.def"
#undef EVD_OMISSION
};

/* What a result is about. Parts that do not apply are empty. */
struct evd_result_subject {
    struct evd_text arm, outcome, time, subgroup;
    evd_uuid outcome_id; /* in the glossary; nil for a typed text */
};

struct evd_omission {
    enum evd_omission_reason reason;
    struct evd_result_subject subject;
    bool is_estimate;
};

/** `noGold`, … Static, and never renamed. Empty for EVD_NOT_OMITTED. */
const char *evd_omission_code(enum evd_omission_reason reason);

/** A sentence for the person, in the review's words. Static, or in the arena. */
const char *evd_omission_sentence(enum evd_omission_reason reason, struct evd_review_scope scope,
                                  struct evd_arena *arena);

#endif
