// Names the rows of one subgroup at one time point. Renaming and removing apply to the whole outcome.
import type { Editor } from '../editor';
import { removeInstances } from '../remove';
import { RemoveButton } from '../table/remove-button';
import { renameSubgroup } from './by-outcome';
import { NameInput } from './name-input';
import { joined, type Outcome, type TimePoint } from './outcome';

/** The field cuts off a longer name, so that is repeated below it. */
const FITTING_CHARACTERS = 11;

type Props = {
  name: string;
  time: TimePoint;
  outcome: Outcome;
  editor: Editor;
  onSubgroups?: (names: string[]) => void;
};

export function SubgroupHead({ name, time, outcome, editor: { form, readOnly }, onSubgroups }: Props) {
  if (readOnly) return <span>{joined(time.name, name)}</span>;
  const label = joined(outcome.name, name);
  const names = outcome.subgroups ?? [];
  const others = names.filter((other) => other !== name);
  const instances = outcome.times
    .flatMap(({ rows }) => rows)
    .flatMap(({ subgroup, instance }) => (subgroup === name && instance) || []);

  function rename(next: string) {
    if (!next) return;
    form.apply(renameSubgroup(outcome, name, next));
    onSubgroups?.([...others, next]);
  }

  async function remove() {
    await removeInstances(form, label, instances);
    onSubgroups?.(others);
  }

  return (
    <div class="time subgroup">
      <NameInput label="Subgroup" value={name} taken={names} tabIndex={-1} onCommit={rename} />
      <RemoveButton name={label} isInTable onClick={remove} />
      <small>{name.length > FITTING_CHARACTERS ? joined(time.name, name) : time.name}</small>
    </div>
  );
}
