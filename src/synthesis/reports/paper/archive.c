/* The entries of paper.zip, and its README. */
#include "evidenced/base/clock.h"
#include "evidenced/base/printable.h"
#include "synthesis/reports/paper/paper.h"
#include "synthesis/reports/reader/checks.h"

#include <assert.h>

enum { NAME_CHARACTERS = 50 };

struct evd_text evd_paper_safe_name(struct evd_text given, struct evd_arena *arena) {
    const struct evd_text name = evd_printable_line(given, arena);
    char *safe = evd_arena_alloc(arena, name.size_bytes + 1);
    size_t size_bytes = 0;
    for (size_t at = 0, characters = 0; at < name.size_bytes; at++) {
        uint8_t byte = (uint8_t)name.bytes[at];
        if (strchr("\\/:*?\"<>|", byte) != NULL) byte = ' ';
        if (byte == ' ' && (size_bytes == 0 || safe[size_bytes - 1] == ' ')) continue;
        if ((byte & 0xC0) != 0x80 && ++characters > NAME_CHARACTERS) break;
        safe[size_bytes++] = (char)byte;
    }
    while (size_bytes > 0 && strchr(". ", safe[size_bytes - 1]) != NULL) /* Windows allows neither at the end */
        safe[--size_bytes] = '\0';
    return (struct evd_text){safe, size_bytes};
}

static bool has_extension(struct evd_paper_file file, const char *extension) {
    const char *last = strrchr(file.name, '.');
    assert(last != NULL);
    return strcmp(last, extension) == 0;
}

static const char *path_of(const struct evd_paper *paper, struct evd_paper_file file) {
    bool is_for_r = !file.has_own_path && (has_extension(file, ".csv") || has_extension(file, ".R"));
    return evd_text_print(paper->arena, EVD_TEXT_FMT "%s%s", EVD_TEXT_ARG(paper->folder), is_for_r ? "for-R/" : "",
                          file.name)
        .bytes;
}

static void begin_entry(struct evd_paper *paper, struct evd_paper_file file) {
    const char *path = path_of(paper, file);
    evd_zip_begin(paper->zip, path);
    evd_buffer_print(&paper->contents, "%s\n  %s\n", path, file.about);
    if (file.has_bom) evd_zip_add(paper->zip, EVD_TEXT("\xEF\xBB\xBF"));
}

static void flush(struct evd_paper *paper) {
    evd_sheet_stage(paper->staged, paper->call, evd_zip_take(paper->zip, evd_call_arena(paper->call)));
}

void evd_paper_add(struct evd_paper *paper, struct evd_paper_file file, struct evd_text content) {
    begin_entry(paper, file);
    evd_zip_add(paper->zip, content);
    flush(paper);
}

struct evd_export_sheet *evd_paper_open(struct evd_paper *paper, struct evd_paper_file file) {
    struct evd_export_sheet *sheet = evd_sheet_new(paper->arena);
    sheet->is_xlsx = has_extension(file, ".xlsx");
    return sheet;
}

void evd_paper_close(struct evd_paper *paper, struct evd_paper_file file, struct evd_export_sheet *sheet) {
    struct evd_arena *scratch = evd_call_arena(paper->call);
    struct evd_arena_mark mark = evd_arena_mark(scratch);
    struct evd_outcome outcome = evd_sheet_refuse(sheet, paper->call);
    if (outcome.code == EVD_OK) begin_entry(paper, file);
    while (outcome.code == EVD_OK) {
        evd_zip_add(paper->zip, sheet->piece);
        flush(paper);
        evd_arena_rewind(scratch, mark);
        if (sheet->piece.size_bytes < EVD_LIMIT_EXPORT_PIECE) break;
        sheet->sent_bytes += sheet->piece.size_bytes;
        outcome = evd_sheet_refuse(sheet, paper->call);
    }
    if (outcome.code == EVD_SIZE_LIMIT_EXCEEDED)
        evd_buffer_print(&paper->left_out, "%s is left out. " EVD_TEXT_FMT "\n\n", path_of(paper, file),
                         EVD_TEXT_ARG(outcome.detail));
    else if (paper->outcome.code == EVD_OK)
        paper->outcome = outcome;
    evd_sheet_discard(sheet);
}

/* The README. */

/* The name of the finding's form, or else of its stage. */
static struct evd_text place_of(const struct evd_report *report, const struct evd_review_finding *finding) {
    const struct evd_workflow *workflow = report->checks->workflow;
    for (size_t i = 0; i < report->form_count; i++)
        if (evd_uuid_equal(report->forms[i].results.id, finding->form)) return report->forms[i].results.name;
    for (size_t i = 0; i < workflow->count; i++)
        if (evd_uuid_equal(workflow->stages[i].stage->base.id, finding->stage)) return workflow->stages[i].stage->name;
    return EVD_TEXT("");
}

static void write_finding(const struct evd_review_finding *finding, struct evd_text place, struct evd_buffer *out) {
    int64_t unnamed = finding->study_count - (int64_t)finding->studies.count;
    evd_buffer_print(out, "\n%s: " EVD_TEXT_FMT, finding->accepted == NULL ? "OPEN" : "Accepted",
                     EVD_TEXT_ARG(finding->title));
    if (place.size_bytes > 0) evd_buffer_print(out, " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(place));
    evd_buffer_print(out, "\n  " EVD_TEXT_FMT, EVD_TEXT_ARG(finding->effect));
    for (size_t i = 0; i < finding->studies.count; i++)
        evd_buffer_print(out, "%s" EVD_TEXT_FMT, i == 0 ? "\n  " : ", ", EVD_TEXT_ARG(finding->studies.items[i].label));
    if (unnamed > 0) evd_buffer_print(out, " and %lld more", (long long)unnamed);
    if (finding->detail.size_bytes > 0) evd_buffer_print(out, "\n  " EVD_TEXT_FMT, EVD_TEXT_ARG(finding->detail));
    if (finding->accepted != NULL)
        evd_buffer_print(out, "\n  Reason: " EVD_TEXT_FMT, EVD_TEXT_ARG(finding->accepted->reason));
    evd_buffer_add_byte(out, '\n');
}

static void write_checks(const struct evd_report *report, const struct evd_review_checks *checks,
                         struct evd_buffer *out) {
    if (checks == NULL) {
        evd_buffer_print(out, "The checks before publishing do not cover an earlier day or time.\n");
        return;
    }
    evd_buffer_print(out, "Checks before publishing: %lld open finding%s.\n", (long long)checks->open_count,
                     checks->open_count == 1 ? "" : "s");
    for (size_t i = 0; i < checks->findings.count; i++)
        write_finding(&checks->findings.items[i], place_of(report, &checks->findings.items[i]), out);
}

void evd_paper_finish(struct evd_paper *paper, const struct evd_review_checks *checks) {
    char as_of[EVD_TIME_TEXT_BYTES + 1];
    struct evd_buffer out;
    evd_time_format(checks != NULL ? checks->as_of : evd_stamp_ms(paper->call->cut.stamp), as_of);
    evd_buffer_init(&out, evd_call_arena(paper->call), 8 * EVD_KIB);
    evd_buffer_print(
        &out, "The review as of %s. Open the XLSX files in Excel; the CSV files are for statistics programs.\n\n",
        as_of);
    if (!paper->call->cut.is_sealed)
        evd_buffer_print(&out, "Work that was still being saved at that time may be missing. Download the files again "
                               "before you publish them.\n\n");
    evd_buffer_add_text(&out, evd_buffer_text(&paper->left_out));
    write_checks(paper->report, checks, &out);
    evd_buffer_print(&out, "\nThe files:\n\n");
    evd_buffer_add_text(&out, evd_buffer_text(&paper->contents));
    evd_printable_rewrite(&out, 0);
    paper->folder = EVD_TEXT("");
    evd_paper_add(paper, (struct evd_paper_file){.name = "README.txt", .about = "", .has_bom = true},
                  evd_buffer_text(&out));
    evd_zip_finish(paper->zip);
    flush(paper);
}
