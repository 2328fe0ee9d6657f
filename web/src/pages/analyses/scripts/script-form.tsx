import { useState } from 'preact/hooks';
import { Button, Field } from '../../../ui/controls';
import { useAction } from '../../../ui/hooks';
import { Icon } from '../../../ui/icon';
import { Card, ErrorNote } from '../../../ui/layout';
import { Select } from '../../../ui/select';
import type { EditorProps } from '../syntheses/kind';
import { InputFields } from './input-fields';
import {
  defaultName,
  exportsOf,
  inputsFor,
  MOST_INPUTS,
  MOST_NAME_CHARACTERS,
  newInput,
  STARTERS,
  startersOf,
  type Exportable,
  type Starter,
} from './inputs';
import { scriptPaths } from './run';

/** An outside result of an earlier release has only its name here, until a run replaces it. */
export function ScriptForm({ stored, exportable, save, cancel }: EditorProps & { exportable: Exportable }) {
  const action = useAction();
  const [name, setName] = useState(stored?.name ?? '');
  const [starter, setStarter] = useState(stored?.script?.starter ?? (exportable.analyses[0] ? 'pairwise' : 'blank'));
  const [inputs, setInputs] = useState(() => stored?.script?.inputs ?? inputsFor(starter, [], exportable));
  const proposedName = defaultName(starter, inputs, exportable);

  function submit(event: Event) {
    event.preventDefault();
    const content = stored?.outside ? stored : { script: { ...stored?.script, starter, inputs } };
    void action.run(() => save({ ...content, name: name.trim() || proposedName }));
  }

  function chooseStarter(chosen: Starter) {
    setStarter(chosen);
    setInputs(inputsFor(chosen, inputs, exportable));
  }

  const othersThan = (index: number) => inputs.filter((_, at) => at !== index);
  const addInput = () => setInputs([...inputs, newInput(exportsOf(exportable)[0]!, exportable, inputs, inputs.at(-1))]);
  return (
    <form class="stack" onSubmit={submit}>
      <fieldset class="stack" disabled={action.busy}>
        <Card>
          {!stored?.outside && scriptPaths(stored?.script).length === 0 && (
            <Select
              label="Begin with"
              hint="A script that runs as it is. You adapt it, or replace it with your own."
              options={startersOf(exportable).map((each) => [each, STARTERS[each].label])}
              value={starter}
              onChange={(chosen) => chooseStarter(chosen!)}
            />
          )}
          <Field label="Name" hint="It is also the heading in the manuscript.">
            <input
              maxLength={MOST_NAME_CHARACTERS}
              placeholder={proposedName}
              value={name}
              onInput={(event) => setName(event.currentTarget.value)}
            />
          </Field>
        </Card>
        {!stored?.outside && (
          <Card title="Data for the script">
            {inputs.map((input, index) => (
              <InputFields
                key={index}
                number={index + 1}
                input={input}
                others={othersThan(index)}
                exportable={exportable}
                onChange={(next) => setInputs(inputs.map((each, at) => (at === index ? next : each)))}
                onRemove={() => setInputs(othersThan(index))}
              />
            ))}
            {inputs.length < MOST_INPUTS && exportsOf(exportable).length > 0 && (
              <div>
                <Button kind="quiet" onClick={addInput}>
                  <Icon name="plus" /> Add an input
                </Button>
              </div>
            )}
          </Card>
        )}
      </fieldset>
      <div class="card row toolbar">
        <ErrorNote error={action.error} />
        <Button action={action} onClick={cancel}>
          Cancel
        </Button>
        <button class="primary" aria-disabled={action.busy || undefined}>
          Save
        </button>
      </div>
    </form>
  );
}
