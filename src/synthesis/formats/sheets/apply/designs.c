/*
 * A study's design, from words such as "Cluster RCT, not blinded".
 *
 * A text is read clause by clause. A clause states a design only if its other words are known not to change the
 * meaning. A design that is mentioned otherwise is in doubt, and is asked about without holding up the import.
 */
#include "synthesis/formats/sheets/apply/apply.h"

#include "evidenced/base/array.h"

enum design { PARALLEL, CLUSTER, CROSSOVER, COHORT, CASE_CONTROL, CROSS_SECTIONAL, OTHER, NONE };
enum { MOST_DOUBTS = 100 };

#define BIT(design)   (1U << (design))
#define OBSERVATIONAL (BIT(COHORT) | BIT(CASE_CONTROL) | BIT(CROSS_SECTIONAL))

/* In the order of enum design. */
static struct evd_imported_option options[] = {OPTION("parallel", "Parallel groups"),
                                               OPTION("cluster", "Cluster"),
                                               OPTION("crossover", "Crossover"),
                                               OPTION("cohort", "Cohort"),
                                               OPTION("caseControl", "Case-control"),
                                               OPTION("crossSectional", "Cross-sectional"),
                                               OPTION("other", "Other"),
                                               OPTION("none", "Leave it to the reviewer")};

static const char NEGATIONS[] = "no|not|non|without|never|neither|nor";
static const char HEDGES[] = "unclear|unknown|possibly|probably|maybe|partial|partly|optional";
static const char RANDOMISED[] = "rct|crct|randomised|randomized|randomisation|randomization";
static const char PREPOSITIONS[] = "in|of|with|without|within|at|among|from|on|and";
static const char NEUTRAL[] =
    "by|the|trial|study|design|survey|controlled|clinical|placebo|sham|group|groups|arm|arms|armed|single|double|"
    "triple|blind|blinded|unblinded|masked|assessor|open|label|multi|multicentre|multicenter|centre|center|pragmatic|"
    "pilot|phase|i|ii|iii|iv|two|three|four|x|period|way|sequence|stepped|wedge|factorial|stratified|matched|pair|"
    "quasi|inferiority|noninferiority|superiority|equivalence|prospective|retrospective|historical|longitudinal|"
    "observational|population|hospital|community|school|registry|based|birth|nested|analytical|descriptive";

/* Sets of designs. */
struct reading {
    unsigned stated, doubted;
    bool is_randomised, is_hedged;
};

/* The next run of letters, or empty at the end. */
static struct evd_text take_word(struct evd_text *rest) {
    while (rest->size_bytes > 0 && !is_letter(rest->bytes[0]))
        *rest = tail(*rest, 1);
    const struct evd_text word = head(*rest, span_letters(*rest));
    *rest = tail(*rest, word.size_bytes);
    return word;
}

/* The design whose name starts with this word. Takes its second word too. */
static enum design take_name(struct evd_text word, struct evd_text *rest) {
    static const struct {
        const char *first, *second;
        enum design design;
    } names[] = {{"parallel", NULL, PARALLEL},
                 {"cluster|clusters|clustered|crct", NULL, CLUSTER},
                 {"crossover", NULL, CROSSOVER},
                 {"cross", "over", CROSSOVER},
                 {"cohort|cohorts", NULL, COHORT},
                 {"casecontrol", NULL, CASE_CONTROL},
                 {"case", "control|controls|referent", CASE_CONTROL},
                 {"crosssectional", NULL, CROSS_SECTIONAL},
                 {"cross", "sectional", CROSS_SECTIONAL}};
    struct evd_text after = *rest;
    const struct evd_text next = take_word(&after);
    for (size_t i = 0; i < EVD_COUNT_OF(names); i++) {
        if (!is_listed(word, names[i].first) || (names[i].second != NULL && !is_listed(next, names[i].second)))
            continue;
        if (names[i].second != NULL) *rest = after;
        return names[i].design;
    }
    return NONE;
}

/* "Cluster-randomised" and "crossover trial" are clear among unknown words too. "Cluster headache" is not. */
static bool names_trial(enum design design, struct evd_text rest) {
    const struct evd_text next = take_word(&rest);
    return (design == CLUSTER || design == CROSSOVER) &&
           (is_listed(next, RANDOMISED) || is_listed(next, "trial|study|design"));
}

/* "Cluster RCT in 12 villages" states its design, and "RCT with crossover to surgery" only mentions one. */
static void read_clause(struct evd_text rest, struct reading *reading) {
    unsigned named = 0;
    bool is_plain = true, is_negated = false, is_aside = false, is_trial = false, is_qualified = false;
    for (struct evd_text word; (word = take_word(&rest)).size_bytes > 0;) {
        if (is_listed(word, "a|an")) continue;
        const enum design design = take_name(word, &rest);
        reading->is_randomised |= !is_negated && is_listed(word, RANDOMISED);
        if (design != NONE) {
            if (!is_negated) *(is_aside ? &reading->doubted : &named) |= BIT(design);
            is_trial |= !is_negated && !is_aside && names_trial(design, rest);
        } else if (is_listed(word, PREPOSITIONS)) {
            is_aside = true;
        } else if (!is_aside && !equals(word, "non") && !is_listed(word, NEUTRAL) && !is_listed(word, RANDOMISED)) {
            is_plain = false;
            is_qualified |= is_listed(word, NEGATIONS) || is_listed(word, HEDGES) || equals(word, "case");
        }
        is_negated = is_listed(word, NEGATIONS);
    }
    *(is_plain || (is_trial && !is_qualified) ? &reading->stated : &reading->doubted) |= named;
}

static struct reading read_text(struct evd_text text) {
    struct reading reading = {.is_hedged = contains(text, "?")};
    while (text.size_bytes > 0) {
        const struct evd_text clause = until(text, ",;.()[]\n");
        reading.is_hedged |= is_listed(strip(clause), NEGATIONS) || is_listed(strip(clause), HEDGES);
        read_clause(clause, &reading);
        text = tail(text, clause.size_bytes + 1);
    }
    const unsigned unsure = reading.is_hedged ? ~0U : reading.is_randomised ? OBSERVATIONAL : 0;
    reading.doubted |= reading.stated & unsure;
    reading.stated &= ~unsure;
    if (reading.stated & BIT(CLUSTER)) reading.stated &= ~BIT(PARALLEL); /* clusters can be parallel groups */
    return reading;
}

/* NONE if it states none, or several that exclude each other. */
static enum design stated_by(struct reading reading) {
    if (reading.stated == (BIT(CLUSTER) | BIT(CROSSOVER))) return CROSSOVER;
    enum design design = PARALLEL;
    while (design < NONE && reading.stated != BIT(design))
        design++;
    return design;
}

static bool is_in_doubt(struct reading reading) {
    return ((reading.stated | reading.doubted) & ~BIT(stated_by(reading))) != 0;
}

static enum design ask(struct evd_sheet_reader *reader, struct evd_imported_question question) {
    question.topic = EVD_IMPORTED_ASKS_OTHER;
    question.options = options;
    question.option_count = EVD_COUNT_OF(options);
    const struct evd_text answer = evd_sheet_ask(reader, question);
    enum design design = PARALLEL;
    while (design < NONE && !evd_text_equal(options[design].value, answer))
        design++;
    return design;
}

static enum design design_of(struct evd_sheet_reader *reader, struct evd_text text, struct reading reading) {
    const enum design stated = stated_by(reading);
    if (!is_in_doubt(reading)) return stated;
    const struct evd_text name = evd_sheet_name(reader, text), id = evd_sheet_question_id(reader, "design", name);
    if (evd_sheet_asked(reader, id) == NULL && reader->design_doubts++ >= MOST_DOUBTS) return stated;
    return ask(reader,
               (struct evd_imported_question){
                   .id = id,
                   .text = evd_text_print(reader->arena, "Which design is “" EVD_TEXT_FMT "”?", EVD_TEXT_ARG(name)),
                   .answer = options[stated].value});
}

static bool is_unknown_to_form(const struct evd_sheet_reader *reader, enum design design) {
    return (BIT(design) & OBSERVATIONAL) != 0 && !reader->file->takes_observational_designs;
}

static void set_design(const struct evd_sheet_reader *reader, enum design design, struct evd_imported_study *study) {
    if (design != NONE) study->design = options[is_unknown_to_form(reader, design) ? OTHER : design].value;
}

/* Takes a design that changes how the study is pooled from a description in the team's own words. */
static void notice_design(struct evd_sheet_reader *reader, struct evd_text text, struct evd_imported_study *study) {
    if (study->design.size_bytes > 0) return;
    const struct reading reading = read_text(text);
    if ((reading.stated | reading.doubted) == BIT(PARALLEL)) return;
    const enum design design = design_of(reader, text, reading);
    /* Where the form requires a design and lacks this one, a person chooses among those it has. */
    if (!reader->file->needs_design || !is_unknown_to_form(reader, design)) set_design(reader, design, study);
}

static void take_stated(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                        const struct evd_sheet_column *column, struct evd_text text, struct evd_imported_study *study) {
    const struct reading other = {.stated = BIT(OTHER)};
    const struct reading reading = equals(text, "other") ? other : read_text(text);
    if ((reading.stated | reading.doubted) == 0)
        evd_sheet_reject(reader, place, column,
                         "is none of parallel, cluster, crossover, cohort, case-control, cross-sectional and other");
    else
        set_design(reader, design_of(reader, text, reading), study);
}

void evd_sheet_take_design(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                           struct evd_imported_study *study) {
    const struct evd_recipe_source source = place->sheet->naming->of[EVD_HOLDS_DESIGN];
    for (size_t i = 0; i < source.count; i++) {
        const struct evd_recipe_part *part = &source.parts[i];
        const struct evd_text text = evd_sheet_part_text(place, part);
        if (evd_sheet_cell_is_missing(text)) continue;
        if ((part->marks & EVD_PART_LENIENT) != 0) {
            notice_design(reader, text, study);
        } else {
            take_stated(reader, place, part->kind == EVD_PART_COLUMN ? &place->sheet->columns[part->column] : NULL,
                        text, study);
            return;
        }
    }
}

void evd_sheet_ask_for_design(struct evd_sheet_reader *reader) {
    const struct evd_imported_question question = {.id = EVD_TEXT("design"),
                                                   .text = EVD_TEXT("Which design do the studies have?")};
    for (size_t at = 0; at < reader->review.study_count; at++) {
        struct evd_imported_study *study = &reader->review.studies[at];
        if (study->design.size_bytes == 0 && study->result_count > 0) set_design(reader, ask(reader, question), study);
    }
}
