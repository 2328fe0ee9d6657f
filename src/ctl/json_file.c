#include "json_file.h"

#include "definition.h"
#include "file.h"

#include "evidenced/base/limits.h"

enum evd_ctl_exit evd_ctl_get(struct evd_ctl *ctl, enum evd_ctl_path path, const char *id,
                              enum evd_ctl_exit (*show)(struct evd_ctl *, json_t *)) {
    const struct evd_ctl_call call = evd_ctl_call_of(ctl, path, id, NULL);
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &response)) status = show(ctl, response.json);
    evd_ctl_answer_done(&response);
    return status;
}

enum evd_ctl_exit evd_ctl_print_file(struct evd_ctl *ctl, json_t *request) {
    int failed = json_dumpf(request, stdout, JSON_INDENT(2));
    json_decref(request);
    evd_ctl_print_line("");
    return failed != 0 ? EVD_CTL_FAIL(ctl, "The file could not be written.") : EVD_CTL_DONE;
}

enum evd_ctl_exit evd_ctl_post_file(struct evd_ctl *ctl, enum evd_ctl_path path, const char *id, const char *file) {
    struct evd_text text;
    enum evd_ctl_exit status = evd_ctl_file_read_json(ctl, file, EVD_LIMIT_COMMAND_BODY_BYTES, &text);
    return status == EVD_CTL_DONE
               ? evd_ctl_post(ctl, path, id, json_loadb(text.bytes, text.size_bytes, JSON_DECODE_ANY, NULL))
               : status;
}
