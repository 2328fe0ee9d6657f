/*
 * Exports, as a stream: nothing of it is kept in memory.
 */
#include "definition.h"
#include "evidenced/base/array.h"
#include "file.h"
#include "left_out.h"
#include "progress.h"
#include "say.h"
#include "study_filters.h"

#include "ask.h"
#include "evidenced/base/buffer.h"

#include <unistd.h>

static const char *with_options(struct evd_ctl *ctl, const char *path, const char *query) {
    static const enum evd_ctl_option passed[] = {EVD_CTL_OPTION_SCREENING, EVD_CTL_OPTION_ELIGIBILITY,
                                                 EVD_CTL_OPTION_PREVIOUS, EVD_CTL_OPTION_AUTHORS,
                                                 EVD_CTL_OPTION_PAPER_PART};
    const char *as_of = evd_ctl_value(ctl, EVD_CTL_OPTION_AS_OF);
    struct evd_buffer target;
    evd_buffer_init(&target, &ctl->arena, 256);
    evd_buffer_print(&target, "%s%s", path, query);
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_GOLD)) evd_ctl_query(&target, "gold", EVD_TEXT("true"));
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_NAMES)) evd_ctl_query(&target, "names", EVD_TEXT("true"));
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_READABLE)) evd_ctl_query(&target, "readable", EVD_TEXT("true"));
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_FILES)) evd_ctl_query(&target, "files", EVD_TEXT("true"));
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_OMIT_HIDDEN)) evd_ctl_query(&target, "omitHidden", EVD_TEXT("true"));
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_IDS_ONLY)) evd_ctl_query(&target, "idsOnly", EVD_TEXT("true"));
    for (size_t i = 0; i < EVD_COUNT_OF(passed); i++)
        if (evd_ctl_has(ctl, passed[i]))
            evd_ctl_query(&target, evd_ctl_options[passed[i]].name, evd_text_from(evd_ctl_value(ctl, passed[i])));
    evd_ctl_study_filters_add(ctl, &target);
    if (as_of != NULL) evd_ctl_query(&target, "asOf", evd_text_from(as_of));
    evd_buffer_add_byte(&target, '\0');
    return (const char *)target.bytes;
}

static enum evd_ctl_exit stream(struct evd_ctl *ctl, enum evd_ctl_path what, const char *query) {
    const char *path = evd_ctl_value(ctl, EVD_CTL_OPTION_OUTPUT);
    bool mixes =
        (path == NULL || strcmp(path, "-") == 0) && isatty(STDOUT_FILENO) == 1; /* a bar in the middle of the answers */
    struct evd_ctl_call call = evd_ctl_call_of(ctl, what, ctl->verb->least > 0 ? evd_ctl_operand_id(ctl) : NULL, NULL);
    struct evd_ctl_progress progress;
    struct evd_ctl_output output;
    struct evd_ctl_answer answer;
    enum evd_ctl_exit status = evd_ctl_output_open(ctl, path, &output);
    if (status != EVD_CTL_DONE) return status;
    evd_ctl_progress_init(&progress, "Exporting", !mixes);
    call.path = with_options(ctl, call.path, query);
    call.sink = &output.sink;
    call.progress = &progress;
    status = evd_ctl_ask(ctl, &call, &answer);
    if (status != EVD_CTL_DONE) return evd_ctl_output_close(&output, status);
    status = evd_ctl_output_close(&output, status);
    if (status == EVD_CTL_DONE && what == EVD_CTL_PATH_EXPORT_EFFECTS) evd_ctl_report_left_out(ctl, &answer);
    evd_ctl_answer_done(&answer);
    return status;
}

static enum evd_ctl_exit stream_text(struct evd_ctl *ctl, enum evd_ctl_path what) {
    bool is_safe = evd_ctl_has(ctl, EVD_CTL_OPTION_SPREADSHEET_SAFE),
         is_raw = evd_ctl_has(ctl, EVD_CTL_OPTION_SPREADSHEET_RAW);
    const char *query = is_safe ? "?spreadsheet=safe" : is_raw ? "?spreadsheet=raw" : "";
    if (is_safe && is_raw) return evd_ctl_misuse(ctl, "Give --spreadsheet-safe or --spreadsheet-raw, not both.");
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_BOM))
        query = evd_text_print(&ctl->arena, "%s%cbom=true", query, query[0] == '\0' ? '?' : '&').bytes;
    return stream(ctl, what, query);
}

static bool wants_format(const struct evd_ctl *ctl, enum evd_ctl_option option, const char *extension) {
    const char *path = evd_ctl_value(ctl, EVD_CTL_OPTION_OUTPUT), *dot = path == NULL ? NULL : strrchr(path, '.');
    return evd_ctl_has(ctl, option) || (dot != NULL && strcasecmp(dot, extension) == 0);
}

static bool has_spreadsheet_option(const struct evd_ctl *ctl) {
    return evd_ctl_has(ctl, EVD_CTL_OPTION_SPREADSHEET_SAFE) || evd_ctl_has(ctl, EVD_CTL_OPTION_SPREADSHEET_RAW) ||
           evd_ctl_has(ctl, EVD_CTL_OPTION_XLSX);
}

/* A workbook needs neither escapes nor a byte order mark, so those options have no effect on it. */
static enum evd_ctl_exit stream_table(struct evd_ctl *ctl, enum evd_ctl_path csv, enum evd_ctl_path xlsx) {
    if (!wants_format(ctl, EVD_CTL_OPTION_XLSX, ".xlsx")) return stream_text(ctl, csv);
    if (!evd_ctl_has(ctl, EVD_CTL_OPTION_OUTPUT) && isatty(STDOUT_FILENO) == 1)
        return evd_ctl_misuse(ctl, "A workbook is binary; give --output.");
    return stream(ctl, xlsx, "");
}

static enum evd_ctl_exit stream_csv(struct evd_ctl *ctl, enum evd_ctl_path what) {
    if (wants_format(ctl, EVD_CTL_OPTION_XLSX, ".xlsx") || evd_ctl_has(ctl, EVD_CTL_OPTION_NDJSON))
        return evd_ctl_misuse(ctl, "This table is available only as CSV. For Excel, add --bom.");
    return stream_text(ctl, what);
}

static enum evd_ctl_exit answers(struct evd_ctl *ctl) {
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_READABLE) &&
        (evd_ctl_has(ctl, EVD_CTL_OPTION_LONG) || evd_ctl_has(ctl, EVD_CTL_OPTION_NDJSON)))
        return evd_ctl_misuse(ctl, "--readable does not apply to --long or --ndjson.");
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_LONG)) return stream_csv(ctl, EVD_CTL_PATH_EXPORT_ANSWERS_LONG);
    if (!evd_ctl_has(ctl, EVD_CTL_OPTION_NDJSON))
        return stream_table(ctl, EVD_CTL_PATH_EXPORT_ANSWERS_CSV, EVD_CTL_PATH_EXPORT_ANSWERS_XLSX);
    if (has_spreadsheet_option(ctl) || evd_ctl_has(ctl, EVD_CTL_OPTION_BOM))
        return evd_ctl_misuse(ctl, "--spreadsheet-*, --bom and --xlsx are for tables; no spreadsheet opens --ndjson.");
    return stream(ctl, EVD_CTL_PATH_EXPORT_ANSWERS_NDJSON, "");
}

#define EXPORTING                                                                                                      \
    (EVD_CTL_ASKING | EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(OUTPUT) | EVD_CTL_TAKES(SPREADSHEET_SAFE) |               \
     EVD_CTL_TAKES(SPREADSHEET_RAW) | EVD_CTL_TAKES(BOM) | EVD_CTL_TAKES(AS_OF))
#define OF_FORM                                                                                                        \
    (EXPORTING | EVD_CTL_TAKES(OMIT_HIDDEN) | EVD_CTL_TAKES(FORM) | EVD_CTL_TAKES(GOLD) | EVD_CTL_TAKES(NAMES) |       \
     EVD_CTL_TAKES(IDS_ONLY))

const struct evd_ctl_verb evd_ctl_verb_export_answers = {
    .name = "export answers",
    .operands = "",
    .takes = OF_FORM | EVD_CTL_TAKES(NDJSON) | EVD_CTL_TAKES(LONG) | EVD_CTL_TAKES(READABLE) | EVD_CTL_TAKES(XLSX),
    .needs = EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(FORM),
    .summary = "Export a form's completed answers as CSV, XLSX or NDJSON.",
    .details =
        "One row for each study, reviewer and unit instance, a column for each question and option. An "
        "unchanged project gives the same bytes again. A stream that is cut short fails, and leaves no --output.",
    .example = "evidencectl export answers --form $FORM -o answers.csv",
    .run = answers,
};

static enum evd_ctl_exit manifest(struct evd_ctl *ctl) {
    return stream_text(ctl, EVD_CTL_PATH_EXPORT_MANIFEST);
}

const struct evd_ctl_verb evd_ctl_verb_export_manifest = {
    .name = "export manifest",
    .operands = "",
    .takes = OF_FORM,
    .needs = EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(FORM),
    .summary = "Export the manifest as JSON: counts and the largest stamp.",
    .run = manifest,
};

static enum evd_ctl_exit series(struct evd_ctl *ctl) {
    return stream_table(ctl, EVD_CTL_PATH_EXPORT_SERIES_CSV, EVD_CTL_PATH_EXPORT_SERIES_XLSX);
}

const struct evd_ctl_verb evd_ctl_verb_export_series = {
    .name = "export series",
    .operands = "",
    .takes = OF_FORM | EVD_CTL_TAKES(XLSX) | EVD_CTL_TAKES(READABLE),
    .needs = EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(FORM),
    .summary = "Export a form's series as CSV or XLSX, one row for each point.",
    .run = series,
};

static enum evd_ctl_exit quotes(struct evd_ctl *ctl) {
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_FORM)) return stream_csv(ctl, EVD_CTL_PATH_EXPORT_QUOTES);
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_GOLD)) return evd_ctl_misuse(ctl, "--gold needs --form.");
    return stream_csv(ctl, EVD_CTL_PATH_EXPORT_EXCLUSION_QUOTES);
}

const struct evd_ctl_verb evd_ctl_verb_export_quotes = {
    .name = "export quotes",
    .operands = "",
    .takes = OF_FORM,
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Export quotes as CSV: of a --form's answers, or of exclusions.",
    .run = quotes,
};

static enum evd_ctl_exit results(struct evd_ctl *ctl) {
    return stream_table(ctl, EVD_CTL_PATH_EXPORT_RESULTS_CSV, EVD_CTL_PATH_EXPORT_RESULTS_XLSX);
}

const struct evd_ctl_verb evd_ctl_verb_export_results = {
    .name = "export results",
    .operands = "",
    .takes = EXPORTING | EVD_CTL_TAKES(FORM) | EVD_CTL_TAKES(XLSX),
    .needs = EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(FORM),
    .summary = "Export a form's gold as one flat table for analysis.",
    .example = "evidencectl export results --form $FORM -o results.xlsx",
    .run = results,
};

static enum evd_ctl_exit stream_figure(struct evd_ctl *ctl, enum evd_ctl_path what) {
    return stream(ctl, what, "");
}

#define DRAWING (EVD_CTL_ASKING | EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(OUTPUT) | EVD_CTL_TAKES(AS_OF))
#define ANALYSIS_VERB(id, word, path, how, options, text)                                                              \
    static enum evd_ctl_exit id(struct evd_ctl *ctl) {                                                                 \
        return how(ctl, EVD_CTL_PATH_##path);                                                                          \
    }                                                                                                                  \
    const struct evd_ctl_verb evd_ctl_verb_export_##id = {.name = "export " word,                                      \
                                                          .operands = "",                                              \
                                                          .takes = (options) | EVD_CTL_TAKES(FORM),                    \
                                                          .needs = EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(FORM),       \
                                                          .summary = (text),                                           \
                                                          .run = (id)}

ANALYSIS_VERB(codebook, "codebook", EXPORT_CODEBOOK, stream_csv, EXPORTING,
              "Export what each column of the results means.");
ANALYSIS_VERB(effects, "effects", EXPORT_EFFECTS, stream_csv, EXPORTING,
              "Export each comparison's numbers, for metafor.");
ANALYSIS_VERB(left_out, "left-out", EXPORT_LEFT_OUT, stream_csv, EXPORTING,
              "List what the analysis exports omit, and why.");
ANALYSIS_VERB(bias_table, "bias", EXPORT_BIAS_TABLE, stream_csv, EXPORTING,
              "Export risk-of-bias judgements, for robvis.");
ANALYSIS_VERB(traffic_light, "bias-lights", EXPORT_TRAFFIC_LIGHT, stream_figure, DRAWING,
              "Draw the risk-of-bias traffic lights as SVG.");
ANALYSIS_VERB(bias_robvis, "bias-robvis", EXPORT_BIAS_ROBVIS, stream_csv, EXPORTING,
              "Export the judgements for robvis 0.3.0.");
ANALYSIS_VERB(bias_summary, "bias-summary", EXPORT_BIAS_SUMMARY, stream_figure, DRAWING,
              "Draw the risk-of-bias summary as SVG.");

#define POOLED_VERB(id, name, path, text)                                                                              \
    static enum evd_ctl_exit id(struct evd_ctl *ctl) {                                                                 \
        return stream_figure(ctl, EVD_CTL_PATH_EXPORT_ANALYSIS_##path);                                                \
    }                                                                                                                  \
    const struct evd_ctl_verb evd_ctl_verb_export_##id = {                                                             \
        EVD_CTL_PROJECT_VERB("export " name, "ANALYSIS", ID, 1, DRAWING, 0), .summary = (text), .run = (id)}

POOLED_VERB(forest, "forest", FOREST, "Draw an analysis's forest plot as SVG.");
POOLED_VERB(funnel, "funnel", FUNNEL, "Draw an analysis's funnel plot as SVG.");
POOLED_VERB(bubble, "bubble", BUBBLE, "Draw an analysis's bubble plot as SVG.");
POOLED_VERB(leave_one_out, "leave-one-out", LEAVE_ONE_OUT, "Draw an analysis's leave-one-out plot as SVG.");
POOLED_VERB(rows, "rows", ROWS, "Export an analysis's rows as CSV.");
POOLED_VERB(network, "network", NETWORK, "Export an analysis's outcome for netmeta, as CSV.");
POOLED_VERB(metafor, "metafor", METAFOR, "Export an R script that repeats an analysis.");

static enum evd_ctl_exit synthesis_table(struct evd_ctl *ctl) {
    return stream_csv(ctl, EVD_CTL_PATH_EXPORT_SYNTHESIS_TABLE);
}

const struct evd_ctl_verb evd_ctl_verb_export_synthesis_table = {
    EVD_CTL_PROJECT_VERB("export synthesis-table", "SYNTHESIS", ID, 1, EXPORTING, 0),
    .summary = "Export a synthesis's table as CSV.",
    .run = synthesis_table,
};

static enum evd_ctl_exit synthesis_figure(struct evd_ctl *ctl) {
    return stream_figure(ctl, EVD_CTL_PATH_EXPORT_SYNTHESIS_FIGURE);
}

const struct evd_ctl_verb evd_ctl_verb_export_synthesis_figure = {
    EVD_CTL_PROJECT_VERB("export synthesis-figure", "SYNTHESIS", ID, 1, DRAWING, 0),
    .summary = "Draw a synthesis's figure as SVG.",
    .run = synthesis_figure,
};

static enum evd_ctl_exit stream_references(struct evd_ctl *ctl, enum evd_ctl_path csv, enum evd_ctl_path xlsx,
                                           enum evd_ctl_path ris) {
    if (!wants_format(ctl, EVD_CTL_OPTION_RIS, ".ris")) return stream_table(ctl, csv, xlsx);
    if (has_spreadsheet_option(ctl)) return evd_ctl_misuse(ctl, "--spreadsheet-* and --xlsx do not apply to RIS.");
    return stream_text(ctl, ris);
}

static enum evd_ctl_exit references(struct evd_ctl *ctl) {
    return stream_references(ctl, EVD_CTL_PATH_EXPORT_REFERENCES_CSV, EVD_CTL_PATH_EXPORT_REFERENCES_XLSX,
                             EVD_CTL_PATH_EXPORT_REFERENCES_RIS);
}

const struct evd_ctl_verb evd_ctl_verb_export_references = {
    .name = "export references",
    .operands = "",
    .takes = EXPORTING | EVD_CTL_TAKES(XLSX) | EVD_CTL_TAKES(RIS) | EVD_CTL_TAKES(ALL_FIELDS),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Export a project's studies, with their ids, as CSV, XLSX or RIS.",
    .example = "evidencectl export references -o studies.ris",
    .run = references,
};

static enum evd_ctl_exit matches(struct evd_ctl *ctl) {
    return stream_references(ctl, EVD_CTL_PATH_EXPORT_STUDY_LIST_CSV, EVD_CTL_PATH_EXPORT_STUDY_LIST_XLSX,
                             EVD_CTL_PATH_EXPORT_STUDY_LIST_RIS);
}

const struct evd_ctl_verb evd_ctl_verb_export_matches = {
    .name = "export matches",
    .operands = "",
    .takes = (EXPORTING & ~EVD_CTL_TAKES(AS_OF)) | EVD_CTL_STUDY_FILTERS | EVD_CTL_TAKES(XLSX) | EVD_CTL_TAKES(RIS),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Export the studies that match a query and filters, with their tags, as CSV, XLSX or RIS.",
    .example = "evidencectl export matches --query 'aspirin NOT rats' -o aspirin.ris",
    .run = matches,
};

#define PROFILES (EVD_CTL_TAKES(SCREENING) | EVD_CTL_TAKES(ELIGIBILITY))

static enum evd_ctl_exit included(struct evd_ctl *ctl) {
    return stream_references(ctl, EVD_CTL_PATH_EXPORT_INCLUDED_CSV, EVD_CTL_PATH_EXPORT_INCLUDED_XLSX,
                             EVD_CTL_PATH_EXPORT_INCLUDED_RIS);
}

const struct evd_ctl_verb evd_ctl_verb_export_included = {
    .name = "export included",
    .operands = "",
    .takes = EXPORTING | PROFILES | EVD_CTL_TAKES(XLSX) | EVD_CTL_TAKES(RIS),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Export the included studies as CSV, XLSX or RIS.",
    .example = "evidencectl export included -o included.ris",
    .run = included,
};

static enum evd_ctl_exit excluded(struct evd_ctl *ctl) {
    return stream_table(ctl, EVD_CTL_PATH_EXPORT_EXCLUDED_CSV, EVD_CTL_PATH_EXPORT_EXCLUDED_XLSX);
}

const struct evd_ctl_verb evd_ctl_verb_export_excluded = {
    .name = "export excluded",
    .operands = "",
    .takes = EXPORTING | PROFILES | EVD_CTL_TAKES(PREVIOUS) | EVD_CTL_TAKES(XLSX),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Export the full-text exclusions, with reasons.",
    .example = "evidencectl export excluded -o excluded.xlsx",
    .run = excluded,
};

static enum evd_ctl_exit dropped(struct evd_ctl *ctl) {
    return stream_table(ctl, EVD_CTL_PATH_EXPORT_DROPPED_CSV, EVD_CTL_PATH_EXPORT_DROPPED_XLSX);
}

const struct evd_ctl_verb evd_ctl_verb_export_dropped = {
    .name = "export dropped",
    .operands = "",
    .takes = EXPORTING | PROFILES | EVD_CTL_TAKES(PREVIOUS) | EVD_CTL_TAKES(XLSX),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Export the reports that an update no longer includes.",
    .run = dropped,
};

static enum evd_ctl_exit characteristics(struct evd_ctl *ctl) {
    return stream_table(ctl, EVD_CTL_PATH_EXPORT_CHARACTERISTICS_CSV, EVD_CTL_PATH_EXPORT_CHARACTERISTICS_XLSX);
}

const struct evd_ctl_verb evd_ctl_verb_export_characteristics = {
    .name = "export characteristics",
    .operands = "",
    .takes = EXPORTING | EVD_CTL_TAKES(FORM) | EVD_CTL_TAKES(XLSX),
    .needs = EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(FORM),
    .summary = "Export a form's gold, one row for each study.",
    .example = "evidencectl export characteristics --form $FORM -o table1.xlsx",
    .run = characteristics,
};

static enum evd_ctl_exit not_pooled(struct evd_ctl *ctl) {
    return stream_table(ctl, EVD_CTL_PATH_EXPORT_NOT_POOLED_CSV, EVD_CTL_PATH_EXPORT_NOT_POOLED_XLSX);
}

const struct evd_ctl_verb evd_ctl_verb_export_not_pooled = {
    .name = "export not-pooled",
    .operands = "",
    .takes = EXPORTING | EVD_CTL_TAKES(XLSX),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Export the results that are in no analysis, with reasons.",
    .run = not_pooled,
};

static enum evd_ctl_exit methods(struct evd_ctl *ctl) {
    return stream_text(ctl, EVD_CTL_PATH_EXPORT_METHODS);
}

const struct evd_ctl_verb evd_ctl_verb_export_methods = {
    .name = "export methods",
    .operands = "",
    .takes = DRAWING | PROFILES | EVD_CTL_TAKES(PREVIOUS) | EVD_CTL_TAKES(BOM),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Draft the methods of a paper from the records.",
    .example = "evidencectl export methods -o methods.txt",
    .run = methods,
};

static enum evd_ctl_exit manuscript(struct evd_ctl *ctl) {
    bool is_json = wants_format(ctl, EVD_CTL_OPTION_JSON, ".json");
    return stream(ctl, is_json ? EVD_CTL_PATH_EXPORT_MANUSCRIPT : EVD_CTL_PATH_EXPORT_MANUSCRIPT_MARKDOWN, "");
}

const struct evd_ctl_verb evd_ctl_verb_export_manuscript = {
    .name = "export manuscript",
    .operands = "",
    .takes = DRAWING | PROFILES | EVD_CTL_TAKES(PREVIOUS) | EVD_CTL_TAKES(JSON) | EVD_CTL_TAKES(PAPER_PART),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Export the manuscript as Markdown or JSON.",
    .details = "The JSON holds the figures. The Markdown links to their files, which `export paper` has.",
    .example = "evidencectl export manuscript -o manuscript.md",
    .run = manuscript,
};

static enum evd_ctl_exit bibliography(struct evd_ctl *ctl) {
    return stream(ctl, EVD_CTL_PATH_EXPORT_MANUSCRIPT_REFERENCES, "");
}

const struct evd_ctl_verb evd_ctl_verb_export_bibliography = {
    .name = "export bibliography",
    .operands = "",
    .takes = DRAWING | PROFILES | EVD_CTL_TAKES(PREVIOUS),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Export the manuscript's references as RIS.",
    .details = "It has the studies and the methods papers, each with its number in the manuscript as ID.",
    .example = "evidencectl export bibliography -o references.ris",
    .run = bibliography,
};

static enum evd_ctl_exit reader_page(struct evd_ctl *ctl) {
    return stream(ctl, ctl->verb->least > 0 ? EVD_CTL_PATH_EXPORT_VERSION_READER_PAGE : EVD_CTL_PATH_EXPORT_READER_PAGE,
                  "");
}

const struct evd_ctl_verb evd_ctl_verb_export_reader_page = {
    .name = "export reader-page",
    .operands = "",
    .takes = DRAWING | PROFILES | EVD_CTL_TAKES(PREVIOUS) | EVD_CTL_TAKES(AUTHORS),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Export the review for its readers, as one HTML file.",
    .example = "evidencectl export reader-page -o review.html",
    .run = reader_page,
};

const struct evd_ctl_verb evd_ctl_verb_version_reader_page = {
    EVD_CTL_PROJECT_VERB("version reader-page", "VERSION", ID, 1,
                         EVD_CTL_ASKING | EVD_CTL_TAKES(OUTPUT) | EVD_CTL_TAKES(AUTHORS), 0),
    .summary = "Export a version for its readers, as one HTML file.",
    .example = "evidencectl version reader-page $VERSION --authors 'A Lee, B Roy' -o review.html",
    .run = reader_page,
};

#define TABLE_VERB(table, path, more_options, text)                                                                    \
    static enum evd_ctl_exit table(struct evd_ctl *ctl) {                                                              \
        return stream_csv(ctl, EVD_CTL_PATH_##path);                                                                   \
    }                                                                                                                  \
    const struct evd_ctl_verb evd_ctl_verb_export_##table = {.name = "export " #table,                                 \
                                                             .operands = "",                                           \
                                                             .takes =                                                  \
                                                                 EXPORTING | EVD_CTL_TAKES(IDS_ONLY) | (more_options), \
                                                             .needs = EVD_CTL_TAKES(PROJECT),                          \
                                                             .summary = (text),                                        \
                                                             .run = (table)}

TABLE_VERB(decisions, EXPORT_DECISIONS, EVD_CTL_TAKES(OMIT_HIDDEN) | EVD_CTL_TAKES(NAMES) | EVD_CTL_TAKES(READABLE),
           "Export screening votes and adjudications, with reasons.");
TABLE_VERB(outcomes, EXPORT_OUTCOMES, EVD_CTL_TAKES(OMIT_HIDDEN),
           "Export screening outcomes, one row for each study and profile.");
TABLE_VERB(screening, EXPORT_SCREENING, EVD_CTL_TAKES(READABLE), "Export screening outcomes, one row for each study.");
TABLE_VERB(studies, EXPORT_STUDIES, 0, "Export each study's status: active, merged or removed.");

static enum evd_ctl_exit sources(struct evd_ctl *ctl) {
    return stream_csv(ctl, EVD_CTL_PATH_EXPORT_STUDY_SOURCES);
}

const struct evd_ctl_verb evd_ctl_verb_export_sources = {
    .name = "export sources",
    .operands = "",
    .takes = (EXPORTING & ~EVD_CTL_TAKES(AS_OF)) | EVD_CTL_TAKES(IDS_ONLY),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Export every import that found each study, one row for each record.",
    .run = sources,
};

static enum evd_ctl_exit stream_zip(struct evd_ctl *ctl, enum evd_ctl_path what) {
    if (!evd_ctl_has(ctl, EVD_CTL_OPTION_OUTPUT) && isatty(STDOUT_FILENO) == 1)
        return evd_ctl_misuse(ctl, "A zip file is binary; give --output.");
    return stream_text(ctl, what);
}

static enum evd_ctl_exit paper(struct evd_ctl *ctl) {
    return stream_zip(ctl, EVD_CTL_PATH_EXPORT_PAPER);
}

const struct evd_ctl_verb evd_ctl_verb_export_paper = {
    .name = "export paper",
    .operands = "",
    .takes = DRAWING | PROFILES | EVD_CTL_TAKES(PREVIOUS),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Export all tables and figures for a paper as a zip.",
    .details = "All files show one moment. README.txt explains each, and lists the findings of the checks.",
    .example = "evidencectl export paper -o paper.zip",
    .run = paper,
};

static enum evd_ctl_exit review(struct evd_ctl *ctl) {
    return stream_zip(ctl, EVD_CTL_PATH_EXPORT_REVIEW);
}

const struct evd_ctl_verb evd_ctl_verb_export_review = {
    .name = "export review",
    .operands = "",
    .takes = EXPORTING | EVD_CTL_TAKES(NAMES) | EVD_CTL_TAKES(FILES) | EVD_CTL_TAKES(OMIT_HIDDEN),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Export all data sets as a zip with a manifest.",
    .example = "evidencectl export review --as-of 2026-03-01 -o review.zip",
    .run = review,
};
