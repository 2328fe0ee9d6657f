import { useState } from 'preact/hooks';
import { Button, Choice, Field, Form, textOf } from '../../../ui/controls';
import { healthyChange } from '../definition';
import { useUpdate, type StudyProps } from '../result/use-result';

/** Asks what stands in for the sham that a study lacks. */
export function HealthyValueForm({ result, study, unit }: StudyProps & { unit: string }) {
  const update = useUpdate(result);
  const [isForAll, setForAll] = useState(false);
  const save = (value: string) =>
    update(healthyChange(result.analysis.definition, { studyId: isForAll ? undefined : study.id, unit, value }));
  return (
    <Form inline submit="Use this value" onSubmit={(data) => save(textOf(data, 'healthy'))}>
      <Field label="Healthy value">
        <input name="healthy" required inputMode="decimal" />
      </Field>
      <Choice checked={isForAll} onChange={() => setForAll(!isForAll)}>
        For all studies without a sham
      </Choice>
    </Form>
  );
}

/** The study's own healthy values, so that a wrong one can be withdrawn. */
export function OwnHealthyValues({ result, study }: StudyProps) {
  const update = useUpdate(result);
  const { definition } = result.analysis;
  return (
    <>
      {definition.healthyValues
        ?.filter(({ studyId }) => studyId === study.id)
        .map(({ studyId, unit, value }) => (
          <div key={unit} class="row tight">
            <span>
              Healthy value: {value} {unit}
            </span>
            <Button kind="quiet" onClick={() => update(healthyChange(definition, { studyId, unit }))}>
              Forget this
            </Button>
          </div>
        ))}
    </>
  );
}
