#include "commands/adoption/picks.h"

enum { MAX_PICKS = 150, PICK_BYTES = 45 }; /* so that the request line stays under 8 KiB */

const struct evd_parameter evd_parameter_load_pick = {
    .name = "pick", .max = (uint64_t)MAX_PICKS * PICK_BYTES, .max_count = 50};

static struct evd_text take_before(struct evd_text *text, char separator) {
    const char *at = memchr(text->bytes, separator, text->size_bytes);
    const struct evd_text taken = {text->bytes, at == NULL ? text->size_bytes : (size_t)(at - text->bytes)};
    *text = at == NULL ? EVD_TEXT("") : (struct evd_text){at + 1, text->size_bytes - taken.size_bytes - 1};
    return evd_text_trim(taken);
}

const struct evd_pick *evd_picks_find(struct evd_picks picks, int64_t row) {
    for (size_t i = 0; i < picks.count; i++)
        if (picks.items[i].row == row) return picks.items + i;
    return NULL;
}

bool evd_picks_skip(struct evd_picks picks, int64_t row) {
    const struct evd_pick *pick = evd_picks_find(picks, row);
    return pick != NULL && pick->skips;
}

int64_t evd_picks_note_row(struct evd_picks *picks, evd_uuid study, struct evd_text name) {
    for (struct evd_pick *pick = picks->items; pick < picks->items + picks->count; pick++) {
        if (!evd_uuid_equal(pick->study, study)) continue;
        const evd_uuid key = evd_uuid_derive("rowName", &name, 1);
        if (evd_uuid_is_nil(pick->first_name)) pick->first_name = key;
        if (pick->has_second_name || evd_uuid_equal(pick->first_name, key)) return 0;
        pick->has_second_name = true;
        return pick->row;
    }
    return 0;
}

static bool add_pick(struct evd_picks *picks, struct evd_text text) {
    struct evd_pick pick = {.row = 0};
    if (!evd_text_to_i64(take_before(&text, '='), &pick.row) || pick.row < 1) return false;
    pick.skips = evd_text_equal(text, EVD_TEXT("skip"));
    bool names_study = !pick.skips && !evd_text_equal(text, EVD_TEXT("new"));
    if (names_study && (!evd_uuid_parse(text, &pick.study) || evd_uuid_is_nil(pick.study))) return false;
    if (picks->count == MAX_PICKS || evd_picks_find(*picks, pick.row) != NULL) return false;
    picks->items[picks->count++] = pick;
    return true;
}

struct evd_outcome evd_picks_parse(struct evd_call *call, struct evd_picks *ret_picks) {
    const struct evd_argument given = evd_call_argument(call, &evd_parameter_load_pick);
    struct evd_picks picks = {.items = EVD_NEW_ARRAY(call->arena, struct evd_pick, MAX_PICKS)};
    for (size_t i = 0; i < given.count; i++)
        for (struct evd_text rest = given.texts[i]; rest.size_bytes > 0;)
            if (!add_pick(&picks, take_before(&rest, ',')))
                return evd_misuse(
                    evd_text_print(call->arena,
                                   "`pick` must be ROW=STUDY, ROW=new or ROW=skip, once for each of at most %d rows.",
                                   MAX_PICKS),
                    EVD_TEXT("\"parameter\":\"pick\""));
    *ret_picks = picks;
    return evd_ok();
}
