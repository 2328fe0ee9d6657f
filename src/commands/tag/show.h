#ifndef EVIDENCED_SRC_COMMANDS_TAG_SHOW_H
#define EVIDENCED_SRC_COMMANDS_TAG_SHOW_H

#include "commands/support.h"
#include "evidenced/domain/studies/tag.h"

/** Those of a study's tags that the caller sees, sorted, each name once. */
struct evd_tag_list evd_tags_show(struct evd_call *call, const struct evd_workflow *workflow,
                                  const struct evd_study *study, struct evd_tags tags);

#endif
