/* Whether a description is asked as a number, a choice or a text. */
#include "evidenced/synthesis/domain/imported/spelling.h"
#include "synthesis/formats/sheets/apply/apply.h"

enum { OPTION_BYTES = 60, FEW_OPTIONS = 30, MOST_OPTIONS = 200, VALUES_AN_OPTION = 3 };

/* What a characteristic's values have in common. */
struct survey {
    bool has_text, has_decimals, has_long_text;
    size_t count, distinct;
    struct evd_text options[MOST_OPTIONS + 1];
};

/* Spellings that differ only in case become the first of them. */
static void survey_value(const struct evd_sheet_reader *reader, struct survey *survey, struct evd_text *text) {
    enum { INTEGER_DIGITS = 15 };
    const struct evd_arena_mark mark = evd_arena_mark(reader->arena);
    const struct evd_text number = survey->has_text ? EVD_TEXT("") : evd_sheet_plain_number(reader, *text);
    survey->has_text |= number.size_bytes == 0 || (begins(*text, "0") && is_digit(char_at(*text, 1)));
    survey->has_decimals |= contains(number, ".") || number.size_bytes > INTEGER_DIGITS;
    evd_arena_rewind(reader->arena, mark);
    survey->has_long_text |= text->size_bytes > OPTION_BYTES || find_any(*text, "\r\n") < text->size_bytes;
    survey->count++;
    for (size_t i = 0; i < survey->distinct; i++)
        if (evd_text_equal_ignoring_case(survey->options[i], *text)) {
            *text = survey->options[i];
            return;
        }
    if (survey->distinct <= MOST_OPTIONS) survey->options[survey->distinct++] = *text;
}

static bool has_only_numbers(const struct survey *survey) {
    return !survey->has_text && survey->count > 0;
}

static enum evd_question_kind kind_of(const struct survey *survey) {
    if (has_only_numbers(survey)) return survey->has_decimals ? EVD_QUESTION_DECIMAL : EVD_QUESTION_INTEGER;
    const bool has_classes = survey->distinct <= FEW_OPTIONS ? survey->distinct < survey->count
                                                             : survey->distinct <= MOST_OPTIONS &&
                                                                   VALUES_AN_OPTION * survey->distinct <= survey->count;
    return has_classes && !survey->has_long_text ? EVD_QUESTION_CHOICE : EVD_QUESTION_TEXT;
}

/* Each list of values once, although the results of a row share theirs. */
static struct evd_imported_values *all_values(struct evd_sheet_reader *reader, size_t *ret_count) {
    const struct evd_imported_review *review = &reader->review;
    struct evd_imported_values *lists = NULL;
    struct evd_uuid_map seen;
    size_t count = 0;
    evd_uuid_map_init(&seen, reader->arena, review->study_count + reader->result_count + 1);
    for (size_t at = 0; at < review->study_count; at++)
        for (size_t owner = 0; owner < evd_imported_owner_count(&review->studies[at]); owner++) {
            const struct evd_imported_values values = evd_imported_values_of(&review->studies[at], owner);
            if (values.count == 0) continue;
            const uintptr_t address = (uintptr_t)values.items;
            const evd_uuid key =
                evd_uuid_derive("values", &(struct evd_text){(const char *)&address, sizeof address}, 1);
            if (evd_uuid_map_add(&seen, key)) *EVD_SHEET_APPEND(reader, lists, count) = values;
        }
    *ret_count = count;
    return lists;
}

void evd_sheet_find_question_kinds(struct evd_sheet_reader *reader) {
    struct evd_imported_review *review = &reader->review;
    struct survey *surveys = EVD_NEW_ARRAY(reader->arena, struct survey, review->characteristic_count);
    size_t count;
    const struct evd_imported_values *lists = all_values(reader, &count);
    for (size_t at = 0; at < count; at++)
        for (struct evd_imported_value *each = lists[at].items; each < lists[at].items + lists[at].count; each++)
            if (!evd_imported_value_is_unstated(review, each)) /* any kind of question can lack an answer */
                survey_value(reader, &surveys[each->characteristic], &each->text);
    for (size_t i = 0; i < review->characteristic_count; i++)
        review->characteristics[i].kind = kind_of(&surveys[i]);
    for (size_t at = 0; at < count; at++)
        for (struct evd_imported_value *each = lists[at].items; each < lists[at].items + lists[at].count; each++)
            if (has_only_numbers(&surveys[each->characteristic]) && !evd_imported_value_is_unstated(review, each))
                each->text = evd_sheet_plain_number(reader, each->text);
}
