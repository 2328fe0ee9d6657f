/*
 * What systemd hands to a service and wants to be told: sd_listen_fds(3), sd_notify(3), sd_watchdog_enabled(3).
 *
 * Spoken without its library: the protocol is three variables and a datagram, documented as stable, and podman and
 * others speak it too; the library would bring compression and cryptography into a process that needs none of it.
 * All of it does nothing where nobody asked.
 */
#ifndef EVIDENCED_HTTP_SYSTEMD_H
#define EVIDENCED_HTTP_SYSTEMD_H

#include <stdint.h>

enum { EVD_SYSTEMD_WHERE_BYTES = 16, EVD_SYSTEMD_STATE_BYTES = 256 };

/**
 * The listening socket that was handed to this process, as evd_listener_open takes it: `fd:3`; empty when there is
 * none. False when there are more than one: nobody said which of them is for what.
 */
bool evd_systemd_socket(char ret_where[EVD_SYSTEMD_WHERE_BYTES]);

/**
 * Tell the state, lines such as `READY=1`; of more than EVD_SYSTEMD_STATE_BYTES the rest is cut off. Waits up to a
 * second for somebody to take it. True when it was taken, or nobody asked; false, and errno, when it was not.
 */
bool evd_systemd_tell(const char *format, ...) __attribute__((format(printf, 1, 2), warn_unused_result));

/** How often `WATCHDOG=1` must be told for this process not to be killed, in milliseconds; 0: nobody waits for it. */
uint64_t evd_systemd_watchdog_ms(void);

#endif
