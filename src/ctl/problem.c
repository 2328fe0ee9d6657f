#include "problem.h"

#include "ask.h"
#include "evidenced/base/array.h"
#include "evidenced/formats/table.h"
#include "say.h"
#include "target.h"

enum { SHOWN_ERRORS = 50 };

#define SERVICE_HINT "For the systemd service: sudo -u evidenced EVIDENCED_DATA=/var/lib/evidenced evidencectl ..."

static struct evd_ctl_verdict verdict(enum evd_ctl_exit exit, bool may_again) {
    return (struct evd_ctl_verdict){.exit = exit, .may_again = may_again};
}

static struct evd_ctl_verdict judge_trouble(const struct evd_ctl_call *call, const struct evd_ctl_answer *answer) {
    switch (answer->trouble) {
    case EVD_CTL_NO_TROUBLE: break;
    case EVD_CTL_UNREACHED: return verdict(EVD_CTL_UNAVAILABLE, true);
    case EVD_CTL_BROKEN: return verdict(EVD_CTL_UNAVAILABLE, !call->is_once);
    case EVD_CTL_CUT_SHORT:
    case EVD_CTL_NOT_TRUSTED:
    case EVD_CTL_SINK_FAILED:
    case EVD_CTL_TOO_LONG:
    case EVD_CTL_INTERRUPTED:
    case EVD_CTL_IMPOSSIBLE: return verdict(EVD_CTL_FAILED, false);
    }
    abort();
}

/* The request would not fit even alone. One that must only wait for memory gets Busy. */
static bool is_out_of_memory(const struct evd_ctl_answer *answer) {
    return strcmp(evd_ctl_member(answer->json, "outcome"), "OutOfMemory") == 0;
}

/* What a proxy says for a server that is down carries no problem document; what the service says itself does. */
static bool is_retryable(const struct evd_ctl_answer *answer) {
    const json_t *told = json_object_get(answer->json, "retryable");
    if (json_is_boolean(told)) return json_is_true(told);
    return answer->status == 408 || answer->status == 429 || (answer->status >= 502 && answer->status <= 504);
}

struct evd_ctl_verdict evd_ctl_judge(const struct evd_ctl_call *call, const struct evd_ctl_answer *answer) {
    long status = answer->status;
    if (answer->trouble != EVD_CTL_NO_TROUBLE) return judge_trouble(call, answer);
    if (status >= 200 && status <= 299)
        return verdict(call->sink != NULL || json_is_object(answer->json) ? EVD_CTL_DONE : EVD_CTL_FAILED, false);
    if (call->finds_damage && strcmp(evd_ctl_member(answer->json, "outcome"), "StoreCorrupt") == 0)
        return verdict(EVD_CTL_FOUND, false);
    if (is_retryable(answer)) return verdict(EVD_CTL_UNAVAILABLE, !is_out_of_memory(answer));
    if (status == 401 || status == 403 || status == 404) return verdict(EVD_CTL_NOT_FOUND, false);
    if (status == 503) return verdict(EVD_CTL_UNAVAILABLE, false);
    return verdict(status >= 400 && status <= 499 ? EVD_CTL_REFUSED : EVD_CTL_FAILED, false);
}

/* Sentences. */

/* The sentence in this member, and the advice beside it. */
static const char *advised(struct evd_ctl *ctl, const json_t *object, const char *member) {
    const char *advice = evd_ctl_member(object, "advice");
    return evd_text_print(&ctl->arena, "%s%s%s", evd_ctl_member(object, member), advice[0] == '\0' ? "" : " ", advice)
        .bytes;
}

const char *evd_ctl_why(struct evd_ctl *ctl, const struct evd_ctl_answer *answer) {
    const char *outcome = evd_ctl_member(answer->json, "outcome"), *detail = advised(ctl, answer->json, "detail");
    if (answer->trouble != EVD_CTL_NO_TROUBLE) return evd_text_print(&ctl->arena, "%s", answer->why).bytes;
    if (outcome[0] == '\0') return evd_text_print(&ctl->arena, "HTTP status %ld", answer->status).bytes;
    return evd_text_print(&ctl->arena, "%s: %s", outcome, detail).bytes;
}

void evd_ctl_tell_encoding(struct evd_ctl *ctl, const struct evd_encoding_sample *sample) {
    evd_ctl_add(ctl, "--encoding %s (%s)", sample->name, sample->label);
    for (size_t i = 0; i < sample->line_count; i++)
        evd_ctl_add(ctl, "    " EVD_TEXT_FMT, EVD_TEXT_ARG(sample->lines[i]));
}

static void tell_encodings(struct evd_ctl *ctl, const json_t *encodings) {
    for (size_t i = 0; i < json_array_size(encodings); i++) {
        const json_t *encoding = json_array_get(encodings, i), *given = json_object_get(encoding, "lines");
        struct evd_text *lines = EVD_NEW_ARRAY(&ctl->arena, struct evd_text, json_array_size(given));
        struct evd_encoding_sample sample = {
            .name = evd_ctl_member(encoding, "name"), .label = evd_ctl_member(encoding, "label"), .lines = lines};
        for (size_t at = 0; at < json_array_size(given); at++)
            if (json_is_string(json_array_get(given, at)))
                lines[sample.line_count++] = evd_text_from(json_string_value(json_array_get(given, at)));
        evd_ctl_tell_encoding(ctl, &sample);
    }
}

/* `/questions/1/id: There is … (code)`, `row 7, column doi: …`. */
static void tell_error(struct evd_ctl *ctl, const json_t *error) {
    const char *pointer = evd_ctl_member(error, "pointer"), *column = evd_ctl_member(error, "column");
    struct evd_text row = evd_ctl_cell(ctl, error, "row"), candidates = evd_ctl_cell(ctl, error, "candidates");
    bool has_row = row.size_bytes > 0, has_column = column[0] != '\0', has_pointer = pointer[0] != '\0';
    evd_ctl_add(ctl, "%s%s%s%s%s%s%s%s (%s)%s%s", pointer, has_row ? "row " : "", row.bytes,
                has_row && has_column ? ", " : "", has_column ? "column " : "", column,
                has_row || has_column || has_pointer ? ": " : "", advised(ctl, error, "message"),
                evd_ctl_member(error, "code"), candidates.size_bytes > 0 ? ": " : "", candidates.bytes);
    tell_encodings(ctl, json_object_get(error, "encodings"));
}

static void tell_errors(struct evd_ctl *ctl, const json_t *problem) {
    const json_t *errors = json_object_get(problem, "errors");
    size_t count = json_array_size(errors);
    json_int_t total = json_integer_value(json_object_get(problem, "errorCount"));
    for (size_t i = 0; i < count && i < SHOWN_ERRORS; i++)
        tell_error(ctl, json_array_get(errors, i));
    if (total < (json_int_t)count) total = (json_int_t)count;
    size_t shown = count < SHOWN_ERRORS ? count : SHOWN_ERRORS;
    if (total > (json_int_t)shown)
        evd_ctl_add(ctl, "and %lld more; --json shows the full response", (long long)total - (long long)shown);
}

/* What else the problem says that helps to go on. */
static void tell_members(struct evd_ctl *ctl, const json_t *problem) {
    static const char *const names[] = {"pointer", "header", "parameter", "declared", "current"};
    for (size_t i = 0; i < EVD_COUNT_OF(names); i++) {
        struct evd_text value = evd_ctl_cell(ctl, problem, names[i]);
        if (value.size_bytes > 0) evd_ctl_add(ctl, "%s: " EVD_TEXT_FMT, names[i], EVD_TEXT_ARG(value));
    }
}

void evd_ctl_tell_key(struct evd_ctl *ctl) {
    if (evd_uuid_is_nil(ctl->key)) return;
    evd_ctl_add(ctl, "To repeat it, add: --key %s%s", evd_ctl_key(ctl, NULL), ctl->repeat == NULL ? "" : ctl->repeat);
}

static void tell_trouble(struct evd_ctl *ctl, const struct evd_ctl_call *call, const struct evd_ctl_answer *answer) {
    bool is_control = evd_ctl_target_is_control(ctl);
    switch (answer->trouble) {
    case EVD_CTL_NO_TROUBLE: break;
    case EVD_CTL_UNREACHED:
        evd_ctl_complain(ctl, "There is no connection to %s: %s.", ctl->place, answer->why);
        evd_ctl_add(ctl, is_control
                             ? "Is evidenced running as this user? Set its socket with --control, or use --server."
                             : "Is --server right, and is the server up?");
        if (is_control) evd_ctl_add(ctl, SERVICE_HINT);
        break;
    case EVD_CTL_BROKEN:
        evd_ctl_complain(ctl, "The connection to %s broke: %s.", ctl->place, answer->why);
        if (call->is_once) evd_ctl_add(ctl, "The request may have taken effect: check before you repeat it.");
        break;
    case EVD_CTL_CUT_SHORT:
        evd_ctl_complain(ctl, "The response was cut short: %s.", answer->why);
        evd_ctl_add(ctl, "The output is incomplete; run the command again. If that fails too, `evidencectl verify` "
                         "names any damaged file.");
        break;
    case EVD_CTL_NOT_TRUSTED:
        evd_ctl_complain(ctl, "The server cannot be trusted: %s.", answer->why);
        evd_ctl_add(ctl, "--ca-file names the certificates to check it against.");
        break;
    case EVD_CTL_SINK_FAILED:
        if (call->is_file) evd_ctl_complain(ctl, "The file changed or could not be read while it was sent.");
        break; /* what could not be written was said where it failed */
    case EVD_CTL_TOO_LONG: evd_ctl_complain(ctl, "The response is longer than 64 MiB."); break;
    case EVD_CTL_INTERRUPTED: evd_ctl_complain(ctl, "Interrupted."); break;
    case EVD_CTL_IMPOSSIBLE: evd_ctl_complain(ctl, "The request failed: %s.", answer->why); break;
    }
}

static void tell_unavailable(struct evd_ctl *ctl, const struct evd_ctl_answer *answer) {
    bool is_unknown = strcmp(evd_ctl_member(answer->json, "outcome"), "OutcomeUnknown") == 0;
    evd_ctl_complain(ctl, "%s", evd_ctl_why(ctl, answer));
    if (is_unknown)
        evd_ctl_add(ctl, "Retry with the same key to get the result; the command takes effect only once.");
    else if (is_out_of_memory(answer))
        evd_ctl_add(
            ctl, "Waiting does not help. Send or request less at once, or start evidenced with a larger --memory-mib.");
    else if (answer->retry_after_s > 0)
        evd_ctl_add(ctl, "The service requests a retry after %ld s; raise --wait to wait longer.",
                    answer->retry_after_s);
}

static void tell_refused(struct evd_ctl *ctl, const struct evd_ctl_answer *answer) {
    const char *outcome = evd_ctl_member(answer->json, "outcome"), *reason = evd_ctl_member(answer->json, "reason");
    const char *code = evd_ctl_member(json_array_get(json_object_get(answer->json, "errors"), 0), "code");
    if (reason[0] == '\0')
        evd_ctl_complain(ctl, "%s", evd_ctl_why(ctl, answer));
    else
        evd_ctl_complain(ctl, "%s (%s): %s", outcome, reason, advised(ctl, answer->json, "detail"));
    tell_members(ctl, answer->json);
    tell_errors(ctl, answer->json);
    if (strcmp(outcome, "CommandDigestMismatch") == 0)
        evd_ctl_add(ctl, "Omit --key to send a new command.");
    else if (strcmp(outcome, "StaleBase") == 0 && ctl->base_source != NULL)
        evd_ctl_add(ctl, "Nothing was changed. To replace what is there, give --base with %s.", ctl->base_source);
    else if (json_is_true(json_object_get(answer->json, "skippable")))
        evd_ctl_add(ctl, "Correct the file; or leave refused rows out with --skip-refused.");
    else if (strcmp(code, "openQuestion") == 0)
        evd_ctl_add(ctl, "Run it again with the answers, as in --answer 'control=Usual care'.");
    else if (strcmp(code, "noKnownColumn") == 0 || strcmp(code, "noTitleColumn") == 0 ||
             strcmp(code, "sameFieldTwice") == 0)
        evd_ctl_add(ctl, "To map a column, add --map COLUMN=FIELD, as in --map Heading=title.");
    else if (strcmp(reason, "permission") == 0 && strcmp(evd_ctl_member(answer->json, "cause"), "tokenScope") != 0)
        evd_ctl_add(ctl, "Use --server with the token of a member who has the required role.");
}

/* No token is sent there, so the daemon has refused the caller's user id. */
static void tell_wrong_user(struct evd_ctl *ctl) {
    evd_ctl_complain(ctl, "Unauthenticated: %s serves only the daemon's own user.", ctl->place);
    evd_ctl_add(ctl, SERVICE_HINT);
}

static void tell_not_found(struct evd_ctl *ctl, const struct evd_ctl_answer *answer) {
    evd_ctl_complain(ctl, "%s", evd_ctl_why(ctl, answer));
    if (answer->status == 401)
        evd_ctl_add(ctl, "Get a new token and put it in the file of --token-file.");
    else if (evd_ctl_target_is_control(ctl))
        evd_ctl_add(ctl, "Check the ids. The operator sees projects created over the control socket; for others, use "
                         "--server as a member.");
    else
        evd_ctl_add(ctl, "Check the ids, and that the caller is a member of the project.");
}

static void tell_answer(struct evd_ctl *ctl, const struct evd_ctl_answer *answer, enum evd_ctl_exit exit) {
    if (answer->json != NULL) (void)evd_ctl_print_json(ctl, answer);
    switch (exit) {
    case EVD_CTL_UNAVAILABLE: tell_unavailable(ctl, answer); break;
    case EVD_CTL_REFUSED: tell_refused(ctl, answer); break;
    case EVD_CTL_NOT_FOUND:
        if (answer->status == 401 && evd_ctl_target_is_control(ctl))
            tell_wrong_user(ctl);
        else
            tell_not_found(ctl, answer);
        break;
    case EVD_CTL_FOUND: evd_ctl_complain(ctl, "%s", evd_ctl_why(ctl, answer)); break;
    case EVD_CTL_DONE:
    case EVD_CTL_FAILED:
    case EVD_CTL_MISUSED:
        evd_ctl_complain(ctl, "%s returned HTTP status %ld without an evidenced problem document.", ctl->place,
                         answer->status);
        evd_ctl_add(ctl, "Is that the address of evidenced?");
        break;
    }
    const char *instance = evd_ctl_member(answer->json, "instance");
    bool is_ours = exit == EVD_CTL_FAILED || exit == EVD_CTL_UNAVAILABLE; /* nothing the caller could correct */
    if (is_ours && instance[0] != '\0') evd_ctl_add(ctl, "In the service's log: %s", instance);
}

/* Whichever call failed: what those before it did would be done again under another key. After a refusal the command is
 * another one. */
void evd_ctl_tell(struct evd_ctl *ctl, const struct evd_ctl_call *call, const struct evd_ctl_answer *answer,
                  enum evd_ctl_exit exit) {
    if (answer->trouble != EVD_CTL_NO_TROUBLE)
        tell_trouble(ctl, call, answer);
    else
        tell_answer(ctl, answer, exit);
    if (exit != EVD_CTL_REFUSED && (exit != EVD_CTL_NOT_FOUND || ctl->has_begun)) evd_ctl_tell_key(ctl);
}
