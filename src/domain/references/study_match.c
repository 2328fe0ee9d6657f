#include "evidenced/domain/references/study_match.h"

#include "domain/references/match_candidate.h"
#include "evidenced/base/bits.h"
#include "evidenced/domain/studies/study.h"

/* Newest first. */
struct holder {
    struct candidate *study;
    const struct holder *next;
};

void evd_matcher_init(struct evd_matcher *matcher, struct evd_arena *arena, size_t record_count, bool merges) {
    *matcher = (struct evd_matcher){.merges = merges};
    evd_uuid_map_init(&matcher->holders, arena, 2 * record_count);
    evd_uuid_map_init(&matcher->secondary, arena, record_count);
    evd_uuid_map_init(&matcher->repeats, arena, record_count);
    evd_uuid_map_init(&matcher->stored, arena, record_count);
    evd_uuid_map_init(&matcher->primaries, arena, record_count);
}

static struct evd_text keep(const struct evd_matcher *matcher, struct evd_text text) {
    return text.size_bytes == 0 ? EVD_TEXT("") : evd_text_copy(matcher->holders.arena, text);
}

static void add_alias(struct evd_matcher *matcher, evd_uuid alias, evd_uuid primary) {
    evd_uuid_map_put(&matcher->primaries, alias, evd_arena_copy(matcher->holders.arena, &primary, sizeof primary));
}

static struct candidate *stored_candidate(struct evd_matcher *matcher, const struct evd_identity_holder *holder) {
    struct candidate *study = evd_uuid_map_get(&matcher->stored, holder->study);
    if (study != NULL) return study;
    study = EVD_NEW(matcher->holders.arena, struct candidate);
    *study = (struct candidate){.keys = *holder, .is_stored = true};
    study->keys.title_key = keep(matcher, holder->title_key);
    study->keys.former_title_key = keep(matcher, holder->former_title_key);
    study->keys.title_signs = keep(matcher, holder->title_signs);
    study->keys.author_key = keep(matcher, holder->author_key);
    evd_uuid_map_put(&matcher->stored, holder->study, study);
    if (!evd_uuid_is_nil(holder->merged_into)) add_alias(matcher, holder->study, holder->merged_into);
    return study;
}

static void add_holder(struct evd_uuid_map *holders, evd_uuid key, struct candidate *study) {
    struct holder *holder = EVD_NEW(holders->arena, struct holder);
    *holder = (struct holder){study, evd_uuid_map_get(holders, key)};
    evd_uuid_map_put(holders, key, holder);
}

static bool holds(const struct evd_uuid_map *holders, evd_uuid key, const struct candidate *study) {
    for (const struct holder *holder = evd_uuid_map_get(holders, key); holder != NULL; holder = holder->next)
        if (holder->study == study) return true;
    return false;
}

void evd_matcher_load(struct evd_matcher *matcher, evd_uuid key, const struct evd_identity_holder *holders,
                      size_t count) {
    if (evd_uuid_map_get(&matcher->holders, key) != NULL) return;
    for (size_t i = 0; i < count; i++)
        add_holder(&matcher->holders, key, stored_candidate(matcher, &holders[i]));
}

void evd_matcher_load_secondary(struct evd_matcher *matcher, evd_uuid key, const struct evd_identity_holder *holder) {
    struct candidate *study = stored_candidate(matcher, holder);
    if (!holds(&matcher->secondary, key, study)) add_holder(&matcher->secondary, key, study);
}

static void add_repeat(struct evd_matcher *matcher, evd_uuid key, struct repeat repeat) {
    if (evd_uuid_map_get(&matcher->repeats, key) == NULL)
        evd_uuid_map_put(&matcher->repeats, key, evd_arena_copy(matcher->repeats.arena, &repeat, sizeof repeat));
}

void evd_matcher_load_repeat(struct evd_matcher *matcher, const struct evd_study_fingerprint *fingerprint,
                             const struct evd_identity_holder *holder) {
    add_repeat(matcher, fingerprint->base.id,
               (struct repeat){.study = stored_candidate(matcher, holder),
                               .digest = fingerprint->digest,
                               .is_legacy = fingerprint->is_legacy,
                               .is_export = fingerprint->is_export});
}

void evd_matcher_load_merges(struct evd_matcher *matcher, const struct evd_study *study) {
    if (evd_study_is_merged(study) && evd_uuid_map_get(&matcher->primaries, study->base.id) == NULL)
        add_alias(matcher, study->base.id, study->removed->merged_into);
    for (size_t i = 0; i < study->aliases.count; i++)
        add_alias(matcher, study->aliases.items[i], study->base.id);
}

static evd_uuid primary_of(const struct evd_matcher *matcher, const struct candidate *study) {
    evd_uuid id = study->keys.study;
    for (size_t depth = 0; depth < EVD_LIMIT_STUDY_ALIASES; depth++) {
        const evd_uuid *primary = evd_uuid_map_get(&matcher->primaries, id);
        if (primary == NULL) break;
        id = *primary;
    }
    return id;
}

/* A primary shares the identifiers that it took from its aliases. */
static bool is_one_study(const struct evd_matcher *matcher, const struct holder *first) {
    for (const struct holder *holder = first->next; holder != NULL; holder = holder->next)
        if (!evd_uuid_equal(primary_of(matcher, holder->study), primary_of(matcher, first->study))) return false;
    return true;
}

/* The bits of the record's identifiers in `among` that belong to this study or to one that is merged with it. */
static unsigned merged_identifiers(const struct evd_matcher *matcher, const struct evd_match_record *record,
                                   const struct candidate *study, unsigned among) {
    unsigned fields = 0;
    for (size_t i = 0; among != 0 && i < EVD_STUDY_IDENTIFIERS; i++)
        for (const struct holder *holder = evd_uuid_map_get(&matcher->holders, record->identities[i]); holder != NULL;
             holder = holder->next)
            if (evd_uuid_equal(primary_of(matcher, holder->study), primary_of(matcher, study))) fields |= 1U << i;
    return fields & among;
}

/* The record's identifiers that lead to the study. */
static unsigned common_identifiers(const struct evd_matcher *matcher, const struct evd_match_record *record,
                                   const struct candidate *study) {
    unsigned fields = 0;
    for (size_t i = 0; i < EVD_STUDY_IDENTIFIERS; i++)
        if (holds(&matcher->holders, record->identities[i], study) ||
            holds(&matcher->secondary, record->identities[i], study))
            fields |= 1U << i;
    return fields;
}

/* A study that was corrected still matches its first title, and a record the title that it was once read with. */
static enum evd_title_match compare_titles(const struct evd_identity_holder *record,
                                           const struct evd_identity_holder *study, unsigned field) {
    enum evd_title_match agreement = evd_identity_holders_compare(record, study, field);
    if (agreement >= EVD_TITLE_SIMILAR) return agreement;
    struct evd_identity_holder former = *study;
    former.title_key = study->former_title_key;
    former.title_signs = record->title_signs; /* the former ones are not stored */
    if (evd_identity_holders_compare(record, &former, field) >= EVD_TITLE_SIMILAR) return EVD_TITLE_SIMILAR;
    former = *record;
    former.title_key = record->former_title_key;
    return evd_identity_holders_compare(&former, study, field) == EVD_TITLE_EQUAL ? EVD_TITLE_SIMILAR : agreement;
}

/* Letters and replies may differ only in their PMIDs. */
static enum evd_title_match compare(const struct evd_matcher *matcher, const struct evd_match_record *record,
                                    const struct candidate *study, unsigned field) {
    enum evd_title_match agreement = compare_titles(&record->holder, &study->keys, field);
    bool have_pmids =
        field == EVD_FIELDS_DOI && matcher->merges && record->holder.fields & study->keys.fields & EVD_FIELDS_PMID;
    if (agreement >= EVD_TITLE_SIMILAR && have_pmids && !(common_identifiers(matcher, record, study) & EVD_FIELDS_PMID))
        return EVD_TITLE_DIFFERENT;
    return agreement;
}

/* What a record's identifiers lead to. Each mask is a set of identifiers. */
struct search {
    struct candidate *best;
    enum evd_title_match agreement;
    unsigned held, full, ambiguous, leading; /* has holders; at the limit; cannot choose; leads to a study */
    bool lacks_subtitle;                     /* `best` is a repeat only under the title that an earlier release read */
};

/* Decides between a record's own study and the one that it was split from. */
static int closeness(const struct evd_matcher *matcher, const struct evd_match_record *record,
                     const struct candidate *study) {
    if (!evd_uuid_is_nil(study->keys.merged_into)) return 0;
    return evd_bits_count(common_identifiers(matcher, record, study)) +
           evd_text_equal(record->holder.author_key, study->keys.author_key) +
           (record->holder.first_page == study->keys.first_page);
}

/* Returns the number of holders. */
static size_t search_holders(struct search *search, const struct evd_matcher *matcher,
                             const struct evd_match_record *record, unsigned field, const struct holder *first,
                             bool needs_title) {
    size_t count = 0;
    for (const struct holder *holder = first; holder != NULL; holder = holder->next) {
        enum evd_title_match agreement = compare(matcher, record, holder->study, field);
        count++;
        if (agreement == EVD_TITLE_DIFFERENT || (agreement == EVD_TITLE_MISSING && needs_title)) continue;
        if (agreement == EVD_TITLE_MISSING && !is_one_study(matcher, first)) {
            search->ambiguous |= field;
            continue;
        }
        search->leading |= field;
        if (agreement < search->agreement) continue;
        if (agreement == search->agreement && search->best != NULL &&
            (evd_uuid_equal(primary_of(matcher, holder->study), search->best->keys.study) ||
             closeness(matcher, record, holder->study) < closeness(matcher, record, search->best)))
            continue;
        search->best = holder->study;
        search->agreement = agreement;
    }
    return count;
}

static void search_identifier(struct search *search, const struct evd_matcher *matcher,
                              const struct evd_match_record *record, size_t index) {
    const evd_uuid key = record->identities[index];
    unsigned field = 1U << index;
    size_t count = search_holders(search, matcher, record, field, evd_uuid_map_get(&matcher->holders, key), false);
    if (count > 0) search->held |= field;
    if (count >= EVD_LIMIT_IDENTITY_HOLDERS) search->full |= field;
    if (!(search->leading & field))
        (void)search_holders(search, matcher, record, field, evd_uuid_map_get(&matcher->secondary, key),
                             count > 0 || field == EVD_FIELDS_CUSTOM_ID);
}

static bool is_continued(struct evd_text title, struct evd_text longer) {
    return longer.size_bytes > title.size_bytes && evd_text_starts_with(longer, title);
}

static void search_repeat(struct search *search, const struct evd_matcher *matcher,
                          const struct evd_match_record *record) {
    const struct repeat *variant = evd_uuid_map_get(&matcher->repeats, record->variant),
                        *first = evd_uuid_map_get(&matcher->repeats, record->fingerprint);
    if (variant != NULL) {
        search->best = variant->study;
    } else if (first == NULL) {
        search->best = evd_matcher_find_former_repeat(matcher, record);
        search->lacks_subtitle =
            search->best != NULL && is_continued(search->best->keys.title_key, record->holder.title_key);
    } else if (first->digest == record->digest || first->digest == 0 || record->digest == 0) {
        search->best = first->study;
    } else { /* An export has lost the values that were not read, but its own rows are different studies. */
        search->best = record->is_export && !first->is_export ? first->study : NULL;
    }
}

static void remember_repeat(struct evd_matcher *matcher, struct candidate *study,
                            const struct evd_match_record *record) {
    if (evd_uuid_is_nil(record->fingerprint)) return;
    const struct repeat repeat = {.study = study, .digest = record->digest, .is_export = record->is_export};
    add_repeat(matcher, record->fingerprint, repeat);
    const struct repeat *first = evd_uuid_map_get(&matcher->repeats, record->fingerprint);
    if (first->study != study && !evd_uuid_is_nil(record->variant)) add_repeat(matcher, record->variant, repeat);
}

static void fill(struct evd_matcher *matcher, struct candidate *study, const struct evd_match_record *record,
                 unsigned withheld) {
    const struct evd_identity_holder *given = &record->holder;
    unsigned fields = (unsigned)(given->fields & ~study->keys.fields) & ~withheld;
    for (size_t i = 0; i < EVD_STUDY_IDENTIFIERS; i++)
        if (fields & 1U << i) add_holder(&matcher->holders, record->identities[i], study);
    remember_repeat(matcher, study, record);
    if (fields & EVD_FIELDS_TITLE) {
        study->keys.title_key = keep(matcher, given->title_key);
        study->keys.title_signs = keep(matcher, given->title_signs);
    }
    if (fields & EVD_FIELDS_AUTHORS) study->keys.author_key = keep(matcher, given->author_key);
    if (fields & EVD_FIELDS_PAGES) study->keys.first_page = given->first_page;
    if (fields != 0) study->keys.is_supplement |= given->is_supplement;
    study->keys.fields |= fields;
}

/*
 * Registers the record's identifiers in `among` for which the study has a different value, as secondary ones. Returns
 * their bits.
 */
static unsigned add_secondary(struct evd_matcher *matcher, struct candidate *study,
                              const struct evd_match_record *record, unsigned among) {
    unsigned fields = 0;
    for (size_t i = 0; i < EVD_STUDY_IDENTIFIERS; i++) {
        const evd_uuid key = record->identities[i];
        if (!(record->holder.fields & study->keys.fields & among & 1U << i) || holds(&matcher->holders, key, study))
            continue;
        if (!holds(&matcher->secondary, key, study)) add_holder(&matcher->secondary, key, study);
        fields |= 1U << i;
    }
    return fields;
}

static struct evd_match refused(enum evd_error_code code) {
    return (struct evd_match){.result = EVD_ROW_REFUSED, .code = code};
}

/* The record's identifiers that only other works hold. The abstracts of a supplement share theirs by right. */
static unsigned foreign_identifiers(const struct evd_matcher *matcher, const struct evd_match_record *record,
                                    const struct search *search, unsigned common) {
    if (!matcher->merges || record->holder.is_supplement || search->best->keys.is_supplement) return 0;
    /* Custom ids often restart in each file. */
    const unsigned held =
        search->held & ~search->leading & ~search->ambiguous & ~common & ~(unsigned)EVD_FIELDS_CUSTOM_ID;
    return held & ~merged_identifiers(matcher, record, search->best, held);
}

static struct evd_match match_best(struct evd_matcher *matcher, const struct evd_match_record *record,
                                   const struct search *search) {
    struct candidate *best = search->best;
    unsigned common = common_identifiers(matcher, record, best), elsewhere = search->leading & ~common;
    unsigned merged = merged_identifiers(matcher, record, best, elsewhere);
    /* With agreeing titles the two studies are duplicates of each other, which is no fault of the file. */
    if (elsewhere != merged && (!matcher->merges || search->agreement == EVD_TITLE_MISSING))
        return refused(EVD_ERROR_MATCHES_TWO_STUDIES);
    /* Custom ids often restart in each file, so a different DOI or PMID outweighs them. */
    if ((common | merged) == EVD_FIELDS_CUSTOM_ID &&
        record->holder.fields & best->keys.fields & EVD_FIELDS_DOI_AND_PMID)
        return refused(EVD_ERROR_CUSTOM_ID_OF_ANOTHER);
    const unsigned foreign = foreign_identifiers(matcher, record, search, common);
    const bool names_two = elsewhere != merged || foreign != 0;
    struct evd_match match = {.result = EVD_ROW_MATCHED,
                              .code = names_two ? EVD_ERROR_MATCHES_TWO_STUDIES : EVD_ERROR_SUBTITLE_NOT_COMPARED,
                              .study = best->keys.study,
                              .withheld = elsewhere | foreign | search->full | search->ambiguous,
                              .is_stored = best->is_stored,
                              .has_warning = names_two || search->lacks_subtitle};
    match.secondary = add_secondary(matcher, best, record, ~match.withheld);
    if (matcher->merges) fill(matcher, best, record, match.withheld);
    return match;
}

struct evd_match evd_matcher_match(struct evd_matcher *matcher, const struct evd_match_record *record) {
    if (!(record->holder.fields & (EVD_FIELDS_IDENTIFIERS | EVD_FIELDS_TITLE)))
        return refused(EVD_ERROR_NEITHER_TITLE_NOR_IDENTIFIER);
    struct search search = {.best = NULL};
    if (matcher->merges) search_repeat(&search, matcher, record);
    for (size_t i = 0; i < EVD_STUDY_IDENTIFIERS; i++)
        search_identifier(&search, matcher, record, i);
    if (search.best != NULL) return match_best(matcher, record, &search);
    if (search.ambiguous != 0) return refused(EVD_ERROR_AMBIGUOUS_MATCH);
    if (search.full != 0) return refused(EVD_ERROR_TOO_MANY_HOLDERS);
    struct candidate *study = EVD_NEW(matcher->holders.arena, struct candidate);
    study->keys.study = record->holder.study;
    fill(matcher, study, record, 0);
    return (struct evd_match){.result = EVD_ROW_ADDED,
                              .code = EVD_ERROR_SHARED_IDENTIFIER,
                              .study = record->holder.study,
                              .has_warning = search.held != 0};
}
