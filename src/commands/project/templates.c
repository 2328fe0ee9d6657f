#include "commands/project/templates.h"

#include "evidenced/domain/appraisal_tools/catalogue.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/records/json.h"
#include "evidenced/runtime/level.h"
#include "evidenced/workflow/forms.h"

#include <assert.h>

static const unsigned char data[] = {
#embed "src/commands/project/templates.json"
};

/* A template's own questions come first. If it has any, the last is the list of the results that the tool judges. */
static void add_to_template(struct evd_form_template *form, const struct evd_catalogue_tool *tool,
                            struct evd_arena *arena) {
    assert(tool != NULL);
    const size_t count = form->questions.count;
    struct evd_question *questions = EVD_NEW_ARRAY(arena, struct evd_question, count + 2 * tool->items.count);
    for (size_t i = 0; i < count; i++)
        questions[i] = form->questions.items[i];
    const struct evd_text unit = count > 0 ? questions[count - 1].id : ((struct evd_text){0});
    form->questions.items = questions;
    form->questions.count += evd_catalogue_tool_questions(tool, unit, arena, questions + count);
    form->guidance = tool->guidance;
}

static void add_to_section(struct evd_template_section *section, const struct evd_catalogue_tool *tool,
                           struct evd_arena *arena) {
    assert(tool != NULL && section->questions.count == 0);
    section->questions.items = EVD_NEW_ARRAY(arena, struct evd_question, 2 * tool->items.count);
    section->questions.count = evd_catalogue_tool_questions(tool, section->unit, arena, section->questions.items);
}

static void add_tools(struct evd_form_templates *templates, struct evd_arena *arena) {
    const struct evd_tool_catalogue catalogue = evd_tool_catalogue_load(arena);
    for (size_t i = 0; i < templates->items.count; i++) {
        struct evd_form_template *each = &templates->items.items[i];
        if (each->tool_id.size_bytes > 0)
            add_to_template(each, evd_tool_catalogue_find(&catalogue, each->tool_id), arena);
    }
    for (size_t i = 0; i < templates->review_kinds.count; i++) {
        const struct evd_review_kind *kind = &templates->review_kinds.items[i];
        for (struct evd_template_section *each = kind->sections.items;
             each < kind->sections.items + kind->sections.count; each++)
            if (each->tool_id.size_bytes > 0)
                add_to_section(each, evd_tool_catalogue_find(&catalogue, each->tool_id), arena);
    }
    templates->tools.items = catalogue.tools.items;
    templates->tools.count = catalogue.tools.count;
}

const struct evd_form_templates *evd_form_templates_load(struct evd_arena *arena) {
    struct evd_form_templates *templates = EVD_NEW(arena, struct evd_form_templates);
    struct evd_json_fault fault;
    const struct json_t *json = evd_json_parse((struct evd_text){(const char *)data, sizeof data}, arena, &fault);
    bool is_read = json != NULL && evd_json_read(&evd_type_form_templates, json, arena, templates, &fault);
    assert(is_read);
    add_tools(templates, arena);
    return templates;
}

const struct evd_form_template *evd_form_template_get(const struct evd_form_templates *templates, struct evd_text id) {
    size_t at = 0;
    while (at < templates->items.count && !evd_text_equal(templates->items.items[at].id, id))
        at++;
    assert(at < templates->items.count);
    return &templates->items.items[at];
}

/* Returns how many questions are left. */
static size_t remove_shams(struct evd_question *questions, size_t count) {
    size_t kept = 0;
    for (size_t i = 0; i < count; i++)
        if (evd_question_measure(&questions[i]) != EVD_MEASURE_SHAM) questions[kept++] = questions[i];
    return kept;
}

/* A form that asks for a sham is refused until the upgrade is activated. */
static void keep_usable(const struct evd_form_templates *templates) {
    for (size_t i = 0; i < templates->items.count; i++) {
        struct evd_form_template *each = &templates->items.items[i];
        each->questions.count = remove_shams(each->questions.items, each->questions.count);
    }
    for (size_t i = 0; i < templates->review_kinds.count; i++)
        for (size_t at = 0; at < templates->review_kinds.items[i].sections.count; at++) {
            struct evd_template_section *each = &templates->review_kinds.items[i].sections.items[at];
            each->additions.count = remove_shams(each->additions.items, each->additions.count);
        }
}

static void list_derive(struct evd_call *call) {
    const struct evd_form_templates *templates = evd_form_templates_load(evd_call_arena(call));
    if (evd_call_level(call) < EVD_LEVEL_SAFE_DEFAULTS) keep_usable(templates);
    for (size_t i = 0; i < templates->items.count; i++) {
        struct evd_form_template *each = &templates->items.items[i];
        const struct evd_form_draft *draft = evd_form_draft_complete(
            call, &(struct evd_form_draft){.questions = {each->questions.items, each->questions.count}});
        each->questions.items = draft->questions.items;
        each->questions.count = draft->questions.count;
    }
    evd_call_receipt(call, &evd_type_form_templates, templates);
}

const struct evd_command evd_command_list_form_templates = {
    EVD_VIEW("ListFormTemplates", "/v1/form-templates", EVD_CAN_NOTHING),
    .outside = true,
    .answer = &evd_type_form_templates,
    .derive = list_derive,
};
