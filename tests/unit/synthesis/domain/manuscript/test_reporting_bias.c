#include "../../../../support/test.h"
#include "evidenced/synthesis/domain/manuscript/results/reporting_bias.h"

static void expect_opening(size_t analysis_count, int64_t without_outcome, const char *words) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
    struct evd_written_analysis items[2] = {{.without_outcome = without_outcome}};
    struct evd_builder *builder = evd_builder_new(&arena);
    evd_reporting_bias_write((struct evd_written_analyses){.items = items, .count = analysis_count}, builder);
    const struct evd_text opening = evd_builder_document(builder)->sections.items[0].blocks.items[0].runs.items[0].text;
    ck_assert_msg(evd_text_starts_with(opening, evd_text_from(words)), EVD_TEXT_FMT, EVD_TEXT_ARG(opening));
    evd_arena_done(&arena);
}

START_TEST(one_study_without_an_outcome_is_no_upper_bound) {
    expect_opening(1, 1, "We found no result for the analysed outcome in 1 included study");
    expect_opening(2, 1, "For at least one outcome, we found no result in 1 included study");
    expect_opening(2, 2, "For any one outcome, we found no result in up to 2 included studies");
}
END_TEST

EVD_TEST_MAIN("domain: reporting bias", one_study_without_an_outcome_is_no_upper_bound)
