/* A dump's members, and the OLD=NEW links that a load is given for them. */
#ifndef EVIDENCED_FORMATS_DUMP_MEMBERS_H
#define EVIDENCED_FORMATS_DUMP_MEMBERS_H

#include "evidenced/domain/outcome.h"
#include "evidenced/formats/dump/dump.h"

/** The block's decoded memberships, in an array in the arena. Returns their count. */
size_t evd_dump_block_members(const struct evd_dump_block *block, struct evd_arena *arena,
                              struct evd_membership ***ret_members);

enum { EVD_LOAD_LINKS = EVD_LIMIT_QUERY_PARAMETERS - 4 };

struct evd_member_load {
    const struct evd_text *links; /* each OLD=NEW or OLD=none */
    size_t link_count;
    bool keeps_roles;      /* of the members that `links` does not name, too */
    bool is_always_strict; /* the store's level makes every project strict */
    int64_t now_ms;
};

/**
 * Changes a dump's members into those of the loaded project, which is strict. Malformed for a link that is unreadable,
 * repeated or of no member. Refused if an account would have two members, or a shared id would get a role that no link
 * asks for.
 */
struct evd_outcome evd_members_load(struct evd_membership *const *members, size_t count,
                                    const struct evd_member_load *load, struct evd_arena *arena);

#endif
