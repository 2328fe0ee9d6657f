#include "../../../domain/forms.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/reconciliation/amendment.h"
#include "evidenced/synthesis/domain/results/form_study.h"

static const char questions[] =
    "[{'id':'registration','kind':'text'},"
    "{'id':'design','kind':'choice','measures':'design','options':[{'id':'parallel','label':'P'},{'id':'cluster','"
    "label':'C'}]},"
    "{'id':'bias','kind':'choice','measures':'biasDomain','options':[{'id':'low','label':'Low'},{'id':'high','label':'"
    "High'}]},"
    "{'id':'a','kind':'unit','measures':'arm'},{'id':'c','unit':'a','kind':'boolean','measures':'control'},"
    "{'id':'dose','unit':'a','kind':'text'},"
    "{'id':'size','unit':'a','kind':'integer','measures':'participants'},"
    "{'id':'o','kind':'unit','measures':'outcome'},{'id':'unit','unit':'o','kind':'text','measures':'scale'},"
    "{'id':'t','unit':'o','kind':'text','measures':'time'},{'id':'r','unit':'o','kind':'unit'},"
    "{'id':'of','unit':'r','kind':'reference','target':'a','measures':'arm'},"
    "{'id':'n','unit':'r','kind':'integer','measures':'participants'},"
    "{'id':'e','unit':'r','kind':'integer','measures':'events'}]";

/* Death has the arms T, U and C. Pain has T and C, and T's own n. */
static const char extracted[] =
    "{'design':'parallel','bias':'low','a=1':'T','a=1/c':false,'a=1/size':50,'a=2':'C','a=2/c':true,'a=2/size':50,"
    "'a=3':'U','a=3/c':false,'a=3/size':50,'o=4':'Death','o=4/t':'1 year','o=5':'Pain','o=5/t':'1 year',"
    "'o=4/r=11':'R','o=4/r=11/of':['1'],'o=4/r=11/e':1,'o=4/r=12':'R','o=4/r=12/of':['2'],'o=4/r=12/e':2,"
    "'o=4/r=13':'R','o=4/r=13/of':['3'],'o=4/r=13/e':3,"
    "'o=5/r=21':'R','o=5/r=21/of':['1'],'o=5/r=21/e':4,'o=5/r=21/n':40,"
    "'o=5/r=22':'R','o=5/r=22/of':['2'],'o=5/r=22/e':5}";

static const struct evd_annotation_revision *revision_of(const char *key, json_t *value) {
    struct place place = place_of(key);
    const struct evd_annotation_revision revision = {
        .question = place.question, .path = {place.path, place.path_count}, .value = *value_of(value)};
    return evd_arena_copy(&arena, &revision, sizeof revision);
}

/* The extraction with these changes, in which null withdraws. */
static struct evd_candidate candidate_with(const char *changes) {
    json_t *object = quoted(extracted), *changed = quoted(changes), *value;
    const char *key;
    ck_assert_int_eq(json_object_update(object, changed), 0);
    struct evd_candidate candidate = {
        .form_version_seq = 1,
        .revisions = EVD_NEW_ARRAY(&arena, const struct evd_annotation_revision *, json_object_size(object))};
    json_object_foreach(object, key, value) {
        if (!json_is_null(value)) candidate.revisions[candidate.count++] = revision_of(key, value);
    }
    json_decref(changed);
    json_decref(object);
    return candidate;
}

/* The only candidate's answers under the comparison's ids, except that 1 event is corrected to 7. */
static struct evd_revision_list gold_of(struct evd_comparison *comparison) {
    struct evd_errors errors;
    evd_errors_init(&errors, &arena);
    evd_compare(comparison, NULL, &errors);
    const struct evd_annotation_revision **revisions =
        EVD_NEW_ARRAY(&arena, const struct evd_annotation_revision *, comparison->row_count);
    for (size_t i = 0; i < comparison->row_count; i++) {
        const struct evd_answer *answer = comparison->rows[i].first;
        struct evd_annotation_revision revision = {.question = answer->question, .value = *answer->value};
        revision.path.count = answer->path_count;
        if (answer->path_count > 0)
            revision.path.items = evd_arena_copy(&arena, answer->path, answer->path_count * sizeof *answer->path);
        if (revision.value.kind == EVD_ANSWER_INTEGER && revision.value.integer == 1) revision.value.integer = 7;
        revisions[i] = evd_arena_copy(&arena, &revision, sizeof revision);
    }
    return (struct evd_revision_list){revisions, comparison->row_count};
}

static struct evd_elements elements_of(const struct evd_dataset *dataset, struct evd_revision_list answers) {
    struct evd_dataset_session *session = EVD_NEW(&arena, struct evd_dataset_session);
    ck_assert(evd_dataset_arrange(dataset, answers.items, answers.count, &arena, session));
    return evd_elements_of(dataset, session, &arena);
}

/* The rows that are still analysed, as `outcome arm; `, and then `bias` if the judgement is. */
static const char *analysed_after(const char *changes, bool is_alone) {
    const struct evd_form_version *version = form_of(questions);
    struct evd_result_form form = {.definition = evd_definition_compile(version, &arena)};
    evd_dataset_init(&form.dataset, &arena);
    ck_assert(evd_dataset_add(&form.dataset, version));
    form.effects = evd_effect_form_of(form.definition, &arena);
    form.bias = evd_bias_form_of(form.definition, &arena);

    struct evd_candidate then = candidate_with("{}"), now = candidate_with(changes);
    struct evd_comparison compared = {
        .definition = form.definition, .pinned = form.definition, .candidates = &then, .candidate_count = 1};
    struct evd_revision_list gold = gold_of(&compared), amended;
    ck_assert(evd_gold_amend(gold, &compared, &now, &arena, &amended));
    const struct evd_gold_snapshot snapshot = {0};
    struct evd_result_study study = {.gold = &snapshot, .elements = elements_of(&form.dataset, gold)};
    const struct evd_elements changed = elements_of(&form.dataset, amended);
    struct evd_waiting *waiting = evd_waiting_new(&form.effects, &form.bias, &study.elements, &arena);
    evd_waiting_add(waiting, &changed, is_alone, &arena);
    study.waiting = waiting;
    evd_result_study_tabulate(&study, &form, EVD_GOLD_OUTDATED, &arena);

    const char *rows = "";
    for (size_t i = 0; i < study.effects.effect_count; i++) {
        const struct evd_result_subject *subject = &study.effects.effects[i].treatment->subject;
        rows = evd_text_print(&arena, "%s" EVD_TEXT_FMT " " EVD_TEXT_FMT "; ", rows, EVD_TEXT_ARG(subject->outcome),
                              EVD_TEXT_ARG(subject->arm))
                   .bytes;
    }
    for (size_t i = 0; i < study.effects.omission_count; i++)
        ck_assert_str_eq(evd_omission_code(study.effects.omissions[i].reason), "outdated");
    return evd_text_print(&arena, "%s%s", rows, study.bias_rows[0].is_complete ? "bias" : "").bytes;
}

#define ALL "Death T; Death U; Pain T; bias"

static const struct {
    const char *changes, *analysed;
} cases[] = {
    /* Answers that no result reads. */
    {"{'registration':'NCT01234567'}", ALL},
    {"{'a=1/dose':'5 mg'}", ALL},
    {"{'o=6':'Stroke','o=6/r=31':'R','o=6/r=31/of':['1'],'o=6/r=31/e':9}", ALL},
    /* The reviewer takes over the final answer. */
    {"{'o=4/r=11/e':7}", ALL},
    /* A result's own numbers, and its control's. */
    {"{'o=4/r=11/e':8}", "Death U; Pain T; bias"},
    {"{'o=4/r=12/e':8}", "Pain T; bias"},
    {"{'o=5/r=22/n':30}", "Death T; Death U; bias"},
    {"{'o=4/r=13':null,'o=4/r=13/of':null,'o=4/r=13/e':null}", "Death T; Pain T; bias"},
    /* An arm's n counts only where a result has none of its own. */
    {"{'a=1/size':51}", "Death U; Pain T; bias"},
    {"{'a=3':'V'}", "Death T; Pain T; bias"},
    {"{'a=3/c':true}", "bias"},
    {"{'o=5/r=21/of':['3']}", "Death T; Death U; bias"},
    /* Another arm's result might be combined with those of its outcome. */
    {"{'o=5/r=23':'R','o=5/r=23/of':['3'],'o=5/r=23/e':6}", "Death T; Death U; bias"},
    /* The outcome's settings, and the study's. */
    {"{'o=5':'Ache'}", "Death T; Death U; bias"},
    {"{'o=5/t':'2 years'}", "Death T; Death U; bias"},
    {"{'o=5/unit':'VAS'}", "Death T; Death U; bias"},
    {"{'design':'cluster'}", "bias"},
    {"{'design':null}", ALL},
    {"{'bias':'high'}", "Death T; Death U; Pain T; "},
};

START_TEST(only_the_results_that_a_change_affects_wait) {
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        begin();
        const char *analysed = analysed_after(cases[i].changes, true);
        ck_assert_msg(strcmp(analysed, cases[i].analysed) == 0, "%s leaves %s", cases[i].changes, analysed);
        end();
    }
}
END_TEST

START_TEST(beside_a_colleague_every_change_of_design_waits) {
    begin();
    ck_assert_str_eq(analysed_after("{'design':null}", false), "bias");
    end();
}
END_TEST

START_TEST(the_effect_of_a_change_is_unknown_in_an_instance_that_the_gold_left_out) {
    begin();
    const struct evd_definition *definition = evd_definition_compile(form_of(questions), &arena);
    struct evd_candidate then = candidate_with("{}"), now = candidate_with("{'o=4/r=11/e':8}");
    struct evd_comparison compared = {
        .definition = definition, .pinned = definition, .candidates = &then, .candidate_count = 1};
    struct evd_revision_list gold = gold_of(&compared), amended;
    gold.count = 0;
    ck_assert(!evd_gold_amend(gold, &compared, &now, &arena, &amended));
    end();
}
END_TEST

EVD_TEST_MAIN("domain: waiting results", only_the_results_that_a_change_affects_wait,
              beside_a_colleague_every_change_of_design_waits,
              the_effect_of_a_change_is_unknown_in_an_instance_that_the_gold_left_out)
