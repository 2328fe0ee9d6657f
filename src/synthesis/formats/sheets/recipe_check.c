/* What makes a recipe usable, apart from the file that it is for. */
#include "synthesis/formats/sheets/recipe.h"

#include "evidenced/base/array.h"
#include "formats/scan.h"

/* The values that a slot of meanings takes. NULL for a slot of names or numbers. */
static const char *meanings_of(enum evd_column_role role, enum evd_part_kind kind) {
    if (role == EVD_HOLDS_DIRECTION) return "lower|higher|none";
    if (role == EVD_HOLDS_SCORE) return "final|change|baseline|none";
    if (role == EVD_HOLDS_SPREAD_KIND) return "sd|se|variance|halfCi|fullCi|heading|other";
    if (role == EVD_HOLDS_EXCLUSION) return "keep|leaveOut";
    if (role == EVD_HOLDS_DESIGN) return "parallel|cluster|crossover|cohort|caseControl|crossSectional|other";
    if (role != EVD_HOLDS_IS_CONTROL) return NULL;
    return kind == EVD_PART_TEXT ? "yes|no|unknown" : "control|treatment|yes|no";
}

static const char *meaning_fault(enum evd_column_role role, enum evd_part_kind kind, struct evd_text meaning,
                                 const struct evd_review_file *file) {
    static const char *const faults[EVD_COLUMN_ROLES] = {
        [EVD_HOLDS_DESIGN] = "a design is parallel, cluster, crossover, cohort, caseControl, crossSectional or other",
        [EVD_HOLDS_DIRECTION] = "a direction is lower, higher or none",
        [EVD_HOLDS_SCORE] = "a score is final, change, baseline or none",
        [EVD_HOLDS_SPREAD_KIND] = "a kind of spread is sd, se, variance, halfCi, fullCi, heading or other",
        [EVD_HOLDS_EXCLUSION] = "an exclusion is keep or leaveOut",
        [EVD_HOLDS_IS_CONTROL] = "its text is yes, no or unknown, and a map gives control or treatment"};
    if (role == EVD_HOLDS_MEASURE) {
        const struct evd_scale scale = evd_scale_named(meaning);
        if (scale.is_ratio_of_means && !file->takes_ratios_of_means) return "this project cannot hold a ratio of means";
        return scale.measure != 0 || (scale.is_log && kind == EVD_PART_TEXT)
                   ? NULL
                   : "a measure is MD, SMD, RD, OR, RR, HR, IRR, ROM, ZCOR, or a ratio's logarithm such as logOR";
    }
    if (role == EVD_HOLDS_CI_LEVEL) {
        const struct evd_text whole = until(meaning, ".%");
        return span_digits(whole) == 2 && whole.size_bytes == 2 && whole.bytes[0] >= '5' &&
                       span(meaning, "0123456789.%") == meaning.size_bytes
                   ? NULL
                   : "a level is a percentage from 50 to 99.9, such as 90";
    }
    const char *meanings = meanings_of(role, kind);
    return meanings == NULL || is_listed(meaning, meanings) ? NULL : faults[role];
}

static bool joins_names(enum evd_column_role role) {
    return role == EVD_HOLDS_STUDY || role == EVD_HOLDS_ARM || (role >= EVD_HOLDS_OUTCOME && role <= EVD_HOLDS_UNIT);
}

static bool takes_several(enum evd_column_role role) {
    return joins_names(role) || role == EVD_HOLDS_DESIGN || role == EVD_HOLDS_SCORE ||
           (role >= EVD_HOLDS_EXCLUSION && role <= EVD_HOLDS_CI_LEVEL);
}

static bool takes_only_cells(enum evd_column_role role) {
    return evd_holds_number(role) || (role > EVD_HOLDS_STUDY && role <= EVD_HOLDS_ICC && role != EVD_HOLDS_DESIGN);
}

static const char *part_fault(enum evd_column_role role, const struct evd_recipe_part *part,
                              const struct evd_review_file *file) {
    if (takes_only_cells(role) && (part->kind != EVD_PART_COLUMN || part->map_count > 0))
        return "it takes a column as it is, without a map";
    if (role == EVD_HOLDS_EXCLUSION && part->kind != EVD_PART_COLUMN) return "it takes a column";
    if (part->kind == EVD_PART_TITLE && !joins_names(role)) return "only a name can come from the title";
    const char *fault = part->kind == EVD_PART_TEXT ? meaning_fault(role, part->kind, part->text, file) : NULL;
    for (size_t i = 0; i < part->map_count && fault == NULL; i++)
        fault = meaning_fault(role, part->kind, part->map[i].meaning, file);
    return fault;
}

const char *evd_recipe_source_fault(enum evd_column_role role, struct evd_recipe_source source, bool is_of_arm,
                                    const struct evd_review_file *file) {
    const bool may_be_arms = (role >= EVD_HOLDS_ARM && role != EVD_HOLDS_ESTIMATE) || role == EVD_HOLDS_IS_CONTROL ||
                             role == EVD_HOLDS_SPREAD_KIND || role == EVD_HOLDS_CI_LEVEL;
    if (is_of_arm && !may_be_arms) return "it is the same for all arms, so it belongs in `slots`";
    if (source.count > 1 && !takes_several(role)) return "it takes one source, not a list";
    const char *fault = NULL;
    for (size_t i = 0; i < source.count && fault == NULL; i++)
        fault = part_fault(role, &source.parts[i], file);
    return fault;
}

static uint64_t filled_in(const struct evd_recipe_slots *slots) {
    uint64_t filled = 0;
    for (int role = 0; role < EVD_COLUMN_ROLES; role++)
        if (slots->of[role].count > 0) filled |= EVD_COLUMN_BIT(role);
    return filled;
}

#define BIT(role) EVD_COLUMN_BIT(EVD_HOLDS_##role)
#define VALUES                                                                                                         \
    (BIT(EVENTS) | BIT(MEAN) | BIT(MEDIAN) | BIT(PROPORTION) | BIT(ESTIMATE) | BIT(CORRELATION) | BIT(TRUE_POSITIVES))

/* A value without its spread is no fault: a cell may hold both, and a review may borrow an SD. */
static const char *numbers_fault(uint64_t filled) {
    static const struct {
        uint64_t given, needed; /* any of each */
        const char *fault;
    } rules[] = {{BIT(SD), BIT(MEAN), "an SD needs its mean"},
                 {BIT(SE) | BIT(SPREAD) | BIT(VARIANCE) | BIT(LOWER) | BIT(UPPER) | BIT(INTERVAL),
                  BIT(MEAN) | BIT(ESTIMATE), "a spread or a confidence limit needs its mean or its estimate"},
                 {BIT(LOWER), BIT(UPPER), "a lower limit needs the upper one"},
                 {BIT(UPPER), BIT(LOWER), "an upper limit needs the lower one"},
                 {BIT(NON_EVENTS) | BIT(PERSON_TIME), BIT(EVENTS), "it needs the events"},
                 {BIT(Q1) | BIT(Q3) | BIT(QUARTILES) | BIT(MINIMUM) | BIT(MAXIMUM) | BIT(RANGE), BIT(MEDIAN),
                  "quartiles and ranges need their median"},
                 {BIT(FALSE_POSITIVES) | BIT(FALSE_NEGATIVES) | BIT(TRUE_NEGATIVES), BIT(TRUE_POSITIVES),
                  "it needs the true positives"},
                 {BIT(PROPORTION), BIT(PARTICIPANTS), "a proportion needs its participants"}};
    for (size_t i = 0; i < EVD_COUNT_OF(rules); i++)
        if ((filled & rules[i].given) != 0 && (filled & rules[i].needed) == 0) return rules[i].fault;
    return NULL;
}

static const char *arm_fault(const struct evd_recipe_slots *arm, uint64_t common) {
    const uint64_t filled = filled_in(arm);
    if ((filled & VALUES) == 0 && (common & BIT(ESTIMATE)) == 0)
        return "an arm needs its events, mean, median or proportion";
    if (evd_recipe_part_of(arm->of[EVD_HOLDS_IS_CONTROL], EVD_PART_COLUMN) != NULL)
        return "a column can mark the control only where each arm has a row";
    return numbers_fault(filled);
}

const char *evd_recipe_fault(const struct evd_recipe *recipe, size_t *ret_arm) {
    const bool has_arm_rows = evd_recipe_has_arm_rows(recipe);
    const struct evd_recipe_source study = recipe->slots.of[EVD_HOLDS_STUDY];
    uint64_t common = filled_in(&recipe->slots), all = common;
    *ret_arm = 0;
    if (has_arm_rows && (common & filled_in(recipe->arms)) != 0) return "a slot is in both `slots` and `arms`";
    if (has_arm_rows) common |= filled_in(recipe->arms);
    if ((common & (BIT(AUTHOR) | BIT(TITLE))) == 0 && evd_recipe_part_of(study, EVD_PART_COLUMN) == NULL &&
        evd_recipe_part_of(study, EVD_PART_TITLE) == NULL)
        return "no column names the studies";
    for (size_t at = 0; at < recipe->arm_count; at++)
        all |= filled_in(&recipe->arms[at]);
    if ((all & VALUES) == 0)
        return "no column holds events, a mean, a median, a proportion, a correlation or an estimate. For effects "
               "from t, F, or values before and after, add columns for the estimate and its standard error";
    for (size_t at = 0; at < recipe->arm_count && !has_arm_rows; at++) {
        const char *fault = arm_fault(&recipe->arms[at], common);
        if (fault == NULL) continue;
        *ret_arm = at + 1;
        return fault;
    }
    const struct evd_recipe_part *measure = evd_recipe_part_of(recipe->slots.of[EVD_HOLDS_MEASURE], EVD_PART_TEXT);
    const uint64_t counts = BIT(EVENTS) | BIT(PROPORTION), means = BIT(MEAN) | BIT(MEDIAN);
    const bool converts_counts = equals(recipe->pool, "SMD") && recipe->arm_count > 0;
    const uint64_t pooled = is_listed(recipe->pool, "RR|OR|RD") ? counts : converts_counts ? counts | means : means;
    const bool may_be_given =
        (all & BIT(ESTIMATE)) != 0 &&
        (measure == NULL || recipe->slots.of[EVD_HOLDS_MEASURE].count > 1 || equals(measure->text, "log") ||
         evd_scale_named(measure->text).measure == evd_scale_named(recipe->pool).measure);
    if (recipe->pool.size_bytes > 0 && (all & pooled) == 0 && !may_be_given)
        return "its numbers cannot give the measure that it pools them as";
    return numbers_fault(common);
}

bool evd_choice_is_about_columns(const struct evd_imported_choice *choice) {
    const struct evd_text topic = until(choice->id, ":");
    if (!equals(topic, "column"))
        return is_listed(topic, "which|pair|means|spreadOwner|powers|oneArm|columns|recipes|hiddenColumns");
    const int role = evd_role_named(until(strip(choice->value), "@"));
    return role < EVD_COLUMN_ROLES && evd_role_is_slot((enum evd_column_role)role);
}
