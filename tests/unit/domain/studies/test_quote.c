#include "evidenced/domain/studies/quote.h"

#include "../../../support/test.h"
#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/forms/answer.h"

#define DIGEST "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
#define OTHER  "f123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"

struct row {
    const char *sha256, *text;
    int64_t page;
    struct evd_rectangle rectangle;
    const char *pointer; /* of the error; NULL: valid */
};

/* Each differs from the first in one member. */
static struct row rows[] = {
    {DIGEST, "n = 12", 1, {.x = 9000, .y = 9000, .width = 1000, .height = 1000}, NULL},
    {OTHER, "n = 12", 1, {.x = 9000, .y = 9000, .width = 1000, .height = 1000}, NULL},
    {DIGEST, "n = 13", 1, {.x = 9000, .y = 9000, .width = 1000, .height = 1000}, NULL},
    {DIGEST, "n = 12", 2, {.x = 9000, .y = 9000, .width = 1000, .height = 1000}, NULL},
    {DIGEST, "n = 12", 1, {.x = 0, .y = 9000, .width = 1000, .height = 1000}, NULL},
    {DIGEST, "n = 12", 1, {.x = 9000, .y = 0, .width = 1000, .height = 1000}, NULL},
    {DIGEST, "n = 12", 1, {.x = 9000, .y = 9000, .width = 1001, .height = 1000}, "/a/quotes/0/rectangles"},
    {DIGEST, "n = 12", 1, {.x = 9000, .y = 9000, .width = 1000, .height = 1001}, "/a/quotes/0/rectangles"},
    {DIGEST, " \n", 1, {.x = 9000, .y = 9000, .width = 1000, .height = 1000}, "/a/quotes/0/text"},
    {"0123", "n = 12", 1, {.x = 9000, .y = 9000, .width = 1000, .height = 1000}, "/a/quotes/0/sha256"},
    {"F123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef",
     "n = 12",
     1,
     {.x = 9000, .y = 9000, .width = 1000, .height = 1000},
     "/a/quotes/0/sha256"},
};

enum { ROWS = EVD_COUNT_OF(rows) };

static struct evd_quote quote_of(struct row *row) {
    return (struct evd_quote){.sha256 = evd_text_from(row->sha256),
                              .page = row->page,
                              .text = evd_text_from(row->text),
                              .rectangles = {&row->rectangle, 1}};
}

START_TEST(an_answer_without_quotes_keeps_its_digest) {
    struct evd_answer_value value = {.kind = EVD_ANSWER_INTEGER, .integer = 12};
    struct evd_quote quote = quote_of(&rows[0]);
    struct evd_sha256 plain = evd_answer_digest(&value, EVD_TEXT("note"));
    struct evd_sha256 none = evd_revision_digest(&value, EVD_TEXT("note"), (struct evd_quotes){NULL, 0}, NULL);
    struct evd_sha256 quoted = evd_revision_digest(&value, EVD_TEXT("note"), (struct evd_quotes){&quote, 1}, NULL);
    ck_assert(evd_sha256_equal(&plain, &none));
    ck_assert(!evd_sha256_equal(&plain, &quoted));
}
END_TEST

START_TEST(every_member_of_a_quote_is_compared_and_checked) {
    struct evd_arena arena;
    struct evd_quote first = quote_of(&rows[0]);
    evd_arena_init(&arena, EVD_MIB);
    for (size_t i = 0; i < ROWS; i++) {
        struct evd_quote quote = quote_of(&rows[i]);
        struct evd_quotes quotes = {&quote, 1};
        struct evd_errors errors;
        ck_assert_int_eq(evd_quotes_equal((struct evd_quotes){&first, 1}, quotes), i == 0);
        evd_errors_init(&errors, &arena);
        evd_quotes_check(quotes, EVD_TEXT("/a"), &errors);
        ck_assert_uint_eq(errors.count, rows[i].pointer != NULL);
        if (errors.count > 0) ck_assert(evd_text_equal(errors.items[0].pointer, evd_text_from(rows[i].pointer)));
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(merging_takes_turns_skips_repeats_and_stops_at_the_limit) {
    static const int64_t expected[EVD_LIMIT_QUOTES] = {1, 2, 102, 3, 103, 4, 104, 5, 105, 6};
    struct evd_arena arena;
    struct evd_quote a[EVD_LIMIT_QUOTES], b[EVD_LIMIT_QUOTES];
    evd_arena_init(&arena, EVD_MIB);
    for (int i = 0; i < EVD_LIMIT_QUOTES; i++) {
        a[i] = b[i] = quote_of(&rows[0]);
        a[i].page = 1 + i;
        b[i].page = 101 + i;
    }
    b[0] = quote_of(&rows[6]); /* a[0], a little wider */
    const struct evd_quotes lists[] = {{a, EVD_LIMIT_QUOTES}, {NULL, 0}, {b, EVD_LIMIT_QUOTES}};
    struct evd_quotes merged = evd_quotes_merge(lists, 3, &arena);
    ck_assert_uint_eq(merged.count, EVD_LIMIT_QUOTES);
    for (size_t i = 0; i < merged.count; i++)
        ck_assert_int_eq(merged.items[i].page, expected[i]);
    a[1] = quote_of(&rows[4]); /* the text of a[0], elsewhere on its page */
    a[2] = quote_of(&rows[5]);
    ck_assert_uint_eq(evd_quotes_merge(&(struct evd_quotes){a, 3}, 1, &arena).count, 3);
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: quotes", an_answer_without_quotes_keeps_its_digest,
              every_member_of_a_quote_is_compared_and_checked, merging_takes_turns_skips_repeats_and_stops_at_the_limit)
