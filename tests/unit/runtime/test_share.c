/* Who gets a slot in a share of the workers. */
#include "../../support/test.h"

#include "runtime/share.h"

START_TEST(a_project_runs_one_call_and_projects_take_turns) {
    static const uint8_t projects[] = {'a', 'a', 'a', 'b', 'b', 'c', 'd'};
    static struct evd_call calls[sizeof projects];
    struct evd_share share;
    evd_share_init(&share, 2);
    for (size_t i = 0; i < sizeof projects; i++) {
        calls[i].ids.project.bytes[0] = projects[i];
        ck_assert_int_eq(evd_share_enter(&share, &calls[i]), i == 0 || i == 3);
    }
    ck_assert_uint_eq(evd_share_waiting(&share), 5);
    static const struct { int leaves, next; } turns[] = {{0, 5}, {3, 6}, {5, 1}, {6, 4}, {4, -1}, {1, 2}, {2, -1}};
    for (size_t i = 0; i < sizeof turns / sizeof *turns; i++)
        ck_assert_ptr_eq(evd_share_leave(&share, &calls[turns[i].leaves]),
                         turns[i].next < 0 ? NULL : &calls[turns[i].next]);
    ck_assert_uint_eq(evd_share_waiting(&share), 0);
    evd_share_done(&share);
}
END_TEST

EVD_TEST_MAIN("runtime: share", a_project_runs_one_call_and_projects_take_turns)
