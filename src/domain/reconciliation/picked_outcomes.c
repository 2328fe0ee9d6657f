#include "domain/reconciliation/picked_outcomes.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/forms/measure.h"

bool evd_answer_picks_outcome(const struct evd_question *question, const struct evd_answer_value *value) {
    if (evd_question_measure(question) != EVD_MEASURE_LISTED_OUTCOME || value->kind != EVD_ANSWER_TEXT) return false;
    const struct evd_question_option *option = evd_question_find_option(question, value->text);
    return option == NULL || option->outcome != NULL;
}

/* Does each candidate who picked the outcome use this name for it? */
static bool is_name_shared(const struct evd_outcome_pick *first, struct evd_text folded_name) {
    bool is_used = false;
    for (const struct evd_outcome_pick *each = first; each != NULL; each = each->next_of_outcome) {
        is_used |= evd_text_equal(*each->folded_name, folded_name);
        if (each->next_of_outcome != NULL && each->next_of_outcome->candidate == each->candidate) continue;
        if (!is_used) return false;
        is_used = false;
    }
    return true;
}

static bool is_older(const struct evd_outcome_pick *a, const struct evd_outcome_pick *b) {
    const int64_t seqs[] = {a->candidate->form_version_seq, b->candidate->form_version_seq};
    return seqs[0] != seqs[1] ? seqs[0] < seqs[1] : evd_text_compare(*a->folded_name, *b->folded_name) < 0;
}

/* Gives the picks of one outcome the name of the oldest pick, because the ids in earlier gold derive from that name. */
static void unify_names(struct evd_outcome_pick *first, struct evd_arena *arena) {
    size_t count = 0;
    for (const struct evd_outcome_pick *each = first; each != NULL; each = each->next_of_outcome)
        count++;
    struct evd_outcome_pick **unshared = EVD_NEW_ARRAY(arena, struct evd_outcome_pick *, count), *oldest = NULL;
    count = 0;
    for (struct evd_outcome_pick *each = first; each != NULL; each = each->next_of_outcome) {
        if (is_name_shared(first, *each->folded_name)) continue;
        unshared[count++] = each;
        if (oldest == NULL || is_older(each, oldest)) oldest = each;
    }
    for (size_t i = 0; i < count; i++)
        *unshared[i]->folded_name = *oldest->folded_name;
}

static evd_uuid unit_name_key(const struct evd_outcome_pick *pick) {
    const struct evd_text parts[] = {pick->unit, *pick->folded_name};
    return evd_uuid_derive("unitName", parts, 2);
}

void evd_outcome_picks_line_up(struct evd_outcome_pick *picks, size_t count, struct evd_arena *arena) {
    if (count == 0) return;
    struct evd_outcome_pick *const end = picks + count;
    struct evd_uuid_map firsts, holders; /* by outcome; by name, with `end` for one that two outcomes have */
    evd_uuid_map_init(&firsts, arena, count);
    evd_uuid_map_init(&holders, arena, count);
    for (struct evd_outcome_pick *each = picks; each < end; each++) {
        each->outcome = evd_uuid_derive("pickedOutcome", (const struct evd_text[]){each->unit, each->option}, 2);
        each->next_of_outcome = evd_uuid_map_get(&firsts, each->outcome);
        evd_uuid_map_put(&firsts, each->outcome, each);
    }
    for (struct evd_outcome_pick *each = picks; each < end; each++)
        if (evd_uuid_map_get(&firsts, each->outcome) == each) unify_names(each, arena);
    for (struct evd_outcome_pick *each = picks; each < end; each++) {
        const struct evd_outcome_pick *holder = evd_uuid_map_get(&holders, unit_name_key(each));
        const bool is_contested = holder != NULL && (holder == end || !evd_uuid_equal(holder->outcome, each->outcome));
        evd_uuid_map_put(&holders, unit_name_key(each), is_contested ? end : each);
    }
    for (struct evd_outcome_pick *each = picks; each < end; each++)
        if (evd_uuid_map_get(&holders, unit_name_key(each)) == end) *each->folded_name = evd_uuid_part(&each->outcome);
}
