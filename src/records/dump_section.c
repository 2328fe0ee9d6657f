#include "evidenced/records/dump_section.h"

/* Every collection outside projects is in one of these lists. A load rebuilds the two lists of projects. */
#define TRAVELS(in)                                                                                                    \
    ((in) == EVD_IN_OPEN_OPERATION || (in) == EVD_IN_INTENT || (in) == EVD_IN_PERSON || (in) == EVD_IN_PROJECT_CHECK)
#define STAYS(in)                                                                                                      \
    ((in) == EVD_IN_KNOWN_PROJECT || (in) == EVD_IN_OWN_PROJECT || (in) == EVD_IN_SERVICE ||                           \
     (in) == EVD_IN_INSTANCE || (in) == EVD_IN_PROJECT_DELETION || (in) == EVD_IN_PROJECT_LOAD ||                      \
     (in) == EVD_IN_LOCK_HOMES || (in) == EVD_IN_ACCOUNT || (in) == EVD_IN_ADDRESS_OWNER ||                            \
     (in) == EVD_IN_NAME_OWNER || (in) == EVD_IN_GUESS_COUNTER || (in) == EVD_IN_SIGN_IN_KEY ||                        \
     (in) == EVD_IN_STORE_ORIGIN || (in) == EVD_IN_CHANGE_MARKER || (in) == EVD_IN_PENDING_LINK ||                     \
     (in) == EVD_IN_RETRACTION_LIST || (in) == EVD_IN_RETRACTION_SHARD || (in) == EVD_IN_ACCESS_CHECK ||               \
     (in) == EVD_IN_JOB_CHECKPOINT)

#define EVD_COLLECTION(type, COLLECTION, number, name)                                                                 \
    static_assert((number) < EVD_COLLECTION_OUTSIDE || TRAVELS(number) || STAYS(number), "does a dump hold " name "?");
#include "records/catalogue.def"
#undef EVD_COLLECTION

enum evd_dump_section evd_dump_section_of(evd_collection in) {
    bool grants_access = in == EVD_IN_INVITATION || in == EVD_IN_STREAM_TICKETS;
    if (evd_type_of_collection(in) == NULL || STAYS(in) || grants_access || evd_collection_is_retired(in))
        return EVD_DUMP_OMITTED;
    if (in == EVD_IN_PROJECT || in == EVD_IN_MEMBERSHIP || TRAVELS(in)) return EVD_DUMP_LAST_BLOCK;
    return in == EVD_IN_FILE_CHUNK ? EVD_DUMP_CHUNKS : EVD_DUMP_RECORDS;
}
