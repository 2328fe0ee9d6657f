/* Sorts the arms' columns by outcome. Numbers that complete no result become questions about the study. */
#include "evidenced/synthesis/domain/results/effect_measure.h"
#include "synthesis/formats/sheets/propose/propose.h"

static struct evd_sheet_draft *block_of(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet,
                                        struct evd_text outcome, enum evd_score_type score) {
    for (size_t at = 0; at < sheet->draft_count; at++)
        if (evd_text_equal_ignoring_case(sheet->drafts[at].outcome, outcome) && sheet->drafts[at].score == score)
            return &sheet->drafts[at];
    struct evd_sheet_draft *block = EVD_SHEET_APPEND(reader, sheet->drafts, sheet->draft_count);
    block->outcome = outcome;
    block->score = score;
    return block;
}

static struct evd_text outcome_of(const struct evd_sheet_column *column) {
    const struct evd_heading *heading = column->heading;
    return heading->rest.size_bytes > 0 ? heading->rest : heading->event;
}

/* How surely a column is a block's. One that names no outcome serves every block. */
enum { UNFIT, CHOSEN_FOR_ANOTHER, GENERAL, STRAY = GENERAL + 2, OWN, CHOSEN_GENERAL = OWN + 2, CHOSEN_OWN };

static int fit(const struct evd_sheet_column *column, const struct evd_sheet_draft *block) {
    if (column->heading->score != 0 && column->heading->score != block->score) return UNFIT;
    if (column->is_stray) return STRAY;
    const bool has_score = column->heading->score == block->score;
    if (column->heading->rest.size_bytes == 0) return column->is_chosen ? CHOSEN_GENERAL : GENERAL + has_score;
    if (evd_text_equal_ignoring_case(outcome_of(column), block->outcome))
        return column->is_chosen ? CHOSEN_OWN : OWN + has_score;
    return column->is_chosen ? CHOSEN_FOR_ANOTHER : UNFIT;
}

/* Words in a chosen column's heading that name none of the outcomes must not make it lose against a guess. */
static void free_chosen_columns(struct evd_result_sheet *sheet) {
    EACH_COLUMN(column, sheet) {
        if (!column->is_chosen || column->role < EVD_HOLDS_ARM || evd_holds_value(column->role)) continue;
        bool names_outcome = column->heading->rest.size_bytes == 0, names_score = false;
        for (size_t place = 0; place < sheet->draft_count; place++) {
            const struct evd_sheet_draft *block = &sheet->drafts[place];
            names_outcome |= evd_text_equal_ignoring_case(outcome_of(column), block->outcome);
            names_score |= column->heading->score == block->score;
        }
        if (!names_score) column->heading->score = 0;
        if (!names_outcome && sheet->draft_count == 1) column->heading->rest = EVD_TEXT("");
        column->is_stray = !names_outcome && sheet->draft_count > 1;
    }
}

/* The limits that a person named belong to the estimate that she named, and make no other one complete. */
static bool is_passed_over(const struct evd_result_sheet *sheet, const struct evd_sheet_draft *block) {
    const struct evd_sheet_column *estimate = block->columns[0][EVD_HOLDS_ESTIMATE];
    EACH_COLUMN(column, sheet)
    if (estimate != NULL && !estimate->is_chosen && column->is_chosen && column->role == EVD_HOLDS_ESTIMATE)
        return true;
    return false;
}

static void complete_block(const struct evd_result_sheet *sheet, struct evd_sheet_draft *block) {
    const bool takes_chosen = !is_passed_over(sheet, block);
    EACH_COLUMN(column, sheet) {
        if (column->role < EVD_HOLDS_ARM || evd_holds_value(column->role)) continue;
        if (!takes_chosen && column->is_chosen && column->group == 0 &&
            evd_role_goes_with(column->role, EVD_HOLDS_ESTIMATE) &&
            (column->heading->rest.size_bytes == 0 ||
             !evd_text_equal_ignoring_case(outcome_of(column), block->outcome)))
            continue;
        const struct evd_sheet_column **slot = &block->columns[column->group][column->role];
        int order = *slot == NULL ? fit(column, block) : fit(column, block) - fit(*slot, block);
        /* The number analysed is preferred to the number randomised. */
        if (order > 0 || (order == 0 && *slot != NULL && contains(column->name, "analy"))) *slot = column;
    }
}

/* The value of a block that a spread would serve, and how strong its claim is. */
struct claim {
    const struct evd_sheet_column *value;
    long strength; /* by the spread's fit, by a person's choice, and then by standing shortly before it */
};

static struct claim claim_on(const struct evd_sheet_column *spread, const struct evd_sheet_draft *block) {
    enum { FARTHEST = 2 * EVD_SHEET_COLUMNS };
    struct claim best = {0};
    for (int role = EVD_HOLDS_EVENTS; role <= EVD_HOLDS_TRUE_POSITIVES; role++) {
        const struct evd_sheet_column *value = block->columns[spread->group][role];
        if (value == NULL || !evd_role_goes_with(spread->role, value->role)) continue;
        const long distance = value < spread ? spread - value : EVD_SHEET_COLUMNS + (value - spread),
                   rank = (2L * fit(spread, block) + value->is_chosen) * 2 + (value->shape == EVD_SHAPE_NUMBER),
                   strength = (rank + 1) * FARTHEST - distance;
        if (strength > best.strength) best = (struct claim){value, strength};
    }
    return best;
}

static bool meet_in_a_row(const struct evd_result_sheet *sheet, const struct evd_sheet_column *a,
                          const struct evd_sheet_column *b) {
    for (size_t at = sheet->first_data_row; at < sheet->row_count; at++)
        if (!evd_sheet_cell_is_missing(evd_sheet_text(&sheet->rows[at], a)) &&
            !evd_sheet_cell_is_missing(evd_sheet_text(&sheet->rows[at], b)))
            return true;
    return false;
}

/* A spread or a limit serves one result of a row. Where each row has a final score or a change, it serves both. */
static void keep_spreads_apart(struct evd_result_sheet *sheet) {
    EACH_COLUMN(column, sheet) {
        struct claim owner = {0};
        if (column->role < EVD_HOLDS_SD || column->role > EVD_HOLDS_RANGE) continue;
        for (size_t at = 0; at < sheet->draft_count; at++) {
            const struct claim claim = claim_on(column, &sheet->drafts[at]);
            if (sheet->drafts[at].columns[column->group][column->role] == column && claim.strength > owner.strength)
                owner = claim;
        }
        for (size_t at = 0; at < sheet->draft_count; at++) {
            const struct evd_sheet_column **slot = &sheet->drafts[at].columns[column->group][column->role],
                                          *value = claim_on(column, &sheet->drafts[at]).value;
            if (*slot == column && value != owner.value && meet_in_a_row(sheet, value, owner.value)) *slot = NULL;
        }
    }
}

static bool is_complete(const struct evd_sheet_column *const *columns, enum evd_column_role value) {
    const struct evd_sheet_column *column = columns[value];
    bool has_size = columns[EVD_HOLDS_PARTICIPANTS] != NULL, has_spread = column->shape > EVD_SHAPE_NUMBER;
    for (int role = EVD_HOLDS_NON_EVENTS; role < EVD_COLUMN_ROLES; role++)
        has_spread |= columns[role] != NULL && evd_role_goes_with((enum evd_column_role)role, value);
    if (column->is_chosen) return true;
    if (column->filled == 0) return false;
    if (value == EVD_HOLDS_EVENTS) return has_size || (has_spread && column->shape != EVD_SHAPE_WITH_PERCENT);
    if (value == EVD_HOLDS_TRUE_POSITIVES) return columns[EVD_HOLDS_FALSE_POSITIVES] != NULL;
    if (value == EVD_HOLDS_CORRELATION) return has_size;
    if (column->heading->measure == EVD_EFFECT_CORRELATION) return has_size || has_spread;
    return has_spread;
}

static bool is_used(const struct evd_sheet_column *const *columns, enum evd_column_role role) {
    for (int value = EVD_HOLDS_EVENTS; value <= EVD_HOLDS_TRUE_POSITIVES; value++) {
        if (columns[value] == NULL) continue;
        if (role == EVD_HOLDS_PARTICIPANTS || evd_role_goes_with(role, (enum evd_column_role)value)) return true;
        if (value == EVD_HOLDS_TRUE_POSITIVES && role >= EVD_HOLDS_FALSE_POSITIVES) return true;
    }
    return evd_holds_value(role) || role == EVD_HOLDS_ARM;
}

static size_t count_groups_with(const struct evd_sheet_draft *block, enum evd_column_role role) {
    size_t count = 0;
    for (size_t group = 1; group <= EVD_SHEET_GROUPS; group++)
        count += block->columns[group][role] != NULL;
    return count;
}

/* Beside the means of several arms, the events of only one compare with nothing. */
static void drop_lone_events(struct evd_sheet_draft *block) {
    if (count_groups_with(block, EVD_HOLDS_EVENTS) != 1 || count_groups_with(block, EVD_HOLDS_MEAN) < 2) return;
    for (size_t group = 1; group <= EVD_SHEET_GROUPS; group++) {
        const struct evd_sheet_column **columns = block->columns[group];
        if (columns[EVD_HOLDS_EVENTS] != NULL && !columns[EVD_HOLDS_EVENTS]->is_chosen &&
            columns[EVD_HOLDS_MEAN] != NULL)
            columns[EVD_HOLDS_EVENTS] = NULL;
    }
}

/* Two arms' sizes add up to an estimate's participants. An existing form may ask for them by name instead. */
static bool sizes_estimate(const struct evd_sheet_reader *reader, const struct evd_sheet_draft *block, size_t group) {
    const struct evd_sheet_column *size = block->columns[group][EVD_HOLDS_PARTICIPANTS],
                                  *estimate = block->columns[0][EVD_HOLDS_ESTIMATE];
    return group != 0 && size != NULL && estimate != NULL && estimate->heading->measure != EVD_EFFECT_CORRELATION &&
           (size->is_chosen || !reader->file->needs_outcome_names);
}

/* Removes the columns that make no result. False if none is left. */
static bool prune_block(const struct evd_sheet_reader *reader, struct evd_result_sheet *sheet,
                        struct evd_sheet_draft *block, bool is_wide) {
    const bool has_two_sizes = count_groups_with(block, EVD_HOLDS_PARTICIPANTS) == 2;
    bool has_values = false;
    drop_lone_events(block);
    for (size_t group = 0; group <= EVD_SHEET_GROUPS; group++) {
        const struct evd_sheet_column **columns = block->columns[group];
        bool has_own_values = false;
        for (int value = EVD_HOLDS_EVENTS; value <= EVD_HOLDS_TRUE_POSITIVES; value++) {
            bool is_total = is_wide && group == 0 && value != EVD_HOLDS_ESTIMATE;
            if (columns[value] != NULL && (is_total || !is_complete(columns, (enum evd_column_role)value)))
                columns[value] = NULL;
            has_own_values |= columns[value] != NULL;
        }
        has_values |= has_own_values;
        if (group != 0 && !has_own_values && block->columns[0][EVD_HOLDS_ESTIMATE] == NULL)
            columns[EVD_HOLDS_ARM] = NULL;
        const bool is_size = has_two_sizes && sizes_estimate(reader, block, group);
        if (is_size && !is_wide) sheet->columns[columns[EVD_HOLDS_PARTICIPANTS]->index].is_beside_estimate = true;
        for (int role = EVD_HOLDS_PARTICIPANTS + is_size; role < EVD_COLUMN_ROLES; role++)
            if (!is_used(columns, (enum evd_column_role)role)) columns[role] = NULL;
    }
    return has_values;
}

static bool has_only_numbers(const struct evd_sheet_column *column) {
    return column != NULL && column->shapes[EVD_SHAPE_TEXT] == 0;
}

static bool can_be_computed(const struct evd_sheet_draft *block, enum evd_effect_measure measure) {
    bool has_arms = false, gives_it = measure == 0;
    for (size_t group = 1; group <= EVD_SHEET_GROUPS; group++) {
        const struct evd_sheet_column *const *columns = block->columns[group];
        const bool has_means = columns[EVD_HOLDS_MEAN] != NULL, has_events = columns[EVD_HOLDS_EVENTS] != NULL;
        has_arms |= has_means || has_events || columns[EVD_HOLDS_MEDIAN] != NULL;
        gives_it |= (has_means && evd_effect_measure_is_from(measure, EVD_RESULT_CONTINUOUS)) ||
                    (has_events && evd_effect_measure_is_from(measure, EVD_RESULT_DICHOTOMOUS)) ||
                    (columns[EVD_HOLDS_PERSON_TIME] != NULL && evd_effect_measure_is_from(measure, EVD_RESULT_RATE));
    }
    return gives_it || !has_arms;
}

bool evd_sheet_estimate_is_whole(const struct evd_sheet_column *const columns[EVD_COLUMN_ROLES]) {
    const struct evd_sheet_column *estimate = columns[EVD_HOLDS_ESTIMATE];
    const bool is_linear = estimate->heading->is_log || !evd_effect_measure_is_ratio(estimate->heading->measure);
    return has_only_numbers(estimate) &&
           (estimate->shape == EVD_SHAPE_WITH_INTERVAL || has_only_numbers(columns[EVD_HOLDS_INTERVAL]) ||
            (has_only_numbers(columns[EVD_HOLDS_LOWER]) && has_only_numbers(columns[EVD_HOLDS_UPPER])) ||
            (is_linear && (has_only_numbers(columns[EVD_HOLDS_SE]) || has_only_numbers(columns[EVD_HOLDS_VARIANCE]))));
}

/* A hazard ratio beside counts is a result of its own. One that would raise a question is only listed. */
static void set_estimate_apart(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet, size_t at) {
    const struct evd_sheet_column *const *columns = sheet->drafts[at].columns[0],
                                         *estimate = columns[EVD_HOLDS_ESTIMATE];
    if (estimate == NULL || can_be_computed(&sheet->drafts[at], estimate->heading->measure)) return;
    if (!estimate->is_chosen && !evd_sheet_estimate_is_whole(columns)) {
        const struct evd_text reason = evd_text_print(
            reader->arena,
            "“" EVD_TEXT_FMT
            "” is not taken from rows that have the arms’ numbers. To import it too, choose its meaning.",
            EVD_TEXT_ARG(evd_sheet_name(reader, estimate->name)));
        evd_sheet_omit(reader, sheet, NULL, reason.bytes);
        return;
    }
    struct evd_sheet_draft *apart = EVD_SHEET_APPEND(reader, sheet->drafts, sheet->draft_count),
                           *block = &sheet->drafts[at];
    *apart = (struct evd_sheet_draft){.outcome = block->outcome, .score = block->score, .stands_apart = true};
    memcpy((void *)apart->columns[0], (void *)block->columns[0], sizeof apart->columns[0]);
    memset((void *)block->columns[0], 0, sizeof block->columns[0]);
    for (size_t group = 1; group <= EVD_SHEET_GROUPS; group++) {
        apart->columns[group][EVD_HOLDS_ARM] = block->columns[group][EVD_HOLDS_ARM];
        apart->columns[group][EVD_HOLDS_PARTICIPANTS] = block->columns[group][EVD_HOLDS_PARTICIPANTS];
    }
}

static bool is_in_block(const struct evd_result_sheet *sheet, const struct evd_sheet_column *column) {
    for (size_t at = 0; at < sheet->draft_count; at++)
        if (sheet->drafts[at].columns[column->group][column->role] == column) return true;
    return false;
}

/* The column that is used in the place of this one, although this one is chosen or fits as well. Otherwise NULL. */
static const struct evd_sheet_column *rival_of(const struct evd_result_sheet *sheet,
                                               const struct evd_sheet_column *column) {
    const struct evd_sheet_column *found = NULL;
    int best = UNFIT;
    for (size_t place = 0; place < sheet->draft_count; place++) {
        const struct evd_sheet_draft *block = &sheet->drafts[place];
        const struct evd_sheet_column *used = block->columns[column->group][column->role];
        const int own = fit(column, block);
        if (used == NULL || own <= best) continue;
        /* A value that is not used is listed, and the number analysed is meant to win. */
        if (!column->is_chosen && (evd_holds_value(column->role) || own != fit(used, block) ||
                                   contains(used->name, "analy") != contains(column->name, "analy")))
            continue;
        found = used;
        best = own;
    }
    return found;
}

static void ask_about_rivals(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    EACH_COLUMN(column, sheet) {
        if (column->role < EVD_HOLDS_ARM || (column->role == EVD_HOLDS_ARM && column->group == 0) ||
            is_in_block(sheet, column))
            continue;
        const struct evd_sheet_column *used = rival_of(sheet, column);
        if (used == NULL || !evd_sheet_prefers_rival(reader, sheet, used, column)) continue;
        column->is_beside_estimate = used->is_beside_estimate;
        for (struct evd_sheet_draft *block = sheet->drafts; block < sheet->drafts + sheet->draft_count; block++)
            if (block->columns[column->group][column->role] == used && fit(column, block) != UNFIT)
                block->columns[column->group][column->role] = column;
    }
}

static void find_blocks(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    enum { MOST_BLOCKS = 100 };
    bool is_wide = evd_sheet_count_groups_with_values(sheet, NULL) > 1;
    EACH_COLUMN(column, sheet) {
        if (!evd_holds_value(column->role) ||
            !evd_sheet_has_room(reader, sheet->draft_count, MOST_BLOCKS + 1, "outcomes in the headings of a sheet"))
            continue;
        struct evd_sheet_draft *block = block_of(reader, sheet, outcome_of(column), column->heading->score);
        const struct evd_sheet_column **slot = &block->columns[column->group][column->role];
        /* In "OR, log OR, SE", the SE is that of the estimate next to it. */
        bool follows = column->role == EVD_HOLDS_ESTIMATE && *slot != NULL && (*slot)->index + 1 == column->index;
        if (*slot == NULL || ((column->is_chosen || follows) && !(*slot)->is_chosen)) *slot = column;
    }
    free_chosen_columns(sheet);
    for (size_t at = 0; at < sheet->draft_count; at++)
        complete_block(sheet, &sheet->drafts[at]);
    keep_spreads_apart(sheet);
    const struct evd_sheet_draft *first =
        sheet->draft_count > 0 ? evd_arena_copy(reader->arena, sheet->drafts, sizeof *first) : NULL;
    size_t kept = 0;
    for (size_t at = 0; at < sheet->draft_count; at++)
        if (prune_block(reader, sheet, &sheet->drafts[at], is_wide)) sheet->drafts[kept++] = sheet->drafts[at];
    sheet->draft_count = kept;
    ask_about_rivals(reader, sheet);
    for (size_t at = 0; at < kept; at++)
        set_estimate_apart(reader, sheet, at);
    if (kept == 0) evd_sheet_find_sized_results(reader, sheet);
    if (reader->file->needs_outcome_names) return; /* an existing form lists the outcomes that it wants */
    for (size_t at = 0; at < kept; at++)
        evd_sheet_find_own_estimates(reader, sheet, at);
    if (is_wide && kept == 1) evd_sheet_find_whole_sample(reader, sheet, first);
}

/* Lists a numeric column that is in no result. Its heading may have been misread, so a person should see that. */
static void list_unused_value(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                              const struct evd_sheet_column *column) {
    const bool names_estimate = (column->heading->numbers & EVD_COLUMN_BIT(EVD_HOLDS_ESTIMATE)) != 0 &&
                                (column->role == EVD_HOLDS_MINIMUM || column->role == EVD_HOLDS_MAXIMUM);
    if (sheet->draft_count == 0 || !(evd_holds_value(column->role) || names_estimate) || column->filled == 0) return;
    const struct evd_text reason = evd_text_print(reader->arena,
                                                  "The numbers of “" EVD_TEXT_FMT
                                                  "” are in no result. They are read as a question about the study.",
                                                  EVD_TEXT_ARG(evd_sheet_name(reader, column->name)));
    evd_sheet_omit(reader, sheet, NULL, reason.bytes);
}

/* The team may have meant the change, which is not computed. */
static void list_baseline(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet) {
    EACH_COLUMN(column, sheet) {
        const struct evd_heading *heading = column->heading;
        if (sheet->draft_count == 0 || column->role != EVD_HOLDS_CHARACTERISTIC || column->filled == 0 ||
            !heading->describes_sample || (heading->numbers & EVD_COLUMN_BIT(EVD_HOLDS_MEAN)) == 0 ||
            !(contains(column->name, "pre") || contains(column->name, "baseline")) || contains(column->name, "age"))
            continue;
        evd_sheet_omit_column(reader, sheet, column,
                              EVD_TEXT("Means at baseline are read as questions about the study. No change from "
                                       "baseline is computed from them."));
        return;
    }
}

static bool has_estimates(const struct evd_result_sheet *sheet) {
    for (size_t at = 0; at < sheet->draft_count; at++)
        if (sheet->drafts[at].columns[0][EVD_HOLDS_ESTIMATE] != NULL) return true;
    return false;
}

/* Empty unless all of the group's values have the same one. */
static struct evd_text name_in_headings(const struct evd_result_sheet *sheet, size_t group) {
    struct evd_text name = EVD_TEXT("");
    EACH_COLUMN(column, sheet) {
        if (column->group != group || !evd_holds_arm_value(column->role)) continue;
        const struct evd_text own = column->heading->side_names[sheet->groups[group].side];
        if (own.size_bytes == 0 || (name.size_bytes > 0 && !evd_text_equal(own, name))) return EVD_TEXT("");
        name = own;
    }
    return name;
}

/* Arms known only by their side take a word such as Placebo, or the names that a person gave the estimates' arms. */
static void name_sides(const struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    for (size_t at = 1; at <= sheet->group_count; at++) {
        struct evd_sheet_group *group = &sheet->groups[at];
        if (group->side == EVD_SIDE_NONE || !is_listed(group->name, "Intervention|Control")) continue;
        const struct evd_text id = evd_text_from(group->side == EVD_SIDE_CONTROL ? "comparator" : "intervention");
        struct evd_text name = evd_sheet_name(reader, evd_sheet_choice(reader, id));
        if (name.size_bytes == 0 || begins(name, "Unnamed ") || !has_estimates(sheet))
            name = name_in_headings(sheet, at);
        if (name.size_bytes > 0) group->name = name;
    }
}

void evd_sheet_group_columns(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    evd_sheet_find_groups(reader, sheet);
    evd_sheet_settle_chosen_columns(reader, sheet);
    find_blocks(reader, sheet);
    name_sides(reader, sheet);
    EACH_COLUMN(column, sheet)
    if (column->is_chosen && column->group == 0 && sheet->by_role[column->role] == NULL)
        sheet->by_role[column->role] = column;
    EACH_COLUMN(column, sheet) {
        bool is_single = column->role > EVD_HOLDS_IGNORE && column->role < EVD_HOLDS_BIAS_DOMAIN;
        bool is_spare = is_single ? sheet->by_role[column->role] != NULL && sheet->by_role[column->role] != column
                                  : column->role >= EVD_HOLDS_ARM && !is_in_block(sheet, column);
        is_spare |= column->role == EVD_HOLDS_ADJUSTED_FOR && !has_estimates(sheet);
        if (is_spare && !column->is_chosen) {
            list_unused_value(reader, sheet, column);
            bool is_copy = equals(column->name, "resultArm");
            column->role = column->filled == 0 || is_copy ? EVD_HOLDS_IGNORE : EVD_HOLDS_CHARACTERISTIC;
            column->group = 0;
        }
        if (column->group == 0 && sheet->by_role[column->role] == NULL) sheet->by_role[column->role] = column;
    }
    list_baseline(reader, sheet);
    sheet->has_bias = sheet->by_role[EVD_HOLDS_BIAS_DOMAIN] != NULL || sheet->by_role[EVD_HOLDS_BIAS_OVERALL] != NULL;
}

void evd_sheet_ask_about_lone_arm(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet) {
    static struct evd_imported_option options[] = {OPTION("yes", "There is no other arm")};
    size_t group = 0;
    EACH_COLUMN(column, sheet) {
        if (!evd_holds_value(column->role)) continue;
        if (column->role == EVD_HOLDS_ESTIMATE) return;
        if (column->group == 0) continue;
        if (group != 0 && column->group != group) return;
        group = column->group;
    }
    if (group == 0) return;
    const struct evd_imported_question question = {.id = evd_sheet_question_id(reader, "oneArm", sheet->name),
                                                   OPTIONS(options)};
    (void)evd_sheet_ask_at(
        reader, sheet, NULL, NULL, question,
        ": “" EVD_TEXT_FMT
        "” is the only arm that was found. If other columns hold another arm’s results, correct their meanings.",
        EVD_TEXT_ARG(sheet->groups[group].name));
}
