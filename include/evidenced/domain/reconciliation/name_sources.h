/* Who gave a final instance its name. Gold does not record which of the reviewers' instances it was made from. Pure. */
#ifndef EVIDENCED_DOMAIN_NAME_SOURCES_H
#define EVIDENCED_DOMAIN_NAME_SOURCES_H

#include "evidenced/domain/forms/elements.h"

/** As the comparison lines instances up: ignoring case and outer spaces. */
bool evd_instance_names_agree(struct evd_text a, struct evd_text b, struct evd_arena *scratch);

struct evd_name_sources {
    const struct evd_annotation_revision **items;
    size_t count;
};

/**
 * For each element of `gold`, the answers that named it, in the arena. Only outermost instances have any.
 *
 * They are those of the reviewers' namesakes that share the most answers with it. Each serves one final instance.
 * Gold's own answer stands in if there is none, or if the reconciler renamed the instance.
 *
 * inputs    the reviewers' answers, arranged by the dataset of `gold`; one may be empty
 */
struct evd_name_sources *evd_name_sources_find(evd_uuid task, const struct evd_elements *gold,
                                               const struct evd_elements *inputs, size_t input_count,
                                               struct evd_arena *arena);

#endif
