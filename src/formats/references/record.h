/*
 * Builds one study from named values. Every format's parser feeds it, so all share the same rules for fields.
 */
#ifndef FORMATS_REFERENCES_RECORD_H
#define FORMATS_REFERENCES_RECORD_H

#include "formats/fields.h"
#include "formats/input/source.h"

/* A table's column, or a tag or element name. */
struct evd_column {
    struct evd_text name;
    size_t number; /* in a table, from 1; otherwise 0 */
    uint8_t ranks[EVD_REFERENCE_SLOTS];
    size_t label;                /* index into the options' labels, from 1; 0: none */
    bool is_mapped;              /* by the user, to a field or to "ignore" */
    const char *read_as;         /* for the summary; NULL: not read */
    const char *kind;            /* as one of the other fields; NULL: unknown */
    const char *item_separators; /* characters that part the items of a list in one value; NULL: none */
    struct evd_buffer values;    /* of the current record, one on each line */
    size_t value_count;
    bool is_set_aside; /* in the current record, it does not hold the field that it usually does */
};

struct evd_slot {
    struct evd_buffer value; /* reused from record to record */
    uint8_t rank;
    struct evd_column *column;
    const struct evd_column *problem_column; /* NULL: no problem */
    enum evd_error_code problem;
};

struct evd_record_builder {
    const struct evd_reference_options *options;
    const struct evd_vocabulary *vocabulary;
    struct evd_arena *arena, *rows;
    struct evd_column columns[EVD_LIMIT_IMPORT_COLUMNS];
    size_t column_count;
    struct evd_slot slots[EVD_REFERENCE_SLOTS], labels[EVD_LIMIT_STUDY_LABELS], notes;
    struct evd_slot former[EVD_REFERENCE_FIELDS];      /* the values before decoding, as earlier releases stored them */
    struct evd_slot exported_labels;                   /* `name=value; name=value`, from our own export */
    uint64_t digest;                                   /* of the record's values so far */
    bool has_study_id;                                 /* as the records of our exports do */
    bool in_lines;                                     /* positions are lines, not rows */
    bool is_exact;                                     /* values come from our own export and are not cleaned */
    struct evd_buffer decoded;                         /* the value being added, without entities */
    struct evd_buffer unrevised_title, unrevised_path; /* for the source record */
    struct evd_column unnamed;                         /* of values that have no tag, such as a BibTeX entry's type */
    const struct evd_column *key; /* if set, rows with equal fields are told apart by this column alone */
    bool is_table;                /* it may have been through a spreadsheet */
    size_t named_paper_count;
};

/** Register a column and rank it by the vocabulary and the user's mappings. There must be room for it. */
struct evd_column *evd_builder_new_column(struct evd_record_builder *builder, struct evd_text name);

/** Start a record. Resets the row arena. */
void evd_builder_begin(struct evd_record_builder *builder);

/* Add a value, which is copied. */
void evd_builder_add(struct evd_record_builder *builder, struct evd_column *column, struct evd_text value);
void evd_builder_add_named(struct evd_record_builder *builder, struct evd_text name, struct evd_text value);

/** Add a value that the parser itself assigned to a field, unless the user mapped `name`. It is not in the digest. */
void evd_builder_add_parsed(struct evd_record_builder *builder, enum evd_reference_field field, struct evd_text name,
                            struct evd_text value);

static inline bool evd_builder_has(const struct evd_record_builder *builder, enum evd_reference_field field) {
    return builder->slots[field].value.size_bytes > 0;
}

/** The study with its labels and warnings, or a refusal if it has neither title nor identifier. */
struct evd_reference_row evd_builder_finish(struct evd_record_builder *builder, int64_t first, int64_t last);

/** Turn a finished row into a refused one. */
void evd_builder_refuse(const struct evd_record_builder *builder, struct evd_reference_row *row,
                        enum evd_error_code code);

/** Warn that the file seems to end inside a finished row. `sentence` says what shows it. */
void evd_builder_warn_of_cut(const struct evd_record_builder *builder, struct evd_reference_row *row,
                             const char *sentence);

/** Before a record's fields are derived: corrects the RIS tags to which one database gives another meaning. */
void evd_ris_correct_tags(struct evd_record_builder *builder);

/** Is this the column's name? One without a heading is called "(column 3)". */
bool evd_column_is_named(const struct evd_column *column, struct evd_text name);

/* The other fields, in record_rest.c. */
const char *evd_column_kind(const struct evd_column *column, const struct evd_vocabulary *vocabulary);
void evd_builder_keep(struct evd_record_builder *builder, struct evd_column *column, struct evd_text value);
void evd_builder_finish_rest(const struct evd_record_builder *builder, struct evd_source_record *source);

/* The papers that a notice names, in named_papers.c. */
void evd_named_papers_add(struct evd_record_builder *builder, enum evd_reference_field field, struct evd_column *column,
                          struct evd_text value);
void evd_named_papers_finish(const struct evd_record_builder *builder, struct evd_source_record *source);

#endif
