/* What reaches a paper, compared with the oracle: the PRISMA flow, the exports and their manifests. */
#include "chain.h"

#include "../../support/csv_rows.h"
#include "evidenced/base/array.h"

#include "evidenced/runtime/parameter.h"

/* A primary whose import was undone has no record of its own, so one of its aliases is no duplicate. */
static study_set stand_ins(struct chain *chain, study_set cited_aliases) {
    study_set primaries = 0, found = 0;
    for (unsigned alias = 0; alias < chain->study_count; alias++)
        for (unsigned i = 0; (cited_aliases >> alias & 1) != 0 && i < chain->study_count; i++) {
            if (((chain->uncited & ~primaries) >> i & 1) == 0) continue;
            const struct evd_study *study = chain_study(chain, i);
            bool is_alias = study->removed != NULL && !evd_uuid_is_nil(study->removed->merged_into);
            if (is_alias || !evd_uuids_contain(study->aliases, chain->studies[alias])) continue;
            primaries |= 1U << i;
            found |= 1U << alias;
        }
    return found;
}

static const json_t *count_in(const json_t *flow, const char *key) {
    const json_t *counts = json_object_get(flow, "counts");
    size_t at = 0;
    while (strcmp(string_in(json_array_get(counts, at), "key"), key) != 0)
        at++;
    return json_array_get(counts, at);
}

/* A study counts once, as its main report if that is included. Without that, nobody extracts it. */
static void check_studies_of_reports(struct chain *chain, const json_t *flow, study_set included, study_set waiting) {
    study_set mains = 0;
    for (unsigned i = 0; i < chain->study_count; i++)
        if ((included >> i & 1) != 0) mains |= 1U << chain_main_report(chain, i);
    expect_count(chain, count_in(flow, "total_studies"), "n", mains);
    expect_count(chain, count_in(flow, "total_reports"), "n", included);
    bool is_complete = json_is_true(json_object_get(flow, "complete"));
    CHAIN_EXPECT(chain, is_complete == (waiting == 0 && (mains & ~included) == 0), "complete is %d", is_complete);
}

static void check_flow(struct chain *chain, const struct expected *expected) {
    const study_set *abstracts = expected->stages[ABSTRACTS].results, *full_text = expected->stages[FULL_TEXT].results;
    study_set present = expected->present, retracted = expected->removed & expected->voted;
    study_set screened = present | retracted, retrieved = abstracts[INCLUDED] & ~expected->not_retrieved;
    study_set cited_aliases = expected->merged & ~chain->uncited, standing_in = stand_ins(chain, cited_aliases);
    const study_set *automated = expected->automated;
    study_set unscreened = present & ~abstracts[INCLUDED] & ~abstracts[EXCLUDED] & ~automated[ABSTRACTS];
    study_set unassessed = present & retrieved & ~full_text[INCLUDED] & ~full_text[EXCLUDED] & ~automated[FULL_TEXT];
    const struct {
        const char *key;
        study_set studies;
    } boxes[] = {
        {"duplicates", cited_aliases & ~standing_in},
        {"excluded_other", expected->removed & ~retracted},
        {"excluded_automatic", automated[ABSTRACTS]},
        {"dbr_awaiting_screening", unscreened},
        {"records_excluded", (present & abstracts[EXCLUDED]) | (retracted & ~abstracts[INCLUDED])},
        {"dbr_notretrieved_reports", screened & abstracts[INCLUDED] & expected->not_retrieved},
        {"dbr_awaiting_assessment", unassessed},
        {"dbr_excluded", retrieved & (retracted | (present & full_text[EXCLUDED]) | automated[FULL_TEXT])},
        {"dbr_included", expected->included},
    };
    json_t *flow = json_incref(json_object_get(chain_must(chain, &evd_command_get_flow, OBSERVER, NULL), "flow"));
    check_studies_of_reports(chain, flow, expected->included, unscreened | unassessed);
    for (size_t i = 0; i < EVD_COUNT_OF(boxes); i++) {
        expect_count(chain, count_in(flow, boxes[i].key), "n", boxes[i].studies);
        if (boxes[i].studies == 0 || standing_in != 0) continue; /* any of several aliases may stand in */
        ck_assert(
            chain_send(chain, chain_with(chain, chain_request(chain, &evd_command_list_flow_studies, OBSERVER, NULL),
                                         "count", boxes[i].key)));
        expect_set(chain, boxes[i].key, studies_in(chain, json_object_get(chain->last.body, "items"), "studyId", NULL),
                   boxes[i].studies);
    }
    json_decref(flow);
}

static struct asked *export_request(struct chain *chain, const struct evd_command *command, bool is_gold) {
    struct asked *asked = chain_request(chain, command, OBSERVER, NULL);
    return is_gold ? chain_with(chain, asked, "gold", "true") : asked;
}

static struct csv_rows exported(struct chain *chain, struct asked *asked) {
    struct streamed file = chain_download(chain, asked, NULL);
    struct csv_rows rows = csv_rows_of(file.bytes, file.size_bytes);
    streamed_done(&file);
    return rows;
}

static json_t *manifest_of(struct chain *chain, bool is_gold) {
    struct streamed file = chain_download(chain, export_request(chain, &evd_command_export_manifest, is_gold), NULL);
    json_t *manifest = json_loadb(file.bytes, file.size_bytes, 0, NULL);
    streamed_done(&file);
    return manifest;
}

/* column: only the rows that have `value` there; NULL for all. */
static study_set rows_with(struct chain *chain, const struct csv_rows *rows, const char *column, const char *value) {
    study_set found = 0;
    for (size_t row = 1; row < rows->count; row++)
        if (column == NULL || strcmp(csv_cell(rows, row, column), value) == 0)
            found |= 1U << chain_study_index(chain, csv_cell(rows, row, "study/id"));
    return found;
}

static void check_screening(struct chain *chain, const struct expected *expected) {
    static const char *const columns[PROFILES] = {"P0/result", "P1/result"};
    static const char *const reasons[PROFILES] = {"P0/reasons", "P1/reasons"};
    static const char *const names[RESULTS] = {[CONFLICT] = "Conflict", "Included", "Excluded"};
    struct csv_rows rows = exported(chain, export_request(chain, &evd_command_export_screening, false));
    expect_set(chain, "screening.csv", rows_with(chain, &rows, NULL, NULL), expected->present);
    for (unsigned at = 0; at < PROFILES; at++) {
        expect_set(chain, reasons[at], rows_with(chain, &rows, reasons[at], "setAside"), expected->automated[at]);
        for (unsigned result = CONFLICT; result < RESULTS; result++)
            expect_set(chain, columns[at], rows_with(chain, &rows, columns[at], names[result]),
                       expected->stages[at].results[result] & expected->stages[at].counted);
    }
    csv_rows_done(&rows);
}

/* Somebody who reviews, and may export, gets no colleague's vote on a pending study that lacks hers. */
static void check_blinded_votes(struct chain *chain, const struct expected *expected) {
    unsigned who = chain->first_reviewer;
    struct csv_rows rows = exported(
        chain, chain_with(chain, chain_request(chain, &evd_command_export_decisions, who, NULL), "omitHidden", "true"));
    study_set shown[PROFILES] = {0};
    for (size_t row = 1; row < rows.count; row++) {
        if (strstr(chain_json_id(chain, person(who)), csv_cell(&rows, row, "reviewer/id")) != NULL) continue;
        unsigned at = strcmp(csv_cell(&rows, row, "profile/name"), "P0") == 0 ? ABSTRACTS : FULL_TEXT;
        shown[at] |= 1U << chain_study_index(chain, csv_cell(&rows, row, "study/id"));
    }
    for (unsigned at = 0; at < PROFILES; at++)
        expect_set(chain, "colleagues' pending votes",
                   shown[at] & expected->stages[at].results[PENDING] & ~expected->stages[at].handed_in[who], 0);
    csv_rows_done(&rows);
}

static void check_answers(struct chain *chain, const struct expected *expected) {
    json_t *manifest = manifest_of(chain, false);
    json_int_t sessions = 0, dormant = 0;
    for (unsigned who = 0; who < MEMBERS; who++) {
        sessions += __builtin_popcount(expected->completed[who] & expected->in_form);
        dormant += __builtin_popcount(expected->completed[who] & expected->present & ~expected->in_form);
    }
    expect_count(chain, manifest, "studies", by_anybody(expected->completed) & expected->in_form);
    CHAIN_EXPECT(chain,
                 json_integer_value(json_object_get(manifest, "sessions")) == sessions &&
                     json_integer_value(json_object_get(manifest, "dormantSessions")) == dormant,
                 "the manifest should count %lld sessions and %lld dormant ones", sessions, dormant);
    json_decref(manifest);
}

/* Returns the studies whose gold is exported. */
static study_set check_gold(struct chain *chain, const struct expected *expected) {
    struct csv_rows rows = exported(chain, export_request(chain, &evd_command_export_answers_csv, true));
    study_set gold = expected->gold & expected->in_results & ~expected->unsupported,
              found = rows_with(chain, &rows, NULL, NULL);
    expect_set(chain, "the gold export", found | (gold & chain->was_split), gold);
    expect_set(chain, "outdated gold", rows_with(chain, &rows, "gold/state", "outdated"), found & expected->outdated);
    expect_set(chain, "queried gold", rows_with(chain, &rows, "gold/state", "queried"), found & expected->queried);
    csv_rows_done(&rows);
    return found;
}

static void check_gold_manifest(struct chain *chain, const struct expected *expected, study_set exported_gold) {
    const study_set *abstracts = expected->stages[ABSTRACTS].results, *full_text = expected->stages[FULL_TEXT].results;
    study_set ever = expected->gold | expected->retracted, dormant = ever & expected->present & ~expected->in_results;
    study_set excluded = abstracts[EXCLUDED] | full_text[EXCLUDED],
              included = abstracts[INCLUDED] & full_text[INCLUDED];
    study_set linked = dormant & expected->included;
    if (!evd_uuid_is_nil(chain->spare_stage)) { /* only the flow and links leave anything out */
        excluded = expected->flow_excluded;
        included = expected->flow_unretrieved;
        linked = dormant & ~excluded & ~included;
    }
    dormant &= ~linked;
    json_t *manifest = manifest_of(chain, true);
    const json_t *counts = json_object_get(manifest, "gold"), *left_out = json_object_get(counts, "leftOut");
    expect_count(chain, counts, "current", exported_gold & ~expected->outdated & ~expected->queried);
    expect_count(chain, counts, "outdated", exported_gold & expected->outdated);
    expect_count(chain, counts, "queried", exported_gold & expected->queried);
    expect_count(chain, left_out, "gone", ever & ~expected->present);
    expect_count(chain, left_out, "excluded", dormant & excluded);
    expect_count(chain, left_out, "waiting", dormant & ~excluded & ~included);
    expect_count(chain, left_out, "notRetrieved", dormant & included);
    expect_optional_count(chain, left_out, "linked", linked);
    expect_count(chain, left_out, "retracted", expected->retracted & expected->in_results);
    /* Gold that is both split and withdrawn counts as split, and the oracle knows only that a study was split once. */
    const study_set missing = expected->gold & expected->in_results & ~exported_gold;
    const study_set withdrawn = missing & expected->unsupported;
    const json_int_t counted = json_integer_value(json_object_get(left_out, "withdrawn"));
    CHAIN_EXPECT(chain,
                 counted >= __builtin_popcount(withdrawn & ~chain->was_split) &&
                     counted <= __builtin_popcount(withdrawn) &&
                     counted + json_integer_value(json_object_get(left_out, "split")) == __builtin_popcount(missing),
                 "the manifest counts %lld withdrawn of the missing gold %#x", counted, missing);
    json_decref(manifest);
}

/* Are the tables equal, apart from columns at the end of `table`? No cell may hold a line break. */
static bool only_adds_columns(const char *table, const char *released) {
    for (const char *end; (end = strstr(released, "\r\n")) != NULL; released = end + 2) {
        const size_t size_bytes = (size_t)(end - released);
        if (strncmp(table, released, size_bytes) != 0 || strspn(table + size_bytes, ",\r") == 0) return false;
        table += strcspn(table, "\n") + 1;
    }
    return *table == '\0';
}

void chain_check_citation(struct chain *chain, const struct citation *citation) {
    struct asked *asked =
        chain_with(chain, chain_request(chain, citation->command, OBSERVER, NULL), "asOf", citation->as_of);
    if (citation->parameter != NULL) asked = chain_with(chain, asked, citation->parameter, citation->value);
    struct streamed file = chain_download(chain, asked, NULL);
    const char *cited = citation->file.bytes;
    if (citation->is_of_release ? !only_adds_columns(file.bytes, cited) : strcmp(file.bytes, cited) != 0)
        CHAIN_EXPECT(chain, false, "%s changed at its cut from\n%.1500s\nto\n%.1500s", citation->command->name,
                     citation->file.bytes, file.bytes);
    streamed_done(&file);
}

void chain_check_reports(struct chain *chain, const struct expected *expected) {
    check_flow(chain, expected);
    check_screening(chain, expected);
    study_set exported_gold = check_gold(chain, expected);
    unsigned turn = chain->step % TURNS;
    if (turn == 0) check_gold_manifest(chain, expected, exported_gold);
    if (turn == 1) check_answers(chain, expected);
    if (turn == 2) check_blinded_votes(chain, expected);
    if (turn == 2) (void)chain_check_findings(chain, expected);
    if (turn == 3) chain_check_files(chain, expected);
    if (turn == 4 && chain->citation_count > 0)
        chain_check_citation(chain, &chain->citations[chain->step / TURNS % chain->citation_count]);
}
