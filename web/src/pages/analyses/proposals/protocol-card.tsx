import type { ComponentChildren } from 'preact';
import { useProject } from '../../../api/context';
import { Field } from '../../../ui/controls';
import { Card } from '../../../ui/layout';
import { SideArms } from '../sorting/side-arms';
import { armsOf, type Sorting } from '../sorting/sorting';
import { armText } from '../wording';

const SIDES = ['Name of the interventions', 'Name of the controls'];

type Props = {
  sorting: Sorting;
  /** A click also groups the arms of the studies that lack its outcome, so the card lists them all. */
  groupsArms: boolean;
  /** Given while the two groups are new, and so can be named here. */
  onRename?: (sorting: Sorting) => void;
  /** The proposals, as list items. */
  children: ComponentChildren;
};

export function ProtocolCard({ sorting, groupsArms, onRename, children }: Props) {
  const { link } = useProject();
  const renamed = (id: string, name: string) => ({
    ...sorting,
    interventions: sorting.interventions.map((each) => (each.id === id ? { ...each, name } : each)),
  });
  return (
    <Card title="The protocol’s analysis" actions={<a href={link('arms')}>Group the arms differently</a>}>
      <p class="muted">
        All interventions against their controls, at each study’s longest follow-up. Creating a plot confirms that these
        arms belong together.
      </p>
      {onRename && (
        <div class="side-names">
          {sorting.interventions.map(({ id, name }, at) => (
            <Field label={SIDES[at]!} hint={armsOf(sorting, id).map(armText).join('; ')}>
              <input value={name} onInput={({ currentTarget }) => onRename(renamed(id, currentTarget.value))} />
            </Field>
          ))}
        </div>
      )}
      {groupsArms && !onRename && <SideArms sorting={sorting} />}
      <ul class="list">{children}</ul>
    </Card>
  );
}
