import { useState } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { count } from '../../../rules/format';
import { Button } from '../../../ui/controls';
import { useAction, useNavigate } from '../../../ui/hooks';
import { ErrorNote, Note } from '../../../ui/layout';
import { useQueryState } from '../../../ui/location';
import { useUnsent } from '../../../ui/unsent';
import type { Analysis } from '../definition';
import { explainStale } from '../stale';
import { ArmGroups } from './arm-groups';
import { Exceptions } from './exceptions';
import { MoveForm } from './move-form';
import { applySteps, type Arm, type Sorting, type Step } from './sorting';

type Props = { current: Sorting; arms: Arm[]; analyses: Analysis[] };

export function ArmSorter({ current, arms, analyses }: Props) {
  const { api, link } = useProject();
  const navigate = useNavigate();
  const action = useAction();
  const [{ analysis = 'proposals' }] = useQueryState();
  const [draft, setDraft] = useUnsent<{ base: Sorting; steps: Step[] }>('arm sorting');
  const [selected, setSelected] = useState<string[]>([]);
  const [filter, setFilter] = useState('');
  const { base, steps } = draft ?? { base: current, steps: [] };
  const sorting = applySteps(base, steps, analyses);
  const setSteps = (next: Step[]) => setDraft(next.length > 0 ? { base, steps: next } : undefined);
  const addStep = (step: Step) => setSteps([...steps, step]);

  function move(to: string | null) {
    addStep({ kind: 'move', arms: selected, to });
    setSelected([]);
    setFilter('');
  }

  function leave() {
    setDraft(undefined);
    navigate(link('analyses', analysis));
  }

  const save = () => api.post('/interventions', {}, { sorting }, { refresh: false }).then(leave, explainStale);

  return (
    <>
      <ArmGroups
        sorting={sorting}
        arms={arms}
        analyses={analyses}
        filter={filter}
        onFilter={setFilter}
        selected={selected}
        onSelect={setSelected}
        onStep={addStep}
      />
      <Exceptions sorting={sorting} arms={arms} onStep={addStep} />
      <div class="card row toolbar arm-toolbar">
        {base.version === current.version ? (
          <ErrorNote error={action.error} />
        ) : (
          <Note tone="warn">
            <span class="grow">
              Somebody else has sorted arms since you began. Your changes are kept, but not saved.
            </span>
            <Button action={action} onClick={() => setDraft({ base: current, steps })}>
              Add my changes to theirs
            </Button>
          </Note>
        )}
        {selected.length > 0 ? (
          <>
            <MoveForm
              label={`Intervention for ${count(selected.length, 'ticked name')}`}
              sorting={sorting}
              onMove={move}
            />
            <Button onClick={() => setSelected([])}>Untick all</Button>
          </>
        ) : (
          <>
            <span class="status muted" role="status">
              {count(arms.length, 'name')}, {count(sorting.interventions.length, 'intervention')}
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
            <Button kind="primary" action={action} onClick={save}>
              Save
            </Button>
          </>
        )}
      </div>
    </>
  );
}
