/*
 * A Save takes effect once whichever message to or from MongoDB is lost.
 */
#include "proxy.h"
#include "saves.h"

static void drop_request(unsigned nth) {
    proxy_drop(PROXY_REQUEST, nth);
}

static void drop_response(unsigned nth) {
    proxy_drop(PROXY_RESPONSE, nth);
}

START_TEST(a_connection_that_closes_at_any_call_of_a_Save_changes_nothing) {
    proxy_start();
    saves_interrupt_each_call(drop_request, proxy_stop_dropping);
}
END_TEST

START_TEST(a_lost_response_to_any_call_of_a_Save_changes_nothing) {
    proxy_start();
    saves_interrupt_each_call(drop_response, proxy_stop_dropping);
}
END_TEST

MONGODB_TEST_MAIN("MongoDB: lost messages", a_connection_that_closes_at_any_call_of_a_Save_changes_nothing,
                  a_lost_response_to_any_call_of_a_Save_changes_nothing)
