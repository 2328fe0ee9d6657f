#include "evidenced/synthesis/formats/references/citation.h"

#include "evidenced/base/buffer.h"
#include "evidenced/domain/references/study_identity.h"
#include "evidenced/domain/studies/study_label.h"
#include "formats/references/authors.h"

#include <string.h>
#include <utf8proc.h>

enum { MOST_AUTHORS = 6, MOST_GIVEN_NAMES = 5 };

static void end_part(struct evd_buffer *out) {
    if (out->size_bytes == 0 || out->bytes[out->size_bytes - 1] == ' ') return;
    evd_buffer_print(out, "%s ", strchr(".?!", out->bytes[out->size_bytes - 1]) == NULL ? "." : "");
}

static void add_part(const char *before, struct evd_text text, const char *after, struct evd_buffer *out) {
    text = evd_text_trim(text);
    bool is_first = out->size_bytes == 0 || out->bytes[out->size_bytes - 1] == ' ';
    if (text.size_bytes > 0)
        evd_buffer_print(out, "%s" EVD_TEXT_FMT "%s", is_first && after[0] == '\0' ? "" : before, EVD_TEXT_ARG(text),
                         after);
}

/* "MMY" for "Matthew M.Y.". Empty unless each word is a capitalised name or initials. */
static struct evd_text initials_of(struct evd_text given, struct evd_arena *arena) {
    struct evd_buffer out;
    size_t word_count = 0;
    evd_buffer_init(&out, arena, given.size_bytes);
    for (const char *at = evd_text_copy(arena, given).bytes; *(at += strspn(at, " .-")) != '\0';) {
        const struct evd_text word = {at, strcspn(at, " .-")};
        int32_t first;
        utf8proc_ssize_t first_bytes = utf8proc_iterate((const uint8_t *)at, (utf8proc_ssize_t)word.size_bytes, &first);
        bool is_joined = word_count > 0 && at[-1] == '-';
        if (first_bytes <= 0 || (!utf8proc_isupper(first) && !(is_joined && utf8proc_islower(first))) ||
            memchr(at, ',', word.size_bytes) != NULL || evd_text_equal(word, EVD_TEXT("Jr")) ||
            evd_text_equal(word, EVD_TEXT("Sr")) || ++word_count > MOST_GIVEN_NAMES)
            return EVD_TEXT("");
        bool are_initials = word.size_bytes <= 3 && strspn(at, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") == word.size_bytes;
        if (utf8proc_isupper(first)) evd_buffer_add(&out, at, are_initials ? word.size_bytes : (size_t)first_bytes);
        at += word.size_bytes;
    }
    return evd_buffer_text(&out);
}

/* "Müller A" for "Müller,Anna". Without a comma, the given names cannot be told from the family name. */
static struct evd_text cited_name(struct evd_text name, struct evd_arena *arena) {
    const char *comma = memchr(name.bytes, ',', name.size_bytes);
    if (comma == NULL) return name;
    size_t family_bytes = (size_t)(comma - name.bytes);
    const struct evd_text given = evd_text_trim((struct evd_text){comma + 1, name.size_bytes - family_bytes - 1});
    const struct evd_text initials = initials_of(given, arena);
    const struct evd_text words =
        evd_text_print(arena, "%.*s " EVD_TEXT_FMT, (int)family_bytes, name.bytes, EVD_TEXT_ARG(given));
    if (initials.size_bytes == 0 || evd_author_is_group(words))
        return evd_text_print(arena, "%.*s, " EVD_TEXT_FMT, (int)family_bytes, name.bytes, EVD_TEXT_ARG(given));
    return evd_text_print(arena, "%.*s " EVD_TEXT_FMT, (int)family_bytes, name.bytes, EVD_TEXT_ARG(initials));
}

static void add_authors(struct evd_text list, struct evd_buffer *out) {
    struct evd_text names[MOST_AUTHORS + 1];
    struct evd_authors authors;
    size_t count = 0;
    const char *separator = ", ";
    evd_authors_init(&authors, list);
    for (; count <= MOST_AUTHORS && (names[count] = evd_authors_next(&authors)).size_bytes > 0; count++) {
        names[count] = count < MOST_AUTHORS ? cited_name(names[count], out->arena) : EVD_TEXT("et al");
        if (memchr(names[count].bytes, ',', names[count].size_bytes) != NULL) separator = "; ";
    }
    for (size_t i = 0; i < count; i++)
        add_part(separator, names[i], "", out);
}

static bool has_coauthors(struct evd_text list) {
    struct evd_authors authors;
    evd_authors_init(&authors, list);
    (void)evd_authors_next(&authors);
    return evd_authors_next(&authors).size_bytes > 0;
}

/* A study that has only a name, such as "Berg 2019", needs its year only once. */
static bool is_name_with_year(const struct evd_study *study, struct evd_text cited, struct evd_arena *arena) {
    return study->journal.size_bytes == 0 && study->volume.size_bytes == 0 &&
           strstr(evd_text_copy(arena, cited).bytes, evd_text_print(arena, " %lld", (long long)study->year).bytes) !=
               NULL;
}

static struct evd_reference_fields *fields_of(const struct evd_study *study, struct evd_arena *arena) {
    const struct evd_reference_fields fields = {.type = evd_text_copy_if_any(arena, study->reference_type),
                                                .authors = evd_text_copy_if_any(arena, study->authors),
                                                .title = evd_text_copy_if_any(arena, study->title),
                                                .journal = evd_text_copy_if_any(arena, study->journal),
                                                .volume = evd_text_copy_if_any(arena, study->volume),
                                                .issue = evd_text_copy_if_any(arena, study->issue),
                                                .pages = evd_text_copy_if_any(arena, study->pages),
                                                .publisher = evd_text_copy_if_any(arena, study->publisher),
                                                .pmid = evd_text_copy_if_any(arena, study->pmid),
                                                .year = study->year};
    return evd_arena_copy(arena, &fields, sizeof fields);
}

struct evd_manuscript_reference evd_reference_of_study(const struct evd_study *study, struct evd_text label,
                                                       struct evd_arena *arena) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 256);
    /* An import gives a study without a title its label, which has the first author. */
    const bool is_label = study->journal.size_bytes == 0 && label.size_bytes > 0 && evd_text_equal(study->title, label);
    if (!is_label || has_coauthors(study->authors)) add_authors(study->authors, &out);
    end_part(&out);
    add_part("", study->title, "", &out);
    if (out.size_bytes == 0) add_part("", label, "", &out);
    end_part(&out);
    add_part("", study->journal, "", &out);
    end_part(&out);
    if (study->year != 0 &&
        !((is_label || study->authors.size_bytes == 0) && is_name_with_year(study, evd_buffer_text(&out), arena)))
        evd_buffer_print(&out, "%lld", (long long)study->year);
    add_part(";", study->volume, "", &out);
    add_part("(", study->issue, ")", &out);
    add_part(":", study->pages, "", &out);
    end_part(&out);
    if (study->doi.size_bytes == 0) add_part("PMID: ", study->pmid, ".", &out);
    return (struct evd_manuscript_reference){.text = evd_text_trim(evd_buffer_text(&out)),
                                             .doi = evd_text_copy(arena, evd_doi_repaired(study->doi, arena)),
                                             .study = study->base.id,
                                             .fields = fields_of(study, arena)};
}
