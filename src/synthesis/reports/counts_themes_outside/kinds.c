#include "evidenced/records/keys.h"
#include "evidenced/synthesis/reports/counts_themes_outside/check.h"
#include "synthesis/reports/counts_themes_outside/kind.h"

#include <assert.h>

const struct evd_synthesis_kind *const evd_synthesis_kinds[] = {
    &evd_synthesis_counts,
    &evd_synthesis_themes,
    &evd_synthesis_outside,
    NULL,
};

const struct evd_synthesis_kind *evd_synthesis_kind_of(const struct evd_synthesis_definition *definition) {
    const struct evd_synthesis_kind *found = NULL;
    for (const struct evd_synthesis_kind *const *kind = evd_synthesis_kinds; *kind != NULL; kind++) {
        if (!(*kind)->is_of(definition)) continue;
        if (found != NULL) return NULL;
        found = *kind;
    }
    return found;
}

void evd_synthesis_check(const struct evd_synthesis_definition *definition, struct evd_errors *errors) {
    const struct evd_synthesis_kind *kind = evd_synthesis_kind_of(definition);
    const bool takes_default = kind != NULL && kind->has_default_name && definition->name.size_bytes == 0;
    if (!takes_default && evd_text_trim(definition->name).size_bytes == 0)
        evd_errors_note(errors, EVD_TEXT("/definition/name"), EVD_ERROR_BLANK);
    if (kind == NULL)
        evd_synthesis_error(errors, "/definition", "Give exactly one of counts, themes and a script.");
    else
        kind->check(definition, errors);
}

const struct evd_form_version *evd_synthesis_form_read(struct evd_call *call, evd_uuid form) {
    const struct evd_form *head;
    const struct evd_form_version *version;
    EVD_WANT(call, FORM, form, &head);
    evd_reader_fetch(call);
    if (head == NULL || head->published_seq == 0) return NULL;
    EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, form, head->published_seq), &version);
    evd_reader_fetch(call);
    return version;
}

void evd_synthesis_check_edit(struct evd_call *call, const struct evd_synthesis_definition *definition,
                              const struct evd_synthesis_definition *stored, struct evd_errors *errors) {
    const struct evd_synthesis_kind *kind = evd_synthesis_kind_of(definition);
    evd_synthesis_check(definition, errors);
    if (errors->total > 0) return;
    assert(kind != NULL);
    if (stored != NULL && evd_synthesis_kind_of(stored) != kind)
        evd_synthesis_error(errors, "/definition", "A synthesis keeps its kind. Create another instead.");
    else if (kind->check_references != NULL)
        kind->check_references(call, definition, stored, errors);
}
