// A reviewer asks to change a vote or a form in a completed stage.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { nullIfMissing, type ProjectApi } from '../../api/project-api';
import { useProject } from '../../api/context';
import { newInstanceId } from '../../rules/tree';
import { Field, Form, textOf } from '../../ui/controls';
import { useNavigate, useLoad } from '../../ui/hooks';
import { Card, Loaded, Page } from '../../ui/layout';
import { ChangeSummary } from '../../components/discussion/change-summary';
import { StudyLink } from '../../components/study/study-link';

type Props = { stage: Schemas['StageView']; study: string };
type Option = { label: string; change: Schemas['RequestedChange']; session?: string };

async function voteOptions(api: ProjectApi, study: string, profile: string): Promise<Option[]> {
  const [{ own }, { definition, publishedVersion }] = await Promise.all([
    api.get('/studies/{study}/profiles/{profile}', { study, profile }),
    api.get('/profiles/{profile}', { profile }),
  ]);
  const base = { profileVersion: publishedVersion, baseDecision: own?.id };
  const exclude = (label: string, reason?: string): Option => ({
    label,
    change: { decide: { ...base, decision: 'exclude', reason } },
  });
  const include: Option = { label: 'Vote to include', change: { decide: { ...base, decision: 'include' } } };
  return [
    ...(own?.decision === 'include' && !own.unsure ? [] : [include]),
    ...(definition?.reasonRequired ? [] : [exclude('Vote to exclude')]),
    ...(definition?.exclusionReasons ?? []).map(({ id, label }) => exclude(`Vote to exclude: ${label}`, id)),
    ...(own ? [{ label: 'Withdraw my vote', change: { withdrawVote: { baseDecision: own.id } } }] : []),
  ];
}

async function formOptions(api: ProjectApi, { stage, study }: Props, form: string): Promise<Option[]> {
  const [session, typed] = await Promise.all([
    api.get('/studies/{study}/forms/{form}/session', { study, form }).catch(nullIfMissing),
    api.get('/studies/{study}/forms/{form}/session/draft', { study, form }).catch(nullIfMissing),
  ]);
  // A draft that no tab holds accepts any holder.
  const draft = typed && { etag: typed.etag, holder: typed.holder ?? newInstanceId(), writeSeq: typed.writeSeq };
  const options: Option[] = [];
  if (typed?.content && typed.formVersion) {
    const { baseVersion, formVersion, content } = typed;
    const complete = { ...content, stage: stage.id, baseVersion, formVersion, draft };
    options.push({
      label: 'Complete my form with the changes that I typed',
      change: { complete },
      session: typed.sessionId,
    });
  }
  if (session?.versionId && session.state !== 'withdrawn') {
    const withdraw = { stage: stage.id, baseVersion: session.versionId, draft };
    options.push({ label: 'Withdraw my form', change: { withdraw } });
  }
  return options;
}

export function RequestChangePage({ stage, study }: Props) {
  const { api, link } = useProject();
  const navigate = useNavigate();
  const [chosen, setChosen] = useState(0);
  const options = useLoad(async () => [
    ...(stage.profileId ? await voteOptions(api, study, stage.profileId) : []),
    ...(stage.formId ? await formOptions(api, { stage, study }, stage.formId) : []),
  ]);
  const { change, session } = options.value?.[chosen] ?? {};

  async function send(data: FormData) {
    const request = { studyId: study, reason: textOf(data, 'reason'), change: change! };
    await api.post('/stages/{stage}/change-requests', { stage: stage.id }, request);
    navigate(link('studies', study));
  }

  return (
    <Page title="Request a change" lead={<StudyLink study={study} />}>
      <Card title={stage.name}>
        {stage.formId && (
          <p>
            To correct answers, <a href={link('extract', stage.id, study)}>type them into your form</a> and return here.
          </p>
        )}
        <Loaded from={options}>
          {(items) =>
            change && (
              <Form submit="Send the request" onSubmit={send}>
                <Field label="The change">
                  <select value={chosen} onChange={(event) => setChosen(Number(event.currentTarget.value))}>
                    {items.map(({ label }, at) => (
                      <option value={at}>{label}</option>
                    ))}
                  </select>
                </Field>
                {change.complete && <ChangeSummary stage={stage} session={session} change={change} />}
                <Field label="Why is it needed?">
                  <textarea name="reason" rows={2} required />
                </Field>
              </Form>
            )
          }
        </Loaded>
      </Card>
    </Page>
  );
}
