#include "evidenced/synthesis/domain/manuscript/retractions.h"

#include "evidenced/domain/references/listed_study.h"
#include "evidenced/domain/references/retraction_list.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/wording/dates.h"
#include "evidenced/synthesis/domain/wording/lists.h"

#include <assert.h>

enum { MOST_NAMED_STUDIES = 5 };

struct evd_text evd_retraction_of_reference(struct evd_retraction_status status) {
    if (status.is_replaced) return EVD_TEXT("Retracted and replaced.");
    return status.is_retracted ? EVD_TEXT("Retracted.") : EVD_TEXT("");
}

/* "A 2001, which has a retracted report," or "all 3 studies with a retracted report (A 2001, B 2002 and C 2003),". */
static void add_retracted_studies(const struct evd_pooling *pooling, struct evd_buffer *out) {
    const size_t count = pooling->retracted.count;
    if (count == 2) evd_buffer_print(out, "both studies with a retracted report");
    if (count > 2) evd_buffer_print(out, "all %zu studies with a retracted report", count);
    if (count > MOST_NAMED_STUDIES) return;
    evd_buffer_print(out, "%s", count > 1 ? " (" : "");
    for (size_t i = 0, named = 0; i < pooling->view.studies.count; i++) {
        const struct evd_analysis_study *study = &pooling->view.studies.items[i];
        if (evd_uuids_contain(pooling->retracted, study->id))
            evd_buffer_print(out, "%s%s", evd_list_separator(named++, count),
                             evd_meta_name(study->label, "", out->arena));
    }
    evd_buffer_print(out, "%s", count > 1 ? ")" : ", which has a retracted report");
}

/* "0.94 (95% CI 0.67 to 1.30) in 2 studies" */
static void add_fit(const struct evd_pooling *pooling, const struct evd_meta_fit *fit, struct evd_buffer *out) {
    const struct evd_meta_format format = evd_meta_format_of(&pooling->meta, out->arena);
    evd_buffer_print(out, "%s in %s",
                     evd_effect_text(&format, fit->shown, evd_meta_name(pooling->unit, "", out->arena), ""),
                     evd_meta_count(&pooling->meta, fit->row_count, fit->study_count, out->arena));
}

static void add_result(const struct evd_pooling *pooling, struct evd_buffer *out) {
    const struct evd_meta_result *meta = &pooling->meta;
    const char *measure = evd_meta_measure_info(meta->settings.measure)->name;
    size_t shown = 0;
    if (meta->overall.status == EVD_META_FITTED) {
        evd_buffer_print(out, "the %s was ", measure);
        add_fit(pooling, &meta->overall, out);
        return;
    }
    for (const struct evd_meta_subgroup *each = meta->subgroups; each < meta->subgroups + meta->subgroup_count;
         each++) {
        if (each->fit.status != EVD_META_FITTED) continue;
        evd_buffer_print(out, "%s", shown++ == 0 ? EVD_META_PRINT(out->arena, "the %s was ", measure) : "; ");
        add_fit(pooling, &each->fit, out);
        evd_buffer_print(out, " (subgroup: %s)", evd_meta_name(each->name, "Not stated", out->arena));
    }
    if (shown == 0)
        evd_buffer_print(out, "%s", meta->row_count == 0 ? "no study remained" : "there was no pooled estimate");
}

struct evd_analysis_retractions *evd_analysis_retractions_of(const struct evd_pooling *pooling,
                                                             struct evd_arena *arena) {
    if (pooling->without_retracted == NULL) return NULL;
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 256);
    evd_buffer_print(&out, "Without ");
    add_retracted_studies(pooling, &out);
    evd_buffer_print(&out, ", ");
    add_result(pooling->without_retracted, &out);
    evd_buffer_print(&out, ".");
    const struct evd_analysis_retractions view = {.studies = pooling->retracted,
                                                  .text = evd_text_cut(evd_buffer_text(&out), EVD_MIB)};
    return evd_arena_copy(arena, &view, sizeof view);
}

void evd_retraction_facts_add(struct evd_retraction_facts *facts, const struct evd_study *report,
                              struct evd_retraction_status status, evd_uuid main_report, bool is_match_dismissed,
                              struct evd_arena *arena) {
    facts->reports++;
    const enum evd_lookup_kind lookup = evd_lookup_kind_of(report, facts->coverage.check, arena);
    if (lookup == EVD_LOOKUP_NONE)
        facts->unidentified++;
    else if (facts->coverage.ended_at != 0 && report->added_at > facts->coverage.ended_at)
        facts->uncovered++;
    else
        facts->by_title += lookup == EVD_LOOKUP_TITLE;
    struct evd_uuids *matches = is_match_dismissed ? &facts->dismissed : &facts->matched;
    if (status.match != NULL) EVD_LIST_PUT(arena, *matches, NULL, &report->base.id);
    if (status.is_replaced) EVD_LIST_PUT(arena, facts->replaced, NULL, &report->base.id);
    if (status.is_retracted) {
        EVD_LIST_PUT(arena, facts->retracted, NULL, &report->base.id);
        EVD_LIST_PUT(arena, facts->retracted_studies, NULL,
                     evd_uuid_is_nil(main_report) ? &report->base.id : &main_report);
    } else if (status.has_concern) {
        EVD_LIST_PUT(arena, facts->doubted, NULL, &report->base.id);
    }
}

static int64_t looked_up(const struct evd_retraction_facts *facts) {
    return facts->reports - facts->unidentified - facts->uncovered;
}

static bool was_compared(const struct evd_retraction_facts *facts) {
    return facts->coverage.check != NULL && looked_up(facts) > 0;
}

/* The first sentence of the methods. */
static void write_lookup(const struct evd_retraction_facts *facts, struct evd_builder *builder) {
    struct evd_arena *arena = evd_builder_arena(builder);
    const struct evd_retraction_check *check = facts->coverage.check;
    const int64_t by_identifier = looked_up(facts) - facts->by_title,
                  count = by_identifier > 0 ? by_identifier : facts->by_title;
    if (count == facts->reports)
        evd_builder_print(builder, "We looked up the included reports");
    else
        evd_builder_print(builder, "We looked up %lld of the %s", (long long)count,
                          evd_prose_count(builder, facts->reports, "included report", "included reports"));
    evd_builder_print(builder, " by %s in a copy of the Retraction Watch database (%s, loaded on " EVD_TEXT_FMT,
                      by_identifier > 0 ? "DOI or PubMed identifier" : "title and year",
                      evd_prose_count(builder, check->rows, "notice", "notices"),
                      EVD_TEXT_ARG(evd_day_in_words(check->loaded_at, arena)));
    if (check->newest_date.size_bytes > 0)
        evd_builder_print(builder, "; the newest was dated " EVD_TEXT_FMT,
                          EVD_TEXT_ARG(evd_date_in_words(check->newest_date, arena)));
    evd_builder_print(builder, "). ");
}

static void write_lookup_limits(const struct evd_retraction_facts *facts, struct evd_builder *builder) {
    if (facts->by_title == looked_up(facts))
        evd_builder_print(builder, "Our records of these reports had no DOI or PubMed identifier, so a retraction may "
                                   "have been missed. ");
    else if (facts->by_title > 0)
        evd_builder_print(builder,
                          "We looked up %s without either identifier by title and year, which can miss a "
                          "retraction. ",
                          evd_prose_count(builder, facts->by_title, "report", "reports"));
    if (facts->unidentified > 0)
        evd_builder_print(builder,
                          facts->by_title > 0 ? "We could not look up %s without an identifier or a full title. "
                                              : "This was not possible for %s without either identifier. ",
                          evd_prose_count(builder, facts->unidentified, "report", "reports"));
    if (facts->uncovered > 0)
        evd_builder_print(builder, "We did not look up %s that we added later. ",
                          evd_prose_count(builder, facts->uncovered, "report", "reports"));
}

void evd_retractions_write_methods(const struct evd_retraction_facts *facts, struct evd_builder *builder) {
    const struct evd_retraction_check *check = facts->coverage.check;
    if (check == NULL || facts->reports == 0 || (facts->uncovered > 0 && !was_compared(facts))) return;
    evd_builder_paragraph(builder);
    if (!was_compared(facts)) {
        evd_builder_print(builder, "No included report had a DOI or PubMed identifier in our records, so none could be "
                                   "looked up in the Retraction Watch database. ");
        return;
    }
    write_lookup(facts, builder);
    const struct evd_text warning = evd_retraction_list_warning(check->rows, check->newest_date, check->loaded_at);
    /* Print the warning as text, because the reader's page hides gaps. */
    if (warning.size_bytes > 0) evd_builder_print(builder, EVD_TEXT_FMT " ", EVD_TEXT_ARG(warning));
    write_lookup_limits(facts, builder);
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
    if (was_compared(facts) && facts->retracted.count + facts->matched.count == 0) write_none_found(facts, builder);
    cite_marked(builder, facts->retracted, "We know of a retraction of");
    cite_marked(builder, facts->replaced, "The retraction came with a corrected version for");
    cite_marked(builder, facts->matched, "We did not confirm a match by title with a retracted paper for");
    cite_marked(builder, facts->dismissed, "We dismissed a match by title with a retracted paper for");
    cite_marked(builder, facts->doubted, "We know of an expression of concern about");
}

void evd_retractions_write_analysed(const struct evd_retraction_facts *facts, struct evd_uuids studies,
                                    struct evd_text without, struct evd_builder *builder) {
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
    if (without.size_bytes > 0) evd_builder_print(builder, EVD_TEXT_FMT " ", EVD_TEXT_ARG(without));
}
