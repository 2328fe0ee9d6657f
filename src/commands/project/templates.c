#include "commands/project/templates.h"

#include "evidenced/records/json.h"

#include <assert.h>

/* The Makefile turns templates.json into a list of bytes. */
static const unsigned char data[] = {
#include "form_templates.inc"
};

const struct evd_form_templates *evd_form_templates_load(struct evd_arena *arena) {
    struct evd_form_templates *templates = EVD_NEW(arena, struct evd_form_templates);
    struct evd_json_fault fault;
    const struct json_t *json = evd_json_parse((struct evd_text){(const char *)data, sizeof data}, arena, &fault);
    bool is_read = json != NULL && evd_json_read(&evd_type_form_templates, json, arena, templates, &fault);
    assert(is_read);
    return templates;
}

const struct evd_form_template *evd_form_template_get(const struct evd_form_templates *templates, struct evd_text id) {
    size_t at = 0;
    while (at < templates->items.count && !evd_text_equal(templates->items.items[at].id, id))
        at++;
    assert(at < templates->items.count);
    return &templates->items.items[at];
}

static void list_derive(struct evd_call *call) {
    evd_call_receipt(call, &evd_type_form_templates, evd_form_templates_load(evd_call_arena(call)));
}

const struct evd_command evd_command_list_form_templates = {
    EVD_VIEW("ListFormTemplates", "/v1/form-templates", EVD_CAN_NOTHING),
    .outside = true,
    .answer = &evd_type_form_templates,
    .derive = list_derive,
};
