/* The options that choose studies. Each is named as its query parameter. */
#ifndef EVIDENCED_SRC_CTL_STUDY_FILTERS_H
#define EVIDENCED_SRC_CTL_STUDY_FILTERS_H

#include "ask.h"

#define EVD_CTL_STUDY_FILTERS                                                                                          \
    (EVD_CTL_TAKES(SEARCH_QUERY) | EVD_CTL_TAKES(STAGE_ID) | EVD_CTL_TAKES(OUTCOME) | EVD_CTL_TAKES(TAG) |             \
     EVD_CTL_TAKES(SOURCE))

/** Append those that were given to a path. */
void evd_ctl_study_filters_add(const struct evd_ctl *ctl, struct evd_buffer *path);

#endif
