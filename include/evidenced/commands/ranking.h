/* The internal commands of the trainer of priority screening. Each takes the named struct as its `request`. */
#ifndef EVIDENCED_COMMANDS_RANKING_H
#define EVIDENCED_COMMANDS_RANKING_H

#include "evidenced/domain/screening/ranking.h"
#include "evidenced/runtime/command.h"

enum { EVD_RANKING_PAGE = 250 };

struct evd_ranked_stages {
    evd_uuid *items; /* in the call's arena */
    size_t count;
};

/** A job. Its state is an evd_ranked_stages: the priority stages, and a former one whose queue is not empty. */
extern const struct evd_command evd_list_ranked_stages;

struct evd_ranking_page {
    evd_uuid stage;
    bool scans;        /* read the studies after the next two, instead of the queue */
    int64_t after_key; /* its `added_at` */
    evd_uuid after_study;

    /* Set by the command, and valid until its call is done. */
    const struct evd_stage_rules *rules; /* NULL: no such stage, or random order */
    const struct evd_ranking *ranking;
    const struct evd_project *project;
    const struct evd_profile_version *profile;
    const struct evd_ranking_change *const *changes; /* NULL for a scan; else one for each study */
    const struct evd_study *const *studies;
    const struct evd_ranking_row *rows; /* one for each study */
    size_t count;
};

/** Reads an evd_ranking_page. */
extern const struct evd_command evd_read_ranking_page;

struct evd_ranking_update {
    const struct evd_ranking_page *page;
    size_t done;                       /* the first so many of its changes are deleted */
    const struct evd_ranking *ranking; /* NULL: only delete */
    const struct evd_text *candidates; /* NULL: keep the head */
};

/** Stores an evd_ranking_update. StaleBase: the ranking has changed since the page was read, or its stage is gone. */
extern const struct evd_command evd_update_ranking;

#endif
