#include "evidenced/synthesis/domain/amendments/net_changes.h"

#include "evidenced/base/arena.h"
#include "synthesis/domain/amendments/change_text.h"

#include <assert.h>
#include <stdlib.h>

/* Only a choice of methods changes more analyses at once. */
enum { MOST_JOINED_SENTENCES = 3 };

struct run {
    struct evd_plan_history history;
    struct evd_net_changes net;
    struct evd_protocol_change *found; /* before those of one command are joined */
    size_t found_count;
};

/* An edit counts once its work has begun, and always after a version. */
static bool counts(const struct evd_plan_edit *edit) {
    return edit->period > 0 || edit->began < edit->change.amendment.stamp;
}

static struct evd_protocol_change difference(const struct run *run, const struct evd_plan_edit *first,
                                             const struct evd_plan_edit *last, enum evd_plan_basis basis) {
    assert(first <= last);
    if (first == last && basis == EVD_BASIS_EXPLAINED) return first->change;
    return run->history.compare(run->history.self, first, last, basis);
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
    run->found[run->found_count++] = net;
}

static void add_period(struct run *run, const struct evd_plan_edit *first, const struct evd_plan_edit *last,
                       enum evd_plan_basis basis) {
    const struct evd_protocol_change net = difference(run, first, last, EVD_BASIS_EXPLAINED);
    unsigned tried = 0;
    for (const struct evd_plan_edit *edit = first; edit <= last; edit++)
        tried |= edit->change.settings;
    /* The settings of an analysis that came or went are no changes of the plan. */
    if (!first->change.adds_analysis && !last->change.removes_analysis)
        run->net.undone_count += __builtin_popcount(tried & ~net.settings);
    run->net.has_late_choices |= net.leaves_default && basis < EVD_BASIS_PUBLISHED && !last->has_reason;
    if (net.amendment.summary.size_bytes == 0) return;
    const struct evd_plan_edit *start = first;
    for (const struct evd_plan_edit *edit = first; edit <= last; edit++) {
        if (!edit->has_reason && edit != last) continue;
        add_amendment(run, difference(run, start, edit, edit->has_reason ? EVD_BASIS_EXPLAINED : basis), start, edit);
        start = edit + 1;
    }
}

/* A part that was first stated in between is no change, so a comparison across it would miss its later changes. */
static bool continues(const struct evd_plan_edit *edit, const struct evd_plan_edit *next) {
    return edit->period == next->period && evd_uuid_equal(edit->change.leaves, next->change.finds);
}

static void add_subject(struct run *run, const struct evd_plan_edit *first, const struct evd_plan_edit *last) {
    const struct evd_plan_edit *origin = first;
    if (first->change.adds_analysis && last->change.removes_analysis && first->period == last->period &&
        counts(first)) {
        run->net.undone_count += !first->is_imported;
        return;
    }
    const enum evd_plan_basis basis = counts(first) || first->is_imported ? EVD_BASIS_NONE : EVD_BASIS_PLANNED;
    if (basis == EVD_BASIS_PLANNED && first->change.adds_analysis && !last->change.removes_analysis)
        run->net.planned.items[run->net.planned.count++] = first->change.amendment.subject;
    /* An addition changes nothing that was stated. */
    while (first <= last && (!counts(first) || (first->change.adds_analysis && !first->has_reason)))
        first++;
    for (const struct evd_plan_edit *edit = first; edit <= last; edit++) {
        if (edit != last && continues(edit, edit + 1)) continue;
        const bool is_published =
            edit->follows_own_version && (!origin->change.adds_analysis || origin->period < edit->period);
        add_period(run, first, edit, is_published ? EVD_BASIS_PUBLISHED : basis);
        first = edit + 1;
    }
}

static int by_time(const void *left, const void *right) {
    const struct evd_amendment *a = &((const struct evd_protocol_change *)left)->amendment,
                               *b = &((const struct evd_protocol_change *)right)->amendment;
    if (a->stamp != b->stamp) return a->stamp > b->stamp ? 1 : -1;
    const int order = evd_uuid_compare(a->id, b->id);
    return order != 0 ? order : evd_uuid_compare(a->subject, b->subject);
}

static int by_subject(const void *left, const void *right) {
    const struct evd_protocol_change *a = &((const struct evd_plan_edit *)left)->change,
                                     *b = &((const struct evd_plan_edit *)right)->change;
    const int order = evd_uuid_compare(a->amendment.subject, b->amendment.subject);
    return order != 0 ? order : by_time(a, b);
}

/* A reason belongs to a command, which may have changed several analyses. */
static void join_commands(struct run *run, struct evd_arena *arena) {
    const struct evd_protocol_change *found = run->found;
    for (size_t first = 0, end = 0; first < run->found_count; first = end) {
        while (end < run->found_count && evd_uuid_equal(found[first].amendment.id, found[end].amendment.id))
            end++;
        struct evd_amendment joined = evd_changes_join(found + first, end - first, arena);
        if (end - first > MOST_JOINED_SENTENCES)
            joined.summary = EVD_TEXT("The statistical methods of several analyses were changed together.");
        run->net.items[run->net.count++] = joined;
    }
}

struct evd_net_changes evd_net_changes_of(struct evd_plan_history history, struct evd_arena *arena) {
    struct run run = {.history = history,
                      .net.items = EVD_NEW_ARRAY(arena, struct evd_amendment, history.edit_count),
                      .net.planned.items = EVD_NEW_ARRAY(arena, evd_uuid, history.edit_count),
                      .found = EVD_NEW_ARRAY(arena, struct evd_protocol_change, history.edit_count)};
    struct evd_plan_edit *edits = history.edits;
    if (history.edit_count == 0) return run.net;
    if (history.edit_count > 1) qsort(edits, history.edit_count, sizeof *edits, by_subject);
    for (size_t first = 0, i = 0; i < history.edit_count; i++) {
        if (i + 1 < history.edit_count &&
            evd_uuid_equal(edits[i].change.amendment.subject, edits[i + 1].change.amendment.subject))
            continue;
        add_subject(&run, &edits[first], &edits[i]);
        first = i + 1;
    }
    qsort(run.found, run.found_count, sizeof *run.found, by_time);
    join_commands(&run, arena);
    return run.net;
}
