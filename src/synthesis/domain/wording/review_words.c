#include "evidenced/synthesis/domain/wording/review_words.h"

#include "evidenced/base/array.h"
#include "evidenced/base/ascii.h"
#include "evidenced/base/text.h"
#include "evidenced/records/dictionary.h"
#include "evidenced/synthesis/domain/wording/names.h"

#include <assert.h>
#include <string.h>

#define OF_EXPERIMENTS                                                                                                 \
    .treated = "intervention", .untreated = "comparator", .arm = "arm", .arms = "arms", .control = "control",          \
    .trial = "trial", .trials = "trials", .effect = "effect", .effects = "effects", .relation = "effect",              \
    .measure = "effect measure", .asymmetry = "small-study effects", .may_favour = true

#define OF_OBSERVATIONS                                                                                                \
    .treated = "exposure", .untreated = "reference", .arm = "group", .arms = "groups", .control = "reference",         \
    .trial = "study", .trials = "studies", .effect = "estimate", .effects = "estimates", .relation = "association",    \
    .measure = "summary measure", .asymmetry = "possible publication bias"

static const struct evd_review_words kinds[EVD_END_OF_question_type] = {
    [EVD_NONE_OF_question_type] = {OF_EXPERIMENTS, .elements = {"intervention", "comparator"}},
    [EVD_REVIEW_OF_INTERVENTION] = {OF_EXPERIMENTS, .elements = {"intervention", "comparator"}, .is_causal = true},
    [EVD_REVIEW_OF_ASSOCIATION] = {OF_OBSERVATIONS, .elements = {"exposure", "reference"}, .is_association = true},
    [EVD_REVIEW_OF_SINGLE_GROUPS] = {OF_OBSERVATIONS, .elements = {"condition", "context"}},
    [EVD_REVIEW_SCOPING] = {OF_OBSERVATIONS, .elements = {"concept", "context"}}};

static const struct nouns {
    const char *one, *many, *none, *all;
    bool is_counted, is_in_trials;
} nouns[EVD_END_OF_review_subjects] = {
    [EVD_NONE_OF_review_subjects] = {"subject", "subjects", "nobody", "everybody", .is_in_trials = true},
    [EVD_SUBJECTS_PEOPLE] = {"participant", "participants", "nobody", "everybody", .is_counted = true,
                             .is_in_trials = true},
    [EVD_SUBJECTS_ANIMALS] = {"animal", "animals", "no animal", "every animal", .is_counted = true},
    [EVD_SUBJECTS_OTHER] = {"sample", "samples", "no sample", "every sample", .is_counted = false}};

struct evd_review_scope evd_review_scope_of(const struct evd_protocol_statements *statements, struct evd_arena *arena) {
    struct evd_review_scope scope = {.kind = statements->kind.value,
                                     .subjects = statements->subjects.value,
                                     .subjects_name =
                                         evd_name_as_noun(evd_meta_name(statements->subjects_name, "", arena), arena)};
    if (scope.kind == EVD_REVIEW_OF_SINGLE_GROUPS)
        scope.proportion_name = evd_name_as_noun(evd_meta_name(statements->proportion_name, "", arena), arena);
    return scope;
}

struct evd_review_words evd_review_words_of(struct evd_review_scope scope) {
    assert(scope.kind >= 0 && scope.kind < EVD_END_OF_question_type);
    assert(scope.subjects >= 0 && scope.subjects < EVD_END_OF_review_subjects);
    const struct nouns *noun = &nouns[scope.subjects];
    struct evd_review_words words = kinds[scope.kind];
    words.subject = noun->one;
    words.subjects = noun->many;
    words.nobody = noun->none;
    words.everybody = noun->all;
    words.counts_by_noun = noun->is_counted;
    if (scope.subjects == EVD_SUBJECTS_OTHER && scope.subjects_name != NULL) {
        words.subjects = scope.subjects_name;
        words.subject = NULL;
        words.nobody = "none";
        words.everybody = "all";
        words.counts_by_noun = true;
    }
    if (!noun->is_in_trials) {
        words.trial = "study";
        words.trials = "studies";
    }
    return words;
}

static const char *word_named(const struct evd_review_words *words, struct evd_text name) {
    const char *subject = words->subject == NULL ? "subject" : words->subject;
    const struct {
        const char *name, *word;
    } named[] = {{"subjects", words->subjects}, {"treated", words->treated},     {"untreated", words->untreated},
                 {"nobody", words->nobody},     {"everybody", words->everybody}, {"arm", words->arm},
                 {"arms", words->arms},         {"control", words->control},     {"trial", words->trial},
                 {"trials", words->trials},     {"effect", words->effect},       {"effects", words->effects},
                 {"relation", words->relation}, {"measure", words->measure},     {"asymmetry", words->asymmetry},
                 {"subject", subject}};
    for (size_t i = 0; i < EVD_COUNT_OF(named); i++)
        if (evd_text_equal_ignoring_case(name, evd_text_from(named[i].name))) return named[i].word;
    return NULL;
}

const char *evd_review_capitalised(const char *word, struct evd_arena *arena) {
    if (word[0] < 'a' || word[0] > 'z') return word;
    return evd_text_print(arena, "%c%s", word[0] - 'a' + 'A', word + 1).bytes;
}

const char *evd_review_sentence(struct evd_review_scope scope, const char *sentence, struct evd_arena *arena) {
    const struct evd_review_words words = evd_review_words_of(scope);
    size_t done_bytes = 0; /* a name of the subjects may have braces */
    for (const char *open; (open = strchr(sentence + done_bytes, '{')) != NULL;) {
        const struct evd_text name = {open + 1, strcspn(open + 1, "}")};
        const char *word = word_named(&words, name);
        assert(word != NULL && name.bytes[name.size_bytes] == '}');
        if (evd_ascii_lower(name.bytes[0]) != name.bytes[0]) word = evd_review_capitalised(word, arena);
        done_bytes = (size_t)(open - sentence) + strlen(word);
        sentence =
            evd_text_print(arena, "%.*s%s%s", (int)(open - sentence), sentence, word, name.bytes + name.size_bytes + 1)
                .bytes;
    }
    return sentence;
}

const char *evd_review_message(struct evd_review_scope scope, const char *sentence, struct evd_arena *arena) {
    if (scope.subjects == 0) scope.subjects = EVD_SUBJECTS_PEOPLE;
    return evd_review_sentence(scope, sentence, arena);
}

const char *evd_review_everybody(struct evd_review_scope scope, struct evd_arena *arena) {
    scope.subjects_name = NULL;
    return evd_review_message(scope, "All {subjects}", arena);
}

const char *evd_review_size_text(struct evd_review_scope scope, const char *digits, struct evd_arena *arena) {
    const struct evd_review_words words = evd_review_words_of(scope);
    const char *noun = strcmp(digits, "1") == 0 ? words.subject : words.subjects;
    if (!words.counts_by_noun || noun == NULL) return evd_text_print(arena, " (n = %s)", digits).bytes;
    return evd_text_print(arena, " with %s %s", digits, noun).bytes;
}
