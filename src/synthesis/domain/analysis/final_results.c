#include "evidenced/synthesis/domain/analysis/final_results.h"

#include "evidenced/base/array.h"
#include "evidenced/records/keys.h"
#include "evidenced/synthesis/domain/analysis/study_summary.h"
#include "evidenced/synthesis/domain/results/printed_result.h"
#include "synthesis/domain/results/arm_results.h"
#include "synthesis/domain/results/reported.h"

#include <math.h>

static struct evd_text keep(struct evd_arena *arena, struct evd_text text) {
    if (text.size_bytes == 0) return (struct evd_text){0};
    return evd_text_copy(arena, evd_text_cut(text, EVD_LIMIT_RESULT_NAME_BYTES));
}

/* "Drug: 12/100", "Drug v Placebo: HR 0.80" */
static struct evd_text numbers_of(const struct evd_result *result, struct evd_arena *scratch) {
    const struct evd_text comparator = evd_result_reported(result, EVD_MEASURE_COMPARATOR);
    struct evd_text arms = evd_text_cut(result->subject.arm, EVD_LIMIT_NAME_BYTES);
    if (comparator.size_bytes > 0)
        arms = evd_names_join(arms.size_bytes > 0 ? arms : EVD_TEXT("Unnamed arm"), " v ",
                              evd_text_cut(comparator, EVD_LIMIT_NAME_BYTES), scratch);
    arms = evd_names_join(arms, ", ", result->description, scratch);
    return evd_names_join(arms, ": ", evd_result_printed(result, scratch), scratch);
}

/* An arm's second value for one outcome and time starts another group, so that a group counts nobody twice. */
static evd_uuid group_of(const struct evd_found_result *found, struct evd_uuid_map *repeats) {
    const size_t kind[] = {found->result.type, found->arm == NULL ? found->order : SIZE_MAX};
    const struct evd_text parts[] = {{(const char *)kind, sizeof kind}, found->key, found->result.point_time};
    const evd_uuid subject = evd_uuid_derive("finalResult", parts, EVD_COUNT_OF(parts)),
                   of_arm = evd_made_id("finalResultOfArm", subject, evd_uuid_nil(), (uintptr_t)found->arm);
    size_t *count = EVD_UUID_MAP_ENSURE(repeats, of_arm, size_t);
    return evd_made_id("finalResultGroup", subject, evd_uuid_nil(), (*count)++);
}

static struct evd_final_result copy_result(struct evd_arena *arena, const struct evd_result *from,
                                           struct evd_arena *scratch) {
    const double participants = evd_result_number(evd_result_reported(from, EVD_MEASURE_PARTICIPANTS), scratch);
    return (struct evd_final_result){
        .outcome = keep(arena, from->subject.outcome),
        .outcome_id = from->subject.outcome_id,
        .time = keep(arena, from->subject.time),
        .subgroup = keep(arena, from->subject.subgroup),
        .unit = keep(arena, evd_result_reported(from, EVD_MEASURE_SCALE)),
        .design = keep(arena, evd_result_reported(from, EVD_MEASURE_DESIGN)),
        .adjusted_for = keep(arena, evd_result_reported(from, EVD_MEASURE_ADJUSTED_FOR)),
        .numbers = keep(arena, numbers_of(from, scratch)),
        .participants = participants >= 1 && participants <= 1e12 ? llround(participants) : 0,
        .is_eventless = evd_text_equal(evd_result_reported(from, EVD_MEASURE_EVENTS), EVD_TEXT("0")),
        .type = from->type,
        .is_change = evd_text_equal(evd_result_reported(from, EVD_MEASURE_SCORE), EVD_TEXT("change"))};
}

static bool has_final_results(const struct evd_result_form *form, const struct evd_result_study *study) {
    return study->is_included && form->effects.has_results && study->reason == EVD_NOT_OMITTED &&
           !evd_reported_is_superseded(form->definition, &study->elements);
}

const struct evd_final_study *evd_final_study_of(const struct evd_result_form *form,
                                                 const struct evd_result_study *study, struct evd_arena *arena,
                                                 struct evd_arena *scratch) {
    struct evd_final_study *copy = EVD_NEW(arena, struct evd_final_study);
    if (!has_final_results(form, study)) return copy;
    struct evd_found_result *found;
    const size_t count = evd_arm_results_find(&form->effects, &study->elements, scratch, &found);
    *copy = (struct evd_final_study){.id = study->labelled->id,
                                     .form = form->id,
                                     .label = keep(arena, study->labelled->label),
                                     .results = EVD_NEW_ARRAY(arena, struct evd_final_result, count),
                                     .result_count = count};
    struct evd_uuid_map repeats;
    evd_uuid_map_init(&repeats, scratch, count);
    for (size_t i = 0; i < count; i++) {
        if (found[i].result.value.size_bytes == 0) continue;
        copy->results[i] = copy_result(arena, &found[i].result, scratch);
        copy->results[i].is_of_control = found[i].arm != NULL && evd_element_is_control(found[i].arm);
        copy->results[i].group = group_of(&found[i], &repeats);
    }
    return copy;
}

static void own(struct evd_final_results *finals, struct evd_text *text) {
    *text = keep(finals->arena, *text);
    finals->size_bytes += text->size_bytes;
}

void evd_final_results_append(struct evd_final_results *finals, const struct evd_final_study *study) {
    if (study->result_count == 0) return;
    if (finals->result_count + study->result_count > EVD_MOST_ANALYSED_ITEMS ||
        finals->size_bytes > EVD_MOST_FINAL_RESULT_BYTES) {
        finals->unread_studies++;
        return;
    }
    struct evd_final_study *copy = evd_arena_copy(finals->arena, study, sizeof *study);
    copy->results = evd_arena_copy(finals->arena, study->results, study->result_count * sizeof *study->results);
    own(finals, &copy->label);
    for (struct evd_final_result *each = copy->results; each < copy->results + copy->result_count; each++) {
        struct evd_text *texts[] = {&each->outcome, &each->time,         &each->subgroup, &each->unit,
                                    &each->design,  &each->adjusted_for, &each->numbers};
        for (size_t i = 0; i < EVD_COUNT_OF(texts); i++)
            own(finals, texts[i]);
    }
    *(finals->last_study == NULL ? &finals->studies : &finals->last_study->next) = copy;
    finals->last_study = copy;
    finals->result_count += copy->result_count;
}
