#include "../../../domain/forms.h"
#include "evidenced/base/array.h"
#include "evidenced/records/keys.h"
#include "evidenced/synthesis/domain/manuscript/methods/methods.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"

static evd_uuid id_of(uint64_t number) {
    return evd_made_id("test", evd_uuid_nil(), evd_uuid_nil(), number);
}

/* `first` and `last` have a letter for each reviewer's independent and current vote. `origin` -1: no adjudication. */
static void add_study(struct evd_methods_screening *screening, const char *first, const char *last, int origin,
                      struct evd_arena *memory) {
    struct evd_agreement agreement = {.mode = evd_name_of(EVD_AGREEMENT_TIE_BREAK)};
    const struct evd_profile profile = {.published_seq = 1, .agreement = &agreement};
    struct evd_vote votes[3], adjudication = {.decision = id_of(9), .verdict = evd_name_of(EVD_VERDICT_INCLUDE)};
    struct evd_rating ratings[3];
    evd_uuid inputs[3];
    struct evd_profile_summary entry = {.votes = {votes, strlen(last)}, .adjudicated_inputs = {inputs, strlen(last)}};
    for (size_t i = 0; last[i] != '\0'; i++) {
        inputs[i] = id_of(i);
        votes[i] =
            (struct evd_vote){.reviewer = id_of(i),
                              .decision = id_of(i),
                              .profile_seq = 1,
                              .verdict = evd_name_of(last[i] == 'i' ? EVD_VERDICT_INCLUDE : EVD_VERDICT_EXCLUDE)};
    }
    for (size_t i = 0; first[i] != '\0'; i++)
        ratings[i] = (struct evd_rating){.rater = id_of(i), .category = id_of((uint64_t)first[i])};
    if (origin >= 0) {
        adjudication.origin.value = origin;
        entry.adjudication = &adjudication;
    }
    const struct evd_methods_votes study = {.entry = &entry, .ratings = ratings, .rating_count = strlen(first)};
    evd_methods_add_votes(screening, &profile, &study, memory);
}

START_TEST(the_methods_say_how_each_study_was_decided) {
    static const struct {
        const char *first, *last;
        int origin;
        const char *sentence;
    } cases[] = {
        {"", "i", -1, "were screened [no decision is final yet].\n"},
        {"ii", "ii", -1, "100.0% (kappa is undefined, because all votes were the same).\n"},
        {"ie", "ie", -1,
         "[no decision is final yet]. Where reviewers voted independently (1 record, including 1 without a final "
         "decision)"},
        {"ie", "ie", -1, "[The agreement includes records without a final decision (n = 1). Decide them.]\n"},
        {"i", "i", -1, "were screened [no decision is final yet].\n"},
        {"ie", "ii", -1, "settled by a reviewer changing their vote (1 record).\n"},
        {"ie", "iee", -1, "(Cohen's kappa = 0.00). Disagreements were settled by majority vote (1 record).\n"},
        {"iee", "iee", -1, "33.3% (Fleiss' kappa = -0.50)"},
        {"ie", "ie", EVD_ADJUDICATION_CONSENSUS,
         "settled by a consensus that one of the reviewers recorded (1 record).\n"},
        {"", "ee", EVD_ADJUDICATION_OVERRULE, "overruled the reviewers' decision, and recorded the reason (1 record)."},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_arena memory;
        struct evd_uuid_map counters;
        struct evd_buffer out;
        struct evd_text entries;
        evd_arena_init(&memory, 64 * EVD_MIB);
        evd_uuid_map_init(&counters, &memory, 16);
        evd_buffer_init(&out, &memory, EVD_KIB);
        struct evd_methods_screening screening = {.ratings.counters = &counters};
        add_study(&screening, cases[i].first, cases[i].last, cases[i].origin, &memory);
        const struct evd_protocol protocol = {.statements = EVD_NEW(&memory, struct evd_protocol_statements)};
        const struct evd_flow_rules rules = {0};
        const struct evd_methods methods = {.flow = evd_flow_finish(evd_flow_tally_new(&memory), &rules, &entries),
                                            .protocol = &protocol,
                                            .screenings = &screening,
                                            .screening_count = 1};
        struct evd_builder *builder = evd_builder_new(&memory);
        evd_prose_section(builder, 1, "methods", "Methods");
        evd_methods_write_selection(&methods, builder);
        evd_methods_write_text(evd_builder_document(builder), &out);
        const char *text = evd_text_copy(&memory, evd_buffer_text(&out)).bytes;
        ck_assert_msg(strstr(text, cases[i].sentence) != NULL, "case %zu: %s", i, text);
        evd_arena_done(&memory);
    }
}
END_TEST

START_TEST(a_reviewers_correction_of_final_answers_is_no_consensus) {
    evd_uuid pair[] = {id_of(1), id_of(2)};
    const struct evd_gold_snapshot gold = {.saved = id_of(3), .by_consensus = true}, approval = {0};
    const struct evd_methods_authors cases[] = {{.ids = {pair, 2}},
                                                {.ids = {pair, 2}, .settlement = &gold},
                                                {.ids = {pair, 2}, .settlement = &approval},
                                                {.ids = {pair, 1}}};
    struct evd_arena memory;
    evd_arena_init(&memory, EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_methods_form form = {.results = &(struct evd_result_form){}};
        evd_methods_add_gold(&form, &gold, cases[i], &memory);
        ck_assert_int_eq(form.by_consensus, i <= 1);
        ck_assert_int_eq(form.approved, i == 2);
        ck_assert_int_eq(form.revised, i > 0);
    }
    evd_arena_done(&memory);
}
END_TEST

EVD_TEST_MAIN("domain: methods", a_reviewers_correction_of_final_answers_is_no_consensus,
              the_methods_say_how_each_study_was_decided)
