#include "../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/protocol/protocol.h"

enum { HOUR_MS = 60 * 60 * 1000 };

struct item {
    const char *source, *date, *strategy;
    int hour;
    bool is_step;
};

static const struct row {
    struct item first, second;
    int joined_id; /* of the item that stands for both; 0: they stay apart */
} rows[] = {
    {{.source = "Embase"}, {.source = "EMBASE", .hour = 24}, 1},
    {{.source = "Embase"}, {.source = "Embase", .hour = 25}, 0},
    {{.source = "Embase"}, {.source = "PubMed"}, 0},
    {{.source = ""}, {.source = ""}, 0},
    {{.source = "Embase"}, {.source = "Embase", .strategy = "a"}, 2},
    {{.source = "Embase", .strategy = "a"}, {.source = "Embase", .strategy = "b"}, 0},
    {{.source = "Embase", .date = "2020-01-01"}, {.source = "Embase", .date = "2020-01-02"}, 0},
    {{.source = "Embase", .date = "2020-01-01"}, {.source = "Embase", .hour = 9000}, 0},
    {{.source = "Embase", .date = "2020-01-01", .strategy = "a"},
     {.source = "Embase", .date = "2020-01-01", .hour = 99},
     1},
    {{.source = "Embase"}, {.source = "Embase", .hour = 9000, .is_step = true}, 1},
    {{.source = "Embase", .is_step = true}, {.source = "Embase", .hour = 9000}, 2},
};

static struct evd_protocol_search search_of(struct item item, uint8_t number, struct evd_arena *arena) {
    const evd_uuid id = {{number}};
    const struct evd_search_details details = {.date = evd_text_from(item.date),
                                               .strategy = evd_text_from(item.strategy)};
    return (struct evd_protocol_search){.id = id,
                                        .origin = evd_name_of(item.is_step ? EVD_SEARCH_OF_STEP : EVD_SEARCH_OF_IMPORT),
                                        .source = evd_text_from(item.source),
                                        .details = evd_arena_copy(arena, &details, sizeof details),
                                        .imports = {evd_arena_copy(arena, &id, sizeof id), !item.is_step},
                                        .recorded_at = (int64_t)item.hour * HOUR_MS};
}

START_TEST(files_of_one_search_are_joined_and_a_later_search_is_not) {
    struct evd_arena arena;
    evd_arena_init(&arena, 1 << 20);
    for (const struct row *row = rows; row < rows + EVD_COUNT_OF(rows); row++) {
        struct evd_protocol_search items[] = {search_of(row->first, 1, &arena), search_of(row->second, 2, &arena)};
        size_t import_count = items[0].imports.count + items[1].imports.count;
        size_t count = evd_searches_join(items, 2, &arena);
        ck_assert_msg((count == 2 ? 0 : items[0].id.bytes[0]) == row->joined_id, "row %d", (int)(row - rows));
        ck_assert(count == 2 || items[0].imports.count == import_count);
    }
    evd_arena_done(&arena);
}
END_TEST

static const char *date_error(const char *date, struct evd_arena *arena) {
    struct evd_search_details details = {.date = evd_text_from(date)};
    struct evd_errors errors;
    evd_errors_init(&errors, arena);
    evd_protocol_entry_check(&(struct evd_protocol_entry){.search = &details, .at = HOUR_MS}, &errors);
    return errors.count == 0 ? "" : errors.items[0].code;
}

START_TEST(a_search_may_be_dated_today_in_any_time_zone) {
    struct evd_arena arena;
    evd_arena_init(&arena, 1 << 20);
    ck_assert_str_eq(date_error("1970-01-02", &arena), "");
    ck_assert_str_eq(date_error("1970-01-03", &arena), "searchInFuture");
    ck_assert_str_eq(date_error("1969-02-29", &arena), "notADate");
    evd_arena_done(&arena);
}
END_TEST

static bool fits(enum evd_mark_action action, int64_t registered_at, evd_stamp confirmed) {
    struct evd_protocol_mark mark = {
        .action = evd_name_of(action), .registered_at = registered_at, .confirmed = confirmed};
    return evd_protocol_entry_fits_mark(
        &(struct evd_protocol_entry){.subject = evd_protocol_mark_subject(), .mark = &mark});
}

START_TEST(a_mark_has_the_members_of_its_action) {
    ck_assert(fits(EVD_PROTOCOL_MARKED, 1, 0));
    ck_assert(fits(EVD_PROTOCOL_UNMARKED, 0, 0));
    ck_assert(fits(EVD_PROTOCOL_CONFIRMED, 0, 1));
    ck_assert(!fits(EVD_PROTOCOL_MARKED, 0, 0));
    ck_assert(!fits(EVD_PROTOCOL_MARKED, 1, 1));
    ck_assert(!fits(EVD_PROTOCOL_UNMARKED, 1, 0));
    ck_assert(!evd_protocol_entry_fits_mark(&(struct evd_protocol_entry){.subject = evd_protocol_mark_subject()}));
    struct evd_protocol_mark withdrawn = {.action = evd_name_of(EVD_PROTOCOL_UNMARKED)};
    ck_assert(!evd_protocol_entry_fits_mark(&(struct evd_protocol_entry){.mark = &withdrawn}));
}
END_TEST

EVD_TEST_MAIN("domain: protocol", a_mark_has_the_members_of_its_action,
              files_of_one_search_are_joined_and_a_later_search_is_not, a_search_may_be_dated_today_in_any_time_zone)
