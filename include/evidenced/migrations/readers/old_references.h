/* Earlier releases read some references differently. Importing such a file again must find their studies. Pure. */
#ifndef EVIDENCED_MIGRATIONS_READERS_OLD_REFERENCES_H
#define EVIDENCED_MIGRATIONS_READERS_OLD_REFERENCES_H

#include "evidenced/records/dictionary.h"

/* Fingerprints under which earlier releases stored a record. */
enum {
    EVD_FORMER_READING,    /* without a registry number, and with the source's former fields */
    EVD_FORMER_FIELDS,     /* also without EVD_FIELDS_DETAILS */
    EVD_UNREVISED_READING, /* as release 0.3.0 read it */
    EVD_UNREVISED_VARIANT,
    EVD_WITHOUT_DOI_READING, /* as release 0.4.0 read it */
    EVD_WITHOUT_DOI_VARIANT,
    EVD_FORMER_FINGERPRINTS
};

/** Sets the fingerprints that differ from the present one, and leaves the others as they are. */
void evd_former_fingerprints(const struct evd_study_row *record, const struct evd_source_record *source,
                             evd_uuid project, evd_uuid ret_ids[EVD_FORMER_FINGERPRINTS]);

#endif
