#include "evidenced/domain/reconciliation/arm_lineup.h"

#include "domain/reconciliation/alignment.h"
#include "evidenced/records/list.h"

#include <assert.h>

static bool lineups_equal(const struct evd_arm_lineup *a, const struct evd_arm_lineup *b) {
    if (a == NULL || b == NULL) return a == b;
    if (a->by_control != b->by_control || a->links.count != b->links.count) return false;
    for (size_t i = 0; i < a->links.count; i++)
        if (!evd_uuid_equal(a->links.items[i].arm, b->links.items[i].arm) ||
            !evd_uuid_equal(a->links.items[i].joins, b->links.items[i].joins))
            return false;
    return true;
}

bool evd_bases_compare_alike(const struct evd_resolution_basis *a, const struct evd_resolution_basis *b) {
    return evd_basis_rules(a) == evd_basis_rules(b) && lineups_equal(a->arms, b->arms) &&
           evd_uuids_match(a->inputs, b->inputs);
}

static const struct evd_alignment *align_by_name(struct evd_comparison comparison, struct evd_arena *arena) {
    static const struct evd_resolution none;
    comparison.arms = NULL;
    return evd_align(&comparison, &none, arena);
}

/* author: nil for a name that anybody in the list may have. */
static evd_uuid listed_name_key(evd_uuid author, evd_uuid list, struct evd_text folded_name) {
    const struct evd_text parts[] = {evd_uuid_part(&author), evd_uuid_part(&list), folded_name};
    return evd_uuid_derive("listedArm", parts, 3);
}

bool evd_arm_names_differ(const struct evd_comparison *comparison, struct evd_arena *arena) {
    const struct evd_arena_mark mark = evd_arena_mark(arena);
    const struct evd_alignment *alignment = align_by_name(*comparison, arena);
    struct evd_uuid_map ids;
    size_t arm_count = 0, id_count = 0;
    evd_uuid_map_init(&ids, arena, alignment->placement_count + 1);
    for (size_t i = 0; i < alignment->placement_count; i++) {
        struct evd_placement *each = &alignment->placements[i];
        if (each->arm == NULL) continue;
        arm_count++;
        id_count += evd_uuid_map_get(&ids, each->ids[EVD_STEP_MATCHED]) == NULL;
        evd_uuid_map_put(&ids, each->ids[EVD_STEP_MATCHED], each);
    }
    evd_arena_rewind(arena, mark);
    return arm_count < id_count * comparison->candidate_count;
}

struct linking {
    const struct evd_alignment *before, *after;
    struct evd_uuid_map earlier_names; /* the arms of `before`, by list and name */
    struct evd_uuid_map own_names;     /* the arms of `after`, by author, list and name */
    struct evd_uuid_map leaders;       /* by an arm's id in `before`: the present arm that the others join */
    struct evd_uuid_map followed;      /* by an arm's id in `after`: the leader of a reviewer who has that name */
};

static struct evd_uuid_map index_names(const struct evd_alignment *alignment, bool is_by_author,
                                       struct evd_arena *arena) {
    struct evd_uuid_map names;
    evd_uuid_map_init(&names, arena, alignment->placement_count + 1);
    for (size_t i = 0; i < alignment->placement_count; i++) {
        const struct evd_entered_arm *arm = alignment->placements[i].arm;
        if (arm == NULL) continue;
        evd_uuid_map_put(&names,
                         listed_name_key(is_by_author ? arm->author : evd_uuid_nil(), arm->list, arm->folded_name),
                         &alignment->placements[i]);
    }
    return names;
}

/* The same arm in the earlier comparison. NULL if it is new, has become another arm, or is no arm. */
static const struct evd_placement *earlier_self(const struct linking *linking, const struct evd_placement *now) {
    const struct evd_placement *was = evd_uuid_map_get(&linking->before->by_origin, now->origin);
    if (now->arm == NULL || was == NULL || was->arm == NULL) return NULL;
    if (evd_text_equal(now->arm->folded_name, was->arm->folded_name)) return was;
    const struct evd_placement *holder = evd_uuid_map_get(
        &linking->earlier_names, listed_name_key(evd_uuid_nil(), was->arm->list, now->arm->folded_name));
    const bool takes_name =
        holder != NULL && !evd_uuid_equal(holder->ids[EVD_STEP_SEPARATED], was->ids[EVD_STEP_SEPARATED]);
    return takes_name || now->arm->is_control != was->arm->is_control ? NULL : was;
}

/* The arm whose name gives the earlier id leads, so that the final answers keep their places. */
static bool leads_before(const struct evd_placement *a, const struct evd_placement *b, evd_uuid earlier_id) {
    const bool keeps[] = {evd_uuid_equal(a->ids[EVD_STEP_MATCHED], earlier_id),
                          evd_uuid_equal(b->ids[EVD_STEP_MATCHED], earlier_id)};
    if (keeps[0] != keeps[1]) return keeps[0];
    const int order = evd_text_compare(a->arm->folded_name, b->arm->folded_name);
    return (order != 0 ? order : evd_uuid_compare(a->origin, b->origin)) < 0;
}

static void choose_leaders(struct linking *linking) {
    struct evd_placement *const first = linking->after->placements, *const end =
                                                                        first + linking->after->placement_count;
    for (struct evd_placement *now = first; now < end; now++) {
        const struct evd_placement *was = earlier_self(linking, now);
        if (was == NULL) continue;
        const struct evd_placement *leader = evd_uuid_map_get(&linking->leaders, was->ids[EVD_STEP_SEPARATED]);
        if (leader == NULL || leads_before(now, leader, was->ids[EVD_STEP_MATCHED]))
            evd_uuid_map_put(&linking->leaders, was->ids[EVD_STEP_SEPARATED], now);
    }
    for (const struct evd_placement *now = first; now < end; now++) {
        const struct evd_placement *was = earlier_self(linking, now);
        if (was == NULL) continue;
        evd_uuid_map_put(&linking->followed, now->ids[EVD_STEP_MATCHED],
                         evd_uuid_map_get(&linking->leaders, was->ids[EVD_STEP_SEPARATED]));
    }
}

/* A newcomer's arm goes where its namesake goes. */
static const struct evd_placement *leader_of(const struct linking *linking, const struct evd_placement *now) {
    const struct evd_placement *was = earlier_self(linking, now);
    return was != NULL ? evd_uuid_map_get(&linking->leaders, was->ids[EVD_STEP_SEPARATED])
                       : evd_uuid_map_get(&linking->followed, now->ids[EVD_STEP_MATCHED]);
}

/* Has the author of `own` an arm in its list that is called like `other`? Then the names say where each belongs. */
static bool has_name_of(const struct linking *linking, const struct evd_entered_arm *own,
                        const struct evd_entered_arm *other) {
    return evd_uuid_map_get(&linking->own_names, listed_name_key(own->author, own->list, other->folded_name)) != NULL;
}

static int by_arm(const void *a, const void *b) {
    return evd_uuid_compare(((const struct evd_arm_link *)a)->arm, ((const struct evd_arm_link *)b)->arm);
}

void evd_lineup_link(struct evd_arm_lineup *lineup, const struct evd_comparison *before,
                     const struct evd_comparison *after, struct evd_arena *arena) {
    assert(before->alignment != NULL);
    struct linking linking = {.before = before->alignment, .after = align_by_name(*after, arena)};
    const size_t most = linking.after->placement_count + 1;
    linking.earlier_names = index_names(linking.before, false, arena);
    linking.own_names = index_names(linking.after, true, arena);
    evd_uuid_map_init(&linking.leaders, arena, most);
    evd_uuid_map_init(&linking.followed, arena, most);
    choose_leaders(&linking);
    struct evd_arm_link *links = EVD_NEW_ARRAY(arena, struct evd_arm_link, most);
    size_t count = 0;
    for (size_t i = 0; i < linking.after->placement_count; i++) {
        const struct evd_placement *now = &linking.after->placements[i], *leader = leader_of(&linking, now);
        if (leader == NULL || has_name_of(&linking, now->arm, leader->arm) ||
            has_name_of(&linking, leader->arm, now->arm))
            continue;
        links[count++] = (struct evd_arm_link){.arm = now->origin, .joins = leader->origin};
    }
    qsort(links, count, sizeof *links, by_arm);
    lineup->links.items = count == 0 ? NULL : links;
    lineup->links.count = count < EVD_LIMIT_INSTANCE_PAIRS ? count : EVD_LIMIT_INSTANCE_PAIRS;
}
