/* Builds the text that describes a change of the protocol. */
#ifndef SYNTHESIS_DOMAIN_AMENDMENTS_CHANGE_TEXT_H
#define SYNTHESIS_DOMAIN_AMENDMENTS_CHANGE_TEXT_H

#include "evidenced/base/buffer.h"
#include "evidenced/synthesis/domain/amendments/amendment.h"

/* A list of lines, with their printed form. Printing to `text` continues the last line. */
struct evd_lines {
    struct evd_buffer text;
    struct evd_buffer starts; /* size_t: where each line begins */
};

struct evd_lines evd_lines_new(struct evd_arena *arena);

/** Borrows from `lines`, until more is added. */
struct evd_texts evd_lines_items(const struct evd_lines *lines);

/** The lines of a text that a person typed, without empty ones. */
struct evd_texts evd_typed_lines(struct evd_text text, struct evd_arena *arena);

struct evd_change_text {
    struct evd_buffer summary;
    struct evd_lines before, after;
    unsigned settings, filled; /* as in evd_protocol_change */
};

struct evd_change_text evd_change_text_new(struct evd_arena *arena);

/** Add the separator, unless `out` is empty. */
void evd_lines_separate(struct evd_buffer *out, const char *separator);

/** Add a line, unless the text is empty. */
void evd_lines_add(struct evd_lines *out, const char *label, struct evd_text text);

/** Add the lines that only one of the lists has. Returns whether there are any. */
bool evd_change_text_compare(struct evd_change_text *wording, struct evd_texts before, struct evd_texts after);

/** The change that `record` made. Long texts are shortened. */
struct evd_protocol_change evd_change_of(enum evd_amendment_kind kind, const struct evd_record *record,
                                         evd_uuid subject, const struct evd_change_text *wording);

/** Append the sentences of the other changes to those of the first, and the lines that they add. */
struct evd_amendment evd_changes_join(const struct evd_protocol_change *changes, size_t count, struct evd_arena *arena);

#endif
