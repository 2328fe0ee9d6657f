/* Erasure purges the records outside projects, so a name or address inside one needs a purge of its own. */
#include "../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/records/dictionary.h"

#include <bson/bson.h>
#include <regex.h>

#define USER                                                                                                           \
    "(author|reviewer|investigator|caller|owner|assignee|recipient|reconciler|adjudicator|person|user|member|actor)"

static bool is_purged_when_cleared(const struct evd_type *type, const struct evd_field *field) {
    const struct evd_catalogue *catalogue = evd_catalogue_stored();
    bson_t *before = BCON_NEW(field->key, "Ada"), after = BSON_INITIALIZER;
    struct evd_write write = {.kind = EVD_REPLACE,
                              .key.project = {{1}},
                              .before = {.bson = bson_get_data(before), .size_bytes = before->len},
                              .after = {.bson = bson_get_data(&after), .size_bytes = after.len}};
    while (write.key.in < catalogue->collection_count && evd_type_of_collection(write.key.in) != type)
        write.key.in++;
    evd_uuid project = evd_uuid_nil();
    const bool is_purged = catalogue->erases(&write, &project) && evd_uuid_equal(project, write.key.project);
    bson_destroy(before);
    return is_purged;
}

/* The key of the first text field, at any depth, that matches the pattern (or, with `matching` false, does not). */
static const char *search(const struct evd_type *type, const regex_t *pattern,
                          bool matching) { // NOLINT(misc-no-recursion)
    for (const struct evd_field *field = type->fields; field < type->fields + type->field_count; field++) {
        if (is_purged_when_cleared(type, field)) continue;
        bool is_text = field->kind == EVD_KIND_STRING || field->kind == EVD_KIND_STRINGS;
        if (is_text && (regexec(pattern, field->key, 0, NULL, 0) == 0) == matching) return field->key;
        const char *found = field->of == NULL ? NULL : search(field->of, pattern, matching);
        if (found != NULL) return found;
    }
    return NULL;
}

START_TEST(every_other_record_refers_to_users_by_id) {
    const struct evd_catalogue *catalogue = evd_catalogue_stored();
    regex_t personal;
    ck_assert_int_eq(
        regcomp(&personal, "^" USER "(Ids?|Names?|Label)?$|By(Name)?$|[Mm]ail|[Aa]ddress|(display|full|first|last)Name",
                REG_EXTENDED),
        0);
    ck_assert_str_eq(search(&evd_type_person, &personal, true), "address");
    for (size_t in = 0; in < catalogue->collection_count; in++) {
        /* An instance's address is a daemon's. */
        if (catalogue->collection_names[in] == NULL || in == EVD_IN_PERSON || in == EVD_IN_INSTANCE) continue;
        const char *key = search(evd_type_of_collection((evd_collection)in), &personal, true);
        ck_assert_msg(key == NULL, "%s.%s must be an id", catalogue->collection_names[in], key);
    }
    regfree(&personal);
}
END_TEST

START_TEST(the_only_texts_in_evidence_are_ids_and_what_reviewers_type) {
    static const evd_collection evidence[] = {EVD_IN_FORM_SESSION,    EVD_IN_FORM_SESSION_VERSION,
                                              EVD_IN_PIN_MAP,         EVD_IN_ANNOTATION_HEAD,
                                              EVD_IN_HEAD_PAGE,       EVD_IN_ANNOTATION_REVISION,
                                              EVD_IN_REVISION_PACK,   EVD_IN_SESSION_DRAFT,
                                              EVD_IN_DRAFT_COPY,      EVD_IN_DRAFT_EVENT,
                                              EVD_IN_EXPOSURE,        EVD_IN_DECISION,
                                              EVD_IN_OUTCOME_VERSION, EVD_IN_RECONCILIATION_VERSION,
                                              EVD_IN_GOLD_SNAPSHOT,   EVD_IN_GOLD_HEAD,
                                              EVD_IN_GOLD_QUERY,      EVD_IN_MEMBERSHIP,
                                              EVD_IN_INVITATION,      EVD_IN_INBOX_ITEM};
    regex_t allowed, in_gold; /* gold also keeps the names of its arms and outcomes */
    ck_assert_int_eq(regcomp(&in_gold, "^name$", REG_EXTENDED), 0);
    ck_assert_int_eq(
        regcomp(
            &allowed,
            "^(question|questionId|element|candidate|roles|reason|subReasons|time|average|error|notes|message|reply|"
            "sha256|text|value|outcome|doubts|percent|overruleReason|retractionReason|correctionReason)$",
            REG_EXTENDED),
        0);
    ck_assert_str_eq(search(&evd_type_person, &allowed, false), "name");
    for (size_t i = 0; i < EVD_COUNT_OF(evidence); i++) {
        const struct evd_type *type = evd_type_of_collection(evidence[i]);
        const char *key = search(type, evidence[i] == EVD_IN_PIN_MAP ? &in_gold : &allowed, false);
        ck_assert_msg(key == NULL, "%s.%s: allow it here if it cannot hold a user's name", type->name, key);
    }
    regfree(&allowed);
    regfree(&in_gold);
}
END_TEST

EVD_TEST_MAIN("records: personal data", every_other_record_refers_to_users_by_id,
              the_only_texts_in_evidence_are_ids_and_what_reviewers_type)
