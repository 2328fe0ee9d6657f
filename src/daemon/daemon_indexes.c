/*
 * Building a MongoDB's indexes over the records it holds, and telling how far that is.
 */
#include "daemon_private.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/limits.h"
#include "evidenced/store/mongo.h"

enum { SILENCE_MS = 60000 };

struct teller {
    FILE *to;
    int64_t percent, told_ms; /* of the last line */
    bool has_told;
};

/* A line for each percent of a phase, or a minute: it may take hours, and be read in a log. */
static void tell_progress(struct teller *teller, const struct evd_mongo_building *building) {
    int64_t percent = building->total == 0 ? 0 : building->done * 100 / building->total;
    if (percent == teller->percent && building->elapsed_ms - teller->told_ms < SILENCE_MS) return;
    teller->percent = percent;
    teller->told_ms = building->elapsed_ms;
    (void)fprintf(teller->to, "%s: ", building->collection);
    if (building->total > 0) (void)fprintf(teller->to, "%s %jd %%, ", building->phase, (intmax_t)percent);
    (void)fprintf(teller->to, "%jd s\n", (intmax_t)building->elapsed_ms / 1000);
}

static void tell(void *self, const struct evd_mongo_building *building) {
    struct teller *teller = self;
    switch (building->stage) {
    case EVD_MONGO_BEGUN:
        (void)fprintf(teller->to, "%s: building %s\n", building->collection,
                      building->indexes[0] == '\0' ? "already in progress" : building->indexes);
        teller->percent = teller->told_ms = 0;
        break;
    case EVD_MONGO_BUILDING: tell_progress(teller, building); break;
    case EVD_MONGO_BUILT:
        (void)fprintf(teller->to, "%s: built in %jd s\n", building->collection, (intmax_t)building->elapsed_ms / 1000);
        break;
    }
    teller->has_told = true;
    (void)fflush(teller->to);
}

static bool build(const struct evd_mongo_options *options, struct teller *teller, char *ret_error) {
    char error[EVD_MONGO_ERROR_BYTES] = "";
    if (!evd_mongo_build_indexes(options, tell, teller, error)) return evd_daemon_fail(ret_error, "%s", error);
    if (!teller->has_told) (void)fprintf(teller->to, "All indexes are built.\n");
    return true;
}

int evd_daemon_build_indexes(const struct evd_config *config, const struct evd_config_input *input, FILE *to,
                             char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    struct evd_arena arena;
    struct evd_mongo_options options;
    struct teller teller = {.to = to};
    if (evd_config_store(config) == EVD_CONFIG_STORE_EMBEDDED) {
        (void)fprintf(to, "The embedded store builds its indexes at start-up: there is nothing to build.\n");
        return 0;
    }
    evd_arena_init(&arena, EVD_MIB);
    bool built = evd_daemon_mongodb(config, input, &arena, &options, ret_error) && build(&options, &teller, ret_error);
    evd_arena_done(&arena);
    return built ? 0 : 1;
}
