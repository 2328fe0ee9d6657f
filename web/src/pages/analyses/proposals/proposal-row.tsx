import type { Schemas } from '@evidenced/client';
import { comparesArms, hasUnit, measureOf } from '../../../rules/analysis';
import { useProject } from '../../../api/context';
import { Button } from '../../../ui/controls';
import type { Action } from '../../../ui/hooks';
import { armsText, type Arm, type Sorting } from '../sorting/sorting';
import { convertsUnits, type ReportedName } from '../definition';
import { comparisonText, studiesText, timeText, unitText } from '../wording';

type Props = {
  proposal: Schemas['AnalysisProposal'];
  sorting: Sorting;
  arms: Arm[];
  /** The first of the page has the filled button. */
  isFirst: boolean;
  action: Action;
  onCreate: () => unknown;
};

function namesText(names: ReportedName[], textOf: (name: string) => string, isUsed: (name: string) => boolean): string {
  const list = (used: boolean) =>
    names
      .filter(({ name }) => isUsed(name) === used)
      .map(({ name, studyCount }) => `${textOf(name)} (${studiesText(studyCount)})`)
      .join('; ');
  return [list(true), list(false)].filter(Boolean).join('. You can add later: ');
}

export function ProposalRow({ proposal, sorting, arms, isFirst, action, onCreate }: Props) {
  const { archived } = useProject();
  const { definition, studyCount, times, units } = proposal;
  return (
    <li class="row">
      <div class="grow stack tight">
        <h3>{[definition.name, comparisonText(definition, sorting)].filter(Boolean).join(': ')}</h3>
        <dl class="analysis-facts">
          <dt>Effect</dt>
          <dd>
            {measureOf(definition).label}, from {studyCount > 1 && 'up to '}
            {studiesText(studyCount)}
          </dd>
          {comparesArms(definition) && (
            <>
              <dt>Arms</dt>
              <dd>
                {armsText(sorting, arms, definition.interventionId)} <b>versus</b>{' '}
                {armsText(sorting, arms, definition.comparatorId)}
              </dd>
            </>
          )}
          <dt>Time</dt>
          <dd>{namesText(times, timeText, (time) => definition.times.includes(time))}</dd>
          {hasUnit(definition) && (
            <>
              <dt>Units</dt>
              <dd>
                {namesText(units, unitText, (unit) => !convertsUnits(definition) || unit === (definition.unit ?? ''))}
              </dd>
            </>
          )}
        </dl>
      </div>
      <Button kind={isFirst ? 'primary' : undefined} action={action} disabled={archived} onClick={onCreate}>
        Create the forest plot
      </Button>
    </li>
  );
}
