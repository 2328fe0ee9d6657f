#include "../forms.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/reconciliation/event_counts.h"

static const char counted_form[] =
    "[{'id':'arm','kind':'unit','measures':'arm'},{'id':'size','kind':'integer','unit':'arm','measures':'participants'}"
    ","
    "{'id':'all','kind':'integer','measures':'participants'},{'id':'died','kind':'integer','unit':'arm','measures':'"
    "events'},"
    "{'id':'row','kind':'unit'},{'id':'of','kind':'reference','unit':'row','target':'arm','measures':'arm'},"
    "{'id':'events','kind':'integer','unit':'row','measures':'events'},"
    "{'id':'cases','kind':'integer','unit':'row','measures':'cases'},"
    "{'id':'count','kind':'integer','unit':'row','measures':'eventCount'},"
    "{'id':'years','kind':'decimal','unit':'row','measures':'personTime'},"
    "{'id':'n','kind':'decimal','unit':'row','measures':'participants'},"
    "{'id':'lacks','kind':'multichoice','unit':'row','measures':'notReported','options':[{'id':'participants'}]}]";

#define ARM_OF_8 "'arm=1':'Drug','arm=1/size':8,'row=2':'Row','row=2/of':['1'],"

static const struct {
    const char *answers;
    size_t refused;
} counted[] = {
    {"{'row=2/events':10,'row=2/n':'8'}", 1},
    {"{'row=2/events':8,'row=2/n':'8.0'}", 0},
    {"{'row=2/events':10}", 0},
    {"{'row=2/cases':10,'all':8}", 1},
    {"{'row=2/cases':10,'row=2/n':'8','row=2/years':'20'}", 0},
    {"{'row=2/count':10,'row=2/n':'8'}", 0},
    {"{'arm=1':'Drug','arm=1/size':8,'arm=1/died':10}", 1},
    {"{'arm=1':'Drug','all':8,'arm=1/died':10}", 0},
    {"{" ARM_OF_8 "'row=2/events':10}", 1},
    {"{" ARM_OF_8 "'row=2/events':10,'row=2/n':'12'}", 0},
    {"{" ARM_OF_8 "'row=2/events':10,'row=2/lacks':['participants']}", 0},
};

START_TEST(events_must_not_exceed_their_nearest_participants) {
    begin();
    for (size_t i = 0; i < EVD_COUNT_OF(counted); i++) {
        size_t count;
        const struct evd_answer *answers = answers_of(counted[i].answers, &count);
        struct evd_errors errors;
        evd_errors_init(&errors, &arena);
        evd_event_counts_check(definition_of(counted_form), answers, count, &errors);
        ck_assert_msg(errors.total == counted[i].refused, "%s has %zu errors", counted[i].answers, errors.total);
    }
    end();
}
END_TEST

EVD_TEST_MAIN("event_counts", events_must_not_exceed_their_nearest_participants)
