#include "evidenced/synthesis/domain/amendments/net_changes.h"

#include "evidenced/base/arena.h"

#include <assert.h>
#include <stdlib.h>

/* Only a choice of methods changes more analyses at once. */
enum { MOST_JOINED_SENTENCES = 3 };

struct run {
    struct evd_plan_history history;
    struct evd_net_changes net;
};

bool evd_edit_counts(const struct evd_plan_edit *edit, evd_stamp planned) {
    const struct evd_protocol_change *change = &edit->change;
    if (edit->period > 0) return true;
    return edit->began < change->amendment.stamp && (!change->adds_analysis || planned < edit->began);
}

bool evd_edits_leave_plan(const struct evd_plan_edit *first, const struct evd_plan_edit *last) {
    for (const struct evd_plan_edit *edit = first; edit <= last; edit++)
        if (edit->follows_own_version || (edit->has_reason && edit->change.leaves_default)) return true;
    return false;
}

static struct evd_protocol_change difference(const struct run *run, const struct evd_plan_edit *first,
                                             const struct evd_plan_edit *last) {
    assert(first <= last);
    const bool edits_analysis = first->change.amendment.kind.value == EVD_AMENDED_ANALYSIS &&
                                !first->change.adds_analysis && !first->change.removes_analysis;
    const bool renames_import =
        first->change.amendment.kind.value == EVD_AMENDED_OUTCOMES && first->change.leaves_default;
    const bool may_be_first_choice = !evd_edits_leave_plan(first, last) && (edits_analysis || renames_import);
    return first == last && !may_be_first_choice ? first->change : run->history.compare(run->history.self, first, last);
}

/* It takes the id and time of the last edit that it shows. */
static void add_amendment(struct run *run, struct evd_protocol_change net, const struct evd_plan_edit *first,
                          const struct evd_plan_edit *last) {
    if (net.amendment.summary.size_bytes == 0) return;
    while (last > first && !last->has_reason && (last->change.settings & net.settings) == 0)
        last--;
    net.amendment.id = last->change.amendment.id;
    net.amendment.at = last->change.amendment.at;
    net.amendment.stamp = last->change.amendment.stamp;
    run->net.items[run->net.count++] = net.amendment;
}

static void add_period(struct run *run, const struct evd_plan_edit *first, const struct evd_plan_edit *last) {
    const struct evd_protocol_change net = difference(run, first, last);
    unsigned tried = 0;
    for (const struct evd_plan_edit *edit = first; edit <= last; edit++)
        tried |= edit->change.settings;
    /* The settings of an analysis that came or went are no changes of the plan. */
    if (!first->change.adds_analysis && !last->change.removes_analysis)
        run->net.undone_count += __builtin_popcount(tried & ~(net.settings | net.first_choices));
    run->net.has_late_choices |= net.first_choices != 0 && net.precedes_methods;
    if (net.amendment.summary.size_bytes == 0) return;
    const struct evd_plan_edit *start = first;
    for (const struct evd_plan_edit *edit = first; edit <= last; edit++) {
        if (!edit->has_reason && edit != last) continue;
        add_amendment(run, start == first && edit == last ? net : difference(run, start, edit), start, edit);
        start = edit + 1;
    }
}

/* A part that was first stated in between is no change, so a comparison across it would miss its later changes. */
static bool continues(const struct evd_plan_edit *edit, const struct evd_plan_edit *next) {
    return edit->period == next->period && evd_uuid_equal(edit->change.leaves, next->change.finds);
}

/* Leaving the default model amends nothing, but the correlation that it states is a plan for as long as it is kept. */
static bool states_lasting_correlation(const struct evd_plan_edit *edit, const struct evd_plan_edit *last) {
    if (!edit->change.states_correlation || edit->follows_own_version) return false;
    for (; edit < last && continues(edit, edit + 1); edit++)
        if (edit[1].change.withdraws_correlation) return false;
    return true;
}

static bool is_tried_analysis(const struct evd_plan_edit *first, const struct evd_plan_edit *last, evd_stamp planned) {
    return first->change.adds_analysis && last->change.removes_analysis && first->period == last->period &&
           (first->began < first->change.amendment.stamp || evd_edit_counts(first, planned));
}

static void add_subject(struct run *run, const struct evd_plan_edit *first, const struct evd_plan_edit *last) {
    if (is_tried_analysis(first, last, run->history.planned)) {
        run->net.undone_count++;
        return;
    }
    while (first <= last && !evd_edit_counts(first, run->history.planned))
        first++;
    for (const struct evd_plan_edit *edit = first; edit <= last; edit++) {
        /* The settings of an analysis that came are a part of its addition. */
        const bool is_plan = !first->change.adds_analysis && states_lasting_correlation(edit, last);
        if (edit != last && continues(edit, edit + 1) && !is_plan) continue;
        add_period(run, first, edit);
        first = edit + 1;
    }
}

static int by_time(const void *left, const void *right) {
    const struct evd_amendment *a = left, *b = right;
    if (a->stamp != b->stamp) return a->stamp > b->stamp ? 1 : -1;
    const int order = evd_uuid_compare(a->id, b->id);
    return order != 0 ? order : evd_uuid_compare(a->subject, b->subject);
}

static int by_subject(const void *left, const void *right) {
    const struct evd_amendment *a = &((const struct evd_plan_edit *)left)->change.amendment,
                               *b = &((const struct evd_plan_edit *)right)->change.amendment;
    const int order = evd_uuid_compare(a->subject, b->subject);
    return order != 0 ? order : by_time(a, b);
}

/* A reason belongs to a command, which may have changed several analyses. */
static void join_commands(struct evd_net_changes *net, struct evd_arena *arena) {
    size_t count = 0;
    for (size_t first = 0, end = 0; first < net->count; first = end) {
        struct evd_amendment joined = net->items[first];
        for (end = first + 1; end < net->count && evd_uuid_equal(joined.id, net->items[end].id); end++)
            evd_amendment_join(&joined, &net->items[end], arena);
        if (end - first > MOST_JOINED_SENTENCES)
            joined.summary = EVD_TEXT("The statistical methods of several analyses were changed together.");
        net->items[count++] = joined;
    }
    net->count = count;
}

struct evd_net_changes evd_net_changes_of(struct evd_plan_history history, struct evd_arena *arena) {
    struct run run = {.history = history, .net.items = EVD_NEW_ARRAY(arena, struct evd_amendment, history.edit_count)};
    struct evd_plan_edit *edits = history.edits;
    if (history.edit_count == 0) return run.net;
    qsort(edits, history.edit_count, sizeof *edits, by_subject);
    for (size_t first = 0, i = 0; i < history.edit_count; i++) {
        if (i + 1 < history.edit_count &&
            evd_uuid_equal(edits[i].change.amendment.subject, edits[i + 1].change.amendment.subject))
            continue;
        add_subject(&run, &edits[first], &edits[i]);
        first = i + 1;
    }
    qsort(run.net.items, run.net.count, sizeof *run.net.items, by_time);
    join_commands(&run.net, arena);
    return run.net;
}
