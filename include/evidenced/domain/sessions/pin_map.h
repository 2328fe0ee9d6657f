/*
 * Pin maps as stored: a version's pins, and for each the revision pack that holds its revision.
 *
 * Pure.
 */
#ifndef EVIDENCED_DOMAIN_PIN_MAP_H
#define EVIDENCED_DOMAIN_PIN_MAP_H

#include "evidenced/domain/sessions/pins.h"
#include "evidenced/records/dictionary.h"

/* Where the revision is that a new version pins at a context. */
struct evd_pin_pack {
    evd_uuid context, pack; /* pack nil: the revision is a record of its own */
};

/**
 * The map of `pins`, without an id. A pin that `base` has too keeps its pack; any other gets the one that `packs` gives
 * for its context, or none. Packs that no pin needs any more are left out. Borrows `pins`.
 *
 * base    NULL, or a map whose packs are valid
 * packs   in any order, each context once and among the pins; the map is smallest when equal packs are adjacent
 */
struct evd_pin_map evd_pin_map_of(struct evd_pins pins, const struct evd_pin_map *base,
                                  const struct evd_pin_pack *packs, size_t pack_count, struct evd_arena *arena);

/** False when the map's packs do not fit its pins: it is corrupt. */
bool evd_pin_map_has_valid_packs(const struct evd_pin_map *map);

/** The pack of a pin, which points into the map's own pins. Nil when it has none, or the map is corrupt. */
evd_uuid evd_pin_map_pack(const struct evd_pin_map *map, const struct evd_pin *pin);

#endif
