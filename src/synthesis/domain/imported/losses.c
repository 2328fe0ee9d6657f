/* The studies and results that are imported, and that a proposed analysis does not pool. */
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "synthesis/domain/imported/parts.h"

enum { EXPECTED_STUDIES = 64, EXPLANATION_BYTES = 600, NAMED_ROWS = 8 };

struct loss {
    const struct evd_analysis_definition *definition;
    evd_uuid key;
    struct evd_text label, explanation;
    struct evd_text reason;       /* empty: the study is pooled, with a warning */
    bool is_of_result;            /* of a pooled study */
    struct evd_text result, time; /* its label, and its time */
    int64_t effect;
    evd_uuid study;
};

void evd_imported_losses_init(struct evd_imported_losses *losses, struct evd_arena *arena) {
    losses->arena = arena;
    evd_buffer_init(&losses->items, arena, EVD_KIB);
    evd_uuid_map_init(&losses->pooled, arena, EXPECTED_STUDIES);
}

static void add_loss(struct evd_imported_losses *losses, struct loss loss) {
    loss.label = evd_text_copy(losses->arena, loss.label);
    loss.explanation = evd_text_copy(losses->arena, evd_text_cut(loss.explanation, EXPLANATION_BYTES));
    loss.reason = evd_text_copy(losses->arena, loss.reason);
    loss.result = evd_text_copy(losses->arena, loss.result);
    loss.time = evd_text_copy(losses->arena, loss.time);
    evd_buffer_add(&losses->items, &loss, sizeof loss);
}

/* Returns how many the study has. */
static size_t add_unused(struct evd_imported_losses *losses, struct loss of_study, const struct evd_pooling *pooling,
                         evd_uuid study) {
    size_t count = 0;
    of_study.is_of_result = true;
    for (const struct evd_unused_result *each = pooling->unused; each != NULL; each = each->next) {
        if (!evd_uuid_equal(each->study, study)) continue;
        of_study.study = study;
        of_study.time = each->time;
        of_study.effect = each->effect;
        of_study.result = each->label;
        of_study.explanation = each->why;
        add_loss(losses, of_study);
        count++;
    }
    return count;
}

/* Why a study without a row may still have a result, such as one on "Day 0". Empty if nothing suggests that. */
static struct evd_text doubt_about_time(const struct evd_pooling *pooling, const struct evd_analysis_study *study) {
    if (!evd_text_equal(study->reason, EVD_TEXT("outsideWindow"))) return EVD_TEXT("");
    for (size_t i = pooling->view.unclear_names.count; i-- > 0;)
        if (evd_uuid_equal(pooling->view.unclear_names.items[i].study, study->id))
            return pooling->view.unclear_names.items[i].text;
    return EVD_TEXT("");
}

void evd_imported_losses_add(struct evd_imported_losses *losses, const struct evd_analysis_definition *definition,
                             const struct evd_pooling *pooling) {
    /* Where every result should have a row, a study can be pooled without some of them. */
    const bool lists_warnings = definition->row_correlation.size_bytes > 0 || definition->conversions != NULL;
    for (size_t i = 0; i < pooling->view.studies.count; i++) {
        const struct evd_analysis_study *study = &pooling->view.studies.items[i];
        const bool is_pooled = study->reason.size_bytes == 0;
        const struct evd_text doubt = doubt_about_time(pooling, study);
        const bool is_finding = study->is_finding || doubt.size_bytes > 0;
        if (!is_pooled && !is_finding) continue;
        const struct evd_text parts[] = {definition->outcomes.items[0], evd_uuid_part(&study->id)};
        const struct loss loss = {.definition = definition,
                                  .key = evd_uuid_derive("pooled", parts, EVD_COUNT_OF(parts)),
                                  .label = study->label,
                                  .explanation = doubt.size_bytes > 0 ? doubt : study->explanation,
                                  .reason = study->reason};
        if (is_pooled) evd_uuid_map_put(&losses->pooled, loss.key, losses);
        if (!is_finding || (is_pooled && !lists_warnings)) continue;
        /* The notes on its pooled results would bury the warning. */
        if (!is_pooled || add_unused(losses, loss, pooling, study->id) == 0) add_loss(losses, loss);
    }
}

static bool is_in_other_plot(const struct evd_imported_losses *losses, const struct loss *loss) {
    return evd_text_equal(loss->reason, EVD_TEXT("otherMeasure")) &&
           evd_uuid_map_get(&losses->pooled, loss->key) != NULL;
}

static const char *advice_on(const struct loss *loss) {
    const struct evd_analysis_conversions *conversions = loss->definition->conversions;
    if (evd_text_equal(loss->reason, EVD_TEXT("tooMany"))) return " Split the outcome by a column, or keep fewer rows.";
    if (evd_text_equal(loss->reason, EVD_TEXT("otherScore")) && conversions != NULL &&
        conversions->change_correlation.size_bytes > 0)
        return " If a study has several rows, read the column that tells them apart as the scale, subgroup or "
               "experiment.";
    return "";
}

static struct evd_text sentence_of(const struct loss *first, size_t count, struct evd_arena *arena) {
    if (first->is_of_result)
        return evd_names_join(evd_text_print(arena,
                                             "Results that are imported, but not pooled: %zu. One is of " EVD_TEXT_FMT
                                             ". Not used: " EVD_TEXT_FMT ".",
                                             count, EVD_TEXT_ARG(first->label), EVD_TEXT_ARG(first->result)),
                              " ", first->explanation, arena);
    const char *fate = first->reason.size_bytes == 0 ? "pooled, with a warning" : "imported, but not pooled";
    const struct evd_text who = count == 1
                                    ? evd_text_print(arena, EVD_TEXT_FMT " is %s.", EVD_TEXT_ARG(first->label), fate)
                                    : evd_text_print(arena, "%zu studies are %s. One is " EVD_TEXT_FMT ".", count, fate,
                                                     EVD_TEXT_ARG(first->label));
    return evd_text_print(arena, EVD_TEXT_FMT " " EVD_TEXT_FMT "%s", EVD_TEXT_ARG(who),
                          EVD_TEXT_ARG(first->explanation), advice_on(first));
}

/* 0 unless just one row of the sheet has the study's results at that time. */
static int64_t row_of(const struct evd_imported_project *project, const struct loss *loss) {
    const struct evd_imported_review *review = project->review;
    size_t at = 0;
    int64_t row = 0;
    while (at < review->study_count && !evd_uuid_equal(evd_imported_report_id(project, at, 0), loss->study))
        at++;
    for (size_t i = 0; at < review->study_count && i < review->studies[at].result_count; i++) {
        const struct evd_imported_result *each = &review->studies[at].results[i];
        const bool has_time = each->time.size_bytes == 0 ? each->effect > 0 && evd_time_is_unstated(loss->time)
                                                         : evd_text_equal(each->time, loss->time);
        if (!has_time || (int64_t)each->effect != loss->effect ||
            !evd_text_equal_ignoring_case(review->outcomes[each->outcome].name, loss->definition->outcomes.items[0]))
            continue;
        if (row != 0 && row != each->row) return 0;
        row = each->row;
    }
    return row;
}

/* " See rows 4, 9 and others.", or nothing if one of them has no row of its own. */
static struct evd_text rows_of(const struct evd_imported_project *project, const struct loss *const *named,
                               size_t count, struct evd_arena *arena) {
    struct evd_buffer out = {.arena = arena};
    for (size_t i = 0; i < count && i < NAMED_ROWS; i++) {
        const int64_t row = named[i]->is_of_result ? row_of(project, named[i]) : 0;
        if (row == 0) return EVD_TEXT("");
        evd_buffer_print(&out, "%s %lld", i > 0 ? "," : count == 1 ? " See row" : " See rows", (long long)row);
    }
    evd_buffer_print(&out, "%s.", count > NAMED_ROWS ? " and others" : "");
    return evd_buffer_text(&out);
}

static bool is_alike(const struct loss *a, const struct loss *b) {
    return evd_text_equal(a->reason, b->reason) && a->is_of_result == b->is_of_result &&
           (!a->is_of_result || evd_text_equal(a->explanation, b->explanation));
}

void evd_imported_losses_list(const struct evd_imported_losses *losses, struct evd_imported_project *project) {
    const struct loss *items = (const struct loss *)losses->items.bytes;
    const size_t total = losses->items.size_bytes / sizeof *items;
    bool *is_listed = EVD_NEW_ARRAY(losses->arena, bool, total);
    size_t replaced = 0;
    for (size_t first = 0; first < total; first++) {
        if (is_listed[first] || is_in_other_plot(losses, &items[first])) continue;
        const struct loss *named[NAMED_ROWS];
        size_t count = 0;
        for (size_t i = first; i < total && items[i].definition == items[first].definition; i++) {
            if (!is_alike(&items[i], &items[first]) || is_in_other_plot(losses, &items[i])) continue;
            is_listed[i] = true;
            if (count < NAMED_ROWS) named[count] = &items[i];
            count++;
        }
        const struct evd_imported_omission omission = {
            .where = items[first].definition->name,
            .reason = evd_names_join(sentence_of(&items[first], count, losses->arena), "",
                                     rows_of(project, named, count, losses->arena), losses->arena)};
        /* If the list is full, this entry replaces one about a single row, because nothing else says what a plot
         * lacks. */
        const size_t listed = project->omission_count;
        if (listed >= EVD_IMPORTED_LISTED_OMISSIONS && replaced < EVD_IMPORTED_LISTED_OMISSIONS / 4)
            project->omission_count = EVD_IMPORTED_LISTED_OMISSIONS / 2 + replaced++;
        evd_imported_project_omit(project, omission, losses->arena);
        project->omission_count = listed + 1;
    }
}
