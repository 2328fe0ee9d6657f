/* The screening tables: a row for each decision, for each study and profile, or for each study. */
#include "evidenced/domain/screening/screening.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/screening/review_step.h"
#include "export/studies/studies.h"

enum { DECISIONS_PER_PAGE = 1000 };

const struct evd_parameter evd_parameter_unsure = {
    .name = "unsure",
    .kind = EVD_PARAMETER_FLAG,
    .why_not_false = "The column unsure is always there, because a Maybe would otherwise read as an Include."};
const struct evd_parameter evd_parameter_exposure = {
    .name = "exposure",
    .kind = EVD_PARAMETER_FLAG,
    .why_not_false = "The column exposureClass is always there, because it shows which votes were not independent."};

struct cited_decision {
    const struct evd_decision *decision;
    const struct evd_profile_version *version;
    const struct evd_person *author;
};

/* One study under one profile, at the cut. */
struct evd_study_screening {
    const struct evd_screening_outcome *outcome;
    struct cited_decision *decisions; /* the votes that count, then the adjudication that applies */
    size_t count;                     /* 0: not screened */
    bool is_blinded;                  /* the caller sees only their own vote */
    bool is_dormant;                  /* the study is in no stage of the profile, so it has no result */
    bool is_set_aside;
    evd_uuid viewer;
};

/* By the decisions at the cut. Without strict blinding, a study that was settled since is shown at every cut. */
static bool is_blinded(const struct evd_call *call, const struct evd_study *study, evd_uuid profile,
                       const struct evd_study_screening *screening) {
    if (screening->outcome == NULL) return false;
    evd_uuid own = evd_uuid_nil();
    for (size_t i = 0; i < screening->outcome->inputs.count; i++) {
        const struct evd_decision *vote = screening->decisions[i].decision;
        if (vote != NULL && evd_uuid_equal(vote->author, call->caller)) own = vote->base.id;
    }
    const struct evd_review_step step = evd_screening_step_with(study, profile, screening->outcome, own);
    return !evd_step_is_visible(call->membership, step) &&
           (evd_blinding_is_strict(call->membership) || evd_screening_blinds(call->membership, study, profile));
}

/* Returns the number of decisions that they cite. */
static size_t read_outcomes(struct evd_call *call, const struct evd_study_export_page *page,
                            const struct evd_study_entry *entry, bool only_adjudicated) {
    size_t total = 0;
    for (size_t i = 0; entry->is_exported && i < page->profile_count; i++) {
        struct evd_study_screening *screening = &entry->screenings[i];
        const struct evd_screening_outcome *outcome =
            evd_outcome_at(call, entry->study, page->profiles[i]->base.id, call->cut.stamp);
        if (outcome == NULL || (only_adjudicated && evd_uuid_is_nil(outcome->adjudication))) continue;
        screening->outcome = outcome;
        screening->viewer = call->caller;
        screening->count = screening->outcome->inputs.count + !evd_uuid_is_nil(screening->outcome->adjudication);
        screening->decisions = EVD_NEW_ARRAY(evd_call_arena(call), struct cited_decision, screening->count);
        total += screening->count;
    }
    return total;
}

static void mark_dormant(struct evd_call *call, const struct evd_study_export_page *page) {
    const struct evd_workflow *workflow = evd_workflow_at(call, call->cut.stamp);
    for (const struct evd_study_entry *entry = page->entries; entry < page->entries + page->count; entry++) {
        if (!entry->is_exported) continue;
        struct evd_position_facts facts = evd_position_facts_at(call, workflow, entry->study, call->cut.stamp);
        for (size_t i = 0; i < page->profile_count; i++) {
            enum evd_position position =
                evd_position_for_profile(workflow, page->profiles[i]->base.id, &facts, evd_call_arena(call));
            entry->screenings[i].is_dormant = !evd_position_counts(position);
            entry->screenings[i].is_set_aside = position == EVD_POSITION_SET_ASIDE;
        }
    }
}

static void want_decisions(struct evd_call *call, const struct evd_study_screening *screening) {
    for (size_t i = 0; i < screening->count; i++) {
        const struct evd_screening_outcome *outcome = screening->outcome;
        evd_uuid id = i < outcome->inputs.count ? outcome->inputs.items[i] : outcome->adjudication;
        EVD_WANT(call, DECISION, id, &screening->decisions[i].decision);
    }
}

static void want_labels(struct evd_call *call, const struct evd_study_screening *screening,
                        const struct evd_profile *profile, bool has_names) {
    for (size_t i = 0; i < screening->count; i++) {
        struct cited_decision *cited = &screening->decisions[i];
        if (cited->decision == NULL) continue;
        EVD_WANT(call, PROFILE_VERSION, evd_profile_version_id(profile, cited->decision->profile_seq), &cited->version);
        if (has_names) evd_reader_want_person(call, cited->decision->author, &cited->author);
    }
}

static void read_page(struct evd_call *call, const struct evd_export_part *part, struct evd_study_export_page *page) {
    page->profile_count = evd_cut_profiles(call, &page->profiles);
    size_t width = page->profile_count, count = 0;
    struct evd_study_screening *all =
        EVD_NEW_ARRAY(evd_call_arena(call), struct evd_study_screening, page->count * width);
    for (size_t decisions = 0; count < page->count && decisions < DECISIONS_PER_PAGE; count++) {
        page->entries[count].screenings = all + count * width;
        decisions += read_outcomes(call, page, &page->entries[count], part->source == &evd_source_adjudications);
    }
    page->has_more |= count < page->count;
    page->count = count;
    for (size_t i = 0; i < count * width; i++)
        want_decisions(call, &all[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < count * width; i++) {
        const struct evd_profile *profile = page->profiles[i % width];
        all[i].is_blinded = is_blinded(call, page->entries[i / width].study, profile->base.id, &all[i]);
        want_labels(call, &all[i], profile, part->has_names);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count * width; i++)
        for (size_t at = 0; at < all[i].count; at++)
            page->is_corrupt |= all[i].decisions[at].version == NULL;
}

static bool has_rare_decisions(const struct evd_study_screening *screening) {
    for (size_t i = 0; i < screening->count; i++)
        if (screening->decisions[i].decision->quotes.count > 0) return true;
    return screening->count > 0 && !evd_uuid_is_nil(screening->outcome->adjudication);
}

/* A column that the request names comes before one that it does not, so that it is where the program expects it. */
static void read_decisions(struct evd_call *call, const struct evd_export_part *part,
                           struct evd_study_export_page *page) {
    read_page(call, part, page);
    for (size_t i = 0; i < page->count && !page->is_corrupt; i++)
        for (size_t at = 0; at < page->profile_count; at++)
            page->entries[i].has_rare_decisions |= has_rare_decisions(&page->entries[i].screenings[at]);
    page->is_unsure_last = evd_call_argument(call, &evd_parameter_exposure).number != 0 &&
                           evd_call_argument(call, &evd_parameter_unsure).number == 0;
}

static void read_results(struct evd_call *call, const struct evd_export_part *part,
                         struct evd_study_export_page *page) {
    read_page(call, part, page);
    mark_dormant(call, page);
}

/* As worded in the version under which the decision was made. */
static struct evd_text reason_label(const struct cited_decision *cited) {
    const struct evd_profile_definition *definition = cited->version->definition;
    for (size_t i = 0; i < definition->reasons.count; i++)
        if (evd_text_equal(definition->reasons.items[i].id, cited->decision->reason))
            return definition->reasons.items[i].label;
    return cited->decision->reason;
}

/* Of equal reasons, the newest wording comes first. */
static int compare_reasons(const void *left, const void *right) {
    const struct cited_decision *a = left, *b = right;
    int order = evd_text_compare(a->decision->reason, b->decision->reason);
    return order != 0 ? order : (a->version->seq < b->version->seq) - (a->version->seq > b->version->seq);
}

/* Three cells. The reasons of an exclusion are the adjudicator's, or else those of the votes, ordered by id. */
static void write_result(struct evd_sheet_writer *writer, const struct evd_study_screening *screening) {
    struct evd_arena *arena = writer->csv.buffer->arena;
    struct cited_decision *cited = EVD_NEW_ARRAY(arena, struct cited_decision, screening->count);
    struct evd_texts ids = {EVD_NEW_ARRAY(arena, struct evd_text, screening->count), 0};
    struct evd_texts labels = {EVD_NEW_ARRAY(arena, struct evd_text, screening->count), 0};
    const struct evd_screening_outcome *outcome = screening->outcome;
    struct evd_text set_aside[] = {evd_text_from(evd_position_name(EVD_POSITION_SET_ASIDE)),
                                   EVD_TEXT(EVD_SET_ASIDE_LABEL)};
    size_t count = 0;
    bool has_result = screening->count > 0 && !screening->is_dormant;
    if (has_result && outcome->final.value == EVD_SCREENING_EXCLUDED)
        for (size_t i = evd_uuid_is_nil(outcome->adjudication) ? 0 : screening->count - 1; i < screening->count; i++)
            if (screening->decisions[i].decision->reason.size_bytes > 0) cited[count++] = screening->decisions[i];
    qsort(cited, count, sizeof *cited, compare_reasons);
    for (size_t i = 0; i < count; i++) {
        if (i > 0 && evd_text_equal(cited[i].decision->reason, cited[i - 1].decision->reason)) continue;
        ids.items[ids.count++] = cited[i].decision->reason;
        labels.items[labels.count++] = reason_label(&cited[i]);
    }
    if (screening->is_set_aside) {
        ids = (struct evd_texts){set_aside, 1};
        labels = (struct evd_texts){set_aside + 1, 1};
    }
    evd_sheet_text(writer, has_result ? evd_name_text(&evd_names_screening_result, outcome->final) : EVD_TEXT(""));
    evd_sheet_list(writer, ids);
    evd_sheet_list(writer, labels);
}

static void key_header(struct evd_study_export_page *page) {
    evd_export_study_header(&page->writer, page->part);
    evd_sheet_header(&page->writer, page->part->has_metadata ? "profile/id,profile/name" : "profile/id");
    evd_sheet_header(&page->writer, "profile/version");
}

static void key_cells(struct evd_study_export_page *page, const struct evd_study *study,
                      const struct evd_profile *profile, int64_t version) {
    evd_export_study_cells(&page->writer, page->part, study);
    evd_sheet_id(&page->writer, profile->base.id);
    if (page->part->has_metadata) evd_sheet_text(&page->writer, profile->name);
    evd_sheet_integer(&page->writer, version);
}

static void decisions_header(struct evd_study_export_page *page) {
    key_header(page);
    evd_export_reviewer_header(&page->writer, page->part);
    evd_sheet_header(&page->writer,
                     "decisionId,kind,decision,reason,reasonLabel,subReasons,notes,unblinded,adopted,decidedAt");
    evd_sheet_header(&page->writer, page->is_unsure_last ? "exposureClass,unsure" : "unsure,exposureClass");
}

static bool is_hidden(const struct evd_study_screening *screening, const struct evd_decision *decision) {
    return screening->is_blinded && !evd_uuid_equal(decision->author, screening->viewer);
}

/* Starts a row with the study, the profile, the reviewer, and the decision's id and kind. */
static void decision_cells(struct evd_study_export_page *page, const struct evd_study *study,
                           const struct evd_profile *profile, const struct cited_decision *cited) {
    const struct evd_decision *decision = cited->decision;
    key_cells(page, study, profile, decision->profile_seq);
    evd_export_reviewer_cells(&page->writer, page->part, decision->author, cited->author);
    evd_sheet_id(&page->writer, decision->base.id);
    evd_sheet_text(&page->writer, evd_text_from(evd_decision_is_vote(decision) ? "vote" : "adjudication"));
}

static void write_marks(struct evd_study_export_page *page, const struct evd_decision *decision) {
    const struct evd_text unsure = evd_text_from(decision->unsure ? "true" : "false");
    const struct evd_text exposure = decision->exposure.value == EVD_NONE_OF_exposure_class
                                         ? EVD_TEXT("")
                                         : evd_name_text(&evd_names_exposure_class, decision->exposure);
    evd_sheet_text(&page->writer, page->is_unsure_last ? exposure : unsure);
    evd_sheet_text(&page->writer, page->is_unsure_last ? unsure : exposure);
}

static size_t decision_rows(struct evd_study_export_page *page, const struct evd_study_entry *entry) {
    struct evd_sheet_writer *writer = &page->writer;
    size_t rows = 0;
    for (size_t i = 0; i < page->profile_count; i++) {
        for (size_t at = 0; at < entry->screenings[i].count; at++) {
            const struct cited_decision *cited = &entry->screenings[i].decisions[at];
            const struct evd_decision *decision = cited->decision;
            if (is_hidden(&entry->screenings[i], decision)) continue;
            rows++;
            decision_cells(page, entry->study, page->profiles[i], cited);
            evd_sheet_text(writer, evd_name_text(&evd_names_verdict, decision->verdict));
            evd_sheet_text(writer, decision->reason);
            evd_sheet_text(writer, reason_label(cited));
            evd_sheet_list(writer, decision->sub_reasons);
            evd_sheet_text(writer, decision->notes);
            evd_sheet_text(writer, evd_text_from(decision->unblinded ? "true" : "false"));
            evd_sheet_text(writer, evd_text_from(evd_uuid_is_nil(decision->adopted_by) ? "false" : "true"));
            evd_sheet_time(writer, decision->decided_at);
            write_marks(page, decision);
            evd_sheet_end_row(writer);
        }
    }
    return rows;
}

static void quotes_header(struct evd_study_export_page *page) {
    key_header(page);
    evd_export_reviewer_header(&page->writer, page->part);
    evd_sheet_header(&page->writer, "decisionId,kind,reason,reasonLabel," EVD_EXPORT_QUOTE_HEADER);
}

static size_t quote_rows(struct evd_study_export_page *page, const struct evd_study_entry *entry) {
    size_t rows = 0;
    for (size_t i = 0; i < page->profile_count; i++) {
        for (size_t at = 0; at < entry->screenings[i].count; at++) {
            const struct cited_decision *cited = &entry->screenings[i].decisions[at];
            if (is_hidden(&entry->screenings[i], cited->decision)) continue;
            for (size_t quote = 0; quote < cited->decision->quotes.count; quote++, rows++) {
                decision_cells(page, entry->study, page->profiles[i], cited);
                evd_sheet_text(&page->writer, cited->decision->reason);
                evd_sheet_text(&page->writer, reason_label(cited));
                evd_export_quote_cells(&page->writer, &cited->decision->quotes.items[quote]);
                evd_sheet_end_row(&page->writer);
            }
        }
    }
    return rows;
}

static void adjudications_header(struct evd_study_export_page *page) {
    key_header(page);
    evd_sheet_header(&page->writer, "adjudicationId,origin,overruleReason");
}

static size_t adjudication_rows(struct evd_study_export_page *page, const struct evd_study_entry *entry) {
    size_t rows = 0;
    for (size_t i = 0; i < page->profile_count; i++) {
        const struct evd_study_screening *screening = &entry->screenings[i];
        if (screening->count == 0 || screening->is_blinded || evd_uuid_is_nil(screening->outcome->adjudication))
            continue;
        const struct evd_decision *decision = screening->decisions[screening->count - 1].decision;
        key_cells(page, entry->study, page->profiles[i], decision->profile_seq);
        evd_sheet_id(&page->writer, decision->base.id);
        evd_sheet_text(&page->writer, evd_name_text(&evd_names_adjudication_origin, decision->origin));
        evd_sheet_text(&page->writer, decision->overrule_reason);
        evd_sheet_end_row(&page->writer);
        rows++;
    }
    return rows;
}

static void outcomes_header(struct evd_study_export_page *page) {
    key_header(page);
    evd_sheet_header(&page->writer,
                     "result,reasons,reasonLabels,resultOfVotes,includes,excludes,adjudicationId,maybes");
}

static void write_tally(struct evd_sheet_writer *writer, const struct evd_study_screening *screening, int64_t votes) {
    if (screening->is_blinded)
        evd_sheet_text(writer, EVD_TEXT(""));
    else
        evd_sheet_integer(writer, votes);
}

static int64_t count_maybes(const struct evd_study_screening *screening) {
    int64_t maybes = 0;
    for (size_t i = 0; i < screening->outcome->inputs.count; i++)
        maybes += screening->decisions[i].decision->unsure;
    return maybes;
}

static size_t outcome_rows(struct evd_study_export_page *page, const struct evd_study_entry *entry) {
    size_t rows = 0;
    for (size_t i = 0; i < page->profile_count; i++) {
        const struct evd_screening_outcome *outcome = entry->screenings[i].outcome;
        if (entry->screenings[i].count == 0) continue;
        page->part->withheld += entry->screenings[i].is_blinded;
        key_cells(page, entry->study, page->profiles[i], outcome->profile_seq);
        write_result(&page->writer, &entry->screenings[i]);
        evd_sheet_text(&page->writer, evd_name_text(&evd_names_screening_result, outcome->candidate));
        write_tally(&page->writer, &entry->screenings[i], outcome->includes);
        write_tally(&page->writer, &entry->screenings[i], outcome->excludes);
        evd_sheet_id(&page->writer, outcome->adjudication);
        write_tally(&page->writer, &entry->screenings[i], count_maybes(&entry->screenings[i]));
        evd_sheet_end_row(&page->writer);
        rows++;
    }
    return rows;
}

/* Columns start with the profile's name, or with its id if the name is ambiguous or not wanted. */
static void wide_header(struct evd_study_export_page *page) {
    static const char *const columns[][2] = {
        {"/result", ": result"}, {"/reasons", ": reason codes"}, {"/reasonLabels", ": reasons"}};
    evd_export_study_header(&page->writer, page->part);
    for (size_t i = 0; i < page->profile_count; i++) {
        struct evd_text prefix = page->profiles[i]->name;
        char id[EVD_UUID_TEXT_BYTES + 1];
        size_t uses = 0;
        for (size_t other = 0; other < page->profile_count; other++)
            uses += evd_text_equal(prefix, page->profiles[other]->name);
        evd_uuid_format(page->profiles[i]->base.id, id);
        if (uses > 1 || !page->part->has_metadata) prefix = evd_text_from(id);
        for (size_t at = 0; at < EVD_COUNT_OF(columns); at++)
            evd_sheet_text(&page->writer, evd_text_print(page->writer.csv.buffer->arena, EVD_TEXT_FMT "%s",
                                                         EVD_TEXT_ARG(prefix), columns[at][page->writer.is_readable]));
    }
}

static size_t wide_row(struct evd_study_export_page *page, const struct evd_study_entry *entry) {
    evd_export_study_cells(&page->writer, page->part, entry->study);
    for (size_t i = 0; i < page->profile_count; i++)
        write_result(&page->writer, &entry->screenings[i]);
    evd_sheet_end_row(&page->writer);
    return 1;
}

EVD_STUDY_SOURCE(decisions, .notes_studies = true, .read = read_decisions, .header = decisions_header,
                 .rows = decision_rows);
EVD_STUDY_SOURCE(adjudications, .is_sparse = true, .read = read_page, .header = adjudications_header,
                 .rows = adjudication_rows);
EVD_STUDY_SOURCE(exclusion_quotes, .is_sparse = true, .read = read_page, .header = quotes_header, .rows = quote_rows);
EVD_STUDY_SOURCE(outcomes, .read = read_results, .header = outcomes_header, .rows = outcome_rows);
EVD_STUDY_SOURCE(screening, .read = read_results, .header = wide_header, .rows = wide_row);
