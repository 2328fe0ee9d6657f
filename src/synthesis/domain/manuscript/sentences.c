#include "evidenced/synthesis/domain/manuscript/sentences.h"

#include "evidenced/records/list.h"

#include <assert.h>

void evd_meta_cite_if(bool condition, const char *sentence, uint64_t works, struct evd_sentences *out) {
    if (!condition) return;
    const struct evd_sentence added = {.text = evd_text_from(sentence), .works = works};
    EVD_LIST_PUT(out->arena, *out, NULL, &added);
}

void evd_meta_add_if(bool condition, const char *sentence, struct evd_sentences *out) {
    evd_meta_cite_if(condition, sentence, 0, out);
}

static struct evd_sentence *last_of(const struct evd_sentences *sentences) {
    assert(sentences->count > 0);
    return &sentences->items[sentences->count - 1];
}

void evd_meta_append(struct evd_sentences *out, const char *rest) {
    last_of(out)->text = evd_text_print(out->arena, "%s%s", last_of(out)->text.bytes, rest);
}

void evd_meta_cite_here(uint64_t works, struct evd_sentences *out) {
    last_of(out)->works = works;
    last_of(out)->cites_at_bytes = last_of(out)->text.size_bytes;
}

struct evd_text evd_sentences_text(struct evd_sentences sentences) {
    struct evd_buffer out;
    evd_buffer_init(&out, sentences.arena, 256);
    for (size_t i = 0; i < sentences.count; i++)
        evd_buffer_print(&out, "%s" EVD_TEXT_FMT, i == 0 ? "" : " ", EVD_TEXT_ARG(sentences.items[i].text));
    return evd_text_copy(sentences.arena, evd_buffer_text(&out));
}

void evd_sentence_write(struct evd_sentence sentence, struct evd_builder *builder) {
    assert(sentence.cites_at_bytes < sentence.text.size_bytes);
    const size_t end = sentence.text.size_bytes - 1, at = sentence.cites_at_bytes > 0 ? sentence.cites_at_bytes : end;
    evd_builder_text(builder, (struct evd_text){sentence.text.bytes, at});
    evd_works_cite_new(sentence.works, builder);
    evd_builder_text(builder, (struct evd_text){sentence.text.bytes + at, end - at});
}
