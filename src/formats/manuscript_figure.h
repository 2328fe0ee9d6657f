#ifndef EVIDENCED_SRC_FORMATS_MANUSCRIPT_FIGURE_H
#define EVIDENCED_SRC_FORMATS_MANUSCRIPT_FIGURE_H

#include "evidenced/domain/manuscript/builder.h"
#include "evidenced/formats/figure_pages.h"

/** evd_builder_figure, with its pages. The caption follows. */
static inline struct evd_manuscript_figure *evd_builder_paged_figure(struct evd_builder *builder, const char *id,
                                                                     enum evd_figure_kind kind,
                                                                     struct evd_figure_pages pages) {
    struct evd_manuscript_figure *figure = evd_builder_figure(builder, id, kind, pages.description);
    for (size_t i = 0; i < pages.count; i++)
        evd_builder_page(builder, pages.items[i]);
    return figure;
}

#endif
