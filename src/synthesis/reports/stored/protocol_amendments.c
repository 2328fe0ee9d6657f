/*
 * The amendments: first every edit in the definitions' histories, then the versions and as much of the work as it takes
 * to date them, and last the two ends of each period in which a subject was edited more than once.
 */
#include "evidenced/base/array.h"
#include "evidenced/domain/protocol/protocol.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/amendments/net_changes.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/identity/plan.h"
#include "evidenced/workflow/batch.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/version.h"
#include "synthesis/reports/stored/protocol_parts.h"

/* A version of a definition may have a megabyte, and so counts for several records. */
enum { BATCH_VERSIONS = 10, VERSION_WEIGHT = 10, EXPECTED_SCOPES = 16 };

static const struct evd_analysis_plan no_plan;

struct changes {
    struct evd_protocol_reading *reading;
    struct evd_plan_edit *edits;
    size_t edit_count;
    unsigned stated;
    struct evd_review_scope scope; /* the latest that was stated */
    evd_stamp planned;
    bool asks_binding;                       /* would the next edit of the question count? */
    bool has_period;                         /* a version has ended a period */
    const struct evd_project_origin *origin; /* NULL unless the project was imported */
    struct evd_glossary *glossary;           /* of the forms with several versions */
    struct evd_question_names names;         /* of those, and of the others whose questions an analysis names */
    struct evd_uuid_map began;               /* evd_stamp of the earliest work found, by profile or form; nil: by any */
};

/* The histories. */

struct history {
    evd_collection in;
    evd_uuid subject;
    struct evd_text name;
    int64_t last_seq;
    struct evd_uuid_map *imported_labels; /* of a form in an imported project */
};

/* The version that made an edit. */
struct source {
    struct history history;
    int64_t seq;
    unsigned stated;               /* before it, as for evd_question_change */
    struct evd_review_scope scope; /* before it */
};

static evd_uuid version_id(evd_uuid project, const struct history *history, int64_t seq) {
    if (history->in == EVD_IN_PROTOCOL_ENTRY) return evd_protocol_entry_id(project, history->subject, seq);
    if (history->in == EVD_IN_PROFILE_VERSION) return evd_profile_version_id_in(project, history->subject, seq);
    if (history->in == EVD_IN_FORM_VERSION) return evd_form_version_id(project, history->subject, seq);
    return evd_analysis_plan_id(project, seq);
}

static bool is_whole(evd_collection in, const void *version) {
    if (version == NULL) return false;
    if (in == EVD_IN_PROTOCOL_ENTRY) return ((const struct evd_protocol_entry *)version)->statements != NULL;
    if (in == EVD_IN_PROFILE_VERSION) return ((const struct evd_profile_version *)version)->definition != NULL;
    if (in == EVD_IN_FORM_VERSION) return true;
    const struct evd_analysis_plan *plan = version;
    for (size_t i = 0; i < plan->analyses.count; i++)
        if (plan->analyses.items[i].definition == NULL) return false;
    return true;
}

/* Of a question, criteria or outcomes. */
static struct evd_protocol_change compare(const struct history *history, const void *before, const void *after,
                                          unsigned *stated, enum evd_plan_basis basis, struct evd_arena *arena) {
    if (history->in == EVD_IN_PROTOCOL_ENTRY) return evd_question_change(before, after, stated, arena);
    if (history->in == EVD_IN_PROFILE_VERSION) return evd_criteria_change(before, after, history->name, arena);
    return evd_outcomes_change(before, after, history->name,
                               (struct evd_imported_labels){history->imported_labels, basis == EVD_BASIS_EXPLAINED},
                               arena);
}

static const void *scoped(const struct source *source, const void *version, struct evd_arena *arena) {
    if (source->history.in != EVD_IN_PROTOCOL_ENTRY) return version;
    return evd_protocol_entry_inherit(version, source->scope, arena);
}

/* With the present labels: an analysis that is saved again under its outcome's new name has not changed. */
static const struct evd_analysis_plan *labelled(const struct changes *changes, const struct evd_analysis_plan *plan,
                                                const struct evd_analysis_plan *later) {
    struct evd_arena *arena = evd_call_arena(changes->reading->call);
    if (changes->glossary->has_later_versions)
        plan = evd_plan_labelled(plan, changes->glossary, evd_stamp_ms(later->base.stamp), NULL, arena);
    return evd_plan_without_ids(plan, arena);
}

static struct evd_texts copy_of(struct evd_texts lines, struct evd_arena *arena) {
    const struct evd_texts copy = {EVD_NEW_ARRAY(arena, struct evd_text, lines.count), lines.count};
    for (size_t i = 0; i < lines.count; i++)
        copy.items[i] = evd_text_copy(arena, lines.items[i]);
    return copy;
}

static struct evd_protocol_change kept(const struct changes *changes, struct evd_protocol_change change) {
    struct evd_text *texts[] = {&change.amendment.summary, &change.amendment.before, &change.amendment.after, NULL};
    for (size_t i = 0; texts[i] != NULL; i++)
        if (texts[i]->size_bytes > 0) *texts[i] = evd_text_copy(changes->reading->kept, *texts[i]);
    change.before = copy_of(change.before, changes->reading->kept);
    change.after = copy_of(change.after, changes->reading->kept);
    return change;
}

static void add_edit(struct changes *changes, const struct source *source, struct evd_protocol_change change) {
    if (change.amendment.summary.size_bytes == 0) return;
    const struct evd_plan_edit edit = {.change = kept(changes, change),
                                       .source = evd_arena_copy(changes->reading->kept, source, sizeof *source)};
    *EVD_ARRAY_APPEND(changes->reading->kept, changes->edits, changes->edit_count) = edit;
}

/* The versions of a form that has several were read before. */
static void read_names(struct changes *changes, evd_uuid form) {
    struct evd_call *call = changes->reading->call;
    const struct evd_form_version *version;
    if (evd_uuid_is_nil(form) || evd_question_names_has_form(&changes->names, form)) return;
    evd_protocol_count(changes->reading, VERSION_WEIGHT);
    EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, form, 1), &version);
    evd_reader_fetch(call);
    if (version != NULL) evd_question_names_add(&changes->names, version, evd_call_arena(call));
}

static void read_names_of_plan(struct changes *changes, const struct evd_analysis_plan *plan) {
    for (size_t i = 0; i < plan->analyses.count; i++) {
        const struct evd_analysis_definition *each = plan->analyses.items[i].definition;
        if (each->subgroup_question.size_bytes + each->moderators.count + each->restrictions.count > 0)
            read_names(changes, each->form);
        if (evd_analysis_uses_appraisal_total(each)) read_names(changes, each->bias_form);
    }
}

static void add_plan_edits(struct changes *changes, const struct source *source,
                           const struct evd_analysis_plan *earlier, const struct evd_analysis_plan *later) {
    struct evd_arena *arena = evd_call_arena(changes->reading->call);
    const struct evd_analysis_plan *before = labelled(changes, earlier, later),
                                   *after = labelled(changes, later, later);
    const struct evd_plan_ends ends = {
        .before = before, .after = after, .basis = EVD_BASIS_EXPLAINED, .names = &changes->names};
    read_names_of_plan(changes, later);
    add_edit(changes, source, evd_plan_change(ends, evd_methods_subject(), arena));
    if (after->analyses.count > 0 && later->base.stamp < changes->planned) changes->planned = later->base.stamp;
    for (size_t i = 0; i < before->analyses.count; i++)
        add_edit(changes, source, evd_plan_change(ends, before->analyses.items[i].id, arena));
    for (size_t i = 0; i < after->analyses.count; i++)
        if (evd_analysis_find(before, after->analyses.items[i].id) == NULL)
            add_edit(changes, source, evd_plan_change(ends, after->analyses.items[i].id, arena));
}

/* `before` is NULL for the first version. */
static void add_edits(struct changes *changes, const struct history *history, int64_t seq, const void *before,
                      const void *after) {
    const struct source source = {.history = *history, .seq = seq, .stated = changes->stated, .scope = changes->scope};
    before = scoped(&source, before, evd_call_arena(changes->reading->call));
    after = scoped(&source, after, evd_call_arena(changes->reading->call));
    if (history->in == EVD_IN_PROTOCOL_ENTRY) changes->scope = evd_protocol_entry_scope(after);
    if (history->in == EVD_IN_ANALYSIS_PLAN)
        add_plan_edits(changes, &source, before == NULL ? &no_plan : before, after);
    else if (before != NULL)
        add_edit(changes, &source,
                 compare(history, before, after, &changes->stated, EVD_BASIS_EXPLAINED,
                         evd_call_arena(changes->reading->call)));
}

/* Compares the versions after `first` with their predecessors. Returns false at the cut. */
static bool read_versions(struct changes *changes, const struct history *history, int64_t first) {
    struct evd_protocol_reading *reading = changes->reading;
    const struct evd_record *versions[BATCH_VERSIONS + 1];
    size_t count = 0;
    for (int64_t seq = first; seq <= history->last_seq && count <= BATCH_VERSIONS; seq++)
        evd_reader_want(reading->call, history->in, version_id(reading->call->ids.project, history, seq),
                        &versions[count++]);
    evd_reader_fetch(reading->call);
    for (size_t i = 0; i < count; i++) {
        reading->is_corrupt |= !is_whole(history->in, versions[i]);
        if (reading->is_corrupt || versions[i]->stamp > reading->cut) return false;
        if (history->in == EVD_IN_FORM_VERSION && (i > 0 || first == 1)) {
            const struct evd_form_version *version = (const struct evd_form_version *)versions[i];
            evd_glossary_add(changes->glossary, version, evd_call_arena(reading->call));
            if (changes->origin != NULL && evd_stamp_ms(version->base.stamp) <= changes->origin->imported_at)
                evd_imported_labels_add(history->imported_labels, version);
            evd_question_names_add(&changes->names, version, evd_call_arena(reading->call));
        }
        if (i > 0 || first == 1)
            add_edits(changes, history, first + (int64_t)i, i > 0 ? versions[i - 1] : NULL, versions[i]);
    }
    return true;
}

static void read_history(struct changes *changes, struct history history) {
    bool has_more =
        history.last_seq > 1 || history.in == EVD_IN_ANALYSIS_PLAN; /* whose first version adds to nothing */
    for (int64_t first = 1; has_more && (first == 1 || first < history.last_seq); first += BATCH_VERSIONS) {
        evd_protocol_count(changes->reading, (size_t)BATCH_VERSIONS * VERSION_WEIGHT);
        const struct evd_reader_scope scope = evd_reader_scope_begin(changes->reading->call);
        has_more = read_versions(changes, &history, first);
        evd_reader_scope_end(changes->reading->call, &scope);
    }
}

static struct evd_protocol_change compare_ends(void *self, const struct evd_plan_edit *first,
                                               const struct evd_plan_edit *last, enum evd_plan_basis basis) {
    struct changes *changes = self;
    struct evd_call *call = changes->reading->call;
    const struct source *start = first->source, *end = last->source;
    const struct history *history = &start->history;
    const struct evd_record *versions[] = {&no_plan.base, NULL};
    struct evd_protocol_change net = {0};
    unsigned stated = start->stated;
    evd_protocol_count(changes->reading, (size_t)2 * VERSION_WEIGHT);
    const struct evd_reader_scope scope = evd_reader_scope_begin(call);
    if (start->seq > 1)
        evd_reader_want(call, history->in, version_id(call->ids.project, history, start->seq - 1), &versions[0]);
    evd_reader_want(call, history->in, version_id(call->ids.project, history, end->seq), &versions[1]);
    evd_reader_fetch(call);
    const void *before = versions[0], *after = versions[1];
    if (!is_whole(history->in, before) || !is_whole(history->in, after))
        changes->reading->is_corrupt = true;
    else if (history->in == EVD_IN_ANALYSIS_PLAN)
        net = evd_plan_change((struct evd_plan_ends){.before = labelled(changes, before, after),
                                                     .after = labelled(changes, after, after),
                                                     .basis = basis,
                                                     .names = &changes->names},
                              first->change.amendment.subject, evd_call_arena(call));
    else
        net = compare(history, scoped(start, before, evd_call_arena(call)), scoped(end, after, evd_call_arena(call)),
                      &stated, basis, evd_call_arena(call));
    net = kept(changes, net);
    evd_reader_scope_end(call, &scope);
    return net;
}

/* The review's versions. A flow that was only frozen counts once it has been updated. */

static bool was_updated(const struct evd_update_history *updates, evd_uuid version, evd_stamp cut) {
    for (size_t i = 0; updates != NULL && i < updates->changes.count; i++)
        if (updates->changes.items[i].stamp <= cut && evd_uuid_equal(updates->changes.items[i].report, version))
            return true;
    return false;
}

static bool has_any_work(const struct changes *changes) {
    return evd_uuid_map_get(&changes->began, evd_uuid_nil()) != NULL;
}

static bool seeks_any_work(const struct changes *changes) {
    return changes->asks_binding && !has_any_work(changes);
}

static void read_periods(struct changes *changes) {
    struct evd_protocol_reading *reading = changes->reading;
    const struct evd_update_history *updates;
    struct evd_plan_edit *edits = changes->edits;
    if (changes->edit_count == 0 && !seeks_any_work(changes)) return;
    EVD_WANT(reading->call, UPDATE_HISTORY, reading->call->ids.project, &updates);
    evd_reader_fetch(reading->call);
    size_t version_count = 0;
    for (struct evd_batch batch = evd_batch_of(EVD_INDEX_flow_reports); evd_batch_next(reading->call, &batch);)
        for (size_t i = 0; i < batch.count; i++, version_count++) {
            const struct evd_flow_report *version = batch.records[i];
            if (version->flow == NULL || version->base.stamp > reading->cut) continue;
            if (version->files.count == 0 && !was_updated(updates, version->base.id, reading->cut)) continue;
            changes->has_period = true;
            const bool is_as_imported = changes->origin != NULL && version->flow->as_of == changes->origin->imported_at;
            for (size_t at = 0; at < changes->edit_count; at++) {
                const bool precedes = evd_version_cut(version) < edits[at].change.amendment.stamp;
                edits[at].period += precedes;
                edits[at].follows_own_version |= precedes && !is_as_imported;
            }
        }
    evd_protocol_count(reading, version_count);
}

/* The work. */

static evd_stamp began_in(const struct changes *changes, evd_uuid scope) {
    const evd_stamp *began = evd_uuid_map_get(&changes->began, scope);
    return began == NULL ? EVD_WORK_NOT_BEGUN : *began;
}

static void note_work(struct changes *changes, evd_uuid scope, evd_stamp stamp) {
    const evd_uuid scopes[] = {scope, evd_uuid_nil()};
    for (size_t i = 0; i < EVD_COUNT_OF(scopes); i++)
        if (stamp < began_in(changes, scopes[i]))
            evd_uuid_map_put(&changes->began, scopes[i], evd_arena_copy(changes->reading->kept, &stamp, sizeof stamp));
}

/* Could earlier work than was found so far alter the verdict on a change? `kinds` has a bit for each kind to look at.
 */
static bool is_undecided(const struct changes *changes, unsigned kinds) {
    for (size_t i = 0; i < changes->edit_count; i++) {
        const struct evd_protocol_change *change = &changes->edits[i].change;
        if ((kinds & 1U << change->amendment.kind.value) == 0) continue;
        if (began_in(changes, change->scope) >= change->amendment.stamp) return true;
    }
    return seeks_any_work(changes);
}

/* The index has each author's votes in order, so this reads one vote of each. */
static void read_first_votes(struct changes *changes, evd_uuid profile) {
    const struct evd_value equal = {.kind = EVD_VALUE_UUID, .uuid = profile};
    struct evd_value after[] = {{.kind = EVD_VALUE_UUID}, {.kind = EVD_VALUE_TIME, .i64 = INT64_MAX}};
    struct evd_scan scan = {.index = EVD_INDEX_decisions_of_author, .equal = &equal, .equal_count = 1, .limit = 1};
    for (;; scan.after = after) {
        const struct evd_decision *const *votes;
        size_t count;
        evd_reader_scan(changes->reading->call, &scan, &votes, &count);
        if (count == 0) return;
        evd_protocol_count(changes->reading, VERSION_WEIGHT);
        note_work(changes, profile, votes[0]->base.stamp);
        after[0].uuid = votes[0]->author;
        scan.after_id = votes[0]->base.id;
    }
}

/* Answers may follow from an inclusion, so those on a study whose votes are hidden from the caller do not count. */
static void add_saves(struct changes *changes, const struct evd_form_session_version *const *saves, size_t count) {
    struct evd_call *call = changes->reading->call;
    const struct evd_study *studies[EVD_BATCH_RECORDS] = {0};
    bool may_be_blinded = call->membership != NULL && evd_blinding_is_strict(call->membership);
    for (size_t i = 0; may_be_blinded && i < count; i++)
        EVD_WANT(call, STUDY, saves[i]->study, &studies[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        const struct evd_study *primary = evd_study_primary_read(call, studies[i]);
        if (primary == NULL || !evd_any_screening_blinds(call->membership, primary))
            note_work(changes, saves[i]->form, saves[i]->base.stamp);
    }
}

static void read_first_saves(struct changes *changes) {
    struct evd_call *call = changes->reading->call;
    const struct evd_scan scan = {.index = EVD_INDEX_versions_of_study, .limit = EVD_BATCH_RECORDS};
    struct evd_walk walk = {0};
    for (size_t count = scan.limit; count == scan.limit && is_undecided(changes, ~(1U << EVD_AMENDED_CRITERIA));) {
        const struct evd_reader_scope scope = evd_reader_scope_begin(call);
        const struct evd_form_session_version *const *saves;
        count = evd_walk_read(call, &walk, scan, &saves);
        add_saves(changes, saves, count);
        if (count > 0) evd_walk_pass(&walk, &scan, saves[count - 1]);
        evd_reader_scope_end(call, &scope);
        evd_protocol_count(changes->reading, count);
    }
}

/* The whole. A profile or form with work cannot be deleted, so the present ones are enough. */

/* Empty until the form's versions are read. */
static struct evd_uuid_map *new_imported_labels(const struct changes *changes) {
    if (changes->origin == NULL) return NULL;
    struct evd_uuid_map *labels = EVD_NEW(changes->reading->kept, struct evd_uuid_map);
    evd_uuid_map_init(labels, changes->reading->kept, EXPECTED_SCOPES);
    return labels;
}

static void read_changes(struct changes *changes) {
    struct evd_call *call = changes->reading->call;
    const struct evd_protocol_subject *stated = evd_protocol_subject_find(changes->reading->head, call->ids.project);
    const struct evd_analysis_head *analyses;
    const struct evd_profile *const *profiles;
    const struct evd_form *const *forms;
    changes->glossary = evd_glossary_new(changes->reading->kept);
    const struct evd_project *project;
    EVD_WANT(call, ANALYSIS_HEAD, call->ids.project, &analyses);
    EVD_WANT(call, PROJECT, call->ids.project, &project);
    evd_reader_fetch(call);
    changes->origin = project == NULL ? NULL : project->origin;
    struct evd_scan scan = {.index = EVD_INDEX_profiles, .limit = EVD_LIMIT_PAGE_DEFAULT};
    size_t profile_count = evd_reader_scan_all(call, scan, &profiles);
    scan.index = EVD_INDEX_forms;
    size_t form_count = evd_reader_scan_all(call, scan, &forms);

    if (stated != NULL)
        read_history(changes,
                     (struct history){.in = EVD_IN_PROTOCOL_ENTRY, .subject = stated->id, .last_seq = stated->seq});
    for (size_t i = 0; i < form_count; i++)
        read_history(changes, (struct history){.in = EVD_IN_FORM_VERSION,
                                               .subject = forms[i]->base.id,
                                               .name = forms[i]->name,
                                               .last_seq = forms[i]->published_seq,
                                               .imported_labels = new_imported_labels(changes)});
    evd_glossary_finish(changes->glossary, evd_call_arena(call));
    /* After the forms, which say what its outcomes were called. */
    if (analyses != NULL)
        read_history(changes, (struct history){.in = EVD_IN_ANALYSIS_PLAN, .last_seq = analyses->seq});
    for (size_t i = 0; i < profile_count; i++)
        read_history(changes, (struct history){.in = EVD_IN_PROFILE_VERSION,
                                               .subject = profiles[i]->base.id,
                                               .name = profiles[i]->name,
                                               .last_seq = profiles[i]->published_seq});

    const unsigned after_votes = 1U << EVD_AMENDED_QUESTION | 1U << EVD_AMENDED_CRITERIA;
    for (size_t i = 0; i < profile_count && is_undecided(changes, after_votes); i++)
        read_first_votes(changes, profiles[i]->base.id);
    read_first_saves(changes);
    read_periods(changes);
}

static struct evd_net_changes net_changes_of(struct changes *changes) {
    struct evd_protocol_reading *reading = changes->reading;
    struct evd_plan_history history = {
        .edits = changes->edits, .edit_count = changes->edit_count, .compare = compare_ends, .self = changes};
    for (size_t i = 0; i < history.edit_count; i++) {
        struct evd_plan_edit *edit = &history.edits[i];
        const struct evd_protocol_entry *explained = evd_uuid_map_get(&reading->entries, edit->change.amendment.id);
        edit->began = began_in(changes, edit->change.scope);
        edit->is_imported = changes->origin != NULL && edit->change.amendment.at <= changes->origin->imported_at;
        edit->has_reason = explained != NULL && explained->reason.size_bytes > 0;
        if (edit->change.adds_analysis && edit->change.amendment.stamp == changes->planned)
            reading->protocol.has_late_analyses |= edit->began < changes->planned;
    }
    return evd_net_changes_of(history, reading->kept);
}

void evd_protocol_read_amendments(struct evd_protocol_reading *reading, bool asks_binding) {
    struct changes changes = {.reading = reading, .planned = UINT64_MAX, .asks_binding = asks_binding};
    evd_uuid_map_init(&changes.began, reading->kept, EXPECTED_SCOPES);
    evd_question_names_init(&changes.names, reading->kept);
    read_changes(&changes);
    const struct evd_net_changes net = net_changes_of(&changes);
    for (size_t i = 0; i < net.count; i++) {
        const struct evd_protocol_entry *explained = evd_uuid_map_get(&reading->entries, net.items[i].id);
        if (explained == NULL) continue;
        net.items[i].reason = explained->reason;
        net.items[i].reason_version = explained->seq;
    }
    const size_t unlisted = net.count > EVD_LIMIT_AMENDMENTS ? net.count - EVD_LIMIT_AMENDMENTS : 0;
    reading->protocol.amendments.items = net.items + unlisted;
    reading->protocol.amendments.count = net.count - unlisted;
    reading->protocol.unlisted_amendments = (int64_t)unlisted;
    reading->protocol.planned_analyses = net.planned;
    reading->protocol.undone_settings = net.undone_count;
    reading->protocol.has_late_methods = net.has_late_choices;
    reading->protocol.is_question_binding = asks_binding && (changes.has_period || has_any_work(&changes));
}
