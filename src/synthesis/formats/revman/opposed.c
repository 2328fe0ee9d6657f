/*
 * Asks about analyses whose plots give one scale opposite directions. A file has no record of a scale, and the numbers
 * of an MD and an SMD differ, so only the titles can suggest one. That is enough for a doubt, which decides nothing.
 */
#include "synthesis/formats/revman/revman.h"

#include "evidenced/base/array.h"
#include "evidenced/synthesis/formats/input/imported_review.h"

/* The abbreviation that begins the title, as in "ADCS-ADL at 18 months", or else the title without its digits. */
static struct evd_text scale_in(struct evd_text title, struct evd_arena *arena) {
    static const char capitals[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
    const struct evd_text word = until(title, " ,:(");
    if (find_any(tail(word, 1), capitals) + 1 < word.size_bytes && find_any(title, "aeiou") < title.size_bytes)
        return word;
    struct evd_buffer out = evd_revman_list(arena);
    for (size_t i = 0; i < title.size_bytes; i++)
        if (title.bytes[i] < '0' || title.bytes[i] > '9') evd_buffer_add_byte(&out, title.bytes[i]);
    return evd_buffer_text(&out);
}

struct scaled {
    struct evd_text scale;
    enum evd_benefit_direction better; /* 0: it counts events, or has no direction */
};

static size_t find_opposed(const struct scaled *all, size_t count, size_t at) {
    for (size_t i = 0; all[at].better != 0 && i < count; i++)
        if (all[i].better != 0 && all[i].better != all[at].better &&
            evd_text_equal_ignoring_case(all[i].scale, all[at].scale))
            return i;
    return EVD_IMPORTED_NONE;
}

/* Applies the answer, if there is one. */
static struct evd_imported_question ask(const struct evd_review_file *file, struct evd_imported_review *review,
                                        size_t at, size_t other, struct evd_arena *arena) {
    static struct evd_imported_option options[] = {{EVD_TEXT_INIT("lower"), EVD_TEXT_INIT("Lower is better")},
                                                   {EVD_TEXT_INIT("higher"), EVD_TEXT_INIT("Higher is better")}};
    struct evd_analysis_definition *definition = &review->analyses[at].definition;
    struct evd_imported_outcome *outcome = &review->outcomes[review->analyses[at].outcome];
    struct evd_imported_question question = {
        .id = evd_text_print(arena, "better:" EVD_TEXT_FMT, EVD_TEXT_ARG(definition->name)),
        .topic = EVD_IMPORTED_ASKS_OTHER,
        .text = evd_text_print(arena,
                               "Are lower or higher values better in “" EVD_TEXT_FMT "”? The plot of “" EVD_TEXT_FMT
                               "” seems to have the same scale, but opposite labels.",
                               EVD_TEXT_ARG(definition->name), EVD_TEXT_ARG(review->analyses[other].definition.name)),
        .options = options,
        .option_count = EVD_COUNT_OF(options),
        .is_doubt = true,
        .changes_no_number = true,
        .outcome = outcome->name};
    for (size_t i = 0; i < file->choice_count; i++) {
        if (!evd_text_equal_ignoring_case(file->choices[i].id, question.id)) continue;
        const struct evd_text given = strip(file->choices[i].value);
        question.is_doubt = false;
        question.is_open = !is_listed(given, "lower|higher");
        if (question.is_open) return question;
        outcome->better = equals(given, "lower") ? EVD_BENEFIT_LOWER : EVD_BENEFIT_HIGHER;
        definition->better = evd_name_of((int)outcome->better);
    }
    question.answer = options[outcome->better == EVD_BENEFIT_HIGHER].value;
    return question;
}

void evd_revman_ask_about_opposed(const struct evd_review_file *file, struct evd_imported_review *review,
                                  struct evd_arena *arena) {
    const size_t count = review->analysis_count;
    struct scaled *stated = EVD_NEW_ARRAY(arena, struct scaled, count);
    for (size_t i = 0; i < count; i++) {
        const struct evd_imported_outcome *outcome = &review->outcomes[review->analyses[i].outcome];
        stated[i] = (struct scaled){.scale = scale_in(review->analyses[i].outcome_title, arena),
                                    .better = evd_revman_event(outcome) == 0 ? outcome->better : 0};
    }
    review->questions = EVD_NEW_ARRAY(arena, struct evd_imported_question, count);
    for (size_t i = 0; i < count; i++) {
        const size_t other = find_opposed(stated, count, i);
        if (other != EVD_IMPORTED_NONE)
            review->questions[review->question_count++] = ask(file, review, i, other, arena);
    }
}
