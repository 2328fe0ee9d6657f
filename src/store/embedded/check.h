/*
 * Checks read a store or a copy from the disk, past RocksDB's cache and the kernel's, and write nothing to it.
 *
 *   check.c      a whole copy: a new backup, or one that is checked or restored
 *   tables.c     the database's checksums, through a read-only handle
 *   inventory.c  the list of a backup's files
 *   scrub.c      an open store, in pages
 *   damage.c     what was found in an open store, until it is repaired
 *
 * Functions that return false have set the check's `status` and `message`.
 */
#ifndef EVIDENCED_STORE_EMBEDDED_CHECK_H
#define EVIDENCED_STORE_EMBEDDED_CHECK_H

#include "files.h"

#define EVD_CONTENT_PREFIX  EVD_FILES_DIRECTORY "/"
#define EVD_DATABASE_DAMAGE "database" /* in place of a file's name, for any of RocksDB's files */

struct evd_disk_check {
    const char *directory;
    enum evd_store_status status; /* CORRUPT: damage. UNAVAILABLE, FULL: the check itself failed */
    char message[EVD_DAMAGE_MESSAGE_BYTES];
    const struct evd_embedded *yields_to; /* the check pauses while this store is committing; NULL: it never pauses */
    uint64_t commits_seen;
    size_t unpaced_bytes;
    int64_t resumed_us;    /* monotonic, when the last pause ended; 0 before the first */
    int64_t busy_until_us; /* monotonic: the store counts as committing until then */
};

/** Records a failure in the check, and returns false. Paths in the message become relative to the check's directory. */
__attribute__((format(printf, 3, 4))) bool evd_disk_check_fail(struct evd_disk_check *check,
                                                               enum evd_store_status status, const char *format, ...);
/** Records the errno of a failed read of this file as the check's failure, and returns false. */
bool evd_disk_check_fail_read(struct evd_disk_check *check, const char *name);
/** Records a RocksDB error message as the check's failure, and returns false. */
bool evd_disk_check_fail_database(struct evd_disk_check *check, const char *error);
/** Counts bytes that were read, and pauses when needed to yield to commits. False: the store is stopping. */
bool evd_disk_check_pace(struct evd_disk_check *check, size_t size_bytes);

/** Computes a file's SHA-256 in hex. Here and below, `name` is relative to the check's directory. */
bool evd_disk_check_hash(struct evd_disk_check *check, const char *name, char ret_digest[EVD_DIGEST_TEXT_BYTES + 1]);
/** Checks a file's size and SHA-256. With a NULL `digest`, only its size. */
bool evd_disk_check_file(struct evd_disk_check *check, const char *name, int64_t size_bytes, const char *digest);
void evd_digest_format(const struct evd_sha256_running *running, char ret_digest[EVD_DIGEST_TEXT_BYTES + 1]);
/** Returns the SHA-256 within a full text's file name. */
const char *evd_content_digest(const char *name);

struct evd_copy {
    const struct evd_file_layout *layout;
    /* For a new checkpoint: the sequence number that it must reach, and the total size of its tables. Otherwise 0.
     * RocksDB would not report a truncated log, which looks like a crash. */
    uint64_t least_sequence, table_bytes;
    /* Called for each full text that a study has. `damage`: NULL if it is intact. */
    void (*visit)(void *self, const char *name, int64_t size_bytes, const char *damage);
    void *self;
};

/** Opens a copy, and reads all its records, index entries and full texts. Damaged full texts do not make it fail. */
bool evd_copy_check(struct evd_disk_check *check, const struct evd_copy *copy);

struct evd_tables {
    struct evd_database_options options;
    struct evd_database database;
};

struct evd_table_range {
    enum evd_family family;
    uint8_t prefix[EVD_INDEX_HEAD_BYTES];
    size_t prefix_bytes;
};

/** Opens the database read-only, and replays in memory the write-ahead logs in the directory `logs`. On failure there
 * is nothing to close. */
bool evd_tables_open(struct evd_tables *tables, struct evd_disk_check *check, const char *logs);
void evd_tables_close(struct evd_tables *tables);
/** Reads the range from the cursor on, until *budget_bytes is used up. Leaves the cursor empty if the range ends. */
bool evd_tables_read(const struct evd_tables *tables, struct evd_disk_check *check, struct evd_table_range range,
                     struct evd_disk_cursor *cursor, int64_t *budget_bytes);
/** Does the manifest list tables of this total size? */
bool evd_tables_have_size(const struct evd_tables *tables, struct evd_disk_check *check, uint64_t size_bytes);
/** The sum of one of RocksDB's properties over all families. */
uint64_t evd_database_total(const struct evd_database *database, const char *property);
/** A number that rises with each flush and compaction. */
uint64_t evd_database_version(const struct evd_database *database);

struct evd_inventory {
    FILE *file;
    size_t count;
    struct evd_sha256_running digest;
    uint64_t table_bytes;
};

/** Starts the inventory of a new checkpoint with the database's files. Call evd_inventory_close in any case. */
bool evd_inventory_open(struct evd_inventory *inventory, struct evd_disk_check *check);
void evd_inventory_add_content(struct evd_inventory *inventory, const char *name, int64_t size_bytes, bool is_intact);
/** Finishes and syncs the inventory. Also returns false if the check has failed meanwhile. */
bool evd_inventory_close(struct evd_inventory *inventory, struct evd_disk_check *check);
/** Compares a copy with its inventory. For full texts it compares only the sizes. */
bool evd_inventory_check(struct evd_disk_check *check);

/** Checks the open store's manifest, or all of its database, and records or clears its damage. False: it is damaged. */
bool evd_scrub_database(struct evd_embedded *store, bool reads_tables, char ret_message[EVD_DAMAGE_MESSAGE_BYTES]);
/** Reads the next page of a project's data from the disk, as the first stage of an audit. Sets audit->has_read_disk
 * after the last page. Damage ends the audit and sets audit->damage. */
enum evd_store_status evd_scrub_project(const struct evd_session *session, evd_uuid project,
                                        struct evd_index_audit *audit);

/** Counts one more damaged file. Only the first message is kept. */
void evd_damage_add(struct evd_damage *damage, const char *message);

/** Stores a finding of damage. `name` is a full text's name or path, or EVD_DATABASE_DAMAGE. */
void evd_damage_record(const struct evd_embedded *store, const char *name, const char *message);
void evd_damage_clear(const struct evd_embedded *store, const char *name);
bool evd_damage_is_recorded(const struct evd_embedded *store, const char *name);

#endif
