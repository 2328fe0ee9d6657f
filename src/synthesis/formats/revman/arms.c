/* The names of an analysis's two arms. Authors often leave the labels that RevMan proposes. */
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/results/control_name.h"
#include "synthesis/formats/revman/revman.h"

#include <assert.h>

static const char PLACEHOLDER[] = "[Not identical]"; /* RevMan Web's, where a comparison's analyses differ */

static bool is_default_comparator(struct evd_text label) {
    return is_listed(label, "|Control|Comparator");
}

bool evd_revman_are_default_arms(const struct evd_text groups[2]) {
    return evd_name_is_default_intervention(groups[0]) && is_default_comparator(groups[1]);
}

/* "Sensitivity analysis: zinc versus placebo: adults" names two arms. A title that starts with the control does not. */
static bool arms_in_title(struct evd_text title, struct evd_text ret_arms[2]) {
    static const char *const links[] = {" versus ", " vs. ", " vs ", " compared with ", " compared to "};
    for (size_t i = 0; i < EVD_COUNT_OF(links); i++) {
        struct evd_text first = head(title, find(title, links[i]));
        const struct evd_text rest = tail(title, first.size_bytes + strlen(links[i]));
        while (contains(first, ": "))
            first = tail(first, find(first, ": ") + strlen(": "));
        ret_arms[0] = strip(first);
        ret_arms[1] = strip(head(head(rest, find(rest, ": ")), find(rest, " - ")));
        if (ret_arms[0].size_bytes > 0 && ret_arms[1].size_bytes > 0)
            return !contains(rest, links[i]) && !evd_name_is_control(ret_arms[0], EVD_CONTEXT_ARM_NAME);
    }
    return false;
}

static struct evd_revman_arms labels_of(const struct evd_revman_analysis *analysis, struct evd_arena *arena) {
    struct evd_text groups[] = {analysis->groups[0], analysis->groups[1]}, titled[2];
    const bool is_corrected = evd_revman_correct_groups(groups, arena);
    const bool has_title = arms_in_title(analysis->comparison, titled);
    for (size_t i = 0; i < 2; i++)
        if (equals(groups[i], PLACEHOLDER)) groups[i] = has_title ? titled[i] : EVD_TEXT("");
    return (struct evd_revman_arms){.intervention = groups[0], .comparator = groups[1], .is_corrected = is_corrected};
}

/* The labels of all that name an intervention. NULL if they differ, or the title does not confirm them: it must name
 * that intervention, or begin with it if most have these labels. */
static const struct evd_revman_arms *shared_labels(const struct evd_revman_arms *all, size_t count,
                                                   struct evd_text title) {
    const struct evd_revman_arms *shared = NULL;
    struct evd_text titled[2];
    size_t named = 0;
    for (const struct evd_revman_arms *each = all; each < all + count; each++) {
        if (evd_name_is_default_intervention(each->intervention)) continue;
        if (named++ == 0) shared = each;
        if (!evd_text_equal_ignoring_case(each->intervention, shared->intervention) ||
            !evd_text_equal_ignoring_case(each->comparator, shared->comparator))
            return NULL;
    }
    if (shared == NULL || !arms_in_title(title, titled)) return NULL;
    const struct evd_text confirming = 2 * named > count ? head(titled[0], shared->intervention.size_bytes) : titled[0];
    return evd_text_equal_ignoring_case(confirming, shared->intervention) ? shared : NULL;
}

static void replace_defaults(struct evd_revman_arms *arms, const struct evd_revman_arms *shared,
                             struct evd_text title) {
    struct evd_text titled[2];
    if (!evd_name_is_default_intervention(arms->intervention)) return;
    const bool is_default = is_default_comparator(arms->comparator);
    if (shared != NULL && (is_default || evd_text_equal_ignoring_case(arms->comparator, shared->comparator))) {
        arms->intervention = shared->intervention;
        arms->comparator = shared->comparator;
    } else if (is_default && arms_in_title(title, titled)) {
        arms->intervention = titled[0];
        arms->comparator = titled[1];
    }
}

/* The name that an earlier comparison gave the label in one of these studies, or NULL. */
static struct evd_text *earlier_name(struct evd_revman_builder *builder, const struct evd_revman_analysis *analysis,
                                     struct evd_text label) {
    const struct evd_revman_row *rows = EVD_REVMAN_ITEMS(analysis->rows, struct evd_revman_row);
    struct evd_text *name = NULL;
    for (size_t i = 0; name == NULL && i < EVD_REVMAN_COUNT(analysis->rows, struct evd_revman_row); i++)
        name =
            evd_uuid_map_get(&builder->named, evd_revman_key(builder, "default arm in", rows[i].study->index, label));
    return name;
}

static void remember_name(struct evd_revman_builder *builder, const struct evd_revman_analysis *analysis,
                          struct evd_text label, struct evd_text *name) {
    const struct evd_revman_row *rows = EVD_REVMAN_ITEMS(analysis->rows, struct evd_revman_row);
    for (size_t i = 0; i < EVD_REVMAN_COUNT(analysis->rows, struct evd_revman_row); i++) {
        evd_uuid_map_put(&builder->named, evd_revman_key(builder, "default arm", 0, label), name);
        evd_uuid_map_put(&builder->named, evd_revman_key(builder, "default arm in", rows[i].study->index, label), name);
    }
}

/* "Treatment" in two comparisons is one intervention only if they share a study. */
static void separate_default(struct evd_revman_builder *builder, const struct evd_revman_analysis *const *analyses,
                             struct evd_revman_arms *all, size_t count) {
    size_t first = 0;
    while (first < count && !evd_name_is_default_intervention(all[first].intervention))
        first++;
    if (first == count) return;
    const struct evd_text label = all[first].intervention;
    struct evd_text *name = NULL;
    for (size_t i = first; name == NULL && i < count; i++)
        name = earlier_name(builder, analyses[i], label);
    if (name == NULL) {
        const struct evd_text number = until(analyses[first]->number, ".");
        name = evd_arena_copy(builder->arena, &label, sizeof label);
        if (evd_uuid_map_get(&builder->named, evd_revman_key(builder, "default arm", 0, label)) != NULL)
            *name = evd_text_print(builder->arena, EVD_TEXT_FMT " (comparison " EVD_TEXT_FMT ")", EVD_TEXT_ARG(label),
                                   EVD_TEXT_ARG(number));
    }
    for (size_t i = first; i < count; i++) {
        if (!evd_text_equal_ignoring_case(all[i].intervention, label)) continue;
        all[i].intervention = *name;
        remember_name(builder, analyses[i], label, name);
    }
}

const struct evd_revman_arms *evd_revman_arms_of(struct evd_revman_builder *builder,
                                                 const struct evd_revman_analysis *const *analyses, size_t count) {
    struct evd_arena *arena = builder->arena;
    assert(count > 0);
    struct evd_revman_arms *all = EVD_NEW_ARRAY(arena, struct evd_revman_arms, count);
    for (size_t i = 0; i < count; i++)
        all[i] = labels_of(analyses[i], arena);
    const struct evd_revman_arms *shared = shared_labels(all, count, analyses[0]->comparison);
    for (size_t i = 0; i < count; i++) {
        replace_defaults(&all[i], shared, analyses[i]->comparison);
        if (all[i].intervention.size_bytes == 0) all[i].intervention = EVD_TEXT("Experimental");
        if (all[i].comparator.size_bytes == 0) all[i].comparator = EVD_TEXT("Control");
    }
    separate_default(builder, analyses, all, count);
    return all;
}
