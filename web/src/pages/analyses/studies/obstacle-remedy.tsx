import { useProject } from '../../../api/context';
import { DIRECTIONS } from '../../../rules/outcome-table';
import { Button, Field, Form, textOf } from '../../../ui/controls';
import { MoveForm } from '../sorting/move-form';
import { applyStep, type Sorting } from '../sorting/sorting';
import { directionChange, scaleChange } from '../definition';
import { useUpdate, type StudyProps } from '../result/use-result';
import { explainStale } from '../../../api/failure';
import { armText, factorLabel, timeText, unitText } from '../wording';
import { HealthyValueForm } from './healthy-value';
import { NameRemedy } from './name-remedy';

type Props = StudyProps & { sorting: Sorting; reason: string; name: string };

/** Settles one arm, outcome, time or unit. */
export function ObstacleRemedy({ result, study, sorting, reason, name }: Props) {
  const { api } = useProject();
  const update = useUpdate(result);
  const { definition } = result.analysis;
  const sort = (to: string | null) =>
    api
      .post('/interventions', {}, { sorting: applyStep(sorting, { kind: 'move', names: [name], to }) })
      .catch(explainStale);
  switch (reason) {
    case 'unsortedArm':
      return (
        <>
          <div class="row tight" role="group" aria-label={`Where does “${armText(name)}” belong?`}>
            <span>“{armText(name)}” is</span>
            {[result.intervention, result.comparator].map(
              (side) => side && <Button onClick={() => sort(side)}>{side}</Button>,
            )}
          </div>
          <MoveForm label={`Intervention for “${armText(name)}”`} sorting={sorting} onMove={sort} />
        </>
      );
    case 'unsortedOutcome':
      return <NameRemedy result={result} study={study} list="outcomes" name={name} />;
    case 'unsortedTime':
    case 'otherTime':
      return (
        <>
          {reason === 'unsortedTime' && name && <NameRemedy result={result} study={study} list="times" name={name} />}
          <Button onClick={() => update({ times: [...definition.times, name] })}>Also pool “{timeText(name)}”</Button>
        </>
      );
    case 'otherUnit':
      return (
        <Form
          inline
          submit="Convert"
          onSubmit={(data) => update(scaleChange(definition, name, { factor: textOf(data, 'factor') }))}
        >
          <Field label={factorLabel(name, definition)}>
            <input name="factor" required inputMode="decimal" />
          </Field>
        </Form>
      );
    case 'noHealthyValue':
      return <HealthyValueForm result={result} study={study} unit={name} />;
    case 'unknownDirection':
      return (
        <>
          {(['lower', 'higher'] as const).map((better) => (
            <Button onClick={() => update(directionChange(definition, name, better))}>
              {DIRECTIONS[better]} on “{unitText(name)}”
            </Button>
          ))}
        </>
      );
    default:
      return null;
  }
}
