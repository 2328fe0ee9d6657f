/* Any bytes as SyRF's quantitative export: refused with a sentence, or read into a valid review. */
#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/synthesis/formats/input/imported_review.h"

#include "expect_review.h"

enum { ARENA_BYTES = 256 << 20 };

/* The input's size chooses among these, so that the corpus stays plain CSV. */
static const struct evd_imported_choice choices[] = {{EVD_TEXT_INIT("controls"), EVD_TEXT_INIT("choose")},
                                                     {EVD_TEXT_INIT("times"), EVD_TEXT_INIT("all")},
                                                     {EVD_TEXT_INIT("timeUnit"), EVD_TEXT_INIT("days")},
                                                     {EVD_TEXT_INIT("extraction"), EVD_TEXT_INIT("onlyReconciled")}};

/* The arena has no escape here: passing its bound aborts. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    struct evd_arena arena;
    struct evd_imported_review review;
    struct evd_table_refusal refusal;
    const struct evd_review_file file = {.content = {(const char *)data, size},
                                         .choices = choices,
                                         .choice_count = size % (EVD_COUNT_OF(choices) + 1),
                                         .takes_effect_numbers = size % 2 == 0};
    evd_arena_init(&arena, ARENA_BYTES);
    if (evd_syrf_detect(&file, &arena)) {
        if (evd_syrf_read(&file, &arena, &review, &refusal))
            expect_review(&review);
        else
            EXPECT(refusal.message.size_bytes > 0 && evd_text_is_utf8(refusal.message));
    }
    evd_arena_done(&arena);
    return 0;
}
