/* For verbs that show a view, print a request as a file to edit, and send that file. */
#ifndef EVIDENCED_SRC_CTL_JSON_FILE_H
#define EVIDENCED_SRC_CTL_JSON_FILE_H

#include "body.h"

/** Get a view, and print it as JSON if that was asked for, or else with `show`. */
enum evd_ctl_exit evd_ctl_get(struct evd_ctl *ctl, enum evd_ctl_path path, const char *id,
                              enum evd_ctl_exit (*show)(struct evd_ctl *, json_t *));

/** Takes the request. */
enum evd_ctl_exit evd_ctl_print_file(struct evd_ctl *ctl, json_t *request);

/** Send the file as a command, and print the id in its receipt. */
enum evd_ctl_exit evd_ctl_post_file(struct evd_ctl *ctl, enum evd_ctl_path path, const char *id, const char *file);

#endif
