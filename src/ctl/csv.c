#include "csv.h"

#include "evidenced/base/arena.h"

bool evd_ctl_csv_next(struct evd_ctl_csv *csv) {
    const char *bytes = csv->rest.bytes;
    bool is_quoted = false, is_header = json_array_size(csv->names) == 0;
    for (size_t at = 0, column = 0; at < csv->rest.size_bytes; at++) {
        if (bytes[at] == '"') {
            is_quoted = !is_quoted;
            if (is_quoted && at > 0 && bytes[at - 1] == '"') evd_buffer_add_byte(&csv->cell, '"');
        } else if (is_quoted || strchr(",\r\n", bytes[at]) == NULL) {
            evd_buffer_add_byte(&csv->cell, (uint8_t)bytes[at]);
        } else if (bytes[at] != '\r') {
            json_t *cell = json_stringn((const char *)csv->cell.bytes, csv->cell.size_bytes);
            csv->cell.size_bytes = 0;
            if (is_header)
                (void)json_array_append_new(csv->names, cell);
            else
                (void)json_object_set_new(csv->row, json_string_value(json_array_get(csv->names, column++)), cell);
            if (bytes[at] == ',') continue;
            csv->line = (struct evd_text){bytes, at + 1};
            csv->rest = (struct evd_text){bytes + at + 1, csv->rest.size_bytes - at - 1};
            return true;
        }
    }
    return false;
}

static void release(void *context) {
    struct evd_ctl_csv *csv = context;
    json_decref(csv->row);
    json_decref(csv->names);
}

struct evd_ctl_csv *evd_ctl_csv_new(struct evd_arena *arena, struct evd_text content) {
    struct evd_ctl_csv *csv = EVD_NEW(arena, struct evd_ctl_csv);
    *csv = (struct evd_ctl_csv){.row = json_object(), .names = json_array(), .rest = content};
    evd_arena_defer(arena, release, csv);
    evd_buffer_init(&csv->cell, arena, 256);
    (void)evd_ctl_csv_next(csv);
    return csv;
}

void evd_ctl_csv_append(struct evd_buffer *line, struct evd_text cell) {
    evd_buffer_add_byte(line, ',');
    if (cell.size_bytes == 0) return;
    evd_buffer_add_byte(line, '"');
    for (size_t i = 0; i < cell.size_bytes; i++) {
        if (cell.bytes[i] == '"') evd_buffer_add_byte(line, '"');
        evd_buffer_add_byte(line, (uint8_t)cell.bytes[i]);
    }
    evd_buffer_add_byte(line, '"');
}
