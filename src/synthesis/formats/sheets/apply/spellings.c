/* Names that differ in raised text, or by a slip of typing such as "Pain" and "Pain.", would be pooled apart. */
#include "synthesis/formats/sheets/apply/spellings.h"

#include "evidenced/synthesis/domain/imported/spelling.h"

struct evd_text evd_sheet_first_spelling(struct evd_sheet_reader *reader, const char *what, struct evd_text name) {
    if (name.size_bytes == 0) return name;
    const struct evd_text kind = evd_text_from(what);
    size_t *own = evd_sheet_position(reader, &reader->positions.written_name, (struct evd_text[]){kind, name}, 2);
    if (*own == EVD_IMPORTED_NONE) {
        const struct evd_text plain = evd_imported_spelling_plain(name, reader->arena);
        size_t *first = evd_sheet_position(reader, &reader->positions.plain_name, (struct evd_text[]){kind, plain}, 2);
        if (*first == EVD_IMPORTED_NONE) {
            *first = reader->spelling_count;
            *EVD_SHEET_APPEND(reader, reader->spellings, reader->spelling_count) = name;
        }
        *own = *first;
    }
    return evd_text_equal_ignoring_case(name, reader->spellings[*own]) ? name : reader->spellings[*own];
}

/* Without final punctuation, and without a space or hyphen before a letter. "CD4-" and "1-2" keep theirs. */
static struct evd_text bare_name(struct evd_text name, struct evd_arena *arena) {
    while (name.size_bytes > 1 && strchr(".,;: ", name.bytes[name.size_bytes - 1]) != NULL)
        name.size_bytes--;
    char *bytes = EVD_NEW_ARRAY(arena, char, name.size_bytes);
    size_t size_bytes = 0;
    for (size_t i = 0; i < name.size_bytes; i++)
        if ((name.bytes[i] != ' ' && name.bytes[i] != '-') || span_letters(tail(name, i + 1)) == 0)
            bytes[size_bytes++] = name.bytes[i];
    return (struct evd_text){bytes, size_bytes};
}

static bool ask_if_same(struct evd_sheet_reader *reader, struct evd_text name, struct evd_text earlier) {
    static struct evd_imported_option options[] = {OPTION("apart", "Two outcomes"), OPTION("same", "One outcome")};
    const struct evd_imported_question question = {
        .id = evd_sheet_question_id(reader, "spelling", name), DOUBT(options, 0), .proposal = options[1].value};
    const struct evd_text answer =
        evd_sheet_askf(reader, question, "Are “" EVD_TEXT_FMT "” and “" EVD_TEXT_FMT "” one outcome?",
                       EVD_TEXT_ARG(earlier), EVD_TEXT_ARG(name));
    return equals(answer, "same");
}

struct evd_text evd_sheet_outcome_spelling(struct evd_sheet_reader *reader, struct evd_text name) {
    if (name.size_bytes == 0) return name;
    name = evd_sheet_first_spelling(reader, "outcome", name);
    size_t *own = evd_sheet_position(reader, &reader->positions.spelling, &name, 1);
    if (*own != EVD_IMPORTED_NONE) return reader->spellings[*own];
    const struct evd_text bare = bare_name(evd_imported_spelling_plain(name, reader->arena), reader->arena);
    size_t *first = evd_sheet_position(reader, &reader->positions.bare_spelling, &bare, 1);
    if (*first == EVD_IMPORTED_NONE)
        *first = reader->spelling_count;
    else if (ask_if_same(reader, name, reader->spellings[*first]))
        name = reader->spellings[*first];
    *own = reader->spelling_count;
    *EVD_SHEET_APPEND(reader, reader->spellings, reader->spelling_count) = name;
    return name;
}
