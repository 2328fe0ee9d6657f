#include "evidenced/domain/error_codes.h"

#include <assert.h>

const char *evd_error_code_name(enum evd_error_code code) {
    static const char *const names[EVD_ERROR_CODE_COUNT] = {
#define EVD_ERROR_CODE(enumerator, name, sentence) [EVD_ERROR_##enumerator] = (name),
#include "evidenced/domain/error_codes.def"
#undef EVD_ERROR_CODE
    };
    assert(code < EVD_ERROR_CODE_COUNT);
    return names[code];
}

const char *evd_error_code_sentence(enum evd_error_code code) {
    static const char *const sentences[EVD_ERROR_CODE_COUNT] = {
#define EVD_ERROR_CODE(enumerator, name, sentence) [EVD_ERROR_##enumerator] = (sentence),
#include "evidenced/domain/error_codes.def"
#undef EVD_ERROR_CODE
    };
    assert(code < EVD_ERROR_CODE_COUNT);
    return sentences[code];
}

const char *evd_error_code_advice(enum evd_error_code code) {
    static const char *const advice[EVD_ERROR_CODE_COUNT] = {
        [EVD_ERROR_OUTCOME_UNIT_CHANGED] = "If only its label was wrong, list the outcome in `correctedUnits`.",
        [EVD_ERROR_STAGE_OR_PROJECT] = "For the whole project, send `wholeProject`.",
        [EVD_ERROR_COUNT_OR_STUDIES] = "For all studies, send `all`.",
        [EVD_ERROR_WEAK_SECRET] = "It must differ from the Idempotency-Key.",
        [EVD_ERROR_BLANK_VALUE] = "To remove a study's field, list it in `clear`.",
        [EVD_ERROR_CAPACITY_LOWERED] = "Confirm it with `force`.",
        [EVD_ERROR_NOT_CLEARABLE] = ("The description of this request's `clear` says which members it may name. "
                                     "None may also be set."),
        [EVD_ERROR_OMITTED_SETTING] = "Send it too, or name it in `clear`.",
        [EVD_ERROR_OPEN_QUESTION] = "Answer it with `answer`.",
        [EVD_ERROR_UNMAPPED_REVIEWER] =
            "Map the name with `member`, to an id or to `ignore`, or give a default with `reviewer`."};
    assert(code < EVD_ERROR_CODE_COUNT);
    return advice[code];
}

struct evd_error *evd_errors_note(struct evd_errors *errors, struct evd_text pointer, enum evd_error_code code) {
    struct evd_error *error =
        evd_errors_add(errors, pointer, evd_error_code_name(code), evd_text_from(evd_error_code_sentence(code)));
    if (error != NULL) error->advice = evd_error_code_advice(code);
    return error;
}
