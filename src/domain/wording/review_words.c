#include "evidenced/domain/wording/review_words.h"

#include "evidenced/records/dictionary.h"

#include <assert.h>

static const struct evd_review_words kinds[EVD_END_OF_question_type] = {
    [EVD_NONE_OF_question_type] = {.treated = "intervention", .untreated = "comparator"},
    [EVD_REVIEW_OF_INTERVENTION] = {.treated = "intervention", .untreated = "comparator", .is_causal = true},
    [EVD_REVIEW_OF_ASSOCIATION] = {.treated = "exposure", .untreated = "reference", .is_association = true},
    [EVD_REVIEW_OF_SINGLE_GROUPS] = {.treated = "group", .untreated = "comparator"},
    [EVD_REVIEW_SCOPING] = {.treated = "group", .untreated = "comparator"}};

static const char *const nouns[EVD_END_OF_review_subjects][2] = {
    [EVD_NONE_OF_review_subjects] = {"subject", "subjects"},
    [EVD_SUBJECTS_PEOPLE] = {"participant", "participants"},
    [EVD_SUBJECTS_ANIMALS] = {"animal", "animals"},
    [EVD_SUBJECTS_OTHER] = {"sample", "samples"}};

struct evd_review_words evd_review_words_of(struct evd_review_scope scope) {
    assert(scope.kind >= 0 && scope.kind < EVD_END_OF_question_type);
    assert(scope.subjects >= 0 && scope.subjects < EVD_END_OF_review_subjects);
    struct evd_review_words words = kinds[scope.kind];
    words.subject = nouns[scope.subjects][0];
    words.subjects = nouns[scope.subjects][1];
    return words;
}
