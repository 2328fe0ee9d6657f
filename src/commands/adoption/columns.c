#include "commands/adoption/columns.h"

#include "commands/import/import_file.h"
#include "evidenced/domain/forms/cell.h"
#include "evidenced/domain/studies/finder.h"

enum { MAPPINGS = EVD_LIMIT_STUDY_LABELS }; /* mapped tags are read as labels */

const struct evd_parameter evd_parameter_load_column = {.name = "column", .max = 600, .max_count = MAPPINGS};
const struct evd_parameter evd_parameter_load_member = {.name = "member", .max = 600, .max_count = MAPPINGS};
const struct evd_parameter evd_parameter_load_coding = {.name = "coding", .max = 600, .max_count = MAPPINGS};
const struct evd_parameter evd_parameter_load_reviewer = {.name = "reviewer", .kind = EVD_PARAMETER_UUID};
const struct evd_parameter evd_parameter_load_decision = {
    .name = "decision", .kind = EVD_PARAMETER_CHOICE, .values = (const char *const[]){"include", "exclude", NULL}};

static const struct {
    const char *word, *headings;
} targets[] = {
    [EVD_LOAD_IGNORE] = {"ignore", ""},
    [EVD_LOAD_STUDY_ID] = {"studyId", "studyId"}, /* "Study ID" is another tool's label, such as Smith 2020 */
    [EVD_LOAD_REVIEWER] =
        {"reviewer",
         "reviewer;reviewerId;reviewer id;reviewer_id;reviewer name;screener;asreview_user_name;asreview_user_email"},
    [EVD_LOAD_DECISION] = {"decision", "decision;screening decision;included;label_included;asreview_label"},
    [EVD_LOAD_REASON] = {"reason", "reason;exclusion reason;exclusion_reason;reason for exclusion"},
    [EVD_LOAD_COMMENT] = {"comment", "asreview_note;asreview_notes;exported_notes_1"},
    [EVD_LOAD_NOTES] = {"notes", ""},
    [EVD_LOAD_EXTERNAL_ID] = {"externalId", "externalId;external id;external_id;Covidence #;record_id"},
};

/* Splits at the last separator: *text keeps what is before it. Without one the result has no bytes. */
static struct evd_text take_suffix(struct evd_text *text, char separator) {
    const char *at = text->size_bytes == 0 ? NULL : memrchr(text->bytes, separator, text->size_bytes);
    if (at == NULL) return (struct evd_text){0};
    struct evd_text suffix = {at + 1, text->size_bytes - (size_t)(at + 1 - text->bytes)};
    *text = evd_text_trim((struct evd_text){text->bytes, (size_t)(at - text->bytes)});
    return evd_text_trim(suffix);
}

/* The name is empty when the mapping is malformed. */
static struct evd_load_column parse_mapping(struct evd_text text) {
    const struct evd_text prefix = EVD_TEXT("question:");
    struct evd_text target = take_suffix(&text, '='), member = take_suffix(&target, '@');
    struct evd_load_column column = {.name = text};
    while (column.target < EVD_LOAD_QUESTION && !evd_cell_is(target, targets[column.target].word))
        column.target++;
    if (evd_text_starts_with(target, prefix))
        column.question = (struct evd_text){target.bytes + prefix.size_bytes, target.size_bytes - prefix.size_bytes};
    bool is_personal = column.question.size_bytes > 0 || column.target == EVD_LOAD_DECISION ||
                       column.target == EVD_LOAD_REASON || column.target == EVD_LOAD_COMMENT;
    if ((column.target == EVD_LOAD_QUESTION && !is_personal) ||
        (member.bytes != NULL && !(is_personal && evd_uuid_parse(member, &column.reviewer))))
        column.name.size_bytes = 0;
    return column;
}

/* The value of the first KEY=VALUE with this key. Without one the result has no bytes. */
static struct evd_text look_up(struct evd_argument mappings, struct evd_text key) {
    for (size_t i = 0; i < mappings.count; i++) {
        struct evd_text name = mappings.texts[i], value = take_suffix(&name, '=');
        if (evd_text_equal_ignoring_case(name, key)) return value;
    }
    return (struct evd_text){0};
}

struct evd_outcome evd_load_parameters_check(const struct evd_call *call) {
    struct evd_argument codings = evd_call_argument(call, &evd_parameter_load_coding);
    struct evd_argument columns = evd_call_argument(call, &evd_parameter_load_column);
    struct evd_argument members = evd_call_argument(call, &evd_parameter_load_member);
    for (size_t i = 0; i < columns.count; i++)
        if (parse_mapping(columns.texts[i]).name.size_bytes == 0)
            return evd_misuse(
                EVD_TEXT(
                    "`column` must be COLUMN=TARGET. The targets are studyId, externalId, reviewer, notes, ignore, "
                    "decision, reason, comment and question:ID. The last four may end in @ and a member's id."),
                EVD_TEXT("\"parameter\":\"column\""));
    for (size_t i = 0; i < members.count; i++) {
        struct evd_text name = members.texts[i], member = take_suffix(&name, '=');
        evd_uuid id;
        if (!(evd_uuid_parse(member, &id) || evd_cell_is(member, "ignore")) ||
            !evd_text_equal_ignoring_case(look_up(members, name), member))
            return evd_misuse(EVD_TEXT("`member` must be NAME=ID or NAME=ignore, once for each name."),
                              EVD_TEXT("\"parameter\":\"member\""));
    }
    for (size_t i = 0; i < codings.count; i++) {
        struct evd_text value = codings.texts[i], word = take_suffix(&value, '=');
        if (!evd_cell_is(word, "include;exclude;maybe;undecided") || value.size_bytes == 0 ||
            !evd_text_equal_ignoring_case(look_up(codings, value), word))
            return evd_misuse(EVD_TEXT("`coding` must be VALUE=include, VALUE=exclude, VALUE=maybe or "
                                       "VALUE=undecided, with one meaning for each value."),
                              EVD_TEXT("\"parameter\":\"coding\""));
    }
    return evd_ok();
}

/* NULL when no question has this id or label, or several have. */
static const struct evd_question *question_named(const struct evd_definition *form, struct evd_text name) {
    const struct evd_form_version *version = evd_definition_version(form);
    const struct evd_question *found = evd_definition_question(form, name);
    if (found != NULL) return found;
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i];
        if (!evd_text_equal_ignoring_case(question->id, name) &&
            !evd_text_equal_ignoring_case(evd_text_trim(question->label), name))
            continue;
        if (found != NULL) return NULL;
        found = question;
    }
    return found;
}

struct evd_load_column evd_load_column_of(const struct evd_call *call, const struct evd_definition *form,
                                          struct evd_text name) {
    struct evd_argument mappings = evd_call_argument(call, &evd_parameter_load_column);
    for (size_t i = 0; i < mappings.count; i++) {
        struct evd_load_column mapped = parse_mapping(mappings.texts[i]);
        if (evd_text_equal_ignoring_case(mapped.name, name)) return mapped;
    }
    const struct evd_question *question = form == NULL ? NULL : question_named(form, name);
    if (question != NULL)
        return (struct evd_load_column){
            .name = name, .target = EVD_LOAD_QUESTION, .question = evd_text_copy(call->arena, question->id)};
    struct evd_load_column column = {.name = name, .target = EVD_LOAD_EXTERNAL_ID};
    while (column.target != EVD_LOAD_IGNORE && !evd_cell_is(name, targets[column.target].headings))
        column.target--;
    return column;
}

struct evd_load_columns evd_load_columns_of_tags(const struct evd_call *call) {
    struct evd_argument mappings = evd_call_argument(call, &evd_parameter_load_column);
    struct evd_load_column *items = EVD_NEW_ARRAY(call->arena, struct evd_load_column, mappings.count + 1);
    for (size_t i = 0; i < mappings.count; i++)
        items[i] = evd_load_column_of(call, NULL, parse_mapping(mappings.texts[i]).name);
    items[mappings.count].name = EVD_TEXT("notes");
    return (struct evd_load_columns){.items = items, .count = mappings.count + 1};
}

static void prefer(const struct evd_call *call, struct evd_load_columns columns, enum evd_load_target target,
                   const char *name) {
    struct evd_argument mappings = evd_call_argument(call, &evd_parameter_load_column);
    struct evd_load_column *label = NULL, *end = columns.items + columns.count;
    for (struct evd_load_column *column = columns.items; column < end; column++)
        if (column->target == target && evd_cell_is(column->name, name)) label = column;
    for (struct evd_load_column *column = columns.items; column < end && label != NULL; column++) {
        bool is_mapped = look_up(mappings, column->name).bytes != NULL;
        if (column == label || column->target != target) continue;
        if (!is_mapped) column->target = EVD_LOAD_IGNORE;
        if (is_mapped && evd_uuid_is_nil(column->reviewer) && look_up(mappings, label->name).bytes == NULL)
            label->target = EVD_LOAD_IGNORE;
    }
}

void evd_load_columns_prefer_asreview(const struct evd_call *call, struct evd_load_columns columns) {
    prefer(call, columns, EVD_LOAD_DECISION, "asreview_label");
    prefer(call, columns, EVD_LOAD_REVIEWER, "asreview_user_name");
    prefer(call, columns, EVD_LOAD_REVIEWER, "asreview_user_email");
    prefer(call, columns, EVD_LOAD_COMMENT, "asreview_note");
}

bool evd_load_column_is_mapped(const struct evd_call *call, const struct evd_load_column *column) {
    return look_up(evd_call_argument(call, &evd_parameter_load_column), column->name).bytes != NULL;
}

static struct evd_load_column *column_named(struct evd_load_columns columns, const char *names) {
    for (size_t i = 0; i < columns.count; i++)
        // cppcheck-suppress returnDanglingLifetime ; items points outside the struct
        if (evd_cell_is(columns.items[i].name, names)) return &columns.items[i];
    return NULL;
}

/* The request's mappings come first. */
static void read_as(const struct evd_call *call, struct evd_load_columns columns, struct evd_load_column *column,
                    enum evd_load_target target) {
    if (column != NULL && !evd_load_column_is_mapped(call, column) &&
        (target == EVD_LOAD_EXTERNAL_ID || evd_load_column_find(columns, target, evd_uuid_nil()) == columns.count))
        column->target = target;
}

void evd_load_columns_read_syrf(const struct evd_call *call, struct evd_load_columns *columns) {
    struct evd_load_column *decisions = column_named(*columns, "ScreeningDecision;ScreeningDecisions");
    columns->are_syrf_results =
        column_named(*columns, "CohortId") != NULL && column_named(*columns, "GreaterIsWorse") != NULL;
    if (decisions == NULL || column_named(*columns, "SystematicSearchId;ScreeningStatus") == NULL) return;
    decisions->is_list = true;
    columns->lack_citations = column_named(*columns, "Title;Doi") == NULL;
    read_as(call, *columns, decisions, EVD_LOAD_DECISION);
    read_as(call, *columns, column_named(*columns, "StudyId"), EVD_LOAD_EXTERNAL_ID);
    read_as(call, *columns, column_named(*columns, "InvestigatorName;InvestigatorNames"), EVD_LOAD_REVIEWER);
    read_as(call, *columns, column_named(*columns, "InvestigatorId;InvestigatorIds"), EVD_LOAD_REVIEWER);
}

const char *evd_load_column_label(const struct evd_call *call, const struct evd_load_column *column) {
    if (column->target == EVD_LOAD_EXTERNAL_ID)
        return evd_cell_is(column->name, EVD_LABEL_COVIDENCE) ? EVD_LABEL_COVIDENCE : EVD_LABEL_EXTERNAL_ID;
    bool is_name =
        evd_cell_is(column->name, "Study ID;study_id;Study;Study name;Author year;Author, year;Author (year)");
    return is_name && !evd_load_column_is_mapped(call, column) ? EVD_LABEL_STUDY_NAME : NULL;
}

struct evd_text evd_load_whole_decision(const struct evd_call *call) {
    struct evd_argument decision = evd_call_argument(call, &evd_parameter_load_decision);
    return decision.count == 0 ? EVD_TEXT("") : evd_text_from(evd_parameter_load_decision.values[decision.number]);
}

void evd_load_columns_use_notes(const struct evd_call *call, struct evd_load_columns columns) {
    struct evd_argument mappings = evd_call_argument(call, &evd_parameter_load_column);
    struct evd_load_column *notes = NULL;
    for (size_t i = 0; i < columns.count; i++) {
        struct evd_load_column *column = &columns.items[i];
        if (column->target == EVD_LOAD_DECISION || column->target == EVD_LOAD_NOTES ||
            column->target == EVD_LOAD_QUESTION)
            return;
        if (evd_cell_is(column->name, "notes") && look_up(mappings, column->name).bytes == NULL) notes = column;
    }
    if (notes != NULL) notes->target = EVD_LOAD_NOTES;
}

size_t evd_load_column_find(struct evd_load_columns columns, enum evd_load_target target, evd_uuid reviewer) {
    size_t at = 0;
    while (at < columns.count &&
           (columns.items[at].target != target || !evd_uuid_equal(columns.items[at].reviewer, reviewer)))
        at++;
    return at;
}

static struct evd_outcome refuse(struct evd_call *call, struct evd_text name, const char *problem) {
    struct evd_table_refusal refusal = {
        .code = EVD_ERROR_UNUSABLE_COLUMN,
        .name = name,
        .message = evd_text_print(call->arena, "Column \"" EVD_TEXT_FMT "\" %s", EVD_TEXT_ARG(name), problem)};
    return evd_file_refusal(call, &refusal);
}

struct evd_outcome evd_load_columns_check(struct evd_call *call, const struct evd_definition *form,
                                          struct evd_load_columns columns) {
    struct evd_argument mappings = evd_call_argument(call, &evd_parameter_load_column);
    for (size_t i = 0; i < mappings.count; i++) {
        struct evd_text name = parse_mapping(mappings.texts[i]).name;
        size_t at = 0;
        while (at < columns.count && columns.items[at].name.bytes != name.bytes) /* a mapped column borrows its name */
            at++;
        if (at == columns.count) return refuse(call, name, "is not in the file, or is mapped twice.");
    }
    for (size_t i = 0; i < columns.count; i++) {
        const struct evd_load_column *column = &columns.items[i];
        bool may_repeat = column->target == EVD_LOAD_IGNORE || column->target >= EVD_LOAD_EXTERNAL_ID;
        if (!may_repeat && evd_load_column_find(columns, column->target, column->reviewer) != i)
            return refuse(call, column->name, "means the same as an earlier one. Map one to a member, or to ignore.");
        if (column->target == EVD_LOAD_QUESTION &&
            (form == NULL || evd_definition_question(form, column->question) == NULL))
            return refuse(call, column->name, "is mapped to a question that the stage's published form does not have.");
        if (column->target == EVD_LOAD_DECISION && evd_load_whole_decision(call).size_bytes > 0)
            return refuse(
                call, column->name,
                "holds decisions, but one is given for the whole file. Leave that out, or map the column to ignore.");
    }
    return evd_ok();
}

bool evd_load_columns_answer(struct evd_load_columns columns, const struct evd_question *question) {
    for (size_t i = 0; i < columns.count; i++)
        if (evd_text_equal(columns.items[i].question, question->id)) return true;
    return false;
}

bool evd_load_columns_have_data(const struct evd_call *call, struct evd_load_columns columns) {
    bool has_data = evd_load_whole_decision(call).size_bytes > 0;
    for (size_t i = 0; i < columns.count; i++)
        has_data |= columns.items[i].target == EVD_LOAD_DECISION || columns.items[i].target >= EVD_LOAD_NOTES;
    return has_data;
}

evd_uuid evd_load_reviewer(const struct evd_call *call, struct evd_text cell) {
    struct evd_text id = look_up(evd_call_argument(call, &evd_parameter_load_member), cell);
    evd_uuid reviewer;
    if (cell.size_bytes == 0) return evd_call_argument(call, &evd_parameter_load_reviewer).id;
    return evd_uuid_parse(id.bytes != NULL ? id : cell, &reviewer) ? reviewer : evd_uuid_nil();
}

bool evd_load_ignores_reviewer(const struct evd_call *call, struct evd_text cell) {
    return cell.size_bytes > 0 &&
           evd_text_equal_ignoring_case(look_up(evd_call_argument(call, &evd_parameter_load_member), cell),
                                        EVD_TEXT("ignore"));
}

struct evd_text evd_load_decision(const struct evd_call *call, const struct evd_load_column *column,
                                  struct evd_text cell) {
    struct evd_argument codings = evd_call_argument(call, &evd_parameter_load_coding);
    struct evd_text word = look_up(codings, cell);
    if (word.bytes != NULL) return word;
    if (codings.count > 0) return cell; /* where -1 means exclude, 0 does not */
    if (evd_cell_is(cell, "1;1.0")) return EVD_TEXT("include");
    if (evd_cell_is(cell, "0;0.0")) return EVD_TEXT("exclude");
    /* In a label column -1 marks an unlabelled record. Under another heading it may mean exclude. */
    return evd_cell_is(cell, "-1;-1.0") && evd_cell_is(column->name, "label_included;asreview_label")
               ? EVD_TEXT("undecided")
               : cell;
}
