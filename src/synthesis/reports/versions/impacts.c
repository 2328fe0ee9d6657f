/* Where a study counts, and each result without it. */
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/versions/impact.h"
#include "evidenced/synthesis/reports/stored/version_view.h"
#include "evidenced/synthesis/reports/versions/version.h"
#include "synthesis/reports/analyses/data_key.h"
#include "synthesis/reports/versions/parts.h"

enum { MOST_VERSIONS = 50 };

/* A record, with those that were merged into it. */
struct wanted {
    evd_uuid id;
    const struct evd_study **records; /* itself, then its aliases; an alias may be NULL */
    size_t count;
};

struct search {
    struct evd_call *call;
    struct wanted *wanted;
    size_t count;
    struct evd_study_impacts impacts;
};

/* The review as it is now, or one version. */
struct side {
    const struct evd_flow_report *version; /* NULL: the present */
    struct evd_uuids included;             /* of a version: the reports that its screening included */
    struct evd_report *report;
};

/* A wanted record at one time, or all retracted ones together. */
struct held {
    struct evd_uuids studies; /* several if they were merged after the version was saved */
    struct evd_study_impact impact;
    bool is_retracted;
};

static struct wanted wanted_of(struct evd_call *call, evd_uuid id) {
    const struct evd_study *study;
    EVD_WANT(call, STUDY, id, &study);
    evd_reader_fetch(call);
    if (study == NULL) return (struct wanted){.id = id};
    struct wanted wanted = {.id = id, .count = 1 + study->aliases.count};
    wanted.records = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, wanted.count);
    wanted.records[0] = study;
    for (size_t i = 1; i < wanted.count; i++)
        EVD_WANT(call, STUDY, study->aliases.items[i - 1], &wanted.records[i]);
    evd_reader_fetch(call);
    return wanted;
}

/* Which records a side holds. */

/* A form may hold studies that no screening included. False only if the records rule that out. */
static bool may_be_unscreened(const struct side *side, const struct evd_study *record) {
    const evd_stamp cut = evd_version_cut(side->version);
    const evd_uuid study = evd_link_study_at(record, cut);
    if (record->added_at > evd_stamp_ms(cut) || evd_uuids_contain(side->included, study)) return false;
    if (evd_study_is_merged(record)) return record->removed->at > evd_stamp_ms(cut);
    return evd_summary_of(record)->tasks.count > 0 || !evd_uuid_equal(study, record->base.id);
}

static bool has_final_answers(const struct evd_report *report, evd_uuid study) {
    for (const struct evd_report_form *form = report->forms; form < report->forms + report->form_count; form++)
        for (size_t i = 0; i < form->studies.count; i++)
            if (evd_uuid_equal(form->studies.items[i].id, study) && form->studies.items[i].tag == EVD_NOT_OMITTED)
                return true;
    return false;
}

/* Until the side has its report, this is true of every record that it may hold. */
static bool holds(const struct side *side, const struct evd_study *record) {
    if (record == NULL) return false;
    if (side->version == NULL) return !evd_study_is_merged(record);
    if (evd_uuids_contain(side->included, record->base.id)) return true;
    return may_be_unscreened(side, record) &&
           (side->report == NULL ||
            has_final_answers(side->report, evd_link_study_at(record, side->report->request.stamp)));
}

static bool holds_any(const struct search *search, const struct side *side) {
    for (const struct wanted *wanted = search->wanted; wanted < search->wanted + search->count; wanted++)
        for (size_t i = 0; i < wanted->count; i++)
            if (holds(side, wanted->records[i])) return true;
    return false;
}

/* The study's label as in the plots, with the letter that distinguishes namesakes. */
static struct evd_text label_of(const struct evd_report *report, const struct evd_study *record, evd_uuid study,
                                struct evd_arena *arena) {
    for (const struct evd_form_data *form = report->analyses->data.forms; form != NULL; form = form->next) {
        const struct evd_study_data *data = evd_uuid_map_get(&form->by_study, study);
        if (data != NULL) return evd_text_copy(arena, data->label);
    }
    return evd_study_label(record, arena);
}

/* Without studies if the side holds none of the records. */
static struct held held_of(const struct side *side, const struct wanted *wanted, struct evd_arena *arena) {
    struct held held = {.impact.study = wanted->id};
    for (size_t i = 0; i < wanted->count; i++) {
        if (!holds(side, wanted->records[i])) continue;
        const evd_uuid study = evd_link_study_at(wanted->records[i], side->report->request.stamp);
        if (evd_uuids_contain(held.studies, study)) continue;
        const struct evd_text label = label_of(side->report, wanted->records[i], study, arena);
        held.impact.label = evd_names_join(held.impact.label, " / ", label, arena);
        held.is_retracted = evd_study_is_retracted(wanted->records[0]);
        EVD_LIST_PUT(arena, held.studies, NULL, &study);
    }
    return held;
}

/* The results without them. */

static bool is_in_form(const struct evd_form_data *form, const struct held *held, size_t count) {
    for (size_t i = 0; form != NULL && i < count; i++)
        for (size_t at = 0; at < held[i].studies.count; at++)
            if (evd_uuid_map_get(&form->by_study, held[i].studies.items[at]) != NULL) return true;
    return false;
}

static void add_analyses(struct evd_call *call, const struct evd_report_analyses *analyses, struct held *held,
                         size_t count) {
    struct evd_arena *arena = evd_call_arena(call), *scratch = &call->parts.arenas[EVD_ARENA_OF_SCRATCH];
    for (struct held *each = held; each < held + count; each++)
        each->impact.analyses.items = EVD_NEW_ARRAY(arena, struct evd_analysis_impact, analyses->count);
    for (const struct evd_analysis *analysis = analyses->items; analysis < analyses->items + analyses->count;
         analysis++) {
        if (!is_in_form(evd_review_data_form(&analyses->data, analysis->definition->form), held, count)) continue;
        evd_arena_reset(scratch);
        const struct evd_impact_basis basis =
            evd_impact_basis_of(analysis, analyses->plan, &analyses->data, arena, scratch);
        for (struct held *each = held; each < held + count; each++) {
            const struct evd_analysis_impact *impact = evd_analysis_impact_of(&basis, each->studies, arena, scratch);
            if (impact != NULL) each->impact.analyses.items[each->impact.analyses.count++] = *impact;
        }
    }
}

/* Returns whether `held` is retracted, and added a study. `studies` has room for all. */
static bool add_if_retracted(struct evd_uuids *studies, const struct held *held) {
    const size_t known = studies->count;
    for (size_t i = 0; held->is_retracted && i < held->studies.count; i++)
        if (!evd_uuids_contain(*studies, held->studies.items[i]))
            studies->items[studies->count++] = held->studies.items[i];
    return studies->count > known;
}

/* Without studies unless several records are retracted. */
static struct held all_retracted(const struct held *held, size_t count, struct evd_arena *arena) {
    size_t most = 0, retracted = 0;
    for (size_t i = 0; i < count; i++)
        most += held[i].studies.count;
    struct held all = {.studies.items = EVD_NEW_ARRAY(arena, evd_uuid, most)};
    for (size_t i = 0; i < count; i++)
        retracted += add_if_retracted(&all.studies, &held[i]);
    if (retracted < 2) all.studies.count = 0;
    return all;
}

/* Adds the joint impact of the retracted studies that are in an analysis, if there are at least two. */
static void add_joint(struct search *search, const struct held *held, size_t count, const struct held *all,
                      struct evd_review_version *version) {
    struct evd_arena *arena = evd_call_arena(search->call);
    if (all->studies.count == 0) return;
    struct evd_uuids named = {.items = EVD_NEW_ARRAY(arena, evd_uuid, all->studies.count)};
    struct evd_joint_impact joint = {.version = version,
                                     .labels.items = EVD_NEW_ARRAY(arena, struct evd_text, count),
                                     .analyses = {all->impact.analyses.items, all->impact.analyses.count}};
    for (const struct held *each = held; each < held + count; each++)
        if (each->impact.analyses.count > 0 && add_if_retracted(&named, each))
            joint.labels.items[joint.labels.count++] = each->impact.label;
    if (joint.labels.count > 1) search->impacts.joint[search->impacts.joint_count++] = joint;
}

static evd_uuid key_of(evd_uuid data_key, const struct held *held) {
    const struct evd_text studies = {(const char *)held->studies.items, held->studies.count * sizeof(evd_uuid)};
    return evd_data_key_with(data_key, "without", studies);
}

/* Each study costs a pooling of every analysis that it is in, so only those that the cache lacks are computed. */
static void add_cached_analyses(struct evd_call *call, const struct evd_report *report, struct held *held,
                                size_t count) {
    struct evd_arena *arena = evd_call_arena(call);
    const evd_uuid data_key = evd_report_data_key(call, report);
    struct held *missing = EVD_NEW_ARRAY(arena, struct held, count);
    size_t *places = EVD_NEW_ARRAY(arena, size_t, count), missing_count = 0;
    for (size_t i = 0; i < count; i++) {
        const struct evd_study_impact *known =
            evd_cached_view_get(call, key_of(data_key, &held[i]), &evd_type_study_impact, arena);
        if (known != NULL) {
            held[i].impact.analyses = known->analyses;
            continue;
        }
        places[missing_count] = i;
        missing[missing_count++] = held[i];
    }
    add_analyses(call, report->analyses, missing, missing_count);
    for (size_t i = 0; i < missing_count; i++) {
        held[places[i]] = missing[i];
        evd_cached_view_put(call, key_of(data_key, &missing[i]), &evd_type_study_impact, &missing[i].impact);
    }
}

static struct evd_outcome add_impacts(struct search *search, struct side side) {
    struct evd_call *call = search->call;
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_analysed_request request = {.stamp = side.version == NULL ? EVD_SNAPSHOT_STAMP
                                                                               : evd_version_cut(side.version)};
    if (!holds_any(search, &side)) return evd_ok();
    const struct evd_outcome outcome = evd_analysed_report_read(call, request, &side.report);
    if (outcome.code != EVD_OK) return outcome;
    struct evd_review_version *version = evd_version_view_read(call, side.version);
    struct held *held = EVD_NEW_ARRAY(arena, struct held, search->count + 1);
    size_t count = 0;
    for (size_t i = 0; i < search->count; i++) {
        held[count] = held_of(&side, &search->wanted[i], arena);
        held[count].impact.version = version;
        count += held[count].studies.count > 0;
    }
    held[count] = all_retracted(held, count, arena);
    add_cached_analyses(call, side.report, held, count + 1);
    for (size_t i = 0; i < count; i++)
        search->impacts.items[search->impacts.count++] = held[i].impact;
    add_joint(search, held, count, &held[count], version);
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
    struct evd_outcome outcome = add_impacts(&search, (struct side){0});
    for (size_t i = 0; i < version_count && outcome.code == EVD_OK; i++) {
        struct side side = {.version = versions[i]};
        evd_arena_reset(lists);
        outcome = evd_version_included_read(call, versions[i], lists, &side.included);
        if (outcome.code == EVD_OK) outcome = add_impacts(&search, side);
    }
    if (outcome.code == EVD_OK) *ret_impacts = search.impacts;
    return outcome;
}
