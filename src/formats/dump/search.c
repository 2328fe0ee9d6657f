#include "evidenced/formats/dump/search.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/fold.h"
#include "evidenced/records/dictionary.h"

enum { CONTEXT_BYTES = 30 };

struct searching {
    const struct evd_dump_search *search;
    int32_t *points; /* of the sought text, folded */
    size_t point_count;
    struct evd_dump_mention mention;
};

/* The size of the match at the start of `text`, or 0. */
static size_t match_bytes(const struct searching *searching, struct evd_text text) {
    struct evd_text rest = text;
    int32_t points[EVD_FOLDED_POINTS] = {0};
    for (size_t matched = 0; matched < searching->point_count;) {
        if (rest.size_bytes == 0) return 0;
        size_t count = evd_fold_take(&rest, EVD_FOLD_WORD, points);
        if (count == 0 && matched == 0) return 0;
        for (size_t i = 0; i < count && matched < searching->point_count; i++)
            if (points[i] != searching->points[matched++]) return 0;
    }
    return text.size_bytes - rest.size_bytes;
}

static bool continues_character(char byte) {
    return ((uint8_t)byte & 0xC0) == 0x80;
}

static void search_text(struct searching *searching, struct evd_text text) {
    for (size_t at = 0; at < text.size_bytes; at++) {
        size_t size_bytes = match_bytes(searching, (struct evd_text){text.bytes + at, text.size_bytes - at});
        if (size_bytes == 0) continue;
        size_t from = at > CONTEXT_BYTES ? at - CONTEXT_BYTES : 0;
        while (from < at && continues_character(text.bytes[from]))
            from++;
        searching->mention.excerpt = evd_text_cut((struct evd_text){text.bytes + from, text.size_bytes - from},
                                                  at - from + size_bytes + CONTEXT_BYTES);
        searching->search->report(searching->search->self, &searching->mention);
        return;
    }
}

static void search_texts(struct searching *searching, const struct evd_texts *texts) {
    for (size_t i = 0; i < texts->count; i++)
        search_text(searching, texts->items[i]);
}

/* Other bytes are digests and packed ids. */
static bool has_text_in_bytes(const struct evd_type *type) {
    return type->in == EVD_IN_VERSION_CHUNK || type->in == EVD_IN_CHANGE_BODY || type->in == EVD_IN_OPERATION;
}

// NOLINTNEXTLINE(misc-no-recursion): as deep as the schema
static void search_struct(struct searching *searching, const struct evd_type *type, const void *from) {
    for (size_t i = 0; i < type->field_count; i++) {
        const struct evd_field *field = &type->fields[i];
        const void *member = (const uint8_t *)from + field->offset;
        searching->mention.field = field->key;
        if (field->kind == EVD_KIND_STRING || (field->kind == EVD_KIND_BYTES && has_text_in_bytes(type))) {
            search_text(searching, *(const struct evd_text *)member);
        } else if (field->kind == EVD_KIND_STRINGS) {
            search_texts(searching, member);
        } else if (field->kind == EVD_KIND_VALUE) {
            const struct evd_answer_value *value = member;
            search_text(searching, value->text);
            search_texts(searching, &value->texts);
        } else if (field->kind == EVD_KIND_NEST && *(const void *const *)member != NULL) {
            search_struct(searching, field->of, *(const void *const *)member);
        } else if (field->kind == EVD_KIND_LIST) {
            const struct evd_list *list = member;
            for (size_t at = 0; at < list->count; at++)
                search_struct(searching, field->of, (const uint8_t *)list->items + at * field->of->size_bytes);
        }
    }
}

static evd_uuid study_of(const struct evd_type *type, const struct evd_record *record) {
    if (type->in == EVD_IN_STUDY) return record->id;
    for (size_t i = 0; i < type->field_count; i++)
        if (type->fields[i].kind == EVD_KIND_UUID && strcmp(type->fields[i].key, "studyId") == 0)
            return *(const evd_uuid *)((const uint8_t *)record + type->fields[i].offset);
    return evd_uuid_nil();
}

void evd_dump_search_block(const struct evd_dump_search *search, const struct evd_dump_block *block,
                           struct evd_arena *arena) {
    struct searching searching = {
        .search = search, .points = EVD_NEW_ARRAY(arena, int32_t, (search->sought.size_bytes + 1) * EVD_FOLDED_POINTS)};
    for (struct evd_text rest = search->sought; rest.size_bytes > 0;)
        searching.point_count += evd_fold_take(&rest, EVD_FOLD_WORD, searching.points + searching.point_count);
    for (size_t i = 0; i < block->count; i++) {
        const struct evd_dump_record *record = &block->records[i];
        const struct evd_type *type = evd_type_of_collection(record->in);
        searching.mention = (struct evd_dump_mention){.record = evd_catalogue_stored()->collection_names[record->in],
                                                      .id = record->decoded->id,
                                                      .study = study_of(type, record->decoded)};
        search_struct(&searching, type, record->decoded);
    }
}
