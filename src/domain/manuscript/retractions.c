#include "evidenced/domain/manuscript/retractions.h"

#include "evidenced/domain/manuscript/prose.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/references/retraction_list.h"
#include "evidenced/domain/wording/dates.h"
#include "evidenced/records/list.h"

#include <assert.h>

void evd_retraction_facts_add(struct evd_retraction_facts *facts, const struct evd_study *report, evd_uuid main_report,
                              struct evd_arena *arena) {
    facts->reports++;
    if (report->doi.size_bytes == 0 && report->pmid.size_bytes == 0)
        facts->unidentified++;
    else if (facts->coverage.ended_at != 0 && report->added_at > facts->coverage.ended_at)
        facts->uncovered++;
    if (evd_study_is_retracted(report)) {
        EVD_LIST_PUT(arena, facts->retracted, NULL, &report->base.id);
        EVD_LIST_PUT(arena, facts->retracted_studies, NULL,
                     evd_uuid_is_nil(main_report) ? &report->base.id : &main_report);
    } else if (report->concern.size_bytes > 0) {
        EVD_LIST_PUT(arena, facts->doubted, NULL, &report->base.id);
    }
}

static int64_t looked_up(const struct evd_retraction_facts *facts) {
    return facts->reports - facts->unidentified - facts->uncovered;
}

static bool was_compared(const struct evd_retraction_facts *facts) {
    return facts->coverage.check != NULL && looked_up(facts) > 0;
}

void evd_retractions_write_methods(const struct evd_retraction_facts *facts, struct evd_builder *builder) {
    struct evd_arena *arena = evd_builder_arena(builder);
    const struct evd_retraction_check *check = facts->coverage.check;
    if (check == NULL || facts->reports == 0 || (facts->uncovered > 0 && !was_compared(facts))) return;
    evd_builder_paragraph(builder);
    if (!was_compared(facts)) {
        evd_builder_print(builder, "No included report had a DOI or PubMed identifier in our records, so none could be "
                                   "looked up in the Retraction Watch database. ");
        return;
    }
    if (looked_up(facts) == facts->reports)
        evd_builder_print(builder, "We looked up the included reports");
    else
        evd_builder_print(builder, "We looked up %lld of the %s", (long long)looked_up(facts),
                          evd_prose_count(builder, facts->reports, "included report", "included reports"));
    evd_builder_print(
        builder, " by DOI or PubMed identifier in a copy of the Retraction Watch database (%s, loaded on " EVD_TEXT_FMT,
        evd_prose_count(builder, check->rows, "notice", "notices"),
        EVD_TEXT_ARG(evd_day_in_words(check->loaded_at, arena)));
    if (check->newest_date.size_bytes > 0)
        evd_builder_print(builder, "; the newest was dated " EVD_TEXT_FMT,
                          EVD_TEXT_ARG(evd_date_in_words(check->newest_date, arena)));
    evd_builder_print(builder, "). ");
    const struct evd_text warning = evd_retraction_list_warning(check->rows, check->newest_date, check->loaded_at);
    /* It is no gap, because the reader's page would hide it. */
    if (warning.size_bytes > 0) evd_builder_print(builder, EVD_TEXT_FMT " ", EVD_TEXT_ARG(warning));
    if (facts->unidentified > 0)
        evd_builder_print(builder, "This was not possible for %s without either identifier. ",
                          evd_prose_count(builder, facts->unidentified, "report", "reports"));
    if (facts->uncovered > 0)
        evd_builder_print(builder, "We did not look up %s that we added later. ",
                          evd_prose_count(builder, facts->uncovered, "report", "reports"));
}

static void cite_marked(struct evd_builder *builder, struct evd_uuids reports, const char *what) {
    if (reports.count == 0) return;
    evd_builder_print(builder, "%s %s", what,
                      evd_prose_count(builder, (int64_t)reports.count, "included report", "included reports"));
    for (size_t i = 0; i < reports.count; i++)
        evd_builder_cite_study(builder, reports.items[i]);
    evd_builder_print(builder, ". ");
}

static void write_none_found(const struct evd_retraction_facts *facts, struct evd_builder *builder) {
    if (looked_up(facts) == facts->reports)
        evd_builder_print(builder, "We found no retraction of an included report. ");
    else
        evd_builder_print(builder, "We found no retraction of the included reports that we looked up (%lld of %lld). ",
                          (long long)looked_up(facts), (long long)facts->reports);
}

void evd_retractions_write_results(const struct evd_retraction_facts *facts, struct evd_builder *builder) {
    evd_builder_paragraph(builder);
    if (facts->dropped.count > 0) {
        evd_builder_print(builder,
                          "We know of a retraction of %s that the previous version included and this one does not",
                          evd_prose_count(builder, (int64_t)facts->dropped.count, "study", "studies"));
        for (size_t i = 0; i < facts->dropped.count; i++)
            evd_builder_cite_study(builder, facts->dropped.items[i]);
        evd_builder_print(builder, ". ");
    }
    if (was_compared(facts) && facts->retracted.count == 0) write_none_found(facts, builder);
    cite_marked(builder, facts->retracted, "We know of a retraction of");
    cite_marked(builder, facts->doubted, "We know of an expression of concern about");
}

void evd_retractions_write_analysed(const struct evd_retraction_facts *facts, struct evd_uuids studies,
                                    struct evd_builder *builder) {
    struct evd_uuids reports = {0};
    assert(facts->retracted.count == facts->retracted_studies.count);
    for (size_t i = 0; i < facts->retracted.count; i++)
        if (evd_uuids_contain(studies, facts->retracted_studies.items[i]))
            EVD_LIST_PUT(evd_builder_arena(builder), reports, NULL, &facts->retracted.items[i]);
    if (reports.count == 0) return;
    evd_builder_print(builder, "Among the reports of the analysed studies, %s retracted",
                      evd_prose_count(builder, (int64_t)reports.count, "has been", "have been"));
    for (size_t i = 0; i < reports.count; i++)
        evd_builder_cite_study(builder, reports.items[i]);
    evd_builder_print(builder, ". ");
}
