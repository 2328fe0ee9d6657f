#include "export/stream/withheld.h"

#include "evidenced/domain/screening/blinding.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/history.h"
#include "export/answers/export.h"

const struct evd_parameter evd_parameter_omit_hidden = {.name = "omitHidden", .kind = EVD_PARAMETER_FLAG};

struct evd_export_rehearsal {
    struct evd_export_part requested;
    struct {
        struct evd_export_part *items;
        size_t count;
    } parts; /* still to come, last first */
};

static bool holds_votes(const struct evd_export_source *source) {
    return source == &evd_source_decisions || source == &evd_source_outcomes ||
           source == &evd_source_exclusion_quotes || source == &evd_source_archive;
}

static bool holds_sessions(const struct evd_export_part *part) {
    return !part->is_gold && part->source->read == evd_export_read;
}

/* Whether a hidden vote has a session with it is hidden too, so the votes stand for those sessions. */
static bool follows_votes(struct evd_call *call, evd_uuid form) {
    const struct evd_workflow *workflow = evd_workflow_at(call, call->cut.stamp);
    for (size_t i = 0; i < workflow->count; i++)
        if (evd_uuid_equal(workflow->stages[i].settings->form, form) &&
            !evd_uuid_is_nil(workflow->stages[i].settings->profile))
            return true;
    return false;
}

static void add_sessions(struct evd_call *call, struct evd_export_rehearsal *rehearsal, evd_uuid form,
                         bool is_dormant) {
    const struct evd_export_part part = {.source = &evd_source_answers_ndjson, .form = form, .is_dormant = is_dormant};
    if (!evd_totals_are_visible(call->membership, EVD_SLOT_FORM, form))
        EVD_LIST_PUT(call->arena, rehearsal->parts, NULL, &part);
}

static bool is_strictly_blinded(const struct evd_call *call) {
    return !evd_totals_are_visible(call->membership, EVD_SLOT_PROFILE, evd_uuid_nil());
}

void evd_rehearsal_begin(struct evd_call *call, struct evd_export_stream *stream) {
    struct evd_export_rehearsal rehearsal = {.requested = stream->part};
    const struct evd_export_part *part = &rehearsal.requested, votes = {.source = &evd_source_outcomes};
    if (evd_outcomes_are_visible(call->membership) &&
        !evd_open_work_is_visible(call->membership, EVD_SLOT_PROFILE, evd_uuid_nil())) {
        if (holds_votes(part->source) || (holds_sessions(part) && follows_votes(call, part->form)))
            EVD_LIST_PUT(call->arena, rehearsal.parts, NULL, &votes);
        if (holds_sessions(part)) add_sessions(call, &rehearsal, part->form, false);
        const struct evd_form **forms;
        for (size_t i = part->source == &evd_source_archive ? evd_cut_forms(call, &forms) : 0; i-- > 0;) {
            add_sessions(call, &rehearsal, forms[i]->base.id, true);
            add_sessions(call, &rehearsal, forms[i]->base.id, false);
        }
    }
    stream->is_rehearsed = true;
    stream->skipped_blinding = !is_strictly_blinded(call) && (holds_votes(part->source) || holds_sessions(part));
    if (rehearsal.parts.count == 0) return;
    stream->part = rehearsal.parts.items[--rehearsal.parts.count];
    stream->rehearsal = evd_arena_copy(call->arena, &rehearsal, sizeof rehearsal);
}

void evd_rehearsal_advance(struct evd_call *call, struct evd_export_stream *stream, bool has_more) {
    struct evd_export_rehearsal *rehearsal = stream->rehearsal;
    if (stream->part.withheld == 0 && has_more) return;
    bool *withholds =
        stream->part.source == &evd_source_outcomes ? &call->cut.withholds_votes : &call->cut.withholds_answers;
    *withholds |= stream->part.withheld > 0;
    evd_arena_reset(&stream->part_arena);
    if (rehearsal->parts.count > 0) {
        stream->part = rehearsal->parts.items[--rehearsal->parts.count];
        return;
    }
    stream->part = rehearsal->requested;
    stream->rehearsal = NULL;
}

struct evd_outcome evd_withheld_refuse(const struct evd_call *call, const struct evd_export_stream *stream) {
    if (!is_strictly_blinded(call)) return evd_ok();
    if (stream->skipped_blinding)
        return evd_refused(EVD_REASON_BLINDED, EVD_TEXT("Work was hidden from you during this export. Export again."));
    if (!(call->cut.withholds_votes || call->cut.withholds_answers) ||
        evd_call_argument(call, &evd_parameter_omit_hidden).number != 0)
        return evd_ok();
    return evd_refused(
        EVD_REASON_BLINDED,
        EVD_TEXT("This export would lack colleagues' work on studies that you could still review. Ask to "
                 "see that work (POST /disclosures, or `evidencectl blinding ask`), or accept the "
                 "omission (omitHidden=true, or --omit-hidden)."));
}
