/*
 * Parsing with jansson into an arena.
 *
 * This saves a malloc and a free for every value, and ends the parse when memory runs out. jansson itself would go on
 * without the bytes of a token, and could return a shortened answer or a wrong number, or fail an assertion.
 */
#ifndef EVIDENCED_RECORDS_JSON_LOAD_H
#define EVIDENCED_RECORDS_JSON_LOAD_H

#include "evidenced/base/text.h"

struct evd_arena;
struct json_t;
struct json_error_t;

/**
 * Parse a text; duplicate members are refused. The result lives in the arena: never change it or pass it to
 * json_decref. NULL when the text is refused, with *ret_error, or when the arena is exhausted, with *ret_no_memory; the
 * arena's escape is used only if its budget refused. Any thread.
 */
const struct json_t *evd_json_load(struct evd_text text, struct evd_arena *arena, struct json_error_t *ret_error,
                                   bool *ret_no_memory);

/** For tests: called before each of the parser's allocations, which fails on false. NULL: none. Not during a parse. */
void evd_json_intercept(bool (*may_allocate)(void));

#endif
