/*
 * Reads both times of a comparison, and serves the changes.
 *
 * The data of a version are read again from its cut, which is sealed. Only its results are taken from what it stored.
 * If it stored some, its data are read by the current rules, so that a change of those rules is the software's step.
 * A manuscript as of a time before that change has no such step, because its results have the earlier rules.
 */
#include "evidenced/base/array.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/deep_copy.h"
#include "evidenced/records/json.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/versions/conclusions.h"
#include "evidenced/synthesis/formats/figures/steps_svg.h"
#include "evidenced/synthesis/migrations/readers/old_conclusions.h"
#include "evidenced/synthesis/reports/stored/analysis_plan.h"
#include "evidenced/synthesis/reports/stored/protocol.h"
#include "evidenced/synthesis/reports/stored/version_view.h"
#include "evidenced/workflow/batch.h"
#include "evidenced/workflow/flow_profiles.h"
#include "evidenced/workflow/glossary.h"
#include "evidenced/workflow/screening_history.h"
#include "synthesis/reports/analyses/data_key.h"
#include "synthesis/reports/analyses/grade.h"
#include "synthesis/reports/counts_themes_outside/syntheses.h"
#include "synthesis/reports/versions/parts.h"
#include "synthesis/reports/versions/recount.h"
#include "synthesis/reports/versions/versions.h"

#include <assert.h>

const struct evd_parameter evd_parameter_to = {.name = "to", .kind = EVD_PARAMETER_UUID};

struct side {
    const struct evd_flow_report *version; /* NULL: the present */
    evd_stamp stamp;
    struct evd_review_state state;
    struct evd_version_summary summary;
    evd_uuid data_key;
    bool drops_former_gold;
};

struct comparison {
    struct evd_call *call;
    bool has_reasons;        /* of corrections: internal messages, which no manuscript may have */
    bool has_pictures;       /* of every analysis */
    bool keeps_excluded;     /* both times have the rules of the later one, which still pooled excluded studies */
    struct evd_arena *arena; /* outlasts the reports */
    struct side before, after;
    const struct evd_glossary *glossary;       /* of the later time, which labels both */
    const struct evd_analysis_plan *corrected; /* see evd_review_pair */
    struct evd_flow_time flow_time;            /* of the present */
    struct evd_flow_rules rules;               /* of the later time */
    struct evd_outcome has_rules;
    struct evd_flow_reads counted; /* of the present, in `arena` */
    struct evd_uuid_map fates;
    evd_uuid fates_digest;
};

/* One time. */

static struct evd_outcome read_stored_summary(struct evd_call *call, struct side *side,
                                              const struct evd_version_file *file) {
    struct evd_text bson;
    bool is_read = evd_version_file_read(call, side->version, file, &bson) &&
                   evd_bson_decode(&evd_type_version_summary, (const uint8_t *)bson.bytes, bson.size_bytes,
                                   evd_call_arena(call), &side->summary) != EVD_DECODED_CORRUPT;
    return evd_outcome_of(is_read ? EVD_OK : EVD_STORE_IS_CORRUPT);
}

static struct evd_flow_reads copy_flow(struct evd_flow_reads counted, struct evd_arena *arena) {
    const struct evd_flow_warning_key *keys = counted.flow->warning_keys;
    counted.entries = evd_text_copy(arena, counted.entries);
    counted.flow = evd_deep_copy(&evd_type_flow, counted.flow, arena);
    if (keys != NULL)
        counted.flow->warning_keys = evd_arena_copy(arena, keys, counted.flow->warnings.count * sizeof *keys);
    return counted;
}

static struct evd_outcome read_included(struct comparison *comparison, const struct side *side,
                                        struct evd_uuids *ret_included) {
    if (side->version != NULL)
        return evd_version_included_read(comparison->call, side->version, comparison->arena, ret_included);
    if (comparison->has_rules.code != EVD_OK) return comparison->has_rules;
    const struct evd_flow_reads counted = evd_flow_read_at(comparison->call, &comparison->rules, comparison->flow_time);
    if (counted.outcome.code != EVD_OK) return counted.outcome;
    comparison->counted = copy_flow(counted, comparison->arena);
    *ret_included = evd_flow_studies_of(counted.entries, EVD_FLOW_TOTAL_REPORTS, comparison->arena);
    return counted.outcome;
}

static struct evd_outcome add_conclusions(const struct comparison *comparison, const struct evd_report *report,
                                          struct evd_version_summary *stored) {
    struct evd_grade_summary findings;
    struct evd_version_summary recomputed = {0};
    if (!evd_summary_lacks_conclusions(stored)) return evd_ok();
    const struct evd_outcome outcome = evd_report_grade(comparison->call, report, &findings);
    if (outcome.code != EVD_OK) return outcome;
    evd_version_ratings_add(&findings, comparison->arena, &recomputed);
    evd_summary_add_conclusions(stored, &recomputed, comparison->arena);
    return outcome;
}

static struct evd_outcome read_side(struct comparison *comparison, struct side *side, const struct side *other) {
    struct evd_call *call = comparison->call;
    const struct evd_version_file *stored =
        side->version == NULL ? NULL : evd_version_file_find(side->version, EVD_VERSION_SUMMARY);
    struct evd_uuids included = {0};
    struct evd_report *report = NULL;
    struct evd_grade_summary findings;
    struct evd_outcome outcome =
        stored != NULL ? read_stored_summary(call, side, stored) : read_included(comparison, side, &included);
    if (outcome.code != EVD_OK) return outcome;
    const bool uses_current_rules = !comparison->keeps_excluded && (stored != NULL || side == &comparison->after);
    /* Conclusions are derived from the summary of findings, whose rows may show outside results. */
    const struct evd_analysed_request request = {.stamp = side->stamp,
                                                 .also = other->state.plan,
                                                 .glossary = comparison->glossary,
                                                 .arena = comparison->arena,
                                                 .uses_current_rules = uses_current_rules,
                                                 .keeps_sources = true,
                                                 .keeps_appraisals = true,
                                                 .has_syntheses =
                                                     stored == NULL || evd_summary_lacks_conclusions(&side->summary)};
    outcome = evd_analysed_report_read(call, request, &report);
    if (outcome.code != EVD_OK) return outcome;
    side->state.data = evd_arena_copy(comparison->arena, &report->analyses->data, sizeof(struct evd_review_data));
    side->state.plan = report->analyses->plan;
    side->data_key = evd_report_data_key(call, report);
    side->drops_former_gold = report->drops_former_gold;
    if (stored != NULL) return add_conclusions(comparison, report, &side->summary);
    outcome = evd_report_synthesis_summaries(report, comparison->arena, &side->summary.syntheses.items,
                                             &side->summary.syntheses.count);
    if (outcome.code == EVD_OK) outcome = evd_report_grade(call, report, &findings);
    if (outcome.code != EVD_OK) return outcome;
    evd_version_ratings_add(&findings, comparison->arena, &side->summary);
    return evd_version_studies_read(call, report, included, evd_stamp_ms(side->stamp), comparison->arena,
                                    &side->summary);
}

/* What became of the earlier records. */

static struct evd_record_fate fate_of(const struct comparison *comparison, const struct evd_study *stored) {
    struct evd_call *call = comparison->call;
    const evd_stamp stamp = comparison->after.stamp;
    const struct evd_study *study = evd_primary_at(call, comparison->rules.workflow, stored, stamp);
    struct evd_record_fate fate = {.is_retracted = comparison->after.version == NULL &&
                                                   evd_study_was_retracted(stored, evd_stamp_ms(stamp))};
    fate.study = evd_link_study_at(study, stamp);
    if (!evd_study_exists(study) && study->removed->at <= evd_stamp_ms(stamp)) {
        fate.drop_reason = EVD_TEXT(EVD_FLOW_UNDONE_LABEL);
    } else if (comparison->has_rules.code == EVD_OK && evd_study_exists(study)) {
        const struct evd_flow_result result = evd_flow_classify(&comparison->rules, study, evd_call_arena(call));
        if (result.key != EVD_FLOW_INCLUDED)
            fate.drop_reason = evd_text_copy(comparison->arena, evd_flow_drop_reason(result));
    }
    return fate;
}

static void want_fate(struct comparison *comparison, evd_uuid id, struct evd_uuids *wanted) {
    const struct evd_record_fate fate = {.study = id};
    if (evd_uuid_map_get(&comparison->fates, id) != NULL) return;
    evd_uuid_map_put(&comparison->fates, id, evd_arena_copy(comparison->arena, &fate, sizeof fate));
    *EVD_LIST_APPEND(comparison->arena, *wanted) = id;
}

static void read_fates(struct comparison *comparison) {
    struct evd_call *call = comparison->call;
    const struct side *before = &comparison->before;
    struct evd_uuids ids = {0};
    evd_uuid_map_init(&comparison->fates, comparison->arena, before->summary.studies.count + 1);
    for (size_t i = 0; i < before->summary.studies.count; i++)
        want_fate(comparison, before->summary.studies.items[i].id, &ids);
    for (size_t i = 0; before->drops_former_gold && i < before->summary.analyses.count; i++)
        for (size_t at = 0; at < before->summary.analyses.items[i].rows.count; at++)
            want_fate(comparison, before->summary.analyses.items[i].rows.items[at].study, &ids);
    for (const struct evd_form_data *form = before->state.data->forms; form != NULL; form = form->next)
        for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next)
            want_fate(comparison, study->id, &ids);
    for (size_t first = 0; first < ids.count; first += EVD_BATCH_RECORDS) {
        const struct evd_study *studies[EVD_BATCH_RECORDS] = {0};
        struct evd_reader_scope scope = evd_reader_scope_inherit(call);
        for (size_t i = 0; i < EVD_BATCH_RECORDS && first + i < ids.count; i++)
            EVD_WANT(call, STUDY, ids.items[first + i], &studies[i]);
        evd_reader_fetch(call);
        for (size_t i = 0; i < EVD_BATCH_RECORDS; i++) {
            if (studies[i] == NULL) continue;
            struct evd_record_fate *fate = evd_uuid_map_get(&comparison->fates, studies[i]->base.id);
            *fate = fate_of(comparison, studies[i]);
            const struct evd_text parts[] = {evd_uuid_part(&comparison->fates_digest),
                                             evd_uuid_part(&studies[i]->base.id),
                                             evd_uuid_part(&fate->study),
                                             fate->drop_reason,
                                             {(const char *)&fate->is_retracted, sizeof fate->is_retracted}};
            comparison->fates_digest = evd_uuid_derive("fates", parts, EVD_COUNT_OF(parts));
        }
        evd_reader_scope_end(call, &scope);
    }
}

/* The whole. */

static struct evd_outcome read_amendments(const struct comparison *comparison, struct evd_review_changes *changes) {
    struct evd_protocol protocol;
    struct evd_outcome outcome =
        evd_protocol_read(comparison->call, comparison->after.stamp, EVD_PROTOCOL_AMENDMENTS, &protocol);
    if (outcome.code != EVD_OK) return outcome;
    changes->amendments.items = protocol.amendments.items;
    for (size_t i = 0; i < protocol.amendments.count; i++)
        if (protocol.amendments.items[i].stamp > comparison->before.stamp)
            changes->amendments.items[changes->amendments.count++] = protocol.amendments.items[i];
    return outcome;
}

static struct evd_outcome read_sides(struct comparison *comparison) {
    struct evd_call *call = comparison->call;
    struct side *before = &comparison->before, *after = &comparison->after;
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_analysis_plan *earlier = evd_analysis_plan_read(call, before->stamp),
                                   *later = evd_analysis_plan_read(call, after->stamp);
    if (earlier == NULL || later == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    const struct evd_uuids earlier_forms = evd_forms_in_stages(evd_workflow_at(call, before->stamp), arena);
    struct evd_uuids forms = evd_glossary_forms(evd_workflow_at(call, after->stamp), earlier_forms, arena);
    forms = evd_plan_forms(earlier, evd_plan_forms(later, forms, arena), arena);
    comparison->glossary = evd_glossary_read(call, forms, after->stamp, comparison->arena);
    if (comparison->glossary == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    after->state.plan = evd_plan_labelled(later, comparison->glossary, INT64_MAX, NULL, arena);
    comparison->corrected = evd_plan_labelled(earlier, comparison->glossary, INT64_MAX, NULL, arena);
    comparison->has_rules = evd_flow_rules_read(call, after->stamp, &comparison->rules);
    if (comparison->has_rules.code != EVD_OK)
        comparison->rules.workflow = evd_screening_workflow_at(call, after->stamp);
    const struct evd_outcome outcome = read_side(comparison, before, after);
    return outcome.code == EVD_OK ? read_side(comparison, after, before) : outcome;
}

static struct evd_text picture_of(const struct evd_review_changes *changes, const struct evd_analysis_change *change,
                                  const struct evd_change_formats *formats, struct evd_arena *arena) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 8 * EVD_KIB);
    evd_steps_write_svg(changes, change, formats, &out);
    return evd_buffer_text(&out);
}

/* The earlier version's record names what it stored. */
static evd_uuid analyses_key_of(const struct comparison *comparison, const struct evd_change_inputs *inputs) {
    struct evd_arena *scratch = evd_call_arena(comparison->call);
    evd_uuid key = evd_uuid_is_nil(comparison->after.data_key) ? evd_uuid_nil() : comparison->before.data_key;
    key = evd_data_key_with(key, comparison->has_pictures ? "pictured" : "changes",
                            evd_uuid_part(&comparison->after.data_key));
    key = evd_data_key_with(key, "fates", evd_uuid_part(&comparison->fates_digest));
    key = evd_data_key_with_record(key, &evd_type_analysis_plan, comparison->corrected, scratch);
    key = evd_data_key_with_record(key, &evd_type_flow_report, comparison->before.version, scratch);
    key = evd_data_key_with_record(key, &evd_type_review_version, inputs->from, scratch);
    return evd_data_key_with_record(key, &evd_type_review_version, inputs->to, scratch);
}

static struct evd_review_changes *compare_analyses(const struct comparison *comparison,
                                                   const struct evd_change_inputs *inputs) {
    struct evd_call *call = comparison->call;
    const evd_uuid key = analyses_key_of(comparison, inputs);
    struct evd_review_changes *changes = evd_cached_view_get(call, key, &evd_type_review_changes, comparison->arena);
    if (changes != NULL) return changes;
    const struct evd_change_formats *formats;
    changes = EVD_NEW(comparison->arena, struct evd_review_changes);
    *changes = evd_analysis_changes_of(inputs, comparison->arena, &call->parts.arenas[EVD_ARENA_OF_SCRATCH], &formats);
    for (size_t i = 0; comparison->has_pictures && i < changes->analyses.count; i++)
        changes->analyses.items[i].picture =
            picture_of(changes, &changes->analyses.items[i], &formats[i], comparison->arena);
    evd_cached_view_put(call, key, &evd_type_review_changes, changes);
    return changes;
}

/* Computes the changes. The comparison's call, versions, later stamp and flow time must be set. */
static struct evd_outcome compare(struct comparison *comparison, struct evd_review_changes **ret_changes) {
    struct evd_call *call = comparison->call;
    struct evd_arena *arena = comparison->arena = &call->parts.arenas[EVD_ARENA_OF_CHANGES];
    evd_reader_begin_long(call);
    evd_arena_reset(arena);
    arena->cap_bytes = EVD_LIMIT_DRIVEN_ARENA_BYTES;
    comparison->before.stamp = evd_version_cut(comparison->before.version);
    if (comparison->after.stamp < comparison->before.stamp) /* the present cut is that of the last change */
        comparison->after.stamp = comparison->before.stamp;
    struct evd_outcome outcome = read_sides(comparison);
    if (outcome.code != EVD_OK) return outcome;
    read_fates(comparison);
    const struct evd_change_inputs inputs = {.pair = {.before = comparison->before.state,
                                                      .after = comparison->after.state,
                                                      .corrected = comparison->corrected,
                                                      .fates = comparison->fates,
                                                      .before_ms = evd_stamp_ms(comparison->before.stamp)},
                                             .from = evd_version_view_read(call, comparison->before.version),
                                             .to = evd_version_view_read(call, comparison->after.version),
                                             .before = &comparison->before.summary,
                                             .after = &comparison->after.summary,
                                             .drops_former_gold = comparison->before.drops_former_gold};
    struct evd_review_changes *changes = compare_analyses(comparison, &inputs);
    evd_review_changes_complete(&inputs, changes, arena, &call->parts.arenas[EVD_ARENA_OF_SCRATCH]);
    const evd_stamp searched =
        comparison->after.version != NULL ? comparison->after.stamp : comparison->flow_time.searches;
    const struct evd_text recount = evd_recount_note_read(call, comparison->before.version, searched, arena);
    if (recount.size_bytes > 0) EVD_LIST_PUT(arena, changes->notes, NULL, &recount);
    if (comparison->has_reasons)
        evd_correction_reasons_read(call, comparison->before.stamp, comparison->after.stamp, changes, arena);
    outcome = read_amendments(comparison, changes);
    if (outcome.code == EVD_OK) *ret_changes = changes;
    return outcome;
}

struct evd_outcome evd_update_changes_read(struct evd_call *call, const struct evd_report_request *request,
                                           const struct evd_review_changes **ret_changes,
                                           struct evd_flow_reads *ret_counted) {
    struct comparison comparison = {.call = call, .after.stamp = request->stamp, .flow_time = request->flow_time};
    struct evd_review_changes *changes = NULL;
    struct evd_outcome outcome = evd_ok();
    EVD_WANT(call, FLOW_REPORT, evd_previous_version_id(call, request->flow_time.searches), &comparison.before.version);
    evd_reader_fetch(call);
    /* The flow reports a version that is unknown or damaged. */
    if (comparison.before.version != NULL && comparison.before.version->flow != NULL) {
        comparison.keeps_excluded =
            !request->uses_current_rules && evd_workflow_at(call, request->stamp)->keeps_excluded;
        outcome = compare(&comparison, &changes);
    }
    if (outcome.code != EVD_OK) return outcome;
    *ret_changes = changes;
    /* The comparison moves a cut that precedes the version, and then has the rules of another time. */
    *ret_counted = comparison.after.stamp == request->stamp ? comparison.counted : (struct evd_flow_reads){0};
    return outcome;
}

/* Routes. */

static struct evd_outcome read_requested(struct evd_call *call, struct comparison *comparison,
                                         struct evd_review_changes **ret_changes) {
    const struct evd_argument to = evd_call_argument(call, &evd_parameter_to);
    *comparison =
        (struct comparison){.call = call,
                            .has_reasons = true,
                            .has_pictures = true,
                            .after.stamp = call->cut.stamp,
                            .flow_time = {.studies = evd_export_shows_revision(call) ? UINT64_MAX : call->cut.stamp,
                                          .searches = UINT64_MAX}};
    EVD_WANT(call, FLOW_REPORT, to.id, &comparison->after.version);
    const struct evd_outcome outcome = evd_path_version_read(call, &comparison->before.version);
    const struct evd_flow_report *later = comparison->after.version;
    if (outcome.code != EVD_OK) return outcome;
    if (to.count == 0) return compare(comparison, ret_changes);
    if (later == NULL) return evd_flow_malformed(call, &evd_parameter_to, "This project has no such version.");
    if (later->flow == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    comparison->after.stamp = evd_version_cut(later);
    if (comparison->after.stamp < evd_version_cut(comparison->before.version))
        return evd_flow_malformed(call, &evd_parameter_to, "The second version must be the later one.");
    comparison->keeps_excluded =
        !later->omits_excluded && evd_workflow_at(call, comparison->after.stamp)->keeps_excluded;
    return compare(comparison, ret_changes);
}

static void changes_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct evd_whole_file *file = EVD_CALL_STATE(call, evd_whole_file);
    struct comparison comparison;
    struct evd_review_changes *changes = NULL;
    (void)stream;
    file->outcome = read_requested(call, &comparison, &changes);
    if (file->outcome.code != EVD_OK) return;
    assert(changes != NULL);
    for (size_t i = 0; i < changes->analyses.count; i++) {
        struct evd_analysis_change *change = &changes->analyses.items[i];
        if (change->steps.count == 0) change->picture = (struct evd_text){0};
    }
    file->content = evd_json_text(&evd_type_review_changes, changes, evd_call_arena(call));
}

static void steps_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct evd_whole_file *file = EVD_CALL_STATE(call, evd_whole_file);
    struct comparison comparison;
    struct evd_review_changes *changes = NULL;
    (void)stream;
    file->outcome = read_requested(call, &comparison, &changes);
    if (file->outcome.code != EVD_OK) return;
    assert(changes != NULL);
    for (size_t i = 0; i < changes->analyses.count; i++)
        if (evd_uuid_equal(changes->analyses.items[i].analysis, call->ids.analysis))
            file->content = evd_text_copy(evd_call_arena(call), changes->analyses.items[i].picture);
    if (file->content.size_bytes == 0) file->outcome = evd_not_found("The review had no such analysis at either time.");
}

const struct evd_export_source evd_source_changes = EVD_WHOLE_FILE_SOURCE(changes_read),
                               evd_source_change_steps = EVD_WHOLE_FILE_SOURCE(steps_read);
