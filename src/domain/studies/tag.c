#include "evidenced/domain/studies/tag.h"

#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/records/list.h"

#include <assert.h>

const struct evd_tag *evd_tag_find(const struct evd_study_tags *record, evd_uuid author, struct evd_text name) {
    for (size_t i = 0; record != NULL && i < record->tags.count; i++) {
        const struct evd_tag *tag = &record->tags.items[i];
        if (evd_uuid_equal(tag->author, author) && evd_text_equal_ignoring_case(tag->name, name)) return tag;
    }
    return NULL;
}

const struct evd_tag_use *evd_tag_use_find(const struct evd_tag_names *names, struct evd_text name) {
    for (size_t i = 0; names != NULL && i < names->names.count; i++)
        if (evd_text_equal_ignoring_case(names->names.items[i].name, name)) return &names->names.items[i];
    return NULL;
}

void evd_tag_names_count(struct evd_tag_names *names, const struct evd_tag *tag, int sign, struct evd_arena *arena) {
    assert(sign == 1 || sign == -1);
    const struct evd_tag_use *stored = evd_tag_use_find(names, tag->name);
    struct evd_tag_use use = {.name = tag->name};
    if (stored != NULL) use = *stored;
    use.uses += sign;
    if (tag->is_shared && use.shared_uses + sign >= 0) use.shared_uses += sign;
    if (stored != NULL || use.uses > 0) EVD_LIST_PUT(arena, names->names, stored, use.uses > 0 ? &use : NULL);
}

/* Adds the name if it is new. NULL when there is no room. */
static struct evd_tag_use *reserve(struct evd_tag_names *names, struct evd_text name) {
    assert(names->names.items != NULL);
    const struct evd_tag_use *use = evd_tag_use_find(names, name);
    if (use != NULL) return &names->names.items[use - names->names.items];
    if (names->names.count == EVD_TAG_NAMES_OF_MEMBER) return NULL;
    names->names.items[names->names.count].name = name;
    return &names->names.items[names->names.count++];
}

struct evd_tag_names evd_tag_names_reserve(const struct evd_tag_names *stored, evd_uuid member,
                                           struct evd_texts reserved, struct evd_arena *arena) {
    struct evd_tag_names names = {.base.id = member};
    if (stored != NULL) names = *stored;
    assert(names.names.count <= EVD_TAG_NAMES_OF_MEMBER);
    struct evd_tag_use *uses = EVD_NEW_ARRAY(arena, struct evd_tag_use, EVD_TAG_NAMES_OF_MEMBER);
    for (size_t i = 0; i < names.names.count; i++)
        uses[i] = names.names.items[i];
    names.names.items = uses;
    for (size_t i = 0; i < reserved.count; i++)
        (void)reserve(&names, reserved.items[i]);
    return names;
}

void evd_tags_share(struct evd_study_tags *record, struct evd_tag_names *names, struct evd_texts added,
                    struct evd_arena *arena) {
    struct evd_tag *tags = EVD_NEW_ARRAY(arena, struct evd_tag, record->tags.count + added.count);
    for (size_t i = 0; i < record->tags.count; i++)
        tags[i] = record->tags.items[i];
    record->tags.items = tags;
    for (size_t i = 0; i < added.count; i++) {
        const struct evd_tag *old = evd_tag_find(record, names->base.id, added.items[i]);
        if (old != NULL ? old->is_shared : record->tags.count == EVD_TAGS_OF_STUDY) continue;
        struct evd_tag_use *use = reserve(names, added.items[i]);
        if (use == NULL) continue;
        use->uses += old == NULL;
        use->shared_uses++;
        size_t at = old == NULL ? record->tags.count++ : (size_t)(old - tags);
        tags[at] = (struct evd_tag){.name = use->name, .author = names->base.id, .is_shared = true};
    }
}

void evd_tag_names_drop_unused(struct evd_tag_names *names) {
    size_t kept = 0;
    for (size_t i = 0; i < names->names.count; i++)
        if (names->names.items[i].uses > 0) names->names.items[kept++] = names->names.items[i];
    names->names.count = kept;
}

static bool is_past_blinding(const struct evd_membership *viewer, evd_uuid id, const struct evd_study *study,
                             const struct evd_profile *profile, struct evd_arena *arena) {
    const struct evd_profile_summary *entry = evd_screening_find(study, profile->base.id);
    const struct evd_screening_outcome *outcome = evd_screening_evaluate(entry, profile, arena);
    if (evd_screening_is_visible(viewer, study, profile->base.id, outcome)) return true;
    const struct evd_vote *own = evd_screening_vote(entry, id);
    /* A voter's access must not depend on the outcome, because that would show whether the others agreed. */
    if (own != NULL && evd_uuids_contain(outcome->inputs, own->decision))
        return evd_screening_has_planned_votes(entry, profile);
    return outcome->final.value == EVD_SCREENING_INCLUDED || outcome->final.value == EVD_SCREENING_EXCLUDED;
}

bool evd_shared_tags_are_visible(const struct evd_membership *viewer, evd_uuid id, const struct evd_workflow *workflow,
                                 const struct evd_study *study, struct evd_arena *arena) {
    struct evd_position_facts facts = evd_position_facts_of(workflow, study, arena);
    /* A removed study can be restored, and a merged one split off. */
    if (facts.is_gone) return evd_open_work_is_visible(viewer, EVD_SLOT_PROFILE, evd_uuid_nil());
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_stage_rules *rules = &workflow->stages[i];
        if (rules->profile == NULL || !evd_position_counts(evd_position_in_stage(workflow, rules, &facts, arena)))
            continue;
        if (!is_past_blinding(viewer, id, study, rules->profile, arena)) return false;
    }
    return true;
}

bool evd_imported_notes_are_visible(const struct evd_membership *viewer, evd_uuid id,
                                    const struct evd_workflow *workflow, const struct evd_study *study,
                                    struct evd_arena *arena) {
    return evd_outcomes_are_visible(viewer) && evd_shared_tags_are_visible(viewer, id, workflow, study, arena);
}

struct evd_tags evd_tags_visible(const struct evd_membership *viewer, evd_uuid id, const struct evd_workflow *workflow,
                                 const struct evd_study *study, struct evd_tags tags, struct evd_arena *arena) {
    if (tags.count == 0) return tags;
    bool sees_shared = evd_shared_tags_are_visible(viewer, id, workflow, study, arena);
    struct evd_tags visible = {.items = EVD_NEW_ARRAY(arena, struct evd_tag, tags.count)};
    for (size_t i = 0; i < tags.count; i++)
        if (evd_uuid_equal(tags.items[i].author, id) || (tags.items[i].is_shared && sees_shared))
            visible.items[visible.count++] = tags.items[i];
    return visible;
}
