#include "evidenced/synthesis/domain/checks/other_forms.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/analysis/plan.h"

#include <assert.h>

struct evd_other_form_study {
    struct evd_other_form_study *next;
    evd_uuid id, form_id;
    struct evd_text form;
    bool fits[EVD_LIMIT_ANALYSES];
};

/* An estimate may be reversed, or name no arms. */
static bool may_be_of(const struct evd_analysis_definition *definition, struct evd_text arm_is,
                      struct evd_text comparator_is, const struct evd_result *result) {
    return definition->intervention.size_bytes == 0 || result->subject.arm.size_bytes == 0 ||
           evd_text_equal(arm_is, definition->intervention) || evd_text_equal(comparator_is, definition->intervention);
}

static struct evd_other_form_study *add_study(struct evd_checks *checks, evd_uuid form_id, struct evd_text form,
                                              evd_uuid id) {
    struct evd_other_form_study *study = EVD_NEW(checks->arena, struct evd_other_form_study);
    *study = (struct evd_other_form_study){
        .next = checks->in_other_forms, .id = id, .form_id = form_id, .form = evd_text_copy(checks->arena, form)};
    return checks->in_other_forms = study;
}

void evd_other_forms_add(struct evd_checks *checks, const struct evd_analysed *analysed,
                         const struct evd_result_form *form, const struct evd_result_study *study) {
    struct evd_arena *scratch = checks->scratch;
    struct evd_other_form_study *own = NULL;
    for (size_t i = 0; i < study->effects.usable_count; i++) {
        const struct evd_result *result = study->effects.usable[i].result;
        const evd_uuid outcome = evd_term_of(result->subject.outcome, scratch).key;
        const struct evd_outcome_analysis *each = evd_uuid_map_get(&analysed->outcomes_of_other_forms, outcome);
        if (each == NULL || evd_uuid_map_get(&analysed->outcomes, outcome) != NULL) continue;
        const struct evd_text arm_is = evd_analysed_intervention(analysed, study, result->subject.arm, scratch),
                              comparator_is = evd_analysed_intervention(
                                  analysed, study, evd_result_reported(result, EVD_MEASURE_COMPARATOR), scratch);
        for (; each != NULL; each = each->next) {
            assert(each->at < EVD_LIMIT_ANALYSES);
            if (!may_be_of(each->definition, arm_is, comparator_is, result)) continue;
            if (own == NULL) own = add_study(checks, form->id, form->name, study->labelled->id);
            own->fits[each->at] = true;
        }
    }
}

void evd_other_forms_append(struct evd_checks *checks, const struct evd_other_form_study *study) {
    if (study == NULL) return;
    assert(study->next == NULL);
    memcpy(add_study(checks, study->form_id, study->form, study->id)->fits, study->fits, sizeof study->fits);
}

evd_uuid evd_other_forms_digest(const struct evd_checks *checks) {
    evd_uuid digest = evd_uuid_nil();
    for (const struct evd_other_form_study *study = checks->in_other_forms; study != NULL; study = study->next) {
        const struct evd_text parts[] = {evd_uuid_part(&digest),
                                         evd_uuid_part(&study->id),
                                         evd_uuid_part(&study->form_id),
                                         study->form,
                                         {(const char *)study->fits, sizeof study->fits}};
        digest = evd_uuid_derive("otherForms", parts, EVD_COUNT_OF(parts));
    }
    return digest;
}

void evd_other_forms_check(struct evd_checks *checks, size_t at, struct evd_text name,
                           const struct evd_analysis_result *result) {
    const struct evd_analysis_definition *definition = result->analysis->definition;
    struct evd_uuid_map settled;
    assert(at < EVD_LIMIT_ANALYSES);
    if (checks->in_other_forms == NULL) return;
    evd_uuid_map_init(&settled, checks->scratch, result->rows.count + definition->exclusions.count + 1);
    for (size_t i = 0; i < result->rows.count; i++)
        evd_uuid_map_put(&settled, result->rows.items[i].study, checks);
    for (size_t i = 0; i < definition->exclusions.count; i++)
        evd_uuid_map_put(&settled, definition->exclusions.items[i].study, checks);
    for (size_t i = 0; i < result->studies.count; i++)
        if (result->studies.items[i].excluded_reports.count > 0)
            evd_uuid_map_put(&settled, result->studies.items[i].id, checks);
    for (const struct evd_other_form_study *study = checks->in_other_forms; study != NULL; study = study->next) {
        if (!study->fits[at] || evd_uuid_map_get(&settled, study->id) != NULL) continue;
        const struct evd_text detail = evd_text_print(
            checks->scratch, "Reports this outcome in the form “" EVD_TEXT_FMT "”, which the analysis does not read.",
            EVD_TEXT_ARG(study->form));
        evd_checklist_add(checks->checklist, (struct evd_checklist_case){.kind = EVD_CHECKLIST_ANALYSIS,
                                                                         .form = definition->form,
                                                                         .analysis = result->analysis->id,
                                                                         .study = study->id,
                                                                         .cause = "otherForm",
                                                                         .subjects = study->form_id,
                                                                         .heading = name,
                                                                         .detail = detail});
    }
}
