/* What the columns of another tool's spreadsheet mean: by the request's mappings, otherwise by their names. */
#ifndef EVIDENCED_SRC_COMMANDS_ADOPTION_COLUMNS_H
#define EVIDENCED_SRC_COMMANDS_ADOPTION_COLUMNS_H

#include "commands/support.h"
#include "evidenced/formats/table.h"

extern const struct evd_parameter evd_parameter_load_column, evd_parameter_load_member, evd_parameter_load_reviewer,
    evd_parameter_load_coding, evd_parameter_load_decision;

enum evd_load_target {
    EVD_LOAD_IGNORE,
    EVD_LOAD_STUDY_ID,
    EVD_LOAD_REVIEWER,
    EVD_LOAD_DECISION,
    EVD_LOAD_REASON,
    EVD_LOAD_COMMENT,
    EVD_LOAD_NOTES,
    EVD_LOAD_EXTERNAL_ID,
    EVD_LOAD_QUESTION
};

struct evd_load_column {
    struct evd_text name, question;
    enum evd_load_target target;
    evd_uuid reviewer; /* nil: the row's */
    bool is_list;      /* its decisions are joined by semicolons, in the order of the row's reviewers */
};

#define EVD_LOAD_SYRF_WITHOUT_CITATIONS                                                                                \
    "The file names its studies only by SyRF’s ids. Export it again with the bibliographic data."

struct evd_load_columns {
    struct evd_load_column *items;
    size_t count;
    bool are_syrf_results;
    bool lack_citations; /* SyRF's screening export has only its own ids */
};

/** For parse: Malformed unless every `column`, `member` and `coding` parameter is well formed. */
struct evd_outcome evd_load_parameters_check(const struct evd_call *call);

/** The meaning of a column. `form` may be NULL. The result lives as long as the call and the name. */
struct evd_load_column evd_load_column_of(const struct evd_call *call, const struct evd_definition *form,
                                          struct evd_text name);

/** Does the request give this column its target? */
bool evd_load_column_is_mapped(const struct evd_call *call, const struct evd_load_column *column);

/** The label (finder.h) in which a study keeps this column's value, or NULL. */
const char *evd_load_column_label(const struct evd_call *call, const struct evd_load_column *column);

/** The columns of a file that is not a table: the mapped tags, then the notes. */
struct evd_load_columns evd_load_columns_of_tags(const struct evd_call *call);

/** ASReview exports its input's columns too. Its own label and user replace them, unless the request maps those. */
void evd_load_columns_prefer_asreview(const struct evd_call *call, struct evd_load_columns columns);

/** In an export from SyRF, StudyId is SyRF's own id, and the investigators are the reviewers of its decisions. */
void evd_load_columns_read_syrf(const struct evd_call *call, struct evd_load_columns *columns);

/** The decision that the request gives to every row; empty if none. */
struct evd_text evd_load_whole_decision(const struct evd_call *call);

/** If no column holds decisions or answers, look for decisions in the one named Notes. */
void evd_load_columns_use_notes(const struct evd_call *call, struct evd_load_columns columns);

/** The position of the first column with this target and reviewer, or `count`. */
size_t evd_load_column_find(struct evd_load_columns columns, enum evd_load_target target, evd_uuid reviewer);

/** ValidationFailed when the columns are ambiguous, or lack one that the request maps. */
struct evd_outcome evd_load_columns_check(struct evd_call *call, const struct evd_definition *form,
                                          struct evd_load_columns columns);

/** Does a column hold the answers to this question? */
bool evd_load_columns_answer(struct evd_load_columns columns, const struct evd_question *question);

/** Can a row hold a decision, an answer or an id? */
bool evd_load_columns_have_data(const struct evd_call *call, struct evd_load_columns columns);

/** The member that a reviewer cell names; for an empty cell, the request's default. Nil when unknown. */
evd_uuid evd_load_reviewer(const struct evd_call *call, struct evd_text cell);

/** Is this name's work to be left out, as Covidence's Consensus rows may be? */
bool evd_load_ignores_reviewer(const struct evd_call *call, struct evd_text cell);

/** The word that a coded decision stands for; otherwise the cell itself. */
struct evd_text evd_load_decision(const struct evd_call *call, const struct evd_load_column *column,
                                  struct evd_text cell);

#endif
