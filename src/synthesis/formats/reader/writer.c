#include "synthesis/formats/reader/writer.h"

#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/method.h"
#include "evidenced/synthesis/domain/definition/numbering.h"
#include "evidenced/synthesis/domain/manuscript/grade/section.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/formats/figures/flow_write.h"

static void add_figure(struct evd_builder *builder, const char *id, enum evd_figure_kind kind, struct evd_text caption,
                       struct evd_text svg, evd_uuid analysis) {
    evd_builder_figure(builder, id, kind, caption)->analysis = analysis;
    evd_builder_text(builder, caption);
    evd_builder_page(builder, svg);
}

/* A frozen PRISMA report has no manuscript, so its figures and tables make one. */
static const struct evd_manuscript *manuscript_of(const struct evd_reader_page *page, struct evd_arena *arena) {
    const struct evd_version_content *content = page->content;
    if (content->manuscript != NULL) return content->manuscript;
    const struct evd_grade_summary findings = {.tables = {content->findings.items, content->findings.count}};
    struct evd_builder *builder = evd_builder_new(arena);
    struct evd_buffer flow;
    evd_buffer_init(&flow, arena, 16 * EVD_KIB);
    evd_flow_write_svg(content->flow, &flow);
    evd_prose_section(builder, 1, "results", "Results");
    evd_prose_section(builder, 2, "flow", "Study selection");
    add_figure(builder, "flow-figure", EVD_FIGURE_FLOW, EVD_TEXT("PRISMA flow diagram"), evd_buffer_text(&flow),
               evd_uuid_nil());
    for (size_t i = 0; i < content->analyses.count; i++) {
        const struct evd_analysis_result *result = &content->analyses.items[i];
        const evd_uuid id = result->analysis->id;
        evd_builder_section(builder, 2, evd_builder_id(builder, "analysis", id), result->title)->analysis = id;
        evd_builder_text(builder, result->methods);
        add_figure(builder, evd_builder_id(builder, "forest", id), EVD_FIGURE_FOREST, EVD_TEXT("Forest plot"),
                   result->forest, id);
    }
    if (findings.tables.count > 0) {
        evd_prose_section(builder, 2, "certainty", "Certainty of the evidence");
        evd_grade_write_tables(&findings, builder);
    }
    struct evd_manuscript *manuscript = evd_builder_document(builder);
    manuscript->title = page->title;
    return manuscript;
}

static void index_reports(struct evd_page_writer *writer, const struct evd_reader_page *page) {
    const size_t count = writer->content->studies.count;
    struct evd_page_report *reports = EVD_NEW_ARRAY(writer->arena, struct evd_page_report, count);
    evd_uuid_map_init(&writer->reports, writer->arena, count + 1);
    for (size_t i = 0; i < count; i++) {
        const struct evd_version_study *study = &writer->content->studies.items[i];
        reports[i].study = study;
        reports[i].is_retracted = study->is_retracted || evd_uuids_contain(page->retracted_now, study->id);
        reports[i].has_concern = study->has_concern || evd_uuids_contain(page->doubted_now, study->id);
        evd_uuid_map_put(&writer->reports, study->id, &reports[i]);
    }
    for (size_t i = count; i-- > 0;) {
        struct evd_page_report *main = evd_uuid_map_get(&writer->reports, reports[i].study->main_report);
        if (main == NULL || !evd_uuid_is_nil(main->study->main_report)) continue;
        reports[i].next = main->next;
        main->next = &reports[i];
    }
    for (size_t i = 0; i < writer->manuscript->references.count; i++) {
        const struct evd_manuscript_reference *reference = &writer->manuscript->references.items[i];
        struct evd_page_report *report = evd_uuid_map_get(&writer->reports, reference->study);
        if (report != NULL) report->reference = reference->number;
    }
}

static void locate(struct evd_page_analysis *analysis, const struct evd_manuscript_section *section) {
    analysis->title = section->title;
    analysis->plot_id = section->id;
    for (size_t i = 0; i < section->blocks.count; i++) {
        const struct evd_manuscript_figure *figure = section->blocks.items[i].figure;
        /* A leave-one-out plot and a figure of the arms' data are of this kind too, but name no analysis. */
        if (figure != NULL && figure->kind.value == EVD_FIGURE_FOREST && !evd_uuid_is_nil(figure->analysis))
            analysis->plot_id = figure->id;
    }
}

static void index_analyses(struct evd_page_writer *writer) {
    const struct evd_manuscript *manuscript = writer->manuscript;
    writer->analyses = EVD_NEW_ARRAY(writer->arena, struct evd_page_analysis, writer->content->analyses.count);
    for (size_t i = 0; i < writer->content->analyses.count; i++) {
        const struct evd_analysis_result *result = &writer->content->analyses.items[i];
        const enum evd_meta_measure measure = evd_analysis_measure(result->analysis->definition)->id;
        writer->analyses[i] =
            (struct evd_page_analysis){.result = result,
                                       .format = evd_meta_format_of_view(result, measure, writer->arena),
                                       .number = i + 1,
                                       .stored_number = result->analysis->number,
                                       .title = result->title};
        for (size_t at = 0; at < manuscript->sections.count; at++)
            if (evd_uuid_equal(manuscript->sections.items[at].analysis, result->analysis->id))
                locate(&writer->analyses[i], &manuscript->sections.items[at]);
    }
    EVD_SORT_BY_NUMBER(writer->analyses, writer->content->analyses.count, stored_number, writer->arena);
}

void evd_page_writer_init(struct evd_page_writer *writer, const struct evd_reader_page *page, struct evd_buffer *out) {
    *writer = (struct evd_page_writer){
        .out = out, .arena = out->arena, .content = page->content, .manuscript = manuscript_of(page, out->arena)};
    index_reports(writer, page);
    index_analyses(writer);
}

bool evd_page_is_too_large(const struct evd_page_writer *writer) {
    return writer->out->size_bytes > EVD_READER_PAGE_BYTES;
}

const struct evd_page_analysis *evd_page_analysis_find(const struct evd_page_writer *writer, evd_uuid id) {
    for (size_t i = 0; i < writer->content->analyses.count; i++)
        if (evd_uuid_equal(writer->analyses[i].result->analysis->id, id)) return &writer->analyses[i];
    return NULL;
}

const struct evd_page_report *evd_page_reports_of(const struct evd_page_writer *writer, evd_uuid study) {
    return evd_uuid_map_get(&writer->reports, study);
}

bool evd_page_study_is_retracted(const struct evd_page_writer *writer, evd_uuid study) {
    for (const struct evd_page_report *each = evd_page_reports_of(writer, study); each != NULL; each = each->next)
        if (each->is_retracted) return true;
    return false;
}
