/* What the service shows of independent work, compared with the oracle. */
#include "independence.h"

#include <stdlib.h>

static const char *const mark_names[MARKS] = {"none", "independent", "unknown", "informed"};

static void expect_mark(struct independence *model, struct target at, const json_t *work) {
    const char *given = string_in(work, "exposureClass");
    const char *wanted = mark_names[model->histories[at.stage][at.study].members[at.who].latest];
    CHAIN_EXPECT(model->chain, given != NULL && strcmp(given, wanted) == 0,
                 "the work of member %u in stage %u of study %u is %s, not %s", at.who, at.stage, at.study,
                 given == NULL ? "unmarked" : given, wanted);
}

/* The author's vote or session as the reader gets it, or NULL. Valid until the next request. */
static const json_t *read_work(struct chain *chain, struct target author, unsigned reader) {
    if (author.stage == EXTRACTION) {
        const struct evd_form_session *session = chain_session(chain, chain_study(chain, author.study), author.who);
        if (session == NULL || session->state.value == EVD_SESSION_WITHDRAWN) return NULL;
        chain->ids.session = session->base.id;
        return chain_try(chain, &evd_command_get_session_by_id, reader, NULL) ? chain->last.body : NULL;
    }
    if (!chain_try(chain, &evd_command_get_screening, reader, NULL)) return NULL;
    const json_t *votes = json_object_get(chain->last.body, "votes");
    for (size_t i = 0; i < json_array_size(votes); i++) {
        const struct reply vote = {.body = json_array_get(votes, i)};
        if (evd_uuid_equal(imports_id(&vote, "authorId"), person(author.who))) return vote.body;
    }
    return NULL;
}

static void check_readers(struct independence *model, const struct expected *expected, struct target author) {
    for (struct target at = {.stage = author.stage, .study = author.study}; at.who < MEMBERS; at.who++) {
        if (at.who == author.who) continue;
        bool can_read = read_work(model->chain, author, at.who) != NULL;
        CHAIN_EXPECT(model->chain, can_read == independence_may_read(model, expected, at),
                     "member %u, with the roles %#x, %s read member %u in stage %u of study %u", at.who,
                     model->roles[at.who], can_read ? "can" : "cannot", author.who, at.stage, at.study);
        model->histories[at.stage][at.study].members[at.who].has_read |= can_read;
    }
}

void independence_check_study(struct independence *model, const struct expected *expected, unsigned study) {
    struct chain *chain = model->chain;
    for (struct target at = {.study = study}; at.stage < STAGES; at.stage++) {
        chain_select(chain, at.stage, study);
        for (at.who = 0; at.who < MEMBERS; at.who++) {
            if (!model->histories[at.stage][study].members[at.who].has_worked) continue;
            const json_t *work = read_work(chain, at, OBSERVER);
            if (work == NULL) continue; /* withdrawn */
            expect_mark(model, at, work);
            check_readers(model, expected, at);
        }
    }
    for (unsigned who = 0; who < MEMBERS && (expected->gold >> study & 1) != 0; who++)
        model->histories[EXTRACTION][study].members[who].has_read |= chain_try(chain, &evd_command_get_gold, who, NULL);
    /* Whoever has completed the form can read the history of retracted gold too. */
    for (unsigned who = 0; who < MEMBERS && model->histories[EXTRACTION][study].had_gold; who++)
        model->histories[EXTRACTION][study].members[who].has_read |= (expected->completed[who] >> study & 1) != 0;
}

/* The paragraph that begins with `start`. */
static const char *paragraph_of(struct chain *chain, const char *methods, const char *start) {
    const char *first = strstr(methods, start);
    CHAIN_EXPECT(chain, first != NULL, "the methods lack “%s”: %s", start, methods);
    return evd_text_print(&chain->arena, "%.*s", (int)strcspn(first, "\n"), first).bytes;
}

/* The count that follows `words`. A sentence about no study must be absent. */
static void expect_sentence(struct chain *chain, const char *paragraph, const char *words, study_set studies) {
    const char *found = strstr(paragraph, evd_text_print(&chain->arena, "%s (", words).bytes);
    long count = found == NULL ? 0 : strtol(strpbrk(found + strlen(words), "0123456789"), NULL, 10);
    CHAIN_EXPECT(chain, count == __builtin_popcount(studies) && (found != NULL) == (studies != 0),
                 "“%s” should count the studies %#x in: %s", words, studies, paragraph);
}

/* The worse mark of the two votes that the agreement compares, or NO_MARK. `voters` has a bit for each rated voter. */
static enum mark compared_mark(const struct history *history, unsigned voters) {
    enum mark earlier = NO_MARK;
    unsigned first = MEMBERS;
    for (unsigned i = 0; i < history->vote_count; i++) {
        enum mark mark = history->votes[i].mark;
        unsigned who = history->votes[i].who;
        if ((voters >> who & 1) == 0 || mark == INFORMED) continue;
        if (first != MEMBERS && first != who) return mark > earlier ? mark : earlier;
        first = who;
        earlier = mark;
    }
    return NO_MARK;
}

/* Did a rated voter cast an informed vote before two had cast other ones? */
static bool was_informed_early(const struct history *history, unsigned voters) {
    unsigned compared = 0;
    bool is_informed = false;
    for (unsigned i = 0; i < history->vote_count && __builtin_popcount(compared) < 2; i++) {
        unsigned voter = voters & 1U << history->votes[i].who;
        if (history->votes[i].mark == INFORMED)
            is_informed |= voter != 0;
        else
            compared |= voter;
    }
    return is_informed && __builtin_popcount(compared) == 2;
}

static void check_screening(struct independence *model, const struct expected *expected, unsigned stage,
                            const char *paragraph) {
    struct chain *chain = model->chain;
    study_set studies[MARKS] = {0}, informed = 0;
    for (unsigned study = 0; study < chain->study_count; study++) {
        const struct history *history = &model->histories[stage][study];
        study_set bit = expected->stages[stage].counted & 1U << study;
        unsigned voters = 0;
        for (unsigned who = 0; who < MEMBERS; who++) {
            if (!history->members[who].is_rated) continue;
            voters |= 1U << who;
            if (history->members[who].reported == INFORMED) informed |= bit & expected->stages[stage].done;
        }
        if (was_informed_early(history, voters)) informed |= bit & expected->stages[stage].done;
        studies[compared_mark(history, voters)] |= bit;
    }
    study_set unknown = studies[UNKNOWN], compared = studies[INDEPENDENT] | unknown;
    expect_sentence(chain, paragraph, "Where reviewers voted independently", unknown == 0 ? compared : 0);
    expect_sentence(chain, paragraph, "Where reviewers could be compared", unknown == 0 ? 0 : compared);
    expect_sentence(chain, paragraph, "independently on some of these records", unknown == 0 ? 0 : compared & ~unknown);
    expect_sentence(chain, paragraph, "whether a reviewer had seen a colleague's vote", unknown);
    expect_sentence(chain, paragraph, "could see a colleague's vote before voting", informed);
}

static void check_form(struct independence *model, const struct expected *expected, const char *paragraph) {
    study_set final = expected->in_results & expected->gold & ~expected->unsupported, studies[MARKS] = {0};
    for (unsigned study = 0; study < model->chain->study_count; study++) {
        enum mark worst = NO_MARK;
        for (unsigned who = 0; who < MEMBERS; who++) {
            enum mark mark = model->histories[EXTRACTION][study].members[who].reported;
            if ((expected->compared[who] >> study & 1) != 0 && mark > worst) worst = mark;
        }
        studies[worst] |= final & 1U << study;
    }
    expect_sentence(model->chain, paragraph, "The reviewers worked independently", studies[INDEPENDENT]);
    expect_sentence(model->chain, paragraph, "whether a reviewer had seen a colleague's answers", studies[UNKNOWN]);
    expect_sentence(model->chain, paragraph, "access to a colleague's answers before finishing", studies[INFORMED]);
}

void independence_check_methods(struct independence *model, const struct expected *expected) {
    struct chain *chain = model->chain;
    struct streamed file =
        chain_download(chain, chain_request(chain, &evd_command_export_methods, OBSERVER, NULL), NULL);
    const char *methods = evd_text_print(&chain->arena, "%.*s", (int)file.size_bytes, file.bytes).bytes;
    streamed_done(&file);
    check_screening(model, expected, ABSTRACTS, paragraph_of(chain, methods, "Titles and abstracts were screened"));
    check_screening(model, expected, FULL_TEXT, paragraph_of(chain, methods, "Full texts were assessed"));
    check_form(model, expected, methods); /* no other paragraph has its sentences */
}
