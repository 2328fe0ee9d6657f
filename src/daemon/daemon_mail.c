/* The daemon's mailer: its options, log lines and metric. No address is ever logged. */
#include "daemon_private.h"

#include "evidenced/domain/people/notice.h"
#include "evidenced/effects/mailer.h"

enum { PASSWORD_BYTES = 4096 };

enum { REPLY_FIELDS = 3 };

/* Returns how many of the fields say something. */
static size_t describe_reply(enum evd_mail_result result, const struct evd_smtp_reply *reply,
                             struct evd_log_field ret_fields[REPLY_FIELDS]) {
    const struct evd_log_field fields[REPLY_FIELDS] = {
        EVD_LOG_FIELD_I64("smtp_status", reply->status), EVD_LOG_FIELD_TEXT("error", evd_text_from(reply->error)),
        EVD_LOG_FIELD_TEXT("explanation", evd_text_from(reply->explanation))};
    memcpy(ret_fields, fields, sizeof fields);
    if (result == EVD_MAIL_SENT) return 1;
    return reply->explanation[0] == '\0' ? REPLY_FIELDS - 1 : REPLY_FIELDS;
}

static void on_attempted(void *self, const struct evd_mail *mail, const struct evd_smtp_reply *reply) {
    enum { NOTICE_FIELDS = 3 };
    static const char *const events[EVD_MAIL_RESULT_COUNT] = {"mail-sent", "mail-failed", "mail-abandoned"};
    const struct evd_daemon *daemon = self;
    struct evd_log_field fields[NOTICE_FIELDS + REPLY_FIELDS] = {EVD_LOG_FIELD_UUID("project", mail->intent->project),
                                                                 EVD_LOG_FIELD_UUID("notice", mail->intent->base.id),
                                                                 EVD_LOG_FIELD_I64("attempt", mail->intent->attempts)};
    const size_t count = NOTICE_FIELDS + describe_reply(mail->result, reply, fields + NOTICE_FIELDS);
    evd_figures_mail(daemon->figures, mail->result);
    evd_log_event(daemon->log, mail->result == EVD_MAIL_SENT ? EVD_LOG_INFO : EVD_LOG_WARN, events[mail->result],
                  fields, count);
}

void evd_daemon_link_attempted(void *self, enum evd_mail_result result, const struct evd_smtp_reply *reply) {
    static const char *const events[EVD_MAIL_RESULT_COUNT] = {"link-mail-sent", "link-mail-deferred",
                                                              "link-mail-failed"};
    const struct evd_daemon *daemon = self;
    struct evd_log_field fields[REPLY_FIELDS];
    const size_t count = describe_reply(result, reply, fields);
    evd_figures_mail(daemon->figures, result);
    evd_log_event(daemon->log, result == EVD_MAIL_SENT ? EVD_LOG_INFO : EVD_LOG_WARN, events[result], fields, count);
}

static bool is_domain_name(const char *name) {
    size_t size = strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._");
    return size <= EVD_MAIL_ADDRESS_BYTES && name[size] == '\0';
}

/* Leaves the URL empty when the daemon does not know its address. False for an unusable console-url. */
static bool find_console(const struct evd_daemon *daemon, char url[EVD_CONSOLE_URL_BYTES + 1]) {
    enum { CONSOLE_ON }; /* the first word of the option */
    const char *given = evd_config_text(daemon->config, EVD_CONFIG_CONSOLE_URL).bytes;
    struct evd_text origin = evd_config_text(daemon->config, EVD_CONFIG_SIGN_IN_URL);
    bool is_public = origin.size_bytes > 0 && !evd_text_equal(origin, EVD_TEXT("loopback"));
    if (given[0] != '\0')
        return (strstr(given, "https://") == given || strstr(given, "http://") == given) &&
               strpbrk(given, "# ") == NULL &&
               snprintf(url, EVD_CONSOLE_URL_BYTES + 1, "%s", given) <= EVD_CONSOLE_URL_BYTES;
    if (is_public && evd_config_choice(daemon->config, EVD_CONFIG_CONSOLE) == CONSOLE_ON)
        (void)snprintf(url, EVD_CONSOLE_URL_BYTES + 1, EVD_TEXT_FMT "/app/", EVD_TEXT_ARG(origin));
    return true;
}

static bool read_password(const char *path, char ret_password[PASSWORD_BYTES]) {
    FILE *file = fopen(path, "re");
    if (file == NULL) return false;
    bool found = fgets(ret_password, PASSWORD_BYTES, file) != NULL;
    (void)fclose(file);
    // NOLINTNEXTLINE(clang-analyzer-security.ArrayBound): fgets terminates the text
    if (found) ret_password[strcspn(ret_password, "\r\n")] = '\0';
    return found;
}

bool evd_daemon_open_mailer(struct evd_daemon *daemon, char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    enum { STARTTLS, IMPLICIT_TLS, NO_TLS }; /* the words of smtp-tls */
    const struct evd_config *config = daemon->config;
    const char *server = evd_config_text(config, EVD_CONFIG_SMTP_SERVER).bytes;
    const char *password_file = evd_config_text(config, EVD_CONFIG_SMTP_PASSWORD_FILE).bytes;
    unsigned tls = evd_config_choice(config, EVD_CONFIG_SMTP_TLS);
    char password[PASSWORD_BYTES] = "", url[3 * EVD_MAIL_ADDRESS_BYTES];
    struct evd_mailer_options options = {.runtime = daemon->runtime,
                                         .clock = daemon->clock,
                                         .url = url,
                                         .from = evd_config_text(config, EVD_CONFIG_SMTP_FROM).bytes,
                                         .user = evd_config_text(config, EVD_CONFIG_SMTP_USER).bytes,
                                         .password = password,
                                         .ca_file = evd_config_text(config, EVD_CONFIG_SMTP_CA_FILE).bytes,
                                         .requires_tls = tls != NO_TLS,
                                         .attempted = on_attempted,
                                         .next_message = evd_daemon_next_link,
                                         .message_attempted = evd_daemon_link_attempted,
                                         .self = daemon};
    if (server[0] == '\0') return true;
    if (strpbrk(server, "/@?# ") != NULL || strchr(server, ':') == NULL || strlen(server) > EVD_MAIL_ADDRESS_BYTES)
        return evd_daemon_fail(ret_error, "smtp-server must be HOST:PORT, such as mail.example.org:587.");
    if (!evd_mail_address_is_valid(evd_text_from(options.from)))
        return evd_daemon_fail(ret_error, "smtp-from must be a plain address, such as reviews@example.org.");
    if ((options.user[0] == '\0') != (password_file[0] == '\0'))
        return evd_daemon_fail(ret_error, "smtp-user and smtp-password-file must be given together.");
    if (options.user[0] != '\0' && tls == NO_TLS)
        return evd_daemon_fail(ret_error, "smtp-user needs TLS, or the password would be sent unencrypted.");
    if (password_file[0] != '\0' && !read_password(password_file, password))
        return evd_daemon_fail(ret_error, "smtp-password-file %s is unreadable or empty.", password_file);
    if (!find_console(daemon, options.console_url))
        return evd_daemon_fail(ret_error, "console-url must be an http(s) URL of at most %d bytes, without a fragment.",
                               EVD_CONSOLE_URL_BYTES);
    const char *name = evd_config_text(config, EVD_CONFIG_SMTP_CLIENT_NAME).bytes;
    if (name[0] == '\0') name = options.from + strcspn(options.from, "@") + 1;
    if (!is_domain_name(name))
        return evd_daemon_fail(ret_error, "smtp-client-name must be a domain name, such as reviews.example.org.");
    /* libcurl takes the name for EHLO from the path. */
    (void)snprintf(url, sizeof url, "%s://%s/%s", tls == IMPLICIT_TLS ? "smtps" : "smtp", server, name);
    daemon->mailer = evd_mailer_open(&options);
    return daemon->mailer != NULL || evd_daemon_fail(ret_error, "The mail sender could not be started.");
}
