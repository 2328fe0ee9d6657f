#include "formats/input/xml.h"

#include "formats/input/entities.h"

#include <expat.h>
#include <utf8proc.h>

/* Recent expat deprecates XML_GetCurrentLineNumber; older versions lack its replacement. */
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"

enum { CHUNK_BYTES = 32 * 1024, PARSER_BYTES = 8 * 1024 * 1024 };

struct evd_xml {
    struct evd_source *source;
    evd_xml_input *input;
    void *context;
    XML_Parser parser;
    size_t allocated_bytes, depth;
    struct evd_buffer queue; /* the events of one chunk, each followed by its text and attributes */
    size_t taken_bytes;
    bool at_end;
    char chunk[CHUNK_BYTES];
    size_t held_bytes; /* at its start: the end of the previous chunk, which may be part of a reference */
};

/* expat's allocator has no context argument. It recycles its own blocks, so an arena with a budget serves it. */
static thread_local struct evd_xml *current;

union block_header {
    size_t size_bytes;
    max_align_t alignment;
};

static void *reallocate(void *old, size_t size_bytes) {
    size_t old_bytes = old == NULL ? 0 : ((union block_header *)old - 1)->size_bytes;
    if (old != NULL && size_bytes <= old_bytes) return old;
    if (size_bytes > PARSER_BYTES - current->allocated_bytes) return NULL;
    current->allocated_bytes += size_bytes;
    union block_header *header = evd_arena_alloc(current->source->arena, sizeof *header + size_bytes);
    header->size_bytes = size_bytes;
    return old == NULL ? header + 1 : memcpy(header + 1, old, old_bytes);
}

static void *allocate(size_t size_bytes) {
    return reallocate(NULL, size_bytes);
}

static void release(void *block) {
    (void)block;
}

static void fail(struct evd_xml *xml, const char *reason) {
    evd_source_failf(xml->source, EVD_ERROR_UNREADABLE_FILE, "Line %lu: The XML cannot be read: %s.",
                     (unsigned long)XML_GetCurrentLineNumber(xml->parser), reason);
    (void)XML_StopParser(xml->parser, XML_FALSE);
}

static const char *local_name(const char *name) {
    const char *colon = strchr(name, ':');
    return colon == NULL || colon[1] == '\0' ? name : colon + 1;
}

static void enqueue(struct evd_xml *xml, enum evd_xml_kind kind, struct evd_text text, const char **attributes) {
    struct evd_xml_event event = {.kind = kind, .depth = xml->depth, .text = text};
    evd_buffer_add(&xml->queue, &event, sizeof event);
    evd_buffer_add_text(&xml->queue, text);
    for (size_t i = 0; attributes != NULL && attributes[i] != NULL; i++) {
        const char *part = i % 2 == 0 ? local_name(attributes[i]) : attributes[i];
        evd_buffer_add(&xml->queue, part, strlen(part) + 1);
    }
    evd_buffer_add_byte(&xml->queue, '\0');
}

static void on_start(void *context, const char *name, const char **attributes) {
    struct evd_xml *xml = context;
    if (++xml->depth > EVD_XML_DEPTH) fail(xml, "elements are nested more than 64 deep");
    enqueue(xml, EVD_XML_START, evd_text_from(local_name(name)), attributes);
}

static void on_end(void *context, const char *name) {
    struct evd_xml *xml = context;
    enqueue(xml, EVD_XML_END, evd_text_from(local_name(name)), NULL);
    xml->depth--;
}

static void on_text(void *context, const char *bytes, int size) {
    enqueue(context, EVD_XML_TEXT, (struct evd_text){bytes, (size_t)size}, NULL);
}

/* An entity of a DTD that was not loaded stays as it was written. */
static void on_skipped_entity(void *context, const char *name, int is_parameter) {
    (void)is_parameter;
    on_text(context, "&", 1);
    on_text(context, name, (int)strlen(name));
    on_text(context, ";", 1);
}

static void on_doctype(void *context, const char *name, const char *system_id, const char *public_id, int has_subset) {
    (void)name, (void)system_id, (void)public_id;
    if (has_subset) fail(context, "a DOCTYPE with entity or other declarations is not allowed");
}

struct evd_xml *evd_xml_new(struct evd_source *source, evd_xml_input *input, void *context) {
    static const XML_Memory_Handling_Suite memory = {allocate, reallocate, release};
    struct evd_xml *xml = current = EVD_NEW(source->arena, struct evd_xml);
    xml->source = source;
    xml->input = input;
    xml->context = context;
    xml->parser = XML_ParserCreate_MM("UTF-8", &memory, NULL);
    if (xml->parser == NULL) evd_arena_exhausted(source->arena);
    evd_buffer_init(&xml->queue, source->arena, CHUNK_BYTES);
    evd_xml_reset(xml);
    return xml;
}

/* EndNote exports control characters that were pasted into it, although XML forbids them. */
static size_t read_source(void *context, char *buffer, size_t size_bytes) {
    struct evd_text text = head(evd_source_peek(context), size_bytes);
    for (size_t i = 0; i < text.size_bytes; i++) {
        buffer[i] = text.bytes[i];
        if ((uint8_t)buffer[i] < ' ' && !is_among(buffer[i], "\r\n")) buffer[i] = ' ';
    }
    evd_source_skip(context, text.size_bytes);
    return text.size_bytes;
}

struct evd_xml *evd_xml_from_source(struct evd_source *source) {
    evd_source_skip(source, find_any(evd_source_peek(source), "<"));
    return evd_xml_new(source, read_source, source);
}

void evd_xml_reset(struct evd_xml *xml) {
    current = xml;
    xml->depth = xml->held_bytes = xml->taken_bytes = xml->queue.size_bytes = 0;
    xml->at_end = false;
    (void)XML_ParserReset(xml->parser, "UTF-8");
    XML_SetUserData(xml->parser, xml);
    XML_SetElementHandler(xml->parser, on_start, on_end);
    XML_SetCharacterDataHandler(xml->parser, on_text);
    XML_SetSkippedEntityHandler(xml->parser, on_skipped_entity);
    XML_SetStartDoctypeDeclHandler(xml->parser, on_doctype);
}

/*
 * Exporters write references that XML forbids: control characters such as `&#xB;` become spaces, and surrogate pairs
 * their character. Returns the new size. What may continue in the next chunk is left at `held_bytes` from the old end.
 */
static size_t replace_forbidden(struct evd_xml *xml, size_t size_bytes) {
    struct evd_text text = {xml->chunk, size_bytes};
    size_t size = find_any(text, "&"), at = size;
    while (at < size_bytes) {
        int32_t point = 0;
        if (text.bytes[at] == '&' && size_bytes - at < EVD_ENTITY_BYTES && !xml->at_end) break;
        size_t used = text.bytes[at] == '&' ? evd_entity_read_number(tail(text, at), &point) : 0;
        bool is_forbidden = point < ' ' ? !is_among((char)point, "\t\r\n") : point >= 0xD800 && point < 0xE000;
        if (used == 0 || !(is_forbidden || point >= 0xFFFE)) {
            xml->chunk[size++] = text.bytes[at++];
        } else {
            size += (size_t)utf8proc_encode_char(point > 0xFFFF ? point : ' ', (uint8_t *)xml->chunk + size);
            at += used;
        }
    }
    xml->held_bytes = size_bytes - at;
    return size;
}

static void parse_chunk(struct evd_xml *xml) {
    size_t added = xml->input(xml->context, xml->chunk + xml->held_bytes, sizeof xml->chunk - xml->held_bytes);
    size_t size = xml->held_bytes + added;
    current = xml;
    xml->taken_bytes = xml->queue.size_bytes = 0;
    xml->at_end = added == 0;
    enum XML_Status status = XML_Parse(xml->parser, xml->chunk, (int)replace_forbidden(xml, size), xml->at_end);
    memmove(xml->chunk, xml->chunk + size - xml->held_bytes, xml->held_bytes);
    if (status == XML_STATUS_OK) return;
    enum XML_Error error = XML_GetErrorCode(xml->parser);
    if (error == XML_ERROR_NO_MEMORY)
        fail(xml, "its markup needs more than 8 MiB of memory");
    else
        fail(xml, xml->at_end ? "the file is cut off" : XML_ErrorString(error));
}

static const char *next_string(const char *string) {
    return string + strlen(string) + 1;
}

bool evd_xml_next(struct evd_xml *xml, struct evd_xml_event *ret_event) {
    while (xml->taken_bytes == xml->queue.size_bytes && !xml->at_end && !xml->source->failed)
        parse_chunk(xml);
    if (xml->taken_bytes == xml->queue.size_bytes || xml->source->failed) return false;
    const char *start = (const char *)xml->queue.bytes + xml->taken_bytes;
    memcpy(ret_event, start, sizeof *ret_event);
    ret_event->text.bytes = start + sizeof *ret_event;
    const char *end = ret_event->attributes = ret_event->text.bytes + ret_event->text.size_bytes;
    while (*end != '\0')
        end = next_string(next_string(end));
    xml->taken_bytes += (size_t)(end - start) + 1;
    return true;
}

bool evd_xml_next_in(struct evd_xml *xml, size_t depth, struct evd_xml_event *ret_event) {
    return evd_xml_next(xml, ret_event) && !(ret_event->kind == EVD_XML_END && ret_event->depth == depth);
}

void evd_xml_skip(struct evd_xml *xml, size_t depth) {
    struct evd_xml_event event;
    while (evd_xml_next_in(xml, depth, &event))
        continue;
}

struct evd_text evd_xml_attribute(const struct evd_xml_event *event, const char *name) {
    for (const char *at = event->attributes; *at != '\0'; at = next_string(next_string(at)))
        if (strcmp(at, name) == 0) return evd_text_from(next_string(at));
    return EVD_TEXT("");
}
