/*
 * Labels with one first author and year, which would otherwise count as several studies.
 *
 * "Lund_2018", "Lund et al., 2018" and "Lund et al., 2018 (1)" are one *family*, in whichever sheets they stand. One
 * question covers all families. If they are one study each, that gets the first label without its suffix, and the
 * suffixes name its experiments or its subgroups.
 *
 * "Lund 2018a" and "Lund 2018b" are different papers. So are "Lund & Moe 2018" and "Lund & Berg 2018", and then
 * "Lund 2018" joins neither. A registry's number, such as "EUCTR2019-001234-11", has no family.
 */
#include "evidenced/base/array.h"
#include "evidenced/domain/fold.h"
#include "synthesis/formats/sheets/apply/apply.h"

enum { YEAR_DIGITS = 4, SERIAL_DIGITS = 5, FIRST_NON_ASCII = 0x80 };

struct evd_sheet_family {
    struct evd_text label, stem, suffix; /* of its first row */
    struct evd_text coauthors;           /* the first that a label names */
    bool has_other_coauthors;
    bool has_other_labels, has_other_suffixes;
};

struct parts {
    struct evd_text stem, suffix;
    struct evd_text author, coauthors, year; /* without spaces and punctuation. No year: the label has no family */
};

static bool is_in_word(char c) {
    return is_letter(c) || (unsigned char)c >= FIRST_NON_ASCII;
}

/* Sets the author and the coauthors. "et al." adds nothing to either. */
static void read_authors(struct evd_text text, struct parts *parts, struct evd_arena *arena) {
    struct evd_buffer names[2];
    bool is_past_first = false;
    for (size_t i = 0; i < EVD_COUNT_OF(names); i++)
        evd_buffer_init(&names[i], arena, text.size_bytes);
    for (text = evd_fold(text, EVD_FOLD_HEADING, arena); text.size_bytes > 0;) {
        size_t size = 0;
        while (is_in_word(char_at(text, size)))
            size++;
        const struct evd_text word = head(text, size);
        const bool has_author = names[0].size_bytes > 0;
        if (has_author && (is_listed(word, "and|et|al|etal") || begins(text, "&")))
            is_past_first = true;
        else
            evd_buffer_add_text(&names[is_past_first], word);
        text = tail(text, size > 0 ? size : 1);
    }
    parts->author = evd_buffer_text(&names[0]);
    parts->coauthors = evd_buffer_text(&names[1]);
}

/* The suffix is a word or a number after the year. A single letter, as in "Lund 2020 b", names another paper. */
static struct parts split_label(struct evd_text label, struct evd_arena *arena) {
    const size_t year = find_any(label, "0123456789");
    struct evd_text rest = tail(label, year);
    struct parts parts = {.stem = label, .suffix = EVD_TEXT("")};
    if (year == 0 || span_digits(rest) != YEAR_DIGITS || !(begins(rest, "19") || begins(rest, "20"))) return parts;
    const struct evd_text lettered = head(rest, YEAR_DIGITS + (span_letters(tail(rest, YEAR_DIGITS)) == 1));
    rest = tail(rest, lettered.size_bytes);
    if (begins(rest, ")")) rest = tail(rest, 1);
    struct evd_text suffix = tail(rest, span(rest, " ,:._-"));
    if (begins(suffix, "(") && ends(suffix, ")"))
        suffix = strip(tail(head(suffix, suffix.size_bytes - 1), 1));
    else if (rest.size_bytes > 0 && suffix.size_bytes == rest.size_bytes)
        return parts;
    if (suffix.size_bytes > 0 && !is_digit(suffix.bytes[0]) && (suffix.size_bytes < 2 || span_letters(suffix) == 0))
        return parts;
    if (span_digits(suffix) >= SERIAL_DIGITS) return parts;
    parts = (struct parts){.stem = head(label, label.size_bytes - rest.size_bytes), .suffix = suffix, .year = lettered};
    read_authors(head(label, year), &parts, arena);
    return parts;
}

/* EVD_IMPORTED_NONE until the caller sets it. Without `by_coauthors`, the family is that of the first author. */
static size_t *position_of(struct evd_sheet_reader *reader, const struct parts *parts, bool by_coauthors) {
    const struct evd_text names[] = {parts->author, parts->year, parts->coauthors};
    return evd_sheet_position(reader, &reader->positions.family, names, by_coauthors ? 3 : 2);
}

static void add_label(struct evd_sheet_reader *reader, struct evd_text label, const struct parts *parts,
                      bool by_coauthors) {
    size_t *at = position_of(reader, parts, by_coauthors);
    if (*at == EVD_IMPORTED_NONE) {
        *at = reader->family_count;
        *EVD_SHEET_APPEND(reader, reader->families, reader->family_count) =
            (struct evd_sheet_family){.label = label, .stem = parts->stem, .suffix = parts->suffix};
    }
    struct evd_sheet_family *family = &reader->families[*at];
    if (family->coauthors.size_bytes == 0) family->coauthors = parts->coauthors;
    family->has_other_coauthors |=
        parts->coauthors.size_bytes > 0 && !evd_text_equal(parts->coauthors, family->coauthors);
    family->has_other_labels |= !evd_text_equal_ignoring_case(label, family->label);
    family->has_other_suffixes |= !evd_text_equal_ignoring_case(parts->suffix, family->suffix);
}

/* NULL unless it has several labels. */
static const struct evd_sheet_family *family_of(struct evd_sheet_reader *reader, const struct parts *parts) {
    size_t at = parts->year.size_bytes == 0 ? EVD_IMPORTED_NONE : *position_of(reader, parts, false);
    if (at != EVD_IMPORTED_NONE && reader->families[at].has_other_coauthors) at = *position_of(reader, parts, true);
    return at != EVD_IMPORTED_NONE && reader->families[at].has_other_labels ? &reader->families[at] : NULL;
}

/* Appends the sheet's labels that are not in the list yet. */
static void list_labels(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet, struct evd_texts *labels) {
    for (size_t at = sheet->first_data_row; at < sheet->row_count && labels->count < EVD_IMPORTED_RESULTS; at++) {
        if (sheet->rows[at].is_filtered) continue;
        const struct evd_text label =
            evd_sheet_row_label(reader, &(struct evd_sheet_place){.sheet = sheet, .row = &sheet->rows[at]});
        size_t *seen = evd_sheet_position(reader, &reader->positions.family_label, &label, 1);
        if (*seen != EVD_IMPORTED_NONE) continue;
        *seen = labels->count;
        *EVD_SHEET_APPEND(reader, labels->items, labels->count) = label;
    }
}

/* A sentence that names the families besides `first`, since one answer covers them all. Empty if there are none. */
static struct evd_text other_families(struct evd_sheet_reader *reader, const struct parts *parts, size_t count,
                                      const struct evd_sheet_family *first) {
    enum { LISTED = 20, STEM_BYTES = 40 };
    bool *is_seen = EVD_NEW_ARRAY(reader->arena, bool, reader->family_count);
    struct evd_buffer out;
    size_t found = 0;
    evd_buffer_init(&out, reader->arena, 0);
    for (size_t i = 0; i < count; i++) {
        const struct evd_sheet_family *family = family_of(reader, &parts[i]);
        if (family == NULL || family == first || is_seen[family - reader->families]) continue;
        is_seen[family - reader->families] = true;
        const struct evd_text stem = evd_text_cut(family->stem, STEM_BYTES);
        if (++found <= LISTED)
            evd_buffer_print(&out, "%s“" EVD_TEXT_FMT "”", found == 1 ? " So do the labels of " : ", ",
                             EVD_TEXT_ARG(stem));
    }
    if (found > LISTED) evd_buffer_print(&out, " and %zu more", found - LISTED);
    if (found > 0) evd_buffer_add_byte(&out, '.');
    return evd_buffer_text(&out);
}

static struct evd_text ask_if_one_study(struct evd_sheet_reader *reader, struct evd_text earlier, struct evd_text label,
                                        struct evd_text others) {
    static struct evd_imported_option options[] = {
        OPTION("apart", "Count and pool each as a study of its own"),
        OPTION("experiments", "One study. What follows the year names an experiment, with its own participants"),
        OPTION("same", "One study, and perhaps the same participants: choose between its results under the plot")};
    const struct evd_imported_question question = {
        .id = EVD_TEXT("suffixes"), DOUBT(options, 0), .proposal = options[1].value};
    return evd_sheet_askf(reader, question,
                          "“" EVD_TEXT_FMT "” and “" EVD_TEXT_FMT "” have the same first author and year." EVD_TEXT_FMT
                          " What are such labels?",
                          EVD_TEXT_ARG(earlier), EVD_TEXT_ARG(label), EVD_TEXT_ARG(others));
}

void evd_sheet_find_suffixes(struct evd_sheet_reader *reader) {
    struct evd_texts labels = {0};
    /* The sheets of results come first, so that a study has the label that its numbers have. */
    for (int has_results = 1; has_results >= 0; has_results--)
        for (struct evd_result_sheet *sheet = reader->sheets; sheet < reader->sheets + reader->sheet_count; sheet++)
            if ((sheet->block_count > 0) == has_results) list_labels(reader, sheet, &labels);
    struct parts *parts = EVD_NEW_ARRAY(reader->arena, struct parts, labels.count);
    for (size_t i = 0; i < labels.count; i++) {
        parts[i] = split_label(labels.items[i], reader->arena);
        if (parts[i].year.size_bytes == 0) continue;
        add_label(reader, labels.items[i], &parts[i], false);
        add_label(reader, labels.items[i], &parts[i], true);
    }
    for (size_t i = 0; i < labels.count && reader->suffix_meaning.size_bytes == 0; i++) {
        const struct evd_sheet_family *family = family_of(reader, &parts[i]);
        if (family != NULL && !evd_text_equal_ignoring_case(family->label, labels.items[i]))
            reader->suffix_meaning = ask_if_one_study(reader, family->label, labels.items[i],
                                                      other_families(reader, parts, labels.count, family));
    }
}

void evd_sheet_take_suffix(struct evd_sheet_reader *reader, struct evd_sheet_place *place) {
    if (!is_listed(reader->suffix_meaning, "experiments|same")) return;
    const struct parts parts = split_label(place->label, reader->arena);
    const struct evd_sheet_family *family = family_of(reader, &parts);
    if (family == NULL) return;
    place->label = family->has_other_suffixes ? family->stem : family->label;
    if (!family->has_other_suffixes) return;
    if (equals(reader->suffix_meaning, "same"))
        place->suffix = parts.suffix;
    else
        place->labelled_experiment = parts.suffix.size_bytes > 0 ? parts.suffix : EVD_TEXT("unnamed");
}
