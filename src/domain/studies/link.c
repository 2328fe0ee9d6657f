#include "evidenced/domain/studies/link.h"

#include "evidenced/base/array.h"
#include "evidenced/base/ascii.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/references/study_identity.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/stages/screening_sequence.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/records/list.h"

struct evd_outcome evd_link_admit(const struct evd_study *report, const struct evd_study *main,
                                  struct evd_arena *arena) {
    bool swaps = evd_uuid_equal(evd_link_main(main), report->base.id);
    if (evd_uuid_equal(report->base.id, main->base.id))
        return evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("A report cannot be linked to itself."));
    if (evd_link_exists(report))
        return evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("This report is already linked. Unlink it first."));
    if (evd_link_exists(main) && !swaps)
        return evd_refused(EVD_REASON_ADMISSION,
                           EVD_TEXT("That report is itself linked. Choose the main report of its study."));
    if (main->linked_reports.count + report->linked_reports.count + !swaps > EVD_LIMIT_LINKED_REPORTS)
        return evd_size_exceeded(arena, EVD_LIMIT_LINKED_REPORTS, "reports linked to one study");
    return evd_ok();
}

bool evd_link_reaches_form(const struct evd_workflow *workflow, const struct evd_study *study,
                           struct evd_arena *arena) {
    struct evd_position_facts facts = evd_position_facts_of(workflow, study, arena);
    facts.is_linked = false;
    for (const struct evd_stage_rules *rules = workflow->stages; rules < workflow->stages + workflow->count; rules++)
        if (!evd_uuid_is_nil(rules->settings->form) &&
            evd_position_counts(evd_position_in_stage_form(workflow, rules, &facts, arena)))
            return true;
    return false;
}

bool evd_link_is_offered(const struct evd_membership *viewer, const struct evd_workflow *workflow,
                         const struct evd_study *study, struct evd_arena *arena) {
    const struct evd_position_facts facts = evd_position_facts_of(workflow, study, arena);
    for (const struct evd_stage_rules *rules = workflow->stages; rules < workflow->stages + workflow->count; rules++) {
        if (evd_uuid_is_nil(rules->settings->form)) continue;
        const bool is_excluded_here =
            evd_outcomes_are_visible(viewer) &&
            evd_position_in_stage_form(workflow, rules, &facts, arena) == EVD_POSITION_EXCLUDED;
        if (!is_excluded_here && evd_position_counts(evd_position_in_stage(workflow, rules, &facts, arena)))
            return true;
    }
    return false;
}

static bool has_gold_as_main(const struct evd_membership *viewer, const struct evd_workflow *workflow,
                             struct evd_link_end end, evd_uuid form, struct evd_arena *arena) {
    if (!evd_uuids_contain(end.finalised, form) || !evd_form_work_is_visible(viewer, workflow, end.study, form))
        return false;
    struct evd_position_facts facts = evd_position_facts_of(workflow, end.study, arena);
    facts.is_linked = false;
    return evd_position_counts(evd_position_in_results(workflow, form, &facts, arena));
}

evd_uuid evd_link_lost_form(const struct evd_membership *viewer, const struct evd_workflow *workflow,
                            struct evd_link_end report, struct evd_link_end main, struct evd_arena *arena) {
    for (size_t i = 0; i < report.finalised.count; i++) {
        const evd_uuid form = report.finalised.items[i];
        if (has_gold_as_main(viewer, workflow, report, form, arena) &&
            !has_gold_as_main(viewer, workflow, main, form, arena))
            return form;
    }
    return evd_uuid_nil();
}

/* '#' is a digit, and '_' an optional space, colon or hyphen that is not part of the number. */
static const char *const formats[] = {"NCT_########",    "ISRCTN_########",  "ACTRN_##############", "DRKS_########",
                                      "UMIN_#########",  "CHICTR##########", "PACTR###############", "KCT#######",
                                      "TCTR###########", "NTR_####",         "CTRI/####/##/######",  "20##-00####-##",
                                      "20##-5#####-##"};

enum { LONGEST_NUMBER = 40, FEWEST_OTHER_BYTES = 6, LONGEST_PORTAL = 5 };
enum { MOST_BYTES_BEFORE_DIGIT = LONGEST_PORTAL + LONGEST_NUMBER };

static bool is_digit(char c) {
    return c >= '0' && c <= '9';
}

static bool is_letter(char c) {
    return evd_ascii_lower(c) >= 'a' && evd_ascii_lower(c) <= 'z';
}

/* The length of the number at the start of `text`, which is copied to `number`, or 0. */
static size_t match(struct evd_text text, const char *format, char number[static LONGEST_NUMBER]) {
    size_t at = 0, length = 0;
    for (; *format != '\0'; format++) {
        char next = (char)(at < text.size_bytes ? text.bytes[at] : 0);
        if (*format == '_') {
            at += next == ':' || next == '-';
            at += at < text.size_bytes && text.bytes[at] == ' ';
            continue;
        }
        if (*format == '#' ? !is_digit(next) : evd_ascii_lower(next) != evd_ascii_lower(*format)) return 0;
        number[length++] = (char)(*format == '#' ? next : *format);
        at++;
    }
    return at < text.size_bytes && is_digit(text.bytes[at]) ? 0 : length;
}

/* As `match`, for the word at the start of `text` if imports take it for a number of a registry without a format here.
 */
static size_t match_other(struct evd_text text, char number[static LONGEST_NUMBER]) {
    size_t length = 0;
    bool has_digit = false;
    for (; length < text.size_bytes && length < LONGEST_NUMBER; length++) {
        char c = text.bytes[length];
        if (!is_letter(c) && !is_digit(c) && c != '-' && c != '/') break;
        has_digit |= is_digit(c);
        number[length] = (char)(c >= 'a' && c <= 'z' ? c - 'a' + 'A' : c);
    }
    while (length > 0 && (number[length - 1] == '-' || number[length - 1] == '/'))
        length--;
    const struct evd_text word = {number, length};
    if (!has_digit || length < FEWEST_OTHER_BYTES || is_digit(*number) || !evd_is_registry_number(word)) return 0;
    if (evd_text_starts_with(text, EVD_TEXT("per-"))) return 0; /* as in "per-1000" */
    for (size_t i = 0; i < EVD_COUNT_OF(formats); i++) {
        const struct evd_text prefix = {formats[i], strcspn(formats[i], "_#")};
        bool is_mistyped =
            evd_text_starts_with(word, prefix) && length > prefix.size_bytes && is_digit(number[prefix.size_bytes]);
        if (is_mistyped) return 0;
    }
    return length;
}

/* The WHO's portal and the EU's put these before a registry's own number. */
static struct evd_text without_portal(struct evd_text text) {
    static const struct evd_text portals[] = {EVD_TEXT_INIT("EUCTR"), EVD_TEXT_INIT("CTIS"), EVD_TEXT_INIT("JPRN-")};
    for (size_t i = 0; i < EVD_COUNT_OF(portals); i++)
        if (evd_text_starts_with(text, portals[i]))
            return (struct evd_text){text.bytes + portals[i].size_bytes, text.size_bytes - portals[i].size_bytes};
    return text;
}

/* Where a number can start next, from `at` on. Each has a digit near its start, and most of a text has none. */
static size_t next_start(struct evd_text text, size_t at, size_t *digit_at) {
    if (*digit_at < at) *digit_at = at;
    while (*digit_at < text.size_bytes && !is_digit(text.bytes[*digit_at]))
        ++*digit_at;
    if (*digit_at == text.size_bytes) return text.size_bytes;
    return *digit_at - at > MOST_BYTES_BEFORE_DIGIT ? *digit_at - MOST_BYTES_BEFORE_DIGIT : at;
}

/* Returns the new count, which is above the limit when there are too many. */
static size_t collect(struct evd_text text, struct evd_text *numbers, size_t count, struct evd_arena *arena) {
    char number[LONGEST_NUMBER];
    for (size_t at = 0, digit_at = 0; count <= EVD_MOST_REGISTRATIONS; at++) {
        at = next_start(text, at, &digit_at);
        if (at == text.size_bytes) break;
        if (at > 0 && (is_letter(text.bytes[at - 1]) || is_digit(text.bytes[at - 1]))) continue;
        const struct evd_text rest = without_portal((struct evd_text){text.bytes + at, text.size_bytes - at});
        struct evd_text found = {number, 0};
        for (size_t i = 0; i < EVD_COUNT_OF(formats) && found.size_bytes == 0; i++)
            found.size_bytes = match(rest, formats[i], number);
        if (found.size_bytes == 0) found.size_bytes = match_other(rest, number);
        bool is_new = found.size_bytes > 0;
        for (size_t i = 0; i < count && is_new; i++)
            is_new = !evd_text_equal(numbers[i], found);
        if (is_new && count < EVD_MOST_REGISTRATIONS) numbers[count] = evd_text_copy(arena, found);
        count += is_new;
    }
    return count;
}

size_t evd_registrations_of(const struct evd_study *study, struct evd_arena *arena,
                            struct evd_text ret_numbers[static EVD_MOST_REGISTRATIONS]) {
    const struct evd_text fields[] = {study->title, study->abstract, study->keywords, study->custom_id, study->url};
    size_t count = 0;
    for (size_t i = 0; i < EVD_COUNT_OF(fields); i++)
        count = collect(fields[i], ret_numbers, count, arena);
    return count > EVD_MOST_REGISTRATIONS ? 0 : count;
}

size_t evd_registrations_in(struct evd_text text, struct evd_arena *arena,
                            struct evd_text ret_numbers[static EVD_MOST_REGISTRATIONS]) {
    size_t count = collect(text, ret_numbers, 0, arena);
    return count > EVD_MOST_REGISTRATIONS ? 0 : count;
}
