#include "formats/references/record.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/references/reference_features.h"
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/domain/references/study_identity.h"
#include "evidenced/domain/references/subjects.h"
#include "formats/input/entities.h"
#include "formats/references/attachments.h"
#include "formats/references/record_slots.h"

#include <assert.h>

enum { RESERVED_COLUMNS = 100, EXPORTED_LABELS_BYTES = 128 * 1024 };

size_t evd_slot_max_bytes(enum evd_reference_field field) {
    if (field == EVD_REFERENCE_OTHER_AUTHORS || field == EVD_REFERENCE_ATTACHMENTS) return EVD_LIMIT_TEXT_BYTES;
    return field == EVD_REFERENCE_YEAR || field >= EVD_REFERENCE_FIELDS ? EVD_LIMIT_NAME_BYTES
                                                                        : evd_type_study_row.fields[field].max;
}

struct evd_text evd_builder_value(const struct evd_record_builder *builder, enum evd_reference_field field) {
    return evd_buffer_text(&builder->slots[field].value);
}

bool evd_column_is_named(const struct evd_column *column, struct evd_text name) {
    int64_t number;
    name = strip(name);
    if (column->name.size_bytes > 0) return evd_text_equal_ignoring_case(column->name, name);
    return consume(&name, "(column ") && ends(name, ")") && evd_text_to_i64(head(name, name.size_bytes - 1), &number) &&
           number > 0 && (size_t)number == column->number;
}

/* A mapped column is read only as its field, and a mapped field only from its column. */
static struct evd_column describe_column(const struct evd_record_builder *builder, struct evd_text name) {
    const struct evd_reference_options *options = builder->options;
    struct evd_column column = {.name = name, .number = name.size_bytes == 0 ? builder->column_count + 1 : 0};
    for (size_t i = 0; i < options->mapping_count; i++)
        column.is_mapped |= evd_column_is_named(&column, options->mappings[i].column);
    if (!column.is_mapped) evd_vocabulary_rank(builder->vocabulary, name, column.ranks);
    for (size_t i = 0; i < options->mapping_count; i++) {
        enum evd_reference_field field = evd_reference_field_named(options->mappings[i].field);
        if (field < EVD_REFERENCE_FIELDS && column.ranks[field] != EVD_RANK_MAPPED)
            column.ranks[field] =
                evd_column_is_named(&column, options->mappings[i].column) ? EVD_RANK_MAPPED : EVD_RANK_NONE;
    }
    if (options->custom_id.size_bytes > 0)
        column.ranks[EVD_REFERENCE_CUSTOM_ID] =
            evd_column_is_named(&column, options->custom_id) ? EVD_RANK_MAPPED : EVD_RANK_NONE;
    for (size_t i = 0; i < options->label_count && column.label == 0; i++)
        if (evd_column_is_named(&column, options->labels[i])) column.label = i + 1;
    column.kind = evd_column_kind(&column, builder->vocabulary);
    return column;
}

struct evd_column *evd_builder_new_column(struct evd_record_builder *builder, struct evd_text name) {
    assert(builder->column_count < EVD_LIMIT_IMPORT_COLUMNS);
    builder->columns[builder->column_count] = describe_column(builder, evd_text_copy(builder->arena, name));
    return &builder->columns[builder->column_count++];
}

void evd_slots_clear(struct evd_slot *slots, size_t count, struct evd_arena *arena) {
    for (size_t i = 0; i < count; i++) {
        if (slots[i].value.bytes == NULL) evd_buffer_init(&slots[i].value, arena, 0);
        slots[i] = (struct evd_slot){.value = slots[i].value};
        slots[i].value.size_bytes = 0;
    }
}

void evd_builder_begin(struct evd_record_builder *builder) {
    evd_arena_reset(builder->rows);
    if (builder->decoded.arena == NULL) evd_buffer_init(&builder->decoded, builder->arena, 0);
    evd_slots_clear(builder->slots, EVD_REFERENCE_SLOTS, builder->arena);
    evd_slots_clear(builder->former, EVD_REFERENCE_FIELDS, builder->arena);
    builder->digest = 0;
    builder->has_study_id = false;
    builder->named_paper_count = 0;
    for (size_t i = 0; i < builder->column_count; i++) {
        builder->columns[i].value_count = 0;
        builder->columns[i].is_set_aside = false;
    }
    evd_slots_clear(&builder->notes, 1, builder->arena);
    evd_slots_clear(&builder->exported_labels, 1, builder->arena);
    evd_slots_clear(builder->labels, builder->options->label_count, builder->arena);
}

void evd_slot_set_problem(struct evd_slot *slot, const struct evd_column *column, enum evd_error_code code) {
    slot->problem_column = column;
    slot->problem = code;
}

void evd_slot_append(struct evd_slot *slot, const struct evd_column *column, const char *separator,
                     struct evd_text value, size_t limit) {
    if (slot->problem_column != NULL || value.size_bytes == 0) return;
    size_t used = slot->value.size_bytes;
    if ((used == 0 ? 0 : used + strlen(separator)) + value.size_bytes > limit) {
        evd_slot_set_problem(slot, column, EVD_ERROR_FIELD_TOO_LONG);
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

void evd_builder_store(struct evd_record_builder *builder, enum evd_reference_field field, struct evd_column *column,
                       uint8_t rank, struct evd_text value) {
    struct evd_slot *slot = &builder->slots[field];
    const char *separator = evd_reference_separator(field);
    bool is_better = slot->rank == EVD_RANK_NONE || rank < slot->rank;
    if (value.size_bytes == 0 || (!is_better && (rank > slot->rank || separator == NULL))) return;
    if (!is_better && field == EVD_REFERENCE_ABSTRACT && evd_text_equal(value, evd_builder_value(builder, field)))
        return;
    enum evd_error_code damage;
    if (is_damaged(builder, field, value, &damage)) {
        if (rank < EVD_RANK_GUESS && slot->rank == EVD_RANK_NONE) evd_slot_set_problem(slot, column, damage);
        return;
    }
    /* Part of an identifier or link is of no use. */
    bool too_long = value.size_bytes > evd_slot_max_bytes(field) && field >= EVD_REFERENCE_CUSTOM_ID &&
                    field <= EVD_REFERENCE_PDF_RELATIVE_PATH;
    evd_arena_reset(builder->rows); /* only scratch space until the record is finished */
    if (too_long || !evd_reference_is_valid(field, value, builder->rows)) {
        enum evd_error_code malformed =
            field == EVD_REFERENCE_YEAR ? EVD_ERROR_MALFORMED_YEAR : EVD_ERROR_MALFORMED_IDENTIFIER;
        if (rank < EVD_RANK_GUESS && slot->rank == EVD_RANK_NONE)
            evd_slot_set_problem(slot, column, too_long ? EVD_ERROR_FIELD_TOO_LONG : malformed);
        return;
    }
    if (is_better)
        evd_slots_clear(slot, 1, builder->arena);
    else if (field < EVD_REFERENCE_FIELDS)
        slot->column->read_as = evd_type_study_row.fields[field].key;
    slot->rank = rank;
    slot->column = column;
    evd_slot_append(slot, column, separator == NULL ? "" : separator, value, evd_slot_max_bytes(field));
}

void evd_percent_decode(struct evd_text value, struct evd_buffer *decoded) {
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
    evd_slot_append(&builder->exported_labels, column, ";", labels, EXPORTED_LABELS_BYTES);
}

/* `title: a%0Ab`, from our RIS export. */
static void add_exact_note(struct evd_record_builder *builder, struct evd_column *column, struct evd_text note) {
    struct evd_text key = until(note, ":"), value = tail(note, key.size_bytes + 1);
    enum evd_reference_field field = evd_reference_field_named(key);
    struct evd_buffer *decoded = &builder->slots[EVD_REFERENCE_NOTE].value;
    decoded->size_bytes = 0;
    evd_percent_decode(value, decoded);
    if (equals(key, "labels")) add_exported_labels(builder, column, evd_buffer_text(decoded));
    if (field < EVD_REFERENCE_FIELDS)
        evd_builder_store(builder, field, column, EVD_RANK_MAPPED, strip(evd_buffer_text(decoded)));
}

/* A note may hold a label: `ASReview_relevant`, `Exclusion reason: no control group`. */
static void add_note(struct evd_record_builder *builder, struct evd_column *column, struct evd_text note) {
    for (size_t i = 0; i < builder->options->label_count; i++) {
        struct evd_text name = strip(builder->options->labels[i]), rest = strip(tail(note, name.size_bytes));
        if (evd_text_equal_ignoring_case(head(note, name.size_bytes), name) && is_among(char_at(rest, 0), "_:="))
            evd_slot_append(&builder->labels[i], column, "; ", strip(tail(rest, 1)), EVD_LIMIT_NAME_BYTES);
    }
    if (consume(&note, EVD_EXACT_NOTE))
        add_exact_note(builder, column, note);
    else
        evd_slot_append(&builder->notes, column, "\n", note, EVD_REFERENCE_NOTES_BYTES);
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
        evd_slots_clear(slot, 1, builder->arena);
    else if (rank > slot->rank || separator == NULL ||
             (field == EVD_REFERENCE_ABSTRACT && evd_text_equal(value, evd_buffer_text(&slot->value))))
        return;
    slot->rank = rank;
    evd_slot_append(slot, column, separator == NULL ? "" : separator, value, evd_slot_max_bytes(field));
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
    for (size_t i = 0; is_listed(name, "notes|note|N1") && i < EVD_COUNT_OF(markers); i++)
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
        evd_builder_store(
            builder, EVD_REFERENCE_ATTACHMENTS, column, EVD_RANK_BEST,
            evd_attachments_take(&list, builder->vocabulary == &evd_vocabulary_bibtex, &builder->decoded));
}

static void add_languages(struct evd_record_builder *builder, struct evd_column *column, struct evd_text list) {
    const enum evd_reference_field field = EVD_REFERENCE_LANGUAGE;
    while (list.size_bytes > 0) {
        struct evd_text code = until(list, ";,\r\n");
        evd_builder_store(builder, field, column, column->ranks[field],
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
        evd_builder_store(builder, EVD_REFERENCE_HEADINGS, column, column->ranks[EVD_REFERENCE_HEADINGS],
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
        evd_builder_store(builder, field, column, column->ranks[field], evd_reference_clean(field, item, false));
        list = strip(tail(list, end + 2));
    }
    return true;
}

static void add_items(struct evd_record_builder *builder, enum evd_reference_field field, struct evd_column *column,
                      struct evd_text list) {
    while (list.size_bytes > 0) {
        const struct evd_text item = until(list, column->item_separators);
        evd_builder_store(builder, field, column, column->ranks[field],
                          evd_reference_clean(field, evd_entities_decode(strip(item), &builder->decoded), false));
        list = tail(list, item.size_bytes + 1);
    }
}

void evd_builder_add_parsed(struct evd_record_builder *builder, enum evd_reference_field field, struct evd_text name,
                            struct evd_text value) {
    struct evd_column *column = &builder->unnamed;
    for (size_t i = 0; i < builder->column_count; i++)
        if (evd_column_is_named(&builder->columns[i], name)) column = &builder->columns[i];
    if (column->is_mapped) return;
    if (field == EVD_REFERENCE_ATTACHMENTS)
        add_attachments(builder, column, value, false);
    else
        evd_builder_store(builder, field, column, EVD_RANK_BEST, evd_reference_clean(field, strip(value), false));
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
        evd_slot_set_problem(&builder->labels[column->label - 1], column, EVD_ERROR_SPREADSHEET_ERROR);
    if (column->label != 0)
        evd_slot_append(&builder->labels[column->label - 1], column, "; ", value, EVD_LIMIT_NAME_BYTES);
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
            evd_slot_append(&builder->slots[EVD_REFERENCE_AUTHORS], column, ", ", value,
                            evd_slot_max_bytes(EVD_REFERENCE_AUTHORS));
            column->read_as = "authors";
        } else if (field == EVD_REFERENCE_EDITOR_GIVEN_NAME) {
            evd_slot_append(&builder->slots[EVD_REFERENCE_EDITORS], column, ", ", value,
                            evd_slot_max_bytes(EVD_REFERENCE_EDITORS));
            column->read_as = "editors";
        } else if (field == EVD_REFERENCE_RETRACTION_OF || field == EVD_REFERENCE_CONCERN_FOR) {
            evd_named_papers_add(builder, field, column, value);
        } else if (field == EVD_REFERENCE_HEADINGS && begins(column->name, "Emtree")) {
            add_emtree_terms(builder, column, value);
        } else if (field == EVD_REFERENCE_LANGUAGE) {
            add_languages(builder, column, value);
        } else if (field == EVD_REFERENCE_ATTACHMENTS) {
            add_attachments(builder, column, value, is_guess);
        } else if (column->item_separators != NULL && field != EVD_REFERENCE_ABSTRACT &&
                   evd_reference_separator(field) != NULL) {
            add_items(builder, field, column, value);
        } else if (evd_reference_is_prose(field) && !builder->is_exact) {
            bool may_be_list = field != EVD_REFERENCE_ABSTRACT && evd_reference_separator(field) != NULL;
            if (may_be_list && add_written_list(builder, field, column, value)) continue;
            evd_builder_store(builder, field, column, rank,
                              evd_reference_clean(field, evd_entities_decode(value, &builder->decoded), is_guess));
        } else {
            evd_builder_store(builder, field, column, rank,
                              builder->is_exact && field < EVD_REFERENCE_FIELDS
                                  ? value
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
