#include "commands/merge/transition.h"
#include "evidenced/domain/references/duplicate.h"

static evd_uuid member_at(const struct evd_study *study, size_t at) {
    return at == 0 ? study->base.id : study->aliases.items[at - 1];
}

struct evd_pairs evd_pairs_read(struct evd_call *call, const struct evd_study *a, const struct evd_study *b) {
    size_t width = a->aliases.count + 1;
    struct evd_pairs pairs = {.count = width * (b->aliases.count + 1)};
    pairs.items = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_duplicate_pair *, pairs.count);
    for (size_t i = 0; i < pairs.count; i++)
        EVD_WANT(call, DUPLICATE_PAIR, evd_pair_id(member_at(a, i % width), member_at(b, i / width)), &pairs.items[i]);
    evd_reader_fetch(call);
    return pairs;
}

void evd_pair_write(struct evd_call *call, const struct evd_duplicate_pair *stored, evd_uuid a, evd_uuid b,
                    enum evd_pair_state state) {
    struct evd_duplicate_pair pair = {.base.id = evd_pair_id(a, b), .first = a, .second = b};
    if (stored != NULL) pair = *stored;
    pair.state = evd_name_of(state);
    if (state == EVD_PAIR_REJECTED) pair.decided_by = call->caller;
    EVD_PUT_RECORD(call, duplicate_pair, &pair);
}

void evd_pairs_replace(struct evd_call *call, struct evd_pairs pairs, evd_uuid a, evd_uuid b,
                       enum evd_pair_state state) {
    bool keeps_one = state != EVD_NONE_OF_pair_state;
    if (keeps_one) evd_pair_write(call, pairs.items[0], a, b, state);
    /* A rejection outlives a merge, so that it holds again after a split. */
    for (size_t i = keeps_one; i < pairs.count; i++)
        if (pairs.items[i] != NULL && pairs.items[i]->state.value != EVD_PAIR_REJECTED)
            EVD_DELETE_RECORD(call, duplicate_pair, pairs.items[i]);
}
