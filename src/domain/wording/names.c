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
