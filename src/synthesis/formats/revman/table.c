/*
 * The table that RevMan 5 exports of its data and analyses. A comparison, an outcome and a subgroup each start with a
 * row of their own, which has their name and total. The rows of studies follow, with zeros in the cells of other types.
 */
#include "formats/tables/table_private.h"
#include "synthesis/formats/revman/revman.h"

#include <math.h>

enum { HEADER_BYTES = 4096, NUMBER_BYTES = 40, TABLE_ROWS = 100000 };

struct reader {
    struct evd_revman_builder *builder;
    const struct evd_table_header *header;
    struct evd_table_row row;
    struct evd_text comparison;
    struct evd_buffer analyses;           /* pointers to its finished ones */
    struct evd_revman_analysis *analysis; /* NULL between analyses */
    double numbers[3];                    /* of the comparison, outcome and subgroup that are being read */
    size_t subgroup;
};

bool evd_revman_is_table(struct evd_text content) {
    const struct evd_text names = until(head(content, HEADER_BYTES), "\r\n");
    return contains(names, "Comparison Number") && contains(names, "Outcome Number") && contains(names, "Name") &&
           contains(names, "Data Type") && contains(names, "Effect Measure");
}

static bool is_key_column(const void *context, struct evd_text name) {
    (void)context;
    return is_listed(name, "Comparison Number|Outcome Number|Subgroup Number|Name|Data Type");
}

static struct evd_text cell(const struct reader *reader, const char *name) {
    for (size_t i = 0; i < reader->header->count; i++)
        if (equals(reader->header->names[i], name)) return strip(reader->row.cells[i].text);
    return EVD_TEXT("");
}

static struct evd_text name_in(const struct reader *reader, const char *name) {
    return evd_revman_name(reader->builder, cell(reader, name));
}

/* RevMan writes the decimal mark of the computer's language. */
static double number(const struct reader *reader, const char *name) {
    char digits[NUMBER_BYTES];
    const struct evd_text text = head(cell(reader, name), sizeof digits);
    for (size_t i = 0; i < text.size_bytes; i++)
        digits[i] = (char)(text.bytes[i] == ',' ? '.' : text.bytes[i]);
    return evd_revman_number((struct evd_text){digits, text.size_bytes});
}

static struct evd_imported_total published_total(const struct reader *reader) {
    return evd_revman_total(number(reader, "Effect Estimate"), number(reader, "CI Start"), number(reader, "CI End"));
}

static void finish_analysis(struct reader *reader) {
    if (reader->analysis != NULL) evd_buffer_add(&reader->analyses, (const void *)&reader->analysis, sizeof(void *));
    reader->analysis = NULL;
    reader->subgroup = EVD_IMPORTED_NONE;
}

static void start_analysis(struct reader *reader) {
    static const char *const types[] = {[EVD_REVMAN_DICHOTOMOUS] = "DIC",
                                        [EVD_REVMAN_CONTINUOUS] = "CON",
                                        [EVD_REVMAN_GENERIC] = "INV|IV",
                                        [EVD_REVMAN_O_E] = "IPD"};
    struct evd_revman_builder *builder = reader->builder;
    const struct evd_text number = evd_text_print(builder->arena, "%g.%g", reader->numbers[0], reader->numbers[1]),
                          where = evd_text_print(builder->arena, "Analysis %s", number.bytes);
    size_t type = 0;
    while (type <= EVD_REVMAN_O_E && !is_listed(cell(reader, "Data Type"), types[type]))
        type++;
    if (type > EVD_REVMAN_O_E) {
        evd_revman_omit(builder, where, "It is a table of other data, which RevMan does not pool.");
        return;
    }
    struct evd_revman_analysis *analysis = reader->analysis =
        evd_revman_analysis_new(builder, (enum evd_revman_type)type, number);
    if (analysis == NULL) return;
    analysis->comparison = reader->comparison;
    analysis->name = name_in(reader, "Name");
    analysis->groups[0] = name_in(reader, "Group Label 1");
    analysis->groups[1] = name_in(reader, "Group Label 2");
    analysis->graph_labels[0] = name_in(reader, "Left Graph Label");
    analysis->graph_labels[1] = name_in(reader, "Right Graph Label");
    analysis->measure = name_in(reader, "Effect Measure");
    analysis->method = name_in(reader, "Statistical Method");
    analysis->unit = analysis->order = EVD_TEXT("");
    analysis->is_random = begins(cell(reader, "Analysis Model"), "Random");
    analysis->is_log = contains(analysis->measure, "ratio");
    analysis->swaps_events = is_listed(cell(reader, "Swap event and non-event"), "YES|true");
    analysis->has_subtotals = !begins(cell(reader, "Totals"), "NO");
    analysis->has_total = analysis->has_subtotals && !begins(cell(reader, "Totals"), "SUB");
    analysis->level_percent = NAN;
    analysis->published = published_total(reader);
}

/* Is the estimate a ratio, beside the SE of its logarithm? Its interval shows that. */
static bool shows_ratio(const struct reader *reader, double shown) {
    const double lower = number(reader, "CI Start"), upper = number(reader, "CI End");
    return lower < upper ? lower > 0 && fabs(sqrt(lower * upper) - shown) < fabs((lower + upper) / 2 - shown)
                         : reader->analysis->is_log || is_listed(reader->analysis->measure, "OR|RR|HR");
}

static void read_study(const struct reader *reader) {
    struct evd_revman_builder *builder = reader->builder;
    const struct evd_text label = cell(reader, "Name");
    const double shown = number(reader, "Effect Estimate");
    const bool is_ratio = shows_ratio(reader, shown);
    struct evd_revman_row row = {.study = evd_revman_find_study(builder, label),
                                 .subgroup = reader->subgroup,
                                 .arms = {{.events = number(reader, "Events 1"),
                                           .n = number(reader, "Total 1"),
                                           .mean = number(reader, "Mean 1"),
                                           .sd = number(reader, "SD 1")},
                                          {.events = number(reader, "Events 2"),
                                           .n = number(reader, "Total 2"),
                                           .mean = number(reader, "Mean 2"),
                                           .sd = number(reader, "SD 2")}},
                                 .estimate = is_ratio ? log(shown) : shown,
                                 .se = number(reader, "SE"),
                                 .o_e = number(reader, "O-E"),
                                 .variance = number(reader, "Var"),
                                 .shown = is_ratio ? shown : NAN};
    if (row.study == NULL)
        row.study = evd_revman_add_study(builder, label, label, cell(reader, "Year of study"), EVD_IMPORTED_INCLUDED);
    if (row.study != NULL) evd_revman_add_row(builder, reader->analysis, &row);
}

static void read_row(struct reader *reader) {
    const double subgroup = number(reader, "Subgroup Number");
    const double numbers[] = {number(reader, "Comparison Number"), number(reader, "Outcome Number"),
                              isnan(subgroup) ? 0 : subgroup};
    if (isnan(numbers[0] + numbers[1]) || reader->row.too_many_cells) {
        evd_revman_omit(reader->builder, EVD_TEXT("The file"), "Row %lld does not fit the table's columns.",
                        (long long)reader->row.number);
        return;
    }
    const bool is_new_comparison = numbers[0] != reader->numbers[0], is_new_subgroup = numbers[2] != reader->numbers[2];
    const bool is_new_outcome = is_new_comparison || numbers[1] != reader->numbers[1];
    memcpy(reader->numbers, numbers, sizeof numbers);
    if (is_new_outcome) finish_analysis(reader);
    if (is_new_comparison) evd_revman_add_analyses(reader->builder, &reader->analyses);
    if (is_new_comparison) reader->comparison = numbers[1] == 0 ? name_in(reader, "Name") : EVD_TEXT("");
    if (is_new_outcome && numbers[1] != 0) start_analysis(reader);
    if (is_new_outcome || reader->analysis == NULL) return;
    if (is_new_subgroup)
        reader->subgroup =
            evd_revman_add_subgroup(reader->builder, reader->analysis, cell(reader, "Name"), published_total(reader));
    else
        read_study(reader);
}

void evd_revman_read_table(struct evd_revman_builder *builder) {
    struct evd_table *table =
        evd_table_from_source(builder->source, &(struct evd_table_options){.is_known = is_key_column}, NULL);
    struct reader reader = {
        .builder = builder, .analyses = evd_revman_list(builder->arena), .numbers = {NAN, NAN, NAN}};
    struct evd_table_refusal refusal;
    if (table == NULL) return;
    reader.header = evd_table_header(table);
    for (size_t count = 0; evd_table_next(table, &reader.row, &refusal) == EVD_TABLE_ROW &&
                           evd_revman_has_room(builder, count, TABLE_ROWS, "rows in one table");
         count++) {
        if (table->widths.is_cut) evd_revman_omit(builder, EVD_TEXT("The last row"), EVD_TABLE_CUT_ROW);
        if (reader.row.skipped == NULL) read_row(&reader);
    }
    finish_analysis(&reader);
    evd_revman_add_analyses(builder, &reader.analyses);
}
