/* The uploaded file, read and planned once for a call, and the report on it. */
#ifndef SYNTHESIS_COMMANDS_PROJECT_IMPORT_SOURCE_H
#define SYNTHESIS_COMMANDS_PROJECT_IMPORT_SOURCE_H

#include "commands/import/import_file.h"
#include "evidenced/synthesis/commands/bodies.h"
#include "evidenced/synthesis/domain/imported/project.h"

/* The stages of an imported project. */
enum { EVD_IMPORTED_SCREENING, EVD_IMPORTED_FULL_TEXT, EVD_IMPORTED_EXTRACTION, EVD_IMPORTED_STAGES };

extern const struct evd_parameter evd_parameter_imported_name, evd_parameter_imported_file_name,
    evd_parameter_imported_answers, evd_parameter_imported_min_level;

/* A command whose body is the file. */
#define EVD_REVIEW_FILE_COMMAND(command_name, command_path)                                                            \
    .name = (command_name), .method = EVD_COMMAND_POST, .path = (command_path), .needs = EVD_CAN_NOTHING,              \
    .query = EVD_QUERY(&evd_parameter_imported_name, &evd_parameter_imported_file_name,                                \
                       &evd_parameter_imported_answers, &evd_parameter_imported_min_level, &evd_parameter_encoding),   \
    .references = true, .takes_import_line = true, .body_limit_bytes = EVD_IMPORTED_FILE_BYTES,                        \
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED), .parse = evd_review_source_parse

enum { EVD_IMPORTED_MODEL_ARENA, EVD_IMPORTED_SCRATCH_ARENA }; /* of call->parts.arenas */

/* call->parts.state. */
struct evd_review_source {
    struct evd_text name, file_name;
    const struct evd_imported_choice *choices;
    size_t choice_count;
    const struct json_t *recipes; /* NULL: none were sent */
    bool is_read;
    struct evd_outcome refusal; /* of a file that cannot be read; the rest is then unset */
    const struct evd_form_templates *templates;
    const struct evd_imported_project *project;
    /* A copy in the call's arena, made before a version is saved: that overwrites the templates and the project. */
    struct evd_project_import_report *report;
    bool version_lacks_memory;
};

/** Sets the call's project and its source, which is not read yet. Malformed for a wrong line or `answers`. */
struct evd_outcome evd_review_source_parse(struct evd_call *call);

/** For a read step: reads the file, as a long read, unless that is done. */
void evd_review_source_read(struct evd_call *call);

/** Sets the source's templates and project, in the model's arena. */
void evd_review_source_plan(struct evd_call *call, const struct evd_imported_review *review,
                            struct evd_review_source *source);

/** Malformed, with the open questions or the obstacle, unless the file can be imported. */
struct evd_outcome evd_review_source_refuse_unready(const struct evd_review_source *source, struct evd_arena *arena);

/** Without the time of the import. Borrows from the source. */
struct evd_project_origin evd_review_source_origin(const struct evd_review_source *source);

struct evd_name evd_origin_status_of(const struct evd_imported_study *study);

/** The report of a preview has the questions and tables. That of an import has the ids of the analyses. */
struct evd_project_import_report *evd_review_source_report(const struct evd_review_source *source, bool is_preview,
                                                           struct evd_arena *arena);

/** What the project keeps of the report. Borrows from the source. */
struct evd_import_details *evd_review_source_details(const struct evd_review_source *source, struct evd_arena *arena);

#endif
