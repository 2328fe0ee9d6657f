/*
 * Forms. Publishing a file is up to three kinds of command in a row, each under a key of its own derived from the
 * run's; so a run that broke in the middle is repeated whole with --key, and goes on where it stopped.
 */
#include "definition.h"
#include "evidenced/base/array.h"
#include "form_file.h"

#include "evidenced/base/limits.h"

#include <unistd.h>

#define FORM_IN_FILE                                                                                                   \
    "FILE, - for standard input, is JSON: {\"name\", \"capacity\": {\"target\"}, \"questions\": [...]}, as the API "   \
    "takes it; examples/form.json is one."

static enum evd_ctl_exit create_from_file(struct evd_ctl *ctl, struct evd_ctl_answer *ret_answer) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_CREATE_FORM, NULL, NULL);
    call.content_type = "application/json";
    enum evd_ctl_exit status = evd_ctl_form_file_read(ctl, ctl->operands[0], &call.body);
    return status == EVD_CTL_DONE ? evd_ctl_ask(ctl, &call, ret_answer) : status;
}

static enum evd_ctl_exit create(struct evd_ctl *ctl) {
    struct evd_ctl_answer answer;
    enum evd_ctl_exit status = create_from_file(ctl, &answer);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &answer)) evd_ctl_print_line(evd_ctl_member(answer.json, "id"));
    evd_ctl_answer_done(&answer);
    return EVD_CTL_DONE;
}

const struct evd_ctl_verb evd_ctl_verb_form_create = {
    .name = "form create",
    .operands = "FILE",
    .operand = EVD_CTL_OPERAND_FILE,
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_CHANGING | EVD_CTL_TAKES(PROJECT),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Create a form that is not published yet, and print its id.",
    .details = FORM_IN_FILE,
    .example = "FORM=$(evidencectl form create form.json)",
    .run = create,
};

/* Publishing. */

static void print_made(const char *what, const char *id) {
    (void)printf("%-13s", what); /* as wide as `formVersion` and two spaces */
    evd_ctl_print_line(id);
}

static enum evd_ctl_exit create_stages(struct evd_ctl *ctl, const char *form) {
    const char *name;
    for (size_t i = 0; (name = evd_ctl_value_at(ctl, EVD_CTL_OPTION_STAGE, i)) != NULL; i++) {
        const char *step = evd_text_print(&ctl->arena, "stage %zu", i).bytes;
        struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_CREATE_STAGE, NULL, step);
        struct evd_ctl_answer answer;
        enum evd_ctl_exit status =
            evd_ctl_send(ctl, &call, json_pack("{s:s, s:s}", "name", name, "formId", form), &answer);
        if (status != EVD_CTL_DONE) return status;
        if (!evd_ctl_print_json(ctl, &answer)) print_made("stage", evd_ctl_member(answer.json, "id"));
        evd_ctl_answer_done(&answer);
    }
    return EVD_CTL_DONE;
}

/* The form's version to build on, and which version of it is published already, 0: none. */
static enum evd_ctl_exit look_up(struct evd_ctl *ctl, const char *form, json_int_t *ret_version,
                                 json_int_t *ret_published) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_GET_FORM, form, NULL);
    struct evd_ctl_answer answer;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &answer);
    if (status != EVD_CTL_DONE) return status;
    *ret_version = json_integer_value(json_object_get(answer.json, "version"));
    *ret_published = json_integer_value(json_object_get(answer.json, "publishedVersion"));
    evd_ctl_answer_done(&answer);
    return EVD_CTL_DONE;
}

static enum evd_ctl_exit publish(struct evd_ctl *ctl, const char *form, json_int_t version) {
    return evd_ctl_publish(ctl, EVD_CTL_PATH_PUBLISH_FORM, form, version, "formVersion");
}

/* Each stage that is created here raises the form's version by one. */
static enum evd_ctl_exit publish_existing(struct evd_ctl *ctl, const char *form) {
    json_int_t version = 0;
    enum evd_ctl_exit status = evd_ctl_publication_base(ctl, EVD_CTL_PATH_GET_FORM, form, &version);
    if (status == EVD_CTL_DONE) status = create_stages(ctl, form);
    for (size_t i = 0; evd_ctl_value_at(ctl, EVD_CTL_OPTION_STAGE, i) != NULL; i++)
        version++;
    return status == EVD_CTL_DONE ? publish(ctl, form, version) : status;
}

/* A form made here that is published already was published by an earlier try with the same key. */
static enum evd_ctl_exit publish_file(struct evd_ctl *ctl) {
    struct evd_ctl_answer created;
    json_int_t version = 0, published = 0;
    enum evd_ctl_exit status = create_from_file(ctl, &created);
    if (status != EVD_CTL_DONE) return status;
    const char *form = evd_text_print(&ctl->arena, "%s", evd_ctl_member(created.json, "id")).bytes;
    if (!evd_ctl_print_json(ctl, &created)) print_made("form", form);
    evd_ctl_answer_done(&created);
    status = create_stages(ctl, form);
    if (status == EVD_CTL_DONE) status = look_up(ctl, form, &version, &published);
    if (status == EVD_CTL_DONE && published == 0)
        status = publish(ctl, form, version);
    else if (status == EVD_CTL_DONE && !evd_ctl_has(ctl, EVD_CTL_OPTION_JSON))
        print_made("formVersion", evd_text_print(&ctl->arena, "%lld", (long long)published).bytes);
    if (status != EVD_CTL_DONE) evd_ctl_add(ctl, "The form %s was created and is not published.", form);
    return status;
}

static enum evd_ctl_exit publish_either(struct evd_ctl *ctl) {
    /* A file may be named like an id. */
    const char *id = ctl->operand_count > 0 && access(ctl->operands[0], F_OK) != 0 ? evd_ctl_shift_id(ctl) : NULL;
    enum evd_ctl_exit status = id == NULL ? EVD_CTL_DONE : evd_ctl_give_id(ctl, EVD_CTL_OPTION_FORM, id);
    if (status != EVD_CTL_DONE) return status;
    const char *form = evd_ctl_id(ctl, EVD_CTL_OPTION_FORM);
    if ((form == NULL) == (ctl->operand_count == 0))
        return evd_ctl_misuse(ctl, "`form publish` takes FILE, or --form with the id of a form.");
    if (form == NULL && !evd_ctl_has(ctl, EVD_CTL_OPTION_STAGE))
        return evd_ctl_misuse(ctl, "A new form needs --stage with a name: reviewers reach it through a stage.");
    return form == NULL ? publish_file(ctl) : publish_existing(ctl, form);
}

const struct evd_ctl_verb evd_ctl_verb_form_publish = {
    .name = "form publish",
    .operands = "[FILE|FORM]",
    .operand = EVD_CTL_OPERAND_FILE,
    .most = 1,
    .takes = EVD_CTL_CHANGING | EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(FORM) | EVD_CTL_TAKES(STAGE) |
             EVD_CTL_TAKES(BASE_VERSION) | EVD_CTL_POLICY_OPTIONS | EVD_CTL_TAKES(PREVIEW_DIGEST) |
             EVD_CTL_TAKES(MAP_OPTION) | EVD_CTL_TAKES(CORRECT_UNIT),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Create a form from FILE, with its stages, and publish it; or publish an existing FORM.",
    .details = "A new stage follows the last screening. To publish a later version, use `form edit`, and then give "
               "FORM with --base or --preview-digest. An "
               "interrupted run resumes when it is repeated with the --key that it prints. " FORM_IN_FILE,
    .example = "evidencectl form publish form.json --stage 'Full text'",
    .run = publish_either,
};

/* Looking. */

static enum evd_ctl_exit list(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {{"FORM", "id"},
                                                    {"VERSION", "version"},
                                                    {"PUBLISHED", "publishedVersion"},
                                                    {"TARGET", "capacity.target"},
                                                    {"CAP", "capacity.cap"},
                                                    {"NAME", "name"}};
    return evd_ctl_list(ctl, EVD_CTL_PATH_LIST_FORMS, NULL, columns, EVD_COUNT_OF(columns));
}

const struct evd_ctl_verb evd_ctl_verb_form_list = {
    .name = "form list",
    .operands = "",
    .takes = EVD_CTL_READING | EVD_CTL_TAKES(PROJECT),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "List a project's forms.",
    .run = list,
};

static enum evd_ctl_exit show(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {{"QUESTION", "id"},
                                                    {"KIND", "kind"},
                                                    {"REQUIRED", "required"},
                                                    {"UNDER", "parent.questionId"},
                                                    {"LABEL", "label"}};
    const char *form = evd_ctl_canonical_id(ctl, ctl->operands[0]);
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_GET_FORM, form, NULL);
    struct evd_ctl_answer answer;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &answer);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &answer)) {
        const json_t *questions = json_object_get(answer.json, "draft");
        evd_ctl_show_object(ctl, answer.json, (const char *[]){"draft", NULL});
        if (json_array_size(questions) > 0) (void)fputc('\n', stdout);
        evd_ctl_show_table(ctl, questions, columns, EVD_COUNT_OF(columns));
    }
    evd_ctl_answer_done(&answer);
    return EVD_CTL_DONE;
}

const struct evd_ctl_verb evd_ctl_verb_form_show = {
    .name = "form show",
    .operands = "FORM",
    .operand = EVD_CTL_OPERAND_ID,
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_READING | EVD_CTL_TAKES(PROJECT),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Show a form and its questions.",
    .run = show,
};
