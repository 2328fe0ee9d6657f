#include "../../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/studies/file.h"
#include "evidenced/domain/studies/file_match.h"

START_TEST(a_range_selects_bytes_and_an_invalid_one_the_whole_file) {
    static const struct {
        const char *header;
        enum evd_range_result result;
        int64_t first, count;
    } rows[] = {
        {"bytes=0-0", EVD_RANGE_PARTIAL, 0, 1},   {"Bytes=10-19", EVD_RANGE_PARTIAL, 10, 10},
        {"bytes=90-", EVD_RANGE_PARTIAL, 90, 10}, {"bytes=99-99999999999999999999999", EVD_RANGE_PARTIAL, 99, 1},
        {"bytes=-10", EVD_RANGE_PARTIAL, 90, 10}, {"bytes=-500", EVD_RANGE_PARTIAL, 0, 100},
        {"bytes=100-", EVD_RANGE_OUTSIDE, 0, 0},  {"bytes=-0", EVD_RANGE_OUTSIDE, 0, 0},
        {"bytes=5-4", EVD_RANGE_WHOLE, 0, 100},   {"bytes=0-1,5-6", EVD_RANGE_WHOLE, 0, 100},
        {"bytes=-", EVD_RANGE_WHOLE, 0, 100},     {"a-items=1-2", EVD_RANGE_WHOLE, 0, 100},
        {NULL, EVD_RANGE_WHOLE, 0, 100}};
    for (size_t i = 0; i < EVD_COUNT_OF(rows); i++) {
        int64_t first = 0, count = 0;
        enum evd_range_result result = evd_file_range(evd_text_from(rows[i].header), 100, &first, &count);
        ck_assert_msg(result == rows[i].result && first == rows[i].first && count == rows[i].count, "row %zu", i);
    }
}
END_TEST

START_TEST(the_first_bytes_tell_a_pdf_from_a_web_page) {
    ck_assert_int_eq(evd_file_format_of(EVD_TEXT("%PDF-1.7")), EVD_FILE_FORMAT_PDF);
    ck_assert_int_eq(evd_file_format_of(EVD_TEXT("<!-- proxy -->\n%PDF-1.4")), EVD_FILE_FORMAT_PDF);
    ck_assert_int_eq(evd_file_format_of(EVD_TEXT("\xEF\xBB\xBF\r\n <!DOCTYPE html>")), EVD_FILE_FORMAT_WEB_PAGE);
    ck_assert_int_eq(evd_file_format_of(EVD_TEXT("\xFE\xFF\0<\0h")), EVD_FILE_FORMAT_WEB_PAGE);
    ck_assert_int_eq(evd_file_format_of(EVD_TEXT("PK\3\4<")), EVD_FILE_FORMAT_OTHER);
    ck_assert_int_eq(evd_file_format_of((struct evd_text){0}), EVD_FILE_FORMAT_OTHER);
}
END_TEST

#define T EVD_TEXT_INIT

static const struct evd_study studies[] = {
    {.custom_id = T("12"),
     .doi = T("10.1016/s0140-6736(20)30183-5"),
     .pmid = T("31986264"),
     .authors = T("Doe, J; Müller, K"),
     .year = 2020,
     .title = T("Aspirin in acute ischaemic stroke")},
    {.custom_id = T("2019"), .doi = T("10.1186/s12889-020-09301-4"), .pdf_relative_path = T("PDFs\\a\\Full Text.pdf")},
    {.custom_id = T("S-7"), .open_alex_id = T("W2741809807"), .pdf_relative_path = T("./pdfs/b/full text.pdf")},
    {.doi = T("10.1000/abc"), .title = T("Walking after hip surgery: abstract one")},
    {.doi = T("10.1000/abc"), .title = T("Swimming after knee surgery")},
    {.custom_id = T("12_3"), .doi = T("10.1000/xyz"), .title = T("Editorial"), .pdf_relative_path = T("31986264.docx")},
    {.title = T("Vitamin D as a supplement"),
     .authors = T("Ødegård, Å"),
     .year = 2018,
     .pdf_relative_path = T("7/Müller.pdf"),
     .supplement_paths = T("8/tables.pdf\n9/Mu\u0308he.pdf")},
};

START_TEST(a_file_matches_by_its_strongest_evidence_and_never_by_a_guess) {
    static const struct {
        const char *path, *doi, *title, *studies;
        bool is_supplement;
    } rows[] = {
        {.path = "/home/ada/pdfs/a/full text.pdf", .studies = "1"},
        {.path = "b/Full Text.PDF", .studies = "2"},
        {.path = "full text.pdf", .studies = "12"},
        {.path = "c/full text.pdf", .studies = ""},
        {.path = "31986264.docx", .studies = "5"},
        {.path = "10.1016_S0140-6736(20)30183-5.pdf", .studies = "0"},
        {.path = "Doe 2020 10.1016%2FS0140-6736%2820%2930183-5 (1).pdf", .studies = "0"},
        {.path = "s12889-020-09301-4.pdf", .studies = "1"},
        {.path = "10.1000_xyz.2.pdf", .studies = ""},
        {.path = "10.1000_31986264.pdf", .studies = ""},
        {.path = "10.1000_abc.pdf", .studies = "34"},
        {.path = "Doe_PMID31986264.pdf", .studies = "0"},
        {.path = "Doe 31986264 W2741809807.pdf", .studies = "02"},
        {.path = "#12 - Doe 2019.pdf", .studies = "0"},
        {.path = "12 and S-7.pdf", .studies = "02"},
        {.path = "S-7 and 12.pdf", .studies = "20"},
        {.path = "S-7+12.pdf", .studies = "20"},
        {.path = "12 Doe, with S-7.pdf", .studies = "02"},
        {.path = "S-7 Doe at 12 weeks.pdf", .studies = "2"},
        {.path = "Doe S-7.pdf", .studies = ""},
        {.path = "12_3.pdf", .studies = "5"},
        {.path = "12 weeks of yoga.pdf", .studies = ""},
        {.path = "12_Weeks_of_Yoga.pdf", .studies = ""},
        {.path = "12 and 24 weeks of yoga.pdf", .studies = ""},
        {.path = "12 Aspirin in acute.pdf", .studies = "0"},
        {.path = "12 full text.pdf", .studies = "0"},
        {.path = "7/MU\u0308LLER.pdf", .studies = "6"},
        {.path = "PDF/9/Mühe.pdf", .studies = "6", .is_supplement = true},
        {.path = "Doe et al. - 2020 - Aspirin in acute ischa.pdf", .studies = "0"},
        {.path = "Doe_2020_Aspirin in acute ischaemic stroke_appendix.pdf", .studies = "0", .is_supplement = true},
        {.path = "Roe - 2020 - Aspirin in acute ischaemic stroke.pdf", .studies = ""},
        {.path = "Doe - 2021 - Aspirin in acute ischaemic stroke.pdf", .studies = ""},
        {.path = "Doe - 2020 - Aspirin in acute migraine.pdf", .studies = ""},
        {.path = "Ødega\u030Ard - 2018 - Vitamin D as a supplement.pdf", .studies = "6"},
        {.path = "123.pdf", .studies = ""},
        {.path = "Table 12.pdf", .studies = ""},
        {.path = "2019 Doe.pdf", .studies = ""},
        {.path = "2019.pdf", .studies = "1"},
        {.path = "s-7_supplementary_table_2.pdf", .studies = "2", .is_supplement = true},
        {.path = "s-7 joi190001supp1_prod.pdf", .studies = "2", .is_supplement = true},
        {.path = "s-7.xlsx", .studies = "2", .is_supplement = true},
        {.path = "s-7 Vitamin D supplementation.pdf", .studies = "2"},
        {.path = "x.pdf", .doi = "https://doi.org/10.1000/XYZ.", .title = "Microsoft Word - draft 3", .studies = "5"},
        {.path = "x.pdf", .doi = "10.1000/abc", .studies = "34"},
        {.path = "x.pdf", .doi = "10.1000/abc", .title = "Swimming after knee surgery", .studies = "4"},
        {.path = "x.pdf", .doi = "10.1000/xyz", .title = "Aspirin in acute ischaemic stroke", .studies = "05"},
        {.path = "x.pdf", .title = "ASPIRIN IN ACUTE ISCHAE- MIC STROKE", .studies = "0"},
        {.path = "x.pdf", .title = "Editorial", .studies = ""},
        {.path = "", .studies = "", .is_supplement = true},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(rows); i++) {
        struct evd_arena arena;
        struct evd_file_matcher matcher;
        struct evd_file_match file = {.path = evd_text_from(rows[i].path),
                                      .doi = evd_text_from(rows[i].doi),
                                      .title = evd_text_from(rows[i].title)};
        char found[EVD_FILE_CANDIDATES + 1] = "";
        evd_arena_init(&arena, EVD_MIB);
        evd_file_matcher_init(&matcher, &file, 1, &arena);
        for (size_t at = 0; at < EVD_COUNT_OF(studies); at++)
            evd_file_matcher_offer(&matcher, &studies[at], (evd_uuid){{(uint8_t)('0' + at)}}, &arena);
        for (size_t at = 0; at < file.study_count; at++)
            found[at] = (char)file.studies[at].bytes[0];
        ck_assert_msg(strcmp(found, rows[i].studies) == 0, "row %zu, %s: %s", i, rows[i].path, found);
        ck_assert_msg((file.kind == EVD_FILE_SUPPLEMENT) == rows[i].is_supplement, "row %zu, %s", i, rows[i].path);
        evd_arena_done(&arena);
    }
}
END_TEST

START_TEST(the_names_that_publishers_give_tell_a_supplement_from_the_paper) {
    ck_assert(evd_file_name_marks_supplement(EVD_TEXT("joi190001supp1_prod.pdf"), EVD_TEXT("Naps")));
    ck_assert(evd_file_name_marks_supplement(EVD_TEXT("nejmoa1_disclosures.pdf"), EVD_TEXT("Naps")));
    ck_assert(evd_file_name_marks_supplement(EVD_TEXT("nejmoa1_data-sharing.pdf"), EVD_TEXT("Naps")));
    ck_assert(!evd_file_name_marks_supplement(EVD_TEXT("Needle sharing.pdf"), EVD_TEXT("Needle sharing")));
    ck_assert(!evd_file_name_marks_supplement(EVD_TEXT("jama_lund_2019_oi_190001.pdf"), EVD_TEXT("Naps")));
}
END_TEST

START_TEST(the_limit_has_room_only_if_every_unattached_content_fits) {
    const struct evd_file_content three = {.size_bytes = 3}, four = {.size_bytes = 4}, *both[] = {&three, &four};
    ck_assert(evd_file_limit_has_room_for(10, 3, both, 2));
    ck_assert(!evd_file_limit_has_room_for(10, 4, both, 2));
    ck_assert(evd_file_limit_has_room_for(10, 4, both, 1));
    ck_assert(!evd_file_limit_has_room_for(10, 11, NULL, 0));
}
END_TEST

START_TEST(a_content_is_announced_once_an_upload_has_stored_all_of_it) {
    struct evd_file_content content = {.size_bytes = 3, .chunk_bytes = 2, .chunk_count = 1, .is_uploading = true};
    ck_assert(!evd_file_content_is_announced(&content));
    content.chunk_count = 2;
    ck_assert(evd_file_content_is_announced(&content));
    content.is_uploading = false;
    ck_assert(!evd_file_content_is_announced(&content));
}
END_TEST

START_TEST(full_texts_need_an_inclusion_only_if_every_stage_that_reads_them_does) {
    static const struct evd_profile profile;
    static const struct evd_form form;
    static const struct evd_stage first = {.base.id = {{1}}}, second = {.base.id = {{2}}}, third = {.base.id = {{3}}};
    struct evd_stage_rules stages[] = {
        {.stage = &first}, {.stage = &second, .required = &profile}, {.stage = &third, .form = &form}};
    const struct evd_workflow abstracts = {.stages = stages, .count = 1}, chain = {.stages = stages, .count = 2},
                              open_form = {.stages = stages, .count = 3};
    ck_assert(!evd_full_texts_need_inclusion(&abstracts, evd_uuid_nil()));
    ck_assert(evd_full_texts_need_inclusion(&chain, evd_uuid_nil()));
    ck_assert(!evd_full_texts_need_inclusion(&chain, first.base.id));
    ck_assert(!evd_full_texts_need_inclusion(&open_form, evd_uuid_nil()));
    ck_assert(evd_full_texts_need_inclusion(&open_form, second.base.id));
}
END_TEST

EVD_TEST_MAIN("domain: files", full_texts_need_an_inclusion_only_if_every_stage_that_reads_them_does,
              the_limit_has_room_only_if_every_unattached_content_fits,
              a_content_is_announced_once_an_upload_has_stored_all_of_it,
              the_names_that_publishers_give_tell_a_supplement_from_the_paper,
              a_range_selects_bytes_and_an_invalid_one_the_whole_file, the_first_bytes_tell_a_pdf_from_a_web_page,
              a_file_matches_by_its_strongest_evidence_and_never_by_a_guess)
