#include "evidenced/synthesis/domain/imported/questions.h"

#include "evidenced/base/array.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/form_data.h"

#include <assert.h>
#include <string.h>

enum { TEXT_BYTES = 600 };

static struct evd_text in_words(const struct evd_imported_question *question, struct evd_text value) {
    const struct evd_imported_option *option = EVD_ARRAY_FIND(question->options, question->option_count, value, value);
    return evd_text_cut(option != NULL ? option->label : value, EVD_LIMIT_NAME_BYTES);
}

static struct evd_text known_outcome(const struct evd_imported_review *review, struct evd_text name,
                                     struct evd_arena *arena) {
    for (size_t i = 0; name.size_bytes > 0 && i < review->outcome_count; i++)
        if (evd_text_equal_ignoring_case(review->outcomes[i].name, name)) return evd_term_of(name, arena).name;
    return EVD_TEXT("");
}

struct evd_import_doubt evd_imported_doubt_of(const struct evd_imported_review *review,
                                              const struct evd_imported_question *question, struct evd_arena *arena) {
    struct evd_import_doubt doubt = {.text = evd_text_cut(question->text, TEXT_BYTES),
                                     .assumed = in_words(question, question->answer),
                                     .outcome = known_outcome(review, question->outcome, arena)};
    if (!evd_text_equal(question->proposal, question->answer)) doubt.proposed = in_words(question, question->proposal);
    return doubt;
}

void evd_imported_doubts_plan(const struct evd_imported_review *review, evd_uuid form, struct evd_arena *arena,
                              struct evd_analysis_plan *plan) {
    size_t total = 0;
    assert(plan->doubts.count == 0);
    for (size_t i = 0; i < review->question_count; i++)
        total += evd_imported_question_is_doubt(&review->questions[i]);
    const size_t count = total < EVD_LIMIT_ANALYSES ? total : EVD_LIMIT_ANALYSES;
    if (count == 0) return;
    plan->doubts.items = EVD_NEW_ARRAY(arena, struct evd_import_doubt, count);
    for (size_t i = 0; plan->doubts.count < count; i++)
        if (evd_imported_question_is_doubt(&review->questions[i]))
            plan->doubts.items[plan->doubts.count++] = evd_imported_doubt_of(review, &review->questions[i], arena);
    if (count < total)
        plan->doubts.items[count - 1] = (struct evd_import_doubt){
            .text = evd_text_print(arena, "%zu more questions about the file were not answered.", total - count + 1)};
    for (size_t i = 0; i < count; i++) {
        plan->doubts.items[i].id = evd_text_print(arena, "doubt%zu", i + 1);
        plan->doubts.items[i].form = form;
    }
}

static enum evd_reading_source source_of(const struct evd_imported_question *question,
                                         const struct evd_imported_choice *choices, size_t choice_count) {
    const char *colon = memchr(question->id.bytes, ':', question->id.size_bytes);
    const struct evd_text family = {question->id.bytes, colon == NULL ? 0 : (size_t)(colon - question->id.bytes)};
    if (question->is_doubt) return EVD_READING_ASSUMED;
    for (size_t i = 0; i < choice_count; i++)
        if (evd_text_equal_ignoring_case(choices[i].id, question->id) ||
            (colon != NULL && evd_text_equal_ignoring_case(choices[i].id, family)))
            return EVD_READING_GIVEN;
    return EVD_READING_READ;
}

bool evd_imported_choice_is_used(const struct evd_imported_review *review, const struct evd_imported_choice *choices,
                                 size_t at) {
    const struct evd_text id = choices[at].id;
    if (review->is_choice_used != NULL && review->is_choice_used[at]) return true;
    for (size_t i = 0; i < review->question_count; i++) {
        const struct evd_text asked = review->questions[i].id;
        if ((asked.size_bytes == id.size_bytes ||
             (asked.size_bytes > id.size_bytes && asked.bytes[id.size_bytes] == ':')) &&
            evd_text_equal_ignoring_case((struct evd_text){asked.bytes, id.size_bytes}, id))
            return true;
    }
    return false;
}

void evd_imported_readings_list(const struct evd_imported_review *review, const struct evd_imported_choice *choices,
                                size_t choice_count, struct evd_arena *arena, struct evd_import_details *details) {
    static const enum evd_reading_source order[] = {EVD_READING_GIVEN, EVD_READING_ASSUMED, EVD_READING_READ};
    assert(details->reading_count == 0);
    details->readings.items = EVD_NEW_ARRAY(arena, struct evd_file_reading, EVD_IMPORTED_LISTED_READINGS);
    for (size_t pass = 0; pass < EVD_COUNT_OF(order); pass++)
        for (size_t i = 0; i < review->question_count; i++) {
            const struct evd_imported_question *question = &review->questions[i];
            const struct evd_text answer = in_words(question, question->answer);
            if (answer.size_bytes == 0 || source_of(question, choices, choice_count) != order[pass]) continue;
            if (details->reading_count++ >= EVD_IMPORTED_LISTED_READINGS) continue;
            details->readings.items[details->readings.count++] =
                (struct evd_file_reading){.id = evd_text_cut(question->id, TEXT_BYTES),
                                          .text = evd_text_cut(question->text, TEXT_BYTES),
                                          .answer = answer,
                                          .source = evd_name_of(order[pass])};
        }
}
