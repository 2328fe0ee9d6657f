/* Two passes: the first gives each block to its part and labels it, and the second rewrites what refers to it. */
#include "evidenced/synthesis/domain/manuscript/parts.h"

#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/records/keys.h"

#include <assert.h>

/* A paper cites the studies that its supplement describes, unless they would swamp its references. */
enum { MOST_STUDIES_CITED = 100, EXPECTED_TARGETS = 1024 };

struct part {
    struct evd_manuscript *document;
    bool is_supplement;
    size_t table_count, figure_count, appendix_count;
    int64_t *numbers; /* of the whole's references in this part; 0: not cited yet */
};

/* What a cross-reference names. */
struct target {
    const struct part *part;
    struct evd_text id, name;
    const struct evd_manuscript_table *studies; /* the whole's table of characteristics, until the paper cites them */
};

struct split {
    const struct evd_manuscript *whole;
    struct evd_arena *arena;
    size_t appendices_from, appendices_to; /* indexes of sections */
    struct evd_uuid_map targets;
};

static struct target *target_of(const struct split *split, struct evd_text id) {
    return evd_uuid_map_get(&split->targets, evd_uuid_derive("target", &id, 1));
}

static void add_target(struct split *split, struct target target) {
    evd_uuid_map_put(&split->targets, evd_uuid_derive("target", &target.id, 1),
                     evd_arena_copy(split->arena, &target, sizeof target));
}

/* Which part has what. */

/* The index after a section and those below it. */
static size_t end_of(const struct evd_manuscript *whole, size_t at) {
    size_t end = at + 1;
    while (end < whole->sections.count && whole->sections.items[end].level > whole->sections.items[at].level)
        end++;
    return end;
}

static void find_appendices(struct split *split) {
    const struct evd_manuscript *whole = split->whole;
    split->appendices_from = split->appendices_to = whole->sections.count;
    for (size_t i = 0; i < whole->sections.count; i++) {
        const struct evd_text id = whole->sections.items[i].id;
        if (evd_text_equal(id, EVD_TEXT("declarations"))) split->appendices_from = end_of(whole, i);
        if (evd_text_equal(id, EVD_TEXT("references"))) split->appendices_to = i;
    }
}

static bool is_appendix(const struct split *split, size_t section) {
    return split->appendices_from <= section && section < split->appendices_to;
}

static bool has_block(const struct split *split, const struct part *part, size_t section, size_t block) {
    return part->is_supplement ==
           (is_appendix(split, section) || split->whole->sections.items[section].blocks.items[block].is_supplement);
}

static bool has_blocks(const struct split *split, const struct part *part, size_t section) {
    const size_t count = split->whole->sections.items[section].blocks.count;
    for (size_t i = 0; i < count; i++)
        if (has_block(split, part, section, i)) return true;
    return count == 0 && end_of(split->whole, section) == section + 1 &&
           part->is_supplement == is_appendix(split, section);
}

/* The supplement has no "Methods" or "Results", and no heading over a single section. */
static bool has_section(const struct split *split, const struct part *part, size_t section) {
    size_t below = 0;
    if (has_blocks(split, part, section)) return true;
    for (size_t i = section + 1, end = end_of(split->whole, section); i < end; i++)
        below += has_blocks(split, part, i);
    if (!part->is_supplement || is_appendix(split, section)) return below > 0;
    return below > 1 && split->whole->sections.items[section].level > 1;
}

/* The first pass. */

#define COPY_ITEMS(split, list)                                                                                        \
    ((list).items =                                                                                                    \
         (list).count == 0 ? NULL : evd_arena_copy((split)->arena, (list).items, (list).count * sizeof *(list).items))

static struct evd_manuscript_table *take_table(struct split *split, struct part *part,
                                               const struct evd_manuscript_table *given) {
    struct evd_manuscript_table *table = evd_arena_copy(split->arena, given, sizeof *given);
    char form[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(given->form, form);
    const bool lists_studies = evd_text_equal(given->id, evd_text_print(split->arena, "studies-%s", form));
    table->label = evd_text_print(split->arena, "Table %s%zu", part->is_supplement ? "S" : "", ++part->table_count);
    add_target(
        split,
        (struct target){.part = part, .id = table->id, .name = table->label, .studies = lists_studies ? given : NULL});
    return table;
}

static struct evd_manuscript_figure *take_figure(struct split *split, struct part *part,
                                                 const struct evd_manuscript_figure *given) {
    struct evd_manuscript_figure *figure = evd_arena_copy(split->arena, given, sizeof *given);
    const char *number =
        evd_text_print(split->arena, "%s%zu", part->is_supplement ? "S" : "", ++part->figure_count).bytes;
    figure->label = evd_text_print(split->arena, "Figure %s", number);
    const size_t page_count = figure->pages.count;
    COPY_ITEMS(split, figure->pages);
    for (size_t i = 0; i < page_count; i++)
        figure->pages.items[i].file = i == 0 ? evd_text_print(split->arena, "figure-%s.svg", number)
                                             : evd_text_print(split->arena, "figure-%s-%zu.svg", number, i + 1);
    add_target(split, (struct target){.part = part, .id = figure->id, .name = figure->label});
    return figure;
}

/* A section that both parts have is referred to as the paper's. */
static void take_section(struct split *split, struct part *part, size_t at, int64_t level) {
    const struct evd_manuscript_section *given = &split->whole->sections.items[at];
    struct evd_manuscript_section *section = &part->document->sections.items[part->document->sections.count++];
    *section = *given;
    section->level = level;
    if (part->is_supplement && level == 1)
        section->title = evd_text_print(split->arena, "Appendix %zu: " EVD_TEXT_FMT, ++part->appendix_count,
                                        EVD_TEXT_ARG(given->title));
    if (target_of(split, given->id) == NULL)
        add_target(split, (struct target){.part = part, .id = given->id, .name = section->title});
    else
        section->id = evd_text_print(split->arena, EVD_TEXT_FMT "-supplement", EVD_TEXT_ARG(given->id));
    section->blocks.items = EVD_NEW_ARRAY(split->arena, struct evd_manuscript_block, given->blocks.count);
    section->blocks.count = 0;
    for (size_t i = 0; i < given->blocks.count; i++) {
        if (!has_block(split, part, at, i)) continue;
        struct evd_manuscript_block *block = &section->blocks.items[section->blocks.count++];
        *block = given->blocks.items[i];
        if (block->table != NULL) block->table = take_table(split, part, block->table);
        if (block->figure != NULL) block->figure = take_figure(split, part, block->figure);
    }
}

static struct evd_manuscript *empty_copy(const struct evd_manuscript *whole, struct evd_arena *arena) {
    struct evd_manuscript *document = evd_arena_copy(arena, whole, sizeof *whole);
    document->sections.items = EVD_NEW_ARRAY(arena, struct evd_manuscript_section, whole->sections.count + 1);
    document->references.items = EVD_NEW_ARRAY(arena, struct evd_manuscript_reference, whole->references.count);
    document->sections.count = document->references.count = 0;
    document->gap_count = 0;
    return document;
}

/* A section's level is one more than the number of headings that the part has above it. */
static void take_sections(struct split *split, struct part *part) {
    const struct evd_manuscript *whole = split->whole;
    size_t open_until[3] = {0}, depth = 0;
    part->document = empty_copy(whole, split->arena);
    part->numbers = EVD_NEW_ARRAY(split->arena, int64_t, whole->references.count);
    for (size_t i = 0; i < whole->sections.count; i++) {
        while (depth > 0 && open_until[depth - 1] <= i)
            depth--;
        if (!has_section(split, part, i)) continue;
        assert(depth < EVD_COUNT_OF(open_until)); /* the levels are 1 to 3 */
        open_until[depth++] = end_of(whole, i);
        take_section(split, part, i, (int64_t)depth);
    }
}

/* The second pass. */

static bool cites(const struct split *split, const struct evd_manuscript_run *run) {
    return run->kind.value == EVD_RUN_CITATION && run->reference >= 1 &&
           (size_t)run->reference <= split->whole->references.count;
}

static int64_t cite(const struct split *split, struct part *part, int64_t reference) {
    int64_t *number = &part->numbers[reference - 1];
    if (*number > 0) return *number;
    struct evd_manuscript_reference *listed = &part->document->references.items[part->document->references.count++];
    *listed = split->whole->references.items[reference - 1];
    listed->number = *number = (int64_t)part->document->references.count;
    return *number;
}

/* "[2, 4–30]", for the reports that the rows cite. Without a reference if there are none, or too many. */
static struct evd_manuscript_run cite_studies(const struct split *split, struct part *part,
                                              const struct evd_manuscript_table *table) {
    struct evd_manuscript_run citation = {.kind = evd_name_of(EVD_RUN_CITATION)};
    if (table->rows.count > MOST_STUDIES_CITED) return citation;
    bool *is_cited = EVD_NEW_ARRAY(split->arena, bool, split->whole->references.count + 2);
    for (size_t i = 0; i < table->rows.count; i++) {
        const struct evd_manuscript_row *row = &table->rows.items[i];
        for (size_t at = 0; row->cells.count > 0 && at < row->cells.items[0].runs.count; at++) {
            const struct evd_manuscript_run *run = &row->cells.items[0].runs.items[at];
            if (cites(split, run)) is_cited[cite(split, part, run->reference)] = true;
        }
    }
    struct evd_buffer numbers;
    evd_buffer_init(&numbers, split->arena, 64);
    for (size_t number = 1; number <= part->document->references.count; number++) {
        if (!is_cited[number] || (is_cited[number - 1] && is_cited[number + 1])) continue;
        evd_buffer_print(&numbers, "%s%zu", citation.reference == 0 ? "" : is_cited[number - 1] ? "–" : ", ", number);
        if (citation.reference == 0) citation.reference = (int64_t)number;
    }
    citation.text = evd_text_print(split->arena, "[" EVD_TEXT_FMT "]", EVD_TEXT_ARG(evd_buffer_text(&numbers)));
    return citation;
}

/* Writes one to three runs, and returns their number. */
static size_t refer(const struct split *split, struct part *part, struct evd_manuscript_run run,
                    struct evd_manuscript_run *ret_runs) {
    struct target *target = target_of(split, run.target);
    if (target != NULL) run.text = target->name;
    if (target == NULL || target->part != part) run.kind = evd_name_of(EVD_RUN_TEXT); /* no file links to another */
    ret_runs[0] = run;
    if (target == NULL || target->part == part || target->studies == NULL || part->is_supplement) return 1;
    const struct evd_manuscript_run citation = cite_studies(split, part, target->studies);
    target->studies = NULL;
    if (citation.reference == 0) return 1;
    ret_runs[1] = (struct evd_manuscript_run){.kind = evd_name_of(EVD_RUN_TEXT), .text = EVD_TEXT(" ")};
    ret_runs[2] = citation;
    return 3;
}

static bool is_next_citation(const struct evd_manuscript_run *runs, size_t at, size_t count, int64_t number) {
    return at + 2 < count && evd_text_equal(runs[at + 1].text, EVD_TEXT(" ")) &&
           runs[at + 2].kind.value == EVD_RUN_CITATION && runs[at + 2].reference == number;
}

/* "[4–6]" for "[4] [5] [6]". Returns the new count. */
static size_t join_citations(struct evd_manuscript_run *runs, size_t count, struct evd_arena *arena) {
    size_t written = 0;
    for (size_t i = 0; i < count; i++) {
        struct evd_manuscript_run run = runs[i];
        size_t end = i;
        while (run.kind.value == EVD_RUN_CITATION && is_next_citation(runs, end, count, runs[end].reference + 1))
            end += 2;
        if (runs[end].reference - run.reference >= 2) {
            run.text = evd_text_print(arena, "[%lld–%lld]", (long long)run.reference, (long long)runs[end].reference);
            i = end;
        }
        runs[written++] = run;
    }
    return written;
}

/* Replaces the runs by a copy if one of them has to change. */
static void rewrite(const struct split *split, struct part *part, struct evd_manuscript_run **runs, size_t *count) {
    const struct evd_manuscript_run *given = *runs;
    size_t changing = 0, written = 0;
    for (size_t i = 0; i < *count; i++) {
        changing += given[i].kind.value == EVD_RUN_CROSS_REFERENCE || cites(split, &given[i]);
        part->document->gap_count += given[i].kind.value == EVD_RUN_GAP;
    }
    if (changing == 0) return;
    struct evd_manuscript_run *copy = EVD_NEW_ARRAY(split->arena, struct evd_manuscript_run, *count + 2 * changing);
    for (size_t i = 0; i < *count; i++) {
        struct evd_manuscript_run run = given[i];
        if (run.kind.value == EVD_RUN_CROSS_REFERENCE) {
            written += refer(split, part, run, &copy[written]);
            continue;
        }
        if (cites(split, &run)) {
            run.reference = cite(split, part, run.reference);
            run.text = evd_text_print(split->arena, "[%lld]", (long long)run.reference);
        }
        copy[written++] = run;
    }
    *runs = copy;
    *count = join_citations(copy, written, split->arena);
}

#define REWRITE(split, part, list) rewrite((split), (part), &(list).items, &(list).count)

static void rewrite_rows(const struct split *split, struct part *part, struct evd_manuscript_row *rows, size_t count) {
    for (size_t i = 0; i < count; i++) {
        COPY_ITEMS(split, rows[i].cells);
        for (size_t at = 0; at < rows[i].cells.count; at++)
            REWRITE(split, part, rows[i].cells.items[at].runs);
    }
}

static void rewrite_table(const struct split *split, struct part *part, struct evd_manuscript_table *table) {
    COPY_ITEMS(split, table->head);
    COPY_ITEMS(split, table->rows);
    COPY_ITEMS(split, table->footnotes);
    REWRITE(split, part, table->caption);
    rewrite_rows(split, part, table->head.items, table->head.count);
    rewrite_rows(split, part, table->rows.items, table->rows.count);
    for (size_t i = 0; i < table->footnotes.count; i++)
        REWRITE(split, part, table->footnotes.items[i].runs);
}

static void rewrite_part(const struct split *split, struct part *part) {
    for (size_t i = 0; i < part->document->sections.count; i++)
        for (size_t at = 0; at < part->document->sections.items[i].blocks.count; at++) {
            struct evd_manuscript_block *block = &part->document->sections.items[i].blocks.items[at];
            REWRITE(split, part, block->runs);
            if (block->table != NULL) rewrite_table(split, part, block->table);
            if (block->figure != NULL) REWRITE(split, part, block->figure->caption);
        }
}

static void add_references(struct evd_manuscript *supplement, struct evd_arena *arena) {
    if (supplement->references.count == 0) return;
    struct evd_manuscript_block *list = EVD_NEW(arena, struct evd_manuscript_block);
    list->kind = evd_name_of(EVD_BLOCK_REFERENCES);
    supplement->sections.items[supplement->sections.count++] =
        (struct evd_manuscript_section){.id = EVD_TEXT("references-supplement"),
                                        .level = 1,
                                        .title = EVD_TEXT("Works cited in the supplement"),
                                        .blocks = {list, 1}};
}

struct evd_manuscript_parts evd_manuscript_split(const struct evd_manuscript *whole, struct evd_arena *arena) {
    struct split split = {.whole = whole, .arena = arena};
    struct part paper = {0}, supplement = {.is_supplement = true};
    evd_uuid_map_init(&split.targets, arena, EXPECTED_TARGETS);
    find_appendices(&split);
    take_sections(&split, &paper);
    take_sections(&split, &supplement);
    rewrite_part(&split, &paper);
    rewrite_part(&split, &supplement);
    add_references(supplement.document, arena);
    paper.document->checklist.count = 0;
    supplement.document->title = evd_text_print(arena, EVD_TEXT_FMT ": supplement", EVD_TEXT_ARG(whole->title));
    return (struct evd_manuscript_parts){.paper = paper.document, .supplement = supplement.document};
}

static void omit_drawings(struct evd_manuscript_section *section) {
    for (size_t i = 0; i < section->blocks.count; i++) {
        struct evd_manuscript_figure *figure = section->blocks.items[i].figure;
        if (figure == NULL) continue;
        figure->row_studies.count = 0;
        for (size_t at = 0; at < figure->pages.count; at++)
            figure->pages.items[at].svg = EVD_TEXT("");
    }
}

void evd_manuscript_parts_omit_drawings(struct evd_manuscript_parts parts) {
    for (size_t i = 0; i < parts.paper->sections.count; i++)
        omit_drawings(&parts.paper->sections.items[i]);
    for (size_t i = 0; i < parts.supplement->sections.count; i++)
        omit_drawings(&parts.supplement->sections.items[i]);
}
