#include "synthesis/formats/sheets/propose/heading.h"

#include "evidenced/base/array.h"
#include "evidenced/base/ascii.h"
#include "evidenced/base/buffer.h"
#include "evidenced/synthesis/domain/results/control_name.h"
#include "evidenced/synthesis/domain/results/physical_unit.h"
#include "formats/input/superscript.h"
#include "formats/scan.h"

#include <assert.h>

enum { MOST_WORDS = 24, JOINED_WORDS = 5, JOINED_BYTES = 40, SYMBOL_LETTERS = 2 };

enum flag {
    FILLER = 1 << 0,
    LOG = 1 << 1,
    ANALYSIS_SCALE = 1 << 2,
    PERCENT = 1 << 3,
    ARM = 1 << 4,
    SAMPLE = 1 << 5,
    EVENT = 1 << 6,
    CHANGE = 1 << 7,
    FINAL = 1 << 8,
    ALONE = 1 << 9 /* only as the whole heading */
};

/* Words are in lower case, and those of a phrase are joined. */
struct term {
    const char *words;
    enum evd_column_role role;
    enum evd_side side;
    enum evd_effect_measure measure;
    unsigned flags;
};

#define T .side = EVD_SIDE_TREATMENT
#define C .side = EVD_SIDE_CONTROL

// NOLINTBEGIN(bugprone-suspicious-missing-comma): long lists are wrapped
static const struct term terms[] = {
    {"study|studies|studyid|studyname|studylabel|studlab|slab|studyorsubgroup|trial|trialname|trialid|label|acronym|"
     "authoryear|authorandyear|authorsyear|firstauthoryear|firstauthorandyear|studyyear|studyauthoryear|citation|"
     "reference|ref|paper|article|source|name|id|studyidentifier|studyref|estudo|estudio|studie|etude",
     .role = EVD_HOLDS_STUDY, .flags = ALONE},
    {"author|authors|firstauthor|1stauthor|authorname|leadauthor|studyauthor|autor|autores|auteur",
     .role = EVD_HOLDS_AUTHOR, .flags = ALONE},
    {"year|yr|pubyear|publicationyear|yearofpublication|yearpublished|yearofstudy|ano|jahr", .role = EVD_HOLDS_YEAR,
     .flags = ALONE},
    {"title|articletitle|studytitle|papertitle", .role = EVD_HOLDS_TITLE, .flags = ALONE},
    {"journal", .role = EVD_HOLDS_JOURNAL, .flags = ALONE},
    {"doi", .role = EVD_HOLDS_DOI, .flags = ALONE},
    {"pmid|pubmedid", .role = EVD_HOLDS_PMID, .flags = ALONE},
    {"design|studydesign", .role = EVD_HOLDS_DESIGN, .flags = ALONE},
    {"clustersize|averageclustersize", .role = EVD_HOLDS_CLUSTER_SIZE, .flags = ALONE},
    {"icc", .role = EVD_HOLDS_ICC, .flags = ALONE},
    {"outcome|outcomes|outcomename|outclab|endpoint|outcomemeasure", .role = EVD_HOLDS_OUTCOME, .flags = ALONE},
    {"time|timepoint|timepoints|visit", .role = EVD_HOLDS_TIME, .flags = ALONE},
    {"unit|units|unitorscale", .role = EVD_HOLDS_UNIT, .flags = ALONE},
    {"direction|directionofbenefit|better", .role = EVD_HOLDS_DIRECTION, .flags = ALONE},
    {"score|scoretype", .role = EVD_HOLDS_SCORE, .flags = ALONE},
    {"measure|effectmeasure|estimatetype|typeofestimate|effecttype|estype|sm|metric", .role = EVD_HOLDS_MEASURE,
     .flags = ALONE},
    {"cilevel|confidencelevel", .role = EVD_HOLDS_CI_LEVEL, .flags = ALONE},
    {"adjustedfor|adjfor|adjustment|adjustments|adjustedvariables|variablesadjustedfor|covariates|confounders|"
     "controlledfor",
     .role = EVD_HOLDS_ADJUSTED_FOR, .flags = ALONE},
    {"iscontrol|isthisthecontrolarm", .role = EVD_HOLDS_IS_CONTROL, .flags = ALONE},
    {"format|reportedas|resultarm", .role = EVD_HOLDS_IGNORE, .flags = ALONE},

    /* metafor, meta and the books on them. */
    {"ai|tpos|x1i|xti|xt|ee|rt|evt", .role = EVD_HOLDS_EVENTS, T},
    {"cpos|x2i|xci|xc|ec|rc|evc", .role = EVD_HOLDS_EVENTS, C},
    {"bi|tneg", .role = EVD_HOLDS_NON_EVENTS, T},
    {"di|cneg", .role = EVD_HOLDS_NON_EVENTS, C},
    {"n1i|nti|nei|nt|ne", .role = EVD_HOLDS_PARTICIPANTS, T},
    {"n2i|nci|nc", .role = EVD_HOLDS_PARTICIPANTS, C},
    {"m1i|mt|me|meant|meane", .role = EVD_HOLDS_MEAN, T},
    {"m2i|mc|meanc", .role = EVD_HOLDS_MEAN, C},
    {"sd1i|sdt|sde", .role = EVD_HOLDS_SD, T},
    {"sd2i|sdc|sc", .role = EVD_HOLDS_SD, C},
    {"t1i|timee", .role = EVD_HOLDS_PERSON_TIME, T},
    {"t2i|timec", .role = EVD_HOLDS_PERSON_TIME, C},
    {"yi|te", .role = EVD_HOLDS_ESTIMATE, .flags = ANALYSIS_SCALE},

    {"events|event|cases|case|xi|x|nevents|ncases|positive|pos|ev|eventcount", .role = EVD_HOLDS_EVENTS},
    {"deaths|death|died|dead|responders|resp|successes|failures|dropouts|relapses|infections", .role = EVD_HOLDS_EVENTS,
     .flags = EVENT},
    {"nonevents|nonevent|noevent|noevents|withoutevent|withoutevents|noncases|nonresponders|negative|neg",
     .role = EVD_HOLDS_NON_EVENTS},
    {"n|ni|total|totals|tot|participants|patients|subjects|samplesize|size|sample|number|num|randomised|randomized|"
     "analysed|analyzed|denominator",
     .role = EVD_HOLDS_PARTICIPANTS},
    {"persontime|personyears|patientyears|persondays|personmonths|pyears|pyrs|py|ti", .role = EVD_HOLDS_PERSON_TIME},
    {"mean|means|m|mi|y|average|avg", .role = EVD_HOLDS_MEAN},
    {"sd|sdi|s|std|stdev|stddev|standarddeviation", .role = EVD_HOLDS_SD},
    {"se|sei|sem|sete|stderr|stderror|standarderror", .role = EVD_HOLDS_SE},
    {"selog|seln|selnor|selogor|selnhr|seloghr|selnrr|selogrr", .role = EVD_HOLDS_SE, .flags = LOG},
    {"spread|dispersion|error|variability", .role = EVD_HOLDS_SPREAD},
    {"variance|var|vi|v", .role = EVD_HOLDS_VARIANCE},
    {"lower|low|lo|lb|ll|lcl|lci|cil|cilow|cilower|lowerci|cistart|cimin|l95", .role = EVD_HOLDS_LOWER},
    {"upper|high|hi|up|ub|ul|ucl|uci|ciu|cihigh|ciupper|upperci|ciend|cimax|u95", .role = EVD_HOLDS_UPPER},
    {"ci|confidenceinterval|conf|confint", .role = EVD_HOLDS_INTERVAL},
    {"median|med", .role = EVD_HOLDS_MEDIAN},
    {"q1|p25|firstquartile|lowerquartile", .role = EVD_HOLDS_Q1},
    {"q3|p75|thirdquartile|upperquartile", .role = EVD_HOLDS_Q3},
    {"iqr|interquartilerange|q1q3", .role = EVD_HOLDS_QUARTILES},
    {"min|minimum", .role = EVD_HOLDS_MINIMUM},
    {"max|maximum", .role = EVD_HOLDS_MAXIMUM},
    {"range|minmax", .role = EVD_HOLDS_RANGE},
    {"r|ri|cor|corr|correlation", .role = EVD_HOLDS_CORRELATION},
    {"tp|truepositive|truepositives", .role = EVD_HOLDS_TRUE_POSITIVES},
    {"fp|falsepositive|falsepositives", .role = EVD_HOLDS_FALSE_POSITIVES},
    {"fn|falsenegative|falsenegatives", .role = EVD_HOLDS_FALSE_NEGATIVES},
    {"tn|truenegative|truenegatives", .role = EVD_HOLDS_TRUE_NEGATIVES},

    {"estimate|est|effect|effectsize|es|pointestimate|beta|coef|coefficient", .role = EVD_HOLDS_ESTIMATE},
    {"or|aor|oddsratio", .role = EVD_HOLDS_ESTIMATE, .measure = EVD_EFFECT_OR},
    {"rr|riskratio|relativerisk", .role = EVD_HOLDS_ESTIMATE, .measure = EVD_EFFECT_RR},
    {"hr|ahr|hazardratio", .role = EVD_HOLDS_ESTIMATE, .measure = EVD_EFFECT_HR},
    {"irr|rateratio|incidencerateratio", .role = EVD_HOLDS_ESTIMATE, .measure = EVD_EFFECT_IRR},
    {"rd|riskdifference", .role = EVD_HOLDS_ESTIMATE, .measure = EVD_EFFECT_RD},
    {"md|wmd|meandifference|meandiff", .role = EVD_HOLDS_ESTIMATE, .measure = EVD_EFFECT_MD},
    {"smd|hedgesg|hedgessg|cohensd|cohend|stdmeandifference|standardisedmeandifference|standardizedmeandifference",
     .role = EVD_HOLDS_ESTIMATE, .measure = EVD_EFFECT_SMD},
    {"g|d", .role = EVD_HOLDS_ESTIMATE, .measure = EVD_EFFECT_SMD, .flags = ALONE},
    {"logor|lnor", .role = EVD_HOLDS_ESTIMATE, .measure = EVD_EFFECT_OR, .flags = LOG},
    {"logrr|lnrr", .role = EVD_HOLDS_ESTIMATE, .measure = EVD_EFFECT_RR, .flags = LOG},
    {"loghr|lnhr", .role = EVD_HOLDS_ESTIMATE, .measure = EVD_EFFECT_HR, .flags = LOG},
    {"fisherz|fishersz|fisherzr|fisherszr|fisherrtoz|fishersrtoz|zcor", .role = EVD_HOLDS_ESTIMATE,
     .measure = EVD_EFFECT_CORRELATION},
    {"log|ln", .flags = LOG},

    {"treatment|treat|treated|trt|tx|t|intervention|interv|int|i|ig|experimental|exp|e|eg|active|exposed", T,
     .flags = ARM},
    {"arm|arms|armname|group|groupname|grp|drug|condition|regimen", .flags = ARM},
    {"percent|percentage|pct|perc|prop|proportion|rate|pvalue|pval|weight", .flags = PERCENT},
    {"age|sex|gender|male|males|female|females|men|women|mf|fm|baseline|pre|pretest|duration|dose|followup|sessions",
     .flags = SAMPLE},
    {"change|changefrombaseline|delta", .flags = CHANGE},
    {"post|posttest|final|postintervention|posttreatment", .flags = FINAL},
    {"of|in|the|with|for|and|limit|bound|value|count|95", .flags = FILLER},
};
// NOLINTEND(bugprone-suspicious-missing-comma)

static const struct term control_arm = {C, .flags = ARM};
static const struct term control_events = {"ci", .role = EVD_HOLDS_EVENTS, C};

struct words {
    struct evd_text items[MOST_WORDS];
    struct evd_text exponents[MOST_WORDS]; /* directly after each item: `²`, `⁻¹`, `^2`, `^(2.7)` or empty */
    size_t count;
    size_t lone_marks; /* each possible footnote mark that follows no word */
};

static bool is_lower(char c) {
    return c >= 'a' && c <= 'z';
}

/* What follows the `^` or `^(` that starts a text. Empty without a caret. */
static struct evd_text after_caret(struct evd_text text) {
    return consume(&text, "^(") || consume(&text, "^") ? text : EVD_TEXT("");
}

static bool begins_unit_power(struct evd_text text) {
    return begins(text, "²") || begins(text, "³") || begins(text, "^2") || begins(text, "^3") ||
           (begins(text, "^(") && is_digit(char_at(after_caret(text), 0)));
}

/* No footnote has a negative or fractional number. */
static bool is_certain_power(struct evd_text exponent) {
    if (consume(&exponent, "⁻")) return exponent.size_bytes > 0;
    struct evd_text number = after_caret(exponent);
    const bool is_negative = consume(&number, "-") || consume(&number, "−");
    const size_t digits = span_digits(number);
    return digits > 0 && (is_negative || (char_at(number, digits) == '.' && is_digit(char_at(number, digits + 1))));
}

/* Bytes of other scripts count as letters, except in the punctuation and signs that headings have. */
static size_t separator_bytes(struct evd_text text) {
    if (begins(text, "\xC2")) return begins(text, "\u00b5") && is_letter(char_at(text, 2)) ? 0 : 2;
    if (begins(text, "\xE2\x80") || begins(text, "\xE2\x88")) return 3;
    char c = char_at(text, 0);
    return !is_letter(c) && !is_digit(c) && (c & 0x80) == 0;
}

/* `meanCtrl`, `SDPain` and `n1` have two words each. */
static bool starts_word(struct evd_text text, size_t at) {
    char before = text.bytes[at - 1], c = text.bytes[at];
    return is_digit(before) != is_digit(c) || (is_lower(before) && is_upper(c)) ||
           (is_upper(before) && is_upper(c) && is_lower(char_at(text, at + 1)) && is_lower(char_at(text, at + 2)));
}

/* "No. events" and "No of events" count them, and "No events" counts the others. */
static struct evd_text spelled_out(struct evd_text word, struct evd_text rest) {
    return equals(word, "no") && rest.size_bytes > 1 && (begins(rest, ".") || begins(rest, " of ")) ? EVD_TEXT("number")
                                                                                                    : word;
}

/* Superscripts do not continue a plain word. `mL` and `mEq` are units, although `mG` is the mean of a group. */
static size_t word_bytes(struct evd_text text) {
    const size_t letters = span_letters(text);
    if (begins(text, "m") && (letters > 2 || char_at(text, 1) == 'L') && evd_unit_is_physical(head(text, letters)))
        return letters;
    const bool is_raised = evd_superscript_begins(text);
    size_t size = 1;
    while (size < text.size_bytes && separator_bytes(tail(text, size)) == 0 && !starts_word(text, size) &&
           (is_raised || !evd_superscript_begins(tail(text, size))))
        size++;
    return size;
}

static struct evd_text leading_exponent(struct evd_text text) {
    return head(text, begins(text, "^") ? evd_superscript_span_caret(text) : evd_superscript_span_exponent(text));
}

/* Has it only ¹, ² and ³? People type these as footnote marks. */
static bool may_be_mark(struct evd_text exponent) {
    return span(exponent, "¹²³") == exponent.size_bytes;
}

/* None if there are too many: that is a sentence. */
static struct words split(struct evd_text text) {
    struct words words = {.count = 0};
    while (text.size_bytes > 0) {
        const struct evd_text raised = leading_exponent(text);
        size_t size = separator_bytes(text);
        if (begins(raised, "^") && !is_certain_power(raised)) {
            words.lone_marks++;
            size = raised.size_bytes;
        } else if (size == 0 || !may_be_mark(raised)) {
            if (words.count == MOST_WORDS) return (struct words){.count = 0};
            size = raised.size_bytes > 0 ? raised.size_bytes : word_bytes(text);
            words.items[words.count] = spelled_out(head(text, size), tail(text, size));
            words.exponents[words.count] = leading_exponent(tail(text, size));
            size += words.exponents[words.count++].size_bytes;
        } else {
            words.lone_marks += raised.size_bytes > 0;
        }
        text = tail(text, size);
    }
    return words;
}

/* Many times faster than is_listed, which matters because each cell near the top of a sheet may be a heading. */
static bool has_word(const char *list, const char *word) {
    const size_t size = strlen(word);
    for (const char *at = list; (at = strstr(at, word)) != NULL; at++)
        if ((at == list || at[-1] == '|') && (at[size] == '|' || at[size] == '\0')) return true;
    return false;
}

static const struct term *find_term(const struct words *words, size_t from, size_t count) {
    char joined[JOINED_BYTES + 1] = "";
    size_t size = 0;
    for (size_t i = from; i < from + count; i++) {
        if (size + words->items[i].size_bytes > JOINED_BYTES) return NULL;
        for (size_t at = 0; at < words->items[i].size_bytes; at++)
            joined[size++] = evd_ascii_lower(words->items[i].bytes[at]);
    }
    for (size_t i = 0; i < EVD_COUNT_OF(terms); i++)
        if ((count == words->count || !(terms[i].flags & ALONE)) && has_word(terms[i].words, joined)) return &terms[i];
    return evd_name_is_control((struct evd_text){joined, size}, EVD_CONTEXT_HEADING) ? &control_arm : NULL;
}

/* Is the word an I that is set apart from the one before it, as in "SD I" or `nI`? */
static bool is_lone_i(const struct words *words, size_t at) {
    const struct evd_text word = words->items[at];
    return at > 0 && equals(word, "i") && !is_digit(words->items[at - 1].bytes[0]) &&
           !equals(words->items[at - 1], "c");
}

/* The longest phrase that starts here. Moves on by one word if there is none. */
static const struct term *take_term(const struct words *words, struct evd_heading_context context, size_t *at) {
    size_t count = words->count - *at < JOINED_WORDS ? words->count - *at : JOINED_WORDS;
    for (; count > 0; count--) {
        if (count > 1 && context.has_control && is_lone_i(words, *at + count - 1)) continue;
        const struct term *term = find_term(words, *at, count);
        if (term == NULL) continue;
        *at += count;
        return term;
    }
    ++*at;
    return NULL;
}

static void apply(struct evd_heading *heading, const struct term *term, struct evd_text word) {
    if (evd_holds_number(term->role))
        heading->numbers |= EVD_COLUMN_BIT(term->role);
    else if (term->role != 0)
        heading->role = term->role;
    if (term->side != EVD_SIDE_NONE && heading->side != EVD_SIDE_CONTROL) heading->side = term->side;
    if (term->measure != 0) heading->measure = term->measure;
    if (term->flags & EVENT) heading->event = word;
    if (term->flags & CHANGE) heading->score = EVD_SCORE_CHANGE;
    if (term->flags & FINAL && heading->score == 0) heading->score = EVD_SCORE_FINAL;
    heading->is_log |= (term->flags & LOG) != 0;
    heading->is_analysis_scale |= (term->flags & ANALYSIS_SCALE) != 0;
    heading->is_percent |= (term->flags & PERCENT) != 0;
    heading->names_arm |= (term->flags & ARM) != 0;
    heading->describes_sample |= (term->flags & SAMPLE) != 0;
}

static void take_side_name(struct evd_heading *heading, struct evd_text first_word, struct evd_text last_word) {
    static const struct {
        const char *words, *name;
        enum evd_side side;
    } names[] = {{"exposed", "Exposed", T},
                 {"drug", "Drug", T},
                 {"active", "Active", T},
                 {"unexposed", "Unexposed", C},
                 {"nonexposed|non-exposed|non exposed|non_exposed", "Non-exposed", C},
                 {"placebo|plac|pbo", "Placebo", C},
                 {"sham", "Sham", C}};
    const struct evd_text phrase = {first_word.bytes,
                                    (size_t)(last_word.bytes - first_word.bytes) + last_word.size_bytes};
    for (size_t i = 0; i < EVD_COUNT_OF(names); i++)
        if (is_listed(phrase, names[i].words)) heading->side_names[names[i].side] = evd_text_from(names[i].name);
}

static bool is_about_bias(const struct words *words) {
    static const char *const stems[] = {"domain",   "bias",    "rob",     "random",    "sequence",
                                        "alloc",    "conceal", "blind",   "attrit",    "incompl",
                                        "select",   "report",  "deviat",  "missing",   "measurem",
                                        "confound", "classif", "overall", "performan", "detection"};
    for (size_t i = 0; i < words->count; i++)
        for (size_t at = 0; at < EVD_COUNT_OF(stems); at++)
            if (begins(words->items[i], stems[at])) return true;
    if (words->count == 1) return equals(words->items[0], "ds"); /* RoB 2's domain for crossover trials */
    return words->count > 1 && equals(words->items[0], "d") && is_digit(words->items[1].bytes[0]);
}

/* "Death or stroke" names no odds ratio. */
static bool is_prose(const struct words *words, size_t at) {
    struct evd_text word = words->items[at];
    return at > 0 && at + 1 < words->count && evd_text_equal(word, EVD_TEXT("or")) && word.bytes[-1] == ' ';
}

/* Does a word from this one on name a number? */
static bool names_number(const struct words *words, size_t at) {
    while (at < words->count) {
        const struct term *term = take_term(words, (struct evd_heading_context){0}, &at);
        if (term != NULL && evd_holds_number(term->role)) return true;
    }
    return false;
}

/* "Low dose", "Group counselling" and "Control of glucose" name arms, and not a limit, the sample or the control. */
static bool is_in_arm_name(const struct words *words, size_t at) {
    static const char levels[] = "low|high|lower|higher|medium|mid|moderate|standard|full|half|single|double";
    const struct evd_text word = words->items[at], next = at + 1 < words->count ? words->items[at + 1] : EVD_TEXT("");
    if (equals(word, "dose")) return (at > 0 && is_listed(words->items[at - 1], levels)) || span_digits(next) > 0;
    if (equals(word, "control")) return equals(next, "of");
    if (at == 0 && is_listed(word, "group|arm"))
        return span_letters(next) > 2 && find_term(words, 1, 1) == NULL && names_number(words, 2);
    if (equals(next, "dose")) return is_listed(word, levels);
    return is_listed(word, "low|high") && span_letters(next) > 2 && !begins(next, "lim") && !begins(next, "val") &&
           !begins(next, "bound") && !equals(next, "end") && find_term(words, at + 1, 1) == NULL;
}

static bool is_arm_letter(const struct words *words, size_t at) {
    return at < words->count && is_listed(words->items[at], "a|b|c|d|e|i|k|t");
}

/* The C of "Vitamin C" or "Group C" does not stand for the control. */
static bool is_in_lettered_name(const struct words *words, size_t at, struct evd_heading_context context) {
    static const char lettered[] =
        "vitamin|vit|hepatitis|hep|drug|group|arm|type|protein|factor|regimen|diet|phase|site";
    if (is_listed(words->items[at], lettered)) return is_arm_letter(words, at + 1);
    return is_arm_letter(words, at) && (context.has_arm_b || (at > 0 && is_listed(words->items[at - 1], lettered)));
}

/*
 * `min⁻¹` and `m^(2.7)` are always units. In "Area m² mean" and "Area in² SD", another word names the number, so `m`
 * and `in` are units too.
 */
static bool is_unit_with_power(const struct words *words, size_t at) {
    const struct evd_text word = words->items[at];
    if (is_certain_power(words->exponents[at])) return true;
    if (!begins_unit_power(words->exponents[at]) ||
        !(evd_text_equal(word, EVD_TEXT("m")) || evd_text_equal(word, EVD_TEXT("in"))))
        return false;
    for (size_t next = 0; next < words->count;) {
        const size_t from = next;
        const struct term *term = take_term(words, (struct evd_heading_context){0}, &next);
        if (from != at && term != NULL && evd_holds_number(term->role)) return true;
    }
    return false;
}

static bool has_percent_first(struct evd_text text) {
    const size_t bracket = find_any(text, "([");
    const struct evd_text before = head(text, bracket), inside = strip(tail(text, bracket + 1));
    return (contains(before, "%") || contains(before, "percent")) && !contains(inside, "%") &&
           is_listed(head(inside, span_letters(inside)), "n|no|number|count|events");
}

/* As "of" does in "Length of stay". */
static bool links_phrase(const struct words *words, size_t at, const struct term *term) {
    return term->flags == FILLER && !is_digit(words->items[at].bytes[0]) && at + 1 < words->count &&
           find_term(words, at + 1, 1) == NULL;
}

static bool numbers_arm(const struct words *words, size_t at) {
    struct evd_text word = words->items[at];
    return word.size_bytes == 1 && is_digit(word.bytes[0]) && may_be_mark(words->exponents[at]) && at > 0 &&
           !equals(words->items[at - 1], "dose") &&
           (at + 1 == words->count ||
            !is_listed(words->items[at + 1],
                       "h|hours|d|day|days|w|wk|wks|week|weeks|mo|month|months|y|yr|year|years|mg|c"));
}

/* The bit of "weight" or "rate" in a set of such words, or 0 for any other word. */
static unsigned measured_word(struct evd_text word) {
    return (unsigned)equals(word, "weight") | (unsigned)equals(word, "rate") << 1U;
}

static unsigned measured_words(const struct words *words, const struct evd_heading *heading) {
    const uint64_t averages = EVD_COLUMN_BIT(EVD_HOLDS_MEAN) | EVD_COLUMN_BIT(EVD_HOLDS_MEDIAN);
    unsigned found = 0;
    for (size_t i = 0; i < words->count && !heading->describes_sample; i++)
        found |= measured_word(words->items[i]);
    if ((heading->numbers & averages) != 0) return found;
    const bool is_difference = heading->measure == EVD_EFFECT_MD || heading->measure == EVD_EFFECT_SMD;
    return heading->side != EVD_SIDE_NONE || is_difference ? found & measured_word(EVD_TEXT("weight")) : 0;
}

enum evd_column_role evd_heading_squared_role(struct evd_text before) {
    const struct words words = split(before);
    const char last = char_at(before, before.size_bytes - 1);
    const bool ends_group = last == ')' || is_digit(last);
    enum evd_column_role role = 0;
    for (size_t at = 0; at < words.count && !(ends_group && evd_holds_number(role));) {
        const struct term *term = take_term(&words, (struct evd_heading_context){0}, &at);
        role = term != NULL ? term->role : 0;
    }
    return role == EVD_HOLDS_SD || role == EVD_HOLDS_SE ? role : 0;
}

/* Sets the heading's squares, and returns their number. */
static size_t find_squares(struct evd_text text, struct evd_heading *heading) {
    enum { CONTEXT_BYTES = 64 };
    size_t count = 0;
    for (size_t at = 1; at < text.size_bytes; at++) {
        const struct evd_text exponent = leading_exponent(tail(text, at));
        if (exponent.size_bytes == 0) continue;
        const struct evd_text before = tail(head(text, at), at > CONTEXT_BYTES ? at - CONTEXT_BYTES : 0);
        const enum evd_column_role role =
            is_listed(exponent, "²|^2|^(2)") ? evd_heading_squared_role(strip(before)) : 0;
        if (role != 0) heading->squares |= EVD_COLUMN_BIT(role);
        count += role != 0;
        at += exponent.size_bytes - 1;
    }
    return count;
}

/*
 * Is the word with its exponent part of an outcome's name, as `cm²` and `10³` are? A known word needs more evidence,
 * because `M²` may be a mean with a footnote: a negative power as in `min⁻¹`, or a unit before it as in `kg/m²`.
 */
static bool is_power(struct evd_text word, struct evd_text exponent, bool is_known, const char *rest_end) {
    if (exponent.size_bytes == 0) return false;
    const bool is_of_symbol = evd_text_length(word) <= SYMBOL_LETTERS && !is_digit(word.bytes[0]) &&
                              is_listed(exponent, "²|³|^2|^3|^(2)|^(3)");
    if (!is_known) return is_of_symbol || equals(word, "10") || !may_be_mark(exponent);
    return begins(exponent, "⁻") ||
           (is_of_symbol && rest_end != NULL && rest_end + 1 == word.bytes && *rest_end == '/');
}

struct evd_heading evd_heading_read(struct evd_text text, struct evd_heading_context context, struct evd_arena *arena) {
    const struct words words = split(text);
    struct evd_heading heading = {.is_percent = contains(text, "%"),
                                  .has_percent_first = has_percent_first(text),
                                  .is_about_bias = is_about_bias(&words)};
    size_t dropped = words.lone_marks;
    struct evd_buffer rest;
    evd_buffer_init(&rest, arena, 0);
    const char *rest_end = NULL;
    for (size_t at = 0; at < words.count;) {
        size_t from = at;
        struct evd_text word = words.items[at];
        const struct term *term = take_term(&words, context, &at);
        if (context.has_metafor_table && equals(text, "ci")) term = &control_events;
        if (at == from + 1 && (is_prose(&words, from) || is_in_arm_name(&words, from) ||
                               is_in_lettered_name(&words, from, context) || is_unit_with_power(&words, from)))
            term = NULL;
        if (at == from + 1 && words.count > 1 && (measured_word(word) & context.measured_words) != 0) term = NULL;
        if (term != NULL && term->flags & ARM && term->side != EVD_SIDE_NONE && rest_end != NULL &&
            word.bytes - rest_end <= 1 && !evd_name_is_placebo(word))
            heading.side_after_rest = word;
        if (term != NULL) apply(&heading, term, word);
        if (term != NULL && term->flags & ARM) take_side_name(&heading, word, words.items[at - 1]);
        const struct evd_text exponent = words.exponents[at - 1];
        const bool has_power = at == from + 1 && is_power(word, exponent, term != NULL, rest_end);
        dropped += !has_power && exponent.size_bytes > 0;
        if (has_power) {
            assert(word.bytes + word.size_bytes == exponent.bytes); /* spelled_out replaces no such word */
            word.size_bytes += exponent.size_bytes;
        }
        if (!has_power && term != NULL && !(rest_end != NULL && links_phrase(&words, from, term))) continue;
        if (is_listed(word, "80|90|99") && (contains(text, "%") || contains(text, "ci"))) {
            heading.level = word;
        } else if (!context.has_numbered_control && heading.digit.size_bytes == 0 && numbers_arm(&words, from)) {
            heading.digit = word;
        } else {
            bool is_joined = word.bytes == rest_end || (word.bytes - 1 == rest_end && *rest_end == '-');
            if (rest_end != NULL && word.bytes != rest_end) evd_buffer_add_byte(&rest, is_joined ? '-' : ' ');
            evd_buffer_add_text(&rest, word);
            rest_end = word.bytes + word.size_bytes;
        }
    }
    heading.drops_mark = dropped > find_squares(text, &heading);
    heading.measured_words = measured_words(&words, &heading);
    heading.rest = rest_end == NULL ? EVD_TEXT("") : evd_buffer_text(&rest);
    return heading;
}

bool evd_heading_is_known(const struct evd_heading *heading) {
    return heading->role != 0 || heading->numbers != 0 || heading->names_arm || heading->is_about_bias;
}
