/* The tally of a stage's labels: the draws in their order, and the records that left the population between them. */
#include "evidenced/domain/screening/ranking.h"

#include "evidenced/base/arena.h"

#include <assert.h>
#include <limits.h>
#include <stdlib.h>

struct event {
    evd_stamp at;
    int64_t added_at;
    bool is_departure, is_included;
};

void evd_ranking_counter_init(struct evd_ranking_counter *counter, struct evd_arena *arena) {
    *counter = (struct evd_ranking_counter){0};
    evd_buffer_init(&counter->events, arena, EVD_KIB);
    evd_buffer_init(&counter->holds, arena, EVD_KIB);
}

void evd_ranking_counter_add(struct evd_ranking_counter *counter, const struct evd_ranking_row *row) {
    struct evd_ranking_tally *tally = &counter->tally;
    assert(row->drawn_at == 0 || row->left_at == 0);
    const struct event event = {.at = row->left_at != 0 ? row->left_at : row->drawn_at,
                                .added_at = row->added_at,
                                .is_departure = row->left_at != 0,
                                .is_included = row->label == EVD_LABEL_INCLUDED};
    if (event.at != 0) evd_buffer_add(&counter->events, &event, sizeof event);
    tally->unavailable += row->is_unavailable;
    if (!row->is_record) return;
    tally->records++;
    tally->labels += row->label != EVD_UNLABELLED;
    tally->included += event.is_included;
    tally->untouched += row->is_untouched;
    tally->undecided += row->is_undecided;
    tally->skipped += row->is_skipped && row->label == EVD_UNLABELLED;
    tally->checksum = (int64_t)(((uint64_t)tally->checksum + evd_ranking_row_checksum(row)) & INT64_MAX);
    if (row->added_at > tally->added_until) tally->added_until = row->added_at;
    if (row->label == EVD_UNLABELLED && row->added_at > counter->arrived_at) counter->arrived_at = row->added_at;
    if (row->entered_at > counter->entered_at) counter->entered_at = row->entered_at;
    if (row->held_since != 0) evd_buffer_add(&counter->holds, &row->held_since, sizeof row->held_since);
}

/* A tie is broken in the way that gives the larger p. */
static int by_time(const void *left, const void *right) {
    const struct event *a = left, *b = right;
    if (a->at != b->at) return a->at < b->at ? -1 : 1;
    return a->is_departure != b->is_departure ? a->is_departure - b->is_departure : a->is_included - b->is_included;
}

/* A record that came and went between two draws was in the population of none. */
static struct evd_text departures_of(const struct event *events, size_t count, struct evd_arena *arena) {
    struct evd_buffer packed;
    struct evd_ranking_departures run = {0};
    int64_t drawn_ms = -1;
    evd_buffer_init(&packed, arena, EVD_KIB);
    for (size_t i = 0; i < count; i++) {
        if (events[i].is_departure) {
            run.count += events[i].added_at <= drawn_ms;
        } else {
            run = (struct evd_ranking_departures){.draws_before = run.draws_before + 1};
            drawn_ms = evd_stamp_ms(events[i].at);
        }
        if (run.count > 0 && (i + 1 == count || !events[i + 1].is_departure)) evd_buffer_add(&packed, &run, sizeof run);
    }
    return evd_buffer_text(&packed);
}

static int64_t count_passed_over(const struct evd_buffer *holds, const struct event *events, size_t count) {
    int64_t passed = 0, since;
    for (size_t draws = 0; draws < EVD_RANKING_PASSES; draws += !events[--count].is_departure)
        if (count == 0) return 0;
    for (size_t at = 0; at < holds->size_bytes; at += sizeof since) {
        memcpy(&since, holds->bytes + at, sizeof since);
        passed += since <= evd_stamp_ms(events[count].at);
    }
    return passed;
}

struct evd_ranking_tally *evd_ranking_counter_tally(const struct evd_ranking_counter *counter, int64_t opened_at,
                                                    struct evd_arena *arena) {
    struct evd_ranking_tally *tally = evd_arena_copy(arena, &counter->tally, sizeof *tally);
    size_t count = counter->events.size_bytes / sizeof(struct event), drawn = 0;
    struct event *events = EVD_NEW_ARRAY(arena, struct event, count + 1);
    uint8_t *bits = EVD_NEW_ARRAY(arena, uint8_t, count / CHAR_BIT + 1);
    memcpy(events, counter->events.bytes, counter->events.size_bytes);
    qsort(events, count, sizeof *events, by_time);
    if (counter->entered_at > opened_at) opened_at = counter->entered_at;
    for (const struct event *event = events; event < events + count; event++) {
        bool is_since_import = evd_stamp_ms(event->at) >= counter->arrived_at;
        tally->included_before += event->is_included && !is_since_import;
        if (event->is_departure) continue;
        if (event->is_included) bits[drawn / CHAR_BIT] |= 1U << (drawn % CHAR_BIT);
        tally->drawn_since_arrival += is_since_import && evd_stamp_ms(event->at) >= opened_at;
        drawn++;
    }
    tally->drawn = (int64_t)drawn;
    tally->drawn_labels = (struct evd_text){(const char *)bits, (drawn + CHAR_BIT - 1) / CHAR_BIT};
    tally->skipped += count_passed_over(&counter->holds, events, count);
    tally->departures = departures_of(events, count, arena);
    return tally;
}

struct evd_ranking_tally *evd_ranking_tally_of(const struct evd_ranking_row *rows, size_t count, int64_t opened_at,
                                               struct evd_arena *arena) {
    struct evd_ranking_counter counter;
    evd_ranking_counter_init(&counter, arena);
    for (size_t i = 0; i < count; i++)
        evd_ranking_counter_add(&counter, &rows[i]);
    return evd_ranking_counter_tally(&counter, opened_at, arena);
}

bool evd_ranking_tally_includes(const struct evd_ranking_tally *tally, int64_t place) {
    assert(place >= 0 && place < tally->drawn);
    size_t byte = (size_t)place / CHAR_BIT;
    return byte < tally->drawn_labels.size_bytes &&
           ((uint8_t)tally->drawn_labels.bytes[byte] >> ((size_t)place % CHAR_BIT) & 1U) != 0;
}
