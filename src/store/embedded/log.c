/*
 * Is a log only torn at its end, or did something before it go bad?
 *
 * RocksDB recovers a log up to the first fragment that is not as it was written, and drops what stands behind it
 * without a word. At the end that is right: a process or host that dies leaves a last record half written, and nobody
 * was told of it. But a record is begun only once the one before is synced. So a record that begins behind a bad
 * fragment means that commits which were acknowledged would be dropped. (A bad last record cannot be told from one that
 * was never whole. It may hold several commits: those that were synced together.)
 *
 * Each log is judged alone. Torn ones of earlier crashes may stay beside newer ones for a while, and whether something
 * is missing between two cannot be told from them.
 *
 * A log is a row of blocks of 32 KiB, a block a row of fragments: a checksum of what follows it (4 bytes, CRC-32C,
 * masked), the size of the payload (2 bytes), whether it is a whole record or its first, middle or last part (1 byte),
 * and the payload. Less than a head's room at a block's end is zeros. (RocksDB, db/log_format.h; numbers are
 * little-endian. We neither recycle logs nor compress them.)
 */
#include "internal.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

enum { BLOCK_BYTES = 32768, HEAD_BYTES = 7, WHOLE = 1, FIRST = 2, LAST = 4 };

static const uint32_t castagnoli = 0x82F63B78U; /* its polynomial, reflected */

struct check {
    uint32_t table[256]; /* of the checksum */
    uint8_t block[BLOCK_BYTES];
    size_t size_bytes;                   /* of the block */
    bool is_bad;                         /* a fragment of this log was */
    uint64_t bad_at;                     /* the first */
    uint64_t read_bytes, complete_bytes; /* of this log: all, and up to the end of its last complete record */
    uint64_t newest_number;              /* of the non-empty logs so far */
    bool newest_is_torn;
};

static void table_make(struct check *check) {
    for (uint32_t byte = 0; byte < 256; byte++) {
        uint32_t sum = byte;
        for (int bit = 0; bit < 8; bit++)
            sum = (sum >> 1) ^ ((sum & 1) != 0 ? castagnoli : 0);
        check->table[byte] = sum;
    }
}

static uint32_t number_at(const uint8_t *bytes, size_t size_bytes) {
    uint32_t number = 0;
    while (size_bytes-- > 0)
        number = number << 8 | bytes[size_bytes];
    return number;
}

static uint32_t masked_sum(const struct check *check, const uint8_t *bytes, size_t size_bytes) {
    uint32_t sum = UINT32_MAX;
    for (size_t i = 0; i < size_bytes; i++)
        sum = (sum >> 8) ^ check->table[(sum ^ bytes[i]) & 0xFF];
    sum = ~sum;
    return ((sum >> 15) | (sum << 17)) + 0xA282EAD8U;
}

/* The fragment at this place of the block, with its head; 0: it is none, or not as it was written. */
static size_t fragment_bytes(const struct check *check, size_t at) {
    const uint8_t *head = check->block + at;
    size_t payload_bytes = number_at(head + 4, 2);
    if (head[6] == 0 || HEAD_BYTES + payload_bytes > check->size_bytes - at) return 0;
    return masked_sum(check, head + 6, 1 + payload_bytes) == number_at(head, 4) ? HEAD_BYTES + payload_bytes : 0;
}

/* False: a record begins behind what is bad. There every byte may be a beginning: the size that is in the bad
 * fragment's head may be what went bad. */
static bool block_is_sound(struct check *check, uint64_t offset) {
    for (size_t at = 0; at + HEAD_BYTES <= check->size_bytes;) {
        size_t size_bytes = fragment_bytes(check, at);
        uint8_t kind = check->block[at + 6];
        if (size_bytes > 0 && check->is_bad && (kind == WHOLE || kind == FIRST)) return false;
        if (size_bytes == 0 && !check->is_bad) {
            check->is_bad = true;
            check->bad_at = offset + at;
        }
        at += size_bytes == 0 ? 1 : size_bytes;
        if (!check->is_bad && (kind == WHOLE || kind == LAST)) check->complete_bytes = offset + at;
    }
    check->read_bytes = offset + check->size_bytes;
    return true;
}

/* The next block, or what there is of it. False: it cannot be read. */
static bool block_read(struct check *check, int file, uint64_t offset) {
    check->size_bytes = 0;
    while (check->size_bytes < BLOCK_BYTES) {
        ssize_t got = pread(file, check->block + check->size_bytes, BLOCK_BYTES - check->size_bytes,
                            (off_t)(offset + check->size_bytes));
        if (got < 0 && errno == EINTR) continue;
        if (got < 0) return false;
        if (got == 0) break;
        check->size_bytes += (size_t)got;
    }
    return true;
}

/* What cannot be read is RocksDB's to refuse. */
static bool log_is_sound(struct check *check, int file) {
    check->is_bad = false;
    check->read_bytes = check->complete_bytes = 0;
    for (uint64_t offset = 0; block_read(check, file, offset) && check->size_bytes > 0; offset += BLOCK_BYTES)
        if (!block_is_sound(check, offset)) return false;
    return true;
}

/* The directory. */

bool evd_is_log(const char *name) {
    size_t digits = strspn(name, "0123456789");
    return digits > 0 && strcmp(name + digits, ".log") == 0;
}

static bool check_one(struct check *check, int directory, const char *path, const char *name, char *ret_error) {
    int file = openat(directory, name, O_RDONLY | O_CLOEXEC);
    if (file < 0)
        return EVD_REFUSE(ret_error, "The log %.40s in %.200s cannot be read: %s", name, path, strerrordesc_np(errno));
    bool sound = log_is_sound(check, file);
    (void)close(file);
    uint64_t number = strtoull(name, NULL, 10);
    if (check->read_bytes > 0 && number >= check->newest_number) {
        check->newest_number = number;
        check->newest_is_torn = check->complete_bytes < check->read_bytes;
    }
    return sound || EVD_REFUSE(ret_error, "The log %.40s in %.200s is damaged at byte %ju, and later commits follow",
                               name, path, (uintmax_t)check->bad_at);
}

static bool check_all(const char *directory, bool *ret_newest_is_torn, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    struct check *check = calloc(1, sizeof *check);
    DIR *stream = check == NULL ? NULL : opendir(directory);
    bool sound = stream != NULL ||
                 EVD_REFUSE(ret_error, "The directory %.200s cannot be read: %s", directory, strerrordesc_np(errno));
    if (sound) table_make(check);
    for (const char *name; sound && (name = evd_next_name(stream)) != NULL;)
        if (evd_is_log(name)) sound = check_one(check, dirfd(stream), directory, name, ret_error);
    if (stream != NULL) (void)closedir(stream);
    if (sound) *ret_newest_is_torn = check->newest_is_torn;
    free(check);
    return sound;
}

bool evd_logs_are_sound(const char *directory, char ret_error[EVD_EMBEDDED_ERROR_BYTES]) {
    bool torn = false;
    return check_all(directory, &torn, ret_error);
}

bool evd_newest_log_is_torn(const char *directory) {
    char ignored[EVD_EMBEDDED_ERROR_BYTES];
    bool torn = false;
    return check_all(directory, &torn, ignored) && torn;
}

struct evd_wal_break evd_oldest_log_break(const char *directory) {
    char ignored[EVD_EMBEDDED_ERROR_BYTES];
    struct evd_wal_break oldest = {0};
    struct check *check = calloc(1, sizeof *check);
    DIR *stream = check == NULL ? NULL : opendir(directory);
    if (stream != NULL) table_make(check);
    for (const char *name; stream != NULL && (name = evd_next_name(stream)) != NULL;) {
        uint64_t number = strtoull(name, NULL, 10);
        if (!evd_is_log(name) || (oldest.number != 0 && number > oldest.number)) continue;
        check->complete_bytes = 0;
        if (!check_one(check, dirfd(stream), directory, name, ignored) || check->complete_bytes < check->read_bytes)
            oldest = (struct evd_wal_break){.number = number, .complete_bytes = check->complete_bytes};
    }
    if (stream != NULL) (void)closedir(stream);
    free(check);
    return oldest;
}
