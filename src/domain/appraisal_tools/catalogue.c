#include "evidenced/domain/appraisal_tools/catalogue.h"

#include "evidenced/base/arena.h"
#include "evidenced/records/json.h"

#include <assert.h>

#define EVD_SCHEMA_FILE "domain/appraisal_tools/views.def"
#include "evidenced/records/schema_define.h"
#undef EVD_SCHEMA_FILE

static const unsigned char data[] = {
#embed "src/domain/appraisal_tools/tools.json"
};

struct evd_tool_catalogue evd_tool_catalogue_load(struct evd_arena *arena) {
    struct evd_tool_catalogue catalogue = {0};
    struct evd_json_fault fault;
    const struct json_t *json = evd_json_parse((struct evd_text){(const char *)data, sizeof data}, arena, &fault);
    bool is_read = json != NULL && evd_json_read(&evd_type_tool_catalogue, json, arena, &catalogue, &fault);
    assert(is_read);
    return catalogue;
}

bool evd_tool_id_is_copy_of(struct evd_text id, struct evd_text original) {
    return evd_text_starts_with(id, original) &&
           (id.size_bytes == original.size_bytes || id.bytes[original.size_bytes] == '_');
}

const struct evd_catalogue_tool *evd_tool_catalogue_find(const struct evd_tool_catalogue *catalogue,
                                                         struct evd_text id) {
    for (size_t i = 0; i < catalogue->tools.count; i++)
        if (evd_tool_id_is_copy_of(id, catalogue->tools.items[i].id)) return &catalogue->tools.items[i];
    return NULL;
}

static struct evd_question question_of(const struct evd_catalogue_tool *shipped, const struct evd_catalogue_item *item,
                                       struct evd_arena *arena) {
    const bool has_own = item->options.count > 0;
    struct evd_question question = {
        .id = item->id,
        .label = item->label,
        .kind = evd_name_of(EVD_QUESTION_CHOICE),
        .required = true,
        .options.count = has_own ? item->options.count : shipped->options.count,
        .measures = evd_name_of(item->is_overall ? EVD_MEASURE_BIAS_OVERALL : EVD_MEASURE_BIAS_DOMAIN),
        .tool_id = shipped->id,
        .item_code = item->item_code};
    question.options.items = evd_arena_copy(arena, has_own ? item->options.items : shipped->options.items,
                                            question.options.count * sizeof *question.options.items);
    return question;
}

size_t evd_catalogue_tool_questions(const struct evd_catalogue_tool *shipped, struct evd_text unit,
                                    struct evd_arena *arena, struct evd_question *ret_questions) {
    size_t count = 0;
    for (const struct evd_catalogue_item *item = shipped->items.items;
         item < shipped->items.items + shipped->items.count; item++) {
        ret_questions[count++] = question_of(shipped, item, arena);
        if (!shipped->asks_reasons) continue;
        ret_questions[count++] =
            (struct evd_question){.id = evd_text_print(arena, EVD_TEXT_FMT ".support", EVD_TEXT_ARG(item->id)),
                                  .label = evd_text_print(arena, EVD_TEXT_FMT ": reasons", EVD_TEXT_ARG(item->label)),
                                  .kind = evd_name_of(EVD_QUESTION_TEXT),
                                  .tool_id = shipped->id};
    }
    assert(count > 0);
    for (size_t i = 0; i < count; i++)
        ret_questions[i].unit = unit;
    ret_questions[0].tool = shipped->tool;
    ret_questions[0].help = shipped->guidance;
    return count;
}
