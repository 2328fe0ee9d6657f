/*
 * The heads of answers, wherever they are stored, as separate records would have them. Pages are read here with code of
 * their own, from the layout in the data dictionary.
 */
#include "oracle.h"

#include "evidenced/records/keys.h"

#include <string.h>

enum { ENTRY_BYTES = 72, AT_REVISION = 16, AT_PACK = 32, AT_STATE = 64 };

static struct evd_annotation_head *head_at(struct sim *sim, const struct evd_head_page *page, size_t offset) {
    const uint8_t *entry = (const uint8_t *)page->heads.bytes + offset;
    struct evd_annotation_head *head = EVD_NEW(&sim->oracle->arena, struct evd_annotation_head);
    *head = (struct evd_annotation_head){
        .base = page->base, .study = page->study, .scope = evd_name_of(EVD_SCOPE_AUTHOR), .author = page->author};
    memcpy(&head->base.id, entry, sizeof(evd_uuid));
    memcpy(&head->current_revision, entry + AT_REVISION, sizeof(evd_uuid));
    memcpy(&head->pack, entry + AT_PACK, sizeof(evd_uuid));
    head->revision_seq = (entry[AT_STATE] + 256 * entry[AT_STATE + 1]) / 2;
    head->taken_back = entry[AT_STATE] % 2 == 1;
    return head;
}

static const struct evd_annotation_head *head_in(struct sim *sim, const struct evd_head_page *page, const void *id) {
    for (size_t offset = 0; page != NULL && offset < page->heads.size_bytes; offset += ENTRY_BYTES)
        if (memcmp(page->heads.bytes + offset, id, sizeof(evd_uuid)) == 0) return head_at(sim, page, offset);
    return NULL;
}

/* NULL for a first page. */
static const struct evd_head_page *page_above(struct sim *sim, uint64_t instant, const struct evd_head_page *page) {
    evd_uuid first = evd_first_head_page_id(sim->project, page->study, page->author);
    return evd_uuid_equal(first, page->base.id) ? NULL : sim_at(sim, instant, EVD_IN_HEAD_PAGE, first);
}

const struct evd_annotation_head *sim_paged_head(struct sim *sim, uint64_t instant, evd_uuid id) {
    size_t count;
    const void **pages = sim_all(sim, instant, EVD_IN_HEAD_PAGE, &count);
    for (size_t i = 0; i < count; i++) {
        const struct evd_annotation_head *head = head_in(sim, pages[i], &id);
        if (head == NULL) continue;
        const struct evd_annotation_head *newer = head_in(sim, page_above(sim, instant, pages[i]), &id);
        return newer != NULL ? newer : head;
    }
    return NULL;
}

struct sim_heads sim_heads_of_page(struct sim *sim, uint64_t instant, const struct evd_head_page *page) {
    const struct evd_head_page *above = page_above(sim, instant, page);
    struct sim_heads heads = {.items = EVD_NEW_ARRAY(&sim->oracle->arena, const struct evd_annotation_head *,
                                                     page->heads.size_bytes / ENTRY_BYTES)};
    for (size_t offset = 0; offset < page->heads.size_bytes; offset += ENTRY_BYTES)
        if (head_in(sim, above, page->heads.bytes + offset) == NULL)
            heads.items[heads.count++] = head_at(sim, page, offset);
    return heads;
}
