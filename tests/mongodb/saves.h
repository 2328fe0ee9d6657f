/*
 * A project on the test server, and numbered Saves in it. Each number has its own session and idempotency key.
 */
#ifndef EVIDENCED_TESTS_MONGODB_SAVES_H
#define EVIDENCED_TESTS_MONGODB_SAVES_H

#include "../support/extraction.h"
#include "server.h"

extern struct house house;

void saves_open(void);
void saves_open_with(unsigned workers, unsigned questions);
void saves_close(void);

struct reply saves_send(unsigned number);
size_t saves_version_count(unsigned number);

/** Retry as a client would after the reply `first`, which this takes. Asserts one version and a replayable receipt. */
void saves_assert_once(unsigned number, struct reply first);

/** Interrupt each call of a Save in turn, the commit included. `disarm` returns whether the Save had an nth call. */
void saves_interrupt_each_call(void (*arm)(unsigned nth), bool (*disarm)(void));

#endif
