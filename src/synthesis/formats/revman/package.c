/* A RevMan data package: a zip archive of CSV and RIS files, which are found by the ends of their names. */
#include "evidenced/base/array.h"
#include "evidenced/domain/forms/measure.h"
#include "formats/input/archive.h"
#include "formats/input/entities.h"
#include "formats/input/normal_text.h"
#include "formats/tables/table_private.h"
#include "synthesis/formats/revman/revman.h"

#include <math.h>

enum { KEY_BYTES = 64, TABLE_ROWS = 100000 };

struct package {
    struct evd_revman_builder *builder;
    struct evd_archive *archive;
    bool *is_read;              /* by entry */
    struct evd_buffer analyses; /* of pointers */
    struct evd_buffer plain, decoded, normal;
    bool is_diagnostic;
    size_t judgement_count;          /* in the rows of analyses */
    enum evd_imported_status status; /* of the list of studies that is being read */
    /* The table that is being read. */
    struct evd_text file;
    const struct evd_table_header *header;
    struct evd_table_row row;
};

/* The archive. */

static struct evd_text entry_name(const struct evd_archive *archive, size_t index) {
    struct evd_text name = evd_text_from(zip_get_name(archive->zip, index, 0));
    while (find_any(name, "/\\") < name.size_bytes)
        name = tail(name, find_any(name, "/\\") + 1);
    /* macOS adds a hidden file beside each real one. */
    return begins(name, ".") || !evd_text_is_utf8(name) ? EVD_TEXT("") : name;
}

static size_t entry_count(const struct evd_archive *archive) {
    return (size_t)zip_get_num_entries(archive->zip, 0);
}

/* "CD01-study-information.csv" is the included studies' table, and "CD01-ongoing-study-information.csv" is not. */
static bool is_named(struct evd_text name, const char *end) {
    if (!ends(name, end)) return false;
    name.size_bytes -= strlen(end);
    return !ends(name, "excluded-") && !ends(name, "awaiting-") && !ends(name, "ongoing-");
}

/* The first entry from `from` whose name has this end, or EVD_IMPORTED_NONE. */
static size_t find_entry(const struct evd_archive *archive, const char *end, size_t from) {
    for (size_t i = from; i < entry_count(archive); i++)
        if (is_named(entry_name(archive, i), end)) return i;
    return EVD_IMPORTED_NONE;
}

static bool has_tables(const struct evd_archive *archive) {
    return find_entry(archive, "data-rows.csv", 0) != EVD_IMPORTED_NONE ||
           find_entry(archive, "study-information.csv", 0) != EVD_IMPORTED_NONE;
}

/* RevMan's export of a whole review has the package inside it. */
static size_t find_nested(const struct evd_archive *archive) {
    static const char *const ends_of_names[] = {"-data.zip", "dataPackage.zip", ".rm5"};
    size_t found = EVD_IMPORTED_NONE;
    for (size_t i = 0; i < EVD_COUNT_OF(ends_of_names) && found == EVD_IMPORTED_NONE; i++)
        found = find_entry(archive, ends_of_names[i], 0);
    return found;
}

bool evd_revman_is_package(struct evd_text content, struct evd_arena *scratch) {
    struct evd_archive *archive = EVD_NEW(scratch, struct evd_archive);
    if (evd_archive_open(archive, content, scratch) != EVD_ARCHIVE_OPEN)
        return contains(head(content, EVD_KIB), "-study-data/") || contains(head(content, EVD_KIB), "-analysis-data/");
    return has_tables(archive) || find_nested(archive) != EVD_IMPORTED_NONE;
}

static bool fail(const struct package *package, const char *reason) {
    return evd_source_failf(package->builder->source, EVD_ERROR_UNREADABLE_FILE, EVD_TEXT_FMT "%s%s.",
                            EVD_TEXT_ARG(evd_table_shown(package->file)), package->file.size_bytes > 0 ? ": " : "",
                            reason);
}

static bool open_archive(struct package *package) {
    struct evd_source *source = package->builder->source;
    switch (evd_archive_open(package->archive, source->content, source->arena)) {
    case EVD_ARCHIVE_LARGE_DIRECTORY: return fail(package, "The archive's directory exceeds the limit of 1 MiB");
    case EVD_ARCHIVE_DAMAGED: return fail(package, "The zip archive is damaged or cut off");
    case EVD_ARCHIVE_OPEN: break;
    }
    if (!has_tables(package->archive)) {
        const size_t nested = find_nested(package->archive);
        if (nested == EVD_IMPORTED_NONE) return fail(package, "The archive is not a RevMan data package");
        package->file = entry_name(package->archive, nested);
        return fail(package, "This file is inside the archive. Unpack the archive, and import this file");
    }
    if (!evd_archive_fits(package->archive, EVD_IMPORTED_INFLATED_BYTES))
        return evd_source_failf(source, EVD_ERROR_TOO_MANY_BYTES,
                                "The archive exceeds the limit of %d MiB when it is unpacked.",
                                (int)(EVD_IMPORTED_INFLATED_BYTES / EVD_MIB));
    package->is_read = EVD_NEW_ARRAY(source->arena, bool, entry_count(package->archive));
    return true;
}

/* The content of the entry whose name has this end. Empty if there is none, and after an error. */
static struct evd_text take_entry(struct package *package, const char *end) {
    struct evd_archive *archive = package->archive;
    const size_t index = find_entry(archive, end, 0);
    zip_stat_t entry;
    if (package->builder->source->failed || index == EVD_IMPORTED_NONE) return EVD_TEXT("");
    package->is_read[index] = true;
    package->file = entry_name(archive, index);
    if (find_entry(archive, end, index + 1) != EVD_IMPORTED_NONE) {
        fail(package, "The archive has two such files. Import one review at a time");
        return EVD_TEXT("");
    }
    if (archive->entry != NULL) (void)zip_fclose(archive->entry);
    archive->entry = zip_fopen_index(archive->zip, index, 0);
    if (archive->entry == NULL || zip_stat_index(archive->zip, index, 0, &entry) != 0) {
        fail(package, "It is damaged or has a password");
        return EVD_TEXT("");
    }
    /* Reading past the declared size finds a longer entry, and makes libzip verify the checksum. */
    char *bytes = evd_arena_alloc(package->builder->arena, entry.size + 1);
    if (zip_fread(archive->entry, bytes, entry.size) != (zip_int64_t)entry.size ||
        zip_fread(archive->entry, bytes + entry.size, 1) != 0)
        fail(package, "It is damaged or larger than it declares");
    else if (begins((struct evd_text){bytes, entry.size}, "PK\x03\x04"))
        fail(package, "It is an archive, which is not unpacked");
    return package->builder->source->failed ? EVD_TEXT("") : ((struct evd_text){bytes, entry.size});
}

/* Tables. */

static bool is_key_column(const void *context, struct evd_text name) {
    (void)context;
    return is_listed(name, "Study|Analysis group|Analysis number|Data source");
}

static struct evd_text cell(const struct package *package, const char *names) {
    for (size_t i = 0; i < package->header->count; i++)
        if (is_listed(package->header->names[i], names)) return strip(package->row.cells[i].text);
    return EVD_TEXT("");
}

static struct evd_text name_in(const struct package *package, const char *names) {
    struct evd_buffer decoded = {.arena = package->builder->arena};
    return evd_revman_name(package->builder, evd_entities_decode(cell(package, names), &decoded));
}

static bool is_true(const struct package *package, const char *names) {
    return is_listed(cell(package, names), "true|yes|1");
}

static void omit_row(const struct package *package, const char *reason) {
    evd_revman_omit(package->builder, package->file, "Row %lld: %s.", (long long)package->row.number, reason);
}

/* NAN for an empty cell, and for one that is listed as unreadable. A file with semicolons may have decimal commas. */
static double number(const struct package *package, const char *names) {
    char digits[KEY_BYTES];
    const struct evd_text text = cell(package, names);
    struct evd_text rest = head(until(text, "%"), sizeof digits - 1);
    size_t size = 0;
    if (consume(&rest, "−")) digits[size++] = '-';
    for (size_t i = 0; i < rest.size_bytes; i++, size++) {
        digits[size] = rest.bytes[i];
        if (digits[size] == ',' && package->header->delimiter == ';') digits[size] = '.';
    }
    const double value = evd_revman_number((struct evd_text){digits, size});
    if (isnan(value) && !is_listed(text, "|NA|NaN|#N/A"))
        evd_revman_omit(package->builder, package->file, "Row %lld: “" EVD_TEXT_FMT "” is not a number.",
                        (long long)package->row.number, EVD_TEXT_ARG(evd_table_shown(text)));
    return value;
}

/* Without the ".0" that programs add to a whole number. */
static struct evd_text whole_number(const struct package *package, const char *names) {
    const struct evd_text text = cell(package, names);
    return ends(text, ".0") ? head(text, text.size_bytes - strlen(".0")) : text;
}

/* A cell's HTML as plain text, with a line for each paragraph. Valid until the next call. */
static struct evd_text plain_text(struct package *package, struct evd_text html) {
    struct evd_buffer *out = &package->plain;
    out->size_bytes = 0;
    html = strip(html);
    if (!begins(html, "<") || !is_letter(char_at(html, 1))) return html;
    while (html.size_bytes > 0) {
        const struct evd_text run = until(html, "<"), tag = until(tail(html, run.size_bytes + 1), ">");
        evd_buffer_add_text(out, run);
        html = tail(html, run.size_bytes + tag.size_bytes + 2);
        const char last = char_at(evd_buffer_text(out), out->size_bytes - 1);
        if ((is_listed(tag, "/p|/li|/tr") || begins(tag, "br")) && last != '\n') evd_buffer_add_byte(out, '\n');
        if (equals(tag, "sup") && is_digit(last)) evd_buffer_add_byte(out, '^');
    }
    return strip(evd_entities_decode(evd_buffer_text(out), &package->decoded));
}

static struct evd_text normal_text(struct package *package, struct evd_text text) {
    const struct evd_text normal = evd_text_normalise(text, &package->normal);
    return normal.bytes == text.bytes ? text : evd_text_copy(package->builder->arena, normal);
}

static const struct evd_table_header *normal_header(struct package *package, const struct evd_table_header *given) {
    struct evd_table_header *header = evd_arena_copy(package->builder->arena, given, sizeof *given);
    header->names = EVD_NEW_ARRAY(package->builder->arena, struct evd_text, given->count);
    for (size_t i = 0; i < given->count; i++)
        header->names[i] = strip(normal_text(package, given->names[i]));
    return header;
}

/* HTML stays as it is, because a full-width < in its text would start a tag. */
static void normalise_row(struct package *package) {
    for (struct evd_table_cell *each = package->row.cells; each < package->row.cells + package->row.count; each++)
        if (!begins(strip(each->text), "<")) each->text = normal_text(package, each->text);
}

static void read_table(struct package *package, const char *end, void (*read_row)(struct package *package)) {
    struct evd_revman_builder *builder = package->builder;
    const struct evd_text content = take_entry(package, end);
    const struct evd_table_options options = {.is_known = is_key_column, .encoding = builder->encoding};
    struct evd_table *table;
    struct evd_table_refusal refusal;
    enum evd_table_next next = EVD_TABLE_REFUSED;
    if (strip(content).size_bytes == 0) return;
    if (evd_table_open(content, &options, builder->arena, &table, &refusal)) {
        package->header = normal_header(package, evd_table_header(table));
        for (size_t count = 0; (next = evd_table_next(table, &package->row, &refusal)) == EVD_TABLE_ROW &&
                               evd_revman_has_room(builder, count, TABLE_ROWS, "rows in one table");
             count++) {
            normalise_row(package);
            if (table->widths.is_cut)
                evd_revman_fail_cut(builder, package->file, "row", package->row.number);
            else if (package->row.too_many_cells)
                omit_row(package, "It has more cells than the table has columns");
            else if (package->row.skipped == NULL)
                read_row(package);
        }
    }
    if (next == EVD_TABLE_REFUSED && refusal.code == EVD_ERROR_UNTERMINATED_QUOTE)
        evd_source_failf(builder->source, refusal.code, EVD_TEXT_FMT ": " EVD_TEXT_FMT " The file may be cut off.",
                         EVD_TEXT_ARG(evd_table_shown(package->file)), EVD_TEXT_ARG(refusal.message));
    else if (next == EVD_TABLE_REFUSED)
        evd_source_fail_in_part(builder->source, package->file, &refusal);
}

/* Studies. */

static void read_study(struct package *package) {
    const struct evd_text label = cell(package, "Study");
    if (label.size_bytes == 0 || evd_revman_find_study(package->builder, label) != NULL) {
        omit_row(package, label.size_bytes == 0 ? "It names no study" : "Its study is listed twice");
        return;
    }
    struct evd_revman_study *study =
        evd_revman_add_study(package->builder, label, label, cell(package, "Year"), package->status);
    for (size_t i = 0; study != NULL && i < package->header->count; i++) {
        struct evd_text heading = package->header->names[i];
        const struct evd_text text = plain_text(package, package->row.cells[i].text);
        if (!consume(&heading, "Char:")) (void)consume(&heading, "Cov:");
        heading = strip(heading);
        if (equals(heading, "Reason for exclusion"))
            evd_revman_set_reason(package->builder, study, text);
        else if (equals(heading, "Data source"))
            evd_revman_add_data_source(package->builder, study, text);
        else if (equals(heading, "ID: CRS") && text.size_bytes > 0)
            evd_revman_omit(package->builder, heading, "The studies' numbers in Cochrane's register are not imported.");
        else if (!is_listed(heading, "Study|Year"))
            evd_revman_add_value(package->builder, study, heading, text);
    }
}

static void read_studies(struct package *package) {
    static const char *const tables[] = {[EVD_IMPORTED_INCLUDED] = "study-information.csv",
                                         [EVD_IMPORTED_EXCLUDED] = "excluded-study-information.csv",
                                         [EVD_IMPORTED_AWAITING] = "awaiting-study-information.csv",
                                         [EVD_IMPORTED_ONGOING] = "ongoing-study-information.csv"};
    for (size_t i = 0; i < EVD_COUNT_OF(tables); i++) {
        package->status = (enum evd_imported_status)i;
        read_table(package, tables[i], read_study);
    }
}

/* The domain in a heading such as "Domain (support): NAME" or "NAME (support)". Empty for other headings. */
static struct evd_text domain_of(struct evd_text heading, const char *part) {
    if (ends(heading, part)) return strip(head(heading, heading.size_bytes - strlen(part)));
    bool has_prefix = consume(&heading, "Domain ") && consume(&heading, part) && consume(&heading, ":");
    return has_prefix ? strip(heading) : EVD_TEXT("");
}

static void omit_stray_judgement(const struct package *package, struct evd_text heading, struct evd_text text) {
    if (!(ends(text, " risk") || equals(text, "Some concerns")) || contains(heading, "support") ||
        is_listed(heading, "Subgroup|Analysis name|Footnotes") ||
        evd_judgement_of(&(struct evd_question_option){.label = text}) == EVD_JUDGEMENT_NONE)
        return;
    evd_revman_omit(package->builder, package->file,
                    "The judgements under “" EVD_TEXT_FMT "”. RevMan's heading has “(judgement)” and the domain.",
                    EVD_TEXT_ARG(evd_table_shown(heading)));
}

/* The judgement in this column, if it has one. */
static bool read_judgement(struct package *package, size_t column, struct evd_revman_judgement *ret_judgement) {
    const struct evd_text domain = domain_of(package->header->names[column], "(judgement)");
    const struct evd_text judgement = strip(package->row.cells[column].text);
    struct evd_text support = EVD_TEXT("");
    if (domain.size_bytes == 0) omit_stray_judgement(package, package->header->names[column], judgement);
    if (domain.size_bytes == 0 || judgement.size_bytes == 0) return false;
    for (size_t i = 0; i < package->header->count; i++)
        if (evd_text_equal_ignoring_case(domain_of(package->header->names[i], "(support)"), domain))
            support = package->row.cells[i].text;
    *ret_judgement =
        (struct evd_revman_judgement){.domain = domain,
                                      .judgement = evd_revman_name(package->builder, judgement),
                                      .support = evd_text_copy(package->builder->arena, plain_text(package, support))};
    return true;
}

/* A diagnostic review has signalling questions and concerns about applicability under the same kind of heading. */
static bool is_risk_of_bias(const struct package *package, struct evd_revman_judgement given) {
    if (!package->is_diagnostic || contains(given.judgement, "risk")) return true;
    return !is_listed(given.judgement, "Yes|No") && contains(given.domain, "bias") &&
           !contains(given.domain, "applicab");
}

static void read_bias(struct package *package) {
    struct evd_revman_study *study = evd_revman_find_study(package->builder, cell(package, "Study"));
    struct evd_revman_judgement judgement;
    if (cell(package, "Outcome").size_bytes > 0) {
        evd_revman_omit(package->builder, package->file,
                        "The judgements of results are taken from the analyses. Those of other results are not.");
        return;
    }
    if (study == NULL) omit_row(package, "The review has no such study");
    for (size_t i = 0; study != NULL && i < package->header->count; i++) {
        if (!read_judgement(package, i, &judgement)) continue;
        if (is_risk_of_bias(package, judgement))
            evd_revman_add_judgement(package->builder, study, EVD_IMPORTED_NONE, judgement);
        else
            evd_revman_add_value(package->builder, study, judgement.domain,
                                 judgement.support.size_bytes == 0
                                     ? judgement.judgement
                                     : evd_text_print(package->builder->arena, EVD_TEXT_FMT ": " EVD_TEXT_FMT,
                                                      EVD_TEXT_ARG(judgement.judgement),
                                                      EVD_TEXT_ARG(judgement.support)));
    }
}

/* Analyses. */

static struct evd_text analysis_number(const struct package *package, char bytes[KEY_BYTES]) {
    (void)snprintf(bytes, KEY_BYTES, EVD_TEXT_FMT "." EVD_TEXT_FMT,
                   EVD_TEXT_ARG(evd_text_cut(whole_number(package, "Analysis group"), 8)),
                   EVD_TEXT_ARG(evd_text_cut(whole_number(package, "Analysis number"), 8)));
    return evd_text_from(bytes);
}

static evd_uuid analysis_key(const struct package *package) {
    char bytes[KEY_BYTES];
    return evd_revman_key(package->builder, "analysis", 0, analysis_number(package, bytes));
}

static struct evd_imported_total published_total(const struct package *package) {
    return evd_revman_total(number(package, "Mean"), number(package, "CI start"), number(package, "CI end"));
}

static void read_settings(const struct package *package, struct evd_revman_analysis *analysis) {
    analysis->name = name_in(package, "Analysis name");
    analysis->comparison = name_in(package, "Analysis group name");
    analysis->groups[0] = name_in(package, "Experimental group label");
    analysis->groups[1] = name_in(package, "Control group label");
    if (analysis->groups[0].size_bytes == 0) analysis->groups[0] = name_in(package, "Experimental intervention");
    if (analysis->groups[1].size_bytes == 0) analysis->groups[1] = name_in(package, "Control intervention");
    analysis->graph_labels[0] = name_in(package, "Graph label (left)");
    analysis->graph_labels[1] = name_in(package, "Graph label (right)");
    analysis->measure = name_in(package, "Effect measure");
    analysis->method = name_in(package, "Statistical method");
    analysis->unit = name_in(package, "Unit of effect measure");
    analysis->order = name_in(package, "Sort studies by");
    analysis->has_plot_settings = cell(package, "Graph scale").size_bytes > 0 || is_true(package, "Show risk of bias");
    analysis->has_prediction_interval = is_true(package, "Prediction interval");
    analysis->is_log = is_true(package, "Log-scale data");
    analysis->is_random = begins(cell(package, "Analysis model"), "Random");
    analysis->is_reml = equals(cell(package, "Heterogeneity estimator"), "REML");
    analysis->is_hartung_knapp = equals(cell(package, "CI method"), "HKSJ");
    analysis->swaps_events = is_true(package, "Swap event and non-event");
    analysis->has_total = is_true(package, "Overall estimates");
    analysis->has_subtotals = is_true(package, "Subgroup estimates");
    analysis->level_percent = number(package, "CI/PI level|Estimate CI");
    analysis->published = published_total(package);
}

static void read_analysis(struct package *package) {
    static const char *const types[] = {[EVD_REVMAN_DICHOTOMOUS] = "Dichotomous",
                                        [EVD_REVMAN_CONTINUOUS] = "Continuous",
                                        [EVD_REVMAN_GENERIC] = "Contrast level|Generic inverse variance",
                                        [EVD_REVMAN_O_E] = "O-E and variance"};
    struct evd_revman_builder *builder = package->builder;
    char bytes[KEY_BYTES];
    size_t type = 0;
    while (type <= EVD_REVMAN_O_E && !is_listed(cell(package, "Data type"), types[type]))
        type++;
    if (type > EVD_REVMAN_O_E || evd_uuid_map_get(&builder->named, analysis_key(package)) != NULL) {
        omit_row(package,
                 type > EVD_REVMAN_O_E ? "RevMan does not pool its type of data" : "Its analysis is listed twice");
        return;
    }
    void *const analysis =
        evd_revman_analysis_new(builder, (enum evd_revman_type)type, analysis_number(package, bytes));
    if (analysis == NULL) return;
    read_settings(package, analysis);
    evd_uuid_map_put(&builder->named, analysis_key(package), analysis);
    evd_buffer_add(&package->analyses, &analysis, sizeof analysis);
}

/* NULL, and listed, if the settings have none for this row. */
static struct evd_revman_analysis *named_analysis(const struct package *package) {
    struct evd_revman_analysis *analysis = evd_uuid_map_get(&package->builder->named, analysis_key(package));
    char bytes[KEY_BYTES];
    if (analysis == NULL)
        evd_revman_omit(package->builder, package->file, "The rows of analysis %s, which has no usable settings.",
                        analysis_number(package, bytes).bytes);
    return analysis;
}

/* Earlier packages name a row's subgroup and do not number it. */
static evd_uuid subgroup_key(const struct package *package, const char *column) {
    const evd_uuid analysis = analysis_key(package);
    const struct evd_text parts[] = {evd_uuid_part(&analysis), whole_number(package, column)};
    return evd_uuid_derive(column, parts, 2);
}

static size_t add_subgroup(const struct package *package, struct evd_revman_analysis *analysis,
                           struct evd_imported_total published) {
    struct evd_revman_builder *builder = package->builder;
    const size_t index = evd_revman_add_subgroup(builder, analysis, name_in(package, "Subgroup"), published);
    size_t *stored = evd_arena_copy(builder->arena, &index, sizeof index);
    evd_uuid_map_put(&builder->named, subgroup_key(package, "Subgroup"), stored);
    evd_uuid_map_put(&builder->named, subgroup_key(package, "Subgroup number"), stored);
    return index;
}

static void read_subgroup(struct package *package) {
    struct evd_revman_analysis *analysis = named_analysis(package);
    if (analysis != NULL) (void)add_subgroup(package, analysis, published_total(package));
}

static size_t subgroup_of_row(const struct package *package, struct evd_revman_analysis *analysis) {
    const char *column = cell(package, "Subgroup number").size_bytes > 0 ? "Subgroup number" : "Subgroup";
    if (cell(package, column).size_bytes == 0) return EVD_IMPORTED_NONE;
    const size_t *known = evd_uuid_map_get(&package->builder->named, subgroup_key(package, column));
    return known != NULL ? *known : add_subgroup(package, analysis, (struct evd_imported_total){0});
}

static void read_row_judgements(struct package *package, struct evd_revman_row *row) {
    struct evd_revman_builder *builder = package->builder;
    struct evd_revman_judgement judgement;
    for (size_t i = 0; i < package->header->count; i++)
        if (read_judgement(package, i, &judgement) &&
            evd_revman_has_room(builder, package->judgement_count++, EVD_REVMAN_ANSWERS, "judgements of results"))
            *EVD_ARRAY_APPEND(builder->arena, row->judgements, row->judgement_count) = judgement;
}

static void read_data_row(struct package *package) {
    struct evd_revman_builder *builder = package->builder;
    struct evd_revman_analysis *analysis = named_analysis(package);
    const struct evd_text label = cell(package, "Study"), use = cell(package, "Applicability");
    if (analysis == NULL) return;
    if (label.size_bytes == 0) {
        omit_row(package, "It names no study");
        return;
    }
    struct evd_revman_row row = {.study = evd_revman_find_study(builder, label),
                                 .arms = {{.events = number(package, "Experimental cases"),
                                           .n = number(package, "Experimental N"),
                                           .mean = number(package, "Experimental mean"),
                                           .sd = number(package, "Experimental SD")},
                                          {.events = number(package, "Control cases"),
                                           .n = number(package, "Control N"),
                                           .mean = number(package, "Control mean"),
                                           .sd = number(package, "Control SD")}},
                                 .estimate = number(package, "GIV Mean"),
                                 .se = number(package, "GIV SE"),
                                 .o_e = number(package, "O-E"),
                                 .variance = number(package, "Variance"),
                                 .shown = number(package, "Mean")};
    if (row.study == NULL)
        row.study = evd_revman_add_study(builder, label, label, cell(package, "Study year"), EVD_IMPORTED_INCLUDED);
    if (row.study == NULL) return;
    if (equals(use, "SUBGROUP_ONLY")) row.use = EVD_REVMAN_IN_SUBGROUP_ONLY;
    if (equals(use, "OVERALL_ONLY")) row.use = EVD_REVMAN_IN_TOTAL_ONLY;
    row.subgroup = row.use == EVD_REVMAN_IN_TOTAL_ONLY ? EVD_IMPORTED_NONE : subgroup_of_row(package, analysis);
    row.note = evd_text_copy(builder->arena,
                             evd_text_cut(plain_text(package, cell(package, "Footnotes")), EVD_LIMIT_TEXT_BYTES));
    read_row_judgements(package, &row);
    evd_revman_add_row(builder, analysis, &row);
}

/* What is not taken. */

static void omit_study_data(struct package *package) {
    evd_revman_omit(package->builder, package->file,
                    "Arms and results are taken from the analyses. Those that are in no analysis are not.");
}

/* A cut between two rows shows only in the analyses that follow: each has a total, and nothing that it comes from. */
static void warn_of_missing_rows(const struct package *package) {
    const struct evd_revman_analysis *first = NULL;
    for (size_t i = 0; i < EVD_REVMAN_COUNT(package->analyses, void *); i++) {
        const struct evd_revman_analysis *analysis = EVD_REVMAN_ITEMS(package->analyses, void *)[i];
        if (analysis->rows.size_bytes > 0)
            first = NULL;
        else if (first == NULL && analysis->published.is_given)
            first = analysis;
    }
    if (first != NULL)
        evd_revman_omit(package->builder, EVD_TEXT("data-rows.csv"),
                        "The file may be cut off. Analysis " EVD_TEXT_FMT
                        " has a total, but from there on there are no rows.",
                        EVD_TEXT_ARG(first->number));
}

static void omit_unread(const struct package *package) {
    for (size_t i = 0; i < entry_count(package->archive); i++)
        if (!package->is_read[i] && entry_name(package->archive, i).size_bytes > 0)
            evd_revman_omit(package->builder, entry_name(package->archive, i), "This file is not imported.");
}

void evd_revman_read_package(struct evd_revman_builder *builder) {
    static const char *const references[] = {"included.ris", "excluded.ris", "awaiting.ris", "ongoing.ris"};
    struct package package = {.builder = builder,
                              .archive = EVD_NEW(builder->arena, struct evd_archive),
                              .analyses = evd_revman_list(builder->arena),
                              .file = EVD_TEXT("")};
    evd_buffer_init(&package.plain, builder->arena, EVD_KIB);
    evd_buffer_init(&package.normal, builder->arena, EVD_KIB);
    evd_buffer_init(&package.decoded, builder->arena, EVD_KIB);
    if (!open_archive(&package)) return;
    package.is_diagnostic = find_entry(package.archive, "-parameters.csv", 0) != EVD_IMPORTED_NONE ||
                            find_entry(package.archive, "study-test-data.csv", 0) != EVD_IMPORTED_NONE;
    read_studies(&package);
    read_table(&package, "risk-of-bias.csv", read_bias);
    /* A review of diagnostic tests has other tables under the same names. */
    if (!package.is_diagnostic) {
        read_table(&package, "overall-estimates-and-settings.csv", read_analysis);
        read_table(&package, "subgroup-estimates.csv", read_subgroup);
        read_table(&package, "data-rows.csv", read_data_row);
        warn_of_missing_rows(&package);
    }
    evd_revman_add_analyses(builder, &package.analyses);
    for (size_t i = 0; i < EVD_COUNT_OF(references); i++) {
        const struct evd_text ris = take_entry(&package, references[i]);
        evd_revman_add_references(builder, ris, package.file);
    }
    read_table(&package, "study-arms.csv", omit_study_data);
    read_table(&package, "study-results.csv", omit_study_data);
    omit_unread(&package);
}
