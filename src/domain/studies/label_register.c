/* The letters that tell namesakes apart, and the order of labels. */
#include "evidenced/base/arena.h"
#include "evidenced/base/ascii.h"
#include "evidenced/base/table_key.h"
#include "evidenced/domain/fold.h"
#include "evidenced/domain/studies/study_label.h"

#include <assert.h>

enum { LETTERS = 26, YEAR_DIGITS = 4 };
enum { MOST_LETTERS = 5 }; /* enough for 12 million namesakes */

static int lower(char c) {
    return (uint8_t)evd_ascii_lower(c);
}

/* The next letter, in lower case and without its accent; -1 at the end. */
static int32_t take_letter(struct evd_text *rest) {
    int32_t letters[EVD_FOLDED_POINTS];
    while (rest->size_bytes > 0)
        if (evd_fold_take(rest, EVD_FOLD_ACCENTS, letters) > 0) return letters[0];
    return -1;
}

static int compare_letters(struct evd_text a, struct evd_text b) {
    for (;;) {
        int32_t left = take_letter(&a), right = take_letter(&b);
        if (left != right || left < 0) return left - right;
    }
}

static int compare_studies(const void *left, const void *right) {
    const struct evd_labelled_study *a = left, *b = right;
    int order = compare_letters(a->label, b->label);
    if (order != 0) return order;
    for (size_t i = 0; i < a->label.size_bytes && i < b->label.size_bytes; i++)
        if (lower(a->label.bytes[i]) != lower(b->label.bytes[i]))
            return lower(a->label.bytes[i]) - lower(b->label.bytes[i]);
    if (a->label.size_bytes != b->label.size_bytes) return a->label.size_bytes < b->label.size_bytes ? -1 : 1;
    if (a->order != b->order) return a->order < b->order ? -1 : 1;
    return a->is_lettered - b->is_lettered;
}

/* Where a label's letters stand, or would stand. */
struct letters {
    size_t start, count;
};

static bool is_digit_at(struct evd_text label, size_t at) {
    return at < label.size_bytes && label.bytes[at] >= '0' && label.bytes[at] <= '9';
}

static bool is_letter_at(struct evd_text label, size_t at) {
    return at < label.size_bytes && lower(label.bytes[at]) >= 'a' && lower(label.bytes[at]) <= 'z';
}

static bool ends_year_at(struct evd_text label, size_t end) {
    enum { FIRST_YEAR = 1800, LAST_YEAR = 2100 };
    int64_t year;
    assert(end > YEAR_DIGITS);
    return is_digit_at(label, end - 1) && !is_digit_at(label, end - YEAR_DIGITS - 1) &&
           evd_text_to_i64((struct evd_text){label.bytes + end - YEAR_DIGITS, YEAR_DIGITS}, &year) &&
           year >= FIRST_YEAR && year <= LAST_YEAR;
}

/* After the last year that at most `most` letters follow, as in "Lund 2020b left". Without one, none at the end. */
static struct letters letters_after_year(struct evd_text label, size_t most) {
    for (size_t start = label.size_bytes; start > YEAR_DIGITS; start--) {
        if (!ends_year_at(label, start)) continue;
        size_t end = start;
        while (is_letter_at(label, end))
            end++;
        if (end - start <= most && !is_digit_at(label, end)) return (struct letters){start, end - start};
    }
    return (struct letters){label.size_bytes, 0};
}

static struct evd_text with_letters(struct evd_text label, struct letters old, const char *letters,
                                    struct evd_arena *arena) {
    const size_t end = old.start + old.count;
    return evd_text_print(arena, "%.*s%s%.*s", (int)old.start, label.bytes, letters, (int)(label.size_bytes - end),
                          label.bytes + end);
}

/* 0 if the label has none. */
static char own_letter_of(struct evd_text label) {
    const struct letters own = letters_after_year(label, 1);
    return (char)(own.count == 0 ? 0 : label.bytes[own.start]);
}

/* What namesakes have in common. */
static struct evd_text without_own_letter(struct evd_text label, struct evd_arena *arena) {
    const struct letters own = letters_after_year(label, 1);
    return own.count == 0 ? label : with_letters(label, own, "", arena);
}

/* One way to read a label that a study has: "Lund 2020b" is number 1 of "Lund 2020", and number 0 of "Lund 2020b". */
struct evd_taken_letter {
    evd_uuid name, study;
    uint32_t number;
    bool is_lettered;
    bool is_at_end; /* old saved versions print "Lund 2020 leftb" */
};

/* A study's wish for the label that it came with. Of those that wish for the same, the first of the best rank wins. */
struct evd_label_claim {
    struct evd_label_claim *next;
    struct evd_taken_letter wanted;
    enum evd_label_rank rank;
    bool is_lost;
    uint32_t order; /* once it is lost */
};

struct evd_namesakes {
    uint32_t counts[EVD_LABEL_GONE + 1];  /* by rank, without those that keep a label */
    const struct evd_taken_letter *taken; /* by number */
    size_t taken_count;
    struct evd_label_claim *claims; /* those that hold */
};

static evd_uuid key_of(struct evd_text label, struct evd_arena *scratch) {
    const struct evd_arena_mark mark = evd_arena_mark(scratch);
    char *lowered = evd_arena_alloc(scratch, label.size_bytes);
    for (size_t i = 0; i < label.size_bytes; i++)
        lowered[i] = evd_ascii_lower(label.bytes[i]);
    const evd_uuid key = evd_table_key(&(struct evd_text){lowered, label.size_bytes}, 1);
    evd_arena_rewind(scratch, mark);
    return key;
}

static size_t letters_at_end(struct evd_text label) {
    size_t count = 0;
    while (count < MOST_LETTERS && count + 1 < label.size_bytes && is_letter_at(label, label.size_bytes - 1 - count))
        count++;
    return count;
}

/* 0 for "a" or none, 26 for "aa". */
static uint32_t number_of(struct evd_text letters) {
    uint32_t number = 0;
    for (size_t i = 0; i < letters.size_bytes; i++)
        number = number * LETTERS + (uint32_t)(lower(letters.bytes[i]) - 'a') + 1;
    return number == 0 ? 0 : number - 1;
}

static int compare_taken(const void *left, const void *right) {
    const struct evd_taken_letter *a = left, *b = right;
    int order = evd_uuid_compare(a->name, b->name);
    if (order == 0) order = (a->number > b->number) - (a->number < b->number);
    return order != 0 ? order : a->is_lettered - b->is_lettered;
}

static void add_reading(struct evd_label_register *labels, const struct evd_printed_label *printed,
                        struct letters letters, struct evd_arena *arena) {
    const struct evd_text label = printed->label;
    const struct evd_arena_mark mark = evd_arena_mark(arena);
    labels->taken[labels->taken_count++] =
        (struct evd_taken_letter){.name = key_of(with_letters(label, letters, "", arena), arena),
                                  .study = printed->study,
                                  .number = number_of((struct evd_text){label.bytes + letters.start, letters.count}),
                                  .is_lettered = letters.count > 0,
                                  .is_at_end = letters.start + letters.count == label.size_bytes};
    evd_arena_rewind(arena, mark);
}

void evd_label_register_init(struct evd_label_register *labels, const struct evd_printed_labels *printed,
                             size_t expected_count, struct evd_arena *arena) {
    size_t capacity = 0;
    for (size_t i = 0; i < printed->labels.count; i++)
        capacity += 2 + letters_at_end(printed->labels.items[i].label);
    *labels = (struct evd_label_register){.taken = EVD_NEW_ARRAY(arena, struct evd_taken_letter, capacity)};
    evd_uuid_map_init(&labels->namesakes, arena, expected_count);
    for (size_t i = 0; i < printed->labels.count; i++) {
        const struct evd_printed_label *each = &printed->labels.items[i];
        const size_t size_bytes = each->label.size_bytes;
        const struct letters inner = letters_after_year(each->label, MOST_LETTERS);
        if (inner.count > 0 && inner.start + inner.count < size_bytes) add_reading(labels, each, inner, arena);
        for (size_t count = 0; count <= letters_at_end(each->label); count++)
            add_reading(labels, each, (struct letters){size_bytes - count, count}, arena);
    }
    if (labels->taken_count > 1) qsort(labels->taken, labels->taken_count, sizeof *labels->taken, compare_taken);
}

static struct evd_namesakes *namesakes_of(struct evd_label_register *labels, evd_uuid name) {
    struct evd_namesakes *namesakes = evd_uuid_map_get(&labels->namesakes, name);
    if (namesakes != NULL) return namesakes;
    size_t first = 0;
    for (size_t end = labels->taken_count; first < end;) {
        const size_t middle = first + (end - first) / 2;
        if (evd_uuid_compare(labels->taken[middle].name, name) < 0)
            first = middle + 1;
        else
            end = middle;
    }
    namesakes = EVD_NEW(labels->namesakes.arena, struct evd_namesakes);
    for (size_t at = first; at < labels->taken_count && evd_uuid_equal(labels->taken[at].name, name); at++) {
        namesakes->taken = &labels->taken[first];
        namesakes->taken_count++;
    }
    evd_uuid_map_put(&labels->namesakes, name, namesakes);
    return namesakes;
}

static struct evd_namesakes *namesakes_under(struct evd_label_register *labels, struct evd_text label,
                                             struct evd_arena *scratch) {
    return namesakes_of(labels, key_of(without_own_letter(label, scratch), scratch));
}

static const struct evd_taken_letter *printed_letter(const struct evd_namesakes *namesakes, evd_uuid study) {
    for (size_t i = 0; i < namesakes->taken_count; i++)
        if (!evd_uuid_is_nil(study) && evd_uuid_equal(namesakes->taken[i].study, study)) return &namesakes->taken[i];
    return NULL;
}

/* False if it is taken. The list is copied, because studies point into it. */
static bool reserve(struct evd_namesakes *namesakes, const struct evd_taken_letter *wanted, struct evd_arena *arena) {
    size_t at = 0;
    for (; at < namesakes->taken_count && namesakes->taken[at].number <= wanted->number; at++)
        if (namesakes->taken[at].number == wanted->number && namesakes->taken[at].is_lettered == wanted->is_lettered)
            return false;
    struct evd_taken_letter *taken = EVD_NEW_ARRAY(arena, struct evd_taken_letter, namesakes->taken_count + 1);
    for (size_t i = 0; i < namesakes->taken_count; i++)
        taken[i < at ? i : i + 1] = namesakes->taken[i];
    taken[at] = *wanted;
    namesakes->taken = taken;
    namesakes->taken_count++;
    return true;
}

/* NULL if a version printed that label for another study, or a study of at least this rank has claimed it. */
static const struct evd_label_claim *claim_label(struct evd_namesakes *namesakes,
                                                 const struct evd_labelled_study *study, struct evd_arena *arena) {
    const bool is_lettered = study->own_letter != 0;
    const struct evd_taken_letter wanted = {.number = number_of((struct evd_text){&study->own_letter, is_lettered}),
                                            .is_lettered = is_lettered};
    struct evd_label_claim **link = &namesakes->claims;
    while (*link != NULL && compare_taken(&(*link)->wanted, &wanted) != 0)
        link = &(*link)->next;
    struct evd_label_claim *rival = *link;
    if (rival != NULL ? rival->rank <= study->rank : !reserve(namesakes, &wanted, arena)) return NULL;
    *link = EVD_NEW(arena, struct evd_label_claim);
    **link =
        (struct evd_label_claim){.next = rival == NULL ? NULL : rival->next, .wanted = wanted, .rank = study->rank};
    if (rival != NULL) {
        rival->is_lost = true;
        rival->order = namesakes->counts[rival->rank]++;
    }
    return *link;
}

void evd_study_label_count(struct evd_label_register *labels, struct evd_labelled_study *study,
                           struct evd_arena *scratch) {
    struct evd_namesakes *namesakes = namesakes_under(labels, study->label, scratch);
    study->own_letter = own_letter_of(study->label);
    study->namesakes = namesakes;
    study->printed = printed_letter(namesakes, study->id);
    const bool claims = study->is_imported || (study->own_letter != 0 && study->rank != EVD_LABEL_GONE);
    study->claim = study->printed == NULL && claims ? claim_label(namesakes, study, labels->namesakes.arena) : NULL;
    study->order = study->printed == NULL && study->claim == NULL ? namesakes->counts[study->rank]++ : 0;
}

/* A former label stays where a version has printed it. */
static struct evd_text registered_label(struct evd_label_register *labels, const struct evd_study *study,
                                        struct evd_arena *arena) {
    const struct evd_text former = evd_study_former_label(study, arena);
    const bool is_printed =
        former.size_bytes > 0 && printed_letter(namesakes_under(labels, former, arena), study->base.id) != NULL;
    return is_printed ? former : evd_study_label(study, arena);
}

struct evd_labelled_study evd_label_register_add(struct evd_label_register *labels, const struct evd_study *study,
                                                 enum evd_label_rank rank, struct evd_arena *arena) {
    struct evd_labelled_study labelled = {.id = study->base.id,
                                          .label = registered_label(labels, study, arena),
                                          .rank = rank,
                                          .is_imported = study->origin != NULL};
    evd_study_label_count(labels, &labelled, arena);
    return labelled;
}

/*
 * A record of the last two ranks, such as an excluded one, never changes the letter of an included study. A plot reads
 * only the included ones, and must give them the same letters as the manuscript. So such a record's claim yields.
 */
static bool yields(const struct evd_label_claim *claim, uint32_t included_end) {
    return claim->rank > EVD_LABEL_SCREENED_IN && claim->wanted.number < included_end;
}

static bool is_yielded(const struct evd_namesakes *namesakes, const struct evd_taken_letter *taken,
                       uint32_t included_end) {
    for (const struct evd_label_claim *claim = namesakes->claims; claim != NULL; claim = claim->next)
        if (compare_taken(&claim->wanted, taken) == 0) return yields(claim, included_end);
    return false;
}

/* The number of the free letter that has `index` free ones before it. */
static uint32_t free_number(const struct evd_namesakes *namesakes, uint32_t index, uint32_t included_end) {
    uint32_t number = index, passed = UINT32_MAX;
    for (size_t i = 0; i < namesakes->taken_count && namesakes->taken[i].number <= number; i++) {
        const struct evd_taken_letter *taken = &namesakes->taken[i];
        if (taken->number == passed || is_yielded(namesakes, taken, included_end)) continue;
        passed = taken->number;
        number++;
    }
    return number;
}

static uint32_t count_before(const struct evd_namesakes *namesakes, size_t end_rank) {
    uint32_t count = 0;
    for (size_t rank = 0; rank < end_rank; rank++)
        count += namesakes->counts[rank];
    return count;
}

/* The number after the last free letter that goes to an included study. */
static uint32_t included_end_of(const struct evd_namesakes *namesakes) {
    const uint32_t count = count_before(namesakes, EVD_LABEL_SCREENED_IN + 1);
    return count == 0 ? 0 : free_number(namesakes, count - 1, UINT32_MAX) + 1;
}

/* Studies whose claims yield come after all others. */
static struct evd_taken_letter letter_instead_of(const struct evd_label_claim *own,
                                                 const struct evd_namesakes *namesakes, uint32_t included_end) {
    uint32_t index = count_before(namesakes, EVD_LABEL_GONE + 1);
    for (const struct evd_label_claim *claim = own->next; claim != NULL; claim = claim->next)
        index += yields(claim, included_end);
    return (struct evd_taken_letter){.number = free_number(namesakes, index, included_end), .is_lettered = true};
}

/*
 * The letter after the year in a study's label: the one that it has printed or claimed, or else the first free letter
 * after those of the namesakes that precede it.
 */
static struct evd_taken_letter letter_of(const struct evd_labelled_study *study) {
    const struct evd_namesakes *namesakes = study->namesakes;
    const struct evd_label_claim *claim = study->claim;
    if (study->printed != NULL) return *study->printed;
    const uint32_t included_end = included_end_of(namesakes);
    if (claim != NULL && !claim->is_lost)
        return yields(claim, included_end) ? letter_instead_of(claim, namesakes, included_end) : claim->wanted;
    const uint32_t order = claim != NULL ? claim->order : study->order;
    assert(order < namesakes->counts[study->rank]);
    const uint32_t number = free_number(namesakes, count_before(namesakes, study->rank) + order, included_end);
    return (struct evd_taken_letter){.number = number, .is_lettered = number > 0 || namesakes->counts[study->rank] > 1};
}

/* `name` has no letter. A study's own keeps its case. */
static struct evd_text lettered(struct evd_text name, struct evd_taken_letter letter, char own,
                                struct evd_arena *arena) {
    char letters[16] = "";
    size_t start = sizeof letters - 1;
    if (!letter.is_lettered) return name;
    for (size_t number = (size_t)letter.number + 1; number > 0; number = (number - 1) / LETTERS)
        letters[--start] = (char)('a' + (number - 1) % LETTERS);
    if (letter.number < LETTERS && letters[start] == lower(own)) letters[start] = own;
    const struct letters place = letter.is_at_end ? (struct letters){name.size_bytes, 0} : letters_after_year(name, 0);
    return with_letters(name, place, letters + start, arena);
}

void evd_study_labels_make_unique(struct evd_labelled_study *studies, size_t count, struct evd_arena *arena) {
    for (size_t i = 0; i < count; i++) {
        struct evd_labelled_study *study = &studies[i];
        const struct evd_taken_letter letter = letter_of(study);
        study->label = without_own_letter(study->label, arena);
        study->order = letter.number;
        study->is_lettered = letter.is_lettered;
    }
    if (count > 1) qsort(studies, count, sizeof *studies, compare_studies);
    for (size_t i = 0; i < count; i++) {
        struct evd_labelled_study *study = &studies[i];
        const struct evd_taken_letter letter = {.number = study->order,
                                                .is_lettered = study->is_lettered,
                                                .is_at_end = study->printed != NULL && study->printed->is_at_end};
        study->label = lettered(study->label, letter, study->own_letter, arena);
    }
}

struct evd_text evd_study_printed_label(struct evd_label_register *labels, const struct evd_study *study,
                                        struct evd_arena *arena) {
    const struct evd_text label = registered_label(labels, study, arena);
    const struct evd_taken_letter *printed = printed_letter(namesakes_under(labels, label, arena), study->base.id);
    return printed == NULL ? label : lettered(without_own_letter(label, arena), *printed, own_letter_of(label), arena);
}

void evd_printed_labels_add(struct evd_printed_labels *printed, const struct evd_labelled_study *studies, size_t count,
                            struct evd_arena *arena) {
    struct evd_printed_label *items = EVD_NEW_ARRAY(arena, struct evd_printed_label, printed->labels.count + count);
    struct evd_uuid_map known;
    evd_uuid_map_init(&known, arena, printed->labels.count + count + 1);
    for (size_t i = 0; i < printed->labels.count; i++) {
        items[i] = printed->labels.items[i];
        evd_uuid_map_put(&known, key_of(items[i].label, arena), items);
    }
    for (size_t i = 0; i < count; i++) {
        const evd_uuid key = key_of(studies[i].label, arena);
        if (evd_uuid_map_get(&known, key) != NULL) continue;
        evd_uuid_map_put(&known, key, items);
        items[printed->labels.count++] = (struct evd_printed_label){.study = studies[i].id, .label = studies[i].label};
    }
    printed->labels.items = items;
}

static int compare_reports(const void *left, const void *right) {
    const struct evd_labelled_study *a = left, *b = right;
    if (a->order != b->order) return a->order < b->order ? -1 : 1;
    int order = evd_uuid_is_nil(b->main_report) - evd_uuid_is_nil(a->main_report);
    return order != 0 ? order : memcmp(&a->id, &b->id, sizeof a->id);
}

void evd_study_labels_group(struct evd_labelled_study *studies, size_t count, struct evd_arena *scratch) {
    if (count < 2) return;
    struct evd_uuid_map by_id;
    evd_uuid_map_init(&by_id, scratch, count);
    for (size_t i = 0; i < count; i++) {
        studies[i].order = (uint32_t)i;
        evd_uuid_map_put(&by_id, studies[i].id, &studies[i]);
    }
    for (struct evd_labelled_study *report = studies; report < studies + count; report++) {
        const struct evd_labelled_study *main = evd_uuid_map_get(&by_id, report->main_report);
        if (main == NULL || main->tag != report->tag) continue;
        report->label = main->label;
        report->order = main->order;
    }
    qsort(studies, count, sizeof *studies, compare_reports);
}
