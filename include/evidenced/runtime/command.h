/*
 * A command is a constant that declares a route, its rules and its hooks. The runtime calls the hooks in this order:
 *
 *   parse   checks the request further (400), after the runtime has parsed the body into its struct
 *   lanes   returns the studies on which the call must take its turn, in ascending order
 *   read    names and fetches records (reader.h), all from one snapshot
 *   refuse  a flat list of checks, which returns the first refusal and writes nothing
 *   derive  computes the writes (writes.h) and the receipt from the request and the records
 *   keep    runs instead of derive after a refusal, to store input that must not be lost, such as a copy of a draft
 *
 * The last four may run many times for one call, each time with a new snapshot and an empty attempt arena. A jump may
 * leave them, so they must hold nothing that needs releasing. The essay in src/runtime/attempt.c explains why.
 */
#ifndef EVIDENCED_RUNTIME_COMMAND_H
#define EVIDENCED_RUNTIME_COMMAND_H

#include "evidenced/domain/outcome.h"
#include "evidenced/domain/people/authority.h"
#include "evidenced/records/dictionary.h"
#include "evidenced/runtime/locking.h"
#include "evidenced/runtime/parameter.h"

struct evd_call;

enum evd_command_method { EVD_COMMAND_GET, EVD_COMMAND_POST, EVD_COMMAND_PUT, EVD_COMMAND_PATCH, EVD_COMMAND_DELETE };

enum evd_commit {
    EVD_COMMIT_TXN,       /* a ledgered command in one transaction */
    EVD_COMMIT_OPERATION, /* a ledgered command that begins an operation; responds 202 with a Location */
    EVD_COMMIT_SWAP,      /* no ledger: a holder, sequence or etag in the request makes it safe to repeat */
    EVD_COMMIT_READ       /* a view: one snapshot, no writes, no command id */
};

/* The media type of a request's body. */
enum evd_media {
    EVD_MEDIA_JSON, /* application/json; becomes the request struct */
    EVD_MEDIA_CSV,  /* CSV, TSV and RIS reach the command unparsed */
    EVD_MEDIA_TSV,
    EVD_MEDIA_RIS,
    EVD_MEDIA_FILE,  /* any other file; its content shows the format */
    EVD_MEDIA_PDF,   /* declared as application/pdf, to a command that `stores_file` */
    EVD_MEDIA_IMPORT /* a line of JSON, a line feed and any file, to a command that `takes_import_line` */
};

/* What a command may write. Test builds check every commit against it (src/runtime/conformance.c). */
enum evd_write_scope {
    EVD_WRITES_NOTHING,
    EVD_WRITES_STUDY,       /* reviewers' work: it must write its Study, and no project, form or stage */
    EVD_WRITES_CLAIMS,      /* as STUDY, but it leaves the Study alone when no claim changes */
    EVD_WRITES_DRAFTS,      /* drafts, their copies and a session's head without a version; never a Study */
    EVD_WRITES_EXPOSURES,   /* exposures, each inserted once under its natural key; never a Study */
    EVD_WRITES_OPERATION,   /* an operation, its batches and their studies; also a lane's Study */
    EVD_WRITES_FILES,       /* files and their Study; it takes no lane, so that an upload delays no Save */
    EVD_WRITES_DEFINITIONS, /* what administrators set up, such as projects, forms, stages and members */
    EVD_WRITES_LOCKS,       /* the home map, or a Study's lock token */
    EVD_WRITES_TAGS,        /* a study's tags or messages, and tag names; never a Study */
    EVD_WRITES_READINGS,    /* a model's runs and readings; never a Study */
    EVD_WRITES_INSTANCES    /* only the fleet's own records; it needs no write lease */
};

enum { EVD_COMMAND_LANES = 2 };

struct evd_command {
    const char *name;
    enum evd_command_method method;
    const char *path;          /* with {project}, {study}, … as whole segments; NULL: an internal command */
    enum evd_capability needs; /* the capability that the caller must have in the project */
    enum evd_commit commit;
    enum evd_write_scope scope;
    int level;                                /* refused until the store is at this level (runtime/level.h); 0: any */
    const struct evd_parameter *const *query; /* EVD_QUERY(…); NULL: none */
    bool references;                          /* the body is a file of references (EVD_MEDIA_CSV, …) and not JSON */
    bool stores_file; /* with `references`: a file of any type, up to call->file_limits; see call->precheck_bytes */
    bool takes_import_line;   /* with `references`: also EVD_MEDIA_IMPORT. `body_limit_bytes` then limits the file */
    bool sends_file;          /* with `streamed`: see struct evd_download */
    bool conditional;         /* takes If-Match or If-None-Match; call->etag is the response's ETag */
    bool streamed;            /* a view that responds in pieces: see struct evd_stream */
    bool endless;             /* a streamed view that runs at an interval until the client leaves */
    bool uses_profile;        /* needs call->name, call->email and call->sends_mail */
    bool uses_sign_in;        /* needs call->sign_in; NotFound while built-in sign-in is off */
    bool anonymous;           /* takes no token, and only requests from the console's own origin */
    const char *content_type; /* of the response; NULL: application/json */
    const char *consistency;  /* of a view that shows derived data: "projection" or "hint" */
    bool immutable;           /* a view whose response never changes */
    bool operator_may;        /* the operator may run it on the control socket, without a membership */
    bool when_archived;       /* allowed in an archived project; operator_may implies it */
    bool uses_reserve;        /* allowed on a full disk: it frees space or ends access; uses_sign_in implies it */
    bool makes_project;       /* creates a project, whose id is a hash of the caller and the command id */
    /* A view that needs no membership and may read across projects. It must itself show only the caller's data. */
    bool outside;
    /* It responds only once the project's earlier attempts have ended, as a revocation must. See takes_nothing_away. */
    bool awaits_earlier_attempts;
    bool of_service;                       /* internal, run by the service itself: no membership is checked */
    uint32_t body_limit_bytes;             /* 0: the command takes no body */
    size_t arena_bytes;                    /* the cap of the attempt's arena; 0: EVD_LIMIT_CALL_ARENA_BYTES */
    const struct evd_type *request;        /* of the body; NULL: none */
    const struct evd_type *answer;         /* of the receipt or view */
    const enum evd_outcome_code *outcomes; /* EVD_OUTCOMES(…): those beyond what any call can return */
    struct evd_outcome (*parse)(struct evd_call *call);
    size_t (*lanes)(const struct evd_call *call, evd_uuid ret_studies[EVD_COMMAND_LANES]);
    void (*read)(struct evd_call *call);
    struct evd_outcome (*refuse)(struct evd_call *call);
    void (*derive)(struct evd_call *call);
    void (*keep)(struct evd_call *call); /* NULL: nothing is kept */
    /* After a successful attempt, for commands that use the lock coordinator; may set the outcome and the receipt. */
    enum evd_next_step (*then)(struct evd_call *call);
};

/** The lane of a command on the study its path names. */
size_t evd_lane_of_study(const struct evd_call *call, evd_uuid ret_studies[EVD_COMMAND_LANES]);

/** Does the command take an idempotency key, and store its receipt in the ledger? */
bool evd_command_is_ledgered(const struct evd_command *command);

/** Are all members of the command's JSON request optional? An empty body then means `{}`. */
bool evd_command_body_is_optional(const struct evd_command *command);

/** Is `code` one of the command's own outcomes, or one that any call of its kind may have? True for EVD_OK. */
bool evd_command_may_return(const struct evd_command *command, enum evd_outcome_code code);

#endif
