/* Reads what a sheet's rows say about their studies: references and risk of bias. */
#include "synthesis/formats/sheets/apply/apply.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/domain/references/study_identity.h"

enum { VALUE_BYTES = 4000, OPTION_BYTES = 60, MOST_JUDGEMENTS = 100000, MOST_ASKED_WORDS = 20 };

size_t evd_sheet_study(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, struct evd_text label,
                       bool adds) {
    struct evd_imported_review *review = &reader->review;
    size_t *at = evd_sheet_position(reader, &reader->positions.study, &label, 1), count = review->study_count;
    if (*at != EVD_IMPORTED_NONE || !adds || !evd_sheet_has_room(reader, count, EVD_IMPORTED_STUDIES, "studies"))
        return *at;
    *at = count;
    (void)EVD_SHEET_APPEND(reader, reader->studies, count);
    *EVD_SHEET_APPEND(reader, review->studies, review->study_count) = (struct evd_imported_study){
        .label = label, .year = place->year, .sheet = place->sheet->name, .row = place->row->number};
    return *at;
}

/*
 * Tools disagree: a minus is a high risk in RevMan, and some concerns in robvis. A yes may say that a safeguard is
 * there, or that a bias is. Empty without an answer.
 */
static struct evd_text ask_about_sign(struct evd_sheet_reader *reader, struct evd_text sign, bool is_word) {
    static struct evd_imported_option options[] = {
        {EVD_TEXT_INIT("low"), EVD_TEXT_INIT("Low")},           {EVD_TEXT_INIT("some"), EVD_TEXT_INIT("Some concerns")},
        {EVD_TEXT_INIT("unclear"), EVD_TEXT_INIT("Unclear")},   {EVD_TEXT_INIT("moderate"), EVD_TEXT_INIT("Moderate")},
        {EVD_TEXT_INIT("serious"), EVD_TEXT_INIT("Serious")},   {EVD_TEXT_INIT("high"), EVD_TEXT_INIT("High")},
        {EVD_TEXT_INIT("critical"), EVD_TEXT_INIT("Critical")}, {EVD_TEXT_INIT("NI"), EVD_TEXT_INIT("No information")},
        {EVD_TEXT_INIT("none"), EVD_TEXT_INIT("Not judged")}};
    const struct evd_text id = is_word ? evd_sheet_question_id(reader, "judgement", sign)
                                       : evd_text_from(evd_sheet_sign_id(sign)),
                          *asked = evd_sheet_asked(reader, id);
    if (asked != NULL) return *asked;
    if (is_word && reader->judgement_doubts++ >= MOST_ASKED_WORDS) return EVD_TEXT("");
    const struct evd_imported_question question = {
        .id = id,
        .topic = EVD_IMPORTED_ASKS_OTHER,
        .text =
            evd_text_print(reader->arena, "Which risk of bias does “" EVD_TEXT_FMT "” stand for?", EVD_TEXT_ARG(sign)),
        .options = options,
        .option_count = EVD_COUNT_OF(options),
        .is_doubt = is_word};
    return evd_sheet_ask(reader, question);
}

static struct evd_text cell_of(const struct evd_sheet_place *place, enum evd_column_role role, size_t max_bytes) {
    const struct evd_text text = evd_sheet_text(place->row, place->sheet->by_role[role]);
    const bool is_name = role == EVD_HOLDS_AUTHOR && evd_sheet_cell_may_be_name(text);
    return evd_sheet_cell_is_missing(text) && !is_name ? EVD_TEXT("") : evd_text_cut(text, max_bytes);
}

static struct evd_text identifier_of(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                     enum evd_column_role role, enum evd_identity_kind kind) {
    const struct evd_text text = cell_of(place, role, EVD_LIMIT_NAME_BYTES);
    return text.size_bytes == 0 ? text : evd_study_identity_normalise(kind, text, reader->arena);
}

static void take_reference(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                           struct evd_imported_study *study) {
    if (study->reference_count > 0) return;
    const struct evd_study_row reference = {.title = cell_of(place, EVD_HOLDS_TITLE, EVD_LIMIT_TEXT_BYTES),
                                            .authors = cell_of(place, EVD_HOLDS_AUTHOR, EVD_LIMIT_TEXT_BYTES),
                                            .year = study->year,
                                            .journal = cell_of(place, EVD_HOLDS_JOURNAL, EVD_LIMIT_NAME_BYTES),
                                            .doi = identifier_of(reader, place, EVD_HOLDS_DOI, EVD_IDENTITY_DOI),
                                            .pmid = identifier_of(reader, place, EVD_HOLDS_PMID, EVD_IDENTITY_PMID)};
    bool lists_authors = find_any(reference.authors, ",;") < reference.authors.size_bytes &&
                         find_any(reference.authors, "12") == reference.authors.size_bytes;
    if (reference.title.size_bytes + reference.doi.size_bytes + reference.pmid.size_bytes == 0 && !lists_authors)
        return;
    study->references = evd_arena_copy(reader->arena, &reference, sizeof reference);
    study->reference_count = 1;
}

/* Columns of one name in several sheets are one question. In one sheet, the second gets its column's number. */
struct evd_text evd_sheet_column_label(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                       const struct evd_sheet_column *column) {
    struct evd_text label = evd_sheet_name(reader, column->name);
    bool is_taken = label.size_bytes == 0;
    for (const struct evd_sheet_column *other = place->sheet->columns; other < column; other++)
        is_taken |=
            other->role == column->role && evd_text_equal_ignoring_case(evd_sheet_name(reader, other->name), label);
    if (is_taken)
        label =
            strip(evd_text_print(reader->arena, EVD_TEXT_FMT " (column %zu)", EVD_TEXT_ARG(label), column->index + 1));
    return label;
}

static size_t domain_of(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                        struct evd_sheet_column *column) {
    struct evd_imported_review *review = &reader->review;
    if (column->item != EVD_IMPORTED_NONE) return column->item;
    const struct evd_text name = evd_sheet_column_label(reader, place, column);
    size_t *at = evd_sheet_position(reader, &reader->positions.domain, &name, 1);
    if (*at == EVD_IMPORTED_NONE &&
        evd_sheet_has_room(reader, review->bias_domain_count, EVD_IMPORTED_QUESTIONS, "domains of bias")) {
        *at = review->bias_domain_count;
        *EVD_SHEET_APPEND(reader, review->bias_domains, review->bias_domain_count) = (struct evd_imported_bias_domain){
            .name = name, .is_overall = column->role == EVD_HOLDS_BIAS_OVERALL, .is_blank = true};
    }
    return column->item = *at;
}

/* A lone column may be mere text, so its faults do not hold up a script. */
static void refuse_judgement(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                             const struct evd_sheet_column *column, const char *problem) {
    if (!column->is_lone_judgement) {
        evd_sheet_reject(reader, place, column, problem);
        return;
    }
    const struct evd_text text = evd_sheet_name(reader, evd_sheet_text(place->row, column));
    evd_sheet_omit(reader, place->sheet, place->row,
                   evd_text_print(reader->arena, "“" EVD_TEXT_FMT "” %s.", EVD_TEXT_ARG(text), problem).bytes);
}

static bool has_judgement(const struct evd_sheet_place *place) {
    for (size_t i = 0; i < place->row->count; i++) {
        const struct evd_text text = place->row->cells[i].text;
        if (place->sheet->columns[i].role == EVD_HOLDS_BIAS_DOMAIN && !evd_sheet_cell_is_missing(text)) return true;
    }
    return false;
}

/* R writes NA for a missing value, and N/A may be "not available". */
static bool ask_if_inapplicable(struct evd_sheet_reader *reader) {
    static struct evd_imported_option options[] = {
        {EVD_TEXT_INIT("missing"), EVD_TEXT_INIT("It was not judged, so the figures leave the study out")},
        {EVD_TEXT_INIT("notApplicable"), EVD_TEXT_INIT("The domain does not apply to the study")}};
    const struct evd_imported_question question = {.id = EVD_TEXT("na"),
                                                   .topic = EVD_IMPORTED_ASKS_OTHER,
                                                   .text = EVD_TEXT("What does NA mean among a study’s risks of bias?"),
                                                   .options = options,
                                                   .option_count = EVD_COUNT_OF(options),
                                                   .answer = options[0].value,
                                                   .is_doubt = true};
    return equals(evd_sheet_ask(reader, question), "notApplicable");
}

/*
 * Does the cell mean "not applicable"? Only in a row that has a judgement, because a row of nothing but NA was not
 * assessed.
 */
static bool is_inapplicable(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                            struct evd_text text) {
    const bool is_spelled = is_listed(text, "not applicable");
    if ((!is_spelled && !is_listed(text, "NA|N/A|N.A.")) || !has_judgement(place)) return false;
    if (reader->file->takes_inapplicable) return is_spelled || ask_if_inapplicable(reader);
    if (is_spelled)
        evd_sheet_omit(reader, place->sheet, place->row,
                       "“Not applicable” is left out, because the appraisal tool has no such option.");
    return false;
}

/* A judgement in any of a study's rows shows that the domain applies. */
static void add_judgement(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                          struct evd_sheet_column *column, struct evd_imported_study *study, struct evd_text name) {
    struct evd_imported_judgement judgement = {.domain = domain_of(reader, place, column),
                                               .outcome = EVD_IMPORTED_NONE,
                                               .judgement = name,
                                               .is_beside_result = place->sheet->block_count > 0,
                                               .result = evd_sheet_outcome_spelling(reader, place->outcome)};
    if (reader->source->failed) return;
    if (column->index + 1 < place->sheet->column_count && column[1].role == EVD_HOLDS_BIAS_SUPPORT)
        judgement.support = evd_text_cut(evd_sheet_text(place->row, column + 1), VALUE_BYTES);
    const struct evd_text names[] = {study->label, reader->review.bias_domains[judgement.domain].name,
                                     judgement.result};
    const char *inapplicable = evd_judgement_name(EVD_JUDGEMENT_NOT_APPLICABLE);
    size_t *at = evd_sheet_position(reader, &reader->positions.judgement, names, EVD_COUNT_OF(names));
    if (*at == EVD_IMPORTED_NONE) {
        if (!evd_sheet_has_room(reader, reader->judgement_count++, MOST_JUDGEMENTS, "judgements")) return;
        *at = study->judgement_count;
        *EVD_SHEET_APPEND(reader, study->judgements, study->judgement_count) = judgement;
    } else if (equals(study->judgements[*at].judgement, inapplicable)) {
        study->judgements[*at] = judgement;
    } else if (!equals(name, inapplicable) && !evd_text_equal(study->judgements[*at].judgement, name)) {
        refuse_judgement(reader, place, column, "differs from this study’s judgement in an earlier row");
    }
}

static void take_judgement(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                           struct evd_sheet_column *column, struct evd_imported_study *study) {
    const struct evd_text text = evd_sheet_text(place->row, column);
    const bool is_sign = !column->is_lone_judgement && evd_sheet_is_sign(text);
    const size_t domain = domain_of(reader, place, column); /* in the columns' order, even if the first row lacks one */
    if (!is_sign && evd_sheet_cell_is_missing(text)) {
        if (is_inapplicable(reader, place, text))
            add_judgement(reader, place, column, study,
                          evd_text_from(evd_judgement_name(EVD_JUDGEMENT_NOT_APPLICABLE)));
        return;
    }
    if (domain != EVD_IMPORTED_NONE) reader->review.bias_domains[domain].is_blank = false;
    const bool is_word = !is_sign && evd_sheet_judgement(text).size_bytes == 0;
    const bool is_asked =
        is_sign || (is_word && text.size_bytes <= OPTION_BYTES && find_any(text, "=\t\r\n") == text.size_bytes);
    const struct evd_text meaning = is_asked ? ask_about_sign(reader, text, is_word) : text;
    reader->review.judges_very_high |= begins(meaning, "very") && equals(evd_sheet_judgement(meaning), "Critical");
    if (evd_sheet_judgement(meaning).size_bytes > 0)
        add_judgement(reader, place, column, study, evd_sheet_judgement(meaning));
    else if (is_word && (!is_asked || meaning.size_bytes == 0))
        refuse_judgement(reader, place, column, "is no judgement, such as Low, Some concerns, Unclear or High");
}

static void take_cluster_number(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                const struct evd_sheet_column *column, struct evd_imported_study *study) {
    const struct evd_text text = evd_sheet_text(place->row, column), value = evd_sheet_plain_number(reader, text);
    if (value.size_bytes == 0)
        evd_sheet_reject(reader, place, column, evd_sheet_number_problem(reader, text));
    else
        *(column->role == EVD_HOLDS_ICC ? &study->icc : &study->cluster_size) = value;
}

void evd_sheet_describe_study(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t at) {
    struct evd_imported_study *study = &reader->review.studies[at];
    take_reference(reader, place, study);
    evd_sheet_take_design(reader, place, study);
    for (size_t i = 0; i < place->row->count && !reader->source->failed; i++) {
        struct evd_sheet_column *column = &place->sheet->columns[i];
        const enum evd_column_role role = column->role;
        if (role == EVD_HOLDS_BIAS_DOMAIN || role == EVD_HOLDS_BIAS_OVERALL)
            take_judgement(reader, place, column, study);
        if (evd_sheet_cell_is_missing(place->row->cells[i].text)) continue;
        if (role == EVD_HOLDS_CLUSTER_SIZE || role == EVD_HOLDS_ICC) take_cluster_number(reader, place, column, study);
    }
    const bool has_clusters = evd_sheet_double(study->icc) > 0 || evd_sheet_double(study->cluster_size) > 1;
    if (has_clusters && is_listed(study->design, "|parallel")) study->design = EVD_TEXT("cluster");
}

static void link_judgements(struct evd_sheet_reader *reader, struct evd_imported_study *study) {
    for (size_t i = 0; i < study->judgement_count; i++) {
        struct evd_imported_judgement *judgement = &study->judgements[i];
        if (judgement->result.size_bytes == 0) continue;
        judgement->outcome = *evd_sheet_position(reader, &reader->positions.outcome_name, &judgement->result, 1);
        if (judgement->outcome != EVD_IMPORTED_NONE) judgement->result = EVD_TEXT("");
    }
}

/* Does each domain have one judgement and one reason, beside every outcome that is judged at all? */
static bool repeats_judgements(const struct evd_imported_study *study) {
    size_t counts[EVD_IMPORTED_QUESTIONS] = {0}, firsts[EVD_IMPORTED_QUESTIONS] = {0};
    for (size_t i = 0; i < study->judgement_count; i++) {
        const struct evd_imported_judgement *each = &study->judgements[i];
        if (counts[each->domain]++ == 0) firsts[each->domain] = i;
        const struct evd_imported_judgement *first = &study->judgements[firsts[each->domain]];
        if (!each->is_beside_result || !evd_text_equal(each->judgement, first->judgement) ||
            (each->support.size_bytes > 0 && !evd_text_equal(each->support, first->support)))
            return false;
    }
    for (size_t i = 0; i < study->judgement_count; i++)
        if (counts[study->judgements[i].domain] != counts[study->judgements->domain]) return false;
    return true;
}

static bool judges_every_outcome(struct evd_sheet_reader *reader, struct evd_sheet_names *judged,
                                 const struct evd_imported_study *study) {
    for (size_t i = 0; i < study->judgement_count; i++) {
        if (study->judgements[i].result.size_bytes == 0) return true;
        *evd_sheet_position(reader, judged, (struct evd_text[]){study->label, study->judgements[i].result}, 2) = i;
    }
    for (size_t i = 0; i < study->result_count && study->judgement_count > 0; i++) {
        const struct evd_text names[] = {study->label, reader->review.outcomes[study->results[i].outcome].name};
        if (*evd_sheet_position(reader, judged, names, 2) == EVD_IMPORTED_NONE) return false;
    }
    return true;
}

static bool judges_only_first_outcome(const struct evd_imported_review *review,
                                      const struct evd_imported_study *study) {
    for (size_t i = 0; i < study->judgement_count && study->result_count > 0; i++)
        if (!evd_text_equal(study->judgements[i].result, review->outcomes[study->results->outcome].name)) return false;
    return true;
}

/* A sheet with a row for each outcome repeats a study's judgements on all of them, or gives them only on the first. */
static void keep_judgements_once(struct evd_sheet_reader *reader) {
    const struct evd_imported_review *review = &reader->review;
    struct evd_sheet_names judged = {0};
    const struct evd_imported_study *partly = NULL;
    bool is_first_only = true;
    for (size_t at = 0; at < review->study_count; at++) {
        const struct evd_imported_study *study = &review->studies[at];
        if (!repeats_judgements(study)) return;
        if (partly == NULL && !judges_every_outcome(reader, &judged, study)) partly = study;
        is_first_only &= judges_only_first_outcome(review, study);
    }
    if (partly != NULL) {
        const struct evd_text where =
            evd_text_print(reader->arena, "A risk of bias of " EVD_TEXT_FMT, EVD_TEXT_ARG(partly->label));
        if (!evd_sheet_ask_if_repeated(reader, review->bias_domains[partly->judgements->domain].name, where,
                                       is_first_only))
            return;
    }
    for (size_t at = 0; at < review->study_count; at++) {
        struct evd_imported_study *study = &review->studies[at];
        bool is_kept[EVD_IMPORTED_QUESTIONS] = {false};
        size_t kept = 0;
        for (size_t i = 0; i < study->judgement_count; i++) {
            if (is_kept[study->judgements[i].domain]) continue;
            is_kept[study->judgements[i].domain] = true;
            study->judgements[kept] = study->judgements[i];
            study->judgements[kept++].result = EVD_TEXT("");
        }
        study->judgement_count = kept;
    }
}

void evd_sheet_finish_studies(struct evd_sheet_reader *reader) {
    struct evd_imported_review *review = &reader->review;
    for (size_t at = review->outcome_count; at-- > 0;)
        *evd_sheet_position(reader, &reader->positions.outcome_name, &review->outcomes[at].name, 1) = at;
    if (reader->file->form == NULL) keep_judgements_once(reader);
    for (size_t at = 0; at < review->study_count; at++)
        link_judgements(reader, &review->studies[at]);
}
