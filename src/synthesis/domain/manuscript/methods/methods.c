/* The question, the criteria and the software. */
#include "synthesis/domain/manuscript/methods/parts.h"

static bool repeats_criteria(const struct evd_methods *methods, size_t at) {
    for (size_t i = 0; i < at; i++)
        if (evd_text_equal(evd_text_trim(methods->screenings[i].criteria),
                           evd_text_trim(methods->screenings[at].criteria)))
            return true;
    return false;
}

static size_t count_criteria(const struct evd_methods *methods) {
    size_t count = 0;
    for (size_t i = 0; i < methods->screening_count; i++)
        count += !evd_prose_is_blank(methods->screenings[i].criteria) && !repeats_criteria(methods, i);
    return count;
}

static bool has_criteria(const struct evd_methods *methods) {
    return count_criteria(methods) > 0;
}

static void introduce_criteria(const struct evd_methods_screening *screening, bool differ,
                               struct evd_builder *builder) {
    evd_builder_print(builder, "The eligibility criteria");
    if (differ) evd_builder_print(builder, " for %s", screening->is_full_text ? "full texts" : "titles and abstracts");
    if (differ && screening->name.size_bytes > 0)
        evd_builder_print(builder, " (“" EVD_TEXT_FMT "”)", EVD_TEXT_ARG(screening->name));
    evd_builder_print(builder, " were as follows.");
}

/* The heading introduces a single set of criteria. */
static void add_criteria(const struct evd_methods *methods, struct evd_builder *builder) {
    bool differ = count_criteria(methods) > 1;
    for (size_t i = 0; i < methods->screening_count; i++) {
        const struct evd_methods_screening *screening = &methods->screenings[i];
        if (evd_prose_is_blank(screening->criteria) || repeats_criteria(methods, i)) continue;
        evd_builder_paragraph(builder);
        if (differ) introduce_criteria(screening, differ, builder);
        evd_prose_lines(builder, screening->criteria);
    }
}

/* A list that nobody here has screened with may be only the default. */
static bool states_reasons(const struct evd_methods_screening *screening) {
    return screening->reasons.size_bytes > 0 && screening->team.reviewers.count > 0;
}

static void add_reasons(const struct evd_methods *methods, struct evd_builder *builder) {
    const struct evd_methods_screening *steps = methods->screenings;
    bool are_shared = true;
    for (size_t i = 0; i < methods->screening_count; i++)
        are_shared &= states_reasons(&steps[i]) && evd_text_equal(steps[i].reasons, steps[0].reasons);
    for (size_t i = 0; i < methods->screening_count && (i == 0 || !are_shared); i++) {
        if (!states_reasons(&steps[i])) continue;
        evd_builder_paragraph(builder);
        evd_builder_print(builder, "The listed reasons for exclusion");
        if (!are_shared)
            evd_builder_print(builder, " of %s", steps[i].is_full_text ? "full texts" : "titles and abstracts");
        if (!are_shared && steps[i].name.size_bytes > 0)
            evd_builder_print(builder, " (“" EVD_TEXT_FMT "”)", EVD_TEXT_ARG(steps[i].name));
        evd_builder_print(builder, " were: ");
        evd_prose_sentence(builder, steps[i].reasons);
    }
}

static void add_element(const char *name, struct evd_text text, struct evd_builder *builder) {
    if (evd_prose_is_blank(text)) return;
    evd_builder_list_item(builder);
    evd_builder_strong(builder, "%s: ", evd_review_capitalised(name, evd_builder_arena(builder)));
    evd_builder_text(builder, evd_text_trim(text));
}

static void ask_for_question(const struct evd_protocol_statements *statements, const struct evd_review_words *words,
                             struct evd_builder *builder) {
    if (statements->kind.value == 0)
        evd_builder_gap(builder, EVD_PLACE_PROTOCOL, "State the question of the review.");
    else
        evd_builder_gap(builder, EVD_PLACE_PROTOCOL,
                        "State the question of the review, with its population, %s and %s.", words->elements[0],
                        words->elements[1]);
}

static void ask_for_scope(const struct evd_protocol_statements *statements, struct evd_builder *builder) {
    const bool lacks_kind = statements->kind.value == 0, lacks_subjects = statements->subjects.value == 0;
    if (!lacks_kind && !lacks_subjects) return;
    evd_builder_paragraph(builder);
    evd_builder_gap(builder, EVD_PLACE_PROTOCOL, "State %s%s%s, so that the wording can follow.",
                    lacks_kind ? "the kind of question" : "", lacks_kind && lacks_subjects ? " and " : "",
                    lacks_subjects ? "who was studied" : "");
}

void evd_methods_write_question(const struct evd_methods *methods, struct evd_builder *builder) {
    const struct evd_protocol_statements *statements = methods->protocol->statements;
    const struct evd_review_words words = evd_review_words_of(*evd_builder_scope(builder));
    evd_prose_section(builder, 2, "question", "Review question");
    if (evd_prose_is_blank(statements->question)) ask_for_question(statements, &words, builder);
    evd_prose_lines(builder, statements->question);
    add_element("population", statements->population, builder);
    add_element(words.elements[0], statements->intervention, builder);
    add_element(words.elements[1], statements->comparator, builder);
    ask_for_scope(statements, builder);
    evd_prose_section(builder, 2, "criteria", "Eligibility criteria");
    if (!has_criteria(methods)) evd_builder_gap(builder, EVD_PLACE_PROTOCOL, "Add the eligibility criteria.");
    add_criteria(methods, builder);
    evd_builder_begin_supplement(builder);
    add_reasons(methods, builder);
}

void evd_methods_write_software(const char *version, bool has_analyses, struct evd_builder *builder) {
    evd_prose_section(builder, 2, "software", "Software");
    evd_builder_print(builder, "We used the software evidenced, version %s, to manage the review%s. ", version,
                      has_analyses ? " and analyse the data" : "");
}

void evd_methods_write_text(const struct evd_manuscript *manuscript, struct evd_buffer *out) {
    const size_t start = out->size_bytes;
    bool is_wanted = false;
    for (size_t i = 0; i < manuscript->sections.count; i++) {
        const struct evd_manuscript_section *section = &manuscript->sections.items[i];
        if (section->level == 1)
            is_wanted =
                evd_text_equal(section->id, EVD_TEXT("methods")) || evd_text_equal(section->id, EVD_TEXT("strategies"));
        if (!is_wanted) continue;
        evd_buffer_print(out, "%s" EVD_TEXT_FMT "\n%s", out->size_bytes > start ? "\n" : "",
                         EVD_TEXT_ARG(section->title), section->blocks.count > 0 ? "\n" : "");
        evd_prose_write_plain(section, out);
    }
}
