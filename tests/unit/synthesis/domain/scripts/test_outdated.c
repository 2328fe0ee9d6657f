#include "../../../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/scripts/outdated.h"

static struct evd_arena arena = {.cap_bytes = 16 << 20};

/* Rows end with a slash, and cells with a space. A study's id follows from the first letter of its label. */
static struct evd_cell_table table_of(const char *text) {
    struct evd_texts cells = {0};
    size_t width = 0;
    for (bool is_first = true; *text != '\0'; text++) {
        const struct evd_text cell = {text, strcspn(text, " /")};
        const evd_uuid id = evd_uuid_derive("study", &(struct evd_text){text, 1}, 1);
        if (is_first) *EVD_LIST_APPEND(&arena, cells) = width == 0 ? EVD_TEXT("study_id") : evd_uuid_text(id, &arena);
        *EVD_LIST_APPEND(&arena, cells) = cell;
        text += cell.size_bytes;
        is_first = *text == '/';
        if (is_first && width == 0) width = cells.count;
    }
    return (struct evd_cell_table){
        .columns = {cells.items, width}, .cells = cells.items + width, .row_count = cells.count / width - 1};
}

static const char *described(struct evd_input_changes changes) {
    struct evd_buffer out = evd_buffer_of(&arena, 64);
    for (const struct evd_input_change *change = changes.items; change != changes.items + changes.count; change++) {
        evd_buffer_print(&out, EVD_TEXT_FMT " %s", EVD_TEXT_ARG(change->label),
                         evd_names_analysis_change_status.names[change->status.value]);
        for (size_t i = 0; i < change->cells.count; i++)
            evd_buffer_print(&out, " " EVD_TEXT_FMT ":" EVD_TEXT_FMT ">" EVD_TEXT_FMT,
                             EVD_TEXT_ARG(change->cells.items[i].column), EVD_TEXT_ARG(change->cells.items[i].before),
                             EVD_TEXT_ARG(change->cells.items[i].after));
        if (change->rows_added + change->rows_removed > 0)
            evd_buffer_print(&out, " %+d", (int)(change->rows_added - change->rows_removed));
        evd_buffer_add_byte(&out, '.');
    }
    return evd_text_copy(&arena, evd_buffer_text(&out)).bytes;
}

START_TEST(a_copy_is_compared_study_by_study_in_its_own_columns) {
    static const struct {
        const char *copy, *today, *changes;
    } cases[] = {
        {"study a b/A 1 2/B 3 4/", "study a b/A 1 2/B 3 4/", ""},
        {"study a b/A 1 2/B 3 4/A 5 6/", "study b a/B 4 3/A 6 5/A 2 1/", ""},
        {"study a/A 1/", "study a b/A 1 9/", ""},
        {"study a b/A 1 /", "study a/A 1/", ""},
        {"study all_columns a/A  1/", "study a/A 1/", ""},
        {"study all_columns a/A  1/B  2/", "study b a/A  1/B 9 2/", "B changed b:>9."},
        {"study a b/A 1 /B 1 2/", "study a/A 1/B 1/", "B changed b:2>."},
        {"study a/A 1/", "study a/A 1.0/", "A changed a:1>1.0."},
        {"study a b/A 1 23/", "study a b/A 12 3/", "A changed a:1>12 b:23>3."},
        {"study a/A 1/B 2/", "study a/A 2/B 1/", "A changed a:1>2.B changed a:2>1."},
        {"study a/A 1/A 2/A 3/", "study a/A 3/A 7/A 1/", "A changed a:2>7."},
        {"study a/A 1/A 2/", "study a/Ab 1/Ab 2/", "Ab changed study:A>Ab."},
        {"study a/A 1/", "study a/A 1/A 1/", "A changed +1."},
        {"study a/A 1/A 1/A 2/", "study a/A 2/", "A changed -2."},
        {"study a/A 1/B 2/", "study a/C 2/A 1/", "C added.B deleted."},
        {"study a/", "study a/A 1/", "A added."},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        const struct evd_cell_table copy = table_of(cases[i].copy), today = table_of(cases[i].today);
        const struct evd_input_changes changes = evd_copy_compare(&copy, &today, &arena);
        ck_assert_str_eq(described(changes), cases[i].changes);
        ck_assert(evd_uuid_is_nil(changes.digest) == (changes.count == 0));
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_further_correction_gives_another_digest) {
    const struct evd_cell_table copy = table_of("study a/A 1/"), once = table_of("study a/A 2/"),
                                twice = table_of("study a/A 3/");
    ck_assert(
        !evd_uuid_equal(evd_copy_compare(&copy, &once, &arena).digest, evd_copy_compare(&copy, &twice, &arena).digest));
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("scripts: outdated runs", a_copy_is_compared_study_by_study_in_its_own_columns,
              a_further_correction_gives_another_digest)
