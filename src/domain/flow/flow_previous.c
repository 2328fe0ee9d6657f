/* What an update's flow says of the previous version, and of the studies that came with the project. */
#include "domain/flow/flow_tally.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/overview/checklist.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/records/keys.h"

#include <assert.h>

enum { MAX_NAMED_STUDIES = 10, NAMED_STUDY_BYTES = 100 };

static bool is_in_either_column(enum evd_flow_key key, enum evd_flow_key count) {
    return key == count || key == evd_flow_key_of_other_methods(count);
}

/* 0 for an entry that does not say how the study's screening ended. */
static unsigned past_of_entry(struct evd_flow_entry entry) {
    if (evd_flow_adds_to(entry.key, EVD_FLOW_TOTAL_REPORTS)) return WAS_INCLUDED;
    if (is_waiting(entry.key)) return WAS_WAITING;
    if (is_in_either_column(entry.key, EVD_FLOW_NOT_RETRIEVED)) return WAS_NOT_RETRIEVED;
    if (is_in_either_column(entry.key, EVD_FLOW_SCREENED_OUT)) return WAS_EXCLUDED;
    bool is_excluded = is_in_either_column(entry.key, EVD_FLOW_EXCLUDED);
    if (!is_excluded && !is_in_either_column(entry.key, EVD_FLOW_AUTOMATION)) return 0;
    if (evd_flow_entry_has_label(entry, EVD_TEXT(EVD_SET_ASIDE_LABEL)) ||
        evd_flow_entry_has_label(entry, EVD_TEXT(FOUND_AGAIN_LABEL)))
        return WAS_SET_ASIDE;
    return is_excluded ? WAS_EXCLUDED : 0;
}

static void put_past(struct evd_flow_tally *tally, evd_uuid study, unsigned past) {
    if (past != 0 && evd_uuid_map_get(&tally->previous.pasts, study) == NULL)
        evd_uuid_map_put(&tally->previous.pasts, study, evd_arena_copy(tally->arena, &past, sizeof past));
}

void evd_flow_add_earlier(struct evd_flow_tally *tally, struct evd_text entries) {
    assert(tally->previous.report != NULL);
    struct evd_flow_entry entry;
    for (size_t at = 0; at + sizeof entry <= entries.size_bytes; at += sizeof entry) {
        memcpy(&entry, entries.bytes + at, sizeof entry);
        unsigned past = past_of_entry(entry);
        /* A later version would have listed the study, had it still been included or waiting. */
        put_past(tally, entry.study, past == WAS_INCLUDED || past == WAS_WAITING ? WAS_FOUND : past);
    }
}

void evd_flow_set_previous(struct evd_flow_tally *tally, const struct evd_flow_report *report, struct evd_text entries,
                           struct evd_label_register *labels) {
    tally->previous.report = report;
    tally->previous.labels = labels;
    evd_uuid_map_init(&tally->previous.pasts, tally->arena, EXPECTED_STUDIES);
    tally->previous.studies = evd_flow_studies_of(entries, EVD_FLOW_TOTAL_STUDIES, tally->arena);
    tally->previous.reports = evd_flow_studies_of(entries, EVD_FLOW_TOTAL_REPORTS, tally->arena);
    struct evd_flow_entry entry;
    for (size_t at = 0; at + sizeof entry <= entries.size_bytes; at += sizeof entry) {
        memcpy(&entry, entries.bytes + at, sizeof entry);
        put_past(tally, entry.study, past_of_entry(entry));
    }
}

/* The file that a project came from is its previous version, until one that was saved here says more. */
static unsigned past_of_origin(const struct evd_flow_tally *tally, int status) {
    if (status == EVD_ORIGIN_INCLUDED) return tally->previous.report == NULL ? WAS_INCLUDED : 0;
    return status == EVD_ORIGIN_EXCLUDED ? WAS_EXCLUDED : WAS_WAITING;
}

unsigned evd_tally_past_of(const struct evd_flow_tally *tally, const struct evd_study *study) {
    bool is_earlier = is_previous(tally, study->added_at);
    const unsigned *past = is_earlier ? evd_uuid_map_get(&tally->previous.pasts, study->base.id) : NULL;
    if (past != NULL) return WAS_FOUND | *past;
    if (study->origin != NULL) return WAS_FOUND | past_of_origin(tally, study->origin->status.value);
    return is_earlier ? WAS_FOUND : 0;
}

static bool is_still_included(const struct counted_study *study) {
    return (study->past & WAS_INCLUDED) != 0 && study->result.key == EVD_FLOW_INCLUDED;
}

/* Did the previous version settle the study, in a way that leaves nothing to report now? */
bool evd_tally_is_settled(const struct counted_study *study) {
    if (study->past == 0) return false;
    if (study->result.key == EVD_FLOW_INCLUDED) return is_still_included(study);
    if (study->is_as_imported) return true;
    if ((study->past & WAS_WAITING) != 0 || is_waiting(study->result.key)) return false;
    if ((study->past & (WAS_INCLUDED | WAS_EXCLUDED)) != 0) return true;
    if ((study->past & WAS_NOT_RETRIEVED) != 0) return study->result.key == EVD_FLOW_NOT_RETRIEVED;
    return (study->past & WAS_SET_ASIDE) == 0 || study->result.is_set_aside || study->result.key == EVD_FLOW_REMOVED;
}

void evd_tally_add_name(struct names *names, const struct counted_study *study, struct evd_arena *arena) {
    if (study == NULL) return;
    evd_checklist_add_id(&names->ids, study->id);
    if (study->name.size_bytes == 0 || names->count++ >= MAX_NAMED_STUDIES) return;
    if (names->count == 1) evd_buffer_init(&names->text, arena, EVD_KIB);
    evd_buffer_print(&names->text, "%s" EVD_TEXT_FMT, names->count > 1 ? "; " : "",
                     EVD_TEXT_ARG(evd_text_cut(study->name, NAMED_STUDY_BYTES)));
}

/* " Heading: Smith 2020; Jones 2021.", or nothing without names. */
static const char *name_sentence(const char *heading, const struct names *names, struct evd_arena *arena) {
    if (names->count == 0) return "";
    const char *more =
        names->count <= MAX_NAMED_STUDIES
            ? ""
            : evd_text_print(arena, "; and %lld more", (long long)(names->count - MAX_NAMED_STUDIES)).bytes;
    return evd_text_print(arena, " %s: " EVD_TEXT_FMT "%s.", heading, EVD_TEXT_ARG(evd_buffer_text(&names->text)), more)
        .bytes;
}

static int64_t identified(const struct evd_flow_tally *tally, bool is_listed) {
    static const enum evd_flow_key keys[] = {EVD_FLOW_DATABASES, EVD_FLOW_REGISTERS, EVD_FLOW_WEBSITES,
                                             EVD_FLOW_ORGANISATIONS, EVD_FLOW_CITATIONS};
    int64_t n = 0;
    for (size_t i = 0; i < EVD_COUNT_OF(keys); i++)
        n += is_listed ? tally->counts[keys[i]].n - tally->counts[keys[i]].unlisted : tally->counts[keys[i]].unlisted;
    return n;
}

/*
 * Without a saved version, the studies that came with the project are the previous ones of any search made here. Before
 * that, they are the records of the search that was entered as steps, or else of one that is not known.
 */
void evd_tally_place_imported(struct evd_flow_tally *tally) {
    bool is_update = identified(tally, true) > 0;
    struct evd_uuids *studies = &tally->previous.studies, *reports = &tally->previous.reports;
    tally->lacks_search = !is_update && identified(tally, false) == 0;
    if (is_update && !tally->is_from_review && tally->counts[EVD_FLOW_PREVIOUS_STUDIES].unlisted == 0) {
        tally->counts[EVD_FLOW_PREVIOUS_STUDIES].label = EVD_TEXT("Studies included from the imported file");
        tally->counts[EVD_FLOW_PREVIOUS_REPORTS].label = EVD_TEXT("Reports of studies included from the imported file");
    }
    studies->items = EVD_NEW_ARRAY(tally->arena, evd_uuid, tally->study_count);
    reports->items = EVD_NEW_ARRAY(tally->arena, evd_uuid, tally->study_count);
    for (struct counted_study *study = tally->studies; study != NULL; study = study->next) {
        if (study->origin == 0) continue;
        if (is_update && study->origin == EVD_ORIGIN_INCLUDED) {
            reports->items[reports->count++] = study->id;
            if (evd_uuid_is_nil(study->main_report)) studies->items[studies->count++] = study->id;
        }
        if (!is_update && !tally->lacks_search && !(study->is_as_imported && is_waiting(study->result.key))) {
            study->past = 0;
            evd_tally_add_record(tally, study, study->source);
        }
    }
}

static void drop_study(struct evd_flow_tally *tally, struct drops *drops, evd_uuid id, struct evd_text reason) {
    const struct counted_study *study = evd_uuid_map_get(&tally->studies_by_id, id);
    evd_tally_add(tally, EVD_FLOW_DROPPED_STUDIES, reason, id, 1);
    const bool waits = study != NULL && evd_uuid_is_nil(study->merged_into) && is_waiting(study->result.key);
    evd_tally_add_name(waits ? &drops->waiting : &drops->names, study, tally->arena);
}

static struct evd_text drop_reason(const struct counted_study *then, const struct counted_study *now) {
    if (now == NULL) return EVD_TEXT(EVD_FLOW_UNDONE_LABEL);
    if (!is_included(now)) return evd_flow_drop_reason(now->result);
    return then == now ? EVD_TEXT("Report of another included study") : EVD_TEXT("Duplicate of another included one");
}

static void follow_reports(struct evd_flow_tally *tally) {
    const struct evd_uuids reports = tally->previous.reports;
    for (int pass = 0; pass < 2; pass++) /* those that were not merged come first */
        for (size_t i = 0; i < reports.count; i++) {
            struct counted_study *then = evd_uuid_map_get(&tally->studies_by_id, reports.items[i]);
            struct counted_study *now = then == NULL ? NULL : evd_tally_primary_of(tally, then);
            if ((then != now) != pass) continue;
            if (now != NULL && is_included(now) && !now->is_previous_report)
                now->is_previous_report = true;
            else
                evd_tally_add(tally, EVD_FLOW_DROPPED_REPORTS, drop_reason(then, now), reports.items[i], 1);
        }
}

static void follow_studies(struct evd_flow_tally *tally, struct drops *drops) {
    const struct evd_uuids studies = tally->previous.studies;
    for (struct counted_study *study = tally->studies; study != NULL; study = study->next)
        main_of(tally, study)->has_included_report |= is_included(study);
    for (int pass = 0; pass < 2; pass++) /* those that were neither merged nor linked come first */
        for (size_t i = 0; i < studies.count; i++) {
            struct counted_study *then = evd_uuid_map_get(&tally->studies_by_id, studies.items[i]);
            struct counted_study *now = then == NULL ? NULL : evd_tally_primary_of(tally, then);
            struct counted_study *main = now == NULL ? NULL : main_of(tally, now);
            if ((then != main) != pass) continue;
            if (main != NULL && main->has_included_report && !main->is_previous_study)
                main->is_previous_study = true;
            else if (main != now && is_included(now) && drops->excused > 0)
                drops->excused--;
            else
                drop_study(tally, drops, studies.items[i], drop_reason(then, now));
        }
}

/* What the previous version published for one of the totals. */
static struct evd_flow_count published(const struct evd_flow_tally *tally, enum evd_flow_key total) {
    if (tally->previous.report != NULL) return tally->previous.report->flow->counts.items[total];
    const struct evd_uuids listed = total == EVD_FLOW_TOTAL_STUDIES ? tally->previous.studies : tally->previous.reports;
    return (struct evd_flow_count){.n = (int64_t)listed.count};
}

struct drops evd_tally_follow_previous(struct evd_flow_tally *tally) {
    const struct evd_flow_count studies = published(tally, EVD_FLOW_TOTAL_STUDIES);
    struct drops drops = {.excused = (int64_t)tally->previous.studies.count + studies.unlisted - studies.n};
    follow_reports(tally);
    follow_studies(tally, &drops);
    return drops;
}

/* The previous version gets the counts that it published, and the totals leave out what is no longer included. */
void evd_tally_finish_previous(struct evd_flow_tally *tally, struct drops drops) {
    const struct evd_flow_count studies = published(tally, EVD_FLOW_TOTAL_STUDIES),
                                reports = published(tally, EVD_FLOW_TOTAL_REPORTS);
    struct evd_flow_count *now = tally->counts;
    int64_t kept = now[EVD_FLOW_PREVIOUS_STUDIES].n - now[EVD_FLOW_PREVIOUS_STUDIES].unlisted;
    int64_t additional = drops.excused < kept ? drops.excused : kept - (kept > 0);
    evd_tally_add(tally, EVD_FLOW_PREVIOUS_STUDIES, EVD_TEXT(EVD_FLOW_NO_LABEL), evd_uuid_nil(), studies.unlisted);
    evd_tally_add(tally, EVD_FLOW_PREVIOUS_REPORTS, EVD_TEXT(EVD_FLOW_NO_LABEL), evd_uuid_nil(), reports.unlisted);
    now[EVD_FLOW_TOTAL_STUDIES].n -= additional;
    now[EVD_FLOW_DROPPED_STUDIES].n = studies.n - (kept + studies.unlisted - additional);
    now[EVD_FLOW_PREVIOUS_STUDIES].n += now[EVD_FLOW_DROPPED_STUDIES].n - additional;
    now[EVD_FLOW_PREVIOUS_REPORTS].n += now[EVD_FLOW_DROPPED_REPORTS].n;
    if (now[EVD_FLOW_DROPPED_STUDIES].n > 0 || now[EVD_FLOW_DROPPED_REPORTS].n > 0)
        evd_tally_warn(
            tally,
            (struct evd_flow_concern){
                .kind = EVD_WARNS_OF_UPDATE,
                .cause = "changed",
                .subject = evd_made_id("drops", drops.names.ids, drops.waiting.ids, 0),
                .numbers = {studies.n, now[EVD_FLOW_DROPPED_STUDIES].n, reports.n, now[EVD_FLOW_DROPPED_REPORTS].n}},
            evd_text_print(
                tally->arena,
                "Decisions, merges or links have changed since the previous version."
                " Its studies: %lld then, %lld still included. Its reports: %lld then, %lld still included.%s%s",
                (long long)studies.n, (long long)(studies.n - now[EVD_FLOW_DROPPED_STUDIES].n), (long long)reports.n,
                (long long)(reports.n - now[EVD_FLOW_DROPPED_REPORTS].n),
                name_sentence("No longer included", &drops.names, tally->arena),
                name_sentence("Awaiting a new decision", &drops.waiting, tally->arena)));
    if (tally->previous.reopened > 0)
        evd_tally_warn(
            tally,
            (struct evd_flow_concern){.kind = EVD_WARNS_OF_UPDATE,
                                      .cause = "recounted",
                                      .subject = tally->previous.reincluded.ids,
                                      .numbers = {tally->previous.reopened, tally->previous.reincluded.count}},
            evd_text_print(tally->arena,
                           "Records of earlier searches that are counted again, because the previous version "
                           "had not decided on them or the decision has changed: %lld.%s",
                           (long long)tally->previous.reopened,
                           name_sentence("Now included", &tally->previous.reincluded, tally->arena)));
}

void evd_tally_add_pending(struct evd_flow_tally *tally) {
    for (const struct counted_study *study = tally->studies; study != NULL; study = study->next) {
        bool is_main = evd_uuid_is_nil(study->merged_into) && evd_uuid_is_nil(study->main_report);
        if (!is_main || !study->is_as_imported || !is_waiting(study->result.key)) continue;
        if (study->origin == EVD_ORIGIN_AWAITING)
            evd_tally_add(tally, EVD_FLOW_AWAITING_STUDIES, EVD_TEXT(""), study->id, 1);
        if (study->origin == EVD_ORIGIN_ONGOING)
            evd_tally_add(tally, EVD_FLOW_ONGOING_STUDIES, EVD_TEXT(""), study->id, 1);
    }
}

bool evd_flow_follows_previous(const struct evd_flow *flow) {
    if (flow->counts.count <= EVD_FLOW_DROPPED_STUDIES) return false;
    const struct evd_flow_count *reports = &flow->counts.items[EVD_FLOW_PREVIOUS_REPORTS];
    return flow->counts.count <= EVD_FLOW_AWAITING_STUDIES || !evd_uuid_is_nil(flow->previous) ||
           reports->n > reports->unlisted;
}
