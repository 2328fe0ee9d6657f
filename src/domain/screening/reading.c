#include "evidenced/domain/screening/reading.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/records/keys.h"

#include <assert.h>
#include <math.h>
#include <string.h>

evd_uuid evd_reading_id(evd_uuid run, evd_uuid study) {
    return evd_made_id("reading", run, study, 0);
}

/* At a line break, or at a stop before a space and no lower-case letter or digit, so "e.g. adults" and "vs. 3" go on.
 */
static bool ends_sentence(struct evd_text text, size_t at) {
    const char c = text.bytes[at];
    if (c == '\n' || at + 1 == text.size_bytes) return true;
    if ((c != '.' && c != '?' && c != '!') || at + 2 >= text.size_bytes || text.bytes[at + 1] != ' ') return false;
    const char next = text.bytes[at + 2];
    return !(next >= 'a' && next <= 'z') && !(next >= '0' && next <= '9');
}

struct evd_texts evd_abstract_sentences(struct evd_text abstract, struct evd_arena *arena) {
    struct evd_text found[EVD_MOST_SENTENCES];
    size_t count = 0;
    for (size_t start = 0, at = 0; at < abstract.size_bytes; at++) {
        if (count + 1 == EVD_MOST_SENTENCES) at = abstract.size_bytes - 1;
        if (!ends_sentence(abstract, at)) continue;
        const struct evd_text sentence = evd_text_trim((struct evd_text){abstract.bytes + start, at + 1 - start});
        if (sentence.size_bytes > 0) found[count++] = sentence;
        start = at + 1;
    }
    if (count == 0) return (struct evd_texts){0};
    return (struct evd_texts){.items = evd_arena_copy(arena, found, count * sizeof *found), .count = count};
}

bool evd_text_is_origin(struct evd_text text) {
    static const char allowed[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_:[]";
    const struct evd_text scheme =
        evd_text_starts_with(text, EVD_TEXT("https")) ? EVD_TEXT("https://") : EVD_TEXT("http://");
    if (!evd_text_starts_with(text, scheme) || text.size_bytes == scheme.size_bytes) return false;
    for (size_t at = scheme.size_bytes; at < text.size_bytes; at++)
        if (memchr(allowed, text.bytes[at], sizeof allowed - 1) == NULL) return false;
    return true;
}

bool evd_model_run_is_outdated(const struct evd_model_run *run, const struct evd_workflow *workflow) {
    const struct evd_stage_rules *rules = evd_workflow_stage(workflow, run->stage);
    return rules == NULL || rules->profile == NULL || !evd_uuid_equal(rules->profile->base.id, run->profile) ||
           rules->profile->published_seq != run->profile_seq;
}

enum evd_screening_result evd_model_run_result(const struct evd_model_run *run, const struct evd_workflow *workflow,
                                               const struct evd_study *study, struct evd_arena *arena) {
    if (!evd_position_counts(evd_study_profile_position(workflow, run->profile, study, arena)))
        return EVD_SCREENING_PENDING;
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_profile *profile = workflow->stages[i].profile;
        if (profile == NULL || profile->published_seq == 0 || !evd_uuid_equal(profile->base.id, run->profile)) continue;
        const struct evd_profile_summary *entry = evd_screening_find(study, run->profile);
        return evd_screening_final(entry, profile);
    }
    return EVD_SCREENING_PENDING;
}

static bool would_keep(const struct evd_reading *reading) {
    return reading->answer.value == EVD_READING_INCLUDE || reading->answer.value == EVD_READING_UNSURE;
}

enum evd_screening_result evd_reading_result_at_look(const struct evd_reading *reading) {
    if (evd_uuid_is_nil(reading->reviewed_by) || reading->looks.count == 0) return EVD_NONE_OF_screening_result;
    return (enum evd_screening_result)reading->looks.items[reading->looks.count - 1].outcome.value;
}

enum evd_screening_result evd_reading_result(const struct evd_reading *reading, enum evd_screening_result result) {
    const bool was_kept = evd_reading_result_at_look(reading) == EVD_SCREENING_EXCLUDED;
    return was_kept && result != EVD_SCREENING_PENDING ? EVD_SCREENING_EXCLUDED : result;
}

enum evd_second_look evd_second_look_of(const struct evd_reading *reading, enum evd_screening_result result) {
    if (reading->outcome.value != EVD_SCREENING_EXCLUDED || !would_keep(reading) || result == EVD_SCREENING_PENDING)
        return EVD_NONE_OF_second_look;
    if (result == EVD_SCREENING_INCLUDED) return EVD_SECOND_LOOK_REVERSED;
    if (result == EVD_SCREENING_CONFLICT) return EVD_SECOND_LOOK_CONFLICT;
    return evd_uuid_is_nil(reading->reviewed_by) ? EVD_SECOND_LOOK_OPEN : EVD_SECOND_LOOK_KEPT;
}

void evd_reading_tally_add(struct evd_reading_tally *tally, const struct evd_reading *reading,
                           enum evd_screening_result result) {
    if (reading->read_at > tally->last_at) tally->last_at = reading->read_at;
    if (result == EVD_SCREENING_PENDING) {
        tally->hidden++;
        return;
    }
    tally->tokens += reading->tokens;
    tally->looks[evd_second_look_of(reading, result)]++;
    if (reading->answer.value == EVD_NONE_OF_reading_answer) {
        tally->failures[reading->failure.value]++;
        tally->failed++;
    } else if (reading->outcome.value == EVD_SCREENING_INCLUDED) {
        tally->inclusions++;
        tally->retained += would_keep(reading);
    } else {
        tally->exclusions++;
        tally->questioned += would_keep(reading);
    }
}

struct evd_share_interval evd_wilson_interval(int64_t count, int64_t total) {
    assert(count >= 0 && count <= total);
    if (total == 0) return (struct evd_share_interval){.lower = 0, .upper = 1};
    const double z = 1.959963984540054, k = (double)count, n = (double)total;
    const double centre = (k + z * z / 2) / (n + z * z), half = z * sqrt(k * (n - k) / n + z * z / 4) / (n + z * z);
    return (struct evd_share_interval){.lower = fmax(0, centre - half), .upper = fmin(1, centre + half)};
}
