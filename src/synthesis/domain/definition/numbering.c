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

/* The digits that begin at `from`, or 0. */
static uint64_t integer_at(struct evd_text text, size_t from) {
    const size_t digits = count_digits(text, from);
    uint64_t value;
    return digits > 0 && evd_text_to_u64((struct evd_text){text.bytes + from, digits}, &value) ? value : 0;
}

uint64_t evd_analysis_group_of(struct evd_text number) {
    return integer_at(number, 0);
}

/* The 8 of "4.8", or 0. */
static uint64_t position_of(struct evd_text number) {
    return integer_at(number, count_digits(number, 0) + 1);
}

struct evd_text evd_title_without_number(struct evd_text title, struct evd_text number) {
    if (number.size_bytes == 0 || !evd_text_equal(evd_leading_number(title), number)) return title;
    return (struct evd_text){title.bytes + number.size_bytes + 1, title.size_bytes - number.size_bytes - 1};
}

static bool continues_numbering(const struct evd_analysis_plan *plan, const struct evd_analysis *stored,
                                struct evd_text number) {
    const uint64_t group = evd_analysis_group_of(number), position = position_of(number);
    uint64_t last_group = 0, last_position = 0;
    if (group == 0 || position == 0) return false;
    for (size_t i = 0; i < plan->analyses.count; i++) {
        const struct evd_text used = plan->analyses.items[i].number;
        if (evd_text_equal(used, number)) return false;
        if (evd_analysis_group_of(used) > last_group) last_group = evd_analysis_group_of(used);
        if (evd_analysis_group_of(used) == group && position_of(used) > last_position)
            last_position = position_of(used);
    }
    const bool is_first = plan->analyses.count == 0 || stored == plan->analyses.items;
    return (last_group > 0 || is_first) && group - 1 <= last_group && position - 1 <= last_position;
}

struct evd_text evd_analysis_number_for(const struct evd_analysis_plan *plan, const struct evd_analysis *stored,
                                        struct evd_text name) {
    const struct evd_text proposed = evd_leading_number(name);
    const bool is_new = stored == NULL || !evd_text_equal(proposed, evd_leading_number(stored->definition->name));
    if (is_new && continues_numbering(plan, stored, proposed)) return proposed;
    return stored == NULL ? (struct evd_text){0} : stored->number;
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
