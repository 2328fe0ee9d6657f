/*
 * Each sentence of the methods, with the facts that make it true and those that remove it. A step changes the usual
 * review, and `adds` or `removes` compares the two texts and restores it.
 */
#include "../../../../domain/forms.h"
#include "evidenced/synthesis/domain/manuscript/declarations.h"
#include "evidenced/synthesis/domain/manuscript/methods/methods.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/manuscript/results/studies.h"

#define TRIAL_QUESTIONS                                                                                                \
    "{'id':'setting','label':'Setting','kind':'text'},"                                                                \
    "{'id':'events','kind':'integer','measures':'events'}"
#define DOMAIN(id) "{'id':'" id "','label':'" id "','kind':'choice','measures':'biasDomain'}"
#define ROB_2                                                                                                          \
    DOMAIN("rob.randomisation")                                                                                        \
    "," DOMAIN("rob.deviations") "," DOMAIN("rob.missing") "," DOMAIN("rob.measurement") "," DOMAIN("rob.reporting")

static struct {
    struct evd_methods methods;
    struct evd_methods_screening steps[2];
    struct evd_methods_form form;
    struct evd_result_form results;
    struct evd_flow *flow;
    struct evd_flow_part embase;
    struct evd_protocol protocol;
    struct evd_protocol_statements statements;
    struct evd_protocol_search searches[2];
    struct evd_search_details details[2];
    struct evd_project_origin origin;
    struct evd_uuid_map counters;
    const char *usual;
} review;

static evd_uuid pair[2] = {{.bytes = {1}}, {.bytes = {2}}};

static void set_questions(const char *questions) {
    review.results.definition = evd_definition_compile(form_of(questions), &arena);
    review.results.bias = evd_bias_form_of(review.results.definition, &arena);
}

static struct evd_flow_count *count_of(enum evd_flow_key key) {
    return &review.flow->counts.items[key];
}

static const char *text_of(struct evd_builder *builder) {
    struct evd_buffer out;
    const struct evd_manuscript *manuscript = evd_builder_document(builder);
    evd_buffer_init(&out, &arena, EVD_KIB);
    for (size_t i = 0; i < manuscript->sections.count; i++)
        for (size_t at = 0; at < manuscript->sections.items[i].blocks.count; at++) {
            const struct evd_manuscript_block *block = &manuscript->sections.items[i].blocks.items[at];
            for (size_t run = 0; run < block->runs.count; run++)
                evd_buffer_add_text(&out, block->runs.items[run].text);
            evd_buffer_print(&out, EVD_TEXT_FMT "\n", EVD_TEXT_ARG(block->text));
        }
    return evd_text_copy(&arena, evd_buffer_text(&out)).bytes;
}

static const char *text_now(void) {
    struct evd_builder *builder = evd_builder_new(&arena);
    evd_methods_write_question(&review.methods, builder);
    evd_methods_write_sources(&review.methods, builder);
    evd_methods_write_selection(&review.methods, builder);
    evd_methods_write_collection(&review.methods, builder);
    evd_methods_write_bias(&review.methods, builder);
    evd_declarations_write(&(struct evd_methods){.protocol = &review.protocol}, builder);
    evd_methods_write_strategies(&review.methods, builder);
    return text_of(builder);
}

/* Two reviewers screened and extracted ten records from Embase. The protocol is empty. */
static void restore(void) {
    const struct evd_methods_team team = {.reviewers = {pair, 2}, .studies = {0, 10, 0}};
    struct evd_text entries;
    memset(&review, 0, sizeof review);
    review.flow = evd_flow_finish(evd_flow_tally_new(&arena), &(struct evd_flow_rules){0}, &entries);
    review.flow->warnings.count = 0;
    review.embase = (struct evd_flow_part){.label = EVD_TEXT("Embase"), .n = 10};
    *count_of(EVD_FLOW_DATABASES) = (struct evd_flow_count){.n = 10, .parts = {&review.embase, 1}};
    evd_uuid_map_init(&review.counters, &arena, 16);
    for (size_t i = 0; i < 2; i++) {
        review.steps[i] =
            (struct evd_methods_screening){.is_full_text = i == 1, .team = team, .ratings.counters = &review.counters};
        review.searches[i] = (struct evd_protocol_search){
            .source = EVD_TEXT("Embase"), .source_type.value = EVD_FROM_DATABASE, .details = &review.details[i]};
    }
    review.results.name = EVD_TEXT("Data");
    set_questions("[" TRIAL_QUESTIONS "]");
    review.form = (struct evd_methods_form){.results = &review.results, .team = team};
    review.protocol = (struct evd_protocol){.statements = &review.statements, .searches = {review.searches, 1}};
    review.methods = (struct evd_methods){.flow = review.flow,
                                          .protocol = &review.protocol,
                                          .screenings = review.steps,
                                          .screening_count = 2,
                                          .forms = &review.form,
                                          .form_count = 1};
    review.usual = text_now();
}

static void expect(const char *sentence, bool is_added) {
    const char *now = text_now();
    ck_assert_msg((strstr(now, sentence) != NULL) == is_added, "%s\nin the changed review:\n%s", sentence, now);
    ck_assert_msg((strstr(review.usual, sentence) != NULL) != is_added, "%s\nin:\n%s", sentence, review.usual);
}

static void adds(const char *sentence) {
    expect(sentence, true);
    restore();
}

static void removes(const char *sentence) {
    expect(sentence, false);
    restore();
}

static void start(void) {
    begin();
    restore();
}

static void rate(const char *verdicts) {
    struct evd_rating ratings[2];
    for (size_t i = 0; i < 2; i++)
        ratings[i] = (struct evd_rating){.rater = pair[i], .category = pair[verdicts[i] == 'i']};
    evd_rating_table_add(&review.steps[0].ratings, ratings, 2);
}

START_TEST(the_question_and_the_criteria_are_the_projects_own) {
    start();
    review.statements.question = EVD_TEXT("Does honey help?");
    expect("[State the question", false);
    adds("Does honey help?\n");
    review.statements.population = EVD_TEXT("Children");
    adds("Population: Children\n");
    review.steps[0].criteria = review.steps[1].criteria = EVD_TEXT("Trials\n- in children");
    expect("[Add the eligibility criteria.]", false);
    adds("Trials\nin children\nRecords");
    review.steps[0].criteria = EVD_TEXT("Any trial");
    review.steps[1].criteria = EVD_TEXT("Randomised");
    adds("for titles and abstracts were as follows.\nAny trial\nThe eligibility criteria for full texts were");
    end();
}
END_TEST

START_TEST(a_source_is_dated_only_if_each_of_its_searches_is) {
    start();
    review.details[0] = (struct evd_search_details){.platform = EVD_TEXT("Ovid"), .date = EVD_TEXT("2026-03-01")};
    expect("[Add the date", false);
    adds("from Embase via Ovid (n = 10; last searched on 1 March 2026).");
    review.protocol.searches.count = 2;
    review.details[0].date = EVD_TEXT("2026-03-01");
    review.details[1].date = EVD_TEXT("2025-12-31");
    adds("last searched on 1 March 2026");
    review.protocol.searches.count = 2;
    review.details[0].date = EVD_TEXT("2026-03-01");
    ck_assert_ptr_null(strstr(text_now(), "last searched on"));
    review.details[0].strategy = EVD_TEXT("honey.ti");
    expect("[Add the strategy of each search of Embase.]", true);
    expect("The strategies are given in full", true);
    adds("Embase, searched on 1 March 2026:\nhoney.ti\n");
    review.details[0].strategy = EVD_TEXT("honey.ti");
    expect("[Add the strategy", false);
    adds("[Add the date of each search of Embase.]");
    review.protocol.searches.count = 2;
    review.searches[1].source = EVD_TEXT("ICTRP");
    adds("The searches also covered ICTRP.");
    review.embase.label = EVD_TEXT(EVD_FLOW_NO_LABEL);
    adds("from [name the source] (n = 10)");
    end();
}
END_TEST

START_TEST(the_flow_adds_sentences_only_for_its_counts) {
    start();
    count_of(EVD_FLOW_DUPLICATES)->n = 2;
    adds("Duplicates were removed (n = 2).");
    count_of(EVD_FLOW_ADDITIONAL_REPORTS)->n = 1;
    adds("We treated multiple reports of the same study as one study.");
    review.flow->previous = pair[0];
    adds("This review updates an earlier version.");
    count_of(EVD_FLOW_PREVIOUS_STUDIES)->n = 4;
    adds("Included studies were carried over from the earlier version of the review (n = 4).");
    count_of(EVD_FLOW_AUTOMATION)->unlisted = 3;
    adds("[Another tool marked records as ineligible (n = 3).");
    count_of(EVD_FLOW_SCREENED)->unlisted = 3;
    adds("records that were screened elsewhere (n = 3).");
    count_of(EVD_FLOW_UNASSESSED)->n = 1;
    adds("[Records still await a decision (n = 1).");
    review.methods.removed = 1;
    adds("[Some studies were removed after screening began (n = 1). Say why.]");
    review.flow->warnings.items = &EVD_TEXT("An import repeats an earlier file.");
    review.flow->warnings.count = 1;
    adds("[The flow diagram has warnings.");
    end();
}
END_TEST

START_TEST(one_reviewer_is_never_called_two) {
    const struct evd_methods_team alone = {.reviewers = {pair, 1}, .studies = {10, 0, 0}};
    start();
    review.steps[0].team = review.steps[1].team = review.form.team = alone;
    expect("two reviewers", false);
    expect("Titles and abstracts were screened by one reviewer (10 records).\n", true);
    expect("Full texts were assessed by one reviewer (10 reports).\n", true);
    adds("Data were extracted by one reviewer (10 studies).\n");
    review.steps[1].team.studies[0] = 1;
    adds("In all, 2 reviewers took part.");
    review.steps[1].team.studies[2] = 1;
    adds("assessed by two reviewers (10 reports) and by three or more reviewers (1 report).");
    review.steps[1].team = (struct evd_methods_team){0};
    adds("Full texts were assessed [no decision is final yet].");
    review.methods.screening_count = 0;
    expect("were screened", false);
    adds("[No screening is recorded.");
    end();
}
END_TEST

START_TEST(independence_is_claimed_only_where_it_is_recorded) {
    start();
    rate("ii");
    rate("ee");
    adds("Where reviewers voted independently (2 records), their initial agreement was 100.0% (Cohen's kappa = 1.00).");
    rate("ii");
    rate("ee");
    review.steps[0].rated_unknown = 1;
    expect("They voted independently on some of these records (1 record).", true);
    expect("[It is not recorded whether a reviewer had seen a colleague's vote (n = 1).", true);
    adds("Where reviewers could be compared (2 records)");
    rate("ii");
    rate("ie");
    review.steps[0].undecided = 1;
    adds("Where reviewers voted independently (2 records, including 1 without a final decision), their initial "
         "agreement");
    review.steps[0].informed = 3;
    ck_assert_ptr_null(strstr(text_now(), "The agreement"));
    rate("ii");
    adds("a reviewer could see a colleague's vote before voting (3 records). The agreement leaves those votes out.");
    review.steps[0].hidden = 1;
    adds("[Blinding hides your colleagues' votes on some undecided records (n = 1).");
    review.form.by_class[EVD_EXPOSURE_INDEPENDENT] = 10;
    adds("The reviewers worked independently (10 studies).");
    review.form.by_class[EVD_EXPOSURE_INFORMED] = 10;
    ck_assert_ptr_null(strstr(text_now(), "independently"));
    adds("A reviewer had access to a colleague's answers before finishing (10 studies).");
    review.form.by_class[EVD_EXPOSURE_UNKNOWN] = 2;
    adds("[It is not recorded whether a reviewer had seen a colleague's answers (n = 2).");
    review.form.moved_in = 9;
    adds("[For 9 studies, answers were recorded in another tool and loaded from a file. Name that tool");
    end();
}
END_TEST

START_TEST(each_way_of_settling_has_its_words) {
    start();
    review.steps[0].by_adjudicator = 1;
    review.steps[0].by_consensus = 2;
    adds("settled by a person who had not voted (1 record) and by a consensus that one of the reviewers recorded (2 "
         "records).");
    review.steps[0].by_majority = 1;
    review.steps[0].by_changed_vote = 2;
    adds("settled by majority vote (1 record) and by a reviewer changing their vote (2 records).");
    review.steps[0].other_doubts = 1;
    adds("A further decision settled other doubts");
    review.steps[0].overruled = 1;
    adds("A lead of the review overruled the reviewers' decision, and recorded the reason (1 record).");
    review.steps[0].reasons = EVD_TEXT("Children; Not randomised");
    adds("The listed reasons for exclusion of titles and abstracts were: Children; Not randomised.");
    review.steps[0].reasons = review.steps[1].reasons = EVD_TEXT("Children");
    adds("The listed reasons for exclusion were: Children.");
    review.steps[0].without_votes = 1;
    adds("[Some decisions were made without a reviewer's vote (n = 1).");
    review.steps[0].adopted = 1;
    adds("[Some of these decisions were made in another tool (n = 1).");
    review.steps[0].undecided = 1;
    adds("[The agreement includes records without a final decision (n = 1).");
    review.steps[0].removed = 1;
    adds("The exclusions also count records that were removed before a decision (1 record).");
    review.form.approved = 7;
    review.form.by_reconciler = 3;
    adds("approved without changes (7 studies). For 3 other studies, they were settled by a person who had not filled "
         "in the form.");
    review.form.by_consensus = 1;
    adds("The answers were settled by a consensus that one of the reviewers recorded (1 study).");
    review.form.revised = 1;
    adds("Final answers were revised later by a reviewer who had filled in the form (1 study).");
    review.form.unfinished = 1;
    adds("[Some studies have no final answers yet (n = 1).");
    review.form.team = (struct evd_methods_team){0};
    adds("[The form “Data” has no usable answers yet.]");
    end();
}
END_TEST

START_TEST(stopping_early_is_stated_with_its_test) {
    const struct evd_screening_closure closure = {
        .labels = 6, .records = 10, .set_aside = 4, .target_permille = 950, .p = EVD_TEXT_INIT("0.4")};
    struct evd_stopping_report *priority = &review.steps[0].priority;
    start();
    *priority = (struct evd_stopping_report){.labels = 10, .drawn = 10};
    ck_assert_ptr_null(strstr(text_now(), "stopped"));
    adds("Records were screened in order of predicted relevance");
    *priority = (struct evd_stopping_report){.closure = &closure, .set_aside = 4};
    evd_ranking_counter_init(&priority->tested, &arena);
    expect("although the statistical stopping criterion of Callaghan and Müller-Hansen (2020) [1] did not", true);
    adds("Screening stopped after 6 of 10 records");
    priority->is_outdated = true;
    adds("[Priority screening was stopped on votes that no longer count. Reopen it.]\n");
    end();
}
END_TEST

static void import_review(void) {
    review.origin = (struct evd_project_origin){.kind.value = EVD_ORIGIN_SHEET, .included = 8, .excluded = 2};
    review.methods.origin = &review.origin;
    review.methods.imported = review.form.imported = 10;
    review.steps[0].team = review.steps[1].team = review.form.team = (struct evd_methods_team){0};
    review.methods.imported_records = 10;
    review.embase.label = EVD_TEXT(EVD_FLOW_NO_LABEL);
    review.protocol.searches.count = 0;
}

START_TEST(the_paper_asks_how_imported_data_arose_and_names_no_file) {
    start();
    import_review();
    ck_assert_ptr_null(strstr(text_now(), "spreadsheet"));
    ck_assert_ptr_null(strstr(text_now(), "form “"));
    expect("[Describe how the imported studies were selected.]", true);
    adds("[Describe how the imported data were collected.]");
    import_review();
    count_of(EVD_FLOW_PREVIOUS_STUDIES)->n = 4;
    adds("Included studies were identified before these searches (n = 4).");
    import_review();
    review.origin.kind.value = EVD_ORIGIN_REVMAN_5;
    review.origin.title = EVD_TEXT("Honey");
    review.origin.searched_on = EVD_TEXT("2018-02");
    adds("We began with the studies of the review “Honey”, whose search is dated February 2018. [Cite that review.]");
    import_review();
    review.origin.kind.value = EVD_ORIGIN_REVMAN_5;
    review.origin.title = EVD_TEXT("Honey [Data only. When citing this record quote \"CDSR 2018, Issue 4\".]");
    adds("the review “Honey” (CDSR 2018, Issue 4).");
    end();
}
END_TEST

START_TEST(imported_studies_were_not_screened_or_extracted_here) {
    start();
    import_review();
    expect("Records were identified", false);
    expect("Titles and abstracts", false);
    expect("Full texts", false);
    removes("reviewer");
    import_review();
    review.methods.removed = 1;
    adds("[Some studies were removed from the review (n = 1). Say why.]");
    review.form.imported_and_extracted = 2;
    adds("Earlier data were compared with a new extraction (2 studies).");
    end();
}
END_TEST

START_TEST(the_items_and_the_tool_are_those_of_the_form) {
    start();
    review.methods.form_count = 0;
    expect("[No form is in use.", true);
    removes("We extracted the following information:\nSetting\n");
    set_questions("[{'id':'o','kind':'choice','measures':'listedOutcome','options':[{'id':'other'},"
                  "{'id':'p','label':'Pain','outcome':{'type':'meanSd','unit':'mm','times':['1 week','1 year']}}]}]");
    adds("We sought results for one outcome: Pain (mm; time points: 1 week and 1 year).");
    review.results.effects.has_results = true;
    adds("[List the outcomes");
    set_questions("[" ROB_2 "]");
    ck_assert_ptr_null(strstr(text_now(), "was judged"));
    adds("has no complete, final judgement of the risk of bias yet.");
    set_questions("[" ROB_2 "]");
    review.form.used_tools = 1;
    expect("were made as part of the data extraction.", true);
    adds("judged for each study in the domains of RoB 2, version of 22 August 2019 [1]. ");
    set_questions("[" ROB_2 "," DOMAIN("more") "]");
    review.form.used_tools = 1;
    ck_assert_ptr_null(strstr(text_now(), "RoB 2"));
    adds("more\nWe took the worst judgement in any domain as the overall risk of bias. [Name the tool");
    set_questions("[" ROB_2 ",{'id':'all','kind':'choice','measures':'biasOverall'}]");
    review.form.used_tools = 1;
    ck_assert_ptr_null(strstr(text_now(), "worst judgement"));
    adds("We also made an overall judgement.");
    review.statements.author_contact = EVD_TEXT("We wrote to all authors.");
    expect("[Say whether and how the authors", false);
    adds("We wrote to all authors.");
    end();
}
END_TEST

START_TEST(each_column_of_the_flow_diagram_has_its_own_sentences) {
    start();
    count_of(EVD_FLOW_SCREENED)->n = 93;
    count_of(EVD_FLOW_SCREENED_OUT)->n = 87;
    count_of(EVD_FLOW_ASSESSED)->n = 6;
    count_of(EVD_FLOW_OTHER_SOUGHT)->n = count_of(EVD_FLOW_OTHER_ASSESSED)->n = 1;
    struct evd_builder *builder = evd_builder_new(&arena);
    evd_prose_section(builder, 2, "flow", "Study selection");
    evd_studies_write_flow(&review.methods, builder);
    evd_prose_section(builder, 2, "flow-diagram", "Diagram");
    ck_assert_ptr_nonnull(strstr(text_of(builder),
                                 "Of 93 records screened from databases and registers, 87 were excluded. Of 6 reports "
                                 "assessed for eligibility, none was excluded. "
                                 "Of 1 record screened from other methods, none was excluded. Of 1 report assessed for "
                                 "eligibility, none was excluded."));
}
END_TEST

START_TEST(the_declarations_say_only_what_the_authors_stated) {
    struct evd_amendment amendment = {.summary = EVD_TEXT_INIT("The criteria changed.")};
    start();
    review.statements.is_unregistered = review.statements.has_no_protocol = true;
    adds("The review was not registered. No protocol was prepared.");
    review.statements.is_unregistered = review.statements.has_no_protocol = true;
    removes("[Say whether the protocol was amended");
    review.statements.registry = EVD_TEXT("PROSPERO");
    adds("The review was registered in PROSPERO as [give the number].");
    review.statements.registry = EVD_TEXT("PROSPERO");
    review.statements.registration_number = EVD_TEXT("CRD1");
    review.statements.location = EVD_TEXT("osf.io/x");
    adds("registered in PROSPERO as CRD1. The protocol is available at: osf.io/x\n");
    review.protocol.amendments.items = &amendment;
    review.protocol.amendments.count = 1;
    expect("Table 1 lists the amendments", true);
    removes("[Say whether the protocol was amended: check its history");
    review.statements.funding = EVD_TEXT("None");
    removes("[State the support");
    review.statements.interests = EVD_TEXT("None");
    removes("[Declare the authors'");
    review.statements.ai_use = EVD_TEXT("None");
    removes("[Say which AI tools");
    review.statements.availability = EVD_TEXT("On request");
    removes("[Say which forms");
    end();
}
END_TEST

START_TEST(methods_txt_has_the_methods_and_the_strategies) {
    struct evd_buffer out;
    start();
    review.details[0] = (struct evd_search_details){.date = EVD_TEXT("2026-03-01"), .strategy = EVD_TEXT("honey")};
    struct evd_builder *builder = evd_builder_new(&arena);
    evd_prose_section(builder, 1, "methods", "Methods");
    evd_methods_write_sources(&review.methods, builder);
    evd_builder_table(builder, "table");
    evd_builder_print(builder, "Analyses");
    evd_builder_headings(builder, (const char *const[]){"Name", "Model", NULL});
    evd_builder_row(builder);
    evd_builder_text_cell(builder, EVD_TEXT("Pain"));
    evd_builder_text_cell(builder, EVD_TEXT("Random"));
    evd_prose_section(builder, 1, "results", "Results");
    evd_prose_section(builder, 2, "flow", "Study selection");
    evd_builder_print(builder, "Ten studies were included. ");
    evd_methods_write_strategies(&review.methods, builder);
    evd_buffer_init(&out, &arena, EVD_KIB);
    evd_methods_write_text(evd_builder_document(builder), &out);
    ck_assert_str_eq(evd_text_copy(&arena, evd_buffer_text(&out)).bytes,
                     "Methods\n\nInformation sources and searches\n\n"
                     "Records were identified from Embase (n = 10; last searched on 1 March 2026). "
                     "The strategies are given in full in Search strategies.\n\n"
                     "Table 1. Analyses\nName\tModel\nPain\tRandom\n\n"
                     "Search strategies\n\nEmbase, searched on 1 March 2026:\n\nhoney\n");
    end();
}
END_TEST

EVD_TEST_MAIN("domain: the sentences of the methods", the_question_and_the_criteria_are_the_projects_own,
              a_source_is_dated_only_if_each_of_its_searches_is, the_flow_adds_sentences_only_for_its_counts,
              one_reviewer_is_never_called_two, independence_is_claimed_only_where_it_is_recorded,
              each_way_of_settling_has_its_words, stopping_early_is_stated_with_its_test,
              the_paper_asks_how_imported_data_arose_and_names_no_file,
              imported_studies_were_not_screened_or_extracted_here, the_items_and_the_tool_are_those_of_the_form,
              each_column_of_the_flow_diagram_has_its_own_sentences, the_declarations_say_only_what_the_authors_stated,
              methods_txt_has_the_methods_and_the_strategies)
