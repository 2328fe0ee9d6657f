/* The numbers in a cell such as `12/80`, `21.4 (6.2)` or `0.8 (0.6 to 1.1)`. */
#ifndef SYNTHESIS_FORMATS_SHEETS_CELL_H
#define SYNTHESIS_FORMATS_SHEETS_CELL_H

#include "evidenced/base/text.h"

enum evd_column_role {
#define EVD_COLUMN_ROLE(name, id, label) EVD_HOLDS_##name,
#include "synthesis/formats/sheets/roles.def"
#undef EVD_COLUMN_ROLE
};

enum { EVD_COLUMN_ROLES = EVD_HOLDS_TRUE_NEGATIVES + 1 };

#define EVD_COLUMN_BIT(role) (UINT64_C(1) << (role))
static_assert(EVD_COLUMN_ROLES <= 64, "a set of roles has a bit for each");

enum evd_side { EVD_SIDE_NONE, EVD_SIDE_TREATMENT, EVD_SIDE_CONTROL };

static inline bool evd_holds_number(enum evd_column_role role) {
    return role >= EVD_HOLDS_EVENTS;
}

/** Does such a number make a result, as a mean does and an SD does not? */
static inline bool evd_holds_value(enum evd_column_role role) {
    return role >= EVD_HOLDS_EVENTS && role <= EVD_HOLDS_TRUE_POSITIVES;
}

enum evd_shape {
    EVD_SHAPE_MISSING,       /* empty, or NR and the like */
    EVD_SHAPE_TEXT,          /* anything that is none of those below */
    EVD_SHAPE_NUMBER,        /* 12 */
    EVD_SHAPE_FRACTION,      /* 12/80, perhaps with a percentage */
    EVD_SHAPE_WITH_PERCENT,  /* 12 (15%) */
    EVD_SHAPE_WITH_SPREAD,   /* 21.4 (6.2) or 21.4 ± 6.2 */
    EVD_SHAPE_WITH_INTERVAL, /* 0.8 (0.6 to 1.1) */
    EVD_SHAPE_INTERVAL       /* 0.6 to 1.1 */
};

enum { EVD_SHAPES = EVD_SHAPE_INTERVAL + 1, EVD_CELL_NUMBERS = 3 };

struct evd_sheet_cell {
    enum evd_shape shape;
    struct evd_text numbers[EVD_CELL_NUMBERS]; /* as they are written; borrowed */
    enum evd_column_role says; /* what it calls the numbers after the first, as in `21.4 (SD 6.2)`; or 0 */
};

/** The text is trimmed. */
struct evd_sheet_cell evd_sheet_cell_parse(struct evd_text text);

/** Is a trimmed text empty, or a word for a missing value? */
bool evd_sheet_cell_is_missing(struct evd_text text);

/** Is such a word spelled as a name is? `Na` and `Nan` are authors, and `NA` and `NaN` are not. */
bool evd_sheet_cell_may_be_name(struct evd_text text);

#endif
