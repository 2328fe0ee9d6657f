/* Turns the values that a record has collected into a row: derived fields, labels, warnings and the refusal. */
#include "formats/references/record.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/references/reference_features.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/domain/references/study_identity.h"
#include "evidenced/domain/references/subjects.h"
#include "formats/input/entities.h"
#include "formats/input/markup.h"
#include "formats/references/attachments.h"
#include "formats/references/record_slots.h"

enum { LONGEST_PMID = 8 };

/* The same tags hold other numbers, such as a PMCID, in other databases' records. */
static enum evd_reference_field pmid_slot(const struct evd_record_builder *builder) {
    static const char *const medline[] = {"pubmed", "medline", "nlm", /* at EBSCO: */ "cmedm", "mdc", "mnh"};
    struct evd_text database = evd_builder_value(builder, EVD_REFERENCE_DATABASE),
                    url = evd_builder_value(builder, EVD_REFERENCE_URL);
    if (contains(database, "scopus") || contains(url, "scopus")) return EVD_REFERENCE_SCOPUS_NUMBER;
    if (contains(database, "embase") || contains(url, "embase")) return EVD_REFERENCE_EMBASE_NUMBER;
    for (size_t i = 0; i < EVD_COUNT_OF(medline) && !contains(database, "pubmed central"); i++) {
        if (!contains(database, medline[i])) continue;
        if (evd_builder_has(builder, EVD_REFERENCE_PUBMED_NUMBER)) return EVD_REFERENCE_PUBMED_NUMBER;
        /* A reference manager replaces Ovid's ID with its own, shorter, record number. */
        bool is_ovid = contains(database, "ovid") &&
                       evd_builder_value(builder, EVD_REFERENCE_OVID_NUMBER).size_bytes >= LONGEST_PMID - 1;
        return is_ovid ? EVD_REFERENCE_OVID_NUMBER
                       : EVD_REFERENCE_EMBASE_NUMBER; /* Embase also exports MEDLINE records */
    }
    return EVD_REFERENCE_PMID;
}

static void derive_pmid(struct evd_record_builder *builder) {
    const struct evd_slot *from = &builder->slots[pmid_slot(builder)];
    if (from->value.size_bytes <= LONGEST_PMID)
        evd_builder_store(builder, EVD_REFERENCE_PMID, from->column, UINT8_MAX, evd_buffer_text(&from->value));
}

static void derive_fields(struct evd_record_builder *builder) {
    struct evd_slot *slots = builder->slots;
    struct evd_text first = evd_builder_value(builder, EVD_REFERENCE_PAGES),
                    last = evd_builder_value(builder, EVD_REFERENCE_END_PAGE);
    if (last.size_bytes > 0 && !contains(first, "-") && !contains(first, "–") && !evd_text_equal(first, last)) {
        evd_slot_append(&slots[EVD_REFERENCE_PAGES], slots[EVD_REFERENCE_END_PAGE].column, "-", last,
                        evd_slot_max_bytes(EVD_REFERENCE_PAGES));
        slots[EVD_REFERENCE_END_PAGE].column->read_as = "pages";
    }
    /* A book's title is the container of a chapter, but not of the book itself. */
    if (slots[EVD_REFERENCE_JOURNAL].rank > EVD_RANK_MAPPED &&
        slots[EVD_REFERENCE_JOURNAL].column == slots[EVD_REFERENCE_TITLE].column)
        evd_slots_clear(&slots[EVD_REFERENCE_JOURNAL], 1, builder->arena);
    if (!evd_builder_has(builder, EVD_REFERENCE_PMID)) derive_pmid(builder);
    /* A registry number identifies the registration, but not each of the trial's papers. */
    if (slots[EVD_REFERENCE_CUSTOM_ID].rank >= EVD_RANK_GUESS &&
        evd_is_registry_number(evd_builder_value(builder, EVD_REFERENCE_CUSTOM_ID)) &&
        (evd_builder_has(builder, EVD_REFERENCE_DOI) || evd_builder_has(builder, EVD_REFERENCE_PMID) ||
         evd_builder_has(builder, EVD_REFERENCE_VOLUME)))
        evd_slots_clear(&slots[EVD_REFERENCE_CUSTOM_ID], 1, builder->arena);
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
    evd_builder_store(builder, field, builder->slots[from].column, UINT8_MAX, evd_builder_value(builder, from));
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
        evd_builder_store(builder, EVD_REFERENCE_HEADINGS, terms, EVD_RANK_GUESS,
                          evd_entities_decode(evd_buffer_text(&terms->values), &builder->decoded));
}

static void derive_contributors(struct evd_record_builder *builder) {
    struct evd_slot *slots = builder->slots, authors = slots[EVD_REFERENCE_AUTHORS];
    struct evd_text own = evd_builder_value(builder, EVD_REFERENCE_AUTHORS),
                    other = evd_builder_value(builder, EVD_REFERENCE_OTHER_AUTHORS);
    bool has_more = other.size_bytes > 0 && (own.size_bytes == 0 || count_char(other, ';') > count_char(own, ';'));
    if (has_more && authors.problem_column == NULL && !is_mapped(builder, EVD_REFERENCE_AUTHORS)) {
        slots[EVD_REFERENCE_AUTHORS] = slots[EVD_REFERENCE_OTHER_AUTHORS];
        slots[EVD_REFERENCE_OTHER_AUTHORS] = authors;
    }
    if (slots[EVD_REFERENCE_EDITORS].rank >= EVD_RANK_GUESS &&
        !evd_reference_type_is_edited(evd_builder_value(builder, EVD_REFERENCE_TYPE)))
        evd_slots_clear(&slots[EVD_REFERENCE_EDITORS], 1, builder->arena);
}

/* A mark in the title becomes a field too, so that it reaches the study that the record matches. */
static void derive_retraction(struct evd_record_builder *builder) {
    const struct evd_study_row row = {.title = evd_builder_value(builder, EVD_REFERENCE_TITLE),
                                      .keywords = evd_builder_value(builder, EVD_REFERENCE_KEYWORDS)};
    struct evd_column *flag = builder->slots[EVD_REFERENCE_RETRACTED_FLAG].column;
    if (flag != NULL || evd_reference_is_retracted(&row))
        evd_builder_store(builder, EVD_REFERENCE_RETRACTION, flag != NULL ? flag : &builder->unnamed, UINT8_MAX,
                          EVD_TEXT("Marked as retracted"));
}

/* Empty a slot. The value that it had is returned, and lasts until the next record. */
static struct evd_text take_value(struct evd_record_builder *builder, enum evd_reference_field field,
                                  struct evd_buffer *storage) {
    if (storage->arena == NULL) evd_buffer_init(storage, builder->arena, 0);
    storage->size_bytes = 0;
    evd_buffer_add_text(storage, evd_builder_value(builder, field));
    builder->slots[field].value.size_bytes = 0;
    return evd_buffer_text(storage);
}

static void derive_paths(struct evd_record_builder *builder, struct evd_source_record *source) {
    const enum evd_reference_field field = EVD_REFERENCE_PDF_RELATIVE_PATH;
    struct evd_column *column = builder->slots[EVD_REFERENCE_ATTACHMENTS].column;
    struct evd_text entries = evd_builder_value(builder, EVD_REFERENCE_ATTACHMENTS);
    if (entries.size_bytes == 0 || is_mapped(builder, field)) return;
    if (!evd_builder_has(builder, field) || builder->slots[field].rank >= EVD_RANK_GUESS) {
        source->revised_fields |= EVD_FIELDS_PDF_PATH;
        source->unrevised_path = take_value(builder, field, &builder->unrevised_path);
        evd_slots_clear(&builder->slots[field], 1, builder->arena);
        evd_builder_store(builder, field, column, EVD_RANK_BEST,
                          evd_attachments_paper(entries, evd_builder_value(builder, EVD_REFERENCE_TITLE)));
    }
    while (entries.size_bytes > 0) {
        struct evd_text path = until(take_line(&entries), "\t");
        if (!evd_text_equal(path, evd_builder_value(builder, field)))
            evd_builder_store(builder, EVD_REFERENCE_SUPPLEMENT_PATHS, column, EVD_RANK_GUESS, path);
    }
}

static void remove_title_markup(struct evd_record_builder *builder, struct evd_source_record *source) {
    struct evd_text title = evd_builder_value(builder, EVD_REFERENCE_TITLE);
    if (!contains(title, "<")) return;
    builder->decoded.size_bytes = 0;
    evd_markup_remove(title, &builder->decoded);
    struct evd_text plain = strip(evd_buffer_text(&builder->decoded));
    if (plain.size_bytes == 0 || plain.size_bytes == title.size_bytes) return;
    enum evd_error_code damage;
    if (evd_spreadsheet_is_damaged("title", plain, &damage)) return; /* our export of it would be refused */
    source->revised_fields |= EVD_FIELDS_TITLE;
    source->unrevised_title = take_value(builder, EVD_REFERENCE_TITLE, &builder->unrevised_title);
    evd_buffer_add_text(&builder->slots[EVD_REFERENCE_TITLE].value, plain);
}

/* `source` notes what changes, so that the record still matches a study that was made without these revisions. */
static void revise_fields(struct evd_record_builder *builder, struct evd_source_record *source) {
    struct evd_slot *type = &builder->slots[EVD_REFERENCE_TYPE];
    derive_paths(builder, source);
    /* Our RIS export writes JOUR for a study without a type. */
    if (builder->has_study_id && !builder->is_exact && type->rank != EVD_RANK_MAPPED &&
        equals(evd_buffer_text(&type->value), "JOUR"))
        evd_slots_clear(type, 1, builder->arena);
    if (builder->is_exact || builder->has_study_id) return;
    if (fill_from(builder, EVD_REFERENCE_DOI, EVD_REFERENCE_EMBEDDED_DOI)) source->revised_fields |= EVD_FIELDS_DOI;
    if (fill_from(builder, EVD_REFERENCE_PMID, EVD_REFERENCE_EMBEDDED_PMID)) source->revised_fields |= EVD_FIELDS_PMID;
    remove_title_markup(builder, source);
}

static void add_subtitle(struct evd_record_builder *builder) {
    struct evd_slot *slots = builder->slots;
    struct evd_text title = evd_builder_value(builder, EVD_REFERENCE_TITLE),
                    subtitle = evd_builder_value(builder, EVD_REFERENCE_SUBTITLE);
    if (title.size_bytes == 0 || subtitle.size_bytes == 0) return;
    slots[EVD_REFERENCE_SUBTITLE].column->read_as = "title";
    if (memmem(title.bytes, title.size_bytes, subtitle.bytes, subtitle.size_bytes) != NULL) return;
    evd_slot_append(&slots[EVD_REFERENCE_TITLE], slots[EVD_REFERENCE_SUBTITLE].column,
                    is_among(char_at(title, title.size_bytes - 1), ":.?!") ? " " : ": ", subtitle,
                    evd_slot_max_bytes(EVD_REFERENCE_TITLE));
}

/* Earlier releases left out subtitles, and kept entities and a spreadsheet's dates. NULL when they read the same. */
static struct evd_study_row *former_fields(const struct evd_record_builder *builder) {
    struct evd_study_row *former = NULL;
    for (enum evd_reference_field field = 0; field < EVD_REFERENCE_FIELDS; field++) {
        struct evd_text value = evd_buffer_text(&builder->former[field].value);
        if (value.size_bytes == 0 || evd_text_equal(value, evd_builder_value(builder, field))) continue;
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
        row->refusal = describe_problem(builder, &builder->slots[cause], row->number, evd_slot_max_bytes(cause));
}

static struct evd_text decode_label_part(struct evd_record_builder *builder, struct evd_text text) {
    struct evd_buffer decoded;
    evd_buffer_init(&decoded, builder->rows, text.size_bytes);
    evd_percent_decode(strip(text), &decoded);
    if (decoded.size_bytes > EVD_LIMIT_NAME_BYTES)
        evd_slot_set_problem(&builder->exported_labels, builder->exported_labels.column, EVD_ERROR_FIELD_TOO_LONG);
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
    if (rest.size_bytes > 0) evd_slot_set_problem(slot, slot->column, EVD_ERROR_FIELD_TOO_LONG);
    add_warning(builder, row, slot, EVD_LIMIT_NAME_BYTES);
}

struct evd_reference_row evd_builder_finish(struct evd_record_builder *builder, int64_t first, int64_t last) {
    struct evd_reference_row row = {.result = EVD_REFERENCE_READ, .number = first, .last_number = last};
    row.source =
        (struct evd_source_record){.digest = (int64_t)(builder->digest >> 1U | 1U), .is_export = builder->has_study_id};
    evd_ris_correct_tags(builder);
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
        struct evd_text value = evd_builder_value(builder, field);
        add_warning(builder, &row, &builder->slots[field], evd_slot_max_bytes(field));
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
