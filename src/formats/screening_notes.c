#include "evidenced/formats/screening_notes.h"

#include "formats/scan.h"

/* Leaves what follows the last occurrence of the marker, if there is one. */
static bool skip_past_last(struct evd_text *text, const char *marker) {
    size_t size_bytes = text->size_bytes;
    for (size_t at = find(*text, marker); at < text->size_bytes; at = find(*text, marker))
        *text = tail(*text, at + strlen(marker));
    return text->size_bytes < size_bytes;
}

static bool take_token(struct evd_text *text, const char *token) {
    *text = tail(*text, span(*text, " \t\r\n"));
    return consume(text, token);
}

static bool take_quoted(struct evd_text *text, struct evd_text *content) {
    size_t end = 0;
    if (!take_token(text, "\"")) return false;
    while (end < text->size_bytes && text->bytes[end] != '"')
        end += text->bytes[end] == '\\' ? 2 : 1;
    *content = strip(head(*text, end));
    *text = tail(*text, end);
    return consume(text, "\"");
}

/* `{"Ada"=>"Included", "Ben"=>"Maybe"}`. The BibTeX reader removes the braces. */
static bool parse_rayyan_votes(struct evd_text text, struct evd_screening_notes *notes) {
    bool has_braces = take_token(&text, "{");
    if (has_braces && take_token(&text, "}")) return true;
    do {
        struct evd_noted_vote vote;
        if (notes->count == EVD_LIMIT_SUMMARY_MEMBERS || !take_quoted(&text, &vote.reviewer) ||
            !(take_token(&text, "=>") || take_token(&text, ":")) || !take_quoted(&text, &vote.decision))
            return false;
        notes->votes[notes->count++] = vote;
    } while (take_token(&text, ","));
    return !has_braces || take_token(&text, "}");
}

struct evd_text evd_screening_notes_covidence_reason(struct evd_text text) {
    return skip_past_last(&text, "Exclusion reason:") ? strip(until(text, ";\r\n")) : (struct evd_text){0};
}

bool evd_screening_notes_parse(struct evd_text text, struct evd_screening_notes *notes) {
    notes->count = 0;
    notes->reason = EVD_TEXT("");
    if (contains(text, "ASReview_relevant"))
        notes->votes[notes->count++] = (struct evd_noted_vote){.decision = EVD_TEXT("relevant")};
    if (contains(text, "ASReview_irrelevant"))
        notes->votes[notes->count++] = (struct evd_noted_vote){.decision = EVD_TEXT("irrelevant")};
    /* Rayyan appends to the notes, so an earlier list is from an earlier review. */
    if (!skip_past_last(&text, "RAYYAN-INCLUSION:")) return true;
    if (!parse_rayyan_votes(text, notes)) return false;
    if (skip_past_last(&text, "RAYYAN-EXCLUSION-REASONS:")) notes->reason = strip(until(text, "|\r\n"));
    return true;
}
