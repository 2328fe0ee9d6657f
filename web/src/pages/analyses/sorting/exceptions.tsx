import { useState } from 'preact/hooks';
import { compareNames } from '../../../rules/tree';
import { Button } from '../../../ui/controls';
import { Card } from '../../../ui/layout';
import { Select } from '../../../ui/select';
import { armText } from '../wording';
import { MoveForm } from './move-form';
import { NOT_ANALYSED, type Arm, type Sorting, type Step } from './sorting';
import type { Subject } from './subjects';

type Props = { subject: Subject; sorting: Sorting; arms: Arm[]; onStep: (step: Step) => void };

export function Exceptions({ subject, sorting, arms, onStep }: Props) {
  const [study, setStudy] = useState<string>();
  const labels = new Map(arms.flatMap(({ studies }) => studies.map(({ id, label }) => [id, label] as const)));

  function add(arm: string, to: string | null) {
    const armKey = arms.find(({ name }) => name === arm)?.studies.find(({ id }) => id === study)?.armKey;
    onStep({ kind: 'move', names: [arm], studyId: study, armKey, to });
    setStudy(undefined);
  }

  return (
    <Card title="Exceptions">
      {sorting.arms.map(
        ({ arm, studyId, interventionId }) =>
          studyId && (
            <div class="row">
              <span class="grow">
                “{armText(arm)}” in {labels.get(studyId) ?? 'a study without results now'}:{' '}
                <b>{sorting.interventions.find(({ id }) => id === interventionId)?.name ?? NOT_ANALYSED}</b>
              </span>
              <Button kind="quiet" onClick={() => onStep({ kind: 'dropException', names: [arm], studyId })}>
                Remove
              </Button>
            </div>
          ),
      )}
      <Select
        label="Add an exception for a study"
        hint={subject.exceptionHint}
        none="Choose a study"
        options={[...labels].sort(([, a], [, b]) => compareNames(a, b))}
        value={study}
        onChange={setStudy}
      />
      {arms
        .filter(({ studies }) => studies.some(({ id }) => id === study))
        .map(({ name }) => (
          <MoveForm
            key={name}
            label={`${subject.group} for “${armText(name)}” in this study`}
            sorting={sorting}
            onMove={(to) => add(name, to)}
          />
        ))}
    </Card>
  );
}
