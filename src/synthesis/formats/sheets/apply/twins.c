/* One paper that was entered under two labels would be pooled twice. */
#include "synthesis/formats/sheets/apply/apply.h"

#include "evidenced/base/array.h"

enum { MOST_DOUBTS = 20, MANY_EVENTS = 10, MANY_PARTICIPANTS = 50 };

static bool ask_if_twice(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                         struct evd_text earlier) {
    static struct evd_imported_option options[] = {OPTION("keep", "They are different studies"),
                                                   OPTION("skip", "They were entered twice: leave out the later row")};
    const struct evd_text id = evd_sheet_question_id(reader, "twice", place->label),
                          *asked = evd_sheet_asked(reader, id);
    if (asked != NULL) return equals(*asked, "skip");
    /* Only unanswered doubts count towards the limit, so the remaining ones are asked once these are answered. */
    if (evd_sheet_choice(reader, id).size_bytes == 0 && reader->twin_doubts++ >= MOST_DOUBTS) return false;
    const struct evd_imported_question question = {.id = id, DOUBT(options, 0)};
    const struct evd_text answer =
        evd_sheet_ask_at(reader, place->sheet, place->row, NULL, question,
                         ": " EVD_TEXT_FMT " has the same numbers as " EVD_TEXT_FMT ". What are these rows?",
                         EVD_TEXT_ARG(place->label), EVD_TEXT_ARG(earlier));
    return equals(answer, "skip");
}

static bool has_large_counts(const struct evd_sheet_result *results, size_t count) {
    for (size_t i = 0; i < count; i++)
        if (!(evd_sheet_double(results[i].result.numbers[EVD_MEASURE_EVENTS]) >= MANY_EVENTS &&
              evd_sheet_double(results[i].result.numbers[EVD_MEASURE_PARTICIPANTS]) >= MANY_PARTICIPANTS))
            return false;
    return true;
}

/* Small counts can be equal by chance, so their labels must start with the same name. A lone arm's row says too little.
 */
bool evd_sheet_was_entered_twice(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t study,
                                 const struct evd_sheet_result *results, size_t count) {
    if (count == 1 && results->arm.size_bytes > 0 && results->comparator.size_bytes == 0) return false;
    struct evd_buffer numbers = {.arena = reader->arena};
    for (size_t at = 0; at < count; at++)
        for (size_t i = 0; i < EVD_IMPORTED_NUMBERS; i++)
            if (results[at].result.numbers[i].size_bytes > 0)
                evd_buffer_print(&numbers, EVD_TEXT_FMT " ", EVD_TEXT_ARG(results[at].result.numbers[i]));
    const bool is_telling =
        count > 1 && (results->result.numbers[EVD_MEASURE_SD].size_bytes > 0 || has_large_counts(results, count));
    const struct evd_text name = until(place->label, " _,0123456789");
    if (!is_telling && is_listed(name, "|study|trial")) return false;
    const struct evd_text names[] = {is_telling ? EVD_TEXT("") : name, results->outcome.name, results->result.time,
                                     evd_buffer_text(&numbers)};
    size_t *first = evd_sheet_position(reader, &reader->positions.same_numbers, names, EVD_COUNT_OF(names));
    if (*first == EVD_IMPORTED_NONE) *first = study;
    return *first != study && ask_if_twice(reader, place, reader->review.studies[*first].label);
}

/* The columns of its numbers, as a name. */
static struct evd_text cells_of(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                const struct evd_sheet_block *block) {
    struct evd_buffer cells = {.arena = reader->arena};
    evd_buffer_print(&cells, "%zu %lld", place->sheet->table, (long long)place->row->number);
    for (size_t group = 0; group <= block->group_count; group++)
        for (int role = EVD_HOLDS_EVENTS; role < EVD_COLUMN_ROLES; role++)
            if (block->columns[group][role] != NULL)
                evd_buffer_print(&cells, " %zu", block->columns[group][role]->index);
    return evd_buffer_text(&cells);
}

bool evd_sheet_was_read_before(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                               const struct evd_sheet_block *block, const struct evd_sheet_result *result) {
    if (reader->recipes.count < 2) return false;
    const struct evd_text names[] = {
        cells_of(reader, place, block), place->label, result->outcome.name, result->outcome.unit, result->result.time,
        result->result.subgroup,        result->arm};
    size_t *first = evd_sheet_position(reader, &reader->positions.cell_reader, names, EVD_COUNT_OF(names));
    if (*first == EVD_IMPORTED_NONE) *first = block->recipe->number;
    if (*first == block->recipe->number) return false;
    if (!block->recipe->repeats_other && reader->repeating_recipes++ < MOST_DOUBTS)
        evd_sheet_omit_summary(
            reader, result->outcome.name,
            evd_text_print(reader->arena,
                           "Recipe %zu reads the same cells as recipe %zu, from row %lld on. They are taken once.",
                           block->recipe->number + 1, *first + 1, (long long)place->row->number));
    block->recipe->repeats_other = true;
    return true;
}
