/*
 * The reads, refusals and writes that all commands which write a session version share: Save, Complete, Fix, Upgrade
 * and Withdraw. save.c explains the terms.
 */
#ifndef EVIDENCED_SRC_COMMANDS_SESSION_H
#define EVIDENCED_SRC_COMMANDS_SESSION_H

#include "commands/claim/claim.h"
#include "commands/draft/draft.h"
#include "commands/session/exposed.h"
#include "evidenced/base/sha256.h"
#include "evidenced/domain/forms/answer.h"
#include "evidenced/domain/forms/sharing.h"
#include "evidenced/domain/sessions/pins.h"
#include "evidenced/domain/sessions/session.h"
#include "evidenced/domain/studies/external.h"
#include "evidenced/workflow/answer_heads.h"
#include "evidenced/workflow/revisions.h"

/* One answer the request changes. */
struct evd_changed_answer {
    const struct evd_answer_change *asked;
    evd_uuid context, head_id;
    struct evd_sha256 digest;
    const struct evd_answer_head *head;            /* NULL if the question was never answered */
    const struct evd_annotation_revision *current; /* the head's revision; a Save reads it only for a stale answer */
    enum evd_answer_effect effect;
    struct evd_answer_head next; /* the head after a Save */
    evd_uuid pinned, pack;       /* the revision that the new version pins, and its pack */
};

/* What one attempt of a command on a session has read. */
struct evd_session_reads {
    const struct evd_study *study;
    const struct evd_form *form;
    const struct evd_form_session *session;
    const struct evd_session_draft *draft;
    const struct evd_pin_map *base_map;
    const struct evd_form_session_version *base_version;
    const struct evd_definition *definition;
    struct evd_published_forms readable;     /* the other forms on which the author could read a colleague's answers */
    enum evd_exposure_class by_messages;     /* of the author's own new version; otherwise none */
    enum evd_exposure_class of_late_answers; /* of a Save or Complete; otherwise none */
    const struct evd_stage **stages;         /* the stages that use the form, in the order of its list */
    size_t stage_count;
    const struct evd_form_summary *summary; /* the study's entry for the form, up to date; set with `update` */
    bool has_too_many_sessions;             /* known only if `summary` was recomputed */
    evd_uuid author, session_id;
    /* For a successor, the form version at which the leaver stopped; else 0. Set with `update`. */
    int64_t after_seq;
    evd_uuid session_study;           /* the study id in the session's keys; may be a merged study's */
    struct evd_draft_keeping keeping; /* the conflict copy to write on success or with DraftLeaseHeld */
    struct evd_pins base_pins;        /* the pins of `base_map`; empty if that is missing or corrupt */
    bool is_pinned;                   /* `base_map` exists and is valid */
    bool route_is_bound;
    struct evd_study_update *update;      /* NULL: the study, form or stage was not found */
    struct evd_outcome scopes, admission; /* why the form or its stages are closed, and why the author gets no slot */
    struct evd_admitting_settings *admitted_under; /* NULL when the reviewer already has a slot */
    struct evd_workload workload;                  /* read only where the stage limits unfinished studies */
    /* The request's answers, if `scopes` or `admission` refuses them and a retry would not help. */
    struct evd_draft_keeping refused;
    bool keeps_refused;
};

/* The state that a request says it is based on, and what it would change, in one shape for all commands. */
struct evd_session_bases {
    evd_uuid stage, base_version;
    const struct evd_draft_base *draft;
    int64_t form_version;                    /* 0 for the version that the session is pinned to */
    const struct evd_draft_content *content; /* what the request itself changes; NULL: nothing */
    evd_uuid author; /* nil for the caller's session. Otherwise its draft is not checked, but kept as a copy */
    enum evd_session_state state; /* after a Save or Complete; 0 for the other commands */
    bool decides;                 /* the command also stores a screening decision */
};

/**
 * Read what every command on a session needs. The first batch has the records that the request names, and the second
 * those that depend on them, such as the form's stages. Unless the session keeps its state and form version, it then
 * reads all sessions on this study's form, and the project's workflow.
 *
 * want_first, want_then   name the command's own records for the first and the second batch; either may be NULL
 */
void evd_session_read(struct evd_call *call, struct evd_session_reads *read, struct evd_session_bases bases,
                      void (*want_first)(struct evd_call *), void (*want_then)(struct evd_call *));

/**
 * Read what evd_session_release needs, for an operation that has set read->session and read->draft. If the session's
 * study was merged, read->study is the one it was merged into. That study may have been removed. No stage is checked.
 * Fails only with StoreCorrupt.
 */
struct evd_outcome evd_session_read_stored(struct evd_call *call, struct evd_session_reads *read);

/**
 * The first refusals of every command, in this order: NotFound, a fenced or closed form or stage, StaleBase of the
 * session, StoreCorrupt, and StaleBase of the draft.
 */
struct evd_outcome evd_session_refuse(struct evd_call *call, struct evd_session_reads *read,
                                      struct evd_session_bases bases);

/** FormVersionNotRenderable if the form version was read and has a kind of question that this daemon does not know. */
struct evd_outcome evd_session_refuse_unrenderable(const struct evd_session_reads *read);

/** StaleBase if an answer's effect is EVD_ANSWER_STALE. It lists the sent and the stored value (`current`) of each. */
struct evd_outcome evd_session_refuse_stale_answers(struct evd_call *call, const struct evd_changed_answer *answers,
                                                    size_t count);

/**
 * The refusals after a command's own StaleBase checks: DraftLeaseHeld if another tab holds the draft, then
 * SizeLimitExceeded if the study has too many forms, sessions or reviewers.
 */
struct evd_outcome evd_session_refuse_held(struct evd_call *call, const struct evd_session_reads *read,
                                           struct evd_session_bases bases);

/** The last refusal: may the author take a reviewer slot? Only a first version, or one after Withdraw, needs one. */
struct evd_outcome evd_session_admit(struct evd_call *call, struct evd_session_reads *read);

/**
 * For a command's keep hook: store the request's answers as a conflict copy, after DraftLeaseHeld, or when the stage or
 * the admission refused them for good.
 */
void evd_session_keep(struct evd_call *call, const struct evd_session_reads *read);

/** A stored revision as an answer to validate. It has no JSON pointer, since it is not in the request. Borrows. */
static inline struct evd_answer evd_session_answer_of(const struct evd_annotation_revision *revision) {
    return (struct evd_answer){.question = revision->question,
                               .path = revision->path.items,
                               .path_count = revision->path.count,
                               .value = &revision->value,
                               .notes = revision->notes,
                               .marks = revision->marks,
                               .quotes = EVD_QUOTES_INIT(revision->quotes)};
}

/** A request's change as an answer to validate. The caller sets its JSON pointer. Borrows. */
static inline struct evd_answer evd_answer_of_change(const struct evd_answer_change *asked) {
    return (struct evd_answer){.question = asked->question,
                               .path = asked->path.items,
                               .path_count = asked->path.count,
                               .value = &asked->value,
                               .notes = asked->notes,
                               .marks = asked->marks,
                               .quotes = EVD_QUOTES_INIT(asked->quotes)};
}

/* The new version that a command has derived, for evd_session_write. */
struct evd_session_outcome {
    enum evd_version_kind kind;
    evd_uuid stage;
    int64_t form_version;
    struct evd_pins pins;
    const struct evd_exposed *exposed;
    struct evd_pins changes; /* the paths that a Save answers or withdraws */
    evd_uuid operation;      /* the operation that writes it; nil for a command */
    int64_t pack_count;      /* the number of revision packs written for it */

    /* The session's earlier version that the gold was reconciled from, if the new version equals it again. */
    const struct evd_form_session_version *restores;
    bool is_released; /* a Withdraw that only frees the slot of a member who leaves */
    /* The new version is on a later form version, and only adds answers to the one the gold was reconciled from. */
    bool only_adds;
};

/** The id of the version that the command writes. */
evd_uuid evd_session_next_version_id(const struct evd_call *call, const struct evd_session_reads *read);

/**
 * Write the version, its pin map, the session, the emptied draft and the study. Returns the receipt, and makes it the
 * response if the command responds with a session receipt.
 */
struct evd_session_receipt *evd_session_write(struct evd_call *call, const struct evd_session_reads *read,
                                              const struct evd_session_outcome *outcome,
                                              const struct evd_changed_answer *changed, size_t changed_count);

/**
 * Withdraw somebody else's session if it holds a slot. In any case the content of its draft becomes a conflict copy.
 *
 * is_leaving   the author is only leaving the project, so final answers that rest on an earlier version stay
 */
void evd_session_release(struct evd_call *call, const struct evd_session_reads *read, bool is_leaving);

/** Only empty the session's draft, and keep its content as a conflict copy. */
void evd_session_release_draft(struct evd_call *call, const struct evd_session_reads *read);

/* Save and Complete as parts of another command. They own call->state; the command keeps its own in `extra`. */
struct evd_save_options {
    const struct evd_save_request *request;
    bool completes, decides;
    const evd_uuid *copied_from; /* for each answer, the revision it copies; may be NULL */
    void *extra;
};

struct evd_session_reads *evd_save_read(struct evd_call *call, struct evd_save_options options);
void *evd_save_extra(const struct evd_call *call);
struct evd_outcome evd_save_refuse(struct evd_call *call);
void evd_save_keep(struct evd_call *call);
struct evd_session_receipt *evd_save_write(struct evd_call *call);
void evd_save_derive(struct evd_call *call);

/* The members that the `struct evd_command` of every command on a session has. */
#define EVD_SESSION_COMMAND(command_name, verb, request_type)                                                          \
    .name = (command_name), .method = EVD_COMMAND_POST,                                                                \
    .path = "/v1/projects/{project}/studies/{study}/forms/{form}/session/" verb, .needs = EVD_CAN_EXTRACT,             \
    .commit = EVD_COMMIT_TXN, .scope = EVD_WRITES_STUDY, .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES,             \
    .request = &evd_type_##request_type, .answer = &evd_type_session_receipt, .lanes = evd_lane_of_study

#define EVD_SESSION_REFUSALS                                                                                           \
    EVD_STALE_BASE, EVD_ADMISSION_OUTCOMES, EVD_SIZE_LIMIT_EXCEEDED, EVD_VALIDATION_FAILED,                            \
        EVD_FORM_VERSION_NOT_RENDERABLE, EVD_DRAFT_LEASE_HELD
#define EVD_SESSION_OUTCOMES  EVD_OUTCOMES(EVD_SESSION_REFUSALS)
#define EVD_COMPLETE_OUTCOMES EVD_OUTCOMES(EVD_SESSION_REFUSALS, EVD_CONFLICTED_LEGACY_ANSWER)

#endif
