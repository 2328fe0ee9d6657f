#include "evidenced/domain/references/reference_location.h"

enum {
    MAX_ISSUE = 60,        /* a higher one is a running number, or the exporting program's record number */
    ARTICLE_NUMBER = 20000 /* or a spreadsheet's serial number of a date */
};

int32_t evd_page_count(const struct evd_reference_features *record) {
    return record->first_page == 0 ? 0 : abs(record->last_page - record->first_page) + 1;
}

static bool has_bare_page(const struct evd_reference_features *record) {
    return evd_page_count(record) == 1 && !record->is_one_page;
}

static void clear_pages(struct evd_reference_features *record) {
    record->first_page = record->last_page = 0;
}

/* The volume is in the issue column, perhaps with the issue among the pages; or the issue is in the volume column. */
static void align_volume(struct evd_reference_features *record, const struct evd_reference_features *other) {
    if (other->volume == 0 || record->volume == other->volume) return;
    if (record->volume == 0 && record->issue == other->volume) {
        record->volume = record->issue;
        record->issue = 0;
    } else if (record->volume == record->year ||
               (record->issue == 0 && record->volume == other->issue && record->first_page == other->first_page)) {
        record->volume = 0;
    }
}

/* The issue is in the pages column. */
static void align_issue(struct evd_reference_features *record, const struct evd_reference_features *other) {
    int32_t page = record->first_page;
    if (!has_bare_page(record) || page != other->issue || page == other->first_page || record->issue != 0 ||
        record->is_heading)
        return;
    record->issue = page;
    clear_pages(record);
}

static bool has_implausible_page(const struct evd_reference_features *record,
                                 const struct evd_reference_features *other) {
    int32_t page = record->first_page;
    if (page == 0 || other->first_page == 0 || page == other->first_page) return false;
    if (record->is_heading || other->is_heading) return false;
    if (record->is_supplement || other->is_supplement || other->is_one_page) return false;
    /* Ahead of print, and in journals that number their articles, the pages start at 1. */
    if (page == 1) return evd_page_count(record) > 2 && (record->volume == 0 || has_bare_page(other));
    /* The last page, the number of pages or an article number in place of the range. */
    return has_bare_page(record) && !has_bare_page(other) &&
           (page == other->last_page || page == evd_page_count(other) || page >= ARTICLE_NUMBER);
}

void evd_locations_align(struct evd_reference_features *a, struct evd_reference_features *b) {
    const struct evd_reference_features first = *a, second = *b;
    align_volume(a, &second);
    align_volume(b, &first);
    align_issue(a, &second);
    align_issue(b, &first);
    bool drops_a = has_implausible_page(a, b), drops_b = has_implausible_page(b, a);
    if (drops_a) clear_pages(a);
    if (drops_b) clear_pages(b);
    if (a->issue == b->issue || a->is_heading || b->is_heading) return;
    if (a->issue > MAX_ISSUE) a->issue = 0;
    if (b->issue > MAX_ISSUE) b->issue = 0;
}
