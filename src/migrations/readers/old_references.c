/* Needed for studies that releases up to 0.4.0 imported. */
#include "evidenced/migrations/readers/old_references.h"

#include "domain/references/match_candidate.h"
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/domain/references/study_identity.h"

void evd_former_fingerprints(const struct evd_study_row *record, const struct evd_source_record *source,
                             evd_uuid project, evd_uuid ret_ids[EVD_FORMER_FINGERPRINTS]) {
    struct evd_study study = {.year = 0};
    evd_study_set_fields(&study, record, EVD_FIELDS_ALL);
    if (source->revised_fields & EVD_FIELDS_DOI) {
        struct evd_study_row plain = *record;
        plain.doi = (struct evd_text){0};
        ret_ids[EVD_WITHOUT_DOI_READING] = evd_study_row_fingerprint(&plain, project, EVD_FIELDS_ALL);
        ret_ids[EVD_WITHOUT_DOI_VARIANT] = evd_fingerprint_variant(ret_ids[EVD_WITHOUT_DOI_READING], source->digest);
    }
    if (source->revised_fields != 0) {
        struct evd_study_row unrevised = {.title = source->unrevised_title,
                                          .pdf_relative_path = source->unrevised_path};
        evd_study_set_fields(&study, &unrevised, (unsigned)source->revised_fields);
        unrevised = evd_study_row_of(&study);
        ret_ids[EVD_UNREVISED_READING] = evd_study_row_fingerprint(&unrevised, project, EVD_FIELDS_ALL);
        ret_ids[EVD_UNREVISED_VARIANT] = evd_fingerprint_variant(ret_ids[EVD_UNREVISED_READING], source->digest);
    }
    if (evd_is_registry_number(study.custom_id)) study.custom_id = (struct evd_text){0};
    if (source->former != NULL) evd_study_set_fields(&study, source->former, evd_study_row_fields(source->former));
    const struct evd_study_row former = evd_study_row_of(&study);
    if (evd_study_row_equal_fields(&former, record) != EVD_FIELDS_ALL)
        ret_ids[EVD_FORMER_READING] = evd_study_row_fingerprint(&former, project, EVD_FIELDS_ALL);
    if (evd_study_row_fields(&former) & EVD_FIELDS_DETAILS)
        ret_ids[EVD_FORMER_FIELDS] = evd_study_row_fingerprint(&former, project, EVD_FIELDS_ALL & ~EVD_FIELDS_DETAILS);
}

struct candidate *evd_matcher_find_former_repeat(const struct evd_matcher *matcher,
                                                 const struct evd_match_record *record) {
    for (size_t i = EVD_UNREVISED_READING; i < EVD_FORMER_FINGERPRINTS; i++) {
        const struct repeat *same = evd_uuid_map_get(&matcher->repeats, record->former_fingerprints[i]);
        if (same != NULL && same->digest == record->digest) return same->study;
    }
    unsigned omitted = record->holder.fields & EVD_FIELDS_CUSTOM_ID;
    const struct repeat *old = evd_uuid_map_get(&matcher->repeats, record->former_fingerprints[EVD_FORMER_READING]);
    if (old != NULL && old->digest == 0 && !(old->study->keys.fields & omitted)) return old->study;
    old = evd_uuid_map_get(&matcher->repeats, record->former_fingerprints[EVD_FORMER_FIELDS]);
    return old != NULL && old->is_legacy && !(old->study->keys.fields & (omitted | EVD_FIELDS_DETAILS)) ? old->study
                                                                                                        : NULL;
}
