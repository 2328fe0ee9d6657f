#include "evidenced/synthesis/domain/amendments/question_names.h"

#include "evidenced/domain/identity/glossary.h"
#include "evidenced/synthesis/domain/wording/names.h"
#include "synthesis/domain/analysis/form_questions.h"
#include "synthesis/domain/selection/moderators.h"

enum { EXPECTED_LABELS = 256 };

void evd_question_names_init(struct evd_question_names *names, struct evd_arena *arena) {
    evd_uuid_map_init(&names->labels, arena, EXPECTED_LABELS);
}

static void add_label(struct evd_question_names *names, evd_uuid id, struct evd_text label) {
    const struct evd_text *known = evd_uuid_map_get(&names->labels, id);
    label = evd_text_cut(label, EVD_LIMIT_NAME_BYTES);
    if (known != NULL && evd_text_equal(*known, label)) return;
    label = evd_text_copy(names->labels.arena, label);
    evd_uuid_map_put(&names->labels, id, evd_arena_copy(names->labels.arena, &label, sizeof label));
}

static void add_totals(struct evd_question_names *names, evd_uuid form, const struct evd_question *question,
                       struct evd_arena *scratch) {
    for (size_t i = 0; i < EVD_TOTALS_OF_TOOL; i++) {
        const struct evd_moderator_question total =
            evd_appraisal_total_of(question->tool_id, question->tool->name, i, scratch);
        add_label(names, evd_glossary_id(form, total.id, EVD_TEXT("")), total.label);
    }
}

void evd_question_names_add(struct evd_question_names *names, const struct evd_form_version *version,
                            struct evd_arena *scratch) {
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i];
        if (question->tool != NULL) add_totals(names, version->form, question, scratch);
        if (!evd_question_may_moderate(question)) continue;
        add_label(names, evd_glossary_id(version->form, question->id, EVD_TEXT("")), question->label);
        for (size_t at = 0; at < question->options.count; at++)
            add_label(names, evd_glossary_id(version->form, question->id, question->options.items[at].id),
                      question->options.items[at].label);
    }
}

static const struct evd_text *find(const struct evd_question_names *names, evd_uuid form, struct evd_text question,
                                   struct evd_text option) {
    return names == NULL ? NULL : evd_uuid_map_get(&names->labels, evd_glossary_id(form, question, option));
}

static struct evd_text quoted(struct evd_text label, struct evd_arena *arena) {
    return evd_text_print(arena, "“%s”", evd_meta_name(label, "", arena));
}

struct evd_text evd_question_name(const struct evd_question_names *names,
                                  const struct evd_analysis_definition *definition, struct evd_text question,
                                  struct evd_arena *arena) {
    if (evd_text_equal(question, evd_year_moderator.id)) return quoted(evd_year_moderator.label, arena);
    const bool is_total = evd_moderator_source_of(question) == EVD_MODERATOR_OF_APPRAISAL;
    const struct evd_text *label =
        find(names, is_total ? definition->bias_form : definition->form, question, EVD_TEXT(""));
    return quoted(label != NULL ? *label : question, arena);
}

struct evd_text evd_question_option_name(const struct evd_question_names *names, evd_uuid form,
                                         struct evd_text question, struct evd_text option, struct evd_arena *arena) {
    const struct evd_text *label = find(names, form, question, option);
    if (label == NULL && evd_text_equal(option, EVD_TEXT("true"))) option = EVD_TEXT("Yes");
    if (label == NULL && evd_text_equal(option, EVD_TEXT("false"))) option = EVD_TEXT("No");
    return quoted(label != NULL ? *label : option, arena);
}
