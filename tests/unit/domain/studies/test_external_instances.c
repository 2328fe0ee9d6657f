/* Loaded instances meet a reviewer's own by name. */
#include "../forms.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/studies/external_instances.h"

static const char form[] = "[{'id':'arm','kind':'unit'},{'id':'row','kind':'unit'},"
                           "{'id':'of','kind':'reference','unit':'row','target':'arm'}]";

/* An instance with its name, or for `of` the element that it refers to. */
static struct evd_answer answer(const char *question, const char *element, const char *text) {
    const bool refers = strcmp(question, "of") == 0;
    const struct evd_path_step step = {.question = evd_text_from(refers ? "row" : question),
                                       .element = evd_text_from(element)};
    struct evd_answer_value *value = EVD_NEW(&arena, struct evd_answer_value);
    *value =
        (struct evd_answer_value){.kind = refers ? EVD_ANSWER_TEXTS : EVD_ANSWER_TEXT, .text = evd_text_from(text)};
    if (refers) value->texts = (struct evd_texts){&value->text, 1};
    return (struct evd_answer){.question = evd_text_from(question),
                               .path = evd_arena_copy(&arena, &step, sizeof step),
                               .path_count = 1,
                               .value = value};
}

#define SET(items) ((struct evd_answer_set){(items), EVD_COUNT_OF(items)})

static bool match(struct evd_answer_set own, struct evd_answer_set loaded) {
    return evd_loaded_instances_match(evd_definition_compile(form_of(form), &arena), own, loaded, &arena);
}

START_TEST(rows_of_one_name_are_told_apart_by_their_arms) {
    begin();
    struct evd_answer own[] = {answer("arm", "a", "Yoga"), answer("arm", "b", "Rest"),   answer("row", "r", "Result"),
                               answer("of", "r", "a"),     answer("row", "s", "Result"), answer("of", "s", "b")},
                      loaded[] = {answer("of", "y", "x"), answer("row", "y", "Result"), answer("arm", "x", "rest")};
    ck_assert(match(SET(own), SET(loaded)));
    ck_assert_str_eq(loaded[0].path->element.bytes, "s");
    ck_assert_str_eq(loaded[0].value->texts.items->bytes, "b");
    ck_assert_str_eq(loaded[1].path->element.bytes, "s");
    ck_assert_str_eq(loaded[2].path->element.bytes, "b");
    end();
}
END_TEST

START_TEST(a_tie_another_name_and_no_name_match_nothing) {
    begin();
    struct evd_answer own[] = {answer("arm", "a", "Yoga"), answer("arm", "b", "Yoga"), answer("row", "r", "")},
                      loaded[] = {answer("arm", "x", "Yoga"), answer("arm", "y", "Rest"), answer("row", "z", "")};
    ck_assert(!match(SET(own), SET(loaded)));
    end();
}
END_TEST

EVD_TEST_MAIN("domain: loaded instances", rows_of_one_name_are_told_apart_by_their_arms,
              a_tie_another_name_and_no_name_match_nothing)
