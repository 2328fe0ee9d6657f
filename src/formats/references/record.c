#include "formats/references/record.h"

#include "evidenced/domain/references/reference_features.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/domain/references/study_identity.h"
#include "evidenced/domain/references/subjects.h"
#include "formats/input/entities.h"
#include "formats/input/markup.h"
#include "formats/references/attachments.h"

#include <assert.h>

enum { LONGEST_PMID = 8, RESERVED_COLUMNS = 100, EXPORTED_LABELS_BYTES = 128 * 1024 };

static size_t max_bytes(enum evd_reference_field field) {
    if (field == EVD_REFERENCE_OTHER_AUTHORS || field == EVD_REFERENCE_ATTACHMENTS) return EVD_LIMIT_TEXT_BYTES;
    return field == EVD_REFERENCE_YEAR || field >= EVD_REFERENCE_FIELDS ? EVD_LIMIT_NAME_BYTES
                                                                        : evd_type_study_row.fields[field].max;
}

static struct evd_text value_of(const struct evd_record_builder *builder, enum evd_reference_field field) {
    return evd_buffer_text(&builder->slots[field].value);
}

static bool is_named(const struct evd_column *column, struct evd_text name) {
    return column->name.size_bytes > 0 && evd_text_equal_ignoring_case(column->name, strip(name));
}

/* A mapped column is read only as its field, and a mapped field only from its column. */
static struct evd_column describe_column(const struct evd_record_builder *builder, struct evd_text name) {
    const struct evd_reference_options *options = builder->options;
    struct evd_column column = {.name = name};
    for (size_t i = 0; i < options->mapping_count; i++)
        column.is_mapped |= is_named(&column, options->mappings[i].column);
    if (!column.is_mapped) evd_vocabulary_rank(builder->vocabulary, name, column.ranks);
    for (size_t i = 0; i < options->mapping_count; i++) {
        enum evd_reference_field field = evd_reference_field_named(options->mappings[i].field);
        if (field < EVD_REFERENCE_FIELDS && column.ranks[field] != EVD_RANK_MAPPED)
            column.ranks[field] = is_named(&column, options->mappings[i].column) ? EVD_RANK_MAPPED : EVD_RANK_NONE;
    }
    if (options->custom_id.size_bytes > 0)
        column.ranks[EVD_REFERENCE_CUSTOM_ID] = is_named(&column, options->custom_id) ? EVD_RANK_MAPPED : EVD_RANK_NONE;
    for (size_t i = 0; i < options->label_count && column.label == 0; i++)
        if (is_named(&column, options->labels[i])) column.label = i + 1;
    column.kind = evd_column_kind(&column, builder->vocabulary);
    return column;
}

struct evd_column *evd_builder_new_column(struct evd_record_builder *builder, struct evd_text name) {
    assert(builder->column_count < EVD_LIMIT_IMPORT_COLUMNS);
    builder->columns[builder->column_count] = describe_column(builder, evd_text_copy(builder->arena, name));
    return &builder->columns[builder->column_count++];
}

static void clear_slots(struct evd_slot *slots, size_t count, struct evd_arena *arena) {
    for (size_t i = 0; i < count; i++) {
        if (slots[i].value.bytes == NULL) evd_buffer_init(&slots[i].value, arena, 0);
        slots[i] = (struct evd_slot){.value = slots[i].value};
        slots[i].value.size_bytes = 0;
    }
}

void evd_builder_begin(struct evd_record_builder *builder) {
    evd_arena_reset(builder->rows);
    if (builder->decoded.arena == NULL) evd_buffer_init(&builder->decoded, builder->arena, 0);
    clear_slots(builder->slots, EVD_REFERENCE_SLOTS, builder->arena);
    clear_slots(builder->former, EVD_REFERENCE_FIELDS, builder->arena);
    builder->digest = 0;
    builder->has_study_id = false;
    builder->named_paper_count = 0;
    for (size_t i = 0; i < builder->column_count; i++)
        builder->columns[i].value_count = 0;
    clear_slots(&builder->notes, 1, builder->arena);
    clear_slots(&builder->exported_labels, 1, builder->arena);
    clear_slots(builder->labels, builder->options->label_count, builder->arena);
}

static void set_problem(struct evd_slot *slot, const struct evd_column *column, enum evd_error_code code) {
    slot->problem_column = column;
    slot->problem = code;
}

/* Text past the limit is cut, a list between its items. */
static void append(struct evd_slot *slot, const struct evd_column *column, const char *separator, struct evd_text value,
                   size_t limit) {
    if (slot->problem_column != NULL || value.size_bytes == 0) return;
    size_t used = slot->value.size_bytes;
    if ((used == 0 ? 0 : used + strlen(separator)) + value.size_bytes > limit) {
        set_problem(slot, column, EVD_ERROR_FIELD_TOO_LONG);
        if (used > 0) return;
        value = strip(evd_text_cut(value, limit));
    }
    if (used > 0) evd_buffer_add_text(&slot->value, evd_text_from(separator));
    evd_buffer_add_text(&slot->value, value);
}

static bool is_damaged(const struct evd_record_builder *builder, enum evd_reference_field field, struct evd_text value,
                       enum evd_error_code *ret_code) {
    if (field == EVD_REFERENCE_END_PAGE) field = EVD_REFERENCE_PAGES;
    bool may_be_date = builder->is_table && field < EVD_REFERENCE_FIELDS;
    return evd_spreadsheet_is_damaged(may_be_date ? evd_type_study_row.fields[field].key : "", value, ret_code);
}

static void store(struct evd_record_builder *builder, enum evd_reference_field field, struct evd_column *column,
                  uint8_t rank, struct evd_text value) {
    struct evd_slot *slot = &builder->slots[field];
    const char *separator = evd_reference_separator(field);
    bool is_better = slot->rank == EVD_RANK_NONE || rank < slot->rank;
    if (value.size_bytes == 0 || (!is_better && (rank > slot->rank || separator == NULL))) return;
    if (!is_better && field == EVD_REFERENCE_ABSTRACT && evd_text_equal(value, value_of(builder, field))) return;
    enum evd_error_code damage;
    if (is_damaged(builder, field, value, &damage)) {
        if (rank < EVD_RANK_GUESS && slot->rank == EVD_RANK_NONE) set_problem(slot, column, damage);
        return;
    }
    /* Part of an identifier or link is of no use. */
    bool too_long = value.size_bytes > max_bytes(field) && field >= EVD_REFERENCE_CUSTOM_ID &&
                    field <= EVD_REFERENCE_PDF_RELATIVE_PATH;
    evd_arena_reset(builder->rows); /* only scratch space until the record is finished */
    if (too_long || !evd_reference_is_valid(field, value, builder->rows)) {
        enum evd_error_code malformed =
            field == EVD_REFERENCE_YEAR ? EVD_ERROR_MALFORMED_YEAR : EVD_ERROR_MALFORMED_IDENTIFIER;
        if (rank < EVD_RANK_GUESS && slot->rank == EVD_RANK_NONE)
            set_problem(slot, column, too_long ? EVD_ERROR_FIELD_TOO_LONG : malformed);
        return;
    }
    if (is_better)
        clear_slots(slot, 1, builder->arena);
    else if (field < EVD_REFERENCE_FIELDS)
        slot->column->read_as = evd_type_study_row.fields[field].key;
    slot->rank = rank;
    slot->column = column;
    append(slot, column, separator == NULL ? "" : separator, value, max_bytes(field));
}

/* Only ASCII is ever encoded. */
static void percent_decode(struct evd_text value, struct evd_buffer *decoded) {
    for (size_t at = 0; at < value.size_bytes; at++) {
        int high = hex_value(char_at(value, at + 1)), low = hex_value(char_at(value, at + 2));
        bool is_escape = value.bytes[at] == '%' && high >= 0 && high < 8 && low >= 0 && high + low > 0;
        evd_buffer_add_byte(decoded, (uint8_t)(is_escape ? high * 16 + low : value.bytes[at]));
        if (is_escape) at += 2;
    }
}

static void add_exported_labels(struct evd_record_builder *builder, struct evd_column *column, struct evd_text labels) {
    builder->exported_labels.column = column;
    if (column->read_as == NULL) column->read_as = "label";
    append(&builder->exported_labels, column, ";", labels, EXPORTED_LABELS_BYTES);
}

/* `title: a%0Ab`, from our RIS export. */
static void add_exact_note(struct evd_record_builder *builder, struct evd_column *column, struct evd_text note) {
    struct evd_text key = until(note, ":"), value = tail(note, key.size_bytes + 1);
    enum evd_reference_field field = evd_reference_field_named(key);
    struct evd_buffer *decoded = &builder->slots[EVD_REFERENCE_NOTE].value;
    decoded->size_bytes = 0;
    percent_decode(value, decoded);
    if (equals(key, "labels")) add_exported_labels(builder, column, evd_buffer_text(decoded));
    if (field < EVD_REFERENCE_FIELDS) store(builder, field, column, EVD_RANK_MAPPED, strip(evd_buffer_text(decoded)));
}

/* A note may hold a label: `ASReview_relevant`, `Exclusion reason: no control group`. */
static void add_note(struct evd_record_builder *builder, struct evd_column *column, struct evd_text note) {
    for (size_t i = 0; i < builder->options->label_count; i++) {
        struct evd_text name = strip(builder->options->labels[i]), rest = strip(tail(note, name.size_bytes));
        if (evd_text_equal_ignoring_case(head(note, name.size_bytes), name) && is_among(char_at(rest, 0), "_:="))
            append(&builder->labels[i], column, "; ", strip(tail(rest, 1)), EVD_LIMIT_NAME_BYTES);
    }
    if (consume(&note, EVD_EXACT_NOTE))
        add_exact_note(builder, column, note);
    else
        append(&builder->notes, column, "\n", note, EVD_REFERENCE_NOTES_BYTES);
}

static bool has_former_reading(enum evd_reference_field field) {
    return field <= EVD_REFERENCE_AUTHORS || field == EVD_REFERENCE_JOURNAL ||
           (field >= EVD_REFERENCE_VOLUME && field <= EVD_REFERENCE_KEYWORDS);
}

static void store_former(struct evd_record_builder *builder, enum evd_reference_field field,
                         const struct evd_column *column, struct evd_text value) {
    struct evd_slot *slot = &builder->former[field];
    const char *separator = evd_reference_separator(field);
    uint8_t rank = column->ranks[field];
    if (slot->rank == EVD_RANK_NONE || rank < slot->rank)
        clear_slots(slot, 1, builder->arena);
    else if (rank > slot->rank || separator == NULL ||
             (field == EVD_REFERENCE_ABSTRACT && evd_text_equal(value, evd_buffer_text(&slot->value))))
        return;
    slot->rank = rank;
    append(slot, column, separator == NULL ? "" : separator, value, max_bytes(field));
}

/* Screening adds decisions to a record, in columns of their own or at the end of its notes. It stays the same record.
 */
static struct evd_text without_screening(struct evd_text name, struct evd_text value) {
    static const char *const markers[] = {"RAYYAN-", "ASReview_", "Exclusion reason:"};
    if (begins(name, "asreview_") ||
        is_listed(name, "decision|screening decision|vote|included|label_included|reason|exclusion reason|"
                        "exclusion_reason|reason for exclusion|reviewer|reviewerId|reviewer id|reviewer_id|"
                        "reviewer name|screener"))
        return (struct evd_text){0};
    for (size_t i = 0; is_listed(name, "notes|note|N1") && i < sizeof markers / sizeof *markers; i++)
        value = strip(head(value, find(value, markers[i])));
    return ends(value, "|") ? strip(head(value, value.size_bytes - 1)) : value;
}

/* A sum, so that the order of the columns does not count. */
static void add_to_digest(struct evd_record_builder *builder, struct evd_text name, struct evd_text value) {
    value = without_screening(name, value);
    if (value.size_bytes == 0) return;
    evd_uuid study;
    builder->has_study_id |= is_listed(name, "ID|studyId") && evd_uuid_parse(value, &study);
    uint64_t hash = evd_key_hash(evd_key_hash(0, name) + 1, value);
    builder->digest += (hash ^ hash >> 32U) * 0x9E3779B97F4A7C15U;
}

static void add_attachments(struct evd_record_builder *builder, struct evd_column *column, struct evd_text list,
                            bool is_guess) {
    if (is_guess && !begins(list, "file:") && !begins(list, "internal-pdf:")) return;
    while (list.size_bytes > 0)
        store(builder, EVD_REFERENCE_ATTACHMENTS, column, EVD_RANK_BEST,
              evd_attachments_take(&list, builder->vocabulary == &evd_vocabulary_bibtex, &builder->decoded));
}

static void add_languages(struct evd_record_builder *builder, struct evd_column *column, struct evd_text list) {
    const enum evd_reference_field field = EVD_REFERENCE_LANGUAGE;
    while (list.size_bytes > 0) {
        struct evd_text code = until(list, ";,\r\n");
        store(builder, field, column, column->ranks[field],
              evd_language_name(evd_reference_clean(field, strip(code), false)));
        list = tail(list, code.size_bytes + 1);
    }
}

/* Embase's tables separate terms by commas, and also a term's subheadings: `honey (drug therapy, oral), cough`. */
static void add_emtree_terms(struct evd_record_builder *builder, struct evd_column *column, struct evd_text list) {
    bool in_brackets = false;
    for (size_t start = 0, at = 0; at <= list.size_bytes; at++) {
        if (is_among(char_at(list, at), "()")) in_brackets = list.bytes[at] == '(';
        bool is_in_name = is_digit(char_at(list, at - 1)) && is_digit(char_at(list, at + 1)); /* 1,4 dioxane */
        if (at < list.size_bytes && (list.bytes[at] != ',' || in_brackets || is_in_name)) continue;
        store(builder, EVD_REFERENCE_HEADINGS, column, column->ranks[EVD_REFERENCE_HEADINGS],
              strip(tail(head(list, at), start)));
        start = at + 1;
    }
}

/* `['Berg C', 'Ek D']` or `c("Berg C", "Ek D")`, as Python and R write a list into a cell. False for other text. */
static bool add_written_list(struct evd_record_builder *builder, enum evd_reference_field field,
                             struct evd_column *column, struct evd_text list) {
    bool is_list = (ends(list, "]") && consume(&list, "[")) || (ends(list, ")") && consume(&list, "c("));
    if (!is_list || !is_among(char_at(list, 0), "'\"") || !is_among(char_at(list, list.size_bytes - 2), "'\""))
        return false;
    while (is_among(char_at(list, 0), "'\"")) {
        size_t end = 1;
        while (end < list.size_bytes && (list.bytes[end] != list.bytes[0] || !is_among(char_at(list, end + 1), ",])")))
            end++;
        const struct evd_text item = evd_entities_decode(strip(tail(head(list, end), 1)), &builder->decoded);
        store(builder, field, column, column->ranks[field], evd_reference_clean(field, item, false));
        list = strip(tail(list, end + 2));
    }
    return true;
}

void evd_builder_add_parsed(struct evd_record_builder *builder, enum evd_reference_field field, struct evd_text name,
                            struct evd_text value) {
    struct evd_column *column = &builder->unnamed;
    for (size_t i = 0; i < builder->column_count; i++)
        if (is_named(&builder->columns[i], name)) column = &builder->columns[i];
    if (column->is_mapped) return;
    if (field == EVD_REFERENCE_ATTACHMENTS)
        add_attachments(builder, column, value, false);
    else
        store(builder, field, column, EVD_RANK_BEST, evd_reference_clean(field, strip(value), false));
}

static bool is_exported_field(const struct evd_record_builder *builder, const struct evd_column *column,
                              enum evd_reference_field field) {
    return builder->is_exact && field < EVD_REFERENCE_FIELDS &&
           equals(column->name, evd_type_study_row.fields[field].key);
}

void evd_builder_add(struct evd_record_builder *builder, struct evd_column *column, struct evd_text value) {
    value = strip(value);
    if (value.size_bytes == 0) return;
    if (builder->key == NULL || builder->key == column) add_to_digest(builder, column->name, value);
    if (builder->is_exact && column->label == 0 && !column->is_mapped && equals(column->name, "labels"))
        add_exported_labels(builder, column, value);
    if (column->label != 0 && evd_spreadsheet_is_error(value))
        set_problem(&builder->labels[column->label - 1], column, EVD_ERROR_SPREADSHEET_ERROR);
    if (column->label != 0) append(&builder->labels[column->label - 1], column, "; ", value, EVD_LIMIT_NAME_BYTES);
    evd_builder_keep(builder, column, value);
    for (enum evd_reference_field field = 0; field < EVD_REFERENCE_ISSN; field++) {
        uint8_t rank = column->ranks[field];
        bool is_guess = rank >= EVD_RANK_GUESS && !is_exported_field(builder, column, field);
        if (rank == EVD_RANK_NONE || ((is_guess || field == EVD_REFERENCE_EMBEDDED_DOI) && builder->is_exact)) continue;
        if (!is_guess && has_former_reading(field)) store_former(builder, field, column, value);
        /* An unlabelled DOI in a note may be that of another study. */
        if (field == EVD_REFERENCE_DOI && column->ranks[EVD_REFERENCE_NOTE] != EVD_RANK_NONE && !begins(value, "doi:"))
            continue;
        if (field == EVD_REFERENCE_NOTE) {
            add_note(builder, column, value);
        } else if (field == EVD_REFERENCE_GIVEN_NAME) {
            append(&builder->slots[EVD_REFERENCE_AUTHORS], column, ", ", value, max_bytes(EVD_REFERENCE_AUTHORS));
            column->read_as = "authors";
        } else if (field == EVD_REFERENCE_EDITOR_GIVEN_NAME) {
            append(&builder->slots[EVD_REFERENCE_EDITORS], column, ", ", value, max_bytes(EVD_REFERENCE_EDITORS));
            column->read_as = "editors";
        } else if (field == EVD_REFERENCE_RETRACTION_OF || field == EVD_REFERENCE_CONCERN_FOR) {
            evd_named_papers_add(builder, field, column, value);
        } else if (field == EVD_REFERENCE_HEADINGS && begins(column->name, "Emtree")) {
            add_emtree_terms(builder, column, value);
        } else if (field == EVD_REFERENCE_LANGUAGE) {
            add_languages(builder, column, value);
        } else if (field == EVD_REFERENCE_ATTACHMENTS) {
            add_attachments(builder, column, value, is_guess);
        } else if (evd_reference_is_prose(field) && !builder->is_exact) {
            bool may_be_list = field != EVD_REFERENCE_ABSTRACT && evd_reference_separator(field) != NULL;
            if (may_be_list && add_written_list(builder, field, column, value)) continue;
            store(builder, field, column, rank,
                  evd_reference_clean(field, evd_entities_decode(value, &builder->decoded), is_guess));
        } else {
            store(builder, field, column, rank,
                  builder->is_exact && field < EVD_REFERENCE_FIELDS ? value
                                                                    : evd_reference_clean(field, value, is_guess));
        }
    }
}

void evd_builder_add_named(struct evd_record_builder *builder, struct evd_text name, struct evd_text value) {
    static const uint8_t unranked[EVD_REFERENCE_SLOTS] = {0};
    name = evd_table_shown(name);
    for (size_t i = 0; i < builder->column_count; i++) {
        if (!evd_text_equal_ignoring_case(builder->columns[i].name, name)) continue;
        evd_builder_add(builder, &builder->columns[i], value);
        return;
    }
    /* Unknown names must not use up the room for known ones. */
    struct evd_column column = describe_column(builder, name);
    bool is_read = column.label != 0 || memcmp(column.ranks, unranked, sizeof unranked) != 0;
    if (builder->column_count + (is_read ? 0 : RESERVED_COLUMNS) < EVD_LIMIT_IMPORT_COLUMNS)
        evd_builder_add(builder, evd_builder_new_column(builder, name), value);
    else
        add_to_digest(builder, name, strip(value));
}

/* The same tags hold other numbers, such as a PMCID, in other databases' records. */
static enum evd_reference_field pmid_slot(const struct evd_record_builder *builder) {
    static const char *const medline[] = {"pubmed", "medline", "nlm", /* at EBSCO: */ "cmedm", "mdc", "mnh"};
    struct evd_text database = value_of(builder, EVD_REFERENCE_DATABASE), url = value_of(builder, EVD_REFERENCE_URL);
    if (contains(database, "scopus") || contains(url, "scopus")) return EVD_REFERENCE_SCOPUS_NUMBER;
    if (contains(database, "embase") || contains(url, "embase")) return EVD_REFERENCE_EMBASE_NUMBER;
    for (size_t i = 0; i < sizeof medline / sizeof *medline && !contains(database, "pubmed central"); i++) {
        if (!contains(database, medline[i])) continue;
        if (evd_builder_has(builder, EVD_REFERENCE_PUBMED_NUMBER)) return EVD_REFERENCE_PUBMED_NUMBER;
        /* A reference manager replaces Ovid's ID with its own, shorter, record number. */
        bool is_ovid =
            contains(database, "ovid") && value_of(builder, EVD_REFERENCE_OVID_NUMBER).size_bytes >= LONGEST_PMID - 1;
        return is_ovid ? EVD_REFERENCE_OVID_NUMBER
                       : EVD_REFERENCE_EMBASE_NUMBER; /* Embase also exports MEDLINE records */
    }
    return EVD_REFERENCE_PMID;
}

static void derive_pmid(struct evd_record_builder *builder) {
    const struct evd_slot *from = &builder->slots[pmid_slot(builder)];
    if (from->value.size_bytes <= LONGEST_PMID)
        store(builder, EVD_REFERENCE_PMID, from->column, UINT8_MAX, evd_buffer_text(&from->value));
}

static void derive_fields(struct evd_record_builder *builder) {
    struct evd_slot *slots = builder->slots;
    struct evd_text first = value_of(builder, EVD_REFERENCE_PAGES), last = value_of(builder, EVD_REFERENCE_END_PAGE);
    if (last.size_bytes > 0 && !contains(first, "-") && !contains(first, "–") && !evd_text_equal(first, last)) {
        append(&slots[EVD_REFERENCE_PAGES], slots[EVD_REFERENCE_END_PAGE].column, "-", last,
               max_bytes(EVD_REFERENCE_PAGES));
        slots[EVD_REFERENCE_END_PAGE].column->read_as = "pages";
    }
    /* A book's title is the container of a chapter, but not of the book itself. */
    if (slots[EVD_REFERENCE_JOURNAL].rank > EVD_RANK_MAPPED &&
        slots[EVD_REFERENCE_JOURNAL].column == slots[EVD_REFERENCE_TITLE].column)
        clear_slots(&slots[EVD_REFERENCE_JOURNAL], 1, builder->arena);
    if (!evd_builder_has(builder, EVD_REFERENCE_PMID)) derive_pmid(builder);
    /* A registry number identifies the registration, but not each of the trial's papers. */
    if (slots[EVD_REFERENCE_CUSTOM_ID].rank >= EVD_RANK_GUESS &&
        evd_is_registry_number(value_of(builder, EVD_REFERENCE_CUSTOM_ID)) &&
        (evd_builder_has(builder, EVD_REFERENCE_DOI) || evd_builder_has(builder, EVD_REFERENCE_PMID) ||
         evd_builder_has(builder, EVD_REFERENCE_VOLUME)))
        clear_slots(&slots[EVD_REFERENCE_CUSTOM_ID], 1, builder->arena);
}

static bool is_mapped(const struct evd_record_builder *builder, enum evd_reference_field field) {
    for (size_t i = 0; i < builder->options->mapping_count; i++)
        if (evd_reference_field_named(builder->options->mappings[i].field) == field) return true;
    return builder->slots[field].rank == EVD_RANK_MAPPED;
}

/* True if the field was empty and now has the value of the slot `from`. */
static bool fill_from(struct evd_record_builder *builder, enum evd_reference_field field,
                      enum evd_reference_field from) {
    if (evd_builder_has(builder, field) || is_mapped(builder, field)) return false;
    store(builder, field, builder->slots[from].column, UINT8_MAX, value_of(builder, from));
    return evd_builder_has(builder, field);
}

/* Beside `author_keywords`, the `keywords` of Scopus's BibTeX are its index terms. */
static void derive_headings(struct evd_record_builder *builder) {
    struct evd_column *terms = NULL;
    bool is_scopus = false;
    for (size_t i = 0; builder->vocabulary == &evd_vocabulary_bibtex && i < builder->column_count; i++) {
        struct evd_column *column = &builder->columns[i];
        if (column->value_count == 0) continue;
        if (equals(column->name, "keywords")) terms = column;
        is_scopus |= equals(column->name, "author_keywords") ||
                     (equals(column->name, "source") && equals(evd_buffer_text(&column->values), "Scopus"));
    }
    if (is_scopus && terms != NULL)
        store(builder, EVD_REFERENCE_HEADINGS, terms, EVD_RANK_GUESS,
              evd_entities_decode(evd_buffer_text(&terms->values), &builder->decoded));
}

static void derive_contributors(struct evd_record_builder *builder) {
    struct evd_slot *slots = builder->slots, authors = slots[EVD_REFERENCE_AUTHORS];
    struct evd_text own = value_of(builder, EVD_REFERENCE_AUTHORS),
                    other = value_of(builder, EVD_REFERENCE_OTHER_AUTHORS);
    bool has_more = other.size_bytes > 0 && (own.size_bytes == 0 || count_char(other, ';') > count_char(own, ';'));
    if (has_more && authors.problem_column == NULL && !is_mapped(builder, EVD_REFERENCE_AUTHORS)) {
        slots[EVD_REFERENCE_AUTHORS] = slots[EVD_REFERENCE_OTHER_AUTHORS];
        slots[EVD_REFERENCE_OTHER_AUTHORS] = authors;
    }
    if (slots[EVD_REFERENCE_EDITORS].rank >= EVD_RANK_GUESS &&
        !evd_reference_type_is_edited(value_of(builder, EVD_REFERENCE_TYPE)))
        clear_slots(&slots[EVD_REFERENCE_EDITORS], 1, builder->arena);
}

/* A mark in the title becomes a field too, so that it reaches the study that the record matches. */
static void derive_retraction(struct evd_record_builder *builder) {
    const struct evd_study_row row = {.title = value_of(builder, EVD_REFERENCE_TITLE),
                                      .keywords = value_of(builder, EVD_REFERENCE_KEYWORDS)};
    struct evd_column *flag = builder->slots[EVD_REFERENCE_RETRACTED_FLAG].column;
    if (flag != NULL || evd_reference_is_retracted(&row))
        store(builder, EVD_REFERENCE_RETRACTION, flag != NULL ? flag : &builder->unnamed, UINT8_MAX,
              EVD_TEXT("Marked as retracted"));
}

/* Empty a slot. The value that it had is returned, and lasts until the next record. */
static struct evd_text take_value(struct evd_record_builder *builder, enum evd_reference_field field,
                                  struct evd_buffer *storage) {
    if (storage->arena == NULL) evd_buffer_init(storage, builder->arena, 0);
    storage->size_bytes = 0;
    evd_buffer_add_text(storage, value_of(builder, field));
    builder->slots[field].value.size_bytes = 0;
    return evd_buffer_text(storage);
}

static void derive_paths(struct evd_record_builder *builder, struct evd_source_record *source) {
    const enum evd_reference_field field = EVD_REFERENCE_PDF_RELATIVE_PATH;
    struct evd_column *column = builder->slots[EVD_REFERENCE_ATTACHMENTS].column;
    struct evd_text entries = value_of(builder, EVD_REFERENCE_ATTACHMENTS);
    if (entries.size_bytes == 0 || is_mapped(builder, field)) return;
    if (!evd_builder_has(builder, field) || builder->slots[field].rank >= EVD_RANK_GUESS) {
        source->revised_fields |= EVD_FIELDS_PDF_PATH;
        source->unrevised_path = take_value(builder, field, &builder->unrevised_path);
        clear_slots(&builder->slots[field], 1, builder->arena);
        store(builder, field, column, EVD_RANK_BEST,
              evd_attachments_paper(entries, value_of(builder, EVD_REFERENCE_TITLE)));
    }
    while (entries.size_bytes > 0) {
        struct evd_text path = until(take_line(&entries), "\t");
        if (!evd_text_equal(path, value_of(builder, field)))
            store(builder, EVD_REFERENCE_SUPPLEMENT_PATHS, column, EVD_RANK_GUESS, path);
    }
}

static void remove_title_markup(struct evd_record_builder *builder, struct evd_source_record *source) {
    struct evd_text title = value_of(builder, EVD_REFERENCE_TITLE);
    if (!contains(title, "<")) return;
    builder->decoded.size_bytes = 0;
    evd_markup_remove(title, &builder->decoded);
    struct evd_text plain = strip(evd_buffer_text(&builder->decoded));
    if (plain.size_bytes == 0 || plain.size_bytes == title.size_bytes) return;
    source->revised_fields |= EVD_FIELDS_TITLE;
    source->unrevised_title = take_value(builder, EVD_REFERENCE_TITLE, &builder->unrevised_title);
    evd_buffer_add_text(&builder->slots[EVD_REFERENCE_TITLE].value, plain);
}

/* `source` notes what changes, so that the record still matches the study that release 0.3.0 made of it. */
static void revise_fields(struct evd_record_builder *builder, struct evd_source_record *source) {
    struct evd_slot *type = &builder->slots[EVD_REFERENCE_TYPE];
    derive_paths(builder, source);
    /* Our RIS export writes JOUR for a study without a type. */
    if (builder->has_study_id && !builder->is_exact && type->rank != EVD_RANK_MAPPED &&
        equals(evd_buffer_text(&type->value), "JOUR"))
        clear_slots(type, 1, builder->arena);
    if (builder->is_exact || builder->has_study_id) return;
    if (fill_from(builder, EVD_REFERENCE_DOI, EVD_REFERENCE_EMBEDDED_DOI)) source->revised_fields |= EVD_FIELDS_DOI;
    if (fill_from(builder, EVD_REFERENCE_PMID, EVD_REFERENCE_EMBEDDED_PMID)) source->revised_fields |= EVD_FIELDS_PMID;
    remove_title_markup(builder, source);
}

static void add_subtitle(struct evd_record_builder *builder) {
    struct evd_slot *slots = builder->slots;
    struct evd_text title = value_of(builder, EVD_REFERENCE_TITLE),
                    subtitle = value_of(builder, EVD_REFERENCE_SUBTITLE);
    if (title.size_bytes == 0 || subtitle.size_bytes == 0) return;
    slots[EVD_REFERENCE_SUBTITLE].column->read_as = "title";
    if (memmem(title.bytes, title.size_bytes, subtitle.bytes, subtitle.size_bytes) != NULL) return;
    append(&slots[EVD_REFERENCE_TITLE], slots[EVD_REFERENCE_SUBTITLE].column,
           is_among(char_at(title, title.size_bytes - 1), ":.?!") ? " " : ": ", subtitle,
           max_bytes(EVD_REFERENCE_TITLE));
}

/* Earlier releases left out subtitles, and kept entities and a spreadsheet's dates. NULL when they read the same. */
static struct evd_study_row *former_fields(const struct evd_record_builder *builder) {
    struct evd_study_row *former = NULL;
    for (enum evd_reference_field field = 0; field < EVD_REFERENCE_FIELDS; field++) {
        struct evd_text value = evd_buffer_text(&builder->former[field].value);
        if (value.size_bytes == 0 || evd_text_equal(value, value_of(builder, field))) continue;
        bool is_dropped = builder->slots[field].problem_column != NULL && !evd_builder_has(builder, field);
        if (field != EVD_REFERENCE_TITLE && !is_dropped && !contains(value, "&")) continue;
        if (former == NULL) former = EVD_NEW(builder->rows, struct evd_study_row);
        memcpy((char *)former + evd_type_study_row.fields[field].offset, &value, sizeof value);
    }
    return former;
}

static struct evd_table_refusal describe_problem(const struct evd_record_builder *builder, const struct evd_slot *slot,
                                                 int64_t row, size_t limit) {
    struct evd_table_place place = {.in_lines = builder->in_lines,
                                    .row = row,
                                    .column = slot->problem_column->number,
                                    .name = slot->problem_column->name};
    return evd_table_refuse(slot->problem, place, slot->problem == EVD_ERROR_FIELD_TOO_LONG ? limit : 0, builder->rows);
}

/* In a full list it replaces the last. */
static void put_warning(const struct evd_record_builder *builder, struct evd_reference_row *row,
                        struct evd_table_refusal warning) {
    if (row->warnings == NULL)
        row->warnings = EVD_NEW_ARRAY(builder->rows, struct evd_table_refusal, EVD_REFERENCE_WARNINGS);
    if (row->warning_count < EVD_REFERENCE_WARNINGS) row->warning_count++;
    row->warnings[row->warning_count - 1] = warning;
}

static void add_warning(const struct evd_record_builder *builder, struct evd_reference_row *row,
                        const struct evd_slot *slot, size_t limit) {
    if (slot->problem_column == NULL || row->warning_count == EVD_REFERENCE_WARNINGS) return;
    struct evd_table_refusal warning = describe_problem(builder, slot, row->number, limit);
    warning.message = evd_text_print(builder->rows, EVD_TEXT_FMT " The value was %s.", EVD_TEXT_ARG(warning.message),
                                     slot->value.size_bytes > 0 ? "shortened" : "left out");
    put_warning(builder, row, warning);
}

void evd_builder_refuse(const struct evd_record_builder *builder, struct evd_reference_row *row,
                        enum evd_error_code code) {
    row->result = EVD_REFERENCE_REFUSED;
    row->warning_count = 0;
    row->refusal = evd_table_refuse(code, (struct evd_table_place){.in_lines = builder->in_lines, .row = row->number},
                                    0, builder->rows);
}

void evd_builder_warn_of_cut(const struct evd_record_builder *builder, struct evd_reference_row *row,
                             const char *sentence) {
    if (row->result != EVD_REFERENCE_READ) return;
    const struct evd_table_refusal warning = {
        .code = EVD_ERROR_UNTERMINATED_RECORD,
        .row = row->number,
        .message = evd_text_print(builder->rows, "%s %lld: %s Compare the number of records with that of your search.",
                                  builder->in_lines ? "Line" : "Row", (long long)row->number, sentence)};
    put_warning(builder, row, warning);
}

/* A study needs a whole title or a valid identifier. */
static void check_identity(const struct evd_record_builder *builder, struct evd_reference_row *row) {
    enum evd_reference_field cause = EVD_REFERENCE_TITLE;
    if (builder->slots[cause].problem_column == NULL || !evd_builder_has(builder, cause)) {
        if (evd_builder_has(builder, EVD_REFERENCE_TITLE)) return;
        for (enum evd_reference_field field = EVD_REFERENCE_CUSTOM_ID; evd_reference_is_identifier(field); field++) {
            if (evd_builder_has(builder, field)) return;
            if (builder->slots[cause].problem_column == NULL) cause = field;
        }
    }
    evd_builder_refuse(builder, row, EVD_ERROR_NEITHER_TITLE_NOR_IDENTIFIER);
    if (builder->slots[cause].problem_column != NULL)
        row->refusal = describe_problem(builder, &builder->slots[cause], row->number, max_bytes(cause));
}

static struct evd_text decode_label_part(struct evd_record_builder *builder, struct evd_text text) {
    struct evd_buffer decoded;
    evd_buffer_init(&decoded, builder->rows, text.size_bytes);
    percent_decode(strip(text), &decoded);
    if (decoded.size_bytes > EVD_LIMIT_NAME_BYTES)
        set_problem(&builder->exported_labels, builder->exported_labels.column, EVD_ERROR_FIELD_TOO_LONG);
    return evd_text_cut(evd_buffer_text(&decoded), EVD_LIMIT_NAME_BYTES);
}

/* A label that the user asked for by name takes precedence. */
static void restore_labels(struct evd_record_builder *builder, struct evd_reference_row *row) {
    struct evd_slot *slot = &builder->exported_labels;
    struct evd_text rest = evd_buffer_text(&slot->value);
    for (size_t used = row->label_count; rest.size_bytes > 0 && used < EVD_LIMIT_STUDY_LABELS; used++) {
        struct evd_text pair = until(rest, ";"), name = until(pair, "=");
        struct evd_study_label label = {.name = decode_label_part(builder, name),
                                        .value = decode_label_part(builder, tail(pair, name.size_bytes + 1))};
        bool is_new = label.name.size_bytes > 0 && label.value.size_bytes > 0;
        for (size_t i = 0; i < row->label_count; i++)
            is_new &= !evd_text_equal(row->labels[i].name, label.name);
        if (is_new) row->labels[row->label_count++] = label;
        rest = tail(rest, pair.size_bytes + 1);
    }
    if (rest.size_bytes > 0) set_problem(slot, slot->column, EVD_ERROR_FIELD_TOO_LONG);
    add_warning(builder, row, slot, EVD_LIMIT_NAME_BYTES);
}

struct evd_reference_row evd_builder_finish(struct evd_record_builder *builder, int64_t first, int64_t last) {
    struct evd_reference_row row = {.result = EVD_REFERENCE_READ, .number = first, .last_number = last};
    row.source =
        (struct evd_source_record){.digest = (int64_t)(builder->digest >> 1U | 1U), .is_export = builder->has_study_id};
    derive_fields(builder);
    add_subtitle(builder);
    derive_contributors(builder);
    derive_headings(builder);
    revise_fields(builder, &row.source);
    derive_retraction(builder);
    row.source.former = former_fields(builder);
    evd_named_papers_finish(builder, &row.source);
    evd_builder_finish_rest(builder, &row.source);
    add_warning(builder, &row, &builder->slots[EVD_REFERENCE_RETRACTION_OF], 0);
    add_warning(builder, &row, &builder->slots[EVD_REFERENCE_CONCERN_FOR], 0);
    for (enum evd_reference_field field = 0; field < EVD_REFERENCE_FIELDS; field++) {
        const struct evd_field *declared = &evd_type_study_row.fields[field];
        struct evd_column *column = builder->slots[field].column;
        struct evd_text value = value_of(builder, field);
        add_warning(builder, &row, &builder->slots[field], max_bytes(field));
        if (value.size_bytes == 0) continue;
        if (column != NULL && (column->read_as == NULL || builder->slots[field].rank < EVD_RANK_GUESS))
            column->read_as = declared->key;
        if (field == EVD_REFERENCE_YEAR)
            (void)evd_year_read(value, &row.study.year);
        else
            memcpy((char *)&row.study + declared->offset, &value, sizeof value);
    }
    row.notes = evd_buffer_text(&builder->notes.value);
    row.has_cut_notes = builder->notes.problem_column != NULL;
    row.labels = EVD_NEW_ARRAY(builder->rows, struct evd_study_label, EVD_LIMIT_STUDY_LABELS);
    for (size_t i = 0; i < builder->options->label_count; i++) {
        struct evd_text value = evd_buffer_text(&builder->labels[i].value);
        row.has_cut_notes |= builder->labels[i].problem_column != NULL;
        add_warning(builder, &row, &builder->labels[i], EVD_LIMIT_NAME_BYTES);
        if (value.size_bytes > 0)
            row.labels[row.label_count++] =
                (struct evd_study_label){.name = builder->options->labels[i], .value = value};
    }
    restore_labels(builder, &row);
    check_identity(builder, &row);
    return row;
}
