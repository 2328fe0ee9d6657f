#include "evidenced/formats/tables/csv_read.h"

#include "formats/scan.h"

static void move_until(struct evd_text *rest, const char *ends, struct evd_buffer *cell) {
    struct evd_text run = until(*rest, ends);
    evd_buffer_add_text(cell, run);
    *rest = tail(*rest, run.size_bytes);
}

bool evd_csv_read_cell(struct evd_text *rest, struct evd_buffer *cell) {
    cell->size_bytes = 0;
    while (consume(rest, "\"")) {
        move_until(rest, "\"", cell);
        if (consume(rest, "\"") && begins(*rest, "\"")) evd_buffer_add_byte(cell, '"');
    }
    move_until(rest, ",\r\n", cell);
    if (consume(rest, ",")) return true;
    (void)take_line(rest);
    return false;
}
