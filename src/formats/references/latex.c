/*
 * LaTeX in BibTeX values, as plain text. Databases often do not escape `$`, `%` and `~`, so those stay unless they are
 * clearly markup. Unknown commands stay as they are written.
 */
#include "formats/references/references_private.h"

#include "evidenced/base/array.h"

#include <assert.h>
#include <utf8proc.h>

static const char accents[] = "`'^~=u.\"rHvdckb";
static const utf8proc_int32_t combining_marks[] = {0x300, 0x301, 0x302, 0x303, 0x304, 0x306, 0x307, 0x308,
                                                   0x30A, 0x30B, 0x30C, 0x323, 0x327, 0x328, 0x331};

/* Pairs of a command and its text. Each command also counts with the prefix `text`. */
static const char symbols[] =
    "ss ß o ø O Ø l ł L Ł aa å AA Å ae æ AE Æ oe œ OE Œ i ı j ȷ dh ð DH Ð dj đ DJ Đ th þ TH Þ "
    "alpha α beta β gamma γ delta δ epsilon ε varepsilon ε zeta ζ eta η theta θ iota ι kappa κ "
    "lambda λ mu μ nu ν xi ξ pi π rho ρ sigma σ tau τ upsilon υ phi φ varphi φ chi χ psi ψ omega ω "
    "Gamma Γ Delta Δ Theta Θ Lambda Λ Pi Π Sigma Σ Phi Φ Psi Ψ Omega Ω "
    "endash – emdash — quoteleft ‘ quoteright ’ quotedblleft “ quotedblright ” quotesingle ' quotedbl \" "
    "less < greater > lt < gt > le ≤ leq ≤ ge ≥ geq ≥ pm ± times × approx ≈ sim ~ cdot · infty ∞ "
    "degree ° circ ° copyright © registered ® trademark ™ pounds £ sterling £ euro € dollar $ S § "
    "dots … ldots … ellipsis … underscore _ backslash \\ asciitilde ~ bar | slash / rightarrow → "
    "TeX TeX LaTeX LaTeX ";

static const char styles[] =
    "|it|bf|sc|rm|sf|sl|tt|up|em|emph|normal|mathrm|mathit|mathbf|mathcal|mathbb|mathsf|mbox|"
    "hbox|ensuremath|superscript|subscript|url|relax|protect|itshape|bfseries|mkbibquote|mkbibemph|enquote";

static void add_space(struct evd_buffer *out) {
    if (out->size_bytes > 0 && out->bytes[out->size_bytes - 1] != ' ') evd_buffer_add_byte(out, ' ');
}

/* `rest` follows the accent: `u`, `{u}` or `{\i}`. */
static bool add_accented(char accent, struct evd_text *rest, struct evd_buffer *out) {
    struct evd_text base = tail(*rest, span(head(*rest, 4), " {"));
    bool is_dotless = consume(&base, "\\");
    if (span_letters(head(base, 2)) == 0 || (is_dotless && span_letters(base) > 1)) return false;
    const size_t mark = find_any(evd_text_from(accents), (const char[]){accent, '\0'});
    assert(mark < EVD_COUNT_OF(combining_marks)); /* the caller found it among the accents */
    utf8proc_int32_t points[] = {(uint8_t)base.bytes[0], combining_marks[mark], 0};
    utf8proc_ssize_t size = utf8proc_reencode(points, 2, UTF8PROC_COMPOSE);
    if (size > 0) evd_buffer_add(out, points, (size_t)size);
    *rest = tail(base, 1);
    if (is_dotless) (void)consume(rest, " ");
    return true;
}

static bool add_symbol(struct evd_text name, struct evd_buffer *out) {
    for (struct evd_text rest = evd_text_from(symbols); rest.size_bytes > 0;) {
        struct evd_text command = until(rest, " "), text = until(tail(rest, command.size_bytes + 1), " ");
        rest = tail(rest, command.size_bytes + text.size_bytes + 2);
        if (!evd_text_equal(command, name)) continue;
        evd_buffer_add_text(out, text);
        return true;
    }
    return false;
}

/* `text` follows the backslash. Returns what follows the command. */
static struct evd_text add_command(struct evd_text text, struct evd_buffer *out) {
    size_t letters = span_letters(text);
    struct evd_text name = head(text, letters == 0 ? 1 : letters), rest = tail(text, name.size_bytes);
    char first = char_at(name, 0);
    if (letters <= 1 && is_among(first, accents) && add_accented(first, &rest, out)) return rest;
    if (letters == 0) {
        if (is_among(first, "\\,; \r\n"))
            add_space(out);
        else if (!is_among(first, "-/!()"))
            evd_buffer_add_text(out, name);
        return rest;
    }
    (void)consume(&name, "text");
    if (is_listed(name, styles) || add_symbol(name, out)) return tail(rest, letters <= 2 ? span(rest, " ") : 0);
    evd_buffer_add_byte(out, '\\');
    evd_buffer_add_text(out, head(text, letters));
    if (begins(rest, "{")) add_space(out);
    return rest;
}

/* `$\alpha$` and `$p$` are mathematics; `$5 to $10` is not. */
static bool opens_math(struct evd_text after) {
    struct evd_text inside = until(after, "$");
    if (inside.size_bytes == after.size_bytes) return false;
    return !is_digit(char_at(strip(inside), 0)) ||
           (!is_digit(char_at(after, inside.size_bytes + 1)) && !contains(inside, " "));
}

static bool add_ligature(struct evd_text *text, struct evd_buffer *out) {
    static const char *const ligatures[][2] = {{"---", "—"}, {"--", "–"}, {"``", "“"}, {"''", "”"}};
    for (size_t i = 0; i < EVD_COUNT_OF(ligatures); i++) {
        if (!consume(text, ligatures[i][0])) continue;
        evd_buffer_add_text(out, evd_text_from(ligatures[i][1]));
        return true;
    }
    return false;
}

void evd_latex_decode(struct evd_text text, struct evd_buffer *out) {
    bool in_math = false;
    while (text.size_bytes > 0) {
        char c = text.bytes[0];
        if (c == char_at(text, 1) && add_ligature(&text, out)) continue;
        text = tail(text, 1);
        if (c == '\\')
            text = add_command(text, out);
        else if (c == '$' && (in_math || opens_math(text)))
            in_math = !in_math;
        else if ((uint8_t)c <= ' ' ||
                 (c == '~' && out->size_bytes > 0 && !is_among((char)out->bytes[out->size_bytes - 1], " (0123456789")))
            add_space(out);
        else if (c != '{' && c != '}' && !(in_math && c == '_'))
            evd_buffer_add_byte(out, (uint8_t)c);
    }
}
