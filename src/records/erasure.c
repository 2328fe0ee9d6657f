#include "records/erasure.h"

#include "evidenced/base/array.h"
#include "evidenced/records/dictionary.h"

#include <bson/bson.h>

/*
 * The personal data inside projects. Clearing such a field is an erasure of its own, because a person's erasure cannot
 * find a record that no longer names them, and an invitee may never have an account.
 */
static const struct {
    evd_collection in;
    const char *field;
} personal_fields[] = {{.in = EVD_IN_INVITATION, .field = "address"}};

static bool find_field(struct evd_image image, const char *field, bson_iter_t *ret_at) {
    return image.size_bytes > 0 && bson_iter_init_from_data(ret_at, image.bson, image.size_bytes) &&
           bson_iter_find(ret_at, field);
}

/* Of a time or a count. 0: the record or the field is absent. */
static int64_t value_of(struct evd_image image, const char *field) {
    bson_iter_t at;
    if (!find_field(image, field, &at)) return 0;
    return BSON_ITER_HOLDS_DATE_TIME(&at) ? bson_iter_date_time(&at) : bson_iter_as_int64(&at);
}

static bool sets_time(const struct evd_write *write, const char *field) {
    int64_t after = value_of(write->after, field);
    return after != 0 && after != value_of(write->before, field);
}

static bool clears_personal_field(const struct evd_write *write) {
    bson_iter_t at;
    for (size_t i = 0; i < EVD_COUNT_OF(personal_fields); i++)
        if (write->key.in == personal_fields[i].in && find_field(write->before, personal_fields[i].field, &at) &&
            !find_field(write->after, personal_fields[i].field, &at))
            return true;
    return false;
}

bool evd_write_erases(const struct evd_write *write, evd_uuid *ret_project) {
    /* A load hides its project behind a finished deletion that erased nothing. */
    bool ends_project = write->key.in == EVD_IN_PROJECT_DELETION && sets_time(write, "finishedAt") &&
                        value_of(write->after, "erased") > 0;
    /* A repeated erasure leaves the person as it is if only the account had a name. */
    bool erases_person = (write->key.in == EVD_IN_PERSON && sets_time(write, "erasedAt")) ||
                         (write->key.in == EVD_IN_NAME_OWNER && write->kind == EVD_DELETE);
    if (!ends_project && !erases_person && !clears_personal_field(write)) return false;
    *ret_project = ends_project ? write->key.id : write->key.project;
    return true;
}
