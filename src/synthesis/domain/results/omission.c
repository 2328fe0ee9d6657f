#include "evidenced/synthesis/domain/results/omission.h"

static const struct {
    const char *code, *sentence;
} reasons[] = {
    {"", ""},
#define EVD_OMISSION(enumerator, code, sentence) {(code), (sentence)},
#include "evidenced/synthesis/domain/results/omissions.def"
#undef EVD_OMISSION
};

const char *evd_omission_code(enum evd_omission_reason reason) {
    return reasons[reason].code;
}

const char *evd_omission_sentence(enum evd_omission_reason reason, struct evd_review_scope scope,
                                  struct evd_arena *arena) {
    return evd_review_message(scope, reasons[reason].sentence, arena);
}
