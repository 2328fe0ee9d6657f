#include "domain/search/fields.h"

#include "evidenced/base/array.h"

#include <string.h>

enum { DIALECTS = WEB_OF_SCIENCE + 1 };

static const struct {
    struct evd_search_scope scope;
    const char *names[DIALECTS];
} table[] = {
    {{.fields = IN_TITLE}, {"title", "ti|title", "ti", "ti", "title", "ti"}},
    {{.fields = IN_ABSTRACT}, {"abstract", "ab|abstract", "ab", "ab", "abs", "ab"}},
    {{.fields = IN_AUTHORS}, {"author|authors", "au|author", "au", "au", "auth|author-name|authlastname", "au"}},
    {{.fields = IN_JOURNAL}, {"journal", "ta|journal", "jn|jw", "jn|jw|jt|so", "srctitle", "so"}},
    {{.fields = IN_KEYWORDS}, {"keyword|keywords", "ot|other term", "kw|kf", "kf", "authkey", "ak"}},
    {{.fields = IN_HEADINGS}, {"heading|headings", "", "hw", "de", "indexterms", ""}},
    {{.fields = IN_HEADINGS, .whole_fields = IN_HEADINGS},
     {"", "mh:noexp|mesh:noexp|mesh terms:noexp", "sh", "", "", ""}},
    {{.fields = IN_TYPES}, {"type", "", "", "pt", "doctype", "dt"}},
    {{.fields = IN_TYPES, .whole_fields = IN_TYPES},
     {"", "pt|ptyp|publication type|pt:noexp|publication type:noexp", "pt", "", "", ""}},
    {{.fields = IN_LANGUAGE}, {"language", "la|lang|language", "lg|la", "la", "language", "la"}},
    {{.fields = IN_SUBJECTS}, {"", "", "", "kw", "key", ""}},
    {{.fields = IN_TITLE | IN_ABSTRACT}, {"", "", "tw", "tw", "title-abs", ""}},
    {{.fields = IN_TITLE | IN_ABSTRACT | IN_KEYWORDS}, {"", "tiab|title/abstract", "", "", "", ""}},
    {{.fields = IN_TEXT}, {"", "tw|text word", "mp", "mp", "title-abs-key", "ts|topic"}},
    {{.fields = IN_DEFAULT}, {"", "", "", "", "title-abs-key-auth", ""}},
    {{.fields = IN_DEFAULT | IN_JOURNAL}, {"", "all|all fields", "af", "af", "all", "all"}},
    {{.fields = IN_YEAR}, {"year", "dp|pdat", "yr", "yr|py", "pubyear", "py"}},
    {{.fields = IN_DOI}, {"doi", "doi", "", "", "doi", "do"}},
    {{.fields = IN_PMID}, {"pmid", "pmid|uid", "", "", "pmid", "pmid"}},
};

/*
 * Unsupported field names of EBSCO, Ovid, ProQuest, Scopus and others, and the labels that they print around a query.
 */
static const char unsupported[] =
    "ag|an|cc|fs|ft|ge|ib|is|ma|mh|mj|mm|mw|nm|pb|rn|sb|su|tx|xb|zu|zt|"
    "allfield|allintitle|intext|intitle|"
    "affil|anywhere|chem|coden|conf|descriptor|descriptors|dtype|eid|eissn|emb|emtree|exact|fields|fulltext|isbn|issn|"
    "issue|loc|mainsubject|majr|mesh|noft|orcid|pages|pub|ref|source|stype|subject|subjects|summary|terms|types|"
    "by|date|filter|filters|indexes|languages|limiters|limits|query|search|timespan|years";

bool evd_search_is_among(struct evd_text name, const char *names) {
    while (*names != '\0') {
        size_t size = strcspn(names, "|");
        if (evd_text_equal_ignoring_case(name, (struct evd_text){names, size})) return true;
        names += size + (names[size] == '|');
    }
    return false;
}

struct evd_search_scope evd_search_scope_named(struct evd_text name, enum evd_search_dialect dialect) {
    struct evd_search_scope scope = {0};
    for (size_t i = 0; i < EVD_COUNT_OF(table); i++)
        if (evd_search_is_among(name, table[i].names[dialect])) scope = table[i].scope;
    scope.dialect = dialect;
    return scope;
}

bool evd_search_is_field_name(struct evd_text name) {
    for (unsigned dialect = 0; dialect < DIALECTS; dialect++)
        if (evd_search_scope_named(name, dialect).fields != 0) return true;
    return evd_search_is_among(name, unsupported);
}

struct evd_text evd_search_scopus_type(struct evd_text code) {
    static const char *const types[][2] = {{"ar", "article"},
                                           {"bk", "book"},
                                           {"ch", "book chapter"},
                                           {"cp", "conference paper"},
                                           {"cr", "conference review"},
                                           {"dp", "data paper"},
                                           {"ed", "editorial"},
                                           {"er", "erratum"},
                                           {"le", "letter"},
                                           {"no", "note"},
                                           {"re", "review"},
                                           {"sh", "short survey"},
                                           {"tb", "retracted"}};
    for (size_t i = 0; i < EVD_COUNT_OF(types); i++)
        if (evd_search_is_among(code, types[i][0])) return evd_text_from(types[i][1]);
    return code;
}
