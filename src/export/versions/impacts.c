/* Where a study counts, and each result without it. */
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/versions/steps.h"
#include "evidenced/domain/versions/totals.h"
#include "evidenced/export/versions/version.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/merge.h"
#include "export/versions/parts.h"

enum { MOST_VERSIONS = 50 };

/* A record, with those that are the same publication. */
struct wanted {
    evd_uuid id;
    const struct evd_study **records; /* the primary, then its aliases; an alias may be NULL */
    size_t count;
};

struct search {
    struct evd_call *call;
    struct wanted *wanted;
    size_t count;
    struct evd_study_impacts impacts;
};

static struct wanted wanted_of(struct evd_call *call, evd_uuid id) {
    const struct evd_study *study;
    EVD_WANT(call, STUDY, id, &study);
    evd_reader_fetch(call);
    study = evd_study_primary_read(call, study);
    if (study == NULL) return (struct wanted){.id = id};
    struct wanted wanted = {.id = id, .count = 1 + study->aliases.count};
    wanted.records = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, wanted.count);
    wanted.records[0] = study;
    for (size_t i = 1; i < wanted.count; i++)
        EVD_WANT(call, STUDY, study->aliases.items[i - 1], &wanted.records[i]);
    evd_reader_fetch(call);
    return wanted;
}

/* Without a list, only the primary. A version has several records if they were merged after it was saved. */
static bool is_included(const struct wanted *wanted, size_t at, const struct evd_uuids *included) {
    if (included == NULL) return at == 0;
    return wanted->records[at] != NULL && evd_uuids_contain(*included, wanted->records[at]->base.id);
}

static bool has_included(const struct wanted *wanted, const struct evd_uuids *included) {
    for (size_t i = 0; i < wanted->count; i++)
        if (is_included(wanted, i, included)) return true;
    return false;
}

/* As in the plots, with the letter that tells namesakes apart. */
static struct evd_text label_of(const struct evd_report *report, const struct evd_study *record, evd_uuid study,
                                struct evd_arena *arena) {
    for (const struct evd_form_data *form = report->analyses->data.forms; form != NULL; form = form->next)
        for (const struct evd_study_data *each = form->studies; each != NULL; each = each->next)
            if (evd_uuid_equal(each->id, study)) return evd_text_copy(arena, each->label);
    return evd_study_label(record, arena);
}

/* `impacts` has room for each analysis. Returns how many have a row of any of the studies. */
static size_t analyse_without(struct evd_call *call, const struct evd_report *report, struct evd_uuids studies,
                              struct evd_analysis_impact *impacts) {
    const struct evd_report_analyses *analyses = report->analyses;
    struct evd_arena *scratch = &call->parts.arenas[EVD_ARENA_OF_SCRATCH];
    size_t count = 0;
    for (size_t i = 0; i < analyses->count; i++) {
        evd_arena_reset(scratch);
        const struct evd_analysis_impact *each =
            evd_analysis_impact_of(&analyses->items[i], analyses->plan, &analyses->data, studies, scratch);
        if (each != NULL)
            impacts[count++] =
                *(struct evd_analysis_impact *)evd_view_copy(&evd_type_analysis_impact, each, evd_call_arena(call));
    }
    return count;
}

static evd_uuid study_of(const struct evd_report *report, const struct evd_study *record) {
    const evd_uuid main = evd_link_main_at(record, report->request.stamp);
    return evd_uuid_is_nil(main) ? record->base.id : main;
}

/* The studies that the records were at the time of a report. */
struct counted {
    struct evd_uuids studies;
    struct evd_text label;
};

static struct counted counted_in(const struct evd_report *report, const struct wanted *wanted,
                                 const struct evd_uuids *included, struct evd_arena *arena) {
    struct counted counted = {0};
    for (size_t i = 0; i < wanted->count; i++) {
        if (!is_included(wanted, i, included)) continue;
        const evd_uuid study = study_of(report, wanted->records[i]);
        if (evd_uuids_contain(counted.studies, study)) continue;
        const struct evd_text label = label_of(report, wanted->records[i], study, arena);
        counted.label = counted.studies.count == 0 ? label
                                                   : evd_text_print(arena, EVD_TEXT_FMT " / " EVD_TEXT_FMT,
                                                                    EVD_TEXT_ARG(counted.label), EVD_TEXT_ARG(label));
        EVD_LIST_PUT(arena, counted.studies, NULL, &study);
    }
    return counted;
}

static struct evd_study_impact impact_of(struct evd_call *call, const struct evd_report *report,
                                         struct counted counted) {
    struct evd_study_impact impact = {
        .label = counted.label,
        .analyses.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_analysis_impact, report->analyses->count)};
    impact.analyses.count = analyse_without(call, report, counted.studies, impact.analyses.items);
    return impact;
}

/* The analysed studies of one report that are retracted today. */
struct retracted {
    struct evd_uuids studies;
    struct evd_joint_impact impact;
};

static void add_retracted(struct retracted *retracted, struct evd_uuids studies, const struct evd_study_impact *impact,
                          struct evd_arena *arena) {
    const size_t known = retracted->studies.count;
    if (impact->analyses.count == 0) return;
    for (const evd_uuid *study = studies.items; study < studies.items + studies.count; study++)
        if (!evd_uuids_contain(retracted->studies, *study)) EVD_LIST_PUT(arena, retracted->studies, NULL, study);
    if (retracted->studies.count == known) return;
    EVD_LIST_PUT(arena, retracted->impact.labels, NULL, &impact->label);
    retracted->impact.version = impact->version;
}

static void add_joint(struct search *search, const struct evd_report *report, struct retracted retracted) {
    struct evd_joint_impact *joint = &search->impacts.joint[search->impacts.joint_count++];
    *joint = retracted.impact;
    joint->analyses.items =
        EVD_NEW_ARRAY(evd_call_arena(search->call), struct evd_analysis_impact, report->analyses->count);
    joint->analyses.count = analyse_without(search->call, report, retracted.studies, joint->analyses.items);
}

/* version: NULL for the present, which has no list. */
static struct evd_outcome add_impacts(struct search *search, const struct evd_flow_report *version,
                                      const struct evd_uuids *included) {
    const struct evd_analysed_request request = {.stamp =
                                                     version == NULL ? EVD_SNAPSHOT_STAMP : evd_version_cut(version)};
    struct evd_report *report = NULL;
    struct retracted retracted = {0};
    for (size_t i = 0; i < search->count; i++) {
        if (!has_included(&search->wanted[i], included)) continue;
        const struct evd_outcome outcome =
            report != NULL ? evd_ok() : evd_analysed_report_read(search->call, request, &report);
        if (outcome.code != EVD_OK) return outcome;
        const struct counted counted = counted_in(report, &search->wanted[i], included, evd_call_arena(search->call));
        struct evd_study_impact impact = impact_of(search->call, report, counted);
        impact.study = search->wanted[i].id;
        impact.version = evd_version_view_read(search->call, version);
        search->impacts.items[search->impacts.count++] = impact;
        if (evd_study_is_retracted(search->wanted[i].records[0]))
            add_retracted(&retracted, counted.studies, &impact, evd_call_arena(search->call));
    }
    if (retracted.impact.labels.count > 1) add_joint(search, report, retracted);
    return evd_ok();
}

struct evd_outcome evd_study_impacts_read(struct evd_call *call, struct evd_uuids studies,
                                          struct evd_study_impacts *ret_impacts) {
    const struct evd_scan newest = {.index = EVD_INDEX_flow_reports, .descending = true, .limit = MOST_VERSIONS};
    const struct evd_flow_report *const *versions;
    struct evd_arena *arena = evd_call_arena(call), *lists = &call->parts.arenas[EVD_ARENA_OF_CHANGES];
    size_t version_count;
    evd_reader_begin_long(call);
    evd_reader_scan(call, &newest, &versions, &version_count);
    struct search search = {.call = call,
                            .wanted = EVD_NEW_ARRAY(arena, struct wanted, studies.count),
                            .count = studies.count,
                            .impacts.items =
                                EVD_NEW_ARRAY(arena, struct evd_study_impact, studies.count * (version_count + 1))};
    search.impacts.joint = EVD_NEW_ARRAY(arena, struct evd_joint_impact, version_count + 1);
    for (size_t i = 0; i < studies.count; i++)
        search.wanted[i] = wanted_of(call, studies.items[i]);
    struct evd_outcome outcome = add_impacts(&search, NULL, NULL);
    for (size_t i = 0; i < version_count && outcome.code == EVD_OK; i++) {
        struct evd_uuids included;
        evd_arena_reset(lists);
        outcome = evd_version_included_read(call, versions[i], lists, &included);
        if (outcome.code == EVD_OK) outcome = add_impacts(&search, versions[i], &included);
    }
    if (outcome.code == EVD_OK) *ret_impacts = search.impacts;
    return outcome;
}
