import { useProject } from '../../../api/context';
import { DIRECTIONS } from '../../../templates/outcome-table';
import { Button, Field, Form, textOf } from '../../../ui/controls';
import { MoveForm } from '../arms/move-form';
import { applyStep, type Sorting } from '../arms/sorting';
import { directionChange, scaleChange } from '../definition';
import { useUpdate, type Result } from '../result/use-result';
import { explainStale } from '../stale';
import { armText, factorLabel, timeText, unitText } from '../wording';

type Props = { result: Result; sorting: Sorting; reason: string; name: string };

/** Settles one arm, time or unit, for every study that has it. */
export function ObstacleRemedy({ result, sorting, reason, name }: Props) {
  const { api } = useProject();
  const update = useUpdate(result);
  const { definition } = result.analysis;
  const sort = (to: string | null) =>
    api
      .post('/interventions', {}, { sorting: applyStep(sorting, { kind: 'move', arms: [name], to }) })
      .catch(explainStale);
  switch (reason) {
    case 'unsortedArm':
      return <MoveForm label={`Intervention for “${armText(name)}”`} sorting={sorting} onMove={sort} />;
    case 'otherTime':
      return (
        <Button onClick={() => update({ times: [...definition.times, name] })}>Also pool “{timeText(name)}”</Button>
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
