/*
 * Builds a manuscript in reading order. Pure.
 *
 * Text goes to what was begun last: a paragraph, a list item, a caption, a cell or a note. End each sentence with a
 * space; the last space is dropped, and so is a paragraph that stays empty. Every text is copied, and stays text: there
 * is no markup. Line breaks in it are kept, and control characters become spaces.
 *
 * A block is kept whole, or else left out and named (left_out.h). A large one must end within EVD_MANUSCRIPT_BYTES. A
 * small one may also use a reserve after that, so that large tables and plots never crowd out the text.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_BUILDER_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_BUILDER_H

#include "evidenced/base/arena.h"
#include "evidenced/records/manuscript.h"
#include "evidenced/synthesis/domain/wording/review_words.h"

#define EVD_PRINTF(at) __attribute__((format(printf, at, at + 1)))

#define EVD_SMALL_BLOCK_BYTES        (64 * EVD_KIB)
#define EVD_MANUSCRIPT_RESERVE_BYTES (8 * EVD_MIB)

/* Why a block is left out. */
#define EVD_MANUSCRIPT_IS_FULL "A manuscript holds at most 32 MiB of tables, plots and text."

struct evd_builder;

/** The builder and the manuscript are in the arena. */
struct evd_builder *evd_builder_new(struct evd_arena *arena);
struct evd_arena *evd_builder_arena(const struct evd_builder *builder);

/** The manuscript as far as its blocks are ended. Cross-references have no text yet. */
struct evd_manuscript *evd_builder_so_far(const struct evd_builder *builder);

/** Resolves the cross-references and counts the gaps. The caller sets the title, the version and the cut. */
struct evd_manuscript *evd_builder_document(struct evd_builder *builder);

/** Resolves the cross-references and counts the gaps again, after a block was replaced. */
void evd_manuscript_resolve(struct evd_manuscript *manuscript);

/** Bytes of text and SVG that were kept so far, apart from uploaded figures. */
size_t evd_builder_size_bytes(const struct evd_builder *builder);

/* Blocks. Ids are unique in a manuscript, of lower-case letters, digits and hyphens, and begin with a letter. */

/** Begin a section of level 1 to 3, and its first paragraph. */
struct evd_manuscript_section *evd_builder_section(struct evd_builder *builder, int level, const char *id,
                                                   struct evd_text title);
void evd_builder_paragraph(struct evd_builder *builder);
void evd_builder_list_item(struct evd_builder *builder);

/**
 * The blocks from here to the end of the section, or to evd_builder_end_supplement, belong to the supplement (see
 * parts.h). Both calls begin a paragraph.
 */
void evd_builder_begin_supplement(struct evd_builder *builder);
void evd_builder_end_supplement(struct evd_builder *builder);

/** Text whose lines and spaces matter, such as a search strategy. A paragraph follows. */
void evd_builder_verbatim(struct evd_builder *builder, struct evd_text text);

/** The place of the list of references. A paragraph follows. */
void evd_builder_references(struct evd_builder *builder);

/** A paragraph that names what the caller leaves out. `analysis` is where that is settled, or nil. */
void evd_builder_left_out(struct evd_builder *builder, evd_uuid analysis, struct evd_text what, struct evd_text why);

/** Leave out the present table or figure as too large. Its caption names it, and may still follow. */
void evd_builder_overflow(struct evd_builder *builder);

/** "PREFIX-UUID", in the arena. */
const char *evd_builder_id(struct evd_builder *builder, const char *prefix, evd_uuid of);

/* What the numbers of a section count, for evd_prose_n. Each section begins without one. */
struct evd_counted_unit {
    const char *one, *many;
};

struct evd_counted_unit *evd_builder_unit(struct evd_builder *builder);

/**
 * The review's scope, which is unstated until the caller sets it. It selects the words of evd_builder_worded (see
 * evd_review_sentence).
 */
struct evd_review_scope *evd_builder_scope(struct evd_builder *builder);
const char *evd_builder_worded(struct evd_builder *builder, const char *sentence);

/* Runs. */

void evd_builder_print(struct evd_builder *builder, const char *format, ...) EVD_PRINTF(2);
void evd_builder_text(struct evd_builder *builder, struct evd_text text);
void evd_builder_emphasis(struct evd_builder *builder, const char *format, ...) EVD_PRINTF(2);
void evd_builder_strong(struct evd_builder *builder, const char *format, ...) EVD_PRINTF(2);

/** What the records lack, in square brackets. A space follows it if the format ends with one. */
void evd_builder_gap(struct evd_builder *builder, enum evd_gap_place place, const char *format, ...) EVD_PRINTF(3);

/** The same, for one analysis, form or study at that place. */
void evd_builder_gap_at(struct evd_builder *builder, enum evd_gap_place place, evd_uuid id, const char *format, ...)
    EVD_PRINTF(4);

/** A gap that a version's page shows to readers as it is, because it warns them too. */
void evd_builder_warning(struct evd_builder *builder, enum evd_gap_place place, const char *text);

/** The label of a table or figure, or the title of a section. It may come later, but it must come. */
void evd_builder_refer(struct evd_builder *builder, const char *id);

/** " [N]". Works are numbered as they are first cited, and told apart by study, or else by text. */
void evd_builder_cite(struct evd_builder *builder, struct evd_manuscript_reference work);

/** Make a study's report known to evd_builder_cite_study. Borrows the texts. It is listed only once it is cited. */
void evd_builder_add_source(struct evd_builder *builder, struct evd_manuscript_reference report);

/** Cite a study's report. Nothing if it is not known. */
void evd_builder_cite_study(struct evd_builder *builder, evd_uuid study);

/* Tables. Begin a paragraph or a section to go on after one. */

/** Begin a table and its caption. The caller may set is_wide, analysis and form. */
struct evd_manuscript_table *evd_builder_table(struct evd_builder *builder, const char *id);

/** Begin a heading row. */
void evd_builder_head(struct evd_builder *builder);

/** Begin a row. The caller may set its study and analysis, until the next row begins. Short rows are padded. */
struct evd_manuscript_row *evd_builder_row(struct evd_builder *builder);

void evd_builder_cell(struct evd_builder *builder);
void evd_builder_spanning_cell(struct evd_builder *builder, size_t columns);

/** Begin a cell with this text, or with `absent` if the text is empty. */
void evd_builder_text_cell(struct evd_builder *builder, struct evd_text text);
void evd_builder_text_cell_or(struct evd_builder *builder, struct evd_text text, const char *absent);

/** A whole heading row of plain cells. The list ends with NULL. */
void evd_builder_headings(struct evd_builder *builder, const char *const *headings);

/** Put a letter here, and the text under the table. Equal texts share a letter. */
void evd_builder_footnote(struct evd_builder *builder, struct evd_text text);

/** Begin a note under the table that has no letter, such as a list of abbreviations. */
void evd_builder_table_note(struct evd_builder *builder);

/* Figures. Begin a paragraph or a section to go on after one. */

/** Begin a figure and its caption. The caller may set analysis, form and row_studies. */
struct evd_manuscript_figure *evd_builder_figure(struct evd_builder *builder, const char *id, enum evd_figure_kind kind,
                                                 struct evd_text alt);
void evd_builder_page(struct evd_builder *builder, struct evd_text svg);

/** The page of an uploaded figure. Borrows it. The caller keeps these within EVD_LIMIT_PICTURE_PAGES_BYTES. */
void evd_builder_picture(struct evd_builder *builder, struct evd_text svg);

#endif
