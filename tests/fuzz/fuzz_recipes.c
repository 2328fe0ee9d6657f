/*
 * A line of recipes, and then a table: refused with a sentence, or read into a valid review. The recipes that it
 * returns are accepted when they are sent back.
 */
#include "evidenced/base/arena.h"
#include "evidenced/records/json.h"

#include "expect_review.h"

enum { ARENA_BYTES = 256 << 20 };

/* The arena has no escape here: passing its bound aborts. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    const struct evd_text input = {(const char *)data, size}, line = until(input, "\n");
    struct evd_arena arena;
    struct evd_imported_review review, again;
    struct evd_table_refusal refusal;
    struct evd_json_fault fault;
    evd_arena_init(&arena, ARENA_BYTES);
    struct evd_review_file file = {.content = tail(input, line.size_bytes + 1),
                                   .recipes = evd_json_parse(line, &arena, &fault),
                                   .shows_cells = size % 2 == 0,
                                   .takes_fractional_sizes = true,
                                   .takes_ratios_of_means = true,
                                   .takes_covariates = true};
    if (file.recipes != NULL && !evd_result_sheets_read(&file, &arena, &review, &refusal)) {
        EXPECT(refusal.message.size_bytes > 0 && evd_text_is_utf8(refusal.message));
    } else if (file.recipes != NULL && review.recipe_count > 0) {
        expect_review(&review);
        file.recipes = evd_json_parse(review.recipes, &arena, &fault);
        EXPECT(file.recipes != NULL && evd_result_sheets_read(&file, &arena, &again, &refusal));
        EXPECT(again.study_count == review.study_count);
    }
    evd_arena_done(&arena);
    return 0;
}
