/* The reaper frees deleted files, and changes none that can still be read. */
#include "../../support/test.h"

#include "evidenced/base/reaper.h"

#include <fcntl.h>
#include <sched.h>
#include <sys/stat.h>
#include <unistd.h>

static int directory;

static int large_file(const char *name) {
    int file = openat(directory, name, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    ck_assert_int_eq(ftruncate(file, EVD_REAPER_LEAST_BYTES), 0);
    return file;
}

static off_t size_of(int file) {
    struct stat status;
    ck_assert_int_eq(fstat(file, &status), 0);
    return status.st_size;
}

static void await_count(struct evd_reaper *reaper, size_t count) {
    while (evd_reaper_count(reaper) != count)
        (void)sched_yield();
}

/* O_PATH descriptors do not count as open, so the test can watch through them. */
START_TEST(only_a_file_without_a_name_or_a_reader_is_truncated) {
    const char *path = evd_test_directory();
    directory = open(path, O_DIRECTORY | O_CLOEXEC);
    int read = large_file("read");
    (void)close(large_file("deleted"));
    (void)close(large_file("linked"));
    int deleted = openat(directory, "deleted", O_PATH | O_CLOEXEC);
    int linked = openat(directory, "linked", O_PATH | O_CLOEXEC);
    ck_assert_int_eq(linkat(directory, "linked", directory, "backup", 0), 0);
    struct evd_reaper *reaper = evd_reaper_open(path);
    await_count(reaper, 3);
    ck_assert_int_eq(unlinkat(directory, "linked", 0), 0);
    ck_assert_int_eq(unlinkat(directory, "read", 0), 0);
    ck_assert_int_eq(unlinkat(directory, "deleted", 0), 0);
    int taken = large_file("taken");
    ck_assert_int_eq(unlinkat(directory, "taken", 0), 0);
    evd_reaper_take(reaper, taken);
    await_count(reaper, 1);
    evd_reaper_close(reaper);
    ck_assert_int_lt(size_of(deleted), EVD_REAPER_LEAST_BYTES);
    ck_assert_int_eq(size_of(read), EVD_REAPER_LEAST_BYTES);
    ck_assert_int_eq(size_of(linked), EVD_REAPER_LEAST_BYTES);
}
END_TEST

EVD_TEST_MAIN("base: reaper", only_a_file_without_a_name_or_a_reader_is_truncated)
