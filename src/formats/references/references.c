/*
 * Detects a file's format and hands it to that parser.
 */
#include "formats/references/references_private.h"

#include <assert.h>

enum { DETECTION_LINES = 500, HEADER_BYTES = 4096 };

static bool is_table_header(const struct evd_references *references, struct evd_text line) {
    size_t known = 0;
    if (is_among(char_at(line, 0), "%#") || contains(head(line, 8), "  -")) return false;
    for (line = evd_text_cut(line, HEADER_BYTES); line.size_bytes > 0 && known < 2;) {
        struct evd_text name = until(line, ",;\t");
        known += evd_reference_column_is_known(&references->options, name);
        line = tail(line, name.size_bytes + 1);
    }
    return known == 2;
}

/* Prose and search histories list field names too, but with a space after the separator. */
bool evd_references_starts_table(const struct evd_references *references, struct evd_text line) {
    (void)consume(&line, UTF8_BOM);
    return !contains(line, ", ") && !contains(line, "; ") && !contains(line, "=") && is_table_header(references, line);
}

bool evd_references_fail_mixed(struct evd_references *references, int64_t line) {
    return evd_source_failf(references->source, EVD_ERROR_UNREADABLE_FILE,
                            "Line %lld: Records in another format start here. Import each export as a file of its own.",
                            (long long)line);
}

bool evd_references_check_line(struct evd_references *references, struct evd_text line, int64_t number) {
    struct evd_table_place place = {.in_lines = true, .row = number};
    if (line.size_bytes >= EVD_TABLE_RECORD_BYTES)
        return evd_source_fail(references->source, EVD_ERROR_RECORD_TOO_LARGE, place, EVD_TABLE_RECORD_BYTES);
    return !has_nul(line) || evd_source_fail(references->source, EVD_ERROR_NUL_BYTE, place, 0);
}

/* "PMID" or "DOI" if the text starts with nothing but those, otherwise NULL. */
static const char *listed_identifier(struct evd_text text) {
    static const char separators[] = " \t\r\n,;\"";
    enum { PMID_DIGITS = 9 };
    size_t words = 0, pmids = 0, dois = 0;
    for (; words < DETECTION_LINES && (text = tail(text, span(text, separators))).size_bytes > 0; words++) {
        if (consume(&text, "PMID") || consume(&text, "doi:")) text = tail(text, span(text, ": "));
        bool is_doi = begins(text, "10.") || begins(text, "https://doi.org/");
        struct evd_text word = until(text, is_doi ? " \t\r\n" : separators);
        dois += is_doi && contains(word, "/");
        pmids += word.size_bytes <= PMID_DIGITS && span_digits(word) == word.size_bytes;
        text = tail(text, word.size_bytes);
    }
    return words == 0 ? NULL : pmids == words ? "PMID" : dois == words ? "DOI" : NULL;
}

static bool has_year(struct evd_text text) {
    for (; text.size_bytes > 0; text = tail(text, span_digits(text) + 1))
        if (span_digits(text) == 4 && (begins(text, "19") || begins(text, "20"))) return true;
    return false;
}

/* Does it start with a citation as a bibliography prints it? A numbered one may be wrapped. */
static bool starts_with_citation(struct evd_text text) {
    enum { CITATION_BYTES = 2000 };
    text = head(strip(text), CITATION_BYTES);
    const struct evd_text line = until(text, "\r\n"), number = tail(line, begins(line, "["));
    const size_t digits = span_digits(number);
    const bool is_numbered =
        digits > 0 && is_among(char_at(number, digits), ":.)]") && is_among(char_at(number, digits + 1), " \t");
    if (!is_numbered) text = line;
    return has_year(text) && contains(text, ". ") && (is_numbered || !contains(line, "\t"));
}

static void explain_missing_header(struct evd_references *references) {
    struct evd_source *source = references->source;
    struct evd_table_refusal error = source->error;
    source->failed = false;
    evd_source_rewind(source);
    const char *identifier = source->is_zip ? NULL : listed_identifier(evd_source_peek(source));
    if (identifier != NULL)
        error.message = evd_text_print(source->arena,
                                       "The file is a list of %ss, without titles or abstracts. Export the whole "
                                       "records (in PubMed, choose the format \"PubMed\"). To import only the "
                                       "identifiers, put one on each line, below the heading %s.",
                                       identifier, identifier);
    else if (!source->is_zip && starts_with_citation(evd_source_peek(source)))
        error = (struct evd_table_refusal){
            .code = EVD_ERROR_UNREADABLE_FILE,
            .message = EVD_TEXT("The file is a list of printed citations, whose fields cannot be told apart. Export "
                                "the records as RIS instead. In PubMed, choose the format \"PubMed\".")};
    else if (references->options.format == EVD_REFERENCE_RIS)
        error = evd_table_refuse(EVD_ERROR_NO_RECORD, (struct evd_table_place){0}, 0, source->arena);
    source->error = error;
    source->failed = true;
}

/* The first characteristic line decides, so that a provider's preamble and records quoted in a cell do not. */
static void open_parser(struct evd_references *references) {
    struct evd_source *source = references->source;
    struct evd_text text = strip(evd_text_cut(evd_source_peek(source), EVD_TABLE_RECORD_BYTES));
    if (begins(text, "<") && (is_letter(char_at(text, 1)) || is_among(char_at(text, 1), "?!"))) {
        evd_reference_xml_open(references);
        return;
    }
    if (evd_csl_json_detect(text)) {
        evd_csl_json_open(references);
        return;
    }
    bool in_quotes = false, has_header = false, has_query = false;
    for (size_t i = 0; i < DETECTION_LINES && text.size_bytes > 0; i++) {
        bool is_bibtex = evd_bibtex_detect(text);
        if (!in_quotes && evd_ovid_labelled_detect(text)) {
            evd_ovid_labelled_open(references);
            return;
        }
        const struct evd_dialect *dialect = evd_tagged_detect_untyped(text);
        struct evd_text line = strip(take_line(&text));
        if (dialect == NULL) dialect = evd_tagged_detect(line);
        if (dialect != NULL && !in_quotes) {
            evd_tagged_open(references, dialect);
            return;
        }
        if ((is_bibtex || evd_bibtex_detect(line)) && !in_quotes) {
            evd_bibtex_open(references);
            return;
        }
        /* Ovid's numbered search history lists field names: `1  stroke.mp. [mp=title, abstract, original title]`. */
        has_query |= begins(line, "Search Strategy");
        if (!has_query && is_table_header(references, line)) break;
        has_header |= evd_reference_column_is_known(&references->options, until(line, ",;\t"));
        in_quotes ^= has_header && count_char(line, '"') % 2 == 1;
    }
    evd_reference_table_open(references);
    bool is_no_table = source->failed &&
                       (source->error.code == EVD_ERROR_NO_HEADER || source->error.code == EVD_ERROR_NO_KNOWN_COLUMN);
    if (is_no_table) explain_missing_header(references);
}

static void check_mapped_fields(struct evd_references *references) {
    for (size_t i = 0; i < references->options.mapping_count; i++) {
        struct evd_text field = references->options.mappings[i].field;
        struct evd_buffer fields;
        if (equals(field, "ignore") || evd_reference_field_named(field) < EVD_REFERENCE_FIELDS) continue;
        evd_buffer_init(&fields, references->source->arena, 0);
        for (size_t at = 0; at < EVD_REFERENCE_FIELDS; at++)
            evd_buffer_print(&fields, "%s, ", evd_type_study_row.fields[at].key);
        evd_source_failf(references->source, EVD_ERROR_UNKNOWN_MEMBER,
                         "A study has no field \"" EVD_TEXT_FMT "\". Map a column to " EVD_TEXT_FMT "or ignore.",
                         EVD_TEXT_ARG(evd_table_shown(field)), EVD_TEXT_ARG(evd_buffer_text(&fields)));
    }
}

/* Which tags a file has is known only at its end. */
static void check_mapped_tags(struct evd_references *references) {
    for (size_t i = 0; i < references->options.mapping_count; i++) {
        struct evd_table_place place = {.name = strip(references->options.mappings[i].column)};
        bool found = false;
        for (size_t at = 0; at < references->builder.column_count; at++)
            found |= evd_column_is_named(&references->builder.columns[at], place.name);
        if (!found) evd_source_fail(references->source, EVD_ERROR_UNKNOWN_COLUMN, place, 0);
    }
}

bool evd_references_open(struct evd_text content, const struct evd_reference_options *options, struct evd_arena *arena,
                         struct evd_arena *rows, struct evd_references **ret_references,
                         struct evd_table_refusal *ret_refusal) {
    assert(options->label_count <= EVD_LIMIT_STUDY_LABELS && arena != rows);
    size_t max_bytes = limit_or(options->limits.bytes, EVD_LIMIT_IMPORT_BODY_BYTES);
    if (content.size_bytes > max_bytes) {
        *ret_refusal = evd_table_refuse(EVD_ERROR_TOO_MANY_BYTES, (struct evd_table_place){0}, max_bytes, arena);
        return false;
    }
    struct evd_references *references = EVD_NEW(arena, struct evd_references);
    references->options = *options;
    references->content_bytes = content.size_bytes;
    references->source = evd_source_open(content, options->encoding, options->eviction, arena);
    references->builder.options = &references->options;
    references->builder.arena = arena;
    references->builder.rows = rows;
    check_mapped_fields(references);
    open_parser(references);
    if (references->source->failed)
        *ret_refusal = references->source->error;
    else
        *ret_references = references;
    return !references->source->failed;
}

enum evd_references_next evd_references_next(struct evd_references *references, struct evd_reference_row *ret_row,
                                             struct evd_table_refusal *ret_refusal) {
    size_t max_rows = limit_or(references->options.limits.rows, EVD_LIMIT_IMPORT_ROWS);
    struct evd_reference_row row = {0};
    evd_builder_begin(&references->builder);
    references->at_end = references->at_end || references->source->failed || !references->next(references, &row);
    struct evd_table_place place = {.in_lines = references->builder.in_lines, .row = row.number};
    if (references->at_end)
        check_mapped_tags(references);
    else if (row.result != EVD_REFERENCE_EMPTY ? ++references->row_count > max_rows
                                               : ++references->skipped_count > 2 * EVD_LIMIT_IMPORT_ROWS)
        evd_source_fail(references->source, EVD_ERROR_TOO_MANY_ROWS, place, max_rows);
    if (references->source->failed) {
        *ret_refusal = references->source->error;
        return EVD_REFERENCES_REFUSED;
    }
    if (references->at_end) return EVD_REFERENCES_END;
    *ret_row = row;
    return EVD_REFERENCES_ROW;
}

size_t evd_references_offset(const struct evd_references *references) {
    if (references->at_end) return references->content_bytes;
    return references->table != NULL ? evd_table_offset(references->table) : evd_source_offset(references->source);
}

char evd_references_delimiter(const struct evd_references *references) {
    if (references->table == NULL) return 0;
    return evd_table_header(references->table)->delimiter;
}

struct evd_reference_summary evd_references_summary(const struct evd_references *references) {
    const struct evd_record_builder *builder = &references->builder;
    struct evd_column_mapping *columns =
        EVD_NEW_ARRAY(builder->arena, struct evd_column_mapping, builder->column_count);
    for (size_t i = 0; i < builder->column_count; i++) {
        const struct evd_column *column = &builder->columns[i];
        columns[i].column =
            column->name.size_bytes > 0 ? column->name : evd_text_print(builder->arena, "(column %zu)", i + 1);
        if (column->label != 0) columns[i].field = EVD_TEXT("label");
        if (column->read_as != NULL) columns[i].field = evd_text_from(column->read_as);
    }
    return (struct evd_reference_summary){.format = references->format,
                                          .encoding = references->source->encoding,
                                          .columns = columns,
                                          .column_count = builder->column_count};
}
