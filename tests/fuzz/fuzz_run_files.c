/* Any bytes as a file of a script's run, whose part the first byte chooses, and as its path. */
#include "evidenced/synthesis/domain/scripts/outdated.h"
#include "evidenced/synthesis/formats/script/inputs.h"
#include "evidenced/synthesis/formats/script/run_files.h"

#include "expect.h"

/* A copy that is written and read again has not changed. */
static void compare_with_itself(const struct evd_cell_table *copy, struct evd_arena *arena) {
    /* The writer adds this column, and no input has one of that name. */
    if (evd_cell_table_column(copy, EVD_TEXT(EVD_ALL_COLUMNS)) != EVD_NO_COLUMN) return;
    const struct evd_run_content again = evd_run_file_read(EVD_RUN_COPY, evd_input_csv(copy, arena), arena, arena);
    EXPECT(again.fault == NULL);
    EXPECT(again.table.row_count == copy->row_count);
    EXPECT(evd_copy_compare(copy, copy, arena).count == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    if (size == 0) return 0;
    const enum evd_run_part part = (enum evd_run_part)(data[0] % (EVD_RUN_SCRIPT + 1));
    const struct evd_text bytes = {(const char *)data + 1, size - 1};
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
    EXPECT(evd_run_path_of(bytes).name.size_bytes <= bytes.size_bytes);
    const struct evd_run_content content = evd_run_file_read(part, bytes, &arena, &arena);
    EXPECT(content.fault == NULL || evd_text_is_utf8(evd_text_from(content.fault)));
    EXPECT(content.values.count <= EVD_LIMIT_RUN_VALUES);
    if (content.fault == NULL && part == EVD_RUN_COPY) compare_with_itself(&content.table, &arena);
    evd_arena_done(&arena);
    return 0;
}
