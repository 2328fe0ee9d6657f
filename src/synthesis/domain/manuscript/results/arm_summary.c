#include "synthesis/domain/manuscript/results/arm_summary.h"

#include "evidenced/base/buffer.h"
#include "evidenced/synthesis/domain/results/result.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "evidenced/synthesis/domain/wording/name_list.h"
#include "evidenced/synthesis/domain/wording/name_order.h"
#include "evidenced/synthesis/domain/wording/names.h"
#include "evidenced/synthesis/domain/wording/numbers.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_NAMED_ARMS = 4, MOST_LISTED_NUMBERS = 2 };

static int order_of(struct evd_text a, struct evd_text b) {
    const int order = evd_name_order(a, b);
    return order != 0 ? order : evd_text_compare(a, b);
}

static int compare_values(const void *left, const void *right) {
    return order_of(*(const struct evd_text *)left, *(const struct evd_text *)right);
}

static struct evd_text range_of(const struct evd_text *numbers, size_t count, struct evd_arena *arena) {
    struct evd_text least = numbers[0], most = numbers[0];
    for (size_t i = 1; i < count; i++) {
        if (evd_result_number(numbers[i], arena) < evd_result_number(least, arena)) least = numbers[i];
        if (evd_result_number(numbers[i], arena) > evd_result_number(most, arena)) most = numbers[i];
    }
    return evd_text_print(arena, EVD_TEXT_FMT " to " EVD_TEXT_FMT, EVD_TEXT_ARG(least), EVD_TEXT_ARG(most));
}

struct evd_text evd_distinct_values_text(struct evd_texts values, bool are_numbers, struct evd_arena *arena) {
    struct evd_text *distinct = EVD_NEW_ARRAY(arena, struct evd_text, values.count);
    size_t count = 0;
    bool has_gap = false;
    const char *separator = ", ";
    qsort(values.items, values.count, sizeof *values.items, compare_values);
    for (size_t i = 0; i < values.count; i++) {
        const struct evd_text value = values.items[i];
        has_gap |= value.size_bytes == 0;
        if (value.size_bytes == 0 || (count > 0 && evd_text_equal(distinct[count - 1], value))) continue;
        if (memchr(value.bytes, ',', value.size_bytes) != NULL) separator = " / ";
        distinct[count++] = value;
    }
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 64);
    const bool is_range = are_numbers && count > MOST_LISTED_NUMBERS;
    if (is_range) evd_buffer_add_item(&out, separator, range_of(distinct, count, arena));
    for (size_t i = 0; !is_range && i < count; i++)
        evd_buffer_add_item(&out, separator, distinct[i]);
    if (has_gap && count > 0) evd_buffer_add_item(&out, separator, EVD_TEXT("not recorded"));
    return evd_buffer_text(&out);
}

/* By family first, because "Drug B" would otherwise stand between "Drug" and "Drug (males)". */
static int order_of_arms(struct evd_text a, struct evd_text b) {
    const int order = evd_text_compare(evd_arm_family(a), evd_arm_family(b));
    return order != 0 ? order : evd_text_compare(a, b);
}

/* Answers. */

static int compare_answers(const void *left, const void *right) {
    const struct evd_arm_answer *a = left, *b = right;
    const int order = order_of_arms(a->arm, b->arm);
    return order != 0 ? order : evd_text_compare(a->text, b->text);
}

static bool are_shared(struct evd_arm_answers answers) {
    for (size_t i = 1; i < answers.count; i++)
        if (!evd_text_equal(answers.items[i].text, answers.items[0].text)) return false;
    return true;
}

static struct evd_arm_answers family_at(struct evd_arm_answers all, size_t first) {
    struct evd_arm_answers family = {all.items + first, 1};
    const struct evd_text name = evd_arm_family(family.items[0].arm);
    while (first + family.count < all.count && evd_text_equal(evd_arm_family(family.items[family.count].arm), name))
        family.count++;
    return family;
}

static struct evd_text values_of(struct evd_arm_answers answers, bool are_numbers, struct evd_arena *arena) {
    const struct evd_texts values = {EVD_NEW_ARRAY(arena, struct evd_text, answers.count), answers.count};
    for (size_t i = 0; i < answers.count; i++)
        values.items[i] = answers.items[i].text;
    return evd_distinct_values_text(values, are_numbers, arena);
}

/* NULL unless exactly one has a text. */
static const struct evd_arm_answer *only_answer(struct evd_arm_answers answers) {
    const struct evd_arm_answer *found = NULL;
    for (size_t i = 0; i < answers.count; i++) {
        if (answers.items[i].text.size_bytes == 0) continue;
        if (found != NULL) return NULL;
        found = &answers.items[i];
    }
    // cppcheck-suppress returnDanglingLifetime ; items points outside the struct
    return found;
}

struct evd_text evd_arm_answers_summary(struct evd_arm_answers answers, bool are_numbers, struct evd_arena *arena) {
    if (answers.count > 1 && are_shared(answers)) {
        const struct evd_text value = answers.items[0].text;
        /* A bare number would read as that of the whole study. */
        if (!are_numbers || value.size_bytes == 0) return value;
        return evd_text_print(arena, EVD_TEXT_FMT " in each group", EVD_TEXT_ARG(value));
    }
    /* Sort the answers, because they arrive in the order of random ids. */
    qsort(answers.items, answers.count, sizeof *answers.items, compare_answers);
    struct evd_arm_answers joined = {.items = EVD_NEW_ARRAY(arena, struct evd_arm_answer, answers.count)};
    for (size_t first = 0; first < answers.count;) {
        const struct evd_arm_answers family = family_at(answers, first);
        if (family.count > 1 && (are_shared(family) || answers.count > MOST_NAMED_ARMS))
            joined.items[joined.count++] = (struct evd_arm_answer){.arm = evd_arm_family(family.items[0].arm),
                                                                   .text = values_of(family, are_numbers, arena)};
        else
            for (size_t i = 0; i < family.count; i++)
                joined.items[joined.count++] = family.items[i];
        first += family.count;
    }
    assert(joined.count <= answers.count);
    const struct evd_arm_answer *only = only_answer(joined);
    if (only == NULL) return evd_arm_answers_text(joined, arena);
    return evd_text_print(arena, EVD_TEXT_FMT " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(only->text), EVD_TEXT_ARG(only->arm));
}

/* Sizes. */

static int compare_sizes(const void *left, const void *right) {
    const struct evd_arm_size *a = left, *b = right;
    return order_of_arms(a->arm, b->arm);
}

static const char *size_text(struct evd_arm_size size, struct evd_arena *arena) {
    if (size.least == 0) return "";
    const char *least = evd_count_digits(size.least, arena);
    if (size.least == size.most) return evd_text_print(arena, "n = %s", least).bytes;
    return evd_text_print(arena, "n = %s to %s", least, evd_count_digits(size.most, arena)).bytes;
}

static void add_arm(struct evd_buffer *out, struct evd_text name, const char *remark) {
    evd_buffer_add_item(out, "; ", name);
    if (remark[0] != '\0') evd_buffer_print(out, " (%s)", remark);
}

/*
 * "Control" for "Control (2)" or "Control (1) (2)", as a sheet and its import number the arms of one study. A number
 * above `most` may be a dose, and stays. Borrows.
 */
static struct evd_text without_number(struct evd_text name, uint64_t most) {
    while (evd_has_final_mark(name, ")")) {
        size_t start = name.size_bytes - 1;
        uint64_t number;
        while (start > 0 && name.bytes[start - 1] >= '0' && name.bytes[start - 1] <= '9')
            start--;
        if (start <= 2 || memcmp(name.bytes + start - 2, " (", 2) != 0 ||
            !evd_text_to_u64((struct evd_text){name.bytes + start, name.size_bytes - 1 - start}, &number) ||
            number > most)
            break;
        name.size_bytes = start - 2;
    }
    return name;
}

/* A sheet repeats one control for each comparison, and its import numbers those: "Control (1)", "Control (2)". */
static bool are_repeats(const struct evd_arm_size *family, size_t count, size_t arm_count) {
    const struct evd_text name = evd_arm_family(family[0].arm);
    bool is_numbered = false;
    for (size_t i = 0; i < count; i++) {
        if (!evd_text_equal(without_number(family[i].arm, arm_count), name) || family[i].least != family[0].least ||
            family[i].most != family[0].most)
            return false;
        is_numbered |= family[i].arm.size_bytes > name.size_bytes;
    }
    return is_numbered && count > 1;
}

static void add_family(struct evd_buffer *out, const struct evd_arm_size *family, size_t count, size_t arm_count) {
    struct evd_arena *arena = out->arena;
    struct evd_arm_size whole = {.arm = evd_arm_family(family[0].arm), .least = SIZE_MAX};
    for (size_t i = 0; i < count; i++) {
        if (family[i].least < whole.least) whole.least = family[i].least;
        if (family[i].most > whole.most) whole.most = family[i].most;
    }
    const char *size = size_text(whole, arena);
    if (are_repeats(family, count, arm_count))
        add_arm(out, whole.arm, size[0] == '\0' ? "" : evd_text_print(arena, "%s in each comparison", size).bytes);
    else if (count > 1 && arm_count > MOST_NAMED_ARMS)
        add_arm(out, whole.arm,
                evd_text_print(arena, "%zu groups%s%s", count, size[0] == '\0' ? "" : ", ", size).bytes);
    else
        for (size_t i = 0; i < count; i++)
            add_arm(out, family[i].arm, size_text(family[i], arena));
}

struct evd_text evd_arm_sizes_summary(struct evd_arm_size *arms, size_t count, struct evd_arena *arena) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 64);
    qsort(arms, count, sizeof *arms, compare_sizes);
    for (size_t first = 0, end = 0; first < count; first = end) {
        while (end < count && evd_text_equal(evd_arm_family(arms[end].arm), evd_arm_family(arms[first].arm)))
            end++;
        add_family(&out, arms + first, end - first, count);
    }
    return evd_buffer_text(&out);
}
