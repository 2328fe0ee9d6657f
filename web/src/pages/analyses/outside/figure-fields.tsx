import { useProject } from '../../../api/context';
import { ok } from '../../../api/failure';
import { sizeText } from '../../../components/full-texts/transfer';
import { Button, Field } from '../../../ui/controls';
import type { useAction } from '../../../ui/hooks';
import type { Outside } from './sources';

const MOST_BYTES = 7 * 1024 * 1024;

type Props = { outside: Outside; action: ReturnType<typeof useAction>; onChange: (part: Partial<Outside>) => void };

export function FigureFields({ outside: { figureId, caption }, action, onChange }: Props) {
  const { api } = useProject();

  // A browser may report an early refusal as a lost connection, so the size is checked here too.
  async function upload(file: File) {
    if (file.size > MOST_BYTES)
      throw new RangeError(`${file.name} has ${sizeText(file.size)}. A figure has at most ${sizeText(MOST_BYTES)}.`);
    onChange({ figureId: ok(await api.client.files.uploadFigure(api.project, file)).receipt.id });
  }

  function choose(input: HTMLInputElement) {
    const file = input.files?.[0];
    if (file) void action.run(() => upload(file).finally(() => (input.value = '')));
  }

  return (
    <>
      <Field
        label={figureId ? 'Replace the figure' : 'Figure'}
        hint={`A PNG or JPEG file of at most ${sizeText(MOST_BYTES)}. At 600 dpi it can be as large as A3.`}
      >
        <input type="file" accept="image/png,image/jpeg" onChange={(event) => choose(event.currentTarget)} />
      </Field>
      {figureId && (
        <>
          <Field label="Caption" hint="The figure is uploaded. Say what it shows.">
            <input
              required
              maxLength={600}
              value={caption ?? ''}
              onInput={(event) => onChange({ caption: event.currentTarget.value })}
            />
          </Field>
          <div class="row">
            <Button kind="quiet" onClick={() => onChange({ figureId: undefined, caption: undefined })}>
              Remove the figure
            </Button>
          </div>
        </>
      )}
    </>
  );
}
