/*
 * When projects were last changed, so that jobs can skip idle ones. Only a hint: projects share hash buckets, and news
 * of other daemons comes with their heartbeats. Times are monotonic, and 0 means never.
 */
#ifndef EVIDENCED_RUNTIME_ACTIVITY_H
#define EVIDENCED_RUNTIME_ACTIVITY_H

#include "evidenced/runtime/call.h"

enum { EVD_ACTIVITY_BUCKETS = 4096 };
enum evd_activity_scope { EVD_ACTIVITY_LOCAL, EVD_ACTIVITY_FLEET, EVD_ACTIVITY_SCOPES };

int64_t evd_activity_project_ms(const struct evd_runtime *runtime, enum evd_activity_scope scope, evd_uuid project);
int64_t evd_activity_any_ms(const struct evd_runtime *runtime, enum evd_activity_scope scope);

/** For a heartbeat: a bit for each bucket with local activity in that period, in the attempt's arena. Empty: none. */
struct evd_text evd_activity_encode(struct evd_call *call, int64_t period_ms);

/** Counts the buckets in another daemon's heartbeat as active now. */
void evd_activity_merge(struct evd_runtime *runtime, struct evd_text bits);

#endif
