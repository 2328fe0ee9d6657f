/* The late additions to a form that fewer people answered than the rest of it. */
#include "synthesis/domain/manuscript/methods/parts.h"

#include "evidenced/base/array.h"

enum { MOST_NAMED = 10 };

/* " (Dose; Route)" */
static void add_labels(struct evd_texts labels, struct evd_builder *builder) {
    const size_t named = labels.count <= MOST_NAMED ? labels.count : MOST_NAMED - 1;
    for (size_t i = 0; i < named; i++)
        evd_builder_print(builder, "%s" EVD_TEXT_FMT, i == 0 ? " (" : "; ", EVD_TEXT_ARG(labels.items[i]));
    if (named < labels.count) evd_builder_print(builder, "; and %zu others", labels.count - named);
    evd_builder_print(builder, ")");
}

static const char *count_items(struct evd_texts labels, struct evd_builder *builder) {
    return labels.count == 1 ? "one data item"
                             : evd_prose_count(builder, (int64_t)labels.count, "data item", "data items");
}

static void add_added(const struct evd_late_items *items, struct evd_builder *builder) {
    const struct evd_share shares[] = {
        {"extracted by only some of the reviewers", items->by_several},
        {"extracted by one reviewer alone", items->by_one},
        {"extracted by one reviewer, and compared with an imported file where that had an answer",
         items->by_one_and_file},
        {"taken from an imported file", items->by_file},
        {"taken from an imported file where that had an answer, and otherwise not collected", items->by_file_in_part},
        {"left to the person who settled the answers", items->by_reconciler},
        {items->is_asked ? "not final yet" : "not collected", items->by_nobody}};
    if (items->labels.count == 0) return;
    evd_builder_print(builder, "After extraction had begun, we added %s", count_items(items->labels, builder));
    add_labels(items->labels, builder);
    evd_builder_print(builder, ". ");
    for (size_t i = 0, written = 0; i < EVD_COUNT_OF(shares); i++) {
        if (shares[i].n == 0) continue;
        const char *studies = written++ == 0 ? evd_prose_count(builder, shares[i].n, "study", "studies")
                                             : evd_prose_count(builder, shares[i].n, "other study", "other studies");
        evd_builder_print(builder, "For %s, %s %s. ", studies, items->labels.count == 1 ? "it was" : "they were",
                          shares[i].words);
    }
}

/*
 * Reports questions that became required. A reviewer may have answered them while they were optional, so this does not
 * call them "not collected".
 */
static void add_required(const struct evd_late_items *items, struct evd_builder *builder) {
    if (items->required.count == 0) return;
    evd_builder_print(builder, "An answer to %s", count_items(items->required, builder));
    add_labels(items->required, builder);
    evd_builder_print(builder, " became required later, so some data were extracted without that requirement (%s). ",
                      evd_prose_n(builder, evd_late_items_study_count(items)));
}

void evd_methods_add_late_items(const struct evd_methods_form *form, struct evd_builder *builder) {
    for (int64_t seq = 2; seq <= form->newest_seq; seq++) {
        add_added(&form->late_items[seq], builder);
        add_required(&form->late_items[seq], builder);
    }
}
