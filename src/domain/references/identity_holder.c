#include "evidenced/domain/references/identity_holder.h"

#include "evidenced/domain/references/reference_features.h"

enum { AUTHOR_KEY_BYTES = 30, SHORT_NAME_BYTES = 3 };

struct evd_identity_holder evd_identity_holder_of(const struct evd_study *study, struct evd_arena *arena) {
    struct evd_study_row row = evd_study_row_of(study);
    struct evd_identity_holder holder = {.study = study->base.id,
                                         .title_key = evd_title_key(study->title, arena),
                                         .former_title_key = study->former_title_key,
                                         .title_signs = evd_title_signs(study->title, arena),
                                         .first_page = evd_first_page(study->pages),
                                         .is_supplement = evd_study_is_in_supplement(study),
                                         .fields = evd_study_row_fields(&row)};
    if (study->authors.size_bytes > 0)
        holder.author_key = evd_title_key(evd_text_cut(study->authors, AUTHOR_KEY_BYTES), arena);
    if (study->removed != NULL) holder.merged_into = study->removed->merged_into;
    return holder;
}

bool evd_identity_is_held_by(const struct evd_study_identity *identity, evd_uuid study) {
    for (size_t i = 0; i < identity->holders.count; i++)
        if (evd_uuid_equal(identity->holders.items[i].study, study)) return true;
    return evd_uuid_equal(identity->study, study);
}

/* Authors. Databases order and abbreviate names differently. */

/* Without the e of a transcribed umlaut, so that Mueller equals Müller. */
static struct evd_text without_umlauts(struct evd_text key, char buffer[EVD_LIMIT_NAME_BYTES]) {
    size_t size = 0;
    for (size_t i = 0; i < key.size_bytes; i++)
        if (key.bytes[i] != 'e' || i < 2 || strchr("aou", key.bytes[i - 1]) == NULL) buffer[size++] = key.bytes[i];
    return (struct evd_text){buffer, size};
}

/* Takes initials and the name after them off the key. */
static struct evd_text take_name(struct evd_text *key) {
    struct evd_text name = evd_key_take_word(key);
    while (name.size_bytes < 2 && key->size_bytes > 0)
        name = evd_key_take_word(key);
    return name;
}

/* A longer name may be part of a compound one. */
static bool has_name(struct evd_text key, struct evd_text name) {
    if (name.size_bytes > SHORT_NAME_BYTES)
        return memmem(key.bytes, key.size_bytes, name.bytes, name.size_bytes) != NULL;
    while (key.size_bytes > 0)
        if (evd_text_equal(evd_key_take_word(&key), name)) return true;
    return false;
}

/* Does the first word of `a` start like one of the first two of `b`? True when either has none. */
static bool shares_initial(struct evd_text a, struct evd_text b) {
    if (a.size_bytes == 0 || b.size_bytes == 0 || a.bytes[0] == b.bytes[0]) return true;
    (void)evd_key_take_word(&b);
    return b.size_bytes > 0 && a.bytes[0] == b.bytes[0];
}

/* Is neither first author in the other list? */
static bool authors_differ(struct evd_text a, struct evd_text b) {
    char first[EVD_LIMIT_NAME_BYTES], second[EVD_LIMIT_NAME_BYTES];
    if (a.size_bytes == 0 || b.size_bytes == 0) return false;
    struct evd_text a_rest = a = without_umlauts(a, first), b_rest = b = without_umlauts(b, second);
    const struct evd_text a_name = take_name(&a_rest), b_name = take_name(&b_rest);
    /* Wang L and Wang Y; Ada Lund and Ada Moe. */
    if (evd_text_equal(a_name, b_name) && a_name.bytes == a.bytes && b_name.bytes == b.bytes)
        return !shares_initial(a_rest, b_rest) && !shares_initial(b_rest, a_rest);
    return !has_name(b, a_name) && !has_name(a, b_name);
}

/* One database names a group, or nobody, where another lists people. */
static bool names_people(struct evd_text key) {
    static const char *const words[] = {"anon",       "unknown",  "authors",    "group",
                                        "investigat", "collabor", "consortium", "committee"};
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        if (has_name(key, evd_text_from(words[i]))) return false;
    return true;
}

/* Titles. */

static bool has_same_letters(struct evd_text a, struct evd_text b) {
    char first[EVD_LIMIT_NAME_BYTES], second[EVD_LIMIT_NAME_BYTES];
    return evd_text_equal(evd_key_letters(a, first), evd_key_letters(b, second));
}

enum evd_title_match evd_identity_holders_compare(const struct evd_identity_holder *a,
                                                  const struct evd_identity_holder *b, unsigned field) {
    const struct evd_text a_key = a->title_key, b_key = b->title_key;
    enum evd_title_match match = evd_title_compare(a_key, b_key);
    if (match < EVD_TITLE_SIMILAR || !(field & (EVD_FIELDS_DOI | EVD_FIELDS_CUSTOM_ID))) return match;
    bool has_pages = a->first_page != 0 && b->first_page != 0,
         pages_differ = has_pages && a->first_page != b->first_page;
    if (evd_title_signs_conflict(a->title_signs, b->title_signs)) return EVD_TITLE_DIFFERENT;
    if (pages_differ && !(has_same_letters(a_key, b_key) && evd_text_equal(a->title_signs, b->title_signs)))
        return EVD_TITLE_DIFFERENT;
    /* Only a page that the two have to themselves shows that another letter is a misprint. */
    if ((!has_pages || a->is_supplement || b->is_supplement) && evd_title_has_other_letter(a_key, b_key))
        return EVD_TITLE_DIFFERENT;
    if (!authors_differ(a->author_key, b->author_key)) return match;
    bool is_other =
        pages_differ || (field == EVD_FIELDS_DOI && names_people(a->author_key) && names_people(b->author_key));
    return is_other ? EVD_TITLE_DIFFERENT : match;
}
