/* Which direction is better, from labels such as "Favours antibiotics" under a forest plot. */
#include "synthesis/formats/revman/revman.h"

#include "evidenced/synthesis/domain/results/control_name.h"
#include "evidenced/synthesis/domain/results/effect_measure.h"

enum side { NEITHER, INTERVENTION, COMPARATOR };

static bool holds(struct evd_text text, struct evd_text part) {
    for (size_t at = 0; part.size_bytes > 0 && at + part.size_bytes <= text.size_bytes; at++)
        if (evd_text_equal_ignoring_case(head(tail(text, at), part.size_bytes), part) &&
            !is_letter(char_at(text, at - 1)) && !is_letter(char_at(text, at + part.size_bytes)))
            return true;
    return false;
}

/* Whom the label favours. Empty if it says something else, such as "More with the drug". */
static struct evd_text favoured_by(struct evd_text label) {
    if (ends(label, " better"))
        label.size_bytes -= strlen(" better");
    else if (!consume(&label, "favours") && !consume(&label, "favors") && !consume(&label, "favour") &&
             !consume(&label, "favor"))
        return EVD_TEXT("");
    return strip(until(tail(label, span(label, " :[")), "]"));
}

/* "Zinc" for an arm that is called "Favours zinc". Empty for any other name. */
static struct evd_text arm_in(struct evd_text label, struct evd_arena *arena) {
    const struct evd_text name = is_listed(until(label, " :["), "favours|favors") ? favoured_by(label) : EVD_TEXT("");
    const bool is_lower =
        char_at(name, 0) >= 'a' && char_at(name, 0) <= 'z' && char_at(name, 1) >= 'a' && char_at(name, 1) <= 'z';
    return is_lower ? evd_text_print(arena, "%c" EVD_TEXT_FMT, name.bytes[0] - 'a' + 'A', EVD_TEXT_ARG(tail(name, 1)))
                    : name;
}

static enum side role_of(struct evd_text name) {
    if (is_listed(name, "experimental|treatment|intervention")) return INTERVENTION;
    return evd_name_is_control(name, EVD_CONTEXT_PLOT_LABEL) ? COMPARATOR : NEITHER;
}

bool evd_revman_correct_groups(struct evd_text groups[2], struct evd_arena *arena) {
    const struct evd_text names[] = {arm_in(groups[0], arena), arm_in(groups[1], arena)};
    if (names[0].size_bytes + names[1].size_bytes == 0) return false;
    /* These labels are in the order of the plot's sides, so the control may be first. */
    const bool is_reversed = role_of(names[0]) == COMPARATOR || role_of(names[1]) == INTERVENTION;
    for (size_t i = 0; i < 2; i++) {
        if (names[i].size_bytes == 0) continue;
        groups[i] = names[is_reversed ? 1 - i : i];
        if (names[1 - i].size_bytes == 0 && evd_text_equal_ignoring_case(names[i], groups[1 - i]))
            groups[i] = EVD_TEXT("");
    }
    return true;
}

static enum side side_of(struct evd_text label, const struct evd_text groups[2]) {
    const struct evd_text name = favoured_by(strip(label));
    if (name.size_bytes == 0) return NEITHER;
    if (evd_text_equal_ignoring_case(name, groups[0])) return INTERVENTION;
    if (evd_text_equal_ignoring_case(name, groups[1])) return COMPARATOR;
    /* A role such as "treatment" is in doubt beside a comparator called "Conventional treatment". */
    if (is_listed(name, "experimental|treatment|intervention")) return holds(groups[1], name) ? NEITHER : INTERVENTION;
    return evd_name_is_control(name, EVD_CONTEXT_PLOT_LABEL) && !holds(groups[0], name) ? COMPARATOR : NEITHER;
}

enum evd_benefit_direction evd_revman_direction(const struct evd_text groups[2],
                                                const struct evd_text graph_labels[2]) {
    const enum side left = side_of(graph_labels[0], groups), right = side_of(graph_labels[1], groups);
    if (left == right) return 0;
    return left == INTERVENTION || right == COMPARATOR ? EVD_BENEFIT_LOWER : EVD_BENEFIT_HIGHER;
}

enum evd_event_value evd_revman_event(const struct evd_imported_outcome *outcome) {
    const bool is_of_events = outcome->format == EVD_REPORTED_AS_EVENTS ||
                              (outcome->format == EVD_REPORTED_AS_ESTIMATE &&
                               !evd_effect_measure_is_from(outcome->estimate_type, EVD_RESULT_CONTINUOUS));
    if (!is_of_events || outcome->better == 0) return 0;
    return outcome->better == EVD_BENEFIT_LOWER ? EVD_EVENT_UNWANTED : EVD_EVENT_WANTED;
}
