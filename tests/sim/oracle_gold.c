/* Gold in the workflow scenario, recomputed from the sessions without the product's rules. */
#include "oracle.h"

#include "evidenced/domain/forms/answer.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/records/list.h"

const struct evd_gold_task *sim_task_of(const struct evd_study *study) {
    static const struct evd_gold_task none;
    return study->summary == NULL || study->summary->tasks.count == 0 ? &none : study->summary->tasks.items;
}

static const struct evd_annotation_revision *pinned_choice(struct sim *sim, evd_uuid version) {
    static const struct evd_annotation_revision none;
    const struct evd_pin_map *map = sim_at(sim, SIM_NOW, EVD_IN_PIN_MAP, version);
    struct evd_pins pins;
    if (map == NULL || !evd_pins_unpack(map->pins, &pins)) return &none;
    const struct evd_pin *pin = evd_pins_find(pins, evd_answer_context(EVD_TEXT("q"), NULL, 0));
    return pin == NULL ? &none : sim_at(sim, SIM_NOW, EVD_IN_ANNOTATION_REVISION, pin->revision);
}

/* Each publication of the scenario maps the only option, o<version>, to the next. */
static bool agrees(struct sim *sim, evd_uuid candidate, int64_t form_seq, struct evd_text gold) {
    if (pinned_choice(sim, candidate)->seq == 0) return gold.size_bytes == 0;
    char mapped[SIM_TEXT_BYTES];
    (void)snprintf(mapped, sizeof mapped, "o%lld", (long long)form_seq);
    return evd_text_equal(gold, evd_text_from(mapped));
}

static void check_answer(struct sim *sim, const struct evd_gold_snapshot *gold, const json_t *request) {
    const struct evd_annotation_revision *answer = pinned_choice(sim, gold->base.id);
    const json_t *chosen = json_array_get(json_object_get(json_object_get(request, "resolution"), "answers"), 0);
    int origin = gold->inputs.count == 1 ? EVD_ORIGIN_SINGLE_REVIEWER : EVD_ORIGIN_UNANIMOUS;
    for (size_t i = 0; i < gold->inputs.count; i++)
        if (!agrees(sim, gold->inputs.items[i], gold->mapped_seq, answer->value.text)) origin = EVD_ORIGIN_RECONCILED;
    if (answer->seq > 0 && answer->origin.value != origin) sim_fail(sim, "a gold answer has the wrong origin");
    if (chosen == NULL
            ? origin == EVD_ORIGIN_RECONCILED
            : !evd_text_equal(answer->value.text, evd_text_from(json_string_value(json_object_get(chosen, "value")))))
        sim_fail(sim, "a gold answer was neither agreed nor chosen");
}

static struct evd_text pins_of(struct sim *sim, evd_uuid version) {
    const struct evd_pin_map *map = sim_at(sim, SIM_NOW, EVD_IN_PIN_MAP, version);
    return map == NULL ? EVD_TEXT("") : map->pins;
}

static evd_uuid first_equal_complete(struct sim *sim, const struct evd_form_session *session) {
    evd_uuid first = evd_uuid_nil();
    for (evd_uuid id = session->current_version;
         session->state.value == EVD_SESSION_COMPLETED && !evd_uuid_is_nil(id);) {
        const struct evd_form_session_version *version = sim_at(sim, SIM_NOW, EVD_IN_FORM_SESSION_VERSION, id);
        if (version->kind.value == EVD_VERSION_WITHDRAW || version->form_version_seq != session->pinned_form_version ||
            !evd_text_equal(pins_of(sim, id), pins_of(sim, session->current_version)))
            break;
        if (version->kind.value == EVD_VERSION_COMPLETE) first = id;
        id = version->base_version;
    }
    return first;
}

/* A session may name an earlier Complete of its own as its candidate, if it has that one's answer again. */
static evd_uuid candidate_of(struct sim *sim, const struct evd_form_session *session) {
    const evd_uuid first = first_equal_complete(sim, session);
    if (evd_uuid_is_nil(first) || evd_uuid_is_nil(session->repeats)) return first;
    const struct evd_form_session_version *named = sim_at(sim, SIM_NOW, EVD_IN_FORM_SESSION_VERSION, session->repeats),
                                          *own = sim_at(sim, SIM_NOW, EVD_IN_FORM_SESSION_VERSION, first);
    bool is_restored = evd_uuid_equal(named->session, own->session) && named->seq < own->seq &&
                       named->kind.value == EVD_VERSION_COMPLETE && named->form_version_seq == own->form_version_seq &&
                       named->pin_count == own->pin_count &&
                       evd_text_equal(pinned_choice(sim, session->repeats)->digest, pinned_choice(sim, first)->digest);
    return is_restored ? session->repeats : first;
}

static const struct evd_summary_member *counted_member(struct sim *sim, const struct evd_form_session *session) {
    const struct evd_summary_member *member =
        evd_task_reviewer(sim_at(sim, SIM_NOW, EVD_IN_STUDY, session->study), session->form, session->author);
    return evd_standing_qualifies((enum evd_standing)member->standing.value) ? member : NULL;
}

/* The oldest form version whose additions a reviewer of the study still owes. */
static int64_t first_owed(struct sim *sim, const struct evd_form *form, evd_uuid study, const void **sessions,
                          size_t count) {
    int64_t first = INT64_MAX;
    for (size_t i = 0; i < count; i++) {
        const struct evd_form_session *session = sessions[i];
        if (!evd_uuid_equal(session->study, study)) continue;
        const struct evd_summary_member *member = counted_member(sim, session);
        if (member == NULL || member->lacks_seq == 0 || member->is_excused) continue;
        for (size_t at = form->policies.count; at-- > 0;) {
            const struct evd_version_policy *policy = &form->policies.items[at];
            if (policy->seq <= (session->sought_seq > 0 ? session->sought_seq : session->pinned_form_version)) break;
            if (policy->asks_additions && policy->seq < first) first = policy->seq;
            if (policy->overrides_earlier) break;
        }
    }
    return first;
}

/* Has every later publication that is still in force kept the completed work of this form version? */
static bool is_kept(const struct evd_form *form, int64_t seq) {
    for (size_t at = form->policies.count; at-- > 0 && form->policies.items[at].seq > seq;) {
        if (form->policies.items[at].completed.value != EVD_KEEP_COUNTED) return false;
        if (form->policies.items[at].overrides_earlier) break;
    }
    return true;
}

/* The session as it was last completed before that form version, or as the earlier gold took it. Without a version, if
 * it began later, or if that Complete was withdrawn or no longer counts. */
static struct evd_form_session before_additions(struct sim *sim, const struct evd_form *form,
                                                struct evd_form_session session, int64_t seq,
                                                const struct evd_gold_snapshot *earlier) {
    while (!evd_uuid_is_nil(session.current_version)) {
        const struct evd_form_session_version *version =
            sim_at(sim, SIM_NOW, EVD_IN_FORM_SESSION_VERSION, session.current_version);
        if ((version->kind.value == EVD_VERSION_WITHDRAW && !version->is_released) ||
            !is_kept(form, version->form_version_seq)) {
            session.current_version = evd_uuid_nil();
            break;
        }
        session.pinned_form_version = version->form_version_seq;
        session.repeats = version->repeats;
        const bool is_taken = earlier != NULL && evd_uuids_contain(earlier->inputs, candidate_of(sim, &session));
        if (version->kind.value == EVD_VERSION_COMPLETE && (version->form_version_seq < seq || is_taken)) break;
        session.current_version = version->base_version;
    }
    return session;
}

void sim_oracle_gold(struct sim *sim, const struct simulated_commit *commit, const struct evd_gold_snapshot *gold,
                     int64_t qualifying) {
    const struct sim_intent *intent = ((const struct sim_attempt *)commit->tag)->intent;
    const json_t *request = intent == NULL ? NULL : intent->asked_for;
    const struct evd_gold_task *before =
        sim_task_of(sim_at(sim, simulated_store_now(sim->store) - 1, EVD_IN_STUDY, gold->study));
    size_t count, current = 0;
    const void **sessions = sim_all(sim, SIM_NOW, EVD_IN_FORM_SESSION, &count);
    /* A publication may have landed since. It waits for this commit, and then applies its policy to the study. */
    const struct evd_form *form = sim_at(sim, commit->snapshot, EVD_IN_FORM, gold->form);
    const int64_t owed_seq = first_owed(sim, form, gold->study, sessions, count);
    for (size_t i = 0; i < count; i++) {
        struct evd_form_session session = *(const struct evd_form_session *)sessions[i];
        /* Additions that a colleague owes must stay out of the gold. */
        if (evd_uuid_equal(session.study, gold->study) && session.pinned_form_version >= owed_seq &&
            counted_member(sim, &session) != NULL) {
            session = before_additions(sim, form, session, owed_seq,
                                       sim_at(sim, SIM_NOW, EVD_IN_GOLD_SNAPSHOT, before->gold));
            qualifying -= evd_uuid_is_nil(session.current_version);
        }
        current += evd_uuids_contain(gold->inputs, candidate_of(sim, &session));
    }
    if (!json_is_true(json_object_get(request, "completeAnyway")) &&
        (current != gold->inputs.count || (int64_t)current != qualifying))
        sim_fail(sim, "gold was published from outdated candidates");
    if (!evd_uuid_equal(gold->previous, before->gold) ||
        (request != NULL && !evd_uuid_equal(sim_uuid_in(request, "baseGold"), before->gold)))
        sim_fail(sim, "gold replaced a snapshot that its publisher had not seen");
    if (request != NULL && (before->claim == NULL || sim_number_in(request, "generation") != before->generation))
        sim_fail(sim, "gold was published without the editor claim");
    check_answer(sim, gold, request);
}
