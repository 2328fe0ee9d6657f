/* Tells the RevMan formats from other files, and from each other. */
#include "synthesis/formats/revman/revman.h"

#include "evidenced/synthesis/domain/imported/shared_outcomes.h"
#include "evidenced/synthesis/formats/input/imported_review.h"

enum { SEARCHED_BYTES = 64 * 1024 };

static bool is_zip(struct evd_text content) {
    return evd_text_starts_with(content, EVD_TEXT("PK\x03\x04"));
}

bool evd_revman_detect(struct evd_text content, struct evd_arena *scratch) {
    if (is_zip(content)) return evd_revman_is_package(content, scratch);
    /* Without its zero bytes, the ASCII of UTF-16 reads like that of any other encoding. */
    const struct evd_text start = head(content, SEARCHED_BYTES);
    char *bytes = evd_arena_alloc(scratch, start.size_bytes + 1);
    struct evd_text text = {bytes, 0};
    for (size_t i = 0; i < start.size_bytes; i++)
        if (start.bytes[i] > 0 && start.bytes[i] < 0x7F) bytes[text.size_bytes++] = start.bytes[i];
    return begins(strip(text), "<") ? contains(text, "<COCHRANE_REVIEW") : evd_revman_is_table(content);
}

/* An analysis may have taken its direction from another one of its outcome. */
static void remove_settled_notes(const struct evd_revman_builder *builder, struct evd_imported_review *review) {
    const struct evd_revman_direction_note *notes =
        EVD_REVMAN_ITEMS(builder->direction_notes, struct evd_revman_direction_note);
    for (size_t i = EVD_REVMAN_COUNT(builder->direction_notes, struct evd_revman_direction_note); i-- > 0;) {
        if (review->outcomes[notes[i].outcome].better == 0) continue;
        struct evd_imported_omission *settled = &review->omissions[notes[i].omission];
        review->omission_count--;
        memmove(settled, settled + 1, (review->omission_count - notes[i].omission) * sizeof *settled);
    }
}

/* Scripts may give the exported table a direction, as they do a sheet. */
static void take_directions(const struct evd_review_file *file, struct evd_imported_review *review) {
    enum evd_benefit_direction given = 0;
    for (size_t i = 0; i < file->choice_count; i++)
        if (equals(file->choices[i].id, "direction") && is_listed(file->choices[i].value, "lower|higher"))
            given = equals(file->choices[i].value, "lower") ? EVD_BENEFIT_LOWER : EVD_BENEFIT_HIGHER;
    for (size_t i = 0; i < review->analysis_count && given != 0; i++) {
        struct evd_imported_outcome *outcome = &review->outcomes[review->analyses[i].outcome];
        if (outcome->better == 0) outcome->better = given;
        review->analyses[i].definition.better = evd_name_of((int)outcome->better);
    }
}

bool evd_revman_read(const struct evd_review_file *file, struct evd_arena *arena,
                     struct evd_imported_review *ret_review, struct evd_table_refusal *ret_refusal) {
    if (file->content.size_bytes > EVD_IMPORTED_FILE_BYTES) {
        *ret_refusal =
            evd_table_refuse(EVD_ERROR_TOO_MANY_BYTES, (struct evd_table_place){0}, EVD_IMPORTED_FILE_BYTES, arena);
        return false;
    }
    struct evd_source *source = evd_source_open(file->content, file->encoding, (struct evd_page_eviction){0}, arena);
    struct evd_revman_builder builder;
    evd_revman_builder_init(&builder, source, source->is_zip ? EVD_IMPORTED_REVMAN_PACKAGE : EVD_IMPORTED_REVMAN_5);
    builder.takes_ratios_of_means = file->takes_ratios_of_means;
    builder.encoding = file->encoding;
    if (source->is_zip)
        evd_revman_read_package(&builder);
    else if (evd_revman_is_table(file->content))
        evd_revman_read_table(&builder);
    else
        evd_revman_read_xml(&builder);
    if (builder.studies.size_bytes == 0)
        evd_source_failf(source, EVD_ERROR_UNREADABLE_FILE, "The review has no studies. It may be a protocol.");
    if (source->failed) {
        *ret_refusal = source->error;
        return false;
    }
    *ret_review = evd_revman_builder_finish(&builder);
    evd_imported_outcomes_share(ret_review, arena);
    if (!source->is_zip && evd_revman_is_table(file->content)) take_directions(file, ret_review);
    evd_revman_ask_about_opposed(file, ret_review, arena);
    remove_settled_notes(&builder, ret_review);
    for (size_t i = 0; file->states_events && i < ret_review->outcome_count; i++)
        ret_review->outcomes[i].event = evd_revman_event(&ret_review->outcomes[i]);
    return true;
}
