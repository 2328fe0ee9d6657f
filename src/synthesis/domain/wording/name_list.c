#include "evidenced/synthesis/domain/wording/name_list.h"

#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/wording/names.h"

enum { MOST_NAMES = 12 };

void evd_name_list_add(struct evd_name_list *names, struct evd_text name, struct evd_arena *arena) {
    if (names->seen.arena == NULL) evd_uuid_map_init(&names->seen, arena, MOST_NAMES);
    const struct evd_term term = evd_term_of(name, arena);
    if (evd_term_is_empty(term) || !evd_uuid_map_add(&names->seen, term.key)) return;
    const char *shown = evd_meta_name(name, "", arena);
    if (++names->count <= MOST_NAMES)
        names->listed = names->count == 1 ? shown : evd_text_print(arena, "%s; %s", names->listed, shown).bytes;
}

struct evd_text evd_arm_family(struct evd_text name) {
    for (size_t at = name.size_bytes, depth = 0; at-- > 2;) {
        if (depth == 0 && name.bytes[at] != ')') break;
        depth += name.bytes[at] == ')';
        if (name.bytes[at] != '(' || --depth > 0) continue;
        if (name.bytes[at - 1] != ' ') break;
        name.size_bytes = --at;
    }
    return name;
}

const char *evd_name_list_text(const struct evd_name_list *names, struct evd_arena *arena) {
    if (names->count <= MOST_NAMES) return names->count == 0 ? "" : names->listed;
    return evd_text_print(arena, "%s; and %zu more", names->listed, names->count - MOST_NAMES).bytes;
}
