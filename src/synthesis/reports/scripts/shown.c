#include "synthesis/reports/scripts/shown.h"

#include "evidenced/runtime/result_cache.h"
#include "evidenced/synthesis/domain/scripts/result.h"
#include "evidenced/synthesis/formats/script/run_files.h"
#include "evidenced/synthesis/reports/counts_themes_outside/decoded_picture.h"
#include "evidenced/synthesis/reports/scripts/run.h"

static_assert(EVD_LIMIT_SHOWN_FIGURES_BYTES / EVD_MIB == 24, "EVD_UPLOADS_ARE_FULL names this limit");

/* What a cell takes in memory beside its text. */
enum { CELL_BYTES = 32 };

/* Must a run's tables and figures be read? Only a manuscript and the synthesis's own routes show them. */
static bool needs_content(const struct evd_synthesis_reading *reading) {
    return (reading->report->request.parts & EVD_REPORT_METHODS) != 0 || evd_reading_is_alone(reading);
}

static bool is_needed(const struct evd_synthesis_reading *reading, struct evd_name place) {
    if (place.value == EVD_SHOWN_NOWHERE) return evd_reading_is_alone(reading);
    return needs_content(reading) || (reading->report->request.parts & EVD_REPORT_CHECKS) != 0;
}

static bool has_room(const struct evd_synthesis_reading *reading, size_t size_bytes) {
    return reading->figures->shown_bytes + size_bytes <= EVD_LIMIT_SHOWN_FIGURES_BYTES;
}

/* An old figure was stored without being decoded. A figure never changes, so the outcome is cached. Of the
 * picture's bytes, only the size is set, and one without room has nothing else. False if the figure is missing. */
static bool inspect_figure(const struct evd_synthesis_reading *reading, evd_uuid stored,
                           struct evd_picture *ret_picture) {
    struct evd_call *call = reading->call;
    const evd_uuid id = evd_uuid_derive("decodedFigure", (struct evd_text[]){evd_uuid_part(&stored)}, 1);
    const bool is_cached = evd_result_cache_serves(call);
    const struct evd_picture *known = is_cached ? evd_cached_part_borrow(call, id, reading->arena) : NULL;
    if (known != NULL) {
        *ret_picture = *known;
        return true;
    }
    const struct evd_text *bytes = evd_upload_read(call, stored);
    if (bytes == NULL) return false;
    if (!has_room(reading, bytes->size_bytes)) {
        *ret_picture = (struct evd_picture){.bytes.size_bytes = bytes->size_bytes};
        return true;
    }
    struct evd_picture picture = evd_stored_picture_decoded(*bytes, evd_call_arena(call));
    picture.bytes.bytes = NULL;
    struct evd_cached_part *part = is_cached ? evd_cached_part_new(call, reading->arena) : NULL;
    if (part != NULL)
        evd_cached_part_share(call, id, part, evd_arena_copy(evd_cached_part_arena(part), &picture, sizeof picture));
    *ret_picture = picture;
    return true;
}

/* Inspects it once in a report, where the room only shrinks. NULL if the figure is missing. */
static const struct evd_picture *picture_of(const struct evd_synthesis_reading *reading, evd_uuid id) {
    struct evd_picture picture, *known = evd_uuid_map_get(&reading->figures->inspected, id);
    if (known != NULL || !inspect_figure(reading, id, &picture)) return known;
    known = evd_arena_copy(reading->report->totals, &picture, sizeof picture);
    evd_uuid_map_put(&reading->figures->inspected, id, known);
    return known;
}

/* Readers see the reason to leave it out, so that has no advice. */
static bool read_figure(const struct evd_synthesis_reading *reading, struct evd_run_figure *figure) {
    const struct evd_picture *inspected = picture_of(reading, figure->file);
    if (inspected == NULL) return false;
    struct evd_picture picture = *inspected;
    figure->lacks_room = !has_room(reading, picture.bytes.size_bytes);
    if (figure->lacks_room || picture.fault != EVD_PICTURE_SOUND) {
        figure->left_out =
            figure->lacks_room ? EVD_TEXT(EVD_UPLOADS_ARE_FULL) : evd_picture_fault_sentence(&picture, reading->arena);
        return true;
    }
    reading->figures->shown_bytes += picture.bytes.size_bytes;
    if (!needs_content(reading)) return true;
    const struct evd_text *bytes = evd_upload_read(reading->call, figure->file);
    if (bytes == NULL) return false;
    picture.bytes = *bytes;
    figure->svg = evd_picture_page(&picture, reading->synthesis->definition->name, figure->caption, reading->arena);
    return true;
}

static bool read_table(const struct evd_synthesis_reading *reading, struct evd_run_table *table) {
    struct evd_arena *scratch = evd_call_arena(reading->call);
    const struct evd_text *bytes = evd_upload_read(reading->call, table->file);
    if (bytes == NULL) return false;
    const struct evd_run_content content = evd_run_file_read(EVD_RUN_TABLE, *bytes, scratch, scratch);
    if (content.fault != NULL) return false;
    const size_t size_bytes = bytes->size_bytes + CELL_BYTES * content.table.row_count * content.table.columns.count;
    if (!has_room(reading, size_bytes)) {
        table->left_out = EVD_TEXT(EVD_UPLOADS_ARE_FULL);
        return true;
    }
    reading->figures->shown_bytes += size_bytes;
    if (needs_content(reading)) evd_run_table_fill(table, &content.table, reading->arena);
    return true;
}

/* Tables first, because one figure can take the room of many. */
bool evd_run_shown_read(const struct evd_synthesis_reading *reading, struct evd_script_result *script) {
    bool is_whole = true;
    for (size_t i = 0; is_whole && i < script->tables.count + script->figures.count; i++) {
        struct evd_run_table *table = i < script->tables.count ? &script->tables.items[i] : NULL;
        struct evd_run_figure *figure = table == NULL ? &script->figures.items[i - script->tables.count] : NULL;
        if (!is_needed(reading, table != NULL ? table->place : figure->place)) continue;
        const struct evd_reader_scope scope = evd_reader_scope_begin(reading->call);
        is_whole = table != NULL ? read_table(reading, table) : read_figure(reading, figure);
        evd_reader_scope_end(reading->call, &scope);
    }
    return is_whole;
}
