/* Making changes to a directory durable. */
#ifndef EVIDENCED_BASE_DIRECTORY_H
#define EVIDENCED_BASE_DIRECTORY_H

/** False, with errno set: it cannot be opened or synced. */
bool evd_directory_sync(const char *path);

#endif
