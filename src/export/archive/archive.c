/* review.zip: every data set of a project at one cut, then the people and a manifest with the digests of what was sent.
 */
#include "evidenced/base/array.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/records/json.h"
#include "evidenced/workflow/discontinuity.h"
#include "export/answers/export.h"
#include "export/stream/coverage.h"
#include "export/studies/studies.h"
#include "synthesis/reports/analyses/analyses.h"

enum { GOLD = 1, DORMANT = 2, ON_REQUEST = 4 };

struct data_set {
    const char *name;
    const struct evd_export_source *source;
    const char *data_class;
    unsigned flags;
};

struct evd_export_archive {
    struct evd_zip *zip;
    struct evd_export_part *parts;
    struct evd_archive_file *files; /* parallel to `parts` */
    size_t count, begun;
    int64_t blinded_outcomes, blinded_sessions, removed_studies;
    struct evd_text withheld; /* the header of a file that is left out unless it gets a row */
    struct evd_notable_studies notable;
    struct evd_sha256_running digest;
    struct evd_archive_manifest manifest;
};

/* people.csv */

struct people {
    const struct evd_membership *const *members; /* former ones too */
    const struct evd_person **persons;
    size_t count;
};

static void people_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct people *people = EVD_CALL_STATE(call, people);
    (void)stream;
    people->count = evd_export_scan_all(call, EVD_INDEX_memberships, &people->members);
    people->persons = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_person *, people->count);
    for (size_t i = 0; i < people->count; i++) {
        evd_reader_want_person(call, people->members[i]->investigator, &people->persons[i]);
        if (i % EVD_LIMIT_PAGE == EVD_LIMIT_PAGE - 1) evd_reader_fetch(call);
    }
}

static bool people_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct people *people = call->state;
    struct evd_archive_manifest *manifest = &stream->archive->manifest;
    struct evd_sheet_writer writer = evd_sheet_writer(&stream->sheet, out);
    stream->part.has_names = evd_call_argument(call, &evd_parameter_names).number != 0;
    stream->part.records = (int64_t)people->count;
    manifest->erasures.items = EVD_NEW_ARRAY(call->arena, struct evd_archive_erasure, people->count);
    evd_sheet_start(&stream->sheet, out);
    evd_export_reviewer_header(&writer, &stream->part);
    evd_sheet_header(&writer, "alias,roles");
    evd_sheet_end_row(&writer);
    for (size_t i = 0; i < people->count; i++) {
        const struct evd_membership *member = people->members[i];
        const struct evd_person *person = people->persons[i];
        char key[EVD_UUID_TEXT_BYTES + 1];
        evd_uuid_format(member->base.id, key); /* a hash of the project and the person, so the alias never changes */
        evd_export_reviewer_cells(&writer, &stream->part, member->investigator, person);
        evd_sheet_text(&writer, evd_text_print(out->arena, "R-%.8s", key));
        evd_sheet_list(&writer, member->roles);
        evd_sheet_end_row(&writer);
        if (person != NULL && person->erased_at != 0)
            manifest->erasures.items[manifest->erasures.count++] =
                (struct evd_archive_erasure){.reviewer = member->investigator, .erased_at = person->erased_at};
    }
    return false;
}

static const struct evd_export_source people_source = {.read = people_read, .write = people_write};

/* manifest.json */

static void manifest_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct evd_archive_manifest *manifest = EVD_CALL_STATE(call, evd_archive_manifest);
    *manifest = stream->archive->manifest;
    struct evd_coverage_gaps gaps = evd_coverage_gaps_read(call);
    manifest->gaps.items = gaps.items;
    manifest->gaps.count = gaps.count;
    struct evd_discontinuities restores = evd_discontinuities_read(call);
    manifest->restores.items = restores.items;
    manifest->restores.count = restores.count;
    for (size_t i = 0; i < restores.count; i++)
        manifest->is_in_lost_period |= evd_stamp_ms(restores.items[i].last_stamp) < evd_stamp_ms(call->cut.stamp) &&
                                       call->cut.stamp < restores.items[i].lost_until;
}

static void list_withheld(struct evd_call *call, const struct evd_export_archive *archive,
                          struct evd_archive_manifest *manifest) {
    const struct {
        const char *kind, *detail;
        int64_t count;
        bool applies;
    } rows[] = {
        {.kind = "blindedVotes",
         .count = archive->blinded_outcomes,
         .applies = archive->blinded_outcomes > 0,
         .detail =
             evd_blinding_is_strict(call->membership)
                 ? "Colleagues' votes on this many undecided outcomes, and their forms in the same stage, because the "
                   "person who exported could still vote."
                 : "Colleagues' votes on this many undecided outcomes, because the person who exported also reviews."},
        {.kind = "blindedAnswers",
         .count = archive->blinded_sessions,
         .applies = archive->blinded_sessions > 0,
         .detail =
             "This many of colleagues' completed forms, because the person who exported could still fill them in."},
        {.kind = "blindedTags",
         .applies = !evd_open_work_is_visible(call->membership, EVD_SLOT_PROFILE, evd_uuid_nil()),
         .detail = "Colleagues' shared tags on studies that the person who exported may still have to screen."},
        {.kind = "workOnRemovedStudies",
         .count = archive->removed_studies,
         .applies = archive->removed_studies > 0,
         .detail = "Votes and answers on the records in removed-references.csv, except those that count for a merged "
                   "record's primary."},
        {.kind = "files",
         .applies = evd_call_argument(call, &evd_parameter_files).number == 0,
         .detail = "PDFs and supplements, which were not requested."},
        {.kind = "unfinishedWork",
         .applies = true,
         .detail = "Drafts, extractions that are incomplete or no longer count, and private tags."},
        {.kind = "history",
         .applies = true,
         .detail = "Earlier versions of votes, answers and settings, imported rows, queries, accepted checks, the "
                   "study lists of frozen reports, and the audit log."},
    };
    enum { ROWS = EVD_COUNT_OF(rows) };
    manifest->withheld.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_archive_withheld, ROWS);
    for (size_t i = 0; i < ROWS; i++)
        if (rows[i].applies)
            manifest->withheld.items[manifest->withheld.count++] = (struct evd_archive_withheld){
                .kind = evd_text_from(rows[i].kind), .count = rows[i].count, .detail = evd_text_from(rows[i].detail)};
}

static bool manifest_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    struct evd_archive_manifest *manifest = call->state;
    manifest->project = call->ids.project;
    manifest->cut = evd_cut_describe(call);
    manifest->files.items = stream->archive->files;
    manifest->files.count = stream->archive->count - 1;
    manifest->format_version = 3;
    list_withheld(call, stream->archive, manifest);
    evd_json_write(&evd_type_archive_manifest, manifest, out);
    evd_buffer_add_byte(out, '\n');
    return false;
}

static const struct evd_export_source manifest_source = {.read = manifest_read, .write = manifest_write};

/* The list of files. */

static const struct data_set form_sets[] = {
    {"columns.csv", &evd_source_columns, "versioned", 0},
    {"answers.csv", &evd_source_answers, "versioned", 0},
    {"answers-long.csv", &evd_source_answers_long, "versioned", 0},
    {"series.csv", &evd_source_series, "versioned", 0},
    {"gold.csv", &evd_source_answers, "versioned", GOLD},
    {"gold-long.csv", &evd_source_answers_long, "versioned", GOLD},
    {"gold-series.csv", &evd_source_series, "versioned", GOLD},
    {"dormant.csv", &evd_source_answers, "versioned", DORMANT},
    {"dormant-long.csv", &evd_source_answers_long, "versioned", DORMANT},
    {"quotes.csv", &evd_source_quotes, "versioned", 0},
    {"gold-quotes.csv", &evd_source_quotes, "versioned", GOLD},
    {"dormant-quotes.csv", &evd_source_quotes, "versioned", DORMANT},
};

static const struct data_set project_sets[] = {
    {"studies.csv", &evd_source_studies, "versioned", 0},
    {"decisions.csv", &evd_source_decisions, "versioned", 0},
    {"adjudications.csv", &evd_source_adjudications, "versioned", 0},
    {"exclusion-quotes.csv", &evd_source_exclusion_quotes, "versioned", 0},
    {"outcomes.csv", &evd_source_outcomes, "versioned", 0},
    {"screening.csv", &evd_source_screening, "versioned", 0},
    {"links.csv", &evd_source_links, "versioned", 0},
    {"analyses.csv", &evd_source_analysis_definitions, "versioned", 0},
    {"references.csv", &evd_source_references, "currentOnly", 0},
    {"sources.csv", &evd_source_import_sources, "currentOnly", 0},
    {"retrieval.csv", &evd_source_retrieval, "versioned", 0},
    {"external-steps.csv", &evd_source_external_steps, "currentOnly", 0},
    {"removed-references.csv", &evd_source_removed_references, "currentOnly", 0},
    {"criteria.csv", &evd_source_criteria, "currentOnly", 0},
    {"stages.csv", &evd_source_stages, "currentOnly", 0},
    {"stopping.csv", &evd_source_stopping, "currentOnly", 0},
    {"tags.csv", &evd_source_shared_tags, "currentOnly", 0},
    {"frozen-reports.csv", &evd_source_frozen_reports, "currentOnly", 0},
    {EVD_EXPORT_FILES_TABLE, &evd_source_files, "currentOnly", ON_REQUEST},
    {"people.csv", &people_source, "currentOnly", 0},
    {"manifest.json", &manifest_source, "currentOnly", 0},
};

enum { FORM_SETS = EVD_COUNT_OF(form_sets), PROJECT_SETS = EVD_COUNT_OF(project_sets) };

struct plan {
    const struct evd_project *project;
    const struct evd_form **forms;
    const struct evd_profile **profiles;
    size_t form_count, profile_count;
};

static void plan_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct plan *plan = EVD_CALL_STATE(call, plan);
    (void)stream;
    plan->form_count = evd_cut_forms(call, &plan->forms);
    plan->profile_count = evd_cut_profiles(call, &plan->profiles);
    EVD_WANT(call, PROJECT, call->ids.project, &plan->project);
}

static void add_file(const struct evd_call *call, struct evd_export_archive *archive, const struct data_set *set,
                     evd_uuid form, struct evd_text name) {
    if ((set->flags & ON_REQUEST) != 0 && evd_call_argument(call, &evd_parameter_files).number == 0) return;
    archive->parts[archive->count] = (struct evd_export_part){.source = set->source,
                                                              .form = form,
                                                              .is_gold = (set->flags & GOLD) != 0,
                                                              .is_dormant = (set->flags & DORMANT) != 0};
    archive->files[archive->count++] =
        (struct evd_archive_file){.name = name, .data_class = evd_text_from(set->data_class)};
}

static bool plan_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct plan *plan = call->state;
    struct evd_arena *arena = call->arena;
    struct evd_export_archive *archive = stream->archive = EVD_NEW(arena, struct evd_export_archive);
    struct evd_archive_definition *forms = EVD_NEW_ARRAY(arena, struct evd_archive_definition, plan->form_count);
    struct evd_archive_definition *profiles = EVD_NEW_ARRAY(arena, struct evd_archive_definition, plan->profile_count);
    size_t count = plan->form_count * FORM_SETS + PROJECT_SETS;
    (void)out;
    archive->zip = evd_zip_new(arena, EVD_ZIP_ANY_SIZE);
    archive->parts = EVD_NEW_ARRAY(arena, struct evd_export_part, count);
    archive->files = EVD_NEW_ARRAY(arena, struct evd_archive_file, count);
    archive->manifest =
        (struct evd_archive_manifest){.forms = {forms, plan->form_count}, .profiles = {profiles, plan->profile_count}};
    if (plan->project != NULL) archive->manifest.project_name = evd_text_copy(arena, plan->project->name);
    for (size_t i = 0; i < plan->profile_count; i++)
        profiles[i] = (struct evd_archive_definition){.id = plan->profiles[i]->base.id,
                                                      .name = evd_text_copy(arena, plan->profiles[i]->name)};
    for (size_t i = 0; i < plan->form_count; i++) {
        char id[EVD_UUID_TEXT_BYTES + 1];
        forms[i] = (struct evd_archive_definition){.id = plan->forms[i]->base.id,
                                                   .name = evd_text_copy(arena, plan->forms[i]->name)};
        evd_uuid_format(forms[i].id, id);
        for (size_t at = 0; at < FORM_SETS; at++)
            add_file(call, archive, &form_sets[at], forms[i].id,
                     evd_text_print(arena, "forms/%s/%s", id, form_sets[at].name));
    }
    for (size_t at = 0; at < PROJECT_SETS; at++)
        add_file(call, archive, &project_sets[at], evd_uuid_nil(), evd_text_from(project_sets[at].name));
    return false;
}

const struct evd_export_source evd_source_archive = {.read = plan_read, .write = plan_write};

struct evd_zip *evd_archive_zip(const struct evd_export_stream *stream) {
    return stream->archive->zip;
}

struct evd_notable_studies *evd_archive_notable_studies(const struct evd_export_stream *stream) {
    return &stream->archive->notable;
}

static bool needs_a_row(const struct evd_export_part *part) {
    return part->source == &evd_source_links || part->source == &evd_source_analysis_definitions;
}

static void add_page(struct evd_export_stream *stream, struct evd_text page) {
    struct evd_export_archive *archive = stream->archive;
    struct evd_archive_file *file = &archive->files[archive->begun - 1];
    evd_zip_add(archive->zip, page);
    evd_sha256_add(&archive->digest, page.bytes, page.size_bytes);
    file->size_bytes += (int64_t)page.size_bytes;
    file->records = stream->part.records;
    file->gold = stream->part.gold;
    if (stream->part.source == &evd_source_outcomes) archive->blinded_outcomes = stream->part.withheld;
    if (stream->part.source == &evd_source_removed_references) archive->removed_studies = stream->part.records;
}

static void drop_file(struct evd_export_archive *archive) {
    size_t at = --archive->begun, later = --archive->count - at;
    memmove(&archive->parts[at], &archive->parts[at + 1], later * sizeof *archive->parts);
    memmove(&archive->files[at], &archive->files[at + 1], later * sizeof *archive->files);
}

/* A table of answers has seen every answer of its sessions, so their series or quotes need no walk if it met none. */
static void spare_empty_files(struct evd_export_archive *archive, const struct evd_export_part *answers) {
    for (struct evd_export_part *part = archive->parts + archive->begun; part < archive->parts + archive->count;
         part++) {
        if (!evd_uuid_equal(part->form, answers->form) || part->is_gold != answers->is_gold ||
            part->is_dormant != answers->is_dormant)
            continue;
        const bool lacks_series = part->source == &evd_source_series && !answers->sessions->has_points;
        const bool lacks_quotes = part->source == &evd_source_quotes && !answers->sessions->has_quotes;
        if (!lacks_series && !lacks_quotes) continue;
        part->source = lacks_series ? &evd_source_empty_series : &evd_source_empty_quotes;
        part->gold = answers->gold;
    }
}

static void continue_file(struct evd_call *call, struct evd_export_stream *stream, struct evd_text page,
                          bool has_more) {
    struct evd_export_archive *archive = stream->archive;
    struct evd_archive_file *file = &archive->files[archive->begun - 1];
    if (needs_a_row(&stream->part) && stream->part.records == 0) {
        if (page.size_bytes > 0) archive->withheld = evd_text_copy(&stream->part_arena, page);
        if (!has_more) drop_file(archive);
        return;
    }
    if (needs_a_row(&stream->part) && file->records == 0) {
        evd_zip_begin(archive->zip, file->name.bytes);
        if (archive->withheld.size_bytes > 0) add_page(stream, archive->withheld);
    }
    add_page(stream, page);
    if (has_more) return;
    file->sha256 = evd_export_digest_text(&archive->digest, call->arena);
    if (stream->part.source != &evd_source_answers) return;
    archive->blinded_sessions += stream->part.withheld;
    spare_empty_files(archive, &stream->part);
}

void evd_archive_send(struct evd_call *call, struct evd_export_stream *stream, struct evd_text page, bool has_more) {
    struct evd_export_archive *archive = stream->archive;
    if (archive->begun > 0) continue_file(call, stream, page, has_more);
    if (!has_more) archive->withheld = (struct evd_text){0};
    call->stream.more = has_more || archive->begun < archive->count;
    if (!call->stream.more) {
        evd_zip_finish(archive->zip);
    } else if (!has_more) {
        evd_arena_reset(&stream->part_arena);
        evd_sha256_begin(&archive->digest);
        stream->part = archive->parts[archive->begun];
        if (stream->part.source != &evd_source_files && !needs_a_row(&stream->part))
            evd_zip_begin(archive->zip, archive->files[archive->begun].name.bytes);
        archive->begun++;
    }
    call->receipt = evd_zip_take(archive->zip, evd_call_arena(call));
}
