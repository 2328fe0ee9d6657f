// Which studies a stage takes, and how they are handed out.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Field, Form, textOf } from '../../ui/controls';
import { Card, Note } from '../../ui/layout';
import { StudySourceField } from './study-source-field';

type Stage = Schemas['StageView'];

function settingsOf(stage: Stage, data: FormData): Schemas['StageSettingsRequest'] {
  const removable = {
    requiresInclude: textOf(data, 'requiresInclude') || undefined,
    maxUnfinishedStudies: Number(data.get('maxUnfinishedStudies')) || undefined,
  };
  return {
    ...removable,
    baseVersion: stage.settingsVersion,
    sessionTimeoutMinutes: Number(data.get('sessionTimeoutMinutes')),
    clear: Object.entries(removable).flatMap(([name, value]) => (value === undefined ? [name] : [])),
  };
}

const shownOf = (stage: Stage) =>
  [stage.requiresInclude, stage.maxUnfinishedStudies, stage.sessionTimeoutMinutes].join();

export function StageSettings({ stage }: { stage: Stage }) {
  const { api } = useProject();
  const [saved, setSaved] = useState(false);

  const [opened, setOpened] = useState<Stage>();
  // The page's other cards raise the version too. Only a change to these fields makes the edit stale.
  const base = opened && shownOf(opened) !== shownOf(stage) ? opened : stage;
  function edit() {
    setOpened(opened ?? stage);
    setSaved(false);
  }
  async function save(data: FormData) {
    const { id } = await api.post('/stages/{stage}/settings', { stage: stage.id }, settingsOf(base, data));
    await api.succeeded(id);
    setOpened(undefined);
    setSaved(true);
  }

  return (
    <Card title="Handing out studies">
      <Form submit="Save the settings" onSubmit={save} onInput={edit}>
        <StudySourceField stage={stage} />
        <Field label="Unfinished studies per reviewer" hint="Leave it empty for no limit.">
          <input
            class="short"
            type="number"
            min={1}
            name="maxUnfinishedStudies"
            defaultValue={stage.maxUnfinishedStudies || ''}
          />
        </Field>
        <Field label="Minutes until an abandoned study is offered to others">
          <input
            class="short"
            type="number"
            min={1}
            required
            name="sessionTimeoutMinutes"
            defaultValue={stage.sessionTimeoutMinutes}
          />
        </Field>
      </Form>
      {saved && <Note tone="good">The settings are saved.</Note>}
    </Card>
  );
}
