#include "evidenced/synthesis/domain/counts_themes_outside/themes.h"

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/fold.h"
#include "evidenced/domain/forms/answer.h"
#include "evidenced/domain/overview/checklist.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/wording/counts.h"

#include <assert.h>
#include <stdlib.h>

bool evd_question_has_statements(enum evd_question_kind kind) {
    return kind == EVD_QUESTION_TEXT || kind == EVD_QUESTION_UNIT;
}

static bool repeats_earlier(struct evd_texts texts, size_t at) {
    return evd_texts_contain((struct evd_texts){texts.items, at}, texts.items[at]);
}

bool evd_statement_is_in(const struct evd_theme_statement *statement, struct evd_text theme) {
    return evd_texts_contain(statement->themes, theme);
}

/* The definition. */

static void note_error(struct evd_errors *errors, const char *list, size_t at, const char *member,
                       const char *message) {
    evd_synthesis_error(errors, evd_text_print(errors->arena, "/definition/themes/%s/%zu/%s", list, at, member).bytes,
                        message);
}

/* Returns the ids of the themes. */
static struct evd_texts check_themes(const struct evd_theme_grouping *grouping, struct evd_errors *errors) {
    const size_t count = grouping->themes.count;
    const struct evd_texts ids = {EVD_NEW_ARRAY(errors->arena, struct evd_text, count), count},
                           names = {EVD_NEW_ARRAY(errors->arena, struct evd_text, count), count};
    for (size_t i = 0; i < count; i++) {
        ids.items[i] = grouping->themes.items[i].id;
        names.items[i] = evd_fold(evd_text_trim(grouping->themes.items[i].name), EVD_FOLD_CASE, errors->arena);
        if (ids.items[i].size_bytes == 0 || repeats_earlier(ids, i))
            note_error(errors, "themes", i, "id", "Each theme needs an id of its own.");
        if (names.items[i].size_bytes == 0 || repeats_earlier(names, i))
            note_error(errors, "themes", i, "name", "Each theme needs a name of its own.");
    }
    return ids;
}

void evd_theme_grouping_check(const struct evd_theme_grouping *grouping, struct evd_errors *errors) {
    const struct evd_texts ids = check_themes(grouping, errors);
    struct evd_uuid_map seen;
    evd_uuid_map_init(&seen, errors->arena, grouping->statements.count + 1);
    for (size_t i = 0; i < grouping->statements.count; i++) {
        const struct evd_theme_assignment *each = &grouping->statements.items[i];
        if (!evd_uuid_map_add(&seen, each->id))
            note_error(errors, "statements", i, "id", "A statement is listed twice.");
        for (size_t at = 0; at < each->themes.count; at++)
            if (!evd_texts_contain(ids, each->themes.items[at]) || repeats_earlier(each->themes, at))
                note_error(errors, "statements", i, "themeIds", "Name only themes of this synthesis, each once.");
    }
}

/* One study. */

struct given_answer {
    evd_uuid context;
    struct evd_text words;
    struct evd_statement_quote *quotes;
    size_t quote_count;
};

struct evd_study_statements {
    struct given_answer *items;
    size_t count;
};

static void copy_answer(struct evd_study_statements *given, const struct evd_annotation_revision *answer,
                        struct evd_arena *arena) {
    const struct evd_text words = evd_text_trim(answer->value.text);
    if (answer->value.kind != EVD_ANSWER_TEXT || words.size_bytes == 0) return;
    struct evd_statement_quote *quotes = EVD_NEW_ARRAY(arena, struct evd_statement_quote, answer->quotes.count);
    for (size_t i = 0; i < answer->quotes.count; i++)
        quotes[i] = (struct evd_statement_quote){.page = answer->quotes.items[i].page,
                                                 .text = evd_text_copy(arena, answer->quotes.items[i].text)};
    const struct given_answer copy = {.context =
                                          evd_answer_context(answer->question, answer->path.items, answer->path.count),
                                      .words = evd_text_copy(arena, words),
                                      .quotes = quotes,
                                      .quote_count = answer->quotes.count};
    *EVD_LIST_APPEND(arena, *given) = copy;
}

const struct evd_study_statements *evd_study_statements_of(struct evd_text question, const struct evd_result_form *form,
                                                           const struct evd_result_study *study,
                                                           struct evd_arena *arena) {
    assert(study->gold != NULL);
    const struct evd_dataset_question *asked = evd_dataset_question(&form->dataset, question);
    struct evd_study_statements *given = EVD_NEW(arena, struct evd_study_statements);
    for (size_t i = 0; i < study->elements.count; i++) {
        const struct evd_element *element = &study->elements.items[i];
        for (size_t at = 0; at < element->answer_count; at++)
            if (element->answers[at].question == asked) copy_answer(given, element->answers[at].revision, arena);
    }
    return given;
}

/* The statements. */

struct evd_statements {
    const struct evd_theme_grouping *grouping;
    struct evd_arena *arena;
    struct evd_theme_statement **found; /* in the order of the studies */
    size_t count;
    struct evd_uuid_map by_id; /* the same */
    size_t size_bytes;
    struct evd_theme_result result; /* without its statements */
};

struct evd_statements *evd_statements_new(const struct evd_theme_grouping *grouping, struct evd_arena *arena) {
    struct evd_statements *statements = EVD_NEW(arena, struct evd_statements);
    *statements = (struct evd_statements){.grouping = grouping, .arena = arena};
    evd_uuid_map_init(&statements->by_id, arena, grouping->statements.count + 1);
    return statements;
}

static bool is_too_large(const struct evd_statements *statements) {
    return statements->count > EVD_LIMIT_THEMED_STATEMENTS || statements->size_bytes > EVD_MOST_STATEMENTS_BYTES;
}

static void add_quote(struct evd_statements *statements, struct evd_theme_statement *statement,
                      const struct evd_statement_quote *quote) {
    if (EVD_LIST_FIND(statement->quotes, text, quote->text) != NULL) return;
    /* The list is copied to grow, and those copies count too. */
    statements->size_bytes += quote->text.size_bytes + statement->quotes.count * sizeof *statement->quotes.items;
    if (is_too_large(statements)) return;
    const struct evd_statement_quote copy = {.page = quote->page,
                                             .text = evd_text_copy(statements->arena, quote->text)};
    EVD_LIST_PUT(statements->arena, statement->quotes, NULL, &copy);
}

static void add_answer(struct evd_statements *statements, const struct evd_labelled_study *study,
                       const struct given_answer *answer) {
    const struct evd_text words = answer->words;
    const evd_uuid id = evd_uuid_derive("statement", (struct evd_text[]){evd_uuid_part(&study->id), words}, 2);
    struct evd_theme_statement *statement = evd_uuid_map_get(&statements->by_id, id);
    if (statement == NULL) {
        const struct evd_text place[] = {evd_uuid_part(&study->id), evd_uuid_part(&answer->context)};
        const struct evd_synthesis_study source = {.id = study->id, .label = study->label};
        statement = EVD_NEW(statements->arena, struct evd_theme_statement);
        *statement = (struct evd_theme_statement){.id = id,
                                                  .answer = evd_uuid_derive("statementAnswer", place, 2),
                                                  .study = evd_arena_copy(statements->arena, &source, sizeof source),
                                                  .text = evd_text_copy(statements->arena, words)};
        statements->size_bytes += words.size_bytes;
        evd_uuid_map_put(&statements->by_id, id, statement);
        *EVD_ARRAY_APPEND(statements->arena, statements->found, statements->count) = statement;
    }
    for (size_t i = 0; i < answer->quote_count; i++)
        add_quote(statements, statement, &answer->quotes[i]);
}

static int by_words(const void *left, const void *right) {
    const struct evd_theme_statement *const *a = left, *const *b = right;
    return evd_text_compare((*a)->text, (*b)->text);
}

void evd_statements_add(struct evd_statements *statements, const struct evd_result_form *form,
                        const struct evd_labelled_study *study, const struct evd_study_statements *given) {
    const struct evd_dataset_question *question = evd_dataset_question(&form->dataset, statements->grouping->question);
    if (question == NULL || !evd_question_has_statements(question->kind)) return;
    if (statements->result.question.size_bytes == 0)
        statements->result.question = evd_text_copy(statements->arena, question->label);
    const size_t first = statements->count;
    for (size_t i = 0; given != NULL && i < given->count && !is_too_large(statements); i++)
        add_answer(statements, study, &given->items[i]);
    const size_t count = statements->count - first;
    /* The ids of a group's rows give them no order that people would know. */
    if (count > 1) qsort(statements->found + first, count, sizeof(void *), by_words);
    statements->result.unfinished_count += given == NULL;
    statements->result.silent_count += given != NULL && count == 0;
}

/* The result. */

/* An assignment whose statement is gone tells how the answer was grouped before its correction. */
static void assign(struct evd_statements *statements, struct evd_theme_result *result) {
    const struct evd_theme_grouping *grouping = statements->grouping;
    struct evd_uuid_map orphans;
    evd_uuid_map_init(&orphans, statements->arena, grouping->statements.count + 1);
    for (size_t i = 0; i < grouping->statements.count; i++) {
        struct evd_theme_assignment *assignment = &grouping->statements.items[i];
        struct evd_theme_statement *statement = evd_uuid_map_get(&statements->by_id, assignment->id);
        if (statement == NULL) {
            evd_uuid_map_put(&orphans, assignment->answer, assignment);
            continue;
        }
        statement->is_grouped = true;
        statement->themes = assignment->themes;
        statement->is_example = assignment->is_example && assignment->themes.count > 0;
    }
    result->statements.count = statements->count;
    result->statements.items = EVD_NEW_ARRAY(statements->arena, struct evd_theme_statement, result->statements.count);
    for (size_t i = 0; i < result->statements.count; i++) {
        struct evd_theme_statement *statement = &result->statements.items[i];
        *statement = *statements->found[i];
        if (statement->is_grouped) continue;
        statement->earlier = evd_uuid_map_get(&orphans, statement->answer);
        result->ungrouped_count++;
    }
}

/* A study's statements follow each other. Returns the number of studies, and lists them unless `studies` is NULL. */
static size_t studies_of(const struct evd_theme_result *result, const struct evd_theme *theme,
                         struct evd_synthesis_study *studies) {
    const struct evd_synthesis_study *last = NULL;
    size_t count = 0;
    for (size_t i = 0; i < result->statements.count; i++) {
        const struct evd_theme_statement *statement = &result->statements.items[i];
        if (theme == NULL ? statement->themes.count == 0 : !evd_statement_is_in(statement, theme->id)) continue;
        if (last == NULL || !evd_uuid_equal(last->id, statement->study->id)) {
            last = statement->study;
            if (studies != NULL) studies[count] = *last;
            count++;
        }
        if (studies != NULL) evd_checklist_add_fact(&studies[count - 1].statements, evd_uuid_part(&statement->id));
    }
    return count;
}

static void summarise(const struct evd_theme_grouping *grouping, const struct evd_theme_result *result,
                      struct evd_synthesis_summary *summary, struct evd_arena *arena) {
    int64_t themed_count = 0, supported_count = 0;
    summary->groups.count = grouping->themes.count;
    summary->groups.items = EVD_NEW_ARRAY(arena, struct evd_synthesis_group, grouping->themes.count);
    for (size_t i = 0; i < grouping->themes.count; i++) {
        const struct evd_theme *theme = &grouping->themes.items[i];
        struct evd_synthesis_group *group = &summary->groups.items[i];
        *group = (struct evd_synthesis_group){.key = theme->id, .name = evd_text_trim(theme->name)};
        if (evd_text_trim(theme->text).size_bytes > 0) group->text = evd_text_trim(theme->text);
        group->studies.items = EVD_NEW_ARRAY(arena, struct evd_synthesis_study, studies_of(result, theme, NULL));
        group->studies.count = studies_of(result, theme, group->studies.items);
        supported_count += group->studies.count > 0;
    }
    for (size_t i = 0; i < result->statements.count; i++)
        themed_count += result->statements.items[i].themes.count > 0;
    summary->text = themed_count == 0 ? EVD_TEXT("No statement is in a theme.")
                                      : evd_text_print(arena, "We grouped %s from %s into %s.",
                                                       evd_count_text(themed_count, "statement", "statements", arena),
                                                       evd_count_studies(studies_of(result, NULL, NULL), arena),
                                                       evd_count_text(supported_count, "theme", "themes", arena));
}

struct evd_outcome evd_statements_finish(struct evd_statements *statements, struct evd_synthesis_result *result,
                                         struct evd_arena *refusal_arena) {
    assert(result->summary != NULL);
    if (statements->count > EVD_LIMIT_THEMED_STATEMENTS)
        return evd_size_exceeded(refusal_arena, EVD_LIMIT_THEMED_STATEMENTS, "statements in a synthesis of themes");
    if (is_too_large(statements))
        return evd_size_exceeded(refusal_arena, EVD_MOST_STATEMENTS_BYTES,
                                 "bytes of statements and quotes in a synthesis of themes");
    result->themes = evd_arena_copy(statements->arena, &statements->result, sizeof statements->result);
    assign(statements, result->themes);
    summarise(statements->grouping, result->themes, result->summary, statements->arena);
    return evd_ok();
}
