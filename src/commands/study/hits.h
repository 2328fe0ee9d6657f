#ifndef EVIDENCED_SRC_COMMANDS_STUDY_HITS_H
#define EVIDENCED_SRC_COMMANDS_STUDY_HITS_H

#include "commands/support.h"
#include "evidenced/domain/search/query.h"

/** Set the view's `hits`: where its texts match the query, in UTF-16 code units as a browser counts them. */
void evd_study_view_add_hits(struct evd_study_view *view, const struct evd_search_query *query,
                             struct evd_arena *arena);

#endif
