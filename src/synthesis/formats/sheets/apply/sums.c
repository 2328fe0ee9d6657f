/* Recognises a row of totals by its numbers, whatever it is called. */
#include "synthesis/formats/sheets/apply/apply.h"

#include <math.h>

#define LEAST_SLACK 0.01

struct mean {
    double value;
    double slack; /* a unit of its last digit */
};

struct evd_sheet_column_sum {
    double counts[2];                   /* a cell such as 12/80 has two */
    double least, greatest, sum, slack; /* of its means */
    bool has_means;
};

/* Without thousands separators and a decimal ".0". */
static double count_of(struct evd_text text) {
    double count = 0;
    if (ends(text, ".0") || ends(text, ",0")) text.size_bytes -= strlen(".0");
    for (size_t i = 0; i < text.size_bytes; i++)
        if (is_digit(text.bytes[i])) count = 10 * count + (text.bytes[i] - '0');
    return count;
}

/* Returns how many the cell has. */
static size_t read_counts(const struct evd_sheet_place *place, size_t at, double ret_counts[2]) {
    const struct evd_sheet_column *column = &place->sheet->columns[at];
    if (column->role != EVD_HOLDS_EVENTS && column->role != EVD_HOLDS_PARTICIPANTS &&
        column->role != EVD_HOLDS_NON_EVENTS && column->role != EVD_HOLDS_TRUE_POSITIVES &&
        column->role < EVD_HOLDS_FALSE_POSITIVES)
        return 0;
    if (column->is_beside_estimate) return 0; /* round sizes alone add up by chance */
    const struct evd_sheet_cell cell = evd_sheet_cell_parse(place->row->cells[at].text);
    if (cell.shape <= EVD_SHAPE_TEXT) return 0;
    ret_counts[0] = count_of(cell.numbers[cell.shape == EVD_SHAPE_WITH_SPREAD && column->has_percent_first]);
    ret_counts[1] = count_of(cell.numbers[1]);
    return cell.shape == EVD_SHAPE_FRACTION ? 2 : 1;
}

/* Reads a cell as a mean. The value is NAN if the column holds no means or the cell has no number. */
static struct mean read_mean(const struct evd_sheet_sums *sums, const struct evd_sheet_place *place, size_t at) {
    if (place->sheet->columns[at].role != EVD_HOLDS_MEAN) return (struct mean){.value = NAN};
    const struct evd_sheet_cell cell = evd_sheet_cell_parse(place->row->cells[at].text);
    if (cell.shape <= EVD_SHAPE_TEXT) return (struct mean){.value = NAN};
    const struct evd_text number = evd_sheet_plain_number(sums->reader, cell.numbers[0]);
    const double value = evd_sheet_double(number),
                 decimals = (double)span_digits(tail(number, find_any(number, ".") + 1));
    return (struct mean){.value = value, .slack = fmax(pow(10, -decimals), LEAST_SLACK * fabs(value))};
}

static void add_mean(struct evd_sheet_column_sum *sum, struct mean mean) {
    if (isnan(mean.value)) return;
    sum->least = sum->has_means ? fmin(sum->least, mean.value) : mean.value;
    sum->greatest = sum->has_means ? fmax(sum->greatest, mean.value) : mean.value;
    sum->sum += mean.value;
    sum->slack = fmax(sum->slack, mean.slack);
    sum->has_means = true;
}

struct evd_sheet_sums evd_sheet_sums_new(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet) {
    return (struct evd_sheet_sums){
        .reader = reader, .columns = EVD_NEW_ARRAY(reader->arena, struct evd_sheet_column_sum, sheet->column_count)};
}

void evd_sheet_sums_add(struct evd_sheet_sums *sums, const struct evd_sheet_place *place) {
    double counts[2];
    bool has_counts = false;
    for (size_t at = 0; at < place->row->count; at++)
        for (size_t i = read_counts(place, at, counts); i-- > 0;) {
            sums->columns[at].counts[i] += counts[i];
            has_counts = true;
        }
    for (size_t at = 0; at < place->row->count && has_counts; at++)
        add_mean(&sums->columns[at], read_mean(sums, place, at));
    sums->row_count += has_counts;
}

void evd_sheet_sums_clear(struct evd_sheet_sums *sums, const struct evd_result_sheet *sheet) {
    if (sums->row_count > 0) memset(sums->columns, 0, sheet->column_count * sizeof *sums->columns);
    sums->row_count = 0;
}

bool evd_sheet_sums_match(const struct evd_sheet_sums *sums, const struct evd_sheet_place *place) {
    double counts[2];
    size_t matches = 0;
    if (sums->row_count < 2) return false;
    for (size_t at = 0; at < place->row->count; at++)
        for (size_t i = read_counts(place, at, counts); i-- > 0;) {
            if (counts[i] != sums->columns[at].counts[i]) return false;
            matches += counts[i] > 0;
        }
    return matches > 1 || (matches == 1 && sums->row_count > 2);
}

bool evd_sheet_sums_allow_means(const struct evd_sheet_sums *sums, const struct evd_sheet_place *place) {
    if (sums->row_count > 2) return true; /* more sizes seldom add up by chance, and a missed total counts twice */
    for (size_t at = 0; at < place->row->count; at++) {
        const struct evd_sheet_column_sum *above = &sums->columns[at];
        const struct mean mean = read_mean(sums, place, at);
        if (isnan(mean.value) || mean.value == 0 || !above->has_means) continue; /* a zero may only fill the cell */
        const double slack = fmax(mean.slack, above->slack);
        const bool is_average = mean.value >= above->least - slack && mean.value <= above->greatest + slack;
        if (!is_average && fabs(mean.value - above->sum) > slack) return false;
    }
    return true;
}
