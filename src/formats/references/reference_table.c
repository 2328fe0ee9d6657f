/*
 * References from a table: assigns columns to fields, and turns each row into a study.
 */
#include "evidenced/base/array.h"
#include "formats/references/references_private.h"
#include "formats/tables/table_private.h"

struct table_parser {
    struct evd_table_row row;
    bool is_held;     /* `row` has not been used yet */
    int64_t reported; /* the last row number accounted for */
    bool has_title;
    bool is_ovid;
};

/* The names the user gave: labels, mapped columns, then the custom id's column. */
static size_t requested_count(const struct evd_reference_options *options) {
    return options->label_count + options->mapping_count + (options->custom_id.size_bytes > 0);
}

static struct evd_text requested_name(const struct evd_reference_options *options, size_t index) {
    if (index < options->label_count) return strip(options->labels[index]);
    index -= options->label_count;
    return strip(index < options->mapping_count ? options->mappings[index].column : options->custom_id);
}

static bool is_requested(const struct evd_reference_options *options, struct evd_text name) {
    for (size_t i = 0; i < requested_count(options); i++)
        if (evd_text_equal_ignoring_case(name, requested_name(options, i))) return true;
    return false;
}

/* A title, an identifier, or a name that the user gave. */
static bool is_key(const void *context, struct evd_text name) {
    static const size_t keys[] = {EVD_REFERENCE_TITLE, EVD_REFERENCE_CUSTOM_ID, EVD_REFERENCE_DOI, EVD_REFERENCE_PMID,
                                  EVD_REFERENCE_OPEN_ALEX_ID};
    uint8_t ranks[EVD_REFERENCE_SLOTS];
    evd_vocabulary_rank(&evd_vocabulary_table, name, ranks);
    for (size_t i = 0; i < EVD_COUNT_OF(keys); i++)
        if (ranks[keys[i]] != EVD_RANK_NONE) return true;
    return is_requested(context, name);
}

bool evd_reference_column_is_known(const void *context, struct evd_text name) {
    uint8_t ranks[EVD_REFERENCE_SLOTS];
    if (is_requested(context, name)) return true;
    evd_vocabulary_rank(&evd_vocabulary_table, name, ranks);
    for (size_t i = 0; i < EVD_REFERENCE_CORE_FIELDS; i++)
        if (evd_rank_is_certain(ranks[i])) return true;
    return false;
}

static void refuse_pair(struct evd_references *references, const struct evd_column *first,
                        const struct evd_column *second) {
    struct evd_source *source = references->source;
    struct evd_table_place place = {
        .row = references->table->header.row, .column = second->number, .name = second->name};
    if (source->failed) return;
    evd_source_fail(source, EVD_ERROR_SAME_FIELD_TWICE, place, 0);
    source->error.other = first->name;
    source->error.message =
        evd_text_print(source->arena, EVD_TEXT_FMT " The other one is column %zu (" EVD_TEXT_FMT ").",
                       EVD_TEXT_ARG(source->error.message), first->number, EVD_TEXT_ARG(evd_table_shown(first->name)));
}

static void require_column(struct evd_references *references, struct evd_text name) {
    const struct evd_column *found = NULL;
    for (size_t i = 0; i < references->builder.column_count; i++) {
        const struct evd_column *column = &references->builder.columns[i];
        if (!evd_column_is_named(column, name)) continue;
        if (found != NULL && !column->is_mapped) refuse_pair(references, found, column);
        found = column;
    }
    if (found == NULL)
        evd_source_fail(references->source, EVD_ERROR_UNKNOWN_COLUMN, (struct evd_table_place){.name = name}, 0);
}

/* Only the best name is read: beside "Source title", "Source" means the database. True if the field has a column. */
static bool assign_field(struct evd_references *references, enum evd_reference_field field) {
    struct evd_column *columns = references->builder.columns, *end = columns + references->builder.column_count;
    const struct evd_column *best = NULL;
    for (const struct evd_column *column = columns; column < end; column++)
        if (evd_rank_is_certain(column->ranks[field]) && (best == NULL || column->ranks[field] < best->ranks[field]))
            best = column;
    if (best == NULL) return false;
    for (struct evd_column *column = columns; column < end; column++) {
        /* Covidence's own columns come first. Its extraction template repeats them for the reviewers to fill in. */
        if (column->ranks[field] == best->ranks[field] && (column == best || references->builder.key == NULL)) {
            column->read_as = evd_type_study_row.fields[field].key;
            if (column != best && best->ranks[field] == EVD_RANK_BEST && field < EVD_REFERENCE_VOLUME)
                refuse_pair(references, best, column);
        } else if (evd_rank_is_certain(column->ranks[field]) || field == EVD_REFERENCE_CUSTOM_ID) {
            column->ranks[field] = EVD_RANK_NONE;
        }
    }
    return true;
}

/* In a table without a DOI column, an unknown one may hold them, unless its name says that they are another work's. */
static void guess_doi_columns(struct evd_record_builder *builder) {
    static const char *const others[] = {"cite",    "citing",    "references", "book",     "parent",  "related",
                                         "review",  "meta",      "source",     "seed",     "retract", "errat",
                                         "correct", "duplicate", "preprint",   "protocol", "regist",  "data",
                                         "code",    "suppl",     "fund",       "note",     "comment"};
    for (size_t i = 0; i < builder->column_count; i++) {
        struct evd_column *column = &builder->columns[i];
        bool is_candidate = column->read_as == NULL && column->kind == NULL && !column->is_mapped &&
                            column->ranks[EVD_REFERENCE_EMBEDDED_DOI] == EVD_RANK_NONE;
        for (size_t at = 0; at < EVD_COUNT_OF(others); at++)
            is_candidate &= !contains(column->name, others[at]);
        if (is_candidate)
            column->ranks[EVD_REFERENCE_EMBEDDED_DOI] =
                contains(column->name, "doi") ? EVD_RANK_GUESS : EVD_RANK_GUESS + 1;
    }
}

/* Three words or more, or a phrase in a script without spaces. */
static bool could_be_title(struct evd_text text) {
    enum { WIDE_BYTES = 10 };
    return (count_char(text, ' ') >= 2 && !is_digit(char_at(text, 0))) ||
           text.size_bytes - evd_text_length(text) >= WIDE_BYTES;
}

static bool has_column(const struct evd_table_header *header, const char *names) {
    for (size_t i = 0; i < header->count; i++)
        if (is_listed(strip(header->names[i]), names)) return true;
    return false;
}

/* Web of Science has SO too, but none of these. */
static bool is_from_ovid(const struct evd_table_header *header) {
    if (has_column(header, "Source") && has_column(header, "Unique Identifier|Ovid Result Number")) return true;
    return has_column(header, "TI") &&
           (has_column(header, "ORN|VN") || (has_column(header, "SO") && has_column(header, "UI|YR")));
}

/* Ovid's tags mean other things elsewhere: its IS is the ISSN, and its EP a date. */
static void add_columns(struct evd_record_builder *builder, const struct evd_table_header *header, bool is_ovid) {
    for (size_t i = 0; i < header->count; i++) {
        const bool is_tag = is_ovid && strip(header->names[i]).size_bytes == 2;
        builder->vocabulary = is_tag ? &evd_vocabulary_ovid : &evd_vocabulary_table;
        struct evd_column *column = evd_builder_new_column(builder, header->names[i]);
        column->number = i + 1;
        column->kind = evd_column_kind(column, &evd_vocabulary_table); /* a reviewer may have added it */
        if (is_ovid) column->item_separators = "\r\n";
    }
    builder->vocabulary = is_ovid ? &evd_vocabulary_ovid : &evd_vocabulary_table; /* for the parts of its citations */
}

/* In other tables, such columns hold what a reviewer extracted. */
static void read_registry_subjects(struct evd_record_builder *builder, const struct evd_table_header *header) {
    if (!has_column(header,
                    "NCT Number|NCTId|TrialID|Trial ID|Main ID|ISRCTN|EudraCT Number|Trial number|ACTRN|DRKS ID") ||
        has_column(header, "Author|Authors|Journal") || builder->key != NULL)
        return;
    for (struct evd_column *column = builder->columns; column < builder->columns + header->count; column++) {
        if (column->is_mapped || column->label != 0 ||
            !is_listed(strip(column->name),
                       "Condition|Conditions|Condition(s)|Health condition|Health condition(s)|"
                       "Medical condition|Medical conditions|Intervention|Interventions|Intervention(s)"))
            continue;
        column->ranks[EVD_REFERENCE_KEYWORDS] = EVD_RANK_BEST;
        column->item_separators = "|";
    }
}

static void add_cell(struct evd_record_builder *builder, struct evd_column *column, struct evd_text text,
                     bool is_ovid) {
    if (is_ovid && column->ranks[EVD_REFERENCE_TITLE] == EVD_RANK_BEST) text = evd_ovid_title(strip(text));
    evd_builder_add(builder, column, text);
    if (is_ovid && !column->is_mapped && is_listed(strip(column->name), "SO|Source"))
        evd_ovid_add_source(builder, strip(text));
}

static void add_cells(struct evd_references *references, const struct table_parser *parser) {
    for (size_t i = 0; i < references->table->header.count; i++) {
        struct evd_column *column = &references->builder.columns[i];
        struct evd_table_cell cell = parser->row.cells[i];
        struct evd_table_place place = {.row = parser->row.number, .column = i + 1, .name = column->name};
        if (!parser->has_title && column->read_as == NULL && column->label == 0 && !column->is_mapped &&
            could_be_title(strip(cell.text)))
            evd_source_fail(references->source, EVD_ERROR_NO_TITLE_COLUMN, place, 0);
        if (cell.lost_digits && evd_rank_is_certain(column->ranks[EVD_REFERENCE_CUSTOM_ID])) {
            references->builder.slots[EVD_REFERENCE_CUSTOM_ID].problem_column = column;
            references->builder.slots[EVD_REFERENCE_CUSTOM_ID].problem = EVD_ERROR_LOST_DIGITS;
        } else {
            add_cell(&references->builder, column, cell.text, parser->is_ovid);
        }
    }
}

/* A lone phrase in a first column that is not read. */
static bool is_section_heading(const struct evd_references *references, const struct table_parser *parser) {
    return parser->has_title && references->table->filled == 1 && references->builder.columns[0].read_as == NULL &&
           could_be_title(strip(parser->row.cells[0].text));
}

static bool peek_row(struct evd_references *references, struct table_parser *parser) {
    struct evd_table_refusal refusal; /* the source has it too */
    parser->is_held = parser->is_held || evd_table_next(references->table, &parser->row, &refusal) == EVD_TABLE_ROW;
    return parser->is_held;
}

static struct evd_reference_row skip_to(struct table_parser *parser, int64_t last, const char *reason) {
    struct evd_reference_row row = {.result = EVD_REFERENCE_EMPTY, .number = parser->reported + 1, .last_number = last};
    if (reason != NULL) row.refusal.message = evd_text_from(reason);
    parser->reported = last;
    return row;
}

static bool next_row(struct evd_references *references, struct evd_reference_row *ret_row) {
    struct table_parser *parser = references->parser;
    const struct evd_table_row *row = &parser->row;
    if (parser->reported == 0) {
        *ret_row = skip_to(parser, references->table->header.row - 1, "The text above the header was not read.");
        parser->reported++;
        if (references->table->header.has_preamble) return true;
    }
    if (!peek_row(references, parser)) return false;
    parser->is_held = row->number > parser->reported + 1;
    if (parser->is_held) {
        *ret_row = skip_to(parser, row->number - 1, NULL);
    } else if (row->skipped != NULL) {
        *ret_row = skip_to(parser, row->number, row->skipped);
    } else if (is_section_heading(references, parser)) {
        *ret_row = skip_to(parser, row->number, "The row is a heading or a note.");
    } else {
        parser->reported = row->number;
        add_cells(references, parser);
        *ret_row = evd_builder_finish(&references->builder, row->number, row->number);
        if (row->too_many_cells) evd_builder_refuse(&references->builder, ret_row, EVD_ERROR_TOO_MANY_CELLS);
        if (references->table->widths.is_cut) evd_builder_warn_of_cut(&references->builder, ret_row, EVD_TABLE_CUT_ROW);
    }
    return true;
}

/* Embase's layout with one field on each row. A record starts where the first field's name recurs. */
static bool next_vertical(struct evd_references *references, struct evd_reference_row *ret_row) {
    struct table_parser *parser = references->parser;
    int64_t first = 0;
    for (; peek_row(references, parser); parser->is_held = false) {
        struct evd_text name = strip(parser->row.cells[0].text);
        if (first != 0 && evd_text_equal(name, references->table->header.names[0])) break;
        if (first == 0) first = parser->row.number;
        parser->reported = parser->row.number;
        for (size_t i = 1; i < parser->row.count; i++)
            evd_builder_add_named(&references->builder, name, parser->row.cells[i].text);
    }
    if (first != 0) *ret_row = evd_builder_finish(&references->builder, first, parser->reported);
    return first != 0;
}

/* Covidence's extraction export has a row for each reviewer of a study, under one number. NULL for other tables. */
static const struct evd_column *study_number_column(const struct evd_record_builder *builder) {
    const struct evd_column *number = NULL;
    bool has_reviewer = false;
    for (size_t i = 0; i < builder->column_count; i++) {
        struct evd_text name = strip(builder->columns[i].name);
        if (is_listed(name, "Covidence #|Covidence#|Covidence ID|Covidence number|Covidence.."))
            number = &builder->columns[i];
        has_reviewer |= begins(name, "Reviewer");
    }
    return has_reviewer ? number : NULL;
}

/* Web of Science has the journal in SO. PubMed's summaries have the date and pages there, and the journal in Source. */
static void drop_pubmed_citation(struct evd_record_builder *builder) {
    bool is_pubmed = false;
    for (size_t i = 0; i < builder->column_count; i++)
        is_pubmed |= is_listed(builder->columns[i].name, "PubDate|EPubDate|AuthorList|NlmUniqueID|FullJournalName");
    for (size_t i = 0; i < builder->column_count && is_pubmed; i++)
        if (equals(builder->columns[i].name, "SO") && !builder->columns[i].is_mapped)
            builder->columns[i].ranks[EVD_REFERENCE_JOURNAL] = EVD_RANK_NONE;
}

void evd_reference_table_open(struct evd_references *references) {
    const struct evd_reference_options *options = &references->options;
    struct evd_table_options how = {.is_known = evd_reference_column_is_known,
                                    .context = options,
                                    .may_be_export = true,
                                    .delimiter = options->delimiter,
                                    .prefers_tabs = options->format == EVD_REFERENCE_TSV,
                                    .sheet = options->sheet,
                                    .header_row = options->header_row,
                                    .max_columns = options->limits.columns,
                                    .max_cell_bytes = options->limits.cell_bytes};
    references->table = evd_table_from_source(references->source, &how, is_key);
    if (references->table == NULL) return;
    const struct evd_table_header *header = &references->table->header;
    struct table_parser *parser = references->parser = EVD_NEW(references->source->arena, struct table_parser);
    references->format = header->format;
    references->next = header->is_vertical ? next_vertical : next_row;
    references->builder.vocabulary = &evd_vocabulary_table;
    references->builder.is_table = true;
    references->builder.is_exact = header->is_export;
    if (header->is_vertical) return;
    parser->is_ovid = !header->is_export && is_from_ovid(header);
    add_columns(&references->builder, header, parser->is_ovid);
    references->builder.key = study_number_column(&references->builder);
    /* There, a language or a publication type is one reviewer's answer. */
    for (size_t i = 0; i < header->count && references->builder.key != NULL; i++) {
        struct evd_column *column = &references->builder.columns[i];
        if (!column->is_mapped)
            memset(column->ranks + EVD_REFERENCE_TABLE_FIELDS, EVD_RANK_NONE,
                   EVD_REFERENCE_FIELDS - EVD_REFERENCE_TABLE_FIELDS);
    }
    drop_pubmed_citation(&references->builder);
    if (!header->is_export) read_registry_subjects(&references->builder, header);
    parser->has_title = assign_field(references, EVD_REFERENCE_TITLE);
    for (enum evd_reference_field field = EVD_REFERENCE_ABSTRACT; field < EVD_REFERENCE_FIELDS; field++)
        (void)assign_field(references, field);
    if (!assign_field(references, EVD_REFERENCE_DOI) && references->builder.key == NULL)
        guess_doi_columns(&references->builder);
    /* Without a volume, "Number" counts the rows. */
    for (size_t i = 0; i < header->count; i++) {
        struct evd_column *column = &references->builder.columns[i];
        if (!equals(column->name, "number") || column->is_mapped || assign_field(references, EVD_REFERENCE_VOLUME))
            continue;
        column->ranks[EVD_REFERENCE_ISSUE] = EVD_RANK_NONE;
        column->read_as = NULL;
    }
    for (size_t i = 0; i < requested_count(options); i++)
        require_column(references, requested_name(options, i));
}
