/*
 * Query parameters. A feature declares its own as constants and lists them in its command's `query`. The API layer
 * validates them; any parameter a command does not list is a 400 that names it.
 */
#ifndef EVIDENCED_RUNTIME_PARAMETER_H
#define EVIDENCED_RUNTIME_PARAMETER_H

#include "evidenced/base/text.h"
#include "evidenced/base/uuid.h"

struct evd_call;

enum evd_parameter_kind {
    EVD_PARAMETER_TEXT,   /* any text; with `max`, 1 to `max` bytes */
    EVD_PARAMETER_FLAG,   /* false or true; false sets only `is_false`, so it has the digest of leaving it out */
    EVD_PARAMETER_CHOICE, /* one of `values` */
    EVD_PARAMETER_NUMBER, /* 1 to `max` */
    EVD_PARAMETER_UUID
};

/* The validated value of one parameter. All zero when the request leaves it out. */
struct evd_argument {
    const struct evd_text *texts; /* each occurrence, in request order */
    size_t count;
    uint64_t number; /* FLAG: 1; CHOICE: index into `values`; NUMBER: the value */
    evd_uuid id;
    bool is_false; /* FLAG: the request says false, which matters for a flag that is on by default */
};

struct evd_parameter {
    const char *name;
    enum evd_parameter_kind kind;
    const char *const *values; /* CHOICE: NULL-terminated */
    uint64_t max;
    size_t max_count; /* TEXT: how often it may be repeated; 0: once */
    /* FLAG: set if its behaviour is the only one. `true` then changes nothing, and `false` is a 400 with this text. */
    const char *why_not_false;
    /* Copies a given value to call->page or call->options. NULL: the command uses evd_call_argument. */
    void (*store)(struct evd_call *call, const struct evd_argument *argument);
};

/* For a command's `query`. Append new parameters: the order is part of the idempotency digest. */
#define EVD_QUERY(...)      ((const struct evd_parameter *const[]){__VA_ARGS__, NULL})
#define EVD_PAGE_PARAMETERS &evd_parameter_limit, &evd_parameter_cursor
#define EVD_QUERY_PAGE      EVD_QUERY(EVD_PAGE_PARAMETERS)
#define EVD_FILE_PARAMETERS                                                                                            \
    &evd_parameter_dry_run, &evd_parameter_skip_refused, &evd_parameter_delimiter, &evd_parameter_label,               \
        &evd_parameter_source

/* Shared by lists, and stored in call->page. Not for commands that write: call->page is not digested. */
extern const struct evd_parameter evd_parameter_limit, evd_parameter_cursor, evd_parameter_stage, evd_parameter_state,
    evd_parameter_result;

/* Shared by commands and exports, and stored in call->options. */
extern const struct evd_parameter evd_parameter_dry_run, evd_parameter_skip_refused, evd_parameter_delimiter,
    evd_parameter_label, evd_parameter_source, evd_parameter_spreadsheet;

/** The allowed values of a FLAG or CHOICE, NULL-terminated; NULL for other kinds. */
const char *const *evd_parameter_values(const struct evd_parameter *parameter);

/** What the request gave for `parameter`. Borrowed from the call. */
struct evd_argument evd_call_argument(const struct evd_call *call, const struct evd_parameter *parameter);

#endif
