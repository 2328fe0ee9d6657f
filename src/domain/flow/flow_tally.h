/* The state of a count of the PRISMA flow, which flow.c and flow_previous.c share. */
#ifndef DOMAIN_FLOW_FLOW_TALLY_H
#define DOMAIN_FLOW_FLOW_TALLY_H

#include "evidenced/base/buffer.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/flow/flow.h"

enum { MAX_WARNINGS = 18, EXPECTED_STUDIES = 32768 };
enum column { DATABASES, OTHER_METHODS, COLUMNS };

#define FOUND_AGAIN_LABEL "Set aside, but also found by other methods"

struct source {
    enum evd_flow_key key;
    struct evd_text name;
    struct evd_name type;
    bool counts_once; /* see repeated_files.h */
    bool is_ignored;  /* an update, a repeat or an undone import: counts only for studies without another record */
    bool is_undone;
    int64_t records;  /* those that are counted with a study */
    int64_t imported; /* this and the rest: only if its undo was stopped */
    evd_uuid import;
    struct source *next_stopped;
};

/* What the previous version of the review made of a study. */
enum past {
    WAS_FOUND = 1,
    WAS_WAITING = 2,
    WAS_INCLUDED = 4,
    WAS_EXCLUDED = 8,
    WAS_SET_ASIDE = 16,
    WAS_NOT_RETRIEVED = 32
};

struct counted_study {
    evd_uuid id, merged_into, main_report;
    unsigned past;                              /* enum past, of itself and then of its aliases too */
    bool is_counted;                            /* a main report: its study is */
    bool is_previous_study, is_previous_report; /* it stands for one of those that the previous version counted */
    bool has_included_report;                   /* a main report: its study has */
    bool is_as_imported;
    int origin;           /* an origin_status; 0 unless it came with the project */
    struct evd_text name; /* only if the previous version may have included it */
    struct evd_flow_result result;
    struct source *source;
    uint32_t records[COLUMNS];
    struct counted_study *representative[COLUMNS]; /* itself, or else an alias, with a record in that column */
    struct counted_study *next;
};

/* The studies that a warning names. */
struct names {
    struct evd_buffer text;
    int64_t count;
    evd_uuid ids; /* a digest of all of them */
};

struct evd_flow_tally {
    struct evd_arena *arena;
    struct evd_flow_count counts[EVD_FLOW_NONE];
    struct evd_buffer entries;
    struct evd_uuid_map sources, files, searched_files, studies_by_id;
    struct evd_text warnings[MAX_WARNINGS];
    struct evd_flow_warning_key warning_keys[MAX_WARNINGS];
    size_t warning_count;
    struct counted_study *studies;
    size_t study_count;
    bool is_importing;
    struct evd_flow_count kept;       /* in its parts: the records of undone imports that are counted, by source */
    struct evd_uuid_map kept_studies; /* evd_uuid by source name */
    struct source *stopped;           /* the imports whose undo was stopped */
    struct {
        const struct evd_flow_report *report; /* NULL: this is no update */
        struct evd_label_register *labels;    /* with those that it printed */
        struct evd_uuid_map pasts;            /* by study: an enum past, from the newest version that reports it */
        struct evd_uuids studies, reports;    /* that it lists as included */
        int64_t reopened;                     /* its records that are counted again */
        struct names reincluded;              /* the reopened records that are included now */
    } previous;
    bool has_imported;   /* studies came with the project */
    bool is_from_review; /* whose file had analyses, so it is an earlier version and no mere sheet */
    bool lacks_search;   /* and nothing says how they were found */
    int64_t unreported;  /* of those, the ones that await a decision which was begun here */
    int64_t unextracted; /* included studies whose main report is not included */
    int64_t still_extracted, found_again;
};

struct drops {
    struct names names, waiting;
    int64_t excused; /* additional reports that were entered as a number, and whose place links have not yet taken */
};

static inline bool is_waiting(enum evd_flow_key key) {
    return key == EVD_FLOW_UNSCREENED || key == EVD_FLOW_UNASSESSED || key == EVD_FLOW_OTHER_UNSCREENED ||
           key == EVD_FLOW_OTHER_UNASSESSED;
}

static inline bool is_previous(const struct evd_flow_tally *tally, int64_t time_ms) {
    return tally->previous.report != NULL && time_ms <= evd_flow_report_end_ms(tally->previous.report);
}

static inline bool is_included(const struct counted_study *study) {
    return evd_uuid_is_nil(study->merged_into) && study->result.key == EVD_FLOW_INCLUDED;
}

static inline struct counted_study *main_of(const struct evd_flow_tally *tally, struct counted_study *report) {
    struct counted_study *main = evd_uuid_map_get(&tally->studies_by_id, report->main_report);
    return main == NULL ? report : main;
}

static inline bool has_previous(const struct evd_flow_tally *tally) {
    return tally->previous.report != NULL || tally->previous.reports.count > 0;
}

/* flow.c */

void evd_tally_add(struct evd_flow_tally *tally, enum evd_flow_key key, struct evd_text label, evd_uuid study,
                   int64_t n);
void evd_tally_add_record(struct evd_flow_tally *tally, struct counted_study *study, struct source *source);
struct evd_flow_concern {
    enum evd_flow_warning_kind kind;
    const char *cause;
    evd_uuid subject;
    int64_t numbers[4];
    struct evd_text old_sentence;
};

void evd_tally_warn(struct evd_flow_tally *tally, struct evd_flow_concern concern, struct evd_text sentence);

/** The study that it was merged into, or itself. */
struct counted_study *evd_tally_primary_of(const struct evd_flow_tally *tally, struct counted_study *study);

bool evd_flow_entry_has_label(struct evd_flow_entry entry, struct evd_text label);

/** The count of the other methods that matches one of the databases' column. */
enum evd_flow_key evd_flow_key_of_other_methods(enum evd_flow_key key);

/* flow_previous.c */

/** Bits of enum past; 0 for a study that no earlier version knew. */
unsigned evd_tally_past_of(const struct evd_flow_tally *tally, const struct evd_study *study);
bool evd_tally_is_settled(const struct counted_study *study);
void evd_tally_add_name(struct names *names, const struct counted_study *study, struct evd_arena *arena);

/** In this order: the first two before the results are added, and the last after. */
void evd_tally_place_imported(struct evd_flow_tally *tally);
struct drops evd_tally_follow_previous(struct evd_flow_tally *tally);
void evd_tally_finish_previous(struct evd_flow_tally *tally, struct drops drops);

/** Counts the imported studies that are still awaiting classification or ongoing. They are no records of a search. */
void evd_tally_add_pending(struct evd_flow_tally *tally);

#endif
