/* The reader of each format of pictures. The library's memory is freed before it returns. */
#ifndef SYNTHESIS_FORMATS_FIGURES_PICTURE_READERS_H
#define SYNTHESIS_FORMATS_FIGURES_PICTURE_READERS_H

#include "evidenced/synthesis/formats/figures/picture.h"

enum evd_picture_extent { EVD_PICTURE_HEADER, EVD_PICTURE_WHOLE };

/** Each sets the picture's width, height and decoding_bytes. The header alone takes no memory for pixels. */
enum evd_picture_fault evd_png_read(struct evd_picture *picture, enum evd_picture_extent extent);
enum evd_picture_fault evd_jpeg_read(struct evd_picture *picture, enum evd_picture_extent extent);

#endif
