// A result from another program. It is stored as a run without scripts.
import { useState } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { preferenceStore } from '../../../api/storage';
import { dateTime } from '../../../rules/format';
import { Button, Choice, Field, Form } from '../../../ui/controls';
import { Dialog } from '../../../ui/dialog';
import { Icon } from '../../../ui/icon';
import type { ViewProps } from '../syntheses/kind';
import { downloadKey } from './folder-download';
import { MOST_FILE_BYTES } from './output-files';
import { scriptOf, withItem, withRun, type Item, type RunFile } from './run';
import { upload, uploadCopies } from './transfer';
import { TypedFields } from './typed-fields';
import { blankValue, typedValue, valuesCsv } from './typed-values';

const isFigure = ({ path }: RunFile) => path.startsWith('figures/');
const figurePath = (isJpeg: boolean) => `figures/figure.${isJpeg ? 'jpg' : 'png'}`;

/** The stored files that stay. An outside result of an earlier release has only its figure. */
function keptFiles({ synthesis: { definition }, script }: ViewProps['result']): RunFile[] {
  if (definition.script) return definition.script.run?.files.filter(({ path }) => path !== 'values.csv') ?? [];
  return script!.figures.flatMap(({ fileId, svg }) =>
    svg ? [{ path: figurePath(svg.includes('data:image/jpeg')), id: fileId }] : [],
  );
}

export function TypedDialog({ result: latest, update, onClose }: ViewProps & { onClose: () => void }) {
  const { api } = useProject();
  // Save replaces the version that was opened. Only a refusal moves on to the latest.
  const [opened, setOpened] = useState<ViewProps['result'] | undefined>(latest);
  const result = opened ?? latest;
  const { id, version, definition } = result.synthesis;
  const run = result.script!;
  const storedValues = run.values.map((value) => typedValue(value, definition.name));
  const [values, setValues] = useState(run.hasRun ? storedValues : [blankValue(definition.name)]);
  const [figure, setFigure] = useState<File>();
  const [dropsFigure, setDropsFigure] = useState(false);
  const downloaded = preferenceStore.get(downloadKey(id));
  const asOf = definition.outside?.source.asOf ?? downloaded ?? run.asOf;

  async function filesToStore(): Promise<RunFile[]> {
    if (figure && figure.size > MOST_FILE_BYTES)
      throw new RangeError(`${figure.name} is larger than 7 MiB, the limit for a figure.`);
    const added = await upload(api, [
      ...(values.length > 0 ? [{ path: 'values.csv', file: new Blob([valuesCsv(values)]) }] : []),
      ...(figure ? [{ path: figurePath(figure.type === 'image/jpeg'), file: figure }] : []),
    ]);
    const kept = keptFiles(result).filter((file) => !isFigure(file) || !(figure || dropsFigure));
    return [...kept, ...added, ...(definition.script?.run ? [] : await uploadCopies(api, id, asOf))];
  }

  async function save() {
    // Replacing a result of an earlier release outdates its ratings, even if it has the same numbers.
    const isUnchanged = run.hasRun && !figure && !dropsFigure && valuesCsv(values) === valuesCsv(storedValues);
    if (isUnchanged) return onClose();
    const stored = scriptOf(definition).items ?? [];
    const typed: Item[] = [
      ...values.map(({ term }): Item => ({ kind: 'value', name: term.trim(), place: 'paper' })),
      ...(figure ? [{ kind: 'figure', name: 'figure', place: 'paper' } as const] : []),
    ];
    const unplaced = typed.filter(({ kind, name }) => !stored.some((item) => item.kind === kind && item.name === name));
    const next = unplaced.reduce(withItem, withRun(definition, await filesToStore()));
    await update(next, { baseVersion: version }).catch((error: unknown) => {
      setOpened(undefined);
      throw error;
    });
    onClose();
  }

  const hasFigure = run.figures.length > 0;
  return (
    <Dialog title="A result from another program" onClose={onClose}>
      <Form submit="Save the result" onSubmit={save} pinsSubmit>
        {!run.hasRun && (
          <p>
            It counts as computed from{' '}
            {downloaded ? `the folder that you downloaded on ${dateTime(downloaded)}` : 'today’s data'}.
          </p>
        )}
        {run.hasRun && definition.outside && (
          <p>If you change it, its outcomes in the summary of findings must be rated again.</p>
        )}
        {values.map((value, index) => (
          <TypedFields
            key={index}
            number={index + 1}
            value={value}
            onChange={(next) => setValues((all) => all.map((each, at) => (at === index ? next : each)))}
            onRemove={() => setValues(values.filter((_, at) => at !== index))}
          />
        ))}
        <div>
          <Button kind="quiet" onClick={() => setValues([...values, blankValue()])}>
            <Icon name="plus" /> Add a value
          </Button>
        </div>
        <Field label={hasFigure ? 'Replace the figure' : 'Figure'} hint="A PNG or JPEG file of at most 7 MiB.">
          <input
            type="file"
            accept="image/png,image/jpeg"
            onChange={(event) => setFigure(event.currentTarget.files?.[0])}
          />
        </Field>
        {hasFigure && !figure && (
          <Choice checked={dropsFigure} onChange={() => setDropsFigure(!dropsFigure)}>
            Remove the figure
          </Choice>
        )}
      </Form>
      <div class="row">
        <Button onClick={onClose}>Cancel</Button>
      </div>
    </Dialog>
  );
}
