#include "calls.h"

#include "evidenced/store/mongo.h"
#include "store_fixture.h"

enum { MOST_MESSAGES = 256, MESSAGE_BYTES = 64 };

static struct {
    char calls[4096];
    size_t size;
    char messages[MOST_MESSAGES][MESSAGE_BYTES]; /* to a MongoDB, as its driver told them: `find study` */
    size_t message_count;
} seen;

static void note(void *self, const char *call, evd_collection in, size_t records) {
    (void)self;
    int size = snprintf(seen.calls + seen.size, sizeof seen.calls - seen.size, "%s %s %zu\n", call,
                        evd_catalogue_stored()->collection_names[in], records);
    ck_assert_int_gt(size, 0);
    seen.size += (size_t)size;
    ck_assert_uint_lt(seen.size, sizeof seen.calls);
}

static void note_message(void *self, const char *command, const char *collection, int64_t waited_us) {
    (void)self;
    (void)waited_us;
    ck_assert_uint_lt(seen.message_count, MOST_MESSAGES);
    (void)snprintf(seen.messages[seen.message_count++], MESSAGE_BYTES, "%s %s", command, collection);
}

static bool has_messages(const struct house *house) {
    return house->script == NULL && evd_store_fixture_is_mongo();
}

void calls_watch(struct house *house) {
    seen.size = seen.message_count = 0;
    seen.calls[0] = '\0';
    evd_store_observe(house->store, note, NULL);
    if (has_messages(house)) evd_mongo_watch(house->store, note_message, NULL);
}

/* Takes it off the list. */
static bool take_message(const char *command, const char *collection) {
    char message[MESSAGE_BYTES];
    (void)snprintf(message, sizeof message, "%s %s", command, collection);
    for (size_t i = 0; i < seen.message_count; i++) {
        if (strcmp(seen.messages[i], message) != 0) continue;
        seen.messages[i][0] = '\0';
        return true;
    }
    return false;
}

/* Each call is at most one message, however many records it is about, and a commit is one more. An aggregate stands for
 * two or more gets, and a bulkWrite for all writes. */
static void compare_messages(void) {
    static const char *const as_message[][2] = {{"get", "find"},       {"scan", "find"},     {"insert", "insert"},
                                                {"replace", "update"}, {"delete", "delete"}, {"swap", "update"}};
    enum { KINDS = sizeof as_message / sizeof *as_message };
    char call[16], collection[40];
    bool writes = false, is_bulk = take_message("bulkWrite", "");
    size_t batched_gets = 0, optional_gets = 0, aggregates = 0;
    for (const char *line = seen.calls; *line != '\0'; line = strchr(line, '\n') + 1) {
        size_t kind = 0;
        ck_assert_int_eq(sscanf(line, "%15s %39s", call, collection), 2);
        while (kind < KINDS && strcmp(as_message[kind][0], call) != 0)
            kind++;
        ck_assert_uint_lt(kind, KINDS);
        bool is_write = kind >= 2 && strcmp(call, "swap") != 0;
        bool is_sent = (is_write && is_bulk) || take_message(as_message[kind][1], collection);
        if (!is_sent && strcmp(call, "swap") == 0) is_sent = take_message("insert", collection); /* a new record */
        /* A get may have taken the find of a later scan. */
        ck_assert_msg(is_sent || kind < 2, "no message for %s %s of\n%s", call, collection, seen.calls);
        batched_gets += !is_sent;
        writes = writes || is_write;
        /* One that may be there already is looked for. */
        static const char *const inserted_once[] = {"exposure",         "inboxItem",        "intent",
                                                    "noticeResolution", "studyFingerprint", "taskEntry"};
        bool may_exist = false;
        for (size_t i = 0; i < sizeof inserted_once / sizeof inserted_once[0]; i++)
            may_exist |= strcmp(collection, inserted_once[i]) == 0;
        if (strcmp(call, "insert") == 0 && may_exist) optional_gets += !take_message("find", collection);
    }
    while (take_message("aggregate", ""))
        aggregates++;
    ck_assert_msg(2 * aggregates <= batched_gets + optional_gets && (aggregates > 0 || batched_gets == 0),
                  "%zu aggregates for\n%s", aggregates, seen.calls);
    bool commits = take_message("commitTransaction", "");
    ck_assert_msg(commits || !writes, "no commit for\n%s", seen.calls);
    /* Each further part of a call in parts has its own snapshot, and begins as the first one does. */
    const char *next_part = writes ? "\nget membership 1\nget commandLedger" : "\nget membership";
    for (const char *at = seen.calls; (at = strstr(at, next_part)) != NULL; at++)
        (void)take_message("commitTransaction", "");
    for (size_t i = 0; i < seen.message_count; i++)
        ck_assert_msg(seen.messages[i][0] == '\0', "a message too many, %s, for\n%s", seen.messages[i], seen.calls);
}

/* One for the call, and one for each further part. */
static void omit_callers_account(void) {
    static const char line[] = "get account 1\n";
    for (char *at = seen.calls; at != NULL && (at = strstr(at, line)) != NULL; at = strstr(at, "get membership"))
        memmove(at, at + strlen(line), strlen(at) - strlen(line) + 1);
}

const char *calls_watched(struct house *house) {
    evd_store_observe(house->store, NULL, NULL);
    if (has_messages(house)) {
        evd_mongo_watch(house->store, NULL, NULL);
        compare_messages();
    }
    omit_callers_account();
    return seen.calls;
}

void calls_without_numbers(const char *calls, char *out, size_t size) {
    size_t at = 0;
    for (; *calls != '\0' && at + 1 < size; calls++)
        if (*calls < '0' || *calls > '9') out[at++] = *calls;
    out[at] = '\0';
}
