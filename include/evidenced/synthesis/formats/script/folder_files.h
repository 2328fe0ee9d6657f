/* The files of a script's folder that come with the program: the helper functions, and the starters. Pure. */
#ifndef EVIDENCED_SYNTHESIS_FORMATS_SCRIPT_FOLDER_FILES_H
#define EVIDENCED_SYNTHESIS_FORMATS_SCRIPT_FOLDER_FILES_H

#include "evidenced/base/arena.h"
#include "evidenced/base/text.h"

struct evd_folder_file {
    const char *path; /* in the folder */
    struct evd_text content;
};

/* The diagnostic starter reads a form's results, the network's a network, the blank one any input, and the others an
 * analysis's rows. */
enum evd_starter {
    EVD_STARTER_PAIRWISE,
    EVD_STARTER_NETWORK,
    EVD_STARTER_DIAGNOSTIC,
    EVD_STARTER_SPLINE,
    EVD_STARTER_PYTHON,
    EVD_STARTER_BLANK,
};

#define EVD_FOLDER_HELPER_COUNT 3

/** evidenced.R, evidenced.py and the RStudio project, which every folder has. Static, EVD_FOLDER_HELPER_COUNT of them.
 */
const struct evd_folder_file *evd_folder_helpers(void);

/** analysis.R or analysis.py, which reads the input of this name. The name has no quotation mark or backslash. */
struct evd_folder_file evd_folder_starter(enum evd_starter starter, struct evd_text input, struct evd_arena *arena);

#endif
