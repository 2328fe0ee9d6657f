/* Collects an analysis as the file gives it, for the readers of each kind of RevMan file. */
#include "synthesis/formats/revman/revman.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

enum { NUMBER_BYTES = 40 };

double evd_revman_number(struct evd_text text) {
    char digits[NUMBER_BYTES], *end;
    text = strip(text);
    if (text.size_bytes == 0 || text.size_bytes >= sizeof digits || span(text, "0123456789+-.eE") < text.size_bytes)
        return NAN;
    memcpy(digits, text.bytes, text.size_bytes);
    digits[text.size_bytes] = '\0';
    const double number = strtod(digits, &end);
    return *end == '\0' && fabs(number) < EVD_REVMAN_LARGEST ? number : NAN;
}

struct evd_imported_total evd_revman_total(double estimate, double lower, double upper) {
    if (!(lower < estimate && estimate < upper)) return (struct evd_imported_total){0};
    return (struct evd_imported_total){.is_given = true, .estimate = estimate, .lower = lower, .upper = upper};
}

struct evd_revman_analysis *evd_revman_analysis_new(struct evd_revman_builder *builder, enum evd_revman_type type,
                                                    struct evd_text number) {
    /* The limit is halved because one analysis can be imported as two. */
    if (!evd_revman_has_room(builder, builder->analysis_count++, EVD_IMPORTED_OUTCOMES / 2, "analyses")) return NULL;
    struct evd_revman_analysis *analysis = EVD_NEW(builder->arena, struct evd_revman_analysis);
    *analysis = (struct evd_revman_analysis){.type = type,
                                             .number = evd_revman_name(builder, evd_text_cut(number, 12)),
                                             .subgroups = evd_revman_list(builder->arena),
                                             .rows = evd_revman_list(builder->arena)};
    return analysis;
}

static bool has_room_for_row(struct evd_revman_builder *builder) {
    return evd_revman_has_room(builder, builder->row_count++, EVD_REVMAN_ROWS, "rows and subgroups in its analyses");
}

size_t evd_revman_add_subgroup(struct evd_revman_builder *builder, struct evd_revman_analysis *analysis,
                               struct evd_text name, struct evd_imported_total published) {
    if (!has_room_for_row(builder)) return EVD_IMPORTED_NONE;
    const struct evd_imported_subgroup subgroup = {.name = evd_revman_name(builder, name), .published = published};
    evd_buffer_add(&analysis->subgroups, &subgroup, sizeof subgroup);
    return EVD_REVMAN_COUNT(analysis->subgroups, struct evd_imported_subgroup) - 1;
}

void evd_revman_add_row(struct evd_revman_builder *builder, struct evd_revman_analysis *analysis,
                        const struct evd_revman_row *row) {
    assert(row->study != NULL);
    if (has_room_for_row(builder)) evd_buffer_add(&analysis->rows, row, sizeof *row);
}
