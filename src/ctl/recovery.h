/*
 * Recovery of one stage's work from a restored copy into the live project.
 *
 * The first failure is printed and stored in `status`. Later requests are not sent and return nothing.
 * The run's arena owns every result.
 */
#ifndef EVIDENCED_SRC_CTL_RECOVERY_H
#define EVIDENCED_SRC_CTL_RECOVERY_H

#include "definition.h"

#include "evidenced/base/buffer.h"

#include <string.h>

enum evd_recovery_file { EVD_RECOVERY_DECISIONS, EVD_RECOVERY_ANSWERS, EVD_RECOVERY_REFERENCES, EVD_RECOVERY_FILES };

struct evd_recovery {
    struct evd_ctl *ctl;
    enum evd_ctl_exit status;
    json_t *stage;                      /* the copy's */
    const char *form_id, *profile_id;   /* NULL if the stage has none */
    json_t *form, *profile, *questions; /* as published in the live project */
    const char *name;                   /* of the new stage and the import's source; contains the manifest's digest */
    struct evd_text files[EVD_RECOVERY_FILES];
};

/* A vote, adjudication or session, converted to rows of a load. */
struct evd_recovery_item {
    const char *kind, *study, *reviewer;
    json_t *rows;        /* a set, because the order depends on instance ids; each key is a row from load/decision on */
    const char *problem; /* why a load cannot hold it, or NULL */
    const char *loss;    /* what a load would leave out or change, or NULL */
    struct evd_recovery_item *next;
};

/* A position in an export. */
struct evd_recovery_csv {
    json_t *row;          /* the current row's cells by column name; reused for the next row */
    struct evd_text line; /* the current row as written; at first the header */
    struct evd_text rest;
    json_t *names;
    struct evd_buffer cell;
};

/** Read the header. Borrows the content. */
struct evd_recovery_csv *evd_recovery_csv_new(struct evd_recovery *run, struct evd_text content);

/** Read the next row. False at the end. */
bool evd_recovery_csv_next(struct evd_recovery_csv *csv);

/** Pass ownership of `json` to the arena, and return it. */
json_t *evd_recovery_own(struct evd_recovery *run, json_t *json);

/** Send a request and return the response. `suffix` extends the path. An operation is followed to its end. */
json_t *evd_recovery_request(struct evd_recovery *run, enum evd_ctl_path path, const char *id, const char *suffix,
                             struct evd_text body);

/** All items of a list. */
json_t *evd_recovery_list(struct evd_recovery *run, enum evd_ctl_path path, const char *id, const char *suffix);

struct evd_text evd_recovery_download(struct evd_recovery *run, enum evd_ctl_path path, const char *query);

/** The service's current version of a file. Empty if the stage has no use for it. */
struct evd_text evd_recovery_export(struct evd_recovery *run, enum evd_recovery_file file);

/** Read and check the directory operand. Sets `stage`, the ids, `name` and `files`. */
void evd_recovery_read(struct evd_recovery *run);

/** The work in two exports, in their order, without the decisions of other profiles. */
struct evd_recovery_item *evd_recovery_items(struct evd_recovery *run, const char *profile_id,
                                             struct evd_text decisions, struct evd_text answers);

/** Write the header for the items' rows. Returns the query that maps its columns. */
const char *evd_recovery_header(const struct evd_recovery *run, struct evd_buffer *file);

static inline bool evd_recovery_is(const json_t *object, const char *member, const char *value) {
    return strcmp(evd_ctl_member(object, member), value) == 0;
}

/** The first object in the list whose member has this value, or NULL. */
static inline json_t *evd_recovery_find(const json_t *list, const char *member, const char *value) {
    size_t at = 0;
    while (at < json_array_size(list) && !evd_recovery_is(json_array_get(list, at), member, value))
        at++;
    return json_array_get(list, at);
}

#endif
