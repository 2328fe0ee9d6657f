import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { problemOf } from '../../api/project-api';
import { Button, Field, Form } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import { Note } from '../../ui/layout';
import { useUnsent } from '../../ui/unsent';
import { DomainFields } from './domain-fields';
import { certaintyOf, DESIGNS, domainsFor, type Judgement, type Step } from './domains';
import { Funnel } from './funnel';

type Row = Schemas['GradeRowView'];
type Props = { table: string; row: Row; onClose: () => void };

const STALE = {
  result:
    'Not saved, because the result changed while you were rating. Your reasons are kept. Check them against the new facts, and save again.',
  rating: 'Not saved, because somebody changed this rating first. Your reasons are kept. Save again to replace theirs.',
};

export function RatingDialog({ table, row: latest, onClose }: Props) {
  const { api } = useProject();
  // What the user saw is what the rating names. Only a refusal moves it on to the latest.
  const [opened, setOpened] = useState<Row | undefined>(latest);
  const row = opened ?? latest;
  const [unsent, setUnsent] = useUnsent<Partial<Judgement>>(`rating ${table} ${row.id}`);
  const draft = unsent ?? row.rating?.judgement ?? {};
  const { design, steps = [], statement } = draft;
  const certainty = certaintyOf(draft);
  const suggestion = row.suggestions.find((each) => each.certainty === certainty?.[0])?.statement;
  const stepOf = (id: Step['domain']) => steps.find(({ domain }) => domain === id);

  function changeStep(domain: Step['domain'], change: Partial<Step>) {
    const next = { ...stepOf(domain), domain, ...change } as Step;
    setUnsent({ ...draft, steps: [...steps.filter((step) => step.domain !== domain), next] });
  }

  async function finish(request: Promise<unknown>) {
    try {
      await request;
    } catch (error) {
      const stale = problemOf(error, 'StaleBase');
      if (!stale) throw error;
      setUnsent(draft);
      setOpened(undefined);
      throw new Error(stale.base === 'result' ? STALE.result : STALE.rating, { cause: error });
    }
    setUnsent(undefined);
    onClose();
  }

  const base = { rowId: row.id, baseVersion: row.rating?.version ?? 0 };
  function save(resultId: string) {
    if (row.state === 'outdated' && !unsent)
      return finish(api.post('/grade-tables/{table}/confirm', { table }, { ...base, resultId }));
    // Saving an unchanged rating would take it from its author, and drop its confirmation.
    if (row.rating && !unsent) return onClose();
    const judged = domainsFor(design).map(({ id }) => ({ levels: 0, ...stepOf(id), domain: id }));
    const judgement = { design: design!, steps: judged, statement: statement?.trim() || undefined };
    return finish(api.post('/grade-tables/{table}/rate', { table }, { ...base, resultId, judgement }));
  }

  return (
    <Dialog title={`Certainty: ${row.outcome}`} onClose={onClose}>
      <p>{row.result?.text ?? row.problem ?? 'There are no studies to rate.'}</p>
      {row.change && <Note tone="warn">This rating is outdated. {row.change}</Note>}
      {unsent && row.rating && <p>The saved rating is {row.certaintyText}. Saving yours replaces it.</p>}
      {row.result && (
        <Form
          submit={row.state === 'outdated' && !unsent ? 'Confirm it for this result' : 'Save the rating'}
          onSubmit={() => save(row.result!.id)}
        >
          <Field label="Study design">
            <select
              required
              value={design ?? ''}
              onChange={(event) => setUnsent({ ...draft, design: event.currentTarget.value as Judgement['design'] })}
            >
              <option value="">Choose…</option>
              {DESIGNS.map(([id, label]) => (
                <option key={id} value={id}>
                  {label}
                </option>
              ))}
            </select>
          </Field>
          {domainsFor(design).map((domain) => (
            <DomainFields
              key={domain.id}
              domain={domain}
              step={stepOf(domain.id)}
              facts={row.domains.find((each) => each.domain === domain.id)?.facts}
              onChange={(change) => changeStep(domain.id, change)}
            >
              {domain.id === 'publicationBias' && row.hasFunnel && <Funnel analysis={row.analysisId!} />}
            </DomainFields>
          ))}
          <Note>
            {certainty ? (
              <span>
                <strong>{certainty[1]} certainty.</strong> {suggestion}
              </span>
            ) : (
              'Choose the design and judge each domain to see the certainty.'
            )}
          </Note>
          <Field
            label="Your own sentence (optional)"
            hint="It replaces the suggested one in the table and the manuscript."
          >
            <textarea
              rows={2}
              maxLength={600}
              value={statement ?? ''}
              onInput={(event) => setUnsent({ ...draft, statement: event.currentTarget.value })}
            />
          </Field>
        </Form>
      )}
      <div class="row">
        <Button onClick={onClose}>Close</Button>
        {unsent && (
          <Button kind="quiet" onClick={() => setUnsent(undefined)}>
            Discard my changes
          </Button>
        )}
        {row.rating && (
          <Button
            kind="quiet"
            confirm="Withdraw this rating and its reasons?"
            onClick={() => finish(api.post('/grade-tables/{table}/withdraw-rating', { table }, base))}
          >
            Withdraw the rating
          </Button>
        )}
      </div>
    </Dialog>
  );
}
