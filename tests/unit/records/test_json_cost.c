/*
 * What a JSON body may cost: depth and number of values are bounded before the parser takes memory, and memory that
 * runs out ends the read.
 */
#include "../../support/test.h"
#include "evidenced/base/buffer.h"
#include "evidenced/base/limits.h"
#include "evidenced/records/json.h"
#include "evidenced/records/json_load.h"
#include "fixture.h"
#include "specimen.h"

#include <jansson.h>

static struct evd_arena arena;

static void arena_renew(void) {
    evd_arena_done(&arena);
    evd_arena_init(&arena, SPECIMEN_ARENA_BYTES);
}

/* jansson's allocations, counted, and failing at will. */
static struct {
    size_t taken;
    size_t fail_at; /* 0: never */
} memory;

static bool count_allocation(void) {
    return ++memory.taken != memory.fail_at;
}

static void count_memory(void) {
    memory.taken = memory.fail_at = 0;
    evd_json_intercept(count_allocation);
}

/* The size of the arena that parsing needs. */
static size_t cost_bytes(struct evd_text text, bool is_valid) {
    struct evd_json_fault fault;
    struct evd_arena own;
    evd_arena_init(&own, SIZE_MAX);
    ck_assert((evd_json_parse(text, &own, &fault) != NULL) == is_valid);
    size_t size_bytes = own.held_bytes;
    evd_arena_done(&own);
    return size_bytes;
}

/* A megabyte of the same few bytes, behind a beginning. */
static struct evd_text repeated(const char *begin, const char *unit) {
    struct evd_buffer out;
    evd_buffer_init(&out, &arena, EVD_LIMIT_COMMAND_BODY_BYTES + 64);
    evd_buffer_add_text(&out, evd_text_from(begin));
    while (out.size_bytes + strlen(unit) <= EVD_LIMIT_COMMAND_BODY_BYTES)
        evd_buffer_add_text(&out, evd_text_from(unit));
    return evd_buffer_text(&out);
}

START_TEST(a_megabyte_of_nothing_is_refused_before_the_parser_takes_memory) {
    static const char *const bodies[][2] = {
        {"", "["},      {"", "{\"\":"}, {"", "[{\"a\":"}, {"", "{}"},         {"[", "{},"},        {"[", "[],"},
        {"[", "1,"},    {"[", "\"\","}, {"[", "[[]],"},   {"[", "{\"\":0},"}, {"[", "{\"\":[]},"}, {"[", " \n1\t,"},
        {"[", "null,"}, {"", "[]"},     {"[", "1 "},      {"\"a", "\"\""},
    };
    count_memory();
    for (size_t i = 0; i < sizeof bodies / sizeof *bodies; i++) {
        struct evd_json_fault fault;
        arena_renew();
        ck_assert_ptr_null(evd_json_parse(repeated(bodies[i][0], bodies[i][1]), &arena, &fault));
        ck_assert_msg(memory.taken == 0, "%s%s: %zu allocations", bodies[i][0], bodies[i][1], memory.taken);
        ck_assert(evd_text_equal(fault.pointer, EVD_TEXT("")));
        ck_assert_ptr_nonnull(memmem(fault.message.bytes, fault.message.size_bytes, "The body ", 9));
    }
}
END_TEST

/* Colons take names out of the count; where they stand wrong, the parser must stop before it builds what they hide. */
START_TEST(colons_do_not_hide_values) {
    static const char *const bodies[] = {"[1,:", "[{},:", "[[]:", "[{}::", "[\"\"::", "{\"a\":1,:", "[1:"};
    for (size_t i = 0; i < sizeof bodies / sizeof *bodies; i++) {
        struct evd_json_fault fault;
        count_memory();
        arena_renew();
        ck_assert_ptr_null(evd_json_parse(repeated("[", bodies[i]), &arena, &fault));
        ck_assert_msg(memory.taken < 16, "%s: %zu allocations", bodies[i], memory.taken);
    }
}
END_TEST

static bool parses(struct evd_text text) {
    struct evd_json_fault fault;
    return evd_json_parse(text, &arena, &fault) != NULL;
}

static struct evd_text nested(size_t depth, const char *open, const char *inside, const char *shut) {
    struct evd_buffer out;
    evd_buffer_init(&out, &arena, 1024);
    for (size_t i = 0; i < depth; i++)
        evd_buffer_add_text(&out, evd_text_from(open));
    evd_buffer_add_text(&out, evd_text_from(inside));
    for (size_t i = 0; i < depth; i++)
        evd_buffer_add_text(&out, evd_text_from(shut));
    return evd_buffer_text(&out);
}

START_TEST(the_deepest_body_is_taken_and_one_level_more_is_not) {
    arena_renew();
    ck_assert(parses(nested(EVD_LIMIT_JSON_DEPTH, "[", "", "]")));
    ck_assert(parses(nested(EVD_LIMIT_JSON_DEPTH, "{\"a\":", "1", "}")));
    ck_assert(!parses(nested(EVD_LIMIT_JSON_DEPTH + 1, "[", "", "]")));
    ck_assert(!parses(nested(EVD_LIMIT_JSON_DEPTH + 1, "{\"a\":", "1", "}")));
}
END_TEST

START_TEST(brackets_in_strings_are_no_depth_and_commas_in_them_no_values) {
    arena_renew();
    struct evd_text brackets = nested(3000, "[{", "\\\\\\\"", ",:");
    ck_assert(parses(evd_text_print(&arena, "[\"" EVD_TEXT_FMT "\"]", EVD_TEXT_ARG(brackets))));
    ck_assert(parses(evd_text_print(&arena, "[\"\\\\\",\"" EVD_TEXT_FMT "\"]", EVD_TEXT_ARG(brackets))));
    ck_assert(parses(nested(1, "[\"", repeated("", ",:{").bytes, "\"]")));
}
END_TEST

/* An array of `count` equal units and what makes the number of values exact. */
static struct evd_text units(size_t count, const char *unit, size_t ones) {
    struct evd_buffer out;
    evd_buffer_init(&out, &arena, EVD_MIB);
    for (size_t i = 0; i < count + ones; i++) {
        evd_buffer_add_byte(&out, i == 0 ? '[' : ',');
        evd_buffer_add_text(&out, evd_text_from(i < count ? unit : "1"));
    }
    evd_buffer_add_byte(&out, ']');
    return evd_buffer_text(&out);
}

START_TEST(as_many_values_as_the_limit_says_are_taken_and_one_more_is_not) {
    static const struct {
        const char *unit;
        size_t values;
    } table[] = {
        {"1", 1},
        {"-1.5e3", 1},
        {"\"a,b:[{\\\"\"", 1},
        {" null ", 1},
        {"{}", 1},
        {"[]", 1},
        {"[ 1 , 2 ]", 3},
        {"{ \"a\" : \"b\" , \"c\" : [ ] }", 3},
        {"{\"question\":\"q1\",\"path\":[{\"question\":\"u\",\"element\":\"e\"}],\"value\":\"abc\",\"notes\":\"x\"}",
         8},
    };
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        size_t room = EVD_LIMIT_JSON_VALUES - 1; /* beside the array itself */
        arena_renew();
        size_t count = room / table[i].values, ones = room % table[i].values;
        ck_assert_msg(parses(units(count, table[i].unit, ones)), "%s", table[i].unit);
        ck_assert_msg(!parses(units(count, table[i].unit, ones + 1)), "%s", table[i].unit);
    }
}
END_TEST

START_TEST(the_costliest_body_that_is_taken_stays_below_32_megabytes) {
    static const char *const dear[] = {"{}", "[]", "{\"a\":1}", "{\"a\":{}}", "\"\""};
    for (size_t i = 0; i < sizeof dear / sizeof *dear; i++) {
        size_t values = i < 2 || i == 4 ? 1 : 2;
        arena_renew();
        size_t size_bytes = cost_bytes(units((EVD_LIMIT_JSON_VALUES - 1) / values, dear[i], 0), true);
        ck_assert_msg(size_bytes < 32 * EVD_MIB, "%s: %zu bytes", dear[i], size_bytes);
    }
}
END_TEST

START_TEST(a_syntax_error_after_the_most_values_is_refused_within_32_megabytes) {
    static const char *const ends[] = {"", ",]", ",\"a", "}"};
    for (size_t i = 0; i < sizeof ends / sizeof *ends; i++) {
        arena_renew();
        count_memory();
        struct evd_text body = units(EVD_LIMIT_JSON_VALUES - 2, "\"\"", 0);
        body.size_bytes--;
        body = evd_text_print(&arena, EVD_TEXT_FMT "%s", EVD_TEXT_ARG(body), ends[i]);
        ck_assert_uint_lt(cost_bytes(body, false), 32 * EVD_MIB);
        ck_assert_uint_gt(memory.taken, EVD_LIMIT_JSON_VALUES); /* the tree was built */
    }
}
END_TEST

static struct evd_text sample_text(uint64_t seed) {
    struct specimen_maker maker = {.arena = &arena, .state = seed};
    struct evd_sample *sample = EVD_NEW(&arena, struct evd_sample);
    struct evd_buffer out;
    evd_buffer_init(&out, &arena, 64);
    specimen_fill(&maker, &evd_type_sample, sample);
    evd_json_write(&evd_type_sample, sample, &out);
    return evd_buffer_text(&out);
}

START_TEST(a_parser_without_memory_escapes_at_every_allocation) {
    jmp_buf escape;
    struct evd_json_fault fault;
    volatile size_t at = 0;
    arena_renew();
    struct evd_text text = sample_text(5);
    do {
        count_memory();
        memory.fail_at = ++at;
        arena.escape = &escape;
        if (setjmp(escape) == 0) {
            const json_t *json = evd_json_parse(text, &arena, &fault);
            ck_assert_msg(json != NULL && memory.taken < at, "allocation %zu failed and nobody said so", at);
        }
        ck_assert_ptr_eq(arena.escape, &escape);
    } while (memory.taken >= at);
    memory.fail_at = 0;
    ck_assert_uint_gt(at, 50);
}
END_TEST

START_TEST(an_arena_without_memory_ends_the_read_at_every_allocation) {
    jmp_buf escape;
    volatile int64_t escapes = 0;
    struct evd_json_fault fault;
    arena_renew();
    const json_t *json = evd_json_parse(sample_text(6), &arena, &fault);
    ck_assert_ptr_nonnull(json);
    for (volatile int64_t at = 1; at <= escapes + 1; at++) {
        struct evd_arena small;
        evd_arena_init(&small, SPECIMEN_ARENA_BYTES);
        small.escape = &escape;
        small.fail_at = at;
        if (setjmp(escape) == 0) {
            struct evd_sample *sample = EVD_NEW(&small, struct evd_sample);
            ck_assert(evd_json_read(&evd_type_sample, json, &small, sample, &fault));
        } else {
            escapes++;
        }
        evd_arena_done(&small);
    }
    ck_assert_int_gt(escapes, 10);
}
END_TEST

/* Otherwise jansson would keep allocating from an arena that is gone. */
START_TEST(jansson_uses_the_heap_again_after_a_parse_that_ran_out_of_memory) {
    json_error_t error;
    bool no_memory = false;
    arena_renew();
    count_memory();
    memory.fail_at = 3;
    ck_assert_ptr_null(evd_json_load(EVD_TEXT("{\"a\":[1,2]}"), &arena, &error, &no_memory));
    ck_assert(no_memory);
    evd_arena_done(&arena);
    json_t *other = json_pack("{s:i}", "a", 1);
    ck_assert_int_eq(json_integer_value(json_object_get(other, "a")), 1);
    ck_assert_uint_eq(memory.taken, 3);
    ck_assert_uint_eq(arena.held_bytes, 0);
    json_decref(other);
}
END_TEST

EVD_TEST_MAIN("records: what a JSON body may cost", a_megabyte_of_nothing_is_refused_before_the_parser_takes_memory,
              colons_do_not_hide_values, the_deepest_body_is_taken_and_one_level_more_is_not,
              brackets_in_strings_are_no_depth_and_commas_in_them_no_values,
              as_many_values_as_the_limit_says_are_taken_and_one_more_is_not,
              the_costliest_body_that_is_taken_stays_below_32_megabytes,
              a_syntax_error_after_the_most_values_is_refused_within_32_megabytes,
              a_parser_without_memory_escapes_at_every_allocation,
              an_arena_without_memory_ends_the_read_at_every_allocation,
              jansson_uses_the_heap_again_after_a_parse_that_ran_out_of_memory)
