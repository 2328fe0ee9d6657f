/* The labels of what analyses divide, restrict or regress by. A removed question keeps its last label. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_AMENDMENTS_QUESTION_NAMES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_AMENDMENTS_QUESTION_NAMES_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/records/dictionary.h"

struct evd_question_names {
    struct evd_uuid_map labels; /* struct evd_text, by evd_glossary_id */
};

void evd_question_names_init(struct evd_question_names *names, struct evd_arena *arena);

/** Add a form's versions in their order. Copies the labels. */
void evd_question_names_add(struct evd_question_names *names, const struct evd_form_version *version,
                            struct evd_arena *scratch);

/** “Dose” in quotes, for a question, the year or an appraisal's total. Without its label, or `names`, it is its id. */
struct evd_text evd_question_name(const struct evd_question_names *names,
                                  const struct evd_analysis_definition *definition, struct evd_text question,
                                  struct evd_arena *arena);

/** The same for an option of that question. */
struct evd_text evd_question_option_name(const struct evd_question_names *names, evd_uuid form,
                                         struct evd_text question, struct evd_text option, struct evd_arena *arena);

#endif
