/* Which collections a project dump holds. It follows the catalogue, so a new one cannot be forgotten. */
#ifndef EVIDENCED_RECORDS_DUMP_SECTION_H
#define EVIDENCED_RECORDS_DUMP_SECTION_H

#include "evidenced/records/dictionary.h"

enum evd_dump_section {
    EVD_DUMP_OMITTED,
    EVD_DUMP_RECORDS, /* the default for a project's collections */
    EVD_DUMP_CHUNKS,
    EVD_DUMP_LAST_BLOCK
};

/** Where a dump has the records of this collection. */
enum evd_dump_section evd_dump_section_of(evd_collection in);

#endif
