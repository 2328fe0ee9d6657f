#include "evidenced/synthesis/domain/counts_themes_outside/changes.h"

#include "evidenced/base/uuid_map.h"
#include "evidenced/synthesis/domain/counts_themes_outside/count_values.h"
#include "evidenced/synthesis/domain/scripts/values.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "evidenced/synthesis/domain/wording/lists.h"

enum { MOST_NAMED = 10 };

#define QUOTED "“" EVD_TEXT_FMT "”"

static evd_uuid group_id(const struct evd_synthesis_group *group) {
    return evd_uuid_derive("synthesisGroup", &group->key, 1);
}

/* `other` is the same study in the other group, or NULL. */
typedef bool study_test(const struct evd_synthesis_study *study, const struct evd_synthesis_study *other);

static bool is_missing(const struct evd_synthesis_study *study, const struct evd_synthesis_study *other) {
    (void)study;
    return other == NULL;
}

static bool has_other_statements(const struct evd_synthesis_study *study, const struct evd_synthesis_study *other) {
    return other != NULL && !evd_uuid_equal(study->statements, other->statements);
}

/* " Added: A and B.", for the studies of `group` that pass the test. */
static void add_studies(const char *heading, study_test *is_named, const struct evd_synthesis_group *group,
                        const struct evd_synthesis_group *other, struct evd_buffer *out) {
    struct evd_text named[MOST_NAMED];
    struct evd_uuid_map known;
    size_t count = 0;
    evd_uuid_map_init(&known, out->arena, other->studies.count + 1);
    for (size_t i = 0; i < other->studies.count; i++)
        evd_uuid_map_put(&known, other->studies.items[i].id, &other->studies.items[i]);
    for (size_t i = 0; i < group->studies.count; i++) {
        if (!is_named(&group->studies.items[i], evd_uuid_map_get(&known, group->studies.items[i].id))) continue;
        if (count < MOST_NAMED) named[count] = group->studies.items[i].label;
        count++;
    }
    if (count == 0) return;
    evd_buffer_print(out, " %s: ", heading);
    for (size_t i = 0; i < count && i < MOST_NAMED; i++)
        evd_buffer_print(out, "%s" EVD_TEXT_FMT, evd_list_separator(i, count), EVD_TEXT_ARG(named[i]));
    if (count > MOST_NAMED) evd_buffer_print(out, " and %zu more", count - MOST_NAMED);
    evd_buffer_add_byte(out, '.');
}

/* A group that one time lacks is NULL there. */
static void compare_group(const struct evd_synthesis_group *before, const struct evd_synthesis_group *after,
                          struct evd_texts *details, struct evd_arena *arena) {
    static const struct evd_synthesis_group none;
    const struct evd_synthesis_group *earlier = before == NULL ? &none : before, *later = after == NULL ? &none : after;
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 128);
    add_studies("Added", is_missing, later, earlier, &out);
    add_studies("Removed", is_missing, earlier, later, &out);
    add_studies("With other statements", has_other_statements, later, earlier, &out);
    const bool is_in_both = before != NULL && after != NULL;
    const bool is_renamed = is_in_both && !evd_text_equal(earlier->name, later->name);
    if (is_renamed && out.size_bytes == 0 && evd_text_equal(earlier->text, later->text) &&
        evd_uuid_equal(earlier->figure, later->figure)) {
        details->items[details->count++] = evd_text_print(arena, QUOTED " was called " QUOTED ".",
                                                          EVD_TEXT_ARG(later->name), EVD_TEXT_ARG(earlier->name));
        return;
    }
    if (is_renamed) evd_buffer_print(&out, " It was called " QUOTED ".", EVD_TEXT_ARG(earlier->name));
    if (is_in_both && !evd_text_equal(earlier->text, later->text)) evd_buffer_print(&out, " Its text has changed.");
    if (is_in_both && !evd_uuid_equal(earlier->figure, later->figure)) evd_buffer_print(&out, " It is another image.");
    if (is_in_both && out.size_bytes == 0) return;
    const char *count = evd_count_studies(later->studies.count, arena), *state = " has changed";
    if (before == NULL)
        state = later->studies.count == 0 ? " is new" : evd_text_print(arena, " is new, with %s", count).bytes;
    else if (after == NULL)
        state = " no longer occurs";
    else if (earlier->studies.count != later->studies.count)
        state =
            evd_text_print(arena, " went from %s to %s", evd_count_digits(earlier->studies.count, arena), count).bytes;
    details->items[details->count++] =
        evd_text_print(arena, QUOTED "%s." EVD_TEXT_FMT, EVD_TEXT_ARG(after == NULL ? earlier->name : later->name),
                       state, EVD_TEXT_ARG(evd_buffer_text(&out)));
}

static int tag_of(const struct evd_synthesis_group *group) {
    return group->key.size_bytes == 0 ? 0 : group->key.bytes[0];
}

/* In an old version, an outcome's key is its name and not its id. */
static evd_uuid earlier_id(const struct evd_synthesis_summary *before, const struct evd_uuid_map *unmatched,
                           const struct evd_synthesis_group *group) {
    if (evd_uuid_map_get(unmatched, group_id(group)) != NULL || tag_of(group) != EVD_COUNT_KEY_OUTCOME)
        return group_id(group);
    for (size_t i = 0; i < before->groups.count; i++) {
        const struct evd_synthesis_group *each = &before->groups.items[i];
        if (tag_of(each) == EVD_COUNT_KEY_TYPED && evd_text_equal_ignoring_case(each->name, group->name))
            return group_id(each);
    }
    return group_id(group);
}

static bool is_comparable(const struct evd_synthesis_summary *before, const struct evd_synthesis_summary *after) {
    return before->left_out.size_bytes == 0 && after->left_out.size_bytes == 0;
}

static struct evd_texts details_of(const struct evd_synthesis_summary *before,
                                   const struct evd_synthesis_summary *after, struct evd_review_scope scope,
                                   struct evd_arena *arena) {
    static const struct evd_run_summary no_run;
    struct evd_texts details = {
        .items = EVD_NEW_ARRAY(arena, struct evd_text, 2 + before->groups.count + after->groups.count)};
    struct evd_uuid_map unmatched;
    if (!evd_text_equal(before->name, after->name))
        details.items[details.count++] = evd_text_print(arena, "It was called " QUOTED ".", EVD_TEXT_ARG(before->name));
    if (!is_comparable(before, after)) {
        details.items[details.count++] = evd_text_print(arena, "It cannot be compared, because it %s too large.",
                                                        after->left_out.size_bytes > 0 ? "is" : "was");
        return details;
    }
    if (!evd_text_equal(before->text, after->text))
        details.items[details.count++] =
            evd_text_print(arena, "Before: " EVD_TEXT_FMT " Now: " EVD_TEXT_FMT,
                           EVD_TEXT_ARG(before->text.size_bytes > 0 ? before->text : EVD_TEXT("No text.")),
                           EVD_TEXT_ARG(after->text.size_bytes > 0 ? after->text : EVD_TEXT("No text.")));
    evd_uuid_map_init(&unmatched, arena, before->groups.count + 1);
    for (size_t i = 0; i < before->groups.count; i++)
        evd_uuid_map_put(&unmatched, group_id(&before->groups.items[i]), &before->groups.items[i]);
    for (size_t i = 0; i < after->groups.count; i++) {
        const evd_uuid id = earlier_id(before, &unmatched, &after->groups.items[i]);
        compare_group(evd_uuid_map_get(&unmatched, id), &after->groups.items[i], &details, arena);
        evd_uuid_map_put(&unmatched, id, NULL);
    }
    for (size_t i = 0; i < before->groups.count; i++)
        if (evd_uuid_map_get(&unmatched, group_id(&before->groups.items[i])) != NULL)
            compare_group(&before->groups.items[i], NULL, &details, arena);
    if (before->run != NULL || after->run != NULL)
        evd_runs_describe_changes(before->run == NULL ? &no_run : before->run,
                                  after->run == NULL ? &no_run : after->run, scope, &details, arena);
    return details;
}

static const struct evd_synthesis_summary *find(struct evd_synthesis_summaries summaries, evd_uuid id) {
    for (size_t i = 0; i < summaries.count; i++)
        // cppcheck-suppress returnDanglingLifetime ; items points outside the struct
        if (evd_uuid_equal(summaries.items[i].id, id)) return &summaries.items[i];
    return NULL;
}

struct evd_synthesis_change *evd_synthesis_changes_of(struct evd_synthesis_summaries before,
                                                      struct evd_synthesis_summaries after,
                                                      struct evd_review_scope scope, struct evd_arena *arena,
                                                      size_t *ret_count) {
    struct evd_synthesis_change *changes =
        EVD_NEW_ARRAY(arena, struct evd_synthesis_change, before.count + after.count);
    size_t count = 0;
    for (size_t i = 0; i < after.count; i++) {
        const struct evd_synthesis_summary *later = &after.items[i], *earlier = find(before, later->id);
        struct evd_synthesis_change *change = &changes[count++];
        *change = (struct evd_synthesis_change){
            .synthesis = later->id, .name = later->name, .status = evd_name_of(EVD_ANALYSIS_ADDED)};
        if (earlier == NULL) continue;
        change->is_not_compared = !is_comparable(earlier, later);
        change->details = details_of(earlier, later, scope, arena);
        change->status = evd_name_of(change->details.count > 0 ? EVD_ANALYSIS_CHANGED : EVD_ANALYSIS_UNCHANGED);
    }
    for (size_t i = 0; i < before.count; i++)
        if (find(after, before.items[i].id) == NULL)
            changes[count++] = (struct evd_synthesis_change){.synthesis = before.items[i].id,
                                                             .name = before.items[i].name,
                                                             .status = evd_name_of(EVD_ANALYSIS_DELETED)};
    *ret_count = count;
    return changes;
}
