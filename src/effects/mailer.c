#include "evidenced/effects/mailer.h"

#include "evidenced/base/array.h"
#include "evidenced/base/clock.h"
#include "evidenced/base/condition.h"
#include "evidenced/base/random.h"
#include "evidenced/domain/people/notice.h"
#include "evidenced/runtime/job.h"
#include "evidenced/runtime/runtime.h"

#include <curl/curl.h>
#include <openssl/evp.h>
#include <signal.h>
#include <stdatomic.h>
#include <time.h>

enum {
    POLL_MS = 1000,
    BODY_BYTES = sizeof((struct evd_message *)NULL)->body,
    MESSAGE_BYTES = 2048 + 2 * BODY_BYTES,
    BASE64_LINE_INPUT_BYTES = 57,
    MAX_DEFERRED = 256,
    FIRST_RETRY_MS = 1000,
    MAX_RETRY_MS = 120000,
    RETRY_PERIOD_MS = 25 * 60000, /* a mailed link lasts 30 minutes */
};

/* A message that is not stored. The times are monotonic. */
struct unstored {
    struct evd_message message;
    evd_uuid id;
    int64_t first_tried_ms, due_ms;
};

struct evd_mailer {
    struct evd_mailer_options options;
    CURL *curl;
    pthread_t thread;
    pthread_mutex_t mutex;
    pthread_cond_t changed;
    bool call_done;
    atomic_bool stopping;
    size_t deferred_count;
    struct unstored deferred[MAX_DEFERRED]; /* only the mailer's thread uses these */
};

static void format_body(const struct evd_mail *mail, const char *console_url, char ret_body[BODY_BYTES]) {
    const struct evd_notice_content *content = mail->intent->content;
    char study[EVD_UUID_TEXT_BYTES + 1] = "", project[EVD_UUID_TEXT_BYTES + 1];
    char link[EVD_CONSOLE_URL_BYTES + EVD_UUID_TEXT_BYTES + sizeof "\r\n#/projects//inbox\r\n"] = "";
    if (!evd_uuid_is_nil(content->study)) evd_uuid_format(content->study, study);
    evd_uuid_format(mail->intent->project, project);
    if (console_url[0] != '\0')
        (void)snprintf(link, sizeof link, "\r\n%s#/projects/%s/inbox\r\n", console_url, project);
    (void)snprintf(ret_body, BODY_BYTES,
                   "%s.\r\n\r\nProject: %.*s%s%s\r\n\r\nThe details are in your inbox in the review "
                   "application, where you can also turn these messages off.\r\n%s",
                   evd_notice_message(content), (int)mail->project_name.size_bytes, mail->project_name.bytes,
                   study[0] == '\0' ? "" : "\r\nStudy: ", study, link);
}

/* User text occurs only in the base64 body. A repeated delivery has the same Message-ID. */
static size_t format_message(const struct evd_mailer_options *options, const struct evd_message *message,
                             evd_uuid message_id, char ret_message[MESSAGE_BYTES]) {
    char id[EVD_UUID_TEXT_BYTES + 1], date[sizeof "Mon, 01 Jan 2000 00:00:00 +0000"];
    const char *body = message->body;
    time_t now = (time_t)(evd_clock_wall_ms(options->clock) / 1000);
    struct tm utc;
    (void)strftime(date, sizeof date, "%a, %d %b %Y %H:%M:%S +0000", gmtime_r(&now, &utc));
    evd_uuid_format(message_id, id);
    size_t size =
        (size_t)snprintf(ret_message, MESSAGE_BYTES,
                         "Date: %s\r\nFrom: %s\r\nTo: %s\r\nSubject: %s\r\nMessage-ID: <%s%s>\r\n"
                         "Auto-Submitted: auto-generated\r\nMIME-Version: 1.0\r\n"
                         "Content-Type: text/plain; charset=utf-8\r\nContent-Transfer-Encoding: base64\r\n\r\n",
                         date, options->from, message->address, message->subject, id, strchr(options->from, '@'));
    for (size_t at = 0, body_bytes = strlen(body); at < body_bytes; at += BASE64_LINE_INPUT_BYTES) {
        size_t bytes = body_bytes - at < BASE64_LINE_INPUT_BYTES ? body_bytes - at : BASE64_LINE_INPUT_BYTES;
        size += (size_t)EVP_EncodeBlock((uint8_t *)ret_message + size, (const uint8_t *)body + at, (int)bytes);
        ret_message[size++] = '\r';
        ret_message[size++] = '\n';
    }
    return size;
}

/* The text of the server's refusals in one attempt. */
struct refusal {
    char text[2 * EVD_SMTP_EXPLANATION_BYTES];
    size_t size_bytes;
};

/* libcurl passes each line of a reply as a header, such as "550-5.1.1 No such user". */
static size_t on_reply_line(char *line, size_t size, size_t count, void *self) {
    enum { STATUS_BYTES = 4 };
    struct refusal *refusal = self;
    const size_t line_bytes = size * count;
    if (line_bytes <= STATUS_BYTES || (line[0] != '4' && line[0] != '5')) return line_bytes;
    const size_t text_bytes = line_bytes - STATUS_BYTES;
    /* Only whole lines, because a cut address could escape redaction. Their line ends separate them. */
    if (text_bytes > sizeof refusal->text - refusal->size_bytes) return line_bytes;
    memcpy(refusal->text + refusal->size_bytes, line + STATUS_BYTES, text_bytes);
    refusal->size_bytes += text_bytes;
    return line_bytes;
}

static CURLcode transfer(const struct evd_mailer *mailer, const struct evd_message *message, evd_uuid id,
                         struct refusal *ret_refusal) {
    char text[MESSAGE_BYTES];
    FILE *input = fmemopen(text, format_message(&mailer->options, message, id, text), "r");
    if (input == NULL) return CURLE_OUT_OF_MEMORY;
    struct curl_slist *recipients = curl_slist_append(NULL, message->address);
    (void)curl_easy_setopt(mailer->curl, CURLOPT_MAIL_RCPT, recipients);
    (void)curl_easy_setopt(mailer->curl, CURLOPT_READDATA, input);
    (void)curl_easy_setopt(mailer->curl, CURLOPT_HEADERFUNCTION, on_reply_line);
    (void)curl_easy_setopt(mailer->curl, CURLOPT_HEADERDATA, ret_refusal);
    CURLcode code = recipients == NULL ? CURLE_OUT_OF_MEMORY : curl_easy_perform(mailer->curl);
    (void)curl_easy_setopt(mailer->curl, CURLOPT_HEADERFUNCTION, NULL);
    (void)curl_easy_setopt(mailer->curl, CURLOPT_HEADERDATA, NULL);
    curl_slist_free_all(recipients);
    (void)fclose(input);
    return code;
}

/* A 5xx reply is final (RFC 5321 §4.2.1). One about TLS or the login is not: the operator can fix the options. */
static enum evd_mail_result result_of(CURLcode code, long status) {
    enum { PERMANENT_CLASS = 5, AUTHENTICATION_REQUIRED = 530 };
    if (code == CURLE_OK) return EVD_MAIL_SENT;
    if (code == CURLE_LOGIN_DENIED || code == CURLE_USE_SSL_FAILED || status == AUTHENTICATION_REQUIRED)
        return EVD_MAIL_FAILED;
    return status / 100 == PERMANENT_CLASS ? EVD_MAIL_ABANDONED : EVD_MAIL_FAILED;
}

static enum evd_mail_result send_message(const struct evd_mailer *mailer, const struct evd_message *message,
                                         evd_uuid id, struct evd_smtp_reply *ret_reply) {
    struct refusal refusal = {};
    CURLcode code = transfer(mailer, message, id, &refusal);
    *ret_reply = (struct evd_smtp_reply){.error = curl_easy_strerror(code)};
    (void)curl_easy_getinfo(mailer->curl, CURLINFO_RESPONSE_CODE, &ret_reply->status);
    evd_mail_reply_redact((struct evd_text){refusal.text, refusal.size_bytes}, evd_text_from(message->address),
                          sizeof ret_reply->explanation, ret_reply->explanation);
    return result_of(code, ret_reply->status);
}

static enum evd_mail_result send_mail(const struct evd_mailer *mailer, const struct evd_mail *mail,
                                      struct evd_smtp_reply *ret_reply) {
    struct evd_message message = {.subject = evd_notice_message(mail->intent->content)};
    (void)snprintf(message.address, sizeof message.address, EVD_TEXT_FMT, EVD_TEXT_ARG(mail->address));
    format_body(mail, mailer->options.console_url, message.body);
    return send_message(mailer, &message, mail->intent->base.id, ret_reply);
}

static void on_call_done(struct evd_call *call) {
    struct evd_mailer *mailer = call->owner;
    (void)pthread_mutex_lock(&mailer->mutex);
    mailer->call_done = true;
    (void)pthread_cond_signal(&mailer->changed);
    (void)pthread_mutex_unlock(&mailer->mutex);
}

/* The caller releases the attempt's arena. */
static bool run_call(struct evd_mailer *mailer, struct evd_call *call) {
    call->is_background = true;
    call->deadline_ms = evd_clock_monotonic_ms(mailer->options.clock) + EVD_LIMIT_DEADLINE_MS;
    call->done = on_call_done;
    call->owner = mailer;
    evd_arena_init(&call->attempt_arena, EVD_LIMIT_CALL_ARENA_BYTES);
    evd_runtime_run(mailer->options.runtime, call);
    (void)pthread_mutex_lock(&mailer->mutex);
    while (!mailer->call_done)
        (void)pthread_cond_wait(&mailer->changed, &mailer->mutex);
    mailer->call_done = false;
    (void)pthread_mutex_unlock(&mailer->mutex);
    return call->outcome.code == EVD_OK;
}

/* Waiting as long again as it has waited so far doubles the delay. False when the message must be given up. */
static bool defer(struct evd_mailer *mailer, struct unstored *mail) {
    int64_t now_ms = evd_clock_monotonic_ms(mailer->options.clock), age_ms = now_ms - mail->first_tried_ms;
    if (age_ms >= RETRY_PERIOD_MS || mailer->deferred_count == MAX_DEFERRED) return false;
    mail->due_ms = now_ms + FIRST_RETRY_MS + (age_ms < MAX_RETRY_MS ? age_ms : MAX_RETRY_MS);
    mailer->deferred[mailer->deferred_count++] = *mail;
    return true;
}

/* New messages come first, so that one mailbox that is full delays no other. */
static bool take_unstored(struct evd_mailer *mailer, struct unstored *ret_mail) {
    const struct evd_mailer_options *options = &mailer->options;
    int64_t now_ms = evd_clock_monotonic_ms(options->clock);
    if (options->next_message != NULL && options->next_message(options->self, &ret_mail->message)) {
        ret_mail->id = evd_uuid_random(evd_random_system());
        ret_mail->first_tried_ms = ret_mail->due_ms = now_ms;
        return true;
    }
    for (size_t i = 0; i < mailer->deferred_count; i++) {
        struct unstored *mail = &mailer->deferred[i];
        if (mail->due_ms > now_ms) continue;
        *ret_mail = *mail;
        mailer->deferred_count--;
        memmove(mail, mail + 1, (mailer->deferred_count - i) * sizeof *mail);
        explicit_bzero(&mailer->deferred[mailer->deferred_count], sizeof *mail);
        return true;
    }
    return false;
}

static bool send_unstored(struct evd_mailer *mailer) {
    struct unstored mail;
    struct evd_smtp_reply reply;
    if (!take_unstored(mailer, &mail)) return false;
    enum evd_mail_result result = send_message(mailer, &mail.message, mail.id, &reply);
    if (result == EVD_MAIL_FAILED && !defer(mailer, &mail)) result = EVD_MAIL_ABANDONED;
    explicit_bzero(&mail, sizeof mail);
    mailer->options.message_attempted(mailer->options.self, result, &reply);
    return true;
}

static void deliver(struct evd_mailer *mailer, struct evd_mail *mail, struct evd_arena *arena) {
    struct evd_call settle = {.command = &evd_settle_mail, .arena = arena, .request = mail};
    struct evd_smtp_reply reply;
    mail->result = send_mail(mailer, mail, &reply);
    (void)run_call(mailer, &settle); /* if this fails, the lease expires and the mail is sent again */
    evd_arena_done(&settle.attempt_arena);
    mailer->options.attempted(mailer->options.self, mail, &reply);
}

static bool dispatch_one(struct evd_mailer *mailer, struct evd_job_run *run) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
    struct evd_call lease = {.command = &evd_lease_mail, .arena = &arena, .request = run};
    struct evd_mail *mail = run_call(mailer, &lease) ? lease.state : NULL;
    bool found = mail != NULL && mail->intent != NULL;
    if (found && mail->address.size_bytes > 0) deliver(mailer, mail, &arena);
    evd_arena_done(&lease.attempt_arena);
    evd_arena_done(&arena);
    return found || evd_job_run_skip(run, lease.outcome.code);
}

static void *run_thread(void *self) {
    struct evd_mailer *mailer = self;
    struct evd_job_run run = {0};
    sigset_t all;
    (void)sigfillset(&all);
    (void)pthread_sigmask(SIG_BLOCK, &all, NULL);
    while (!atomic_load(&mailer->stopping)) {
        if (send_unstored(mailer) || dispatch_one(mailer, &run)) continue;
        run.skipped = 0;
        (void)pthread_mutex_lock(&mailer->mutex);
        if (!atomic_load(&mailer->stopping)) evd_condition_wait(&mailer->changed, &mailer->mutex, POLL_MS);
        (void)pthread_mutex_unlock(&mailer->mutex);
    }
    return NULL;
}

static int on_progress(void *self, curl_off_t to_receive, curl_off_t received, curl_off_t to_send, curl_off_t sent) {
    struct evd_mailer *mailer = self;
    (void)to_receive, (void)received, (void)to_send, (void)sent;
    return atomic_load(&mailer->stopping);
}

static bool configure(struct evd_mailer *mailer) {
    const struct evd_mailer_options *options = &mailer->options;
    const struct {
        CURLoption option;
        const char *value;
    } strings[] = {{CURLOPT_URL, options->url},        {CURLOPT_MAIL_FROM, options->from},
                   {CURLOPT_USERNAME, options->user},  {CURLOPT_PASSWORD, options->password},
                   {CURLOPT_CAINFO, options->ca_file}, {CURLOPT_NOPROXY, "*"}};
    CURL *curl = mailer->curl;
    for (size_t i = 0; i < EVD_COUNT_OF(strings); i++)
        if (strings[i].value[0] != '\0' && curl_easy_setopt(curl, strings[i].option, strings[i].value) != CURLE_OK)
            return false;
    /* Otherwise the system's directory is trusted too. */
    if (options->ca_file[0] != '\0') (void)curl_easy_setopt(curl, CURLOPT_CAPATH, NULL);
    (void)curl_easy_setopt(curl, CURLOPT_UPLOAD, 1L);
    (void)curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    (void)curl_easy_setopt(curl, CURLOPT_FORBID_REUSE, 1L); /* closing an idle connection could delay shutdown */
    (void)curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, (long)EVD_MAIL_LEASE_MS / 2);
    (void)curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
    (void)curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, on_progress);
    (void)curl_easy_setopt(curl, CURLOPT_XFERINFODATA, mailer);
    return !options->requires_tls || curl_easy_setopt(curl, CURLOPT_USE_SSL, (long)CURLUSESSL_ALL) == CURLE_OK;
}

static void release(struct evd_mailer *mailer) {
    curl_easy_cleanup(mailer->curl);
    (void)pthread_cond_destroy(&mailer->changed);
    (void)pthread_mutex_destroy(&mailer->mutex);
    free(mailer);
}

struct evd_mailer *evd_mailer_open(const struct evd_mailer_options *options) {
    if (curl_global_init(CURL_GLOBAL_DEFAULT) != CURLE_OK) return NULL;
    struct evd_mailer *mailer = calloc(1, sizeof *mailer);
    if (mailer == NULL) return NULL;
    mailer->options = *options;
    mailer->curl = curl_easy_init();
    (void)pthread_mutex_init(&mailer->mutex, NULL);
    evd_condition_init(&mailer->changed);
    if (mailer->curl != NULL && configure(mailer) && pthread_create(&mailer->thread, NULL, run_thread, mailer) == 0)
        return mailer;
    release(mailer);
    return NULL;
}

void evd_mailer_close(struct evd_mailer *mailer) {
    if (mailer == NULL) return;
    (void)pthread_mutex_lock(&mailer->mutex);
    atomic_store(&mailer->stopping, true);
    (void)pthread_cond_signal(&mailer->changed);
    (void)pthread_mutex_unlock(&mailer->mutex);
    (void)pthread_join(mailer->thread, NULL);
    release(mailer);
}
