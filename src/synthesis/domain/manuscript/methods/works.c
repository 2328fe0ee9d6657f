#include "evidenced/synthesis/domain/manuscript/works.h"

#include <assert.h>
#include <string.h>

enum { MOST_AUTHORS = 6 };

static_assert(EVD_WORKS <= 64, "a set of works has a bit for each");

static const struct work {
    const char *authors, *title, *journal;
    int year;
    const char *volume, *issue, *pages, *doi;
    const char *type, *publisher; /* NULL for a journal article */
} works[EVD_WORKS] = {
#define EVD_WORK(name, ...) [EVD_WORK_##name] = {.authors = __VA_ARGS__},
#include "evidenced/synthesis/domain/manuscript/works.def"
#undef EVD_WORK
};

static void add_authors(const char *list, struct evd_buffer *out) {
    for (size_t count = 0; *list != '\0' && count <= MOST_AUTHORS; count++) {
        const struct evd_text name = {list, strcspn(list, ";")};
        evd_buffer_print(out, "%s", count > 0 ? ", " : "");
        evd_buffer_add_text(out, count < MOST_AUTHORS ? name : EVD_TEXT("et al"));
        list += name.size_bytes;
        list += strspn(list, "; ");
    }
}

static struct evd_text optional(const char *text) {
    return text == NULL || text[0] == '\0' ? ((struct evd_text){0}) : evd_text_from(text);
}

static void add_part(struct evd_buffer *out, const char *before, struct evd_text part, const char *after) {
    if (part.size_bytes > 0) evd_buffer_print(out, "%s" EVD_TEXT_FMT "%s", before, EVD_TEXT_ARG(part), after);
}

struct evd_manuscript_reference evd_reference_of_work(struct evd_reference_fields fields, struct evd_text doi,
                                                      struct evd_arena *arena) {
    struct evd_buffer text;
    evd_buffer_init(&text, arena, 256);
    add_authors(evd_text_copy(arena, fields.authors).bytes, &text);
    add_part(&text, ". ", fields.title, "");
    add_part(&text, ". ", fields.journal, "");
    add_part(&text, ". ", fields.publisher, "");
    evd_buffer_print(&text, ". %lld", (long long)fields.year);
    add_part(&text, ";", fields.volume, "");
    add_part(&text, "(", fields.issue, ")");
    add_part(&text, ":", fields.pages, "");
    evd_buffer_print(&text, ".");
    return (struct evd_manuscript_reference){
        .text = evd_buffer_text(&text), .doi = doi, .fields = evd_arena_copy(arena, &fields, sizeof fields)};
}

struct evd_manuscript_reference evd_work_reference(enum evd_work work, struct evd_arena *arena) {
    assert(work < EVD_WORKS);
    const struct work *paper = &works[work];
    const struct evd_reference_fields fields = {.type = optional(paper->type),
                                                .authors = optional(paper->authors),
                                                .title = optional(paper->title),
                                                .journal = optional(paper->journal),
                                                .volume = optional(paper->volume),
                                                .issue = optional(paper->issue),
                                                .pages = optional(paper->pages),
                                                .publisher = optional(paper->publisher),
                                                .year = paper->year};
    return evd_reference_of_work(fields, optional(paper->doi), arena);
}

void evd_work_cite(enum evd_work work, struct evd_builder *builder) {
    evd_builder_cite(builder, evd_work_reference(work, evd_builder_arena(builder)));
}

static bool is_cited(enum evd_work work, const struct evd_builder *builder) {
    const struct evd_manuscript *manuscript = evd_builder_so_far(builder);
    for (size_t i = 0; i < manuscript->references.count; i++) {
        const struct evd_manuscript_reference *cited = &manuscript->references.items[i];
        if (evd_uuid_is_nil(cited->study) && cited->fields != NULL &&
            evd_text_equal(cited->fields->title, evd_text_from(works[work].title)))
            return true;
    }
    return false;
}

void evd_works_cite_new(uint64_t cited, struct evd_builder *builder) {
    for (enum evd_work work = 0; work < EVD_WORKS; work++)
        if ((cited >> work & 1) != 0 && !is_cited(work, builder)) evd_work_cite(work, builder);
}
