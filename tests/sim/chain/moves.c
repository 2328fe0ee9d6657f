/* The review leaves its store as a dump, for an embedded store and back, and every export must keep its bytes. */
#include "steps.h"

#include "../../support/dumping.h"
#include "../../support/simulated_store.h"
#include "../../support/store_fixture.h"

static struct streamed export_review(struct chain *chain, const char *as_of, evd_stamp *ret_cut) {
    struct asked *asked =
        chain_with(chain, chain_request(chain, &evd_command_export_review, OBSERVER, NULL), "files", "true");
    return chain_download(chain, as_of == NULL ? asked : chain_with(chain, asked, "asOf", as_of), ret_cut);
}

/* Empty, and of the kind that is under test. */
static void open_fixture(struct chain *chain) {
    house_move(&chain->house, simulated_store_new(evd_catalogue_stored()));
    evd_store_fixture_close(NULL);
    house_move(&chain->house, evd_store_fixture_open_by(chain->house.time, evd_catalogue_stored()));
    chain->data[0] = '\0';
}

static void move(struct chain *chain, void (*open_store)(struct chain *chain)) {
    evd_stamp cut;
    struct streamed before = export_review(chain, NULL, &cut);
    struct streamed dump = dumping_dump(&chain->house, chain->house.project);
    evd_test_clock_advance(&chain->house.clock, 1000); /* stamps run ahead of a clock that stands still */
    open_store(chain);
    dumping_load(&chain->house, chain->house.project, &dump);
    struct streamed after =
        export_review(chain, evd_text_print(&chain->arena, "%llu", (unsigned long long)cut).bytes, NULL);
    streamed_equal(&before, &after);
    for (unsigned i = 0; i < chain->citation_count; i++)
        chain_check_citation(chain, &chain->citations[i]);
    streamed_done(&before);
    streamed_done(&after);
    streamed_done(&dump);
}

void chain_dump_and_load(struct chain *chain) {
    move(chain, chain_begin_embedded);
    move(chain, open_fixture);
}
