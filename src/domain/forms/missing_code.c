#include "evidenced/domain/forms/missing_code.h"

#include <assert.h>
#include <math.h>

enum { LONGEST_CODE_DIGITS = 9, OUT_OF_LINE_FACTOR = 3 };

static size_t minus_bytes(struct evd_text cell) {
    if (evd_text_starts_with(cell, EVD_TEXT("−"))) return sizeof "−" - 1;
    return evd_text_starts_with(cell, EVD_TEXT("-"));
}

/* Is there nothing from `at` on, or only decimal zeros? After a comma, three zeros may be thousands. */
static bool ends_in_zeros(struct evd_text cell, size_t at) {
    if (at == cell.size_bytes) return true;
    if (cell.bytes[at] != '.' && (cell.bytes[at] != ',' || cell.size_bytes - at == sizeof ",000" - 1)) return false;
    while (++at < cell.size_bytes)
        if (cell.bytes[at] != '0') return false;
    return true;
}

int64_t evd_missing_code_in(struct evd_text cell) {
    const size_t start = minus_bytes(cell);
    if (start == cell.size_bytes || cell.bytes[start] < '7' || cell.bytes[start] > '9') return 0;
    const char digit = cell.bytes[start];
    int64_t code = 0;
    size_t count = 0;
    for (; count < LONGEST_CODE_DIGITS && start + count < cell.size_bytes && cell.bytes[start + count] == digit;
         count++)
        code = 10 * code + (digit - '0');
    const size_t fewest = start == 0 ? 3 : digit == '9' ? 1 : 2;
    if (count < fewest || !ends_in_zeros(cell, start + count)) return 0;
    return start == 0 ? code : -code;
}

bool evd_missing_code_is_doubtful(int64_t code, struct evd_number_extent others) {
    assert(code != 0);
    if (isnan(others.least)) return evd_missing_code_is_rare(code);
    const double bound = OUT_OF_LINE_FACTOR * fmax(fabs(others.least), fabs(others.greatest));
    if (code > 0) return (double)code > bound;
    return code < -100 || others.least >= 0 || (double)-code > bound;
}

struct evd_missing_code_ids evd_missing_code_ids_of(int64_t code, struct evd_text sheet, size_t column,
                                                    struct evd_arena *arena) {
    const struct evd_text general = evd_text_print(arena, "code:%lld", (long long)code);
    /* 999 can be a size in one column and a code in the next, so each is asked about. */
    const struct evd_text own = evd_missing_code_is_rare(code)
                                    ? general
                                    : evd_text_print(arena, "%s:" EVD_TEXT_FMT "%s%zu", general.bytes,
                                                     EVD_TEXT_ARG(sheet), sheet.size_bytes > 0 ? ":" : "", column + 1);
    return (struct evd_missing_code_ids){.own = own, .general = general};
}
