#include "evidenced/synthesis/domain/results/physical_unit.h"

#include "synthesis/domain/results/vocabulary.h"

bool evd_unit_is_physical(struct evd_text unit) {
    static const char units[] =
        "s|sec|second|seconds|ms|min|mins|minute|minutes|h|hr|hrs|hour|hours|d|day|days|night|nights|wk|week|weeks|"
        "month|months|year|years|kg|g|mg|mcg|ug|\u00b5g|\u03bcg|ng|pg|lb|lbs|oz|gram|grams|kilograms|pounds|km|m|cm|mm|"
        "\u00b5m|\u03bcm|metres|meters|feet|ft|inch|inches|m2|cm2|mm2|cm3|mm3|m\u00b2|cm\u00b2|mm\u00b2|"
        "cm\u00b3|mm\u00b3|l|dl|ml|cc|litres|liters|mol|mmol|umol|\u00b5mol|\u03bcmol|"
        "nmol|pmol|meq|iu|miu|u|mmhg|mm hg|kpa|cmh2o|kcal|kj|mj|";
    for (size_t start = 0, end = 0; start <= unit.size_bytes; start = ++end) {
        while (end < unit.size_bytes && unit.bytes[end] != '/')
            end++;
        if (!evd_word_is_among(evd_text_trim((struct evd_text){unit.bytes + start, end - start}), units)) return false;
    }
    return true;
}
