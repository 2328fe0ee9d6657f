#include "evidenced/synthesis/domain/manuscript/builder.h"

#include "evidenced/base/array.h"
#include "evidenced/base/printable.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/manuscript/left_out.h"

#include <assert.h>
#include <stdarg.h>

enum { EXPECTED_SOURCES = 1024, LETTERS = 26 };

#define TOO_MUCH_DISCARDED "Once 32 MiB were left out, a manuscript takes no further part above 64 KiB."

static_assert(EVD_MANUSCRIPT_BYTES / EVD_MIB == 32, "EVD_MANUSCRIPT_IS_FULL and TOO_MUCH_DISCARDED name this limit");
static_assert(EVD_SMALL_BLOCK_BYTES / EVD_KIB == 64, "TOO_MUCH_DISCARDED names this limit");

/* The runs of a paragraph, caption, cell or note. Schemas declare each such list as a type of its own. */
struct runs {
    struct evd_manuscript_run **items;
    size_t *count;
};

#define RUNS_OF(list) ((struct runs){.items = &(list).items, .count = &(list).count})

/* The state before the present block, to which leaving it out returns. */
struct block_start {
    size_t block_count, reference_count, size_bytes;
};

struct evd_builder {
    struct evd_arena *arena;
    struct evd_manuscript *manuscript;
    struct evd_manuscript_section *section;
    struct evd_manuscript_table *table;
    struct evd_manuscript_row *row;
    struct evd_manuscript_figure *figure;
    struct runs runs;            /* without items until a paragraph gets its first text */
    enum evd_block_kind pending; /* the kind of that paragraph */
    struct evd_buffer plain;     /* text that is not yet a run */
    struct evd_uuid_map sources; /* struct evd_manuscript_reference by study */
    struct evd_counted_unit unit;
    struct evd_review_scope scope;
    bool is_supplement;
    size_t table_count, figure_count, size_bytes;
    struct block_start start;
    const char *overflow;              /* why the present block takes no more text and will be left out, or NULL */
    bool has_lost_text;                /* the section says so already */
    size_t discarded_bytes;            /* of blocks that were left out; the arena still holds them */
    struct evd_manuscript_run ignored; /* stands for the runs after an overflow */
};

/* Why the present block cannot take that much more, or NULL. */
static const char *overflow_of(const struct evd_builder *builder, size_t more_bytes) {
    const size_t total_bytes = builder->size_bytes + more_bytes;
    if (total_bytes - builder->start.size_bytes <= EVD_SMALL_BLOCK_BYTES)
        return total_bytes <= EVD_MANUSCRIPT_BYTES + EVD_MANUSCRIPT_RESERVE_BYTES ? NULL : EVD_MANUSCRIPT_IS_FULL;
    if (total_bytes > EVD_MANUSCRIPT_BYTES) return EVD_MANUSCRIPT_IS_FULL;
    return builder->discarded_bytes <= EVD_MANUSCRIPT_BYTES ? NULL : TOO_MUCH_DISCARDED;
}

static bool is_in_caption(const struct evd_builder *builder) {
    return (builder->table != NULL && builder->runs.items == &builder->table->caption.items) ||
           (builder->figure != NULL && builder->runs.items == &builder->figure->caption.items);
}

static bool fits(struct evd_builder *builder, size_t more_bytes) {
    if (builder->overflow == NULL) builder->overflow = overflow_of(builder, more_bytes);
    return builder->overflow == NULL;
}

static bool admit(struct evd_builder *builder, size_t more_bytes) {
    if (fits(builder, more_bytes)) builder->size_bytes += more_bytes;
    return builder->overflow == NULL;
}

static struct evd_text copy_line(const struct evd_builder *builder, struct evd_text text) {
    return evd_text_copy(builder->arena, evd_printable_line(text, builder->arena));
}

static struct evd_text line_of(struct evd_builder *builder, struct evd_text text) {
    return admit(builder, text.size_bytes) ? copy_line(builder, text) : EVD_TEXT("");
}

/* A caption is kept after an overflow, because it names what is left out. */
static bool is_discarding(const struct evd_builder *builder) {
    return builder->overflow != NULL && !is_in_caption(builder);
}

#define FORMAT_TEXT(text, builder, format)                                                                             \
    do {                                                                                                               \
        va_list arguments;                                                                                             \
        va_start(arguments, format);                                                                                   \
        (text) = is_discarding(builder) ? EVD_TEXT("") : evd_text_vprint((builder)->arena, (format), arguments);       \
        va_end(arguments);                                                                                             \
    } while (0)

/* Runs. */

static struct evd_manuscript_block *add_block(struct evd_builder *builder, enum evd_block_kind kind) {
    assert(builder->section != NULL);
    struct evd_manuscript_block *block = EVD_LIST_APPEND(builder->arena, builder->section->blocks);
    *block = (struct evd_manuscript_block){.kind = evd_name_of((int)kind), .is_supplement = builder->is_supplement};
    return block;
}

static struct evd_manuscript_run *append_run(struct evd_builder *builder, enum evd_run_kind kind,
                                             struct evd_text text) {
    if (builder->runs.items == NULL) {
        struct evd_manuscript_block *block = add_block(builder, builder->pending);
        builder->runs = RUNS_OF(block->runs);
    }
    const struct runs runs = builder->runs;
    if (!admit(builder, sizeof **runs.items + text.size_bytes) && is_discarding(builder)) return &builder->ignored;
    struct evd_manuscript_run *run = EVD_ARRAY_APPEND(builder->arena, *runs.items, *runs.count);
    *run = (struct evd_manuscript_run){.kind = evd_name_of((int)kind),
                                       .text = kind == EVD_RUN_LINE_BREAK ? EVD_TEXT("\n") : copy_line(builder, text)};
    // cppcheck-suppress returnDanglingLifetime ; items points outside the struct
    return run;
}

static bool is_blank(uint8_t byte) {
    return byte == ' ' || byte == '\t' || byte == '\n' || byte == '\r';
}

static void drop_trailing_blanks(struct evd_buffer *plain) {
    while (plain->size_bytes > 0 && is_blank(plain->bytes[plain->size_bytes - 1]))
        plain->size_bytes--;
}

static void flush(struct evd_builder *builder) {
    const struct evd_text plain = evd_buffer_text(&builder->plain);
    for (size_t start = 0, at = 0; start < plain.size_bytes; start = ++at) {
        while (at < plain.size_bytes && plain.bytes[at] != '\n')
            at++;
        size_t end = at > start && plain.bytes[at - 1] == '\r' ? at - 1 : at;
        if (end > start) append_run(builder, EVD_RUN_TEXT, (struct evd_text){plain.bytes + start, end - start});
        if (at < plain.size_bytes) append_run(builder, EVD_RUN_LINE_BREAK, EVD_TEXT(""));
    }
    builder->plain.size_bytes = 0;
}

static struct evd_manuscript_run *add_run(struct evd_builder *builder, enum evd_run_kind kind, struct evd_text text) {
    flush(builder);
    return append_run(builder, kind, text);
}

static void end_runs(struct evd_builder *builder) {
    drop_trailing_blanks(&builder->plain);
    flush(builder);
    builder->runs = (struct runs){0};
    builder->pending = EVD_BLOCK_PARAGRAPH;
}

void evd_builder_text(struct evd_builder *builder, struct evd_text text) {
    if (!fits(builder, builder->plain.size_bytes + text.size_bytes) && is_discarding(builder)) return;
    evd_buffer_add_text(&builder->plain, text);
}

void evd_builder_print(struct evd_builder *builder, const char *format, ...) {
    struct evd_text text;
    FORMAT_TEXT(text, builder, format);
    evd_builder_text(builder, text);
}

/* A space at the end stays outside the run. */
static struct evd_manuscript_run *add_marked(struct evd_builder *builder, enum evd_run_kind kind,
                                             struct evd_text text) {
    struct evd_text inner = evd_text_trim(text);
    if (kind == EVD_RUN_GAP) inner = evd_text_print(builder->arena, "[" EVD_TEXT_FMT "]", EVD_TEXT_ARG(inner));
    struct evd_manuscript_run *run = inner.size_bytes > 0 ? add_run(builder, kind, inner) : NULL;
    if (text.size_bytes > 0 && text.bytes[text.size_bytes - 1] == ' ') evd_builder_text(builder, EVD_TEXT(" "));
    return run;
}

void evd_builder_emphasis(struct evd_builder *builder, const char *format, ...) {
    struct evd_text text;
    FORMAT_TEXT(text, builder, format);
    add_marked(builder, EVD_RUN_EMPHASIS, text);
}

void evd_builder_strong(struct evd_builder *builder, const char *format, ...) {
    struct evd_text text;
    FORMAT_TEXT(text, builder, format);
    add_marked(builder, EVD_RUN_STRONG, text);
}

static struct evd_manuscript_run *add_gap(struct evd_builder *builder, enum evd_gap_place place, evd_uuid id,
                                          struct evd_text text) {
    struct evd_manuscript_run *run = add_marked(builder, EVD_RUN_GAP, text);
    assert(run != NULL);
    run->place = evd_name_of((int)place);
    run->place_id = id;
    return run;
}

void evd_builder_gap(struct evd_builder *builder, enum evd_gap_place place, const char *format, ...) {
    struct evd_text text;
    FORMAT_TEXT(text, builder, format);
    add_gap(builder, place, (evd_uuid){0}, text);
}

void evd_builder_gap_at(struct evd_builder *builder, enum evd_gap_place place, evd_uuid id, const char *format, ...) {
    struct evd_text text;
    FORMAT_TEXT(text, builder, format);
    add_gap(builder, place, id, text);
}

void evd_builder_warning(struct evd_builder *builder, enum evd_gap_place place, const char *text) {
    add_gap(builder, place, (evd_uuid){0}, evd_text_from(text))->is_for_readers = true;
}

void evd_builder_refer(struct evd_builder *builder, const char *id) {
    if (builder->plain.size_bytes == 0 && builder->runs.items != NULL && *builder->runs.count > 0 &&
        (*builder->runs.items)[*builder->runs.count - 1].kind.value == EVD_RUN_GAP)
        evd_builder_text(builder, EVD_TEXT(" "));
    add_run(builder, EVD_RUN_CROSS_REFERENCE, EVD_TEXT(""))->target = evd_text_copy(builder->arena, evd_text_from(id));
}

/* References. */

static struct evd_reference_fields *printable_fields(struct evd_builder *builder,
                                                     const struct evd_reference_fields *given) {
    if (given == NULL) return NULL;
    struct evd_reference_fields *fields = evd_arena_copy(builder->arena, given, sizeof *given);
    struct evd_text *const texts[] = {&fields->type,    &fields->authors,   &fields->title,
                                      &fields->journal, &fields->volume,    &fields->issue,
                                      &fields->pages,   &fields->publisher, &fields->pmid};
    for (size_t i = 0; i < EVD_COUNT_OF(texts); i++)
        if (texts[i]->size_bytes > 0) *texts[i] = line_of(builder, *texts[i]);
    return fields;
}

static int64_t add_reference(struct evd_builder *builder, struct evd_manuscript_reference work) {
    struct evd_manuscript_reference *listed = EVD_LIST_APPEND(builder->arena, builder->manuscript->references);
    *listed = (struct evd_manuscript_reference){.number = (int64_t)builder->manuscript->references.count,
                                                .text = line_of(builder, work.text),
                                                .study = work.study,
                                                .retraction_mark = work.retraction_mark,
                                                .fields = printable_fields(builder, work.fields)};
    if (work.doi.size_bytes > 0) listed->doi = line_of(builder, work.doi);
    return listed->number;
}

static void add_citation(struct evd_builder *builder, int64_t number) {
    drop_trailing_blanks(&builder->plain);
    evd_builder_text(builder, EVD_TEXT(" "));
    add_run(builder, EVD_RUN_CITATION, evd_text_print(builder->arena, "[%lld]", (long long)number))->reference = number;
}

void evd_builder_add_source(struct evd_builder *builder, struct evd_manuscript_reference report) {
    if (evd_uuid_map_get(&builder->sources, report.study) != NULL) return;
    report.number = 0;
    evd_uuid_map_put(&builder->sources, report.study, evd_arena_copy(builder->arena, &report, sizeof report));
}

void evd_builder_cite_study(struct evd_builder *builder, evd_uuid study) {
    struct evd_manuscript_reference *source = evd_uuid_map_get(&builder->sources, study);
    if (source == NULL) return;
    if (source->number == 0) source->number = add_reference(builder, *source);
    add_citation(builder, source->number);
}

void evd_builder_cite(struct evd_builder *builder, struct evd_manuscript_reference work) {
    if (!evd_uuid_is_nil(work.study)) {
        evd_builder_add_source(builder, work);
        evd_builder_cite_study(builder, work.study);
        return;
    }
    int64_t number = 0;
    for (size_t i = 0; i < builder->manuscript->references.count && number == 0; i++)
        if (evd_text_equal(builder->manuscript->references.items[i].text, work.text)) number = (int64_t)i + 1;
    add_citation(builder, number > 0 ? number : add_reference(builder, work));
}

/* Tables. */

static size_t width_of(const struct evd_manuscript_row *row) {
    size_t columns = 0;
    for (size_t i = 0; i < row->cells.count; i++)
        columns += row->cells.items[i].span > 0 ? (size_t)row->cells.items[i].span : 1;
    return columns;
}

static void pad_rows(struct evd_arena *arena, struct evd_manuscript_row *rows, size_t count, size_t columns) {
    for (struct evd_manuscript_row *row = rows; count > 0; row++, count--)
        for (size_t width = width_of(row); width < columns; width++)
            *EVD_LIST_APPEND(arena, row->cells) = (struct evd_manuscript_cell){0};
}

static void begin_block(struct evd_builder *builder) {
    builder->overflow = NULL;
    builder->start = (struct block_start){.block_count = builder->section == NULL ? 0 : builder->section->blocks.count,
                                          .reference_count = builder->manuscript->references.count,
                                          .size_bytes = builder->size_bytes};
}

/* Adds the gap that names something left out. It ignores the size limit, so that no omission goes unmentioned. */
static void add_left_out(struct evd_builder *builder, struct evd_manuscript_run gap) {
    struct evd_manuscript_block *block = add_block(builder, EVD_BLOCK_PARAGRAPH);
    *EVD_LIST_APPEND(builder->arena, block->runs) = gap;
    builder->size_bytes += sizeof gap + gap.text.size_bytes;
}

/* The works that only this block cited lose their numbers. */
static void discard_block(struct evd_builder *builder) {
    struct evd_manuscript *manuscript = builder->manuscript;
    while (manuscript->references.count > builder->start.reference_count) {
        const evd_uuid study = manuscript->references.items[--manuscript->references.count].study;
        struct evd_manuscript_reference *source = evd_uuid_map_get(&builder->sources, study);
        if (source != NULL) source->number = 0;
    }
    builder->section->blocks.count = builder->start.block_count;
    builder->table_count -= builder->table != NULL;
    builder->figure_count -= builder->figure != NULL;
    builder->discarded_bytes += builder->size_bytes - builder->start.size_bytes;
    builder->size_bytes = builder->start.size_bytes;
}

static void leave_out_block(struct evd_builder *builder) {
    const struct evd_manuscript_block block = {.table = builder->table, .figure = builder->figure};
    const bool is_text = block.table == NULL && block.figure == NULL;
    discard_block(builder);
    if (is_text && builder->has_lost_text) return;
    builder->has_lost_text |= is_text;
    const struct evd_text what = is_text ? EVD_TEXT("text of this section") : evd_left_out_name(&block, builder->arena);
    add_left_out(builder, evd_left_out_gap(what, evd_text_from(builder->overflow), builder->arena));
}

static void end_block(struct evd_builder *builder) {
    struct evd_manuscript_table *table = builder->table;
    end_runs(builder);
    if (builder->overflow != NULL) {
        leave_out_block(builder);
    } else if (table != NULL) {
        pad_rows(builder->arena, table->head.items, table->head.count, (size_t)table->column_count);
        pad_rows(builder->arena, table->rows.items, table->rows.count, (size_t)table->column_count);
    }
    builder->table = NULL;
    builder->row = NULL;
    builder->figure = NULL;
    begin_block(builder);
}

void evd_builder_left_out(struct evd_builder *builder, evd_uuid analysis, struct evd_text what, struct evd_text why) {
    struct evd_manuscript_run gap = evd_left_out_gap(what, why, builder->arena);
    if (!evd_uuid_is_nil(analysis)) gap.place = evd_name_of(EVD_PLACE_ANALYSES);
    gap.place_id = analysis;
    end_block(builder);
    add_left_out(builder, gap);
    begin_block(builder);
}

void evd_builder_overflow(struct evd_builder *builder) {
    assert(builder->table != NULL || builder->figure != NULL);
    builder->overflow = EVD_MANUSCRIPT_IS_FULL;
}

struct evd_manuscript_table *evd_builder_table(struct evd_builder *builder, const char *id) {
    end_block(builder);
    struct evd_manuscript_table *table = builder->table = EVD_NEW(builder->arena, struct evd_manuscript_table);
    *table = (struct evd_manuscript_table){.id = evd_text_copy(builder->arena, evd_text_from(id)),
                                           .label = evd_text_print(builder->arena, "Table %zu", ++builder->table_count),
                                           .column_count = 1};
    add_block(builder, EVD_BLOCK_TABLE)->table = table;
    builder->runs = RUNS_OF(table->caption);
    return table;
}

void evd_builder_head(struct evd_builder *builder) {
    assert(builder->table != NULL && builder->table->rows.count == 0);
    end_runs(builder);
    builder->row = EVD_LIST_APPEND(builder->arena, builder->table->head);
}

struct evd_manuscript_row *evd_builder_row(struct evd_builder *builder) {
    assert(builder->table != NULL);
    end_runs(builder);
    builder->row = EVD_LIST_APPEND(builder->arena, builder->table->rows);
    return builder->row;
}

void evd_builder_spanning_cell(struct evd_builder *builder, size_t columns) {
    assert(builder->row != NULL && columns > 0);
    end_runs(builder);
    struct evd_manuscript_cell *cell = EVD_LIST_APPEND(builder->arena, builder->row->cells);
    *cell = (struct evd_manuscript_cell){.span = columns > 1 ? (int64_t)columns : 0};
    builder->runs = RUNS_OF(cell->runs);
    int64_t width = (int64_t)width_of(builder->row);
    if (width > builder->table->column_count) builder->table->column_count = width;
}

void evd_builder_cell(struct evd_builder *builder) {
    evd_builder_spanning_cell(builder, 1);
}

void evd_builder_text_cell(struct evd_builder *builder, struct evd_text text) {
    evd_builder_cell(builder);
    evd_builder_text(builder, text);
}

void evd_builder_text_cell_or(struct evd_builder *builder, struct evd_text text, const char *absent) {
    evd_builder_text_cell(builder, text.size_bytes > 0 ? text : evd_text_from(absent));
}

void evd_builder_headings(struct evd_builder *builder, const char *const *headings) {
    evd_builder_head(builder);
    for (; *headings != NULL; headings++)
        evd_builder_text_cell(builder, evd_text_from(*headings));
}

/* a to z, then aa, ab and so on. */
static struct evd_text letters_of(size_t index, struct evd_arena *arena) {
    char letters[16];
    size_t start = sizeof letters;
    for (size_t rest = index + 1; rest > 0; rest = (rest - 1) / LETTERS)
        letters[--start] = (char)('a' + (rest - 1) % LETTERS);
    return evd_text_copy(arena, (struct evd_text){letters + start, sizeof letters - start});
}

static struct evd_text mark_of(struct evd_builder *builder, struct evd_text given) {
    struct evd_manuscript_table *table = builder->table;
    const struct evd_text text = line_of(builder, evd_text_trim(given));
    size_t marked = 0;
    for (size_t i = 0; i < table->footnotes.count; i++) {
        const struct evd_manuscript_footnote *note = &table->footnotes.items[i];
        if (note->mark.size_bytes == 0) continue;
        if (evd_text_equal(note->runs.items[0].text, text)) return note->mark;
        marked++;
    }
    struct evd_manuscript_footnote *note = EVD_LIST_APPEND(builder->arena, table->footnotes);
    *note = (struct evd_manuscript_footnote){.mark = letters_of(marked, builder->arena)};
    *EVD_LIST_APPEND(builder->arena, note->runs) =
        (struct evd_manuscript_run){.kind = evd_name_of(EVD_RUN_TEXT), .text = text};
    return note->mark;
}

void evd_builder_footnote(struct evd_builder *builder, struct evd_text text) {
    assert(builder->table != NULL && builder->runs.items != NULL);
    drop_trailing_blanks(&builder->plain);
    flush(builder);
    size_t count = *builder->runs.count;
    if (count > 0 && (*builder->runs.items)[count - 1].kind.value == EVD_RUN_FOOTNOTE_MARK)
        append_run(builder, EVD_RUN_FOOTNOTE_MARK, EVD_TEXT(","));
    append_run(builder, EVD_RUN_FOOTNOTE_MARK, mark_of(builder, text));
}

void evd_builder_table_note(struct evd_builder *builder) {
    assert(builder->table != NULL);
    end_runs(builder);
    struct evd_manuscript_footnote *note = EVD_LIST_APPEND(builder->arena, builder->table->footnotes);
    builder->runs = RUNS_OF(note->runs);
}

/* Figures. */

struct evd_manuscript_figure *evd_builder_figure(struct evd_builder *builder, const char *id, enum evd_figure_kind kind,
                                                 struct evd_text alt) {
    end_block(builder);
    struct evd_manuscript_figure *figure = builder->figure = EVD_NEW(builder->arena, struct evd_manuscript_figure);
    *figure =
        (struct evd_manuscript_figure){.id = evd_text_copy(builder->arena, evd_text_from(id)),
                                       .label = evd_text_print(builder->arena, "Figure %zu", ++builder->figure_count),
                                       .kind = evd_name_of((int)kind),
                                       .alt = line_of(builder, alt)};
    add_block(builder, EVD_BLOCK_FIGURE)->figure = figure;
    builder->runs = RUNS_OF(figure->caption);
    return figure;
}

static void add_page(struct evd_builder *builder, struct evd_text svg) {
    assert(builder->figure != NULL);
    size_t number = builder->figure->pages.count + 1;
    *EVD_LIST_APPEND(builder->arena, builder->figure->pages) = (struct evd_manuscript_page){
        .file = number == 1 ? evd_text_print(builder->arena, "figure-%zu.svg", builder->figure_count)
                            : evd_text_print(builder->arena, "figure-%zu-%zu.svg", builder->figure_count, number),
        .svg = svg};
}

void evd_builder_page(struct evd_builder *builder, struct evd_text svg) {
    if (admit(builder, svg.size_bytes)) add_page(builder, evd_text_copy(builder->arena, svg));
}

void evd_builder_picture(struct evd_builder *builder, struct evd_text svg) {
    add_page(builder, svg);
}

/* Blocks. */

struct evd_manuscript_section *evd_builder_section(struct evd_builder *builder, int level, const char *id,
                                                   struct evd_text title) {
    assert(level >= 1 && level <= 3);
    end_block(builder);
    builder->unit = (struct evd_counted_unit){0};
    builder->is_supplement = false;
    builder->section = EVD_LIST_APPEND(builder->arena, builder->manuscript->sections);
    *builder->section = (struct evd_manuscript_section){
        .id = evd_text_copy(builder->arena, evd_text_from(id)), .level = level, .title = copy_line(builder, title)};
    builder->size_bytes += title.size_bytes;
    builder->has_lost_text = false;
    begin_block(builder);
    return builder->section;
}

void evd_builder_paragraph(struct evd_builder *builder) {
    end_block(builder);
}

void evd_builder_begin_supplement(struct evd_builder *builder) {
    end_block(builder);
    builder->is_supplement = true;
}

void evd_builder_end_supplement(struct evd_builder *builder) {
    end_block(builder);
    builder->is_supplement = false;
}

void evd_builder_list_item(struct evd_builder *builder) {
    end_block(builder);
    builder->pending = EVD_BLOCK_LIST_ITEM;
}

void evd_builder_verbatim(struct evd_builder *builder, struct evd_text text) {
    end_block(builder);
    if (text.size_bytes > 0 && admit(builder, text.size_bytes))
        add_block(builder, EVD_BLOCK_VERBATIM)->text =
            evd_text_copy(builder->arena, evd_printable_text(text, builder->arena));
    end_block(builder);
}

void evd_builder_references(struct evd_builder *builder) {
    end_block(builder);
    add_block(builder, EVD_BLOCK_REFERENCES);
    begin_block(builder);
}

struct evd_review_scope *evd_builder_scope(struct evd_builder *builder) {
    return &builder->scope;
}

const char *evd_builder_worded(struct evd_builder *builder, const char *sentence) {
    return evd_review_sentence(builder->scope, sentence, evd_builder_arena(builder));
}

struct evd_counted_unit *evd_builder_unit(struct evd_builder *builder) {
    return &builder->unit;
}

const char *evd_builder_id(struct evd_builder *builder, const char *prefix, evd_uuid of) {
    return evd_text_print(builder->arena, "%s-%s", prefix, evd_uuid_text(of, builder->arena).bytes).bytes;
}

/* The whole. */

struct evd_builder *evd_builder_new(struct evd_arena *arena) {
    struct evd_builder *builder = EVD_NEW(arena, struct evd_builder);
    *builder = (struct evd_builder){
        .arena = arena, .manuscript = EVD_NEW(arena, struct evd_manuscript), .pending = EVD_BLOCK_PARAGRAPH};
    evd_buffer_init(&builder->plain, arena, 4 * EVD_KIB);
    evd_uuid_map_init(&builder->sources, arena, EXPECTED_SOURCES);
    return builder;
}

struct evd_arena *evd_builder_arena(const struct evd_builder *builder) {
    return builder->arena;
}

struct evd_manuscript *evd_builder_so_far(const struct evd_builder *builder) {
    return builder->manuscript;
}

size_t evd_builder_size_bytes(const struct evd_builder *builder) {
    return builder->size_bytes;
}

static struct evd_text name_of(const struct evd_manuscript *manuscript, struct evd_text id) {
    for (size_t i = 0; i < manuscript->sections.count; i++) {
        const struct evd_manuscript_section *section = &manuscript->sections.items[i];
        if (evd_text_equal(section->id, id)) return section->title;
        for (size_t at = 0; at < section->blocks.count; at++) {
            const struct evd_manuscript_block *block = &section->blocks.items[at];
            if (block->table != NULL && evd_text_equal(block->table->id, id)) return block->table->label;
            if (block->figure != NULL && evd_text_equal(block->figure->id, id)) return block->figure->label;
        }
    }
    return (struct evd_text){0};
}

/* A target that never came leaves a gap, so that the rest of the manuscript is still served. */
static void resolve(struct evd_manuscript *manuscript, struct evd_manuscript_run *runs, size_t count) {
    for (size_t i = 0; i < count; i++) {
        const bool is_reference = runs[i].kind.value == EVD_RUN_CROSS_REFERENCE;
        if (is_reference) runs[i].text = name_of(manuscript, runs[i].target);
        if (is_reference && runs[i].text.bytes == NULL)
            runs[i] = (struct evd_manuscript_run){.kind = evd_name_of(EVD_RUN_GAP),
                                                  .text = EVD_TEXT("[not shown]"),
                                                  .is_for_readers = true,
                                                  .place = evd_name_of(EVD_PLACE_AUTHORS)};
        manuscript->gap_count += runs[i].kind.value == EVD_RUN_GAP;
    }
}

static void resolve_table(struct evd_manuscript *manuscript, struct evd_manuscript_table *table) {
    resolve(manuscript, table->caption.items, table->caption.count);
    for (size_t i = 0; i < table->head.count + table->rows.count; i++) {
        const struct evd_manuscript_row *row =
            i < table->head.count ? &table->head.items[i] : &table->rows.items[i - table->head.count];
        for (size_t at = 0; at < row->cells.count; at++)
            resolve(manuscript, row->cells.items[at].runs.items, row->cells.items[at].runs.count);
    }
    for (size_t i = 0; i < table->footnotes.count; i++)
        resolve(manuscript, table->footnotes.items[i].runs.items, table->footnotes.items[i].runs.count);
}

void evd_manuscript_resolve(struct evd_manuscript *manuscript) {
    manuscript->gap_count = 0;
    for (size_t i = 0; i < manuscript->sections.count; i++)
        for (size_t at = 0; at < manuscript->sections.items[i].blocks.count; at++) {
            struct evd_manuscript_block *block = &manuscript->sections.items[i].blocks.items[at];
            resolve(manuscript, block->runs.items, block->runs.count);
            if (block->table != NULL) resolve_table(manuscript, block->table);
            if (block->figure != NULL) resolve(manuscript, block->figure->caption.items, block->figure->caption.count);
        }
}

struct evd_manuscript *evd_builder_document(struct evd_builder *builder) {
    end_block(builder);
    evd_manuscript_resolve(builder->manuscript);
    return builder->manuscript;
}
