#include "evidenced/synthesis/formats/script/folder_files.h"

#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"

#include <assert.h>
#include <string.h>

static const unsigned char r_functions[] = {
#embed "src/synthesis/formats/script/folder/evidenced.R"
};
static const unsigned char python_functions[] = {
#embed "src/synthesis/formats/script/folder/evidenced.py"
};
static const unsigned char rstudio_project[] = {
#embed "src/synthesis/formats/script/folder/analysis.Rproj"
};
static const unsigned char pairwise_starter[] = {
#embed "src/synthesis/formats/script/folder/pairwise.R"
};
static const unsigned char network_starter[] = {
#embed "src/synthesis/formats/script/folder/network.R"
};
static const unsigned char diagnostic_starter[] = {
#embed "src/synthesis/formats/script/folder/diagnostic.R"
};
static const unsigned char spline_starter[] = {
#embed "src/synthesis/formats/script/folder/spline.R"
};
static const unsigned char blank_starter[] = {
#embed "src/synthesis/formats/script/folder/blank.R"
};
static const unsigned char python_starter[] = {
#embed "src/synthesis/formats/script/folder/cumulative.py"
};

#define EMBEDDED(name, list)                                                                                           \
    {                                                                                                                  \
        .path = (name), .content = {.bytes = (const char *)(list), .size_bytes = sizeof(list) }                        \
    }

const struct evd_folder_file *evd_folder_helpers(void) {
    static const struct evd_folder_file helpers[EVD_FOLDER_HELPER_COUNT] = {
        EMBEDDED("evidenced.R", r_functions),
        EMBEDDED("evidenced.py", python_functions),
        EMBEDDED("analysis.Rproj", rstudio_project),
    };
    return helpers;
}

struct evd_folder_file evd_folder_starter(enum evd_starter starter, struct evd_text input, struct evd_arena *arena) {
    static const struct evd_folder_file starters[] = {
        [EVD_STARTER_PAIRWISE] = EMBEDDED("analysis.R", pairwise_starter),
        [EVD_STARTER_NETWORK] = EMBEDDED("analysis.R", network_starter),
        [EVD_STARTER_DIAGNOSTIC] = EMBEDDED("analysis.R", diagnostic_starter),
        [EVD_STARTER_SPLINE] = EMBEDDED("analysis.R", spline_starter),
        [EVD_STARTER_PYTHON] = EMBEDDED("analysis.py", python_starter),
        [EVD_STARTER_BLANK] = EMBEDDED("analysis.R", blank_starter),
    };
    assert((size_t)starter < EVD_COUNT_OF(starters));
    const struct evd_text placeholder = EVD_TEXT("{input}"), source = starters[starter].content;
    struct evd_buffer out = evd_buffer_of(arena, source.size_bytes);
    const char *at = source.bytes, *end = at + source.size_bytes, *found;
    while ((found = memmem(at, (size_t)(end - at), placeholder.bytes, placeholder.size_bytes)) != NULL) {
        evd_buffer_add(&out, at, (size_t)(found - at));
        evd_buffer_add_text(&out, input);
        at = found + placeholder.size_bytes;
    }
    evd_buffer_add(&out, at, (size_t)(end - at));
    return (struct evd_folder_file){.path = starters[starter].path, .content = evd_buffer_text(&out)};
}
