/* A RevMan 5 file. It lists its studies before everything that refers to them, so one pass reads it. */
#include "formats/input/xml.h"
#include "evidenced/base/array.h"
#include "formats/references/authors.h"
#include "synthesis/formats/revman/revman.h"

enum { USER_DEFINED = 3, TAG_BYTES = 4 * 1024 };

struct reader {
    struct evd_revman_builder *builder;
    struct evd_xml *xml;
    struct evd_xml_event event;
    struct evd_buffer text, ris;
    size_t reference_count;
};

/* Any element can have them. */
static void omit_notes(const struct reader *reader) {
    if (reader->event.kind == EVD_XML_START && evd_xml_attribute(&reader->event, "NOTES").size_bytes > 0)
        evd_revman_omit(reader->builder, EVD_TEXT("Editorial notes"), "They are not imported.");
}

/* The next child of the element at `depth`. Whatever the caller left unread of the previous one is skipped. */
static bool next_child(struct reader *reader, size_t depth) {
    while (evd_xml_next_in(reader->xml, depth, &reader->event)) {
        omit_notes(reader);
        if (reader->event.kind == EVD_XML_START && reader->event.depth == depth + 1) return true;
    }
    return false;
}

static bool is_at(const struct reader *reader, const char *names) {
    return evd_xml_starts(&reader->event, names);
}

static struct evd_text attribute(const struct reader *reader, const char *name) {
    return strip(evd_xml_attribute(&reader->event, name));
}

static struct evd_text copy_attribute(const struct reader *reader, const char *name) {
    return evd_revman_name(reader->builder, attribute(reader, name));
}

static double number(const struct reader *reader, const char *name) {
    return evd_revman_number(attribute(reader, name));
}

static void add_separator(struct evd_buffer *out, uint8_t separator) {
    if (out->size_bytes == 0) return;
    uint8_t *last = &out->bytes[out->size_bytes - 1];
    if (*last > ' ')
        evd_buffer_add_byte(out, separator);
    else if (separator == '\n')
        *last = '\n';
}

/* The current element's text, with a line for each paragraph and without tracked deletions. Valid until the next call.
 */
static struct evd_text read_text(struct reader *reader) {
    struct evd_buffer *out = &reader->text;
    const struct evd_xml_event *event = &reader->event;
    out->size_bytes = 0;
    for (const size_t depth = event->depth; evd_xml_next_in(reader->xml, depth, &reader->event);) {
        omit_notes(reader);
        if (is_at(reader, "DELETED")) {
            evd_xml_skip(reader->xml, event->depth);
        } else if (out->size_bytes > 2 * EVD_LIMIT_TEXT_BYTES) {
            continue; /* enough for the builder to see that it is too long */
        } else if (event->kind == EVD_XML_TEXT) {
            for (size_t i = 0; i < event->text.size_bytes; i++)
                if ((uint8_t)event->text.bytes[i] > ' ')
                    evd_buffer_add_byte(out, (uint8_t)event->text.bytes[i]);
                else
                    add_separator(out, ' ');
        } else if (is_listed(event->text, "P|BR|LI|TR|HEADING")) {
            add_separator(out, '\n');
        } else if (is_at(reader, "SUP") && is_digit(char_at(evd_buffer_text(out), out->size_bytes - 1))) {
            evd_buffer_add_byte(out, '^');
        }
    }
    return strip(evd_buffer_text(out));
}

static struct evd_text read_name(struct reader *reader) {
    return evd_revman_name(reader->builder, read_text(reader));
}

static struct evd_revman_study *named_study(struct reader *reader, const char *where) {
    const struct evd_text id = attribute(reader, "STUDY_ID");
    struct evd_revman_study *study = evd_revman_find_study(reader->builder, id);
    if (study == NULL)
        evd_revman_omit(reader->builder, evd_text_from(where), "The review has no study “" EVD_TEXT_FMT "”.",
                        EVD_TEXT_ARG(evd_table_shown(id)));
    return study;
}

/* Name the current element as not taken, unless it is empty. */
static void omit_part(struct reader *reader) {
    static const char *const parts[][2] = {
        {"CONTACT|CREATORS", "Authors and their addresses"},
        {"WHATS_NEW|HISTORY", "What's new and history"},
        {"SOURCES_OF_SUPPORT", "Sources of support"},
        {"MESH_TERMS|KEYWORDS", "Keywords"},
        {"MAIN_TEXT", "The text of the review"},
        {"OTHER_REFERENCES", "Other references"},
        {"FOOTNOTES", "Footnotes of the characteristics"},
        {"ADDITIONAL_TABLES", "Additional tables"},
        {"FIGURES", "Figures"},
        {"FEEDBACK", "Feedback"},
        {"APPENDICES", "Appendices"},
        {"TESTS|ANALYSES", "Diagnostic tests and their analyses"},
    };
    struct evd_text where = evd_table_shown(reader->event.text);
    char name[TAG_BYTES];
    for (size_t i = 0; i < EVD_COUNT_OF(parts); i++)
        if (is_at(reader, parts[i][0])) where = evd_text_from(parts[i][1]);
    (void)snprintf(name, sizeof name, EVD_TEXT_FMT, EVD_TEXT_ARG(where));
    if (read_text(reader).size_bytes > 0)
        evd_revman_omit(reader->builder, evd_text_from(name), "This part of the file is not imported.");
}

/* The cover sheet. */

static struct evd_text date_of(const struct reader *reader) {
    const double year = number(reader, "YEAR"), month = number(reader, "MONTH"), day = number(reader, "DAY");
    if (!(year >= 1000 && year <= 9999)) return EVD_TEXT("");
    const bool has_month = month >= 1 && month <= 12, has_day = has_month && day >= 1 && day <= 31;
    const struct evd_text whole = evd_text_print(reader->builder->arena, "%04d-%02d-%02d", (int)year,
                                                 has_month ? (int)month : 1, has_day ? (int)day : 1);
    return evd_text_copy(reader->builder->arena, head(whole, has_day ? 10 : has_month ? 7 : 4));
}

/* An issue of the Cochrane Library. */
struct issue {
    struct evd_text date;
    double number;
};

static struct issue issue_of(const struct reader *reader) {
    const double issue = number(reader, "ISSUE");
    return (struct issue){.date = date_of(reader), .number = issue >= 1 ? issue : 0};
}

static int compare_issues(struct issue a, struct issue b) {
    const int order = evd_text_compare(a.date, b.date);
    return order != 0 ? order : (a.number > b.number) - (a.number < b.number);
}

/* The last citation is still the protocol's until the review is published, and an earlier version's in a draft. */
static void read_dates(struct reader *reader) {
    enum { YEAR_BYTES = 4 };
    struct evd_imported_review *review = &reader->builder->review;
    struct issue protocol = {0}, first = {0}, cited = {0};
    for (const size_t depth = reader->event.depth; next_child(reader, depth);) {
        if (is_at(reader, "PROTOCOL_PUBLISHED"))
            protocol = issue_of(reader);
        else if (is_at(reader, "REVIEW_PUBLISHED"))
            first = issue_of(reader);
        else if (is_at(reader, "LAST_CITATION_ISSUE"))
            cited = issue_of(reader);
        else if (is_at(reader, "LAST_SEARCH") && next_child(reader, depth + 1))
            review->searched_on = date_of(reader);
    }
    const bool cites_review = compare_issues(cited, protocol) > 0 && compare_issues(cited, first) > 0;
    const struct evd_text published = cites_review ? cited.date : first.date;
    if (evd_text_compare(evd_text_cut(published, YEAR_BYTES), evd_text_cut(review->searched_on, YEAR_BYTES)) >= 0)
        review->published_on = published;
}

static void read_cover_sheet(struct reader *reader) {
    for (const size_t depth = reader->event.depth; next_child(reader, depth);) {
        if (is_at(reader, "TITLE"))
            reader->builder->review.title = read_name(reader);
        else if (is_at(reader, "DATES"))
            read_dates(reader);
        else
            omit_part(reader);
    }
}

/* Studies. Their references are written as RIS, which is read at the end. */

static void add_tag(struct evd_buffer *ris, const char *tag, struct evd_text value) {
    if (value.size_bytes == 0) return;
    evd_buffer_print(ris, "%s  - ", tag);
    value = evd_text_cut(value, TAG_BYTES);
    for (size_t i = 0; i < value.size_bytes; i++)
        evd_buffer_add_byte(ris, (uint8_t)value.bytes[i] < ' ' ? ' ' : (uint8_t)value.bytes[i]);
    evd_buffer_add_byte(ris, '\n');
}

static void add_people(struct evd_buffer *ris, const char *tag, struct evd_text list) {
    struct evd_authors people;
    evd_authors_init(&people, evd_text_cut(list, TAG_BYTES));
    for (struct evd_text name; (name = evd_authors_next(&people)).size_bytes > 0;)
        add_tag(ris, tag, name);
}

static const char *listed_value(const char *const table[][2], size_t count, struct evd_text name) {
    for (size_t i = 0; i < count; i++)
        if (is_listed(name, table[i][0])) return table[i][1];
    return NULL;
}

#define LISTED_VALUE(table, name) listed_value((table), EVD_COUNT_OF(table), (name))

static void read_reference(struct reader *reader, struct evd_text study_id, struct evd_buffer *ris) {
    static const char *const types[][2] = {{"JOURNAL_ARTICLE|COCHRANE_REVIEW|COCHRANE_PROTOCOL", "JOUR"},
                                           {"BOOK", "BOOK"},
                                           {"BOOK_SECTION", "CHAP"},
                                           {"CONFERENCE_PROC", "CPAPER"},
                                           {"UNPUBLISHED", "UNPB"},
                                           {"CORRESPONDENCE", "PCOMM"}};
    static const char *const tags[][2] = {{"TI", "TI"}, {"TO", "TT"}, {"SO", "T2"}, {"YR", "PY"},
                                          {"VL", "VL"}, {"NO", "IS"}, {"PG", "SP"}, {"PB", "PB"}};
    static const char *const identifiers[][2] = {{"DOI", "DO"}, {"MEDLINE|PUBMED", "PM"}};
    if (!evd_revman_has_room(reader->builder, reader->reference_count++, EVD_IMPORTED_REFERENCES + EVD_IMPORTED_STUDIES,
                             "references, empty ones included"))
        return;
    const char *type = LISTED_VALUE(types, attribute(reader, "TYPE"));
    add_tag(ris, "TY", evd_text_from(type == NULL ? "GEN" : type));
    add_tag(ris, "NS", study_id);
    for (const size_t depth = reader->event.depth; next_child(reader, depth);) {
        const char *tag = LISTED_VALUE(tags, reader->event.text);
        if (tag != NULL) {
            add_tag(ris, tag, read_text(reader));
        } else if (is_at(reader, "AU|ED")) {
            tag = is_at(reader, "AU") ? "AU" : "A2";
            add_people(ris, tag, read_text(reader));
        } else if (is_at(reader, "IDENTIFIERS")) {
            while (next_child(reader, depth + 1)) {
                tag = LISTED_VALUE(identifiers, attribute(reader, "TYPE"));
                if (tag != NULL)
                    add_tag(ris, tag, attribute(reader, "VALUE"));
                else if (attribute(reader, "VALUE").size_bytes > 0)
                    evd_revman_omit_reference_details(reader->builder);
            }
        } else if (read_text(reader).size_bytes > 0) {
            evd_revman_omit_reference_details(reader->builder);
        }
    }
    evd_buffer_add_text(ris, EVD_TEXT("ER  - \n"));
}

static void read_study_identifiers(struct reader *reader, struct evd_revman_study *study) {
    struct evd_buffer *out = &reader->text;
    out->size_bytes = 0;
    for (const size_t depth = reader->event.depth; next_child(reader, depth);)
        if (attribute(reader, "VALUE").size_bytes > 0 && out->size_bytes < TAG_BYTES)
            evd_buffer_print(out, EVD_TEXT_FMT ": " EVD_TEXT_FMT "\n",
                             EVD_TEXT_ARG(evd_table_shown(attribute(reader, "TYPE"))),
                             EVD_TEXT_ARG(evd_table_shown(attribute(reader, "VALUE"))));
    if (study->study.status != EVD_IMPORTED_EXCLUDED)
        evd_revman_add_value(reader->builder, study, EVD_TEXT("Identifiers"), evd_buffer_text(out));
}

static void read_study(struct reader *reader, enum evd_imported_status status) {
    const struct evd_text id = copy_attribute(reader, "ID");
    struct evd_revman_study *study =
        evd_revman_add_study(reader->builder, id, attribute(reader, "NAME"), attribute(reader, "YEAR"), status);
    if (study == NULL) return;
    evd_revman_add_data_source(reader->builder, study, attribute(reader, "DATA_SOURCE"));
    struct evd_buffer others = evd_revman_list(reader->builder->arena);
    for (const size_t depth = reader->event.depth; next_child(reader, depth);) {
        if (is_at(reader, "REFERENCE"))
            read_reference(reader, id, equals(attribute(reader, "PRIMARY"), "YES") ? &reader->ris : &others);
        else if (is_at(reader, "IDENTIFIERS"))
            read_study_identifiers(reader, study);
    }
    evd_buffer_add(&reader->ris, others.bytes, others.size_bytes);
}

static void read_study_lists(struct reader *reader) {
    static const char *const lists[] = {[EVD_IMPORTED_INCLUDED] = "INCLUDED_STUDIES",
                                        [EVD_IMPORTED_EXCLUDED] = "EXCLUDED_STUDIES",
                                        [EVD_IMPORTED_AWAITING] = "AWAITING_STUDIES",
                                        [EVD_IMPORTED_ONGOING] = "ONGOING_STUDIES"};
    for (const size_t depth = reader->event.depth; next_child(reader, depth);) {
        size_t status = 0;
        while (status <= EVD_IMPORTED_ONGOING && !is_at(reader, lists[status]))
            status++;
        while (status <= EVD_IMPORTED_ONGOING && next_child(reader, depth + 1))
            if (is_at(reader, "STUDY")) read_study(reader, (enum evd_imported_status)status);
    }
}

/* Characteristics. */

/* CHAR_STARTING_DATE is "Starting date". The authors name their own rows in the table's attributes. */
static struct evd_text characteristic_label(const struct reader *reader, const struct evd_text *own_labels) {
    struct evd_text name = evd_table_shown(reader->event.text);
    (void)consume(&name, "CHAR_");
    const size_t own = (size_t)(char_at(name, name.size_bytes - 1) - '1');
    if (begins(name, "USER_DEF") && own < USER_DEFINED && own_labels[own].size_bytes > 0) return own_labels[own];
    char *label = evd_arena_alloc(reader->builder->arena, name.size_bytes + 1);
    for (size_t i = 0; i < name.size_bytes; i++) {
        label[i] = name.bytes[i];
        if (label[i] == '_') label[i] = ' ';
        if (i > 0 && is_upper(label[i])) label[i] |= 0x20;
    }
    return (struct evd_text){label, name.size_bytes};
}

static void read_characteristics_of_study(struct reader *reader, const struct evd_text *own_labels) {
    struct evd_revman_study *study = named_study(reader, "Characteristics of studies");
    for (const size_t depth = reader->event.depth; study != NULL && next_child(reader, depth);) {
        if (is_at(reader, "CHAR_REASON_FOR_EXCLUSION")) {
            evd_revman_set_reason(reader->builder, study, read_text(reader));
            continue;
        }
        const struct evd_text label = characteristic_label(reader, own_labels);
        evd_revman_add_value(reader->builder, study, label, read_text(reader));
    }
}

static void read_characteristics(struct reader *reader) {
    for (const size_t depth = reader->event.depth; next_child(reader, depth);) {
        const struct evd_text own_labels[USER_DEFINED] = {copy_attribute(reader, "USER_DEF_1"),
                                                          copy_attribute(reader, "USER_DEF_2"),
                                                          copy_attribute(reader, "USER_DEF_3")};
        while (next_child(reader, depth + 1)) {
            if (attribute(reader, "STUDY_ID").size_bytes > 0)
                read_characteristics_of_study(reader, own_labels);
            else
                omit_part(reader);
        }
    }
}

/* Risk of bias. A domain may be judged for several groups of outcomes, whose names follow the judgements. */

struct entry {
    struct evd_revman_study *study;
    struct evd_text group;
    struct evd_revman_judgement judgement;
};

static void read_entries(struct reader *reader, struct evd_buffer *entries) {
    struct evd_revman_builder *builder = reader->builder;
    for (const size_t depth = reader->event.depth; next_child(reader, depth);) {
        struct entry entry = {.study = named_study(reader, "Risk of bias")};
        if (entry.study == NULL ||
            !evd_revman_has_room(builder, builder->answer_count + EVD_REVMAN_COUNT(*entries, struct entry),
                                 EVD_REVMAN_ANSWERS, "characteristics and judgements of studies"))
            continue;
        entry.group = copy_attribute(reader, "GROUP_ID");
        entry.judgement.judgement = copy_attribute(reader, "RESULT");
        entry.judgement.support = evd_text_copy(builder->arena, read_text(reader));
        evd_buffer_add(entries, &entry, sizeof entry);
    }
}

static void read_bias_domain(struct reader *reader) {
    struct evd_revman_builder *builder = reader->builder;
    struct evd_buffer entries = evd_revman_list(builder->arena);
    struct evd_text name = EVD_TEXT("");
    for (const size_t depth = reader->event.depth; next_child(reader, depth);) {
        if (is_at(reader, "NAME")) {
            name = read_name(reader);
        } else if (is_at(reader, "QUALITY_ITEM_DATA")) {
            read_entries(reader, &entries);
        } else if (is_at(reader, "QUALITY_ITEM_DATA_ENTRY_GROUP")) {
            const evd_uuid key = evd_revman_key(builder, "bias group", 0, attribute(reader, "ID"));
            const struct evd_text group = read_name(reader);
            if (group.size_bytes > 0)
                evd_uuid_map_put(&builder->named, key, evd_arena_copy(builder->arena, &group, sizeof group));
        }
    }
    for (size_t i = 0; i < EVD_REVMAN_COUNT(entries, struct entry); i++) {
        struct entry entry = EVD_REVMAN_ITEMS(entries, struct entry)[i];
        const struct evd_text *group =
            evd_uuid_map_get(&builder->named, evd_revman_key(builder, "bias group", 0, entry.group));
        entry.judgement.domain = group == NULL ? name
                                               : evd_text_print(builder->arena, EVD_TEXT_FMT ": " EVD_TEXT_FMT,
                                                                EVD_TEXT_ARG(name), EVD_TEXT_ARG(*group));
        evd_revman_add_judgement(builder, entry.study, EVD_IMPORTED_NONE, entry.judgement);
    }
}

/* Analyses. */

static struct evd_imported_total published_total(const struct reader *reader) {
    return evd_revman_total(number(reader, "EFFECT_SIZE"), number(reader, "CI_START"), number(reader, "CI_END"));
}

static void read_row(struct reader *reader, struct evd_revman_analysis *analysis, size_t subgroup) {
    char where[TAG_BYTES];
    (void)snprintf(where, sizeof where, "Analysis " EVD_TEXT_FMT, EVD_TEXT_ARG(analysis->number));
    struct evd_revman_row row = {.study = named_study(reader, where),
                                 .subgroup = subgroup,
                                 .arms = {{.events = number(reader, "EVENTS_1"),
                                           .n = number(reader, "TOTAL_1"),
                                           .mean = number(reader, "MEAN_1"),
                                           .sd = number(reader, "SD_1")},
                                          {.events = number(reader, "EVENTS_2"),
                                           .n = number(reader, "TOTAL_2"),
                                           .mean = number(reader, "MEAN_2"),
                                           .sd = number(reader, "SD_2")}},
                                 .estimate = number(reader, "ESTIMATE"),
                                 .se = number(reader, "SE"),
                                 .o_e = number(reader, "O_E"),
                                 .variance = number(reader, "VAR"),
                                 .shown = number(reader, "EFFECT_SIZE"),
                                 .is_not_estimable = equals(attribute(reader, "ESTIMABLE"), "NO")};
    if (row.study == NULL) return;
    row.note = evd_text_copy(reader->builder->arena, evd_text_cut(read_text(reader), EVD_LIMIT_TEXT_BYTES));
    evd_revman_add_row(reader->builder, analysis, &row);
}

static void read_subgroup(struct reader *reader, struct evd_revman_analysis *analysis) {
    const size_t index = evd_revman_add_subgroup(reader->builder, analysis, EVD_TEXT(""), published_total(reader));
    for (const size_t depth = reader->event.depth; index != EVD_IMPORTED_NONE && next_child(reader, depth);) {
        if (is_at(reader, "NAME"))
            EVD_REVMAN_ITEMS(analysis->subgroups, struct evd_imported_subgroup)[index].name = read_name(reader);
        else if (ends(reader->event.text, "_DATA"))
            read_row(reader, analysis, index);
    }
}

static void read_settings(const struct reader *reader, struct evd_revman_analysis *analysis) {
    analysis->measure = copy_attribute(reader, "EFFECT_MEASURE");
    analysis->method = copy_attribute(reader, "METHOD");
    analysis->unit = copy_attribute(reader, "UNITS");
    analysis->order = copy_attribute(reader, "SORT_BY");
    analysis->has_plot_settings = attribute(reader, "SCALE").size_bytes > 0;
    analysis->is_log = equals(attribute(reader, "LOG_DATA"), "YES");
    analysis->is_random = equals(attribute(reader, "RANDOM"), "YES");
    analysis->swaps_events = equals(attribute(reader, "SWAP_EVENTS"), "YES");
    analysis->has_total = is_listed(attribute(reader, "TOTALS"), "YES|");
    analysis->has_subtotals = !equals(attribute(reader, "TOTALS"), "NO");
    analysis->level_percent = number(reader, "CI_TOTAL");
    analysis->published = published_total(reader);
}

static void read_analysis(struct reader *reader, struct evd_revman_analysis *analysis) {
    const struct {
        const char *element;
        struct evd_text *text;
    } names[] = {{"NAME", &analysis->name},
                 {"GROUP_LABEL_1", &analysis->groups[0]},
                 {"GROUP_LABEL_2", &analysis->groups[1]},
                 {"GRAPH_LABEL_1", &analysis->graph_labels[0]},
                 {"GRAPH_LABEL_2", &analysis->graph_labels[1]},
                 {"EFFECT_MEASURE", &analysis->measure}};
    for (size_t i = 0; i < EVD_COUNT_OF(names); i++)
        *names[i].text = EVD_TEXT("");
    read_settings(reader, analysis);
    for (const size_t depth = reader->event.depth; next_child(reader, depth);) {
        if (ends(reader->event.text, "_DATA"))
            read_row(reader, analysis, EVD_IMPORTED_NONE);
        else if (ends(reader->event.text, "_SUBGROUP"))
            read_subgroup(reader, analysis);
        for (size_t i = 0; i < EVD_COUNT_OF(names); i++)
            if (is_at(reader, names[i].element)) *names[i].text = read_name(reader);
    }
}

static void read_comparison(struct reader *reader) {
    static const char *const elements[] = {[EVD_REVMAN_DICHOTOMOUS] = "DICH_OUTCOME",
                                           [EVD_REVMAN_CONTINUOUS] = "CONT_OUTCOME",
                                           [EVD_REVMAN_GENERIC] = "IV_OUTCOME",
                                           [EVD_REVMAN_O_E] = "IPD_OUTCOME"};
    const struct evd_text group = evd_table_shown(copy_attribute(reader, "NO"));
    struct evd_text title = EVD_TEXT("");
    struct evd_buffer analyses = evd_revman_list(reader->builder->arena);
    for (const size_t depth = reader->event.depth; next_child(reader, depth);) {
        if (is_at(reader, "NAME")) title = read_name(reader);
        if (reader->event.kind != EVD_XML_START || !ends(reader->event.text, "_OUTCOME")) continue;
        const struct evd_text number =
            evd_text_print(reader->builder->arena, EVD_TEXT_FMT "." EVD_TEXT_FMT, EVD_TEXT_ARG(group),
                           EVD_TEXT_ARG(evd_table_shown(attribute(reader, "NO"))));
        const struct evd_text where = evd_text_print(reader->builder->arena, "Analysis %s", number.bytes);
        size_t type = 0;
        while (type <= EVD_REVMAN_O_E && !is_at(reader, elements[type]))
            type++;
        if (type > EVD_REVMAN_O_E) {
            evd_revman_omit(reader->builder, where, "It is a table of other data, which RevMan does not pool.");
            continue;
        }
        struct evd_revman_analysis *analysis =
            evd_revman_analysis_new(reader->builder, (enum evd_revman_type)type, number);
        if (analysis == NULL) return;
        analysis->comparison = title;
        read_analysis(reader, analysis);
        evd_buffer_add(&analyses, (const void *)&analysis, sizeof(void *));
    }
    evd_revman_add_analyses(reader->builder, &analyses);
}

/* The summary of findings. Its cells are free text, of which only the sizes are read. */

/* "10,101". 0 if the text does not begin with a number. */
static double take_count(struct evd_text *text) {
    double count = 0;
    size_t at = 0;
    for (; is_digit(char_at(*text, at)) || (at > 0 && char_at(*text, at) == ','); at++)
        if (is_digit(char_at(*text, at))) count = 10 * count + (char_at(*text, at) - '0');
    *text = strip(tail(*text, at));
    return count;
}

/* "3621 (15)" or "3621 (15 RCTs)". Not an interval, such as "66 (52 to 80)". */
static void add_finding(struct evd_imported_review *review, struct evd_text cell) {
    const double participants = take_count(&cell);
    if (participants == 0 || !consume(&cell, "(") || review->finding_count == EVD_IMPORTED_FINDINGS) return;
    const double studies = take_count(&cell);
    if (studies > 0 && studies <= EVD_IMPORTED_STUDIES && !begins(cell, "to "))
        review->findings[review->finding_count++] =
            (struct evd_imported_size){.participants = participants, .studies = (int64_t)studies};
}

static void read_findings(struct reader *reader) {
    bool has_text = false;
    for (const size_t depth = reader->event.depth; evd_xml_next_in(reader->xml, depth, &reader->event);) {
        omit_notes(reader);
        if (!is_at(reader, "TITLE|TH|TD|FOOTNOTES")) continue;
        const struct evd_text cell = read_text(reader);
        has_text |= cell.size_bytes > 0;
        add_finding(&reader->builder->review, cell);
    }
    if (has_text)
        evd_revman_omit(reader->builder, EVD_TEXT("Summary of findings"), "This part of the file is not imported.");
}

static void read_list(struct reader *reader, const char *element, void (*read_item)(struct reader *reader)) {
    for (const size_t depth = reader->event.depth; next_child(reader, depth);) {
        if (is_at(reader, element))
            read_item(reader);
        else
            omit_part(reader);
    }
}

void evd_revman_read_xml(struct evd_revman_builder *builder) {
    struct reader reader = {
        .builder = builder, .xml = evd_xml_from_source(builder->source), .ris = evd_revman_list(builder->arena)};
    evd_buffer_init(&reader.text, builder->arena, TAG_BYTES);
    if (!next_child(&reader, 0) || !is_at(&reader, "COCHRANE_REVIEW")) {
        evd_source_failf(builder->source, EVD_ERROR_UNREADABLE_FILE, "The file is not a RevMan 5 review.");
        return;
    }
    builder->review.doi = copy_attribute(&reader, "DOI");
    if (equals(attribute(&reader, "TYPE"), "INTERVENTION")) {
        builder->review.question_type = EVD_REVIEW_OF_INTERVENTION;
        /* Reviews of animals are written in RevMan too, but are not Cochrane Reviews. */
        if (begins(builder->review.doi, "10.1002/14651858.CD")) builder->review.subjects = EVD_SUBJECTS_PEOPLE;
    }
    while (next_child(&reader, 1)) {
        if (is_at(&reader, "COVER_SHEET"))
            read_cover_sheet(&reader);
        else if (is_at(&reader, "STUDIES_AND_REFERENCES"))
            read_list(&reader, "STUDIES", read_study_lists);
        else if (is_at(&reader, "CHARACTERISTICS_OF_STUDIES"))
            read_characteristics(&reader);
        else if (is_at(&reader, "QUALITY_ITEMS"))
            read_list(&reader, "QUALITY_ITEM", read_bias_domain);
        else if (is_at(&reader, "SOF_TABLES"))
            read_findings(&reader);
        else if (is_at(&reader, "ANALYSES_AND_DATA"))
            read_list(&reader, "COMPARISON", read_comparison);
        else
            omit_part(&reader);
    }
    evd_xml_skip(reader.xml, 0); /* finds a second review after the first */
    if (reader.ris.size_bytes > 0)
        evd_revman_add_references(builder, evd_buffer_text(&reader.ris), EVD_TEXT("References"));
}
