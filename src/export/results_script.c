/* analysis.R, which is the same for every form. The Makefile turns the script into a list of bytes. */
#include "export/results.h"

static const unsigned char script[] = {
#include "analysis_script.inc"
};

static void write_script(struct evd_results_page *page) {
    evd_buffer_add_text(page->writer.csv.buffer, (struct evd_text){(const char *)script, sizeof script});
}

EVD_RESULT_SOURCE(analysis_script, .needs_effects = true, .end = write_script);
