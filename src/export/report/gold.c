/* A batch of a form's studies with their gold, usually in three store calls. */
#include "evidenced/workflow/gold_amendments.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/revisions.h"
#include "export/answers/export.h"
#include "export/report/parts.h"

#include <assert.h>

/* The size of answers is unknown until they are read, so a batch takes as many as would have filled the one before. */
enum { FEWEST_ANSWERS = 200, MOST_ANSWERS = 6000, BATCH_BYTES = 16 * EVD_MIB };

struct reading {
    struct evd_call *call;
    const struct evd_report_form *form;
    evd_stamp stamp;
    bool skips_tables;
    struct evd_result_study *studies;
    struct evd_answers *answers; /* by study */
    size_t count;
    int64_t answer_count;
};

static void read_heads(struct reading *reading, struct evd_gold_cursor cursor) {
    struct evd_call *call = reading->call;
    const struct evd_study_labels *all = &reading->form->studies;
    int64_t most_answers = cursor.most_answers == 0 ? FEWEST_ANSWERS : cursor.most_answers;
    for (; reading->count < call->page.limit && cursor.next + reading->count < all->count; reading->count++) {
        struct evd_result_study *study = &reading->studies[reading->count];
        study->labelled = &all->items[cursor.next + reading->count];
        study->reason = (enum evd_omission_reason)study->labelled->tag;
        study->is_included = study->reason == EVD_NOT_OMITTED || study->reason == EVD_OMITTED_NO_GOLD;
        if (study->reason != EVD_NOT_OMITTED) continue;
        const struct evd_report_gold *gold = evd_uuid_map_get(&reading->form->gold, study->labelled->id);
        assert(gold != NULL);
        if (reading->count > 0 && reading->answer_count + gold->answer_count > most_answers) break;
        reading->answer_count += gold->answer_count;
        EVD_WANT(call, STUDY, study->labelled->id, &study->study);
        EVD_WANT(call, GOLD_SNAPSHOT, gold->snapshot, &study->gold);
        EVD_WANT(call, PIN_MAP, gold->snapshot, &reading->answers[reading->count].map);
    }
    evd_reader_fetch(call);
}

/* Drops gold that was retracted or split, and unpacks the pins of the rest. False if it is damaged. */
static bool validate(const struct reading *reading, struct evd_result_study *study, struct evd_answers *answers) {
    const struct evd_result_form *form = &reading->form->results;
    const struct evd_gold_snapshot *gold = study->gold;
    if (study->study == NULL || gold == NULL) return false;
    bool is_retracted = gold->retraction.size_bytes > 0;
    if (is_retracted || evd_gold_is_split_at(reading->call, study->study, gold->base.id, reading->stamp)) {
        study->reason = is_retracted ? EVD_OMITTED_RETRACTED : EVD_OMITTED_SPLIT;
        study->gold = NULL;
        return true;
    }
    return gold->form_version > 0 && gold->base.stamp <= reading->stamp && gold->pin_count <= EVD_LIMIT_PINS &&
           evd_uuid_equal(gold->study, study->labelled->id) && evd_uuid_equal(gold->form, form->id) &&
           answers->map != NULL && evd_pins_unpack(answers->map->pins, &answers->pins) &&
           (int64_t)answers->pins.count == gold->pin_count;
}

/* Whether gold is split depends on its inputs. */
static void prefetch_inputs(const struct reading *reading) {
    const struct evd_form_session_version *input;
    for (const struct evd_result_study *each = reading->studies; each < reading->studies + reading->count; each++) {
        if (each->gold == NULL || each->study == NULL || each->study->event_count == 0) continue;
        for (size_t i = 0; i < each->gold->inputs.count && i < EVD_PREFETCHED_PEOPLE; i++)
            EVD_WANT(reading->call, FORM_SESSION_VERSION, each->gold->inputs.items[i], &input);
    }
    evd_reader_fetch(reading->call);
}

static void read_revisions(const struct reading *reading) {
    struct evd_revision_reads reads = {0};
    for (struct evd_answers *each = reading->answers; each < reading->answers + reading->count; each++) {
        each->revisions =
            EVD_NEW_ARRAY(evd_call_arena(reading->call), const struct evd_annotation_revision *, each->pins.count);
        for (size_t i = 0; i < each->pins.count; i++)
            evd_revision_want_pinned(reading->call, &reads, each->map, &each->pins.items[i], &each->revisions[i]);
    }
    evd_revisions_fetch(reading->call, &reads);
}

static bool arrange(const struct evd_dataset *dataset, const struct evd_answers *answers,
                    struct evd_result_study *study, struct evd_arena *arena) {
    struct evd_dataset_session *session = EVD_NEW(arena, struct evd_dataset_session);
    for (size_t i = 0; i < answers->pins.count; i++)
        if (!evd_export_is_intact(answers->revisions[i], &answers->pins.items[i])) return false;
    if (!evd_dataset_arrange(dataset, answers->revisions, answers->pins.count, arena, session)) return false;
    study->elements = evd_elements_of(dataset, session, arena);
    study->elements.form_seq = study->gold->form_version;
    return true;
}

/* May some of the study's results or judgements be analysed, although its gold is outdated? */
static bool is_amended(const struct evd_result_form *form, const struct evd_gold_trust *trust) {
    return trust->versions.count > 0 && (form->effects.has_results || form->bias.count > 0);
}

static bool tabulate(const struct reading *reading) {
    const struct evd_result_form *form = &reading->form->results;
    struct evd_arena *arena = evd_call_arena(reading->call);
    struct evd_gold_subject *subjects = EVD_NEW_ARRAY(arena, struct evd_gold_subject, reading->count);
    size_t count = 0;
    for (size_t i = 0; i < reading->count; i++) {
        struct evd_result_study *study = &reading->studies[i];
        if (study->gold == NULL) continue;
        if (!arrange(&form->dataset, &reading->answers[i], study, arena)) return false;
        subjects[count++] = (struct evd_gold_subject){
            .study = study->study, .snapshot = study->gold, .revisions = reading->answers[i].revisions};
    }
    if (count == 0) return true;
    const struct evd_gold_trust *trusts =
        evd_gold_trusts_read(reading->call, form->id, reading->stamp, subjects, count);
    for (size_t i = 0; i < count; i++)
        if (is_amended(form, &trusts[i])) evd_gold_waiting_want(reading->call, &subjects[i], &trusts[i]);
    for (size_t i = 0, at = 0; i < reading->count; i++) {
        struct evd_result_study *study = &reading->studies[i];
        if (study->gold == NULL) continue;
        if (is_amended(form, &trusts[at])) {
            struct evd_waiting *waiting = evd_waiting_new(&form->effects, &form->bias, &study->elements, arena);
            if (evd_gold_waiting_read(reading->call, &subjects[at], &trusts[at], waiting)) study->waiting = waiting;
        }
        if (reading->skips_tables)
            evd_result_study_set_state(study, trusts[at++].state);
        else
            evd_result_study_tabulate(study, form, trusts[at++].state, arena);
    }
    return true;
}

static int64_t answers_that_fit(int64_t answer_count, size_t used_bytes) {
    int64_t fitting = answer_count * BATCH_BYTES / (int64_t)(used_bytes + 1);
    return fitting < FEWEST_ANSWERS ? FEWEST_ANSWERS : fitting > MOST_ANSWERS ? MOST_ANSWERS : fitting;
}

struct evd_gold_batch evd_gold_batch_read(struct evd_call *call, const struct evd_report *report,
                                          const struct evd_report_form *form, struct evd_gold_cursor cursor) {
    assert(call->page.limit > 0 && cursor.next <= form->studies.count);
    const struct evd_gold_batch corrupt = {.outcome = evd_outcome_of(EVD_STORE_IS_CORRUPT)};
    struct evd_arena *arena = evd_call_arena(call);
    struct reading reading = {.call = call,
                              .form = form,
                              .stamp = report->request.stamp,
                              .skips_tables = (report->request.parts & EVD_REPORT_NO_TABLES) != 0,
                              .studies = EVD_NEW_ARRAY(arena, struct evd_result_study, call->page.limit),
                              .answers = EVD_NEW_ARRAY(arena, struct evd_answers, call->page.limit)};
    read_heads(&reading, cursor);
    prefetch_inputs(&reading);
    for (size_t i = 0; i < reading.count; i++)
        if (reading.studies[i].reason == EVD_NOT_OMITTED &&
            !validate(&reading, &reading.studies[i], &reading.answers[i]))
            return corrupt;
    size_t held_bytes = arena->held_bytes;
    read_revisions(&reading);
    cursor.next += reading.count;
    cursor.most_answers = answers_that_fit(reading.answer_count, arena->held_bytes - held_bytes);
    if (!tabulate(&reading)) return corrupt;
    return (struct evd_gold_batch){.studies = reading.studies, .count = reading.count, .after = cursor};
}
