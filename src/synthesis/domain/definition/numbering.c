#include "evidenced/synthesis/domain/definition/numbering.h"

#include "evidenced/records/list.h"

static bool is_digit(char byte) {
    return byte >= '0' && byte <= '9';
}

static size_t count_digits(struct evd_text text, size_t from) {
    size_t end = from;
    while (end < text.size_bytes && is_digit(text.bytes[end]))
        end++;
    return end - from;
}

struct evd_text evd_leading_number(struct evd_text name) {
    const size_t digits = count_digits(name, 0);
    size_t end = digits;
    while (end < name.size_bytes && (name.bytes[end] == '.' || is_digit(name.bytes[end])))
        end++;
    const bool is_number = digits > 0 && end > digits + 1 && end < name.size_bytes && name.bytes[end] == ' ';
    return is_number ? (struct evd_text){name.bytes, end} : (struct evd_text){0};
}

struct evd_text evd_typed_number(struct evd_text name) {
    const struct evd_text number = evd_leading_number(name);
    const size_t next = number.size_bytes + 1;
    const bool is_quantity = next < name.size_bytes && name.bytes[next] >= 'a' && name.bytes[next] <= 'z';
    return is_quantity ? ((struct evd_text){0}) : number;
}

uint64_t evd_analysis_group_of(struct evd_text number) {
    const size_t digits = count_digits(number, 0);
    uint64_t group;
    return digits > 0 && evd_text_to_u64((struct evd_text){number.bytes, digits}, &group) ? group : 0;
}

struct evd_text evd_title_without_number(struct evd_text title, struct evd_text number) {
    if (number.size_bytes == 0 || !evd_text_equal(evd_leading_number(title), number)) return title;
    return (struct evd_text){title.bytes + number.size_bytes + 1, title.size_bytes - number.size_bytes - 1};
}

static bool fits_numbering(const struct evd_analysis_plan *plan, const struct evd_analysis *stored,
                           struct evd_text number) {
    uint64_t last_group = 0;
    for (size_t i = 0; i < plan->analyses.count; i++) {
        const struct evd_text used = plan->analyses.items[i].number;
        if (evd_text_equal(used, number)) return false;
        if (evd_analysis_group_of(used) > last_group) last_group = evd_analysis_group_of(used);
    }
    const bool is_first = plan->analyses.count == 0 || stored == plan->analyses.items;
    if (last_group == 0) return is_first && evd_text_equal(number, EVD_TEXT("1.1"));
    return evd_analysis_group_of(number) > 0 && evd_analysis_group_of(number) - 1 <= last_group;
}

struct evd_text evd_analysis_number_for(const struct evd_analysis_plan *plan, const struct evd_analysis *stored,
                                        struct evd_text name) {
    const struct evd_text typed = evd_typed_number(name);
    if (typed.size_bytes > 0 && fits_numbering(plan, stored, typed)) return typed;
    return stored == NULL ? ((struct evd_text){0}) : stored->number;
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
