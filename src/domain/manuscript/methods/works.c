#include "evidenced/domain/manuscript/works.h"

#include "evidenced/base/buffer.h"

#include <assert.h>
#include <string.h>

enum { MOST_AUTHORS = 6 };

static const struct work {
    const char *phrase, *authors, *title, *journal;
    int year;
    const char *volume, *issue, *pages, *doi;
    const char *type, *publisher; /* NULL for a journal article */
} works[EVD_WORKS] = {
#define EVD_WORK(name, ...) [EVD_WORK_##name] = {.phrase = __VA_ARGS__},
#include "evidenced/domain/manuscript/works.def"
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
    struct evd_buffer text;
    evd_buffer_init(&text, arena, 256);
    add_authors(paper->authors, &text);
    evd_buffer_print(&text, ". %s. %s. %d", paper->title, paper->publisher != NULL ? paper->publisher : paper->journal,
                     paper->year);
    if (paper->volume[0] != '\0') evd_buffer_print(&text, ";%s", paper->volume);
    if (paper->issue[0] != '\0') evd_buffer_print(&text, "(%s)", paper->issue);
    if (paper->pages[0] != '\0') evd_buffer_print(&text, ":%s", paper->pages);
    evd_buffer_print(&text, ".");
    return (struct evd_manuscript_reference){.text = evd_buffer_text(&text),
                                             .doi = optional(paper->doi),
                                             .fields = evd_arena_copy(arena, &fields, sizeof fields)};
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

static bool is_letter(char byte) {
    return (byte >= 'a' && byte <= 'z') || (byte >= 'A' && byte <= 'Z');
}

static bool has_phrase(struct evd_text clause, const char *phrase) {
    const size_t size_bytes = strlen(phrase);
    for (size_t at = 0; size_bytes > 0 && at + size_bytes <= clause.size_bytes; at++)
        if (memcmp(clause.bytes + at, phrase, size_bytes) == 0 && (at == 0 || !is_letter(clause.bytes[at - 1])) &&
            (at + size_bytes == clause.size_bytes || !is_letter(clause.bytes[at + size_bytes])))
            return true;
    return false;
}

/* Up to the next comma, semicolon or full stop outside parentheses. */
static size_t clause_bytes(struct evd_text text) {
    size_t at = 0;
    for (int depth = 0; at < text.size_bytes; at++) {
        const bool ends_word = at + 1 == text.size_bytes || text.bytes[at + 1] == ' ';
        depth += (text.bytes[at] == '(') - (text.bytes[at] == ')');
        if (depth == 0 && ends_word && strchr(",;.", text.bytes[at]) != NULL) break;
    }
    return at;
}

void evd_works_write_citing(struct evd_text text, struct evd_builder *builder) {
    while (text.size_bytes > 0) {
        const struct evd_text clause = {text.bytes, clause_bytes(text)};
        const size_t taken = clause.size_bytes + (clause.size_bytes < text.size_bytes);
        evd_builder_text(builder, clause);
        for (enum evd_work work = 0; work < EVD_WORKS; work++)
            if (has_phrase(clause, works[work].phrase) && !is_cited(work, builder)) evd_work_cite(work, builder);
        evd_builder_text(builder, (struct evd_text){text.bytes + clause.size_bytes, taken - clause.size_bytes});
        text = (struct evd_text){text.bytes + taken, text.size_bytes - taken};
    }
}
