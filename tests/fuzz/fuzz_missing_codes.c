/* Any bytes as a load's answers to numeric questions: a code such as -99 is left out only as the request says. */
#include "evidenced/domain/forms/cell.h"
#include "evidenced/domain/forms/definition.h"
#include "evidenced/domain/forms/missing_code.h"

#include "load.h"

/* The input's size chooses among these, so that the corpus stays plain CSV and RIS. */
enum reply { UNANSWERED, ALL_NUMBERS, ALL_MISSING, ONE_MISSING, REPLIES };
static const struct evd_text replies[] = {[ALL_NUMBERS] = EVD_TEXT_INIT("code=number"),
                                          [ALL_MISSING] = EVD_TEXT_INIT("code=missing"),
                                          [ONE_MISSING] = EVD_TEXT_INIT("code:-99=missing")};

static const struct evd_text tags[] = {EVD_TEXT_INIT("C1=question:age"), EVD_TEXT_INIT("C2=question:pain")};

static enum reply reply_to(struct evd_text file) {
    return (enum reply)(file.size_bytes % REPLIES);
}

static const struct evd_definition *numeric_form(struct evd_arena *arena) {
    const struct evd_question questions[] = {{.id = EVD_TEXT("age"), .kind = evd_name_of(EVD_QUESTION_DECIMAL)},
                                             {.id = EVD_TEXT("size"), .kind = evd_name_of(EVD_QUESTION_INTEGER)},
                                             {.id = EVD_TEXT("pain"), .kind = evd_name_of(EVD_QUESTION_SERIES)},
                                             {.id = EVD_TEXT("remark"), .kind = evd_name_of(EVD_QUESTION_TEXT)}};
    struct evd_form_version *version = EVD_NEW(arena, struct evd_form_version);
    version->questions.items = evd_arena_copy(arena, questions, sizeof questions);
    version->questions.count = EVD_COUNT_OF(questions);
    return evd_definition_compile(version, arena);
}

static bool must_go(struct evd_text number, enum reply reply) {
    const int64_t code = evd_missing_code_in(number);
    return (reply == ALL_MISSING && evd_missing_code_is_rare(code)) || (reply == ONE_MISSING && code == -99);
}

/* A point with further parts is refused later, whatever it holds. */
static void expect_clean_series(struct evd_text series, enum reply reply) {
    while (series.size_bytes > 0) {
        struct evd_text point = evd_cell_next_part(&series, ';');
        const struct evd_text time = evd_cell_next_part(&point, ' '), average = evd_cell_next_part(&point, ' ');
        EXPECT(!must_go(time, reply) && !must_go(average, reply) && !must_go(point, reply));
    }
}

static void expect_clean_cell(const struct evd_load *load, size_t at, struct evd_text cell) {
    struct evd_arena *arena = evd_call_arena(load->call);
    const enum reply reply = reply_to(load->call->body);
    const int kind = evd_definition_question(load->form, load->columns.items[at].question)->kind.value;
    const struct evd_text kept = evd_load_cell_without_codes(load, at, cell, arena);
    EXPECT(kept.size_bytes < cell.size_bytes || evd_text_equal(kept, cell));
    EXPECT(evd_text_equal(evd_load_cell_without_codes(load, at, kept, arena), kept));
    if (reply == UNANSWERED || reply == ALL_NUMBERS || kind == EVD_QUESTION_TEXT)
        EXPECT(evd_text_equal(kept, cell));
    else if (kind == EVD_QUESTION_SERIES)
        expect_clean_series(kept, reply);
    else
        EXPECT(evd_text_equal(kept, cell) ? !must_go(cell, reply)
                                          : kept.size_bytes == 0 && evd_missing_code_in(cell) != 0);
}

static bool read_row(struct evd_call *call, const struct evd_table_row *source, struct evd_bulk_row *row) {
    const struct evd_load *load = call->parts.state;
    for (size_t at = 0; at < load->columns.count; at++)
        if (load->columns.items[at].target == EVD_LOAD_QUESTION)
            expect_clean_cell(load, at, evd_text_trim(source->cells[at].text));
    return evd_load_read_row(call, source, row);
}

static void expect_no_question(const struct evd_errors *errors) {
    for (size_t i = 0; errors != NULL && i < errors->count; i++)
        EXPECT(strcmp(errors->items[i].code, "openQuestion") != 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    const struct evd_text file = {(const char *)data, size};
    const enum reply reply = reply_to(file);
    struct fuzzed_load fuzzed;
    fuzzed_load_init(&fuzzed, file);
    fuzzed_load_give(&fuzzed, &evd_parameter_load_reviewer, (struct evd_argument){.count = 1, .id = id_of("Ada")});
    if (reply != UNANSWERED)
        fuzzed_load_give(&fuzzed, &evd_parameter_load_answer,
                         (struct evd_argument){.texts = &replies[reply], .count = 1});
    if (evd_text_starts_with(file, EVD_TEXT("TY  - ")))
        fuzzed_load_give(&fuzzed, &evd_parameter_load_column,
                         (struct evd_argument){.texts = tags, .count = EVD_COUNT_OF(tags)});
    struct evd_load *load = fuzzed_load_parse(&fuzzed, numeric_form(&fuzzed.arena));
    fuzzed.layout.read_row = read_row;
    while (fuzzed_load_advance(load)) {
    }
    if (reply == ALL_NUMBERS || reply == ALL_MISSING) expect_no_question(load->file.refusal.errors);
    fuzzed_load_done(&fuzzed);
    return 0;
}
