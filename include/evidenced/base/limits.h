/*
 * Every bound of the daemon in one place, with the relations between them checked at compile time.
 * docs/api/limits.md is made from the values and comments.
 */
#ifndef EVIDENCED_BASE_LIMITS_H
#define EVIDENCED_BASE_LIMITS_H

#include <stddef.h>
#include <stdint.h>

#define EVD_KIB ((size_t)1024)
#define EVD_MIB ((size_t)1024 * EVD_KIB)

/* Requests. */
#define EVD_LIMIT_COMMAND_BODY_BYTES     (1 * EVD_MIB)   /* of a command */
#define EVD_LIMIT_DRAFT_CONTENT_BYTES    (960 * EVD_KIB) /* of one draft */
#define EVD_LIMIT_STUDY_BATCH_BODY_BYTES (8 * EVD_MIB)   /* of a request that adds studies */
#define EVD_LIMIT_JSON_DEPTH             32              /* levels of nesting in a body */
#define EVD_LIMIT_JSON_VALUES            120000          /* values in one body, of any kind */
#define EVD_LIMIT_PATH_BYTES             2048            /* of a request's path */
#define EVD_LIMIT_QUERY_PARAMETERS       64              /* of one request */
#define EVD_LIMIT_TOKEN_BYTES            (16 * EVD_KIB)  /* of a bearer token */
#define EVD_LIMIT_CONDITION_BYTES        1024            /* of If-Match, If-None-Match */
#define EVD_LIMIT_PAGE                   500             /* records on one page of a list */
#define EVD_LIMIT_PAGE_DEFAULT           100             /* records on a page, unless the request says */

/* One call. */
#define EVD_LIMIT_CALL_ARENA_BYTES   (96 * EVD_MIB) /* the memory of one call */
#define EVD_LIMIT_ATTEMPTS           20             /* of a command that meets conflicts */
#define EVD_LIMIT_FREE_ATTEMPTS      200            /* a bound on the unbounded; the deadline ends them long before */
#define EVD_LIMIT_DEADLINE_MS        10000          /* for all attempts of one call */
#define EVD_LIMIT_WAIT_MS            30000          /* for an operation, as `Prefer: wait` asks */
#define EVD_LIMIT_BACKOFF_FIRST_MS   2              /* the first pause between attempts */
#define EVD_LIMIT_BACKOFF_LARGEST_MS 250            /* the longest pause between attempts */
#define EVD_LIMIT_LANE_CALLS         64             /* queued for one study */
#define EVD_LIMIT_CLOCK_AHEAD_MS     60000          /* of a stored stamp, beyond this daemon's clock */
#define EVD_LIMIT_READ_KEYS          24000          /* keys of one read call */
#define EVD_LIMIT_WRITES             36000          /* records of one commit */
#define EVD_LIMIT_RECEIPT_BYTES      (2 * EVD_MIB)  /* of a command's stored response */

/* Long reads. */
#define EVD_LIMIT_WORKERS_PER_SHARE  4 /* one in so many may run a long read, and as many a step of a paged read */
#define EVD_LIMIT_RESULT_CACHE_BYTES (32 * EVD_MIB) /* of all cached results */
#define EVD_LIMIT_RESULT_CACHE_MS    3600000        /* how long a result stays cached */

/* All stored files of one version of a review: without the pages of uploaded figures, and with them. */
#define EVD_LIMIT_VERSION_BYTES        (64 * EVD_MIB) /* without uploaded figures */
#define EVD_LIMIT_STORED_VERSION_BYTES (EVD_LIMIT_VERSION_BYTES + EVD_LIMIT_PICTURE_PAGES_BYTES) /* with them */

/* Definitions. */
#define EVD_LIMIT_NAME_BYTES      400   /* one name or label */
#define EVD_LIMIT_TEXT_BYTES      20000 /* one free text: help, notes, an answer, an abstract */
#define EVD_LIMIT_DOUBTS          50    /* about one answer */
#define EVD_LIMIT_DOUBT_BYTES     2000  /* one doubt about an answer */
#define EVD_LIMIT_QUESTIONS       5000  /* of one form */
#define EVD_LIMIT_OPTIONS         500   /* of one question */
#define EVD_LIMIT_QUESTION_DEPTH  10    /* levels of nested questions */
#define EVD_LIMIT_BOUND_STAGES    32    /* that use one form or profile */
#define EVD_LIMIT_NAMESPACES      20000 /* removed or colliding question ids of one form */
#define EVD_LIMIT_BLOCKERS        100   /* listed by a stage completion; the count is always whole */
#define EVD_LIMIT_REASON_BYTES    4000  /* of the reason given for an action */
#define EVD_LIMIT_POLICIES        500   /* publications of one form or profile after its first */
#define EVD_LIMIT_CAPACITY        100   /* reviewers of one form on one study */
#define EVD_LIMIT_PROJECT_MEMBERS 2000  /* of one project */
#define EVD_LIMIT_DISCLOSURES     500   /* of one member, besides one for the whole project */
#define EVD_LIMIT_ID_BYTES        100   /* a question's or option's id */

/* Studies and evidence. */
#define EVD_LIMIT_STUDY_BATCH           1000   /* studies in one request or batch */
#define EVD_LIMIT_STUDY_IDENTIFIERS     8      /* of one study */
#define EVD_LIMIT_PINS                  10000  /* answers of one session */
#define EVD_LIMIT_CHECKS                20000  /* items to check in one study's final answers */
#define EVD_LIMIT_CHECKING_PERIODS      100    /* times that a form remembers asking for checks */
#define EVD_LIMIT_QUOTES                10     /* of one answer or exclusion */
#define EVD_LIMIT_QUOTE_BYTES           4000   /* of one quote's text */
#define EVD_LIMIT_QUOTE_RECTANGLES      100    /* of one quote */
#define EVD_LIMIT_PAGE_UNITS            10000  /* the width and the height of a page, in a quote's rectangles */
#define EVD_LIMIT_SUMMARY_FORMS         64     /* forms with work on one study; likewise profiles */
#define EVD_LIMIT_READY_PERIODS         32     /* kept in a study's history of one step */
#define EVD_LIMIT_SUMMARY_MEMBERS       200    /* reviewers of one study's form or profile */
#define EVD_LIMIT_STUDY_ALIASES         63     /* duplicates merged into one study */
#define EVD_LIMIT_LINKED_REPORTS        30     /* linked to one main report */
#define EVD_LIMIT_LINK_CHANGES          100    /* to one report's link */
#define EVD_LIMIT_RETRACTION_CHANGES    32     /* earlier statuses that a study remembers */
#define EVD_LIMIT_YEAR_CHANGES          32     /* earlier years of publication that a study remembers */
#define EVD_LIMIT_LOOK_CHANGES          100    /* times that one second look is recorded or withdrawn */
#define EVD_LIMIT_SESSION_HEADS         400    /* sessions on one study's form, withdrawn ones included; approximate */
#define EVD_LIMIT_OPEN_QUERIES          100    /* on one study's form */
#define EVD_LIMIT_INSTANCE_PAIRS        1000   /* in a resolution */
#define EVD_LIMIT_COMPARED_ANSWERS      30000  /* of all candidates of a task */
#define EVD_LIMIT_EXPOSURES             2000   /* others' answers that a Save declares as seen */
#define EVD_LIMIT_FIRST_PAGE_HEADS      96     /* every Save rewrites these */
#define EVD_LIMIT_SECOND_PAGE_HEADS     256    /* every Save reads these */
#define EVD_LIMIT_PAGE_HEADS            4096   /* on any one page of answer heads */
#define EVD_LIMIT_AUTHOR_HEADS          120000 /* on one study; about so many fit before one of 32 pages is full */
#define EVD_HEAD_ENTRY_BYTES            72
#define EVD_LIMIT_DRAFT_COPIES          8               /* of one session, besides those of Saves; approximate */
#define EVD_LIMIT_DRAFT_LEASE_MS        90000           /* how long a tab holds a draft it does not touch */
#define EVD_LIMIT_STUDY_LABELS          50              /* kept columns of one study */
#define EVD_LIMIT_RETRACTION_BODY_BYTES (256 * EVD_MIB) /* of a list of retractions */
#define EVD_LIMIT_RETRACTION_ROWS       300000          /* of that list */
#define EVD_LIMIT_RETRACTED_STUDIES     2000            /* of one project, with votes or answers */
#define EVD_LIMIT_SHARD_NOTICES         1000            /* a full list has about 40 in each */

/* Large files and reports. */
#define EVD_LIMIT_IMPORT_BODY_BYTES (512 * EVD_MIB)  /* of a file of references */
#define EVD_LIMIT_SPOOL_BYTES       (2048 * EVD_MIB) /* of large bodies at once, on disk */
#define EVD_LIMIT_IMPORT_ROWS       250000           /* of one such file */
#define EVD_LIMIT_IMPORT_BATCH      1000             /* rows in one commit */
#define EVD_LIMIT_MATCHED_BY        8                /* that are remembered of those a study was matched to */
#define EVD_LIMIT_EXPORT_COLUMNS    100000           /* of questions and options, over all versions of a form */
#define EVD_LIMIT_EXPORT_PIECE      EVD_MIB          /* bytes after which a view in pieces ends its piece */
#define EVD_LIMIT_EXPORT_PINS       1000             /* answers read for one piece; one session's whatever they are */
#define EVD_LIMIT_FINDINGS          1000             /* shown of one verification; the count is always whole */
#define EVD_LIMIT_VALIDATION_ERRORS 1000             /* reported at once; the count is always whole */

/* Claims. */
#define EVD_LIMIT_CLAIM_PAGES     16  /* browser pages that one claim remembers */
#define EVD_LIMIT_STUDY_CLAIMS    400 /* on one study */
#define EVD_LIMIT_REVIEWER_CLAIMS 100 /* studies in a project; a quarter of that in one stage */

/* Files of references. */
#define EVD_LIMIT_LOAD_NOTE_BYTES   8000          /* of a decision from another tool, which waits in its study */
#define EVD_LIMIT_IMPORT_COLUMNS    500           /* of one table */
#define EVD_LIMIT_IMPORT_LINE_BYTES (1 * EVD_MIB) /* of the recipes and answers that precede a file */
#define EVD_LIMIT_IMPORT_ANSWERS    5000          /* to the questions about one file */
#define EVD_LIMIT_KEPT_LOADS        5             /* whose recipes a project keeps */
#define EVD_LIMIT_IMPORT_CELL_BYTES (1 * EVD_MIB) /* of a column nobody reads; a field's own bound is smaller */
#define EVD_LIMIT_IMPORT_ROW_BYTES  (2 * EVD_MIB) /* the arena of one row */

/* Of one imported record. */
#define EVD_LIMIT_OTHER_FIELDS_BYTES 8000 /* the values that a study has no field for */
#define EVD_LIMIT_NAMED_PAPERS       200  /* that a notice retracts */

/* Bulk updates. */
#define EVD_LIMIT_STUDY_BULK_UPDATES 100 /* that a study remembers */

/* Imports. */
#define EVD_LIMIT_IDENTITY_HOLDERS   2000            /* studies that share one identifier */
#define EVD_LIMIT_SECONDARY_HOLDERS  16              /* matches remembered per second identifier */
#define EVD_LIMIT_IMPORT_BATCH_BYTES (288 * EVD_KIB) /* a batch ends with the row that passes this size */
#define EVD_LIMIT_IMPORT_KEPT_BYTES  (768 * EVD_MIB) /* all rows as they are stored, labels' names included */
#define EVD_LIMIT_IMPORT_ARENA_BYTES (256 * EVD_MIB) /* of one step, which reads every study its rows match */
#define EVD_LIMIT_DRIVEN_ARENA_BYTES (512 * EVD_MIB) /* kept between steps; an import needs about 300 bytes a row */

/* Full texts. */
#define EVD_LIMIT_STUDY_FILES      50               /* of one study */
#define EVD_LIMIT_FILE_BYTES       (1024 * EVD_MIB) /* the most that `file-max-mib` allows */
#define EVD_LIMIT_FILE_CHUNK_BYTES (128 * EVD_KIB)  /* one commit: a larger one delays other commands */

/* The uploaded figures of outside results. */
#define EVD_LIMIT_FIGURE_BYTES        (7 * EVD_MIB)  /* of one figure */
#define EVD_LIMIT_FIGURE_SIDE_PIXELS  16000          /* its width or height */
#define EVD_LIMIT_FIGURE_PIXELS       100000000      /* A3 at 600 dpi has 70 million */
#define EVD_LIMIT_SHOWN_FIGURES_BYTES (24 * EVD_MIB) /* of the figures and tables that one manuscript shows */
#define EVD_LIMIT_PICTURE_PAGES_BYTES (34 * EVD_MIB) /* of the same as SVG pages */

/* Runs of a team's own scripts. Each file may be as large as a figure. */
#define EVD_LIMIT_SCRIPT_INPUTS     8               /* of one script */
#define EVD_LIMIT_RUN_FILES         60              /* of one run */
#define EVD_LIMIT_RUN_PATH_BYTES    200             /* of one of them */
#define EVD_LIMIT_RUN_VALUES        500             /* of one run */
#define EVD_LIMIT_RUN_TERM_BYTES    300             /* the name of a value */
#define EVD_LIMIT_RUN_TABLE_ROWS    500             /* of one table, below its headings */
#define EVD_LIMIT_RUN_TABLE_COLUMNS 30              /* of one table */
#define EVD_LIMIT_INPUT_CELLS       1000000         /* of one input, and of a run's copy of it */
#define EVD_LIMIT_UPLOADS           2000            /* figures and files of runs, in a project's whole life */
#define EVD_LIMIT_UPLOADS_BYTES     (256 * EVD_MIB) /* of all those */

/* Instances that write to one store. */
#define EVD_LIMIT_INSTANCES 256 /* those that died and are still waited for included */

/* Store. */
#define EVD_LIMIT_STORE_FREE_BYTES (256 * EVD_MIB) /* of disk, below which the embedded store takes no writes */
#define EVD_LIMIT_DOCUMENT_BYTES   (16 * EVD_MIB)  /* of one stored record */

/* The protocol. */
#define EVD_LIMIT_STATEMENT_BYTES   8000          /* of one statement */
#define EVD_LIMIT_STRATEGY_BYTES    100000        /* of one search strategy */
#define EVD_LIMIT_PROTOCOL_SUBJECTS 1000          /* the statements, described searches and reasons for amendments */
#define EVD_LIMIT_PROTOCOL_BYTES    (1 * EVD_MIB) /* of all their texts */
#define EVD_LIMIT_SEARCHES          1000          /* that are listed */
#define EVD_LIMIT_AMENDMENTS        1000          /* likewise */

/* Themes. */
#define EVD_LIMIT_THEMES            100  /* of one synthesis */
#define EVD_LIMIT_THEMED_STATEMENTS 5000 /* likewise */
#define EVD_LIMIT_STATEMENT_THEMES  10   /* of one statement */

/* Analyses. */
#define EVD_LIMIT_ANALYSES            200           /* of one project */
#define EVD_LIMIT_ANALYSIS_ROWS       5000          /* of one analysis */
#define EVD_LIMIT_LEAVE_ONE_OUT_ROWS  1000          /* of an analysis that is repeated without each study */
#define EVD_LIMIT_ANALYSIS_DECISIONS  1000          /* exclusions of one analysis; likewise its choices and signs */
#define EVD_LIMIT_ANALYSIS_NAMES      500           /* outcomes, times or scales of one analysis */
#define EVD_LIMIT_RESTRICTIONS        5             /* questions that restrict one analysis */
#define EVD_LIMIT_ARM_NAMES           5000          /* sorted arms; likewise interventions */
#define EVD_LIMIT_RESULT_NAME_BYTES   2000          /* of an outcome, time, arm or unit */
#define EVD_LIMIT_ANALYSIS_PLAN_BYTES (1 * EVD_MIB) /* of all definitions of analyses */
#define EVD_LIMIT_SYNTHESES           100           /* of one project */
#define EVD_LIMIT_SYNTHESIS_SET_BYTES (2 * EVD_MIB) /* of all their definitions */

static_assert(EVD_LIMIT_DRAFT_CONTENT_BYTES < EVD_LIMIT_COMMAND_BODY_BYTES, "what a draft holds can always be saved");
static_assert(EVD_LIMIT_BACKOFF_LARGEST_MS * EVD_LIMIT_ATTEMPTS <= EVD_LIMIT_DEADLINE_MS, "attempts fit the deadline");
static_assert(EVD_LIMIT_COMMAND_BODY_BYTES + EVD_LIMIT_PINS * 64 <= EVD_LIMIT_RECEIPT_BYTES,
              "every Save that can be asked for can be answered: its places again, and an id for each");
static_assert(EVD_LIMIT_PINS * 3 + EVD_LIMIT_EXPOSURES + 100 <= EVD_LIMIT_WRITES, "a Save of all pins fits one commit");
static_assert(EVD_LIMIT_PINS * 2 + EVD_LIMIT_EXPOSURES + EVD_LIMIT_BOUND_STAGES + 100 <= EVD_LIMIT_READ_KEYS,
              "two records of each pin, and what was shown beside them, are read at once");
static_assert(EVD_LIMIT_SUMMARY_MEMBERS <= EVD_LIMIT_SESSION_HEADS, "members are sessions");
static_assert(EVD_LIMIT_PINS * 32 < EVD_LIMIT_DOCUMENT_BYTES, "a pin map is one document");
static_assert(EVD_LIMIT_STUDY_LABELS + 8 <= EVD_LIMIT_QUERY_PARAMETERS, "an import can name all its label columns");
static_assert(EVD_LIMIT_IMPORT_BODY_BYTES < EVD_LIMIT_SPOOL_BYTES, "the largest body fits the spool");
static_assert(EVD_LIMIT_FILE_BYTES < EVD_LIMIT_SPOOL_BYTES, "the largest file fits the spool");
static_assert(EVD_LIMIT_CAPACITY <= EVD_LIMIT_SUMMARY_MEMBERS, "a full form fits its summary");

static_assert(EVD_LIMIT_IMPORT_BODY_BYTES < EVD_LIMIT_IMPORT_KEPT_BYTES, "the largest file can be kept");
static_assert(EVD_LIMIT_KEPT_LOADS * 3 * EVD_LIMIT_IMPORT_LINE_BYTES < EVD_LIMIT_DOCUMENT_BYTES,
              "the recipes and answers of the kept loads are one document");
static_assert(EVD_LIMIT_IMPORT_BATCH_BYTES <= EVD_LIMIT_DOCUMENT_BYTES / 2, "a batch is one document");
static_assert(EVD_LIMIT_IMPORT_BATCH * 24 + 100 <= EVD_LIMIT_WRITES, "a batch's studies fit one commit");

#endif
