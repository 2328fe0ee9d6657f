/*
 * Parses IP addresses and CIDR prefixes, and matches clients against them. An IPv4-mapped IPv6 address counts as IPv4.
 */
#ifndef EVIDENCED_SRC_HTTP_NETWORKS_H
#define EVIDENCED_SRC_HTTP_NETWORKS_H

#include "evidenced/base/text.h"
#include "evidenced/base/uuid.h"

#include <stddef.h>
#include <stdint.h>

/* An address prefix in IPv6 form. IPv4 is mapped into it. */
struct evd_network {
    uint8_t bytes[16];
    unsigned bits;
};

/** Parses `10.0.0.0/8`, `2001:db8::/32`, or a single address. False if the text is invalid. */
bool evd_network_parse(struct evd_text text, struct evd_network *ret_network);

/** Is the numeric address in one of the networks? False if it is not a valid address. */
bool evd_networks_contain(const struct evd_network *networks, size_t count, struct evd_text address);

/** The key under which an address is rate-limited: the IPv4 address, the IPv6 /64 prefix, or a hash of any other
 * text. */
evd_uuid evd_network_client(struct evd_text address);

#endif
