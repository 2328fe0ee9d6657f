/*
 * The home map: the nodes that take part in cluster locks, and which of them arbitrates each key.
 */
#ifndef EVIDENCED_LOCKS_HOME_MAP_H
#define EVIDENCED_LOCKS_HOME_MAP_H

#include "evidenced/locks/lock.h"

enum {
    EVD_LOCK_PROTOCOL = 1, /* covers the frames and the rendezvous hash */
    EVD_HOME_MAX_NODES = 16,
    EVD_HOME_NAME_BYTES = 63,
    EVD_HOME_HOST_BYTES = 253
};

struct evd_home_address {
    char host[EVD_HOME_HOST_BYTES + 1], port[6];
};

struct evd_home_map {
    int64_t generation; /* 0: no map */
    int64_t delegation_ms;
    int count;
    struct evd_home {
        char name[EVD_HOME_NAME_BYTES + 1];
        struct evd_home_address address;
    } nodes[EVD_HOME_MAX_NODES];
};

/** 1 to 63 lower-case letters, digits, dots and hyphens, starting with a letter or digit. */
bool evd_home_name_is_valid(struct evd_text name);

/** Parses `HOST:PORT`; an IPv6 address is in brackets. */
bool evd_home_address_parse(struct evd_text text, struct evd_home_address *ret_address);

/** Sets the nodes from `NAME=HOST:PORT,...`. Returns NULL, or a static error message. */
const char *evd_home_map_parse(struct evd_home_map *map, struct evd_text nodes);

/** The index of the named node, or -1. */
int evd_home_map_find(const struct evd_home_map *map, struct evd_text name);

/** The index of the key's home, by rendezvous hashing. The map must not be empty. */
int evd_home_map_route(const struct evd_home_map *map, const struct evd_lock_key *key);

/** Covers the protocol version and all that arbitration depends on. Nodes cooperate only if their digests are equal. */
evd_uuid evd_home_map_digest(const struct evd_home_map *map);

#endif
