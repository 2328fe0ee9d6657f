/* The studies of a RevMan review, and what is known about each. */
#include "evidenced/base/array.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "formats/fields.h"
#include "formats/input/normal_text.h"
#include "synthesis/formats/revman/revman.h"

#include <stdarg.h>

enum { EXPECTED_NAMES = 32 * 1024, REASON_BYTES = 1200 };

void evd_revman_builder_init(struct evd_revman_builder *builder, struct evd_source *source,
                             enum evd_imported_kind kind) {
    *builder = (struct evd_revman_builder){.source = source,
                                           .arena = source->arena,
                                           .review.kind = kind,
                                           .studies = evd_revman_list(source->arena),
                                           .outcomes = evd_revman_list(source->arena),
                                           .analyses = evd_revman_list(source->arena),
                                           .omissions = evd_revman_list(source->arena),
                                           .direction_notes = evd_revman_list(source->arena)};
    evd_uuid_map_init(&builder->named, source->arena, EXPECTED_NAMES);
}

#define TAKE(buffer, items, count) ((items) = (void *)(buffer).bytes, (count) = (buffer).size_bytes / sizeof *(items))

struct evd_imported_review evd_revman_builder_finish(struct evd_revman_builder *builder) {
    struct evd_imported_review review = builder->review;
    review.study_count = EVD_REVMAN_COUNT(builder->studies, void *);
    review.studies = EVD_NEW_ARRAY(builder->arena, struct evd_imported_study, review.study_count);
    for (size_t i = 0; i < review.study_count; i++) {
        const struct evd_revman_study *built = EVD_REVMAN_ITEMS(builder->studies, void *)[i];
        struct evd_imported_study *study = &review.studies[i];
        *study = built->study;
        TAKE(built->arms, study->arms, study->arm_count);
        TAKE(built->results, study->results, study->result_count);
    }
    TAKE(builder->outcomes, review.outcomes, review.outcome_count);
    TAKE(builder->analyses, review.analyses, review.analysis_count);
    TAKE(builder->omissions, review.omissions, review.omission_count);
    return review;
}

static evd_uuid exact_key(const char *kind, size_t owner, struct evd_text name) {
    const struct evd_text parts[] = {{(const char *)&owner, sizeof owner}, name};
    return evd_uuid_derive(kind, parts, 2);
}

evd_uuid evd_revman_key(struct evd_revman_builder *builder, const char *kind, size_t owner, struct evd_text name) {
    const struct evd_arena_mark mark = evd_arena_mark(builder->arena);
    const evd_uuid key = evd_term_of(name, builder->arena).key;
    evd_arena_rewind(builder->arena, mark);
    return exact_key(kind, owner, evd_uuid_part(&key));
}

struct evd_text evd_revman_name(struct evd_revman_builder *builder, struct evd_text text) {
    text = strip(text);
    char *bytes = evd_arena_alloc(builder->arena, text.size_bytes + 1);
    size_t size = 0;
    for (size_t i = 0; i < text.size_bytes; i++) {
        const bool is_no_break = begins(tail(text, i), NO_BREAK_SPACE);
        i += is_no_break;
        if ((uint8_t)text.bytes[i] > ' ' && !is_no_break)
            bytes[size++] = text.bytes[i];
        else if (size > 0 && bytes[size - 1] != ' ')
            bytes[size++] = ' ';
    }
    return evd_imported_name_fit((struct evd_text){bytes, size}, EVD_REVMAN_NAME_BYTES, builder->arena);
}

struct evd_text evd_revman_distinct(struct evd_revman_builder *builder, const char *kind, size_t owner,
                                    struct evd_text name, struct evd_text suffix) {
    name = evd_revman_name(builder, name);
    const evd_uuid key = evd_revman_key(builder, kind, owner, name);
    size_t *uses = evd_uuid_map_get(&builder->named, key);
    struct evd_text tried = name;
    for (size_t round = 0; evd_uuid_map_get(&builder->named, evd_revman_key(builder, kind, owner, tried)); round++)
        tried = round == 0 && suffix.size_bytes > 0
                    ? evd_text_print(builder->arena, EVD_TEXT_FMT " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(name),
                                     EVD_TEXT_ARG(suffix))
                    : evd_text_print(builder->arena, EVD_TEXT_FMT " (%zu)", EVD_TEXT_ARG(name), ++*uses + 1);
    evd_uuid_map_put(&builder->named, evd_revman_key(builder, kind, owner, tried), EVD_NEW(builder->arena, size_t));
    return tried;
}

bool evd_revman_has_room(struct evd_revman_builder *builder, size_t count, size_t limit, const char *what) {
    if (count >= limit)
        evd_source_failf(builder->source, EVD_ERROR_TOO_MANY_ROWS, "The review exceeds the limit of %zu %s.", limit,
                         what);
    return !builder->source->failed;
}

void evd_revman_fail_cut(struct evd_revman_builder *builder, struct evd_text file, const char *part, int64_t number) {
    evd_source_failf(builder->source, EVD_ERROR_UNREADABLE_FILE,
                     EVD_TEXT_FMT ": The file is cut off in %s %lld. Download the package again.",
                     EVD_TEXT_ARG(evd_table_shown(file)), part, (long long)number);
}

void evd_revman_omit(struct evd_revman_builder *builder, struct evd_text where, const char *format, ...) {
    char reason[2 * REASON_BYTES];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(reason, sizeof reason, format, arguments);
    va_end(arguments);
    const struct evd_text parts[] = {where, evd_text_cut(evd_text_from(reason), REASON_BYTES)};
    if (!evd_revman_has_room(builder, EVD_REVMAN_COUNT(builder->omissions, struct evd_imported_omission),
                             EVD_REVMAN_OMISSIONS, "things that cannot be taken") ||
        !evd_uuid_map_add(&builder->named, evd_uuid_derive("omission", parts, 2)))
        return;
    const struct evd_imported_omission omission = {.where = evd_revman_name(builder, where),
                                                   .reason = evd_text_copy(builder->arena, parts[1])};
    evd_buffer_add(&builder->omissions, &omission, sizeof omission);
}

/* Case counts, and the kind of space or the width of a letter does not. */
static evd_uuid study_key(struct evd_revman_builder *builder, struct evd_text id) {
    const struct evd_arena_mark mark = evd_arena_mark(builder->arena);
    struct evd_buffer normal;
    evd_buffer_init(&normal, builder->arena, 0);
    const evd_uuid key = exact_key("study", 0, evd_revman_name(builder, evd_text_normalise(id, &normal)));
    evd_arena_rewind(builder->arena, mark);
    return key;
}

struct evd_revman_study *evd_revman_find_study(struct evd_revman_builder *builder, struct evd_text id) {
    return evd_uuid_map_get(&builder->named, study_key(builder, id));
}

struct evd_revman_study *evd_revman_add_study(struct evd_revman_builder *builder, struct evd_text id,
                                              struct evd_text label, struct evd_text year,
                                              enum evd_imported_status status) {
    const size_t index = EVD_REVMAN_COUNT(builder->studies, void *);
    if (!evd_revman_has_room(builder, index, EVD_IMPORTED_STUDIES, "studies")) return NULL;
    struct evd_revman_study *study = EVD_NEW(builder->arena, struct evd_revman_study);
    if (evd_revman_name(builder, label).size_bytes == 0) label = EVD_TEXT("Unnamed study");
    *study = (struct evd_revman_study){
        .study = {.label = evd_revman_distinct(builder, "label", 0, label, EVD_TEXT("")), .status = status},
        .arms = evd_revman_list(builder->arena),
        .results = evd_revman_list(builder->arena),
        .index = index};
    (void)evd_year_read(strip(year), &study->study.year);
    if (evd_revman_find_study(builder, id) == NULL) evd_uuid_map_put(&builder->named, study_key(builder, id), study);
    void *const item = study;
    evd_buffer_add(&builder->studies, &item, sizeof item);
    return study;
}

static struct evd_text long_text(struct evd_revman_builder *builder, const struct evd_revman_study *study,
                                 struct evd_text what, struct evd_text text) {
    text = strip(text);
    if (text.size_bytes > EVD_LIMIT_TEXT_BYTES)
        evd_revman_omit(builder, study->study.label, "The text of “" EVD_TEXT_FMT "” is cut off after %d bytes.",
                        EVD_TEXT_ARG(evd_table_shown(what)), EVD_LIMIT_TEXT_BYTES);
    return evd_text_copy(builder->arena, strip(evd_text_cut(text, EVD_LIMIT_TEXT_BYTES)));
}

/* The index that a name has among those of its kind. A new name gets `next`. */
static size_t index_of(struct evd_revman_builder *builder, const char *kind, struct evd_text name, size_t next) {
    const evd_uuid key = evd_revman_key(builder, kind, 0, name);
    const size_t *known = evd_uuid_map_get(&builder->named, key);
    if (known != NULL) return *known;
    if (evd_revman_has_room(builder, next, EVD_IMPORTED_QUESTIONS, kind))
        evd_uuid_map_put(&builder->named, key, evd_arena_copy(builder->arena, &next, sizeof next));
    return next;
}

static bool has_room_for_answer(struct evd_revman_builder *builder) {
    return evd_revman_has_room(builder, builder->answer_count++, EVD_REVMAN_ANSWERS,
                               "characteristics and judgements of studies");
}

void evd_revman_add_value(struct evd_revman_builder *builder, struct evd_revman_study *study, struct evd_text label,
                          struct evd_text text) {
    if (strip(text).size_bytes == 0 || !has_room_for_answer(builder)) return;
    struct evd_imported_characteristic characteristic = {.label = evd_revman_name(builder, label),
                                                         .kind = EVD_QUESTION_TEXT};
    if (characteristic.label.size_bytes == 0) characteristic.label = EVD_TEXT("Other");
    struct evd_imported_review *review = &builder->review;
    const size_t index =
        index_of(builder, "kinds of characteristic", characteristic.label, review->characteristic_count);
    if (index == review->characteristic_count)
        *EVD_ARRAY_APPEND(builder->arena, review->characteristics, review->characteristic_count) = characteristic;
    if (!evd_uuid_map_add(&builder->named, evd_revman_key(builder, "value", study->index, characteristic.label))) {
        evd_revman_omit(builder, study->study.label, "A second value of “" EVD_TEXT_FMT "”.",
                        EVD_TEXT_ARG(characteristic.label));
        return;
    }
    const struct evd_imported_value value = {.characteristic = index, .text = long_text(builder, study, label, text)};
    *EVD_ARRAY_APPEND(builder->arena, study->study.values, study->study.value_count) = value;
}

void evd_revman_set_reason(struct evd_revman_builder *builder, struct evd_revman_study *study, struct evd_text text) {
    study->study.reason = long_text(builder, study, EVD_TEXT("Reason for exclusion"), text);
}

void evd_revman_add_data_source(struct evd_revman_builder *builder, struct evd_revman_study *study,
                                struct evd_text code) {
    static const char *const sources[][2] = {{"PUB", "Published data only"},
                                             {"UNPUB", "Unpublished data only"},
                                             {"MIX", "Published and unpublished data"},
                                             {"SOUGHT", "Published data only; unpublished data were sought"}};
    if (study->study.status != EVD_IMPORTED_INCLUDED) return;
    for (size_t i = 0; i < EVD_COUNT_OF(sources); i++)
        if (equals(code, sources[i][0])) code = evd_text_from(sources[i][1]);
    evd_revman_add_value(builder, study, EVD_TEXT("Data source"), code);
}

/* RevMan 5 asks whether a study is free of a bias, so its YES is a low risk. */
static enum evd_judgement judgement_of(struct evd_text text) {
    if (equals(text, "YES")) return EVD_JUDGEMENT_LOW;
    if (equals(text, "NO")) return EVD_JUDGEMENT_HIGH;
    if (equals(text, "UNKNOWN")) return EVD_JUDGEMENT_UNCLEAR;
    return evd_judgement_of(&(struct evd_question_option){.label = text});
}

static evd_uuid judgement_key(const struct evd_revman_study *study, size_t domain, size_t outcome) {
    const size_t subject[] = {domain, outcome};
    return exact_key("judgement", study->index, (struct evd_text){(const char *)subject, sizeof subject});
}

void evd_revman_add_judgement(struct evd_revman_builder *builder, struct evd_revman_study *study, size_t outcome,
                              struct evd_revman_judgement given) {
    const enum evd_judgement judgement = judgement_of(strip(given.judgement));
    if (judgement == EVD_JUDGEMENT_NONE && !is_listed(strip(given.judgement), "|Not applicable"))
        evd_revman_omit(builder, study->study.label, "The judgement “" EVD_TEXT_FMT "” is not a known risk of bias.",
                        EVD_TEXT_ARG(evd_table_shown(given.judgement)));
    if (judgement == EVD_JUDGEMENT_NONE || !has_room_for_answer(builder)) return;
    if (ends(given.domain, ": All outcomes")) given.domain.size_bytes -= strlen(": All outcomes");
    struct evd_imported_bias_domain domain = {.name = evd_revman_name(builder, given.domain)};
    if (domain.name.size_bytes == 0) domain.name = EVD_TEXT("Other bias");
    domain.is_overall = is_listed(domain.name, "Overall|Overall bias|Overall risk of bias");
    struct evd_imported_review *review = &builder->review;
    const size_t index = index_of(builder, "domains of bias", domain.name, review->bias_domain_count);
    if (index == review->bias_domain_count)
        *EVD_ARRAY_APPEND(builder->arena, review->bias_domains, review->bias_domain_count) = domain;
    if (evd_uuid_map_get(&builder->named, judgement_key(study, index, EVD_IMPORTED_NONE)) != NULL ||
        !evd_uuid_map_add(&builder->named, judgement_key(study, index, outcome)))
        return;
    const struct evd_imported_judgement added = {.domain = index,
                                                 .outcome = outcome,
                                                 .judgement = evd_text_from(evd_judgement_name(judgement)),
                                                 .support = long_text(builder, study, domain.name, given.support)};
    *EVD_ARRAY_APPEND(builder->arena, study->study.judgements, study->study.judgement_count) = added;
}
