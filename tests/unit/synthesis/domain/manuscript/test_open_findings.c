#include "../../../../support/test.h"

#include "evidenced/synthesis/domain/manuscript/open_findings.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/wording/names.h"

static struct evd_arena arena = {.cap_bytes = 1 << 20};

static const char *text_of(const struct evd_open_finding_kind *kinds, size_t count, bool is_sealed) {
    struct evd_builder *builder = evd_builder_new(&arena);
    struct evd_buffer out;
    evd_open_findings_write(kinds, count, is_sealed, false, builder);
    if (evd_builder_so_far(builder)->sections.count == 0) return "no section";
    evd_buffer_init(&out, &arena, 256);
    evd_prose_write_plain(evd_builder_document(builder)->sections.items, &out);
    return evd_text_copy(&arena, evd_buffer_text(&out)).bytes;
}

START_TEST(the_section_exists_only_while_something_is_open) {
    const struct evd_open_finding_kind kind = {.title = EVD_TEXT("Conflicts"), .effect = EVD_TEXT("Why."), .count = 2};
    ck_assert_str_eq(text_of(NULL, 0, true), "no section");
    ck_assert_str_eq(text_of(&kind, 1, true), "- [Conflicts (2 open problems). Why.]\n");
    const struct evd_open_finding_kind work = {
        .title = EVD_TEXT("Undecided"), .effect = EVD_TEXT("Why."), .count = 1, .waiting_studies = 106};
    ck_assert_str_eq(text_of(&work, 1, true), "- [Undecided (106 studies). Why.]\n");
    ck_assert_ptr_nonnull(strstr(text_of(NULL, 0, false), "still being saved"));
}
END_TEST

EVD_TEST_MAIN("domain: open findings in a manuscript", the_section_exists_only_while_something_is_open)
