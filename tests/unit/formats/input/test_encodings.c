#include "../../../support/test.h"
#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/formats/table.h"

static struct evd_arena memory;

/* The text, or else the refusal's message. */
static const char *decoded(struct evd_text content, const char *encoding, struct evd_table_refusal *ret_refusal) {
    struct evd_text text;
    *ret_refusal = (struct evd_table_refusal){0};
    return evd_text_decode(content, evd_text_from(encoding), &memory, &text, ret_refusal) ? text.bytes
                                                                                          : ret_refusal->message.bytes;
}

/* The lines that the refusal shows in this encoding, or "not offered". */
static const char *lines_in(const struct evd_table_refusal *refusal, const char *encoding) {
    struct evd_buffer out = evd_buffer_of(&memory, 64);
    for (size_t i = 0; i < refusal->encoding_count; i++) {
        if (strcmp(refusal->encodings[i].name, encoding) != 0) continue;
        for (size_t at = 0; at < refusal->encodings[i].line_count; at++)
            evd_buffer_print(&out, EVD_TEXT_FMT "|", EVD_TEXT_ARG(refusal->encodings[i].lines[at]));
        return evd_text_copy(&memory, evd_buffer_text(&out)).bytes;
    }
    return "not offered";
}

static struct evd_text after_lines(const char *first, size_t count, const char *last) {
    struct evd_buffer out = evd_buffer_of(&memory, 64);
    evd_buffer_print(&out, "%s", first);
    for (size_t i = 0; i < count; i++)
        evd_buffer_add_text(&out, EVD_TEXT("A line without any accent, as most lines of most files are\n"));
    evd_buffer_print(&out, "%s", last);
    return evd_buffer_text(&out);
}

#define ASKS(line) "Line " #line " is not in UTF-8. Give the file's encoding, or save it as UTF-8."
#define DAMAGED(line)                                                                                                  \
    "Line " #line " is not in UTF-8, although most of the file is. It is damaged or mixes encodings. Correct that "    \
    "line, or export the file again."

START_TEST(a_mark_or_valid_utf_8_decides_then_the_request_then_the_declaration) {
    const struct {
        struct evd_text content;
        const char *given, *expected;
    } cases[] = {
        {EVD_TEXT("Dvořák"), "", "Dvořák"},
        {EVD_TEXT("Dvořák"), "Windows-1252", "Dvořák"},
        {EVD_TEXT("\x1B$B2&\x1B(B"), "ISO-2022-JP", "王"},
        {EVD_TEXT("Dvořák\n\x96"), "", DAMAGED(2)},
        {EVD_TEXT("Dvořák\n\x96"), "Windows-1252", DAMAGED(2)},
        {EVD_TEXT("% Encoding: Cp1252\n\x96 Dvořák"), "", DAMAGED(2)},
        {EVD_TEXT("% Encoding: ISO8859_1\n\x96"), "", "% Encoding: ISO8859_1\n–"},
        {EVD_TEXT("<?xml encoding='latin1'?>\x96"), "", "<?xml encoding='latin1'?>–"},
        {EVD_TEXT("Dvo\xF8\xE1k"), "", ASKS(1)},
        {EVD_TEXT("a\r\nb\rc\nDvo\xF8\xE1k"), "", ASKS(4)},
        {EVD_TEXT("Dvo\xF8\xE1k\x1A"), "Windows-1250", "Dvořák"},
        {EVD_TEXT("\xCD\xF5\xCE\xB0"), "GB18030", "王伟"},
        {EVD_TEXT("\xEF\xBB\xBFÜber"), "Windows-1252", "Über"},
        {EVD_TEXT("\xEF\xBB\xBFM\xFCller"), "Windows-1252", "Müller"},
        {EVD_TEXT("\xEF\xBB\xBFÜber \x92\x92"), "Windows-1252", DAMAGED(1)},
        {EVD_TEXT("\xFF\xFE\xDC\0"), "Windows-1252", "Ü"},
        {EVD_TEXT("\xFF\xFE\xDC\0x"), "", "Byte 5 is not valid UTF-16LE. The file is damaged, or is no text."},
        {EVD_TEXT("<?xml encoding='ISO-8859-2'?>\xA3"), "", "<?xml encoding='ISO-8859-2'?>Ł"},
        {EVD_TEXT("<?xml encoding='ISO-8859-2'?>\xA3"), "Windows-1252", "<?xml encoding='ISO-8859-2'?>£"},
        {EVD_TEXT("<?xml encoding='ISO-8859-2'?>Ł"), "", "<?xml encoding='ISO-8859-2'?>Ł"},
        {EVD_TEXT("<?xml encoding=\"iso-8859-1\"?>\x96"), "", "<?xml encoding=\"iso-8859-1\"?>–"},
        {EVD_TEXT("<?xml encoding='ISO-8859-1'?>\x81\xFC"), "", "<?xml encoding='ISO-8859-1'?>\xC2\x81ü"},
        {EVD_TEXT("<?xml encoding='UTF-8'?>\xFC"), "", ASKS(1)},
        {EVD_TEXT("<?xml encoding='nonsense'?>\xFC"), "", ASKS(1)},
        {EVD_TEXT("<?xml?><a encoding='Windows-1252'>\xFC"), "", ASKS(1)},
        {EVD_TEXT("% JabRef\n% Encoding: Cp1250\n\xF8"), "", "% JabRef\n% Encoding: Cp1250\nř"},
        {EVD_TEXT("\xFC"), "nonsense", "The encoding \"nonsense\" is not known."},
    };
    struct evd_table_refusal refusal;
    evd_arena_init(&memory, 64 * EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++)
        ck_assert_str_eq(decoded(cases[i].content, cases[i].given, &refusal), cases[i].expected);
    evd_arena_done(&memory);
}
END_TEST

START_TEST(the_refusal_shows_the_lines_in_each_encoding_that_can_read_them) {
    struct evd_table_refusal refusal;
    evd_arena_init(&memory, 64 * EVD_MIB);
    (void)decoded(EVD_TEXT("Author\n\xCD\xF5\xCE\xB0\t2020\n"), "", &refusal);
    ck_assert_str_eq(refusal.encodings[0].label, "Western European");
    ck_assert_str_eq(lines_in(&refusal, "Windows-1252"), "\u00CD\u00F5\u00CE\u00B0 2020|");
    ck_assert_str_eq(lines_in(&refusal, "GB18030"), "王伟 2020|");
    (void)decoded(EVD_TEXT("M\x81ller\n"), "", &refusal);
    ck_assert_str_eq(lines_in(&refusal, "Windows-1252"), "not offered");
    ck_assert_str_eq(lines_in(&refusal, "IBM850"), "Müller|");
    (void)decoded(
        EVD_TEXT("A long title about zinc for the common cold, by M\xFCller and many of his colleagues at home"), "",
        &refusal);
    ck_assert_str_eq(lines_in(&refusal, "Windows-1252"),
                     "…for the common cold, by Müller and many of his colleagues…|");
    evd_arena_done(&memory);
}
END_TEST

START_TEST(a_late_line_is_shown_if_it_tells_two_encodings_apart) {
    struct evd_table_refusal refusal;
    evd_arena_init(&memory, 64 * EVD_MIB);
    (void)decoded(after_lines("M\xFCller\nK\xF6hler\nJ\xE4ger\n", 1000, "Dvo\xF8\xE1k\n"), "", &refusal);
    ck_assert_ptr_nonnull(strstr(lines_in(&refusal, "Windows-1252"), "Müller|Köhler|"));
    ck_assert_ptr_nonnull(strstr(lines_in(&refusal, "Windows-1252"), "|Dvoøák|"));
    ck_assert_ptr_nonnull(strstr(lines_in(&refusal, "Windows-1250"), "|Dvořák|"));
    evd_arena_done(&memory);
}
END_TEST

START_TEST(a_bad_byte_after_many_megabytes_refuses_the_file) {
    struct evd_table_refusal refusal;
    evd_arena_init(&memory, 256 * EVD_MIB);
    const size_t count = 3 * EVD_TABLE_RECORD_BYTES / 59;
    const struct evd_text content = after_lines("", count, "M\x81ller\n");
    const char *line = evd_text_print(&memory, "Line %zu is not in ", count + 1).bytes;
    ck_assert_ptr_nonnull(strstr(decoded(content, "", &refusal), line));
    ck_assert_ptr_nonnull(strstr(decoded(content, "Windows-1252", &refusal), line));
    ck_assert_str_eq(lines_in(&refusal, "IBM850"), "Müller|");
    evd_arena_done(&memory);
}
END_TEST

START_TEST(a_file_that_mixes_encodings_shows_what_a_choice_would_spoil) {
    struct evd_table_refusal refusal;
    evd_arena_init(&memory, 64 * EVD_MIB);
    const char *message = decoded(EVD_TEXT("M\xFCller\nK\xF6hler\nJ\xE4ger\nCafé\n"), "", &refusal);
    ck_assert_ptr_nonnull(strstr(message, "may be damaged or mix encodings"));
    ck_assert_ptr_nonnull(strstr(lines_in(&refusal, "Windows-1252"), "|CafÃ©|"));
    evd_arena_done(&memory);
}
END_TEST

EVD_TEST_MAIN("formats: encodings", a_mark_or_valid_utf_8_decides_then_the_request_then_the_declaration,
              the_refusal_shows_the_lines_in_each_encoding_that_can_read_them,
              a_late_line_is_shown_if_it_tells_two_encodings_apart, a_bad_byte_after_many_megabytes_refuses_the_file,
              a_file_that_mixes_encodings_shows_what_a_choice_would_spoil)
