/* The manuscript as JSON and as Markdown, and its methods as plain text, alone and in paper.zip. */
#include "synthesis/reports/manuscript/manuscript.h"

#include "evidenced/formats/references/reference_write.h"
#include "evidenced/records/json.h"
#include "evidenced/synthesis/domain/manuscript/builder.h"
#include "evidenced/synthesis/domain/manuscript/left_out.h"
#include "evidenced/synthesis/domain/manuscript/methods/methods.h"
#include "evidenced/synthesis/domain/manuscript/parts.h"
#include "evidenced/synthesis/formats/markdown/manuscript.h"
#include "synthesis/reports/reader/export_read.h"

static_assert(4 * (EVD_MANUSCRIPT_BYTES + EVD_MANUSCRIPT_RESERVE_BYTES + EVD_LIMIT_PICTURE_PAGES_BYTES) <=
                  EVD_LIMIT_DRIVEN_ARENA_BYTES,
              "the largest manuscript fits a buffer that grows by doubling");

const struct evd_parameter evd_parameter_part = {
    .name = "part", .kind = EVD_PARAMETER_CHOICE, .values = (const char *const[]){"paper", "supplement", NULL}};
const struct evd_parameter evd_parameter_with_figures = {.name = "withFigures", .kind = EVD_PARAMETER_FLAG};

const struct evd_manuscript *evd_manuscript_requested(struct evd_call *call, const struct evd_manuscript *whole) {
    const struct evd_argument part = evd_call_argument(call, &evd_parameter_part);
    if (part.count == 0) return whole;
    const struct evd_manuscript_parts parts = evd_manuscript_split(whole, evd_call_arena(call));
    const bool is_paper =
        evd_text_equal(part.texts[0], evd_name_text(&evd_names_manuscript_part, evd_name_of(EVD_MANUSCRIPT_PAPER)));
    return is_paper ? parts.paper : parts.supplement;
}

struct file {
    struct evd_outcome outcome;
    struct evd_manuscript *manuscript;
};

unsigned evd_export_manuscript_parts(const struct evd_call *call) {
    return EVD_MANUSCRIPT_PARTS | (evd_call_argument(call, &evd_parameter_as_of).count > 0 ? 0 : EVD_REPORT_CHECKS);
}

static void file_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct file *file = EVD_CALL_STATE(call, file);
    struct evd_report *report = NULL;
    /* The methods show no findings. */
    const unsigned parts =
        stream->part.source == &evd_source_methods ? EVD_MANUSCRIPT_PARTS : evd_export_manuscript_parts(call);
    evd_call_arena(call)->cap_bytes = EVD_LIMIT_DRIVEN_ARENA_BYTES;
    file->outcome = evd_export_report_read(call, parts, &report);
    if (file->outcome.code == EVD_OK) file->outcome = evd_manuscript_read(call, report, &file->manuscript);
}

static struct evd_outcome file_refuse(struct evd_call *call, struct evd_export_stream *stream) {
    const struct file *file = call->state;
    (void)stream;
    return file->outcome;
}

static void write_ris(const struct evd_manuscript *manuscript, struct evd_buffer *out) {
    for (size_t i = 0; i < manuscript->references.count; i++)
        evd_cited_work_write_ris(&manuscript->references.items[i], out);
}

static bool file_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct file *file = call->state;
    evd_sheet_start(&stream->sheet, out); /* the byte order mark, if it was requested */
    if (stream->part.source == &evd_source_manuscript_parts) {
        const struct evd_manuscript_parts parts = evd_manuscript_split(file->manuscript, evd_call_arena(call));
        if (evd_call_argument(call, &evd_parameter_with_figures).is_false) evd_manuscript_parts_omit_drawings(parts);
        evd_json_write(&evd_type_manuscript_parts, &parts, out);
    } else if (stream->part.source == &evd_source_manuscript_markdown)
        evd_manuscript_write_markdown(evd_manuscript_requested(call, file->manuscript), out);
    else if (stream->part.source == &evd_source_methods)
        evd_methods_write_text(file->manuscript, out);
    else if (stream->part.source == &evd_source_manuscript_references)
        write_ris(evd_manuscript_requested(call, file->manuscript), out);
    else
        evd_json_write(&evd_type_manuscript, evd_manuscript_requested(call, file->manuscript), out);
    return false;
}

#define SOURCE                                                                                                         \
    { .read = file_read, .refuse = file_refuse, .write = file_write, .is_report = true }

const struct evd_export_source evd_source_manuscript = SOURCE, evd_source_manuscript_markdown = SOURCE,
                               evd_source_manuscript_parts = SOURCE, evd_source_manuscript_references = SOURCE,
                               evd_source_methods = SOURCE;

/* paper.zip */

static void add_figures(struct evd_paper *paper, const struct evd_manuscript_section *section, const char *document) {
    struct evd_arena *scratch = evd_call_arena(paper->call);
    for (size_t i = 0; i < section->blocks.count; i++) {
        const struct evd_manuscript_figure *figure = section->blocks.items[i].figure;
        for (size_t at = 0; figure != NULL && at < figure->pages.count; at++) {
            struct evd_arena_mark mark = evd_arena_mark(scratch);
            const struct evd_text about =
                evd_text_print(scratch, EVD_TEXT_FMT " of the %s%s.", EVD_TEXT_ARG(figure->label), document,
                               at > 0 ? ", continued" : "");
            evd_paper_add(paper,
                          (struct evd_paper_file){.name = figure->pages.items[at].file.bytes, .about = about.bytes},
                          figure->pages.items[at].svg);
            evd_arena_rewind(scratch, mark);
        }
    }
}

/* NAME.md, NAME.json and the figures. */
static void add_document(struct evd_paper *paper, const struct evd_manuscript *manuscript, const char *folder,
                         const char *name, const char *about) {
    struct evd_arena *scratch = evd_call_arena(paper->call);
    const struct evd_paper_file markdown = {.name = evd_text_print(scratch, "%s.md", name).bytes, .about = about},
                                json = {.name = evd_text_print(scratch, "%s.json", name).bytes,
                                        .about = "The same as data, from which the console writes Word."},
                                ris = {.name = evd_text_print(scratch, "%s.ris", name).bytes,
                                       .about = "Its references, for a reference manager."};
    struct evd_arena_mark mark = evd_arena_mark(scratch);
    struct evd_buffer out;
    evd_buffer_init(&out, scratch, 64 * EVD_KIB);
    paper->folder = evd_text_from(folder);
    evd_manuscript_write_markdown(manuscript, &out);
    evd_paper_add(paper, markdown, evd_buffer_text(&out));
    out.size_bytes = 0;
    evd_json_write(&evd_type_manuscript, manuscript, &out);
    evd_paper_add(paper, json, evd_buffer_text(&out));
    out.size_bytes = 0;
    write_ris(manuscript, &out);
    evd_paper_add(paper, ris, evd_buffer_text(&out));
    evd_arena_rewind(scratch, mark);
    paper->folder = evd_text_print(scratch, "%s" EVD_MANUSCRIPT_FIGURES, folder);
    for (size_t i = 0; i < manuscript->sections.count; i++)
        add_figures(paper, &manuscript->sections.items[i], name);
}

static void add_methods(struct evd_paper *paper, const struct evd_manuscript *manuscript) {
    static const struct evd_paper_file file = {
        .name = "methods.txt",
        .about = "The manuscript's methods as plain text. Replace what is in square brackets.",
        .has_bom = true};
    struct evd_buffer out = evd_buffer_of(evd_call_arena(paper->call), 8 * EVD_KIB);
    evd_methods_write_text(manuscript, &out);
    paper->folder = EVD_TEXT("");
    evd_paper_add(paper, file, evd_buffer_text(&out));
}

static void add_files(struct evd_paper *paper, const struct evd_manuscript *manuscript) {
    const struct evd_manuscript_parts parts = evd_manuscript_split(manuscript, evd_call_arena(paper->call));
    evd_manuscript_list_left_out(manuscript, "The manuscript leaves out ", &paper->left_out);
    add_methods(paper, manuscript);
    add_document(paper, parts.paper, "submission/", "paper",
                 "The methods and main results as Markdown. Replace what is in square brackets.");
    add_document(paper, parts.supplement, "submission/", "supplement", "The paper's supplement as Markdown.");
    add_document(paper, manuscript, "manuscript/", "manuscript", "The paper and its supplement as one document.");
}

void evd_paper_add_manuscript(struct evd_paper *paper, const struct evd_review_checks *checks) {
    struct evd_manuscript *manuscript = NULL;
    evd_call_arena(paper->call)->cap_bytes = EVD_LIMIT_DRIVEN_ARENA_BYTES;
    struct evd_outcome outcome = evd_manuscript_finish(paper->manuscript, checks, &manuscript);
    if (outcome.code == EVD_OK)
        add_files(paper, manuscript);
    else if (outcome.code == EVD_SIZE_LIMIT_EXCEEDED)
        evd_buffer_print(&paper->left_out, "The manuscript is left out. " EVD_TEXT_FMT "\n\n",
                         EVD_TEXT_ARG(outcome.detail));
    else
        paper->outcome = outcome;
}
