/* RIS tags whose meaning depends on the database that wrote the record. What is set aside stays among its other fields.
 */
#include "formats/references/record_slots.h"

#include "formats/input/entities.h"
#include "formats/scan.h"

/* NULL unless the record has the tag, and the user has not mapped it. */
static struct evd_column *tag_of(struct evd_record_builder *builder, const char *name) {
    for (struct evd_column *each = builder->columns; each < builder->columns + builder->column_count; each++)
        if (each->value_count > 0 && equals(each->name, name)) return each;
    return NULL;
}

static struct evd_text value_of(struct evd_record_builder *builder, const char *name) {
    const struct evd_column *column = tag_of(builder, name);
    return column == NULL ? EVD_TEXT("") : evd_buffer_text(&column->values);
}

/* Beside AU, Web of Science's A1 is a group of authors only in an article. Elsewhere it is the whole book's. */
static void drop_book_authors(struct evd_record_builder *builder) {
    struct evd_column *own = tag_of(builder, "AU"), *of_book = tag_of(builder, "A1");
    struct evd_slot *authors = &builder->slots[EVD_REFERENCE_AUTHORS];
    if (own == NULL || of_book == NULL || !begins(value_of(builder, "AN"), "WOS:") ||
        equals(value_of(builder, "TY"), "JOUR") || authors->rank == EVD_RANK_MAPPED ||
        own->values.size_bytes > EVD_LIMIT_OTHER_FIELDS_BYTES) /* its values are then not all there */
        return;
    const uint8_t rank = authors->rank;
    evd_slots_clear(authors, 1, builder->arena);
    of_book->is_set_aside = true;
    for (struct evd_text names = evd_buffer_text(&own->values); names.size_bytes > 0;) {
        const struct evd_text name = evd_entities_decode(take_line(&names), &builder->decoded);
        evd_builder_store(builder, EVD_REFERENCE_AUTHORS, own, rank,
                          evd_reference_clean(EVD_REFERENCE_AUTHORS, name, false));
    }
}

/* SciELO's X1 is the title in another language. It follows in brackets, where the search for duplicates ignores it. */
static void add_translated_title(struct evd_record_builder *builder) {
    struct evd_column *column = tag_of(builder, "X1");
    struct evd_slot *slot = &builder->slots[EVD_REFERENCE_TITLE];
    const struct evd_text title = evd_builder_value(builder, EVD_REFERENCE_TITLE);
    if (column == NULL || title.size_bytes == 0 || slot->rank == EVD_RANK_MAPPED) return;
    const struct evd_text other = until(evd_entities_decode(evd_buffer_text(&column->values), &builder->decoded), "\n");
    if (evd_text_equal_ignoring_case(title, other) ||
        title.size_bytes + other.size_bytes + strlen(" []") > evd_slot_max_bytes(EVD_REFERENCE_TITLE))
        return;
    evd_buffer_print(&slot->value, " [" EVD_TEXT_FMT "]", EVD_TEXT_ARG(other));
    column->read_as = "title";
}

/* CENTRAL's record of a registration has the registry's address as its source, and the scientific title in T2. */
static void drop_scientific_title(struct evd_record_builder *builder) {
    struct evd_slot *journal = &builder->slots[EVD_REFERENCE_JOURNAL];
    if (journal->column == NULL || journal->column != tag_of(builder, "T2") || journal->rank == EVD_RANK_MAPPED ||
        !begins(value_of(builder, "ID"), "CN-") ||
        !(begins(value_of(builder, "JA"), "http") || begins(value_of(builder, "JO"), "http")))
        return;
    journal->column->is_set_aside = true;
    evd_slots_clear(journal, 1, builder->arena);
}

void evd_ris_correct_tags(struct evd_record_builder *builder) {
    if (builder->vocabulary != &evd_vocabulary_ris || builder->is_exact || builder->has_study_id) return;
    drop_book_authors(builder);
    add_translated_title(builder);
    drop_scientific_title(builder);
}
