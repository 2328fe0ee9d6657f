#include "../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/formats/references/retraction_watch.h"

#define HEADER                                                                                                         \
    "Record ID,Title,RetractionDate,RetractionDOI,OriginalPaperDOI,OriginalPaperPubMedID,RetractionNature,Paywalled\n"

static struct evd_arena arena;
static struct evd_table_refusal refusal;

/* NULL: refused. */
static const struct evd_retraction_file *read_file(const char *text) {
    struct evd_retraction_reader *reader;
    enum evd_table_next next = EVD_TABLE_ROW;
    if (!evd_retraction_reader_open(evd_text_from(text), EVD_TEXT(""), (struct evd_page_eviction){0},
                                    EVD_TEXT("2026-03-01"), &arena, &reader, &refusal))
        return NULL;
    while (next == EVD_TABLE_ROW)
        next = evd_retraction_reader_advance(reader, 2, &arena, &refusal);
    return next == EVD_TABLE_END ? evd_retraction_reader_file(reader) : NULL;
}

static struct evd_shard_change load(const struct evd_retraction_shard *stored, evd_uuid paper, const char *text) {
    const struct evd_retraction_file *file = read_file(text);
    ck_assert_msg(file != NULL, "%s", refusal.message.bytes);
    return evd_retraction_shard_merge(stored, file, evd_retraction_shard_of(paper), &arena);
}

/* "retraction|concern", or "unlisted". */
static const char *marks_of(const struct evd_retraction_shard *shard, evd_uuid paper) {
    struct evd_study_row marks;
    if (!evd_listed_marks(shard, paper, &arena, &marks)) return "unlisted";
    return evd_text_print(&arena, "%s|%s", marks.retraction.size_bytes > 0 ? marks.retraction.bytes : "",
                          marks.concern.size_bytes > 0 ? marks.concern.bytes : "")
        .bytes;
}

START_TEST(the_notices_of_a_paper_decide_its_marks) {
    static const struct {
        const char *rows, *marks;
    } table[] = {
        {"1,T,7/12/2023 0:00,10.5555/N,10.5555/A,0,Retraction,No\n",
         "Retraction Watch: retracted on 2023-07-12 (doi: 10.5555/n)|"},
        {"1,T,,unavailable,https://doi.org/10.5555/a,,Retraction,No\n", "Retraction Watch: retracted|"},
        {"1,T,2023-07-12,,10.5555/a,0,Expression of concern,No",
         "|Retraction Watch: expression of concern on 2023-07-12"},
        {"1,T,1/2/2020,,10.5555/a,0,Correction,No\n", "|"},
        {"1,T,1/2/2020,,10.5555/a,0,Retraction,No\n2,T,1/3/2020,,10.5555/a,0,Reinstatement,No\n", "|"},
        {"1,T,1/2/2021,,10.5555/a,0,Retraction,No\n2,T,12/3/2020,,10.5555/a,0,Reinstatement,No\n",
         "Retraction Watch: retracted on 2021-01-02|"},
        {"1,Café,1/2/2020,,10.5555/a,0,Retraction,No\n", "Retraction Watch: retracted on 2020-01-02|"},
        {"1,T,1/2/2020,10.5555/a,10.5555/b,0,Retraction,No\n", "unlisted"},
    };
    evd_arena_init(&arena, 256 * EVD_MIB);
    const evd_uuid paper = evd_listed_paper(EVD_IDENTITY_DOI, EVD_TEXT("10.5555/a"));
    for (size_t i = 0; i < EVD_COUNT_OF(table); i++) {
        struct evd_shard_change change = load(NULL, paper, evd_text_print(&arena, HEADER "%s", table[i].rows).bytes);
        ck_assert_str_eq(marks_of(&change.shard, paper), table[i].marks);
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_later_file_changes_only_what_it_names) {
    evd_arena_init(&arena, 256 * EVD_MIB);
    const evd_uuid paper = evd_listed_paper(EVD_IDENTITY_PMID, EVD_TEXT("77"));
    const char *text = HEADER "1,T,1/2/2020,,unavailable,77.0,Retraction,No\n";
    struct evd_shard_change first = load(NULL, paper, text);
    ck_assert(first.is_changed && first.added == 1);
    ck_assert(!load(&first.shard, paper, text).is_changed);
    ck_assert(!load(&first.shard, paper, HEADER "2,T,1/2/2020,,,78,Retraction,No\n").is_changed);

    struct evd_shard_change next = load(&first.shard, paper, HEADER "1,T,1/2/2020,,,77,Reinstatement,No\n");
    ck_assert(next.added == 0 && next.changed == 1);
    ck_assert_str_eq(marks_of(&next.shard, paper), "|");
    next = load(&first.shard, paper, HEADER "1,T,1/2/2020,,,78,Retraction,No\n");
    ck_assert_str_eq(marks_of(&next.shard, paper), "|");
    ck_assert_str_eq(marks_of(&first.shard, paper), "Retraction Watch: retracted on 2020-01-02|");
    evd_arena_done(&arena);
}
END_TEST

START_TEST(rows_that_say_nothing_are_counted_and_the_future_dates_no_list) {
    evd_arena_init(&arena, 256 * EVD_MIB);
    const struct evd_retraction_file *file = read_file(HEADER "1,T,1/2/2020,,unavailable,0,Retraction,No\n"
                                                              ",,,,,,,\n"
                                                              "2,T,1/2/2021,,10.5555/a,0,,No\n"
                                                              "3,T,1/2/2062,,10.5555/a,0,Retraction,No\n");
    ck_assert(file->rows == 2 && file->unidentified == 1 && file->unreadable == 1);
    ck_assert_str_eq(file->newest_date.bytes, "2020-01-02");
    struct evd_retraction_list list = {.rows = 2, .newest_date = EVD_TEXT("2020-01-02")};
    ck_assert_int_eq(evd_retraction_file_fit(file, &list), EVD_RETRACTIONS_FIT);
    list.newest_date = EVD_TEXT("2020-01-03");
    ck_assert_int_eq(evd_retraction_file_fit(file, &list), EVD_RETRACTIONS_OLDER);
    list.rows = 3;
    ck_assert_int_eq(evd_retraction_file_fit(file, &list), EVD_RETRACTIONS_FEWER);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_cut_or_foreign_file_is_refused_with_the_cause) {
    static const struct {
        const char *text, *cause;
    } table[] = {
        {"title,doi\nA,10.5555/a\n", "no column RetractionNature"},
        {"<html><body>Not found</body></html>\n", "no column RetractionNature"},
        {"Record ID,RetractionDate,OriginalPaperDOI,RetractionNature\n1,,,Retraction\n", "OriginalPaperPubMedID"},
        {HEADER, "no row"},
        {HEADER "1,T,25/2/2020,,10.5555/a,0,Retraction,No\n", "day first"},
    };
    const char whole[] =
        HEADER "1,T,1/2/2020,,10.5555/a,0,Retraction,No\n2,\"A, B\",1/2/2020,,10.5555/b,0,Retraction,No";
    evd_arena_init(&arena, 1024 * EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(table); i++) {
        ck_assert_ptr_null(read_file(table[i].text));
        ck_assert_msg(strstr(refusal.message.bytes, table[i].cause) != NULL, "%s", refusal.message.bytes);
    }
    for (int size = (int)(strrchr(whole, '\n') - whole) + 2; size < (int)strlen(whole); size++) {
        ck_assert_msg(read_file(evd_text_print(&arena, "%.*s", size, whole).bytes) == NULL, "%.*s", size, whole);
        ck_assert_msg(strstr(refusal.message.bytes, "middle of row 3") != NULL, "%s", refusal.message.bytes);
        evd_arena_reset(&arena);
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_paper_cannot_fill_more_than_a_shard) {
    static struct evd_retraction_file file;
    evd_arena_init(&arena, 256 * EVD_MIB);
    evd_retraction_file_init(&file, &arena);
    const struct evd_study_row paper = {.pmid = EVD_TEXT("7")};
    size_t shard = evd_retraction_shard_of(evd_listed_paper(EVD_IDENTITY_PMID, paper.pmid));
    for (int64_t record = 1; record <= EVD_LIMIT_SHARD_NOTICES + 1; record++) {
        if (record > EVD_LIMIT_SHARD_NOTICES)
            ck_assert(!evd_retraction_shard_merge(NULL, &file, shard, &arena).is_too_large);
        evd_retraction_file_add(&file, (struct evd_listed_notice){.record = record}, &paper, EVD_TEXT(""), &arena,
                                &arena);
    }
    ck_assert(evd_retraction_shard_merge(NULL, &file, shard, &arena).is_too_large);
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("formats: the list of retractions", the_notices_of_a_paper_decide_its_marks,
              a_later_file_changes_only_what_it_names, rows_that_say_nothing_are_counted_and_the_future_dates_no_list,
              a_cut_or_foreign_file_is_refused_with_the_cause, a_paper_cannot_fill_more_than_a_shard)
