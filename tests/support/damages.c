#include "damages.h"

#include "behind.h"

#include "evidenced/domain/references/study_identity.h"
#include "evidenced/domain/sessions/head_page.h"
#include "evidenced/domain/sessions/pins.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/level.h"

static struct damaged damaged;

void damages_on(const struct damaged *given) {
    damaged = *given;
}

static evd_uuid session_of(evd_uuid version) {
    return BEHIND_READ(damaged.house, form_session_version, version, damaged.arena)->session;
}

/* The revision of that question that a version pins. */
static struct evd_annotation_revision *revision_of(evd_uuid version, const char *question) {
    struct evd_pins pins;
    ck_assert(evd_pins_unpack(BEHIND_READ(damaged.house, pin_map, version, damaged.arena)->pins, &pins));
    for (size_t i = 0; i < pins.count; i++) {
        struct evd_annotation_revision *revision =
            BEHIND_READ(damaged.house, annotation_revision, pins.items[i].revision, damaged.arena);
        if (revision != NULL && evd_text_equal(revision->question, evd_text_from(question))) return revision;
    }
    ck_abort_msg("no %s", question);
}

#define CHANGE(T, of, statement)                                                                                       \
    do {                                                                                                               \
        struct evd_##T *record = BEHIND_READ(damaged.house, T, (of), damaged.arena);                                   \
        ck_assert_ptr_nonnull(record);                                                                                 \
        statement;                                                                                                     \
        BEHIND_REPLACE(damaged.house, T, record);                                                                      \
    } while (0)

static void another_question(void) {
    CHANGE(form_version, damaged.house->form_version,
           record->questions.items[1].label = EVD_TEXT("not what was published"));
}

/* It has an effect only before the activation. */
static void unblinded_alone(void) {
    house_restart_at_level(damaged.house, EVD_LEVEL_SAFE_DEFAULTS - 1);
    CHANGE(membership, evd_membership_id(damaged.house->project, damaged.house->admin), record->is_strict = false);
}

static void no_form_version(void) {
    behind_lose(damaged.house, EVD_IN_FORM_VERSION, damaged.house->form_version);
}

static void unbound_stage(void) {
    CHANGE(settings_version, evd_settings_version_id(damaged.house->project, damaged.house->stage, 1),
           record->form = person(1));
}

static void unbound_form(void) {
    CHANGE(form, damaged.house->form, record->bound_stages.count = 0);
}

static void no_grade_set(void) {
    struct evd_grade_head head = {.base = {.id = damaged.house->project, .project_id = damaged.house->project},
                                  .seq = 1};
    BEHIND_INSERT(damaged.house, grade_head, &head);
}

static void no_synthesis_set(void) {
    struct evd_synthesis_head head = {.base = {.id = damaged.house->project, .project_id = damaged.house->project},
                                      .seq = 1};
    BEHIND_INSERT(damaged.house, synthesis_head, &head);
}

static void figure_counted_but_not_stored(void) {
    struct evd_synthesis_head head = {.base = {.id = damaged.house->project, .project_id = damaged.house->project},
                                      .figure_count = 1};
    BEHIND_INSERT(damaged.house, synthesis_head, &head);
}

static void no_analysis_plan(void) {
    struct evd_analysis_head head = {.base = {.id = damaged.house->project, .project_id = damaged.house->project},
                                     .seq = 1};
    BEHIND_INSERT(damaged.house, analysis_head, &head);
}

static void no_protocol_entry(void) {
    struct evd_protocol_subject subject = {.id = damaged.house->project, .seq = 1};
    struct evd_protocol_head head = {.base = {.id = damaged.house->project, .project_id = damaged.house->project},
                                     .subjects = {&subject, 1}};
    BEHIND_INSERT(damaged.house, protocol_head, &head);
}

static void no_settings(void) {
    behind_lose(damaged.house, EVD_IN_SETTINGS_VERSION,
                evd_settings_version_id(damaged.house->project, damaged.house->stage, 1));
}

evd_uuid damages_identity_of(evd_uuid study) {
    return evd_study_identity_id(damaged.house->project, EVD_IDENTITY_CUSTOM,
                                 BEHIND_READ(damaged.house, study, study, damaged.arena)->custom_id);
}

static void no_identity(void) {
    behind_lose(damaged.house, EVD_IN_STUDY_IDENTITY, damages_identity_of(damaged.studies[3]));
}

static void identity_of_another(void) {
    CHANGE(study_identity, damages_identity_of(damaged.studies[3]), record->study = damaged.studies[2]);
}

static void identity_left_behind(void) {
    CHANGE(study, damaged.studies[3], record->custom_id = (struct evd_text){0});
}

static void identity_of_a_removed_study(void) {
    struct evd_study_removal removal = {.operation = person(9), .at = 1};
    CHANGE(study, damaged.studies[3], record->removed = &removal; record->random_key = 0);
}

static void summary_counts_more(void) {
    CHANGE(study, damaged.studies[0], record->summary->forms.items[0].places++);
}

static void summary_without_a_member(void) {
    CHANGE(study, damaged.studies[0], record->summary->forms.items[0].members.count = 1);
}

static void summary_with_a_stranger(void) {
    struct evd_study *study = BEHIND_READ(damaged.house, study, damaged.studies[4], damaged.arena);
    struct evd_form_summary *entry = &study->summary->forms.items[0];
    struct evd_summary_member *members = EVD_NEW_ARRAY(damaged.arena, struct evd_summary_member, 2);
    members[0] = members[1] = entry->members.items[0];
    members[1].reviewer = person(44);
    entry->members.items = members;
    entry->members.count = 2;
    BEHIND_REPLACE(damaged.house, study, study);
}

static void no_summary(void) {
    CHANGE(study, damaged.studies[0], record->summary = NULL);
}

static void projection_says_more(void) {
    CHANGE(study, damaged.studies[0], record->summary->stages.items[0].completed++);
}

static void head_of_an_old_version(void) {
    CHANGE(form_session, session_of(damaged.second), record->current_version = damaged.first);
}

static void no_version(void) {
    behind_lose(damaged.house, EVD_IN_FORM_SESSION_VERSION, damaged.other);
}

static void another_form_version(void) {
    CHANGE(form_session, session_of(damaged.second), record->pinned_form_version = 7);
}

static void another_sought_version(void) {
    CHANGE(form_session, session_of(damaged.second), record->sought_seq = 1);
}

static void no_draft(void) {
    behind_lose(damaged.house, EVD_IN_SESSION_DRAFT, session_of(damaged.other));
}

static void draft_of_no_version(void) {
    CHANGE(session_draft, session_of(damaged.other), record->base_version = person(3));
}

static void draft_of_another_session(void) {
    CHANGE(session_draft, session_of(damaged.other), record->base_version = damaged.second);
}

static void version_without_base(void) {
    CHANGE(form_session_version, damaged.second, record->base_version = evd_uuid_nil());
}

static void no_base(void) {
    behind_lose(damaged.house, EVD_IN_FORM_SESSION_VERSION, damaged.first);
}

static void version_of_another_author(void) {
    CHANGE(form_session_version, damaged.second, record->author = person(7));
}

static void version_ahead_of_its_head(void) {
    CHANGE(form_session, session_of(damaged.second), record->version_seq = 1; record->current_version = damaged.first);
}

static void version_of_an_unpublished_form(void) {
    CHANGE(form_session_version, damaged.second, record->form_version_seq = 2);
}

static void no_ledger(void) {
    behind_lose(
        damaged.house, EVD_IN_COMMAND_LEDGER,
        evd_ledger_id(damaged.house->project,
                      BEHIND_READ(damaged.house, form_session_version, damaged.second, damaged.arena)->command_id));
}

static void another_command(void) {
    evd_uuid id = BEHIND_READ(damaged.house, form_session_version, damaged.second, damaged.arena)->command_id;
    CHANGE(command_ledger, evd_ledger_id(damaged.house->project, id), record->command_id = person(4));
}

static void no_pins(void) {
    behind_lose(damaged.house, EVD_IN_PIN_MAP, damaged.second);
}

static void fewer_pins(void) {
    CHANGE(pin_map, damaged.second, record->pins.size_bytes -= sizeof(struct evd_pin));
}

static void half_a_pin(void) {
    CHANGE(pin_map, damaged.second, record->pins.size_bytes -= 5);
}

static void no_revision(void) {
    behind_lose(damaged.house, EVD_IN_ANNOTATION_REVISION, revision_of(damaged.second, "n")->base.id);
}

static void no_pack(void) {
    behind_lose(damaged.house, EVD_IN_REVISION_PACK, evd_revision_pack_id(damaged.second, 0));
}

static void pack_not_counted(void) {
    CHANGE(form_session_version, damaged.second, record->pack_count = 0);
}

static void pin_without_pack_number(void) {
    CHANGE(pin_map, damaged.second, record->pack_numbers.size_bytes -= sizeof(uint16_t));
}

/* Of the answer that the second version keeps. */
static void kept_pin_in_another_pack(void) {
    evd_uuid second = evd_revision_pack_id(damaged.second, 0), packs[] = {second, second};
    CHANGE(pin_map, damaged.second, record->pack_ids.bytes = (const char *)packs);
}

static void move_heads(enum head_layout layout) {
    const struct evd_form_session_version *version =
        BEHIND_READ(damaged.house, form_session_version, damaged.second, damaged.arena);
    behind_move_heads(damaged.house, version->study, version->author, layout);
}

static evd_uuid first_page(void) {
    const struct evd_form_session_version *version =
        BEHIND_READ(damaged.house, form_session_version, damaged.second, damaged.arena);
    return evd_first_head_page_id(damaged.house->project, version->study, version->author);
}

static struct evd_answer_head paged_head(void) {
    struct evd_answer_head head;
    ck_assert(evd_head_entries_find(BEHIND_READ(damaged.house, head_page, first_page(), damaged.arena)->heads,
                                    revision_of(damaged.second, "n")->head, &head));
    return head;
}

static void replace_paged_head(struct evd_answer_head head) {
    struct evd_text entry = evd_head_entries_of(&head, 1, damaged.arena);
    CHANGE(head_page, first_page(), record->heads = evd_head_entries_merge(record->heads, entry, damaged.arena));
}

static void head_without_pack(void) {
    struct evd_answer_head head = paged_head();
    head.pack = evd_uuid_nil();
    replace_paged_head(head);
}

static void previous_without_pack(void) {
    CHANGE(annotation_revision, revision_of(damaged.second, "n")->base.id, record->previous_pack = evd_uuid_nil());
}

static void another_value(void) {
    CHANGE(annotation_revision, revision_of(damaged.second, "n")->base.id, record->value.integer = 3);
}

static void another_place(void) {
    CHANGE(annotation_revision, revision_of(damaged.second, "n")->base.id, record->question = EVD_TEXT("extra"));
}

static void no_previous(void) {
    CHANGE(annotation_revision, revision_of(damaged.second, "n")->base.id, record->previous = evd_uuid_nil());
}

static void no_head(void) {
    move_heads(HEAD_LAYOUT_SEPARATE);
    behind_lose(damaged.house, EVD_IN_ANNOTATION_HEAD, revision_of(damaged.second, "n")->head);
}

static void no_first_page(void) {
    behind_lose(damaged.house, EVD_IN_HEAD_PAGE, first_page());
}

static void no_overflow_page(void) {
    unsigned number = evd_head_overflow_page(revision_of(damaged.second, "n")->head);
    move_heads(HEAD_LAYOUT_OVERFLOW);
    behind_lose(damaged.house, EVD_IN_HEAD_PAGE, evd_overflow_head_page_id(first_page(), number));
}

static void half_a_head(void) {
    CHANGE(head_page, first_page(), record->heads.size_bytes -= 5);
}

static void head_of_an_old_revision(void) {
    struct evd_annotation_revision *revision = revision_of(damaged.second, "n");
    struct evd_answer_head head = paged_head();
    head.current_revision = revision->previous;
    head.pack = revision->previous_pack;
    replace_paged_head(head);
}

static void head_with_another_digest(void) {
    struct evd_answer_head head = paged_head();
    head.digest[0]++;
    replace_paged_head(head);
}

static void page_of_another_author(void) {
    CHANGE(head_page, first_page(), record->author = person(8));
}

static void head_of_another_author(void) {
    move_heads(HEAD_LAYOUT_SEPARATE);
    CHANGE(annotation_head, revision_of(damaged.second, "n")->head, record->author = person(8));
}

static void version_before_its_base(void) {
    evd_stamp stamp = BEHIND_READ(damaged.house, form_session_version, damaged.first, damaged.arena)->base.stamp;
    CHANGE(form_session_version, damaged.second, record->base.stamp = stamp - 1);
}

static void two_versions_at_once(void) {
    evd_stamp stamp = BEHIND_READ(damaged.house, form_session_version, damaged.first, damaged.arena)->base.stamp;
    CHANGE(form_session_version, damaged.other, record->base.stamp = stamp);
}

static void study_before_its_version(void) {
    CHANGE(study, damaged.studies[0], record->base.stamp = 1);
}

static void revision_after_its_version(void) {
    CHANGE(annotation_revision, revision_of(damaged.second, "n")->base.id, record->base.stamp += 1000);
}

static void revision_before_its_previous(void) {
    CHANGE(annotation_revision, revision_of(damaged.second, "n")->base.id, record->base.stamp = 1);
}

static void head_before_its_revision(void) {
    CHANGE(head_page, first_page(), record->base.stamp = 1);
}

static void ledger_at_another_time(void) {
    evd_uuid id = BEHIND_READ(damaged.house, form_session_version, damaged.second, damaged.arena)->command_id;
    CHANGE(command_ledger, evd_ledger_id(damaged.house->project, id), record->base.stamp++);
}

static void insert_exposure(evd_uuid session, evd_uuid revision) {
    struct evd_exposure exposure = {.base.id = evd_exposure_id(damaged.second, revision),
                                    .session = session,
                                    .version_id = damaged.second,
                                    .version_seq = 2,
                                    .revision = revision,
                                    .pack = behind_pack_of(damaged.house, revision, damaged.arena)};
    BEHIND_INSERT(damaged.house, exposure, &exposure);
}

static void exposure_of_no_revision(void) {
    insert_exposure(session_of(damaged.second), person(5));
}

static void exposure_of_another_session(void) {
    insert_exposure(session_of(damaged.other), revision_of(damaged.other, "design")->base.id);
}

static void insert_operation(enum evd_operation_status status, evd_uuid command) {
    struct evd_operation operation = {.base.id = person(50),
                                      .kind = evd_name_of(EVD_OPERATION_IMPORT),
                                      .status = evd_name_of(status),
                                      .phase = evd_name_of(EVD_PHASE_SETTLED),
                                      .command_id = command,
                                      .requested_at = 1,
                                      .generation = 1};
    BEHIND_INSERT(damaged.house, operation, &operation);
}

static void insert_open_operation(void) {
    struct evd_open_operation open = {
        .base.id = person(50), .operation = person(50), .project = damaged.house->project};
    BEHIND_INSERT(damaged.house, open_operation, &open);
}

static void operation_of_no_command(void) {
    insert_operation(EVD_OPERATION_SUCCEEDED, person(51));
}

static evd_uuid some_command(void) {
    return BEHIND_READ(damaged.house, form_session_version, damaged.second, damaged.arena)->command_id;
}

static void running_and_not_open(void) {
    insert_operation(EVD_OPERATION_RUNNING, some_command());
}

static void settled_and_open(void) {
    insert_operation(EVD_OPERATION_SUCCEEDED, some_command());
    insert_open_operation();
}

static void unswept_summary(void) {
    CHANGE(form, damaged.house->form, record->policy_generation++);
}

static void insert_notice(evd_uuid subject, evd_uuid study) {
    struct evd_notice_content content = {.kind = evd_name_of(EVD_NOTICE_ASSIGNED), .subject = subject, .study = study};
    struct evd_inbox_item item = {.base.id = person(50), .recipient = person(1), .at = 1, .content = &content};
    BEHIND_INSERT(damaged.house, inbox_item, &item);
}

static void notice_of_no_form(void) {
    insert_notice(person(51), damaged.studies[0]);
}

static void notice_of_no_study(void) {
    insert_notice(damaged.house->form, person(51));
}

static void overdue_intent(void) {
    struct evd_intent intent = {
        .base.id = person(50), .project = damaged.house->project, .queue = evd_name_of(EVD_INTENT_MAIL), .due_at = 1};
    BEHIND_INSERT(damaged.house, intent, &intent);
}

static void overdue_operation(void) {
    running_and_not_open();
    insert_open_operation();
}

static void overdue_fence(void) {
    static struct evd_fence fence = {.expires_at = 1};
    CHANGE(stage, damaged.house->stage, record->fence = &fence);
}

static void overdue_claim(void) {
    CHANGE(study, damaged.studies[0], record->summary->first_expiry = 1);
}

static void overdue_assignment(void) {
    struct evd_task_entry task = {.base.id = person(50), .due_at = 1};
    BEHIND_INSERT(damaged.house, task_entry, &task);
}

const struct damage damages[] = {
    {"another question", another_question, "formVersion", "formVersion"},
    {"a member unblinded alone", unblinded_alone, "identity", "membership"},
    {"no form version", no_form_version, "formVersion", "formVersion"},
    {"unbound stage", unbound_stage, "binding", "form"},
    {"unbound form", unbound_form, "binding", "form"},
    {"no settings", no_settings, "binding", "settingsVersion"},
    {"no set of grade tables", no_grade_set, "report", "gradeHead"},
    {"no set of syntheses", no_synthesis_set, "report", "synthesisHead"},
    {"a figure is counted but not stored", figure_counted_but_not_stored, "report", "synthesisHead"},
    {"no plan of analyses", no_analysis_plan, "report", "analysisHead"},
    {"no entry of the protocol", no_protocol_entry, "report", "protocolHead"},
    {"no identity", no_identity, "identity", "studyIdentity"},
    {"identity of another", identity_of_another, "identity", "studyIdentity"},
    {"identity left behind", identity_left_behind, "identity", "studyIdentity"},
    {"identity of a removed study", identity_of_a_removed_study, "identity", "studyIdentity"},
    {"summary counts more", summary_counts_more, "summary", "study"},
    {"summary without a member", summary_without_a_member, "summary", "study"},
    {"summary with a stranger", summary_with_a_stranger, "summary", "study"},
    {"no summary", no_summary, "summary", "study"},
    {"projection says more", projection_says_more, "summary", "study"},
    {"head of an old version", head_of_an_old_version, "session", "formSession"},
    {"no version", no_version, "session", "formSessionVersion"},
    {"another form version", another_form_version, "session", "formSession"},
    {"another sought version", another_sought_version, "session", "formSession"},
    {"no draft", no_draft, "draft", "sessionDraft"},
    {"draft of no version", draft_of_no_version, "draft", "formSessionVersion"},
    {"draft of another session", draft_of_another_session, "draft", "formSessionVersion"},
    {"version without base", version_without_base, "version", "formSessionVersion"},
    {"no base", no_base, "version", "formSessionVersion"},
    {"version of another author", version_of_another_author, "version", "formSessionVersion"},
    {"version ahead of its head", version_ahead_of_its_head, "version", "formSessionVersion"},
    {"version of an unpublished form", version_of_an_unpublished_form, "version", "formSessionVersion"},
    {"no ledger", no_ledger, "ledger", "commandLedger"},
    {"another command", another_command, "ledger", "commandLedger"},
    {"no pins", no_pins, "pins", "pinMap"},
    {"fewer pins", fewer_pins, "pins", "pinMap"},
    {"half a pin", half_a_pin, "pins", "pinMap"},
    {"no revision", no_revision, "revision", "annotationRevision"},
    {"no pack", no_pack, "revision", "annotationRevision"},
    {"pack not counted", pack_not_counted, "version", "formSessionVersion"},
    {"pin without pack number", pin_without_pack_number, "pins", "pinMap"},
    {"kept pin in another pack", kept_pin_in_another_pack, "revision", "annotationRevision"},
    {"head without pack", head_without_pack, "head", "annotationRevision"},
    {"previous without pack", previous_without_pack, "revision", "annotationRevision"},
    {"another value", another_value, "revision", "annotationRevision"},
    {"another place", another_place, "revision", "annotationRevision"},
    {"no previous", no_previous, "revision", "annotationRevision"},
    {"no head", no_head, "head", "annotationHead"},
    {"no first page of heads", no_first_page, "head", "annotationHead"},
    {"no overflow page", no_overflow_page, "head", "annotationHead"},
    {"half a head", half_a_head, "head", "annotationHead"},
    {"page of another author", page_of_another_author, "head", "annotationHead"},
    {"head of an old revision", head_of_an_old_revision, "head", "annotationHead"},
    {"head with another digest", head_with_another_digest, "head", "annotationHead"},
    {"head of another author", head_of_another_author, "head", "annotationHead"},
    {"version before its base", version_before_its_base, "stamp", "formSessionVersion"},
    {"two versions at once", two_versions_at_once, "stamp", "formSessionVersion"},
    {"study before its version", study_before_its_version, "stamp", "study"},
    {"revision after its version", revision_after_its_version, "stamp", "annotationRevision"},
    {"revision before its previous", revision_before_its_previous, "stamp", "annotationRevision"},
    {"head before its revision", head_before_its_revision, "stamp", "annotationHead"},
    {"ledger at another time", ledger_at_another_time, "stamp", "commandLedger"},
    {"exposure of no revision", exposure_of_no_revision, "exposure", "annotationRevision"},
    {"exposure of another session", exposure_of_another_session, "exposure", "exposure"},
    {"operation of no command", operation_of_no_command, "ledger", "commandLedger"},
    {"running and not open", running_and_not_open, "operation", "operation"},
    {"open without an operation", insert_open_operation, "operation", "operation"},
    {"settled and open", settled_and_open, "operation", "openOperation"},
    {"unswept summary", unswept_summary, "sweep", "study"},
    {"notice of no form", notice_of_no_form, "notice", "inboxItem"},
    {"notice of no study", notice_of_no_study, "notice", "inboxItem"},
    {"overdue intent", overdue_intent, "overdue", "intent"},
    {"overdue operation", overdue_operation, "overdue", "operation"},
    {"overdue fence", overdue_fence, "overdue", "stage"},
    {"overdue claim", overdue_claim, "overdue", "study"},
    {"overdue assignment", overdue_assignment, "overdue", "taskEntry"},
};

const size_t damages_count = sizeof damages / sizeof *damages;
