/* The scenario's form, and the model's answers as requests, responses and files. */
#include "standing.h"

#include "evidenced/base/buffer.h"

#include <stdlib.h>

enum { DRUG, PLACEBO, ARMS };

static const char *const arm_names[ARMS] = {"Drug", "Placebo"};
static const char *const item_ids[ITEMS] = {"funding", "age",      "sites",  "weeks", "year",
                                            "Death",   "Bleeding", "Stroke", "Falls"};

const char *standing_outcome_name(unsigned item) {
    return item_ids[item];
}

const char *standing_questions(const struct standing *model, unsigned version) {
    const item_set items = standing_items(model, version);
    struct evd_buffer text;
    evd_buffer_init(&text, &model->chain->arena, EVD_KIB);
    evd_buffer_print(&text, "[{'id':'funding','label':'Funding %u','kind':'choice','required':true,'options':[",
                     version);
    for (int option = OPTIONS; option > 0; option--)
        if (model->merged_into[option] == 0)
            evd_buffer_print(&text, "{'id':'f%d','label':'f%d'}%s", option, option, option > 1 ? "," : "]},");
    for (unsigned item = FIRST_NUMBER; item < FIRST_OUTCOME; item++)
        if (has_item(items, item))
            evd_buffer_print(&text, "{'id':'%s','label':'%s','kind':'integer','required':%s},", item_ids[item],
                             item_ids[item], is_required(item) ? "true" : "false");
    evd_buffer_print(&text, "{'id':'arm','label':'arm','kind':'unit','measures':'arm'},"
                            "{'id':'control','label':'control','kind':'boolean','unit':'arm','measures':'control'},"
                            "{'id':'outcome','label':'outcome','kind':'unit','measures':'outcome'},"
                            "{'id':'listed','label':'listed','kind':'choice','unit':'outcome',"
                            "'measures':'listedOutcome','options':[");
    for (unsigned item = FIRST_OUTCOME; item < ITEMS; item++)
        if (has_item(items, item))
            evd_buffer_print(&text, "{'id':'%s','label':'%s','outcome':{'type':'events','direction':'lower'}}%s",
                             item_ids[item], item_ids[item], items >> item > 1 ? "," : "]},");
    evd_buffer_print(&text, "{'id':'result','label':'result','kind':'unit','unit':'outcome'},"
                            "{'id':'of','label':'of','kind':'reference','unit':'result','target':'arm',"
                            "'measures':'arm'},"
                            "{'id':'events','label':'events','kind':'integer','unit':'result','measures':'events'},"
                            "{'id':'n','label':'n','kind':'integer','unit':'result','measures':'participants'}]");
    return evd_text_copy(&model->chain->arena, evd_buffer_text(&text)).bytes;
}

/* Reading. */

static bool is_of(const json_t *answer, const char *question) {
    return strcmp(string_in(answer, "question"), question) == 0;
}

/* Of a comparison's row: the first candidate's. */
static json_t *value_of(const json_t *answer) {
    const json_t *values = json_object_get(answer, "values");
    return json_object_get(values == NULL ? answer : json_array_get(values, 0), "value");
}

bool standing_has_values(const json_t *row) {
    return value_of(row) != NULL;
}

static json_t *outer_step(const json_t *answer) {
    return json_array_get(json_object_get(answer, "path"), 0);
}

static unsigned item_named(const char *id) {
    unsigned item = 0;
    while (item < ITEMS && strcmp(item_ids[item], id) != 0)
        item++;
    return item;
}

unsigned standing_item_of(const json_t *answers, const json_t *answer) {
    if (outer_step(answer) == NULL) return item_named(string_in(answer, "question"));
    for (size_t i = 0; i < json_array_size(answers); i++) {
        const json_t *each = json_array_get(answers, i);
        if (is_of(each, "listed") && standing_has_values(each) && json_equal(outer_step(each), outer_step(answer)))
            return item_named(json_string_value(value_of(each)));
    }
    return ITEMS;
}

static bool holds_value(const json_t *answer) {
    return outer_step(answer) == NULL ||
           (is_of(answer, "events") && json_integer_value(value_of(answer)) != PLACEBO_EVENTS);
}

const json_t *standing_find(const json_t *answers, unsigned item) {
    const json_t *found = NULL;
    for (size_t i = 0; i < json_array_size(answers); i++) {
        const json_t *answer = json_array_get(answers, i);
        if (!holds_value(answer) || standing_item_of(answers, answer) != item) continue;
        ck_assert_msg(found == NULL, "%s is answered twice", item_ids[item]);
        found = answer;
    }
    return found;
}

struct answers standing_parse(const json_t *answers) {
    struct answers parsed = {0};
    for (unsigned item = 0; item < ITEMS; item++) {
        const json_t *value = value_of(standing_find(answers, item));
        parsed.values[item] =
            json_is_string(value) ? json_string_value(value)[1] - '0' : (int)json_integer_value(value);
    }
    return parsed;
}

/* Writing. */

static json_t *json_value(struct standing *model, unsigned item, int value) {
    return item == FUNDING ? json_string(evd_text_print(&model->chain->arena, "f%d", value).bytes)
                           : json_integer(value);
}

/* Borrows `path`, which may be NULL, and takes `value`. */
static void add(json_t *changes, const char *question, json_t *path, json_t *value, json_t *revision) {
    json_array_append_new(changes, json_pack("{s:s, s:O*, s:o, s:O?}", "question", question, "path", path, "value",
                                             value, "baseRevision", revision));
}

static void withdraw(json_t *withdrawn, unsigned item, const json_t *answer) {
    json_array_append_new(withdrawn, is_outcome(item)
                                         ? json_pack("{s:s, s:[O]}", "question", "outcome", "path", outer_step(answer))
                                         : json_pack("{s:s}", "question", item_ids[item]));
}

/* Adds an instance, and returns its path. */
static json_t *add_instance(struct standing *model, json_t *changes, json_t *within, const char *unit,
                            const char *name) {
    char id[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(command_id(++model->chain->key), id);
    json_t *path = within == NULL ? json_array() : json_deep_copy(within);
    json_array_append_new(path, json_pack("{s:s, s:s}", "question", unit, "element", id));
    add(changes, unit, path, json_string(name), NULL);
    json_decref(path); /* the answer keeps it */
    return path;
}

static json_t *arm_id(const json_t *answers, unsigned arm) {
    for (size_t i = 0; i < json_array_size(answers); i++) {
        const json_t *answer = json_array_get(answers, i);
        if (is_of(answer, "arm") && strcmp(json_string_value(value_of(answer)), arm_names[arm]) == 0)
            return json_object_get(outer_step(answer), "element");
    }
    return NULL;
}

static void add_arms(struct standing *model, json_t *changes, const json_t *offered) {
    for (size_t i = 0; i < json_array_size(offered); i++) {
        const json_t *answer = json_array_get(offered, i);
        add(changes, string_in(answer, "question"), json_object_get(answer, "path"), json_incref(value_of(answer)),
            NULL);
    }
    for (unsigned arm = 0; offered == NULL && arm < ARMS; arm++)
        add(changes, "control", add_instance(model, changes, NULL, "arm", arm_names[arm]), json_boolean(arm == PLACEBO),
            NULL);
}

static void add_table(struct standing *model, json_t *changes, const json_t *arms, unsigned item, int events) {
    json_t *table = add_instance(model, changes, NULL, "outcome", item_ids[item]);
    add(changes, "listed", table, json_string(item_ids[item]), NULL);
    for (unsigned arm = 0; arm < ARMS; arm++) {
        CHAIN_EXPECT(model->chain, arm_id(arms, arm) != NULL, "the form does not offer the arm %s", arm_names[arm]);
        json_t *row = add_instance(model, changes, table, "result", arm_names[arm]);
        add(changes, "of", row, json_pack("[O]", arm_id(arms, arm)), NULL);
        add(changes, "events", row, json_integer(arm == DRUG ? events : PLACEBO_EVENTS), NULL);
        add(changes, "n", row, json_integer(100), NULL);
    }
}

/* A merge of options gives her answer a newer revision than her session has. */
static json_t *base_of(const json_t *answer) {
    const json_t *current = json_object_get(answer, "current");
    return json_object_get(current == NULL ? answer : current, "revision");
}

void standing_set_changes(struct standing *model, json_t *request, const json_t *saved, const json_t *arms,
                          struct answers wanted) {
    json_t *changes = json_array(), *withdrawn = json_array();
    const struct answers had = standing_parse(saved);
    const bool has_arms = arm_id(saved, DRUG) != NULL;
    if (!has_arms) add_arms(model, changes, arms);
    for (unsigned item = 0; item < ITEMS; item++) {
        const json_t *old = standing_find(saved, item);
        const int value = wanted.values[item];
        if (value == had.values[item]) continue;
        if (value == BLANK)
            withdraw(withdrawn, item, old);
        else if (old == NULL && is_outcome(item))
            add_table(model, changes, has_arms ? saved : changes, item, value);
        else
            add(changes, is_outcome(item) ? "events" : item_ids[item], json_object_get(old, "path"),
                json_value(model, item, value), base_of(old));
    }
    json_object_set_new(request, "answers", changes);
    json_object_set_new(request, "withdrawn", withdrawn);
}

json_t *standing_resolution(struct standing *model, const json_t *rows, struct answers wanted, item_set items) {
    json_t *changes = json_array(), *withdrawn = json_array();
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i);
        const unsigned item = standing_item_of(rows, row);
        /* A loaded form marks its arms, and one that took a colleague's arms does not. */
        if (is_of(row, "control") && standing_has_values(row) && !json_is_true(json_object_get(row, "agreed")))
            add(changes, "control", json_object_get(row, "path"), json_incref(value_of(row)), NULL);
        if (!is_outcome(item) || !has_item(items, item) || !standing_has_values(row)) continue;
        if (wanted.values[item] != BLANK)
            add(changes, string_in(row, "question"), json_object_get(row, "path"),
                holds_value(row) ? json_integer(wanted.values[item]) : json_incref(value_of(row)), NULL);
        else if (is_of(row, "outcome"))
            withdraw(withdrawn, item, row);
    }
    for (unsigned item = 0; item < FIRST_OUTCOME; item++) {
        if (has_item(items, item) && wanted.values[item] == BLANK) withdraw(withdrawn, item, NULL);
        if (has_item(items, item) && wanted.values[item] != BLANK)
            add(changes, item_ids[item], NULL, json_value(model, item, wanted.values[item]), NULL);
    }
    json_t *confirmed = json_deep_copy(changes);
    for (size_t i = 0; i < json_array_size(confirmed); i++) {
        json_object_del(json_array_get(confirmed, i), "value");
        json_object_del(json_array_get(confirmed, i), "baseRevision");
    }
    json_array_extend(confirmed, withdrawn);
    return json_pack("{s:o, s:o, s:o}", "answers", changes, "withdrawn", withdrawn, "confirmed", confirmed);
}

char *standing_file(struct standing *model, struct answers answers, bool has_arms) {
    struct chain *chain = model->chain;
    const char *study = ID(chain->ids.study);
    struct evd_buffer header, values, file;
    evd_buffer_init(&header, &chain->arena, EVD_KIB);
    evd_buffer_init(&values, &chain->arena, EVD_KIB);
    evd_buffer_init(&file, &chain->arena, EVD_KIB);
    int count = 0;
    for (unsigned item = 0; item < FIRST_OUTCOME; item++) {
        if (answers.values[item] == BLANK) continue;
        evd_buffer_print(&header, ",%s", item_ids[item]);
        evd_buffer_print(&values, ",%s%d", item == FUNDING ? "f" : "", answers.values[item]);
        count++;
    }
    evd_buffer_print(&file, "studyId,arm,control,outcome,listed,result,of,events,n" EVD_TEXT_FMT "\n",
                     EVD_TEXT_ARG(evd_buffer_text(&header)));
    if (count > 0)
        evd_buffer_print(&file, "%s,,,,,,,," EVD_TEXT_FMT "\n", study, EVD_TEXT_ARG(evd_buffer_text(&values)));
    for (unsigned arm = 0; arm < ARMS; arm++) {
        if (has_arms)
            evd_buffer_print(&file, "%s,%s,%s,,,,,,%.*s\n", study, arm_names[arm], arm == DRUG ? "no" : "yes", count,
                             ",,,,,");
        for (unsigned item = FIRST_OUTCOME; item < ITEMS; item++)
            if (answers.values[item] != BLANK)
                evd_buffer_print(&file, "%s,,,%s,%s,%s,%s,%d,100%.*s\n", study, item_ids[item], item_ids[item],
                                 arm_names[arm], arm_names[arm], arm == DRUG ? answers.values[item] : PLACEBO_EVENTS,
                                 count, ",,,,,");
    }
    return json_of(EVD_TEXT_FMT, EVD_TEXT_ARG(evd_buffer_text(&file)));
}
