/* The kind of synthesis that groups statements into themes. */
#include "evidenced/synthesis/domain/checks/themes.h"

#include "evidenced/synthesis/domain/counts_themes_outside/themes.h"
#include "evidenced/synthesis/domain/manuscript/results/themes.h"
#include "synthesis/reports/counts_themes_outside/kind.h"

static bool is_of(const struct evd_synthesis_definition *definition) {
    return definition->themes != NULL;
}

static void check(const struct evd_synthesis_definition *definition, struct evd_errors *errors) {
    evd_theme_grouping_check(definition->themes, errors);
}

static bool asks_statements(const struct evd_form_version *version, struct evd_text question) {
    const struct evd_question *found = evd_form_version_question(version, question);
    return found != NULL && evd_question_has_statements(found->kind.value);
}

/* A stored synthesis can still be edited after its question has left the form. */
static void check_references(struct evd_call *call, const struct evd_synthesis_definition *definition,
                             const struct evd_synthesis_definition *stored, struct evd_errors *errors) {
    const struct evd_theme_grouping *grouping = definition->themes;
    if (stored != NULL && evd_uuid_equal(stored->themes->form, grouping->form) &&
        evd_text_equal(stored->themes->question, grouping->question))
        return;
    const struct evd_form_version *version = evd_synthesis_form_read(call, grouping->form);
    if (version == NULL)
        evd_synthesis_error(errors, "/definition/themes/formId", "Choose a published form of this project.");
    else if (!asks_statements(version, grouping->question))
        evd_synthesis_error(errors, "/definition/themes/questionId",
                            "Choose a text question or a repeating group of the form.");
}

static bool reads(const struct evd_synthesis_definition *definition, evd_uuid form) {
    return evd_uuid_equal(definition->themes->form, form);
}

static struct evd_statements *statements_of(struct evd_synthesis_reading *reading) {
    if (reading->state == NULL)
        reading->state = evd_statements_new(reading->synthesis->definition->themes, reading->arena);
    return reading->state;
}

/* Grouping a statement changes no summary. */
static evd_uuid digest(struct evd_synthesis_reading *reading, struct evd_arena *scratch) {
    (void)scratch;
    return evd_uuid_derive("themedQuestion", &reading->synthesis->definition->themes->question, 1);
}

static const void *summarise(struct evd_synthesis_reading *reading, const struct evd_result_form *form,
                             const struct evd_result_study *study, struct evd_arena *arena, struct evd_arena *scratch) {
    (void)scratch;
    return evd_study_statements_of(reading->synthesis->definition->themes->question, form, study, arena);
}

static void add_study(struct evd_synthesis_reading *reading, const struct evd_result_form *form,
                      const struct evd_labelled_study *study, const void *summary, struct evd_arena *scratch) {
    (void)scratch;
    evd_statements_add(statements_of(reading), form, study, summary);
}

static struct evd_outcome finish(struct evd_synthesis_reading *reading, struct evd_synthesis_result *result) {
    return evd_statements_finish(statements_of(reading), result, reading->call->arena);
}

/* The table. */

/* `theme` is empty for a statement that is in none. */
static void write_row(const struct evd_theme_statement *statement, struct evd_text theme,
                      struct evd_sheet_writer *writer) {
    const char *state = theme.size_bytes > 0 ? "grouped" : statement->is_grouped ? "setAside" : "ungrouped";
    for (size_t i = 0; i == 0 || i < statement->quotes.count; i++) {
        const struct evd_statement_quote *quote = statement->quotes.count == 0 ? NULL : &statement->quotes.items[i];
        evd_sheet_text(writer, theme);
        evd_sheet_text(writer, evd_text_from(state));
        evd_sheet_text(writer, statement->study->label);
        evd_sheet_id(writer, statement->study->id);
        evd_sheet_text(writer, statement->text);
        evd_sheet_text(writer, quote == NULL ? EVD_TEXT("") : quote->text);
        if (quote == NULL)
            evd_sheet_text(writer, EVD_TEXT(""));
        else
            evd_sheet_integer(writer, quote->page);
        evd_sheet_end_row(writer);
    }
}

static void write_csv(const struct evd_synthesis_result *result, struct evd_sheet_writer *writer) {
    const struct evd_theme_result *themes = result->themes;
    evd_sheet_header(writer, "theme,state,study,study_id,statement,quote,page");
    evd_sheet_end_row(writer);
    for (size_t i = 0; i < result->summary->groups.count; i++) {
        const struct evd_synthesis_group *theme = &result->summary->groups.items[i];
        for (size_t at = 0; at < themes->statements.count; at++)
            if (evd_statement_is_in(&themes->statements.items[at], theme->key))
                write_row(&themes->statements.items[at], theme->name, writer);
    }
    for (size_t at = 0; at < themes->statements.count; at++)
        if (themes->statements.items[at].themes.count == 0)
            write_row(&themes->statements.items[at], EVD_TEXT(""), writer);
}

const struct evd_synthesis_kind evd_synthesis_themes = {.is_of = is_of,
                                                        .check = check,
                                                        .check_references = check_references,
                                                        .reads = reads,
                                                        .digest = digest,
                                                        .summarise = summarise,
                                                        .add_study = add_study,
                                                        .finish = finish,
                                                        .add_findings = evd_check_themes,
                                                        .write_methods = evd_themes_write_methods,
                                                        .write_results = evd_themes_write_results,
                                                        .write_csv = write_csv};
