/* Needed for plans that releases up to 0.9.0 stored. */
#include "evidenced/synthesis/migrations/readers/old_numbers.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/digits.h"
#include "evidenced/records/keys.h"

/* The "1.2" of "1.2 Pain", but also the "2.5" of "2.5 mg". Empty for another name. */
static struct evd_text leading_number(struct evd_text name) {
    const size_t digits = evd_digits_at(name, 0);
    size_t end = digits;
    while (end < name.size_bytes && name.bytes[end] == '.')
        end += 1 + evd_digits_at(name, end + 1);
    const bool is_number = digits > 0 && end > digits + 1 && end < name.size_bytes && name.bytes[end] == ' ';
    return is_number ? ((struct evd_text){name.bytes, end}) : ((struct evd_text){0});
}

/* As leading_number, for a name that a person typed. Empty if a lower-case letter follows, as in "2.5 mg". */
static struct evd_text typed_number(struct evd_text name) {
    const struct evd_text number = leading_number(name);
    const size_t next = number.size_bytes + 1;
    const bool is_quantity = next < name.size_bytes && name.bytes[next] >= 'a' && name.bytes[next] <= 'z';
    return is_quantity ? ((struct evd_text){0}) : number;
}

static bool has_reason_of_import(const struct evd_analysis_exclusion *exclusion) {
    return evd_text_equal(evd_text_trim(exclusion->reason),
                          EVD_TEXT("The imported review has its result only in another comparison"));
}

bool evd_plan_lacks_numbers(const struct evd_analysis_plan *plan) {
    for (size_t i = 0; plan->numbered_seq != plan->seq && i < plan->analyses.count; i++) {
        const struct evd_analysis_definition *definition = plan->analyses.items[i].definition;
        if (leading_number(definition->name).size_bytes > 0) return true;
        for (size_t at = 0; at < definition->exclusions.count; at++)
            if (has_reason_of_import(&definition->exclusions.items[at])) return true;
    }
    return false;
}

/* An import derived the ids of its analyses from the form and their positions. */
static bool was_imported(const struct evd_analysis *analysis) {
    const evd_uuid form = analysis->definition->form;
    for (size_t at = 0; at < EVD_LIMIT_ANALYSES; at++)
        if (evd_uuid_equal(analysis->id, evd_made_id("analysis", form, form, at))) return true;
    return false;
}

static struct evd_text number_of(const struct evd_analysis *analysis) {
    const struct evd_text name = analysis->definition->name, typed = typed_number(name);
    if (analysis->number.size_bytes > 0) return analysis->number;
    return typed.size_bytes == 0 && leading_number(name).size_bytes > 0 && was_imported(analysis) ? leading_number(name)
                                                                                                  : typed;
}

/* Do the names begin with distinct numbers? A name may also begin with a dose, so the first must be 1.1 or RevMan's. */
static bool names_have_numbers(const struct evd_analysis_plan *plan, const struct evd_project_origin *origin) {
    const struct evd_analysis *first = plan->analyses.items;
    if (plan->analyses.count == 0 || number_of(first).size_bytes == 0) return false;
    for (const struct evd_analysis *each = first; each < first + plan->analyses.count; each++)
        for (const struct evd_analysis *other = first; other < each && number_of(each).size_bytes > 0; other++)
            if (evd_text_equal(number_of(other), number_of(each))) return false;
    return first->number.size_bytes > 0 || evd_text_equal(number_of(first), EVD_TEXT("1.1")) ||
           (origin != NULL && origin->kind.value != EVD_ORIGIN_SHEET && was_imported(first));
}

/* An analysis that 0.9.0 only carried over from a plan of this release has its number already. */
static void take_number(struct evd_analysis *analysis) {
    if (analysis->number.size_bytes > 0) return;
    analysis->number = number_of(analysis);
    analysis->name_has_number = analysis->number.size_bytes > 0;
}

static struct evd_uuids imported_exclusions_of(const struct evd_analysis_definition *definition,
                                               struct evd_arena *arena) {
    struct evd_uuids studies = {EVD_NEW_ARRAY(arena, evd_uuid, definition->exclusions.count), 0};
    for (size_t i = 0; i < definition->exclusions.count; i++)
        if (has_reason_of_import(&definition->exclusions.items[i]))
            studies.items[studies.count++] = definition->exclusions.items[i].study;
    return studies;
}

const struct evd_analysis_plan *evd_plan_with_numbers(const struct evd_analysis_plan *plan,
                                                      const struct evd_project_origin *origin,
                                                      struct evd_arena *arena) {
    struct evd_analysis_plan *copy = evd_arena_copy(arena, plan, sizeof *plan);
    const bool are_numbered = names_have_numbers(plan, origin);
    copy->analyses.items =
        evd_arena_copy(arena, plan->analyses.items, plan->analyses.count * sizeof *plan->analyses.items);
    for (struct evd_analysis *each = copy->analyses.items; each < copy->analyses.items + copy->analyses.count; each++) {
        if (are_numbered) take_number(each);
        each->imported_exclusions = imported_exclusions_of(each->definition, arena);
    }
    return copy;
}
