/* What a change says, while it is written. */
#ifndef SYNTHESIS_DOMAIN_AMENDMENTS_CHANGE_TEXT_H
#define SYNTHESIS_DOMAIN_AMENDMENTS_CHANGE_TEXT_H

#include "evidenced/base/buffer.h"
#include "evidenced/synthesis/domain/amendments/amendment.h"

struct evd_change_text {
    struct evd_buffer summary, before, after;
    unsigned settings;
};

struct evd_change_text evd_change_text_new(struct evd_arena *arena);

/** Add the separator, unless `out` is empty. */
void evd_lines_separate(struct evd_buffer *out, const char *separator);

/** Add a line, unless the text is empty. */
void evd_lines_add(struct evd_buffer *out, const char *label, struct evd_text text);

/** Add the lines that only one of the texts has. Returns whether there are any. */
bool evd_change_text_compare(struct evd_change_text *wording, struct evd_text before, struct evd_text after);

/** The change that `record` made. Long texts are shortened. */
struct evd_protocol_change evd_change_of(enum evd_amendment_kind kind, const struct evd_record *record,
                                         evd_uuid subject, const struct evd_change_text *wording);

#endif
