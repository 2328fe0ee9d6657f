#include "formats/references/authors.h"

#include "evidenced/base/array.h"
#include "formats/scan.h"

#include <utf8proc.h>

enum { MAX_INITIALS = 4 };

static const char *const conjunctions[] = {" and ", " & "};

static bool names_organisation(struct evd_text text) {
    while (text.size_bytes > 0) {
        struct evd_text word = until(text, " ,.");
        if (is_listed(word, "for|of|on|the|Academy|Administration|Agency|Association|Board|Center|Centers|Centre|"
                            "College|Collaboration|Collaborators|Commission|Committee|Consortium|Council|Department|"
                            "Foundation|Group|Health|Inc|Institute|Institutes|Investigators|Ministry|National|Network|"
                            "Organisation|Organization|Society|Study|Team|University"))
            return true;
        text = tail(text, word.size_bytes + 1);
    }
    return false;
}

/* `Z.`, `ME`, `J.-P.`, `É. M.` */
static bool is_initials(struct evd_text text) {
    size_t letters = 0;
    while ((text = tail(text, span(text, ".- "))).size_bytes > 0) {
        utf8proc_int32_t point;
        utf8proc_ssize_t size =
            utf8proc_iterate((const uint8_t *)text.bytes, (utf8proc_ssize_t)text.size_bytes, &point);
        if (size <= 0) return false;
        text = tail(text, (size_t)size);
        bool is_capital = utf8proc_category(point) == UTF8PROC_CATEGORY_LU;
        if ((!is_capital && (letters == 0 || !begins(text, "."))) || ++letters > MAX_INITIALS) return false;
    }
    return letters > 0;
}

static bool is_suffix(struct evd_text word) {
    return is_listed(word, "Jr|Jr.|Sr|Sr.|2nd|3rd|4th");
}

static size_t start_of_last_word(struct evd_text name) {
    size_t at = name.size_bytes;
    while (at > 0 && name.bytes[at - 1] != ' ')
        at--;
    return at;
}

/* `Lund PA`, `Lund PA Jr` and `Lund, Peter, Jr` end a name. `Lund Jr` is only a surname. */
static bool ends_with_initials(struct evd_text name) {
    size_t at = start_of_last_word(name);
    if (at > 0 && is_suffix(tail(name, at))) {
        if (contains(name, ",")) return true;
        name = strip(head(name, at));
        at = start_of_last_word(name);
    }
    return at > 0 && is_initials(tail(name, at));
}

static bool starts_with_initials(struct evd_text name) {
    return contains(name, " ") && is_initials(until(name, " "));
}

/* `Ada Lund, Ben Moe, Cy Berg`. Two such parts may be one person: `van der Berg, Jan Willem`. */
static bool has_full_names(struct evd_text list) {
    if (count_char(list, ',') + contains(list, " and ") < 2 || names_organisation(list)) return false;
    bool has_inner_and = false;
    while (list.size_bytes > 0) {
        struct evd_text part = until(list, ",");
        list = tail(list, part.size_bytes + 1);
        if (!contains(strip(part), " ")) return false;
        has_inner_and |= list.size_bytes > 0 && contains(part, " and ");
    }
    return !has_inner_and;
}

/* A list that is only wrapped has several names on a line, or ends a line with a separator. */
static bool has_name_on_each_line(struct evd_text list) {
    if (!contains(strip(list), "\n")) return false;
    while (list.size_bytes > 0) {
        const struct evd_text line = strip(take_line(&list));
        if (line.size_bytes == 0) continue;
        const struct evd_text surname = until(line, ",");
        if (count_char(line, ',') > 1 || ends(line, ",") || ends(line, " and") || ends(line, "&") ||
            (surname.size_bytes < line.size_bytes ? ends_with_initials(surname) : !contains(line, " ")))
            return false;
    }
    return true;
}

void evd_authors_init(struct evd_authors *authors, struct evd_text list) {
    static const char *const separators[] = {";", "；", "|"};
    *authors = (struct evd_authors){.rest = list};
    for (size_t i = 0; i < EVD_COUNT_OF(separators) && authors->separator == NULL; i++)
        if (contains(list, separators[i])) authors->separator = separators[i];
    if (authors->separator == NULL && has_name_on_each_line(list)) authors->separator = "\n";
    if (authors->separator != NULL) return;
    authors->has_commas = true;
    authors->has_full_names = has_full_names(list);
    for (size_t i = 0; i < EVD_COUNT_OF(conjunctions) && authors->separator == NULL; i++) {
        struct evd_text first = head(list, find(list, conjunctions[i]));
        bool is_person = (contains(first, ",") || ends_with_initials(first)) && !names_organisation(first);
        if (first.size_bytes < list.size_bytes && (is_person || !names_organisation(list)))
            authors->separator = conjunctions[i];
    }
}

/* Up to the comma that ends a name: `Yang Z., Xu J.`, `Yang, Z., Xu, J.` or `Z Yang, J Xu`. */
static struct evd_text first_name(const struct evd_authors *authors, struct evd_text list) {
    for (size_t at = find_any(list, ","); at < list.size_bytes; at += 1 + find_any(tail(list, at + 1), ",")) {
        struct evd_text name = strip(head(list, at)), next = strip(until(tail(list, at + 1), ","));
        if (is_suffix(next) || is_initials(next)) continue;
        if (authors->has_full_names || next.size_bytes == 0 || ends_with_initials(name) ||
            (starts_with_initials(name) && starts_with_initials(next)))
            return head(list, at);
    }
    return list;
}

/* A conjunction may stand before the last name of any list: `Lund, A; Moe, B & Berg, C`. Returns its position. */
static size_t find_conjunction(struct evd_text names) {
    for (size_t i = 0; i < EVD_COUNT_OF(conjunctions); i++) {
        const size_t at = find(names, conjunctions[i]);
        const struct evd_text first = strip(head(names, at)), second = strip(tail(names, at + strlen(conjunctions[i])));
        const bool is_person = (contains(first, ",") || ends_with_initials(first)) && !names_organisation(first),
                   are_full_names = contains(first, " ") && contains(second, " ") && !names_organisation(names);
        if (at < names.size_bytes && (is_person || are_full_names)) return at;
    }
    return names.size_bytes;
}

struct evd_text evd_authors_next(struct evd_authors *authors) {
    struct evd_text name = EVD_TEXT("");
    while (name.size_bytes == 0 && authors->rest.size_bytes > 0) {
        if (!authors->has_commas) {
            authors->rest = strip(authors->rest);
            (void)(consume(&authors->rest, "& ") || consume(&authors->rest, "and "));
        }
        name = authors->rest;
        if (authors->separator != NULL) name = head(name, find(name, authors->separator));
        name = authors->has_commas ? first_name(authors, name) : head(name, find_conjunction(name));
        authors->rest = tail(authors->rest, name.size_bytes);
        if (!consume(&authors->rest, ",") && authors->separator != NULL)
            (void)consume(&authors->rest, authors->separator);
        name = strip(name);
    }
    return name;
}
