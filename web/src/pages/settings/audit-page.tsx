import { useProject } from '../../api/context';
import { nameOf, useMembers } from '../../components/members/members';
import { StudyLink } from '../../components/study/study-link';
import { dateTime } from '../../rules/format';
import { Card, Page, PagedList } from '../../ui/layout';
import { actionOf, askedFor, idIn, outsiderOf, requestOf, type AuditEntry } from '../../rules/audit-entries';

export function AuditPage() {
  const { api, stages } = useProject();
  const members = useMembers();

  async function load(page: { cursor?: string; limit: number }) {
    const { items, next } = await api.get('/audit-log', {}, page);
    return { items: items.filter(actionOf), next };
  }

  function subjectOf(entry: AuditEntry): string | undefined {
    const { name, source, investigatorId, memberId, roles, wholeProject } = requestOf(entry);
    if (wholeProject) return 'every stage';
    const member = investigatorId ?? memberId ?? idIn(entry, 'members');
    if (member) return nameOf(member, members) + (roles?.length === 0 ? ', who was removed' : '');
    const id = idIn(entry, 'stages') ?? idIn(entry, 'forms') ?? idIn(entry, 'profiles') ?? askedFor(entry).stage;
    const stage = id ? stages.find((one) => [one.id, one.formId, one.profileId].includes(id)) : undefined;
    return name ?? source ?? stage?.name;
  }

  return (
    <Page
      title="Audit log"
      lead="What administrators have done, and who asked to see colleagues’ work, newest first. Votes and answers are in each study’s history."
    >
      <Card>
        <PagedList load={load} empty="Nothing yet.">
          {(entry) => {
            const study = idIn(entry, 'studies') ?? askedFor(entry).study;
            const { reason } = requestOf(entry);
            return (
              <div class="grow">
                <p>
                  {[actionOf(entry), subjectOf(entry)].filter(Boolean).join(': ')}
                  {study && (
                    <>
                      : <StudyLink study={study} />
                    </>
                  )}
                </p>
                {reason && <p class="muted lines">“{reason}”</p>}
                <small>
                  {outsiderOf(entry) ?? nameOf(entry.actorId, members)} · {dateTime(entry.at)}
                </small>
              </div>
            );
          }}
        </PagedList>
      </Card>
    </Page>
  );
}
