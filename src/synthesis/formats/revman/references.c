/* The references of a RevMan review's studies. The RIS reader cleans them, like those of any search. */
#include "evidenced/domain/references/study_fields.h"
#include "formats/fields.h"
#include "synthesis/formats/revman/revman.h"

static struct evd_study_row copy_of(struct evd_study_row row, struct evd_arena *arena) {
    for (size_t i = 0; i < EVD_REFERENCE_FIELDS; i++) {
        if (i == EVD_REFERENCE_YEAR) continue;
        struct evd_text *text = (void *)((char *)&row + evd_type_study_row.fields[i].offset);
        if (text->bytes != NULL) *text = evd_text_copy(arena, *text);
    }
    return row;
}

static void add_reference(struct evd_revman_builder *builder, const struct evd_reference_row *row,
                          struct evd_text where) {
    if (row->result == EVD_REFERENCE_EMPTY || evd_study_row_fields(&row->study) == 0) return;
    struct evd_revman_study *study =
        row->label_count == 0 ? NULL : evd_revman_find_study(builder, row->labels[0].value);
    if (study == NULL) {
        evd_revman_omit(builder, where, "The reference “" EVD_TEXT_FMT "” belongs to no study of the review.",
                        EVD_TEXT_ARG(evd_table_shown(row->study.title)));
    } else if (row->result == EVD_REFERENCE_REFUSED) {
        /* RevMan gives every new study an empty reference, which has only a type. */
        if (row->study.authors.size_bytes + row->study.journal.size_bytes > 0)
            evd_revman_omit(builder, study->study.label, "A reference is left out. %s",
                            evd_error_code_sentence(row->refusal.code));
    } else if (evd_revman_has_room(builder, builder->reference_count++, EVD_IMPORTED_REFERENCES, "references")) {
        *EVD_ARRAY_APPEND(builder->arena, study->study.references, study->study.reference_count) =
            copy_of(row->study, builder->arena);
        for (size_t i = 0; i < row->warning_count; i++)
            evd_revman_omit(builder, study->study.label, "The field " EVD_TEXT_FMT " of a reference: %s",
                            EVD_TEXT_ARG(evd_table_shown(row->warnings[i].name)),
                            evd_error_code_sentence(row->warnings[i].code));
    }
}

void evd_revman_omit_reference_details(struct evd_revman_builder *builder) {
    evd_revman_omit(builder, EVD_TEXT("Details of references"),
                    "An edition, a city, a medium and identifiers other than the DOI and PMID are not imported.");
}

void evd_revman_add_references(struct evd_revman_builder *builder, struct evd_text ris, struct evd_text where) {
    static const struct evd_text study_tag = EVD_TEXT_INIT("NS");
    if (builder->source->failed || strip(ris).size_bytes == 0) return;
    if (contains(ris, "\nET  - ") || contains(ris, "\nCY  - ") || contains(ris, "\nC3  - CRS"))
        evd_revman_omit_reference_details(builder);
    const struct evd_reference_options options = {.format = EVD_REFERENCE_RIS,
                                                  .encoding = builder->encoding,
                                                  .labels = &study_tag,
                                                  .label_count = 1,
                                                  .limits.rows = EVD_IMPORTED_REFERENCES + EVD_IMPORTED_STUDIES};
    struct evd_arena *rows = EVD_NEW(builder->arena, struct evd_arena);
    evd_arena_init_child(rows, builder->arena, EVD_LIMIT_IMPORT_ROW_BYTES);
    struct evd_references *references;
    struct evd_reference_row row;
    struct evd_table_refusal refusal;
    enum evd_references_next next = EVD_REFERENCES_REFUSED;
    int64_t open_line = 0; /* where the latest record starts, if it has no end */
    if (evd_references_open(ris, &options, builder->arena, rows, &references, &refusal))
        while ((next = evd_references_next(references, &row, &refusal)) == EVD_REFERENCES_ROW &&
               !builder->source->failed) {
            const bool is_open =
                row.result == EVD_REFERENCE_REFUSED && row.refusal.code == EVD_ERROR_UNTERMINATED_RECORD;
            open_line = is_open ? row.number : 0;
            add_reference(builder, &row, where);
        }
    if (next == EVD_REFERENCES_END && open_line != 0)
        evd_revman_fail_cut(builder, where, "the reference at line", open_line);
    if (next == EVD_REFERENCES_REFUSED) evd_source_fail_in_part(builder->source, where, &refusal);
}
