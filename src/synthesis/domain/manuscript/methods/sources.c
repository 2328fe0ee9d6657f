/* The sources, and how and when they were searched. */
#include "synthesis/domain/manuscript/methods/parts.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/protocol/protocol.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/wording/dates.h"
#include "evidenced/synthesis/domain/wording/lists.h"
#include "evidenced/synthesis/domain/wording/names.h"

#include <string.h>

struct source {
    struct evd_text name, platform;
    struct evd_text date; /* of its last search. Empty if any search lacks one, because that may be the last */
    int64_t n;            /* 0: the flow has no records from it */
    bool lacks_strategy;
};

struct sources {
    struct source *items;
    size_t count;
};

/* PRISMA asks for the strategies of these. */
static bool needs_strategy(const struct evd_protocol_search *search) {
    int type = search->source_type.value;
    return type == EVD_FROM_DATABASE || type == EVD_FROM_REGISTER || type == EVD_FROM_WEBSITE;
}

static struct source source_of(const struct evd_protocol *protocol, struct evd_flow_part part) {
    struct source source = {.name = part.label, .n = part.n};
    bool is_searched = false, lacks_date = false;
    for (size_t i = 0; i < protocol->searches.count; i++) {
        const struct evd_protocol_search *search = &protocol->searches.items[i];
        if (!evd_text_equal(evd_flow_label(search->source), part.label)) continue;
        is_searched = true;
        lacks_date |= search->details->date.size_bytes == 0;
        source.lacks_strategy |= needs_strategy(search) && evd_prose_is_blank(search->details->strategy);
        if (evd_text_compare(search->details->date, source.date) < 0) continue;
        source.date = search->details->date;
        source.platform = search->details->platform;
    }
    if (lacks_date) source.date = EVD_TEXT("");
    source.lacks_strategy |= !is_searched;
    return source;
}

static bool is_named(struct evd_text name) {
    return !evd_text_equal(name, EVD_TEXT(EVD_FLOW_NO_LABEL));
}

static bool is_of_previous_version(const struct evd_methods *methods, const struct evd_protocol_search *search) {
    return evd_search_precedes_update(search, methods->protocol, methods->origin, methods->previous_end_ms);
}

/* The searched sources. Those that yielded records come first. */
static struct sources sources_of(const struct evd_methods *methods, struct evd_arena *arena) {
    static const enum evd_flow_key keys[] = {EVD_FLOW_DATABASES, EVD_FLOW_REGISTERS, EVD_FLOW_WEBSITES,
                                             EVD_FLOW_ORGANISATIONS, EVD_FLOW_CITATIONS};
    const struct evd_protocol *protocol = methods->protocol;
    /* In an update, the flow has the imported records among those of the previous version. */
    int64_t imported = evd_flow_follows_previous(methods->flow) ? 0 : methods->imported_records;
    struct sources sources = {0};
    for (size_t i = 0; i < EVD_COUNT_OF(keys); i++) {
        const struct evd_flow_count *count = &methods->flow->counts.items[keys[i]];
        const struct evd_flow_part unnamed = {.label = EVD_TEXT(EVD_FLOW_NO_LABEL), .n = count->n};
        for (size_t at = 0; at < count->parts.count || (at == 0 && count->n > 0); at++) {
            struct source source = source_of(protocol, count->parts.count > 0 ? count->parts.items[at] : unnamed);
            if (keys[i] == EVD_FLOW_DATABASES && !is_named(source.name)) source.n -= imported;
            if (source.n > 0) EVD_LIST_PUT(arena, sources, NULL, &source);
        }
    }
    for (size_t i = 0; i < protocol->searches.count; i++) {
        const struct evd_protocol_search *search = &protocol->searches.items[i];
        const struct evd_flow_part part = {.label = evd_flow_label(search->source)};
        bool may_be_earlier = !evd_uuid_is_nil(methods->flow->previous) && search->origin.value != EVD_SEARCH_STATED;
        if (may_be_earlier || is_of_previous_version(methods, search)) continue;
        if (EVD_LIST_FIND(sources, name, part.label) != NULL) continue;
        const struct source source = source_of(protocol, part);
        EVD_LIST_PUT(arena, sources, NULL, &source);
    }
    return sources;
}

static void add_name(struct evd_text name, struct evd_builder *builder) {
    if (is_named(name))
        evd_builder_text(builder, name);
    else
        evd_builder_gap(builder, EVD_PLACE_SEARCHES, "name the source");
}

static struct evd_text dates_of(const struct source *source, struct evd_arena *arena) {
    if (source->date.size_bytes == 0) return EVD_TEXT("");
    const struct evd_text day = evd_date_in_words(source->date, arena);
    return evd_text_print(arena, "last searched on " EVD_TEXT_FMT, EVD_TEXT_ARG(day));
}

/* "Embase via Ovid (n = 212; last searched on 1 March 2026), ..." */
static void add_list(struct sources sources, struct evd_builder *builder) {
    for (size_t i = 0; i < sources.count; i++) {
        const struct source *source = &sources.items[i];
        const struct evd_text dates = dates_of(source, evd_builder_arena(builder));
        evd_builder_print(builder, "%s", evd_list_separator(i, sources.count));
        add_name(source->name, builder);
        if (!evd_prose_is_blank(source->platform) && !evd_text_equal_ignoring_case(source->platform, source->name))
            evd_builder_print(builder, " via " EVD_TEXT_FMT, EVD_TEXT_ARG(source->platform));
        if (source->n > 0)
            evd_builder_print(builder, " (n = %lld%s" EVD_TEXT_FMT ")", (long long)source->n,
                              dates.size_bytes > 0 ? "; " : "", EVD_TEXT_ARG(dates));
        else if (dates.size_bytes > 0)
            evd_builder_print(builder, " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(dates));
    }
    evd_builder_print(builder, ". ");
}

static bool lacks_date(const struct source *source) {
    return source->date.size_bytes == 0;
}

static bool lacks_strategy(const struct source *source) {
    return source->lacks_strategy;
}

static size_t count_lacking(struct sources sources, bool (*lacks)(const struct source *)) {
    size_t count = 0;
    for (size_t i = 0; i < sources.count; i++)
        count += lacks(&sources.items[i]);
    return count;
}

static void ask_for(const char *what, struct sources sources, bool (*lacks)(const struct source *),
                    struct evd_builder *builder) {
    size_t count = count_lacking(sources, lacks);
    struct evd_buffer names;
    if (count == 0) return;
    evd_buffer_init(&names, evd_builder_arena(builder), 256);
    for (size_t i = 0, at = 0; i < sources.count; i++) {
        if (!lacks(&sources.items[i])) continue;
        evd_buffer_print(&names, "%s", evd_list_separator(at++, count));
        evd_buffer_add_text(&names,
                            is_named(sources.items[i].name) ? sources.items[i].name : EVD_TEXT("the unnamed source"));
    }
    evd_builder_gap(builder, EVD_PLACE_SEARCHES, "Add %s " EVD_TEXT_FMT ". ", what,
                    EVD_TEXT_ARG(evd_buffer_text(&names)));
}

static void add_gaps(struct sources sources, struct evd_builder *builder) {
    if (count_lacking(sources, lacks_date) == sources.count &&
        count_lacking(sources, lacks_strategy) == sources.count) {
        evd_builder_gap(builder, EVD_PLACE_SEARCHES,
                        "Add the date on which each source was last searched, and its search strategy. ");
        return;
    }
    ask_for("the date of each search of", sources, lacks_date, builder);
}

static void ask_about_kept_records(const struct evd_flow *flow, struct evd_builder *builder) {
    for (size_t i = 0; i < flow->warnings.count; i++)
        if (evd_flow_warning_kind(flow, i) == EVD_WARNS_OF_KEPT_RECORDS)
            evd_builder_gap(builder, EVD_PLACE_AUTHORS, EVD_TEXT_FMT " ", EVD_TEXT_ARG(flow->warnings.items[i]));
}

/* How the studies got into the project is nothing for a paper, but the review that they are from is. */
static void add_earlier_review(const struct evd_project_origin *origin, struct evd_builder *builder) {
    const struct evd_text searched = evd_date_in_words(origin->searched_on, evd_builder_arena(builder));
    if (origin->kind.value == EVD_ORIGIN_SHEET || origin->title.size_bytes + origin->doi.size_bytes == 0) return;
    evd_builder_print(builder, "We began with the studies of the review");
    if (origin->title.size_bytes > 0)
        evd_builder_print(builder, " %s", evd_title_quoted(origin->title, evd_builder_arena(builder)));
    if (origin->doi.size_bytes > 0) evd_builder_print(builder, " (doi:" EVD_TEXT_FMT ")", EVD_TEXT_ARG(origin->doi));
    if (searched.size_bytes > 0)
        evd_builder_print(builder, ", whose search is dated " EVD_TEXT_FMT, EVD_TEXT_ARG(searched));
    evd_builder_print(builder, ". ");
    if (origin->doi.size_bytes == 0) evd_builder_gap(builder, EVD_PLACE_AUTHORS, "Cite that review. ");
}

static void add_sources(const struct evd_methods *methods, struct evd_builder *builder) {
    const struct evd_flow_count *counts = methods->flow->counts.items;
    const struct sources sources = sources_of(methods, evd_builder_arena(builder));
    struct sources counted = {.items = sources.items};
    while (counted.count < sources.count && sources.items[counted.count].n > 0)
        counted.count++;
    bool is_update = !evd_uuid_is_nil(methods->flow->previous);
    if (is_update)
        evd_builder_print(builder, "This review updates an earlier version. The numbers for searching and screening "
                                   "are those of the update. ");
    if (methods->origin != NULL) add_earlier_review(methods->origin, builder);
    if (counted.count > 0 || (sources.count == 0 && methods->origin == NULL && !is_update)) {
        evd_builder_print(builder, "Records were identified from ");
        if (sources.count == 0) evd_builder_gap(builder, EVD_PLACE_SEARCHES, "name the sources");
        add_list(counted, builder);
    }
    ask_about_kept_records(methods->flow, builder);
    if (counted.count < sources.count) {
        evd_builder_print(builder, "The searches %scovered ", counted.count > 0 ? "also " : "");
        add_list((struct sources){sources.items + counted.count, sources.count - counted.count}, builder);
    }
    if (is_update && sources.count == 0)
        evd_builder_gap(builder, EVD_PLACE_SEARCHES,
                        "No search is recorded for this update. Add the searches, or say that there were none. ");
    else
        add_gaps(sources, builder);
    evd_prose_counted(builder, "Duplicates were removed",
                      counts[EVD_FLOW_DUPLICATES].n + counts[EVD_FLOW_OTHER_DUPLICATES].n, "");
    evd_prose_counted(builder,
                      evd_methods_continue_sheet(methods)
                          ? "Included studies were identified before these searches"
                          : "Included studies were carried over from the earlier version of the review",
                      counts[EVD_FLOW_PREVIOUS_STUDIES].n - evd_flow_n(methods->flow, EVD_FLOW_DROPPED_STUDIES), "");
    if (counts[EVD_FLOW_ADDITIONAL_REPORTS].n > 0)
        evd_builder_print(builder, "We treated multiple reports of the same study as one study. ");
    evd_prose_counted_gap(builder, EVD_PLACE_AUTHORS, "Another tool marked records as ineligible",
                          counts[EVD_FLOW_AUTOMATION].unlisted, "Describe it.");
}

static void ask_about_old_searches(const struct evd_methods *methods, struct evd_builder *builder) {
    for (size_t i = 0; i < methods->protocol->searches.count; i++) {
        const struct evd_protocol_search *search = &methods->protocol->searches.items[i];
        if (is_of_previous_version(methods, search) ||
            !evd_search_is_dated_earlier(search, methods->protocol, methods->origin, methods->previous_end_ms))
            continue;
        const struct evd_text name = evd_flow_label(search->source),
                              day = evd_date_in_words(search->details->date, evd_builder_arena(builder));
        evd_builder_gap(builder, EVD_PLACE_SEARCHES,
                        "The search of %s on " EVD_TEXT_FMT
                        " is older than the previous version, but its records were added "
                        "later and count as this update's. Correct its date, or say why. ",
                        is_named(name) ? evd_text_copy(evd_builder_arena(builder), name).bytes : "the unnamed source",
                        EVD_TEXT_ARG(day));
    }
}

void evd_methods_write_sources(const struct evd_methods *methods, struct evd_builder *builder) {
    bool has_own = false, has_previous = false;
    for (size_t i = 0; i < methods->protocol->searches.count; i++) {
        const struct evd_protocol_search *search = &methods->protocol->searches.items[i];
        if (evd_prose_is_blank(search->details->strategy)) continue;
        has_previous |= is_of_previous_version(methods, search);
        has_own |= !is_of_previous_version(methods, search);
    }
    evd_prose_section(builder, 2, "sources", "Information sources and searches");
    add_sources(methods, builder);
    ask_about_old_searches(methods, builder);
    if (!has_own && !has_previous) return;
    const char *whose = has_own ? " of this update and of earlier searches" : " of the searches before this update";
    evd_builder_print(builder, "The strategies%s are given in full in ", has_previous ? whose : "");
    evd_builder_refer(builder, "strategies");
    evd_builder_print(builder, ". ");
}

static void add_strategy(const struct evd_methods *methods, const struct evd_protocol_search *search,
                         struct evd_builder *builder) {
    const struct evd_search_details *details = search->details;
    const struct evd_text name = evd_flow_label(search->source),
                          day = evd_date_in_words(details->date, evd_builder_arena(builder));
    if (is_named(name))
        evd_builder_strong(builder, EVD_TEXT_FMT, EVD_TEXT_ARG(name));
    else
        add_name(name, builder);
    if (!evd_prose_is_blank(details->platform) && !evd_text_equal_ignoring_case(details->platform, name))
        evd_builder_print(builder, " via " EVD_TEXT_FMT, EVD_TEXT_ARG(details->platform));
    if (day.size_bytes > 0) evd_builder_print(builder, ", searched on " EVD_TEXT_FMT, EVD_TEXT_ARG(day));
    evd_builder_print(builder, "%s:", is_of_previous_version(methods, search) ? " (before this update)" : "");
    evd_builder_verbatim(builder, details->strategy);
}

void evd_methods_write_strategies(const struct evd_methods *methods, struct evd_builder *builder) {
    const struct evd_protocol *protocol = methods->protocol;
    const struct sources sources = sources_of(methods, evd_builder_arena(builder));
    size_t given = 0;
    evd_prose_section(builder, 1, "strategies", "Search strategies");
    for (size_t i = 0; i < protocol->searches.count; i++) {
        if (evd_prose_is_blank(protocol->searches.items[i].details->strategy)) continue;
        add_strategy(methods, &protocol->searches.items[i], builder);
        given++;
    }
    if (given == 0)
        evd_builder_gap(builder, EVD_PLACE_SEARCHES, "Add the strategy of each search. ");
    else
        ask_for("the strategy of each search of", sources, lacks_strategy, builder);
    evd_prose_counted_gap(builder, EVD_PLACE_AUTHORS, "Further searches are not listed", protocol->unlisted_searches,
                          "Add them.");
}
