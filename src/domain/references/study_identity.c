#include "evidenced/domain/references/study_identity.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"

#include <assert.h>
#include <utf8proc.h>

static const struct evd_text none = {NULL, 0};

static bool is_digit(char c) {
    return c >= '0' && c <= '9';
}

static bool all_digits(struct evd_text text) {
    for (size_t i = 0; i < text.size_bytes; i++)
        if (!is_digit(text.bytes[i])) return false;
    return text.size_bytes > 0;
}

static struct evd_text without(struct evd_text text, size_t first_bytes) {
    return (struct evd_text){text.bytes + first_bytes, text.size_bytes - first_bytes};
}

/* White space of spreadsheets and web pages that is not ASCII: NBSP, zero-width space, narrow NBSP, byte order mark. */
static const struct evd_text wide_spaces[] = {EVD_TEXT_INIT("\xC2\xA0"), EVD_TEXT_INIT("\xE2\x80\x8B"),
                                              EVD_TEXT_INIT("\xE2\x80\xAF"), EVD_TEXT_INIT("\xEF\xBB\xBF")};

/* Removes up to one wide space of each kind from either end. */
static struct evd_text trim_wide(struct evd_text text) {
    for (size_t i = 0; i < EVD_COUNT_OF(wide_spaces); i++) {
        size_t size_bytes = wide_spaces[i].size_bytes;
        if (evd_text_starts_with(text, wide_spaces[i])) text = without(text, size_bytes);
        if (text.size_bytes >= size_bytes &&
            evd_text_equal(without(text, text.size_bytes - size_bytes), wide_spaces[i]))
            text.size_bytes -= size_bytes;
    }
    return text;
}

static struct evd_text trim(struct evd_text text) {
    for (;;) {
        struct evd_text trimmed = trim_wide(evd_text_trim(text));
        if (trimmed.size_bytes == text.size_bytes) return trimmed;
        text = trimmed;
    }
}

/* Take the prefix off, in any case; true when it was there. */
static bool take(struct evd_text *text, struct evd_text prefix) {
    if (text->size_bytes < prefix.size_bytes) return false;
    if (!evd_text_equal_ignoring_case((struct evd_text){text->bytes, prefix.size_bytes}, prefix)) return false;
    *text = without(*text, prefix.size_bytes);
    return true;
}

/* Take an address off, `https://` or `http://` and `www.` in front being optional, and cut the query behind. The
 * addresses are tried in order, so a longer one comes first. */
static bool take_address(struct evd_text *text, const struct evd_text *addresses, size_t count) {
    struct evd_text rest = *text;
    if (!take(&rest, EVD_TEXT("https://"))) (void)take(&rest, EVD_TEXT("http://"));
    (void)take(&rest, EVD_TEXT("www."));
    for (size_t i = 0; i < count; i++) {
        if (!take(&rest, addresses[i])) continue;
        const char *query = memchr(rest.bytes, '?', rest.size_bytes);
        if (query != NULL) rest.size_bytes = (size_t)(query - rest.bytes);
        *text = rest;
        return true;
    }
    return false;
}

/* A page's address may end in a slash and a place on the page. */
static struct evd_text without_page_end(struct evd_text text) {
    const char *place = text.size_bytes == 0 ? NULL : memchr(text.bytes, '#', text.size_bytes);
    if (place != NULL) text.size_bytes = (size_t)(place - text.bytes);
    if (text.size_bytes > 0 && text.bytes[text.size_bytes - 1] == '/') text.size_bytes--;
    return text;
}

static int hex_digit(char c) {
    if (is_digit(c)) return c - '0';
    if (c >= 'a' && c <= 'f') return c - 'a' + 10;
    if (c >= 'A' && c <= 'F') return c - 'A' + 10;
    return -1;
}

/* What stands for a character in a DOI that passed through HTML, LaTeX or a word processor. */
static const char *const doi_escapes[][2] = {
    {"&lt;", "<"},    {"&gt;", ">"},    {"&amp;", "&"},   {"&quot;", "\""},  {"&apos;", "'"},   {"&lpar;", "("},
    {"&rpar;", ")"},  {"&sol;", "/"},   {"&colon;", ":"}, {"&semi;", ";"},   {"&lowbar;", "_"}, {"&num;", "#"},
    {"&plus;", "+"},  {"&lsqb;", "["},  {"&rsqb;", "]"},  {"&hyphen;", "-"}, {"&dash;", "-"},   {"&ndash;", "-"},
    {"&mdash;", "-"}, {"&minus;", "-"}, {"&shy;", ""},    {"&nbsp;", " "},   {"\u2010", "-"},   {"\u2011", "-"},
    {"\u2012", "-"},  {"\u2013", "-"},  {"\u2014", "-"},  {"\u2015", "-"},   {"\u2212", "-"},   {"\uFE63", "-"},
    {"\uFF0D", "-"},  {"\u00AD", ""},   {"\u200B", ""},   {"\\_", "_"}};

/* Takes `%3C`, `&#60;` or `&#x3C;` off the text and writes what it stands for. Returns the bytes written, or 0. */
static size_t take_numeric_escape(struct evd_text *text, char *out) {
    struct evd_text rest = *text;
    if (take(&rest, EVD_TEXT("%"))) {
        if (rest.size_bytes < 2 || hex_digit(rest.bytes[0]) < 0 || hex_digit(rest.bytes[1]) < 0) return 0;
        *out = (char)(hex_digit(rest.bytes[0]) * 16 + hex_digit(rest.bytes[1]));
        *text = without(rest, 2);
        return 1;
    }
    if (!take(&rest, EVD_TEXT("&#"))) return 0;
    int32_t base = take(&rest, EVD_TEXT("x")) ? 16 : 10, point = 0;
    for (; rest.size_bytes > 0 && hex_digit(rest.bytes[0]) >= 0 && point <= UINT16_MAX; rest = without(rest, 1))
        point = point * base + hex_digit(rest.bytes[0]);
    if (point == 0 || point > UINT16_MAX || !take(&rest, EVD_TEXT(";"))) return 0;
    *text = rest;
    return (size_t)utf8proc_encode_char(point, (uint8_t *)out);
}

/* Decodes one layer of escapes. Each is longer than what it stands for, so `bytes` may be the text's own. */
static struct evd_text decode_once(struct evd_text text, char *bytes) {
    enum { ESCAPES = EVD_COUNT_OF(doi_escapes) };
    size_t size_bytes = 0;
    while (text.size_bytes > 0) {
        size_t written = take_numeric_escape(&text, bytes + size_bytes), i = 0;
        size_bytes += written;
        if (written > 0) continue;
        if (text.bytes[0] != '&' && text.bytes[0] != '\\' && (uint8_t)text.bytes[0] < 0x80) i = ESCAPES;
        while (i < ESCAPES && !take(&text, evd_text_from(doi_escapes[i][0])))
            i++;
        if (i == ESCAPES) {
            bytes[size_bytes++] = text.bytes[0];
            text = without(text, 1);
        } else if (doi_escapes[i][1][0] != '\0') {
            bytes[size_bytes++] = doi_escapes[i][1][0];
        }
    }
    return (struct evd_text){bytes, size_bytes};
}

/* Exports escape what is escaped already: `&amp;lt;`, `%2528`. */
static struct evd_text decoded(struct evd_text text, struct evd_arena *arena) {
    char *bytes = evd_arena_alloc(arena, text.size_bytes + 1);
    for (size_t before = SIZE_MAX; text.size_bytes < before;) {
        before = text.size_bytes;
        text = decode_once(text, bytes);
    }
    return text;
}

static struct evd_text lower_case(struct evd_text text, struct evd_arena *arena) {
    char *bytes = evd_arena_alloc(arena, text.size_bytes + 1);
    for (size_t i = 0; i < text.size_bytes; i++) {
        bool is_upper = text.bytes[i] >= 'A' && text.bytes[i] <= 'Z';
        bytes[i] = text.bytes[i];
        if (is_upper) bytes[i] = (char)(bytes[i] + ('a' - 'A'));
    }
    return (struct evd_text){bytes, text.size_bytes};
}

static bool has_control(struct evd_text text) {
    for (size_t i = 0; i < text.size_bytes; i++)
        if ((uint8_t)text.bytes[i] < ' ' || text.bytes[i] == 0x7F) return true;
    return false;
}

/* `10.<digits>[.<digits>…]/<something>`, without spaces. */
static bool is_doi(struct evd_text text) {
    if (has_control(text) || !evd_text_is_utf8(text)) return false;
    if (memchr(text.bytes, ' ', text.size_bytes) != NULL || !take(&text, EVD_TEXT("10"))) return false;
    bool has_registrant = false;
    while (text.size_bytes > 1 && text.bytes[0] == '.' && is_digit(text.bytes[1])) {
        has_registrant = true;
        text = without(text, 1);
        while (text.size_bytes > 0 && is_digit(text.bytes[0]))
            text = without(text, 1);
    }
    return has_registrant && text.size_bytes > 1 && text.bytes[0] == '/';
}

static bool is_punctuation(char c) {
    return c == '.' || c == ',' || c == ';';
}

/* Strips trailing punctuation, which comes from the sentence that the identifier was copied from. */
static struct evd_text without_punctuation(struct evd_text text) {
    while (text.size_bytes > 0 && is_punctuation(text.bytes[text.size_bytes - 1]))
        text = trim((struct evd_text){text.bytes, text.size_bytes - 1});
    return text;
}

/* Cuts `?via=x`, `&rfr=x`, `;jsessionid=x` and `#section`. */
static struct evd_text without_parameters(struct evd_text doi) {
    for (size_t at = 0; at + 1 < doi.size_bytes; at++) {
        char c = doi.bytes[at];
        bool is_query = (c == '?' || c == '&') && memchr(doi.bytes + at, '=', doi.size_bytes - at) != NULL;
        bool is_fragment = c == '#' && (doi.bytes[at + 1] >= 'a' || doi.bytes[at + 1] == '.');
        if (is_query || is_fragment || evd_text_starts_with(without(doi, at), EVD_TEXT(";jsessionid=")))
            doi.size_bytes = at;
    }
    return doi;
}

/* Cuts the name of a publisher's page, unless no DOI would remain. */
static struct evd_text without_page_name(struct evd_text doi) {
    static const char *const names[] = {"/",           "/abstract", "/full",     "/fulltext", "/fulltext.html",
                                        "/pdf",        "/epdf",     "/html",     "/meta",     "/summary",
                                        "/references", "/suppinfo", ".abstract", ".full",     ".full-text",
                                        ".long",       ".short",    ".pdf",      ".pdf+html"};
    for (size_t i = 0; i < EVD_COUNT_OF(names); i++) {
        struct evd_text name = evd_text_from(names[i]), rest = {doi.bytes, doi.size_bytes - name.size_bytes};
        if (doi.size_bytes > name.size_bytes && evd_text_equal(without(doi, rest.size_bytes), name) && is_doi(rest))
            return rest;
    }
    /* Links to bioRxiv and medRxiv name a version. */
    if (evd_text_starts_with(doi, EVD_TEXT("10.1101/")) && is_digit(doi.bytes[doi.size_bytes - 3]) &&
        doi.bytes[doi.size_bytes - 2] == 'v' && is_digit(doi.bytes[doi.size_bytes - 1]))
        doi.size_bytes -= 2;
    return doi;
}

static struct evd_text without_tail(struct evd_text doi) {
    doi = without_parameters(doi);
    for (size_t before = SIZE_MAX; doi.size_bytes < before;) {
        before = doi.size_bytes;
        doi = without_page_name(without_punctuation(trim(doi)));
    }
    return doi;
}

static struct evd_text normal_doi(struct evd_text text, struct evd_arena *arena) {
    static const struct evd_text addresses[] = {EVD_TEXT_INIT("doi.org/"), EVD_TEXT_INIT("dx.doi.org/")};
    if (take(&text, EVD_TEXT("doi:")) || take(&text, EVD_TEXT("info:doi/"))) text = trim(text);
    (void)take_address(&text, addresses, EVD_COUNT_OF(addresses));
    text = trim(decoded(text, arena));
    if (take(&text, EVD_TEXT("doi:"))) text = trim(text);
    text = without_tail(lower_case(text, arena));
    if (text.size_bytes == 0 || text.size_bytes > EVD_LIMIT_NAME_BYTES || !is_doi(text)) return none;
    return evd_text_copy(arena, text);
}

struct evd_text evd_doi_repaired(struct evd_text stored, struct evd_arena *arena) {
    struct evd_text normal = evd_study_identity_normalise(EVD_IDENTITY_DOI, stored, arena);
    return normal.bytes == NULL ? stored : normal;
}

bool evd_is_registry_number(struct evd_text text) {
    enum { MIN_DIGITS = 3, MAX_BYTES = 40, EUDRACT_BYTES = 14 };
    static const char *const registries[] = {"NCT",      "ISRCTN", "ACTRN",  "ChiCTR", "CTRI/",   "DRKS",
                                             "EUCTR",    "CTIS",   "IRCT",   "JPRN-",  "UMIN",    "jRCT",
                                             "JapicCTI", "KCT",    "LBCTR",  "NTR",    "NL-OMON", "PACTR",
                                             "PER-",     "RPCEC",  "SLCTR/", "TCTR",   "ITMCTR",  "CRD4"};
    size_t digits = 0;
    for (size_t i = 0; i < text.size_bytes; i++) {
        if (strchr(" ,;|\n", text.bytes[i]) != NULL || i == MAX_BYTES) return false;
        digits += is_digit(text.bytes[i]);
    }
    if (digits < MIN_DIGITS) return take(&text, EVD_TEXT("RBR-"));
    for (size_t i = 0; i < EVD_COUNT_OF(registries); i++)
        if (take(&text, evd_text_from(registries[i]))) return true;
    if (take(&text, EVD_TEXT("NL"))) return all_digits(text);
    return take(&text, EVD_TEXT("RBR-")) ||
           (text.size_bytes >= EUDRACT_BYTES && digits >= EUDRACT_BYTES - 2 && take(&text, EVD_TEXT("20")) &&
            text.bytes[2] == '-' && text.bytes[9] == '-');
}

static struct evd_text normal_pmid(struct evd_text text, struct evd_arena *arena) {
    static const struct evd_text addresses[] = {EVD_TEXT_INIT("pubmed.ncbi.nlm.nih.gov/"),
                                                EVD_TEXT_INIT("ncbi.nlm.nih.gov/pubmed/"),
                                                EVD_TEXT_INIT("ncbi.nlm.nih.gov/m/pubmed/")};
    if (take(&text, EVD_TEXT("pmid"))) {
        text = trim(text);
        if (take(&text, EVD_TEXT(":"))) text = trim(text);
    }
    if (take_address(&text, addresses, EVD_COUNT_OF(addresses))) text = without_page_end(text);
    if (!all_digits(text)) return none;
    while (text.size_bytes > 0 && text.bytes[0] == '0')
        text = without(text, 1);
    if (text.size_bytes == 0 || text.size_bytes > EVD_LIMIT_NAME_BYTES) return none;
    return evd_text_copy(arena, text);
}

static struct evd_text normal_openalex(struct evd_text text, struct evd_arena *arena) {
    static const struct evd_text addresses[] = {EVD_TEXT_INIT("openalex.org/works/"),
                                                EVD_TEXT_INIT("api.openalex.org/works/"),
                                                EVD_TEXT_INIT("openalex.org/"), EVD_TEXT_INIT("api.openalex.org/")};
    if (take(&text, EVD_TEXT("openalex:"))) text = trim(text);
    if (take_address(&text, addresses, EVD_COUNT_OF(addresses))) text = without_page_end(text);
    if (!take(&text, EVD_TEXT("W")) || !all_digits(text) || text.size_bytes >= EVD_LIMIT_NAME_BYTES) return none;
    return evd_text_print(arena, "W" EVD_TEXT_FMT, EVD_TEXT_ARG(text));
}

struct evd_text evd_study_identity_normalise(enum evd_identity_kind kind, struct evd_text given,
                                             struct evd_arena *arena) {
    struct evd_text text = trim(given);
    if (text.size_bytes == 0 || !evd_text_is_utf8(text)) return none;
    switch (kind) {
    case EVD_IDENTITY_CUSTOM:
        if (text.size_bytes > EVD_LIMIT_NAME_BYTES || has_control(text)) return none;
        return evd_text_copy(arena, text);
    case EVD_IDENTITY_DOI: return normal_doi(text, arena);
    case EVD_IDENTITY_PMID: return normal_pmid(text, arena);
    case EVD_IDENTITY_OPENALEX: return normal_openalex(text, arena);
    case EVD_NONE_OF_identity_kind:
    case EVD_END_OF_identity_kind: break;
    }
    assert(!"a kind of identifier");
    return none;
}

evd_uuid evd_study_identity_id(evd_uuid project, enum evd_identity_kind kind, struct evd_text normal) {
    assert(kind > EVD_NONE_OF_identity_kind && kind < EVD_END_OF_identity_kind);
    struct evd_text parts[] = {evd_uuid_part(&project), evd_text_from(evd_names_identity_kind.names[kind]), normal};
    return evd_uuid_derive("studyIdentity", parts, EVD_COUNT_OF(parts));
}
