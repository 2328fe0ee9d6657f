#include "evidenced/domain/studies/file.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"

#include <assert.h>
#include <ctype.h>

enum { HEAD_BYTES = 1024 };

static_assert(EVD_LIMIT_FILE_BYTES / EVD_LIMIT_FILE_CHUNK_BYTES <= UINT16_MAX, "a chunk's number fits its id");

evd_uuid evd_file_chunk_id(const struct evd_file_content *content, int64_t number) {
    return evd_content_chunk_id(content->base.id, content->begun_at, number);
}

struct evd_file_chunk evd_file_chunk_of(const struct evd_file_content *content, int64_t number, struct evd_text bytes) {
    return (struct evd_file_chunk){.base.id = evd_file_chunk_id(content, number),
                                   .bytes = bytes,
                                   .sha256 = content->sha256,
                                   .offset = number * content->chunk_bytes};
}

evd_uuid evd_study_file_id(evd_uuid study, evd_uuid content) {
    return evd_made_id("studyFile", study, content, 0);
}

int64_t evd_file_chunk_total(const struct evd_file_content *content) {
    return content->chunk_bytes <= 0 ? 0 : (content->size_bytes + content->chunk_bytes - 1) / content->chunk_bytes;
}

size_t evd_file_chunk_bytes(const struct evd_file_content *content, int64_t number) {
    int64_t rest = content->size_bytes - number * content->chunk_bytes;
    assert(number >= 0 && rest > 0);
    return (size_t)(rest < content->chunk_bytes ? rest : content->chunk_bytes);
}

static struct evd_text from(struct evd_text text, size_t at) {
    return (struct evd_text){text.bytes + at, text.size_bytes - at};
}

/* Markup begins with a tag, a comment or a declaration, after any byte order mark, white space or UTF-16 padding. */
static bool begins_with_markup(struct evd_text head) {
    static const char skipped[] = " \t\r\n\xEF\xBB\xBF\xFE\xFF";
    size_t at = 0;
    while (at < head.size_bytes && memchr(skipped, head.bytes[at], sizeof skipped) != NULL)
        at++;
    return at < head.size_bytes && head.bytes[at] == '<';
}

bool evd_file_limit_has_room_for(int64_t limit_bytes, int64_t used_bytes,
                                 const struct evd_file_content *const *unattached, size_t count) {
    int64_t room_bytes = limit_bytes - used_bytes;
    for (size_t i = 0; i < count && room_bytes >= 0; i++)
        room_bytes -= unattached[i]->size_bytes;
    return room_bytes >= 0;
}

bool evd_file_content_is_announced(const struct evd_file_content *content) {
    return content->is_uploading && content->file_count == 0 && content->chunk_count == evd_file_chunk_total(content);
}

enum evd_file_format evd_file_format_of(struct evd_text bytes) {
    const struct evd_text head = {bytes.bytes, bytes.size_bytes < HEAD_BYTES ? bytes.size_bytes : HEAD_BYTES};
    for (size_t at = 0; at < head.size_bytes; at++)
        if (evd_text_starts_with(from(bytes, at), EVD_TEXT("%PDF-"))) return EVD_FILE_FORMAT_PDF;
    return begins_with_markup(head) ? EVD_FILE_FORMAT_WEB_PAGE : EVD_FILE_FORMAT_OTHER;
}

const char *evd_file_media_type(const struct evd_study_file *file) {
    return file->is_pdf ? "application/pdf" : "application/octet-stream";
}

struct evd_text evd_file_name_of(struct evd_text path, struct evd_arena *arena) {
    size_t start = path.size_bytes;
    while (start > 0 && path.bytes[start - 1] != '/' && path.bytes[start - 1] != '\\')
        start--;
    if (start == path.size_bytes) return EVD_TEXT("");
    struct evd_text name = evd_text_trim(from(path, start));
    if (evd_text_equal(name, EVD_TEXT(".")) || evd_text_equal(name, EVD_TEXT(".."))) return EVD_TEXT("");
    char *bytes = evd_arena_alloc(arena, name.size_bytes + 1);
    for (size_t i = 0; i < name.size_bytes; i++)
        bytes[i] = (char)((uint8_t)name.bytes[i] < 0x20 || name.bytes[i] == 0x7F ? '_' : name.bytes[i]);
    return (struct evd_text){bytes, name.size_bytes};
}

bool evd_file_name_is_pdf(struct evd_text name) {
    return name.size_bytes >= 4 && evd_text_equal_ignoring_case(from(name, name.size_bytes - 4), EVD_TEXT(".pdf"));
}

/* -1: empty. -2: not a number. A number that is too large is past the end of any file. */
static int64_t position_of(struct evd_text text) {
    int64_t position = text.size_bytes == 0 ? -1 : INT64_MAX;
    for (size_t i = 0; i < text.size_bytes; i++)
        if (!isdigit((uint8_t)text.bytes[i])) return -2;
    int64_t parsed;
    return evd_text_to_i64(text, &parsed) ? parsed : position;
}

enum evd_range_result evd_file_range(struct evd_text header, int64_t size_bytes, int64_t *ret_first,
                                     int64_t *ret_count) {
    static const struct evd_text unit = EVD_TEXT_INIT("bytes=");
    int64_t first = -2, last = -2;
    header = evd_text_trim(header);
    const char *dash = header.size_bytes > unit.size_bytes ? memchr(header.bytes, '-', header.size_bytes) : NULL;
    if (dash != NULL && evd_text_equal_ignoring_case((struct evd_text){header.bytes, unit.size_bytes}, unit)) {
        size_t at = (size_t)(dash - header.bytes);
        first = position_of((struct evd_text){header.bytes + unit.size_bytes, at - unit.size_bytes});
        last = position_of(from(header, at + 1));
    }
    if (first == -2 || last == -2 || (first == -1 && last == -1) || (last >= 0 && last < first)) {
        *ret_first = 0;
        *ret_count = size_bytes;
        return EVD_RANGE_WHOLE;
    }
    if (first == -1) { /* the last so many bytes */
        first = last < size_bytes ? size_bytes - last : 0;
        last = -1;
    }
    if (first >= size_bytes) return EVD_RANGE_OUTSIDE;
    *ret_first = first;
    *ret_count = (last == -1 || last >= size_bytes ? size_bytes : last + 1) - first;
    return EVD_RANGE_PARTIAL;
}

bool evd_file_may_upload(const struct evd_membership *member) {
    return evd_authority_has(member, EVD_CAN_EXTRACT) || evd_authority_has(member, EVD_CAN_ADMINISTER);
}

bool evd_file_may_delete(const struct evd_membership *member, evd_uuid id, const struct evd_study_file *file) {
    return evd_authority_has(member, EVD_CAN_ADMINISTER) ||
           (evd_file_may_upload(member) && evd_uuid_equal(file->uploaded_by, id));
}

bool evd_file_uploader_is_visible(const struct evd_membership *viewer, evd_uuid id, const struct evd_study *study,
                                  const struct evd_study_file *file) {
    if (evd_uuid_equal(file->uploaded_by, id)) return true;
    return evd_outcomes_are_visible(viewer) && !evd_any_screening_blinds(viewer, study);
}

static bool reads_full_text(const struct evd_stage_rules *rules, evd_uuid stage) {
    if (!evd_uuid_is_nil(stage)) return evd_uuid_equal(rules->stage->base.id, stage);
    return rules->required != NULL || rules->form != NULL;
}

bool evd_full_texts_need_inclusion(const struct evd_workflow *workflow, evd_uuid stage) {
    bool has_stage = false;
    for (size_t i = 0; i < workflow->count; i++) {
        if (!reads_full_text(&workflow->stages[i], stage)) continue;
        if (workflow->stages[i].required == NULL) return false;
        has_stage = true;
    }
    return has_stage;
}

bool evd_study_needs_full_text(const struct evd_membership *viewer, const struct evd_workflow *workflow, evd_uuid stage,
                               const struct evd_study *study, struct evd_arena *arena) {
    bool sees_exclusions = evd_outcomes_are_visible(viewer);
    const struct evd_position_facts facts = evd_position_facts_of(workflow, study, arena);
    bool has_stage = false;
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_stage_rules *rules = &workflow->stages[i];
        if (!reads_full_text(rules, stage)) continue;
        enum evd_position position = evd_position_in_stage(workflow, rules, &facts, arena);
        bool is_excluded_here =
            sees_exclusions && evd_position_in_stage_form(workflow, rules, &facts, arena) == EVD_POSITION_EXCLUDED;
        if (!is_excluded_here && (position == EVD_POSITION_NOT_RETRIEVED || evd_position_counts(position))) return true;
        has_stage = true;
    }
    return !has_stage && evd_study_is_there(study) && !(sees_exclusions && facts.excluded_by.count > 0);
}
