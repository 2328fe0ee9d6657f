/*
 * The store calls of what a test asks, as text: a line each, `get study 1`. On a MongoDB the messages its driver sends
 * are watched too: one for each call, and one for a commit; any other fails the test.
 */
#ifndef EVIDENCED_TESTS_SUPPORT_CALLS_H
#define EVIDENCED_TESTS_SUPPORT_CALLS_H

#include "house.h"

/** Begin anew. One house at a time. */
void calls_watch(struct house *house);

/** All since, except the caller's account, which is in every first fetch; stop watching. Valid until the next
 * calls_watch. */
const char *calls_watched(struct house *house);

/** The same list whatever the numbers of records are: `get study`. */
void calls_without_numbers(const char *calls, char *out, size_t size);

#endif
