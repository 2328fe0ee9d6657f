/*
 * Each struct is hashed whole, so that a new number or flag cannot be forgotten. A pointer is first replaced by what it
 * points to, so a new pointer needs a line here.
 */
#include "evidenced/synthesis/domain/analysis/data_digest.h"

#include "evidenced/base/array.h"
#include "evidenced/base/sha256.h"
#include "evidenced/synthesis/domain/analysis/study_summary.h"
#include "synthesis/domain/analysis/namesakes.h"

#include <assert.h>

/* Padding that differs only makes equal data look different. */
#if __has_builtin(__builtin_clear_padding)
#define CLEAR_PADDING(pointer) __builtin_clear_padding(pointer)
#else
#define CLEAR_PADDING(pointer) (void)(pointer)
#endif

#define ADD(running, value) (CLEAR_PADDING(&(value)), evd_sha256_add((running), &(value), sizeof(value)))

enum { EXPECTED_OUTCOMES = 256 };

struct outcome {
    struct evd_term name;
    struct evd_sha256_running results;
    struct outcome *next;
};

struct evd_summary_digests {
    struct evd_sha256 shared;   /* all but the details of results */
    struct evd_sha256 *results; /* parallel to the study's */
};

struct evd_data_digests {
    const struct evd_review_data *data;
    struct evd_sha256_running shared; /* all but the details of results */
    struct outcome *outcomes;
    struct evd_uuid_map by_key;
};

static void add_array(struct evd_sha256_running *running, const void *items, size_t size_bytes) {
    if (items == NULL) size_bytes = 0;
    evd_sha256_add(running, &size_bytes, sizeof size_bytes);
    if (size_bytes > 0) evd_sha256_add(running, items, size_bytes);
}

static void take_text(struct evd_sha256_running *running, struct evd_text *text) {
    add_array(running, text->bytes, text->size_bytes);
    text->bytes = NULL;
}

static void add_text(struct evd_sha256_running *running, struct evd_text text) {
    add_array(running, text.bytes, text.size_bytes);
}

static void add_traits(struct evd_sha256_running *running, const struct evd_trait *traits, size_t count) {
    for (size_t i = 0; traits != NULL && i < count; i++) {
        add_text(running, traits[i].name);
        add_text(running, traits[i].value);
    }
}

static void add_terms(struct evd_sha256_running *running, const struct evd_term *terms, size_t count) {
    for (size_t i = 0; i < count; i++)
        add_text(running, terms[i].name);
}

static void take_arm(struct evd_sha256_running *running, const struct evd_study_data *study,
                     const struct evd_study_arm **arm) {
    const ptrdiff_t at = *arm == NULL ? -1 : *arm - study->arms;
    evd_sha256_add(running, &at, sizeof at);
    *arm = NULL;
}

static void take_outer(struct evd_sha256_running *running, struct evd_group *group) {
    for (const struct evd_group *outer = group->outer; outer != NULL; outer = outer->outer)
        evd_sha256_add(running, &outer->term.key, sizeof outer->term.key);
    group->outer = NULL;
}

static void add_arm(struct evd_sha256_running *running, const struct evd_form_data *form,
                    const struct evd_study_data *study, struct evd_study_arm arm) {
    take_text(running, &arm.name.name);
    take_text(running, &arm.experiment.term.name);
    take_outer(running, &arm.experiment);
    take_arm(running, study, &arm.control);
    take_arm(running, study, &arm.sham);
    take_arm(running, study, &arm.original);
    for (size_t i = 0; i < arm.identity.count; i++) {
        add_text(running, arm.identity.names[i].term.name);
        evd_sha256_add(running, &arm.identity.names[i].since_ms, sizeof(int64_t));
        const struct evd_uuids exchanged = arm.identity.names[i].exchanged;
        evd_sha256_add(running, &exchanged.count, sizeof exchanged.count);
        for (size_t at = 0; at < exchanged.count; at++)
            evd_sha256_add(running, &exchanged.items[at], sizeof(evd_uuid));
    }
    add_traits(running, arm.traits, form->moderator_count);
    arm.identity.names = NULL;
    arm.traits = NULL;
    ADD(running, arm);
}

static void add_appraisal(struct evd_sha256_running *running, const struct evd_form_data *form,
                          struct evd_appraised_result row) {
    take_text(running, &row.name);
    take_text(running, &row.summary);
    add_array(running, row.judgements, form->tools[row.tool].column_count * sizeof *row.judgements);
    for (size_t i = 0; i < row.outcome_count; i++) {
        evd_sha256_add(running, &row.outcomes[i].id, sizeof(evd_uuid));
        add_text(running, row.outcomes[i].entered);
        add_text(running, row.outcomes[i].rest);
    }
    row.judgements = NULL;
    row.outcomes = NULL;
    row.subjects.items = NULL;
    ADD(running, row);
}

static void add_result(struct evd_sha256_running *running, const struct evd_form_data *form,
                       const struct evd_study_data *study, struct evd_study_result result) {
    struct evd_text *texts[] = {&result.outcome.name, &result.time.name, &result.subgroup.term.name,
                                &result.unit.name,    &result.printed,   &result.adjusted_for,
                                &result.description};
    result.numbers = NULL; /* no estimate depends on them */
    evd_sha256_add(running, &study->id, sizeof study->id);
    for (size_t i = 0; i < EVD_COUNT_OF(texts); i++)
        take_text(running, texts[i]);
    take_outer(running, &result.subgroup);
    take_arm(running, study, &result.arm);
    take_arm(running, study, &result.comparator);
    add_array(running, result.convertible, sizeof *result.convertible);
    add_traits(running, result.traits, form->moderator_count);
    result.convertible = NULL;
    result.traits = NULL;
    ADD(running, result); /* `estimate_flag` points to a constant */
}

static struct outcome *outcome_of(struct evd_data_digests *digests, struct evd_term name) {
    struct outcome *outcome = evd_uuid_map_get(&digests->by_key, name.key);
    if (outcome != NULL) return outcome;
    outcome = EVD_NEW(digests->by_key.arena, struct outcome);
    *outcome = (struct outcome){.name = name, .next = digests->outcomes};
    evd_sha256_begin(&outcome->results);
    evd_uuid_map_put(&digests->by_key, name.key, outcome);
    return digests->outcomes = outcome;
}

const struct evd_summary_digests *evd_summary_digests_of(const struct evd_form_data *form,
                                                         const struct evd_study_data *study, struct evd_arena *arena) {
    struct evd_summary_digests *digests = EVD_NEW(arena, struct evd_summary_digests);
    struct evd_sha256_running shared;
    digests->results = EVD_NEW_ARRAY(arena, struct evd_sha256, study->result_count);
    evd_sha256_begin(&shared);
    for (size_t i = 0; i < study->arm_count; i++)
        add_arm(&shared, form, study, study->arms[i]);
    for (size_t i = 0; i < study->bias_count; i++)
        add_appraisal(&shared, form, study->bias_rows[i]);
    for (size_t i = 0; i < study->critical_count; i++)
        add_appraisal(&shared, form, study->critical_rows[i]);
    for (size_t i = 0; i < study->result_count; i++) {
        const struct evd_study_result *result = &study->results[i];
        struct evd_sha256_running own;
        /* An analysis also says which other outcomes a study reports. */
        evd_sha256_add(&shared, &result->outcome.key, sizeof result->outcome.key);
        evd_sha256_add(&shared, &result->is_blank, sizeof result->is_blank);
        evd_sha256_begin(&own);
        add_result(&own, form, study, *result);
        digests->results[i] = evd_sha256_so_far(&own);
    }
    digests->shared = evd_sha256_so_far(&shared);
    return digests;
}

static void add_study(struct evd_data_digests *digests, const struct evd_form_data *form,
                      const struct evd_study_data *study) {
    struct evd_sha256_running *shared = &digests->shared;
    struct evd_study_data rest = *study;
    const struct evd_summary_digests *summary =
        study->digests != NULL ? study->digests : evd_summary_digests_of(form, study, digests->by_key.arena);
    evd_sha256_add(shared, &summary->shared, sizeof summary->shared);
    for (size_t i = 0; i < study->result_count; i++)
        evd_sha256_add(&outcome_of(digests, study->results[i].outcome)->results, &summary->results[i],
                       sizeof summary->results[i]);
    take_text(shared, &rest.label);
    take_text(shared, &rest.new_since);
    add_traits(shared, study->traits, form->moderator_count);
    add_array(shared, study->disputed, study->disputed_count * sizeof *study->disputed);
    add_terms(shared, study->typed_outcomes, study->typed_outcome_count);
    add_terms(shared, study->untaken_outcomes, study->untaken_outcome_count);
    rest.untaken_outcomes = NULL;
    rest.next = NULL;
    rest.arms = NULL;
    rest.results = NULL;
    rest.bias_rows = rest.critical_rows = NULL;
    rest.traits = NULL;
    rest.disputed = NULL;
    rest.typed_outcomes = NULL;
    rest.digests = NULL;
    ADD(shared, rest);
}

const struct evd_data_digests *evd_data_digests_of(const struct evd_review_data *data, struct evd_arena *arena) {
    struct evd_data_digests *digests = EVD_NEW(arena, struct evd_data_digests);
    const int scope[] = {data->scope.kind, data->scope.subjects};
    const evd_uuid labels = data->glossary == NULL ? evd_uuid_nil() : data->glossary->digest;
    assert(data->item_count <= EVD_MOST_ANALYSED_ITEMS);
    digests->data = data;
    evd_uuid_map_init(&digests->by_key, arena, EXPECTED_OUTCOMES);
    evd_sha256_begin(&digests->shared);
    evd_sha256_add(&digests->shared, &labels, sizeof labels);
    add_array(&digests->shared, scope, sizeof scope);
    if (data->scope.subjects_name != NULL) add_text(&digests->shared, evd_text_from(data->scope.subjects_name));
    if (data->scope.proportion_name != NULL)
        add_text(&digests->shared, evd_text_print(arena, "proportion: %s", data->scope.proportion_name));
    add_array(&digests->shared, data->moved.items, data->moved.count * sizeof *data->moved.items);
    for (const struct evd_doubtful_name *each = data->doubts.items; each < data->doubts.items + data->doubts.count;
         each++) {
        evd_sha256_add(&digests->shared, &each->analysis, sizeof each->analysis);
        add_text(&digests->shared, each->name);
        add_array(&digests->shared, each->meant == NULL ? NULL : &each->meant->id, sizeof(evd_uuid));
    }
    for (const struct evd_form_data *form = data->forms; form != NULL; form = form->next) {
        evd_sha256_add(&digests->shared, &form->id, sizeof form->id);
        add_text(&digests->shared, form->name);
        for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next)
            add_study(digests, form, study);
    }
    return digests;
}

static void add_outcome(struct evd_sha256_running *running, const struct outcome *outcome) {
    const struct evd_sha256 results = evd_sha256_so_far(&outcome->results);
    evd_sha256_add(running, &results, sizeof results);
}

static evd_uuid digest_of(const struct evd_sha256_running *running) {
    const struct evd_sha256 digest = evd_sha256_so_far(running);
    return evd_uuid_derive("analysisData", &(struct evd_text){(const char *)digest.bytes, sizeof digest.bytes}, 1);
}

evd_uuid evd_whole_data_digest(const struct evd_data_digests *digests) {
    struct evd_sha256_running running = digests->shared;
    for (const struct outcome *each = digests->outcomes; each != NULL; each = each->next)
        add_outcome(&running, each);
    return digest_of(&running);
}

/* An analysis that is read alone has only these outcomes' results too, and must give the same. */
evd_uuid evd_analysis_data_digest(const struct evd_data_digests *digests, const struct evd_analysis_plan *plan,
                                  const struct evd_analysis *analysis, struct evd_arena *scratch) {
    struct evd_review_data alone = {.arena = scratch, .glossary = digests->data->glossary};
    struct evd_sha256_running running = digests->shared;
    evd_review_data_restrict(&alone, plan, analysis, 1);
    for (const struct outcome *each = digests->outcomes; each != NULL; each = each->next) {
        if (evd_uuid_map_get(&alone.outcomes, each->name.key) == NULL &&
            evd_uuid_map_get(&alone.outcomes, evd_namesake_key(alone.glossary, each->name, scratch)) == NULL)
            continue;
        add_outcome(&running, each);
    }
    return digest_of(&running);
}
