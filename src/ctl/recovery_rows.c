/*
 * Converts exported votes and sessions to rows of a load.
 *
 * An export identifies unit instances by id. A load identifies them by name, and needs the names of all enclosing
 * instances in the same row.
 */
#include "recovery.h"

#include "evidenced/formats/csv_write.h"
#include "evidenced/formats/tables/csv_read.h"

struct converter {
    struct evd_recovery *run;
    struct evd_arena *arena;
    struct evd_recovery_item *item; /* the last of the list */
    struct evd_buffer line, cell;
};

bool evd_recovery_csv_next(struct evd_recovery_csv *csv) {
    bool is_header = json_array_size(csv->names) == 0, has_more = true;
    if (csv->rest.size_bytes == 0) return false;
    csv->line = csv->rest;
    for (size_t column = 0; has_more; column++) {
        has_more = evd_csv_read_cell(&csv->rest, &csv->cell);
        json_t *cell = json_stringn((const char *)csv->cell.bytes, csv->cell.size_bytes);
        if (is_header)
            (void)json_array_append_new(csv->names, cell);
        else
            (void)json_object_set_new(csv->row, json_string_value(json_array_get(csv->names, column)), cell);
    }
    csv->line.size_bytes -= csv->rest.size_bytes;
    return true;
}

struct evd_recovery_csv *evd_recovery_csv_new(struct evd_recovery *run, struct evd_text content) {
    struct evd_recovery_csv *csv = EVD_NEW(&run->ctl->arena, struct evd_recovery_csv);
    *csv = (struct evd_recovery_csv){
        .row = evd_recovery_own(run, json_object()), .names = evd_recovery_own(run, json_array()), .rest = content};
    evd_buffer_init(&csv->cell, &run->ctl->arena, 256);
    (void)evd_recovery_csv_next(csv);
    return csv;
}

/* The study and the reviewer precede every cell written here. */
static void append_cell(struct evd_buffer *line, struct evd_text cell) {
    evd_csv_write_cell(&(struct evd_csv_writer){.buffer = line, .cells = 2}, cell);
}

/* No question id has a slash. */
const char *evd_recovery_header(const struct evd_recovery *run, struct evd_buffer *file) {
    evd_buffer_print(file, "load/study,load/reviewer,load/decision,load/reason");
    for (size_t i = 0; i < json_array_size(run->questions); i++)
        append_cell(file, evd_text_from(evd_ctl_member(json_array_get(run->questions, i), "id")));
    evd_buffer_add_byte(file, '\n');
    /* These are stored answers, so 888 or -99 is no code for a missing value. */
    return "?encoding=UTF-8&answer=code%3Dnumber&column=load/study%3DstudyId&column=load/reviewer%3Dreviewer"
           "&column=load/decision%3Ddecision&column=load/reason%3Dreason";
}

static struct evd_text cell_of(const json_t *row, const char *column) {
    return evd_text_trim(evd_text_from(evd_ctl_member(row, column)));
}

static void begin_item(struct converter *self, const json_t *row, const char *kind, const char *version,
                       const json_t *definition) {
    self->item = self->item->next = EVD_NEW(self->arena, struct evd_recovery_item);
    *self->item = (struct evd_recovery_item){.kind = kind,
                                             .study = evd_text_copy(self->arena, cell_of(row, "study/id")).bytes,
                                             .reviewer = evd_text_copy(self->arena, cell_of(row, "reviewer/id")).bytes,
                                             .rows = evd_recovery_own(self->run, json_object())};
    int64_t number = 0;
    if (!evd_text_to_i64(cell_of(row, version), &number) ||
        number != json_integer_value(json_object_get(definition, "publishedVersion")))
        self->item->loss = "It was made under another version of the form or profile.";
}

static void add_loss(struct converter *self, const char *loss) {
    const char *earlier = self->item->loss;
    self->item->loss = earlier == NULL ? loss : evd_text_print(self->arena, "%s %s", earlier, loss).bytes;
}

static void end_row(struct converter *self) {
    evd_buffer_add_byte(&self->line, '\0');
    (void)json_object_set_new(self->item->rows, (const char *)self->line.bytes, json_true());
    self->line.size_bytes = 0;
}

static void convert_decision(struct converter *self, const json_t *row) {
    const json_t *reasons = json_object_get(json_object_get(self->run->profile, "definition"), "exclusionReasons");
    const char *reason = evd_ctl_member(row, "reason");
    bool is_vote = evd_recovery_is(row, "kind", "vote");
    begin_item(self, row, is_vote ? "vote" : "adjudication", "profile/version", self->run->profile);
    if (reason[0] != '\0' && evd_recovery_find(reasons, "id", reason) == NULL)
        self->item->problem = evd_text_print(self->arena, "The published profile has no reason `%s`.", reason).bytes;
    if (!is_vote) self->item->problem = "Adjudicate the study again.";
    if (!evd_recovery_is(row, "notes", "")) add_loss(self, "Its notes are left out.");
    if (!evd_recovery_is(row, "subReasons", "")) add_loss(self, "Its sub-reasons are left out.");
    if (evd_recovery_is(row, "unblinded", "true")) add_loss(self, "It is no longer marked as unblinded.");
    append_cell(&self->line, evd_recovery_is(row, "unsure", "true") ? EVD_TEXT("maybe") : cell_of(row, "decision"));
    append_cell(&self->line, evd_text_from(reason));
    end_row(self);
}

static struct evd_text referenced_names(struct converter *self, const json_t *rows, const char *ids) {
    self->cell.size_bytes = 0;
    while (*ids != '\0') {
        size_t size = strcspn(ids, ";");
        const json_t *target =
            evd_recovery_find(rows, "element/id", evd_text_copy(self->arena, (struct evd_text){ids, size}).bytes);
        if (target == NULL || strchr(evd_ctl_member(target, "element/name"), ';') != NULL)
            self->item->problem = "A referenced instance is missing, or has a semicolon in its name.";
        if (self->cell.size_bytes > 0) evd_buffer_add_byte(&self->cell, ';');
        evd_buffer_add_text(&self->cell, cell_of(target, "element/name"));
        ids += size + (ids[size] == ';');
    }
    return evd_buffer_text(&self->cell);
}

/* Adds the row's own element and those above it to its cells. Parents come first, so theirs are complete. */
static void name_elements(struct converter *self, const json_t *rows, json_t *row) {
    json_t *parent = evd_recovery_find(rows, "element/path", evd_ctl_member(row, "element/parent"));
    const char *question = evd_ctl_member(row, "element/question");
    struct evd_text name = cell_of(row, evd_recovery_is(row, question, "") ? "element/id" : question);
    json_t *elements = json_pack("{s:s%}", question, name.bytes, name.size_bytes);
    (void)json_object_update(elements, json_object_get(parent, "load/elements"));
    for (size_t i = 0; json_array_get(rows, i) != row && self->item->problem == NULL; i++)
        if (json_equal(json_object_get(json_array_get(rows, i), "load/elements"), elements))
            self->item->problem =
                evd_text_print(self->arena, "Two instances of `%s` have the same name.", question).bytes;
    (void)json_object_update(row, elements);
    (void)json_object_set_new(row, "load/elements", elements);
}

static void convert_answers(struct converter *self, const json_t *rows, json_t *row) {
    const json_t *questions = self->run->questions;
    for (void *at = json_object_iter(row); at != NULL; at = json_object_iter_next(row, at)) {
        const char *id = json_object_iter_key(at);
        if (strpbrk(id, "/[") == NULL && !evd_recovery_is(row, id, "") &&
            evd_recovery_find(questions, "id", id) == NULL)
            self->item->problem = evd_text_print(self->arena, "The published form has no question `%s`.", id).bytes;
    }
    evd_buffer_print(&self->line, ",,");
    for (size_t i = 0; i < json_array_size(questions); i++) {
        const char *id = evd_ctl_member(json_array_get(questions, i), "id");
        bool is_reference = evd_recovery_is(json_array_get(questions, i), "kind", "reference");
        struct evd_text cell = is_reference ? referenced_names(self, rows, evd_ctl_member(row, id)) : cell_of(row, id);
        if (evd_text_equal_ignoring_case(cell, EVD_TEXT("<clear>")))
            self->item->problem = "A load would read the answer <clear> as a removal.";
        append_cell(&self->line, cell);
    }
    if (json_array_size(rows) == 1 && self->line.size_bytes == json_array_size(questions) + 2 &&
        self->item->problem == NULL)
        self->item->problem = "It has no answers.";
    end_row(self);
}

/* Empties `rows`. */
static void convert_session(struct converter *self, json_t *rows) {
    bool has_notes = false;
    if (json_array_size(rows) == 0) return;
    begin_item(self, json_array_get(rows, 0), "session", "session/formVersion", self->run->form);
    for (size_t i = 0; i < json_array_size(rows); i++) {
        json_t *row = json_array_get(rows, i);
        if (i > 0) name_elements(self, rows, row);
        convert_answers(self, rows, row);
        has_notes |= !evd_recovery_is(row, "answers/notes", "");
    }
    if (has_notes) add_loss(self, "Its notes are left out.");
    (void)json_array_clear(rows);
}

struct evd_recovery_item *evd_recovery_items(struct evd_recovery *run, const char *profile_id,
                                             struct evd_text decisions, struct evd_text answers) {
    struct evd_recovery_item head = {0};
    struct converter self = {.run = run, .arena = &run->ctl->arena, .item = &head};
    json_t *rows = evd_recovery_own(run, json_array());
    evd_buffer_init(&self.line, self.arena, 256);
    evd_buffer_init(&self.cell, self.arena, 256);
    for (struct evd_recovery_csv *csv = evd_recovery_csv_new(run, decisions); evd_recovery_csv_next(csv);)
        if (evd_recovery_is(csv->row, "profile/id", profile_id)) convert_decision(&self, csv->row);
    for (struct evd_recovery_csv *csv = evd_recovery_csv_new(run, answers); evd_recovery_csv_next(csv);) {
        if (evd_recovery_is(csv->row, "element/path", "")) convert_session(&self, rows);
        (void)json_array_append_new(rows, json_copy(csv->row));
    }
    convert_session(&self, rows);
    return head.next;
}
