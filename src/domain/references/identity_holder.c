#include "evidenced/domain/references/identity_holder.h"

#include "evidenced/domain/references/author_list.h"
#include "evidenced/domain/references/reference_features.h"

struct evd_identity_holder evd_identity_holder_of(const struct evd_study *study, struct evd_arena *arena) {
    struct evd_study_row row = evd_study_row_of(study);
    struct evd_identity_holder holder = {.study = study->base.id,
                                         .title_key = evd_title_key(study->title, arena),
                                         .former_title_key = study->former_title_key,
                                         .title_signs = evd_title_signs(study->title, arena),
                                         .first_page = evd_first_page(study->pages),
                                         .is_supplement = evd_study_is_in_supplement(study),
                                         .fields = evd_study_row_fields(&row)};
    if (study->authors.size_bytes > 0) holder.author_key = evd_author_list_key(study->authors, arena);
    if (study->removed != NULL) holder.merged_into = study->removed->merged_into;
    return holder;
}

bool evd_identity_is_held_by(const struct evd_study_identity *identity, evd_uuid study) {
    for (size_t i = 0; i < identity->holders.count; i++)
        if (evd_uuid_equal(identity->holders.items[i].study, study)) return true;
    return evd_uuid_equal(identity->study, study);
}

/* The less the pages confirm, the closer two similar titles must be. */
static bool titles_suffice(const struct evd_identity_holder *a, const struct evd_identity_holder *b) {
    bool has_pages = a->first_page != 0 && b->first_page != 0, are_abstracts = a->is_supplement && b->is_supplement;
    bool is_same = evd_title_is_same(a->title_key, b->title_key) && evd_text_equal(a->title_signs, b->title_signs);
    if (evd_title_signs_conflict(a->title_signs, b->title_signs)) return false;
    if (has_pages && a->first_page != b->first_page)
        return !are_abstracts && is_same && evd_text_equal(a->title_key, b->title_key);
    if (are_abstracts) return is_same;
    /* Only a page that the two have to themselves shows that another letter is a misprint. */
    return (has_pages && !a->is_supplement && !b->is_supplement) ||
           !evd_title_has_other_letter(a->title_key, b->title_key);
}

enum evd_title_match evd_identity_holders_compare(const struct evd_identity_holder *a,
                                                  const struct evd_identity_holder *b, unsigned field) {
    enum evd_title_match match = evd_title_compare(a->title_key, b->title_key);
    if (match < EVD_TITLE_SIMILAR || !(field & (EVD_FIELDS_DOI | EVD_FIELDS_CUSTOM_ID))) return match;
    if (!titles_suffice(a, b)) return EVD_TITLE_DIFFERENT;
    bool pages_differ = a->first_page != 0 && b->first_page != 0 && a->first_page != b->first_page;
    enum evd_author_match authors = evd_author_lists_compare(a->author_key, b->author_key);
    if (authors == EVD_AUTHORS_SAME || authors == EVD_AUTHORS_UNKNOWN) return match;
    return pages_differ || field == EVD_FIELDS_DOI ? EVD_TITLE_DIFFERENT : match;
}

static struct evd_identity_holder holder_of_row(const struct evd_study_row *row, struct evd_arena *arena) {
    struct evd_study study = {.year = 0};
    evd_study_set_fields(&study, row, EVD_FIELDS_ALL);
    return evd_identity_holder_of(&study, arena);
}

bool evd_records_share_only_doi(const struct evd_study_row *a, const struct evd_study_row *b, struct evd_arena *arena) {
    unsigned shared = evd_study_row_equal_fields(a, b) & evd_study_row_fields(a) & EVD_FIELDS_IDENTIFIERS;
    if (!(shared & EVD_FIELDS_DOI)) return false;
    const struct evd_identity_holder first = holder_of_row(a, arena), second = holder_of_row(b, arena);
    for (size_t i = 0; i < EVD_STUDY_IDENTIFIERS; i++)
        if (shared & 1U << i && evd_identity_holders_compare(&first, &second, 1U << i) != EVD_TITLE_DIFFERENT)
            return false;
    return true;
}
