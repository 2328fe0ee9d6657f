#include "evidenced/domain/overview/checklist.h"

#include "evidenced/migrations/readers/old_finding_ids.h"
#include "evidenced/records/keys.h"

#include <assert.h>
#include <string.h>

enum { EXPECTED_FINDINGS = 512 };

const struct evd_checklist_entry evd_checklist_kinds[] = {
#define EVD_CHECKLIST_KIND(enumerator, kind, grouped, heading, consequence)                                            \
    {.name = (kind), .is_grouped = (grouped), .title = (heading), .effect = (consequence)},
#include "evidenced/domain/overview/checklist.def"
#undef EVD_CHECKLIST_KIND
};

struct evd_checklist *evd_checklist_new(struct evd_arena *arena) {
    struct evd_checklist *checklist = EVD_NEW(arena, struct evd_checklist);
    evd_uuid_map_init(&checklist->by_group, arena, EXPECTED_FINDINGS);
    evd_uuid_map_init(&checklist->old_groups, arena, EXPECTED_FINDINGS);
    evd_uuid_map_init(&checklist->named, arena, EXPECTED_FINDINGS);
    return checklist;
}

/* A sum, because two equal facts would cancel under XOR. The version and variant stay those of a derived id. */
void evd_checklist_add_fact(evd_uuid *digest, struct evd_text fact) {
    const evd_uuid term = evd_uuid_derive("fact", &fact, 1);
    unsigned sum = 0;
    for (size_t i = 0; i < sizeof term.bytes; i++) {
        sum = (sum >> 8) + digest->bytes[i] + term.bytes[i];
        if (i == 6 || i == 8) sum = 0x80;
        digest->bytes[i] = (uint8_t)sum;
    }
}

void evd_checklist_add_id(evd_uuid *digest, evd_uuid id) {
    evd_checklist_add_fact(digest, evd_uuid_part(&id));
}

void evd_checklist_add_number(evd_uuid *digest, const char *role, int64_t number) {
    evd_checklist_add_id(digest, evd_made_id(role, evd_uuid_nil(), evd_uuid_nil(), (uint64_t)number));
}

evd_uuid evd_checklist_fact(struct evd_text fact) {
    evd_uuid digest = evd_uuid_nil();
    evd_checklist_add_fact(&digest, fact.size_bytes == 0 ? EVD_TEXT("") : fact);
    return digest;
}

static evd_uuid key_of(const struct evd_checklist_case *observed) {
    const evd_uuid *place = evd_uuid_is_nil(observed->analysis) ? &observed->form : &observed->analysis;
    const struct evd_text parts[] = {evd_text_from(evd_checklist_kinds[observed->kind].name),
                                     evd_text_from(observed->cause == NULL ? "" : observed->cause),
                                     evd_uuid_part(&observed->stage),
                                     evd_uuid_part(place),
                                     evd_uuid_part(&observed->study),
                                     evd_uuid_part(&observed->subjects),
                                     evd_uuid_part(&observed->facts)};
    return evd_uuid_derive("findingKey", parts, sizeof parts / sizeof *parts);
}

/* The same for all cases of one finding. */
static evd_uuid group_of(struct evd_checklist_case observed) {
    if (evd_checklist_kinds[observed.kind].is_grouped) {
        observed.study = observed.facts = evd_uuid_nil();
        if (!evd_uuid_is_nil(observed.likeness)) observed.subjects = observed.likeness;
    }
    return key_of(&observed);
}

static void add_case(struct evd_finding_ids *ids, const struct evd_checklist_case *observed) {
    const evd_uuid key = key_of(observed), problems = observed->problems;
    evd_checklist_add_id(&ids->key, evd_uuid_is_nil(problems) ? key : evd_made_id("problems", key, problems, 0));
    evd_old_ids_add(ids, observed, key);
}

static struct evd_text kept(struct evd_text text, struct evd_arena *arena) {
    return text.size_bytes == 0 ? ((struct evd_text){0})
                                : evd_text_copy(arena, evd_text_cut(text, EVD_FINDING_DETAIL_BYTES));
}

static struct evd_checklist_finding *finding_of(struct evd_checklist *checklist,
                                                const struct evd_checklist_case *observed) {
    struct evd_arena *arena = checklist->by_group.arena;
    struct evd_checklist_finding **findings = checklist->findings[observed->kind];
    size_t *count = &checklist->counts[observed->kind];
    const evd_uuid group = group_of(*observed);
    struct evd_checklist_finding *finding = evd_uuid_map_get(&checklist->by_group, group);
    if (finding != NULL) return finding;
    if (*count > EVD_MOST_FINDINGS_OF_KIND) return findings[EVD_MOST_FINDINGS_OF_KIND];
    finding = findings[(*count)++] = EVD_NEW(arena, struct evd_checklist_finding);
    finding->studies.items = EVD_NEW_ARRAY(arena, evd_uuid, EVD_MOST_NAMED_STUDIES);
    if (*count > EVD_MOST_FINDINGS_OF_KIND) {
        finding->detail = evd_text_print(arena, "All further findings of this kind. Only %d are listed one by one.",
                                         EVD_MOST_FINDINGS_OF_KIND);
        return finding;
    }
    finding->stage = observed->stage;
    finding->form = observed->form;
    finding->analysis = observed->analysis;
    finding->table = observed->table;
    finding->row = kept(observed->row, arena);
    finding->waits_for = observed->waits_for;
    finding->cause = observed->cause;
    finding->detail = kept(observed->detail, arena);
    finding->heading = kept(observed->heading, arena);
    finding->fact = kept(observed->fact, arena);
    finding->outcome = kept(observed->outcome, arena);
    evd_uuid_map_put(&checklist->by_group, group, finding);
    return finding;
}

struct evd_finding_ids evd_checklist_finding_ids(struct evd_checklist_case observed) {
    struct evd_finding_ids ids = {0};
    assert(observed.heading.size_bytes == 0);
    add_case(&ids, &observed);
    return ids;
}

struct evd_recorded_case {
    struct evd_checklist_case observed;
    struct evd_recorded_case *next;
};

static void record(struct evd_recorded_cases *cases, struct evd_checklist_case observed) {
    struct evd_recorded_case *copy = EVD_NEW(cases->arena, struct evd_recorded_case);
    copy->observed = observed;
    copy->observed.heading = kept(observed.heading, cases->arena);
    copy->observed.detail = kept(observed.detail, cases->arena);
    copy->observed.fact = kept(observed.fact, cases->arena);
    copy->observed.outcome = kept(observed.outcome, cases->arena);
    copy->observed.row = kept(observed.row, cases->arena);
    copy->observed.old_detail = kept(observed.old_detail, cases->arena);
    *(cases->last == NULL ? &cases->first : &cases->last->next) = copy;
    cases->last = copy;
}

void evd_checklist_add_recorded(struct evd_checklist *checklist, const struct evd_recorded_cases *cases) {
    for (const struct evd_recorded_case *each = cases->first; each != NULL; each = each->next)
        evd_checklist_add(checklist, each->observed);
}

void evd_checklist_add(struct evd_checklist *checklist, struct evd_checklist_case observed) {
    char whole[2 * EVD_FINDING_DETAIL_BYTES + sizeof ": "];
    assert(observed.kind < EVD_CHECKLIST_KINDS);
    if (checklist->recording != NULL) {
        record(checklist->recording, observed);
        return;
    }
    if (observed.heading.size_bytes > 0) {
        assert(observed.detail.size_bytes > 0);
        const struct evd_text heading = evd_text_cut(observed.heading, EVD_FINDING_DETAIL_BYTES);
        const struct evd_text explanation = evd_text_cut(observed.detail, EVD_FINDING_DETAIL_BYTES);
        if (observed.fact.size_bytes == 0) observed.fact = explanation;
        memcpy(whole, heading.bytes, heading.size_bytes);
        whole[heading.size_bytes] = ':';
        whole[heading.size_bytes + 1] = ' ';
        memcpy(whole + heading.size_bytes + 2, explanation.bytes, explanation.size_bytes);
        observed.detail = (struct evd_text){whole, heading.size_bytes + 2 + explanation.size_bytes};
    }
    struct evd_checklist_finding *finding = finding_of(checklist, &observed);
    if (finding != checklist->findings[observed.kind][EVD_MOST_FINDINGS_OF_KIND]) {
        const evd_uuid *old_group = evd_old_groups_add(&checklist->old_groups, &observed);
        finding->old_group = evd_uuid_is_nil(finding->ids.key) || finding->old_group == old_group ? old_group : NULL;
    }
    add_case(&finding->ids, &observed);
    if (evd_uuid_is_nil(observed.study) || evd_uuid_equal(observed.study, finding->last_study)) return;
    finding->last_study = observed.study;
    if (++finding->study_count > EVD_MOST_NAMED_STUDIES) return;
    finding->studies.items[finding->studies.count++] = observed.study;
    evd_uuid_map_put(&checklist->named, observed.study, finding);
}

void evd_checklist_finish(struct evd_checklist *checklist) {
    for (size_t kind = 0; kind < EVD_CHECKLIST_KINDS; kind++)
        for (size_t i = 0; i < checklist->counts[kind]; i++) {
            struct evd_checklist_finding *finding = checklist->findings[kind][i];
            if (finding->old_group != NULL && !evd_uuid_equal(*finding->old_group, finding->ids.old_id))
                finding->ids.joint_id = *finding->old_group;
        }
}

evd_uuid evd_acceptance_id(evd_uuid project, evd_uuid finding) {
    return evd_made_id("findingAcceptance", project, finding, 0);
}
