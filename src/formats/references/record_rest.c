/*
 * Collects a record's other fields. Only at its end is it known which values became fields, so all are copied first.
 */
#include "formats/references/record.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/references/other_fields.h"

enum { NAME_BYTES = 100, CHARACTER_BYTES = 4 };

static_assert(EVD_LIMIT_OTHER_FIELDS_BYTES / EVD_LIMIT_IMPORT_COLUMNS >= CHARACTER_BYTES, "no value is cut to nothing");

const char *evd_column_kind(const struct evd_column *column, const struct evd_vocabulary *vocabulary) {
    static const struct {
        enum evd_reference_field slot;
        const char *kind;
    } kinds[] = {{EVD_REFERENCE_NOTE, EVD_OTHER_NOTE},           {EVD_REFERENCE_ISSN, EVD_OTHER_ISSN},
                 {EVD_REFERENCE_ACCESSION, EVD_OTHER_ACCESSION}, {EVD_REFERENCE_AFFILIATION, EVD_OTHER_AFFILIATION},
                 {EVD_REFERENCE_DATABASE, EVD_OTHER_DATABASE},   {EVD_REFERENCE_DETAIL, EVD_OTHER_BIBLIOGRAPHIC}};
    if (is_listed(column->name, "note|notes|N1|GN") || begins(column->name, "annot")) return EVD_OTHER_NOTE;
    for (size_t i = 0; i < EVD_COUNT_OF(kinds); i++)
        if (column->ranks[kinds[i].slot] != EVD_RANK_NONE) return kinds[i].kind;
    /* A second abstract may be a reviewer's summary. */
    for (enum evd_reference_field field = 0; field < EVD_REFERENCE_FIELDS; field++)
        if (field != EVD_REFERENCE_ABSTRACT && evd_rank_is_certain(column->ranks[field]))
            return EVD_OTHER_BIBLIOGRAPHIC;
    /* Only databases write the formats that list no details. */
    return vocabulary->names[EVD_REFERENCE_DETAIL] == NULL ? EVD_OTHER_BIBLIOGRAPHIC : NULL;
}

static bool is_written_by_export(const struct evd_record_builder *builder, struct evd_text name,
                                 struct evd_text value) {
    if (begins(value, EVD_EXACT_NOTE)) return true;
    return builder->has_study_id &&
           (is_listed(name, "TY|ID|studyId|labels") || (equals(name, "AN") && begins(value, "PMID:")));
}

void evd_builder_keep(struct evd_record_builder *builder, struct evd_column *column, struct evd_text value) {
    struct evd_buffer *kept = &column->values;
    if (column->is_mapped || is_written_by_export(builder, column->name, value)) return;
    if (kept->arena == NULL) evd_buffer_init(kept, builder->arena, 0);
    if (column->value_count++ == 0) kept->size_bytes = 0;
    if (kept->size_bytes > EVD_LIMIT_OTHER_FIELDS_BYTES) return;
    if (kept->size_bytes > 0) evd_buffer_add_byte(kept, '\n');
    /* One character past the limit shows that it was shortened. */
    evd_buffer_add_text(kept,
                        evd_text_cut(value, EVD_LIMIT_OTHER_FIELDS_BYTES + CHARACTER_BYTES + 1 - kept->size_bytes));
}

/* Do the study's fields or labels hold all that the column says? */
static bool is_read_whole(const struct evd_record_builder *builder, const struct evd_column *column) {
    const uint8_t *ranks = column->ranks;
    if (column->is_set_aside || ranks[EVD_REFERENCE_NOTE] != EVD_RANK_NONE ||
        ranks[EVD_REFERENCE_ACCESSION] != EVD_RANK_NONE)
        return false;
    if (column->label != 0 && column->kind == NULL) return column->values.size_bytes <= EVD_LIMIT_NAME_BYTES;
    if (ranks[EVD_REFERENCE_GIVEN_NAME] != EVD_RANK_NONE || ranks[EVD_REFERENCE_EDITOR_GIVEN_NAME] != EVD_RANK_NONE ||
        (builder->has_study_id && ranks[EVD_REFERENCE_TYPE] != EVD_RANK_NONE))
        return true;
    for (enum evd_reference_field field = 0; field < EVD_REFERENCE_DATABASE; field++) {
        const struct evd_slot *slot = &builder->slots[field];
        if (ranks[field] == EVD_RANK_NONE || ranks[field] != slot->rank) continue;
        if (evd_text_equal(evd_buffer_text(&slot->value), evd_buffer_text(&column->values))) return true;
        bool is_part =
            field == EVD_REFERENCE_YEAR || field == EVD_REFERENCE_EMBEDDED_DOI || field == EVD_REFERENCE_EMBEDDED_PMID;
        bool has_all = evd_reference_separator(field) != NULL || (slot->column == column && column->value_count == 1);
        if (evd_rank_is_certain(slot->rank) && has_all && !is_part) return true;
    }
    return false;
}

void evd_builder_finish_rest(const struct evd_record_builder *builder, struct evd_source_record *source) {
    struct evd_other_fields fields = {.items =
                                          EVD_NEW_ARRAY(builder->rows, struct evd_other_field, builder->column_count)};
    for (size_t i = 0; i < builder->column_count; i++) {
        const struct evd_column *column = &builder->columns[i];
        if (column->value_count == 0 || is_read_whole(builder, column)) continue;
        struct evd_other_field *field = &fields.items[fields.count++];
        field->name = column->name.size_bytes > 0 ? evd_text_cut(column->name, NAME_BYTES)
                                                  : evd_text_print(builder->rows, "(column %zu)", i + 1);
        field->value = evd_buffer_text(&column->values);
        /* In a table with a row for each reviewer, any column may be an answer. */
        if (column->kind != NULL && builder->key == NULL) field->kind = evd_text_from(column->kind);
    }
    evd_other_fields_fit(fields, EVD_LIMIT_OTHER_FIELDS_BYTES);
    source->other_fields.items = fields.items;
    source->other_fields.count = fields.count;
}
