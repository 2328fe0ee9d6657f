#include "evidenced/synthesis/domain/manuscript/checklist.h"

#include "evidenced/base/array.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/manuscript/works.h"

enum { MOST_SECTIONS = 7 };

struct item {
    const char *topic, *sections[MOST_SECTIONS];
};

#define TABLE_ID  "checklist-table"
#define SYNTHESES "analyses", "counts", "themes", "outside-results", "left-out"

static const struct item review_items[] = {
    {"A title that names the kind of review", {NULL}},
    {"A structured abstract", {NULL}},
    {"Why the review was needed", {NULL}},
    {"The question that it asks", {"question"}},
    {"Which studies were eligible", {"criteria"}},
    {"Where and when studies were sought", {"sources"}},
    {"The searches as they were run", {"strategies"}},
    {"Who selected the studies, and how", {"selection"}},
    {"Who collected the data, and how", {"collection"}},
    {"Which outcomes and other data were sought", {"items"}},
    {"How the risk of bias was judged", {"bias-methods"}},
    {"How results were expressed", {"measures"}},
    {"How results were combined", {"synthesis", "other-syntheses"}},
    {"How missing results were looked for", {"reporting-bias-methods"}},
    {"How certainty was rated", {"certainty-methods"}},
    {"Which records were included and excluded", {"flow", "excluded"}},
    {"What the included studies were like", {"characteristics"}},
    {"Each study's risk of bias", {"bias"}},
    {"Each study's results", {"analyses", "not-pooled"}},
    {"The combined results", {SYNTHESES}},
    {"Signs of missing results", {"reporting-bias"}},
    {"The certainty of each finding", {"certainty"}},
    {"What the findings mean, and their limits", {NULL}},
    {"Registration, protocol and amendments", {"registration", "amendments"}},
    {"Who supported the review", {"funding"}},
    {"The authors' interests", {"interests"}},
    {"Where the data and code are", {"availability"}},
};

/* The lettered rows of those items, in order. */
static const struct part {
    int number;
    unsigned needs; /* evd_checklist_work: its sections are there also if nobody did this */
    struct item item;
} review_parts[] = {
    {10, 0, {"Which outcomes were sought", {"items"}}},
    {10, 0, {"Which other data were sought", {"items"}}},
    {13, 0, {"Which studies went into each synthesis", {"synthesis"}}},
    {13, 0, {"How data were prepared or converted", {"synthesis"}}},
    {13, 0, {"How results were tabulated and plotted", {"synthesis"}}},
    {13, 0, {"How results were combined, and with which software", {"synthesis", "other-syntheses", "software"}}},
    {13, EVD_EXPLORED_HETEROGENEITY, {"How causes of heterogeneity were explored", {"measures", "synthesis"}}},
    {13, EVD_TESTED_SENSITIVITY, {"Which sensitivity analyses were run", {"synthesis"}}},
    {16, 0, {"How many records were found, screened and included", {"flow"}}},
    {16, 0, {"Which near misses were excluded, and why", {"excluded"}}},
    {20, 0, {"The studies behind each synthesis, and their risk of bias", {"bias-methods", "bias", SYNTHESES}}},
    {20, 0, {"Each combined result, with its precision and heterogeneity", {SYNTHESES}}},
    {20, EVD_EXPLORED_HETEROGENEITY, {"What explained heterogeneity", {"analyses", "further-subgroup"}}},
    {20, EVD_TESTED_SENSITIVITY, {"The results of sensitivity analyses", {"analyses", "further-sensitivity"}}},
    {23, 0, {"What the findings mean beside other evidence", {NULL}}},
    {23, 0, {"The limits of the evidence", {NULL}}},
    {23, 0, {"The limits of the review's methods", {NULL}}},
    {23, 0, {"What follows for practice, policy and research", {NULL}}},
    {24, 0, {"Where the review was registered, if it was", {"registration"}}},
    {24, 0, {"Where its protocol is, if it had one", {"registration"}}},
    {24, 0, {"What was amended, and why", {"amendments"}}},
};

static const struct item scoping_items[] = {
    {"A title that names a scoping review", {NULL}},
    {"A structured summary", {NULL}},
    {"Why the review was needed, and why as a scoping review", {NULL}},
    {"The questions that it asks", {"question"}},
    {"Protocol and registration", {"registration"}},
    {"Which sources of evidence were eligible", {"criteria"}},
    {"Where and when they were sought", {"sources"}},
    {"A search as it was run", {"strategies"}},
    {"How they were selected", {"selection"}},
    {"How their data were charted", {"collection"}},
    {"Which data were sought", {"items"}},
    {"How they were appraised, if they were", {"bias-methods"}},
    {"How the data were summarised", {"synthesis", "other-syntheses"}},
    {"Which records were included and excluded", {"flow", "excluded"}},
    {"What the included sources were like", {"characteristics"}},
    {"Each source's appraisal, if there was one", {"bias"}},
    {"Each source's charted data", {"characteristics"}},
    {"The data in summary", {"counts", "themes", "analyses", "outside-results", "left-out"}},
    {"The main findings", {NULL}},
    {"The limits of the review", {NULL}},
    {"What the findings mean", {NULL}},
    {"Who funded the review and its sources", {"funding"}},
};

static const struct guideline {
    const char *name, *heading;
    const struct item *items;
    const struct part *parts;
    size_t count, part_count;
    enum evd_work paper;
} prisma = {.name = "PRISMA 2020",
            .heading = "PRISMA 2020 checklist",
            .items = review_items,
            .count = EVD_COUNT_OF(review_items),
            .parts = review_parts,
            .part_count = EVD_COUNT_OF(review_parts),
            .paper = EVD_WORK_PRISMA},
  prisma_scr = {.name = "PRISMA-ScR",
                .heading = "PRISMA-ScR checklist",
                .items = scoping_items,
                .count = EVD_COUNT_OF(scoping_items),
                .paper = EVD_WORK_PRISMA_SCR};

struct survey {
    bool has_content, has_gap;
};

static void survey_runs(struct survey *survey, const struct evd_manuscript_run *runs, size_t count) {
    for (size_t i = 0; i < count; i++) {
        bool is_gap = runs[i].kind.value == EVD_RUN_GAP;
        survey->has_gap |= is_gap;
        survey->has_content |= !is_gap && !evd_prose_is_blank(runs[i].text);
    }
}

static void survey_block(struct survey *survey, const struct evd_manuscript_block *block) {
    const struct evd_manuscript_table *table = block->table;
    survey->has_content |= table != NULL || block->figure != NULL || block->text.size_bytes > 0;
    survey_runs(survey, block->runs.items, block->runs.count);
    for (size_t i = 0; table != NULL && i < table->footnotes.count; i++)
        survey_runs(survey, table->footnotes.items[i].runs.items, table->footnotes.items[i].runs.count);
    for (size_t i = 0; table != NULL && i < table->rows.count; i++)
        for (size_t at = 0; at < table->rows.items[i].cells.count; at++) {
            const struct evd_manuscript_cell *cell = &table->rows.items[i].cells.items[at];
            survey_runs(survey, cell->runs.items, cell->runs.count);
        }
}

/* Surveys the section with this id and its subsections. False if there is no such section. */
static bool survey_section(struct survey *survey, const struct evd_manuscript *manuscript, struct evd_text id) {
    const struct evd_manuscript_section *first = NULL;
    for (size_t i = 0; i < manuscript->sections.count; i++) {
        const struct evd_manuscript_section *section = &manuscript->sections.items[i];
        if (first != NULL && section->level <= first->level) break;
        if (evd_text_equal(section->id, id)) first = section;
        for (size_t at = 0; first != NULL && at < section->blocks.count; at++)
            survey_block(survey, &section->blocks.items[at]);
    }
    return first != NULL;
}

static enum evd_checklist_status status_of(struct survey survey) {
    if (!survey.has_content) return EVD_CHECKLIST_MISSING;
    return survey.has_gap ? EVD_CHECKLIST_PARTIAL : EVD_CHECKLIST_FILLED;
}

/* One item's row of the checklist. The caller adds the item's letter, if it has one. */
static struct evd_checklist_part row_of(const struct evd_manuscript *manuscript, const struct item *item,
                                        struct evd_arena *arena) {
    struct evd_checklist_part row = {.topic = evd_text_from(item->topic),
                                     .sections.items = EVD_NEW_ARRAY(arena, struct evd_text, MOST_SECTIONS)};
    struct survey survey = {0};
    for (size_t i = 0; i < MOST_SECTIONS && item->sections[i] != NULL; i++) {
        const struct evd_text id = evd_text_from(item->sections[i]);
        if (survey_section(&survey, manuscript, id)) row.sections.items[row.sections.count++] = id;
    }
    if (item->sections[0] == NULL)
        row.status.value = EVD_CHECKLIST_AUTHORS;
    else if (row.sections.count == 0)
        row.status.value = EVD_CHECKLIST_NOT_APPLICABLE;
    else
        row.status.value = (int)status_of(survey);
    return row;
}

static const char *const remarks[EVD_END_OF_checklist_status] = {[EVD_CHECKLIST_FILLED] = "",
                                                                 [EVD_CHECKLIST_PARTIAL] = " (incomplete)",
                                                                 [EVD_CHECKLIST_MISSING] = " (still to be written)",
                                                                 [EVD_CHECKLIST_AUTHORS] = "For the authors to write",
                                                                 [EVD_CHECKLIST_NOT_APPLICABLE] =
                                                                     "For the authors to write, if it applies"};

static void add_row(int64_t number, const struct evd_checklist_part *item, struct evd_builder *builder) {
    evd_builder_row(builder);
    evd_builder_cell(builder);
    evd_builder_print(builder, "%lld" EVD_TEXT_FMT, (long long)number, EVD_TEXT_ARG(item->letter));
    evd_builder_text_cell(builder, item->topic);
    evd_builder_cell(builder);
    for (size_t i = 0; i < item->sections.count; i++) {
        evd_builder_print(builder, "%s", i > 0 ? "; " : "");
        evd_builder_refer(builder, item->sections.items[i].bytes);
    }
    evd_builder_print(builder, "%s", remarks[item->status.value]);
}

/* Writes the item's row, or its lettered rows. */
static struct evd_checklist_item add_item(const struct guideline *guideline, size_t at, unsigned done,
                                          struct evd_builder *builder) {
    struct evd_arena *arena = evd_builder_arena(builder);
    const struct evd_manuscript *manuscript = evd_builder_so_far(builder);
    struct evd_checklist_part whole = row_of(manuscript, &guideline->items[at], arena);
    struct evd_checklist_item item = {.number = (int64_t)at + 1,
                                      .topic = whole.topic,
                                      .status = whole.status,
                                      .sections = {whole.sections.items, whole.sections.count}};
    for (size_t i = 0; i < guideline->part_count; i++) {
        if (guideline->parts[i].number != item.number) continue;
        struct evd_checklist_part part = row_of(manuscript, &guideline->parts[i].item, arena);
        if ((guideline->parts[i].needs & ~done) != 0) {
            part.sections.count = 0;
            part.status.value = EVD_CHECKLIST_NOT_APPLICABLE;
        }
        part.letter = evd_text_print(arena, "%c", 'a' + (int)item.parts.count);
        EVD_LIST_PUT(arena, item.parts, NULL, &part);
        add_row(item.number, &part, builder);
    }
    whole.letter = EVD_TEXT("");
    if (item.parts.count == 0) add_row(item.number, &whole, builder);
    return item;
}

void evd_checklist_write(unsigned done, struct evd_builder *builder) {
    struct evd_arena *arena = evd_builder_arena(builder);
    struct evd_manuscript *manuscript = evd_builder_so_far(builder);
    const struct guideline *guideline = evd_builder_scope(builder)->kind == EVD_REVIEW_SCOPING ? &prisma_scr : &prisma;
    evd_prose_section(builder, 1, "checklist", guideline->heading);
    manuscript->checklist.items = EVD_NEW_ARRAY(arena, struct evd_checklist_item, guideline->count);
    manuscript->checklist.count = guideline->count;
    evd_builder_table(builder, TABLE_ID);
    evd_builder_print(builder, "Where the items of %s", guideline->name);
    evd_work_cite(guideline->paper, builder);
    evd_builder_print(builder, " are reported");
    evd_builder_headings(builder, (const char *const[]){"Item", "Topic", "Section", NULL});
    for (size_t i = 0; i < guideline->count; i++)
        manuscript->checklist.items[i] = add_item(guideline, i, done, builder);
}

/* Judging a finished manuscript again. */

/* NULL if it was left out. */
static struct evd_manuscript_row *rows_of(const struct evd_manuscript *manuscript) {
    for (size_t i = 0; i < manuscript->sections.count; i++)
        for (size_t at = 0; at < manuscript->sections.items[i].blocks.count; at++) {
            const struct evd_manuscript_table *table = manuscript->sections.items[i].blocks.items[at].table;
            if (table != NULL && evd_text_equal(table->id, EVD_TEXT(TABLE_ID))) return table->rows.items;
        }
    return NULL;
}

/* Returns the new status. The remark of `row`, which may be NULL, is its last run. */
static int refresh(const struct evd_manuscript *manuscript, struct evd_texts sections, int before,
                   struct evd_manuscript_row *row, struct evd_arena *arena) {
    struct survey survey = {0};
    for (size_t i = 0; i < sections.count; i++)
        (void)survey_section(&survey, manuscript, sections.items[i]);
    const int status = sections.count == 0 ? before : (int)status_of(survey);
    if (row == NULL || status == before) return status;
    struct evd_manuscript_cell *cell = &row->cells.items[row->cells.count - 1];
    const struct evd_manuscript_run remark = {.kind = evd_name_of(EVD_RUN_TEXT),
                                              .text = evd_text_from(remarks[status])};
    if (before != EVD_CHECKLIST_FILLED) cell->runs.count--;
    if (status != EVD_CHECKLIST_FILLED) EVD_LIST_PUT(arena, cell->runs, NULL, &remark);
    return status;
}

void evd_checklist_refresh(struct evd_manuscript *manuscript, struct evd_arena *arena) {
    struct evd_manuscript_row *row = rows_of(manuscript);
    for (size_t i = 0; i < manuscript->checklist.count; i++) {
        struct evd_checklist_item *item = &manuscript->checklist.items[i];
        item->status.value = refresh(manuscript, (struct evd_texts){item->sections.items, item->sections.count},
                                     item->status.value, row == NULL || item->parts.count > 0 ? NULL : row++, arena);
        for (size_t at = 0; at < item->parts.count; at++) {
            struct evd_checklist_part *part = &item->parts.items[at];
            part->status.value = refresh(manuscript, (struct evd_texts){part->sections.items, part->sections.count},
                                         part->status.value, row == NULL ? NULL : row++, arena);
        }
    }
}
