#include "evidenced/synthesis/domain/amendments/net_changes.h"

#include "evidenced/base/arena.h"
#include "synthesis/domain/amendments/change_text.h"

#include <assert.h>
#include <stdlib.h>

/* Only a choice of methods or an import changes more analyses at once. */
enum { MOST_JOINED_SENTENCES = 3 };

struct run {
    struct evd_plan_history history;
    size_t first_planned_period;       /* that of the first analysis, or SIZE_MAX */
    struct evd_protocol_change *found; /* before those of one command are joined */
    size_t found_count;
    bool has_change, has_undecided_change; /* since the confirmation */
};

static bool is_empty(struct evd_protocol_change change) {
    return change.amendment.summary.size_bytes == 0;
}

static struct evd_protocol_change difference(const struct run *run, const struct evd_plan_edit *first,
                                             const struct evd_plan_edit *last, enum evd_compared_parts parts) {
    assert(first <= last);
    if (first == last && (parts == EVD_ALL_PARTS || first->change.filled == 0)) return first->change;
    return run->history.compare(run->history.self, first, last, parts);
}

/*
 * Adds the net change from `first` to `last` as one amendment. It takes the id and time of the last edit that has a
 * reason or is part of that change.
 */
static void add_amendment(struct run *run, const struct evd_plan_edit *first, const struct evd_plan_edit *last) {
    struct evd_protocol_change net = difference(run, first, last, EVD_STATED_PARTS);
    if (is_empty(net) && last->has_reason) net = difference(run, first, last, EVD_ALL_PARTS);
    if (is_empty(net)) return;
    while (last > first && !last->has_reason && (last->change.settings & net.settings) == 0)
        last--;
    net.amendment.id = last->change.amendment.id;
    net.amendment.at = last->change.amendment.at;
    net.amendment.stamp = last->change.amendment.stamp;
    run->found[run->found_count++] = net;
}

/* Is there a fixed protocol to compare with, for the subject of a period's first edit? */
static bool is_fixed(const struct run *run, const struct evd_plan_edit *first) {
    const bool begins_plan = first->change.amendment.kind.value == EVD_AMENDED_ANALYSIS && first->change.filled != 0;
    return first->period > (begins_plan ? run->first_planned_period : 0);
}

static bool is_undone(const struct run *run, const struct evd_plan_edit *edit, const struct evd_plan_edit *last) {
    const struct evd_protocol_change lasting = difference(run, edit, last, EVD_ALL_PARTS);
    return is_empty(lasting) || (edit->change.settings & ~lasting.settings) != 0;
}

static void add_amendments(struct run *run, const struct evd_plan_edit *first, const struct evd_plan_edit *last) {
    bool has_baseline = is_fixed(run, first);
    for (const struct evd_plan_edit *edit = first; edit <= last; edit++) {
        if (!edit->has_reason && !(has_baseline && edit == last)) continue;
        if (!has_baseline) first = edit;
        /* Without the edit that undid it, an explained one would read as if it still held. */
        has_baseline = has_baseline || is_undone(run, edit, last);
        add_amendment(run, first, edit);
        first = edit + 1;
    }
}

static void note_unconfirmed(struct run *run, const struct evd_plan_edit *first, const struct evd_plan_edit *last) {
    /* By setting the mark, the lead declares all earlier edits to be drafting. */
    const bool is_drafting = first->period == 0 && run->history.is_marked;
    unsigned undecided = is_drafting || is_fixed(run, first) ? 0 : ~0U;
    for (const struct evd_plan_edit *edit = first; edit <= last; edit++) {
        const struct evd_protocol_change *change = &edit->change;
        const unsigned changed = change->settings & ~change->filled;
        if (change->amendment.stamp > run->history.confirmed) {
            run->has_change |= changed != 0 || edit->republishes;
            run->has_undecided_change |= (changed & undecided) != 0 && !edit->has_reason;
        }
        if (!is_drafting && change->amendment.kind.value != EVD_AMENDED_ANALYSIS) undecided |= change->filled;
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

static struct evd_amendment joined(const struct evd_protocol_change *changes, size_t count, struct evd_arena *arena) {
    struct evd_amendment all = evd_changes_join(changes, count, arena);
    if (count > MOST_JOINED_SENTENCES)
        all.summary = changes[0].adds_analysis
                          ? evd_text_print(arena, "%zu analyses were added.", count)
                          : EVD_TEXT("The statistical methods of several analyses were changed together.");
    return all;
}

/* A reason belongs to a command, which may have changed several analyses. */
static struct evd_amendments join_commands(struct evd_protocol_change *changes, size_t count, struct evd_arena *arena) {
    struct evd_amendments list = {.items = EVD_NEW_ARRAY(arena, struct evd_amendment, count)};
    if (count > 1) qsort(changes, count, sizeof *changes, by_time);
    for (size_t first = 0, end = 0; first < count; first = end) {
        while (end < count && evd_uuid_equal(changes[first].amendment.id, changes[end].amendment.id))
            end++;
        list.items[list.count++] = joined(changes + first, end - first, arena);
    }
    return list;
}

static bool share_period(const struct evd_plan_edit *a, const struct evd_plan_edit *b) {
    return a->period == b->period && evd_uuid_equal(a->change.amendment.subject, b->change.amendment.subject);
}

struct evd_net_changes evd_net_changes_of(struct evd_plan_history history, struct evd_arena *arena) {
    struct run run = {.history = history,
                      .first_planned_period = SIZE_MAX,
                      .found = EVD_NEW_ARRAY(arena, struct evd_protocol_change, history.edit_count)};
    struct evd_plan_edit *edits = history.edits;
    if (history.edit_count > 1) qsort(edits, history.edit_count, sizeof *edits, by_subject);
    for (size_t i = 0; i < history.edit_count; i++)
        if (edits[i].change.adds_analysis && edits[i].period < run.first_planned_period)
            run.first_planned_period = edits[i].period;
    for (size_t first = 0, i = 0; i < history.edit_count; i++) {
        if (i + 1 < history.edit_count && share_period(&edits[i], &edits[i + 1])) continue;
        add_amendments(&run, &edits[first], &edits[i]);
        note_unconfirmed(&run, &edits[first], &edits[i]);
        first = i + 1;
    }
    return (struct evd_net_changes){.amendments = join_commands(run.found, run.found_count, arena),
                                    .needs_confirmation =
                                        run.found_count == 0 ? run.has_change : run.has_undecided_change};
}

struct evd_amendments evd_edits_by_command(const struct evd_plan_edit *edits, size_t count, struct evd_arena *arena) {
    struct evd_protocol_change *changes = EVD_NEW_ARRAY(arena, struct evd_protocol_change, count);
    for (size_t i = 0; i < count; i++)
        changes[i] = edits[i].change;
    return join_commands(changes, count, arena);
}
