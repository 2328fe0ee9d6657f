/* Groups the arms that each study names in its own words, so that the studies make one comparison. */
#include "evidenced/synthesis/domain/results/arm_name.h"
#include "evidenced/synthesis/domain/results/control_name.h"
#include "synthesis/formats/sheets/apply/apply.h"

#include <assert.h>

enum { LISTED_NAMES = 200 };

/* Arms of one name, whatever their dose. */
struct kind {
    struct evd_text name, intervention; /* empty: it stays as it is */
    struct evd_text written;            /* the name of all its arms; empty if they have several */
    size_t controls, treatments;        /* its arms */
    bool has_named_experiment;          /* as in "Drug (rats)", which the analyses would take for another drug */
};

struct survey {
    struct kind *kinds;
    size_t count, study_count, comparison_count;
};

static size_t kind_of(struct evd_sheet_reader *reader, struct survey *survey, const struct evd_imported_study *study,
                      size_t study_at, size_t arm) {
    const struct evd_text written = evd_sheet_arm_name(reader, study_at, arm);
    const struct evd_text name = study->arms[arm].is_control ? written : evd_arm_without_dose(written, reader->arena);
    size_t *at = evd_sheet_position(reader, &reader->positions.arm_kind, &name, 1);
    if (*at == EVD_IMPORTED_NONE) {
        *at = survey->count;
        *EVD_SHEET_APPEND(reader, survey->kinds, survey->count) = (struct kind){.name = name, .written = written};
    }
    assert(*at < survey->count);
    if (!evd_text_equal_ignoring_case(survey->kinds[*at].written, written)) survey->kinds[*at].written = EVD_TEXT("");
    return *at;
}

/* A study counts with its first treatment and its first control. */
static void add_study(struct evd_sheet_reader *reader, struct survey *survey, size_t at) {
    const struct evd_imported_study *study = &reader->review.studies[at];
    struct evd_text pair[2] = {{0}};
    for (size_t i = 0; i < study->arm_count && study->arm_count > 1; i++) {
        const size_t found = kind_of(reader, survey, study, at, i);
        struct kind *kind = &survey->kinds[found];
        const bool is_control = study->arms[i].is_control;
        if (is_control) {
            const struct evd_text stem = evd_arm_without_dose(kind->name, reader->arena);
            *evd_sheet_position(reader, &reader->positions.control_stem, &stem, 1) = at;
        }
        const struct evd_sheet_arm *own = &reader->studies[at].arms[i];
        kind->has_named_experiment |=
            own->experiment > 0 && !evd_text_equal(evd_arm_without_dose(study->arms[i].name, reader->arena),
                                                   evd_arm_without_dose(own->name, reader->arena));
        ++*(is_control ? &kind->controls : &kind->treatments);
        if (pair[is_control].size_bytes == 0) pair[is_control] = kind->name;
    }
    if (pair[0].size_bytes == 0 || pair[1].size_bytes == 0) return;
    size_t *seen = evd_sheet_position(reader, &reader->positions.comparison, pair, 2);
    survey->study_count++;
    survey->comparison_count += *seen == EVD_IMPORTED_NONE;
    *seen = at;
}

static struct evd_text ask_how_to_group(struct evd_sheet_reader *reader, const struct survey *survey) {
    static struct evd_imported_option options[] = {
        OPTION("apart", "Keep them apart: a plot for each comparison"),
        OPTION("together", "All interventions against all controls"),
        OPTION("treatments", "All interventions together, against each control"),
        OPTION("controls", "Each intervention against all controls")};
    const struct kind *kinds = survey->kinds;
    /* Pooling is never proposed, because a name does not say whether a comparator is active. */
    const bool are_own_words = 4 * survey->comparison_count > 3 * survey->study_count;
    /* A script keeps the one total that it got while the column was ignored. */
    const bool were_pooled = reader->names_exposures && !reader->names_each_exposure;
    return evd_sheet_ask(
        reader, (struct evd_imported_question){
                    .id = EVD_TEXT("arms"),
                    .topic = EVD_IMPORTED_ASKS_ARM,
                    .text = evd_text_print(reader->arena,
                                           "The arms have %zu names, such as “" EVD_TEXT_FMT "”, “" EVD_TEXT_FMT
                                           "” and “" EVD_TEXT_FMT "”. Which are pooled together?",
                                           survey->count, EVD_TEXT_ARG(kinds[0].name), EVD_TEXT_ARG(kinds[1].name),
                                           EVD_TEXT_ARG(kinds[2].name)),
                    OPTIONS(options),
                    .answer = options[were_pooled].value,
                    .is_doubt = survey->comparison_count > 1,
                    .proposal = are_own_words ? EVD_TEXT("") : options[0].value});
}

static bool has_control_word(struct evd_text name) {
    for (; name.size_bytes > 0; name = tail(name, span_letters(name) + 1))
        if (span_letters(name) > 0 && evd_name_is_control(head(name, span_letters(name)), EVD_CONTEXT_ARM_NAME))
            return true;
    return false;
}

/* A name that is as often the control as the treatment stays apart: either group could reverse a study. */
static void group_kind(struct evd_sheet_reader *reader, struct kind *kind, struct evd_text grouping, bool is_shown) {
    if (kind->treatments > kind->controls && (equals(grouping, "together") || equals(grouping, "treatments")))
        kind->intervention = EVD_TEXT("Intervention");
    if (kind->controls > kind->treatments && (equals(grouping, "together") || equals(grouping, "controls")))
        kind->intervention = EVD_TEXT("Control");
    /* A study's second control is not marked as one, and must not join its treatments unasked. */
    const bool may_be_control = equals(kind->intervention, "Intervention") && has_control_word(kind->name);
    if (may_be_control) kind->intervention = EVD_TEXT("");
    const struct evd_text id = evd_sheet_question_id(reader, "arm", kind->name);
    const bool is_given = evd_sheet_choice(reader, id).size_bytes > 0;
    if (!is_shown && !is_given && !may_be_control) return;
    const struct evd_text answer = evd_sheet_ask(
        reader, (struct evd_imported_question){
                    .id = id,
                    .topic = EVD_IMPORTED_ASKS_ARM,
                    .text = evd_text_print(reader->arena, "Under which name is “" EVD_TEXT_FMT "” pooled?",
                                           EVD_TEXT_ARG(kind->name)),
                    .answer = kind->intervention.size_bytes > 0 ? kind->intervention : kind->name,
                    .is_doubt = may_be_control,
                    .proposal = evd_text_from(may_be_control && equals(grouping, "together") ? "Control" : "")});
    if (is_given) kind->intervention = answer;
}

/* A number is no dose in a name that a person typed, or where only it tells "Treatment 1" from "Treatment 2". */
static void keep_whole_name(struct evd_sheet_reader *reader, struct kind *kind) {
    if (kind->written.size_bytes == 0 ||
        evd_text_equal(kind->written, evd_arm_without_dose(kind->written, reader->arena)))
        return;
    if (evd_text_equal(kind->written, evd_sheet_choice(reader, EVD_TEXT("intervention"))) ||
        evd_text_equal(kind->written, evd_sheet_choice(reader, EVD_TEXT("comparator"))) ||
        *evd_sheet_position(reader, &reader->positions.control_stem, &kind->name, 1) != EVD_IMPORTED_NONE)
        kind->intervention = kind->written;
}

void evd_sheet_group_arms(struct evd_sheet_reader *reader) {
    struct evd_imported_review *review = &reader->review;
    struct survey survey = {0};
    for (size_t at = 0; at < review->study_count; at++)
        add_study(reader, &survey, at);
    for (size_t i = 0; i < survey.count; i++)
        keep_whole_name(reader, &survey.kinds[i]);
    const struct evd_text grouping = survey.count > 2 ? ask_how_to_group(reader, &survey) : EVD_TEXT("");
    for (size_t i = 0; i < survey.count && survey.count > 2; i++)
        group_kind(reader, &survey.kinds[i], grouping, i < LISTED_NAMES);
    for (size_t at = 0; at < review->study_count; at++) {
        struct evd_imported_study *study = &review->studies[at];
        for (size_t i = 0; i < study->arm_count && study->arm_count > 1; i++) {
            const size_t found = kind_of(reader, &survey, study, at, i);
            const struct kind *kind = &survey.kinds[found];
            study->arms[i].intervention =
                kind->intervention.size_bytes == 0 && kind->has_named_experiment ? kind->name : kind->intervention;
        }
    }
}
