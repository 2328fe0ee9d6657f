/* What an effect table leaves out, for the person who exported it. */
#ifndef EVIDENCED_SRC_CTL_LEFT_OUT_H
#define EVIDENCED_SRC_CTL_LEFT_OUT_H

#include "ask.h"

/** Name it on standard error, from left-out.csv at the table's cut. Says so if that cannot be read. */
void evd_ctl_report_left_out(struct evd_ctl *ctl, const struct evd_ctl_answer *effects);

#endif
