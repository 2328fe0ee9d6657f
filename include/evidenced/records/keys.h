/*
 * Natural keys: the ids of records that exist once for what they are about. Hashed, so that uniqueness is by key.
 */
#ifndef EVIDENCED_RECORDS_KEYS_H
#define EVIDENCED_RECORDS_KEYS_H

#include "evidenced/base/uuid.h"

#include <stdint.h>

/** The one record of its kind. */
evd_uuid evd_service_id(void);

evd_uuid evd_project_id(evd_uuid caller, evd_uuid command_id);
evd_uuid evd_membership_id(evd_uuid project, evd_uuid investigator);
evd_uuid evd_own_project_id(evd_uuid investigator, evd_uuid project);
evd_uuid evd_ledger_id(evd_uuid project, evd_uuid command_id);

/** A record that a command makes and that has no natural key of its own: the n-th of its type by that command. */
evd_uuid evd_made_id(const char *type, evd_uuid project, evd_uuid command_id, uint64_t n);

/** `sha256` is in lower-case hexadecimal. */
evd_uuid evd_file_content_id(evd_uuid project, struct evd_text sha256);
/** The ids of a content's chunks are adjacent, and ascend with `number`, which is below 65,536. */
evd_uuid evd_content_chunk_id(evd_uuid content, int64_t begun_at, int64_t number);

evd_uuid evd_form_version_id(evd_uuid project, evd_uuid form, int64_t seq);
evd_uuid evd_settings_version_id(evd_uuid project, evd_uuid stage, int64_t seq);
evd_uuid evd_form_session_id(evd_uuid project, evd_uuid study, evd_uuid form, evd_uuid author);

/** Of versions and revisions the command that made them is part, so that a store that was restored never gives an id of
 * what it lost to something else: whoever still shows the lost one is told that it is not there. */
evd_uuid evd_session_version_id(evd_uuid session, int64_t seq, evd_uuid command_id);

/** An author's head at a context (see domain/forms/answer.h) of a study. */
evd_uuid evd_author_head_id(evd_uuid project, evd_uuid study, evd_uuid author, evd_uuid context);
evd_uuid evd_first_head_page_id(evd_uuid project, evd_uuid study, evd_uuid author);
evd_uuid evd_overflow_head_page_id(evd_uuid first_page, unsigned number);
evd_uuid evd_revision_id(evd_uuid head, int64_t seq, evd_uuid command_id);

/** A pack of the revisions that a version wrote; they are numbered from 0. */
evd_uuid evd_revision_pack_id(evd_uuid session_version, int64_t number);

struct evd_text;
/** A copy of a draft: the same content of one session once. digest: of the content. */
evd_uuid evd_draft_copy_id(evd_uuid session, struct evd_text digest);
evd_uuid evd_exposure_id(evd_uuid session_version, evd_uuid revision);

/** An operation: a caller's key names it in its project. */
evd_uuid evd_operation_id(evd_uuid project, evd_uuid caller, evd_uuid key);
evd_uuid evd_import_batch_id(evd_uuid operation, uint64_t number);

/** The command id of an operation's step: the same step of the same phase is the same command, whoever runs it. */
evd_uuid evd_operation_step_id(evd_uuid operation, const char *phase, uint64_t number);

#endif
