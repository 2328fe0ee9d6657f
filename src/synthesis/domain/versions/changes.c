#include "evidenced/synthesis/domain/versions/changes.h"
#include "evidenced/synthesis/domain/counts_themes_outside/changes.h"

#include "evidenced/synthesis/domain/appraisal/changes.h"
#include "evidenced/synthesis/domain/versions/conclusions.h"
#include "evidenced/synthesis/domain/versions/steps.h"

#include <assert.h>

/* Studies. */

/* The included reports of one study. */
struct group {
    evd_uuid id;
    const struct evd_version_study *report; /* the main one, if that is included */
    bool is_retracted;                      /* any of them */
    struct group *match;                    /* the same study at the other time */
};

struct groups {
    struct group *items;
    size_t count;
    struct evd_uuid_map by_id;
};

static evd_uuid group_id(const struct evd_version_study *report) {
    return evd_uuid_is_nil(report->main_report) ? report->id : report->main_report;
}

static struct groups groups_of(const struct evd_version_summary *summary, struct evd_arena *arena) {
    struct groups groups = {.items = EVD_NEW_ARRAY(arena, struct group, summary->studies.count)};
    evd_uuid_map_init(&groups.by_id, arena, summary->studies.count + 1);
    for (size_t i = 0; i < summary->studies.count; i++) {
        const struct evd_version_study *report = &summary->studies.items[i];
        struct group *group = evd_uuid_map_get(&groups.by_id, group_id(report));
        if (group == NULL) {
            group = &groups.items[groups.count++];
            *group = (struct group){.id = group_id(report), .report = report};
            evd_uuid_map_put(&groups.by_id, group->id, group);
        }
        if (evd_uuid_equal(report->id, group->id)) group->report = report;
        group->is_retracted |= report->is_retracted;
    }
    return groups;
}

static struct evd_record_fate fate_of(const struct evd_review_pair *pair, const struct group *group) {
    const struct evd_record_fate *fate = evd_uuid_map_get(&pair->fates, group->report->id);
    return fate != NULL ? *fate : ((struct evd_record_fate){.study = group->id});
}

static void try_match(struct group *earlier, struct group *later) {
    if (later == NULL || earlier->match != NULL || later->match != NULL) return;
    earlier->match = later;
    later->match = earlier;
}

static struct evd_changed_study changed_study(const struct group *group) {
    return (struct evd_changed_study){.id = group->id,
                                      .label = group->report->label,
                                      .title = group->report->title,
                                      .is_retracted = group->is_retracted};
}

static void add_earlier(const struct evd_change_inputs *inputs, const struct group *group, const struct groups *later,
                        struct evd_review_changes *changes, struct evd_arena *arena) {
    const struct evd_record_fate fate = fate_of(&inputs->pair, group);
    const struct group *successor = group->match != NULL ? group->match : evd_uuid_map_get(&later->by_id, fate.study);
    struct evd_changed_study study = changed_study(group);
    study.is_retracted = fate.is_retracted || (group->match != NULL && group->match->is_retracted);
    study.reason = successor == NULL ? fate.drop_reason : ((struct evd_text){0});
    if (successor != NULL && !evd_uuid_equal(successor->id, group->id)) {
        study.successor = successor->id;
        study.reason = evd_text_print(arena, "Now counted with " EVD_TEXT_FMT, EVD_TEXT_ARG(successor->report->label));
    }
    if (group->match == NULL)
        changes->dropped.items[changes->dropped.count++] = study;
    else if (!evd_uuid_is_nil(study.successor))
        changes->merged.items[changes->merged.count++] = study;
    if (!study.is_retracted || group->is_retracted) return;
    study.reason = group->match == NULL ? EVD_TEXT("No longer included") : EVD_TEXT("Still included");
    changes->retracted.items[changes->retracted.count++] = study;
}

static void compare_studies(const struct evd_change_inputs *inputs, struct evd_review_changes *changes,
                            struct evd_arena *arena) {
    const struct groups earlier = groups_of(inputs->before, arena), later = groups_of(inputs->after, arena);
    changes->studies_before = (int64_t)earlier.count;
    changes->studies_after = (int64_t)later.count;
    changes->added.items = EVD_NEW_ARRAY(arena, struct evd_changed_study, later.count);
    changes->dropped.items = EVD_NEW_ARRAY(arena, struct evd_changed_study, earlier.count);
    changes->merged.items = EVD_NEW_ARRAY(arena, struct evd_changed_study, earlier.count);
    changes->retracted.items = EVD_NEW_ARRAY(arena, struct evd_changed_study, earlier.count + later.count);
    for (struct group *group = earlier.items; group < earlier.items + earlier.count; group++)
        try_match(group, evd_uuid_map_get(&later.by_id, group->id));
    for (struct group *group = earlier.items; group < earlier.items + earlier.count; group++)
        try_match(group, evd_uuid_map_get(&later.by_id, fate_of(&inputs->pair, group).study));
    for (const struct group *group = earlier.items; group < earlier.items + earlier.count; group++)
        add_earlier(inputs, group, &later, changes, arena);
    for (const struct group *group = later.items; group < later.items + later.count; group++) {
        if (group->match != NULL) continue;
        struct evd_changed_study study = changes->added.items[changes->added.count++] = changed_study(group);
        study.reason = EVD_TEXT("Newly included");
        if (group->is_retracted) changes->retracted.items[changes->retracted.count++] = study;
    }
    assert(earlier.count - changes->dropped.count + changes->added.count == later.count);
}

/* Analyses. */

static const struct evd_analysis_result *published_result(const struct evd_version_summary *summary, evd_uuid id) {
    for (size_t i = 0; i < summary->analyses.count; i++) {
        const struct evd_analysis_result *result = &summary->analyses.items[i];
        if (result->analysis != NULL && evd_uuid_equal(result->analysis->id, id)) return result;
    }
    return NULL;
}

static const struct evd_change_formats *compare_analyses(const struct evd_change_inputs *inputs,
                                                         struct evd_review_changes *changes, struct evd_arena *arena,
                                                         struct evd_arena *scratch) {
    const struct evd_analysis_plan *const plans[] = {inputs->pair.after.plan, inputs->pair.before.plan};
    const size_t most = plans[0]->analyses.count + plans[1]->analyses.count;
    struct evd_change_formats *formats = EVD_NEW_ARRAY(arena, struct evd_change_formats, most);
    changes->analyses.items = EVD_NEW_ARRAY(arena, struct evd_analysis_change, most);
    for (size_t side = 0; side < 2; side++)
        for (size_t i = 0; i < plans[side]->analyses.count; i++) {
            const evd_uuid id = plans[side]->analyses.items[i].id;
            if (side > 0 && evd_analysis_find(plans[0], id) != NULL) continue;
            const size_t at = changes->analyses.count++;
            changes->analyses.items[at] = evd_analysis_change_of(
                &inputs->pair, id, published_result(inputs->before, id), arena, scratch, &formats[at]);
        }
    return formats;
}

static void add_notes(struct evd_review_changes *changes, bool drops_former_gold, struct evd_arena *arena) {
    enum { MOST_NOTES = 4 };
    struct evd_text *notes = changes->notes.items = EVD_NEW_ARRAY(arena, struct evd_text, MOST_NOTES);
    bool has_steps = false;
    for (size_t i = 0; i < changes->analyses.count; i++)
        has_steps |= changes->analyses.items[i].steps.count > 0;
    if (has_steps)
        notes[changes->notes.count++] =
            EVD_TEXT("Each step includes the steps before it, so its size depends on their order.");
    if (drops_former_gold)
        notes[changes->notes.count++] =
            EVD_TEXT("The current software leaves the studies that screening excluded out of all analyses, counts and "
                     "themes. Earlier software kept those that a form’s stage still held.");
    if (changes->from->is_recomputed)
        notes[changes->notes.count++] = evd_text_print(
            arena,
            "Only the flow diagram of “" EVD_TEXT_FMT "” was stored. Its results were recomputed from the data of that "
            "time, and may differ from those that were published.",
            EVD_TEXT_ARG(changes->from->name));
    if (changes->to != NULL && changes->analyses.count > 0)
        notes[changes->notes.count++] = evd_text_print(
            arena, "The results of “" EVD_TEXT_FMT "” were computed from its data with the current software.",
            EVD_TEXT_ARG(changes->to->name));
}

struct evd_review_changes evd_analysis_changes_of(const struct evd_change_inputs *inputs, struct evd_arena *arena,
                                                  struct evd_arena *scratch,
                                                  const struct evd_change_formats **ret_formats) {
    struct evd_review_changes changes = {.from = inputs->from, .to = inputs->to};
    *ret_formats = compare_analyses(inputs, &changes, arena, scratch);
    return changes;
}

void evd_review_changes_complete(const struct evd_change_inputs *inputs, struct evd_review_changes *changes,
                                 struct evd_arena *arena, struct evd_arena *scratch) {
    compare_studies(inputs, changes, arena);
    evd_conclusions_compare(inputs->before, inputs->after, changes, arena);
    changes->syntheses.items = evd_synthesis_changes_of(
        (struct evd_synthesis_summaries){inputs->before->syntheses.items, inputs->before->syntheses.count},
        (struct evd_synthesis_summaries){inputs->after->syntheses.items, inputs->after->syntheses.count},
        inputs->pair.after.data->scope, arena, &changes->syntheses.count);
    evd_corrections_find(&inputs->pair, changes, arena, scratch);
    changes->appraisals = evd_appraisal_changes(&inputs->pair, arena, scratch);
    add_notes(changes, inputs->drops_former_gold, arena);
}
