/* A cohort is one arm, even in several experiments. So rows that share its animals are known to be correlated. */
#include "synthesis/formats/syrf/syrf.h"

#include "evidenced/synthesis/domain/imported/names.h"

#include <assert.h>
#include <string.h>

/* How one cohort stands to another. */
enum relation {
    UNRELATED,
    POSSIBLE,  /* the other has the role of its comparator, and a result in the same experiment, outcome and time */
    ELSEWHERE, /* likewise, but in another experiment, and its own has no such cohort */
    PARTIAL,   /* the other is treated too, but with only some of its treatments */
    FITTING
};

struct pairing {
    struct evd_syrf *syrf;
    struct evd_imported_study *study;
    struct evd_syrf_groups rows; /* of each cohort */
    struct evd_cohort *cohorts;
    enum evd_cohort_role *roles;
    bool *is_unclear;   /* its flags cannot be read */
    uint8_t *relations; /* by `a * count + b` */
};

/* False unless each id has a flag. */
static bool read_procedures(struct evd_syrf *syrf, const struct evd_syrf_row *row, enum evd_syrf_field of_flags,
                            enum evd_syrf_field of_ids, struct evd_procedures *procedures) {
    struct evd_text flags = evd_syrf_cell(syrf, row, of_flags), ids = evd_syrf_cell(syrf, row, of_ids);
    while (flags.size_bytes + ids.size_bytes > 0) {
        const struct evd_text flag = take_listed(&flags), id = take_listed(&ids);
        const bool is_flag = evd_syrf_is_true(flag) || evd_syrf_is_false(flag);
        if (!is_flag && syrf->unread_flag.size_bytes == 0) syrf->unread_flag = flag;
        if (procedures->count == EVD_COHORT_PROCEDURES || !is_flag) return false;
        size_t *number = evd_sheet_position(&syrf->reader, &syrf->procedures, &id, 1);
        if (*number == EVD_IMPORTED_NONE) *number = syrf->procedure_count++;
        *EVD_SHEET_APPEND(&syrf->reader, procedures->items, procedures->count) =
            (struct evd_procedure){.id = *number, .is_control = evd_syrf_is_true(flag)};
    }
    return true;
}

static void read_cohort(const struct pairing *pairing, size_t at) {
    struct evd_syrf *syrf = pairing->syrf;
    const struct evd_syrf_row *row = pairing->rows.items[at].items[0];
    struct evd_cohort *cohort = &pairing->cohorts[at];
    struct evd_text *answers = EVD_NEW_ARRAY(syrf->reader.arena, struct evd_text, syrf->cohort_question_count);
    for (size_t i = 0; i < syrf->cohort_question_count; i++)
        answers[i] = row->cells[syrf->cohort_questions[i]];
    *cohort = (struct evd_cohort){.answers = answers, .answer_count = syrf->cohort_question_count};
    pairing->is_unclear[at] =
        !read_procedures(syrf, row, EVD_SYRF_MODEL_FLAGS, EVD_SYRF_MODELS, &cohort->models) ||
        !read_procedures(syrf, row, EVD_SYRF_TREATMENT_FLAGS, EVD_SYRF_TREATMENTS, &cohort->treatments);
    pairing->roles[at] = evd_cohort_role(cohort);
}

/* Experiments often reuse labels, such as "Vehicle". */
static void name_arms(const struct pairing *pairing) {
    struct evd_sheet_reader *reader = &pairing->syrf->reader;
    struct evd_sheet_names copies = {evd_uuid_map_of(reader->arena, pairing->rows.count)};
    for (size_t at = 0; at < pairing->rows.count; at++) {
        const struct evd_syrf_row *row = pairing->rows.items[at].items[0];
        struct evd_text label = evd_syrf_label(pairing->syrf, row, EVD_SYRF_COHORT_LABEL);
        if (label.size_bytes == 0) label = EVD_TEXT("Cohort");
        size_t *last = evd_sheet_position(reader, &copies, &label, 1), *taken = last;
        struct evd_text name = label;
        while (*taken != EVD_IMPORTED_NONE) {
            name = evd_imported_copy_name(label, ++*last, reader->arena);
            taken = evd_sheet_position(reader, &copies, &name, 1);
        }
        *taken = 1;
        pairing->study->arms[at].name = name;
    }
}

static bool may_compare(const struct pairing *pairing, size_t a, size_t b) {
    return !pairing->is_unclear[a] && !pairing->is_unclear[b] &&
           evd_cohort_roles_compare(pairing->roles[a], pairing->roles[b]);
}

/* The rule sees the whole experiment, so that a comparator drug does not stand in for a vehicle that lacks one result.
 */
static void relate_in_experiment(const struct pairing *pairing, struct evd_syrf_rows rows) {
    struct evd_syrf *syrf = pairing->syrf;
    const struct evd_syrf_groups members = EVD_SYRF_GROUP(syrf, rows, EVD_SYRF_COHORT);
    if (!evd_sheet_has_room(&syrf->reader, members.count - 1, EVD_EXPERIMENT_COHORTS, "cohorts in an experiment"))
        return;
    struct evd_cohort cohorts[EVD_EXPERIMENT_COHORTS];
    size_t places[EVD_SYRF_COHORTS] = {0}, count = 0;
    for (size_t i = 0; i < members.count; i++) {
        const size_t arm = members.items[i].items[0]->arm;
        if (pairing->is_unclear[arm]) continue;
        places[arm] = count;
        cohorts[count++] = pairing->cohorts[arm];
    }
    const bool *fits = evd_cohorts_pair(cohorts, count, syrf->reader.arena);
    const struct evd_syrf_groups points = EVD_SYRF_GROUP(syrf, rows, EVD_SYRF_OUTCOME, EVD_SYRF_TIME);
    for (const struct evd_syrf_rows *point = points.items; point < points.items + points.count; point++)
        for (size_t pair = 0; pair < point->count * point->count; pair++) {
            const size_t a = point->items[pair / point->count]->arm, b = point->items[pair % point->count]->arm;
            uint8_t *relation = &pairing->relations[a * pairing->rows.count + b];
            if (*relation != FITTING && may_compare(pairing, a, b))
                *relation = fits[places[a] * count + places[b]] ? FITTING : POSSIBLE;
            else if (!pairing->is_unclear[a] && !pairing->is_unclear[b] &&
                     evd_cohort_adds_to(&pairing->cohorts[a], &pairing->cohorts[b]))
                *relation = PARTIAL;
        }
}

/* Some reviewers enter each cohort as an experiment. Only a person can say that these belong together. */
static void relate_across_experiments(const struct pairing *pairing, struct evd_syrf_rows rows) {
    const size_t count = pairing->rows.count;
    const struct evd_syrf_groups points = EVD_SYRF_GROUP(pairing->syrf, rows, EVD_SYRF_OUTCOME, EVD_SYRF_TIME);
    bool is_related[EVD_SYRF_COHORTS] = {false};
    for (size_t pair = 0; pair < count * count; pair++)
        is_related[pair / count] |= pairing->relations[pair] != UNRELATED;
    for (size_t at = 0; at < points.count; at++) {
        const struct evd_syrf_groups members = EVD_SYRF_GROUP(pairing->syrf, points.items[at], EVD_SYRF_COHORT);
        for (size_t pair = 0; pair < members.count * members.count; pair++) {
            const size_t a = members.items[pair / members.count].items[0]->arm,
                         b = members.items[pair % members.count].items[0]->arm;
            if (!is_related[a] && pairing->roles[a] != EVD_COHORT_CONTROL && may_compare(pairing, a, b))
                pairing->relations[a * count + b] = ELSEWHERE;
        }
    }
}

static size_t *position_of_point(struct evd_syrf *syrf, struct evd_sheet_names *index, const struct evd_syrf_row *row) {
    const struct evd_text key[] = {evd_syrf_cell(syrf, row, EVD_SYRF_OUTCOME), row->time};
    return evd_sheet_position(&syrf->reader, index, key, EVD_COUNT_OF(key));
}

/* A result is only compared within its experiment, so it moves to that of the control's with its outcome and time. */
static void move_to_experiment_of(const struct pairing *pairing, size_t at, size_t control) {
    struct evd_syrf *syrf = pairing->syrf;
    const size_t column = syrf->columns[EVD_SYRF_EXPERIMENT];
    const struct evd_syrf_rows own = pairing->rows.items[at], others = pairing->rows.items[control];
    struct evd_sheet_names index = {evd_uuid_map_of(syrf->reader.arena, own.count)};
    for (size_t i = 0; i < own.count; i++)
        *position_of_point(syrf, &index, own.items[i]) = i;
    for (size_t i = 0; i < others.count; i++) {
        size_t *match = position_of_point(syrf, &index, others.items[i]);
        if (*match != EVD_IMPORTED_NONE) own.items[*match]->cells[column] = others.items[i]->cells[column];
        *match = EVD_IMPORTED_NONE;
    }
}

static struct evd_text id_of(const struct pairing *pairing, size_t at) {
    const struct evd_syrf_row *row = pairing->rows.items[at].items[0];
    return evd_sheet_name(&pairing->syrf->reader, evd_syrf_cell(pairing->syrf, row, EVD_SYRF_COHORT));
}

static const char *comparator_word(const struct pairing *pairing, size_t at) {
    return pairing->roles[at] == EVD_COHORT_CONTROL ? "sham" : "control";
}

static size_t ask_for_comparator(const struct pairing *pairing, size_t at) {
    static struct evd_imported_option ways[] = {OPTION("unpaired", "Import them, but compare them with nothing"),
                                                OPTION("choose", "Ask me about each")};
    struct evd_sheet_reader *reader = &pairing->syrf->reader;
    const struct evd_imported_study *study = pairing->study;
    const uint8_t *relations = &pairing->relations[at * study->arm_count];
    const struct evd_text way =
        evd_sheet_askf(reader, (struct evd_imported_question){.id = EVD_TEXT("controls"), DOUBT(ways, 0)},
                       "SyRF’s flags do not single out the %s of “" EVD_TEXT_FMT "” in " EVD_TEXT_FMT
                       ". What happens to such cohorts?",
                       comparator_word(pairing, at), EVD_TEXT_ARG(study->arms[at].name), EVD_TEXT_ARG(study->label));
    if (!equals(way, "choose")) return EVD_IMPORTED_NONE;
    struct evd_imported_question question = {.id = evd_sheet_question_id(reader, "control", id_of(pairing, at))};
    for (size_t i = 0; i <= study->arm_count; i++)
        if (i == study->arm_count || relations[i] != UNRELATED)
            *EVD_SHEET_APPEND(reader, question.options, question.option_count) =
                i < study->arm_count ? (struct evd_imported_option){id_of(pairing, i), study->arms[i].name}
                                     : (struct evd_imported_option)OPTION("none", "None of these");
    const struct evd_text answer =
        evd_sheet_askf(reader, question, EVD_TEXT_FMT ": which is the %s of “" EVD_TEXT_FMT "”?",
                       EVD_TEXT_ARG(study->label), comparator_word(pairing, at), EVD_TEXT_ARG(study->arms[at].name));
    for (size_t i = 0; i < study->arm_count && answer.size_bytes > 0; i++) {
        if (relations[i] == UNRELATED || !evd_text_equal(answer, id_of(pairing, i))) continue;
        reader->review.syrf->has_chosen_controls = true;
        return i;
    }
    return EVD_IMPORTED_NONE;
}

static void list_unpaired(const struct pairing *pairing, size_t at, const char *cause) {
    struct evd_sheet_reader *reader = &pairing->syrf->reader;
    struct evd_imported_omission *omission = evd_sheet_add_omission(reader);
    if (omission == NULL) return;
    omission->where = pairing->study->label;
    omission->row = pairing->rows.items[at].items[0]->number;
    omission->reason = evd_text_print(reader->arena, "“" EVD_TEXT_FMT "” is imported without a %s, because %s.",
                                      EVD_TEXT_ARG(pairing->study->arms[at].name), comparator_word(pairing, at), cause);
}

static size_t comparator_of(const struct pairing *pairing, size_t at) {
    const size_t count = pairing->rows.count;
    size_t found = EVD_IMPORTED_NONE, possible = 0, fitting = 0, elsewhere = 0;
    for (size_t i = 0; i < count; i++) {
        const uint8_t relation = pairing->relations[at * count + i];
        possible += relation != UNRELATED;
        fitting += relation == FITTING;
        elsewhere += relation == ELSEWHERE;
        if (relation == FITTING) found = i;
    }
    if (fitting != 1) found = possible > 0 ? ask_for_comparator(pairing, at) : EVD_IMPORTED_NONE;
    if (found != EVD_IMPORTED_NONE && elsewhere > 0) move_to_experiment_of(pairing, at, found);
    if (found != EVD_IMPORTED_NONE) return found;
    const enum evd_cohort_role role = pairing->roles[at];
    if (pairing->is_unclear[at])
        list_unpaired(pairing, at, "its models and treatments are not up to ten, each flagged True or False");
    else if (elsewhere > 0)
        list_unpaired(pairing, at, "its experiment has none");
    else if (possible > 0)
        list_unpaired(pairing, at,
                      fitting > 1 ? "several cohorts fit"
                                  : "the flags single out no cohort with its models and co-treatments");
    else if (role == EVD_COHORT_TREATED || role == EVD_COHORT_HEALTHY_TREATED)
        list_unpaired(pairing, at,
                      role == EVD_COHORT_TREATED ? "no untreated cohort with a disease model has its outcomes and times"
                                                 : "no untreated healthy cohort has its outcomes and times");
    return EVD_IMPORTED_NONE;
}

static bool adds_to_another(const struct pairing *pairing, size_t at) {
    return memchr(&pairing->relations[at * pairing->rows.count], PARTIAL, pairing->rows.count) != NULL;
}

/* An arm has one intervention. So a treated cohort that a person picks as a control is no treatment, and vice versa. */
static void link_arm(const struct pairing *pairing, size_t at) {
    static const struct {
        const char *own, *comparator;
    } interventions[] = {[EVD_COHORT_HEALTHY_TREATED] = {EVD_SYRF_HEALTHY_TREATED, EVD_SYRF_SHAM},
                         [EVD_COHORT_CONTROL] = {EVD_SYRF_CONTROL, EVD_SYRF_SHAM},
                         [EVD_COHORT_TREATED] = {EVD_SYRF_TREATED, EVD_SYRF_CONTROL}};
    struct evd_imported_arm *arms = pairing->study->arms;
    const enum evd_cohort_role role = pairing->roles[at];
    if (role != EVD_COHORT_CONTROL && arms[at].is_control) return;
    const size_t other = comparator_of(pairing, at), count = pairing->rows.count;
    if (other == EVD_IMPORTED_NONE) return;
    assert(role != EVD_COHORT_SHAM && arms[other].control == EVD_IMPORTED_NONE);
    arms[at].intervention = evd_text_from(interventions[role].own);
    arms[other].intervention = evd_text_from(interventions[role].comparator);
    if (role == EVD_COHORT_CONTROL) {
        arms[at].is_control = true;
        arms[at].has_sham = pairing->syrf->takes_shams;
        arms[at].sham = other;
        return;
    }
    arms[at].control = other;
    arms[other].is_control = true;
    for (size_t i = 0; i < count; i++)
        pairing->relations[i * count + at] = UNRELATED;
}

/* Combinations come first, while the cohorts that they add to can still be picked. */
static void link_arms(const struct pairing *pairing) {
    struct evd_imported_arm *arms = pairing->study->arms;
    bool is_combination[EVD_SYRF_COHORTS];
    for (size_t at = 0; at < pairing->rows.count; at++)
        is_combination[at] = adds_to_another(pairing, at);
    for (int wanted = 1; wanted >= 0; wanted--)
        for (size_t at = 0; at < pairing->rows.count; at++)
            if (is_combination[at] == wanted) link_arm(pairing, at);
    for (size_t at = 0; at < pairing->rows.count; at++) {
        if (arms[at].control == EVD_IMPORTED_NONE) continue;
        arms[at].has_sham = arms[arms[at].control].has_sham;
        arms[at].sham = arms[arms[at].control].sham;
    }
}

void evd_syrf_read_arms(struct evd_syrf *syrf, size_t study) {
    struct evd_sheet_reader *reader = &syrf->reader;
    const struct evd_syrf_groups rows = EVD_SYRF_GROUP(syrf, syrf->studies.items[study], EVD_SYRF_COHORT);
    if (rows.count == 0 || !evd_sheet_has_room(reader, rows.count - 1, EVD_SYRF_COHORTS, "cohorts in a study")) return;
    const struct pairing pairing = {.syrf = syrf,
                                    .study = &reader->review.studies[study],
                                    .rows = rows,
                                    .cohorts = EVD_NEW_ARRAY(reader->arena, struct evd_cohort, rows.count),
                                    .roles = EVD_NEW_ARRAY(reader->arena, enum evd_cohort_role, rows.count),
                                    .is_unclear = EVD_NEW_ARRAY(reader->arena, bool, rows.count),
                                    .relations = EVD_NEW_ARRAY(reader->arena, uint8_t, rows.count * rows.count)};
    pairing.study->arms = EVD_NEW_ARRAY(reader->arena, struct evd_imported_arm, rows.count);
    pairing.study->arm_count = rows.count;
    for (size_t at = 0; at < rows.count; at++) {
        const struct evd_imported_values values = evd_syrf_describe(syrf, rows.items[at].items[0], EVD_DESCRIBES_ARM);
        pairing.study->arms[at] = (struct evd_imported_arm){.control = EVD_IMPORTED_NONE,
                                                            .intervention = EVD_TEXT(EVD_SYRF_UNPAIRED),
                                                            .values = values.items,
                                                            .value_count = values.count};
        for (size_t i = 0; i < rows.items[at].count; i++)
            rows.items[at].items[i]->arm = at;
        read_cohort(&pairing, at);
    }
    name_arms(&pairing);
    const struct evd_syrf_groups experiments = EVD_SYRF_GROUP(syrf, syrf->studies.items[study], EVD_SYRF_EXPERIMENT);
    for (size_t i = 0; i < experiments.count; i++)
        relate_in_experiment(&pairing, experiments.items[i]);
    relate_across_experiments(&pairing, syrf->studies.items[study]);
    link_arms(&pairing);
}
