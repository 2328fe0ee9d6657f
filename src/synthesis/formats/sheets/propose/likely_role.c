/* What to propose for a column that may change the meaning of its rows. A person confirms it; nothing here decides. */
#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "synthesis/formats/sheets/propose/propose.h"

/* How many of a column's cells read as each thing. */
struct survey {
    size_t filled, spreads, intervals, time_units, times, scores, baselines, directions, exclusions, flags;
};

static bool is_time_unit(struct evd_text text) {
    enum { LONGEST_BYTES = 10 };
    char time[LONGEST_BYTES + sizeof "1 "] = "1 ";
    if (text.size_bytes > LONGEST_BYTES || text.size_bytes != span_letters(text)) return false;
    memcpy(time + strlen("1 "), text.bytes, text.size_bytes);
    return evd_follow_up_of(evd_text_from(time)).kind == EVD_FOLLOW_UP_DAYS;
}

static struct survey survey_of(const struct evd_result_sheet *sheet, const struct evd_sheet_column *column) {
    enum { SAMPLED_CELLS = 200 };
    struct survey survey = {0};
    for (size_t at = sheet->first_data_row; at < sheet->row_count && survey.filled < SAMPLED_CELLS; at++) {
        const struct evd_text text = evd_sheet_text(&sheet->rows[at], column);
        if (text.size_bytes == 0 || sheet->rows[at].filled < 2 || evd_sheet_cell_is_missing(text)) continue;
        const struct evd_text score = evd_text_from(evd_sheet_plain_meaning(EVD_HOLDS_SCORE, text));
        survey.filled++;
        survey.spreads += *evd_sheet_plain_meaning(EVD_HOLDS_SPREAD_KIND, text) != '\0';
        survey.intervals += ends(text, "CI") || is_listed(text, "IQR|range");
        survey.time_units += is_time_unit(text);
        survey.times += evd_follow_up_of(text).kind == EVD_FOLLOW_UP_DAYS;
        survey.scores += score.size_bytes > 0;
        survey.baselines += equals(score, "baseline");
        survey.directions += *evd_sheet_plain_meaning(EVD_HOLDS_DIRECTION, text) != '\0' && contains(text, " ");
        survey.exclusions += *evd_sheet_plain_meaning(EVD_HOLDS_EXCLUSION, text) != '\0';
        survey.flags += is_listed(text, "yes|y|true|1|x|no|n|false|0");
    }
    return survey;
}

/* The roles of the sheet's numbers, and the kinds of spread that its cells such as `21.4 (6.2)` have. */
static uint64_t numbers_in(const struct evd_result_sheet *sheet) {
    const uint64_t stated = EVD_COLUMN_BIT(EVD_HOLDS_SD) | EVD_COLUMN_BIT(EVD_HOLDS_SE);
    uint64_t roles = 0;
    EACH_COLUMN(column, sheet) {
        if (evd_holds_number(column->role)) roles |= EVD_COLUMN_BIT(column->role);
        if (column->role != EVD_HOLDS_MEAN || column->shapes[EVD_SHAPE_WITH_SPREAD] == 0) continue;
        const uint64_t named = column->heading->numbers & stated;
        roles |= named == 0 || named == stated ? EVD_COLUMN_BIT(EVD_HOLDS_SPREAD) : named;
    }
    return roles;
}

/* NULL if the heading suggests nothing. One click confirms all proposals, so a mere hint gives none. */
static const char *by_heading(const struct evd_result_sheet *sheet, const struct evd_sheet_column *column,
                              const struct survey *survey, bool has_means, bool tells_rows_apart) {
    const struct evd_text name = column->name;
    const enum evd_column_role named = column->heading->role;
    const bool has_flags = survey->flags == survey->filled, has_exclusions = survey->exclusions == survey->filled;
    if (has_flags && contains(name, "better") && (contains(name, "high") || contains(name, "low"))) return "direction";
    if ((has_flags || has_exclusions) &&
        is_listed(name, "include|included|exclude|excluded|include in analysis|exclude from analysis"))
        return "exclusion";
    if (has_exclusions || (has_flags && (begins(name, "inclu") || begins(name, "exclu")))) return "";
    if (contains(name, "direction") || contains(name, "revers")) return "";
    if (has_flags || column->shape != EVD_SHAPE_TEXT) return NULL;
    if (named >= EVD_HOLDS_OUTCOME && named <= EVD_HOLDS_SCORE) return "";
    if (sheet->by_role[EVD_HOLDS_OUTCOME] == NULL && (contains(name, "outcome") || contains(name, "adverse event")))
        return tells_rows_apart ? "outcome" : "";
    if (!has_means || sheet->by_role[EVD_HOLDS_UNIT] != NULL) return NULL;
    if (is_listed(name, "instrument|scale|questionnaire")) return "unit";
    return contains(name, "instrument") || contains(name, "scale") || contains(name, "tool") ? "" : NULL;
}

const char *evd_sheet_propose_role(const struct evd_result_sheet *sheet, const struct evd_sheet_column *column,
                                   bool differs, bool tells_rows_apart) {
    const char *const unchanged = column->role == EVD_HOLDS_IGNORE ? "ignore" : "characteristic";
    const struct survey survey = survey_of(sheet, column);
    const uint64_t numbers = numbers_in(sheet);
    const bool has_means = (numbers & EVD_COLUMN_BIT(EVD_HOLDS_MEAN)) != 0,
               has_time = sheet->by_role[EVD_HOLDS_TIME] != NULL;
    if (survey.spreads > 0 && 2 * (survey.spreads + survey.intervals) > survey.filled) {
        /* Beside a column of SDs, it may only say what the SDs were computed from. */
        if (has_means && (numbers & (EVD_COLUMN_BIT(EVD_HOLDS_SD) | EVD_COLUMN_BIT(EVD_HOLDS_SE))) != 0) return "";
        if ((numbers & (EVD_COLUMN_BIT(EVD_HOLDS_SPREAD) | EVD_COLUMN_BIT(EVD_HOLDS_VARIANCE))) != 0)
            return has_means ? "spreadKind" : "";
    }
    if (!differs || survey.filled == 0) return unchanged;
    if (survey.time_units == survey.filled && survey.flags < survey.filled &&
        sheet->by_role[EVD_HOLDS_TIME_UNIT] == NULL) {
        const bool completes_time = has_time && sheet->by_role[EVD_HOLDS_TIME]->shape == EVD_SHAPE_NUMBER;
        /* Means can be in days or hours themselves. */
        if (column->role == EVD_HOLDS_UNIT) return !completes_time ? unchanged : has_means ? "" : "timeUnit";
        return completes_time ? "timeUnit" : "";
    }
    if (column->role == EVD_HOLDS_UNIT) return unchanged;
    if (survey.directions == survey.filled) return "direction";
    if (survey.scores == survey.filled && (has_means || tells_rows_apart)) return "score";
    if (tells_rows_apart && !has_time && survey.times + survey.baselines == survey.filled) return "time";
    const char *named = by_heading(sheet, column, &survey, has_means, tells_rows_apart);
    return named != NULL ? named : unchanged;
}
