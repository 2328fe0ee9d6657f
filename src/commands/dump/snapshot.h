/*
 * A project's records at one instant, as blocks of a dump in a temporary file. The store's snapshot is then released,
 * however slowly the client reads. The content of files is immutable, so it is only listed.
 */
#ifndef EVIDENCED_SRC_COMMANDS_DUMP_SNAPSHOT_H
#define EVIDENCED_SRC_COMMANDS_DUMP_SNAPSHOT_H

#include "commands/support.h"
#include "evidenced/formats/dump/dump.h"

#include <stdio.h>

/* A block is loaded in one commit, and other commands wait behind a large one. */
enum { EVD_DUMP_TARGET_BYTES = 256 * 1024 };

struct evd_dumped_content {
    evd_uuid id;
    int64_t begun_at; /* differs if it was deleted and uploaded again */
};

struct evd_dump_snapshot {
    FILE *blocks, *contents;           /* `contents` holds struct evd_dumped_content; both are ready to be read */
    struct evd_dump_position position; /* after `blocks` */
    struct evd_buffer last_block;      /* not ended */
    bool is_out_of_space, has_backlog; /* failures; the second: too much queued work for the last block */
};

/** Empty, and released with the call's arena. */
struct evd_dump_snapshot *evd_dump_snapshot_new(struct evd_call *call);

/** A long read that replaces the snapshot's content. */
void evd_dump_snapshot_read(struct evd_dump_snapshot *snapshot, struct evd_call *call);

#endif
