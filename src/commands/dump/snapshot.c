#include "commands/dump/snapshot.h"

#include "evidenced/records/bson.h"
#include "evidenced/runtime/copy.h"
#include "evidenced/runtime/level.h"
#include "evidenced/runtime/temporary.h"
#include "evidenced/runtime/walk.h"

#include <assert.h>

enum { FIRST_PAGE = 4, LARGEST_PAGE = 256, PAGE_BYTES = 2 * 1024 * 1024, BLOCK_RECORDS = 256 };

struct writer {
    struct evd_call *call;
    struct evd_dump_snapshot *snapshot;
    struct evd_buffer block;
    size_t count, last_count; /* records in `block`, and in the last block */
};

static void close_files(void *self) {
    struct evd_dump_snapshot *snapshot = self;
    if (snapshot->blocks != NULL) (void)fclose(snapshot->blocks);
    if (snapshot->contents != NULL) (void)fclose(snapshot->contents);
    snapshot->blocks = snapshot->contents = NULL;
}

struct evd_dump_snapshot *evd_dump_snapshot_new(struct evd_call *call) {
    struct evd_dump_snapshot *snapshot = EVD_NEW(call->arena, struct evd_dump_snapshot);
    evd_arena_defer(call->arena, close_files, snapshot);
    evd_buffer_init(&snapshot->last_block, call->arena, EVD_KIB);
    return snapshot;
}

static void append(struct writer *writer, FILE *file, const void *bytes, size_t size_bytes) {
    writer->snapshot->is_out_of_space |=
        !evd_temporary_has_room(writer->call->temporary, size_bytes) || fwrite(bytes, size_bytes, 1, file) != 1;
}

static void flush_block(struct writer *writer) {
    evd_dump_block_end(&writer->block, &writer->snapshot->position, false);
    append(writer, writer->snapshot->blocks, writer->block.bytes, writer->block.size_bytes);
    evd_dump_block_begin(&writer->block);
    writer->count = 0;
}

static void add_image(struct writer *writer, evd_collection in, struct evd_image image) {
    struct evd_dump_snapshot *snapshot = writer->snapshot;
    if (evd_dump_section_of(in) == EVD_DUMP_LAST_BLOCK) {
        snapshot->has_backlog |= ++writer->last_count > EVD_DUMP_BLOCK_RECORDS ||
                                 snapshot->last_block.size_bytes + image.size_bytes > EVD_LIMIT_DOCUMENT_BYTES;
        if (!snapshot->has_backlog) evd_dump_block_add(&snapshot->last_block, in, image);
        return;
    }
    evd_dump_block_add(&writer->block, in, image);
    if (++writer->count == BLOCK_RECORDS || writer->block.size_bytes >= EVD_DUMP_TARGET_BYTES) flush_block(writer);
}

/* Without addresses, because a confirmed one signs its owner in. */
static void add_person(struct writer *writer, const struct evd_membership *member) {
    const struct evd_person *stored;
    evd_reader_want_person(writer->call, member->investigator, &stored);
    evd_reader_fetch(writer->call);
    if (stored == NULL) return;
    struct evd_person person = {.base = stored->base, .name = stored->name, .erased_at = stored->erased_at};
    person.base.id = member->investigator;
    add_image(writer, EVD_IN_PERSON, evd_bson_encode(&evd_type_person, &person, evd_call_arena(writer->call)));
}

/* Not other projects' records, queued mail, or a check that does not keep the project read-only. */
static bool is_dumped(evd_uuid project, evd_collection in, const void *record) {
    if (in == EVD_IN_OPEN_OPERATION)
        return evd_uuid_equal(((const struct evd_open_operation *)record)->project, project);
    if (in == EVD_IN_PROJECT_CHECK) {
        const struct evd_project_check *check = record;
        return evd_uuid_equal(check->base.id, project) && !evd_uuid_is_nil(check->closed_by);
    }
    if (in == EVD_IN_INTENT) {
        const struct evd_intent *intent = record;
        return evd_uuid_equal(intent->project, project) && intent->queue.value == EVD_INTENT_FAN_OUT;
    }
    assert(in < EVD_COLLECTION_OUTSIDE);
    return true;
}

/* The bytes of a deleted file or an unfinished upload stay behind. Its record is left for the sweep. */
static void add_content(struct writer *writer, struct evd_file_content content, struct evd_image image) {
    const struct evd_dumped_content listed = {.id = content.base.id, .begun_at = content.begun_at};
    if (content.file_count > 0) {
        append(writer, writer->snapshot->contents, &listed, sizeof listed);
    } else {
        content.chunk_count = 0;
        image = evd_bson_encode(&evd_type_file_content, &content, evd_call_arena(writer->call));
    }
    add_image(writer, EVD_IN_FILE_CONTENT, image);
}

static void add_record(struct writer *writer, evd_collection in, const void *record, struct evd_image image) {
    if (in == EVD_IN_FILE_CONTENT)
        add_content(writer, *(const struct evd_file_content *)record, image);
    else if (is_dumped(writer->call->ids.project, in, record))
        add_image(writer, in, image);
    if (in == EVD_IN_MEMBERSHIP) add_person(writer, record);
}

/* A record has between 100 bytes and 16 MiB, so pages start small and follow the largest seen. */
static void add_collection(struct writer *writer, evd_collection in) {
    struct evd_call *call = writer->call;
    struct evd_walk walk = {0};
    struct evd_scan scan = {.all_of = in, .limit = FIRST_PAGE};
    size_t largest_bytes = PAGE_BYTES / LARGEST_PAGE;
    while (!writer->snapshot->is_out_of_space) {
        const struct evd_reader_scope scope = evd_reader_scope_begin(call);
        const struct evd_record *const *records;
        size_t count = evd_walk_read(call, &walk, scan, &records);
        for (size_t i = 0; i < count; i++) {
            struct evd_image image = evd_reader_image(call, in, records[i]->id);
            add_record(writer, in, records[i], image);
            if (image.size_bytes > largest_bytes) largest_bytes = image.size_bytes;
        }
        if (count > 0) evd_walk_pass(&walk, &scan, records[count - 1]);
        evd_reader_scope_end(call, &scope);
        if (count < scan.limit) return;
        size_t fitting = (PAGE_BYTES + largest_bytes - 1) / largest_bytes;
        scan.limit = 2 * scan.limit < fitting ? 2 * scan.limit : fitting;
    }
}

void evd_dump_snapshot_read(struct evd_dump_snapshot *snapshot, struct evd_call *call) {
    struct writer writer = {.call = call, .snapshot = snapshot};
    evd_reader_begin_long(call);
    close_files(snapshot);
    int64_t sealed_ms = evd_stamp_ms(call->long_read.watermark); /* exports may have been made up to then */
    snapshot->position =
        (struct evd_dump_position){.level = (uint16_t)evd_call_level(call),
                                   .project = call->ids.project,
                                   .dumped_at_ms = sealed_ms > call->now_ms ? sealed_ms : call->now_ms};
    snapshot->blocks = evd_temporary_open(call->temporary);
    snapshot->contents = evd_temporary_open(call->temporary);
    snapshot->has_backlog = false;
    snapshot->is_out_of_space = snapshot->blocks == NULL || snapshot->contents == NULL;
    if (snapshot->is_out_of_space) return;
    evd_buffer_init(&writer.block, call->arena, EVD_DUMP_TARGET_BYTES); /* it outlives the scopes */
    evd_dump_block_begin(&snapshot->last_block);
    evd_dump_block_begin(&writer.block);
    flush_block(&writer);
    for (evd_collection in = 1; in < UINT8_MAX; in++) {
        enum evd_dump_section section = evd_dump_section_of(in);
        if (section != EVD_DUMP_OMITTED && section != EVD_DUMP_CHUNKS && in != EVD_IN_PERSON)
            add_collection(&writer, in);
    }
    if (writer.count > 0) flush_block(&writer);
    snapshot->is_out_of_space |=
        fseek(snapshot->blocks, 0, SEEK_SET) != 0 || fseek(snapshot->contents, 0, SEEK_SET) != 0;
}
