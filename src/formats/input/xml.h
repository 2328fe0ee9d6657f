/*
 * A pull interface to expat, in bounded memory. DTDs are never loaded and entity declarations are refused.
 */
#ifndef FORMATS_INPUT_XML_H
#define FORMATS_INPUT_XML_H

#include "formats/input/source.h"

enum { EVD_XML_DEPTH = 64 };

enum evd_xml_kind { EVD_XML_START, EVD_XML_END, EVD_XML_TEXT };

/* Valid until the next event. Names have no namespace prefix. */
struct evd_xml_event {
    enum evd_xml_kind kind;
    size_t depth;           /* of the element; the root has 1 */
    struct evd_text text;   /* the element's name, or a piece of character data */
    const char *attributes; /* NUL-terminated names and values, up to an empty name */
};

/** Fill the buffer with UTF-8. Returns the number of bytes, 0 at the end. */
typedef size_t evd_xml_input(void *context, char *buffer, size_t size_bytes);

/** Errors go to `source`, and memory comes from its arena. */
struct evd_xml *evd_xml_new(struct evd_source *source, evd_xml_input *input, void *context);

/** Read the source's own text, from its first `<`. */
struct evd_xml *evd_xml_from_source(struct evd_source *source);

/** Start on another document. */
void evd_xml_reset(struct evd_xml *xml);

/** False at the end and on errors. */
bool evd_xml_next(struct evd_xml *xml, struct evd_xml_event *ret_event);

/** The next event inside the element at `depth`; false at its end tag. */
bool evd_xml_next_in(struct evd_xml *xml, size_t depth, struct evd_xml_event *ret_event);

/** Skip to the end of the element at `depth`. */
void evd_xml_skip(struct evd_xml *xml, size_t depth);

/** Empty when absent. */
struct evd_text evd_xml_attribute(const struct evd_xml_event *event, const char *name);

/** Is it the start tag of one of the `|`-separated names? */
static inline bool evd_xml_starts(const struct evd_xml_event *event, const char *names) {
    return event->kind == EVD_XML_START && is_listed(event->text, names);
}

#endif
