#include "evidenced/formats/spreadsheet.h"

#include "formats/scan.h"

bool evd_spreadsheet_is_error(struct evd_text text) {
    text = strip(text);
    if (consume(&text, "Err:")) return text.size_bytes == 3 && span_digits(text) == 3; /* LibreOffice */
    return consume(&text, "#") &&
           is_listed(text, "N/A|REF!|VALUE!|DIV/0!|NAME?|NUM!|NULL!|SPILL!|CALC!|FIELD!|BLOCKED!|UNKNOWN!|GETTING_DATA|"
                           "NV|BEZUG!|WERT!|ZAHL!|VALEUR!|NOM?|NOMBRE!|N/D|¡REF!|¡VALOR!|¿NOMBRE?|¡DIV/0!|¡NUM!|VALOR!|"
                           "NOME?|RIF!|VALORE!|N/B|VERW!|WAARDE!|NAAM?|DEEL/0!");
}

static bool is_month(struct evd_text text) {
    if (char_at(text, text.size_bytes - 1) == '.') text.size_bytes--;
    return is_listed(text,
                     "jan|feb|mar|apr|may|jun|jul|aug|sep|sept|oct|nov|dec|mär|mrz|mai|okt|dez|janv|févr|mars|avr|"
                     "juin|juil|août|déc|ene|abr|ago|dic|fev|set|out|gen|mag|giu|lug|ott|mrt|mei");
}

static bool is_short_number(struct evd_text text) {
    return text.size_bytes > 0 && text.size_bytes <= 2 && span_digits(text) == text.size_bytes;
}

static bool is_year(struct evd_text text) {
    return text.size_bytes == 4 && span_digits(text) == 4 && (begins(text, "19") || begins(text, "20"));
}

/* `4-Mar`, `Mar-04`, `04. Mrz`, `3月4日`, `3/4/26`, `2026-03-04 00:00:00`. Journals write `4 March` and `Mar-Apr`. */
static bool is_date(struct evd_text text) {
    struct evd_text parts[3];
    if (text.size_bytes > strlen("2026-03-04T00:00:00.000Z")) return false;
    if (is_digit(char_at(text, 0)) && contains(text, "月") && contains(text, "日")) return true;
    text = head(head(text, find(text, " 0")), find(text, "T0"));
    const char separator[] = {char_at(text, find_any(text, "-/.")), '\0'};
    for (size_t i = 0; i < 3; i++) {
        struct evd_text part = i < 2 ? until(text, separator) : text;
        parts[i] = strip(part);
        text = tail(text, part.size_bytes + 1);
    }
    bool has_year = is_year(parts[2]) || is_short_number(parts[2]);
    if (is_month(parts[1])) return is_short_number(parts[0]) && (has_year || parts[2].size_bytes == 0);
    if (!is_short_number(parts[1])) return false;
    if (is_month(parts[0])) return separator[0] != '.' && parts[2].size_bytes == 0;
    if (is_year(parts[0])) return is_short_number(parts[2]);
    return is_short_number(parts[0]) && (is_year(parts[2]) || (has_year && separator[0] == '/'));
}

bool evd_spreadsheet_is_damaged(const char *field, struct evd_text text, enum evd_error_code *ret_code) {
    text = strip(text);
    if (evd_spreadsheet_is_error(text))
        *ret_code = EVD_ERROR_SPREADSHEET_ERROR;
    else if (ends(text, EVD_CELL_CONTINUES))
        *ret_code = EVD_ERROR_MISSING_CONTINUATION;
    else if (is_listed(evd_text_from(field), "volume|issue|pages") && is_date(text))
        *ret_code = EVD_ERROR_CONVERTED_TO_DATE;
    else
        return false;
    return true;
}
