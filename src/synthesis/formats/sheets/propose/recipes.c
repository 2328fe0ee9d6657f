/* Writes the drafts as recipes, with all that the headings say about their columns. */
#include "evidenced/base/array.h"
#include "synthesis/formats/sheets/propose/propose.h"

#include <assert.h>

enum { MOST_MAPPED = 200 };

#define HAS(set, role) (((set)&EVD_COLUMN_BIT(EVD_HOLDS_##role)) != 0)

struct writing {
    struct evd_sheet_reader *reader;
    const struct evd_result_sheet *sheet;
    const struct evd_sheet_draft *draft;
    struct evd_recipe *recipe;
};

static struct evd_recipe_part *add_column(const struct writing *writing, struct evd_recipe_slots *slots, int role,
                                          const struct evd_sheet_column *column) {
    return evd_recipe_add_part(&slots->of[role], (struct evd_recipe_part){.column = column->index},
                               writing->reader->arena);
}

static struct evd_recipe_part *add_text(const struct writing *writing, struct evd_recipe_slots *slots, int role,
                                        struct evd_text text) {
    return evd_recipe_add_part(&slots->of[role], (struct evd_recipe_part){.kind = EVD_PART_TEXT, .text = text},
                               writing->reader->arena);
}

/* Measures. */

static struct evd_scale scale_in(struct evd_text text, struct evd_arena *arena) {
    const struct evd_arena_mark mark = evd_arena_mark(arena);
    const struct evd_heading heading = evd_heading_read(text, (struct evd_heading_context){0}, arena);
    evd_arena_rewind(arena, mark);
    return (struct evd_scale){.measure = heading.measure, .is_log = heading.is_log};
}

bool evd_sheet_is_measure(struct evd_text text, struct evd_arena *arena) {
    return scale_in(text, arena).measure != 0;
}

static void add_pair(const struct evd_sheet_reader *reader, struct evd_recipe_part *part, struct evd_recipe_pair pair) {
    struct evd_recipe_pair *map = EVD_NEW_ARRAY(reader->arena, struct evd_recipe_pair, part->map_count + 1);
    size_t at = 0;
    for (; at < part->map_count && evd_recipe_compare_values(&part->map[at], &pair) < 0; at++)
        map[at] = part->map[at];
    map[at] = pair;
    for (; at < part->map_count; at++)
        map[at + 1] = part->map[at];
    part->map_count++;
    part->map = map;
}

void evd_sheet_map_measures(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                            struct evd_recipe_part *part) {
    for (size_t at = sheet->first_data_row; at < sheet->row_count && part->map_count < MOST_MAPPED; at++) {
        const struct evd_text text = evd_sheet_text(&sheet->rows[at], &sheet->columns[part->column]);
        if (text.size_bytes == 0 || evd_scale_named(text).measure != 0 || evd_recipe_mapped(part, text) != NULL)
            continue;
        const struct evd_scale scale = scale_in(text, reader->arena);
        if (scale.measure != 0)
            add_pair(reader, part, (struct evd_recipe_pair){text, evd_scale_name(scale, reader->arena)});
    }
}

/* The slots that all of a sheet's recipes share. */

static bool takes_several_columns(int role) {
    return (role >= EVD_HOLDS_OUTCOME && role <= EVD_HOLDS_UNIT) || role == EVD_HOLDS_SCORE ||
           role == EVD_HOLDS_EXCLUSION;
}

/* A column has such a role unasked only if all its values explain themselves, so nothing is asked about them. */
static void map_plain_values(const struct writing *writing, const struct evd_sheet_column *column,
                             struct evd_recipe_part *part) {
    const struct evd_result_sheet *sheet = writing->sheet;
    for (size_t at = sheet->first_data_row; at < sheet->row_count && part->map_count < MOST_MAPPED; at++) {
        const struct evd_text text = evd_sheet_text(&sheet->rows[at], column),
                              plain = evd_text_from(evd_sheet_plain_meaning(column->role, text));
        if (plain.size_bytes > 0 && evd_recipe_mapped(part, text) == NULL)
            add_pair(writing->reader, part, (struct evd_recipe_pair){text, plain});
    }
    if (column->role != EVD_HOLDS_IS_CONTROL)
        add_pair(writing->reader, part, (struct evd_recipe_pair){EVD_TEXT("*"), EVD_TEXT("none")});
}

static void add_role(const struct writing *writing, struct evd_recipe_slots *slots, int role) {
    const struct evd_sheet_column *first = writing->sheet->by_role[role];
    if (first == NULL) return;
    struct evd_recipe_part *part = add_column(writing, slots, role, first);
    if (role == EVD_HOLDS_MEASURE) evd_sheet_map_measures(writing->reader, writing->sheet, part);
    if (!first->is_chosen && (role == EVD_HOLDS_DIRECTION || role == EVD_HOLDS_SCORE || role == EVD_HOLDS_IS_CONTROL))
        map_plain_values(writing, first, part);
    EACH_COLUMN(column, writing->sheet)
    if (takes_several_columns(role) && first->is_chosen && column > first && column->is_chosen &&
        (int)column->role == role && column->group == 0 && slots->of[role].count + 2 < EVD_RECIPE_PARTS)
        (void)add_column(writing, slots, role, column);
}

/* Numbers. */

static void add_name(const struct writing *writing, struct evd_texts *names, bool is_named, const char *name) {
    if (is_named) *EVD_SHEET_APPEND(writing->reader, names->items, names->count) = evd_text_from(name);
}

static void describe_cells(const struct writing *writing, const struct evd_sheet_column *column) {
    const struct evd_heading *heading = column->heading;
    const uint64_t named = heading->numbers;
    const bool has_two = column->shapes[EVD_SHAPE_WITH_SPREAD] > 0,
               has_three = column->shapes[EVD_SHAPE_WITH_INTERVAL] > 0;
    struct evd_texts names = {0};
    if (column->role == EVD_HOLDS_EVENTS) {
        const bool has_percent = has_two && heading->is_percent;
        add_name(writing, &names, has_percent && heading->has_percent_first, "percent");
        add_name(writing, &names, true, "events");
        add_name(writing, &names, column->has_unclear_fraction, "unclear");
        add_name(writing, &names, has_percent && !heading->has_percent_first, "percent");
    } else {
        const bool is_median = column->role == EVD_HOLDS_MEAN && has_three && !HAS(named, MEAN) &&
                               (HAS(named, QUARTILES) || HAS(named, RANGE));
        add_name(writing, &names, true, is_median ? "median" : evd_role_id(column->role));
        add_name(writing, &names, has_two && HAS(named, SD), "sd");
        add_name(writing, &names, has_two && HAS(named, SE), "se");
        add_name(writing, &names, has_three && HAS(named, INTERVAL), "ciLower");
        add_name(writing, &names, has_three && HAS(named, INTERVAL), "ciUpper");
        add_name(writing, &names, has_three && HAS(named, QUARTILES), "q1");
        add_name(writing, &names, has_three && HAS(named, QUARTILES), "q3");
        add_name(writing, &names, has_three && HAS(named, RANGE), "minimum");
        add_name(writing, &names, has_three && HAS(named, RANGE), "maximum");
    }
    struct evd_compound compound;
    if (evd_compound_of(names, &compound))
        *EVD_SHEET_APPEND(writing->reader, writing->recipe->cells, writing->recipe->cell_count) =
            (struct evd_recipe_cell){column->index, names};
}

static bool may_have_spread(const struct evd_sheet_column *column) {
    return column != NULL && ((column->role >= EVD_HOLDS_SD && column->role <= EVD_HOLDS_INTERVAL) ||
                              (column->role == EVD_HOLDS_MEAN &&
                               column->shapes[EVD_SHAPE_WITH_SPREAD] + column->shapes[EVD_SHAPE_WITH_INTERVAL] > 0));
}

static void add_numbers(const struct writing *writing, struct evd_recipe_slots *slots, size_t group) {
    const struct evd_sheet_column *const *columns = writing->draft->columns[group];
    bool has_chosen_spread = false;
    for (int role = EVD_HOLDS_EVENTS; role < EVD_COLUMN_ROLES; role++)
        has_chosen_spread |=
            columns[EVD_HOLDS_MEAN] != NULL && may_have_spread(columns[role]) && columns[role]->is_chosen;
    for (int role = EVD_HOLDS_EVENTS; role < EVD_COLUMN_ROLES; role++) {
        const struct evd_sheet_column *column = columns[role];
        const bool is_lone_limit = (role == EVD_HOLDS_LOWER || role == EVD_HOLDS_UPPER) &&
                                   (columns[EVD_HOLDS_LOWER] == NULL || columns[EVD_HOLDS_UPPER] == NULL);
        if (column == NULL || is_lone_limit) continue;
        struct evd_recipe_part *part = add_column(writing, slots, role, column);
        if (has_chosen_spread && may_have_spread(column) && !column->is_chosen) part->marks |= EVD_PART_FALLBACK;
        if (column->heading->squares != 0) part->marks |= EVD_PART_MAYBE_SQUARED;
        if ((role == EVD_HOLDS_SE || role == EVD_HOLDS_VARIANCE) && column->heading->is_log)
            part->marks |= EVD_PART_OF_LOG;
        if (evd_holds_value(column->role)) describe_cells(writing, column);
    }
}

/* Empty for 95. */
static struct evd_text level_of(const struct evd_sheet_draft *draft, size_t group) {
    for (int role = EVD_HOLDS_EVENTS; role < EVD_COLUMN_ROLES; role++)
        if (draft->columns[group][role] != NULL && draft->columns[group][role]->heading->level.size_bytes > 0)
            return draft->columns[group][role]->heading->level;
    return EVD_TEXT("");
}

static size_t distance(const struct evd_sheet_column *a, const struct evd_sheet_column *b) {
    return a->index > b->index ? a->index - b->index : b->index - a->index;
}

/*
 * The column that says which kind of spread an arm has. If each arm has one, it is the one whose heading names the arm,
 * or else the one nearest to the arm's spread.
 */
static const struct evd_sheet_column *spread_kind_of(const struct writing *writing, size_t group) {
    static const enum evd_column_role roles[] = {EVD_HOLDS_SPREAD, EVD_HOLDS_SD, EVD_HOLDS_SE, EVD_HOLDS_VARIANCE,
                                                 EVD_HOLDS_MEAN};
    const struct evd_sheet_column *nearest = writing->sheet->by_role[EVD_HOLDS_SPREAD_KIND], *spread = NULL;
    const enum evd_side side = writing->sheet->groups[group].side;
    for (size_t i = 0; i < EVD_COUNT_OF(roles) && spread == NULL; i++)
        spread = writing->draft->columns[group][roles[i]];
    if (nearest == NULL || spread == NULL) return nearest;
    EACH_COLUMN(column, writing->sheet) {
        if (column->role != EVD_HOLDS_SPREAD_KIND) continue;
        const int order =
            side == EVD_SIDE_NONE ? 0 : (column->heading->side == side) - (nearest->heading->side == side);
        if (order > 0 || (order == 0 && distance(column, spread) < distance(nearest, spread))) nearest = column;
    }
    return nearest;
}

/* Arms. */

static bool has_results(const struct evd_sheet_draft *draft, size_t group) {
    const struct evd_sheet_column *const *columns = draft->columns[group];
    return columns[EVD_HOLDS_EVENTS] != NULL || columns[EVD_HOLDS_MEAN] != NULL || columns[EVD_HOLDS_MEDIAN] != NULL;
}

static size_t count_arms(const struct evd_sheet_draft *draft) {
    size_t count = 0;
    for (size_t group = 1; group <= EVD_SHEET_GROUPS; group++)
        count += has_results(draft, group);
    return count;
}

static bool has_columns(const struct evd_sheet_draft *draft, size_t group) {
    for (int role = EVD_HOLDS_ARM; role < EVD_COLUMN_ROLES; role++)
        if (draft->columns[group][role] != NULL) return true;
    return false;
}

/* Is it one of a sheet's two arms side by side, of which one is the control? Its estimates compare those. */
static bool is_of_pair(const struct evd_result_sheet *sheet, size_t wanted) {
    size_t found[2] = {0, 0}; /* by whether it is the control */
    EACH_COLUMN(column, sheet) {
        if (column->group == 0 || !evd_holds_value(column->role)) continue;
        size_t *slot = &found[sheet->groups[column->group].side == EVD_SIDE_CONTROL];
        if (*slot != 0 && *slot != column->group) return false;
        *slot = column->group;
    }
    return found[0] != 0 && found[1] != 0 && (wanted == found[0] || wanted == found[1]);
}

static void add_arm(const struct writing *writing, size_t group, bool is_named) {
    const struct evd_sheet_column *names = writing->draft->columns[group][EVD_HOLDS_ARM],
                                  *kind = spread_kind_of(writing, group);
    const struct evd_text level = level_of(writing->draft, group);
    struct evd_recipe_slots *arm = EVD_SHEET_APPEND(writing->reader, writing->recipe->arms, writing->recipe->arm_count);
    if (names != NULL) (void)add_column(writing, arm, EVD_HOLDS_ARM, names);
    if (is_named)
        add_text(writing, arm, EVD_HOLDS_ARM, writing->sheet->groups[group].name)->marks =
            names != NULL ? EVD_PART_FALLBACK : 0;
    add_numbers(writing, arm, group);
    if (!has_results(writing->draft, group)) return;
    if (kind != spread_kind_of(writing, 0)) (void)add_column(writing, arm, EVD_HOLDS_SPREAD_KIND, kind);
    if (!evd_text_equal(level, level_of(writing->draft, 0)))
        (void)add_text(writing, arm, EVD_HOLDS_CI_LEVEL, level.size_bytes > 0 ? level : EVD_TEXT("95"));
}

static void add_arms(const struct writing *writing) {
    static const char *const answers[] = {
        [EVD_SIDE_NONE] = "unknown", [EVD_SIDE_TREATMENT] = "no", [EVD_SIDE_CONTROL] = "yes"};
    const struct evd_result_sheet *sheet = writing->sheet;
    struct evd_recipe *recipe = writing->recipe;
    enum evd_side sides[EVD_SHEET_GROUPS];
    bool has_sides = false;
    assert(recipe->arm_count == 0);
    for (size_t group = 1; group <= sheet->group_count; group++) {
        const bool is_named = has_results(writing->draft, group) ||
                              (writing->draft->columns[0][EVD_HOLDS_ESTIMATE] != NULL && is_of_pair(sheet, group));
        if (!is_named && !has_columns(writing->draft, group)) continue;
        sides[recipe->arm_count] = sheet->groups[group].side;
        has_sides |= is_named || sheet->groups[group].side == EVD_SIDE_CONTROL;
        add_arm(writing, group, is_named);
    }
    bool is_usual = recipe->arm_count > 1;
    for (size_t i = 0; i < recipe->arm_count && has_sides; i++)
        is_usual &= sides[i] == (i + 1 < recipe->arm_count ? EVD_SIDE_TREATMENT : EVD_SIDE_CONTROL);
    for (size_t i = 0; i < recipe->arm_count && !is_usual; i++)
        (void)add_text(writing, &recipe->arms[i], EVD_HOLDS_IS_CONTROL, evd_text_from(answers[sides[i]]));
}

/* With a row for each arm, the arm's slots move to the one entry of `arms`. */
static void set_row_arm_apart(const struct writing *writing) {
    struct evd_recipe *recipe = writing->recipe;
    struct evd_recipe_source *of = recipe->slots.of;
    if (recipe->arm_count > 0 || of[EVD_HOLDS_ARM].count + of[EVD_HOLDS_IS_CONTROL].count == 0 ||
        !has_results(writing->draft, 0) || of[EVD_HOLDS_ESTIMATE].count > 0)
        return;
    struct evd_recipe_slots *arm = EVD_SHEET_APPEND(writing->reader, recipe->arms, recipe->arm_count);
    for (int role = 0; role < EVD_COLUMN_ROLES; role++) {
        if (role != EVD_HOLDS_IS_CONTROL && !evd_role_may_have_arm((enum evd_column_role)role)) continue;
        arm->of[role] = of[role];
        of[role] = (struct evd_recipe_source){0};
    }
}

/* Recipes. */

/* Does an earlier draft of the same outcome have two arms' numbers? */
static bool follows_pair(const struct evd_result_sheet *sheet, const struct evd_sheet_draft *draft) {
    for (const struct evd_sheet_draft *other = sheet->drafts; other < draft; other++)
        if (other->outcome.size_bytes == 0 && count_arms(other) > 1) return true;
    return false;
}

/* Nothing in such a sheet is a risk, and a response ratio is abbreviated like a risk ratio. */
static bool has_only_means(const struct evd_result_sheet *sheet) {
    uint64_t roles = 0;
    EACH_COLUMN(column, sheet)
    roles |= EVD_COLUMN_BIT(column->role);
    return HAS(roles, MEAN) && !HAS(roles, EVENTS);
}

static void add_estimate(const struct writing *writing) {
    const struct evd_sheet_draft *draft = writing->draft;
    const struct evd_sheet_column *estimate = draft->columns[0][EVD_HOLDS_ESTIMATE];
    struct evd_recipe_slots *slots = &writing->recipe->slots;
    if (estimate == NULL) return;
    const struct evd_heading *heading = estimate->heading;
    const struct evd_text measure = evd_scale_name(
        (struct evd_scale){.measure = heading->measure, .is_log = heading->is_log}, writing->reader->arena);
    unsigned *marks = &slots->of[EVD_HOLDS_ESTIMATE].parts->marks;
    add_role(writing, slots, EVD_HOLDS_MEASURE);
    if (heading->is_analysis_scale && heading->measure == 0 && slots->of[EVD_HOLDS_MEASURE].count > 0)
        *marks |= EVD_PART_MAYBE_LOG;
    const bool has_column = slots->of[EVD_HOLDS_MEASURE].count > 0;
    const bool may_be_of_means = !has_column && heading->measure == EVD_EFFECT_RR && has_only_means(writing->sheet);
    if (measure.size_bytes > 0)
        add_text(writing, slots, EVD_HOLDS_MEASURE, measure)->marks = may_be_of_means ? EVD_PART_MAYBE_OF_MEANS : 0;
    if (has_column && heading->is_log && heading->measure != 0)
        (void)add_text(writing, slots, EVD_HOLDS_MEASURE, EVD_TEXT("log"));
    if (!contains(draft->outcome, "crude") && !contains(draft->outcome, "unadjusted"))
        add_role(writing, slots, EVD_HOLDS_ADJUSTED_FOR);
    if (draft->is_further && draft != writing->sheet->drafts) *marks |= EVD_PART_LENIENT;
    if (!follows_pair(writing->sheet, draft)) return;
    if (draft->stands_apart && !estimate->is_chosen) *marks |= EVD_PART_LENIENT;
    /* An unnamed estimate after the arms' numbers was computed from those. */
    if (!draft->stands_apart && draft->outcome.size_bytes == 0 && count_arms(draft) == 0) *marks |= EVD_PART_FALLBACK;
}

static void name_outcome(const struct writing *writing) {
    const struct evd_sheet_draft *draft = writing->draft;
    const struct evd_text name = evd_imported_name_fit(draft->outcome, EVD_SHEET_NAME_BYTES, writing->reader->arena);
    size_t count = 0;
    for (size_t at = 0; at < writing->sheet->draft_count; at++)
        count += !writing->sheet->drafts[at].is_further;
    if (name.size_bytes > 0 && (count > 1 || draft->is_further))
        (void)add_text(writing, &writing->recipe->slots, EVD_HOLDS_OUTCOME, name);
    else if (!is_listed(name, "|adjusted|adj|unadjusted|crude|fully adjusted|multivariable|multivariate|reported|raw"))
        writing->recipe->likely_outcome = name;
}

static bool describes_design(const struct evd_sheet_column *column) {
    return column->role == EVD_HOLDS_CHARACTERISTIC && !column->is_chosen &&
           (contains(column->name, "design") || equals(column->name, "study type"));
}

static struct evd_recipe *recipe_of(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                    const struct evd_sheet_draft *draft, int64_t first_row) {
    struct evd_recipe *recipe = EVD_NEW(reader->arena, struct evd_recipe);
    const struct writing writing = {reader, sheet, draft, recipe};
    const struct evd_sheet_column *kind = spread_kind_of(&writing, 0);
    const struct evd_text level = level_of(draft, 0);
    recipe->sheet = sheet->outer;
    recipe->first_row = first_row;
    recipe->last_row = sheet->is_cut_off ? sheet->rows[sheet->row_count - 1].number : 0;
    if (draft->score != 0)
        (void)add_text(&writing, &recipe->slots, EVD_HOLDS_SCORE,
                       evd_text_from(draft->score == EVD_SCORE_CHANGE ? "change" : "final"));
    for (int role = EVD_HOLDS_STUDY; role <= EVD_HOLDS_ARM; role++)
        if (evd_role_is_slot((enum evd_column_role)role) && role != EVD_HOLDS_SPREAD_KIND &&
            role != EVD_HOLDS_MEASURE && role != EVD_HOLDS_ADJUSTED_FOR)
            add_role(&writing, &recipe->slots, role);
    EACH_COLUMN(column, sheet)
    if (describes_design(column) && recipe->slots.of[EVD_HOLDS_DESIGN].count < EVD_RECIPE_PARTS)
        add_column(&writing, &recipe->slots, EVD_HOLDS_DESIGN, column)->marks = EVD_PART_LENIENT;
    if (kind != NULL) (void)add_column(&writing, &recipe->slots, EVD_HOLDS_SPREAD_KIND, kind);
    if (level.size_bytes > 0) (void)add_text(&writing, &recipe->slots, EVD_HOLDS_CI_LEVEL, level);
    name_outcome(&writing);
    add_numbers(&writing, &recipe->slots, 0);
    add_estimate(&writing);
    add_arms(&writing);
    set_row_arm_apart(&writing);
    return recipe;
}

struct evd_recipes evd_sheet_propose_recipes(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet) {
    static const struct evd_sheet_draft without_numbers;
    struct evd_recipes recipes = {0};
    int64_t first_row = 0; /* a title can be among the data, and above the headings */
    for (size_t at = 0; at < sheet->first_data_row; at++)
        if (sheet->rows[at].number >= first_row) first_row = sheet->rows[at].number + 1;
    for (size_t at = 0; at < sheet->draft_count; at++) {
        struct evd_recipe *recipe = recipe_of(reader, sheet, &sheet->drafts[at], first_row);
        recipe->number = reader->recipes.count;
        *EVD_SHEET_APPEND(reader, recipes.items, recipes.count) = recipe;
        *EVD_SHEET_APPEND(reader, reader->recipes.items, reader->recipes.count) = recipe;
    }
    if (recipes.count == 0)
        *EVD_SHEET_APPEND(reader, recipes.items, recipes.count) = recipe_of(reader, sheet, &without_numbers, first_row);
    return recipes;
}

/* NULL if a column names its outcomes, or nothing does. */
static struct evd_text *fixed_outcome(const struct evd_recipe *recipe) {
    const struct evd_recipe_source source = recipe->slots.of[EVD_HOLDS_OUTCOME];
    return source.count == 1 && source.parts->kind == EVD_PART_TEXT ? &source.parts->text : NULL;
}

/* The sheets may be exposures or populations, which equal headings must not join. */
static void add_names_of_tables(struct evd_sheet_reader *reader) {
    const struct evd_recipes recipes = reader->recipes;
    for (size_t i = 0; i < recipes.count; i++) {
        const struct evd_text *name = fixed_outcome(recipes.items[i]);
        if (name == NULL) continue;
        size_t *table = evd_sheet_position(reader, &reader->positions.fixed_outcome, name, 1);
        if (*table == EVD_IMPORTED_NONE) *table = recipes.items[i]->yield.table;
        if (*table != recipes.items[i]->yield.table)
            *evd_sheet_position(reader, &reader->positions.shared_outcome, name, 1) = i;
    }
    for (size_t i = 0; i < recipes.count; i++) {
        struct evd_recipe *recipe = recipes.items[i];
        struct evd_text *name = fixed_outcome(recipe);
        if (name == NULL ||
            *evd_sheet_position(reader, &reader->positions.shared_outcome, name, 1) == EVD_IMPORTED_NONE)
            continue;
        recipe->former_outcome = *name;
        *name = evd_sheet_name(reader, evd_text_print(reader->arena, EVD_TEXT_FMT ", " EVD_TEXT_FMT,
                                                      EVD_TEXT_ARG(reader->review.tables[recipe->yield.table].name),
                                                      EVD_TEXT_ARG(*name)));
    }
}

void evd_sheet_finish_proposals(struct evd_sheet_reader *reader) {
    static struct evd_imported_option options[] = {OPTION("confirm", "Each has the right columns")};
    if (reader->recipes.count < 2) return;
    /* An existing form lists its outcomes, and the headings name those. */
    if (!reader->file->needs_outcome_names) add_names_of_tables(reader);
    const struct evd_imported_question question = {
        .id = EVD_TEXT("recipes"), DOUBT(options, 0), .changes_no_number = true, .proposal = options[0].value};
    (void)evd_sheet_askf(reader, question,
                         "The headings suggest %zu recipes, which say which columns make a result. Are they right?",
                         reader->recipes.count);
}
