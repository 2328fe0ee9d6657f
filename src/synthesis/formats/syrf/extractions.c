/* Each reviewer extracts a study under ids of their own. Taking more than one extraction would count its animals twice.
 */
#include "synthesis/formats/syrf/syrf.h"

#include "evidenced/domain/studies/study_label.h"

#define BY_PERSON "by:"

enum { OFFERED_PEOPLE = 20, DATE_PARTS = 6, SHOWN_BYTES = 80 };

/* SyRF writes the year first. A spreadsheet program saves dates in its own order. */
enum date_order { DAY_FIRST = 1, MONTH_FIRST = 2 };

struct chooser {
    struct evd_syrf *syrf;
    struct evd_syrf_groups *extractions; /* of each study */
    size_t study_count;
    size_t mark;     /* the team's question that marks a reconciliation, or EVD_IMPORTED_NONE */
    unsigned orders; /* in which all dates can be read */
    bool has_dates;
    struct evd_text rule;
};

/* Larger for a later time. -1 unless it is a date in this order. */
static int64_t instant_of(struct evd_text text, enum date_order order) {
    enum { MONTHS = 12, DAYS = 31, NOON = 12, YEAR_DIGITS = 4, BASE = 100 };
    int64_t parts[DATE_PARTS] = {0};
    const bool is_iso = span_digits(text) == YEAR_DIGITS, is_pm = ends(text, "pm"), is_am = ends(text, "am");
    for (size_t i = 0; i < DATE_PARTS && span_digits(text) > 0; i++) {
        const struct evd_text digits = head(text, span_digits(text));
        if (digits.size_bytes > YEAR_DIGITS || !evd_text_to_i64(digits, &parts[i])) return -1;
        text = tail(text, digits.size_bytes + 1);
    }
    const int64_t year = parts[is_iso ? 0 : 2], month = parts[is_iso || order == DAY_FIRST ? 1 : 0],
                  day = parts[is_iso ? 2 : order == MONTH_FIRST];
    const int64_t hour = is_pm || is_am ? parts[3] % NOON + (is_pm ? NOON : 0) : parts[3];
    if (month < 1 || month > MONTHS || day < 1 || day > DAYS) return -1;
    return ((((year * BASE + month) * BASE + day) * BASE + hour) * BASE + parts[4]) * BASE + parts[5];
}

static void find_date_order(struct chooser *chooser) {
    const struct evd_syrf *syrf = chooser->syrf;
    bool are_alike = true;
    chooser->orders = DAY_FIRST | MONTH_FIRST;
    for (size_t i = 0; i < syrf->rows.count; i++) {
        const struct evd_text text = evd_syrf_cell(syrf, syrf->rows.items[i], EVD_SYRF_ENTERED);
        const int64_t by_day = instant_of(text, DAY_FIRST), by_month = instant_of(text, MONTH_FIRST);
        chooser->orders &= (by_day < 0 ? 0U : DAY_FIRST) | (by_month < 0 ? 0U : MONTH_FIRST);
        are_alike &= by_day == by_month;
    }
    chooser->has_dates = chooser->orders == (DAY_FIRST | MONTH_FIRST) ? are_alike : chooser->orders != 0;
}

static size_t find_mark(const struct evd_syrf *syrf) {
    for (size_t at = 0; at < syrf->question_count; at++) {
        const size_t column = syrf->questions[at];
        const struct evd_text heading = syrf->header->names[column];
        for (size_t i = 0; i < syrf->rows.count && (contains(heading, "reconcil") || contains(heading, "consensus"));
             i++)
            if (evd_syrf_is_true(syrf->rows.items[i]->cells[column])) return column;
    }
    return EVD_IMPORTED_NONE;
}

static struct evd_text person_of(const struct evd_syrf *syrf, const struct evd_syrf_row *row) {
    const struct evd_text name = evd_syrf_cell(syrf, row, EVD_SYRF_INVESTIGATOR_NAME);
    return evd_sheet_name(&syrf->reader, name.size_bytes > 0 ? name : evd_syrf_cell(syrf, row, EVD_SYRF_INVESTIGATOR));
}

static bool is_reconciled(const struct chooser *chooser, struct evd_syrf_rows extraction) {
    return evd_syrf_is_true(evd_syrf_cell(chooser->syrf, extraction.items[0], EVD_SYRF_RECONCILED));
}

static bool is_marked(const struct chooser *chooser, struct evd_syrf_rows extraction) {
    return chooser->mark != EVD_IMPORTED_NONE && evd_syrf_is_true(extraction.items[0]->cells[chooser->mark]);
}

/* Does SyRF's own flag leave a choice? */
static bool is_unsettled(const struct chooser *chooser, struct evd_syrf_groups extractions) {
    size_t reconciled = 0;
    for (size_t i = 0; i < extractions.count; i++)
        reconciled += is_reconciled(chooser, extractions.items[i]);
    if (reconciled == 1) return false;
    return extractions.count > 1 || (chooser->mark != EVD_IMPORTED_NONE && !is_marked(chooser, extractions.items[0]));
}

static void offer(struct evd_syrf *syrf, struct evd_imported_question *question, struct evd_text value,
                  struct evd_text label) {
    *EVD_SHEET_APPEND(&syrf->reader, question->options, question->option_count) =
        (struct evd_imported_option){.value = value, .label = label};
}

static void offer_rules(const struct chooser *chooser, struct evd_imported_question *question) {
    struct evd_syrf *syrf = chooser->syrf;
    struct evd_arena *arena = syrf->reader.arena;
    const char *fallback = chooser->has_dates ? "the newest" : "the one with most rows";
    if (chooser->mark != EVD_IMPORTED_NONE) {
        const struct evd_text heading = evd_text_cut(syrf->header->names[chooser->mark], SHOWN_BYTES);
        offer(syrf, question, question->proposal = EVD_TEXT("reconciled"),
              evd_text_print(arena, "The one with a yes to “" EVD_TEXT_FMT "”, or else %s", EVD_TEXT_ARG(heading),
                             fallback));
        offer(syrf, question, EVD_TEXT("onlyReconciled"), EVD_TEXT("That one, and leave out the studies without one"));
    }
    if (chooser->has_dates) offer(syrf, question, EVD_TEXT("newest"), EVD_TEXT("The newest"));
    offer(syrf, question, EVD_TEXT("fullest"), EVD_TEXT("The one with most rows"));
    const struct evd_syrf_groups people =
        EVD_SYRF_GROUP(syrf, syrf->rows, EVD_SYRF_INVESTIGATOR, EVD_SYRF_INVESTIGATOR_NAME);
    for (size_t i = 0; i < people.count && i < OFFERED_PEOPLE; i++) {
        const struct evd_text name = person_of(syrf, people.items[i].items[0]),
                              value = evd_text_print(arena, BY_PERSON EVD_TEXT_FMT, EVD_TEXT_ARG(name));
        if (name.size_bytes > 0 && EVD_ARRAY_FIND(question->options, question->option_count, value, value) == NULL)
            offer(syrf, question, value,
                  evd_text_print(arena, "That of " EVD_TEXT_FMT ", or else %s", EVD_TEXT_ARG(name), fallback));
    }
}

static void ask_for_rule(struct chooser *chooser) {
    struct evd_imported_question question = {.id = EVD_TEXT("extraction"), .is_doubt = true};
    size_t count = 0;
    for (size_t i = 0; i < chooser->study_count; i++)
        count += is_unsettled(chooser, chooser->extractions[i]);
    if (count == 0) return;
    offer_rules(chooser, &question);
    question.answer = question.options[0].value;
    chooser->rule = evd_sheet_askf(&chooser->syrf->reader, question,
                                   "Which extraction of each study counts? Reviewers are never pooled, and SyRF has "
                                   "not settled it for %zu of %zu studies.",
                                   count, chooser->study_count);
}

enum { BY_FLAG, BY_RULE, BY_DATE, BY_ROWS, CRITERIA };

struct rank {
    int64_t by[CRITERIA];
};

static struct rank rank_of(const struct chooser *chooser, struct evd_syrf_rows extraction) {
    struct evd_text person = chooser->rule;
    struct rank rank = {{[BY_FLAG] = is_reconciled(chooser, extraction), [BY_ROWS] = (int64_t)extraction.count}};
    if (consume(&person, BY_PERSON))
        rank.by[BY_RULE] = evd_text_equal(person, person_of(chooser->syrf, extraction.items[0]));
    else if (is_listed(chooser->rule, "reconciled|onlyReconciled"))
        rank.by[BY_RULE] = is_marked(chooser, extraction);
    for (size_t i = 0; i < extraction.count && chooser->has_dates && !equals(chooser->rule, "fullest"); i++) {
        const int64_t instant = instant_of(evd_syrf_cell(chooser->syrf, extraction.items[i], EVD_SYRF_ENTERED),
                                           (chooser->orders & DAY_FIRST) != 0 ? DAY_FIRST : MONTH_FIRST);
        if (instant > rank.by[BY_DATE]) rank.by[BY_DATE] = instant;
    }
    return rank;
}

static bool outranks(struct rank a, struct rank b) {
    size_t at = 0;
    while (at + 1 < CRITERIA && a.by[at] == b.by[at])
        at++;
    return a.by[at] > b.by[at];
}

static struct evd_syrf_rows best_of(const struct chooser *chooser, struct evd_syrf_groups extractions) {
    struct evd_syrf_rows best = extractions.items[0];
    struct rank highest = rank_of(chooser, best);
    for (size_t i = 1; i < extractions.count; i++) {
        const struct rank rank = rank_of(chooser, extractions.items[i]);
        if (!outranks(rank, highest)) continue;
        best = extractions.items[i];
        highest = rank;
    }
    return best;
}

/* Studies. */

/* Some uploads leave their quotes in SyRF's fields. */
static struct evd_text cited(const struct evd_syrf *syrf, const struct evd_syrf_row *row, enum evd_syrf_field field,
                             size_t most_bytes) {
    struct evd_text text = evd_syrf_cell(syrf, row, field);
    if (begins(text, "\"") && ends(text, "\"") && count_char(text, '"') == 2)
        text = strip(head(tail(text, 1), text.size_bytes - 2));
    return text.size_bytes == 0 ? ((struct evd_text){0}) : evd_text_cut(text, most_bytes);
}

/* Some uploads join the authors by colons: "LUND K :DAHL O". */
static struct evd_text authors_of(const struct evd_syrf *syrf, const struct evd_syrf_row *row) {
    struct evd_text rest = cited(syrf, row, EVD_SYRF_AUTHORS, EVD_LIMIT_TEXT_BYTES);
    if (!contains(rest, " :") || contains(rest, ";")) return rest;
    struct evd_buffer out;
    evd_buffer_init(&out, syrf->reader.arena, rest.size_bytes);
    while (rest.size_bytes > 0) {
        const struct evd_text name = until(rest, ":");
        if (out.size_bytes > 0) evd_buffer_print(&out, "; ");
        evd_buffer_add_text(&out, strip(name));
        rest = tail(rest, name.size_bytes + 1);
    }
    return evd_text_cut(evd_buffer_text(&out), EVD_LIMIT_TEXT_BYTES);
}

/* SyRF's CustomId need not be unique, so its own id takes that place. */
static struct evd_study_row reference_of(const struct evd_syrf *syrf, const struct evd_syrf_row *row) {
    enum { URL_BYTES = 4000, LAST_YEAR = 9999 };
    struct evd_study_row reference = {.title = cited(syrf, row, EVD_SYRF_TITLE, EVD_LIMIT_TEXT_BYTES),
                                      .authors = authors_of(syrf, row),
                                      .abstract = cited(syrf, row, EVD_SYRF_ABSTRACT, EVD_LIMIT_TEXT_BYTES),
                                      .journal = cited(syrf, row, EVD_SYRF_JOURNAL, EVD_LIMIT_NAME_BYTES),
                                      .doi = cited(syrf, row, EVD_SYRF_DOI, EVD_LIMIT_NAME_BYTES),
                                      .url = cited(syrf, row, EVD_SYRF_URL, URL_BYTES),
                                      .custom_id = cited(syrf, row, EVD_SYRF_STUDY, EVD_SHEET_NAME_BYTES)};
    int64_t year = 0;
    if (reference.journal.size_bytes == 0)
        reference.journal = cited(syrf, row, EVD_SYRF_SHORT_JOURNAL, EVD_LIMIT_NAME_BYTES);
    if (evd_text_to_i64(until(evd_syrf_cell(syrf, row, EVD_SYRF_YEAR), "."), &year) && year > 0 && year <= LAST_YEAR)
        reference.year = year;
    return reference;
}

/* "Lund 2020", then "Lund 2020b". Without a citation, the start of SyRF's id. */
static struct evd_text label_of(struct evd_syrf *syrf, const struct evd_study_row *reference) {
    enum { ID_BYTES = 8, LETTERS = 26 };
    struct evd_sheet_reader *reader = &syrf->reader;
    const struct evd_study study = {.title = reference->title, .authors = reference->authors, .year = reference->year};
    const struct evd_text plain =
        evd_sheet_name(reader, study.title.size_bytes + study.authors.size_bytes > 0
                                   ? evd_study_label(&study, reader->arena)
                                   : evd_text_print(reader->arena, "SyRF " EVD_TEXT_FMT,
                                                    EVD_TEXT_ARG(evd_text_cut(reference->custom_id, ID_BYTES))));
    size_t *last = evd_sheet_position(reader, &syrf->labels, &plain, 1);
    struct evd_text label = plain;
    for (size_t *taken = last; *taken != EVD_IMPORTED_NONE;
         taken = evd_sheet_position(reader, &syrf->labels, &label, 1))
        label = ++*last < LETTERS && reference->year > 0
                    ? evd_text_print(reader->arena, EVD_TEXT_FMT "%c", EVD_TEXT_ARG(plain), (int)('a' + *last))
                    : evd_text_print(reader->arena, EVD_TEXT_FMT " (%zu)", EVD_TEXT_ARG(plain), *last + 1);
    *evd_sheet_position(reader, &syrf->labels, &label, 1) = 0;
    return label;
}

static struct evd_text describe_choice(const struct evd_syrf *syrf, struct evd_syrf_rows taken, size_t count) {
    const struct evd_text person = person_of(syrf, taken.items[0]);
    return evd_text_print(
        syrf->reader.arena, "Of its %zu extractions, only the one with row %lld is taken%s" EVD_TEXT_FMT ".", count,
        (long long)taken.items[0]->number, person.size_bytes > 0 ? ", by " : "", EVD_TEXT_ARG(person));
}

static void add_study(const struct chooser *chooser, struct evd_syrf_groups extractions) {
    struct evd_syrf *syrf = chooser->syrf;
    struct evd_sheet_reader *reader = &syrf->reader;
    const struct evd_syrf_rows rows = best_of(chooser, extractions);
    const struct evd_study_row reference = reference_of(syrf, rows.items[0]);
    const struct evd_text label = label_of(syrf, &reference);
    if (equals(chooser->rule, "onlyReconciled") && !is_marked(chooser, rows) && !is_reconciled(chooser, rows)) {
        struct evd_imported_omission *omission = evd_sheet_add_omission(reader);
        if (omission != NULL)
            *omission =
                (struct evd_imported_omission){.where = label, .reason = EVD_TEXT("It has no reconciled extraction.")};
        return;
    }
    if (extractions.count > 1)
        *EVD_SHEET_APPEND(reader, syrf->choices, syrf->choice_count) =
            (struct evd_imported_omission){.where = label, .reason = describe_choice(syrf, rows, extractions.count)};
    *EVD_SHEET_APPEND(reader, syrf->studies.items, syrf->studies.count) = rows;
    *EVD_SHEET_APPEND(reader, reader->review.studies, reader->review.study_count) =
        (struct evd_imported_study){.label = label,
                                    .external_id = reference.custom_id,
                                    .year = reference.year,
                                    .references = evd_arena_copy(reader->arena, &reference, sizeof reference),
                                    .reference_count = 1,
                                    .row = extractions.items[0].items[0]->number};
}

static void keep_identified_rows(struct evd_syrf *syrf) {
    static const enum evd_syrf_field ids[] = {EVD_SYRF_STUDY, EVD_SYRF_EXPERIMENT, EVD_SYRF_COHORT, EVD_SYRF_OUTCOME};
    size_t kept = 0;
    for (size_t i = 0; i < syrf->rows.count; i++) {
        struct evd_syrf_row *row = syrf->rows.items[i];
        size_t at = 0;
        while (at < EVD_COUNT_OF(ids) && evd_syrf_cell(syrf, row, ids[at]).size_bytes > 0)
            at++;
        if (at == EVD_COUNT_OF(ids))
            syrf->rows.items[kept++] = row;
        else
            evd_syrf_omit_row(syrf, row,
                              evd_text_print(syrf->reader.arena, "It has no " EVD_TEXT_FMT ".",
                                             EVD_TEXT_ARG(syrf->header->names[syrf->columns[ids[at]]])));
    }
    syrf->rows.count = kept;
}

static bool is_filled(const struct evd_syrf *syrf, struct evd_syrf_rows rows, enum evd_syrf_field field) {
    for (size_t i = 0; i < rows.count; i++)
        if (evd_syrf_cell(syrf, rows.items[i], field).size_bytes == 0 &&
            !evd_syrf_is_true(evd_syrf_cell(syrf, rows.items[i], EVD_SYRF_RECONCILED)))
            return false;
    return true;
}

/* A blinded export names nobody, but SyRF dates each extraction as a whole. Check the source afterwards. */
static struct evd_syrf_groups extractions_of(struct evd_syrf *syrf, struct evd_syrf_rows study) {
    for (enum evd_syrf_field field = EVD_SYRF_INVESTIGATOR; field <= EVD_SYRF_ENTERED; field++)
        if (is_filled(syrf, study, field)) return EVD_SYRF_GROUP(syrf, study, field, EVD_SYRF_RECONCILED);
    evd_source_failf(syrf->reader.source, EVD_ERROR_UNUSABLE_COLUMN,
                     "The study in row %lld has rows without an InvestigatorId, so two reviewers’ extractions would "
                     "count its animals twice. Export it again with that column. Any code for each reviewer will do.",
                     (long long)study.items[0]->number);
    return (struct evd_syrf_groups){0};
}

void evd_syrf_choose_extractions(struct evd_syrf *syrf) {
    struct evd_sheet_reader *reader = &syrf->reader;
    keep_identified_rows(syrf);
    const struct evd_syrf_groups studies = EVD_SYRF_GROUP(syrf, syrf->rows, EVD_SYRF_STUDY);
    if (!evd_sheet_has_room(reader, studies.count, EVD_IMPORTED_STUDIES + 1, "studies")) return;
    struct chooser chooser = {.syrf = syrf,
                              .extractions = EVD_NEW_ARRAY(reader->arena, struct evd_syrf_groups, studies.count),
                              .study_count = studies.count,
                              .mark = find_mark(syrf)};
    size_t others = 0;
    for (size_t i = 0; i < studies.count; i++) {
        chooser.extractions[i] = extractions_of(syrf, studies.items[i]);
        if (reader->source->failed) return;
        others += chooser.extractions[i].count - 1;
    }
    find_date_order(&chooser);
    ask_for_rule(&chooser);
    for (size_t i = 0; i < studies.count; i++)
        add_study(&chooser, chooser.extractions[i]);
    if (others > 0)
        evd_sheet_omit_summary(
            reader, EVD_TEXT("Other reviewers"),
            evd_text_print(reader->arena, "One extraction of each study is taken. Further extractions left out: %zu.",
                           others));
}
