/* References, the flow diagram and the risk of bias in a manuscript. */
#include "evidenced/domain/manuscript/prose.h"
#include "evidenced/domain/references/study_identity.h"
#include "evidenced/domain/results/study_label.h"
#include "evidenced/formats/bias_write.h"
#include "evidenced/formats/manuscript_sections.h"
#include "formats/authors.h"
#include "formats/manuscript_figure.h"

#include <utf8proc.h>

enum { MOST_AUTHORS = 6, MOST_GIVEN_NAMES = 5, MOST_PORTRAIT_DOMAINS = 4 };

/* References. */

static void end_part(struct evd_buffer *out) {
    if (out->size_bytes == 0 || out->bytes[out->size_bytes - 1] == ' ') return;
    evd_buffer_print(out, "%s ", strchr(".?!", out->bytes[out->size_bytes - 1]) == NULL ? "." : "");
}

static void add_part(const char *before, struct evd_text text, const char *after, struct evd_buffer *out) {
    text = evd_text_trim(text);
    bool is_first = out->size_bytes == 0 || out->bytes[out->size_bytes - 1] == ' ';
    if (text.size_bytes > 0)
        evd_buffer_print(out, "%s" EVD_TEXT_FMT "%s", is_first && after[0] == '\0' ? "" : before, EVD_TEXT_ARG(text),
                         after);
}

/* "MMY" for "Matthew M.Y.". Empty unless each word is a capitalised name or initials. */
static struct evd_text initials_of(struct evd_text given, struct evd_arena *arena) {
    struct evd_buffer out;
    size_t word_count = 0;
    evd_buffer_init(&out, arena, given.size_bytes);
    for (const char *at = evd_text_copy(arena, given).bytes; *(at += strspn(at, " .-")) != '\0';) {
        const struct evd_text word = {at, strcspn(at, " .-")};
        int32_t first;
        utf8proc_ssize_t first_bytes = utf8proc_iterate((const uint8_t *)at, (utf8proc_ssize_t)word.size_bytes, &first);
        bool is_joined = word_count > 0 && at[-1] == '-';
        if (first_bytes <= 0 || (!utf8proc_isupper(first) && !(is_joined && utf8proc_islower(first))) ||
            memchr(at, ',', word.size_bytes) != NULL || evd_text_equal(word, EVD_TEXT("Jr")) ||
            evd_text_equal(word, EVD_TEXT("Sr")) || ++word_count > MOST_GIVEN_NAMES)
            return EVD_TEXT("");
        bool are_initials = word.size_bytes <= 3 && strspn(at, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") == word.size_bytes;
        if (utf8proc_isupper(first)) evd_buffer_add(&out, at, are_initials ? word.size_bytes : (size_t)first_bytes);
        at += word.size_bytes;
    }
    return evd_buffer_text(&out);
}

/* "Müller A" for "Müller,Anna". Without a comma, the given names cannot be told from the family name. */
static struct evd_text cited_name(struct evd_text name, struct evd_arena *arena) {
    const char *comma = memchr(name.bytes, ',', name.size_bytes);
    if (comma == NULL) return name;
    size_t family_bytes = (size_t)(comma - name.bytes);
    const struct evd_text given = evd_text_trim((struct evd_text){comma + 1, name.size_bytes - family_bytes - 1});
    const struct evd_text initials = initials_of(given, arena);
    const struct evd_text words =
        evd_text_print(arena, "%.*s " EVD_TEXT_FMT, (int)family_bytes, name.bytes, EVD_TEXT_ARG(given));
    if (initials.size_bytes == 0 || evd_author_is_group(words))
        return evd_text_print(arena, "%.*s, " EVD_TEXT_FMT, (int)family_bytes, name.bytes, EVD_TEXT_ARG(given));
    return evd_text_print(arena, "%.*s " EVD_TEXT_FMT, (int)family_bytes, name.bytes, EVD_TEXT_ARG(initials));
}

static void add_authors(struct evd_text list, struct evd_buffer *out) {
    struct evd_text names[MOST_AUTHORS + 1];
    struct evd_authors authors;
    size_t count = 0;
    const char *separator = ", ";
    evd_authors_init(&authors, list);
    for (; count <= MOST_AUTHORS && (names[count] = evd_authors_next(&authors)).size_bytes > 0; count++) {
        names[count] = count < MOST_AUTHORS ? cited_name(names[count], out->arena) : EVD_TEXT("et al");
        if (memchr(names[count].bytes, ',', names[count].size_bytes) != NULL) separator = "; ";
    }
    for (size_t i = 0; i < count; i++)
        add_part(separator, names[i], "", out);
}

/* A study that has only a name, such as "Berg 2019", needs its year only once. */
static bool is_name_with_year(const struct evd_study *study, struct evd_text cited, struct evd_arena *arena) {
    return study->journal.size_bytes == 0 && study->volume.size_bytes == 0 && study->authors.size_bytes == 0 &&
           strstr(evd_text_copy(arena, cited).bytes, evd_text_print(arena, " %lld", (long long)study->year).bytes) !=
               NULL;
}

struct evd_manuscript_reference evd_reference_of_study(const struct evd_study *study, struct evd_text label,
                                                       struct evd_arena *arena) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 256);
    add_authors(study->authors, &out);
    end_part(&out);
    add_part("", study->title, "", &out);
    if (out.size_bytes == 0) add_part("", label, "", &out);
    end_part(&out);
    add_part("", study->journal, "", &out);
    end_part(&out);
    if (study->year != 0 && !is_name_with_year(study, evd_buffer_text(&out), arena))
        evd_buffer_print(&out, "%lld", (long long)study->year);
    add_part(";", study->volume, "", &out);
    add_part("(", study->issue, ")", &out);
    add_part(":", study->pages, "", &out);
    end_part(&out);
    if (study->doi.size_bytes == 0) add_part("PMID: ", study->pmid, ".", &out);
    return (struct evd_manuscript_reference){.text = evd_text_trim(evd_buffer_text(&out)),
                                             .doi = evd_text_copy(arena, evd_doi_repaired(study->doi, arena)),
                                             .study = study->base.id};
}

void evd_flow_write_section(const struct evd_methods *methods, struct evd_builder *builder, struct evd_arena *scratch) {
    evd_prose_section(builder, 2, "flow", "Study selection");
    evd_studies_write_flow(methods, builder);
    evd_builder_paged_figure(builder, "flow-diagram", EVD_FIGURE_FLOW, evd_flow_pages(methods->flow, scratch));
    evd_builder_print(builder, "PRISMA 2020 flow diagram of the selection of studies");
}

/* Risk of bias. */

static struct evd_bias_figure figure_of(const struct evd_described_form *described, struct evd_arena *arena) {
    struct evd_bias_row *rows = EVD_NEW_ARRAY(arena, struct evd_bias_row, described->judged_count);
    size_t count = 0, row_bytes = described->form->bias.count * sizeof *rows->judgements;
    for (const struct evd_described_study *study = described->studies; study != NULL; study = study->next)
        for (size_t i = 0; i < study->judged_count; i++) {
            const struct evd_text label = study->labelled->label, name = study->judged[i].name;
            rows[count++] = (struct evd_bias_row){
                .name = name.size_bytes == 0 ? label
                                             : evd_text_print(arena, EVD_TEXT_FMT " (" EVD_TEXT_FMT ")",
                                                              EVD_TEXT_ARG(label), EVD_TEXT_ARG(name)),
                .judgements = evd_arena_copy(arena, study->judged[i].judgements, row_bytes),
                .is_complete = true};
        }
    return (struct evd_bias_figure){.form = &described->form->bias, .rows = rows, .count = count};
}

static struct evd_counted_unit unit_of(const struct evd_bias_form *form, struct evd_builder *builder) {
    const char *subject = evd_bias_subject(form);
    return (struct evd_counted_unit){
        .one = subject,
        .many = form->within == NULL ? "studies" : evd_text_print(evd_builder_arena(builder), "%ss", subject).bytes};
}

static void add_overall(const struct evd_bias_figure *figure, struct evd_builder *builder) {
    struct evd_share shares[EVD_JUDGEMENTS] = {{0}};
    for (enum evd_judgement judgement = EVD_JUDGEMENT_LOW; (int)judgement < EVD_JUDGEMENTS; judgement++)
        shares[judgement].words =
            evd_text_print(evd_builder_arena(builder), "“%s”", evd_judgement_name(judgement)).bytes;
    for (size_t i = 0; i < figure->count; i++)
        shares[figure->rows[i].judgements[figure->form->count - 1]].n++;
    *evd_builder_unit(builder) = unit_of(figure->form, builder);
    evd_prose_shares(builder, "The overall judgements were", shares + 1, EVD_JUDGEMENTS - 1);
}

static void add_summary(const struct evd_described_form *described, const struct evd_bias_figure *figure,
                        struct evd_builder *builder) {
    evd_uuid form = described->form->id;
    int64_t judged = 0, unjudged = 0;
    for (const struct evd_described_study *study = described->studies; study != NULL; study = study->next)
        *(study->judged_count > 0 ? &judged : &unjudged) += 1;
    const struct evd_counted_unit unit = unit_of(figure->form, builder);
    evd_builder_print(builder, "The risk of bias was judged for ");
    if (figure->form->within != NULL)
        evd_builder_print(builder, "%s of ", evd_prose_count(builder, (int64_t)figure->count, unit.one, unit.many));
    evd_builder_print(builder, "%s. ", evd_prose_count(builder, judged, "study", "studies"));
    if (figure->form->has_overall) add_overall(figure, builder);
    evd_builder_refer(builder, evd_builder_id(builder, "bias-summary", form));
    evd_builder_print(builder, " summarises the domains, and ");
    evd_builder_refer(builder, evd_builder_id(builder, "bias-lights", form));
    evd_builder_print(builder, " shows each judgement (see also “");
    evd_builder_refer(builder, "judgements");
    evd_builder_print(builder, "”). ");
    if (described->partial_count > 0)
        evd_builder_print(builder, "That table also has %s with only some of the judgements, which the figures lack. ",
                          evd_prose_count(builder, (int64_t)described->partial_count, unit.one, unit.many));
    evd_prose_counted_gap(builder, EVD_PLACE_CHECKS, "Some included studies have no complete, final judgement",
                          unjudged, "Judge them.");
}

static void add_form(const struct evd_described_form *described, struct evd_builder *builder,
                     struct evd_arena *scratch) {
    evd_uuid form = described->form->id;
    const struct evd_bias_figure figure = figure_of(described, scratch);
    const char *subject = evd_bias_subject(figure.form);
    add_summary(described, &figure, builder);
    evd_builder_paged_figure(builder, evd_builder_id(builder, "bias-summary", form), EVD_FIGURE_BIAS_SUMMARY,
                             evd_bias_summary_pages(&figure, scratch))
        ->form = form;
    evd_builder_print(builder, "Risk of bias by domain. Each %s has the same weight", subject);
    evd_builder_paged_figure(builder, evd_builder_id(builder, "bias-lights", form), EVD_FIGURE_TRAFFIC_LIGHT,
                             evd_bias_traffic_light_pages(&figure, scratch))
        ->form = form;
    evd_builder_print(builder, "Risk of bias of each %s", subject);
}

static size_t count_judging(const struct evd_described_form *forms, size_t form_count) {
    size_t count = 0;
    for (size_t i = 0; i < form_count; i++)
        count += forms[i].form->bias.count > 0;
    return count;
}

void evd_bias_write_section(const struct evd_described_form *forms, size_t form_count, struct evd_builder *builder,
                            struct evd_arena *scratch) {
    size_t judging = count_judging(forms, form_count);
    if (judging > 0) evd_prose_section(builder, 2, "bias", "Risk of bias in the studies");
    for (size_t i = 0; i < form_count; i++) {
        if (forms[i].form->bias.count == 0) continue;
        evd_builder_paragraph(builder);
        if (judging > 1) evd_builder_strong(builder, EVD_TEXT_FMT ". ", EVD_TEXT_ARG(forms[i].form->name));
        if (forms[i].judged_count > 0)
            add_form(&forms[i], builder, scratch);
        else
            evd_builder_gap(builder, EVD_PLACE_OVERVIEW, "No judgement of the risk of bias is complete and final yet.");
    }
}

static void add_table(const struct evd_described_form *described, bool is_named, struct evd_builder *builder) {
    const struct evd_result_form *form = described->form;
    bool has_results = form->bias.within != NULL;
    struct evd_manuscript_table *table = evd_builder_table(builder, evd_builder_id(builder, "bias-table", form->id));
    table->form = form->id;
    table->is_wide = form->bias.count > MOST_PORTRAIT_DOMAINS;
    evd_builder_print(builder, "Judgements of the risk of bias");
    if (is_named) evd_builder_print(builder, ": " EVD_TEXT_FMT, EVD_TEXT_ARG(form->name));
    evd_builder_headings(builder, (const char *const[]){"Study", has_results ? "Result" : NULL, NULL});
    for (size_t i = 0; i < form->bias.count; i++) {
        evd_builder_cell(builder);
        evd_builder_text(builder, form->bias.columns[i]->label);
    }
    for (const struct evd_described_study *study = described->studies; study != NULL; study = study->next)
        for (size_t i = 0; i < study->judged_count + study->partial_count; i++) {
            evd_builder_row(builder)->study = study->labelled->id;
            evd_builder_cell(builder);
            evd_builder_text(builder, study->labelled->label);
            evd_builder_cite_study(builder, study->labelled->id);
            if (has_results) evd_builder_cell(builder);
            if (has_results) evd_builder_text(builder, study->judged[i].name);
            for (size_t at = 0; at < form->bias.count; at++) {
                evd_builder_cell(builder);
                const enum evd_judgement judgement = study->judged[i].judgements[at];
                evd_builder_print(builder, "%s",
                                  judgement == EVD_JUDGEMENT_NONE ? "Not judged" : evd_judgement_name(judgement));
            }
        }
}

void evd_bias_write_tables(const struct evd_described_form *forms, size_t form_count, struct evd_builder *builder) {
    bool has_section = false;
    for (size_t i = 0; i < form_count; i++) {
        if (forms[i].judged_count + forms[i].partial_count == 0) continue;
        if (!has_section) evd_prose_section(builder, 1, "judgements", "Judgements of the risk of bias");
        has_section = true;
        add_table(&forms[i], count_judging(forms, form_count) > 1, builder);
    }
}
