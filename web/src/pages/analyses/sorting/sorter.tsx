import { useMemo, useState } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { count } from '../../../rules/format';
import { Button } from '../../../ui/controls';
import { useAction, useNavigate } from '../../../ui/hooks';
import { ErrorNote, Note } from '../../../ui/layout';
import { useQueryState } from '../../../ui/location';
import { useUnsent } from '../../../ui/unsent';
import type { Analysis } from '../definition';
import { explainStale } from '../../../api/failure';
import { Exceptions } from './exceptions';
import { MoveForm } from './move-form';
import { NameGroups } from './name-groups';
import type { Arm, Sorting, Step } from './sorting';
import { ARMS, OUTCOMES, type Subject, type TabStep } from './subjects';

/** `S` is the sorting as the service stores it. */
type Props<S> = {
  subject: Subject;
  current: S;
  names: Arm[];
  analyses: Analysis[];
  apply: (base: S, steps: TabStep[]) => S;
  show: (sorting: S) => Sorting;
  save: (sorting: S) => Promise<unknown>;
};

export function Sorter<S extends { version: number }>({
  subject,
  current,
  names,
  analyses,
  apply,
  show,
  save,
}: Props<S>) {
  const { link } = useProject();
  const navigate = useNavigate();
  const action = useAction();
  const [{ analysis = 'proposals' }] = useQueryState();
  const [draft, setDraft] = useUnsent<{ base: S; steps: TabStep[] }>(subject.draft);
  const other = subject === ARMS ? OUTCOMES : ARMS;
  const [otherDraft] = useUnsent(other.draft);
  const [selected, setSelected] = useState<string[]>([]);
  const [filter, setFilter] = useState('');
  const { base, steps } = draft ?? { base: current, steps: [] };
  const changed = useMemo(() => apply(base, steps), [apply, base, draft]);
  const sorting = show(changed);
  const setSteps = (next: TabStep[]) => setDraft(next.length > 0 ? { base, steps: next } : undefined);
  const addStep = (step: Step) => setSteps([...steps, { ...step, path: subject.path }]);

  function move(to: string | null) {
    addStep({ kind: 'move', names: selected, to });
    setSelected([]);
    setFilter('');
  }

  function leave() {
    setDraft(undefined);
    navigate(otherDraft ? link(`${other.path}?analysis=${analysis}`) : link('analyses', analysis));
  }

  return (
    <>
      {otherDraft && (
        <Note>
          Your changes to the {other === ARMS ? 'arms' : 'outcomes and times'} are not saved yet. They come next.
        </Note>
      )}
      <NameGroups
        subject={subject}
        sorting={sorting}
        arms={names}
        analyses={analyses}
        filter={filter}
        onFilter={setFilter}
        selected={selected}
        onSelect={setSelected}
        onStep={addStep}
      />
      <Exceptions subject={subject} sorting={sorting} arms={names} onStep={addStep} />
      <div class="card row toolbar arm-toolbar">
        {base.version === current.version ? (
          <ErrorNote error={action.error} />
        ) : (
          <Note tone="warn">
            <span class="grow">
              Somebody else has grouped {subject.path === 'arms' ? 'arms' : 'outcomes or times'} since you began. Your
              changes are kept, but not saved.
            </span>
            <Button action={action} onClick={() => setDraft({ base: current, steps })}>
              Add my changes to theirs
            </Button>
          </Note>
        )}
        {selected.length > 0 ? (
          <>
            <MoveForm
              label={`${subject.group} for ${count(selected.length, 'ticked name')}`}
              sorting={sorting}
              onMove={move}
            />
            <Button onClick={() => setSelected([])}>Untick all</Button>
          </>
        ) : (
          <>
            <span class="status muted" role="status">
              {count(names.length, 'name')}, {count(sorting.interventions.length, subject.group.toLowerCase())}
              {draft && `; ${count(steps.length, 'change')} to save`}
            </span>
            {draft && (
              <Button kind="quiet" action={action} onClick={() => setSteps(steps.slice(0, -1))}>
                Undo
              </Button>
            )}
            <Button action={action} confirm={draft && 'Discard your changes?'} onClick={leave}>
              {draft ? 'Discard' : 'Cancel'}
            </Button>
            <Button kind="primary" action={action} onClick={() => save(changed).then(leave, explainStale)}>
              Save
            </Button>
          </>
        )}
      </div>
    </>
  );
}
