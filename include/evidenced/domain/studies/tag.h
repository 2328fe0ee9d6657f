/* Tags: a member's labels on a study, private or shared. Pure. */
#ifndef EVIDENCED_DOMAIN_TAG_H
#define EVIDENCED_DOMAIN_TAG_H

#include "evidenced/domain/stages/admission.h"

enum { EVD_TAG_NAME_BYTES = 100, EVD_TAGS_OF_STUDY = 500, EVD_TAG_NAMES_OF_MEMBER = 500 };

/* The tags of a study and of its aliases. */
struct evd_tags {
    struct evd_tag *items;
    size_t count;
};

/** The author's tag of this name, or NULL. `record` may be NULL. Names are equal if only the case of A to Z differs. */
const struct evd_tag *evd_tag_find(const struct evd_study_tags *record, evd_uuid author, struct evd_text name);

/** The member's use of this name, or NULL. `names` may be NULL. */
const struct evd_tag_use *evd_tag_use_find(const struct evd_tag_names *names, struct evd_text name);

/** Count a tag in (`sign` 1) or out (-1). A name without uses is dropped. */
void evd_tag_names_count(struct evd_tag_names *names, const struct evd_tag *tag, int sign, struct evd_arena *arena);

/** A copy of a member's names (NULL: none) for evd_tags_share, plus those of `reserved` that fit, without uses. */
struct evd_tag_names evd_tag_names_reserve(const struct evd_tag_names *stored, evd_uuid member,
                                           struct evd_texts reserved, struct evd_arena *arena);

/** Give a study shared tags of that member, except those that exceed a limit. Repeating it changes nothing. */
void evd_tags_share(struct evd_study_tags *record, struct evd_tag_names *names, struct evd_texts added,
                    struct evd_arena *arena);

/** Make the copy fit for storing. */
void evd_tag_names_drop_unused(struct evd_tag_names *names);

/**
 * May the viewer, whose id is `id`, see the tags that others share on this study? A tag can give a verdict away, so
 * each screening that the study is in must either show the viewer its votes or need nothing more from them: they have
 * voted and so has everybody else, or it was decided without them.
 */
bool evd_shared_tags_are_visible(const struct evd_membership *viewer, evd_uuid id, const struct evd_workflow *workflow,
                                 const struct evd_study *study, struct evd_arena *arena);

/** May they see its imported notes, which can hold votes? Administrators and reconcilers may, once they see its tags.
 */
bool evd_imported_notes_are_visible(const struct evd_membership *viewer, evd_uuid id,
                                    const struct evd_workflow *workflow, const struct evd_study *study,
                                    struct evd_arena *arena);

/** Those of the study's tags that the viewer sees. */
struct evd_tags evd_tags_visible(const struct evd_membership *viewer, evd_uuid id, const struct evd_workflow *workflow,
                                 const struct evd_study *study, struct evd_tags tags, struct evd_arena *arena);

#endif
