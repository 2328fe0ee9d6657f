#include "evidenced/synthesis/domain/definition/numbering.h"

#include "evidenced/base/digits.h"
#include "evidenced/domain/error_codes.h"
#include "evidenced/records/list.h"

#include <stdlib.h>
#include <string.h>

enum { MOST_DIGITS = 4 };

uint64_t evd_analysis_group_of(struct evd_text number) {
    const size_t digits = evd_digits_at(number, 0);
    uint64_t group;
    return digits > 0 && evd_text_to_u64((struct evd_text){number.bytes, digits}, &group) ? group : 0;
}

/* The "8" of "4.8". Empty after the last part. */
static struct evd_text later_parts(struct evd_text number) {
    const size_t skipped = evd_digits_at(number, 0) + 1;
    if (skipped >= number.size_bytes) return (struct evd_text){0};
    return (struct evd_text){number.bytes + skipped, number.size_bytes - skipped};
}

static bool begins_with_part(struct evd_text number) {
    return evd_digits_at(number, 0) <= MOST_DIGITS && evd_analysis_group_of(number) > 0;
}

bool evd_analysis_number_is_valid(struct evd_text number) {
    const struct evd_text place = later_parts(number);
    return begins_with_part(number) && begins_with_part(place) && number.bytes[evd_digits_at(number, 0)] == '.' &&
           evd_digits_at(place, 0) == place.size_bytes;
}

/* The number in an old plan can have more than two parts. */
int evd_analysis_number_compare(struct evd_text a, struct evd_text b) {
    if (a.size_bytes == 0 || b.size_bytes == 0) return (a.size_bytes == 0) - (b.size_bytes == 0);
    for (; a.size_bytes + b.size_bytes > 0; a = later_parts(a), b = later_parts(b)) {
        const uint64_t of_a = evd_analysis_group_of(a), of_b = evd_analysis_group_of(b);
        if (of_a != of_b) return of_a < of_b ? -1 : 1;
    }
    return 0;
}

static void note(struct evd_errors *errors, struct evd_text message) {
    evd_errors_add(errors, EVD_TEXT("/number"), evd_error_code_name(EVD_ERROR_INVALID_ANALYSIS), message);
}

void evd_analysis_number_check(struct evd_text number, const struct evd_analysis_plan *plan,
                               const struct evd_analysis *stored, struct evd_errors *errors) {
    if (stored != NULL && stored->number.size_bytes > 0 && evd_text_equal(stored->number, number)) return;
    if (!evd_analysis_number_is_valid(number)) {
        note(errors,
             EVD_TEXT("An analysis's number is two whole numbers from 1 to 9999 joined by a point, such as 1.2."));
        return;
    }
    for (size_t i = 0; i < plan->analyses.count; i++) {
        const struct evd_analysis *other = &plan->analyses.items[i];
        if (other == stored || evd_analysis_number_compare(other->number, number) != 0) continue;
        note(errors, evd_text_print(errors->arena, "“" EVD_TEXT_FMT "” already has the number " EVD_TEXT_FMT ".",
                                    EVD_TEXT_ARG(other->definition->name), EVD_TEXT_ARG(other->number)));
        return;
    }
}

static bool begins_with_number(struct evd_text title, struct evd_text number) {
    return number.size_bytes > 0 && title.size_bytes > number.size_bytes && title.bytes[number.size_bytes] == ' ' &&
           evd_text_equal((struct evd_text){title.bytes, number.size_bytes}, number);
}

struct evd_text evd_title_without_number(struct evd_text title, struct evd_text number) {
    if (!begins_with_number(title, number)) return title;
    return (struct evd_text){title.bytes + number.size_bytes + 1, title.size_bytes - number.size_bytes - 1};
}

struct evd_numbered_name evd_numbered_name_of(const struct evd_analysis *stored, struct evd_text number,
                                              struct evd_text name) {
    if (stored == NULL || !stored->name_has_number) return (struct evd_numbered_name){.number = number, .name = name};
    if (begins_with_number(name, number))
        return (struct evd_numbered_name){.number = number, .name = name, .name_has_number = true};
    return (struct evd_numbered_name){.number = number, .name = evd_title_without_number(name, stored->number)};
}

struct evd_text evd_analysis_numbered_title(const struct evd_analysis *analysis, struct evd_text title,
                                            struct evd_arena *arena) {
    if (analysis->number.size_bytes == 0 || analysis->name_has_number) return title;
    return evd_text_print(arena, EVD_TEXT_FMT " " EVD_TEXT_FMT, EVD_TEXT_ARG(analysis->number), EVD_TEXT_ARG(title));
}

struct numbered_item {
    struct evd_text number;
    size_t place; /* as given, because qsort is not stable */
};

static int by_number_and_place(const void *left, const void *right) {
    const struct numbered_item *a = left, *b = right;
    const int order = evd_analysis_number_compare(a->number, b->number);
    return order != 0 ? order : (a->place > b->place) - (a->place < b->place);
}

void evd_sort_by_number(void *items, size_t count, size_t item_bytes, size_t offset, struct evd_arena *arena) {
    if (count < 2) return;
    const char *given = evd_arena_copy(arena, items, count * item_bytes);
    struct numbered_item *order = EVD_NEW_ARRAY(arena, struct numbered_item, count);
    for (size_t i = 0; i < count; i++) {
        order[i].place = i;
        memcpy(&order[i].number, given + i * item_bytes + offset, sizeof order[i].number);
    }
    qsort(order, count, sizeof *order, by_number_and_place);
    for (size_t i = 0; i < count; i++)
        memcpy((char *)items + i * item_bytes, given + order[i].place * item_bytes, item_bytes);
}

static bool is_imported(const struct evd_analysis_plan *plan, const struct evd_analysis_exclusion *exclusion) {
    for (size_t i = 0; i < plan->analyses.count; i++) {
        const struct evd_analysis *analysis = &plan->analyses.items[i];
        if (!evd_uuids_contain(analysis->imported_exclusions, exclusion->study)) continue;
        const struct evd_analysis_exclusion *stored =
            EVD_LIST_FIND(analysis->definition->exclusions, study, exclusion->study);
        if (stored != NULL && evd_text_equal(stored->reason, exclusion->reason)) return true;
    }
    return false;
}

struct evd_uuids evd_imported_exclusions_kept(const struct evd_analysis_plan *plan,
                                              const struct evd_analysis_definition *next, struct evd_arena *arena) {
    struct evd_uuids studies = {EVD_NEW_ARRAY(arena, evd_uuid, next->exclusions.count), 0};
    for (size_t i = 0; i < next->exclusions.count; i++)
        if (is_imported(plan, &next->exclusions.items[i]))
            studies.items[studies.count++] = next->exclusions.items[i].study;
    return studies;
}
