/* Which direction is better, from labels such as "Favours antibiotics" under a forest plot. */
#include "formats/revman/revman.h"

#include "evidenced/domain/results/control_name.h"
#include "evidenced/domain/results/effect_measure.h"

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
