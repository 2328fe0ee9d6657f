#include "daemon_private.h"

#include "evidenced/base/clock.h"

#include <errno.h>
#include <inttypes.h>

/* For one that wants to be told and does not listen: it will take this process for hung, and the log says why. */
static void check(const struct evd_daemon *daemon, bool told) {
    if (told) return;
    struct evd_log_field field = EVD_LOG_FIELD_TEXT("message", evd_text_from(strerrordesc_np(errno)));
    evd_log_event(daemon->log, EVD_LOG_WARN, "systemd-not-told", &field, 1);
}

void evd_daemon_tell_opening(const struct evd_daemon *daemon) {
    check(daemon, evd_systemd_tell("STATUS=Opening the store."));
}

void evd_daemon_tell_serving(const struct evd_daemon *daemon) {
    check(daemon, evd_systemd_tell("READY=1"));
}

/* In the store's own words: they are for the operator alone. */
static void log_not_ready(const struct evd_daemon *daemon, enum evd_outcome_code code) {
    const struct evd_log_field fields[] = {
        EVD_LOG_FIELD_TEXT("outcome", evd_text_from(evd_outcome_entry_of(code)->name)),
        EVD_LOG_FIELD_TEXT("message", evd_text_from(daemon->complaint)),
    };
    evd_log_event(daemon->log, EVD_LOG_WARN, "not-ready", fields, daemon->complaint[0] == '\0' ? 1 : 2);
}

/* Is there a reason that was not logged yet? The store may find it only when it has tried to open again. */
static bool hear_complaint(struct evd_daemon *daemon) {
    char complaint[EVD_STORE_COMPLAINT_BYTES];
    evd_store_complaint(daemon->store, complaint);
    if (complaint[0] == '\0' || strcmp(complaint, daemon->complaint) == 0) return false;
    memcpy(daemon->complaint, complaint, sizeof complaint);
    return true;
}

void evd_daemon_tell_readiness(struct evd_daemon *daemon, enum evd_outcome_code code) {
    if (daemon->stage != EVD_STAGE_SERVING) return;
    bool is_first = daemon->told == EVD_OUTCOME_COUNT, is_change = daemon->told != code;
    if (is_change) daemon->complaint[0] = '\0';
    bool is_news = code != EVD_OK && hear_complaint(daemon);
    if (code != EVD_OK && (is_change || is_news)) log_not_ready(daemon, code);
    if (!is_change) return;
    if (code == EVD_OK && !is_first) evd_log_event(daemon->log, EVD_LOG_INFO, "ready", NULL, 0);
    daemon->told = code;
    if (code == EVD_OK)
        check(daemon, evd_systemd_tell("STATUS=Serving."));
    else
        check(daemon, evd_systemd_tell("STATUS=Not ready: %s.", evd_outcome_entry_of(code)->name));
}

/* The instant is what systemd knows this reload from an earlier one by. */
void evd_daemon_tell_reloading(const struct evd_daemon *daemon) {
    int64_t now_us = evd_clock_monotonic_us(daemon->clock);
    check(daemon, evd_systemd_tell("RELOADING=1\nMONOTONIC_USEC=%" PRId64, now_us));
}

void evd_daemon_tell_stopping(const struct evd_daemon *daemon) {
    check(daemon, evd_systemd_tell("STOPPING=1\nSTATUS=Draining."));
}

void evd_daemon_tell_alive(const struct evd_daemon *daemon) {
    check(daemon, evd_systemd_tell("WATCHDOG=1"));
}
