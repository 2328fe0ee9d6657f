#include "../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/buffer.h"
#include "evidenced/commands/table.h"
#include "evidenced/metrics/figures.h"

START_TEST(the_registry_grows_with_the_command_table) {
    enum { COMMANDS = 500 };
    const struct evd_command *table[COMMANDS];
    for (size_t i = 0; i < COMMANDS; i++)
        table[i] = i + 1 < COMMANDS ? &evd_command_save : &evd_command_complete;
    struct evd_figures *figures = evd_figures_new(table, COMMANDS);
    ck_assert_ptr_nonnull(figures);
    evd_figures_request(figures, COMMANDS - 1, EVD_STALE_BASE, 1000);
    struct evd_arena arena;
    struct evd_buffer page;
    evd_arena_init(&arena, EVD_MIB);
    evd_buffer_init(&page, &arena, 1024);
    evd_figures_render(figures, &page);
    evd_buffer_add_byte(&page, '\0');
    ck_assert_ptr_nonnull(strstr(evd_buffer_text(&page).bytes, "{command=\"Complete\",outcome=\"StaleBase\"} 1\n"));
    evd_arena_done(&arena);
    evd_figures_free(figures);
}
END_TEST

EVD_TEST_MAIN("metrics: the daemon's registry", the_registry_grows_with_the_command_table)
