/* Finds the columns that hold a risk of bias. Low and High may also rate a study's quality or its applicability. */
#include "synthesis/formats/sheets/propose/propose.h"

enum { NAMED_COLUMNS = 6 };

static bool is_judgement(const struct evd_sheet_reader *reader, struct evd_text text) {
    (void)reader;
    return evd_sheet_judgement(text).size_bytes > 0;
}

/* Income or a dose can be Low, Moderate or High too. */
static bool is_only_of_bias(const struct evd_sheet_reader *reader, struct evd_text text) {
    return is_judgement(reader, text) &&
           (contains(text, "risk") || is_listed(evd_sheet_judgement(text), "Some concerns|Serious|Critical"));
}

static bool is_support(struct evd_text name) {
    return contains(name, "support") || contains(name, "reason") || contains(name, "justif") ||
           contains(name, "rationale") || contains(name, "comment") || contains(name, "quote");
}

/* A dash or a question mark can also be a missing value, so `ret_has_plus` says whether any sign is a plus. */
static bool holds_signs(const struct evd_result_sheet *sheet, const struct evd_sheet_column *column,
                        bool *ret_has_plus) {
    size_t signs = 0, others = 0;
    bool has_plus = false;
    for (size_t at = sheet->first_data_row; at < sheet->row_count; at++) {
        const struct evd_text text = evd_sheet_text(&sheet->rows[at], column);
        if (sheet->rows[at].filled < 2) continue;
        has_plus |= equals(text, "+");
        if (evd_sheet_is_sign(text))
            signs++;
        else
            others += !evd_sheet_cell_is_missing(text) && evd_sheet_judgement(text).size_bytes == 0;
    }
    *ret_has_plus = has_plus && signs > others;
    return signs > others;
}

static bool is_bias(enum evd_column_role role) {
    return role == EVD_HOLDS_BIAS_DOMAIN || role == EVD_HOLDS_BIAS_OVERALL;
}

static bool names_bias(struct evd_text name) {
    return contains(name, "bias") || begins(name, "rob") || ends(name, " rob");
}

static bool names_risk(struct evd_text name) {
    return contains(name, "risk") || names_bias(name);
}

static bool names_other_rating(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                               const struct evd_sheet_column *column) {
    if (contains(column->name, "applicab")) return true;
    return (contains(column->name, "quality") || contains(column->name, "certainty") ||
            contains(column->name, "confidence")) &&
           !names_risk(column->name) && evd_sheet_count_cells(reader, sheet, column, is_only_of_bias) == 0;
}

/* An overall risk is never low beside a domain at high risk, and seldom high beside only low ones. */
static bool runs_against_domains(const struct evd_result_sheet *sheet, const struct evd_sheet_column *overall) {
    size_t against = 0, with = 0;
    for (size_t at = sheet->first_data_row; at < sheet->row_count; at++) {
        const struct evd_sheet_row *row = &sheet->rows[at];
        size_t low = 0, high = 0, judged = 0;
        for (size_t i = 0; i < row->count; i++) {
            if (sheet->columns[i].role != EVD_HOLDS_BIAS_DOMAIN) continue;
            const struct evd_text judgement = evd_sheet_judgement(row->cells[i].text);
            low += equals(judgement, "Low");
            high += equals(judgement, "High");
            judged += judgement.size_bytes > 0;
        }
        const struct evd_text own = evd_sheet_judgement(evd_sheet_text(row, overall));
        if ((high > 0 || (judged > 0 && low == judged)) && is_listed(own, "Low|High"))
            ++*(equals(own, "High") == (high > 0) ? &with : &against);
    }
    return against > with;
}

/* `answer` is what a script gets. */
static bool ask_if_risk(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet, struct evd_text columns,
                        const char *assumed, const char *proposal) {
    static struct evd_imported_option options[] = {
        OPTION("risk", "A high risk of bias"),
        OPTION("other", "Something else, such as high quality or a concern about applicability")};
    const struct evd_imported_question question = {.id = evd_sheet_question_id(reader, "ratings", sheet->name),
                                                   OPTIONS(options),
                                                   .answer = evd_text_from(assumed),
                                                   .is_doubt = true,
                                                   .proposal = evd_text_from(proposal)};
    const struct evd_text answer = evd_sheet_ask_at(
        reader, sheet, NULL, NULL, question, ": what does High mean under " EVD_TEXT_FMT "?", EVD_TEXT_ARG(columns));
    return equals(answer, "risk");
}

static void demote(const struct evd_result_sheet *sheet, struct evd_sheet_column *column) {
    column->role = EVD_HOLDS_CHARACTERISTIC;
    if (column->index + 1 < sheet->column_count && column[1].role == EVD_HOLDS_BIAS_SUPPORT)
        column[1].role = EVD_HOLDS_CHARACTERISTIC;
}

/* Where nothing else would be left to import, they stay and are asked about. */
static void demote_other_ratings(const struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    bool has_more = false;
    for (size_t i = 0; i < sheet->column_count; i++) {
        const struct evd_sheet_column *column = &sheet->columns[i];
        has_more |=
            evd_holds_value(column->role) || (is_bias(column->role) && !names_other_rating(reader, sheet, column));
    }
    for (size_t i = 0; i < sheet->column_count && has_more; i++)
        if (is_bias(sheet->columns[i].role) && names_other_rating(reader, sheet, &sheet->columns[i]))
            demote(sheet, &sheet->columns[i]);
}

static bool is_in_doubt(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                        const struct evd_sheet_column *column) {
    if (!is_bias(column->role) || evd_sheet_count_cells(reader, sheet, column, is_only_of_bias) > 0) return false;
    if (names_other_rating(reader, sheet, column)) return true;
    if (column->role == EVD_HOLDS_BIAS_OVERALL) return runs_against_domains(sheet, column);
    return !column->heading->is_about_bias && !begins(column->name, "other") &&
           evd_sheet_count_cells(reader, sheet, column, is_judgement) > 0;
}

/* Asks one question about all columns that may rate the risk of bias. A person can still correct a single column. */
static void ask_about_ratings(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    bool *is_doubted = EVD_NEW_ARRAY(reader->arena, bool, sheet->column_count);
    struct evd_buffer names;
    size_t count = 0;
    evd_buffer_init(&names, reader->arena, 0);
    for (size_t i = 0; i < sheet->column_count; i++) {
        is_doubted[i] = is_in_doubt(reader, sheet, &sheet->columns[i]);
        if (!is_doubted[i] || count++ >= NAMED_COLUMNS) continue;
        evd_buffer_print(&names, "%s“" EVD_TEXT_FMT "”", count > 1 ? ", " : "",
                         EVD_TEXT_ARG(evd_sheet_name(reader, sheet->columns[i].name)));
    }
    if (count > NAMED_COLUMNS) evd_buffer_print(&names, " and %zu more", count - NAMED_COLUMNS);
    if (count == 0 || ask_if_risk(reader, sheet, evd_buffer_text(&names), "risk", "")) return;
    for (size_t i = 0; i < sheet->column_count; i++)
        if (is_doubted[i]) demote(sheet, &sheet->columns[i]);
}

/*
 * Finds a single column of judgements among the results. It is the overall risk of bias, unless it names a domain. This
 * is skipped for an existing form, which may ask for the column by name.
 */
static void find_lone_judgement(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    EACH_COLUMN(column, sheet) {
        if (reader->file->needs_outcome_names || column->role != EVD_HOLDS_CHARACTERISTIC ||
            column->shape != EVD_SHAPE_TEXT || names_other_rating(reader, sheet, column) ||
            2 * evd_sheet_count_cells(reader, sheet, column, is_judgement) <= column->filled)
            continue;
        const struct evd_text name = column->name;
        const bool is_named = is_listed(name, "risk of bias|risk_of_bias|bias|rob|rob2|rob 2") ||
                              (contains(name, "overall") && names_risk(name));
        const bool may_be =
            names_risk(name) || contains(name, "overall") ||
            (!column->heading->is_about_bias && evd_sheet_count_cells(reader, sheet, column, is_only_of_bias) > 0);
        if (!is_named && !may_be) continue;
        const struct evd_text quoted =
            evd_text_print(reader->arena, "“" EVD_TEXT_FMT "”", EVD_TEXT_ARG(evd_sheet_name(reader, name)));
        const bool is_of_bias = names_bias(name);
        column->is_rating_in_doubt = !is_named;
        if (!is_named && !ask_if_risk(reader, sheet, quoted, "other", is_of_bias ? "risk" : "other")) return;
        column->role = EVD_HOLDS_BIAS_OVERALL;
        column->is_lone_judgement = true;
        return;
    }
}

/* The heading without the number at its end. Empty if it has none. */
static struct evd_text series_of(struct evd_text name) {
    size_t size = name.size_bytes;
    while (size > 0 && is_digit(name.bytes[size - 1]))
        size--;
    return head(name, size < name.size_bytes ? size : 0);
}

/* Beside the domains `rob1` to `rob9`, `rob10` is one too, whatever words it has. */
static void complete_series(struct evd_result_sheet *sheet) {
    EACH_COLUMN(column, sheet) {
        const struct evd_text series = series_of(column->name);
        if (column->role != EVD_HOLDS_CHARACTERISTIC || column->shape != EVD_SHAPE_TEXT || series.size_bytes == 0)
            continue;
        EACH_COLUMN(other, sheet) {
            if (other->role != EVD_HOLDS_BIAS_DOMAIN || !evd_text_equal_ignoring_case(series_of(other->name), series))
                continue;
            column->role = EVD_HOLDS_BIAS_DOMAIN;
            column->is_lone_judgement = true;
        }
    }
}

/* A domain that applies to no study, or a numbered one that nobody judged. */
static bool is_blank_domain(const struct evd_result_sheet *sheet, const struct evd_sheet_column *column) {
    if (column->filled > 0) return false;
    for (size_t at = sheet->first_data_row; at < sheet->row_count; at++)
        if (equals(evd_sheet_text(&sheet->rows[at], column), "not applicable")) return true;
    return begins(column->name, "d") && is_digit(char_at(column->name, 1));
}

void evd_sheet_find_bias(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    bool *judges = EVD_NEW_ARRAY(reader->arena, bool, sheet->column_count);
    size_t count = 0, named = 0, values = 0;
    bool uses_signs = false;
    for (size_t i = 0; i < sheet->column_count; i++) {
        bool has_plus;
        judges[i] = holds_signs(sheet, &sheet->columns[i], &has_plus) && sheet->columns[i].name.size_bytes > 0;
        uses_signs |= has_plus;
    }
    for (size_t i = 0; i < sheet->column_count; i++) {
        const struct evd_sheet_column *column = &sheet->columns[i];
        judges[i] = (judges[i] && uses_signs) ||
                    (column->shape == EVD_SHAPE_TEXT &&
                     2 * evd_sheet_count_cells(reader, sheet, column, is_judgement) >= column->filled);
        count += judges[i];
        values += evd_holds_value(column->role);
        named += judges[i] && column->heading->is_about_bias;
    }
    if (named <= (values > 0) && 2 * count <= sheet->column_count) {
        if (values > 0) find_lone_judgement(reader, sheet);
        return;
    }
    for (size_t i = 0; i < sheet->column_count; i++) {
        struct evd_sheet_column *column = &sheet->columns[i];
        bool follows = i > 0 && is_bias(column[-1].role);
        /* Among other domains, a column with a few judgements has mistyped ones, which must not pass unseen. */
        judges[i] |= named > 1 && column->heading->is_about_bias && !is_support(column->name) &&
                     (evd_sheet_count_cells(reader, sheet, column, is_judgement) > 0 || is_blank_domain(sheet, column));
        if (judges[i] && (column->heading->is_about_bias || follows || 2 * count > sheet->column_count))
            column->role = contains(column->name, "overall") ? EVD_HOLDS_BIAS_OVERALL : EVD_HOLDS_BIAS_DOMAIN;
        else if (follows && is_support(column->name))
            column->role = EVD_HOLDS_BIAS_SUPPORT;
    }
    demote_other_ratings(reader, sheet);
    ask_about_ratings(reader, sheet);
    if (!reader->file->needs_outcome_names) complete_series(sheet); /* an existing form may ask for it by name */
}
