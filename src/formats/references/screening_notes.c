#include "evidenced/formats/screening_notes.h"

#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "formats/scan.h"

#include <utf8proc.h>

#define RAYYAN_VOTES "RAYYAN-INCLUSION:"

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

/* Older exports write true and false, without quotes. */
static bool take_decision(struct evd_text *text, struct evd_text *decision) {
    *text = strip(*text);
    *decision = head(*text, span_letters(*text));
    return consume(text, "true") || consume(text, "false") || take_quoted(text, decision);
}

/* `{"Ada"=>"Included", "Ben"=>"Maybe"}`. The BibTeX reader removes the braces. */
static bool parse_rayyan_votes(struct evd_text text, struct evd_screening_notes *notes) {
    bool has_braces = take_token(&text, "{");
    if (has_braces && take_token(&text, "}")) return true;
    do {
        struct evd_noted_vote vote = {.note = {0}};
        if (notes->count == EVD_LIMIT_SUMMARY_MEMBERS || !take_quoted(&text, &vote.reviewer) ||
            !(take_token(&text, "=>") || take_token(&text, ":")) || !take_decision(&text, &vote.decision))
            return false;
        notes->votes[notes->count++] = vote;
    } while (take_token(&text, ","));
    return !has_braces || take_token(&text, "}");
}

struct evd_text evd_screening_notes_covidence_reason(struct evd_text text) {
    return skip_past_last(&text, "Exclusion reason:") ? strip(until(text, ";\r\n")) : (struct evd_text){0};
}

/* Position of the first `)(Select):`, which follows a note's author and time; or the size. */
static size_t find_covidence_mark(struct evd_text text) {
    size_t at = find(text, ")(");
    for (; at < text.size_bytes; at += 2 + find(tail(text, at + 2), ")(")) {
        struct evd_text stage = tail(text, at + 2);
        if (span_letters(stage) > 0 && begins(tail(stage, span_letters(stage)), "):")) break;
    }
    return at;
}

struct evd_text evd_screening_notes_covidence_note(struct evd_text text) {
    size_t start = find_covidence_mark(text);
    if (start >= text.size_bytes) return (struct evd_text){0};
    while (start > 0 && !is_among(text.bytes[start - 1], ";\r\n"))
        start--;
    text = strip(tail(text, start));
    return ends(text, ";") ? head(text, text.size_bytes - 1) : text;
}

/* The UTF-16 unit of a leading `\u00e9`, or 0. */
static int32_t take_unit(struct evd_text *text) {
    enum { ESCAPE_BYTES = 6 };
    int32_t unit = 0;
    if (!begins(*text, "\\u")) return 0;
    for (size_t i = 2; i < ESCAPE_BYTES; i++) {
        if (hex_value(char_at(*text, i)) < 0) return 0;
        unit = unit * 16 + hex_value(text->bytes[i]);
    }
    if (unit != 0) *text = tail(*text, ESCAPE_BYTES);
    return unit;
}

/* Appends the content of a JSON or Ruby string as a new line. Ruby's `\#` is not JSON, so no JSON parser reads both. */
static void add_line(struct evd_buffer *out, struct evd_text text) {
    enum { HIGH = 0xD800, LOW = 0xDC00, PLANE = 0x10000, REPLACEMENT = 0xFFFD };
    if (out->size_bytes > 0) evd_buffer_add_byte(out, '\n');
    while (text.size_bytes > 0 && out->size_bytes <= EVD_LIMIT_LOAD_NOTE_BYTES) {
        uint8_t bytes[4];
        int32_t point = take_unit(&text);
        if (point >= HIGH && point < LOW) point = PLANE + (point - HIGH) * (LOW - HIGH) + take_unit(&text) - LOW;
        if (point != 0) {
            evd_buffer_add(out, bytes,
                           (size_t)utf8proc_encode_char(utf8proc_codepoint_valid(point) ? point : REPLACEMENT, bytes));
        } else if (consume(&text, "\\r\\n") || consume(&text, "\\n")) {
            evd_buffer_add_byte(out, '\n');
        } else if (consume(&text, "\\t")) {
            evd_buffer_add_byte(out, '\t');
        } else {
            if (text.bytes[0] == '\\' && is_among(char_at(text, 1), "\\\"#/")) text = tail(text, 1);
            evd_buffer_add_byte(out, (uint8_t)text.bytes[0]);
            text = tail(text, 1);
        }
    }
}

/* `{"Ada"=>["Ask the authors", "No reply"]}` */
static bool parse_rayyan_notes(struct evd_text text, struct evd_arena *arena, struct evd_screening_notes *notes) {
    struct evd_text name, line;
    (void)take_token(&text, "{");
    if (take_token(&text, "}")) return true;
    for (size_t people = 0; people == 0 || take_token(&text, ","); people++) {
        struct evd_buffer note;
        if (people == EVD_LIMIT_SUMMARY_MEMBERS || !take_quoted(&text, &name) ||
            !(take_token(&text, "=>") || take_token(&text, ":")))
            return false;
        bool is_list = take_token(&text, "[");
        if (is_list && take_token(&text, "]")) continue;
        evd_buffer_init(&note, arena, 0);
        do {
            if (!take_quoted(&text, &line)) return false;
            add_line(&note, line);
        } while (is_list && take_token(&text, ","));
        if (is_list && !take_token(&text, "]")) return false;
        size_t at = 0;
        while (at < notes->count && !evd_text_equal(notes->votes[at].reviewer, name))
            at++;
        if (at < notes->count) notes->votes[at].note = evd_buffer_text(&note);
        notes->notes_without_vote += at == notes->count;
    }
    return true;
}

/* In RIS, ASReview writes each of its columns as a note such as `asreview_note: "Too small"`. */
static struct evd_text asreview_value(struct evd_text text, const char *marker, struct evd_arena *arena) {
    struct evd_text value;
    struct evd_buffer out;
    if (!skip_past_last(&text, marker)) return (struct evd_text){0};
    struct evd_text line = strip(until(text, "\r\n"));
    if (!begins(line, "\"") || !take_quoted(&text, &value)) return line; /* a number, or the quotes were lost */
    evd_buffer_init(&out, arena, 0);
    add_line(&out, value);
    return evd_buffer_text(&out);
}

static void parse_asreview(struct evd_text text, struct evd_arena *arena, struct evd_screening_notes *notes) {
    static const char *const labels[] = {"ASReview_relevant", "ASReview_irrelevant"};
    struct evd_noted_vote vote = {.reviewer = asreview_value(text, "asreview_user_name:", arena),
                                  .note = asreview_value(text, "asreview_note:", arena)};
    if (vote.reviewer.size_bytes == 0) vote.reviewer = asreview_value(text, "asreview_user_email:", arena);
    for (size_t i = 0; i < EVD_COUNT_OF(labels); i++) {
        vote.decision = evd_text_from(labels[i] + strlen("ASReview_"));
        if (contains(text, labels[i])) notes->votes[notes->count++] = vote;
    }
    notes->notes_without_vote += notes->count == 0 && vote.note.size_bytes > 0;
}

/* Rayyan separates its entries by " | ". A bar without a space belongs to the value, unless an entry follows it. */
static struct evd_text rayyan_entry(struct evd_text text, const char *marker) {
    static const char *const separators[] = {" |", "| ", "|RAYYAN-", "|USER-NOTES:"};
    if (!skip_past_last(&text, marker)) return EVD_TEXT("");
    for (size_t i = 0; i < EVD_COUNT_OF(separators); i++)
        text = head(text, find(text, separators[i]));
    return strip(until(text, "\r\n"));
}

static bool has_unknown_entry(struct evd_text text) {
    while (contains(text, "RAYYAN-")) {
        text = tail(text, find(text, "RAYYAN-") + strlen("RAYYAN-"));
        if (!begins(text, "LABELS:") && !begins(text, "EXCLUSION-REASONS:")) return true;
    }
    return false;
}

bool evd_screening_notes_have_votes(struct evd_text text) {
    return contains(text, RAYYAN_VOTES) || contains(text, "ASReview_relevant") || contains(text, "ASReview_irrelevant");
}

struct evd_text evd_screening_notes_labels(struct evd_text text) {
    (void)skip_past_last(&text, RAYYAN_VOTES);
    return rayyan_entry(text, "RAYYAN-LABELS:");
}

struct evd_text evd_screening_notes_take_label(struct evd_text *list) {
    struct evd_text label = {0};
    while (label.size_bytes == 0 && list->size_bytes > 0) {
        label = strip(until(*list, ","));
        *list = tail(*list, find_any(*list, ",") + 1);
    }
    return label;
}

bool evd_screening_notes_parse(struct evd_text text, struct evd_arena *arena, struct evd_screening_notes *notes) {
    const struct evd_text whole = text;
    notes->count = notes->notes_without_vote = 0;
    parse_asreview(text, arena, notes);
    /* Rayyan appends to the notes, so an earlier list is from an earlier review. */
    bool has_votes = skip_past_last(&text, RAYYAN_VOTES);
    notes->has_earlier_review =
        has_votes && find(whole, "RAYYAN-") + strlen(RAYYAN_VOTES) + text.size_bytes < whole.size_bytes;
    notes->has_unknown_entry = has_unknown_entry(text);
    notes->reason = rayyan_entry(text, "RAYYAN-EXCLUSION-REASONS:");
    if (has_votes && !parse_rayyan_votes(text, notes)) return false;
    return !skip_past_last(&text, "USER-NOTES:") || parse_rayyan_notes(text, arena, notes);
}

bool evd_screening_notes_split(struct evd_text names, struct evd_text decisions, struct evd_screening_notes *notes) {
    *notes = (struct evd_screening_notes){0};
    if (names.size_bytes > 0 && count_char(names, ';') != count_char(decisions, ';')) return false;
    while (decisions.size_bytes > 0 && notes->count < EVD_LIMIT_SUMMARY_MEMBERS)
        notes->votes[notes->count++] =
            (struct evd_noted_vote){.reviewer = take_listed(&names), .decision = take_listed(&decisions)};
    return decisions.size_bytes == 0;
}
