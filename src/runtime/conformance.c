/*
 * Checks an attempt's actual reads and writes against the rules below. Test builds run this before each commit, and
 * abort on a violation. It is a programmer's error, which no test of the command's outcome would show.
 *
 *   - a record refers only to records that were read in the attempt or are written with it, and to immutable ones that
 *     a record that was read names
 *   - a command on a study writes that Study (CR-1) and no per-project or per-form record (CR-2)
 *   - a command on exposures writes exposures and nothing else; a command of the fleet its own records
 *   - a command on a draft writes drafts and nothing else; a refusal writes copies of drafts and nothing else
 *   - evidence and the ledger are never replaced or deleted, except with their project
 *   - a record has its required structs, and no negative count
 *   - no key is written twice, and every replaced record was read
 */
#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/sessions/head_page.h"
#include "evidenced/records/bounds.h"
#include "evidenced/records/bson.h"
#include "runtime/private.h"

static _Noreturn void violated(const struct evd_call *call, const char *rule, const char *what) {
    (void)fprintf(stderr, "conformance: %s: %s (%s)\n", call->command->name, rule, what);
    abort();
}

static const void *member(const void *from, const struct evd_field *field) {
    return (const uint8_t *)from + field->offset;
}

typedef bool reference_visitor(const void *self, evd_collection in, evd_uuid id);

/* Calls visit for every reference in the struct, nested ones too, until it returns false. */
static bool walk_references(const struct evd_type *type, const void *from, reference_visitor *visit, const void *self) {
    for (size_t i = 0; i < type->field_count; i++) {
        const struct evd_field *field = &type->fields[i];
        if (field->kind == EVD_KIND_UUID && field->refers != 0) {
            const evd_uuid *id = member(from, field);
            if (!evd_uuid_is_nil(*id) && !visit(self, field->refers, *id)) return false;
        } else if (field->kind == EVD_KIND_UUIDS && field->refers != 0) {
            const struct evd_list *list = member(from, field);
            for (size_t at = 0; at < list->count; at++)
                if (!visit(self, field->refers, ((const evd_uuid *)list->items)[at])) return false;
        } else if (field->kind == EVD_KIND_NEST) {
            const void *const *nest = member(from, field);
            if (*nest != NULL && !walk_references(field->of, *nest, visit, self)) return false;
        } else if (field->kind == EVD_KIND_LIST) {
            const struct evd_list *list = member(from, field);
            const uint8_t *items = list->items;
            for (size_t at = 0; at < list->count; at++)
                if (!walk_references(field->of, items + at * field->of->size_bytes, visit, self)) return false;
        }
    }
    return true;
}

struct sought {
    evd_collection in;
    evd_uuid id;
};

static bool is_not_sought(const void *self, evd_collection in, evd_uuid id) {
    const struct sought *sought = self;
    return in != sought->in || !evd_uuid_equal(id, sought->id);
}

static const struct evd_type *type_of(const struct evd_write *write) {
    return evd_type_of_collection(write->key.in);
}

struct checking {
    struct evd_call *call;
    const struct sought *written;      /* sorted keys of all writes */
    const struct evd_uuid_map *packed; /* see packed_ids */
    const struct evd_write *write;
    const void *before; /* decoded; NULL for an insert */
};

static int compare_keys(const void *left, const void *right) {
    const struct sought *a = left, *b = right;
    return a->in != b->in ? (int)a->in - (int)b->in : memcmp(&a->id, &b->id, sizeof a->id);
}

static bool is_written(const struct evd_call *call, const struct sought *written, struct sought key) {
    return bsearch(&key, written, call->writes->count, sizeof key, compare_keys) != NULL;
}

static bool is_immutable(evd_collection in) {
    return in == EVD_IN_FORM_VERSION || in == EVD_IN_SETTINGS_VERSION || in == EVD_IN_FORM_SESSION_VERSION ||
           in == EVD_IN_PIN_MAP || in == EVD_IN_ANNOTATION_REVISION || in == EVD_IN_EXPOSURE ||
           in == EVD_IN_DRAFT_EVENT || in == EVD_IN_REVISION_PACK;
}

/*
 * A record may refer to an immutable one without reading it, if a record that was read refers to it too. The target
 * cannot have changed, and its stamp is no later. For example, a revision names the predecessor that its head names.
 */
static bool is_vouched_for(const struct evd_call *call, const struct sought *sought) {
    for (size_t i = 0; i < call->reads->count; i++) {
        const struct evd_read_entry *entry = &call->reads->entries[i];
        if (entry->record == NULL) continue;
        if (!walk_references(evd_type_of_collection(entry->key.in), entry->record, is_not_sought, sought)) return true;
    }
    return false;
}

/* A reference that the record already had was checked when it was first written. */
static bool check_reference(const void *self, evd_collection in, evd_uuid id) {
    const struct checking *checking = self;
    struct sought sought = {.in = in, .id = id};
    if (evd_reader_has(checking->call, in, id) || is_written(checking->call, checking->written, sought)) return true;
    const struct sought *packed = evd_uuid_map_get(checking->packed, id);
    if (packed != NULL && packed->in == in) return true;
    if (checking->before != NULL &&
        !walk_references(type_of(checking->write), checking->before, is_not_sought, &sought))
        return true;
    if (is_immutable(in) && is_vouched_for(checking->call, &sought)) return true;
    violated(checking->call, "a record refers to one that was not read", type_of(checking->write)->name);
}

static const void *decode(struct evd_call *call, const struct evd_type *type, struct evd_image image) {
    void *record = evd_arena_alloc(evd_call_arena(call), type->size_bytes);
    if (evd_bson_decode(type, image.bson, image.size_bytes, evd_call_arena(call), record) == EVD_DECODED_CORRUPT)
        violated(call, "a written record does not decode", type->name);
    return record;
}

static bool is_definition(evd_collection in) {
    return in == EVD_IN_PROJECT || in == EVD_IN_FORM || in == EVD_IN_FORM_DRAFT || in == EVD_IN_STAGE ||
           in == EVD_IN_FORM_VERSION || in == EVD_IN_SETTINGS_VERSION || in == EVD_IN_MEMBERSHIP ||
           in == EVD_IN_KNOWN_PROJECT || in == EVD_IN_OWN_PROJECT || in == EVD_IN_PROFILE ||
           in == EVD_IN_PROFILE_VERSION;
}

static bool is_of_a_draft(evd_collection in) {
    return in == EVD_IN_SESSION_DRAFT || in == EVD_IN_DRAFT_COPY || in == EVD_IN_DRAFT_EVENT ||
           in == EVD_IN_FORM_SESSION || in == EVD_IN_COMMAND_LEDGER;
}

/* The runtime adds a command's own change marker after this check. */
static bool is_of_the_fleet(evd_collection in) {
    return in == EVD_IN_SERVICE || in == EVD_IN_INSTANCE || in == EVD_IN_CHANGE_MARKER || in == EVD_IN_ACCESS_CHECK;
}

/* A collection counts as per-project until it is listed here, so a new one cannot become a hot record unnoticed. */
static bool is_uncontended(evd_collection in) {
    static const evd_collection listed[] = {
        /* Of one study or file. */
        EVD_IN_STUDY, EVD_IN_STUDY_IDENTITY, EVD_IN_SECONDARY_IDENTITY, EVD_IN_STUDY_FINGERPRINT, EVD_IN_EXTERNAL_ID,
        EVD_IN_CITATION, EVD_IN_STUDY_EVENT, EVD_IN_DUPLICATE_PAIR, EVD_IN_STUDY_TAGS, EVD_IN_READING,
        EVD_IN_STUDY_MESSAGE, EVD_IN_STUDY_FILE, EVD_IN_FILE_CONTENT, EVD_IN_FILE_CHUNK, EVD_IN_FORM_SESSION,
        EVD_IN_FORM_SESSION_VERSION, EVD_IN_PIN_MAP, EVD_IN_ANNOTATION_HEAD, EVD_IN_HEAD_PAGE,
        EVD_IN_ANNOTATION_REVISION, EVD_IN_REVISION_PACK, EVD_IN_SESSION_DRAFT, EVD_IN_DRAFT_COPY, EVD_IN_DRAFT_EVENT,
        EVD_IN_EXPOSURE, EVD_IN_DECISION, EVD_IN_OUTCOME_VERSION, EVD_IN_POOL_ENTRY, EVD_IN_POOL_EVENT,
        EVD_IN_TASK_ENTRY, EVD_IN_RECONCILIATION_DRAFT, EVD_IN_RECONCILIATION_VERSION, EVD_IN_GOLD_SNAPSHOT,
        EVD_IN_GOLD_HEAD, EVD_IN_GOLD_QUERY, EVD_IN_IMPACT_ENTRY,
        /* Of one person. */
        EVD_IN_REVIEWER_QUEUE, EVD_IN_TAG_NAMES, EVD_IN_INBOX_ITEM,
        /* Of one command. */
        EVD_IN_MODEL_RUN, EVD_IN_COMMAND_LEDGER, EVD_IN_INTENT, EVD_IN_NOTICE_RESOLUTION, EVD_IN_PENDING_PROGRESS,
        EVD_IN_RANKING_CHANGE, EVD_IN_IMPORT_SOURCE, EVD_IN_CHANGE_REQUEST, EVD_IN_CHANGE_BODY, EVD_IN_OPERATION,
        EVD_IN_OPEN_OPERATION, EVD_IN_OPERATION_SCOPE};
    return memchr(listed, in, sizeof listed) != NULL;
}

static bool is_interactive(enum evd_write_scope scope) {
    return scope == EVD_WRITES_STUDY || scope == EVD_WRITES_CLAIMS || scope == EVD_WRITES_FILES ||
           scope == EVD_WRITES_TAGS || scope == EVD_WRITES_READINGS;
}

static void check_scope(const struct evd_call *call, const struct evd_write *write) {
    evd_collection in = write->key.in;
    enum evd_write_scope scope = call->command->scope;
    if (is_definition(in) && scope != EVD_WRITES_DEFINITIONS)
        violated(call, "an interactive command writes a per-project or per-form record", type_of(write)->name);
    if (is_of_the_fleet(in) != (scope == EVD_WRITES_INSTANCES))
        violated(call, "the fleet's records are written by its own commands, which write no others",
                 type_of(write)->name);
    /* Three exceptions. The first request for work under new definitions starts to fill the stage's pool. An upload
     * near the project's limit adds to its total, which enforces that limit; no Save writes that record. And the start
     * of a model's run writes the guard, which enforces the limit on runs. */
    bool fills_pool = scope == EVD_WRITES_CLAIMS && in == EVD_IN_STAGE_POOL;
    bool adds_usage = scope == EVD_WRITES_FILES && in == EVD_IN_FILE_USAGE;
    bool starts_run = scope == EVD_WRITES_READINGS && in == EVD_IN_DEFINITION_GUARD;
    if (is_interactive(scope) && !fills_pool && !adds_usage && !starts_run &&
        (!is_uncontended(in) || evd_uuid_equal(write->key.id, call->ids.project)))
        violated(call, "an interactive command writes a record that is_uncontended does not list",
                 type_of(write)->name);
    bool refused = call->outcome.code != EVD_OK;
    bool discards_upload = call->command->stores_file && in == EVD_IN_FILE_CONTENT;
    if (refused && in != EVD_IN_DRAFT_COPY && in != EVD_IN_RECONCILIATION_DRAFT && !discards_upload)
        violated(call, "a refusal writes something but a copy of a draft", type_of(write)->name);
    if (scope == EVD_WRITES_DRAFTS && !is_of_a_draft(in) && in != EVD_IN_INBOX_ITEM && in != EVD_IN_INTENT)
        violated(call, "a command on a draft writes something else", type_of(write)->name);
    if (scope == EVD_WRITES_EXPOSURES && in != EVD_IN_EXPOSURE && in != EVD_IN_COMMAND_LEDGER)
        violated(call, "a command on exposures writes something else", type_of(write)->name);
}

static bool is_append_only(evd_collection in) {
    return is_immutable(in) || in == EVD_IN_MODEL_RUN || in == EVD_IN_COMMAND_LEDGER || in == EVD_IN_PROFILE_VERSION ||
           in == EVD_IN_DECISION || in == EVD_IN_OUTCOME_VERSION || in == EVD_IN_RECONCILIATION_VERSION ||
           in == EVD_IN_GOLD_SNAPSHOT || in == EVD_IN_PROTOCOL_ENTRY || in == EVD_IN_EXTERNAL_STEP ||
           in == EVD_IN_FLOW_CHUNK || in == EVD_IN_VERSION_CHUNK || in == EVD_IN_STUDY_EVENT ||
           in == EVD_IN_ANALYSIS_PLAN || in == EVD_IN_GRADE_SET || in == EVD_IN_ORIGIN_REPORT ||
           in == EVD_IN_SYNTHESIS_SET || in == EVD_IN_OUTSIDE_FIGURE;
}

static void check_write(struct evd_call *call, const struct sought *written, const struct evd_uuid_map *packed,
                        const struct evd_write *write) {
    struct checking checking = {.call = call, .written = written, .packed = packed, .write = write};
    check_scope(call, write);
    if (write->before.size_bytes > 0 && is_append_only(write->key.in) && !call->writes->erases)
        violated(call, "an append-only record is replaced or deleted", type_of(write)->name);
    if (write->kind == EVD_DELETE || call->writes->copies) return;
    if (write->kind == EVD_REPLACE) checking.before = decode(call, type_of(write), write->before);
    const void *after = decode(call, type_of(write), write->after);
    const struct evd_field *unsound = evd_unsound_field(type_of(write), after);
    if (unsound != NULL) violated(call, "a field is negative or absent, so a dump would not load", unsound->key);
    (void)walk_references(type_of(write), after, check_reference, &checking);
}

static const struct sought *sort_distinct_keys(struct evd_call *call) {
    size_t count = call->writes->count;
    struct sought *keys = EVD_NEW_ARRAY(evd_call_arena(call), struct sought, count + 1);
    for (size_t i = 0; i < count; i++)
        keys[i] = (struct sought){call->writes->items[i].key.in, call->writes->items[i].key.id};
    qsort(keys, count, sizeof *keys, compare_keys);
    for (size_t i = 1; i < count; i++)
        if (compare_keys(&keys[i - 1], &keys[i]) == 0)
            violated(call, "a record is written twice", evd_type_of_collection(keys[i].in)->name);
    return keys;
}

static void add_id(struct evd_uuid_map *packed, evd_collection in, evd_uuid id) {
    evd_uuid_map_put(packed, id, evd_arena_copy(packed->arena, &(struct sought){in, id}, sizeof(struct sought)));
}

static void add_revisions(struct evd_uuid_map *packed, const struct evd_revision_pack *pack) {
    for (size_t i = 0; pack != NULL && i < pack->revisions.count; i++)
        add_id(packed, EVD_IN_ANNOTATION_REVISION, pack->revisions.items[i].base.id);
}

static void add_heads(struct evd_uuid_map *packed, const struct evd_head_page *page, bool was_read) {
    for (size_t i = 0; page != NULL && i < evd_head_entries_count(page->heads); i++) {
        struct evd_answer_head head = evd_head_entries_at(page->heads, i);
        add_id(packed, EVD_IN_ANNOTATION_HEAD, head.id);
        if (!was_read) continue;
        add_id(packed, EVD_IN_ANNOTATION_REVISION, head.current_revision);
        add_id(packed, EVD_IN_REVISION_PACK, head.pack);
    }
}

/* The revisions in packs and the heads in pages that were read or are written, and what the read heads vouch for. */
static struct evd_uuid_map packed_ids(struct evd_call *call) {
    struct evd_uuid_map packed;
    evd_uuid_map_init(&packed, evd_call_arena(call), EVD_LIMIT_FIRST_PAGE_HEADS + 16 * call->writes->count);
    for (size_t i = 0; i < call->reads->count; i++) {
        const struct evd_read_entry *entry = &call->reads->entries[i];
        if (entry->key.in == EVD_IN_REVISION_PACK) add_revisions(&packed, entry->record);
        if (entry->key.in == EVD_IN_HEAD_PAGE) add_heads(&packed, entry->record, true);
    }
    for (size_t i = 0; i < call->writes->count; i++) {
        const struct evd_write *write = &call->writes->items[i];
        if (write->kind == EVD_DELETE || call->writes->copies) continue;
        if (write->key.in == EVD_IN_REVISION_PACK) add_revisions(&packed, decode(call, type_of(write), write->after));
        if (write->key.in == EVD_IN_HEAD_PAGE) add_heads(&packed, decode(call, type_of(write), write->after), false);
    }
    return packed;
}

void evd_conformance_check(struct evd_call *call) {
    const struct evd_uuid_map packed = packed_ids(call);
    const struct sought *written = sort_distinct_keys(call);
    for (size_t i = 0; i < call->writes->count; i++)
        check_write(call, written, &packed, &call->writes->items[i]);
    if (call->outcome.code != EVD_OK) return; /* a refusal's `keep` writes no Study */
    for (size_t lane = 0; lane < call->lane_count; lane++)
        if (call->command->scope == EVD_WRITES_STUDY &&
            !is_written(call, written, (struct sought){EVD_IN_STUDY, call->lane_studies[lane]}))
            violated(call, "a command on a study does not write its Study", "study");
}
