#include "evidenced/formats/references/reference_write.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/references/retraction.h"
#include "formats/fields.h"
#include "formats/input/entities.h"
#include "formats/references/authors.h"
#include "formats/scan.h"

static_assert(EVD_REFERENCE_CORE_COLUMNS == EVD_REFERENCE_CORE_FIELDS + 2, "every core field is a core column");
static_assert(EVD_REFERENCE_COLUMNS == EVD_REFERENCE_TABLE_FIELDS + 2, "every table field is a column");

enum { LABELS_COLUMN = EVD_REFERENCE_CORE_COLUMNS - 1 };

static void percent_encode(struct evd_text value, const char *reserved, struct evd_buffer *out) {
    for (size_t i = 0; i < value.size_bytes; i++) {
        uint8_t byte = (uint8_t)value.bytes[i];
        if (byte < ' ' || (i > 0 && begins(tail(value, i - 1), "Y  -")) || is_among(value.bytes[i], reserved))
            evd_buffer_print(out, "%%%02X", byte);
        else
            evd_buffer_add_byte(out, byte);
    }
}

/* `name=value; name=value`. One cell, because a streamed header cannot know every study's label names. */
static struct evd_text labels_cell(const struct evd_study *study, struct evd_arena *arena) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 0);
    for (size_t i = 0; i < study->labels.count; i++) {
        if (i > 0) evd_buffer_add_text(&out, EVD_TEXT("; "));
        percent_encode(study->labels.items[i].name, "%;=", &out);
        evd_buffer_add_byte(&out, '=');
        percent_encode(study->labels.items[i].value, "%;", &out);
    }
    return evd_buffer_text(&out);
}

const char *evd_reference_column_name(size_t column) {
    if (column == LABELS_COLUMN) return "labels";
    if (column == 0) return "studyId";
    return evd_type_study_row.fields[column < LABELS_COLUMN ? column - 1 : column - 2].key;
}

struct evd_text evd_reference_cell(const struct evd_study *study, size_t column, struct evd_arena *arena) {
    struct evd_text text = EVD_TEXT("");
    if (column == LABELS_COLUMN) return labels_cell(study, arena);
    if (column == 0) {
        char id[EVD_UUID_TEXT_BYTES + 1];
        evd_uuid_format(study->base.id, id);
        return evd_text_copy(arena, evd_text_from(id));
    }
    if (column - 1 == EVD_REFERENCE_YEAR)
        return study->year == 0 ? text : evd_text_print(arena, "%lld", (long long)study->year);
    const char *name = evd_reference_column_name(column);
    if (strcmp(name, "retraction") == 0) return evd_note_without_votes(study->retraction);
    for (const struct evd_field *field = evd_type_study.fields;
         field < evd_type_study.fields + evd_type_study.field_count; field++) {
        if (field->key[0] != name[0] || strcmp(field->key, name) != 0) continue;
        memcpy(&text, (const char *)study + field->offset, sizeof text);
        break;
    }
    return text;
}

/* Line breaks become spaces, so that text cannot start a tag. True if the reader gets the value back unchanged. */
static bool write_tag(const char *tag, enum evd_reference_field field, struct evd_text value, struct evd_buffer *out) {
    bool is_exact = true;
    evd_buffer_print(out, "%s  -", tag);
    for (struct evd_text rest = value; rest.size_bytes > 0;) {
        evd_buffer_add_byte(out, ' ');
        struct evd_text line = take_line(&rest), start;
        for (; (start = head(line, find(line, "TY  -"))).size_bytes < line.size_bytes; is_exact = false) {
            evd_buffer_add_text(out, head(line, start.size_bytes + strlen("TY"))); /* would start a record */
            line = tail(line, start.size_bytes + strlen("TY "));
        }
        evd_buffer_add_text(out, line);
    }
    evd_buffer_add_text(out, EVD_TEXT("\r\n"));
    if (evd_reference_is_prose(field) && contains(value, "&")) {
        struct evd_buffer decoded;
        evd_buffer_init(&decoded, out->arena, value.size_bytes);
        is_exact &= evd_text_equal(value, evd_entities_decode(value, &decoded));
    }
    bool is_guess = strcmp(tag, "A2") == 0; /* the reader is stricter there, because A2 has other uses */
    return is_exact && value.size_bytes > 0 &&
           evd_text_equal(value, evd_reference_clean(field, strip(until(value, "\r\n")), is_guess));
}

/* The reader joins them with "; ". */
static bool write_authors(const char *tag, struct evd_text list, struct evd_buffer *out) {
    struct evd_authors authors;
    struct evd_text unmatched = list;
    bool is_exact = true;
    evd_authors_init(&authors, list);
    for (struct evd_text name; (name = evd_authors_next(&authors)).size_bytes > 0;) {
        is_exact &= write_tag(tag, EVD_REFERENCE_AUTHORS, name, out);
        is_exact &= (unmatched.bytes == list.bytes || consume(&unmatched, "; ")) && unmatched.bytes == name.bytes;
        unmatched = tail(unmatched, name.size_bytes);
    }
    return is_exact && unmatched.size_bytes == 0;
}

static bool write_field(const char *tag, enum evd_reference_field field, struct evd_text value,
                        struct evd_buffer *out) {
    bool is_exact = true;
    if (field == EVD_REFERENCE_AUTHORS || field == EVD_REFERENCE_EDITORS) return write_authors(tag, value, out);
    if (field == EVD_REFERENCE_PMID) {
        (void)write_tag(tag, field, evd_text_print(out->arena, "PMID:" EVD_TEXT_FMT, EVD_TEXT_ARG(value)), out);
        return true;
    }
    struct evd_text first = head(value, span_digits(value)), last = tail(value, first.size_bytes);
    if (field == EVD_REFERENCE_PAGES && first.size_bytes > 0 && consume(&last, "-")) {
        (void)write_tag(tag, field, first, out);
        return write_tag("EP", field, last, out) && !evd_text_equal(first, last);
    }
    while (value.size_bytes > 0) {
        struct evd_text item = field == EVD_REFERENCE_KEYWORDS ? head(value, find(value, "; ")) : value;
        is_exact &= write_tag(tag, field, item, out);
        value = tail(value, item.size_bytes + strlen("; "));
    }
    return is_exact;
}

static void write_exact_note(const char *key, struct evd_text value, struct evd_buffer *out) {
    evd_buffer_print(out, "N1  - " EVD_EXACT_NOTE "%s: ", key);
    percent_encode(value, "%", out);
    evd_buffer_add_text(out, EVD_TEXT("\r\n"));
}

static void write_value(const char *tag, enum evd_reference_field field, struct evd_text value,
                        struct evd_buffer *out) {
    value = strip(value);
    if (value.size_bytes > 0 && (tag == NULL || !write_field(tag, field, value, out)))
        write_exact_note(evd_type_study_row.fields[field].key, value, out);
}

static void write_extended_fields(const struct evd_study *study, struct evd_text type, struct evd_buffer *out) {
    if (!evd_text_equal(type, study->reference_type)) write_value(NULL, EVD_REFERENCE_TYPE, study->reference_type, out);
    write_value("PB", EVD_REFERENCE_PUBLISHER, study->publisher, out);
    write_value(evd_reference_type_is_edited(type) ? "A2" : "ED", EVD_REFERENCE_EDITORS, study->editors, out);
    write_value("C7", EVD_REFERENCE_ARTICLE_NUMBER, study->article_number, out);
    write_value(NULL, EVD_REFERENCE_RETRACTION, evd_note_without_votes(study->retraction), out);
    write_value(NULL, EVD_REFERENCE_SUPPLEMENT_PATHS, study->supplement_paths, out);
}

static void write_descriptive_fields(const struct evd_study *study, struct evd_buffer *out) {
    write_value("M3", EVD_REFERENCE_PUBLICATION_TYPES, study->publication_types, out);
    write_value("LA", EVD_REFERENCE_LANGUAGE, study->language, out);
    write_value(NULL, EVD_REFERENCE_HEADINGS, study->headings, out);
    write_value(NULL, EVD_REFERENCE_CONCERN, study->concern, out);
}

/* `written` is a value that the tag has already. */
static void write_other_fields(const char *tag, const char *kind, struct evd_other_fields fields,
                               struct evd_text written, struct evd_buffer *out) {
    for (size_t i = 0; i < fields.count; i++)
        for (struct evd_text rest = fields.items[i].value; equals(fields.items[i].kind, kind) && rest.size_bytes > 0;) {
            struct evd_text line = strip(take_line(&rest)), number = line;
            (void)consume(&number, "PMID:");
            if (line.size_bytes > 0 && !evd_text_equal(strip(number), written) && !begins(line, EVD_EXACT_NOTE))
                (void)write_tag(tag, EVD_REFERENCE_NOTE, line, out);
        }
}

void evd_reference_write_ris(const struct evd_study *study, struct evd_other_fields others, struct evd_text label,
                             struct evd_buffer *out) {
    static const char *const tags[EVD_REFERENCE_FIELDS] = {
        [EVD_REFERENCE_TITLE] = "TI", [EVD_REFERENCE_ABSTRACT] = "AB", [EVD_REFERENCE_AUTHORS] = "AU",
        [EVD_REFERENCE_YEAR] = "PY",  [EVD_REFERENCE_JOURNAL] = "T2",  [EVD_REFERENCE_DOI] = "DO",
        [EVD_REFERENCE_PMID] = "AN",  [EVD_REFERENCE_URL] = "UR",      [EVD_REFERENCE_VOLUME] = "VL",
        [EVD_REFERENCE_ISSUE] = "IS", [EVD_REFERENCE_PAGES] = "SP",    [EVD_REFERENCE_KEYWORDS] = "KW"};
    struct evd_text type = evd_reference_type_code(study->reference_type);
    if (type.size_bytes == 0) type = evd_text_from(study->reference_type.size_bytes == 0 ? "JOUR" : "GEN");
    evd_buffer_print(out, "TY  - " EVD_TEXT_FMT "\r\nID  - %s\r\n", EVD_TEXT_ARG(type),
                     evd_reference_cell(study, 0, out->arena).bytes);
    for (enum evd_reference_field field = 0; field < EVD_REFERENCE_CORE_FIELDS; field++)
        write_value(tags[field], field, evd_reference_cell(study, field + 1, out->arena), out);
    write_extended_fields(study, type, out);
    write_descriptive_fields(study, out);
    write_other_fields("SN", EVD_OTHER_ISSN, others, EVD_TEXT(""), out);
    write_other_fields("AN", EVD_OTHER_ACCESSION, others, study->pmid, out);
    write_other_fields("N1", EVD_OTHER_NOTE, others, EVD_TEXT(""), out);
    if (study->labels.count > 0) write_exact_note("labels", labels_cell(study, out->arena), out);
    if (label.size_bytes > 0) (void)write_tag("LB", EVD_REFERENCE_KEYWORDS, label, out);
    evd_buffer_add_text(out, EVD_TEXT("ER  - \r\n\r\n"));
}

/* "Guyatt, G.H." for "Guyatt GH", whose initials a reference manager would take for the family name. */
static struct evd_text inverted_name(struct evd_text name, struct evd_arena *arena) {
    enum { MOST_INITIALS = 3 };
    size_t start = name.size_bytes;
    while (start > 0 && name.bytes[start - 1] >= 'A' && name.bytes[start - 1] <= 'Z')
        start--;
    const size_t count = name.size_bytes - start;
    if (count == 0 || count > MOST_INITIALS || start < 2 || name.bytes[start - 1] != ' ' || contains(name, ","))
        return name;
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 2 * name.size_bytes);
    evd_buffer_add_text(&out, head(name, start - 1));
    evd_buffer_add_text(&out, EVD_TEXT(", "));
    for (size_t at = start; at < name.size_bytes; at++)
        evd_buffer_print(&out, "%c.", name.bytes[at]);
    return evd_buffer_text(&out);
}

static void write_cited_authors(struct evd_text list, struct evd_buffer *out) {
    struct evd_authors authors;
    evd_authors_init(&authors, list);
    for (struct evd_text name; (name = evd_authors_next(&authors)).size_bytes > 0;)
        if (!equals(name, "et al")) (void)write_tag("AU", EVD_REFERENCE_AUTHORS, inverted_name(name, out->arena), out);
    /* The comma tells a reference manager not to split it into a family name and initials. */
    if (evd_text_ends_with(list, EVD_TEXT(" et al")) || evd_text_ends_with(list, EVD_TEXT(" et al.")))
        evd_buffer_add_text(out, EVD_TEXT("AU  - et al.,\r\n"));
}

void evd_cited_work_write_ris(const struct evd_manuscript_reference *reference, struct evd_buffer *out) {
    static const struct evd_reference_fields unknown = {.type = EVD_TEXT_INIT("Generic")};
    const struct evd_reference_fields *fields = reference->fields != NULL ? reference->fields : &unknown;
    const struct {
        const char *tag;
        enum evd_reference_field field;
        struct evd_text value;
    } values[] = {{"TI", EVD_REFERENCE_TITLE, fields->title.size_bytes > 0 ? fields->title : reference->text},
                  {"T2", EVD_REFERENCE_JOURNAL, fields->journal},
                  {"VL", EVD_REFERENCE_VOLUME, fields->volume},
                  {"IS", EVD_REFERENCE_ISSUE, fields->issue},
                  {"SP", EVD_REFERENCE_PAGES, fields->pages},
                  {"PB", EVD_REFERENCE_PUBLISHER, fields->publisher},
                  {"DO", EVD_REFERENCE_DOI, reference->doi},
                  {"AN", EVD_REFERENCE_PMID, fields->pmid},
                  {"N1", EVD_REFERENCE_NOTE, reference->text}};
    struct evd_text type = evd_reference_type_code(fields->type);
    if (type.size_bytes == 0) type = evd_text_from(fields->type.size_bytes == 0 ? "JOUR" : "GEN");
    evd_buffer_print(out, "TY  - " EVD_TEXT_FMT "\r\nID  - %lld\r\n", EVD_TEXT_ARG(type), (long long)reference->number);
    write_cited_authors(fields->authors, out);
    if (fields->year != 0) evd_buffer_print(out, "PY  - %lld\r\n", (long long)fields->year);
    for (size_t i = 0; i < EVD_COUNT_OF(values); i++)
        if (strip(values[i].value).size_bytes > 0)
            (void)write_field(values[i].tag, values[i].field, strip(values[i].value), out);
    evd_buffer_add_text(out, EVD_TEXT("ER  - \r\n\r\n"));
}
