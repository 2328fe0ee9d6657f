/*
 * What the verbs that change forms, profiles and stages share.
 */
#ifndef EVIDENCED_SRC_CTL_DEFINITION_H
#define EVIDENCED_SRC_CTL_DEFINITION_H

#include "base.h"
#include "body.h"

/* A verb in a project with exactly `count` operands of one kind. */
#define EVD_CTL_PROJECT_VERB(verb, synopsis, kind, count, optional, required)                                          \
    .name = (verb), .operands = (synopsis), .operand = EVD_CTL_OPERAND_##kind, .least = (count), .most = (count),      \
    .takes = (optional) | (required) | EVD_CTL_TAKES(PROJECT), .needs = (required) | EVD_CTL_TAKES(PROJECT)

#define EVD_CTL_POLICY_OPTIONS                                                                                         \
    (EVD_CTL_TAKES(POLICY) | EVD_CTL_TAKES(UPDATE_INCOMPLETE) | EVD_CTL_TAKES(OVERRIDE_EARLIER) |                      \
     EVD_CTL_TAKES(ASK_ADDITIONS) | EVD_CTL_TAKES(NO_ADDITIONS))

static inline const char *evd_ctl_operand_id(struct evd_ctl *ctl) {
    return evd_ctl_canonical_id(ctl, ctl->operands[0]);
}

#define EVD_CTL_STAGE_BASE "the settingsVersion that `stage show` prints"

/**
 * The base for publishing the form or profile at `path`: --base. Without it, the current version will do for a first
 * publication, which replaces nothing, and with --preview-digest, which fixes the version too.
 */
enum evd_ctl_exit evd_ctl_publication_base(struct evd_ctl *ctl, enum evd_ctl_path path, const char *id,
                                           json_int_t *ret_base);

/** Send a command and print the id in its receipt. Takes `body`. */
enum evd_ctl_exit evd_ctl_post(struct evd_ctl *ctl, enum evd_ctl_path path, const char *id, json_t *body);

/** Get a list that has no pages: print its items as a table, then its other members. */
enum evd_ctl_exit evd_ctl_show_items(struct evd_ctl *ctl, struct evd_ctl_call call,
                                     const struct evd_ctl_column *columns, size_t count);

/** Begin an operation, or GET one, follow it to its end and print its result. Takes `body`; NULL for none. */
enum evd_ctl_exit evd_ctl_follow(struct evd_ctl *ctl, enum evd_ctl_path path, const char *id, json_t *body);

/** Publish with the policy options, print the receipt's `member`, and follow the operation if there is one. */
enum evd_ctl_exit evd_ctl_publish(struct evd_ctl *ctl, enum evd_ctl_path path, const char *id, json_int_t base_version,
                                  const char *member);

#endif
