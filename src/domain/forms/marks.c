#include "evidenced/domain/forms/marks.h"

#include "evidenced/domain/results/dataset.h"
#include "evidenced/records/list.h"

bool evd_marks_are_empty(const struct evd_answer_marks *marks) {
    return marks == NULL || (!marks->is_from_arm && marks->doubts.count == 0 && marks->percent.size_bytes == 0);
}

static struct evd_text text_of_digest(const struct evd_sha256 *digest) {
    return (struct evd_text){(const char *)digest->bytes, sizeof digest->bytes};
}

struct evd_sha256 evd_marks_digest(struct evd_sha256 digest, const struct evd_answer_marks *marks) {
    if (evd_marks_are_empty(marks)) return digest;
    const struct evd_text parts[] = {EVD_TEXT("marks"), text_of_digest(&digest),
                                     evd_text_from(marks->is_from_arm ? "fromArm" : ""), marks->percent};
    digest = evd_sha256_of_parts(parts, 4);
    for (size_t i = 0; i < marks->doubts.count; i++)
        digest = evd_sha256_of_parts((struct evd_text[]){text_of_digest(&digest), marks->doubts.items[i]}, 2);
    return digest;
}

bool evd_marks_equal(const struct evd_answer_marks *a, const struct evd_answer_marks *b) {
    if (evd_marks_are_empty(a) || evd_marks_are_empty(b)) return evd_marks_are_empty(a) && evd_marks_are_empty(b);
    return a->is_from_arm == b->is_from_arm && evd_text_equal(a->percent, b->percent) &&
           evd_texts_equal(a->doubts, b->doubts);
}

size_t evd_marks_size_bytes(const struct evd_answer_marks *marks) {
    if (marks == NULL) return 0;
    size_t size_bytes = marks->percent.size_bytes;
    for (size_t i = 0; i < marks->doubts.count; i++)
        size_bytes += marks->doubts.items[i].size_bytes;
    return size_bytes;
}

static void add_doubts(struct evd_texts *all, struct evd_texts more, struct evd_arena *arena) {
    for (size_t i = 0; i < more.count && all->count < EVD_LIMIT_DOUBTS; i++)
        if (!evd_texts_contain(*all, more.items[i])) *EVD_LIST_APPEND(arena, *all) = more.items[i];
}

struct evd_answer_marks *evd_marks_merge(const struct evd_answer_marks *const *each, size_t count,
                                         struct evd_arena *arena) {
    struct evd_answer_marks merged = {.is_from_arm = true};
    bool has_marks = false;
    for (size_t i = 0; i < count; i++) {
        merged.is_from_arm &= evd_marks_say_copy(each[i]);
        if (each[i] == NULL) continue;
        has_marks = true;
        add_doubts(&merged.doubts, each[i]->doubts, arena);
        if (merged.percent.size_bytes == 0) merged.percent = each[i]->percent;
    }
    return has_marks ? evd_arena_copy(arena, &merged, sizeof merged) : NULL;
}

struct evd_text evd_marks_print(struct evd_text notes, const struct evd_answer_marks *marks,
                                const struct evd_answer_value *value, struct evd_arena *arena) {
    if (evd_marks_are_empty(marks)) return notes;
    struct evd_texts lines = {0};
    if (notes.size_bytes > 0) *EVD_LIST_APPEND(arena, lines) = notes;
    if (marks->is_from_arm) *EVD_LIST_APPEND(arena, lines) = EVD_TEXT(EVD_MARK_LINE_COPY);
    if (marks->percent.size_bytes > 0) {
        const struct evd_text count = evd_dataset_value_text(value, arena);
        *EVD_LIST_APPEND(arena, lines) =
            evd_text_print(arena, EVD_MARK_LINE_PERCENT EVD_TEXT_FMT " (" EVD_TEXT_FMT "%%)", EVD_TEXT_ARG(count),
                           EVD_TEXT_ARG(marks->percent));
    }
    for (size_t i = 0; i < marks->doubts.count; i++)
        *EVD_LIST_APPEND(arena, lines) =
            evd_text_print(arena, EVD_MARK_LINE_DOUBT EVD_TEXT_FMT, EVD_TEXT_ARG(marks->doubts.items[i]));
    return evd_texts_join(lines, "\n", arena);
}
