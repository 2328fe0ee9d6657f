#include "evidenced/synthesis/domain/conversion/choices.h"

#include "domain/forms/answer_bound.h"
#include "evidenced/base/array.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/error_codes.h"
#include "evidenced/records/list.h"

#include <math.h>

static const struct {
    unsigned choice;
    const char *member;
} members[] = {{EVD_CONVERTS_MEDIANS, "medians"},           {EVD_CONVERTS_TESTS, "tests"},
               {EVD_CONVERTS_CHANGES, "changeCorrelation"}, {EVD_CONVERTS_FROM_OTHERS, "otherStudies"},
               {EVD_CONVERTS_MEASURES, "otherMeasures"},    {EVD_CONVERTS_RATIOS, "otherRatios"}};

enum { MEMBER_COUNT = EVD_COUNT_OF(members) };

/* NaN unless it is a decimal above `lowest` and below 1. */
static double below_one(struct evd_text text, double lowest, struct evd_arena *scratch) {
    if (text.size_bytes == 0 || !evd_decimal_is_valid(text)) return NAN;
    const double number = evd_result_number(text, scratch);
    return number > lowest && number < 1 ? number : (double)NAN;
}

static unsigned only_if(bool is_chosen, unsigned choice) {
    return is_chosen ? choice : 0;
}

struct evd_conversion_choices evd_conversion_choices_of(const struct evd_analysis_conversions *conversions,
                                                        struct evd_arena *scratch) {
    static const struct evd_analysis_conversions none;
    if (conversions == NULL) conversions = &none;
    const double correlation = below_one(conversions->change_correlation, -1, scratch);
    return (struct evd_conversion_choices){.allowed = only_if(conversions->medians, EVD_CONVERTS_MEDIANS) |
                                                      only_if(conversions->tests, EVD_CONVERTS_TESTS) |
                                                      only_if(!isnan(correlation), EVD_CONVERTS_CHANGES) |
                                                      only_if(conversions->other_studies, EVD_CONVERTS_FROM_OTHERS) |
                                                      only_if(conversions->other_measures, EVD_CONVERTS_MEASURES) |
                                                      only_if(conversions->other_ratios, EVD_CONVERTS_RATIOS),
                                           .change_correlation = correlation,
                                           .comparator_risk = below_one(conversions->comparator_risk, 0, scratch)};
}

struct evd_texts evd_conversion_names(unsigned conversions, struct evd_arena *arena) {
    struct evd_texts names = {0};
    if (!evd_conversions_are_chosen(conversions)) return names;
    names.items = EVD_NEW_ARRAY(arena, struct evd_text, MEMBER_COUNT);
    for (size_t i = 0; i < MEMBER_COUNT; i++)
        if ((conversions & members[i].choice) != 0) names.items[names.count++] = evd_text_from(members[i].member);
    return names;
}

struct evd_text evd_conversion_cell(unsigned conversions, struct evd_arena *arena) {
    return evd_texts_join(evd_conversion_names(conversions, arena), "; ", arena);
}

static void note(struct evd_errors *errors, const char *member, const char *message) {
    evd_errors_add(errors, evd_text_print(errors->arena, "/definition/conversions/%s", member),
                   evd_error_code_name(EVD_ERROR_INVALID_ANALYSIS), evd_text_from(message));
}

void evd_conversions_check(const struct evd_analysis_conversions *conversions, struct evd_errors *errors) {
    if (conversions == NULL) return;
    const struct evd_conversion_choices choices = evd_conversion_choices_of(conversions, errors->arena);
    if (conversions->change_correlation.size_bytes > 0 && isnan(choices.change_correlation))
        note(errors, "changeCorrelation", "A correlation is a number above -1 and below 1, such as 0.5.");
    if (conversions->comparator_risk.size_bytes > 0 && isnan(choices.comparator_risk))
        note(errors, "comparatorRisk", "A risk is a number above 0 and below 1, such as 0.2.");
    else if (conversions->comparator_risk.size_bytes > 0 && !conversions->other_ratios)
        note(errors, "comparatorRisk", "The comparator's risk is used only to convert other ratios.");
    struct evd_uuid_map studies;
    evd_uuid_map_init(&studies, errors->arena, conversions->signs.count + 1);
    for (size_t i = 0; i < conversions->signs.count; i++)
        if (!evd_uuid_map_add(&studies, conversions->signs.items[i].study))
            note(errors, evd_text_print(errors->arena, "signs/%zu", i).bytes, "This study is listed twice.");
}
