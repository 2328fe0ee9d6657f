#include "evidenced/domain/imported/unit.h"

#include "evidenced/base/ascii.h"

/* Takes a character of an exponent off the text, and returns its plain form. NUL if there is none. */
static char take_exponent_character(struct evd_text *text) {
    static const char plain[] = "0123456789--";
    static const char *const raised[] = {"⁰", "¹", "²", "³", "⁴", "⁵", "⁶", "⁷", "⁸", "⁹", "⁻", "−"};
    for (size_t i = 0; i < sizeof raised / sizeof *raised; i++) {
        const struct evd_text character = evd_text_from(raised[i]);
        if (!evd_text_starts_with(*text, character)) continue;
        *text = (struct evd_text){text->bytes + character.size_bytes, text->size_bytes - character.size_bytes};
        return plain[i];
    }
    return '\0';
}

struct evd_text evd_imported_unit_plain(struct evd_text unit, struct evd_arena *arena) {
    char *bytes = EVD_NEW_ARRAY(arena, char, unit.size_bytes + 1);
    size_t size = 0;
    while (unit.size_bytes > 0) {
        const char lower = evd_ascii_lower(unit.bytes[0]);
        bytes[size++] = *unit.bytes++;
        unit.size_bytes--;
        if (lower < 'a' || lower > 'z') continue;
        for (char plain; (plain = take_exponent_character(&unit)) != '\0';)
            bytes[size++] = plain;
    }
    return (struct evd_text){bytes, size};
}
