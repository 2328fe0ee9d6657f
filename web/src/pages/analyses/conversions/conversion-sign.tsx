import { useState } from 'preact/hooks';
import { measureOf } from '../../../rules/analysis';
import { Button, Choice } from '../../../ui/controls';
import { useUpdate, type Result, type StudyProps } from '../result/use-result';
import { signChange } from './conversions';

const questionOf = ({ obstacles }: StudyProps['study']) => obstacles.find(({ reason }) => reason === 'unknownSign');

/** What a rise and a fall of the analysis's own measure are. */
function sidesOf({ analysis: { definition }, event }: Result): [string, string] {
  const { kind } = measureOf(definition);
  const of = event ? ` (${event})` : '';
  const on = definition.unit ? ` on ${definition.unit}` : '';
  if (kind === 'r') return ['a positive correlation', 'a negative correlation'];
  return kind === 'events' ? [`more events${of}`, `fewer events${of}`] : [`higher scores${on}`, `lower scores${on}`];
}

/** Which way a result of another measure runs. Shown while that is unknown, and to correct it afterwards. */
export function ConversionSign({ result, study }: StudyProps) {
  const update = useUpdate(result);
  const [isForAll, setForAll] = useState(false);
  const { definition } = result.analysis;
  const state = (reversed: boolean, studyId?: string) => update(signChange(definition, reversed, studyId));
  const question = questionOf(study);
  const row = result.rows.find((each) => each.studyId === study.id && each.conversions?.includes('otherMeasures'));
  if (!question) return row ? <Button onClick={() => state(!row.reversed, study.id)}>Reverse its sign</Button> : null;
  const own = question.name.replace(/^./, (initial) => initial.toUpperCase());
  return (
    <div class="row tight" role="group" aria-label="Direction of its result">
      {sidesOf(result).map((side, at) => (
        <Button onClick={() => state(at === 1, isForAll ? undefined : study.id)}>
          {own} mean {side}
        </Button>
      ))}
      {result.studies.some((other) => other !== study && questionOf(other)) && (
        <Choice checked={isForAll} onChange={() => setForAll(!isForAll)}>
          For all converted studies
        </Choice>
      )}
    </div>
  );
}
