#include "synthesis/commands/omitted.h"

#include "evidenced/domain/error_codes.h"
#include "evidenced/records/json_members.h"

void evd_omitted_settings_check(const struct evd_call *call, const char *key, const struct evd_type *type,
                                const void *stored, struct evd_errors *errors) {
    struct evd_arena *arena = errors->arena;
    const struct evd_texts omitted =
        evd_json_members_omitted(type, stored, evd_json_members_given(call->body, key, arena), arena);
    for (const struct evd_text *each = omitted.items; each < omitted.items + omitted.count; each++)
        if (!evd_text_equal(*each, EVD_TEXT("ids")))
            evd_errors_add(
                errors, evd_text_print(arena, "/%s/%s", key, each->bytes),
                evd_error_code_name(EVD_ERROR_OMITTED_SETTING),
                evd_text_print(arena, "This would drop the stored %s. Send it too, or null to clear it.", each->bytes));
}
