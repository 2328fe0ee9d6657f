import { useState } from 'preact/hooks';
import { nameKey } from '../../../rules/analysis';
import { toggled } from '../../../rules/format';
import { Button, Choice } from '../../../ui/controls';
import { Badge, Card, Empty } from '../../../ui/layout';
import { type Analysis } from '../definition';
import { armText, studiesText } from '../wording';
import { RenameDialog } from './rename-dialog';
import { comparedIds, groupsOf, NOT_ANALYSED, type Arm, type Sorting, type Step } from './sorting';
import type { Subject } from './subjects';

type Props = {
  subject: Subject;
  sorting: Sorting;
  arms: Arm[];
  analyses: Analysis[];
  filter: string;
  onFilter: (filter: string) => void;
  selected: string[];
  onSelect: (names: string[]) => void;
  onStep: (step: Step) => void;
};

const aboutArm = ({ studies, control }: Arm) =>
  (studies.length === 1 ? studies[0]!.label : studiesText(studies.length)) + (control ? ', control' : '');

export function NameGroups({ subject, sorting, arms, analyses, filter, onFilter, selected, onSelect, onStep }: Props) {
  const [renamed, setRenamed] = useState<string>();
  const found = arms.filter(({ name }) => nameKey(name).includes(nameKey(filter)));
  const compared = comparedIds(analyses);
  const groups = groupsOf(sorting, found).filter((group) => group.arms.length > 0 || (group.intervention && !filter));
  const marksNew = arms.some((arm) => !arm.new);
  const tick = (more: Arm[]) => onSelect([...new Set([...selected, ...more.map(({ name }) => name)])]);
  return (
    <Card>
      <div class="row">
        <input
          class="grow"
          type="search"
          aria-label="Find names"
          placeholder="Find names"
          value={filter}
          onInput={(event) => onFilter(event.currentTarget.value)}
        />
        <Button onClick={() => tick(found)}>Tick all shown</Button>
        {subject.path === 'arms' && (
          <>
            <Button onClick={() => tick(found.filter(({ control }) => control))}>Tick the controls</Button>
            <Button onClick={() => tick(found.filter(({ control }) => !control))}>Tick all but the controls</Button>
          </>
        )}
      </div>
      {found.length === 0 && <Empty>No {subject.path.slice(0, -1)} has such a name.</Empty>}
      <div class="arm-groups">
        {groups.map(({ intervention, arms: own }) => (
          <div
            key={intervention?.id}
            class={own.length > 2 ? 'large' : undefined}
            role="group"
            aria-label={intervention?.name ?? NOT_ANALYSED}
          >
            <div class="row tight">
              <b class="grow">{intervention?.name ?? NOT_ANALYSED}</b>
              {own.length > 1 && (
                <Button kind="quiet" onClick={() => tick(own)}>
                  Tick all
                </Button>
              )}
              {intervention && (
                <Button kind="quiet" onClick={() => setRenamed(intervention.name)}>
                  Rename
                </Button>
              )}
            </div>
            <div class="row tight">
              {own.map((arm) => (
                <Choice
                  key={arm.name}
                  checked={selected.includes(arm.name)}
                  onChange={() => onSelect(toggled(selected, arm.name))}
                >
                  <span>
                    {armText(arm.name)} <small>{aboutArm(arm)}</small>{' '}
                    {marksNew && arm.new && <Badge tone="warn">New</Badge>}
                  </span>
                </Choice>
              ))}
              {own.length === 0 && compared.includes(intervention?.id) && (
                <Badge tone="warn">No names left, but an analysis compares it</Badge>
              )}
            </div>
          </div>
        ))}
      </div>
      {renamed && (
        <RenameDialog
          subject={subject}
          sorting={sorting}
          from={renamed}
          onStep={onStep}
          onClose={() => setRenamed(undefined)}
        />
      )}
    </Card>
  );
}
