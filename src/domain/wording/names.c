#include "evidenced/domain/wording/names.h"

#include "evidenced/base/printable.h"

#include <string.h>

enum { NAME_BYTES = 300 };

const char *evd_meta_name(struct evd_text text, const char *fallback, struct evd_arena *arena) {
    text = evd_printable_line(text, arena);
    if (text.size_bytes == 0) return fallback;
    struct evd_text start = evd_text_cut(text, NAME_BYTES);
    char *name = evd_arena_alloc(arena, start.size_bytes + sizeof "…");
    memcpy(name, start.bytes, start.size_bytes);
    if (start.size_bytes < text.size_bytes) memcpy(name + start.size_bytes, "…", sizeof "…");
    return name;
}

struct evd_text evd_name_in_sentence(struct evd_text name, struct evd_arena *arena) {
    name = evd_text_trim(name);
    if (name.size_bytes < 2 || name.bytes[0] < 'A' || name.bytes[0] > 'Z' || name.bytes[1] < 'a' || name.bytes[1] > 'z')
        return name;
    for (size_t i = 1; i < name.size_bytes; i++) {
        const struct evd_text rest = {name.bytes + i, name.size_bytes - i};
        if ((rest.bytes[0] >= 'A' && rest.bytes[0] <= 'Z') || rest.bytes[0] == '\'' ||
            evd_text_starts_with(rest, EVD_TEXT("’")))
            return name;
    }
    return evd_text_print(arena, "%c%.*s", name.bytes[0] - 'A' + 'a', (int)name.size_bytes - 1, name.bytes + 1);
}
