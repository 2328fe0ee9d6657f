/*
 * The web console's files, read once at start-up and served from memory below /app/.
 * Their names are fixed, and the guide's are listed at start-up,
 * so a request's path never reaches the file system.
 */
#ifndef EVIDENCED_API_CONSOLE_H
#define EVIDENCED_API_CONSOLE_H

#include <stddef.h>

struct evd_config;
struct evd_console;

/**
 * Load the files and derive the sign-in settings and the Content-Security-Policy. Copies from `config`.
 *
 * Returns NULL and a message when the configuration names a directory that cannot be read, or an issuer that browsers
 * cannot sign in at. A console that is off or not installed is no error: it responds with 404.
 */
struct evd_console *evd_console_open(const struct evd_config *config, char *ret_error, size_t error_bytes);

/** Accepts NULL. */
void evd_console_close(struct evd_console *console);

#endif
