#include "evidenced/synthesis/domain/manuscript/declarations.h"

#include "evidenced/synthesis/domain/manuscript/methods/methods.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/wording/dates.h"

static void add_registration(const struct evd_protocol_statements *statements, struct evd_builder *builder) {
    bool has_registry = !evd_prose_is_blank(statements->registry),
         has_number = !evd_prose_is_blank(statements->registration_number);
    if (statements->is_unregistered) {
        evd_builder_print(builder, "The review was not registered. ");
        return;
    }
    if (!has_registry && !has_number) {
        evd_builder_gap(builder, EVD_PLACE_PROTOCOL, "Give the registration, or say that there is none. ");
        return;
    }
    evd_builder_print(builder, "The review was registered in " EVD_TEXT_FMT, EVD_TEXT_ARG(statements->registry));
    if (!has_registry) evd_builder_gap(builder, EVD_PLACE_PROTOCOL, "name the register");
    evd_builder_print(builder, " as " EVD_TEXT_FMT, EVD_TEXT_ARG(statements->registration_number));
    if (!has_number) evd_builder_gap(builder, EVD_PLACE_PROTOCOL, "give the number");
    evd_builder_print(builder, ". ");
}

static void add_location(const struct evd_protocol_statements *statements, struct evd_builder *builder) {
    if (statements->has_no_protocol)
        evd_builder_print(builder, "No protocol was prepared. ");
    else if (evd_prose_is_blank(statements->location))
        evd_builder_gap(builder, EVD_PLACE_PROTOCOL, "Say where the protocol can be read, or that there is none. ");
    else {
        evd_builder_print(builder, "The protocol is available at: ");
        evd_builder_text(builder, evd_text_trim(statements->location));
    }
}

static void add_wording(const char *name, struct evd_text lines, struct evd_builder *builder) {
    if (evd_prose_is_blank(lines)) return;
    evd_builder_print(builder, "\n");
    evd_builder_emphasis(builder, "%s:", name);
    evd_builder_print(builder, "\n"); /* its lines have labels of their own */
    evd_builder_text(builder, evd_text_trim(lines));
}

static void add_amendment(const struct evd_amendment *amendment, struct evd_builder *builder) {
    evd_builder_row(builder);
    evd_builder_text_cell(builder, evd_day_in_words(amendment->at, evd_builder_arena(builder)));
    evd_builder_text_cell(builder, amendment->summary);
    add_wording(evd_prose_is_blank(amendment->after) ? "Removed" : "Before", amendment->before, builder);
    add_wording(evd_prose_is_blank(amendment->before) ? "Added" : "After", amendment->after, builder);
    evd_builder_text_cell(builder, amendment->reason);
    if (evd_prose_is_blank(amendment->reason)) evd_builder_gap(builder, EVD_PLACE_AMENDMENTS, "Give the reason.");
}

/* The protocol may have been amended elsewhere, so only the authors can say that it was not. */
static void add_no_amendments(const struct evd_protocol *protocol, struct evd_builder *builder) {
    const struct evd_protocol_statements *stated = protocol->statements;
    if (stated->has_no_amendments && !protocol->needs_confirmation)
        evd_builder_print(builder, "We made no amendments to the plan of the review. ");
    else if (stated->has_no_protocol && stated->is_unregistered)
        evd_builder_print(builder, "There was no protocol to amend. ");
    else if (stated->has_no_amendments)
        evd_builder_gap(builder, EVD_PLACE_AMENDMENTS,
                        "Confirm that the protocol was not amended: its history shows changes. ");
    else
        evd_builder_gap(builder, EVD_PLACE_AMENDMENTS, "Say whether the protocol was amended: %s. ",
                        protocol->registered_at != 0 ? "no amendment is recorded"
                                                     : "check its history, and mark when it was registered");
}

static void add_amendments(const struct evd_protocol *protocol, struct evd_builder *builder) {
    evd_prose_section(builder, 2, "amendments", "Amendments");
    if (protocol->amendments.count == 0) {
        add_no_amendments(protocol, builder);
        return;
    }
    evd_builder_refer(builder, "amendments-table");
    evd_builder_print(builder, " lists the %s that we made during the review. ",
                      protocol->statements->has_no_protocol ? "changes" : "amendments");
    if (protocol->needs_confirmation)
        evd_builder_gap(builder, EVD_PLACE_AMENDMENTS,
                        "Confirm that these are all: the protocol's history shows other changes. ");
    evd_prose_counted_gap(builder, EVD_PLACE_AUTHORS, "Further changes are not listed", protocol->unlisted_amendments,
                          "Add them.");
    evd_builder_begin_supplement(builder);
    evd_builder_table(builder, "amendments-table");
    evd_builder_print(builder, protocol->statements->has_no_protocol ? "Changes during the review" : "Amendments");
    evd_builder_headings(builder, (const char *const[]){"Date", "Change", "Reason", NULL});
    for (size_t i = 0; i < protocol->amendments.count; i++)
        add_amendment(&protocol->amendments.items[i], builder);
}

static void add_statement(struct evd_text text, const char *request, struct evd_builder *builder) {
    if (evd_prose_is_blank(text)) evd_builder_gap(builder, EVD_PLACE_PROTOCOL, "%s", request);
    evd_prose_lines(builder, text);
}

void evd_declarations_write(const struct evd_methods *methods, struct evd_builder *builder) {
    const struct evd_protocol *protocol = methods->protocol;
    const struct evd_protocol_statements *statements = protocol->statements;
    evd_prose_section(builder, 1, "declarations", "Other information");
    evd_prose_section(builder, 2, "registration", "Registration and protocol");
    add_registration(statements, builder);
    add_location(statements, builder);
    add_amendments(protocol, builder);
    evd_prose_section(builder, 2, "funding", "Funding");
    add_statement(statements->funding, "State the support for the review, and the role of its funders.", builder);
    evd_prose_section(builder, 2, "interests", "Competing interests");
    add_statement(statements->interests, "Declare the authors' competing interests.", builder);
    evd_prose_section(builder, 2, "ai", "Use of artificial intelligence");
    add_statement(statements->ai_use,
                  methods->model_runs.count > 0
                      ? "Say which other AI tools were used, for what, and how they were checked, or that none were."
                      : "Say which AI tools were used, for what, and how they were checked, or that none were.",
                  builder);
    evd_methods_add_model_declaration(methods, builder);
    evd_prose_section(builder, 2, "availability", "Availability of data and code");
    add_statement(statements->availability, "Say which forms, data and code are public, and where.", builder);
}
