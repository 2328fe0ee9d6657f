/* The numbers of the analyses in a manuscript, and which belongs to which. */
#include "evidenced/synthesis/domain/manuscript/analyses.h"

#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/definition/numbering.h"

/* Has any a stored number, and no two the same? A file may repeat one. */
static bool have_own_numbers(struct evd_written_analyses analyses) {
    bool has_number = false;
    for (size_t i = 0; i < analyses.count; i++) {
        has_number |= analyses.items[i].number.size_bytes > 0;
        for (size_t at = 0; at < i && analyses.items[i].number.size_bytes > 0; at++)
            if (evd_text_equal(analyses.items[at].number, analyses.items[i].number)) return false;
    }
    return has_number;
}

/*
 * Do two analyses print the same total? Prediction intervals are not compared, because the method alone can make them
 * differ.
 */
static bool have_same_total(const struct evd_written_analysis *a, const struct evd_written_analysis *b) {
    return a->has_total && evd_text_equal(a->estimate, b->estimate) && a->i2_percent == b->i2_percent &&
           evd_text_equal(a->sides, b->sides);
}

static bool is_copy_of(const struct evd_written_analysis *a, const struct evd_written_analysis *b) {
    bool is_same = a->has_total && evd_text_equal(a->effect, b->effect) &&
                   a->subgroups.rows.count == b->subgroups.rows.count && evd_text_equal(a->variables, b->variables) &&
                   evd_text_equal(a->subgroups.p, b->subgroups.p) && evd_text_equal(a->limitation, b->limitation) &&
                   evd_text_equal(a->sides, b->sides) && evd_text_equal(a->title, b->title) &&
                   evd_text_equal(a->method, b->method) && evd_text_equal(a->results, b->results) &&
                   a->row_studies.count == b->row_studies.count;
    for (size_t i = 0; is_same && i < a->row_studies.count; i++)
        is_same = evd_uuid_equal(a->row_studies.items[i], b->row_studies.items[i]);
    return is_same;
}

/* The main analysis that an "other" one repeats, as those of a RevMan file often do. Or NULL. */
static const struct evd_written_analysis *original_of(struct evd_written_analyses analyses,
                                                      const struct evd_written_analysis *analysis) {
    for (size_t i = 0; analysis->role == EVD_ANALYSIS_OTHER && i < analyses.count; i++)
        if (analyses.items[i].role == EVD_ANALYSIS_MAIN && is_copy_of(analysis, &analyses.items[i]))
            // cppcheck-suppress returnDanglingLifetime ; items points outside the struct
            return &analyses.items[i];
    return NULL;
}

/* An import of an earlier release named no main analysis, and gave each analysis an outcome of its own. */
static const struct evd_written_analysis *main_of(struct evd_written_analyses analyses,
                                                  const struct evd_written_analysis *analysis) {
    if (analysis->role != EVD_ANALYSIS_SUBGROUP && analysis->role != EVD_ANALYSIS_SENSITIVITY) return NULL;
    for (const struct evd_written_analysis *each = analyses.items; each < analyses.items + analyses.count; each++)
        if (evd_uuid_is_nil(analysis->main_id) ? each->role == EVD_ANALYSIS_MAIN && have_same_total(analysis, each)
                                               : evd_uuid_equal(each->id, analysis->main_id))
            return each;
    return NULL;
}

static void attach_to_main(struct evd_written_analyses analyses, struct evd_written_analysis *analysis) {
    const struct evd_written_analysis *original = original_of(analyses, analysis);
    analysis->main = original != NULL ? original : main_of(analyses, analysis);
    /* The only funnel plot of an outcome repeats nothing. */
    if (analysis->main != NULL && analysis->funnel.count > 0 && analysis->main->funnel.count == 0)
        analysis->main = NULL;
    if (analysis->main == NULL) return;
    analysis->is_duplicate = original != NULL;
    analysis->repeats_total = analysis->is_duplicate || have_same_total(analysis, analysis->main);
    analysis->funnel = (struct evd_figure_pages){0};
    analysis->further_tests = (struct evd_small_studies_cells){0};
    analysis->is_tested = false;
    analysis->other_test = NULL;
}

/* A duplicate is not reported, so it gets no number. */
static void number_in_sequence(struct evd_written_analyses analyses, struct evd_arena *arena) {
    size_t count = 0;
    for (struct evd_written_analysis *each = analyses.items; each < analyses.items + analyses.count; each++)
        each->number = each->is_duplicate ? EVD_TEXT("") : evd_text_print(arena, "%zu", ++count);
}

static void take_own_numbers(struct evd_written_analyses analyses, struct evd_arena *arena) {
    struct evd_written_analysis *const end = analyses.items + analyses.count;
    unsigned long long last_group = 0;
    size_t added = 0;
    for (const struct evd_written_analysis *each = analyses.items; each < end; each++)
        if (evd_analysis_group_of(each->number) > last_group) last_group = evd_analysis_group_of(each->number);
    for (struct evd_written_analysis *each = analyses.items; each < end; each++)
        if (each->number.size_bytes == 0) each->number = evd_text_print(arena, "%llu.%zu", last_group + 1, ++added);
}

enum { PRIMARY, MAIN, FURTHER, PLACES };

static int place_of(const struct evd_written_analysis *analysis) {
    if (analysis->role != EVD_ANALYSIS_MAIN) return FURTHER;
    return analysis->is_primary ? PRIMARY : MAIN;
}

static void sort_by_place(struct evd_written_analyses analyses, struct evd_arena *arena) {
    if (analyses.count == 0) return;
    const struct evd_written_analysis *given = evd_arena_copy(arena, analyses.items, analyses.count * sizeof *given);
    size_t count = 0;
    for (int place = 0; place < PLACES; place++)
        for (size_t i = 0; i < analyses.count; i++)
            if (place_of(&given[i]) == place) analyses.items[count++] = given[i];
}

void evd_analyses_number(struct evd_written_analyses analyses, struct evd_arena *arena) {
    struct evd_written_analysis *const end = analyses.items + analyses.count;
    bool has_main = false;
    for (struct evd_written_analysis *each = analyses.items; each < end; each++) {
        has_main |= each->role == EVD_ANALYSIS_MAIN;
        if (each->name_has_number) each->title = evd_title_without_number(each->title, each->number);
    }
    const bool are_numbered = have_own_numbers(analyses);
    if (are_numbered) take_own_numbers(analyses, arena);
    for (struct evd_written_analysis *each = analyses.items; !has_main && each < end; each++)
        each->role = EVD_ANALYSIS_MAIN;
    if (are_numbered)
        EVD_SORT_BY_NUMBER(analyses.items, analyses.count, number, arena);
    else
        sort_by_place(analyses, arena);
    for (struct evd_written_analysis *each = analyses.items; each < end; each++) {
        attach_to_main(analyses, each);
        for (const struct evd_written_analysis *other = analyses.items; other < end; other++)
            each->has_rivals |= other->role == EVD_ANALYSIS_MAIN && !evd_text_equal(other->sides, each->sides);
    }
    if (!are_numbered) number_in_sequence(analyses, arena);
}

struct evd_written_analyses evd_analyses_without_duplicates(struct evd_written_analyses analyses,
                                                            struct evd_arena *arena) {
    struct evd_written_analyses kept = analyses;
    kept.items = EVD_NEW_ARRAY(arena, struct evd_written_analysis, analyses.count);
    kept.count = 0;
    for (size_t i = 0; i < analyses.count; i++)
        if (!analyses.items[i].is_duplicate) kept.items[kept.count++] = analyses.items[i];
    return kept;
}
