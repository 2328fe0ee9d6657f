#include "evidenced/synthesis/domain/identity/plan.h"

#include "evidenced/records/list.h"
#include "synthesis/domain/identity/definition.h"

struct evd_uuids evd_plan_forms(const struct evd_analysis_plan *plan, struct evd_uuids forms, struct evd_arena *arena) {
    const struct evd_outcome_sorting *sorting = evd_outcome_sorting_of(plan);
    for (size_t i = 0; i < plan->analyses.count + sorting->ids.count; i++) {
        const evd_uuid form = i < plan->analyses.count ? plan->analyses.items[i].definition->form
                                                       : sorting->ids.items[i - plan->analyses.count].form;
        if (!evd_uuid_is_nil(form) && !evd_uuids_contain(forms, form)) EVD_LIST_PUT(arena, forms, NULL, &form);
    }
    return forms;
}

int64_t evd_outcomes_sorted_ms(const struct evd_analysis_plan *plan) {
    return plan->outcomes_sorted_at != 0 ? plan->outcomes_sorted_at : evd_stamp_ms(plan->base.stamp);
}

static struct evd_uuid_map *typed_names_of(struct evd_named_ids ids, struct evd_arena *arena) {
    struct evd_uuid_map *set = EVD_NEW(arena, struct evd_uuid_map);
    evd_uuid_map_init(set, arena, ids.count + 1);
    evd_typed_names_add(set, ids);
    return set;
}

/* The sorting of outcomes. */

/*
 * Relabels an outcome of the plan. The plan covers all forms, so the name may match an outcome in each. The first
 * form's label is shown.
 */
static struct evd_text relabel_in_all(struct evd_words *words, struct evd_text name, bool joins) {
    struct evd_text label = {0};
    if (evd_text_is_blank(name)) return name;
    for (const struct evd_glossary_form *form = words->glossary->forms; form != NULL; form = form->next) {
        const struct evd_glossary_entry *entry = evd_words_find(words, evd_outcome_scope(form->id), name, joins);
        if (entry == NULL) continue;
        if (label.size_bytes == 0) label = evd_words_label(words, entry, name);
        evd_words_add(words, label, entry);
    }
    if (label.size_bytes > 0) return label;
    const struct evd_text text = label = evd_typed_text(name);
    for (const struct evd_glossary_form *form = words->glossary->forms;
         form != NULL && label.size_bytes == text.size_bytes; form = form->next)
        label = evd_typed_label(words->glossary, form->id, text, words->arena);
    evd_words_add(words, label, NULL);
    return label;
}

/* A grouping of a typed name never takes the results of an outcome that is added under that name later. */
static struct evd_outcome_sorting *sorting_labelled(const struct evd_outcome_sorting *from, struct evd_words *words) {
    struct evd_outcome_sorting *to = evd_arena_copy(words->arena, from, sizeof *from);
    EVD_COPY_LIST(words->arena, to->outcomes);
    for (struct evd_name_assignment *each = to->outcomes.items; each < to->outcomes.items + to->outcomes.count;
         each++) {
        const bool is_own =
            evd_terms_equal(evd_term_of(each->name, words->arena), evd_term_of(each->sorted_as, words->arena));
        /* An old entry for a former name took it from its outcome, even if it sorts the name as itself. */
        const bool is_stated = words->at_ms != EVD_REQUESTED && !words->is_old;
        each->name = relabel_in_all(words, each->name, is_own && is_stated);
    }
    EVD_WORDS_FINISH(words, to);
    words->kept = typed_names_of(EVD_NAMED_IDS(to), words->arena);
    for (size_t i = 0; i < to->outcomes.count; i++)
        to->outcomes.items[i].sorted_as = relabel_in_all(words, from->outcomes.items[i].sorted_as, true);
    EVD_WORDS_FINISH(words, to);
    return to;
}

static struct evd_words sorting_words(const struct evd_analysis_plan *plan, const struct evd_glossary *glossary,
                                      struct evd_arena *arena) {
    return evd_words_of(glossary, EVD_NAMED_IDS(evd_outcome_sorting_of(plan)), evd_outcomes_sorted_ms(plan), NULL,
                        arena);
}

struct evd_outcome_sorting *evd_sorting_labelled(const struct evd_analysis_plan *plan,
                                                 const struct evd_glossary *glossary, struct evd_arena *arena) {
    struct evd_words words = sorting_words(plan, glossary, arena);
    return sorting_labelled(evd_outcome_sorting_of(plan), &words);
}

struct evd_outcome_sorting *evd_sorting_identify(const struct evd_outcome_sorting *request,
                                                 struct evd_request_naming naming) {
    struct evd_words words = evd_words_of(naming.glossary, EVD_NAMED_IDS(request), EVD_REQUESTED, NULL, naming.arena);
    return sorting_labelled(request, &words);
}

/* The whole. */

static void label_doubt(struct evd_import_doubt *doubt, const struct evd_glossary *glossary, struct evd_arena *arena) {
    if (doubt->outcome.size_bytes == 0) return;
    struct evd_words words = evd_words_of(glossary, EVD_NAMED_IDS(doubt), doubt->raised_at, NULL, arena);
    doubt->outcome = evd_words_relabel(&words, doubt->form, evd_outcome_scope(doubt->form), doubt->outcome);
    EVD_WORDS_FINISH(&words, doubt);
}

struct evd_analysis_plan *evd_plan_labelled(const struct evd_analysis_plan *plan, const struct evd_glossary *glossary,
                                            int64_t units_ms, struct evd_doubtful_names *ret_doubts,
                                            struct evd_arena *arena) {
    struct evd_analysis_plan *to = evd_arena_copy(arena, plan, sizeof *plan);
    struct evd_buffer doubts;
    evd_buffer_init(&doubts, arena, sizeof(struct evd_doubtful_name));
    if (plan->outcome_sorting != NULL) {
        struct evd_words words = sorting_words(plan, glossary, arena);
        words.doubts = &doubts;
        to->outcome_sorting = sorting_labelled(plan->outcome_sorting, &words);
    }
    const struct evd_uuid_map *kept = typed_names_of(EVD_NAMED_IDS(evd_outcome_sorting_of(to)), arena);
    EVD_COPY_LIST(arena, to->analyses);
    for (struct evd_analysis *each = to->analyses.items; each < to->analyses.items + to->analyses.count; each++) {
        struct evd_words words = evd_words_of(glossary, EVD_NAMED_IDS(each->definition), each->at, kept, arena);
        words.doubts = &doubts;
        words.analysis = each->id;
        words.composed = each->composed;
        each->definition = evd_definition_labelled(each->definition, &words, units_ms, each->at);
        each->composed = each->definition->composed;
    }
    EVD_COPY_LIST(arena, to->doubts);
    for (size_t i = 0; i < to->doubts.count; i++)
        label_doubt(&to->doubts.items[i], glossary, arena);
    if (ret_doubts != NULL)
        *ret_doubts = (struct evd_doubtful_names){(const struct evd_doubtful_name *)doubts.bytes,
                                                  doubts.size_bytes / sizeof(struct evd_doubtful_name)};
    return to;
}

/* A client that sends no ids leaves a choice as it was. */
static void keep_choice_ids(struct evd_analysis_choice *choice, const struct evd_analysis_definition *stored,
                            int64_t now_ms) {
    for (size_t i = 0; i < stored->choices.count; i++) {
        const struct evd_analysis_choice *before = &stored->choices.items[i];
        for (size_t at = 0; evd_uuid_equal(before->study, choice->study) && at < choice->ids.count; at++)
            for (size_t k = 0; choice->ids.items[at].at == now_ms && k < before->ids.count; k++)
                if (evd_text_equal(before->ids.items[k].name, choice->ids.items[at].name))
                    choice->ids.items[at] = before->ids.items[k];
    }
}

struct evd_analysis_definition *evd_definition_identify(const struct evd_analysis_definition *request,
                                                        const struct evd_analysis_definition *stored,
                                                        struct evd_request_naming naming) {
    struct evd_uuid_map *kept = typed_names_of(EVD_NAMED_IDS(evd_outcome_sorting_of(naming.plan)), naming.arena);
    if (stored != NULL) evd_typed_names_add(kept, EVD_NAMED_IDS(stored));
    struct evd_words words = evd_words_of(naming.glossary, EVD_NAMED_IDS(request), EVD_REQUESTED, kept, naming.arena);
    if (stored != NULL) words.composed = stored->composed;
    struct evd_analysis_definition *labelled = evd_definition_labelled(request, &words, 0, naming.now_ms);
    for (size_t i = 0; stored != NULL && i < labelled->choices.count; i++)
        keep_choice_ids(&labelled->choices.items[i], stored, naming.now_ms);
    return labelled;
}

struct evd_analysis_plan *evd_plan_without_ids(const struct evd_analysis_plan *plan, struct evd_arena *arena) {
    struct evd_analysis_plan *copy = evd_arena_copy(arena, plan, sizeof *plan);
    EVD_COPY_LIST(arena, copy->analyses);
    for (struct evd_analysis *each = copy->analyses.items; each < copy->analyses.items + copy->analyses.count; each++) {
        each->definition = evd_definition_without_ids(each->definition, arena);
        each->composed = NULL;
        each->imported_exclusions = (struct evd_uuids){0};
    }
    memset(&copy->arm_dates, 0, sizeof copy->arm_dates);
    if (plan->outcome_sorting == NULL) return copy;
    copy->outcome_sorting = evd_arena_copy(arena, plan->outcome_sorting, sizeof *plan->outcome_sorting);
    memset(&copy->outcome_sorting->ids, 0, sizeof copy->outcome_sorting->ids);
    return copy;
}
