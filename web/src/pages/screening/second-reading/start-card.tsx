// Choosing a model, and agreeing to what is sent to it.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { modelOrigins } from '../../../api/auth';
import { useProject } from '../../../api/context';
import { useGet } from '../../../api/query';
import { PILOT_RECORDS, promptOf } from '../../../rules/model-reading';
import { Field, Form, textOf } from '../../../ui/controls';
import { Loaded, Note } from '../../../ui/layout';
import { EndpointFields, endpointOf, hostOf } from './endpoint-fields';
import type { Reader } from './use-reader';

type Props = {
  stage: Schemas['StageView'];
  reader: Reader;
  onStarted: (run: Parameters<Reader['read']>[0]) => void;
};

export function StartCard({ stage, reader, onStarted }: Props) {
  const { api } = useProject();
  const profile = useGet('/profiles/{profile}', { profile: stage.profileId! });
  const [origin, setOrigin] = useState(modelOrigins()[0]);
  if (!origin) return <Note>This is off. The server’s operator can turn it on with the option model-origins.</Note>;

  async function start(data: FormData, { definition, publishedVersion }: Schemas['ProfileView']) {
    const asked = { model: textOf(data, 'model'), prompt: promptOf(definition!) };
    const run = { ...(await reader.connect(endpointOf(origin!, data), asked, false)), origin: origin! };
    const body = { ...run, profileVersion: publishedVersion };
    const { id } = await api.post('/stages/{stage}/model-runs', { stage: stage.id }, body);
    onStarted({ ...run, id });
  }

  return (
    <Loaded from={profile}>
      {(loaded) =>
        loaded.definition?.criteria?.trim() ? (
          <div class="setup run-card">
            <Form submit={`Read the first ${PILOT_RECORDS}`} keepsInput onSubmit={(data) => start(data, loaded)}>
              <Field label="Service">
                <select value={origin} onChange={(event) => setOrigin(event.currentTarget.value)}>
                  {modelOrigins().map((each) => (
                    <option value={each}>{hostOf(each)}</option>
                  ))}
                </select>
              </Field>
              <Field label="Model" hint="Its name at that service">
                <input name="model" required maxLength={200} />
              </Field>
              <EndpointFields key={origin} />
              <details>
                <summary>The prompt</summary>
                <p class="lines">{promptOf(loaded.definition)}</p>
              </details>
              <label key={`consent ${origin}`} class="choice">
                <input type="checkbox" required />
                <span>
                  Your criteria, and the titles and abstracts, go to {hostOf(origin)}. Their licences allow that.
                </span>
              </label>
              <small>The manuscript reports every run, even if you stop.</small>
            </Form>
          </div>
        ) : (
          <Note>The model needs your eligibility criteria. Write and publish them under Protocol first.</Note>
        )
      }
    </Loaded>
  );
}
