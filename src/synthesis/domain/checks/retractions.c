#include "evidenced/synthesis/domain/checks/retractions.h"

#include "evidenced/base/buffer.h"
#include "evidenced/domain/references/listed_study.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/references/retraction_list.h"

enum { EXPECTED_STUDIES = 8192 };

struct remark {
    struct evd_text detail; /* empty: there is no finding */
    evd_uuid subjects;
};

struct evd_included_study {
    evd_uuid id;
    struct evd_study_row identifiers;
    struct remark retraction, duplicate, match;
    enum evd_lookup_kind lookup;
    bool has_concern;
    struct evd_included_study *next;
};

struct evd_retracted_alias {
    evd_uuid id;
    struct evd_study_row identifiers;
    struct evd_retracted_alias *next;
};

void evd_retraction_checks_init(struct evd_retraction_checks *retractions, struct evd_checks *checks,
                                const struct evd_retraction_check *list) {
    *retractions = (struct evd_retraction_checks){.checks = checks, .list = list};
    retractions->next = &retractions->first;
    evd_uuid_map_init(&retractions->included, checks->arena, EXPECTED_STUDIES);
}

static struct evd_study_row identifiers_of(const struct evd_study *study, struct evd_arena *arena) {
    return (struct evd_study_row){.doi = evd_text_copy(arena, study->doi), .pmid = evd_text_copy(arena, study->pmid)};
}

static struct remark match_remark(const struct evd_retraction_match *match, struct evd_arena *arena) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, EVD_LIMIT_NAME_BYTES);
    evd_buffer_print(&out, "The retracted paper");
    if (match->first_author.size_bytes > 0)
        evd_buffer_print(&out, " by " EVD_TEXT_FMT, EVD_TEXT_ARG(match->first_author));
    if (match->journal.size_bytes > 0) evd_buffer_print(&out, " in " EVD_TEXT_FMT, EVD_TEXT_ARG(match->journal));
    if (match->year != 0) evd_buffer_print(&out, " (%lld)", (long long)match->year);
    evd_buffer_print(&out, " has its title.");
    return (struct remark){evd_buffer_text(&out),
                           evd_checklist_fact(match->doi.size_bytes > 0 ? match->doi : match->journal)};
}

struct evd_finding_ids evd_retraction_match_finding(evd_uuid study, const struct evd_retraction_match *match,
                                                    struct evd_arena *scratch) {
    const struct remark remark = match_remark(match, scratch);
    return evd_checklist_finding_ids((struct evd_checklist_case){
        .kind = EVD_CHECKLIST_MAYBE_RETRACTED, .study = study, .subjects = remark.subjects, .detail = remark.detail});
}

void evd_retraction_checks_add_included(struct evd_retraction_checks *retractions, const struct evd_study *study) {
    struct evd_arena *arena = retractions->checks->arena;
    struct evd_included_study *included = EVD_NEW(arena, struct evd_included_study);
    *included = (struct evd_included_study){
        .id = study->base.id,
        .identifiers = identifiers_of(study, arena),
        .lookup = evd_lookup_kind_of(study, retractions->list, retractions->checks->scratch),
        .has_concern = study->concern.size_bytes > 0};
    if (evd_study_is_retracted(study)) included->retraction.detail = EVD_TEXT("Its record says so.");
    if (evd_mark_is_listed(study->retraction))
        included->retraction = (struct remark){evd_text_print(arena, EVD_TEXT_FMT ".", EVD_TEXT_ARG(study->retraction)),
                                               evd_checklist_fact(study->retraction)};
    if (evd_study_may_be_retracted(study)) included->match = match_remark(study->retraction_match, arena);
    *retractions->next = included;
    retractions->next = &included->next;
    evd_uuid_map_put(&retractions->included, included->id, included);
    for (size_t i = 0; i < study->aliases.count; i++)
        evd_uuid_map_put(&retractions->included, study->aliases.items[i], included);
}

void evd_retraction_checks_add_merged(struct evd_retraction_checks *retractions, const struct evd_study *study) {
    if (!evd_study_is_retracted(study)) return;
    struct evd_arena *arena = retractions->checks->arena;
    const struct evd_retracted_alias alias = {
        .id = study->base.id, .identifiers = identifiers_of(study, arena), .next = retractions->aliases};
    retractions->aliases = evd_arena_copy(arena, &alias, sizeof alias);
}

/* Returns whether the retracted record is another publication than the study. */
static bool note_duplicate(const struct evd_retraction_checks *retractions, struct evd_included_study *included,
                           const struct evd_study_row *record) {
    if (!evd_papers_differ(&included->identifiers, record, retractions->checks->scratch)) return false;
    const bool has_doi = record->doi.size_bytes > 0;
    const struct evd_text identifier = has_doi ? record->doi : record->pmid;
    if (included->duplicate.detail.size_bytes > 0) return true;
    included->duplicate.subjects = evd_checklist_fact(identifier);
    included->duplicate.detail = evd_text_print(retractions->checks->arena,
                                                "A record that was merged into it (%s " EVD_TEXT_FMT ") is retracted.",
                                                has_doi ? "DOI" : "PMID", EVD_TEXT_ARG(identifier));
    return true;
}

void evd_retraction_checks_add_citation(struct evd_retraction_checks *retractions,
                                        const struct evd_citation *citation) {
    struct evd_included_study *included = evd_uuid_map_get(&retractions->included, citation->study);
    if (included == NULL || included->retraction.detail.size_bytes > 0 || citation->record == NULL) return;
    if (evd_reference_is_retracted(citation->record) && !note_duplicate(retractions, included, citation->record))
        included->retraction.detail = EVD_TEXT("One of its imported records says so.");
}

static void note(const struct evd_retraction_checks *retractions, enum evd_checklist_kind kind, evd_uuid study,
                 struct remark remark) {
    evd_checklist_add(retractions->checks->checklist,
                      (struct evd_checklist_case){
                          .kind = kind, .study = study, .subjects = remark.subjects, .detail = remark.detail});
}

static void check_unretracted(const struct evd_retraction_checks *retractions, const struct evd_included_study *study) {
    if (study->has_concern) note(retractions, EVD_CHECKLIST_CONCERN, study->id, (struct remark){0});
    if (study->duplicate.detail.size_bytes > 0)
        note(retractions, EVD_CHECKLIST_RETRACTED_DUPLICATE, study->id, study->duplicate);
    if (study->match.detail.size_bytes > 0) note(retractions, EVD_CHECKLIST_MAYBE_RETRACTED, study->id, study->match);
    if (retractions->list != NULL && study->lookup != EVD_LOOKUP_IDENTIFIER)
        note(retractions, EVD_CHECKLIST_RETRACTION_UNCHECKED, study->id,
             (struct remark){
                 .subjects = evd_checklist_fact(study->lookup == EVD_LOOKUP_TITLE ? EVD_TEXT("byTitle") : EVD_TEXT("")),
                 .detail = study->lookup == EVD_LOOKUP_TITLE
                               ? EVD_TEXT("They have no DOI or PMID, so only their title and year were looked up.")
                               : EVD_TEXT("They have no DOI or PMID, and could not be looked up by title.")});
}

void evd_retraction_checks_finish(struct evd_retraction_checks *retractions) {
    for (const struct evd_retracted_alias *alias = retractions->aliases; alias != NULL; alias = alias->next) {
        struct evd_included_study *included = evd_uuid_map_get(&retractions->included, alias->id);
        if (included != NULL) (void)note_duplicate(retractions, included, &alias->identifiers);
    }
    for (const struct evd_included_study *each = retractions->first; each != NULL; each = each->next)
        if (each->retraction.detail.size_bytes > 0)
            note(retractions, EVD_CHECKLIST_RETRACTED, each->id, each->retraction);
        else
            check_unretracted(retractions, each);
}
