/* The numbers of the PRISMA flow in words. */
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/manuscript/results/studies.h"

static bool has_step(const struct evd_methods *methods, bool is_full_text) {
    for (size_t i = 0; i < methods->screening_count; i++)
        if (methods->screenings[i].is_full_text == is_full_text) return true;
    return false;
}

static void add_identification(const struct evd_methods *methods, struct evd_builder *builder) {
    int64_t searched = evd_flow_n(methods->flow, EVD_FLOW_DATABASES) + evd_flow_n(methods->flow, EVD_FLOW_REGISTERS),
            other = evd_flow_n(methods->flow, EVD_FLOW_WEBSITES) + evd_flow_n(methods->flow, EVD_FLOW_ORGANISATIONS) +
                    evd_flow_n(methods->flow, EVD_FLOW_CITATIONS);
    int64_t duplicates =
        evd_flow_n(methods->flow, EVD_FLOW_DUPLICATES) + evd_flow_n(methods->flow, EVD_FLOW_OTHER_DUPLICATES);
    const struct evd_share unscreened[] = {
        {"with the help of automation", evd_flow_n(methods->flow, EVD_FLOW_AUTOMATION)},
        {"for other reasons",
         evd_flow_n(methods->flow, EVD_FLOW_REMOVED) + evd_flow_n(methods->flow, EVD_FLOW_OTHER_REMOVED)}};
    bool has_sheet_apart = evd_methods_continue_sheet(methods) && evd_flow_follows_previous(methods->flow);
    if (has_sheet_apart || (searched + other == 0 && methods->imported_records > 0))
        evd_builder_gap(builder, EVD_PLACE_FLOW,
                        "The imported file does not say how many records were found and screened. Add those numbers. ");
    if (searched + other == 0) return;
    evd_builder_print(builder, "We identified %s", evd_prose_count(builder, searched + other, "record", "records"));
    if (other > 0 && searched > 0)
        evd_builder_print(builder, " (%lld in databases and registers, and %lld by other methods)", (long long)searched,
                          (long long)other);
    if (duplicates > 0)
        evd_builder_print(builder, ", and removed %s", evd_prose_count(builder, duplicates, "duplicate", "duplicates"));
    evd_builder_print(builder, ". ");
    evd_prose_shares(builder, "Records were set aside unscreened", unscreened, EVD_COUNT_OF(unscreened));
}

/* "none was", "1 was" or "2 were" */
static const char *how_many_were(int64_t n, struct evd_builder *builder) {
    return n == 0 ? "none was" : evd_prose_count(builder, n, "was", "were");
}

/* One column of the diagram. */
struct route {
    const char *origin; /* for its first sentence; empty if the other column has no records */
    int64_t screened, screened_out, sought, missing, assessed, excluded;
};

static const char *take_origin(struct route *route) {
    const char *origin = route->origin;
    route->origin = "";
    return origin;
}

static void add_route(const struct evd_methods *methods, struct route route, struct evd_builder *builder) {
    if (route.screened > 0 && (route.screened_out > 0 || has_step(methods, false)))
        evd_builder_print(builder, "Of %s screened%s, %s excluded. ",
                          evd_prose_count(builder, route.screened, "record", "records"), take_origin(&route),
                          how_many_were(route.screened_out, builder));
    if (route.missing > 0)
        evd_builder_print(builder, "Of %s sought%s, %lld could not be retrieved. ",
                          evd_prose_count(builder, route.sought, "report", "reports"), take_origin(&route),
                          (long long)route.missing);
    if (route.assessed == 0 || (route.excluded == 0 && !has_step(methods, true))) return;
    evd_builder_print(builder, "Of %s assessed for eligibility%s, %s excluded%s",
                      evd_prose_count(builder, route.assessed, "report", "reports"), take_origin(&route),
                      how_many_were(route.excluded, builder), route.excluded == 0 ? ". " : " (see ");
    if (route.excluded == 0) return;
    evd_builder_refer(builder, "excluded");
    evd_builder_print(builder, "). ");
}

/* Apart, so that each number is one of the diagram's. */
static void add_routes(const struct evd_methods *methods, struct evd_builder *builder) {
    const struct evd_flow *flow = methods->flow;
    struct route searched = {.screened = evd_flow_n(flow, EVD_FLOW_SCREENED),
                             .screened_out = evd_flow_n(flow, EVD_FLOW_SCREENED_OUT),
                             .sought = evd_flow_n(flow, EVD_FLOW_SOUGHT),
                             .missing = evd_flow_n(flow, EVD_FLOW_NOT_RETRIEVED),
                             .assessed = evd_flow_n(flow, EVD_FLOW_ASSESSED),
                             .excluded = evd_flow_n(flow, EVD_FLOW_EXCLUDED)};
    struct route other = {.screened_out = evd_flow_n(flow, EVD_FLOW_OTHER_SCREENED_OUT),
                          .sought = evd_flow_n(flow, EVD_FLOW_OTHER_SOUGHT),
                          .missing = evd_flow_n(flow, EVD_FLOW_OTHER_NOT_RETRIEVED),
                          .assessed = evd_flow_n(flow, EVD_FLOW_OTHER_ASSESSED),
                          .excluded = evd_flow_n(flow, EVD_FLOW_OTHER_EXCLUDED)};
    other.screened = other.screened_out + other.sought;
    bool has_both = searched.screened > 0 && other.screened > 0;
    searched.origin = has_both ? " from databases and registers" : "";
    other.origin = has_both ? " from other methods" : "";
    add_route(methods, searched, builder);
    add_route(methods, other, builder);
}

/* Where the included studies came from, and how many left. */
static void add_origins(const struct evd_methods *methods, struct evd_builder *builder) {
    if (!evd_flow_follows_previous(methods->flow)) return;
    int64_t added = evd_flow_n(methods->flow, EVD_FLOW_NEW_STUDIES),
            kept = evd_flow_n(methods->flow, EVD_FLOW_TOTAL_STUDIES) - added,
            dropped = evd_flow_n(methods->flow, EVD_FLOW_DROPPED_STUDIES);
    bool is_of_sheet = evd_methods_continue_sheet(methods);
    const char *previous = is_of_sheet ? "the imported spreadsheet" : "the previous version";
    if (kept > 0) {
        evd_builder_print(builder, "We carried over %s from %s", evd_prose_count(builder, kept, "study", "studies"),
                          previous);
        if (added > 0)
            evd_builder_print(builder, ", and added %s %s", evd_prose_count(builder, added, "study", "studies"),
                              is_of_sheet ? "from later searches" : "in this update");
        evd_builder_print(builder, ". ");
    }
    if (dropped > 0)
        evd_builder_print(builder, "Of the studies in %s, %s no longer included. ", previous,
                          evd_prose_count(builder, dropped, "is", "are"));
}

static void add_inclusion(const struct evd_methods *methods, struct evd_builder *builder) {
    int64_t studies = evd_flow_n(methods->flow, EVD_FLOW_TOTAL_STUDIES),
            pooled = evd_flow_n(methods->flow, EVD_FLOW_POOLED_STUDIES);
    if (studies == 0) {
        evd_builder_refer(builder, "flow-diagram");
        evd_builder_print(builder, " shows the selection of the studies. ");
        if (evd_flow_n(methods->flow, EVD_FLOW_SCREENED) > 0 && evd_methods_awaiting(methods) == 0)
            evd_builder_print(builder, "No study was included. ");
        else
            evd_builder_gap(builder, EVD_PLACE_OVERVIEW, "Screening has included no study yet. ");
        return;
    }
    evd_builder_print(builder, "The review included %s (", evd_prose_count(builder, studies, "study", "studies"));
    evd_builder_refer(builder, "flow-diagram");
    evd_builder_print(builder, "). ");
    add_origins(methods, builder);
    if (pooled == studies)
        evd_builder_print(builder, "%s contributed to a meta-analysis. ", studies == 1 ? "It" : "All included studies");
    else if (pooled > 0)
        evd_builder_print(builder, "Of the included studies, %lld contributed to a meta-analysis. ", (long long)pooled);
}

static void add_pending(const struct evd_methods *methods, struct evd_builder *builder) {
    int64_t awaiting = evd_flow_n(methods->flow, EVD_FLOW_AWAITING_STUDIES),
            ongoing = evd_flow_n(methods->flow, EVD_FLOW_ONGOING_STUDIES);
    if (awaiting + ongoing == 0) return;
    evd_builder_print(builder, "The review also lists %s%s%s. ",
                      awaiting == 0 ? ""
                                    : evd_prose_count(builder, awaiting, "study awaiting classification",
                                                      "studies awaiting classification"),
                      awaiting > 0 && ongoing > 0 ? " and " : "",
                      ongoing == 0 ? "" : evd_prose_count(builder, ongoing, "ongoing study", "ongoing studies"));
}

void evd_studies_write_flow(const struct evd_methods *methods, struct evd_builder *builder) {
    add_identification(methods, builder);
    add_routes(methods, builder);
    add_inclusion(methods, builder);
    add_pending(methods, builder);
    evd_prose_counted_gap(builder, EVD_PLACE_OVERVIEW, "Records still await a decision", evd_methods_awaiting(methods),
                          "These numbers will change.");
}

void evd_flow_write_section(const struct evd_methods *methods, const struct evd_figure_renderer *renderer,
                            struct evd_builder *builder, struct evd_arena *scratch) {
    evd_prose_section(builder, 2, "flow", "Study selection");
    evd_studies_write_flow(methods, builder);
    evd_builder_paged_figure(builder, "flow-diagram", EVD_FIGURE_FLOW, renderer->flow(methods->flow, scratch));
    evd_builder_print(builder, "PRISMA 2020 flow diagram of the selection of studies");
}
