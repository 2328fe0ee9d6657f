/* The final answers that follow from a comparison and a reconciler's choices. */
#include "domain/forms/answer_private.h"
#include "domain/reconciliation/arm_copies.h"
#include "domain/reconciliation/comparison_private.h"
#include "evidenced/domain/forms/marks.h"
#include "evidenced/domain/sessions/draft.h"
#include "evidenced/records/keys.h"

static const struct evd_text no_text;
static const struct evd_resolution no_resolution;

struct evd_draft_content evd_resolution_content(const struct evd_resolution *resolution) {
    return (struct evd_draft_content){.answers = {resolution->answers.items, resolution->answers.count},
                                      .withdrawn = {resolution->withdrawn.items, resolution->withdrawn.count}};
}

/* Distinct notes, one per line. False when they do not fit one answer, so the reconciler has to choose. */
static bool merge_notes(const struct evd_compared *row, size_t candidates, struct evd_arena *arena,
                        struct evd_text *ret_notes) {
    struct evd_text merged = no_text;
    for (size_t i = 0; i < candidates; i++) {
        if (row->answers[i] == NULL) continue;
        struct evd_text notes = row->answers[i]->notes;
        size_t first = 0;
        while (row->answers[first] == NULL || !evd_text_equal(row->answers[first]->notes, notes))
            first++;
        if (notes.size_bytes == 0 || first < i) continue;
        merged = merged.size_bytes == 0
                     ? notes
                     : evd_text_print(arena, EVD_TEXT_FMT "\n" EVD_TEXT_FMT, EVD_TEXT_ARG(merged), EVD_TEXT_ARG(notes));
        if (merged.size_bytes > EVD_ANSWER_TEXT_BYTES) return false;
    }
    *ret_notes = merged;
    return true;
}

static struct evd_quotes merge_quotes(const struct evd_compared *row, size_t candidates, struct evd_arena *arena) {
    struct evd_quotes *lists = EVD_NEW_ARRAY(arena, struct evd_quotes, candidates);
    for (size_t i = 0; i < candidates; i++)
        if (row->answers[i] != NULL) lists[i] = row->answers[i]->quotes;
    return evd_quotes_merge(lists, candidates, arena);
}

static struct evd_answer_marks *merge_marks(const struct evd_compared *row, size_t candidates,
                                            struct evd_arena *arena) {
    const struct evd_answer_marks **each = EVD_NEW_ARRAY(arena, const struct evd_answer_marks *, candidates);
    size_t count = 0;
    for (size_t i = 0; i < candidates; i++)
        if (row->answers[i] != NULL) each[count++] = row->answers[i]->marks;
    return evd_marks_merge(each, count, arena);
}

/* A Save may answer below an element that is still undecided. */
static void check_saved(const struct evd_comparison *comparison, const struct evd_answer *answers, size_t count,
                        struct evd_errors *errors) {
    struct evd_pin *known = EVD_NEW_ARRAY(errors->arena, struct evd_pin, comparison->row_count);
    struct evd_pin *given = EVD_NEW_ARRAY(errors->arena, struct evd_pin, count);
    for (size_t i = 0; i < comparison->row_count; i++)
        known[i] = (struct evd_pin){comparison->rows[i].context, comparison->task};
    for (size_t i = 0; i < count; i++)
        given[i] = (struct evd_pin){evd_context_of(&answers[i]), comparison->task};
    (void)evd_pins_sort_changes(known, comparison->row_count);
    struct evd_pins pins =
        evd_pins_overlay((struct evd_pins){known, comparison->row_count}, given, count, errors->arena);
    for (size_t i = 0; i < count; i++) {
        struct evd_text removed = evd_removed_option(comparison, &answers[i]);
        if (removed.size_bytes > 0 && comparison->definition != comparison->published)
            evd_answer_note(&answers[i], evd_answer_pointer(&answers[i], errors->arena, "/value"),
                            EVD_ERROR_OPTION_REMOVED, "options", no_text, removed, errors);
        else
            evd_answer_check(comparison->definition, &answers[i], pins, errors);
    }
}

static void add_agreed(const struct evd_comparison *comparison, const struct evd_resolution *resolution,
                       struct evd_gold_answers *gold, struct evd_errors *errors) {
    struct evd_arena *arena = errors->arena;
    struct evd_uuid_map given, withdrawn;
    evd_uuid_map_init(&given, arena, gold->count);
    evd_uuid_map_init(&withdrawn, arena, resolution->withdrawn.count);
    for (size_t i = 0; i < gold->count; i++)
        evd_uuid_map_put(&given, evd_context_of(&gold->answers[i]), &gold->answers[i]);
    for (size_t i = 0; i < resolution->withdrawn.count; i++) {
        struct evd_answer_place *place = &resolution->withdrawn.items[i];
        evd_uuid_map_put(&withdrawn, evd_answer_context(place->question, place->path.items, place->path.count), place);
    }
    struct evd_answer *answers = EVD_NEW_ARRAY(arena, struct evd_answer, comparison->row_count);
    for (size_t i = 0; i < comparison->row_count; i++)
        answers[i] = *comparison->rows[i].first;
    const bool *below = evd_answers_below(answers, comparison->row_count, resolution->withdrawn.items,
                                          resolution->withdrawn.count, arena);
    struct evd_answer *copies = EVD_NEW_ARRAY(arena, struct evd_answer, comparison->row_count);
    size_t copy_count = 0;
    for (size_t i = 0; i < comparison->row_count; i++) {
        const struct evd_compared *row = &comparison->rows[i];
        const struct evd_answer *own = evd_uuid_map_get(&given, row->context);
        const enum evd_gold_origin origin =
            row->answerer_count == 1 ? EVD_ORIGIN_SINGLE_REVIEWER : EVD_ORIGIN_UNANIMOUS;
        if (own != NULL && row->agreed &&
            (row->is_label ? evd_text_equal(own->value->text, row->value->text)
                           : evd_row_has_value(comparison, row, own, arena)))
            gold->origins[own - gold->answers] = origin;
        else if (own != NULL)
            gold->overrules[own - gold->answers] = row->agreed;
        if (own != NULL || below[i] || evd_uuid_map_get(&withdrawn, row->context) != NULL) continue;
        if (row->agreed && merge_notes(row, comparison->candidate_count, arena, &answers[i].notes)) {
            answers[i].value = row->value;
            answers[i].quotes = merge_quotes(row, comparison->candidate_count, arena);
            answers[i].marks = merge_marks(row, comparison->candidate_count, arena);
            gold->origins[gold->count] = origin;
            gold->answers[gold->count++] = answers[i];
        } else if (row->follows_arm) {
            copies[copy_count++] = *row->first;
        } else {
            evd_answer_note(row->first, EVD_TEXT(""), EVD_ERROR_UNRESOLVED, "required", no_text, no_text, errors);
        }
    }
    for (size_t i = 0; i < copy_count; i++)
        gold->answers[gold->count++] = copies[i];
    evd_arm_copies_follow(comparison, gold, resolution->answers.count, gold->count - copy_count, errors);
}

bool evd_comparison_has_partial_load(const struct evd_comparison *comparison) {
    for (size_t i = 0; i < comparison->candidate_count; i++) {
        const struct evd_candidate *candidate = &comparison->candidates[i];
        if (candidate->coverage.sought_seq > 0 && candidate->coverage.sought_seq < candidate->form_version_seq)
            return true;
    }
    return false;
}

/* After a load, nobody may have looked for all that the definition requires. NULL: somebody has. */
static const struct evd_form_version *sought_version(const struct evd_comparison *comparison) {
    if (!evd_comparison_has_partial_load(comparison)) return NULL;
    int64_t seq = 0;
    for (size_t i = 0; i < comparison->candidate_count; i++)
        if (comparison->candidates[i].coverage.sought_seq > seq) seq = comparison->candidates[i].coverage.sought_seq;
    for (size_t i = 0; i < comparison->versions.count; i++) {
        const struct evd_form_version *version = evd_definition_version(comparison->versions.items[i]);
        if (version->seq == seq) return version;
    }
    return NULL;
}

struct evd_gold_answers evd_resolve(const struct evd_comparison *comparison, const struct evd_resolution *resolution,
                                    bool completes, struct evd_errors *errors) {
    if (resolution == NULL) resolution = &no_resolution;
    struct evd_draft_content content = evd_resolution_content(resolution);
    size_t most = comparison->row_count + content.answers.count;
    struct evd_gold_answers gold = {.answers = EVD_NEW_ARRAY(errors->arena, struct evd_answer, most),
                                    .origins = EVD_NEW_ARRAY(errors->arena, enum evd_gold_origin, most),
                                    .overrules = EVD_NEW_ARRAY(errors->arena, bool, most)};
    evd_draft_check_places(&content, EVD_TEXT("/resolution"), errors);
    if (errors->total > 0) return gold;
    for (; gold.count < content.answers.count; gold.count++) {
        const struct evd_answer_change *given = &content.answers.items[gold.count];
        gold.origins[gold.count] = EVD_ORIGIN_RECONCILED;
        gold.answers[gold.count] =
            (struct evd_answer){.question = given->question,
                                .path = given->path.items,
                                .path_count = given->path.count,
                                .value = &given->value,
                                .notes = given->notes,
                                .marks = given->marks,
                                .quotes = EVD_QUOTES_INIT(given->quotes),
                                .pointer = evd_text_print(errors->arena, "/resolution/answers/%zu", gold.count)};
    }
    check_saved(comparison, gold.answers, gold.count, errors);
    if (!completes) return gold;
    add_agreed(comparison, resolution, &gold, errors);
    if (errors->total == 0)
        evd_answers_check_covered(comparison->definition,
                                  (struct evd_covered_versions){.sought = sought_version(comparison)}, gold.answers,
                                  gold.count, errors);
    return gold;
}
