/*
 * Reads a file as LoadExternalData does, but without a store: the stage, the form and the studies are given.
 */
#ifndef EVIDENCED_TESTS_FUZZ_LOAD_H
#define EVIDENCED_TESTS_FUZZ_LOAD_H

#include "commands/adoption/source.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/stages/stage_rules.h"
#include "evidenced/records/bson.h"

#include "expect.h"

enum { MOST_PARAMETERS = 32 };

extern const struct evd_command evd_command_load_external_data;

/* The arenas have no escape here: passing a bound aborts. */
struct fuzzed_load {
    struct evd_arena arena;
    struct evd_argument arguments[MOST_PARAMETERS];
    struct evd_call call;
    struct evd_settings_version settings;
    struct evd_stage_rules rules;
    struct evd_bulk_layout layout;
};

static inline evd_uuid id_of(const char *name) {
    return evd_uuid_derive("fuzz", (struct evd_text[]){evd_text_from(name)}, 1);
}

static inline void fuzzed_load_init(struct fuzzed_load *fuzzed, struct evd_text file) {
    *fuzzed = (struct fuzzed_load){.call = {.command = &evd_command_load_external_data,
                                            .arena = &fuzzed->arena,
                                            .ids = {.project = id_of("project"), .stage = id_of("stage")},
                                            .body = file,
                                            .media = EVD_MEDIA_FILE,
                                            .arguments = fuzzed->arguments},
                                   .rules = {.settings = &fuzzed->settings}};
    evd_arena_init(&fuzzed->arena, EVD_LIMIT_CALL_ARENA_BYTES);
    evd_arena_init(&fuzzed->call.attempt_arena, EVD_LIMIT_CALL_ARENA_BYTES);
    for (size_t i = 0; i < EVD_PART_ARENAS; i++)
        evd_arena_init(&fuzzed->call.parts.arenas[i], EVD_LIMIT_CALL_ARENA_BYTES);
}

static inline void fuzzed_load_done(struct fuzzed_load *fuzzed) {
    for (size_t i = 0; i < EVD_PART_ARENAS; i++)
        evd_arena_done(&fuzzed->call.parts.arenas[i]);
    evd_arena_done(&fuzzed->call.attempt_arena);
    evd_arena_done(&fuzzed->arena);
}

static inline void fuzzed_load_give(struct fuzzed_load *fuzzed, const struct evd_parameter *parameter,
                                    struct evd_argument argument) {
    size_t at = 0;
    for (; fuzzed->call.command->query[at] != parameter; at++)
        EXPECT(at + 1 < MOST_PARAMETERS && fuzzed->call.command->query[at] != NULL);
    fuzzed->arguments[at] = argument;
}

/* Parses the request, in a project with the studies Lund and Berg. The caller may then change `layout`. */
static inline struct evd_load *fuzzed_load_parse(struct fuzzed_load *fuzzed, const struct evd_definition *form) {
    static const char *const titles[] = {"Lund", "Berg"};
    EXPECT(evd_load_parse(&fuzzed->call).code == EVD_OK);
    struct evd_load *load = fuzzed->call.parts.state;
    fuzzed->layout = *load->file.layout;
    load->file.layout = &fuzzed->layout;
    load->rules = &fuzzed->rules;
    load->form = form;
    evd_finder_init(&load->studies.finder, &fuzzed->call.parts.arenas[EVD_LOAD_FINDER_ARENA]);
    for (size_t i = 0; i < EVD_COUNT_OF(titles); i++) {
        const struct evd_study study = {.base.id = id_of(titles[i]), .title = evd_text_from(titles[i])};
        evd_finder_add_study(&load->studies.finder, &study, &fuzzed->arena);
    }
    return load;
}

static inline void expect_explained(const struct evd_outcome *refusal) {
    if (refusal->code == EVD_SIZE_LIMIT_EXCEEDED) return;
    EXPECT(refusal->code == EVD_VALIDATION_FAILED && refusal->errors->count > 0);
    for (size_t i = 0; i < refusal->errors->count; i++) {
        const struct evd_error *error = &refusal->errors->items[i];
        EXPECT(error->message.size_bytes > 0 && evd_text_is_utf8(error->message) && evd_text_is_utf8(error->members));
    }
}

/* Reads the next chunk, which must be one that can be stored. False at the end, or if the file is refused. */
static inline bool fuzzed_load_advance(struct evd_load *load) {
    struct evd_bulk_file *file = &load->file;
    if (file->is_at_end) return false;
    evd_arena_reset(evd_call_arena(load->call));
    evd_bulk_file_advance(load->call, file);
    if (file->refusal.code != EVD_OK) {
        expect_explained(&file->refusal);
        return false;
    }
    EXPECT(evd_bson_can_store(&evd_type_bulk_chunk, &file->chunk, evd_call_arena(load->call)));
    EXPECT(evd_bson_can_store(&evd_type_bulk_report, &file->report, evd_call_arena(load->call)));
    return true;
}

#endif
