/* The members and their names, which are in a dump's last block. */
#ifndef EVIDENCED_SRC_COMMANDS_DUMP_PEOPLE_H
#define EVIDENCED_SRC_COMMANDS_DUMP_PEOPLE_H

#include "commands/project/members.h"
#include "evidenced/formats/dump/members.h"

struct evd_loaded_people {
    struct evd_membership **members;
    size_t member_count;
    struct evd_stored_people {
        const struct evd_person *of_account, *original;
        const struct evd_account *account; /* only in a dry run */
    } * stored;                            /* parallel to `members` */
    struct evd_outcome outcome;            /* of evd_members_load */
};

/** Changes the block's memberships in place. */
void evd_loaded_people_read(struct evd_loaded_people *people, struct evd_call *call, const struct evd_dump_block *block,
                            const struct evd_member_load *load);

/** For a dry run: reads the members' accounts, and changes no membership. */
void evd_loaded_people_preview_read(struct evd_loaded_people *people, struct evd_call *call,
                                    const struct evd_dump_block *block);
struct evd_dump_preview *evd_loaded_people_preview(const struct evd_loaded_people *people, struct evd_call *call,
                                                   const struct evd_dump_block *block);

/** Writes the names and each account's entry for the project, but not the memberships. */
void evd_loaded_people_write(const struct evd_loaded_people *people, struct evd_call *call,
                             const struct evd_dump_block *block, const struct evd_project *project);

#endif
