/*
 * Form files as people write them, converted to the API's request.
 */
#ifndef EVIDENCED_SRC_CTL_FORM_FILE_H
#define EVIDENCED_SRC_CTL_FORM_FILE_H

#include "file.h"

/** Also accepts numbers for `min` and `max`, and the output of `form show --json`. The body is in ctl's arena. */
enum evd_ctl_exit evd_ctl_form_file_read(struct evd_ctl *ctl, const char *path, struct evd_text *ret_body);

#endif
