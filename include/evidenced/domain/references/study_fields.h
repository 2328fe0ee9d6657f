/*
 * A study's bibliographic fields, addressed by number. A set of fields is a bit mask.
 *
 * Citations store these masks, so a field's number never changes.
 */
#ifndef EVIDENCED_DOMAIN_STUDY_FIELDS_H
#define EVIDENCED_DOMAIN_STUDY_FIELDS_H

#include "evidenced/records/dictionary.h"

enum {
    EVD_STUDY_IDENTIFIERS = 4, /* the first fields: customId, doi, pmid, openAlexId */
    EVD_STUDY_YEAR = 14,       /* the only field that is not a text */
    EVD_STUDY_FIELDS = 25,

    EVD_FIELDS_CUSTOM_ID = 0x1,
    EVD_FIELDS_DOI = 0x2,
    EVD_FIELDS_PMID = 0x4,
    EVD_FIELDS_DOI_AND_PMID = 0x6,
    EVD_FIELDS_IDENTIFIERS = 0xF,
    EVD_FIELDS_TITLE = 0x10,
    EVD_FIELDS_AUTHORS = 0x40,
    EVD_FIELDS_PDF_PATH = 0x200,
    EVD_FIELDS_PAGES = 0x1000,
    EVD_FIELDS_KEYWORDS = 0x2000,
    EVD_FIELDS_DETAILS = 0x3C00, /* volume, issue, pages and keywords, which the first release did not store */
    EVD_FIELDS_YEAR = 0x4000,
    EVD_FIELDS_EXTENDED = 0x1F8000, /* the six after the year, which old studies lack */
    EVD_FIELDS_RETRACTION = 0x80000,
    EVD_FIELDS_CONCERN = 0x1000000,
    EVD_FIELDS_DESCRIPTIVE = 0x1E00000, /* the last four, which were added after those */
    EVD_FIELDS_ALL = 0x1FFFFFF
};

/** The field's JSON key. */
const char *evd_study_field_name(size_t field);

/** The kind of identifier in one of the first EVD_STUDY_IDENTIFIERS fields. */
enum evd_identity_kind evd_study_field_kind(size_t field);

/** No bytes for the year. */
struct evd_text evd_study_row_text(const struct evd_study_row *row, size_t field);

/** The study's fields. Borrows the texts. */
struct evd_study_row evd_study_row_of(const struct evd_study *study);

/** The fields that are not blank. */
unsigned evd_study_row_fields(const struct evd_study_row *row);

/** The fields in which both rows are equal. */
unsigned evd_study_row_equal_fields(const struct evd_study_row *a, const struct evd_study_row *b);

/** Normalise the row's identifiers in place. Returns the malformed ones, which are cleared. */
unsigned evd_study_row_normalise(struct evd_study_row *row, struct evd_arena *arena);

/** The key of the identity record of a normalised identifier; nil when the row has none in that field. */
evd_uuid evd_study_row_identity(const struct evd_study_row *row, evd_uuid project, size_t field);

/** A hash of these fields up to the year, to recognise a repeated record. Nil when the row has an identifier. */
evd_uuid evd_study_row_fingerprint(const struct evd_study_row *row, evd_uuid project, unsigned fields);

/** The key of the record with this fingerprint and source digest. Nil when either is missing. */
evd_uuid evd_fingerprint_variant(evd_uuid fingerprint, int64_t digest);

/** A deep copy of what matching needs, in the arena. */
struct evd_source_record *evd_source_record_copy(const struct evd_source_record *source, struct evd_arena *arena);

/** Copy these fields from `row`, or clear them when it is NULL. Borrows the texts. */
void evd_study_set_fields(struct evd_study *study, const struct evd_study_row *row, unsigned fields);

/** Call after an import or merge filled in `study`, which was `before`. Notes when it got its first extended field, and
 * its first descriptive one. */
void evd_study_note_extension(struct evd_study *study, const struct evd_study *before, int64_t now_ms);

/** The study without its extended or descriptive fields if it got them after `cut_ms`, so that an earlier export keeps
 * its bytes. */
struct evd_study evd_study_extended_by(const struct evd_study *study, int64_t cut_ms);

#endif
