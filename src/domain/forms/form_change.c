#include "evidenced/domain/forms/form_change.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/error_codes.h"
#include "evidenced/records/bson.h"

struct evd_texts evd_question_differences(const struct evd_question *a, const struct evd_question *b,
                                          struct evd_arena *arena) {
    if (evd_bson_equal(&evd_type_question, a, b, arena)) return (struct evd_texts){0};
    struct evd_texts keys = {.items = EVD_NEW_ARRAY(arena, struct evd_text, evd_type_question.field_count)};
    struct evd_type one_member = evd_type_question;
    one_member.field_count = 1;
    for (size_t i = 0; i < evd_type_question.field_count; i++) {
        one_member.fields = &evd_type_question.fields[i];
        if (!evd_bson_equal(&one_member, a, b, arena)) keys.items[keys.count++] = evd_text_from(one_member.fields->key);
    }
    return keys;
}

static const struct evd_option_mapping *find(struct evd_option_mappings mappings, struct evd_text question,
                                             struct evd_text option) {
    for (size_t i = 0; i < mappings.count; i++)
        if (evd_text_equal(mappings.items[i].question, question) && evd_text_equal(mappings.items[i].from, option))
            // cppcheck-suppress returnDanglingLifetime ; items points outside the struct
            return &mappings.items[i];
    return NULL;
}

bool evd_question_offers(const struct evd_question *question, struct evd_text option) {
    return evd_question_find_option(question, option) != NULL;
}

static bool is_among(struct evd_text question, const struct evd_shared_question *shared, size_t count) {
    for (size_t i = 0; i < count; i++)
        if (evd_text_equal(shared[i].question, question)) return true;
    return false;
}

static void note(struct evd_errors *errors, size_t at, const char *member, enum evd_error_code code) {
    (void)evd_errors_note(errors, evd_text_print(errors->arena, "/optionMappings/%zu/%s", at, member), code);
}

void evd_option_mappings_check(struct evd_option_mappings mappings, const struct evd_definition *previous,
                               const struct evd_definition *next, const struct evd_shared_question *shared,
                               size_t shared_count, struct evd_errors *errors) {
    for (size_t i = 0; i < mappings.count; i++) {
        const struct evd_option_mapping *mapping = &mappings.items[i];
        const struct evd_question *before =
            previous == NULL ? NULL : evd_definition_question(previous, mapping->question);
        const struct evd_question *after = evd_definition_question(next, mapping->question);
        if (before == NULL || after == NULL)
            note(errors, i, "questionId", EVD_ERROR_UNKNOWN_QUESTION);
        else if (before->kind.value != after->kind.value || before->split || after->split ||
                 is_among(mapping->question, shared, shared_count))
            note(errors, i, "questionId", EVD_ERROR_NOT_MAPPABLE);
        else if (!evd_question_offers(before, mapping->from) || evd_question_offers(after, mapping->from))
            note(errors, i, "from", EVD_ERROR_OPTION_NOT_REMOVED);
        else if (find(mappings, mapping->question, mapping->from) != mapping)
            note(errors, i, "from", EVD_ERROR_DUPLICATE_ID);
        else if (!evd_question_offers(after, mapping->to))
            note(errors, i, "to", EVD_ERROR_UNKNOWN_OPTION);
    }
}

bool evd_option_mappings_cover(struct evd_option_mappings mappings, struct evd_text question) {
    for (size_t i = 0; i < mappings.count; i++)
        if (evd_text_equal(mappings.items[i].question, question)) return true;
    return false;
}

static bool map_one(struct evd_option_mappings mappings, struct evd_text question, struct evd_text *option) {
    const struct evd_option_mapping *mapping = find(mappings, question, *option);
    if (mapping != NULL) *option = mapping->to;
    return mapping != NULL;
}

bool evd_option_mappings_apply(struct evd_option_mappings mappings, struct evd_text question,
                               struct evd_answer_value *value, struct evd_arena *arena) {
    if (value->kind == EVD_ANSWER_TEXT) return map_one(mappings, question, &value->text);
    if (value->kind != EVD_ANSWER_TEXTS) return false;
    struct evd_texts mapped = {.items = EVD_NEW_ARRAY(arena, struct evd_text, value->texts.count)};
    bool changed = false;
    for (size_t i = 0; i < value->texts.count; i++) {
        struct evd_text option = value->texts.items[i];
        changed |= map_one(mappings, question, &option);
        size_t at = 0;
        while (at < mapped.count && !evd_text_equal(mapped.items[at], option))
            at++;
        if (at == mapped.count) mapped.items[mapped.count++] = option;
    }
    value->texts = mapped;
    return changed;
}

static bool changes_unit(const struct evd_question *before, const struct evd_question *after, size_t option) {
    for (size_t i = 0; after->options.items[option].outcome != NULL && i < before->options.count; i++) {
        if (before->options.items[i].outcome == NULL ||
            !evd_text_equal(before->options.items[i].id, after->options.items[option].id))
            continue;
        struct evd_text unit = before->options.items[i].outcome->unit;
        return unit.size_bytes > 0 && !evd_text_equal(unit, after->options.items[option].outcome->unit);
    }
    return false;
}

static bool is_corrected(struct evd_texts corrected, struct evd_text id) {
    for (size_t i = 0; i < corrected.count; i++)
        if (evd_text_equal(corrected.items[i], id)) return true;
    return false;
}

void evd_outcome_units_check(const struct evd_definition *previous, const struct evd_question *questions, size_t count,
                             struct evd_texts corrected, struct evd_errors *errors) {
    for (size_t i = 0; previous != NULL && i < count; i++) {
        const struct evd_question *before = evd_definition_question(previous, questions[i].id);
        for (size_t at = 0; before != NULL && at < questions[i].options.count; at++)
            if (changes_unit(before, &questions[i], at) && !is_corrected(corrected, questions[i].options.items[at].id))
                (void)evd_errors_note(errors, evd_text_print(errors->arena, "/questions/%zu/options/%zu", i, at),
                                      EVD_ERROR_OUTCOME_UNIT_CHANGED);
    }
}
