/* A memoised step is computed again when any of its inputs differs. */
#include "../../../domain/forms.h"
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/analysis/meta.h"
#include "evidenced/synthesis/domain/results/hints.h"
#include "synthesis/domain/analysis/mixed_model.h"

enum { ROWS = 3 };

START_TEST(the_key_of_a_fit_changes_with_each_input) {
    const struct evd_meta_effect effects[ROWS] = {{.estimate = 1, .variance = 1}},
                                 other_estimate[ROWS] = {[0] = effects[0], [2].estimate = 2},
                                 other_variance[ROWS] = {[0] = effects[0], [2].variance = 2};
    const size_t together[ROWS] = {0}, apart[ROWS] = {0, 0, 2};
    const double ones[2 * ROWS] = {1, 1, 1}, other_design[ROWS] = {1, 1, 2}, argument = 1, other_argument = 2;
    const struct evd_mixed_data base = {.effects = effects,
                                        .studies = together,
                                        .design = ones,
                                        .row_count = ROWS,
                                        .column_count = 1,
                                        .samples = together};
    struct evd_mixed_data changed[] = {base, base, base, base, base, base, base, base, base};
    changed[0].effects = other_estimate;
    changed[1].effects = other_variance;
    changed[2].studies = apart;
    changed[3].design = other_design;
    changed[4].row_count = 2;
    changed[5].column_count = 2;
    changed[6].samples = apart;
    changed[7].samples = NULL;
    changed[8].correlation = 0.5;
    const evd_uuid key = evd_mixed_memo_key("step", &base, &argument, sizeof argument);
    ck_assert(evd_uuid_equal(key, evd_mixed_memo_key("step", &base, &argument, sizeof argument)));
    ck_assert(!evd_uuid_equal(key, evd_mixed_memo_key("other", &base, &argument, sizeof argument)));
    ck_assert(!evd_uuid_equal(key, evd_mixed_memo_key("step", &base, &other_argument, sizeof argument)));
    for (size_t i = 0; i < EVD_COUNT_OF(changed); i++)
        ck_assert_msg(!evd_uuid_equal(key, evd_mixed_memo_key("step", &changed[i], &argument, sizeof argument)),
                      "change %zu", i);
}
END_TEST

/* A memo of the last two values. */
static struct {
    evd_uuid keys[2];
    char values[2][256];
    size_t put_count;
} kept;

static bool get(void *self, evd_uuid key, size_t size_bytes, void *ret_value) {
    (void)self;
    const size_t at = evd_uuid_equal(key, kept.keys[1]);
    if (!evd_uuid_equal(key, kept.keys[at])) return false;
    memcpy(ret_value, kept.values[at], size_bytes);
    return true;
}

static void put(void *self, evd_uuid key, const void *value, size_t size_bytes) {
    (void)self;
    const size_t at = kept.put_count++ % 2;
    ck_assert_uint_le(size_bytes, sizeof kept.values[at]);
    kept.keys[at] = key;
    memcpy(kept.values[at], value, size_bytes);
}

START_TEST(a_repeated_correlated_fit_takes_its_slow_steps_from_the_memo) {
    begin();
    struct evd_meta_row rows[8];
    for (size_t i = 0; i < EVD_COUNT_OF(rows); i++)
        rows[i] = (struct evd_meta_row){.study_id = {{(uint8_t)(1 + i / 2)}},
                                        .sample = 1,
                                        .data = {.kind = EVD_META_ESTIMATE, .estimate = (double)(i * i % 7), .se = 1}};
    struct evd_meta_settings settings = {
        .measure = EVD_META_MD, .model = EVD_META_CORRELATED, .correlation = 0.5, .omits_checks = true};
    const struct evd_meta_fit plain = evd_meta_analyse(settings, rows, EVD_COUNT_OF(rows), &arena).overall;
    settings.memo = &(struct evd_memo){.get = get, .put = put};
    (void)evd_meta_analyse(settings, rows, EVD_COUNT_OF(rows), &arena);
    const struct evd_meta_fit recalled = evd_meta_analyse(settings, rows, EVD_COUNT_OF(rows), &arena).overall;
    ck_assert_uint_eq(kept.put_count, 2); /* the variances and the robust adjustment, once each */
    ck_assert(plain.robust_df > 0 && recalled.robust_df == plain.robust_df);
    ck_assert(recalled.estimate == plain.estimate && recalled.se == plain.se);
    end();
}
END_TEST

static enum evd_hint hint_of(struct evd_hint_row row) {
    evd_hints_find((struct evd_hint_row *[]){&row}, 1, &(struct evd_memo){.get = get, .put = put}, &arena);
    return row.hint;
}

START_TEST(hints_are_recalled_only_for_the_same_rows) {
    begin();
    const struct evd_hint_row base = {
        .type = EVD_RESULT_CONTINUOUS, .scale = EVD_META_SMD, .arms = {{5, 1, 50}, {6, 10, 50}}};
    const evd_uuid name = {{1}};
    struct evd_hint_row changed[] = {base, base, base, base, base, base, base, base, base, base, base, base};
    changed[0].study = 1;
    changed[1].outcome = name;
    changed[2].time = name;
    changed[3].unit = name;
    changed[4].comparison = name;
    changed[5].type = EVD_RESULT_ESTIMATE;
    changed[6].scale = EVD_META_MD;
    changed[7].arms[1].size = 51;
    changed[8].estimate = 1;
    changed[9].variance = 1;
    changed[10].direction = 1;
    changed[11].hint = EVD_HINT_SIGN;
    ck_assert_int_eq(hint_of(base), EVD_HINT_UNEQUAL_SDS);
    ck_assert_int_eq(hint_of(base), EVD_HINT_UNEQUAL_SDS);
    ck_assert_uint_eq(kept.put_count, 1);
    for (size_t i = 0; i < EVD_COUNT_OF(changed); i++) {
        (void)hint_of(base);
        const size_t earlier = kept.put_count;
        (void)hint_of(changed[i]);
        ck_assert_msg(kept.put_count == earlier + 1, "change %zu", i);
    }
    end();
}
END_TEST

EVD_TEST_MAIN("domain: memo keys", the_key_of_a_fit_changes_with_each_input,
              a_repeated_correlated_fit_takes_its_slow_steps_from_the_memo, hints_are_recalled_only_for_the_same_rows)
