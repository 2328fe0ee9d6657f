#include "evidenced/domain/reconciliation/event_counts.h"

#include "domain/forms/answer_bound.h"
#include "domain/forms/answer_private.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/records/list.h"

/* What is answered directly in one element, or in the study itself. */
struct frame {
    const struct evd_answer_value *participants, *arm; /* `arm` is a reference */
    uint64_t answered, not_reported;                   /* sets of measures */
    bool is_arm;
};

struct frames {
    struct evd_uuid_map by_path;
    struct evd_uuid_map arms; /* by instance id */
};

static evd_uuid path_key(const struct evd_answer *answer, size_t depth) {
    return depth == 0 ? evd_answer_context(EVD_TEXT(""), NULL, 0)
                      : evd_answer_context(answer->path[depth - 1].question, answer->path, depth);
}

static evd_uuid arm_key(struct evd_text id) {
    return evd_uuid_derive("element", &id, 1);
}

static uint64_t listed(const struct evd_answer_value *list, enum evd_measure measure) {
    const struct evd_text name = evd_name_text(&evd_names_measure, evd_name_of(measure));
    return list->kind == EVD_ANSWER_TEXTS && evd_texts_contain(list->texts, name) ? EVD_MEASURE_BIT(measure) : 0;
}

static void add_to_frame(struct frames *frames, const struct evd_answer *answer, enum evd_measure measure) {
    struct frame *frame = EVD_UUID_MAP_ENSURE(&frames->by_path, path_key(answer, answer->path_count), struct frame);
    /* If two questions give the participants, it is not known which is meant, so use neither. */
    if (measure == EVD_MEASURE_PARTICIPANTS)
        frame->participants = evd_measure_is_in(measure, frame->answered) ? NULL : answer->value;
    if (measure == EVD_MEASURE_ARM_SIZE && !evd_measure_is_in(EVD_MEASURE_PARTICIPANTS, frame->answered))
        frame->participants = answer->value;
    frame->answered |= EVD_MEASURE_BIT(measure);
    if (measure == EVD_MEASURE_NOT_REPORTED)
        frame->not_reported |=
            listed(answer->value, EVD_MEASURE_PARTICIPANTS) | listed(answer->value, EVD_MEASURE_PERSON_TIME);
    if (measure != EVD_MEASURE_ARM) return;
    if (evd_answer_is_element(answer->question, answer->path, answer->path_count)) {
        frame->is_arm = true;
        evd_uuid_map_put(&frames->arms, arm_key(answer->path[answer->path_count - 1].element), frame);
    } else {
        frame->arm = answer->value;
    }
}

static bool speaks_of(const struct frame *frame, enum evd_measure measure) {
    return evd_measure_is_in(measure, frame->answered | frame->not_reported);
}

/* NULL: unknown. */
static const struct evd_answer_value *participants_of(const struct frames *frames, const struct evd_answer *answer) {
    for (size_t depth = answer->path_count + 1; depth-- > 0;) {
        const struct frame *frame = evd_uuid_map_get(&frames->by_path, path_key(answer, depth));
        if (frame == NULL) continue;
        if (frame->is_arm || speaks_of(frame, EVD_MEASURE_PARTICIPANTS)) return frame->participants;
        if (frame->arm == NULL) continue;
        if (frame->arm->kind != EVD_ANSWER_TEXTS || frame->arm->texts.count != 1) return NULL;
        frame = evd_uuid_map_get(&frames->arms, arm_key(frame->arm->texts.items[0]));
        return frame == NULL ? NULL : frame->participants;
    }
    return NULL;
}

/* Empty if the value (may be NULL) is no number. */
static struct evd_text decimal_of(const struct evd_answer_value *value, struct evd_arena *arena) {
    if (value != NULL && value->kind == EVD_ANSWER_INTEGER)
        return evd_text_print(arena, "%lld", (long long)value->integer);
    return value != NULL && value->kind == EVD_ANSWER_TEXT && evd_decimal_is_valid(value->text) ? value->text
                                                                                                : EVD_TEXT("");
}

static enum evd_measure measure_of(const struct evd_definition *definition, const struct evd_answer *answer) {
    const struct evd_question *question = evd_definition_question(definition, answer->question);
    return question == NULL ? EVD_NONE_OF_measure : evd_question_measure(question);
}

static bool counts_people(const struct frames *frames, const struct evd_answer *answer, enum evd_measure measure) {
    if (measure != EVD_MEASURE_CASES) return measure == EVD_MEASURE_EVENTS;
    return !speaks_of(evd_uuid_map_get(&frames->by_path, path_key(answer, answer->path_count)),
                      EVD_MEASURE_PERSON_TIME);
}

void evd_event_counts_check(const struct evd_definition *definition, const struct evd_answer *answers, size_t count,
                            struct evd_errors *errors) {
    struct evd_arena *arena = errors->arena;
    struct frames frames;
    evd_uuid_map_init(&frames.by_path, arena, count + 1);
    evd_uuid_map_init(&frames.arms, arena, count + 1);
    for (const struct evd_answer *each = answers; each < answers + count; each++)
        if (measure_of(definition, each) != EVD_NONE_OF_measure)
            add_to_frame(&frames, each, measure_of(definition, each));
    for (const struct evd_answer *each = answers; each < answers + count; each++) {
        if (!counts_people(&frames, each, measure_of(definition, each))) continue;
        const struct evd_text events = decimal_of(each->value, arena),
                              participants = decimal_of(participants_of(&frames, each), arena);
        if (events.size_bytes > 0 && participants.size_bytes > 0 && evd_decimal_compare(events, participants) > 0)
            evd_answer_note(each, evd_answer_pointer(each, arena, "/value"), EVD_ERROR_TOO_MANY_EVENTS, "measures",
                            participants, events, errors);
    }
}
