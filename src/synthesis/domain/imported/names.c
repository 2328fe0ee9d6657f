#include "evidenced/synthesis/domain/imported/names.h"

#include "evidenced/domain/forms/result_name.h"
#include "evidenced/synthesis/domain/results/effect_table.h"

#include <assert.h>
#include <string.h>

struct evd_text evd_imported_name_fit(struct evd_text name, size_t max_bytes, struct evd_arena *arena) {
    const size_t code_bytes = strlen("… #01234567");
    assert(max_bytes > code_bytes);
    if (name.size_bytes <= max_bytes) return name;
    const struct evd_arena_mark mark = evd_arena_mark(arena);
    const evd_uuid key = evd_result_name_id(EVD_MEASURE_OUTCOME, name, arena);
    evd_arena_rewind(arena, mark);
    const struct evd_text start = evd_text_trim(evd_text_cut(name, max_bytes - code_bytes));
    return evd_text_print(arena, EVD_TEXT_FMT "… #%02x%02x%02x%02x", EVD_TEXT_ARG(start), key.bytes[0], key.bytes[1],
                          key.bytes[2], key.bytes[3]);
}

struct evd_text evd_imported_copy_name(struct evd_text arm, size_t number, struct evd_arena *arena) {
    return evd_text_print(arena, EVD_TEXT_FMT " #%zu", EVD_TEXT_ARG(arm), number);
}

bool evd_imported_name_is_copy(struct evd_text name, struct evd_text arm, struct evd_arena *scratch) {
    const size_t lead_bytes = arm.size_bytes + strlen(" #");
    uint64_t number;
    return name.size_bytes > lead_bytes &&
           evd_text_to_u64((struct evd_text){name.bytes + lead_bytes, name.size_bytes - lead_bytes}, &number) &&
           number >= 2 && evd_text_equal_ignoring_case(name, evd_imported_copy_name(arm, (size_t)number, scratch));
}

struct evd_text evd_imported_experiment_name(struct evd_text experiment, struct evd_arena *arena) {
    const struct evd_text word = EVD_TEXT("Experiment");
    if (evd_text_equal_ignoring_case(evd_text_cut(experiment, word.size_bytes), word)) return experiment;
    return evd_text_print(arena, "Experiment " EVD_TEXT_FMT, EVD_TEXT_ARG(experiment));
}
