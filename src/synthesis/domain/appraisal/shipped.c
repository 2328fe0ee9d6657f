#include "evidenced/synthesis/domain/appraisal/shipped.h"
#include "evidenced/records/list.h"

bool evd_tool_has_shipped_items(const struct evd_bias_tool *tool, const struct evd_catalogue_tool *shipped) {
    size_t at = 0;
    for (const struct evd_catalogue_item *item = shipped->items.items;
         item < shipped->items.items + shipped->items.count; item++) {
        if (item->is_overall) continue;
        if (at == evd_bias_item_count(tool) || !evd_tool_id_is_copy_of(tool->columns[at++]->id, item->id)) return false;
    }
    return at == evd_bias_item_count(tool);
}

const struct evd_catalogue_tool *evd_tool_origin(const struct evd_bias_tool *tool,
                                                 const struct evd_tool_catalogue *catalogue) {
    if (tool->about != NULL) return evd_tool_catalogue_find(catalogue, tool->id);
    for (size_t i = 0; i < catalogue->tools.count; i++)
        if (evd_tool_has_shipped_items(tool, &catalogue->tools.items[i])) return &catalogue->tools.items[i];
    return NULL;
}

static size_t item_count_of(const struct evd_catalogue_tool *shipped) {
    size_t count = 0;
    for (size_t i = 0; i < shipped->items.count; i++)
        count += !shipped->items.items[i].is_overall;
    return count;
}

const struct evd_catalogue_tool *evd_tool_missed_variant(const struct evd_bias_tool *tool, struct evd_text design,
                                                         const struct evd_tool_catalogue *catalogue) {
    const struct evd_catalogue_tool *origin = evd_tool_origin(tool, catalogue);
    if (origin == NULL || evd_texts_contain(origin->designs, design) ||
        evd_bias_item_count(tool) > item_count_of(origin))
        return NULL;
    const struct evd_text family = origin->variant_of.size_bytes > 0 ? origin->variant_of : origin->id;
    for (size_t i = 0; i < catalogue->tools.count; i++) {
        const struct evd_catalogue_tool *each = &catalogue->tools.items[i];
        if (evd_text_equal(each->variant_of, family) && evd_texts_contain(each->designs, design)) return each;
    }
    return NULL;
}
