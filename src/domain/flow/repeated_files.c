#include "evidenced/domain/flow/repeated_files.h"

#include "evidenced/domain/flow/flow.h"
#include "evidenced/domain/identity/glossary.h"

bool evd_import_counts_once(const struct evd_operation *import, const struct evd_import_source *source,
                            int64_t end_ms) {
    return import->counts_file_once ||
           (source != NULL && source->counts_once_since != 0 && source->counts_once_since <= end_ms);
}

evd_uuid evd_searched_file_key(struct evd_searched_file file, struct evd_arena *scratch) {
    const evd_uuid name = evd_name_key(evd_flow_label(file.source), scratch);
    const struct evd_name type = file.type.value == 0 ? evd_name_of(EVD_FROM_DATABASE) : file.type;
    const struct evd_text parts[] = {evd_uuid_part(&file.digest), evd_uuid_part(&name),
                                     evd_name_text(&evd_names_source_type, type)};
    return evd_uuid_derive("searchedFile", parts, sizeof parts / sizeof *parts);
}

evd_uuid evd_searched_file_add(struct evd_uuid_map *seen, struct evd_searched_file file) {
    if (evd_uuid_is_nil(file.digest)) return evd_uuid_nil();
    const evd_uuid key = evd_searched_file_key(file, seen->arena);
    const evd_uuid *first = evd_uuid_map_get(seen, key);
    if (first == NULL) evd_uuid_map_put(seen, key, evd_arena_copy(seen->arena, &file.import, sizeof file.import));
    return first != NULL && file.counts_once ? *first : evd_uuid_nil();
}
