/*
 * Levels: which stored records a version of the service writes and understands, as one number.
 *
 * Most changes need no new level: an older version keeps fields it does not know, and refuses to write where it meets a
 * name it does not know. When it would get a record wrong all the same, add a level.
 *
 * A store has a level too, and a daemon writes at the store's (runtime/level.h). Versions below it cannot open the
 * store. A daemon raises it to its own floor as soon as it can, and to its own level only by an activation.
 *
 * A level says what a store may hold, not what it lacks. Records of every earlier release can be in it.
 */
#ifndef EVIDENCED_RECORDS_LEVEL_H
#define EVIDENCED_RECORDS_LEVEL_H

enum {
    EVD_RECORDS_LEVEL_FIRST = 1,  /* a store that says nothing */
    EVD_LEVEL_SAFE_DEFAULTS = 10, /* level 9 blinds a project by role unless it was made strict */

    EVD_RECORDS_LEVEL = 10, /* of this version */
    EVD_RECORDS_FLOOR = 9   /* the lowest level at which this version writes, which is that of the previous release */
};

static_assert(EVD_RECORDS_FLOOR <= EVD_RECORDS_LEVEL, "this version may write beside itself");

#endif
