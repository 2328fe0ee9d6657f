/*
 * The router maps a request's path to commands.
 *
 * Built once from the command table and immutable from then on; a match visits one tree node for each segment and
 * allocates nothing. A parameter ({project}, {study}, …) is a whole segment and always a UUID, in upper or lower case;
 * a literal segment takes precedence over a parameter.
 */
#ifndef EVIDENCED_API_ROUTER_H
#define EVIDENCED_API_ROUTER_H

#include "evidenced/runtime/call.h"

#include <stddef.h>

struct evd_router;

enum { EVD_ROUTE_METHODS = EVD_COMMAND_DELETE + 1 };

struct evd_route {
    const struct evd_command *commands[EVD_ROUTE_METHODS]; /* by enum evd_command_method; NULL: method not allowed */
    size_t numbers[EVD_ROUTE_METHODS];                     /* their indexes in the command table */
    struct evd_ids ids;                                    /* the ids in the path; the others are nil */
    const char *path;                                      /* the template */
    const char *allow; /* the `Allow` header, such as "GET, HEAD, OPTIONS"; owned by the router */
};

/* The `Allow` header that lists every method. */
#define EVD_ROUTE_ALLOW_ALL "GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS"

/** Builds the router from the commands that have a path, and borrows them for its life. Aborts if memory runs out, or
 * if a template is invalid, names an unknown parameter or clashes with another. Such a bug shows at every start. */
struct evd_router *evd_router_new(const struct evd_command *const *commands, size_t count);

/** Accepts NULL. */
void evd_router_free(struct evd_router *router);

/** Returns false if no command has this path (404). Otherwise the route holds the command for each method. */
bool evd_router_find(const struct evd_router *router, struct evd_text path, struct evd_route *ret_route);

#endif
