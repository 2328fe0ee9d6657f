#include "../forms.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/studies/finder.h"
#include "evidenced/domain/studies/study_label.h"

START_TEST(a_label_is_the_first_surname_and_the_year) {
    static const struct {
        const char *authors, *custom_id, *title, *label;
    } cases[] = {
        {"Aronson, J. D.; Palmer, C. E.", "", "", "Aronson 1948"},
        {"Aronson JD, Palmer CE", "", "", "Aronson 1948"},
        {"Aronson J.D. and Palmer C.E.", "", "", "Aronson 1948"},
        {"J. D. Aronson and C. E. Palmer", "", "", "Aronson 1948"},
        {"Joseph D. Aronson", "", "", "Aronson 1948"},
        {"van der Berg É Jr", "", "", "van der Berg 1948"},
        {"Frimodt-Møller et al.", "", "", "Frimodt-Møller 1948"},
        {"LI X", "", "", "LI 1948"},
        {"王 伟", "", "", "王 伟 1948"},
        {"TPT Madras", "", "", "TPT Madras 1948"},
        {"Food and Drug Administration", "", "", "Food and Drug Administration 1948"},
        {"Writing Group for the Women's Health Initiative of Investigators", "", "",
         "Writing Group for the Women's Health Initiative of 1948"},
        {"Anna Lund, B. Moe, Carl Berg", "", "", "Lund 1948"},
        {"Anna Lund; Bo Moe", "", "", "Lund 1948"},
        {"Anna Maria van der Berg et al.", "", "", "van der Berg 1948"},
        {"Anna van Dam and Bo Moe", "", "", "van Dam 1948"},
        {"Anna Lund", "", "", "Lund 1948"},
        {"Wang Xiaoming, Li Hua", "", "", "Wang 1948"},
        {"Xiaoming Wang, Hua Li", "", "", "Wang 1948"},
        {"Garcia Lopez, Maria", "", "", "Garcia Lopez 1948"},
        {"Garcia Lopez, Maria Jose; Ek, D", "", "", "Garcia Lopez 1948"},
        {"Garcia Lopez M, Ek D", "", "", "Garcia Lopez 1948"},
        {"Stein & Aronson", "", "", "Stein & Aronson 1948"},
        {"Public Health England", "", "", "Public Health England 1948"},
        {"['Berg C', 'Ek D']", "", "", "Berg 1948"},
        {"c(\"O'Neil, C\", \"Ek, D\")", "", "", "O'Neil 1948"},
        {"", "", "Lund 1948", "Lund 1948"},
        {"", "", "Lund (1948b)", "Lund 1948b"},
        {"Lund_1948", "", "", "Lund 1948"},
        {"", "", "Vision 2020", "Vision 2020 1948"},
        {"", "NCT00000102", "A trial", "NCT00000102 1948"},
        {" ; ", "", "BCG vaccination among American Indians", "BCG vaccination among 1948"},
        {"", "", "", "Anonymous 1948"},
    };
    begin();
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_study study = {.authors = evd_text_from(cases[i].authors),
                                  .custom_id = evd_text_from(cases[i].custom_id),
                                  .title = evd_text_from(cases[i].title),
                                  .year = 1948};
        ck_assert_str_eq(evd_study_label(&study, &arena).bytes, cases[i].label);
    }
    ck_assert_str_eq(evd_study_label(&(struct evd_study){0}, &arena).bytes, "Anonymous n.d.");
    end();
}
END_TEST

START_TEST(namesakes_are_lettered_and_studies_that_are_not_included_come_last) {
    enum { MANY = 28 };
    struct evd_labelled_study studies[4 + MANY] = {{.label = EVD_TEXT("Hart 1977"), .rank = EVD_LABEL_OTHER},
                                                   {.label = EVD_TEXT("Hart 1977")},
                                                   {.label = EVD_TEXT("ABE 2001")},
                                                   {.label = EVD_TEXT("Abe 2001")}};
    struct evd_label_register labels;
    begin();
    evd_label_register_init(&labels, &(struct evd_printed_labels){0}, MANY, &arena);
    for (size_t i = 0; i < 4 + MANY; i++) {
        if (i >= 4) studies[i].label = EVD_TEXT("Li 2020");
        evd_study_label_count(&labels, &studies[i], &arena);
    }
    struct evd_labelled_study listed_alone = studies[0];
    evd_study_labels_make_unique(&listed_alone, 1, &arena);
    ck_assert_str_eq(listed_alone.label.bytes, "Hart 1977b");
    evd_study_labels_make_unique(studies, 4 + MANY, &arena);
    static const char *const first[] = {"ABE 2001a", "Abe 2001b", "Hart 1977", "Hart 1977b", "Li 2020a"};
    for (size_t i = 0; i < EVD_COUNT_OF(first); i++)
        ck_assert_str_eq(studies[i].label.bytes, first[i]);
    ck_assert(studies[2].rank == EVD_LABEL_IN_FORM);
    ck_assert_str_eq(studies[4 + 25].label.bytes, "Li 2020z");
    ck_assert_str_eq(studies[4 + 27].label.bytes, "Li 2020ab");
    end();
}
END_TEST

enum { MOST_STUDIES = 4 };

/* Labels the studies 1, 2, … and adds them to `printed`, as saving a version does. Returns "LABEL=STUDY …". */
static const char *print_version(struct evd_printed_labels *printed, const char *const names[MOST_STUDIES]) {
    struct evd_labelled_study studies[MOST_STUDIES];
    struct evd_label_register labels;
    struct evd_text line = EVD_TEXT("");
    size_t count = 0;
    evd_label_register_init(&labels, printed, MOST_STUDIES, &arena);
    for (unsigned i = 0; i < MOST_STUDIES; i++) {
        if (names[i] == NULL) continue;
        studies[count] = (struct evd_labelled_study){
            .id.bytes = {(uint8_t)(i + 1)}, .label = evd_text_from(names[i]), .tag = (uint8_t)(i + 1)};
        evd_study_label_count(&labels, &studies[count++], &arena);
    }
    evd_study_labels_make_unique(studies, count, &arena);
    evd_printed_labels_add(printed, studies, count, &arena);
    for (size_t i = 0; i < count; i++)
        line =
            evd_text_print(&arena, "%s%s%s=%d", line.bytes, i > 0 ? ", " : "", studies[i].label.bytes, studies[i].tag);
    return line.bytes;
}

START_TEST(a_printed_label_stays_with_its_study_and_passes_to_no_other) {
    static const struct {
        const char *first[MOST_STUDIES], *second[MOST_STUDIES], *expected;
    } cases[] = {
        {{"Li 2020", "Li 2020"}, {NULL, "Li 2020"}, "Li 2020b=2"},
        {{"Li 2020", "Li 2020"}, {NULL, NULL, "Li 2020"}, "Li 2020c=3"},
        {{NULL, "Li 2020", "Li 2020"}, {"Li 2020", "Li 2020", "Li 2020"}, "Li 2020a=2, Li 2020b=3, Li 2020c=1"},
        {{NULL, "Li 2020"}, {"LI 2020", "Li 2020"}, "Li 2020=2, LI 2020b=1"},
        {{"Li 2020"}, {"Li 2021", "Li 2020"}, "Li 2020b=2, Li 2021=1"}, /* the year was corrected */
        /* An imported review's labels have their letters already. */
        {{"Li 2020b"}, {"Li 2020b", "Li 2020", "Li 2020"}, "Li 2020a=2, Li 2020b=1, Li 2020c=3"},
        {{"Li 2020", "Li 2020"}, {"Li 2020", "Li 2020", "Li 2020a"}, "Li 2020a=1, Li 2020b=2, Li 2020c=3"},
        /* A letter follows the year. */
        {{"Li 2020 left", "Li 2020 left"}, {NULL, "Li 2020 left", "Li 2020 left"}, "Li 2020b left=2, Li 2020c left=3"},
        {{"Li 2020 left", "Li 2020a left"}, {"Li 2020 left", "Li 2020a left"}, "Li 2020a left=2, Li 2020b left=1"},
        {{"Li n.d.", "Li n.d."}, {NULL, "Li n.d."}, "Li n.d.b=2"},
    };
    begin();
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_printed_labels printed = {0};
        (void)print_version(&printed, cases[i].first);
        const char *second = print_version(&printed, cases[i].second),
                   *third = print_version(&printed, cases[i].second);
        ck_assert_str_eq(second, cases[i].expected);
        ck_assert_str_eq(third, cases[i].expected);
    }
    end();
}
END_TEST

START_TEST(a_study_that_was_moved_in_keeps_its_letter_and_its_words) {
    static const struct {
        const char *name, *authors, *expected;
    } cases[] = {{"Li 2020", "Li", "Li 2020c"},          {"Li et al. (2020b)", "Li", "Li 2020b"},
                 {"Li 2020a", "Li", "Li 2020a"},         {"Li 2020a", "Li", "Li 2020d"},
                 {"Ek 2020b", "Ek 2020b", "Ek 2020b"},   {"Moe (2020)", "Moe", "Moe 2020"},
                 {"Vik 2020b [12]", "Vik", "Vik 2020b"}, {"Vik 2020 A", "Vik", "Vik 2020a"},
                 {"Berg 2020 S1", "Berg", "Berg 2020"},  {"Lund 2020 left knee", "", "Lund 2020 left knee"}};
    enum { CASES = EVD_COUNT_OF(cases) };
    struct evd_labelled_study studies[CASES];
    struct evd_label_register labels;
    begin();
    evd_label_register_init(&labels, &(struct evd_printed_labels){0}, CASES, &arena);
    for (size_t i = 0; i < CASES; i++) {
        struct evd_study_label name = {.name = EVD_TEXT("Study ID"), .value = evd_text_from(cases[i].name)};
        const struct evd_study study = {.base.id.bytes = {(uint8_t)(i + 1)},
                                        .authors = evd_text_from(cases[i].authors),
                                        .year = 2020,
                                        .labels = {&name, 1}};
        studies[i] = evd_label_register_add(&labels, &study, EVD_LABEL_IN_FORM, &arena);
        studies[i].tag = (uint8_t)i;
    }
    evd_study_labels_make_unique(studies, CASES, &arena);
    for (size_t i = 0; i < CASES; i++)
        ck_assert_str_eq(studies[i].label.bytes, cases[studies[i].tag].expected);
    end();
}
END_TEST

/* `name` is the study's in its file, which was imported with the review or else moved in. */
struct named_study {
    const char *name;
    bool is_imported;
    enum evd_label_rank rank;
    const char *printed, *expected;
};

static struct evd_study study_named(const struct named_study *named, size_t at) {
    struct evd_study study = {.base.id.bytes = {(uint8_t)(at + 1)}, .title = evd_text_from(named->name), .year = 2020};
    const struct evd_study_origin origin = {.label = study.title};
    const struct evd_study_label name = {.name = EVD_TEXT("Study ID"), .value = study.title};
    if (named->is_imported) {
        study.origin = evd_arena_copy(&arena, &origin, sizeof origin);
        return study;
    }
    study.labels.items = evd_arena_copy(&arena, &name, sizeof name);
    study.labels.count = 1;
    (void)evd_finder_read_name(&study, &arena);
    return study;
}

static void expect_labels(const struct named_study named[MOST_STUDIES]) {
    struct evd_printed_label printed[MOST_STUDIES];
    struct evd_labelled_study studies[MOST_STUDIES];
    struct evd_label_register labels;
    size_t count = 0, printed_count = 0;
    for (; count < MOST_STUDIES && named[count].name != NULL; count++)
        if (named[count].printed != NULL)
            printed[printed_count++] = (struct evd_printed_label){.study.bytes = {(uint8_t)(count + 1)},
                                                                  .label = evd_text_from(named[count].printed)};
    evd_label_register_init(&labels, &(struct evd_printed_labels){.labels = {printed, printed_count}}, count, &arena);
    for (size_t i = 0; i < count; i++) {
        const struct evd_study study = study_named(&named[i], i);
        if (named[i].printed != NULL)
            ck_assert_str_eq(evd_study_printed_label(&labels, &study, &arena).bytes, named[i].printed);
        studies[i] = evd_label_register_add(&labels, &study, named[i].rank, &arena);
        studies[i].tag = (uint8_t)i;
    }
    evd_study_labels_make_unique(studies, count, &arena);
    for (size_t i = 0; i < count; i++)
        ck_assert_str_eq(studies[i].label.bytes, named[studies[i].tag].expected);
}

START_TEST(imported_and_moved_in_studies_never_share_a_label) {
    static const struct named_study cases[][MOST_STUDIES] = {
        {{"Lund 2020a", .is_imported = true, .expected = "Lund 2020a"},
         {"Lund 2020b", .is_imported = true, .expected = "Lund 2020b"},
         {"Lund 2020b", .expected = "Lund 2020c"}},
        {{"Lund 2020b", .is_imported = true, .expected = "Lund 2020b"},
         {"Lund 2020", .expected = "Lund 2020a"},
         {"Lund 2020", .expected = "Lund 2020c"}},
        {{"Lund 2020", .is_imported = true, .expected = "Lund 2020"},
         {"Lund 2020A", .is_imported = true, .expected = "Lund 2020A"},
         {"Lund 2020", .expected = "Lund 2020b"}},
        /* A further report has the label of its study, and may come first. */
        {{"Lund 2020a", .is_imported = true, .rank = EVD_LABEL_OTHER, .expected = "Lund 2020b"},
         {"Lund 2020a", .is_imported = true, .expected = "Lund 2020a"}},
        {{"Lund 2020b", .is_imported = true, .rank = EVD_LABEL_GONE, .expected = "Lund 2020b"}},
        {{"Lund 2020 left", .expected = "Lund 2020a left"}, {"Lund 2020 left", .expected = "Lund 2020b left"}},
    };
    begin();
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++)
        expect_labels(cases[i]);
    end();
}
END_TEST

/* Every seventh combination of four namesakes. Those that are included get the same labels without the others. */
START_TEST(a_record_that_is_not_included_changes_no_letter_of_one_that_is) {
    static const char *const names[] = {"Lund 2020", "Lund 2020a", "Lund 2020b"};
    enum { NAMES = EVD_COUNT_OF(names), RANKS = EVD_LABEL_GONE + 1, KINDS = NAMES * RANKS * 2, STEP = 7 };
    begin();
    expect_labels(
        (const struct named_study[MOST_STUDIES]){{"Lund 2020", .expected = "Lund 2020a"},
                                                 {"Lund 2020b", .rank = EVD_LABEL_OTHER, .expected = "Lund 2020c"},
                                                 {"Lund 2020", .expected = "Lund 2020b"},
                                                 {"Lund 2020e", .rank = EVD_LABEL_OTHER, .expected = "Lund 2020e"}});
    for (unsigned combination = 0; combination < KINDS * KINDS * KINDS * KINDS; combination += STEP) {
        const struct evd_arena_mark mark = evd_arena_mark(&arena);
        struct evd_labelled_study all[MOST_STUDIES], included[MOST_STUDIES];
        struct evd_label_register of_all, of_included;
        size_t count = 0;
        evd_label_register_init(&of_all, &(struct evd_printed_labels){0}, 1, &arena);
        evd_label_register_init(&of_included, &(struct evd_printed_labels){0}, 1, &arena);
        for (unsigned i = 0, rest = combination; i < MOST_STUDIES; i++, rest /= KINDS) {
            all[i] = (struct evd_labelled_study){.label = evd_text_from(names[rest % NAMES]),
                                                 .rank = rest / NAMES % RANKS,
                                                 .is_imported = rest / NAMES / RANKS % 2,
                                                 .tag = (uint8_t)i};
            included[count] = all[i];
            if (all[i].rank <= EVD_LABEL_SCREENED_IN) evd_study_label_count(&of_included, &included[count++], &arena);
            evd_study_label_count(&of_all, &all[i], &arena);
        }
        evd_study_labels_make_unique(all, MOST_STUDIES, &arena);
        evd_study_labels_make_unique(included, count, &arena);
        bool is_right = true;
        for (size_t i = 0; i < MOST_STUDIES; i++) {
            for (size_t at = 0; at < i; at++)
                is_right &= !evd_text_equal(all[at].label, all[i].label);
            for (size_t at = 0; at < count; at++)
                is_right &= included[at].tag != all[i].tag || evd_text_equal(included[at].label, all[i].label);
        }
        if (!is_right) ck_abort_msg("combination %u", combination);
        evd_arena_rewind(&arena, mark);
    }
    end();
}
END_TEST

START_TEST(a_label_that_an_earlier_release_printed_stays) {
    static const struct named_study cases[][MOST_STUDIES] = {
        {{"Lund 2020 left", .printed = "Lund 2020 left 2020", .expected = "Lund 2020 left 2020"},
         {"Lund 2020 right", .expected = "Lund 2020 right"}},
        {{"Lund 2020 left knee", .printed = "Lund 2020 left 2020a", .expected = "Lund 2020 left 2020a"},
         {"Lund 2020 left hip", .printed = "Lund 2020 left 2020b", .expected = "Lund 2020 left 2020b"}},
        {{"Lund 2020 left", .printed = "Lund 2020 lefta", .expected = "Lund 2020 lefta"},
         {"Lund 2020 left", .printed = "Lund 2020 leftb", .expected = "Lund 2020 leftb"},
         {"Lund 2020 left", .expected = "Lund 2020c left"}},
    };
    begin();
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++)
        expect_labels(cases[i]);
    end();
}
END_TEST

EVD_TEST_MAIN("domain: study labels", a_label_is_the_first_surname_and_the_year,
              namesakes_are_lettered_and_studies_that_are_not_included_come_last,
              a_printed_label_stays_with_its_study_and_passes_to_no_other,
              a_study_that_was_moved_in_keeps_its_letter_and_its_words,
              imported_and_moved_in_studies_never_share_a_label,
              a_record_that_is_not_included_changes_no_letter_of_one_that_is,
              a_label_that_an_earlier_release_printed_stays)
