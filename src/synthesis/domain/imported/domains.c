#include "evidenced/synthesis/domain/imported/domains.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/ascii.h"
#include "evidenced/base/buffer.h"
#include "evidenced/base/digits.h"
#include "evidenced/records/list.h"
#include "synthesis/domain/imported/mapping.h"

#include <assert.h>
#include <string.h>

#define EACH_TOOL(tool, bias)                                                                                          \
    for (const struct evd_bias_tool *tool = (bias)->tools; tool < (bias)->tools + (bias)->count; tool++)

enum { SHOWN_BYTES = 60, SHOWN_ITEMS = 12 };

/* Cut-offs give the last column, which nobody answers. */
static size_t asked_count(const struct evd_bias_tool *tool) {
    return tool->count - tool->has_cut_offs;
}

static const struct evd_question *overall_of(const struct evd_bias_tool *tool) {
    return tool->has_overall && !tool->has_cut_offs ? tool->columns[tool->count - 1] : NULL;
}

static const struct evd_question *find_in(const struct evd_bias_tool *tool,
                                          const struct evd_imported_bias_domain *domain) {
    for (size_t i = 0; i < asked_count(tool) && !domain->is_left_out; i++) {
        const struct evd_question *each = tool->columns[i];
        if (domain->question.size_bytes > 0 ? evd_text_equal(each->id, domain->question)
                                            : evd_imported_is_named(each, domain->name))
            return each;
    }
    return NULL;
}

/* The first tool that has the most of the domains. NULL if there are several, and none has any. */
static const struct evd_bias_tool *likeliest_tool(const struct evd_imported_review *review,
                                                  const struct evd_bias_form *bias) {
    const struct evd_bias_tool *best = bias->count == 1 ? bias->tools : NULL;
    size_t most = 0;
    EACH_TOOL(tool, bias) {
        size_t count = 0;
        for (size_t i = 0; i < review->bias_domain_count; i++)
            count += !review->bias_domains[i].is_overall && find_in(tool, &review->bias_domains[i]) != NULL;
        if (count > most) {
            most = count;
            best = tool;
        }
    }
    return best;
}

/* Tools share labels such as "Overall", so the tool of the other columns comes first. */
static const struct evd_question *question_of(const struct evd_bias_form *bias, const struct evd_bias_tool *likeliest,
                                              const struct evd_imported_bias_domain *domain) {
    const bool goes_by_name = domain->question.size_bytes == 0 && !domain->is_left_out;
    if (likeliest != NULL && goes_by_name && domain->is_overall && overall_of(likeliest) != NULL)
        return overall_of(likeliest);
    const struct evd_question *found = likeliest == NULL ? NULL : find_in(likeliest, domain);
    for (size_t i = 0; found == NULL && i < bias->count; i++)
        found = find_in(&bias->tools[i], domain);
    return found;
}

const struct evd_question **evd_imported_domains_match(const struct evd_imported_review *review,
                                                       const struct evd_bias_form *bias, struct evd_arena *arena) {
    const struct evd_question **questions =
        EVD_NEW_ARRAY(arena, const struct evd_question *, review->bias_domain_count);
    const struct evd_bias_tool *likeliest = likeliest_tool(review, bias);
    for (size_t i = 0; i < review->bias_domain_count; i++)
        questions[i] = question_of(bias, likeliest, &review->bias_domains[i]);
    return questions;
}

/* Codes. */

/* What follows the letter of D2, Q2, D1b or DS. "D1a" is also written "D1". Empty for another text. */
static struct evd_text number_of(struct evd_text code) {
    code = evd_text_trim(code);
    if (code.size_bytes < 2 || (evd_ascii_lower(code.bytes[0]) != 'd' && evd_ascii_lower(code.bytes[0]) != 'q'))
        return EVD_TEXT("");
    struct evd_text number = {code.bytes + 1, code.size_bytes - 1};
    const size_t digits = evd_digits_at(number, 0);
    if (number.size_bytes > digits + 1) return EVD_TEXT("");
    if (digits < number.size_bytes && evd_ascii_lower(number.bytes[digits]) == 'a') number.size_bytes--;
    return number;
}

static bool is_code(const struct evd_imported_bias_domain *domain) {
    return !domain->is_overall && number_of(domain->name).size_bytes > 0;
}

struct asking {
    struct evd_imported_review *review;
    const struct evd_bias_form *bias;
    const struct evd_imported_choice *choices;
    size_t choice_count;
    struct evd_arena *arena;
};

/* The tool's number of items if none has that code. */
static size_t item_coded(const struct evd_bias_tool *tool, struct evd_text code, struct evd_arena *scratch) {
    const struct evd_arena_mark mark = evd_arena_mark(scratch);
    size_t at = 0;
    while (at < evd_bias_item_count(tool) &&
           !evd_text_equal_ignoring_case(number_of(evd_bias_item_code(tool, at, scratch)), number_of(code)))
        at++;
    evd_arena_rewind(scratch, mark);
    return at;
}

/* A sheet of parallel trials may have empty columns for the further domains of other designs, such as D1b. */
static bool is_spare(const struct evd_imported_bias_domain *domain) {
    const struct evd_text number = number_of(domain->name);
    uint64_t position;
    return domain->is_blank && !evd_text_to_u64(number, &position);
}

/* Has the file each of the tool's codes once, and no other? */
static bool has_codes_of(const struct asking *asking, const struct evd_bias_tool *tool) {
    const size_t item_count = evd_bias_item_count(tool);
    bool *is_taken = EVD_NEW_ARRAY(asking->arena, bool, item_count);
    size_t count = 0;
    for (size_t i = 0; i < asking->review->bias_domain_count; i++) {
        const struct evd_imported_bias_domain *domain = &asking->review->bias_domains[i];
        if (!is_code(domain)) continue;
        const size_t at = item_coded(tool, domain->name, asking->arena);
        if (at == item_count && is_spare(domain)) continue;
        if (at == item_count || is_taken[at]) return false;
        is_taken[at] = true;
        count++;
    }
    return count > 0 && count == item_count;
}

/* Questions. */

static struct evd_text choice_for(const struct asking *asking, struct evd_text id) {
    for (size_t i = 0; i < asking->choice_count; i++)
        if (evd_text_equal_ignoring_case(asking->choices[i].id, id)) return asking->choices[i].value;
    return EVD_TEXT("");
}

/* A choice that is none of the options leaves it open. The review has room for it. */
static struct evd_imported_question *ask(const struct asking *asking, struct evd_imported_question question) {
    const struct evd_text given = choice_for(asking, question.id);
    if (given.size_bytes > 0) question.answer = EVD_TEXT("");
    question.topic = EVD_IMPORTED_ASKS_OTHER;
    question.is_doubt = question.answer.size_bytes > 0;
    for (size_t i = 0; i < question.option_count; i++)
        if (evd_text_equal(question.options[i].value, given)) question.answer = question.options[i].value;
    question.is_open = question.answer.size_bytes == 0;
    asking->review->questions[asking->review->question_count] = question;
    return &asking->review->questions[asking->review->question_count++];
}

/* The judgements without a `toolId` have no id of their own. */
static struct evd_text value_of(const struct evd_bias_tool *tool, struct evd_arena *arena) {
    return tool->about == NULL ? EVD_TEXT("form") : evd_text_print(arena, "tool:" EVD_TEXT_FMT, EVD_TEXT_ARG(tool->id));
}

/* "ROBINS-I, 2016 edition (D1 Confounding; D2 …)" */
static struct evd_text describe(const struct evd_bias_tool *tool, struct evd_arena *arena) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 256);
    evd_buffer_add_text(&out, tool->about == NULL ? EVD_TEXT("The form’s domains") : tool->about->name);
    if (tool->about != NULL && tool->about->edition.size_bytes > 0)
        evd_buffer_print(&out, ", " EVD_TEXT_FMT, EVD_TEXT_ARG(tool->about->edition));
    for (size_t i = 0; i < evd_bias_item_count(tool) && i < SHOWN_ITEMS; i++) {
        const struct evd_text code = evd_bias_item_code(tool, i, arena);
        evd_buffer_print(&out, "%s" EVD_TEXT_FMT " " EVD_TEXT_FMT, i == 0 ? " (" : "; ", EVD_TEXT_ARG(code),
                         EVD_TEXT_ARG(evd_text_cut(tool->columns[i]->label, SHOWN_BYTES)));
    }
    evd_buffer_print(&out, "%s)", evd_bias_item_count(tool) > SHOWN_ITEMS ? "; …" : "");
    return evd_buffer_text(&out);
}

static void assign_codes(const struct asking *asking, const struct evd_bias_tool *tool) {
    for (size_t i = 0; i < asking->review->bias_domain_count; i++) {
        struct evd_imported_bias_domain *domain = &asking->review->bias_domains[i];
        if (!is_code(domain)) continue;
        const size_t at = item_coded(tool, domain->name, asking->arena);
        domain->is_left_out = at == evd_bias_item_count(tool);
        assert(!domain->is_left_out || is_spare(domain)); /* has_codes_of checked it */
        if (!domain->is_left_out) domain->question = tool->columns[at]->id;
    }
}

/* False while its question is open. The columns are then not asked about yet. */
static bool ask_for_tool(const struct asking *asking) {
    struct evd_imported_question question = {
        .id = EVD_TEXT("domains"),
        .text = EVD_TEXT("Which domains of bias do the numbered columns hold?"),
        .options = EVD_NEW_ARRAY(asking->arena, struct evd_imported_option, asking->bias->count + 1)};
    EACH_TOOL(tool, asking->bias) {
        if (has_codes_of(asking, tool))
            question.options[question.option_count++] =
                (struct evd_imported_option){value_of(tool, asking->arena), describe(tool, asking->arena)};
    }
    if (question.option_count == 0) return true;
    if (asking->bias->count == 1) question.answer = question.proposal = question.options[0].value;
    question.options[question.option_count++] =
        (struct evd_imported_option){EVD_TEXT("each"), EVD_TEXT("Others, or in another order: ask for each column")};
    const struct evd_imported_question *asked = ask(asking, question);
    EACH_TOOL(tool, asking->bias) {
        if (evd_text_equal(value_of(tool, asking->arena), asked->answer)) assign_codes(asking, tool);
    }
    return !asked->is_open;
}

static bool is_among(const struct evd_question *const *questions, size_t count, const struct evd_question *question) {
    for (size_t i = 0; i < count; i++)
        if (questions[i] == question) return true;
    return false;
}

/* The items that no column has by its name, and then "ignore". All columns share them. */
static struct evd_imported_question offer_items(const struct asking *asking, const struct evd_question **matched) {
    size_t most = 1;
    EACH_TOOL(tool, asking->bias) {
        most += tool->count;
    }
    struct evd_imported_question offer = {.options = EVD_NEW_ARRAY(asking->arena, struct evd_imported_option, most)};
    EACH_TOOL(tool, asking->bias) {
        for (size_t i = 0; i < asked_count(tool); i++) {
            if (is_among(matched, asking->review->bias_domain_count, tool->columns[i])) continue;
            struct evd_text label = evd_text_cut(tool->columns[i]->label, EVD_LIMIT_NAME_BYTES);
            if (tool->about != NULL)
                label = evd_text_print(asking->arena, EVD_TEXT_FMT " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(label),
                                       EVD_TEXT_ARG(tool->about->name));
            offer.options[offer.option_count++] = (struct evd_imported_option){tool->columns[i]->id, label};
        }
    }
    offer.options[offer.option_count++] =
        (struct evd_imported_option){EVD_TEXT("ignore"), EVD_TEXT("None of them: leave the column out")};
    return offer;
}

/* A choice is sent as ID=VALUE, so its id has no equals sign. */
static struct evd_text id_for(struct evd_text heading, struct evd_arena *arena) {
    const char *sign = memchr(heading.bytes, '=', heading.size_bytes);
    if (sign != NULL) heading.size_bytes = (size_t)(sign - heading.bytes);
    return evd_text_print(arena, "domain:" EVD_TEXT_FMT, EVD_TEXT_ARG(evd_text_trim(heading)));
}

static void ask_for_item(const struct asking *asking, size_t at, struct evd_imported_question question) {
    struct evd_imported_bias_domain *domains = asking->review->bias_domains, *domain = &domains[at];
    question.id = id_for(domain->name, asking->arena);
    question.text =
        evd_text_print(asking->arena, "“" EVD_TEXT_FMT "” does not fit the form’s appraisal. Which item does it judge?",
                       EVD_TEXT_ARG(domain->name));
    const bool skips = evd_text_equal_ignoring_case(choice_for(asking, EVD_TEXT("unreadable")), EVD_TEXT("skip"));
    if (domain->is_blank || (skips && !is_code(domain))) question.answer = EVD_TEXT("ignore");
    struct evd_imported_question *asked = ask(asking, question);
    for (size_t i = 0; i < at && !asked->is_open; i++) {
        if (!evd_text_equal(domains[i].question, asked->answer)) continue;
        asked->text = evd_text_print(asking->arena,
                                     "“" EVD_TEXT_FMT "” has that item already. Which does “" EVD_TEXT_FMT "” judge?",
                                     EVD_TEXT_ARG(domains[i].name), EVD_TEXT_ARG(domain->name));
        asked->answer = EVD_TEXT("");
        asked->is_open = true;
    }
    domain->is_left_out = evd_text_equal(asked->answer, EVD_TEXT("ignore"));
    if (!domain->is_left_out) domain->question = asked->answer;
}

static bool has_unknown_code(const struct evd_imported_review *review, const struct evd_question **matched) {
    for (size_t i = 0; i < review->bias_domain_count; i++)
        if (matched[i] == NULL && is_code(&review->bias_domains[i])) return true;
    return false;
}

void evd_imported_domains_ask(struct evd_imported_review *review, const struct evd_bias_form *bias,
                              const struct evd_imported_choice *choices, size_t choice_count, struct evd_arena *arena) {
    const struct asking asking = {
        .review = review, .bias = bias, .choices = choices, .choice_count = choice_count, .arena = arena};
    if (bias->count == 0 || review->bias_domain_count == 0) return;
    struct evd_imported_question *questions =
        EVD_ARRAY_COPY(arena, review->questions, review->question_count, review->bias_domain_count + 1);
    review->questions = questions;
    if (has_unknown_code(review, evd_imported_domains_match(review, bias, arena)) && !ask_for_tool(&asking)) return;
    const struct evd_question **matched = evd_imported_domains_match(review, bias, arena);
    const struct evd_imported_question offer = offer_items(&asking, matched);
    for (size_t i = 0; i < review->bias_domain_count; i++)
        if (matched[i] == NULL && !review->bias_domains[i].is_left_out) ask_for_item(&asking, i, offer);
}
