/*
 * The access log: a file in the data directory with a line for each loss of access. It is outside the store, so it
 * outlives a restore and shows what the backup lacks. It holds only ids.
 */
#ifndef EVIDENCED_RUNTIME_ACCESS_LOG_H
#define EVIDENCED_RUNTIME_ACCESS_LOG_H

#include "evidenced/domain/people/access_loss.h"

#define EVD_ACCESS_LOG "access-losses"

struct evd_call;

/** After derive: the lines for the call's writes, in the attempt's arena. Usually empty. */
struct evd_text evd_access_log_lines(struct evd_call *call);

/** Appends lines durably, and creates the file if need be. False, with errno, on failure. */
bool evd_access_log_append(const char *data_directory, struct evd_text lines);

/** False for anything but a whole line, such as one that a full disk cut. */
bool evd_access_log_parse(const char *line, struct evd_access_loss *ret_loss);

/** As in the file: "disabled", "removed", and so on. */
const char *evd_access_loss_name(enum evd_access_loss_kind kind);

#endif
