/*
 * A loopback TCP proxy in front of the test server. It can lose a response after the server has run the command, which
 * failCommand cannot. It runs until the test's process exits.
 */
#ifndef EVIDENCED_TESTS_MONGODB_PROXY_H
#define EVIDENCED_TESTS_MONGODB_PROXY_H

#include <stdbool.h>

enum proxy_loss { PROXY_REQUEST, PROXY_RESPONSE };

/** Start it and point MONGODB_URI at it. */
void proxy_start(void);

/** Close the connection in place of the request or response of the nth transaction command from now, counted from 1. */
void proxy_drop(enum proxy_loss loss, unsigned nth);

/** Delay the response to the nth transaction command from now. */
void proxy_delay(unsigned nth, int duration_ms);

/** Cancel proxy_drop. Returns whether the message had been dropped. */
bool proxy_stop_dropping(void);

#endif
