#include "evidenced/synthesis/domain/manuscript/results/themes.h"

#include "evidenced/synthesis/domain/counts_themes_outside/retractions.h"
#include "evidenced/synthesis/domain/counts_themes_outside/themes.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/wording/lists.h"

#include <assert.h>

void evd_themes_write_methods(struct evd_synthesis_results results, struct evd_builder *builder) {
    bool has_overlap = false;
    for (size_t i = 0; i < results.count; i++)
        for (size_t at = 0; at < results.items[i].themes->statements.count; at++)
            has_overlap |= results.items[i].themes->statements.items[at].themes.count > 1;
    evd_builder_print(builder, "We extracted what each study found as separate statements, grouped the statements into "
                               "themes, and described each theme. ");
    if (has_overlap) evd_builder_print(builder, "A statement could belong to several themes. ");
}

/* A theme. */

static void write_example(const struct evd_theme_statement *statement, struct evd_builder *builder) {
    const struct evd_statement_quote *quote = statement->quotes.count == 0 ? NULL : statement->quotes.items;
    evd_builder_list_item(builder);
    if (quote != NULL)
        evd_builder_print(builder, "“" EVD_TEXT_FMT "”", EVD_TEXT_ARG(quote->text));
    else
        evd_builder_text(builder, statement->text);
    evd_builder_print(builder, " (" EVD_TEXT_FMT, EVD_TEXT_ARG(statement->study->label));
    evd_builder_cite_study(builder, statement->study->id);
    if (quote != NULL) evd_builder_print(builder, ", p. %lld", (long long)quote->page);
    evd_builder_print(builder, ")");
}

static void write_support(const struct evd_synthesis_group *theme, struct evd_builder *builder) {
    evd_builder_print(builder, "This theme rests on %s: ",
                      evd_prose_count(builder, (int64_t)theme->studies.count, "study", "studies"));
    for (size_t i = 0; i < theme->studies.count; i++) {
        evd_builder_print(builder, "%s" EVD_TEXT_FMT, evd_list_separator(i, theme->studies.count),
                          EVD_TEXT_ARG(theme->studies.items[i].label));
        evd_builder_cite_study(builder, theme->studies.items[i].id);
    }
    evd_builder_print(builder, ". ");
}

static void write_theme(const struct evd_synthesis_result *result, const struct evd_synthesis_group *theme,
                        struct evd_builder *builder) {
    const evd_uuid synthesis = result->synthesis->id;
    const evd_uuid id = evd_uuid_derive("theme", (struct evd_text[]){evd_uuid_part(&synthesis), theme->key}, 2);
    evd_builder_section(builder, 3, evd_builder_id(builder, "theme", id), theme->name);
    if (theme->text.size_bytes == 0) evd_builder_gap_at(builder, EVD_PLACE_ANALYSES, synthesis, "Describe this theme.");
    evd_prose_lines(builder, theme->text);
    for (size_t i = 0; i < result->themes->statements.count; i++) {
        const struct evd_theme_statement *statement = &result->themes->statements.items[i];
        if (statement->is_example && evd_statement_is_in(statement, theme->key)) write_example(statement, builder);
    }
    evd_builder_paragraph(builder);
    if (theme->studies.count > 0)
        write_support(theme, builder);
    else
        evd_builder_gap_at(builder, EVD_PLACE_ANALYSES, synthesis,
                           "No statement is in this theme. Add some, or delete it.");
}

/* The table. */

static void write_statement(const struct evd_theme_statement *statement, bool has_quotes, struct evd_builder *builder) {
    evd_builder_row(builder)->study = statement->study->id;
    evd_builder_text_cell(builder, statement->study->label);
    evd_builder_cite_study(builder, statement->study->id);
    evd_builder_text_cell(builder, statement->text);
    if (!has_quotes) return;
    evd_builder_cell(builder);
    for (size_t i = 0; i < statement->quotes.count; i++)
        evd_builder_print(builder, "%s“" EVD_TEXT_FMT "” (p. %lld)", i > 0 ? "\n" : "",
                          EVD_TEXT_ARG(statement->quotes.items[i].text), (long long)statement->quotes.items[i].page);
}

/* `theme` is NULL for the statements that were set aside. */
static void write_rows(const struct evd_theme_result *themes, const struct evd_synthesis_group *theme, bool has_quotes,
                       struct evd_builder *builder) {
    size_t count = 0;
    for (size_t i = 0; i < themes->statements.count; i++) {
        const struct evd_theme_statement *statement = &themes->statements.items[i];
        if (!statement->is_grouped) continue;
        if (theme == NULL ? statement->themes.count > 0 : !evd_statement_is_in(statement, theme->key)) continue;
        if (count++ == 0) {
            evd_builder_row(builder);
            evd_builder_spanning_cell(builder, has_quotes ? 3 : 2);
            evd_builder_strong(builder, EVD_TEXT_FMT,
                               EVD_TEXT_ARG(theme == NULL ? EVD_TEXT("In no theme") : theme->name));
        }
        write_statement(statement, has_quotes, builder);
    }
}

static void write_table(const struct evd_synthesis_result *result, const char *id, struct evd_builder *builder) {
    const struct evd_theme_result *themes = result->themes;
    bool has_quotes = false;
    for (size_t i = 0; i < themes->statements.count; i++)
        has_quotes |= themes->statements.items[i].is_grouped && themes->statements.items[i].quotes.count > 0;
    evd_builder_begin_supplement(builder);
    evd_builder_table(builder, id);
    evd_builder_print(builder, EVD_TEXT_FMT ": the statements of each theme.", EVD_TEXT_ARG(result->summary->name));
    evd_builder_headings(builder, (const char *const[]){"Study", "Statement", has_quotes ? "Quotes" : NULL, NULL});
    for (size_t i = 0; i < result->summary->groups.count; i++)
        write_rows(themes, &result->summary->groups.items[i], has_quotes, builder);
    write_rows(themes, NULL, has_quotes, builder);
    evd_builder_end_supplement(builder);
}

/* A synthesis. */

static void write_omissions(const struct evd_synthesis_result *result, struct evd_builder *builder) {
    const struct evd_theme_result *themes = result->themes;
    int64_t set_aside = 0;
    for (size_t i = 0; i < themes->statements.count; i++)
        set_aside += themes->statements.items[i].is_grouped && themes->statements.items[i].themes.count == 0;
    if (set_aside > 0)
        evd_builder_print(builder, "We set aside %s. ", evd_prose_count(builder, set_aside, "statement", "statements"));
    if (themes->silent_count > 0)
        evd_builder_print(builder, "No statement was extracted from %s. ",
                          evd_prose_count(builder, themes->silent_count, "study", "studies"));
    if (themes->ungrouped_count > 0)
        evd_builder_gap_at(builder, EVD_PLACE_ANALYSES, result->synthesis->id, "Group %s, which no theme counts yet. ",
                           evd_prose_count(builder, themes->ungrouped_count, "new or corrected statement",
                                           "new or corrected statements"));
    if (themes->unfinished_count > 0)
        evd_builder_gap(builder, EVD_PLACE_CHECKS, "Finalise the answers of %s, whose statements are missing. ",
                        evd_prose_count(builder, themes->unfinished_count, "study", "studies"));
}

static void write_synthesis(const struct evd_synthesis_result *result, const char *id, struct evd_builder *builder) {
    assert(result->themes != NULL);
    const char *table = evd_builder_id(builder, "statements", result->synthesis->id);
    const bool has_table = (int64_t)result->themes->statements.count > result->themes->ungrouped_count;
    evd_builder_section(builder, 2, id, result->summary->name);
    evd_prose_sentence(builder, result->summary->text);
    evd_syntheses_write_retracted((struct evd_synthesis_results){result, 1}, "The themes include", builder);
    write_omissions(result, builder);
    if (has_table) {
        evd_builder_refer(builder, table);
        evd_builder_print(builder, " lists the statements. ");
        write_table(result, table, builder);
    }
    for (size_t i = 0; i < result->summary->groups.count; i++)
        write_theme(result, &result->summary->groups.items[i], builder);
}

void evd_themes_write_results(struct evd_synthesis_results results, struct evd_builder *builder,
                              struct evd_arena *scratch) {
    (void)scratch;
    for (size_t i = 0; i < results.count; i++)
        write_synthesis(&results.items[i],
                        i == 0 ? "themes" : evd_builder_id(builder, "themes", results.items[i].synthesis->id), builder);
}
