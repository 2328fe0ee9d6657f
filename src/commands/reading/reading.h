/* What the commands and views of a model's second reading share. */
#ifndef EVIDENCED_SRC_COMMANDS_READING_READING_H
#define EVIDENCED_SRC_COMMANDS_READING_READING_H

#include "commands/support.h"
#include "evidenced/workflow/readings.h"
#include "evidenced/workflow/study_update.h"

#define EVD_MODEL_RUN_PATH "/v1/projects/{project}/model-runs/{run}"

/* The run that a path names. */
struct evd_path_run {
    const struct evd_model_run *run; /* NULL if there is none */
    const struct evd_workflow *workflow;
};

/** Also fetches what the caller has named so far. */
void evd_path_run_read(struct evd_call *call, struct evd_path_run *at);

/** NotFound, or StaleBase if the criteria have changed since the run began. */
struct evd_outcome evd_path_run_refuse(struct evd_call *call, const struct evd_path_run *at);

#endif
