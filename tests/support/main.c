/*
 * The main of the C tests. A program may hold many test files, and runs the one that its argument names:
 * build/test/tests/core tests/command/test_save.c
 */
#include "test.h"

static const struct evd_test_file *files;

void evd_test_register(struct evd_test_file *file) {
    for (const struct evd_test_file *other = files; other != NULL; other = other->next) {
        if (strcmp(other->source, file->source) != 0) continue;
        (void)fprintf(stderr, "%s has more than one EVD_TEST_MAIN. Put its tests in one list.\n", file->source);
        abort();
    }
    file->next = files;
    files = file;
}

int main(int argc, char **argv) {
    for (const struct evd_test_file *file = files; file != NULL; file = file->next)
        if (argc > 1 ? strcmp(argv[1], file->source) == 0 : files->next == NULL) return file->run();
    (void)fputs("Name one of this program's test files:\n", stderr);
    for (const struct evd_test_file *file = files; file != NULL; file = file->next)
        (void)fprintf(stderr, "  %s\n", file->source);
    return EXIT_FAILURE;
}
