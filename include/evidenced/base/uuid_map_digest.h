#ifndef EVIDENCED_BASE_UUID_MAP_DIGEST_H
#define EVIDENCED_BASE_UUID_MAP_DIGEST_H

#include "evidenced/base/uuid_map.h"

/** A digest of the map's keys, whatever the order in which they were put. Nil for a map without any. */
evd_uuid evd_uuid_map_digest(const struct evd_uuid_map *map);

#endif
