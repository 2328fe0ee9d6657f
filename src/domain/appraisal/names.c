#include "evidenced/domain/appraisal/names.h"

void evd_bias_rows_rename(struct evd_bias_row *rows, size_t count, const struct evd_outcome_history *history,
                          int64_t gold_ms, struct evd_arena *arena) {
    for (size_t i = 0; i < count; i++) {
        struct evd_bias_row *row = &rows[i];
        if (row->typed_unit == 0) continue;
        const struct evd_naming naming = {
            .history = history, .written_ms = row->typed_ms != 0 ? row->typed_ms : gold_ms, .read_ms = EVD_TODAY};
        row->name = evd_text_copy(arena, evd_outcome_title(naming, evd_bias_row_title(row), arena));
        row->number_bytes = 0;
    }
    evd_bias_rows_sort(rows, count, arena);
}
