/* Digests of the exports that an outside result can rest on. Needed for releases up to 0.9.0. */
#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/overview/checklist.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/identity/printed.h"
#include "evidenced/synthesis/migrations/readers/outside_results.h"

#include <math.h>

struct evd_outside_data evd_outside_data_empty(const char *kind) {
    struct evd_outside_data data = {0};
    evd_checklist_add_fact(&data.id, evd_text_from(kind));
    return data;
}

static evd_uuid fact_id(evd_uuid study, struct evd_text fact) {
    const struct evd_text parts[] = {evd_uuid_part(&study), fact};
    return evd_uuid_derive("outsideFact", parts, EVD_COUNT_OF(parts));
}

static void add_fact(struct evd_outside_data *data, evd_uuid study, struct evd_text fact) {
    const evd_uuid id = fact_id(study, fact);
    evd_checklist_add_fact(&data->id, evd_uuid_part(&id));
}

/* Six digits, so that another machine's last bits outdate nothing. */
static void add_number(struct evd_buffer *fact, double number) {
    evd_buffer_print(fact, " %.6g", fabs(number) < 1e-12 ? 0 : number);
}

static void add_arm(struct evd_buffer *fact, const struct evd_meta_arm *arm) {
    const double numbers[] = {arm->events, arm->n, arm->mean, arm->sd, arm->time};
    for (size_t i = 0; i < EVD_COUNT_OF(numbers); i++)
        add_number(fact, numbers[i]);
}

/* The same in either direction. */
static void add_comparison(struct evd_buffer *fact, const struct evd_network_comparison *comparison) {
    const size_t first = evd_text_compare(comparison->sides[0]->id, comparison->sides[1]->id) > 0;
    const struct evd_meta_arm *arms[] = {&comparison->data.intervention, &comparison->data.comparator};
    for (size_t i = 0; i < 2; i++) {
        evd_buffer_print(fact, " " EVD_TEXT_FMT, EVD_TEXT_ARG(comparison->sides[i ^ first]->id));
        add_arm(fact, arms[i ^ first]);
    }
    add_number(fact, first == 0 ? comparison->effect.estimate : -comparison->effect.estimate);
    add_number(fact, comparison->effect.variance);
}

struct evd_outside_data evd_outside_data_of_network(const struct evd_network *network, struct evd_arena *scratch) {
    struct evd_outside_data data = evd_outside_data_empty(evd_meta_measure_info(network->measure)->metafor);
    struct evd_buffer fact;
    evd_buffer_init(&fact, scratch, 256);
    for (size_t at = 0; at < network->count; at++) {
        const struct evd_network_study *study = &network->studies[at];
        bool has_effect = false;
        for (size_t i = 0; i < study->count; i++) {
            if (!evd_network_has_effect(&study->comparisons[i])) continue;
            has_effect = true;
            fact.size_bytes = 0;
            add_comparison(&fact, &study->comparisons[i]);
            add_fact(&data, study->id, evd_buffer_text(&fact));
        }
        data.study_count += has_effect;
    }
    return data;
}

static struct evd_text label_then(struct evd_labels_then then, evd_uuid scope, struct evd_text label,
                                  struct evd_arena *scratch) {
    return then.glossary == NULL ? label : evd_label_then(then.glossary, scope, label, then.at_ms, scratch);
}

static void add_row(struct evd_buffer *fact, const struct evd_pooling *pooling, size_t at,
                    struct evd_labels_then then) {
    const struct evd_analysis_definition *definition =
        then.glossary == NULL ? NULL : pooling->view.analysis->definition;
    const evd_uuid subgroups = definition == NULL ? evd_uuid_nil() : evd_subgroups_scope(definition, then.glossary);
    const struct evd_meta_row *row = &pooling->meta.rows[at];
    add_arm(fact, &row->data.intervention);
    add_arm(fact, &row->data.comparator);
    add_number(fact, pooling->meta.row_results[at].effect.estimate);
    add_number(fact, pooling->meta.row_results[at].effect.variance);
    const struct evd_text subgroup = label_then(then, subgroups, row->subgroup, fact->arena);
    evd_buffer_print(fact, " " EVD_TEXT_FMT, EVD_TEXT_ARG(subgroup));
    for (size_t i = 0; row->moderators != NULL && i < pooling->meta.settings.moderator_count; i++) {
        const struct evd_meta_value *value = &row->moderators[i];
        const evd_uuid options =
            definition == NULL || i >= definition->moderators.count
                ? evd_uuid_nil()
                : evd_question_scope(then.glossary, definition->form, definition->moderators.items[i]);
        const struct evd_text choice = label_then(then, options, value->choice, fact->arena);
        evd_buffer_print(fact, "\n" EVD_TEXT_FMT, EVD_TEXT_ARG(choice));
        if (value->is_present && pooling->meta.settings.moderators[i].is_numeric) add_number(fact, value->number);
    }
    evd_buffer_print(fact, "\n" EVD_TEXT_FMT, EVD_TEXT_ARG(pooling->view.rows.items[at].risk));
}

struct evd_outside_data evd_outside_data_of_rows(const struct evd_pooling *pooling, struct evd_labels_then then,
                                                 struct evd_arena *scratch) {
    struct evd_outside_data data =
        evd_outside_data_empty(evd_meta_measure_info(pooling->meta.settings.measure)->metafor);
    struct evd_buffer fact;
    evd_buffer_init(&fact, scratch, 256);
    for (size_t i = 0; i < pooling->meta.row_count; i++) {
        fact.size_bytes = 0;
        add_row(&fact, pooling, i, then);
        add_fact(&data, pooling->meta.rows[i].study_id, evd_buffer_text(&fact));
    }
    for (size_t i = 0; i < pooling->view.studies.count; i++)
        data.study_count += pooling->view.studies.items[i].reason.size_bytes == 0;
    return data;
}

/* Only values count, so a new quote or note outdates nothing. */
struct evd_uuids evd_outside_facts_of(const struct evd_result_study *study, struct evd_arena *arena,
                                      struct evd_arena *scratch) {
    struct evd_uuids facts = {0};
    for (size_t at = 0; at < study->elements.count; at++)
        for (size_t i = 0; i < study->elements.items[at].answer_count; i++) {
            const struct evd_annotation_revision *revision = study->elements.items[at].answers[i].revision;
            const struct evd_outside_answer answer = {.question = revision->question,
                                                      .path = {revision->path.items, revision->path.count},
                                                      .value = revision->value};
            const struct evd_image image = evd_bson_encode(&evd_type_outside_answer, &answer, scratch);
            *EVD_LIST_APPEND(scratch, facts) =
                fact_id(study->labelled->id, (struct evd_text){(const char *)image.bson, image.size_bytes});
        }
    facts.items = evd_arena_copy(arena, facts.items, facts.count * sizeof *facts.items);
    return facts;
}

void evd_outside_data_add_study(struct evd_outside_data *data, struct evd_uuids facts) {
    data->study_count++;
    for (size_t i = 0; i < facts.count; i++)
        evd_checklist_add_fact(&data->id, evd_uuid_part(&facts.items[i]));
}
