#include "../../../support/test.h"
#include "evidenced/base/arena.h"
#include "evidenced/domain/fold.h"

#include <string.h>

enum { MOST_BYTES = 24 };

/* A last character that no folding changes takes the same text through utf8proc. */
START_TEST(ascii_folds_as_it_does_beside_other_characters) {
    static const char other[] = "中";
    struct evd_arena arena = {.cap_bytes = 64 << 20};
    struct evd_test_random random;
    evd_test_random_init(&random, 1);
    for (size_t round = 0; round < 500; round++) {
        char text[MOST_BYTES + sizeof other];
        const size_t size = 1 + round % MOST_BYTES;
        random.random.fill(random.random.self, (uint8_t *)text, size);
        for (size_t i = 0; i < size; i++)
            text[i] &= 0x7F;
        memcpy(text + size, other, sizeof other);
        for (enum evd_folding folding = EVD_FOLD_PASSWORD; folding <= EVD_FOLD_PERSON; folding++) {
            const struct evd_text alone = evd_fold((struct evd_text){text, size}, folding, &arena),
                                  beside = evd_fold((struct evd_text){text, size + strlen(other)}, folding, &arena);
            ck_assert_uint_eq(alone.size_bytes + strlen(other), beside.size_bytes);
            ck_assert(evd_text_starts_with(beside, alone));
            ck_assert_int_eq(alone.bytes[alone.size_bytes], '\0');
        }
    }
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: folding", ascii_folds_as_it_does_beside_other_characters)
