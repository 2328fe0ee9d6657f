/*
 * Study locks, and `lock run`, which holds one for the life of a child process.
 */
#include "body.h"

#include "evidenced/base/clock.h"

#include <errno.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

enum {
    DEFAULT_LEASE_SECONDS = 15,
    DEFAULT_WAIT_SECONDS = 60,
    MAX_REQUEST_WAIT_MS = 20000,
    RETRY_MS = 250,
    KILL_AFTER_SECONDS = 5
};
enum { EXIT_CANNOT_RUN = 126, EXIT_NO_COMMAND = 127, EXIT_SIGNAL_BASE = 128 };

#define STUDY_OPTIONS (EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(STUDY))

static int64_t now_ms(void) {
    return evd_clock_monotonic_ms(evd_clock_system());
}

static json_int_t requested_lease_ms(const struct evd_ctl *ctl) {
    return (json_int_t)evd_ctl_number(ctl, EVD_CTL_OPTION_LEASE, DEFAULT_LEASE_SECONDS) * 1000;
}

/* The service queues the request for an even share of --wait, and the usual retries cover the rest. */
static enum evd_ctl_exit request_lock(struct evd_ctl *ctl, struct evd_ctl_answer *ret_response) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_ACQUIRE_LOCK, NULL, NULL);
    json_int_t wait_ms = (json_int_t)evd_ctl_number(ctl, EVD_CTL_OPTION_WAIT, DEFAULT_WAIT_SECONDS) * 1000;
    call.queued_ms = wait_ms / (1 + wait_ms / MAX_REQUEST_WAIT_MS);
    json_t *body = json_pack("{s:s, s:I, s:I}", "lockId", evd_ctl_key(ctl, NULL), "leaseMs", requested_lease_ms(ctl),
                             "waitMs", (json_int_t)call.queued_ms);
    return evd_ctl_send(ctl, &call, body, ret_response);
}

static enum evd_ctl_exit acquire(struct evd_ctl *ctl) {
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = request_lock(ctl, &response);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &response)) evd_ctl_print_line(evd_ctl_member(response.json, "token"));
    evd_ctl_answer_done(&response);
    return EVD_CTL_DONE;
}

const struct evd_ctl_verb evd_ctl_verb_lock_acquire = {
    .name = "lock acquire",
    .operands = "",
    .takes = EVD_CTL_CHANGING | STUDY_OPTIONS | EVD_CTL_TAKES(LEASE),
    .needs = STUDY_OPTIONS,
    .summary = "Lock a study and print the token.",
    .run = acquire,
};

static enum evd_ctl_exit send_token(struct evd_ctl *ctl, enum evd_ctl_path path) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, path, NULL, NULL);
    json_t *body = json_pack("{s:s}", "token", ctl->operands[0]);
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_LEASE))
        json_object_set_new(body, "leaseMs", json_integer(requested_lease_ms(ctl)));
    return evd_ctl_make(ctl, &call, body, ctl->operands[0]);
}

static enum evd_ctl_exit renew(struct evd_ctl *ctl) {
    return send_token(ctl, EVD_CTL_PATH_RENEW_LOCK);
}

const struct evd_ctl_verb evd_ctl_verb_lock_renew = {
    .name = "lock renew",
    .operands = "TOKEN",
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_READING | STUDY_OPTIONS | EVD_CTL_TAKES(LEASE),
    .needs = STUDY_OPTIONS,
    .summary = "Extend a lock's lease.",
    .run = renew,
};

static enum evd_ctl_exit release(struct evd_ctl *ctl) {
    return send_token(ctl, EVD_CTL_PATH_RELEASE_LOCK);
}

const struct evd_ctl_verb evd_ctl_verb_lock_release = {
    .name = "lock release",
    .operands = "TOKEN",
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_READING | STUDY_OPTIONS,
    .needs = STUDY_OPTIONS,
    .summary = "Release a lock; administrators may release anyone's.",
    .run = release,
};

static enum evd_ctl_exit show(struct evd_ctl *ctl) {
    return evd_ctl_show(ctl, EVD_CTL_PATH_GET_LOCK, NULL, NULL);
}

const struct evd_ctl_verb evd_ctl_verb_lock_show = {
    .name = "lock show",
    .operands = "",
    .takes = EVD_CTL_READING | STUDY_OPTIONS,
    .needs = STUDY_OPTIONS,
    .summary = "Show who holds a study's lock.",
    .run = show,
};

/* lock run. A timer signal stops the child when the lease ends, even while a renewal hangs. */

static volatile sig_atomic_t child, lock_lost;

static void on_signal(int number) {
    int saved = errno;
    if (child > 0) (void)kill(child, number != SIGALRM ? number : lock_lost ? SIGKILL : SIGTERM);
    if (number == SIGALRM) {
        lock_lost = 1;
        (void)alarm(KILL_AFTER_SECONDS);
    }
    errno = saved;
}

static void catch_signal(int number) {
    (void)sigaction(number, &(struct sigaction){.sa_handler = on_signal, .sa_flags = SA_RESTART}, NULL);
}

/* Returns the time until the next renewal. */
static int64_t start_lease(const struct evd_ctl_answer *response, int64_t from_ms) {
    int64_t left_ms = from_ms + json_integer_value(json_object_get(response->json, "leaseMs")) - now_ms();
    if (left_ms < 1) left_ms = 1;
    struct itimerval timer = {.it_value = {left_ms / 1000, left_ms % 1000 * 1000}};
    if (!lock_lost) (void)setitimer(ITIMER_REAL, &timer, NULL);
    return left_ms / 3;
}

static bool is_not_held(const struct evd_ctl_answer *response) {
    return strcmp(evd_ctl_member(response->json, "outcome"), "LockNotHeld") == 0;
}

static int64_t renew_once(struct evd_ctl *ctl, const struct evd_ctl_call *renewal) {
    struct evd_ctl_answer response;
    int64_t sent_ms = now_ms();
    evd_ctl_wire_ask(ctl->wire, renewal, &response);
    int64_t pause_ms = response.status == 200 && response.json != NULL ? start_lease(&response, sent_ms) : RETRY_MS;
    if (is_not_held(&response) && !lock_lost) on_signal(SIGALRM);
    evd_ctl_answer_done(&response);
    return pause_ms;
}

static _Noreturn void exec_command(struct evd_ctl *ctl, const char *token) {
    (void)prctl(PR_SET_PDEATHSIG, SIGTERM); /* nobody would renew the lease */
    (void)signal(SIGPIPE, SIG_DFL);
    if (setenv("EVIDENCED_LOCK_TOKEN", token, 1) == 0) (void)execvp(ctl->command[0], ctl->command);
    int error = errno;
    evd_ctl_complain(ctl, "%s cannot be run: %s.", ctl->command[0], strerrordesc_np(error));
    _exit(error == ENOENT ? EXIT_NO_COMMAND : EXIT_CANNOT_RUN);
}

/* Renews until the child ends. Returns its exit status as a shell would. */
static int supervise(struct evd_ctl *ctl, const struct evd_ctl_call *renewal, int64_t pause_ms) {
    sigset_t exited;
    int status = 0;
    (void)sigemptyset(&exited);
    (void)sigaddset(&exited, SIGCHLD);
    (void)sigprocmask(SIG_BLOCK, &exited, NULL);
    catch_signal(SIGINT);
    catch_signal(SIGTERM);
    while (waitpid(child, &status, WNOHANG) == 0) {
        struct timespec timeout = {pause_ms / 1000, pause_ms % 1000 * 1000000};
        if (sigtimedwait(&exited, NULL, &timeout) < 0) pause_ms = lock_lost ? RETRY_MS : renew_once(ctl, renewal);
    }
    child = 0;
    return WIFEXITED(status) ? WEXITSTATUS(status) : EXIT_SIGNAL_BASE + WTERMSIG(status);
}

static enum evd_ctl_exit run(struct evd_ctl *ctl) {
    struct evd_ctl_answer response;
    if (ctl->operand_count > 0 || ctl->command == NULL || ctl->command[0] == NULL)
        return evd_ctl_misuse(ctl, "`lock run` needs a command after --.");
    enum evd_ctl_exit status = request_lock(ctl, &response);
    if (status != EVD_CTL_DONE) return status;
    const char *token = evd_ctl_member(response.json, "token");
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_RENEW_LOCK, NULL, NULL);
    call.content_type = "application/json";
    call.body = evd_text_print(&ctl->arena, "{\"token\":\"%s\",\"ignoreRecall\":true}", token);
    call.silence_s = KILL_AFTER_SECONDS;
    (void)signal(SIGCHLD, SIG_DFL); /* if it was ignored, the exit status would be lost */
    catch_signal(SIGALRM);
    int64_t pause_ms = start_lease(&response, now_ms());
    child = fork();
    if (child == 0) exec_command(ctl, token);
    status = child < 0 ? EVD_CTL_FAIL(ctl, "The command cannot be started: %s.", strerrordesc_np(errno))
                       : (enum evd_ctl_exit)supervise(ctl, &call, pause_ms);
    (void)alarm(0);
    call.body = evd_text_print(&ctl->arena, "{\"token\":\"%s\"}", token);
    evd_ctl_answer_done(&response);
    call.path = evd_ctl_path(ctl, EVD_CTL_PATH_RELEASE_LOCK, NULL);
    evd_ctl_wire_ask(ctl->wire, &call, &response);
    if (lock_lost || is_not_held(&response)) {
        evd_ctl_complain(ctl, "The lock was lost while the command ran. %s", evd_ctl_member(response.json, "detail"));
        status = EVD_CTL_REFUSED;
    } else if (response.status != 200) {
        evd_ctl_complain(ctl, "The lock could not be released. It ends with its lease.");
    }
    evd_ctl_answer_done(&response);
    return status;
}

const struct evd_ctl_verb evd_ctl_verb_lock_run = {
    .name = "lock run",
    .operands = "-- COMMAND...",
    .most = EVD_CTL_OPERANDS - 2,
    .takes = EVD_CTL_ASKING | STUDY_OPTIONS | EVD_CTL_TAKES(LEASE),
    .needs = STUDY_OPTIONS,
    .summary = "Run a command while holding a study's lock, as flock does.",
    .details = "The lease is renewed until the command ends, and its exit status is passed on. The token is in "
               "EVIDENCED_LOCK_TOKEN. If the lock is lost, the command gets SIGTERM, then SIGKILL after 5 seconds, and "
               "the exit status is 3.",
    .example = "evidencectl lock run --study $STUDY -- ./extract-pdf",
    .run = run,
};
