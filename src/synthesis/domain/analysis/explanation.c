/* Explains why a study, or a part of it, is missing from an analysis's result. */
#include "evidenced/domain/overview/checklist.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "synthesis/domain/analysis/candidate.h"

#include <assert.h>
#include <string.h>

static const struct {
    const char *code, *sentence;
    bool is_finding;
} reasons[] = {
#define EVD_UNPOOLED(enumerator, name, finding, words)                                                                 \
    [EVD_UNPOOLED_##enumerator] = {.code = (name), .sentence = (words), .is_finding = (finding)},
#include "synthesis/domain/analysis/reasons.def"
#undef EVD_UNPOOLED
};

enum { MOST_NAMES = 12 };

void evd_obstacle_add_name(struct evd_obstacle *obstacle, struct evd_term name, struct evd_arena *arena) {
    for (size_t i = 0; i < obstacle->name_count; i++)
        if (evd_terms_equal(obstacle->names[i], name)) return;
    if (obstacle->name_count == MOST_NAMES) return;
    if (obstacle->names == NULL) obstacle->names = EVD_NEW_ARRAY(arena, struct evd_term, MOST_NAMES);
    obstacle->names[obstacle->name_count++] = name;
    bool is_scale = obstacle->reason == EVD_UNPOOLED_UNKNOWN_DIRECTION;
    if (evd_term_is_empty(name)) name.name = is_scale ? EVD_TEXT("the unnamed one") : EVD_TEXT("none stated");
    obstacle->detail = evd_names_join(obstacle->detail, "; ", name.name, arena);
}

evd_uuid evd_problem_of(const char *code, const struct evd_study_arm *arm) {
    return evd_made_id(code, evd_uuid_nil(), arm == NULL ? evd_uuid_nil() : arm->identity.key, 0);
}

struct evd_obstacle evd_obstacle_of_gold(const struct evd_analysis_rules *rules, enum evd_omission_reason reason) {
    return (struct evd_obstacle){.reason = EVD_UNPOOLED_NO_GOLD,
                                 .detail = evd_text_from(evd_omission_sentence(reason, rules->scope, rules->arena))};
}

struct evd_obstacle evd_obstacle_of_eligibility(const struct evd_analysis_rules *rules,
                                                enum evd_eligibility eligibility) {
    if (rules->restrictions.are_stale) return (struct evd_obstacle){.reason = EVD_UNPOOLED_STALE_RESTRICTION};
    switch (eligibility) {
    case EVD_ELIGIBLE: break;
    case EVD_ELIGIBILITY_UNANSWERED: return (struct evd_obstacle){.reason = EVD_UNPOOLED_UNANSWERED};
    case EVD_INELIGIBLE: return (struct evd_obstacle){.reason = EVD_UNPOOLED_OTHER_ANSWER};
    }
    return (struct evd_obstacle){0};
}

struct evd_text evd_unpooled_code(enum evd_unpooled reason) {
    assert(reason != EVD_POOLED);
    return evd_text_from(reasons[reason].code);
}

bool evd_obstacle_is_finding(struct evd_obstacle obstacle) {
    return reasons[obstacle.reason].is_finding;
}

struct evd_text evd_obstacle_sentence(struct evd_obstacle obstacle, const struct evd_analysis_rules *rules) {
    struct evd_arena *arena = rules->arena;
    assert(obstacle.reason != EVD_POOLED);
    struct evd_text text =
        evd_names_join(evd_analysis_words(rules, reasons[obstacle.reason].sentence), " ", obstacle.detail, arena);
    assert(text.size_bytes > 0);
    return text.bytes[text.size_bytes - 1] == '.' ? text : evd_names_join(text, "", EVD_TEXT("."), arena);
}

static void append(struct evd_analysis_study *study, struct evd_text sentence, struct evd_arena *arena) {
    struct evd_text said = study->explanation;
    for (size_t at = 0; at + sentence.size_bytes <= said.size_bytes; at++)
        if (memcmp(said.bytes + at, sentence.bytes, sentence.size_bytes) == 0) return;
    study->explanation = evd_names_join(said, " ", sentence, arena);
}

/* Studies share a finding if they get the same codes and values, in the same order. */
static void add_likeness(struct evd_analysis_study *study, const char *code, uint64_t variant, evd_uuid values) {
    study->likeness = evd_made_id(code, study->likeness, values, variant);
}

/* A detail that has neither names nor subjects is this study's own. */
static evd_uuid values_of(struct evd_obstacle obstacle, evd_uuid study) {
    if (obstacle.name_count > 0) return evd_checklist_fact(obstacle.detail);
    return obstacle.detail.size_bytes > 0 && evd_uuid_is_nil(obstacle.subjects) ? study : obstacle.subjects;
}

static void add_cause(struct evd_analysis_study *study, const char *cause) {
    if (study->cause == NULL) study->cause = cause;
    evd_checklist_add_fact(&study->subjects, evd_text_from(cause));
}

void evd_analysis_study_explain(struct evd_analysis_study *study, struct evd_obstacle obstacle,
                                const struct evd_analysis_rules *rules) {
    struct evd_arena *arena = rules->arena;
    append(study, evd_obstacle_sentence(obstacle, rules), arena);
    add_likeness(study, "obstacle", obstacle.reason, values_of(obstacle, study->id));
    add_cause(study, reasons[obstacle.reason].code);
    if (!evd_uuid_is_nil(obstacle.problem)) evd_checklist_add_id(&study->problems, obstacle.problem);
    for (size_t i = 0; i < obstacle.name_count && study->obstacles.count < MOST_NAMES; i++) {
        const struct evd_analysis_obstacle added = {.reason = evd_text_from(reasons[obstacle.reason].code),
                                                    .name = obstacle.names[i].name};
        /* The key of an arm's term is that of its spelling, which a reviewer may correct. */
        evd_checklist_add_id(&study->subjects,
                             obstacle.reason == EVD_UNPOOLED_UNSORTED_ARM ? study->id : obstacle.names[i].key);
        bool is_listed = false;
        for (size_t at = 0; at < study->obstacles.count; at++)
            is_listed |= evd_text_equal(study->obstacles.items[at].reason, added.reason) &&
                         evd_text_equal(study->obstacles.items[at].name, added.name);
        if (!is_listed) EVD_LIST_PUT(arena, study->obstacles, NULL, &added);
    }
}

void evd_analysis_study_omit(struct evd_analysis_study *study, struct evd_obstacle obstacle,
                             const struct evd_analysis_rules *rules) {
    study->explanation = (struct evd_text){0};
    study->cause = NULL;
    study->subjects = study->problems = study->likeness = evd_uuid_nil();
    evd_analysis_study_explain(study, obstacle, rules);
    study->reason = evd_text_from(reasons[obstacle.reason].code);
    study->is_finding = reasons[obstacle.reason].is_finding;
}

void evd_analysis_study_note(struct evd_analysis_study *study, struct evd_text sentence, struct evd_arena *arena) {
    if (sentence.size_bytes == 0) return;
    append(study, sentence, arena);
    add_likeness(study, "note", 0, study->id);
}

void evd_analysis_study_warn(struct evd_analysis_study *study, const char *cause, evd_uuid subject, const char *lead,
                             struct evd_text detail, struct evd_arena *arena) {
    add_likeness(study, cause, 0, evd_checklist_fact(detail));
    append(study, evd_text_print(arena, "%s " EVD_TEXT_FMT ".", lead, EVD_TEXT_ARG(detail)), arena);
    add_cause(study, cause);
    evd_checklist_add_id(&study->subjects, subject);
    study->is_finding = true;
}
