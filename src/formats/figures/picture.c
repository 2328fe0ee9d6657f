#include "evidenced/formats/figures/picture.h"

#include "evidenced/base/limits.h"

#include <inttypes.h>

static const struct evd_text png_signature = EVD_TEXT_INIT("\x89PNG\r\n\x1a\n"),
                             jpeg_signature = EVD_TEXT_INIT("\xff\xd8\xff");

/* Big-endian. */
static uint32_t number_at(const uint8_t *bytes, size_t size_bytes) {
    uint32_t number = 0;
    for (size_t i = 0; i < size_bytes; i++)
        number = number << 8 | bytes[i];
    return number;
}

/* PNG: chunks of a length, a type, data and a checksum. */

enum { CHUNK_FRAME_BYTES = 12, HEADER_BYTES = 13 };

static void fill_crc_table(uint32_t table[256]) {
    for (uint32_t byte = 0; byte < 256; byte++) {
        table[byte] = byte;
        for (int bit = 0; bit < 8; bit++)
            table[byte] = table[byte] >> 1 ^ ((table[byte] & 1) != 0 ? 0xedb88320U : 0);
    }
}

static uint32_t crc_of(const uint32_t table[256], const uint8_t *bytes, size_t size_bytes) {
    uint32_t crc = UINT32_MAX;
    for (size_t i = 0; i < size_bytes; i++)
        crc = crc >> 8 ^ table[(crc ^ bytes[i]) & 0xff];
    return ~crc;
}

static bool read_png(struct evd_picture *picture) {
    const uint8_t *bytes = (const uint8_t *)picture->bytes.bytes;
    const size_t end = picture->bytes.size_bytes;
    uint32_t table[256];
    bool has_pixels = false;
    fill_crc_table(table);
    for (size_t at = png_signature.size_bytes; end - at >= CHUNK_FRAME_BYTES;) {
        const size_t length = number_at(bytes + at, 4);
        const uint8_t *type = bytes + at + 4, *data = type + 4;
        if (length > end - at - CHUNK_FRAME_BYTES || crc_of(table, type, 4 + length) != number_at(data + length, 4))
            return false;
        if (at == png_signature.size_bytes) {
            if (memcmp(type, "IHDR", 4) != 0 || length != HEADER_BYTES) return false;
            picture->width = number_at(data, 4);
            picture->height = number_at(data + 4, 4);
        }
        if (memcmp(type, "IEND", 4) == 0) return has_pixels;
        has_pixels |= memcmp(type, "IDAT", 4) == 0 && length > 0;
        at += CHUNK_FRAME_BYTES + length;
    }
    return false;
}

/* JPEG: segments of a marker, a length and data, and after the first scan's header its coded pixels. */

enum { MARK = 0xff, FIRST_FRAME = 0xc0, PROGRESSIVE_FRAME = 0xc2, END_OF_IMAGE = 0xd9, SCAN = 0xda, FRAME_BYTES = 8 };

static bool has_end_of_image(const uint8_t *bytes, size_t at, size_t end) {
    for (; at + 1 < end; at++)
        if (bytes[at] == MARK && bytes[at + 1] == END_OF_IMAGE) return true;
    return false;
}

/* Browsers draw only the first three kinds of frame, so a file with another gets no size. */
static bool read_jpeg(struct evd_picture *picture) {
    const uint8_t *bytes = (const uint8_t *)picture->bytes.bytes;
    const size_t end = picture->bytes.size_bytes;
    for (size_t at = 2; end - at >= 4 && bytes[at] == MARK;) {
        const uint8_t marker = bytes[at + 1];
        if (marker == MARK) { /* padding */
            at++;
            continue;
        }
        const size_t length = number_at(bytes + at + 2, 2);
        if (length < 2 || length > end - at - 2) return false;
        if (marker == SCAN) return has_end_of_image(bytes, at + 2 + length, end);
        if (marker >= FIRST_FRAME && marker <= PROGRESSIVE_FRAME) {
            if (length < FRAME_BYTES || picture->width != 0) return false;
            picture->height = number_at(bytes + at + 5, 2);
            picture->width = number_at(bytes + at + 7, 2);
        }
        at += 2 + length;
    }
    return false;
}

struct evd_picture evd_picture_of(struct evd_text bytes) {
    const bool is_png = evd_text_starts_with(bytes, png_signature);
    struct evd_picture picture = {.format = is_png ? "png" : "jpeg", .bytes = bytes};
    if (!is_png && !evd_text_starts_with(bytes, jpeg_signature))
        picture.fault = EVD_PICTURE_OTHER_FORMAT;
    else if (!(is_png ? read_png(&picture) : read_jpeg(&picture)) || picture.width == 0 || picture.height == 0)
        picture.fault = EVD_PICTURE_DAMAGED;
    else if (picture.width > EVD_LIMIT_FIGURE_PIXELS || picture.height > EVD_LIMIT_FIGURE_PIXELS)
        picture.fault = EVD_PICTURE_TOO_MANY_PIXELS;
    return picture;
}

struct evd_text evd_picture_fault_sentence(const struct evd_picture *picture, struct evd_arena *arena) {
    switch (picture->fault) {
    case EVD_PICTURE_OTHER_FORMAT: return EVD_TEXT("This is not a PNG or JPEG file. Save the figure in one of these.");
    case EVD_PICTURE_DAMAGED: return EVD_TEXT("This image is damaged or cut short. Save the figure again.");
    case EVD_PICTURE_TOO_MANY_PIXELS:
        return evd_text_print(arena, "This image has %" PRIu32 " × %" PRIu32 " pixels. A figure has at most %d a side.",
                              picture->width, picture->height, EVD_LIMIT_FIGURE_PIXELS);
    case EVD_PICTURE_SOUND: break;
    }
    return EVD_TEXT("");
}
