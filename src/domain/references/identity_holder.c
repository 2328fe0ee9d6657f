#include "evidenced/domain/references/identity_holder.h"

#include "evidenced/domain/references/duplicate.h"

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

static struct evd_reference_features features_of(const struct evd_identity_holder *holder) {
    return (struct evd_reference_features){.title = evd_title_unretracted(holder->title_key),
                                           .signs = holder->title_signs,
                                           .authors = evd_author_list_of_key(holder->author_key),
                                           .first_page = (int32_t)holder->first_page,
                                           .last_page = (int32_t)holder->first_page,
                                           .is_supplement = holder->is_supplement};
}

enum evd_title_match evd_identity_holders_compare(const struct evd_identity_holder *a,
                                                  const struct evd_identity_holder *b, unsigned field) {
    enum evd_title_match match = evd_title_compare(a->title_key, b->title_key);
    if (match == EVD_TITLE_DIFFERENT) return match; /* most of a supplement's abstracts are no candidates */
    const struct evd_reference_features first = features_of(a), second = features_of(b);
    struct evd_facts known = {.agree = EVD_FACT_IDENTIFIER};
    if (field != EVD_FIELDS_DOI) known.agree |= field == EVD_FIELDS_CUSTOM_ID ? EVD_FACT_LOCAL_ID : EVD_FACT_PMID;
    const struct evd_reference_pair pair = evd_references_compare(&first, &second, known);
    return evd_duplicate_verdict_of(pair, EVD_MATCH_IMPORT) == EVD_DUPLICATE_CERTAIN ? match : EVD_TITLE_DIFFERENT;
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
