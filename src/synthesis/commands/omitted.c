#include "synthesis/commands/omitted.h"

#include "evidenced/domain/error_codes.h"
#include "evidenced/records/json_members.h"
#include "evidenced/records/list.h"

struct evd_texts evd_settings_stated(struct evd_call *call, struct evd_sent_settings sent) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_texts stated = evd_json_members_given(call->body, sent.key, arena);
    for (size_t i = 0; i < sent.clear.count; i++)
        EVD_LIST_PUT(arena, stated, NULL, &sent.clear.items[i]);
    return stated;
}

static bool is_optional(const struct evd_type *type, struct evd_text key) {
    for (size_t i = 0; i < type->field_count; i++)
        if (evd_text_equal(key, evd_text_from(type->fields[i].key))) return type->fields[i].need == EVD_OPTIONAL;
    return false;
}

static void check_clear(const struct evd_call *call, struct evd_sent_settings sent, struct evd_errors *errors) {
    const struct evd_texts given = evd_json_members_given(call->body, sent.key, errors->arena);
    for (size_t i = 0; i < sent.clear.count; i++) {
        const struct evd_text pointer = evd_text_print(errors->arena, "/clear/%zu", i);
        const bool is_own = sent.own_member.size_bytes > 0 && evd_text_equal(sent.clear.items[i], sent.own_member);
        if (!is_own && !is_optional(sent.type, sent.clear.items[i]))
            evd_errors_note(errors, pointer, EVD_ERROR_NOT_CLEARABLE);
        else if (is_own ? sent.sets_own_member : evd_texts_contain(given, sent.clear.items[i]))
            evd_errors_note(errors, pointer, EVD_ERROR_SET_AND_CLEARED);
    }
}

void evd_sent_settings_check(struct evd_call *call, struct evd_sent_settings sent, const void *stored,
                             struct evd_errors *errors) {
    struct evd_arena *arena = errors->arena;
    check_clear(call, sent, errors);
    if (stored == NULL) return;
    const struct evd_texts omitted =
        evd_json_members_omitted(sent.type, stored, evd_settings_stated(call, sent), arena);
    for (const struct evd_text *each = omitted.items; each < omitted.items + omitted.count; each++) {
        if (evd_text_equal(*each, EVD_TEXT("ids"))) continue;
        struct evd_error *error =
            evd_errors_note(errors, evd_text_print(arena, "/%s/%s", sent.key, each->bytes), EVD_ERROR_OMITTED_SETTING);
        if (error != NULL) error->message = evd_text_print(arena, "This would drop the stored %s.", each->bytes);
    }
}
