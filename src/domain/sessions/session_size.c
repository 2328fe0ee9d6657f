#include "evidenced/domain/sessions/session_size.h"

#include "evidenced/base/limits.h"
#include "evidenced/domain/forms/marks.h"

static size_t figure_size_bytes(const struct evd_chart *chart) {
    size_t size_bytes = sizeof *chart + chart->baseline.count * sizeof *chart->baseline.items;
    for (size_t i = 0; i < chart->ticks.count; i++)
        size_bytes += sizeof *chart->ticks.items + chart->ticks.items[i].value.size_bytes;
    for (size_t i = 0; i < chart->marks.count; i++)
        size_bytes +=
            sizeof *chart->marks.items + sizeof(struct evd_page_point) + chart->marks.items[i].time.size_bytes;
    return size_bytes;
}

size_t evd_answer_size_bytes(const struct evd_answer *answer) {
    const struct evd_answer_value *value = answer->value;
    size_t size_bytes = value->text.size_bytes + answer->notes.size_bytes + evd_marks_size_bytes(answer->marks);
    for (size_t i = 0; i < value->texts.count; i++)
        size_bytes += sizeof *value->texts.items + value->texts.items[i].size_bytes;
    for (size_t i = 0; i < value->points.count; i++) {
        const struct evd_answer_point *point = &value->points.items[i];
        size_bytes += sizeof *point + point->time.size_bytes + point->average.size_bytes + point->error.size_bytes;
    }
    for (size_t i = 0; i < answer->quotes.count; i++) {
        const struct evd_quote *quote = &answer->quotes.items[i];
        size_bytes +=
            sizeof *quote + quote->text.size_bytes + quote->rectangles.count * sizeof *quote->rectangles.items;
        if (quote->figure != NULL) size_bytes += figure_size_bytes(quote->figure);
    }
    return size_bytes;
}

struct evd_outcome evd_session_size_refuse(const struct evd_answer *answers, size_t count, struct evd_arena *arena) {
    size_t size_bytes = 0;
    for (size_t i = 0; i < count; i++)
        size_bytes += evd_answer_size_bytes(&answers[i]);
    if (size_bytes <= (size_t)EVD_SESSION_MIB * EVD_MIB) return evd_ok();
    return evd_size_exceeded(arena, EVD_SESSION_MIB, "MiB of answers, notes and quotes in a session");
}
