/* Needed for answers that releases up to 0.9.0 stored. */
#include "evidenced/migrations/readers/old_notes.h"

#include "domain/forms/answer_bound.h"
#include "evidenced/domain/forms/arm_size.h"
#include "evidenced/domain/forms/marks.h"
#include "evidenced/records/level.h"
#include "evidenced/records/list.h"

#include <string.h>

static struct evd_texts lines_of(struct evd_text text, struct evd_arena *arena) {
    struct evd_texts lines = {0};
    for (size_t start = 0, end = 0; text.size_bytes > 0 && end <= text.size_bytes; end++) {
        if (end < text.size_bytes && text.bytes[end] != '\n') continue;
        *EVD_LIST_APPEND(arena, lines) = (struct evd_text){text.bytes + start, end - start};
        start = end + 1;
    }
    return lines;
}

static struct evd_text note_of_lines(struct evd_texts lines, struct evd_arena *arena) {
    const struct evd_text note = evd_texts_join(lines, "\n", arena);
    return note.size_bytes == 0 ? ((struct evd_text){0}) : note;
}

/* Empty if the line does not begin with `prefix`. */
static struct evd_text after_prefix(struct evd_text line, struct evd_text prefix) {
    if (!evd_text_starts_with(line, prefix)) return (struct evd_text){0};
    return (struct evd_text){line.bytes + prefix.size_bytes, line.size_bytes - prefix.size_bytes};
}

/* Marks. */

/* Empty unless the line is about this very count. */
static struct evd_text percent_in(struct evd_text line, const struct evd_answer_value *value, struct evd_arena *arena) {
    if (value->kind != EVD_ANSWER_INTEGER || !evd_text_ends_with(line, EVD_TEXT("%)"))) return (struct evd_text){0};
    line.size_bytes -= strlen("%)");
    const struct evd_text percent =
        after_prefix(line, evd_text_print(arena, EVD_MARK_LINE_PERCENT "%lld (", (long long)value->integer));
    return percent.size_bytes > 0 && evd_decimal_is_valid(percent) ? percent : (struct evd_text){0};
}

/* False if the line is no mark, or one that does not fit. */
static bool take_mark(struct evd_answer_marks *marks, struct evd_text line, const struct evd_answer_value *value,
                      struct evd_arena *arena) {
    const struct evd_text doubt = after_prefix(line, EVD_TEXT(EVD_MARK_LINE_DOUBT)),
                          percent = percent_in(line, value, arena);
    if (evd_text_equal(line, EVD_TEXT(EVD_MARK_LINE_COPY))) {
        marks->is_from_arm = true;
    } else if (percent.size_bytes > 0) {
        marks->percent = percent;
    } else if (doubt.size_bytes == 0 || doubt.size_bytes > EVD_LIMIT_DOUBT_BYTES ||
               marks->doubts.count == EVD_LIMIT_DOUBTS) {
        return false;
    } else if (!evd_texts_contain(marks->doubts, doubt)) {
        *EVD_LIST_APPEND(arena, marks->doubts) = doubt;
    }
    return true;
}

static bool is_old_note(struct evd_text notes, const struct evd_answer_marks *marks) {
    return marks == NULL && notes.size_bytes > 0;
}

static struct evd_remarks remarks_of(struct evd_remarks stored, const struct evd_answer_value *value,
                                     struct evd_arena *arena) {
    if (!is_old_note(stored.notes, stored.marks)) return stored;
    struct evd_answer_marks *marks = EVD_NEW(arena, struct evd_answer_marks);
    struct evd_texts lines = lines_of(stored.notes, arena);
    size_t kept = 0;
    for (size_t i = 0; i < lines.count; i++)
        if (!take_mark(marks, lines.items[i], value, arena)) lines.items[kept++] = lines.items[i];
    lines.count = kept;
    return (struct evd_remarks){note_of_lines(lines, arena), marks};
}

struct evd_remarks evd_remarks_show(struct evd_remarks stored, const struct evd_answer_value *value,
                                    struct evd_arena *arena) {
    struct evd_remarks shown = remarks_of(stored, value, arena);
    if (evd_marks_are_empty(shown.marks)) shown.marks = NULL;
    return shown;
}

struct evd_answer_change *evd_changes_show(const struct evd_answer_change *changes, size_t count,
                                           struct evd_arena *arena) {
    struct evd_answer_change *shown = EVD_NEW_ARRAY(arena, struct evd_answer_change, count);
    for (size_t i = 0; i < count; i++) {
        shown[i] = changes[i];
        EVD_REMARKS_SHOW(&shown[i], &changes[i], arena);
    }
    return shown;
}

void evd_changes_prepare(struct evd_answer_change *changes, size_t count, int level, struct evd_arena *arena) {
    for (size_t i = 0; i < count; i++) {
        struct evd_answer_change *change = &changes[i];
        if (level < EVD_LEVEL_SAFE_DEFAULTS && change->marks != NULL) {
            change->notes = evd_text_cut(evd_marks_print(change->notes, change->marks, &change->value, arena),
                                         EVD_ANSWER_TEXT_BYTES);
            change->marks = NULL;
        } else if (level >= EVD_LEVEL_SAFE_DEFAULTS && is_old_note(change->notes, change->marks)) {
            change->marks = EVD_NEW(arena, struct evd_answer_marks);
        }
    }
}

/* An arm's n. */

/* The numbers that one source gives for an arm's n. */
struct size_votes {
    const struct evd_annotation_revision *source; /* NULL: none */
    int64_t size;
    bool differ;
};

static void add_vote(struct size_votes *votes, const struct evd_annotation_revision *source, int64_t size) {
    votes->differ |= votes->source != NULL && votes->size != size;
    votes->source = source;
    votes->size = size;
}

/* Returns the note without the lines that `votes` has counted. */
static struct evd_text take_size_lines(const struct evd_annotation_revision *arm, struct size_votes *votes,
                                       struct evd_arena *arena) {
    struct evd_texts lines = lines_of(arm->notes, arena);
    size_t kept = 0;
    for (size_t i = 0; i < lines.count; i++) {
        const struct evd_text digits = after_prefix(lines.items[i], EVD_TEXT("n = "));
        int64_t size;
        if (digits.size_bytes > 0 && evd_text_to_i64(digits, &size) && size > 0 && size <= INT32_MAX)
            add_vote(votes, arm, size);
        else
            lines.items[kept++] = lines.items[i];
    }
    lines.count = kept;
    return note_of_lines(lines, arena);
}

static struct evd_answer answer_of_revision(const struct evd_annotation_revision *revision) {
    return (struct evd_answer){.question = revision->question,
                               .path = revision->path.items,
                               .path_count = revision->path.count,
                               .value = &revision->value};
}

/* By the context of the arm. */
static struct evd_uuid_map count_copies(const struct evd_annotation_revision *today, size_t count,
                                        const struct evd_arm_index *index, struct evd_arena *arena) {
    struct evd_uuid_map by_arm;
    evd_uuid_map_init(&by_arm, arena, 1);
    for (const struct evd_annotation_revision *copy = today; copy < today + count; copy++) {
        if (!evd_marks_say_copy(copy->marks) || copy->value.kind != EVD_ANSWER_INTEGER || copy->value.integer < 1)
            continue;
        const struct evd_answer answer = answer_of_revision(copy), *arm = evd_arm_index_find(index, &answer);
        if (arm == NULL) continue;
        if (evd_uuid_map_get(&by_arm, evd_context_of(arm)) == NULL)
            evd_uuid_map_put(&by_arm, evd_context_of(arm), EVD_NEW(arena, struct size_votes));
        add_vote(evd_uuid_map_get(&by_arm, evd_context_of(arm)), copy, copy->value.integer);
    }
    return by_arm;
}

static const struct evd_annotation_revision *size_of_arm(const struct evd_annotation_revision *arm,
                                                         const struct evd_question *question,
                                                         const struct size_votes *votes, struct evd_arena *arena) {
    struct evd_annotation_revision *size = EVD_NEW(arena, struct evd_annotation_revision);
    *size = (struct evd_annotation_revision){.base = arm->base,
                                             .question = question->id,
                                             .path = arm->path,
                                             .value = {.kind = EVD_ANSWER_INTEGER, .integer = votes->size},
                                             .quotes = votes->source->quotes,
                                             .author = arm->author,
                                             .origin = votes->source->origin};
    return size;
}

/* `today` are the revisions that `read` lists. It has room for as many again. */
static void read_sizes(struct evd_revision_list stored, struct evd_annotation_revision *today,
                       const struct evd_definition *definition, bool adds_sizes, struct evd_revision_list *read,
                       struct evd_arena *arena) {
    struct evd_answer *answers = EVD_NEW_ARRAY(arena, struct evd_answer, stored.count);
    for (size_t i = 0; i < stored.count; i++)
        answers[i] = answer_of_revision(&today[i]);
    const struct evd_arm_index index = evd_arm_index_of(definition, answers, stored.count, arena);
    const struct evd_uuid_map copies = count_copies(today, stored.count, &index, arena);
    for (size_t i = 0; i < stored.count; i++) {
        const struct evd_answer *arm = evd_arm_index_find(&index, &answers[i]);
        const bool is_arm = arm != NULL && arm->value == answers[i].value;
        const struct evd_question *question = is_arm ? evd_arm_size_question(definition, arm->question) : NULL;
        if (question == NULL) continue;
        struct size_votes noted = {0};
        const struct evd_text rest =
            stored.items[i]->marks == NULL ? take_size_lines(&today[i], &noted, arena) : today[i].notes;
        const struct size_votes *votes = evd_uuid_map_get(&copies, evd_context_of(arm));
        if (votes == NULL || votes->differ) votes = &noted;
        const bool has_size = evd_arm_index_find_size(&index, arm) != NULL,
                   gets_size = adds_sizes && !has_size && votes->source != NULL && !votes->differ;
        if (gets_size) read->items[read->count++] = size_of_arm(&today[i], question, votes, arena);
        if (gets_size || has_size) today[i].notes = rest;
    }
}

bool evd_old_notes_may_give_size(struct evd_revision_list answers) {
    for (size_t i = 0; i < answers.count; i++)
        if (is_old_note(answers.items[i]->notes, answers.items[i]->marks) ||
            evd_marks_say_copy(answers.items[i]->marks))
            return true;
    return false;
}

struct evd_revision_list evd_old_notes_read(struct evd_revision_list answers, const struct evd_definition *definition,
                                            bool adds_sizes, struct evd_arena *arena) {
    bool has_old_note = false;
    for (size_t i = 0; i < answers.count; i++)
        has_old_note |= is_old_note(answers.items[i]->notes, answers.items[i]->marks);
    if (!has_old_note && !(adds_sizes && evd_old_notes_may_give_size(answers))) return answers;
    struct evd_annotation_revision *today = EVD_NEW_ARRAY(arena, struct evd_annotation_revision, answers.count);
    struct evd_revision_list read = {EVD_NEW_ARRAY(arena, const struct evd_annotation_revision *, 2 * answers.count),
                                     answers.count};
    for (size_t i = 0; i < answers.count; i++) {
        today[i] = *answers.items[i];
        const struct evd_remarks remarks =
            remarks_of((struct evd_remarks){today[i].notes, today[i].marks}, &today[i].value, arena);
        today[i].notes = remarks.notes;
        today[i].marks = remarks.marks;
        read.items[i] = &today[i];
    }
    if (evd_definition_asks_arm_size(definition)) read_sizes(answers, today, definition, adds_sizes, &read, arena);
    return read;
}

void evd_old_candidates_read(struct evd_comparison *comparison, const struct evd_definition *definition,
                             struct evd_arena *arena) {
    struct evd_candidate *candidates = comparison->candidates;
    const bool asks_size = evd_definition_asks_arm_size(definition);
    bool has_marks = false;
    for (size_t i = 0; i < comparison->candidate_count; i++) {
        if (candidates[i].stored == NULL) {
            candidates[i].stored = candidates[i].revisions;
            candidates[i].stored_count = candidates[i].count;
        }
        candidates[i].revisions = candidates[i].stored;
        candidates[i].count = candidates[i].stored_count;
        for (size_t at = 0; at < candidates[i].count; at++)
            has_marks |= candidates[i].revisions[at]->marks != NULL;
    }
    for (size_t i = 0; (asks_size || has_marks) && i < comparison->candidate_count; i++) {
        const struct evd_revision_list read =
            evd_old_notes_read((struct evd_revision_list){candidates[i].revisions, candidates[i].count}, definition,
                               !candidates[i].has_arm_sizes, arena);
        candidates[i].revisions = read.items;
        candidates[i].count = read.count;
    }
}
