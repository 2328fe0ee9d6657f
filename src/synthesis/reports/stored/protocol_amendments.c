/*
 * The protocol's history and its amendments: first every edit in the definitions' histories, and then the two ends of
 * each period in which a subject was edited more than once.
 */
#include "evidenced/domain/as_of.h"
#include "evidenced/domain/protocol/protocol.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/amendments/net_changes.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/identity/plan.h"
#include "synthesis/reports/stored/protocol_parts.h"

#include <assert.h>

/* A version of a definition may have a megabyte, and so counts for several records. */
enum { BATCH_VERSIONS = 10, VERSION_WEIGHT = 10 };

static const struct evd_analysis_plan no_plan;

struct changes {
    struct evd_protocol_reading *reading;
    struct evd_protocol_mark mark;
    evd_stamp marked; /* the last stamp that the mark covers, or 0 */
    struct evd_fixing_versions versions;
    struct evd_plan_edit *edits;
    size_t edit_count;
    struct evd_review_scope scope; /* the latest that was stated */
    struct evd_glossary *glossary;
    struct evd_question_names names;
};

/* The histories. */

struct history {
    evd_collection in;
    evd_uuid subject;
    struct evd_text name;
    int64_t last_seq;
};

/* The version that made an edit. */
struct source {
    struct history history;
    int64_t seq;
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

/* Compares two versions of the protocol's question, criteria or outcomes. */
static struct evd_protocol_change compare(const struct history *history, const void *before, const void *after,
                                          enum evd_compared_parts parts, struct evd_arena *arena) {
    if (history->in == EVD_IN_PROTOCOL_ENTRY) return evd_question_change(before, after, parts, arena);
    if (history->in == EVD_IN_PROFILE_VERSION) return evd_criteria_change(before, after, history->name, parts, arena);
    return evd_outcomes_change(before, after, history->name, parts, arena);
}

static struct evd_review_scope named_scope_of(const struct evd_protocol_entry *entry, struct evd_arena *arena) {
    if (entry == NULL || entry->statements == NULL) return (struct evd_review_scope){0};
    return evd_review_scope_of(entry->statements, arena);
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

static size_t period_of(const struct changes *changes, evd_stamp stamp) {
    size_t period = changes->marked != 0 && changes->marked < stamp;
    for (size_t i = 0; i < changes->versions.count; i++)
        period += changes->versions.items[i].stamp < stamp;
    return period;
}

static void add_edit(struct changes *changes, const struct source *source, struct evd_protocol_change change) {
    if (change.amendment.summary.size_bytes == 0) return;
    const struct evd_protocol_entry *explained = evd_uuid_map_get(&changes->reading->entries, change.amendment.id);
    const bool is_published = source->history.in == EVD_IN_PROFILE_VERSION || source->history.in == EVD_IN_FORM_VERSION;
    const struct evd_plan_edit edit = {.change = kept(changes, change),
                                       .period = period_of(changes, change.amendment.stamp),
                                       .has_reason = explained != NULL && explained->reason.size_bytes > 0,
                                       .republishes = is_published && source->seq > 1,
                                       .source = evd_arena_copy(changes->reading->kept, source, sizeof *source)};
    *EVD_ARRAY_APPEND(changes->reading->kept, changes->edits, changes->edit_count) = edit;
}

/* The plans arrive in order, so the last one before the mark stays. */
static void note_planned(struct changes *changes, const struct evd_analysis_plan *plan) {
    struct evd_uuids *planned = &changes->reading->protocol.planned_analyses;
    if (plan->base.stamp > changes->marked) return;
    if (planned->items == NULL) planned->items = EVD_NEW_ARRAY(changes->reading->kept, evd_uuid, EVD_LIMIT_ANALYSES);
    assert(plan->analyses.count <= EVD_LIMIT_ANALYSES);
    for (planned->count = 0; planned->count < plan->analyses.count; planned->count++)
        planned->items[planned->count] = plan->analyses.items[planned->count].id;
}

static void add_plan_edits(struct changes *changes, const struct source *source,
                           const struct evd_analysis_plan *earlier, const struct evd_analysis_plan *later) {
    struct evd_arena *arena = evd_call_arena(changes->reading->call);
    const struct evd_analysis_plan *before = labelled(changes, earlier, later),
                                   *after = labelled(changes, later, later);
    const struct evd_plan_ends ends = {
        .before = before, .after = after, .parts = EVD_ALL_PARTS, .names = &changes->names, .scope = changes->scope};
    note_planned(changes, later);
    add_edit(changes, source, evd_plan_change(ends, evd_methods_subject(), arena));
    for (size_t i = 0; i < before->analyses.count; i++)
        add_edit(changes, source, evd_plan_change(ends, before->analyses.items[i].id, arena));
    for (size_t i = 0; i < after->analyses.count; i++)
        if (evd_analysis_find(before, after->analyses.items[i].id) == NULL)
            add_edit(changes, source, evd_plan_change(ends, after->analyses.items[i].id, arena));
}

/* `before` is NULL for the first version. */
static void add_edits(struct changes *changes, const struct history *history, int64_t seq, const void *before,
                      const void *after) {
    const struct source source = {.history = *history, .seq = seq, .scope = changes->scope};
    before = scoped(&source, before, evd_call_arena(changes->reading->call));
    after = scoped(&source, after, evd_call_arena(changes->reading->call));
    if (history->in == EVD_IN_PROTOCOL_ENTRY) changes->scope = named_scope_of(after, changes->reading->kept);
    if (history->in == EVD_IN_ANALYSIS_PLAN)
        add_plan_edits(changes, &source, before == NULL ? &no_plan : before, after);
    else
        add_edit(changes, &source,
                 compare(history, before, after, EVD_ALL_PARTS, evd_call_arena(changes->reading->call)));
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
            evd_question_names_add(&changes->names, version, evd_call_arena(reading->call));
        }
        if (i > 0 || first == 1)
            add_edits(changes, history, first + (int64_t)i, i > 0 ? versions[i - 1] : NULL, versions[i]);
    }
    return true;
}

static void read_history(struct changes *changes, struct history history) {
    bool has_more = history.last_seq > 0;
    for (int64_t first = 1; has_more && (first == 1 || first < history.last_seq); first += BATCH_VERSIONS) {
        const int64_t left = history.last_seq - first + 1;
        evd_protocol_count(changes->reading, (size_t)(left < BATCH_VERSIONS ? left : BATCH_VERSIONS) * VERSION_WEIGHT);
        const struct evd_reader_scope scope = evd_reader_scope_begin(changes->reading->call);
        has_more = read_versions(changes, &history, first);
        evd_reader_scope_end(changes->reading->call, &scope);
    }
}

static struct evd_protocol_change compare_ends(void *self, const struct evd_plan_edit *first,
                                               const struct evd_plan_edit *last, enum evd_compared_parts parts) {
    struct changes *changes = self;
    struct evd_call *call = changes->reading->call;
    const struct source *start = first->source, *end = last->source;
    const struct history *history = &start->history;
    const struct evd_record *versions[] = {history->in == EVD_IN_ANALYSIS_PLAN ? &no_plan.base : NULL, NULL};
    struct evd_protocol_change net = {0};
    evd_protocol_count(changes->reading, (size_t)2 * VERSION_WEIGHT);
    const struct evd_reader_scope scope = evd_reader_scope_begin(call);
    if (start->seq > 1)
        evd_reader_want(call, history->in, version_id(call->ids.project, history, start->seq - 1), &versions[0]);
    evd_reader_want(call, history->in, version_id(call->ids.project, history, end->seq), &versions[1]);
    evd_reader_fetch(call);
    const void *before = versions[0], *after = versions[1];
    if ((start->seq > 1 && !is_whole(history->in, before)) || !is_whole(history->in, after))
        changes->reading->is_corrupt = true;
    else if (history->in == EVD_IN_ANALYSIS_PLAN)
        net = evd_plan_change((struct evd_plan_ends){.before = labelled(changes, before, after),
                                                     .after = labelled(changes, after, after),
                                                     .parts = parts,
                                                     .names = &changes->names,
                                                     .scope = changes->scope},
                              first->change.amendment.subject, evd_call_arena(call));
    else
        net = compare(history, scoped(start, before, evd_call_arena(call)), scoped(end, after, evd_call_arena(call)),
                      parts, evd_call_arena(call));
    net = kept(changes, net);
    evd_reader_scope_end(call, &scope);
    return net;
}

/* The whole. A profile or form with work cannot be deleted, so the present ones are enough. */

static void read_changes(struct changes *changes) {
    struct evd_protocol_reading *reading = changes->reading;
    struct evd_call *call = reading->call;
    const struct evd_protocol_subject *stated = evd_protocol_subject_find(reading->head, call->ids.project);
    const struct evd_analysis_head *analyses;
    const struct evd_profile *const *profiles;
    const struct evd_form *const *forms;
    changes->glossary = evd_glossary_new(reading->kept);
    evd_question_names_init(&changes->names, reading->kept);
    changes->mark = evd_protocol_read_mark(reading);
    changes->marked = changes->mark.registered_at == 0 ? 0 : evd_as_of_time(changes->mark.registered_at);
    EVD_WANT(call, ANALYSIS_HEAD, call->ids.project, &analyses);
    changes->versions = evd_protocol_read_versions(reading); /* which fetches */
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
                                               .last_seq = forms[i]->published_seq});
    evd_glossary_finish(changes->glossary, evd_call_arena(call));
    /* After the forms, which say what its outcomes were called. */
    if (analyses != NULL)
        read_history(changes, (struct history){.in = EVD_IN_ANALYSIS_PLAN, .last_seq = analyses->seq});
    for (size_t i = 0; i < profile_count; i++)
        read_history(changes, (struct history){.in = EVD_IN_PROFILE_VERSION,
                                               .subject = profiles[i]->base.id,
                                               .name = profiles[i]->name,
                                               .last_seq = profiles[i]->published_seq});
}

/* Adds the reasons, and drops the oldest beyond the limit. Returns how many those are. */
static int64_t finish_list(const struct evd_protocol_reading *reading, struct evd_amendments *list) {
    const size_t unlisted = list->count > EVD_LIMIT_AMENDMENTS ? list->count - EVD_LIMIT_AMENDMENTS : 0;
    if (unlisted > 0) *list = (struct evd_amendments){.items = list->items + unlisted, .count = EVD_LIMIT_AMENDMENTS};
    for (size_t i = 0; i < list->count; i++) {
        const struct evd_protocol_entry *explained = evd_uuid_map_get(&reading->entries, list->items[i].id);
        if (explained == NULL) continue;
        list->items[i].reason = explained->reason;
        list->items[i].reason_version = explained->seq;
    }
    return (int64_t)unlisted;
}

void evd_protocol_read_amendments(struct evd_protocol_reading *reading) {
    struct changes changes = {.reading = reading};
    struct evd_protocol *protocol = &reading->protocol;
    read_changes(&changes);
    struct evd_net_changes net = evd_net_changes_of((struct evd_plan_history){.edits = changes.edits,
                                                                              .edit_count = changes.edit_count,
                                                                              .is_marked = changes.marked != 0,
                                                                              .confirmed = changes.mark.confirmed,
                                                                              .compare = compare_ends,
                                                                              .self = &changes},
                                                    reading->kept);
    protocol->unlisted_amendments = finish_list(reading, &net.amendments);
    protocol->amendments.items = net.amendments.items;
    protocol->amendments.count = net.amendments.count;
    protocol->needs_confirmation = net.needs_confirmation;
    protocol->registered_at = changes.mark.registered_at;
    protocol->is_fixed = changes.marked != 0 || changes.versions.count > 0;
}

struct evd_protocol_history evd_protocol_read_history(struct evd_protocol_reading *reading) {
    struct changes changes = {.reading = reading};
    read_changes(&changes);
    struct evd_amendments edits = evd_edits_by_command(changes.edits, changes.edit_count, reading->kept);
    struct evd_protocol_history history = {.unlisted = finish_list(reading, &edits),
                                           .versions = {changes.versions.items, changes.versions.count}};
    history.changes.items = edits.items;
    history.changes.count = edits.count;
    history.stamp = edits.count == 0 ? 0 : edits.items[edits.count - 1].stamp;
    evd_protocol_read_mark_events(reading, &history);
    return history;
}
