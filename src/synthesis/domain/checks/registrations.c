#include "evidenced/synthesis/domain/checks/registrations.h"

#include "evidenced/domain/studies/link.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"

enum { EXPECTED_REGISTRATIONS = 1024, SHORT_ANSWER_BYTES = 100 };

struct registration {
    evd_uuid first_study;
    bool is_shared;
};

static void add(struct evd_checks *checks, evd_uuid study, struct evd_text number) {
    struct evd_uuid_map *seen = &checks->registrations;
    const evd_uuid key = evd_uuid_derive("registration", &number, 1), mention = evd_made_id("mention", key, study, 0);
    if (seen->arena == NULL) evd_uuid_map_init(seen, checks->arena, EXPECTED_REGISTRATIONS);
    if (evd_uuid_map_get(seen, mention) != NULL) return;
    struct registration *registration = evd_uuid_map_get(seen, key);
    if (registration == NULL) {
        registration = EVD_NEW(checks->arena, struct registration);
        registration->first_study = study;
        evd_uuid_map_put(seen, key, registration);
    } else {
        struct evd_checklist_case observed = {.kind = EVD_CHECKLIST_SAME_REGISTRATION,
                                              .study = registration->first_study,
                                              .subjects = key,
                                              .detail = number};
        observed.fact = evd_text_print(checks->scratch, "The reports name the registration " EVD_TEXT_FMT ".",
                                       EVD_TEXT_ARG(number));
        if (!registration->is_shared) evd_checklist_add(checks->checklist, observed);
        registration->is_shared = true;
        observed.study = study;
        evd_checklist_add(checks->checklist, observed);
    }
    evd_uuid_map_put(seen, mention, registration);
}

void evd_check_record_registrations(struct evd_checks *checks, const struct evd_study *study) {
    struct evd_text numbers[EVD_MOST_REGISTRATIONS];
    if (evd_link_exists(study)) return;
    for (size_t i = 0, count = evd_registrations_of(study, checks->scratch, numbers); i < count; i++)
        add(checks, study->base.id, numbers[i]);
}

void evd_check_registrations(struct evd_checks *checks, evd_uuid study, struct evd_texts numbers) {
    for (size_t i = 0; i < numbers.count; i++)
        add(checks, study, numbers.items[i]);
}

struct evd_texts evd_answered_registrations(const struct evd_elements *elements, struct evd_arena *arena) {
    struct evd_texts found = {0};
    struct evd_text numbers[EVD_MOST_REGISTRATIONS];
    for (size_t at = 0; elements->count > 0 && at < elements->items->answer_count; at++) {
        const struct evd_dataset_answer *answer = &elements->items->answers[at];
        const struct evd_answer_value *value = &answer->revision->value;
        if (answer->question->kind != EVD_QUESTION_TEXT || value->kind != EVD_ANSWER_TEXT ||
            value->text.size_bytes > SHORT_ANSWER_BYTES)
            continue;
        for (size_t i = 0, count = evd_registrations_in(value->text, arena, numbers); i < count; i++)
            EVD_LIST_PUT(arena, found, NULL, &numbers[i]);
    }
    return found;
}
