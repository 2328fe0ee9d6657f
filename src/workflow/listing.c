#include "evidenced/workflow/listing.h"

enum { KEYS_PER_FETCH = 2000 };

/* The study itself, then its aliases. */
static size_t covered_count(const struct evd_study *study) {
    return study == NULL ? 0 : 1 + study->aliases.count;
}

static evd_uuid covered_at(const struct evd_study *study, size_t at) {
    return at == 0 ? study->base.id : study->aliases.items[at - 1];
}

static struct evd_tags joined(const struct evd_study_tags *const *records, size_t count, struct evd_arena *arena) {
    struct evd_tags tags = {0};
    size_t total = 0;
    for (size_t i = 0; i < count; i++)
        total += records[i] == NULL ? 0 : records[i]->tags.count;
    tags.items = EVD_NEW_ARRAY(arena, struct evd_tag, total);
    for (size_t i = 0; i < count; i++) {
        if (records[i] == NULL) continue;
        for (size_t at = 0; at < records[i]->tags.count; at++)
            tags.items[tags.count++] = records[i]->tags.items[at];
    }
    return tags;
}

struct evd_tags *evd_tags_read(struct evd_call *call, const struct evd_study *const *studies, size_t count) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_study_tags ***records = EVD_NEW_ARRAY(arena, const struct evd_study_tags **, count);
    struct evd_tags *tags = EVD_NEW_ARRAY(arena, struct evd_tags, count);
    for (size_t i = 0, keys = 0; i < count; i++) {
        records[i] = EVD_NEW_ARRAY(arena, const struct evd_study_tags *, covered_count(studies[i]));
        for (size_t at = 0; at < covered_count(studies[i]); at++) {
            EVD_WANT(call, STUDY_TAGS, covered_at(studies[i], at), &records[i][at]);
            if (++keys % KEYS_PER_FETCH == 0) evd_reader_fetch(call);
        }
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++)
        tags[i] = joined(records[i], covered_count(studies[i]), arena);
    return tags;
}
