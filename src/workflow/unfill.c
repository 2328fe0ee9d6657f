#include "evidenced/workflow/unfill.h"

#include "evidenced/domain/references/study_fields.h"

#include <assert.h>

unsigned evd_citation_fields_in(const struct evd_citation *citation, const struct evd_study *study) {
    const struct evd_study_row fields = evd_study_row_of(study);
    return (unsigned)citation->filled & evd_study_row_equal_fields(&fields, citation->record);
}

void evd_study_unfill(struct evd_call *call, struct evd_study *study, unsigned fields,
                      const struct evd_citation *const *citations, size_t count, evd_uuid leaving) {
    const struct evd_study_row before = evd_study_row_of(study);
    assert(!evd_uuid_is_nil(leaving));
    if (!(evd_study_row_fields(&before) & ~fields & (EVD_FIELDS_IDENTIFIERS | EVD_FIELDS_TITLE)))
        fields &= ~(unsigned)(EVD_FIELDS_IDENTIFIERS | EVD_FIELDS_TITLE); /* a correction cleared the others */
    evd_study_set_fields(study, NULL, fields);
    for (size_t i = count; i-- > 0;) {
        struct evd_citation other = *citations[i];
        if (evd_uuid_is_nil(other.import) || evd_uuid_equal(other.base.id, other.study) ||
            evd_uuid_equal(other.base.id, leaving) || evd_uuid_equal(other.import, leaving))
            continue;
        if (evd_uuid_is_nil(study->other_fields_from) && other.other_fields.count > 0)
            study->other_fields_from = other.base.id;
        unsigned usable = evd_study_row_equal_fields(&before, other.record) | ~(unsigned)EVD_FIELDS_IDENTIFIERS;
        unsigned taken = fields & evd_study_row_fields(other.record) & usable;
        if (taken == 0) continue;
        evd_study_set_fields(study, other.record, taken);
        fields &= ~taken;
        other.filled |= taken;
        EVD_REPLACE_RECORD(call, citation, &other);
    }
    study->metadata_seq++;
    study->fill_writes++;
}
