/* How the latest backups ended. It is kept in the data directory, because a store that fails cannot record that. */
#ifndef EVIDENCED_METRICS_BACKUPS_H
#define EVIDENCED_METRICS_BACKUPS_H

#include "evidenced/base/text.h"

enum { EVD_BACKUP_FAILURE_BYTES = 512 };

struct evd_backup_history {
    int64_t succeeded_ms; /* wall clock; 0: none is recorded */
    int64_t failed_ms;    /* 0: none has failed since */
    char failure[EVD_BACKUP_FAILURE_BYTES];
};

/** Zero where nothing is recorded, or if `data_directory` is NULL. */
struct evd_backup_history evd_backup_history_read(const char *data_directory);

/** Records a backup that has just ended; an empty `failure` is a success. False if that could not be written. */
bool evd_backup_history_record(const char *data_directory, struct evd_text failure);

#endif
