/* Any bytes as SyRF's screening export in a load: refused with a sentence, or read into one vote for each reviewer. */
#include "load.h"

static const struct evd_text members[] = {EVD_TEXT_INIT("Ada=018f3b1e-0000-7000-8000-000000000001"),
                                          EVD_TEXT_INIT("Bo=018f3b1e-0000-7000-8000-000000000002"),
                                          EVD_TEXT_INIT("Cy=ignore")};

static void expect_votes(const struct evd_bulk_row *row) {
    if (row->problem != NULL) {
        EXPECT(row->problem->code.size_bytes > 0 && row->problem->message.size_bytes > 0);
        return;
    }
    EXPECT(!evd_uuid_is_nil(row->study) || row->reference != NULL);
    const struct evd_external_decision *votes = row->patch->decisions.items;
    for (size_t i = 0; i < row->patch->decisions.count; i++) {
        EXPECT(!evd_uuid_is_nil(votes[i].reviewer) && evd_uuid_equal(votes[i].stage, id_of("stage")));
        EXPECT(!votes[i].unsure || votes[i].verdict.value == EVD_VERDICT_INCLUDE);
        for (size_t earlier = 0; earlier < i; earlier++)
            EXPECT(!evd_uuid_equal(votes[earlier].reviewer, votes[i].reviewer));
    }
}

/* The input's size decides whether the request has a default reviewer, so that the corpus stays plain CSV. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    struct fuzzed_load fuzzed;
    fuzzed_load_init(&fuzzed, (struct evd_text){(const char *)data, size});
    fuzzed.settings.profile = id_of("profile");
    fuzzed_load_give(&fuzzed, &evd_parameter_load_member,
                     (struct evd_argument){.texts = members, .count = EVD_COUNT_OF(members)});
    if (size % 2 == 0)
        fuzzed_load_give(&fuzzed, &evd_parameter_load_reviewer, (struct evd_argument){.count = 1, .id = id_of("Dee")});
    struct evd_load *load = fuzzed_load_parse(&fuzzed, NULL);
    while (fuzzed_load_advance(load))
        for (size_t i = 0; i < load->file.chunk.rows.count; i++)
            expect_votes(&load->file.chunk.rows.items[i]);
    fuzzed_load_done(&fuzzed);
    return 0;
}
