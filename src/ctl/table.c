#include "verb.h"

#include "evidenced/base/array.h"

const struct evd_ctl_option_row evd_ctl_options[EVD_CTL_OPTION_COUNT] = {
#define EVD_CTL_OPTION(id, name_, letter_, value_, kind_, least_, most_, words_, variable_, meaning_)                  \
    {.name = (name_),                                                                                                  \
     .value = (value_),                                                                                                \
     .words = (words_),                                                                                                \
     .variable = (variable_),                                                                                          \
     .meaning = (meaning_),                                                                                            \
     .letter = (letter_),                                                                                              \
     .kind = EVD_CTL_KIND_##kind_,                                                                                     \
     .least = (least_),                                                                                                \
     .most = (most_)},
#include "options.def"
};

const struct evd_ctl_row evd_ctl_table[] = {
#define EVD_CTL_FAMILY(title)  {.family = (title)},
#define EVD_CTL_VERB(constant) {.verb = &evd_ctl_verb_##constant},
#include "table.def"
};

const size_t evd_ctl_table_count = EVD_COUNT_OF(evd_ctl_table);

const struct evd_ctl_exit_row evd_ctl_exits[] = {
#define EVD_CTL_EXIT(id, status, meaning) {(status), (meaning)},
#include "exits.def"
};

const size_t evd_ctl_exit_count = EVD_COUNT_OF(evd_ctl_exits);

const struct evd_ctl_path_row evd_ctl_paths[EVD_CTL_PATH_COUNT] = {
#define EVD_CTL_PATH(id, name, method, path, body, answer)                                                             \
    {(name), (method), (path), EVD_CTL_BODY_##body, EVD_CTL_ANSWER_##answer},
#include "paths.def"
};

#define ID_OPTIONS (EVD_CTL_TAKES(FORM) | EVD_CTL_TAKES(PROFILE) | EVD_CTL_TAKES(STAGE_ID))

enum evd_ctl_option evd_ctl_verb_id_option(const struct evd_ctl_verb *verb) {
    static const enum evd_ctl_option ids[] = {EVD_CTL_OPTION_FORM, EVD_CTL_OPTION_PROFILE, EVD_CTL_OPTION_FROM_STAGE,
                                              EVD_CTL_OPTION_TO_STAGE};
    for (size_t i = 0; i < EVD_COUNT_OF(ids); i++)
        if ((verb->needs >> ids[i] & 1) != 0) return ids[i];
    evd_ctl_option_set optional = verb->most > 0 ? 0 : verb->takes & ID_OPTIONS;
    if (optional == EVD_CTL_TAKES(FORM)) return EVD_CTL_OPTION_FORM;
    if (optional == EVD_CTL_TAKES(PROFILE)) return EVD_CTL_OPTION_PROFILE;
    if (optional == EVD_CTL_TAKES(STAGE_ID)) return EVD_CTL_OPTION_STAGE_ID;
    return EVD_CTL_OPTION_COUNT;
}

static bool first_operand_is(const struct evd_ctl_verb *verb, const char *name) {
    return strcspn(verb->operands, " ") == strlen(name) && strncmp(verb->operands, name, strlen(name)) == 0;
}

evd_ctl_option_set evd_ctl_verb_id_aliases(const struct evd_ctl_verb *verb) {
    if (first_operand_is(verb, "SCOPE")) return ID_OPTIONS;
    if (first_operand_is(verb, "FORM")) return EVD_CTL_TAKES(FORM);
    if (first_operand_is(verb, "PROFILE")) return EVD_CTL_TAKES(PROFILE);
    bool needs_stage = (verb->needs & (EVD_CTL_TAKES(FROM_STAGE) | EVD_CTL_TAKES(TO_STAGE))) != 0;
    return needs_stage || first_operand_is(verb, "STAGE") ? EVD_CTL_TAKES(STAGE_ID) : 0;
}

evd_ctl_option_set evd_ctl_verb_options(const struct evd_ctl_verb *verb) {
    return verb->takes | evd_ctl_verb_id_aliases(verb);
}

bool evd_ctl_verb_takes(const struct evd_ctl_verb *verb, enum evd_ctl_option option) {
    return option == EVD_CTL_OPTION_HELP || (evd_ctl_verb_options(verb) >> option & 1) != 0;
}

bool evd_ctl_verb_begins_with(const struct evd_ctl_verb *verb, const char *word) {
    size_t size = strlen(word);
    return strncmp(verb->name, word, size) == 0 && (verb->name[size] == ' ' || verb->name[size] == '\0');
}
