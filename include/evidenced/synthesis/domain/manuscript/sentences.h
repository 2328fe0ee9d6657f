/* A paragraph as a list of sentences, so that nothing has to find where one ends or what it cites. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_SENTENCES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_SENTENCES_H

#include "evidenced/synthesis/domain/manuscript/works.h"

struct evd_sentence {
    struct evd_text text;  /* with its full stop */
    uint64_t works;        /* that it cites: a set of EVD_WORK_BIT */
    size_t cites_at_bytes; /* 0: before the full stop */
};

/* Begin with only the arena, in which the list grows. */
struct evd_sentences {
    struct evd_arena *arena;
    struct evd_sentence *items;
    size_t count;
};

/* Begin a sentence, or continue the last one, as printf would. */
#define EVD_SAY(out, ...)    evd_meta_add_if(true, evd_text_print((out)->arena, __VA_ARGS__).bytes, (out))
#define EVD_APPEND(out, ...) evd_meta_append((out), evd_text_print((out)->arena, __VA_ARGS__).bytes)

void evd_meta_append(struct evd_sentences *out, const char *rest);

/** These borrow the sentence. */
void evd_meta_add_if(bool condition, const char *sentence, struct evd_sentences *out);
void evd_meta_cite_if(bool condition, const char *sentence, uint64_t works, struct evd_sentences *out);

/** Cite a set of works where the last sentence ends so far. The rest of it must follow. */
void evd_meta_cite_here(uint64_t works, struct evd_sentences *out);

/** Joined by spaces, without citations. Ends with a NUL, in their arena. */
struct evd_text evd_sentences_text(struct evd_sentences sentences);

/** Writes the sentence without its full stop. A work that the manuscript has cited already is not cited again. */
void evd_sentence_write(struct evd_sentence sentence, struct evd_builder *builder);

#endif
