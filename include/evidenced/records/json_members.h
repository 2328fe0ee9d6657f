/* Which members a JSON object has. The typed codec (json.h) reads an omitted member and a false one alike. */
#ifndef EVIDENCED_RECORDS_JSON_MEMBERS_H
#define EVIDENCED_RECORDS_JSON_MEMBERS_H

#include "evidenced/records/schema.h"

struct evd_arena;

/** The keys of the object that is the member `key` of the body, apart from null ones. The body is valid. */
struct evd_texts evd_json_members_given(struct evd_text body, const char *key, struct evd_arena *arena);

/** The keys that a view of `stored` has and `given` lacks, in the order of its fields. An empty text does not count. */
struct evd_texts evd_json_members_omitted(const struct evd_type *type, const void *stored, struct evd_texts given,
                                          struct evd_arena *arena);

#endif
