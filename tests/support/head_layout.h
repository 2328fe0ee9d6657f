/*
 * Moves an author's heads to another valid place in the store, behind the runtime's back. No answer changes.
 */
#ifndef EVIDENCED_TESTS_SUPPORT_HEAD_LAYOUT_H
#define EVIDENCED_TESTS_SUPPORT_HEAD_LAYOUT_H

#include "evidenced/store/store.h"

enum head_layout {
    HEAD_LAYOUT_SEPARATE, /* a record each and no pages, as release 0.5.0 stored them */
    HEAD_LAYOUT_SECOND,   /* all that pages have in the second page, as if the first had been full */
    HEAD_LAYOUT_OVERFLOW, /* likewise in overflow pages */
    HEAD_LAYOUTS
};

/** One commit, which must succeed. False when the author has no page on the study. */
bool head_layout_change(struct evd_store *store, evd_uuid project, evd_uuid study, evd_uuid author,
                        enum head_layout layout, int64_t deadline_ms);

#endif
