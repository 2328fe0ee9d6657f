import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { explainStale } from '../../api/failure';
import { problemOf } from '../../api/project-api';
import { nameOf, useMembers } from '../../components/members/members';
import { edited, isContested, storedValue, withEdit, type Edits } from '../../rules/protocol';
import { Button, Field, Form } from '../../ui/controls';
import { Dialog } from '../../ui/dialog';
import { Note } from '../../ui/layout';
import { useUnsent } from '../../ui/unsent';
import { ChangedStudies } from './changed-studies';
import { ConflictNote } from './conflict-note';
import { DomainFields } from './domain-fields';
import { certaintyOf, DESIGNS, domainsFor, suggestionOf, type Step } from './domains';
import { Funnel } from './funnel';
import { PhraseFields } from './phrase-fields';
import { sentenceWith, withPhrases, type Phrases } from './phrases';
import { judgementOf, partsOf, partText, stepValue, unsentName } from './rating-edits';
import { SizeFields } from './size-fields';

type Row = Schemas['GradeRowView'];
type Props = { table: Schemas['GradeTableView']; row: Row; onClose: () => void };

const STALE = {
  result:
    'Not saved, because the result changed while you were rating. Your reasons are kept. Check them against the new facts, and save again.',
  rating:
    'Not saved, because somebody changed this rating first. The form now has their changes and yours. Check it, and save again.',
};

export function RatingDialog({ table: { id: table, version, definition }, row: latest, onClose }: Props) {
  const { api } = useProject();
  // What the user saw is what the rating names. Only a refusal moves it on to the latest.
  const [opened, setOpened] = useState<Row | undefined>(latest);
  const row = opened ?? latest;
  const [unsent, setUnsent] = useUnsent<Edits>(unsentName(table, row.id));
  const edits = unsent ?? {};
  const stored = partsOf(row.rating?.judgement);
  const draft = judgementOf(edited(stored, edits));
  const members = useMembers();
  const author = row.rating ? nameOf(row.rating.actorId, members) : 'A member';
  const { design, size, steps = [], statement } = draft;
  const certainty = certaintyOf(draft);
  const subgroup = definition.rows.find(({ id }) => id === row.id)?.subgroup;
  // Only what was typed here overrides the latest phrases, so that a colleague's others stay.
  const [typed, setTyped] = useState<Partial<Phrases>>({});
  const phrases = latest.phrases ? { ...latest.phrases, ...typed } : undefined;
  const suggestion = suggestionOf(row, certainty?.[0], size);
  const sentence = suggestion && sentenceWith(suggestion, phrases);
  const stepOf = (id: Step['domain']) => steps.find(({ domain }) => domain === id);

  const change = (part: string, value: string) => setUnsent(withEdit(edits, stored, part, value));
  const settle = (part: string, value: string | boolean) =>
    setUnsent({ ...edits, [part]: { seen: storedValue(stored, part), value } });
  const conflictOf = (part: string) =>
    isContested(edits, stored, part) && (
      <ConflictNote
        author={author}
        theirs={partText(row.rating?.judgement, part)}
        onKeep={() => settle(part, edits[part]!.value)}
        onTake={() => settle(part, storedValue(stored, part))}
      />
    );

  async function finish(request: Promise<unknown>) {
    try {
      await request;
    } catch (error) {
      const stale = problemOf(error, 'StaleBase');
      if (!stale) throw error;
      setOpened(undefined);
      throw new Error(stale.base === 'result' ? STALE.result : STALE.rating, { cause: error });
    }
    setUnsent(undefined);
    onClose();
  }

  const base = { rowId: row.id, baseVersion: row.rating?.version ?? 0 };
  async function save(resultId: string) {
    const worded = phrases && withPhrases(definition, row.id, phrases);
    if (worded)
      await api
        .post('/grade-tables/{table}', { table }, { baseVersion: version, definition: worded })
        .catch(explainStale);
    if (row.state === 'outdated' && !unsent)
      return finish(api.post('/grade-tables/{table}/confirm', { table }, { ...base, resultId }));
    // Saving an unchanged rating would take it from its author, and drop its confirmation.
    if (row.rating && !unsent) return onClose();
    const parts = ['design', 'size', 'statement', ...domainsFor(design).map(({ id }) => id)];
    if (parts.some((part) => isContested(edits, stored, part)))
      throw new Error(`${author} changed what you changed. First choose “Keep mine” or “Take that” above.`);
    const judged = domainsFor(design).map(({ id }) => ({ levels: 0, ...stepOf(id), domain: id }));
    const judgement = {
      design: design!,
      steps: judged,
      size: size || undefined,
      statement: statement?.trim() || undefined,
    };
    return finish(api.post('/grade-tables/{table}/rate', { table }, { ...base, resultId, judgement }));
  }

  return (
    <Dialog title={`Certainty: ${row.outcome}`} isUnsaved={Object.keys(typed).length > 0} onClose={onClose}>
      <p>{row.result?.text ?? row.problem ?? 'There are no studies to rate.'}</p>
      {row.change && (
        <Note tone="warn">
          This rating is outdated. {row.change} Confirming it puts its reasons back in the paper, so check that they
          still hold.
        </Note>
      )}
      {row.change && row.analysisId && row.result && (
        <ChangedStudies analysis={row.analysisId} subgroup={subgroup} ratedAt={row.rating!.at} />
      )}
      {unsent && row.rating && (
        <p>
          The saved rating, by {author}, is {row.certaintyText}. The form shows it with your unsaved changes.
        </p>
      )}
      {row.result && (
        <Form
          keepsInput
          submit={row.state === 'outdated' && !unsent ? 'Confirm it for this result' : 'Save the rating'}
          onSubmit={() => save(row.result!.id)}
        >
          <Field label="Study design">
            <select required value={design ?? ''} onChange={(event) => change('design', event.currentTarget.value)}>
              <option value="">Choose…</option>
              {DESIGNS.map(([id, label]) => (
                <option key={id} value={id}>
                  {label}
                </option>
              ))}
            </select>
          </Field>
          {conflictOf('design')}
          {domainsFor(design).map((domain) => (
            <DomainFields
              conflict={conflictOf(domain.id)}
              key={domain.id}
              domain={domain}
              step={stepOf(domain.id)}
              facts={row.domains.find((each) => each.domain === domain.id)?.facts}
              onChange={(next) => change(domain.id, stepValue({ ...stepOf(domain.id), ...next }))}
            >
              {domain.id === 'publicationBias' && row.hasFunnel && <Funnel analysis={row.analysisId!} />}
            </DomainFields>
          ))}
          {!!row.sizedSuggestions?.length && (
            <SizeFields
              size={size}
              facts={row.sizeFacts}
              conflict={conflictOf('size')}
              onChange={(next) => change('size', next)}
            />
          )}
          {phrases && (
            <PhraseFields
              phrases={phrases}
              compares={!!definition.comparatorId}
              onChange={(next) => setTyped({ ...typed, ...next })}
            />
          )}
          <Note>
            {certainty ? (
              <span>
                <strong>{certainty[1]} certainty.</strong> {sentence}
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
              onInput={(event) => change('statement', event.currentTarget.value)}
            />
          </Field>
          {conflictOf('statement')}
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
