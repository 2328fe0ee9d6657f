/* The words of a recipe, and what its readers ask of it. */
#include "synthesis/formats/sheets/recipe.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/base/ascii.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/results/effect_measure.h"
#include "formats/scan.h"

#include <stdlib.h>

enum { LETTERS = 26 };

const char *const evd_part_mark_names[EVD_PART_MARKS] = {"fallback", "lenient", "maybeSquared",
                                                         "maybeLog", "ofLog",   "maybeOfMeans"};

static const struct {
    const char *id, *label;
} roles[EVD_COLUMN_ROLES] = {
#define EVD_COLUMN_ROLE(name, id, label) {id, label},
#include "synthesis/formats/sheets/roles.def"
#undef EVD_COLUMN_ROLE
};

const char *evd_role_id(enum evd_column_role role) {
    return roles[role].id;
}

const char *evd_role_label(enum evd_column_role role) {
    return roles[role].label;
}

int evd_role_named(struct evd_text id) {
    int role = 0;
    while (role < EVD_COLUMN_ROLES && !equals(id, roles[role].id))
        role++;
    return role;
}

bool evd_role_is_slot(enum evd_column_role role) {
    return role > EVD_HOLDS_IGNORE && (role < EVD_HOLDS_BIAS_DOMAIN || role > EVD_HOLDS_BIAS_SUPPORT);
}

bool evd_role_may_have_arm(enum evd_column_role role) {
    return role >= EVD_HOLDS_ARM && role < EVD_HOLDS_FALSE_POSITIVES &&
           (role < EVD_HOLDS_ESTIMATE || role > EVD_HOLDS_TRUE_POSITIVES);
}

struct evd_text evd_column_letter(size_t index, struct evd_arena *arena) {
    char letters[16] = "";
    size_t start = sizeof letters - 1;
    for (index++; index > 0; index = (index - 1) / LETTERS)
        letters[--start] = (char)('A' + (index - 1) % LETTERS);
    return evd_text_copy(arena, evd_text_from(letters + start));
}

static const struct {
    const char *name;
    struct evd_scale scale;
} scales[] = {{"MD", {.measure = EVD_EFFECT_MD}},
              {"SMD", {.measure = EVD_EFFECT_SMD}},
              {"RD", {.measure = EVD_EFFECT_RD}},
              {"OR", {.measure = EVD_EFFECT_OR}},
              {"RR", {.measure = EVD_EFFECT_RR}},
              {"HR", {.measure = EVD_EFFECT_HR}},
              {"IRR", {.measure = EVD_EFFECT_IRR}},
              {"ROM", {.measure = EVD_EFFECT_SMD, .is_ratio_of_means = true}},
              {"ZCOR", {.measure = EVD_EFFECT_CORRELATION}},
              {"", {.measure = 0}}};

struct evd_scale evd_scale_named(struct evd_text text) {
    const bool is_log = consume(&text, "log");
    for (size_t i = 0; i < EVD_COUNT_OF(scales); i++) {
        struct evd_scale scale = scales[i].scale;
        if (!equals(text, scales[i].name)) continue;
        scale.is_log = is_log;
        const bool has_log =
            scale.measure == 0 || scale.is_ratio_of_means || evd_effect_measure_is_ratio(scale.measure);
        return !is_log || has_log ? scale : (struct evd_scale){0};
    }
    return (struct evd_scale){0};
}

struct evd_text evd_scale_name(struct evd_scale scale, struct evd_arena *arena) {
    size_t at = 0;
    while (at + 1 < EVD_COUNT_OF(scales) &&
           (scales[at].scale.measure != scale.measure || scales[at].scale.is_ratio_of_means != scale.is_ratio_of_means))
        at++;
    const struct evd_text logged = evd_text_print(arena, "log%s", scales[at].name);
    return scale.is_log && evd_scale_named(logged).is_log ? logged : evd_text_from(scales[at].name);
}

bool evd_compound_of(struct evd_texts names, struct evd_compound *ret_compound) {
    /* In the order that a cell has them. Those with a role of 0 are flags. */
    static const struct {
        const char *name;
        enum evd_column_role role;
    } order[] = {{"events", EVD_HOLDS_EVENTS},
                 {"participants", EVD_HOLDS_PARTICIPANTS},
                 {"nonEvents", EVD_HOLDS_NON_EVENTS},
                 {"unclear", 0},
                 {"percent", 0},
                 {"mean", EVD_HOLDS_MEAN},
                 {"median", EVD_HOLDS_MEDIAN},
                 {"estimate", EVD_HOLDS_ESTIMATE},
                 {"sd", EVD_HOLDS_SD},
                 {"se", EVD_HOLDS_SE},
                 {"spread", EVD_HOLDS_SPREAD},
                 {"variance", EVD_HOLDS_VARIANCE},
                 {"ciLower", EVD_HOLDS_INTERVAL},
                 {"ciUpper", EVD_HOLDS_INTERVAL},
                 {"q1", EVD_HOLDS_QUARTILES},
                 {"q3", EVD_HOLDS_QUARTILES},
                 {"minimum", EVD_HOLDS_RANGE},
                 {"maximum", EVD_HOLDS_RANGE}};
    enum { OF_COUNTS = 5 };
    struct evd_compound compound = {0};
    size_t first = 0, next = 0;
    if (names.count > 1 && equals(names.items[1], "events")) {
        compound.is_reversed = equals(names.items[0], "participants");
        compound.has_percent = compound.has_percent_first = equals(names.items[0], "percent");
        first = compound.is_reversed || compound.has_percent;
    }
    const bool has_counts = first < names.count && equals(names.items[first], "events");
    for (size_t i = first; i < names.count; i++, next++) {
        while (next < EVD_COUNT_OF(order) && !equals(names.items[i], order[next].name))
            next++;
        if (next == EVD_COUNT_OF(order) || (next < OF_COUNTS) != has_counts) return false;
        if (order[next].role != 0) compound.named |= EVD_COLUMN_BIT(order[next].role);
        compound.is_unclear |= equals(names.items[i], "unclear");
        compound.has_percent |= equals(names.items[i], "percent");
    }
    *ret_compound = compound;
    return names.count > 1;
}

/* A plain number's digits before its mark, and those after it without final zeros. Any other text is all `whole`. */
struct value {
    struct evd_text whole, decimals;
};

static struct value value_of(struct evd_text text) {
    enum { GROUP_DIGITS = 3 };
    const size_t sign = begins(text, "-"), digits = span_digits(tail(text, sign));
    const char mark = char_at(text, sign + digits);
    struct evd_text decimals = tail(text, sign + digits + 1);
    if (digits == 0 || decimals.size_bytes == 0 || span_digits(decimals) < decimals.size_bytes ||
        (mark != '.' && (mark != ',' || decimals.size_bytes == GROUP_DIGITS)))
        return (struct value){.whole = text};
    while (ends(decimals, "0"))
        decimals.size_bytes--;
    return (struct value){head(text, sign + digits), decimals};
}

static int compare_ignoring_case(struct evd_text a, struct evd_text b) {
    if (a.size_bytes != b.size_bytes) return a.size_bytes < b.size_bytes ? -1 : 1;
    for (size_t i = 0; i < a.size_bytes; i++)
        if (evd_ascii_lower(a.bytes[i]) != evd_ascii_lower(b.bytes[i]))
            return (unsigned char)evd_ascii_lower(a.bytes[i]) - (unsigned char)evd_ascii_lower(b.bytes[i]);
    return 0;
}

int evd_recipe_compare_values(const void *left, const void *right) {
    const struct value a = value_of(*(const struct evd_text *)left), b = value_of(*(const struct evd_text *)right);
    const int order = compare_ignoring_case(a.whole, b.whole);
    return order != 0 ? order : compare_ignoring_case(a.decimals, b.decimals);
}

const struct evd_text *evd_recipe_mapped(const struct evd_recipe_part *part, struct evd_text value) {
    const struct evd_text keys[] = {value, EVD_TEXT("*")};
    for (size_t i = 0; i < EVD_COUNT_OF(keys) && part->map_count > 0; i++) {
        const struct evd_recipe_pair *pair =
            bsearch(&keys[i], part->map, part->map_count, sizeof *pair, evd_recipe_compare_values);
        if (pair != NULL) return &pair->meaning;
    }
    return NULL;
}

bool evd_recipe_filter_holds(const struct evd_recipe_filter *filter, struct evd_text value) {
    const bool is_found = filter->values.count > 0 && bsearch(&value, filter->values.items, filter->values.count,
                                                              sizeof value, evd_recipe_compare_values) != NULL;
    return is_found != filter->is_negated;
}

const struct evd_recipe_part *evd_recipe_part_of(struct evd_recipe_source source, enum evd_part_kind kind) {
    for (size_t i = 0; i < source.count; i++)
        // cppcheck-suppress returnDanglingLifetime ; parts points outside the struct
        if (source.parts[i].kind == kind) return &source.parts[i];
    return NULL;
}

struct evd_recipe_part *evd_recipe_add_part(struct evd_recipe_source *source, struct evd_recipe_part part,
                                            struct evd_arena *arena) {
    struct evd_recipe_part *parts = EVD_ARRAY_COPY(arena, source->parts, source->count, 1);
    parts[source->count] = part;
    source->parts = parts;
    return &parts[source->count++];
}

bool evd_recipe_has_arm_rows(const struct evd_recipe *recipe) {
    if (recipe->arm_count != 1) return false;
    const struct evd_recipe_source *of = recipe->arms->of;
    return evd_recipe_part_of(of[EVD_HOLDS_IS_CONTROL], EVD_PART_TEXT) == NULL &&
           (of[EVD_HOLDS_ARM].count != 1 || of[EVD_HOLDS_ARM].parts->kind != EVD_PART_TEXT);
}

bool evd_recipe_uses_title(const struct evd_recipe *recipe) {
    for (size_t at = 0; at <= recipe->arm_count; at++)
        for (int role = 0; role <= EVD_HOLDS_ARM; role++)
            if (evd_recipe_part_of(evd_recipe_slots_at(recipe, at)->of[role], EVD_PART_TITLE) != NULL) return true;
    return false;
}

void evd_recipe_mark_columns(const struct evd_recipe *recipe, enum evd_column_role *ret_roles) {
    /* From the last role to the first, so that a column with a mean and its SD is one of means. */
    for (int role = EVD_COLUMN_ROLES; role-- > 0;)
        for (size_t at = 0; at <= recipe->arm_count; at++) {
            const struct evd_recipe_source source = evd_recipe_slots_at(recipe, at)->of[role];
            for (size_t i = 0; i < source.count; i++) {
                enum evd_column_role *own = &ret_roles[source.parts[i].column];
                if (role == EVD_HOLDS_DESIGN && (source.parts[i].marks & EVD_PART_LENIENT) != 0)
                    continue; /* it stays a description */
                if (source.parts[i].kind == EVD_PART_COLUMN && (role >= EVD_HOLDS_EVENTS || !evd_holds_number(*own)))
                    *own = (enum evd_column_role)role;
            }
        }
}
