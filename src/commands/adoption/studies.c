/* No index finds a study by its title, so a load reads the project's studies first, a bounded number in each part. */
#include "commands/adoption/source.h"
#include "evidenced/domain/stages/position.h"

#include <assert.h>

enum { PAGE = 100, PAGES_PER_PART = 10, LABELS = 3 };

static enum evd_finder_standing standing_of(const struct evd_stage_rules *rules, const struct evd_study *study,
                                            struct evd_arena *scratch) {
    const enum evd_position position = evd_study_stage_position(rules, study, scratch);
    if (position == EVD_POSITION_EXCLUDED) return EVD_FINDER_EXCLUDED;
    return evd_position_counts(position) ? EVD_FINDER_IN_STAGE : EVD_FINDER_OUTSIDE;
}

static void read_page(struct evd_call *call, const struct evd_stage_rules *rules, struct evd_load_studies *studies) {
    static const struct evd_value no_values;
    const void *const *records;
    size_t count;
    bool reads_studies = studies->reading == EVD_IN_STUDY;
    evd_reader_scan(call,
                    &(struct evd_scan){.all_of = studies->reading,
                                       .after = evd_uuid_is_nil(studies->after) ? NULL : &no_values,
                                       .after_id = studies->after,
                                       .limit = PAGE},
                    (void *)&records, &count);
    for (size_t i = 0; i < count; i++) {
        if (reads_studies) {
            evd_finder_add_study(&studies->finder, records[i], evd_call_arena(call));
            if (rules != NULL)
                evd_finder_set_standing(&studies->finder, ((const struct evd_record *)records[i])->id,
                                        standing_of(rules, records[i], evd_call_arena(call)));
        } else {
            const struct evd_external_id *id = records[i];
            evd_finder_add_external_id(&studies->finder, id->study, id->value);
        }
        studies->after = ((const struct evd_record *)records[i])->id;
        studies->count++;
    }
    if (count == PAGE) return;
    studies->reading = reads_studies ? EVD_IN_EXTERNAL_ID : 0;
    studies->after = evd_uuid_nil();
}

void evd_load_studies_read(struct evd_call *call, const struct evd_stage_rules *rules,
                           struct evd_load_studies *studies) {
    struct evd_arena *arena = &call->parts.arenas[EVD_LOAD_FINDER_ARENA];
    arena->cap_bytes = EVD_LIMIT_DRIVEN_ARENA_BYTES;
    if (studies->count == 0) evd_finder_init(&studies->finder, arena);
    for (size_t i = 0; i < PAGES_PER_PART && studies->reading != 0; i++) {
        struct evd_reader_scope scope = evd_reader_scope_begin(call);
        read_page(call, rules, studies);
        evd_reader_scope_end(call, &scope);
    }
}

struct evd_study evd_load_row_study(const struct evd_load *load, struct evd_study_row fields,
                                    const struct evd_table_cell *cells, struct evd_arena *arena) {
    struct evd_study study = {.labels.items = EVD_NEW_ARRAY(arena, struct evd_study_label, LABELS)};
    (void)evd_study_row_normalise(&fields, arena);
    evd_study_set_fields(&study, &fields, EVD_FIELDS_ALL);
    for (size_t i = 0; cells != NULL && i < load->columns.count; i++) {
        const char *name = evd_load_column_label(load->call, &load->columns.items[i]);
        struct evd_text value = evd_text_cut(evd_text_trim(cells[i].text), EVD_LIMIT_NAME_BYTES);
        bool is_new = name != NULL && value.size_bytes > 0;
        for (size_t at = 0; is_new && at < study.labels.count; at++)
            is_new = !evd_text_equal(study.labels.items[at].name, evd_text_from(name));
        if (!is_new) continue;
        assert(study.labels.count < LABELS);
        study.labels.items[study.labels.count++] =
            (struct evd_study_label){.name = evd_text_from(name), .value = evd_text_copy(arena, value)};
    }
    evd_finder_join_name_and_year(&study, arena);
    return study;
}

struct evd_found evd_load_find_study(struct evd_load *load, const struct evd_study *row, const struct evd_pick *pick,
                                     struct evd_arena *scratch) {
    bool is_new = pick != NULL && evd_uuid_is_nil(pick->study);
    struct evd_found found = evd_finder_find(&load->studies.finder, row, is_new, scratch);
    if (found.count == 0 && pick != NULL && !is_new)
        found = evd_finder_find_near_year(&load->studies.finder, row, scratch);
    for (size_t i = 0; pick != NULL && i < found.count; i++)
        if (evd_uuid_equal(found.studies[i], pick->study))
            found = (struct evd_found){
                .is_certain = true, .is_excluded = found.is_excluded, .count = 1, .studies = {pick->study}};
    if (found.is_certain &&
        evd_load_column_find(load->columns, EVD_LOAD_REVIEWER, evd_uuid_nil()) < load->columns.count)
        evd_finder_add_match(&load->studies.finder, row, &found, scratch);
    return found;
}
