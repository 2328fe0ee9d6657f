/*
 * The report reader: one pass over a cut, for all that a lead reads about a review.
 *
 *   definitions ► gold heads ► studies ► citations ► each form's gold
 *                              └ the flow, the lists, the methods, the checks and each form's studies
 *
 * It is a long read. Records come in batches and are freed with them, so store calls grow with batches, and memory
 * with the summaries. Only this folder calls the store: rules are in domain/, and the formats take what was read.
 */
#ifndef SYNTHESIS_REPORTS_READER_REPORT_H
#define SYNTHESIS_REPORTS_READER_REPORT_H

#include "evidenced/synthesis/domain/identity/gold.h"
#include "evidenced/synthesis/domain/results/cut_study.h"
#include "evidenced/synthesis/domain/results/form_study.h"
#include "evidenced/synthesis/domain/results/methods.h"
#include "evidenced/synthesis/reports/views.h"
#include "evidenced/workflow/flow_count.h"
#include "evidenced/workflow/glossary.h"

enum { EVD_MOST_LABELLED_STUDIES = 200000 };

enum evd_report_part {
    EVD_REPORT_COLUMNS = 1, /* each form's `results`; alone, it needs no long read */
    EVD_REPORT_STUDIES = 2, /* each form's `studies` */
    EVD_REPORT_RESULTS = EVD_REPORT_COLUMNS | EVD_REPORT_STUDIES,
    EVD_REPORT_LISTS = 4,
    EVD_REPORT_METHODS = 8,
    EVD_REPORT_CHECKS = 16,          /* only with the results and the analyses, and for the present */
    EVD_REPORT_ANALYSES = 32,        /* only with the results; the next two only with this */
    EVD_REPORT_ONE_ANALYSIS = 64,    /* the one in the path, with the sources of its numbers */
    EVD_REPORT_PROPOSALS = 128,      /* every result, whether an analysis uses it or not */
    EVD_REPORT_INCLUDED_ONLY = 256,  /* of each form's studies; not with lists, methods or checks */
    EVD_REPORT_AMENDMENTS = 512,     /* only with the methods */
    EVD_REPORT_FINAL_RESULTS = 2048, /* only with all analyses: every result as text, to list those not pooled */
    EVD_REPORT_SYNTHESES = 65536,    /* only with the results: those that pool nothing */
    EVD_REPORT_NO_TABLES = 131072,   /* studies get no effects or judgements; not with the analyses */
    EVD_REPORT_MARKS = 4096,         /* only with the results: each form's `has_disputed_effects` and `retracted` */
    EVD_REPORT_CRITICAL_EFFECTS = 262144, /* likewise; forms that can judge a result critical follow the named ones */
    EVD_REPORT_PUBLISHED = 8192, /* it is stored for others, so its marks must not rest on what only the caller sees */
    EVD_REPORT_CHANGES = 1024    /* since the previous version; it uses all of call->parts.arenas */
};

struct evd_report_request {
    unsigned parts;
    evd_stamp stamp;
    struct evd_flow_time flow_time;
    bool uses_current_rules;             /* it omits excluded studies, even if results at `stamp` did not yet */
    struct evd_uuids forms;              /* none: those that were published and in a stage, by id */
    const struct evd_glossary *glossary; /* of a later time, to label the report with; NULL: that of the cut */
    struct evd_arena *arena;             /* for the report, its forms and its lists; it is reset */
};

struct evd_study_labels {
    struct evd_labelled_study *items;
    size_t count;
};

struct evd_report_gold {
    evd_uuid snapshot; /* at the cut */
    evd_uuid latest;
    int64_t answer_count;
    bool has_figures, is_retracted;
};

struct evd_report_form {
    struct evd_result_form results;
    evd_uuid digest; /* of its versions up to the cut, and of `naming` */
    struct evd_form_naming naming;
    struct evd_study_labels studies;    /* in their order; a tag is an enum evd_omission_reason */
    struct evd_uuid_map gold;           /* struct evd_report_gold by study */
    struct evd_uuid_map gold_on_linked; /* has a value for each main report whose only gold is on a linked report */
};

/* Reports in the order of their labels. Exclusions that were made elsewhere follow, and have no study. */
struct evd_report_list {
    struct evd_study_labels studies;
    struct evd_uuid_map reasons; /* of exclusions: struct evd_text by study */
    struct evd_external_exclusion {
        struct evd_text reason;
        int64_t count;
        evd_stamp stamp;
        struct evd_external_exclusion *next;
    } * elsewhere;
    bool is_of_exclusions;
};

struct evd_report {
    struct evd_report_request request;
    struct evd_report_form *forms;
    size_t form_count;
    bool drops_former_gold; /* `uses_current_rules` left out gold that results had at that time */
    struct evd_report_list included, excluded;
    struct evd_report_list unretrieved;
    struct evd_report_list dropped; /* the previous version's reports that are no longer included */
    /* The rest lasts only for the attempt, so that a slow download does not hold it. */
    struct evd_arena *totals;
    const struct evd_workflow *workflow;
    const struct evd_workflow *former_workflow;  /* if `uses_current_rules` replaced it; else NULL */
    const struct evd_analysis_plan *stored_plan; /* these two with the results */
    const struct evd_glossary *glossary;
    const struct evd_flow_rules *rules; /* NULL unless a part follows the flow, and screening has one order */
    struct evd_flow_reads counted;      /* for the methods, the checks, and the lists of an update */
    const struct evd_project *project;  /* with the methods */
    struct evd_methods methods;
    const struct evd_review_changes *changes; /* NULL unless they were asked for, and this is an update */
    struct evd_report_checks *checks;
    struct evd_report_analyses *analyses;
    struct evd_report_syntheses *syntheses;
};

/**
 * Read all but the forms' gold. Resets call->parts.arenas[0]. Malformed as for the flow; NotFound for a form that had
 * not been published; SizeLimitExceeded; StoreCorrupt.
 */
struct evd_outcome evd_report_read(struct evd_call *call, struct evd_report_request request,
                                   struct evd_report **ret_report);

/* The study, and what `visit` allocates in the attempt's arena, are freed when it returns. The form outlasts it. */
struct evd_study_visitor {
    void (*visit)(void *self, const struct evd_result_form *form, const struct evd_result_study *study);
    void *self;
    const struct evd_summariser *summariser; /* may be NULL; unlike `visit`, it can spare the reading of answers */
};

/** In the same attempt: read all of a form's gold, check it if the report has checks, and visit it unless `visit` is
 * NULL. */
struct evd_outcome evd_report_visit(struct evd_call *call, const struct evd_report *report,
                                    const struct evd_report_form *form, struct evd_study_visitor visitor);

/** The same without a visitor, for the forms that the analyses or syntheses read. */
struct evd_outcome evd_report_visit_needed(struct evd_call *call, const struct evd_report *report);

/** After every form was visited: the findings, with their studies and acceptances, for this attempt. Fetches. */
struct evd_review_checks evd_report_findings(struct evd_call *call, const struct evd_report *report);

/* For a file that is sent while it is read: one batch, in any attempt. */

struct evd_gold_cursor {
    size_t next;          /* among the form's studies */
    int64_t most_answers; /* 0 at the start */
};

struct evd_gold_batch {
    struct evd_outcome outcome; /* StoreCorrupt */
    struct evd_result_study *studies;
    size_t count; /* 0 only at the end */
    struct evd_gold_cursor after;
};

struct evd_gold_batch evd_gold_batch_read(struct evd_call *call, const struct evd_report *report,
                                          const struct evd_report_form *form, struct evd_gold_cursor cursor);

struct evd_list_batch {
    struct evd_outcome outcome;            /* StoreCorrupt */
    struct evd_study *studies;             /* with the fields of the cut */
    const struct evd_citation **citations; /* by included study: the one with its other fields, if any */
    size_t first, count;
    int64_t cut_ms; /* the report's time, for a study's status of retraction */
};

struct evd_list_batch evd_list_batch_read(struct evd_call *call, const struct evd_report *report,
                                          const struct evd_report_list *list, size_t first);

#endif
