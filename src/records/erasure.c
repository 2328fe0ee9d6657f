#include "records/erasure.h"

#include "evidenced/records/dictionary.h"

#include <bson/bson.h>

/* Of a time or a count. 0: the record or the field is absent. */
static int64_t value_of(struct evd_image image, const char *field) {
    bson_t document;
    bson_iter_t at;
    bool is_found = image.size_bytes > 0 && bson_init_static(&document, image.bson, image.size_bytes) &&
                    bson_iter_init_find(&at, &document, field);
    if (!is_found) return 0;
    return BSON_ITER_HOLDS_DATE_TIME(&at) ? bson_iter_date_time(&at) : bson_iter_as_int64(&at);
}

static bool sets_time(const struct evd_write *write, const char *field) {
    int64_t after = value_of(write->after, field);
    return after != 0 && after != value_of(write->before, field);
}

bool evd_write_erases(const struct evd_write *write, evd_uuid *ret_project) {
    /* A load hides its project behind a finished deletion that erased nothing. */
    bool ends_project = write->key.in == EVD_IN_PROJECT_DELETION && sets_time(write, "finishedAt") &&
                        value_of(write->after, "erased") > 0;
    /* A repeated erasure leaves the person as it is if only the account had a name. */
    bool erases_person = (write->key.in == EVD_IN_PERSON && sets_time(write, "erasedAt")) ||
                         (write->key.in == EVD_IN_NAME_OWNER && write->kind == EVD_DELETE);
    if (!ends_project && !erases_person) return false;
    *ret_project = ends_project ? write->key.id : evd_uuid_nil();
    return true;
}
