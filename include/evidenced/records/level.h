/*
 * Levels: which stored records a version of the service writes and understands, as one number.
 *
 * Most changes need no new level: an older version keeps fields it does not know, and refuses to write where it meets a
 * name it does not know. When it would get a record wrong all the same, raise the level. When it must not even write
 * beside this version, raise the floor too: then this version writes nothing while an older one is there, and an older
 * one cannot come back to a store this one has written to.
 */
#ifndef EVIDENCED_RECORDS_LEVEL_H
#define EVIDENCED_RECORDS_LEVEL_H

enum {
    EVD_RECORDS_LEVEL_FIRST = 1, /* a store that says nothing */
    /* Of this version. 1 ignores claims and pools, 2 a study's position, 3 usageChange, 4 stored analyses,
     * 5 strict blinding and the newer settings of an analysis. */
    EVD_RECORDS_LEVEL = 6,
    EVD_RECORDS_FLOOR = 6 /* the least level of any instance that writes to the same store */
};

_Static_assert(EVD_RECORDS_FLOOR <= EVD_RECORDS_LEVEL, "this version may write beside itself");

#endif
