import type { Schemas } from '@evidenced/client';
import { sameName } from '../../../rules/analysis';
import { Button, Choice } from '../../../ui/controls';
import { distinctNames, SETTINGS } from '../definition';
import { Select } from '../../../ui/select';
import { endProblem } from '../restrictions/ranges';
import { armsOf, type Sorting } from '../sorting/sorting';
import { chosenOutcomes, formOf, type FieldsProps } from './fields';
import { TextField } from './text-field';
import { WindowFields } from './window-fields';

type Props = FieldsProps & { sorting: Sorting };
type Subgroup = Schemas['ListedSubgroup'];

/** What the final answers can form subgroups by. */
function knownNames(props: Props): string[] {
  const { definition, sorting } = props;
  const kind = definition.subgroupsWithin;
  if (kind === 'outcome') return definition.outcomes;
  if (kind === 'arm') return armsOf(sorting, definition.interventionId);
  if (definition.subgroupsByBias) return ['Low', 'Some concerns', 'Unclear', 'Moderate', 'High', 'Serious', 'Critical'];
  if (!kind) return formOf(props)?.moderators.find(({ id }) => id === definition.subgroupQuestionId)?.choices ?? [];
  const list = ({ time: 'times', scale: 'units', participants: 'subgroups' } as const)[kind];
  const reported = chosenOutcomes(props).flatMap((outcome) => outcome[list]);
  return distinctNames(reported, [])
    .map(({ name }) => name)
    .filter(Boolean);
}

/** The subgroups that the lead puts first, renames or fills with several names. */
export function SubgroupList(props: Props) {
  const { definition, onChange } = props;
  const { subgroups = [], onlyListedSubgroups = false } = definition;
  const known = knownNames(props);
  const question = formOf(props)?.moderators.find(({ id }) => id === definition.subgroupQuestionId);
  const hasRanges = question?.numeric;
  const used = subgroups.flatMap(({ name, includes = [] }) => [name, ...includes]);
  const free = known.filter((name) => !used.some((other) => sameName(other, name)));
  const options = free.map((name): [string, string] => [name, name]);
  const set = (next: Subgroup[]) => onChange({ subgroups: next });
  const change = (at: number, part: Partial<Subgroup>) =>
    set(subgroups.map((each, index) => (index === at ? { ...each, ...part } : each)));
  const moveUp = (at: number) =>
    set([...subgroups.slice(0, at - 1), subgroups[at]!, subgroups[at - 1]!, ...subgroups.slice(at + 1)]);
  return (
    <fieldset class="stack tight">
      <legend>
        Order and headings of the subgroups <small>Those that you list come first.</small>
      </legend>
      {subgroups.map(({ name, includes = [], window }, at) => (
        <div key={at} class="row inline listed-subgroup" role="group" aria-label={`Subgroup ${at + 1}`}>
          <TextField label="Heading" value={name} onChange={(next = '') => change(at, { name: next })} />
          {definition.subgroupsWithin === 'time' && (
            <WindowFields window={window} onChange={(next) => change(at, { window: next })} />
          )}
          {hasRanges &&
            (['from', 'to'] as const).map((end) => (
              <TextField
                key={end}
                label={end === 'from' ? 'At least' : 'At most'}
                value={subgroups[at]![end]}
                problem={endProblem(subgroups[at]!, end)}
                onChange={(number) => change(at, { [end]: number })}
              />
            ))}
          {includes.map((held) => (
            <Choice
              key={held}
              checked
              onChange={() => change(at, { includes: includes.filter((other) => other !== held) })}
            >
              {held}
            </Choice>
          ))}
          {free.length > 0 && (
            <Select<string>
              label="Also holds"
              none="Choose"
              options={options}
              value={undefined}
              onChange={(held) => held && change(at, { includes: [...includes, held] })}
            />
          )}
          {at > 0 && (
            <Button kind="quiet" onClick={() => moveUp(at)}>
              Move up
            </Button>
          )}
          <Button kind="quiet" onClick={() => set(subgroups.filter((_, index) => index !== at))}>
            Remove
          </Button>
        </div>
      ))}
      <div class="row inline">
        {free.length > 0 && (
          <Select<string>
            label="List a subgroup"
            none="Choose"
            options={options}
            value={undefined}
            onChange={(name) => name && set([...subgroups, { name, includes: [name] }])}
          />
        )}
        <Button onClick={() => set([...subgroups, { name: '' }])}>{hasRanges ? 'Add a range' : 'Add a heading'}</Button>
        {subgroups.length > 0 && (
          <Choice
            checked={onlyListedSubgroups}
            onChange={() => onChange({ onlyListedSubgroups: !onlyListedSubgroups })}
          >
            {SETTINGS.onlyListedSubgroups}
          </Choice>
        )}
      </div>
    </fieldset>
  );
}
