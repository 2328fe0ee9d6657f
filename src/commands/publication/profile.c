/*
 * PublishProfile: a screening profile's draft becomes its next version.
 */
#include "commands/publication/publication.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/records/keys.h"

static void publish_read(struct evd_call *call) {
    const struct evd_publish_profile_request *request = call->request;
    struct evd_publication *publication = call->state = evd_publication_read(call, request->preview_digest);
    if (request->policy != NULL && request->policy->recheck != NULL)
        publication->criteria = evd_published_criteria_read(call, publication->head);
}

static struct evd_outcome publish_refuse(struct evd_call *call) {
    const struct evd_publish_profile_request *request = call->request;
    const struct evd_publication *publication = call->state;
    struct evd_outcome outcome = evd_publication_refuse(call, publication, request->base_version);
    if (outcome.code == EVD_OK) outcome = evd_policy_refuse_additions(call, publication, request->policy);
    if (outcome.code != EVD_OK) return outcome;
    if (publication->head->profile->draft == NULL) return evd_invalid(call, "", EVD_ERROR_DRAFT_UNCHANGED);
    return evd_recheck_refuse(call, publication->criteria, request->policy);
}

void evd_profile_version_write(struct evd_call *call, struct evd_profile *profile,
                               struct evd_profile_definition *definition) {
    profile->published_seq++;
    profile->agreement = definition->agreement;
    struct evd_profile_version version = {.base.id = evd_profile_version_id(profile, profile->published_seq),
                                          .profile = profile->base.id,
                                          .seq = profile->published_seq,
                                          .definition = definition,
                                          .published_by = call->caller,
                                          .published_at = call->now_ms};
    EVD_INSERT_RECORD(call, profile_version, &version);
}

static void publish_derive(struct evd_call *call) {
    const struct evd_publish_profile_request *request = call->request;
    const struct evd_publication *publication = call->state;
    struct evd_profile *profile = publication->head->profile;
    evd_profile_version_write(call, profile, profile->draft);
    profile->draft = NULL;
    evd_uuid operation = evd_publication_commit(call, publication, request->policy, (struct evd_definition_change){0});
    struct evd_profile_publication_receipt receipt = {.command_id = call->command_id,
                                                      .stamp = call->stamp,
                                                      .id = profile->base.id,
                                                      .version = profile->base.version,
                                                      .seq = profile->published_seq,
                                                      .operation = operation};
    evd_call_receipt(call, &evd_type_profile_publication_receipt, &receipt);
}

const struct evd_command evd_command_publish_profile = {
    EVD_DEFINITION_COMMAND("PublishProfile", "/profiles/{profile}/publications", publish_profile_request,
                           profile_publication_receipt),
    .outcomes = EVD_PUBLICATION_OUTCOMES,
    .read = publish_read,
    .refuse = publish_refuse,
    .derive = publish_derive,
};
