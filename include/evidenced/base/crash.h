/*
 * Crash points: named places at which a test build kills its own process, to prove what survives.
 *
 * `EVIDENCED_CRASH_AT=point[:n]` ends the process with SIGKILL when the point is passed for the n-th time (default
 * 1). In other builds the macro is nothing.
 */
#ifndef EVIDENCED_BASE_CRASH_H
#define EVIDENCED_BASE_CRASH_H

#define EVD_CRASH_POINTS(X)                                                                                            \
    X(ATTEMPT_REGISTERED, "attempt-registered", "the attempt is registered in flight, nothing was read")               \
    X(SNAPSHOT_READ, "snapshot-read", "the snapshot was read, nothing was decided")                                    \
    X(DERIVED, "derived", "the write set is ready, nothing was sent to the store")                                     \
    X(COMMIT_BEFORE, "commit-before", "the store holds the whole batch in memory, nothing is in its log")              \
    X(COMMIT_AFTER, "commit-after", "the store's log is synced, the caller does not know yet")                         \
    X(COMMIT_KNOWN, "commit-known", "the runtime knows of the commit, the lane is still held")                         \
    X(ANSWER_BEFORE, "answer-before", "the receipt is ready, no byte of it was sent")                                  \
    X(TAKEN_OVER, "taken-over", "an operation of an earlier start was taken over, nothing was done for it")            \
    X(STEP_CHOSEN, "step-chosen", "the next step of an operation is known, nothing of it was run")                     \
    X(STEP_ANSWERED, "step-answered", "a step of an operation took effect, nothing has followed from it")              \
    X(CHECKPOINT_COPIED, "checkpoint-copied", "an upgrade's checkpoint has its files, but not its name")               \
    X(CHECKPOINT_MADE, "checkpoint-made", "an upgrade's checkpoint is whole, the store has its old format")            \
    X(FORMAT_RAISED, "format-raised", "the store has its new format, nothing was migrated")                            \
    X(INDEX_WRITTEN, "index-written", "a batch of an index build is stored")                                           \
    X(CHECKPOINT_RETIRED, "checkpoint-retired", "a checkpoint has lost its name, but none of its files")

enum evd_crash_point {
#define EVD_CRASH_ENUM(id, name, what) EVD_CRASH_##id,
    EVD_CRASH_POINTS(EVD_CRASH_ENUM)
#undef EVD_CRASH_ENUM
        EVD_CRASH_COUNT
};

/** `attempt-registered`, … */
const char *evd_crash_point_name(enum evd_crash_point point);
const char *evd_crash_point_meaning(enum evd_crash_point point);

#ifdef EVD_TEST
void evd_crash_point_pass(enum evd_crash_point point);
#define EVD_CRASH_POINT(id) evd_crash_point_pass(EVD_CRASH_##id)
/** While muted, this thread passes no crash point: background work must not use up the one a test chose. */
void evd_crash_points_mute(bool muted);
bool evd_crash_point_is_armed(void);
#else
#define evd_crash_point_is_armed()   false
#define evd_crash_points_mute(muted) ((void)0)
#define EVD_CRASH_POINT(id)          ((void)0)
#endif

#endif
