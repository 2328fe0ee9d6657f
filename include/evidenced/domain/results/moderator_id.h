/* The ids by which an analysis names a moderator. Pure. */
#ifndef EVIDENCED_DOMAIN_RESULTS_MODERATOR_ID_H
#define EVIDENCED_DOMAIN_RESULTS_MODERATOR_ID_H

#include "evidenced/base/text.h"

/* The ids of the moderators that no question asks. The id of an appraisal tool follows each of the last two. */
#define EVD_MODERATOR_YEAR    "$year"
#define EVD_MODERATOR_POINTS  "$points:"
#define EVD_MODERATOR_PERCENT "$percent:"

enum evd_moderator_source { EVD_MODERATOR_OF_QUESTION, EVD_MODERATOR_OF_YEAR, EVD_MODERATOR_OF_APPRAISAL };

/** Where the moderator's values come from. Any other id is that of a question. */
enum evd_moderator_source evd_moderator_source_of(struct evd_text id);

#endif
