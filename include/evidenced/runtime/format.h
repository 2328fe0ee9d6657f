/* The level of a store whose own format keeps older versions out (store/level.h). Only for the activation. */
#ifndef EVIDENCED_RUNTIME_FORMAT_H
#define EVIDENCED_RUNTIME_FORMAT_H

struct evd_call;

/** 0: the store's format has no level. */
int evd_call_format_level(const struct evd_call *call);

/** Raises the format durably, ahead of the attempt's commit, and the runtime's level with it. Does nothing where the
 * format has no level. Ends the attempt if the store fails. */
void evd_call_raise_format(struct evd_call *call, int level);

#endif
