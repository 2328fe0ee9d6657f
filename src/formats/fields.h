/*
 * The fields of a reference: their names in each format (vocabulary.c), and how a value is cleaned (fields.c, year.c).
 */
#ifndef FORMATS_FIELDS_H
#define FORMATS_FIELDS_H

#include "evidenced/formats/references.h"
#include "evidenced/formats/spreadsheet.h"

enum evd_reference_field {
    /* The members of study_row, in its order. */
    EVD_REFERENCE_TITLE,
    EVD_REFERENCE_ABSTRACT,
    EVD_REFERENCE_AUTHORS,
    EVD_REFERENCE_YEAR,
    EVD_REFERENCE_JOURNAL,
    EVD_REFERENCE_CUSTOM_ID,
    EVD_REFERENCE_DOI,
    EVD_REFERENCE_PMID,
    EVD_REFERENCE_OPEN_ALEX_ID,
    EVD_REFERENCE_URL,
    EVD_REFERENCE_PDF_RELATIVE_PATH,
    EVD_REFERENCE_VOLUME,
    EVD_REFERENCE_ISSUE,
    EVD_REFERENCE_PAGES,
    EVD_REFERENCE_KEYWORDS,
    EVD_REFERENCE_CORE_FIELDS, /* only those above identify a header, and are in every exported table */
    EVD_REFERENCE_TYPE = EVD_REFERENCE_CORE_FIELDS,
    EVD_REFERENCE_PUBLISHER,
    EVD_REFERENCE_EDITORS,
    EVD_REFERENCE_ARTICLE_NUMBER,
    EVD_REFERENCE_RETRACTION,
    EVD_REFERENCE_SUPPLEMENT_PATHS,
    EVD_REFERENCE_TABLE_FIELDS, /* exported tables have no columns for those below */
    EVD_REFERENCE_PUBLICATION_TYPES = EVD_REFERENCE_TABLE_FIELDS,
    EVD_REFERENCE_LANGUAGE,
    EVD_REFERENCE_HEADINGS,
    EVD_REFERENCE_CONCERN,
    EVD_REFERENCE_FIELDS,
    /* Values that contribute to one of the fields above. */
    EVD_REFERENCE_END_PAGE = EVD_REFERENCE_FIELDS,
    EVD_REFERENCE_GIVEN_NAME, /* of the latest author */
    EVD_REFERENCE_EDITOR_GIVEN_NAME,
    EVD_REFERENCE_OTHER_AUTHORS, /* the list in a second notation, used if it has more names */
    EVD_REFERENCE_EMBEDDED_DOI,  /* in a link, in Zotero's Extra, or in an unknown column */
    EVD_REFERENCE_EMBEDDED_PMID,
    EVD_REFERENCE_RETRACTED_FLAG,
    EVD_REFERENCE_ATTACHMENTS,
    EVD_REFERENCE_SUBTITLE,
    EVD_REFERENCE_DATABASE,
    EVD_REFERENCE_PUBMED_NUMBER, /* these four are the PMID if the record comes from that database */
    EVD_REFERENCE_SCOPUS_NUMBER,
    EVD_REFERENCE_EMBASE_NUMBER,
    EVD_REFERENCE_OVID_NUMBER,
    EVD_REFERENCE_NOTE,
    EVD_REFERENCE_RETRACTION_OF, /* these two cite the papers that a notice is about */
    EVD_REFERENCE_CONCERN_FOR,
    /* These hold no value. They give the kind of a record's other field. */
    EVD_REFERENCE_ISSN,
    EVD_REFERENCE_ACCESSION,
    EVD_REFERENCE_AFFILIATION,
    EVD_REFERENCE_DETAIL, /* bibliographic, so no reviewer's decision; where a format lists none, every name is */
    EVD_REFERENCE_SLOTS
};

/* Starts a RIS note that holds a field's exact value: `evidenced.title: a%0Ab`. */
#define EVD_EXACT_NOTE "evidenced."

/*
 * For each slot, its names from best to worst, in lower case and without punctuation. `|` joins names of equal rank.
 * Names after `?` are guesses: they may hold anything, and count only when the value itself shows what it is.
 */
struct evd_vocabulary {
    const char *names[EVD_REFERENCE_SLOTS];
};

extern const struct evd_vocabulary evd_vocabulary_table, evd_vocabulary_ris, evd_vocabulary_medline, evd_vocabulary_wos,
    evd_vocabulary_endnote, evd_vocabulary_refworks, evd_vocabulary_ovid, evd_vocabulary_bibtex,
    evd_vocabulary_endnote_xml, evd_vocabulary_pubmed_xml, evd_vocabulary_ictrp_xml, evd_vocabulary_ovid_labelled,
    evd_vocabulary_csl, evd_vocabulary_ebsco_xml;

/* Lower is better. */
enum { EVD_RANK_NONE, EVD_RANK_MAPPED, EVD_RANK_BEST, EVD_RANK_GUESS = 128 };

static inline bool evd_rank_is_certain(uint8_t rank) {
    return rank != EVD_RANK_NONE && rank < EVD_RANK_GUESS;
}

/** The rank of a column or tag name for each slot. */
void evd_vocabulary_rank(const struct evd_vocabulary *vocabulary, struct evd_text name,
                         uint8_t ret_ranks[EVD_REFERENCE_SLOTS]);

/** The field with this JSON key, or EVD_REFERENCE_FIELDS. */
enum evd_reference_field evd_reference_field_named(struct evd_text key);

/** The part of a trimmed value that belongs in the field; empty for a placeholder or a wrong guess. Borrows. */
struct evd_text evd_reference_clean(enum evd_reference_field field, struct evd_text value, bool is_guess);

/** The RIS code for any format's name of a publication type; empty if it is unknown. Static. */
struct evd_text evd_reference_type_code(struct evd_text name);

/** Are the secondary authors (`A2`) of this RIS type its editors? PsycINFO lists an article's cited authors there. */
bool evd_reference_type_is_edited(struct evd_text code);

/** What joins repeated values; NULL if only the first counts. */
const char *evd_reference_separator(enum evd_reference_field field);

/** Is it prose or names, in which HTML entities are decoded? */
bool evd_reference_is_prose(enum evd_reference_field field);

bool evd_reference_is_identifier(enum evd_reference_field field);

/** Is a cleaned value a well-formed year or identifier? True for other fields. */
bool evd_reference_is_valid(enum evd_reference_field field, struct evd_text value, struct evd_arena *arena);

/** Is it empty, or a placeholder such as `NA` or `-`? */
bool evd_given_is_none(struct evd_text text);

enum evd_year { EVD_YEAR_GIVEN, EVD_YEAR_NONE, EVD_YEAR_MALFORMED };

/** The year of a number or date. *ret_year is 1 to 9999 with EVD_YEAR_GIVEN, otherwise 0. */
enum evd_year evd_year_read(struct evd_text text, int64_t *ret_year);

#endif
