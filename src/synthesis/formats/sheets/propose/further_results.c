/* Results that no heading names as such, but that the numbers show. */
#include "synthesis/formats/sheets/propose/propose.h"

#include <math.h>

enum { SAMPLED_ROWS = 200, FEWEST_ROWS = 2 };

/* A row's numbers, by a draft's group and role. */
struct sample {
    const struct evd_sheet_reader *reader;
    const struct evd_sheet_row *row;
    const struct evd_sheet_draft *draft;
};

static double number_of(struct sample sample, size_t group, enum evd_column_role role) {
    return evd_sheet_number_at(sample.reader, sample.row, sample.draft->columns[group][role]);
}

/* Above 0 if the row speaks for something, at most 0 if against it, and NAN if it lacks a number. */
typedef double evidence(struct sample sample);

/* The share of the rows that speak for it. 0 if too few have the numbers. */
static double share_for(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                        const struct evd_sheet_draft *draft, evidence *test) {
    size_t count = 0, passed = 0;
    for (size_t at = sheet->first_data_row; at < sheet->row_count && at < sheet->first_data_row + SAMPLED_ROWS; at++) {
        const double found = test((struct sample){reader, &sheet->rows[at], draft});
        count += !isnan(found);
        passed += found > 0;
    }
    return count < FEWEST_ROWS ? 0 : (double)passed / (double)count;
}

static double is_sum_of_parts(struct sample sample) {
    double rest = number_of(sample, 0, EVD_HOLDS_EVENTS);
    for (size_t group = 1; group <= EVD_SHEET_GROUPS; group++)
        if (sample.draft->columns[group][EVD_HOLDS_EVENTS] != NULL) rest -= number_of(sample, group, EVD_HOLDS_EVENTS);
    return 1 - fabs(rest);
}

/* The totals of a trial's arms are no result, so none of the parts may be known as a treatment or a control. */
void evd_sheet_find_whole_sample(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet,
                                 const struct evd_sheet_draft *draft) {
    for (size_t group = 1; group <= sheet->group_count; group++)
        if (sheet->groups[group].side != EVD_SIDE_NONE || span_digits(sheet->groups[group].key) > 0) return;
    if (draft->columns[0][EVD_HOLDS_PARTICIPANTS] == NULL || share_for(reader, sheet, draft, is_sum_of_parts) < 0.9)
        return;
    struct evd_sheet_draft *whole = EVD_SHEET_APPEND(reader, sheet->drafts, sheet->draft_count);
    *whole = (struct evd_sheet_draft){.outcome = EVD_TEXT("Whole sample"), .is_further = true};
    whole->columns[0][EVD_HOLDS_EVENTS] = draft->columns[0][EVD_HOLDS_EVENTS];
    whole->columns[0][EVD_HOLDS_PARTICIPANTS] = draft->columns[0][EVD_HOLDS_PARTICIPANTS];
}

/* False unless exactly two groups have a column with this role. */
static bool find_pair(const struct evd_sheet_draft *draft, enum evd_column_role role, size_t ret_groups[2]) {
    size_t count = 0;
    for (size_t group = 1; group <= EVD_SHEET_GROUPS; group++)
        if (draft->columns[group][role] != NULL && count++ < 2) ret_groups[count - 1] = group;
    return count == 2;
}

static double is_other_estimate(struct sample sample) {
    const struct evd_heading *heading = sample.draft->columns[0][EVD_HOLDS_ESTIMATE]->heading;
    struct evd_sheet_arm_numbers numbers[2];
    size_t arms[2];
    if (!find_pair(sample.draft, EVD_HOLDS_MEAN, arms) && !find_pair(sample.draft, EVD_HOLDS_EVENTS, arms)) return NAN;
    for (size_t i = 0; i < 2; i++)
        numbers[i] = (struct evd_sheet_arm_numbers){.events = number_of(sample, arms[i], EVD_HOLDS_EVENTS),
                                                    .mean = number_of(sample, arms[i], EVD_HOLDS_MEAN),
                                                    .sd = number_of(sample, arms[i], EVD_HOLDS_SD),
                                                    .size = number_of(sample, arms[i], EVD_HOLDS_PARTICIPANTS)};
    return evd_sheet_estimate_excess((struct evd_scale){.measure = heading->measure, .is_log = heading->is_log},
                                     number_of(sample, 0, EVD_HOLDS_ESTIMATE), numbers);
}

void evd_sheet_find_own_estimates(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet, size_t at) {
    const struct evd_sheet_column *estimate = sheet->drafts[at].columns[0][EVD_HOLDS_ESTIMATE];
    if (estimate == NULL || !evd_sheet_estimate_is_whole(sheet->drafts[at].columns[0])) return;
    if (share_for(reader, sheet, &sheet->drafts[at], is_other_estimate) <= 0.5) return;
    struct evd_sheet_draft *own = EVD_SHEET_APPEND(reader, sheet->drafts, sheet->draft_count);
    const struct evd_sheet_draft *draft = &sheet->drafts[at];
    *own = (struct evd_sheet_draft){.outcome =
                                        evd_text_print(reader->arena, "Estimates in column " EVD_TEXT_FMT,
                                                       EVD_TEXT_ARG(evd_column_letter(estimate->index, reader->arena))),
                                    .is_further = true};
    if (draft->outcome.size_bytes > 0)
        own->outcome = evd_text_print(reader->arena, EVD_TEXT_FMT ", as estimated", EVD_TEXT_ARG(draft->outcome));
    for (int role = EVD_HOLDS_EVENTS; role < EVD_COLUMN_ROLES; role++)
        own->columns[0][role] = draft->columns[0][role];
    for (size_t group = 1; group <= EVD_SHEET_GROUPS; group++) {
        own->columns[group][EVD_HOLDS_ARM] = draft->columns[group][EVD_HOLDS_ARM];
        own->columns[group][EVD_HOLDS_PARTICIPANTS] = draft->columns[group][EVD_HOLDS_PARTICIPANTS];
    }
}

/* Does the proportion give a whole number of cases, as far as its digits can? Most numbers do not. */
static double gives_cases(struct sample sample) {
    const struct evd_sheet_column *column = sample.draft->columns[0][EVD_HOLDS_PROPORTION];
    const struct evd_text text = evd_sheet_text(sample.row, column);
    const double proportion = number_of(sample, 0, EVD_HOLDS_PROPORTION),
                 size = number_of(sample, 0, EVD_HOLDS_PARTICIPANTS),
                 rounding = pow(10, -(double)span_digits(tail(text, find_any(text, ".,") + 1))) / 2;
    if (isnan(proportion + size)) return NAN;
    return proportion >= 0 && proportion <= 1 && fabs(round(proportion * size) / size - proportion) <= rounding;
}

void evd_sheet_find_sized_results(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    struct evd_sheet_draft sized = {.is_further = true}, *draft = &sized;
    struct evd_sheet_column *proportion = NULL;
    size_t arms[2], candidates = 0;
    if (reader->sheet_count > 1) return; /* beside other sheets, it may describe the studies */
    EACH_COLUMN(column, sheet) {
        const bool is_smd = column->role == EVD_HOLDS_ESTIMATE && column->heading->measure == EVD_EFFECT_SMD;
        if ((is_smd || column->role == EVD_HOLDS_PARTICIPANTS) && draft->columns[column->group][column->role] == NULL)
            draft->columns[column->group][column->role] = column;
        if (column->role != EVD_HOLDS_CHARACTERISTIC || column->is_chosen || column->shape != EVD_SHAPE_NUMBER ||
            !column->heading->is_percent || column->heading->describes_sample)
            continue;
        proportion = column;
        candidates++;
    }
    if (draft->columns[0][EVD_HOLDS_ESTIMATE] == NULL || !find_pair(draft, EVD_HOLDS_PARTICIPANTS, arms)) {
        sized = (struct evd_sheet_draft){
            .is_further = true,
            .columns[0] = {[EVD_HOLDS_PARTICIPANTS] = draft->columns[0][EVD_HOLDS_PARTICIPANTS],
                           [EVD_HOLDS_PROPORTION] = proportion}};
        if (candidates != 1 || share_for(reader, sheet, draft, gives_cases) < 0.9) return;
        proportion->role = EVD_HOLDS_PROPORTION;
    }
    *EVD_SHEET_APPEND(reader, sheet->drafts, sheet->draft_count) = sized;
}
