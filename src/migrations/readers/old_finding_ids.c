/* Needed for dismissals of releases up to 0.9.0. */
#include "evidenced/migrations/readers/old_finding_ids.h"

#include "evidenced/records/keys.h"

#include <string.h>

/* With `is_of_group`, without the case's study and facts. */
static evd_uuid digest_of(const struct evd_checklist_case *observed, bool is_of_group) {
    struct evd_text detail = observed->old_detail.size_bytes > 0 ? observed->old_detail : observed->detail;
    detail = observed->is_detail_by_role || detail.size_bytes == 0 ? EVD_TEXT("")
                                                                   : evd_text_cut(detail, EVD_FINDING_DETAIL_BYTES);
    const evd_uuid *place = evd_uuid_is_nil(observed->analysis) ? &observed->form : &observed->analysis,
                   *facts = evd_uuid_is_nil(observed->old_facts) ? &observed->facts : &observed->old_facts;
    const struct evd_text parts[] = {evd_uuid_part(&observed->stage), evd_uuid_part(place), detail,
                                     evd_uuid_part(&observed->study), evd_uuid_part(facts)};
    return evd_uuid_derive(evd_checklist_kinds[observed->kind].name, parts, is_of_group ? 3 : 5);
}

void evd_old_ids_add(struct evd_finding_ids *ids, const struct evd_checklist_case *observed, evd_uuid key) {
    evd_checklist_add_id(&ids->old_id, digest_of(observed, false));
    evd_checklist_add_id(&ids->old_key, key);
}

const evd_uuid *evd_old_groups_add(struct evd_uuid_map *groups, const struct evd_checklist_case *observed) {
    if (!evd_checklist_kinds[observed->kind].is_grouped) return NULL;
    evd_uuid *old_id = EVD_UUID_MAP_ENSURE(groups, digest_of(observed, true), evd_uuid);
    evd_checklist_add_id(old_id, digest_of(observed, false));
    return old_id;
}

static struct evd_text old_comparator(const char *name, struct evd_arena *arena) {
    const char *const capitals = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
    for (const char *stop = name; (stop = strstr(stop, ". ")) != NULL; stop++)
        if (strspn(stop + 2, capitals) > 0) return evd_text_print(arena, "“%s”", name);
    const bool is_word = strspn(name, capitals) == 1 && name[1] >= 'a' && name[1] <= 'z' &&
                         strpbrk(name + 1, capitals) == NULL && strchr(name, '\'') == NULL && strstr(name, "’") == NULL;
    return is_word ? evd_text_print(arena, "%c%s", name[0] - 'A' + 'a', name + 1) : evd_text_from(name);
}

struct evd_text evd_old_table_title(struct evd_text title, struct evd_arena *arena) {
    const char *text = evd_text_copy(arena, title).bytes, *versus = strstr(text, " versus ");
    if (versus == NULL) return title;
    const struct evd_text comparator = old_comparator(versus + strlen(" versus "), arena);
    return evd_text_print(arena, "%.*s compared with " EVD_TEXT_FMT, (int)(versus - text), text,
                          EVD_TEXT_ARG(comparator));
}
