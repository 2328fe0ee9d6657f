/* How many included studies a report's form has. Known before the form is visited. */
#ifndef SYNTHESIS_REPORTS_READER_INCLUDED_COUNT_H
#define SYNTHESIS_REPORTS_READER_INCLUDED_COUNT_H

#include "synthesis/reports/reader/report.h"

static inline size_t evd_report_form_included_count(const struct evd_report_form *form) {
    size_t count = 0;
    for (size_t i = 0; i < form->studies.count; i++)
        count += form->studies.items[i].tag == EVD_NOT_OMITTED || form->studies.items[i].tag == EVD_OMITTED_NO_GOLD;
    return count;
}

#endif
