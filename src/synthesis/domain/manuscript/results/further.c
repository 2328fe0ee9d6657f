#include "evidenced/synthesis/domain/manuscript/results/further.h"

#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/wording/lists.h"

static const struct kind {
    enum evd_analysis_role role;
    const char *id, *title, *one, *many;
} kinds[] = {
    {.role = EVD_ANALYSIS_OTHER,
     .id = "further-other",
     .title = "Other analyses",
     .one = "other analysis",
     .many = "other analyses"},
    {.role = EVD_ANALYSIS_SUBGROUP,
     .id = "further-subgroup",
     .title = "Subgroup analyses",
     .one = "subgroup analysis",
     .many = "subgroup analyses"},
    {.role = EVD_ANALYSIS_SENSITIVITY,
     .id = "further-sensitivity",
     .title = "Sensitivity analyses",
     .one = "sensitivity analysis",
     .many = "sensitivity analyses"},
};

enum { KINDS = EVD_COUNT_OF(kinds) };

static int64_t count_of(struct evd_written_analyses analyses, enum evd_analysis_role role) {
    int64_t count = 0;
    for (size_t i = 0; i < analyses.count; i++)
        count += analyses.items[i].role == role;
    return count;
}

void evd_further_write_counts(struct evd_written_analyses analyses, struct evd_builder *builder) {
    size_t total = 0;
    for (size_t i = 0; i < KINDS; i++)
        total += count_of(analyses, kinds[i].role) > 0;
    for (size_t i = 0, named = 0; i < KINDS; i++) {
        const struct kind *kind = &kinds[(i + 1) % KINDS]; /* "other" ends a list */
        const int64_t count = count_of(analyses, kind->role);
        if (count > 0)
            evd_builder_print(builder, "%s%s", evd_list_separator(named++, total),
                              evd_prose_count(builder, count, kind->one, kind->many));
    }
}

static void add_sentence(struct evd_written_analyses analyses, const struct evd_written_analysis *analysis,
                         struct evd_builder *builder) {
    evd_builder_emphasis(builder, EVD_TEXT_FMT " ", EVD_TEXT_ARG(analysis->title));
    evd_builder_print(builder, "(");
    if (analysis->sides.size_bytes > 0 && analysis->has_rivals)
        evd_builder_print(builder, EVD_TEXT_FMT "; ", EVD_TEXT_ARG(analysis->sides));
    evd_builder_print(builder, "analysis %s", analysis->number.bytes);
    if (analysis->forest.count > 0) {
        evd_builder_print(builder, ", ");
        evd_builder_refer(builder, evd_builder_id(builder, "forest", analysis->id));
    }
    if (analysis->main != NULL) evd_builder_print(builder, "; compare analysis %s", analysis->main->number.bytes);
    const bool is_repeated = analysis->repeats_total && analysis->brief.size_bytes > 0;
    const struct evd_text total = is_repeated ? EVD_TEXT("the total was the same") : analysis->brief;
    evd_builder_print(builder, "): " EVD_TEXT_FMT EVD_TEXT_FMT ". ", EVD_TEXT_ARG(total),
                      EVD_TEXT_ARG(analysis->brief_rest));
    if (analyses.retractions != NULL && !analysis->repeats_total)
        evd_retractions_write_analysed(analyses.retractions, analysis->row_studies, analysis->without_retracted,
                                       builder);
}

void evd_further_write_results(struct evd_written_analyses analyses, struct evd_builder *builder) {
    for (const struct kind *kind = kinds; kind < kinds + KINDS; kind++) {
        const int64_t count = count_of(analyses, kind->role);
        if (count > 0) evd_prose_section(builder, 2, kind->id, kind->title);
        for (size_t i = 0; i < analyses.count; i++) {
            if (analyses.items[i].role != kind->role) continue;
            if (count > 1) evd_builder_list_item(builder);
            add_sentence(analyses, &analyses.items[i], builder);
        }
    }
}
