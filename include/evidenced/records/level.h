/*
 * Levels: which stored records a version of the service writes and understands, as one number.
 *
 * Most changes need no new level: an older version keeps fields it does not know, and refuses to write where it meets a
 * name it does not know. When it would get a record wrong all the same, add a level.
 *
 * A store has a level too, and a daemon writes at the store's (runtime/level.h). Versions below it cannot open the
 * store. A daemon raises it to its own floor as soon as it can, and to its own level only by an activation.
 */
#ifndef EVIDENCED_RECORDS_LEVEL_H
#define EVIDENCED_RECORDS_LEVEL_H

enum {
    EVD_RECORDS_LEVEL_FIRST = 1, /* a store that says nothing */
    /* 1 ignores claims and pools, 2 a study's position, 3 usageChange, 4 stored analyses, 5 strict blinding and the
     * newer settings of an analysis. */
    EVD_LEVEL_DUE_WORK = 7,         /* jobs store their checkpoints, a collection that level 6 does not know */
    EVD_LEVEL_ADDITIONS = 7,        /* level 6 asks nobody for the additions to a form, and shows them to colleagues */
    EVD_LEVEL_NOTICE_DETAILS = 7,   /* level 6 would rewrite the marks that the details of a listed notice give */
    EVD_LEVEL_PARALLEL_UPLOADS = 7, /* an upload near the limit conflicts with those that do not write the total */
    EVD_LEVEL_CONVERSIONS = 7,      /* level 6 ignores conversions and single means, and pools other rows */
    EVD_LEVEL_ORIGIN_REPORT = 7,    /* an import stores its report, a collection that level 6 does not know */
    EVD_LEVEL_MEANINGS = 7,         /* level 6 misreads covariates, observational designs and an overall risk */
    EVD_LEVEL_SYNTHESES = 7,        /* syntheses without pooling are in collections that level 6 does not know */
    EVD_LEVEL_APPRAISAL = 7,        /* level 6 takes all tools for one, and reads an option by its label */
    EVD_LEVEL_RECHECKS = 7,         /* level 6 counts the votes that a recheck has selected */
    EVD_LEVEL_LEAVING = 7,          /* level 6 would also withdraw the finished work of a member who leaves */
    EVD_LEVEL_IDS = 8,              /* level 7 lines picked outcomes up by name, and refuses a request with ids */
    EVD_LEVEL_METHODS = 8,          /* level 7 reports every test, and refuses a request that names a main analysis */
    EVD_LEVEL_LARGE_FIGURES = 8,    /* level 7 takes a larger figure or version than it could store for damage */
    EVD_LEVEL_LARGE_ANALYSES = 8,   /* level 7 takes a version with over 1,000 rows in an analysis for damage */
    EVD_LEVEL_EDITIONS = 8,         /* level 7 refuses a form with the edition of a tool or the code of an item */
    EVD_LEVEL_LOAD_RECIPES = 8,     /* a load stores its recipes, a collection that level 7 does not know */
    EVD_LEVEL_PARTIAL_LOADS = 8,    /* level 7 asks nobody for the additions that a load left open */
    EVD_LEVEL_FRACTIONAL_SIZES = 8, /* level 7 refuses a form whose n is a decimal, and does not read its answers */
    EVD_LEVEL_DUTIES = 9,           /* level 8 compares every blank, also a successor's, and finds such gold damaged */
    EVD_LEVEL_REMINDERS = 9,        /* level 8 words a reminder, or the notice of a flagged file, as changed work */
    EVD_LEVEL_SECOND_VOTES = 9,     /* level 8 does not update the first voter of a pool entry */
    EVD_LEVEL_DISCUSSION = 9,       /* messages are in a collection that level 8 does not know */
    EVD_LEVEL_NUMBERED_EFFECTS = 9, /* level 8 takes an arm's several effects at one time for repeats */
    EVD_LEVEL_FINDING_KEYS = 9,     /* level 8 finds a dismissal only by the digest of the finding's sentence */
    EVD_LEVEL_LATE_SWEEP = 9,       /* level 8 would end a publication without the future-dated studies it skipped */
    EVD_LEVEL_READING_GUIDES = 9,   /* level 8 refuses a form with an item's tips and terms, or drops them */
    EVD_LEVEL_AI_USE = 9,           /* level 8 drops the declaration on AI when it saves the protocol */
    EVD_LEVEL_READINGS = 9,         /* a model's runs and readings are in collections that level 8 does not know */
    EVD_LEVEL_SAFE_DEFAULTS = 10,   /* level 9 blinds a project by role unless it was made strict */

    EVD_RECORDS_LEVEL = 10, /* of this version */
    EVD_RECORDS_FLOOR = 6   /* the lowest level at which this version writes; never above the last release's level */
};

_Static_assert(EVD_RECORDS_FLOOR <= EVD_RECORDS_LEVEL, "this version may write beside itself");

#endif
