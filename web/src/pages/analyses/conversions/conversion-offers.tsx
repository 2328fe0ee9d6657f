import { Button, Field, Form, textOf } from '../../../ui/controls';
import { useUpdate, type StudyProps } from '../result/use-result';
import {
  CONVERSIONS,
  conversionsChange,
  CORRELATION_LABEL,
  isConversion,
  withPlainConversions,
  type Conversions,
} from './conversions';

/** The conversions that would bring a listed study in. Each then holds for the whole analysis. */
export function ConversionOffers({ result, study }: StudyProps) {
  const update = useUpdate(result);
  const { definition } = result.analysis;
  const choose = (members: Conversions) =>
    update(withPlainConversions({ ...definition, ...conversionsChange(definition, members) }));
  return (
    <>
      {study.offeredConversions?.filter(isConversion).map((name) => (
        <div key={name} class="row tight">
          {name === 'changeCorrelation' ? (
            <Form
              inline
              submit="Calculate changes"
              onSubmit={(data) => choose({ changeCorrelation: textOf(data, 'correlation') })}
            >
              <Field label={CORRELATION_LABEL}>
                <input name="correlation" required inputMode="decimal" />
              </Field>
            </Form>
          ) : (
            <Button onClick={() => choose({ [name]: true })}>{CONVERSIONS[name].label}</Button>
          )}
          <small>{CONVERSIONS[name].assumption}</small>
        </div>
      ))}
    </>
  );
}
