/* A PNG or JPEG file that a user gave, and the page of a figure that shows it. Pure. */
#ifndef EVIDENCED_SYNTHESIS_FORMATS_FIGURES_PICTURE_H
#define EVIDENCED_SYNTHESIS_FORMATS_FIGURES_PICTURE_H

#include "evidenced/base/buffer.h"

/* How the only tag that holds an image begins. */
#define EVD_SVG_IMAGE_START "<image href=\"data:image/"

enum evd_picture_fault {
    EVD_PICTURE_SOUND,
    EVD_PICTURE_OTHER_FORMAT,
    EVD_PICTURE_DAMAGED,
    EVD_PICTURE_RARE_JPEG, /* lossless, arithmetic-coded, or of 12 bits */
    EVD_PICTURE_TOO_MANY_PIXELS,
    EVD_PICTURE_COSTLY_JPEG /* progressive, and needs too much memory or has too many scans */
};

struct evd_picture {
    enum evd_picture_fault fault; /* unless it is sound, the rest means nothing */
    const char *format;           /* "png" or "jpeg" */
    uint32_t width, height;       /* as it is shown, after any turn that a JPEG's Exif data ask for */
    size_t decoding_bytes;        /* the memory that evd_picture_decode takes, outside any arena */
    struct evd_text bytes;
};

/** Reads the header, and checks the limits on pixels and memory. Borrows the bytes. */
struct evd_picture evd_picture_of(struct evd_text bytes);

/** Decodes every row of a picture whose header is sound, and keeps none. Returns what is wrong with them. */
enum evd_picture_fault evd_picture_decode(const struct evd_picture *picture);

/** What to do about it, as a sentence. */
const char *evd_picture_fault_advice(enum evd_picture_fault fault);

/** What is wrong. In the arena. */
struct evd_text evd_picture_fault_sentence(const struct evd_picture *picture, struct evd_arena *arena);

/** A standalone SVG in the arena, which holds the sound picture, shrunk to fit one page of a figure. */
struct evd_text evd_picture_page(const struct evd_picture *picture, struct evd_text title, struct evd_text description,
                                 struct evd_arena *arena);

#endif
