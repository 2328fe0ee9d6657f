/*
 * Raises a store of an older format to the floor's, after a checkpoint. The other steps follow it, and decide by what
 * the store holds, so they resume after a crash.
 *
 * Needed for stores of releases up to 0.8.0, and for one that 0.9.0 has not activated.
 */
#include "store/embedded/checkpoint.h"
#include "store/embedded/files.h"

#include "evidenced/base/crash.h"
#include "evidenced/base/limits.h"

/* Is there disk space to migrate format 4's chunks? Checked before the format is raised, so the older release can still
 * run. */
static bool has_room_to_migrate(struct evd_embedded *store, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    const struct evd_database *database = &store->database;
    uint64_t chunk_bytes = 0;
    if (database->families[EVD_FAMILY_CHUNKS] == NULL) return true;
    (void)rocksdb_property_int_cf(database->base, database->families[EVD_FAMILY_CHUNKS], "rocksdb.live-sst-files-size",
                                  &chunk_bytes);
    uintmax_t needed_mib = (chunk_bytes + EVD_LIMIT_STORE_FREE_BYTES) / EVD_MIB;
    uintmax_t free_mib = evd_space_on_disk(&store->space) / EVD_MIB;
    return chunk_bytes == 0 || free_mib >= needed_mib ||
           EVD_REFUSE(
               ret_error,
               "The upgrade copies the full texts in %.200s into files. It needs %ju MiB of free disk space, and "
               "there are %ju. The previous release can still open the store.",
               store->directory, needed_mib, free_mib);
}

/* An open database could compact its tables during the copy. */
static bool make_checkpoint(struct evd_embedded *store, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    if (store->checkpoint.directory == NULL) return true;
    evd_database_close(&store->database);
    return evd_checkpoint_make(store, ret_error) &&
           evd_database_open(&store->database, &store->options, store->directory, false, ret_error);
}

bool evd_format_raise_to_floor(struct evd_embedded *store, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    if (store->format >= EVD_EMBEDDED_FLOOR_FORMAT) return true;
    if (!has_room_to_migrate(store, ret_error) || !make_checkpoint(store, ret_error) ||
        !evd_database_write_format(&store->database, &store->options, EVD_EMBEDDED_FLOOR_FORMAT, store->directory,
                                   ret_error))
        return false;
    EVD_CRASH_POINT(FORMAT_RAISED);
    store->format = EVD_EMBEDDED_FLOOR_FORMAT;
    return true;
}
