/*
 * XLSX: cell types, the choice of sheet, and the bounds on inflated size.
 */
#include "../reading.h"
#include "evidenced/base/array.h"
#include "evidenced/formats/number_format.h"

#include <zip.h>

#define TEXT_CELL(text) "<c t='inlineStr'><is><t>" text "</t></is></c>"
#define HEADER          "<row>" TEXT_CELL("Title") TEXT_CELL("Year") TEXT_CELL("Custom ID") "</row>"
#define SHEET(rows)     "<worksheet><sheetData>" rows "</sheetData></worksheet>"

static char archive[256 * 1024];

/* Valid until the next call. The second sheet is the archive's last entry. */
static struct evd_text workbook(const char *first, const char *second) {
    const char *const parts[][2] = {
        {"_rels/.rels", "<R><R Type='/officeDocument' Target='/xl/main/book.xml'/></R>"},
        {"xl/main/book.xml", "<workbook><sheet name='One' r:id='a'/><sheet name='Two' r:id='b'/></workbook>"},
        {"xl/main/_rels/book.xml.rels",
         "<R><R Id='a' Type='/worksheet' Target='../a'/><R Type='/styles' Target='./f'/>"
         "<R Id='b' Type='/worksheet' Target='/xl/b'/><R Type='/sharedStrings' Target='s'/></R>"},
        {"xl/main/s", "<sst><si><r><t>Rich_x000A_</t></r><r><t>text</t></r><rPh><t>hint</t></rPh></si></sst>"},
        {"xl/main/f", "<s><numFmt numFmtId='164' formatCode='0000'/><numFmt numFmtId='165' "
                      "formatCode='m/d'/><cellStyleXfs><xf/></cellStyleXfs>"
                      "<fonts><font/><font><vertAlign val='superscript'/></font><font><strike/></font></fonts>"
                      "<cellXfs><xf/><xf numFmtId='14'/><xf numFmtId='164'/><xf numFmtId='165'/>"
                      "<xf fontId='1'/><xf fontId='2'/></cellXfs></s>"},
        {"xl/a", first},
        {"xl/b", second}};
    zip_source_t *file = zip_source_buffer_create(NULL, 0, 0, NULL);
    zip_t *zip = zip_open_from_source(file, ZIP_TRUNCATE, NULL);
    zip_source_keep(file);
    for (size_t i = 0; i < EVD_COUNT_OF(parts); i++)
        ck_assert_int_ge(zip_file_add(zip, parts[i][0], zip_source_buffer(zip, parts[i][1], strlen(parts[i][1]), 0), 0),
                         0);
    ck_assert_int_eq(zip_close(zip), 0);
    ck_assert_int_eq(zip_source_open(file), 0);
    zip_int64_t size = zip_source_read(file, archive, sizeof archive);
    zip_source_free(file);
    return (struct evd_text){archive, (size_t)size};
}

START_TEST(cells_are_read_as_the_spreadsheet_shows_them) {
    expect_reading(
        workbook(SHEET("<row>" TEXT_CELL("Read me") "</row>"),
                 SHEET(HEADER "<row><c t='s'><v>0</v></c><c s='1'><v>43588</v></c><c s='2'><v>7</v></c></row>"
                              "<row r='5'><c t='str'><f>A1</f><v>B</v></c><c r='C5'><v>3.1000001E7</v></c></row>"
                              "<row><c t='str'><v>C</v></c><c/><c><v>12345678901234567</v></c></row>")),
        &(struct evd_reference_options){0},
        "2 title=Rich\ntext year=2019 customId=0007\n3-4 empty\n5 title=B customId=31000001\n"
        "6 title=C warning lostDigits 3 Custom ID\n");
}
END_TEST

#define RUN(text)               "<r><t>" text "</t></r>"
#define SHIFTED(position, text) "<r><rPr><vertAlign val='" position "script'/></rPr><t>" text "</t></r>"
#define TITLE_ROW(runs)         "<row><c t='inlineStr'><is>" runs "</is></c></row>"

START_TEST(raised_and_lowered_digits_never_lengthen_a_number) {
    static const char sheet[] =
        SHEET(HEADER TITLE_ROW(RUN("×10") SHIFTED("super", "9") RUN("/L"))
                  TITLE_ROW(RUN("2.5×10") SHIFTED("super", "-") SHIFTED("super", "3 ") RUN("g"))
                      TITLE_ROW(RUN("200") SHIFTED("super", "1,2") RUN(" or 12") SHIFTED("sub", "1"))
                          TITLE_ROW(RUN("2") SHIFTED("super", "nd") RUN(" CO") SHIFTED("sub", "2") RUN(" per m")
                                        SHIFTED("super", "2")));
    expect_reading(workbook(SHEET(""), sheet), &(struct evd_reference_options){0},
                   "2 title=×10⁹/L\n3 title=2.5×10⁻³ g\n4 title=200^(1,2) or 12₁\n5 title=2nd CO2 per m2\n");
}
END_TEST

#define STYLED(properties, text) "<r><rPr>" properties "</rPr><t>" text "</t></r>"

enum { PLAIN_STYLE = 0, RAISED_STYLE = 4, STRUCK_STYLE = 5 };

static void expect_title(int style, const char *runs, const char *title) {
    char sheet[2 * EVD_KIB], expected[EVD_KIB];
    (void)snprintf(sheet, sizeof sheet, SHEET(HEADER "<row><c s='%d' t='inlineStr'><is>%s</is></c></row>"), style,
                   runs);
    (void)snprintf(expected, sizeof expected, "2 title=%s\n", title);
    expect_reading(workbook(SHEET(""), sheet), &(struct evd_reference_options){0}, expected);
}

START_TEST(shifted_digits_join_no_number_on_either_side) {
    expect_title(PLAIN_STYLE, SHIFTED("super", "1") RUN("200"), "¹200");
    expect_title(PLAIN_STYLE, RUN("n=") SHIFTED("super", "1") SHIFTED("super", "2") RUN("200"), "n=¹²200");
    expect_title(PLAIN_STYLE, SHIFTED("sub", "1") RUN("200 mg"), "₁200 mg");
    expect_title(PLAIN_STYLE, RUN("12") SHIFTED("sub", "1") SHIFTED("sub", "2"), "12₁₂");
    expect_title(PLAIN_STYLE, SHIFTED("super", "1") RUN(".5 mg"), "¹.5 mg");
    expect_title(PLAIN_STYLE, RUN("Dose 12.") SHIFTED("super", "3"), "Dose 12.³");
    expect_title(PLAIN_STYLE, SHIFTED("super", "1") RUN(" 200"), "¹ 200");
    expect_title(PLAIN_STYLE, RUN("-") SHIFTED("super", "1"), "-¹");
    expect_title(PLAIN_STYLE, SHIFTED("super", "18") RUN("F in m") SHIFTED("super", "2") RUN(", 5"), "18F in m2, 5");
    expect_title(PLAIN_STYLE, RUN("χ") SHIFTED("super", "2"), "χ2");
}
END_TEST

START_TEST(a_run_without_properties_has_the_font_of_its_cell) {
    expect_title(RAISED_STYLE, RUN("1") STYLED("", "200"), "¹200");
    expect_title(RAISED_STYLE, "<t>Trial 2</t>", "Trial 2");
    expect_title(STRUCK_STYLE, RUN("12") STYLED("", "15"), "15");
}
END_TEST

START_TEST(a_struck_part_is_left_out_beside_other_text) {
    expect_title(PLAIN_STYLE, STYLED("<strike/>", "12") RUN("15"), "15");
    expect_title(PLAIN_STYLE, RUN("n=10") STYLED("<strike/>", "x") SHIFTED("super", "3"), "n=10³");
    expect_title(PLAIN_STYLE, STYLED("<strike/>", "12"), "12");
}
END_TEST

START_TEST(an_escaped_control_character_is_a_space) {
    static const char sheet[] = SHEET(HEADER TITLE_ROW("<t>Days 1_x0002_5 and 10_x0004_20</t>"));
    expect_reading(workbook(SHEET(""), sheet), &(struct evd_reference_options){0}, "2 title=Days 1 5 and 10 20\n");
}
END_TEST

START_TEST(errors_and_dates_are_not_data) {
    expect_reading(
        workbook(SHEET(""),
                 SHEET("<row>" TEXT_CELL("Title") TEXT_CELL("Issue") TEXT_CELL(
                     "Custom ID") "</row>"
                                  "<row>" TEXT_CELL("A") "<c s='3'><v>46085</v></c><c t='e'><v>#BUSY!</v></c></row>"
                                                         "<row>" TEXT_CELL(
                                                             "B") "<c><v>4</v></c><c s='1'><v>46085</v></c></row>")),
        &(struct evd_reference_options){0},
        "2 title=A warning spreadsheetError 3 Custom ID warning convertedToDate 2 Issue\n"
        "3 title=B issue=4 warning lostDigits 3 Custom ID\n");
}
END_TEST

START_TEST(number_formats_are_applied_or_flagged) {
    static const struct {
        const char *code;
        double number;
        const char *text;
        enum evd_cell_display display;
    } cases[] = {{"0%", 0.07, "7%", EVD_DISPLAY_SAME},
                 {"0.0%;[Red]-0.0%", -0.4567, "-45.67%", EVD_DISPLAY_SAME_NUMBER},
                 {"General", 1.5, "1.5", EVD_DISPLAY_SAME},
                 {"GENERAL", 1.5, "1.5", EVD_DISPLAY_SAME},
                 {"#,##0.00_);(#,##0.00)", 1234.5, "1234.50", EVD_DISPLAY_SAME},
                 {"0.00", 1.5, "1.50", EVD_DISPLAY_SAME},
                 {"0.0#", 2, "2.0", EVD_DISPLAY_SAME},
                 {"0.0%", 0.45, "45.0%", EVD_DISPLAY_SAME},
                 {"00.00", -1.1, "-01.10", EVD_DISPLAY_SAME},
                 {"[$-409]000;@", 7, "007", EVD_DISPLAY_SAME},
                 {"0.00", 1.456, "1.456", EVD_DISPLAY_SAME_NUMBER},
                 {"0.00", 1e-7, "1e-07", EVD_DISPLAY_SAME_NUMBER},
                 {"00-00", 107, "0107", EVD_DISPLAY_SAME_NUMBER},
                 {"0.00E+00", 1500, "1500", EVD_DISPLAY_SAME_NUMBER},
                 {"hh:mm", 0.354166666666666, "08:30", EVD_DISPLAY_SAME},
                 {"[$-409]h:mm\\ AM/PM;@", 0.75, "6:00 PM", EVD_DISPLAY_SAME},
                 {"[h]:mm:ss", 1.5, "36:00:00", EVD_DISPLAY_SAME},
                 {"mm:ss", 0.003125, "04:30", EVD_DISPLAY_SAME},
                 {"DD/MM/YYYY HH:MM", 43549.5, "2019-03-25 12:00", EVD_DISPLAY_SAME},
                 {"0\"%\"", 45, "45", EVD_DISPLAY_SAME_NUMBER},
                 {"0 \"days\"", 3, "3", EVD_DISPLAY_SAME_NUMBER},
                 {"# ?/?", 0.5, "0.5", EVD_DISPLAY_DIFFERENT},
                 {"0.0,", 1500, "1500", EVD_DISPLAY_DIFFERENT},
                 {"mmm-yy", 43525, "2019-03-01", EVD_DISPLAY_DIFFERENT},
                 {"h:mm", 1e300, "1e+300", EVD_DISPLAY_DIFFERENT}};
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_buffer out;
        evd_buffer_init(&out, &arena, 0);
        enum evd_cell_display display = evd_number_format_print(evd_number_format_parse(evd_text_from(cases[i].code)),
                                                                cases[i].number, false, &out);
        ck_assert_str_eq(evd_text_copy(&arena, evd_buffer_text(&out)).bytes, cases[i].text);
        ck_assert_msg(display == cases[i].display, "%s", cases[i].code);
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(the_literals_of_a_format_are_added_as_if_typed) {
    static const struct {
        const char *code, *value, *text;
    } cases[] = {{"0\\%", "30", "30%"},
                 {"0\"%\"", "0", "0%"},
                 {"0.0\" (SE)\"", "2.2", "2.2 (SE)"},
                 {"0.0\\ \\(\\S\\E\\)", "2.2", "2.2 (SE)"},
                 {"General\" ± 1.5\"", "-4", "-4 ± 1.5"},
                 {"GENERAL\" (SE)\"", "2.2", "2.2 (SE)"},
                 {"\\±\\ 0.0", "1.5", "± 1.5"},
                 {"\"<\"0.00", "0.05", "<0.05"},
                 {"+0.0\" kg;\";[Red]-0.0\" kg;\"", "-2.5", "-2.5 kg;"},
                 {"0;-0;\"NR\"", "0", "NR"},
                 {"0;\"NR\"", "0", "0"},
                 {"0;\"NR\"", "-99", "NR"},
                 {"_(\"$\"* #,##0_);_(\"$\"* \\(#,##0\\);_(\"$\"* \"-\"??_);_(@_)", "-12", "-12"},
                 {"# ##0\\ \"€\"_€;;\"-\"", "0", "0"},
                 {"0.0E+00", "1500", "1500"},
                 {"0.0e+00\" mm\"", "1500", "1500 mm"},
                 {"0e-0\" µmol/L\"", "2", "2 µmol/L"},
                 {"00-00", "107", "107"},
                 {"0\\%", "many", "many"},
                 {"@\" (SE)\"", "two", "two (SE)"},
                 {"0;0;0;@\\%", "ten", "ten%"}};
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_buffer out;
        char *end;
        const double number = strtod(cases[i].value, &end);
        evd_buffer_init(&out, &arena, 0);
        evd_buffer_print(&out, "|%s", cases[i].value);
        evd_number_format_add_literals(evd_text_from(cases[i].code), *end == '\0' ? &number : NULL, 1, &out);
        ck_assert_str_eq(evd_text_copy(&arena, evd_buffer_text(&out)).bytes + 1, cases[i].text);
    }
    evd_arena_done(&arena);
}
END_TEST

static bool is_title(const void *context, struct evd_text name) {
    (void)context;
    return evd_text_equal(name, EVD_TEXT("Title"));
}

START_TEST(one_of_two_tables_must_be_chosen_and_its_cells_are_exact) {
    struct evd_text file = workbook(SHEET(HEADER), SHEET(HEADER "<row>" TEXT_CELL(" 007 ") "</row>"));
    struct evd_table_options options = {.is_known = is_title};
    struct evd_table_refusal refusal;
    struct evd_table_row row;
    struct evd_table *table;
    struct evd_arena arena;
    evd_arena_init(&arena, TEXT_READER_BYTES);
    ck_assert(!evd_table_open(file, &options, &arena, &table, &refusal));
    ck_assert_str_eq(refusal.message.bytes, "More than one sheet holds a table. Choose a sheet: One, Two.");
    options.sheet = EVD_TEXT("two");
    ck_assert(evd_table_open(file, &options, &arena, &table, &refusal));
    ck_assert_int_eq(evd_table_next(table, &row, &refusal), EVD_TABLE_ROW);
    ck_assert_uint_eq(row.count, 3);
    ck_assert(evd_text_equal(row.cells[0].text, EVD_TEXT(" 007 ")));
    ck_assert_int_eq(evd_table_next(table, &row, &refusal), EVD_TABLE_END);
    evd_arena_done(&arena);
}
END_TEST

/* The arena is far smaller than the bomb, and aborts if it is exceeded. */
static void expect_refused(struct evd_text file, const char *reason) {
    struct evd_table_refusal refusal;
    struct evd_table *table;
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    ck_assert(!evd_table_open(file, &(struct evd_table_options){.is_known = is_title}, &arena, &table, &refusal));
    ck_assert_msg(strstr(refusal.message.bytes, reason) != NULL, "%s", refusal.message.bytes);
    evd_arena_done(&arena);
}

START_TEST(a_zip_bomb_is_refused_even_if_it_lies_about_its_size) {
    enum { SIZE_OFFSET = 24 }; /* of the inflated size in a central directory entry */
    static char bomb[24 * EVD_MIB];
    memset(bomb, ' ', sizeof bomb - 1);
    struct evd_text file = workbook(SHEET(""), bomb);
    expect_refused(file, "inflated bytes");
    size_t entry = file.size_bytes;
    while (memcmp(archive + entry, "PK\1\2", 4) != 0)
        entry--;
    memcpy(archive + entry + SIZE_OFFSET, (const uint8_t[]){100, 0, 0, 0}, 4);
    expect_refused(file, "larger than it declares");
    file.size_bytes /= 2;
    expect_refused(file, "cut off");
}
END_TEST

START_TEST(a_huge_zip_directory_is_refused_before_it_is_loaded) {
    static char file[3 * EVD_MIB];
    static const char start[] = {'P', 'K', 3, 4};
    static const char ends[][22] = {{'P', 'K', 5, 6, [14] = 0x20}, {'P', 'K', 6, 7, [8] = 100}};
    memcpy(file, start, sizeof start);
    file[142] = 0x20; /* 2 MiB, in the zip64 record at 100 */
    for (size_t i = 0; i < 2; i++) {
        memcpy(file + sizeof file - sizeof *ends, ends[i], sizeof *ends);
        expect_reading((struct evd_text){file, sizeof file}, &(struct evd_reference_options){0},
                       "refused tooManyBytes 0 0 \n");
    }
}
END_TEST

EVD_TEST_MAIN("formats: XLSX", number_formats_are_applied_or_flagged, the_literals_of_a_format_are_added_as_if_typed,
              raised_and_lowered_digits_never_lengthen_a_number, shifted_digits_join_no_number_on_either_side,
              a_run_without_properties_has_the_font_of_its_cell, a_struck_part_is_left_out_beside_other_text,
              an_escaped_control_character_is_a_space, errors_and_dates_are_not_data,
              cells_are_read_as_the_spreadsheet_shows_them, one_of_two_tables_must_be_chosen_and_its_cells_are_exact,
              a_zip_bomb_is_refused_even_if_it_lies_about_its_size, a_huge_zip_directory_is_refused_before_it_is_loaded)
