/* Which raised text of a workbook's cell may be a footnote mark. */
#include "../../../../support/test.h"
#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "formats/tables/table_private.h"
#include "synthesis/formats/sheets/raised_text.h"

#define UP(text) EVD_RAISED_START text EVD_RAISED_END

struct example {
    const char *text, *whole, *bare; /* without `bare`, the cell has no mark */
};

static void expect_all(const struct example *examples, size_t count) {
    struct evd_arena arena;
    struct evd_buffer whole, bare;
    evd_arena_init(&arena, EVD_MIB);
    evd_buffer_init(&whole, &arena, 0);
    evd_buffer_init(&bare, &arena, 0);
    for (const struct example *each = examples; each < examples + count; each++) {
        evd_raised_text_read(evd_text_from(each->text), &whole, &bare);
        ck_assert_str_eq(evd_text_copy(&arena, evd_buffer_text(&whole)).bytes, each->whole);
        ck_assert_str_eq(evd_text_copy(&arena, evd_buffer_text(&bare)).bytes,
                         each->bare != NULL ? each->bare : each->whole);
    }
    evd_arena_done(&arena);
}

START_TEST(units_names_and_powers_keep_their_raised_text) {
    static const struct example examples[] = {{.text = "×10" UP("9") "/L", .whole = "×10⁹/L"},
                                              {.text = "×10" UP("6") "/L", .whole = "×10⁶/L"},
                                              {.text = "10" UP("12 ") "cells", .whole = "10¹² cells"},
                                              {.text = "10" UP("5"), .whole = "10⁵"},
                                              {.text = "5/10" UP("5"), .whole = "5/10⁵"},
                                              {.text = "2.5 x 10" UP("5"), .whole = "2.5 x 10⁵"},
                                              {.text = "2.5×10" UP("−3"), .whole = "2.5×10⁻³"},
                                              {.text = "2.14 × 10" UP("1"), .whole = "2.14 × 10¹"},
                                              {.text = "x10" UP("1") "/L", .whole = "x10¹/L"},
                                              {.text = "2" UP("-3"), .whole = "2⁻³"},
                                              {.text = "1" UP("a") "5", .whole = "1ᵃ5"},
                                              {.text = "kg/m" UP("2"), .whole = "kg/m²"},
                                              {.text = "χ" UP("2"), .whole = "χ²"},
                                              {.text = "mL·min" UP("–1"), .whole = "mL·min⁻¹"},
                                              {.text = "g/m" UP("2.7"), .whole = "g/m^(2.7)"},
                                              {.text = "37" UP("o") " C", .whole = "37ᵒ C"},
                                              {.text = "Ca" UP("2+"), .whole = "Ca²⁺"},
                                              {.text = "Cl" UP("2-"), .whole = "Cl²⁻"},
                                              {.text = "CD56" UP("dim"), .whole = "CD56ᵈⁱᵐ"},
                                              {.text = "ApoE" UP("-/-"), .whole = "ApoE^(-/-)"},
                                              {.text = "With " UP("18") "F", .whole = "With ¹⁸F"},
                                              {.text = UP("a") " Adjusted", .whole = "ᵃ Adjusted"},
                                              {.text = "2" UP("nd") " line", .whole = "2nd line"}};
    expect_all(examples, EVD_COUNT_OF(examples));
}
END_TEST

START_TEST(a_footnote_mark_is_told_apart) {
    static const struct example examples[] = {
        {.text = "200" UP("1"), .whole = "200¹", .bare = "200"},
        {.text = "12.5" UP("q"), .whole = "12.5^q", .bare = "12.5"},
        {.text = "12.5" UP("NS"), .whole = "12.5^(NS)", .bare = "12.5"},
        {.text = "10" UP("a"), .whole = "10ᵃ", .bare = "10"},
        {.text = "10" UP("1"), .whole = "10¹", .bare = "10"},
        {.text = "5/10" UP("1"), .whole = "5/10¹", .bare = "5/10"},
        {.text = "110" UP("2"), .whole = "110²", .bare = "110"},
        {.text = "2.10" UP("2"), .whole = "2.10²", .bare = "2.10"},
        {.text = "21.4" UP("a") " (6.2)" UP("†"), .whole = "21.4ᵃ (6.2)†", .bare = "21.4 (6.2)"},
        {.text = "2×10" UP("5") " (1×10" UP("4") ")" UP("b"), .whole = "2×10⁵ (1×10⁴)ᵇ", .bare = "2×10⁵ (1×10⁴)"},
        {.text = "Mean" UP("a,b") " (kg/m" UP("2") ")", .whole = "Mean^(a,b) (kg/m²)", .bare = "Mean (kg/m²)"},
        {.text = "NR" UP("2"), .whole = "NR²", .bare = "NR"},
        {.text = "–" UP("3"), .whole = "–³", .bare = "–"},
        {.text = "Low" UP("**"), .whole = "Low**", .bare = "Low"},
        {.text = "Lund et al" UP("2"), .whole = "Lund et al²", .bare = "Lund et al"},
        {.text = "Lund 2010" UP("[3–5]"), .whole = "Lund 2010^([3–5])", .bare = "Lund 2010"}};
    expect_all(examples, EVD_COUNT_OF(examples));
}
END_TEST

EVD_TEST_MAIN("formats: raised text", units_names_and_powers_keep_their_raised_text, a_footnote_mark_is_told_apart)
