/* A review without findings has the same studies in PRISMA, the methods and the results. */
#include "chain.h"

#include "../../support/csv_rows.h"

#include <stdlib.h>

static struct streamed download(struct chain *chain, const struct evd_command *command) {
    return chain_download(chain, chain_request(chain, command, OBSERVER, NULL), NULL);
}

static study_set reports_in_flow(struct chain *chain) {
    const json_t *page = chain_must(chain, &evd_command_list_flow_studies, OBSERVER, NULL);
    return studies_in(chain, json_object_get(page, "items"), "studyId", NULL);
}

static study_set main_reports(const struct chain *chain, study_set reports) {
    study_set mains = 0;
    for (unsigned i = 0; i < chain->study_count; i++)
        if ((reports >> i & 1) != 0) mains |= 1U << chain_main_report(chain, i);
    return mains;
}

static study_set studies_in_results(struct chain *chain) {
    struct streamed file = download(chain, &evd_command_export_results_csv);
    struct csv_rows rows = csv_rows_of(file.bytes, file.size_bytes);
    study_set found = 0;
    for (size_t row = 1; row < rows.count; row++)
        found |= 1U << chain_study_index(chain, csv_cell(&rows, row, "study_id"));
    csv_rows_done(&rows);
    streamed_done(&file);
    return found;
}

static long studies_in_methods(struct chain *chain) {
    struct streamed file = download(chain, &evd_command_export_methods);
    long count = 0;
    for (const char *at = strstr(file.bytes, "Data were extracted"); at != NULL && *at != '.'; at++)
        if (*at == '(') count += strtol(at + 1, NULL, 10);
    streamed_done(&file);
    return count;
}

static study_set named_by(struct chain *chain, const json_t *findings, const char *kind) {
    study_set named = 0;
    for (size_t i = 0; i < json_array_size(findings); i++) {
        const json_t *finding = json_array_get(findings, i);
        if (strcmp(string_in(finding, "kind"), kind) == 0)
            named |= studies_in(chain, json_object_get(finding, "studies"), "id", NULL);
    }
    return named;
}

/* Few random reviews have no findings, so this requires more: a finding that says so names each study that differs. */
size_t chain_check_findings(struct chain *chain, const struct expected *expected) {
    struct streamed file = download(chain, &evd_command_export_checks);
    json_t *report = json_loadb(file.bytes, file.size_bytes, 0, NULL);
    const json_t *findings = json_object_get(report, "findings");
    size_t count = json_array_size(findings);
    study_set flow = main_reports(chain, reports_in_flow(chain)), results = studies_in_results(chain), conflicts = 0;
    study_set unusable =
        named_by(chain, findings, "noGold") | main_reports(chain, named_by(chain, findings, "linkedGold"));
    study_set final = expected->in_results & expected->gold & ~expected->unsupported;
    expect_set(chain, "the results", results | (final & chain->was_split), final);
    expect_set(chain, "doubtful results without a finding",
               results & (expected->queried | (expected->outdated & ~by_anybody(expected->owed))) &
                   ~named_by(chain, findings, "goldOutdated") & ~named_by(chain, findings, "goldQueried"),
               0);
    study_set announced = unusable | main_reports(chain, named_by(chain, findings, "flowMismatch"));
    expect_set(chain, "unannounced differences between PRISMA and the results", (flow ^ results) & ~announced, 0);
    expect_set(chain, "findings about unusable gold", unusable, expected->in_results & ~results);
    expect_set(chain, "owed additions without a finding",
               expected->in_results & by_anybody(expected->owed) & ~named_by(chain, findings, "additions"), 0);
    long in_methods = studies_in_methods(chain);
    CHAIN_EXPECT(chain, in_methods == __builtin_popcount(results), "the methods count %ld extracted studies",
                 in_methods);
    for (unsigned at = 0; at < PROFILES; at++)
        conflicts |= expected->stages[at].results[CONFLICT] & expected->stages[at].counted;
    expect_set(chain, "conflicts without a finding", conflicts & ~named_by(chain, findings, "conflict"), 0);
    json_decref(report);
    streamed_done(&file);
    return count;
}
