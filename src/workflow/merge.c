#include "evidenced/workflow/merge.h"

#include "evidenced/domain/references/duplicate.h"
#include "evidenced/domain/references/merge.h"
#include "evidenced/domain/studies/link.h"
#include "evidenced/records/keys.h"

static const struct evd_study *read_study(struct evd_call *call, evd_uuid id) {
    const struct evd_study *study;
    EVD_WANT(call, STUDY, id, &study);
    evd_reader_fetch(call);
    return study;
}

const struct evd_study *evd_study_primary_read(struct evd_call *call, const struct evd_study *study) {
    for (size_t depth = 0; depth <= EVD_LIMIT_STUDY_ALIASES; depth++) {
        if (!evd_study_is_merged(study)) return study;
        study = read_study(call, study->removed->merged_into);
    }
    return NULL;
}

/* A copy of the study with the removal and the session links that it had at the stamp. */
static struct evd_study state_at(struct evd_call *call, const struct evd_study *study, evd_stamp stamp) {
    struct evd_study state = *study;
    if (!evd_study_exists(study)) state.removed = NULL;
    if (study->event_count == 0 || study->base.stamp <= stamp) return state;
    const struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = study->base.id};
    const struct evd_value after = {.kind = EVD_VALUE_I64, .i64 = (int64_t)stamp};
    struct evd_scan scan = {.index = EVD_INDEX_events_of_study,
                            .equal = &id,
                            .equal_count = 1,
                            .after = &after,
                            .descending = true,
                            .limit = 1};
    const struct evd_study_event *const *events;
    size_t count;
    memset(&scan.after_id, UINT8_MAX, sizeof scan.after_id);
    evd_reader_fetch(call);
    evd_reader_scan(call, &scan, &events, &count);
    state.removed = count == 0 ? NULL : evd_study_removal_of(events[0], evd_call_arena(call));
    state.session_links.items = count == 0 ? NULL : events[0]->session_links.items;
    state.session_links.count = count == 0 ? 0 : events[0]->session_links.count;
    return state;
}

evd_uuid evd_study_primary_at(struct evd_call *call, const struct evd_study *study, evd_stamp stamp) {
    for (size_t depth = 0; depth <= EVD_LIMIT_STUDY_ALIASES; depth++) {
        const struct evd_study_removal *removal = state_at(call, study, stamp).removed;
        const struct evd_study *next = removal == NULL ? NULL : read_study(call, removal->merged_into);
        if (next == NULL) break;
        study = next;
    }
    return study->base.id;
}

bool evd_study_is_listed_at(struct evd_call *call, const struct evd_study *study, evd_stamp stamp) {
    return state_at(call, study, stamp).removed == NULL;
}

bool evd_study_is_removed_at(struct evd_call *call, const struct evd_study *study, evd_stamp stamp) {
    const struct evd_study_removal *removal = state_at(call, study, stamp).removed;
    return removal != NULL && evd_uuid_is_nil(removal->merged_into);
}

const struct evd_study *evd_session_owner_at(struct evd_call *call, const struct evd_study *study, evd_uuid form,
                                             evd_uuid author, evd_stamp stamp) {
    const struct evd_study *owner = study;
    for (size_t depth = 0; owner != NULL && depth <= EVD_LIMIT_STUDY_ALIASES; depth++) {
        const struct evd_study state = state_at(call, owner, stamp);
        if (state.removed == NULL)
            return evd_uuid_equal(evd_study_session_source(&state, form, author), study->base.id) ? owner : NULL;
        owner = read_study(call, state.removed->merged_into);
    }
    return NULL;
}

static bool belongs_at(struct evd_call *call, evd_uuid id, evd_uuid primary, evd_stamp stamp) {
    for (size_t depth = 0; depth <= EVD_LIMIT_STUDY_ALIASES && !evd_uuid_equal(id, primary); depth++) {
        const struct evd_study *study = read_study(call, id);
        const struct evd_study_removal *removal = study == NULL ? NULL : state_at(call, study, stamp).removed;
        if (removal == NULL) return false;
        id = removal->merged_into;
    }
    return evd_uuid_equal(id, primary);
}

bool evd_gold_is_split_at(struct evd_call *call, const struct evd_study *study, evd_uuid snapshot, evd_stamp stamp) {
    if (study->event_count == 0) return false;
    const struct evd_gold_snapshot *gold;
    EVD_WANT(call, GOLD_SNAPSHOT, snapshot, &gold);
    evd_reader_fetch(call);
    for (size_t i = 0; gold != NULL && i < gold->inputs.count; i++) {
        const struct evd_form_session_version *input;
        EVD_WANT(call, FORM_SESSION_VERSION, gold->inputs.items[i], &input);
        evd_reader_fetch(call);
        if (input != NULL && !belongs_at(call, input->study, study->base.id, stamp)) return true;
    }
    return false;
}

const struct evd_form_session *const *evd_sessions_resolve(struct evd_call *call, const struct evd_study *study,
                                                           evd_uuid form, const struct evd_form_session *const *heads,
                                                           size_t *count) {
    if (study == NULL || study->session_links.count == 0) return heads;
    const struct evd_form_session **all =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_form_session *, *count + study->session_links.count);
    size_t total = 0;
    for (; total < *count; total++)
        all[total] = heads[total];
    for (size_t i = 0; i < study->session_links.count; i++) {
        const struct evd_session_link *link = &study->session_links.items[i];
        if (evd_uuid_equal(link->form, form))
            EVD_WANT(call, FORM_SESSION, evd_study_session_id(study, form, link->reviewer), &all[total++]);
    }
    evd_reader_fetch(call);
    *count = 0;
    for (size_t i = 0; i < total; i++)
        if (all[i] != NULL && evd_study_counts_session(study, all[i])) all[(*count)++] = all[i];
    return all;
}

void evd_path_study_read(struct evd_call *call) {
    (void)read_study(call, call->ids.study);
}

const struct evd_study *evd_path_study(struct evd_call *call) {
    const struct evd_study *study = NULL;
    if (evd_reader_has(call, EVD_IN_STUDY, call->ids.study)) EVD_WANT(call, STUDY, call->ids.study, &study);
    return study;
}

evd_uuid evd_path_session_study(struct evd_call *call, evd_uuid author) {
    const struct evd_study *study = evd_path_study(call);
    return study == NULL ? call->ids.study : evd_study_session_source(study, call->ids.form, author);
}

evd_uuid evd_path_session_id(struct evd_call *call, evd_uuid author) {
    return evd_form_session_id(call->ids.project, evd_path_session_study(call, author), call->ids.form, author);
}

static const struct evd_session_draft *read_draft(struct evd_call *call) {
    const struct evd_session_draft *draft;
    EVD_WANT(call, SESSION_DRAFT, evd_path_session_id(call, call->caller), &draft);
    evd_reader_fetch(call);
    return draft;
}

const struct evd_session_draft *evd_own_draft_read(struct evd_call *call) {
    const struct evd_session_draft *draft = read_draft(call);
    if (draft != NULL && !draft->is_set_aside) return draft;
    evd_path_study_read(call);
    return read_draft(call);
}

struct evd_pair_studies *evd_pair_studies_read(struct evd_call *call, const struct evd_duplicate_pair *const *pairs,
                                               size_t count) {
    struct evd_pair_studies *studies = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_pair_studies, count);
    for (size_t i = 0; i < count; i++) {
        EVD_WANT(call, STUDY, pairs[i]->first, &studies[i].primary);
        EVD_WANT(call, STUDY, pairs[i]->second, &studies[i].duplicate);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        const struct evd_study *a = evd_study_primary_read(call, studies[i].primary);
        const struct evd_study *b = evd_study_primary_read(call, studies[i].duplicate);
        if (!evd_study_is_there(a) || !evd_study_is_there(b) || evd_uuid_equal(evd_link_group(a), evd_link_group(b)))
            continue;
        bool keeps_a = evd_study_is_better_primary(a, b);
        studies[i] =
            (struct evd_pair_studies){.primary = keeps_a ? a : b, .duplicate = keeps_a ? b : a, .is_open = true};
    }
    return studies;
}

struct evd_pair_studies *evd_listed_pairs_read(struct evd_call *call, const struct evd_duplicate_pair *const *pairs,
                                               size_t count) {
    struct evd_pair_studies *studies = evd_pair_studies_read(call, pairs, count);
    struct direct {
        const struct evd_duplicate_pair *pair;
    } *direct = EVD_NEW_ARRAY(evd_call_arena(call), struct direct, count);
    for (size_t i = 0; i < count; i++)
        if (studies[i].is_open)
            EVD_WANT(call, DUPLICATE_PAIR, evd_pair_id(studies[i].primary->base.id, studies[i].duplicate->base.id),
                     &direct[i].pair);
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++)
        studies[i].is_open &= direct[i].pair == NULL || evd_uuid_equal(direct[i].pair->base.id, pairs[i]->base.id);
    return studies;
}

static const struct evd_reference_features *read_group(struct evd_call *call, const struct evd_study *study) {
    const struct evd_study *members[EVD_LIMIT_STUDY_ALIASES + 1] = {study};
    struct evd_reference_features *group =
        EVD_NEW_ARRAY(evd_call_arena(call), struct evd_reference_features, study->aliases.count + 1);
    for (size_t i = 0; i < study->aliases.count; i++)
        EVD_WANT(call, STUDY, study->aliases.items[i], &members[i + 1]);
    evd_reader_fetch(call);
    for (size_t i = 0; i <= study->aliases.count; i++) {
        if (members[i] == NULL) continue;
        const struct evd_study own = evd_study_without_merge_fill(members[i]);
        group[i] = evd_reference_features_of(&own, evd_call_arena(call));
    }
    return group;
}

bool evd_studies_are_certain_duplicates(struct evd_call *call, const struct evd_study *a, const struct evd_study *b) {
    const struct evd_reference_features *first = read_group(call, a);
    return evd_duplicate_groups_match(first, a->aliases.count + 1, read_group(call, b), b->aliases.count + 1);
}
