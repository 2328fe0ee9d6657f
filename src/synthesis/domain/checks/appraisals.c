#include "synthesis/domain/checks/appraisals.h"

#include "evidenced/synthesis/domain/appraisal/shipped.h"
#include "evidenced/synthesis/domain/identity/gold.h"
#include "synthesis/domain/checks/detail.h"

/* The nearest answer to the form's question on the design. May be empty. */
static struct evd_text design_of(const struct evd_element *element) {
    for (; element != NULL; element = element->parent)
        for (size_t i = 0; i < element->answer_count; i++) {
            const struct evd_dataset_answer *answer = &element->answers[i];
            if (answer->question->measure == EVD_MEASURE_DESIGN && answer->revision->value.kind == EVD_ANSWER_TEXT)
                return answer->revision->value.text;
        }
    return EVD_TEXT("");
}

static bool is_judged_with(const struct evd_catalogue_tool *shipped, const struct evd_result_form *form,
                           const struct evd_result_study *study, const struct evd_tool_catalogue *catalogue) {
    for (const struct evd_bias_row *row = study->bias_rows; row < study->bias_rows + study->bias_count; row++)
        if (row->is_complete && evd_tool_origin(&form->bias.tools[row->tool], catalogue) == shipped) return true;
    return false;
}

void evd_check_variants(struct evd_checks *checks, const struct evd_result_form *form,
                        const struct evd_result_study *study) {
    struct evd_tool_catalogue catalogue = {0};
    for (const struct evd_bias_row *row = study->bias_rows; row < study->bias_rows + study->bias_count; row++) {
        if (!row->is_complete) continue;
        const struct evd_text design = design_of(&study->elements.items[row->element]);
        /* Only these have variants, and the catalogue is too large to load for every study. */
        if (!evd_text_equal(design, EVD_TEXT("cluster")) && !evd_text_equal(design, EVD_TEXT("crossover"))) continue;
        if (catalogue.tools.count == 0) catalogue = evd_tool_catalogue_load(checks->scratch);
        const struct evd_catalogue_tool *variant =
            evd_tool_missed_variant(&form->bias.tools[row->tool], design, &catalogue);
        if (variant == NULL || is_judged_with(variant, form, study, &catalogue)) continue;
        const struct evd_text detail = evd_text_print(checks->scratch, "Their design needs “" EVD_TEXT_FMT "”.",
                                                      EVD_TEXT_ARG(variant->tool->name));
        evd_checklist_add(checks->checklist, (struct evd_checklist_case){.kind = EVD_CHECKLIST_MISSING_DOMAIN,
                                                                         .form = form->id,
                                                                         .study = study->labelled->id,
                                                                         .subjects = evd_checklist_fact(variant->id),
                                                                         .detail = detail});
        return;
    }
}

/* Judgements of one level differ only by the tool's words. 0: no risk is stated. The console has the same table. */
static const int levels[EVD_JUDGEMENTS] = {
    [EVD_JUDGEMENT_LOW] = 1,      [EVD_JUDGEMENT_SOME_CONCERNS] = 2,  [EVD_JUDGEMENT_UNCLEAR] = 2,
    [EVD_JUDGEMENT_MODERATE] = 2, [EVD_JUDGEMENT_NO_INFORMATION] = 2, [EVD_JUDGEMENT_HIGH] = 3,
    [EVD_JUDGEMENT_SERIOUS] = 3,  [EVD_JUDGEMENT_CRITICAL] = 4};

void evd_check_overall_bias(struct evd_checks *checks, const struct evd_result_form *form,
                            const struct evd_result_study *study) {
    for (const struct evd_bias_row *row = study->bias_rows; row < study->bias_rows + study->bias_count; row++) {
        const struct evd_bias_tool *tool = &form->bias.tools[row->tool];
        if (!tool->has_overall || tool->has_cut_offs || !evd_bias_has_domains(tool)) continue;
        const size_t overall = tool->count - 1;
        size_t worst = overall;
        for (size_t i = 0; i < overall; i++)
            if (levels[row->judgements[i]] > levels[row->judgements[worst]]) worst = i;
        if (worst == overall || levels[row->judgements[overall]] == 0) continue;
        const struct evd_element *element = &study->elements.items[row->element];
        const struct evd_text mild = evd_bias_cell(row, overall), severe = evd_bias_cell(row, worst),
                              domain = evd_detail_shortened(tool->columns[worst]->label, checks->scratch);
        struct evd_checklist_case observed = {
            .kind = EVD_CHECKLIST_MILD_OVERALL,
            .form = form->id,
            .study = study->labelled->id,
            .subjects = evd_checklist_fact(tool->columns[overall]->id),
            .outcome = evd_detail_outcome(element),
            .detail = evd_text_print(checks->scratch,
                                     EVD_TEXT_FMT "%s“" EVD_TEXT_FMT "” overall, but “" EVD_TEXT_FMT
                                                  "” for “" EVD_TEXT_FMT "”.",
                                     EVD_TEXT_ARG(row->name), row->name.size_bytes > 0 ? ": " : "", EVD_TEXT_ARG(mild),
                                     EVD_TEXT_ARG(severe), EVD_TEXT_ARG(domain))};
        if (element->identity != NULL) evd_checklist_add_id(&observed.subjects, element->identity->key);
        evd_checklist_add_number(&observed.facts, "overall", levels[row->judgements[overall]]);
        evd_checklist_add_number(&observed.facts, "worst", levels[row->judgements[worst]]);
        evd_checklist_add(checks->checklist, observed);
    }
}
