/*
 * Sorts the columns of numbers by arm.
 *
 * The words that a heading has beside its number and its arm name an outcome, as in "Pain control SD", or else an arm,
 * as in "Walking SD".
 */
#include "evidenced/base/array.h"
#include "evidenced/base/ascii.h"
#include "synthesis/formats/sheets/propose/heading_units.h"
#include "synthesis/formats/sheets/propose/propose.h"

size_t evd_sheet_group(struct evd_result_sheet *sheet, struct evd_text key, struct evd_arena *arena) {
    for (size_t at = 1; at <= sheet->group_count; at++)
        if (evd_text_equal_ignoring_case(sheet->groups[at].key, key)) return at;
    if (sheet->group_count == EVD_SHEET_GROUPS) return 0;
    struct evd_sheet_group group = {.key = key, .name = key};
    if (equals(key, "treatment")) group = (struct evd_sheet_group){key, EVD_TEXT("Intervention"), EVD_SIDE_TREATMENT};
    if (equals(key, "control")) group = (struct evd_sheet_group){key, EVD_TEXT("Control"), EVD_SIDE_CONTROL};
    if (span_digits(key) == key.size_bytes)
        group.name = evd_text_print(arena, "Group " EVD_TEXT_FMT, EVD_TEXT_ARG(key));
    sheet->groups[++sheet->group_count] = group;
    return sheet->group_count;
}

bool evd_holds_arm_value(enum evd_column_role role) {
    return role == EVD_HOLDS_EVENTS || role == EVD_HOLDS_MEAN || role == EVD_HOLDS_MEDIAN;
}

static bool is_free(const struct evd_sheet_column *column) {
    return evd_holds_number(column->role) && column->group == 0 && !column->is_chosen;
}

static bool is_bare(const struct evd_sheet_column *column) {
    return is_free(column) && column->heading->rest.size_bytes == 0;
}

static bool have_same_rest(const struct evd_sheet_column *a, const struct evd_sheet_column *b) {
    return evd_text_equal_ignoring_case(a->heading->rest, b->heading->rest);
}

static struct evd_text key_of(const struct evd_heading *heading) {
    if (heading->side == EVD_SIDE_CONTROL) return EVD_TEXT("control");
    if (heading->digit.size_bytes > 0) return heading->digit;
    return heading->side == EVD_SIDE_TREATMENT ? EVD_TEXT("treatment") : EVD_TEXT("");
}

static size_t count_role(const struct evd_result_sheet *sheet, enum evd_column_role role) {
    size_t count = 0;
    EACH_COLUMN(column, sheet)
    count += column->role == role;
    return count;
}

/* Beside "N" or "Total" and without a mean, "n" counts the events. In `Ne, Me, Se` the last is an SD. */
static void read_short_names(struct evd_result_sheet *sheet) {
    bool has_values = false, has_sc = false;
    EACH_COLUMN(column, sheet) {
        has_values |= evd_holds_value(column->role);
        has_sc |= is_listed(column->name, "sc|s.c|s_c");
    }
    EACH_COLUMN(column, sheet) {
        if (has_sc && is_listed(column->name, "se|s.e|s_e")) {
            column->role = EVD_HOLDS_SD;
            column->heading->side = EVD_SIDE_TREATMENT;
            column->heading->numbers = EVD_COLUMN_BIT(EVD_HOLDS_SD);
        }
        struct evd_sheet_column *next = column + 1;
        if (has_values || next == sheet->columns + sheet->column_count || column->role != EVD_HOLDS_PARTICIPANTS ||
            next->role != EVD_HOLDS_PARTICIPANTS)
            continue;
        bool is_same_arm =
            have_same_rest(column, next) && evd_text_equal(key_of(column->heading), key_of(next->heading));
        if (is_same_arm && count_char(column->name, 'n') > count_char(next->name, 'n')) column->role = EVD_HOLDS_EVENTS;
    }
}

/* A column such as "M/F" with cells like `12/14` is a result only where the headings name no other. */
static void drop_unnamed_values(struct evd_result_sheet *sheet) {
    bool has_named = false;
    EACH_COLUMN(column, sheet)
    has_named |= evd_holds_value(column->role) && column->filled > 0 &&
                 (column->heading->numbers & EVD_COLUMN_BIT(column->role)) != 0 &&
                 column->heading->event.size_bytes == 0;
    EACH_COLUMN(column, sheet)
    if (has_named && evd_holds_value(column->role) && key_of(column->heading).size_bytes == 0 &&
        (column->heading->numbers & ~EVD_COLUMN_BIT(EVD_HOLDS_PARTICIPANTS)) == 0 &&
        column->shape != EVD_SHAPE_NUMBER && !contains(column->name, "n/n"))
        column->role = EVD_HOLDS_CHARACTERISTIC;
}

static bool has_own_size(const struct evd_result_sheet *sheet, const struct evd_sheet_column *value) {
    EACH_COLUMN(column, sheet)
    if ((column->role == EVD_HOLDS_PARTICIPANTS || column->role == EVD_HOLDS_NON_EVENTS ||
         column->role == EVD_HOLDS_PERSON_TIME) &&
        column->group == value->group && have_same_rest(column, value))
        return true;
    return value->shape == EVD_SHAPE_FRACTION;
}

bool evd_role_goes_with(enum evd_column_role role, enum evd_column_role value) {
    if (role == EVD_HOLDS_PARTICIPANTS) return evd_holds_arm_value(value);
    if (role == EVD_HOLDS_NON_EVENTS || role == EVD_HOLDS_PERSON_TIME) return value == EVD_HOLDS_EVENTS;
    if (role == EVD_HOLDS_SD) return value == EVD_HOLDS_MEAN;
    if (role >= EVD_HOLDS_SE && role <= EVD_HOLDS_INTERVAL)
        return value == EVD_HOLDS_MEAN || value == EVD_HOLDS_ESTIMATE;
    return role >= EVD_HOLDS_Q1 && role <= EVD_HOLDS_RANGE && value == EVD_HOLDS_MEDIAN;
}

/* In "Mean, SD, Total, Mean, SD, Total", each repeat of a heading starts another arm. */
static void number_repeats(struct evd_result_sheet *sheet, struct evd_arena *arena) {
    size_t counts[EVD_COLUMN_ROLES] = {0}, seen[EVD_COLUMN_ROLES] = {0};
    bool repeats = false;
    EACH_COLUMN(column, sheet)
    if (is_bare(column) && column->heading->score == 0 && column->heading->event.size_bytes == 0)
        repeats |= ++counts[column->role] > 1 && evd_holds_arm_value(column->role);
    EACH_COLUMN(column, sheet)
    if (repeats && is_bare(column) && counts[column->role] > 1)
        column->group = evd_sheet_group(sheet, evd_text_print(arena, "%zu", ++seen[column->role]), arena);
}

/* A bare "SD" belongs to the nearest value on its left. A bare "N" does so only if each value has one. */
static void attach_bare_columns(struct evd_result_sheet *sheet) {
    size_t sizes = 0, values = 0;
    EACH_COLUMN(column, sheet) {
        sizes += is_bare(column) && column->role == EVD_HOLDS_PARTICIPANTS;
        values += evd_holds_arm_value(column->role);
    }
    const struct evd_sheet_column *sized = sheet->columns;
    EACH_COLUMN(column, sheet) {
        if (!is_bare(column) || evd_holds_value(column->role)) continue;
        const struct evd_sheet_column *value = column;
        if (column->role == EVD_HOLDS_PARTICIPANTS) {
            if (sizes != values || sizes < 2) continue;
            while (!evd_holds_arm_value(sized->role))
                sized++;
            value = sized++;
        }
        while (value > sheet->columns && !evd_role_goes_with(column->role, value->role))
            value--;
        bool names_estimate = (column->heading->numbers & EVD_COLUMN_BIT(EVD_HOLDS_ESTIMATE)) != 0;
        if (!evd_role_goes_with(column->role, value->role) || (names_estimate && value->role != EVD_HOLDS_ESTIMATE))
            continue;
        column->group = value->group;
        column->heading->rest = value->heading->rest;
        if (column->heading->score == 0) column->heading->score = value->heading->score;
    }
}

size_t evd_sheet_count_groups_with_values(const struct evd_result_sheet *sheet, const struct evd_sheet_column *like) {
    bool has_value[EVD_SHEET_GROUPS + 1] = {false};
    size_t count = 0;
    EACH_COLUMN(column, sheet) {
        if (!evd_holds_arm_value(column->role) || column->group == 0 || (like != NULL && !have_same_rest(column, like)))
            continue;
        count += !has_value[column->group];
        has_value[column->group] = true;
    }
    return count;
}

/* "Walking mean" and "Walking n", beside another such set or beside the control's. */
static void name_groups(struct evd_result_sheet *sheet, struct evd_arena *arena) {
    size_t named = 0, known = evd_sheet_count_groups_with_values(sheet, NULL);
    EACH_COLUMN(column, sheet)
    named += is_free(column) && evd_holds_arm_value(column->role) && has_own_size(sheet, column);
    if (known > 1 || named + known < 2) return;
    EACH_COLUMN(value, sheet) {
        if (!is_free(value) || !evd_holds_arm_value(value->role) || !has_own_size(sheet, value)) continue;
        const struct evd_text rest = value->heading->rest;
        const bool is_drug = rest.size_bytes == 0 && known == 0 && contains(value->name, "drug");
        if (rest.size_bytes == 0 && known == 0 && !is_drug) continue;
        bool faces_control = known == 1 && sheet->groups[1].side == EVD_SIDE_CONTROL;
        struct evd_text key = rest.size_bytes > 0 ? rest
                                                  : evd_text_from(is_drug         ? "Drug"
                                                                  : faces_control ? "treatment"
                                                                                  : "0");
        size_t group = evd_sheet_group(sheet, evd_imported_name_fit(key, EVD_SHEET_NAME_BYTES, arena), arena);
        EACH_COLUMN(column, sheet) {
            if (!is_free(column) || !evd_text_equal_ignoring_case(column->heading->rest, rest)) continue;
            if (column->role == EVD_HOLDS_ESTIMATE) break;
            column->group = group;
            column->heading->rest = EVD_TEXT("");
        }
    }
}

/* Does the column's heading have the words of the value's and perhaps more, as `ctr_n_round` does for `ctr_mean`? */
static bool extends(const struct evd_sheet_column *column, const struct evd_sheet_column *value) {
    const struct evd_text own = column->heading->rest, rest = value->heading->rest;
    return is_free(column) && evd_text_equal_ignoring_case(head(own, rest.size_bytes), rest) &&
           (own.size_bytes == rest.size_bytes || own.bytes[rest.size_bytes] == ' ');
}

static bool has_extended_size(const struct evd_result_sheet *sheet, const struct evd_sheet_column *value) {
    EACH_COLUMN(column, sheet)
    if (column->role == EVD_HOLDS_PARTICIPANTS && extends(column, value)) return true;
    return false;
}

static bool ask_if_arms(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                        const struct evd_sheet_column *const pair[2]) {
    static struct evd_imported_option options[] = {OPTION("outcomes", "Two outcomes"), OPTION("arms", "Two arms")};
    const struct evd_text first = evd_sheet_where(reader, sheet, NULL, pair[0]),
                          second = evd_sheet_where(reader, sheet, NULL, pair[1]);
    const struct evd_imported_question question = {
        .id = evd_sheet_question_id(reader, "pair", sheet->name), DOUBT(options, 0), .proposal = options[1].value};
    const struct evd_text answer = evd_sheet_askf(
        reader, question, EVD_TEXT_FMT " and " EVD_TEXT_FMT " each have their own participants. What are they?",
        EVD_TEXT_ARG(first), EVD_TEXT_ARG(second));
    return equals(answer, "arms");
}

/* Two means of no arm, with sizes under longer headings. False if there are none. */
static bool pair_means(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet, bool has_arm_rows) {
    const struct evd_sheet_column *pair[2];
    size_t count = 0;
    EACH_COLUMN(value, sheet) {
        const bool names_rows_arm = value->role == EVD_HOLDS_ARM && value->heading->side != EVD_SIDE_CONTROL;
        if (has_arm_rows && (names_rows_arm || value->role == EVD_HOLDS_IS_CONTROL)) return false;
        if (value->role != EVD_HOLDS_MEAN || value->shape != EVD_SHAPE_NUMBER) continue;
        if (!is_free(value) || value->heading->rest.size_bytes == 0 || !has_extended_size(sheet, value) || count == 2 ||
            evd_sheet_chosen_meaning(reader, sheet, value).size_bytes > 0)
            return false;
        pair[count++] = value;
    }
    if (count < 2 || extends(pair[0], pair[1]) || extends(pair[1], pair[0]) ||
        (has_own_size(sheet, pair[0]) && has_own_size(sheet, pair[1])))
        return false;
    if (!ask_if_arms(reader, sheet, pair)) return true;
    for (size_t i = 0; i < count; i++) {
        struct evd_heading heading = *pair[i]->heading;
        const struct evd_sheet_column value = {.heading = &heading};
        const size_t group = evd_sheet_group(
            sheet, evd_imported_name_fit(heading.rest, EVD_SHEET_NAME_BYTES, reader->arena), reader->arena);
        EACH_COLUMN(column, sheet) {
            if (!extends(column, &value) || column->role == EVD_HOLDS_ESTIMATE) continue;
            column->group = group;
            if (!evd_holds_value(column->role) || have_same_rest(column, &value)) column->heading->rest = EVD_TEXT("");
        }
    }
    return true;
}

/* In "Intervention (walking) mean" and "Control (usual care) mean", the other words name no outcome. */
static void take_arm_names(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    EACH_COLUMN(column, sheet)
    if (column->group != 0 && evd_holds_arm_value(column->role) &&
        evd_sheet_count_groups_with_values(sheet, column) > 1)
        return;
    if (evd_sheet_arms_differ_in_unit(reader, sheet)) return;
    EACH_COLUMN(column, sheet) {
        if (column->group == 0 || column->heading->rest.size_bytes == 0 || column->role == EVD_HOLDS_ARM) continue;
        if (evd_holds_arm_value(column->role))
            sheet->groups[column->group].name =
                evd_imported_name_fit(column->heading->rest, EVD_SHEET_NAME_BYTES, reader->arena);
        column->heading->rest = EVD_TEXT("");
    }
}

static bool has_several_rows_of_a_study(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet) {
    struct evd_text names[] = {sheet->name, {0}, {0}};
    const struct evd_sheet_column *study = NULL, *year = NULL;
    EACH_COLUMN(column, sheet) {
        if (column->role == EVD_HOLDS_STUDY || (study == NULL && column->role == EVD_HOLDS_AUTHOR)) study = column;
        if (column->role == EVD_HOLDS_YEAR) year = column;
    }
    for (size_t at = sheet->first_data_row; at < sheet->row_count; at++) {
        names[1] = evd_sheet_text(&sheet->rows[at], study);
        names[2] = evd_sheet_text(&sheet->rows[at], year);
        size_t *first = evd_sheet_position(reader, &reader->positions.study_row, names, EVD_COUNT_OF(names));
        if (*first != EVD_IMPORTED_NONE || (names[1].size_bytes == 0 && sheet->rows[at].filled > 1)) return true;
        *first = at;
    }
    return false;
}

static bool is_numbered_time(const struct evd_sheet_column *column) {
    const struct evd_text digit = column->heading->digit;
    if (digit.size_bytes == 0) return false;
    const size_t at = (size_t)(digit.bytes - column->name.bytes);
    return evd_ascii_lower(char_at(column->name, at - 1)) == 't' && !is_letter(char_at(column->name, at - 2));
}

/* With a row for each arm and its one N, the digits in "Mean T1" and "Mean T2" number measurements and not arms. */
static void name_measurements(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet, bool has_several_rows) {
    bool has_arm = false, has_size = false;
    EACH_COLUMN(column, sheet) {
        const bool has_key = key_of(column->heading).size_bytes > 0;
        if (evd_holds_number(column->role) && column->heading->side == EVD_SIDE_CONTROL) return;
        if (column->role == EVD_HOLDS_PARTICIPANTS && has_key && !is_numbered_time(column)) return;
        has_arm |= column->role == EVD_HOLDS_ARM && column->heading->digit.size_bytes == 0;
        has_size |= column->role == EVD_HOLDS_PARTICIPANTS;
    }
    EACH_COLUMN(column, sheet) {
        struct evd_heading *heading = column->heading;
        if (!has_arm || !has_size || !has_several_rows || !evd_holds_number(column->role) ||
            heading->digit.size_bytes == 0)
            continue;
        const struct evd_text name = heading->rest.size_bytes > 0 ? heading->rest : heading->event;
        heading->rest = strip(evd_text_print(reader->arena, EVD_TEXT_FMT " %s" EVD_TEXT_FMT, EVD_TEXT_ARG(name),
                                             heading->side == EVD_SIDE_TREATMENT ? "T"
                                             : name.size_bytes > 0               ? ""
                                                                                 : "Outcome ",
                                             EVD_TEXT_ARG(heading->digit)));
        heading->digit = EVD_TEXT("");
        heading->side = EVD_SIDE_NONE;
    }
}

/* Is it one of a pair such as "Pain control" and "Pain treatment", or a control beside an intervention? */
static bool has_counterpart(const struct evd_result_sheet *sheet, const struct evd_sheet_column *value) {
    EACH_COLUMN(column, sheet) {
        if (!evd_holds_arm_value(column->role) || key_of(column->heading).size_bytes == 0 ||
            evd_text_equal(key_of(column->heading), key_of(value->heading)))
            continue;
        if (have_same_rest(column, value) ||
            (column->heading->side == EVD_SIDE_TREATMENT && column->heading->side_after_rest.size_bytes == 0))
            return true;
    }
    return false;
}

/* Otherwise "Tight control" and "Early treatment" are names, which do not say what the control is. */
static void restore_arm_names(struct evd_result_sheet *sheet, struct evd_arena *arena) {
    EACH_COLUMN(column, sheet)
    if (evd_holds_arm_value(column->role) && column->heading->side != EVD_SIDE_NONE && has_counterpart(sheet, column))
        return;
    EACH_COLUMN(column, sheet) {
        struct evd_heading *heading = column->heading;
        if (!evd_holds_number(column->role) || heading->side_after_rest.size_bytes == 0 ||
            heading->digit.size_bytes > 0)
            continue;
        heading->rest = evd_text_print(arena, EVD_TEXT_FMT " " EVD_TEXT_FMT, EVD_TEXT_ARG(heading->rest),
                                       EVD_TEXT_ARG(heading->side_after_rest));
        heading->side = EVD_SIDE_NONE;
    }
}

static void find_groups(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    read_short_names(sheet);
    drop_unnamed_values(sheet);
    const bool has_several_rows = has_several_rows_of_a_study(reader, sheet);
    name_measurements(reader, sheet, has_several_rows);
    restore_arm_names(sheet, reader->arena);
    EACH_COLUMN(column, sheet)
    if (evd_holds_number(column->role) && column->role != EVD_HOLDS_ESTIMATE && key_of(column->heading).size_bytes > 0)
        column->group = evd_sheet_group(sheet, key_of(column->heading), reader->arena);
    if (evd_sheet_count_groups_with_values(sheet, NULL) == 0) number_repeats(sheet, reader->arena);
    attach_bare_columns(sheet);
    size_t arm_values =
        count_role(sheet, EVD_HOLDS_EVENTS) + count_role(sheet, EVD_HOLDS_MEAN) + count_role(sheet, EVD_HOLDS_MEDIAN);
    bool has_arm_rows = arm_values > 0 &&
                        count_role(sheet, EVD_HOLDS_ARM) + count_role(sheet, EVD_HOLDS_IS_CONTROL) > 0 &&
                        has_several_rows;
    if (!pair_means(reader, sheet, has_arm_rows) &&
        (!has_arm_rows || evd_sheet_count_groups_with_values(sheet, NULL) > 0))
        name_groups(sheet, reader->arena);
    bool is_wide = evd_sheet_count_groups_with_values(sheet, NULL) > 1;
    bool names_pair = count_role(sheet, EVD_HOLDS_ARM) == 2 && count_role(sheet, EVD_HOLDS_ESTIMATE) > 0;
    if (is_wide) take_arm_names(reader, sheet);
    EACH_COLUMN(column, sheet) {
        if (column->role != EVD_HOLDS_ARM && column->role != EVD_HOLDS_IS_CONTROL) continue;
        const struct evd_text key = key_of(column->heading);
        bool names_group = column->role == EVD_HOLDS_ARM && key.size_bytes > 0 && column->shape == EVD_SHAPE_TEXT;
        if ((is_wide || names_pair) && names_group)
            column->group = evd_sheet_group(sheet, key, reader->arena);
        else if (is_wide || !has_arm_rows)
            column->role = EVD_HOLDS_CHARACTERISTIC;
    }
}

/* A person's choices. */

static bool has_word(struct evd_text words, struct evd_text word) {
    for (; words.size_bytes > 0; words = tail(words, until(words, " ").size_bytes + 1))
        if (evd_text_equal_ignoring_case(until(words, " "), word)) return true;
    return false;
}

static struct evd_text common_words(struct evd_text a, struct evd_text b, struct evd_arena *arena) {
    struct evd_buffer common;
    evd_buffer_init(&common, arena, a.size_bytes + 1);
    for (; a.size_bytes > 0; a = tail(a, until(a, " ").size_bytes + 1))
        if (has_word(b, until(a, " "))) evd_buffer_print(&common, EVD_TEXT_FMT " ", EVD_TEXT_ARG(until(a, " ")));
    return strip(evd_buffer_text(&common));
}

static bool is_unpaired(const struct evd_result_sheet *sheet, const struct evd_sheet_column *value) {
    EACH_COLUMN(column, sheet)
    if (column->role == value->role && column->group != 0 && column->group != value->group &&
        have_same_rest(column, value))
        return false;
    return evd_holds_arm_value(value->role) && value->group != 0;
}

static void rename_outcome(struct evd_result_sheet *sheet, const struct evd_sheet_column *value, struct evd_text name) {
    const struct evd_text former = value->heading->rest;
    EACH_COLUMN(column, sheet)
    if (column->group == value->group && evd_holds_number(column->role) &&
        evd_text_equal_ignoring_case(column->heading->rest, former))
        column->heading->rest = name;
}

/* Once a person has put `oa_grip_mean` and `con_grip_mean` in two arms, only the words that they share name an outcome.
 */
static void pair_chosen_values(struct evd_result_sheet *sheet, struct evd_arena *arena) {
    size_t unnamed = 0;
    EACH_COLUMN(value, sheet) {
        if (!value->is_chosen || !is_unpaired(sheet, value)) continue;
        const struct evd_sheet_column *partner = NULL;
        struct evd_text name = EVD_TEXT("");
        EACH_COLUMN(column, sheet) {
            if (column->role != value->role || column->group == value->group || !is_unpaired(sheet, column)) continue;
            const struct evd_text common = common_words(value->heading->rest, column->heading->rest, arena);
            if (partner != NULL && common.size_bytes <= name.size_bytes) continue;
            partner = column;
            name = common;
        }
        if (partner == NULL) continue;
        if (name.size_bytes == 0 && unnamed++ > 0) name = evd_text_print(arena, "Outcome %zu", unnamed);
        rename_outcome(sheet, partner, name);
        rename_outcome(sheet, value, name);
    }
}

/* Two means that a person gave one arm, under headings that say nothing, are those of two outcomes. */
static void number_chosen_repeats(struct evd_result_sheet *sheet, struct evd_arena *arena) {
    size_t counts[EVD_SHEET_GROUPS + 1][EVD_COLUMN_ROLES] = {{0}};
    EACH_COLUMN(column, sheet) {
        if (!column->is_chosen || !evd_holds_number(column->role) || column->heading->rest.size_bytes > 0 ||
            column->heading->event.size_bytes > 0 || column->heading->score != 0)
            continue;
        const size_t count = ++counts[column->group][column->role];
        if (count > 1) column->heading->rest = evd_text_print(arena, "Outcome %zu", count);
    }
}

/* The next column of the arm from `from` on: a value that the role goes with, or else one of that role that names no
 * outcome. */
static struct evd_sheet_column *next_of(const struct evd_result_sheet *sheet, size_t from,
                                        const struct evd_sheet_column *like, bool is_value) {
    for (; from < sheet->column_count; from++) {
        struct evd_sheet_column *column = &sheet->columns[from];
        if (column->group == like->group &&
            (is_value ? evd_holds_value(column->role) && evd_role_goes_with(like->role, column->role)
                      : column->role == like->role && column->heading->rest.size_bytes == 0))
            return column;
    }
    return NULL;
}

/* Where an arm's values alternate with its columns of one role, as in "Pain, SD, Sleep, SD", each has its own. */
static bool alternates(const struct evd_result_sheet *sheet, const struct evd_sheet_column *first) {
    const struct evd_sheet_column *own = first, *value = next_of(sheet, 0, first, true);
    const bool follows = value != NULL && value < own;
    size_t count = 0;
    for (; own != NULL && value != NULL; count++) {
        const size_t end = (follows ? own : value)->index;
        if ((value < own) != follows) return false;
        own = next_of(sheet, own->index + 1, first, false);
        value = next_of(sheet, value->index + 1, first, true);
        if ((own != NULL && own->index < end) || (value != NULL && value->index < end)) return false;
    }
    return count > 1 && own == NULL && value == NULL;
}

static void pair_repeated_columns(struct evd_result_sheet *sheet) {
    EACH_COLUMN(first, sheet) {
        if (first->role < EVD_HOLDS_PARTICIPANTS || first->heading->score != 0 ||
            next_of(sheet, 0, first, false) != first || !alternates(sheet, first))
            continue;
        const struct evd_sheet_column *value = next_of(sheet, 0, first, true);
        for (struct evd_sheet_column *own = first; own != NULL && value != NULL;
             own = next_of(sheet, own->index + 1, first, false)) {
            own->heading->rest = value->heading->rest;
            if (own->heading->score == 0) own->heading->score = value->heading->score;
            value = next_of(sheet, value->index + 1, first, true);
        }
    }
}

void evd_sheet_find_groups(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    find_groups(reader, sheet);
    evd_sheet_apply_choices(reader, sheet);
    pair_repeated_columns(sheet);
    number_chosen_repeats(sheet, reader->arena);
    pair_chosen_values(sheet, reader->arena);
}
