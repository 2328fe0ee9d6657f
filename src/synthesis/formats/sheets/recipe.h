/*
 * A recipe says which columns make a result. Headings only propose recipes. docs/api/recipes.md has the format.
 *
 * Columns are indexes here and letters in JSON. Everything lives in the reader's arena.
 */
#ifndef SYNTHESIS_FORMATS_SHEETS_RECIPE_H
#define SYNTHESIS_FORMATS_SHEETS_RECIPE_H

#include "evidenced/base/buffer.h"
#include "evidenced/synthesis/formats/input/imported_review.h"
#include "formats/input/source.h"
#include "synthesis/formats/sheets/cell.h"

enum { EVD_SHEET_GROUPS = 12 }; /* arms in a row */
enum { EVD_RECIPE_PARTS = 20, EVD_RECIPE_VALUES = 1000, EVD_RECIPE_FIRST_ROW = 2 };

enum evd_part_kind { EVD_PART_COLUMN, EVD_PART_TEXT, EVD_PART_TITLE };

enum evd_part_mark {
    EVD_PART_FALLBACK = 1 << 0, /* a name, spread or estimate that counts only where the row has no other */
    EVD_PART_LENIENT =
        1 << 1, /* an estimate beside two arms' results, or a design in a description, may be unreadable */
    EVD_PART_MAYBE_SQUARED = 1 << 2, /* a person is asked whether its SD or SE is squared */
    EVD_PART_MAYBE_LOG = 1 << 3,     /* a person is asked whether its ratios are logarithms, also beside limits */
    EVD_PART_OF_LOG = 1 << 4,        /* the SE or variance is that of the ratio's logarithm */
    EVD_PART_MAYBE_OF_MEANS = 1 << 5 /* a person is asked whether the measure is a ratio of risks or of means */
};

enum { EVD_PART_MARKS = 6 };

extern const char *const evd_part_mark_names[EVD_PART_MARKS];

struct evd_recipe_pair {
    struct evd_text value, meaning;
};

struct evd_recipe_part {
    enum evd_part_kind kind;
    size_t column;
    struct evd_text text;
    struct evd_recipe_pair *map;
    size_t map_count;
    unsigned marks;
};

struct evd_recipe_source {
    struct evd_recipe_part *parts;
    size_t count; /* 0: the slot is empty */
};

struct evd_recipe_slots {
    struct evd_recipe_source of[EVD_COLUMN_ROLES];
};

struct evd_recipe_filter {
    size_t column;
    bool is_negated;
    struct evd_texts values;
};

/* What a cell with several numbers holds. */
struct evd_compound {
    uint64_t named;   /* roles. Two limits count as the role of their pair */
    bool is_reversed; /* the participants come before the events */
    bool is_unclear;  /* a person is asked what the second number of `5/95` is */
    bool has_percent, has_percent_first;
};

struct evd_recipe_cell {
    size_t column;
    struct evd_texts names;
};

struct evd_recipe {
    struct evd_text sheet;       /* empty: the first */
    int64_t first_row, last_row; /* last_row 0: to the end */
    struct evd_recipe_slots slots;
    struct evd_recipe_slots *arms;
    size_t arm_count;
    struct evd_recipe_filter *filters;
    size_t filter_count;
    int64_t *skipped; /* ascending */
    size_t skipped_count;
    struct evd_recipe_cell *cells;
    size_t cell_count;
    struct evd_text pool, repeats;
    struct evd_recipe_pair *made_for; /* a column's letter and its heading, or a skipped row's number and its study */
    size_t made_for_count;

    /* Not part of the format. */
    size_t number;                                /* among those of its file, from 0 */
    struct evd_text likely_outcome;               /* proposed as the answer to `outcome` */
    struct evd_text former_outcome;               /* the name under which scripts still answer about it */
    struct evd_text given_outcome;                /* that answer, once a row has needed it */
    bool has_named_rows;                          /* and whether other rows did not */
    bool repeats_other;                           /* an earlier recipe has taken some of its results */
    struct evd_text latest_row_name, latest_name; /* of an outcome, in a row and in whole */
    bool has_table;
    struct evd_imported_yield yield;
};

struct evd_recipes {
    struct evd_recipe **items;
    size_t count;
};

/* A type of estimate, as the slot `measure` names it. */
struct evd_scale {
    enum evd_effect_measure measure; /* for a correlation: Fisher's z. 0 with `is_log`: some logarithm */
    bool is_log, is_ratio_of_means;
};

/* recipe.c */

const char *evd_role_id(enum evd_column_role role);
const char *evd_role_label(enum evd_column_role role);

/** EVD_COLUMN_ROLES if there is none. */
int evd_role_named(struct evd_text id);

/** Does a recipe say which column has it? The others are descriptions and risks of bias. */
bool evd_role_is_slot(enum evd_column_role role);

/** Can each arm have its own name or number with this role? */
bool evd_role_may_have_arm(enum evd_column_role role);

/** "A" for 0. */
struct evd_text evd_column_letter(size_t index, struct evd_arena *arena);

/** All zero if the text names none. */
struct evd_scale evd_scale_named(struct evd_text text);

struct evd_text evd_scale_name(struct evd_scale scale, struct evd_arena *arena);

/** False if a cell cannot hold these, or not in this order. */
bool evd_compound_of(struct evd_texts names, struct evd_compound *ret_compound);

/**
 * The order of a map's pairs and of a filter's values, for qsort. Case is ignored, and 1 is 1.0 as 0.5 is 0,50. Each
 * side is a text, or starts with one.
 */
int evd_recipe_compare_values(const void *left, const void *right);

bool evd_recipe_filter_holds(const struct evd_recipe_filter *filter, struct evd_text value);

/** NULL if the map has neither the value nor `*`. */
const struct evd_text *evd_recipe_mapped(const struct evd_recipe_part *part, struct evd_text value);

/** The first part of this kind, or NULL. */
const struct evd_recipe_part *evd_recipe_part_of(struct evd_recipe_source source, enum evd_part_kind kind);

struct evd_recipe_part *evd_recipe_add_part(struct evd_recipe_source *source, struct evd_recipe_part part,
                                            struct evd_arena *arena);

/** Does its one entry in `arms` describe whichever arm a row is of? */
bool evd_recipe_has_arm_rows(const struct evd_recipe *recipe);

bool evd_recipe_uses_title(const struct evd_recipe *recipe);

/** The slots for `at` 0, and then those of each arm. */
static inline const struct evd_recipe_slots *evd_recipe_slots_at(const struct evd_recipe *recipe, size_t at) {
    return at == 0 ? &recipe->slots : &recipe->arms[at - 1];
}

/** Set `ret_roles[column]` for each column in a slot. A number's role wins over others. */
void evd_recipe_mark_columns(const struct evd_recipe *recipe, enum evd_column_role *ret_roles);

/* recipe_read.c: the file's recipes. False if one is wrong, and then the source has the refusal. */
bool evd_recipes_read(const struct evd_review_file *file, struct evd_arena *arena, struct evd_recipes *ret_recipes,
                      struct evd_source *source);

/* recipe_check.c */

/** Why a slot cannot have this source, completing "MEMBER: "; NULL if it can. */
const char *evd_recipe_source_fault(enum evd_column_role role, struct evd_recipe_source source, bool is_of_arm,
                                    const struct evd_review_file *file);

/** Why its slots make no result; NULL if they do. *ret_arm is the arm at fault, from 1, or else 0. */
const char *evd_recipe_fault(const struct evd_recipe *recipe, size_t *ret_arm);

/** Would this answer choose the columns of a result, which only a recipe may do once there are any? */
bool evd_choice_is_about_columns(const struct evd_imported_choice *choice);

/* recipe_write.c: as a JSON list. */
struct evd_text evd_recipes_write(struct evd_recipes recipes, struct evd_arena *arena);

#endif
