/* The PRISMA flow's memory, and damage to a frozen report or a version. */
#include "../support/behind.h"
#include "../support/imports.h"
#include "../support/review.h"

#include "evidenced/domain/flow/flow.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/version.h"

static struct house house;

START_TEST(a_flow_holds_one_page_of_records_at_a_time) {
    enum { STUDIES = 1500 };
    struct evd_command bounded = evd_command_get_flow;
    bounded.arena_bytes = EVD_MIB; /* less than all the studies and citations need */
    house_open(&house, 0);
    house_furnish(&house, 1, 2);
    free(review_studies(&house, STUDIES));
    struct reply reply = ask_ok(&house, &bounded, session_ids(&house), house.admin, evd_uuid_nil(), NULL);
    const json_t *databases =
        json_array_get(json_object_get(json_object_get(reply.body, "flow"), "counts"), EVD_FLOW_DATABASES);
    ck_assert_int_eq(json_integer_value(json_object_get(databases, "n")), STUDIES + 2); /* the fixture has two */
    reply_done(&reply);
    house_close(&house);
}
END_TEST

START_TEST(verify_finds_a_changed_count_and_a_changed_or_lost_study_list) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    house_open(&house, 0);
    house_furnish(&house, 1, 2);
    struct evd_ids ids = {.project = house.project};
    for (unsigned damage = 0; damage <= 3; damage++) {
        struct reply reply = ask_ok(&house, &evd_command_freeze_flow, ids, house.admin, command_id(5000 + damage),
                                    evd_text_print(&arena, "{\"name\":\"R%u\"}", damage).bytes);
        struct evd_flow_report *report = BEHIND_READ(&house, flow_report, imports_id(&reply, "id"), &arena);
        struct evd_flow_chunk *chunk =
            BEHIND_READ(&house, flow_chunk, evd_made_id("flowChunk", house.project, report->base.id, 0), &arena);
        report->flow->counts.items[0].n++;
        chunk->entries.size_bytes--;
        if (damage == 1) BEHIND_REPLACE(&house, flow_report, report);
        if (damage == 2) BEHIND_REPLACE(&house, flow_chunk, chunk);
        if (damage == 3) behind_lose(&house, EVD_IN_FLOW_CHUNK, chunk->base.id);
        struct streamed findings = ask_streamed(&house, &evd_command_verify_project, ids, house.admin, EVD_LIMIT_PAGE);
        ck_assert_int_eq(strstr(findings.bytes, text_of(&reply, "id")) != NULL, damage > 0);
        streamed_done(&findings);
        reply_done(&reply);
    }
    house_close(&house);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_version_whose_file_is_damaged_is_not_served_and_verify_finds_it) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    house_open(&house, 0);
    house_furnish(&house, 1, 2);
    struct evd_ids ids = {.project = house.project};
    for (unsigned damage = 0; damage <= 2; damage++) {
        struct reply reply = ask_ok(&house, &evd_command_save_version, ids, house.admin, command_id(5100 + damage),
                                    evd_text_print(&arena, "{\"name\":\"V%u\"}", damage).bytes);
        ids.version = imports_id(&reply, "id");
        struct evd_version_chunk *chunk =
            BEHIND_READ(&house, version_chunk,
                        evd_version_chunk_id(house.project, ids.version, EVD_TEXT(EVD_VERSION_CONTENT), 0), &arena);
        char *changed = evd_arena_copy(&arena, chunk->content.bytes, chunk->content.size_bytes);
        changed[0] = '[';
        chunk->content.bytes = changed;
        if (damage == 1) BEHIND_REPLACE(&house, version_chunk, chunk);
        if (damage == 2) behind_lose(&house, EVD_IN_VERSION_CHUNK, chunk->base.id);
        struct streamed content =
            ask_streamed(&house, &evd_command_export_version_content, ids, house.admin, EVD_LIMIT_PAGE);
        ck_assert_int_eq(content.code, damage > 0 ? EVD_STORE_IS_CORRUPT : EVD_OK);
        struct streamed findings = ask_streamed(&house, &evd_command_verify_project, ids, house.admin, EVD_LIMIT_PAGE);
        ck_assert_int_eq(strstr(findings.bytes, text_of(&reply, "id")) != NULL, damage > 0);
        streamed_done(&findings);
        streamed_done(&content);
        reply_done(&reply);
    }
    house_close(&house);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(external_steps_of_one_millisecond_are_exported_in_the_order_of_their_recording) {
    enum { STEPS = 9 };
    house_open(&house, 0);
    house_furnish(&house, 1, 2);
    const struct evd_ids ids = {.project = house.project};
    char text[64];
    house.clock.wall_ms++; /* past the stamps of the fixture */
    for (unsigned i = 0; i < STEPS; i++) {
        (void)snprintf(text, sizeof text, "{\"kind\":\"excluded\",\"count\":1,\"reason\":\"Reason %u\"}", i);
        struct reply reply =
            ask_ok(&house, &evd_command_record_external_step, ids, house.admin, command_id(5200 + i), text);
        reply_done(&reply);
    }
    struct streamed file = ask_streamed(&house, &evd_command_export_excluded_csv, ids, house.admin, EVD_LIMIT_PAGE);
    const char *rest = file.bytes;
    for (unsigned i = 0; i < STEPS; i++) {
        (void)snprintf(text, sizeof text, "Reason %u", i);
        rest = strstr(rest, text);
        ck_assert_msg(rest != NULL, "%s is out of order in\n%s", text, file.bytes);
    }
    streamed_done(&file);
    house_close(&house);
}
END_TEST

EVD_TEST_MAIN("commands: reports", a_flow_holds_one_page_of_records_at_a_time,
              verify_finds_a_changed_count_and_a_changed_or_lost_study_list,
              a_version_whose_file_is_damaged_is_not_served_and_verify_finds_it,
              external_steps_of_one_millisecond_are_exported_in_the_order_of_their_recording)
