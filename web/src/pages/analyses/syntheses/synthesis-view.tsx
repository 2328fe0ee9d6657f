import { useProject } from '../../../api/context';
import { explainStale } from '../../../api/failure';
import { useGet } from '../../../api/query';
import { Button } from '../../../ui/controls';
import { useNavigate } from '../../../ui/hooks';
import { Card, Loaded, Note } from '../../../ui/layout';
import type { Synthesis, ViewProps } from './kind';
import { isScript, kindOf } from './kinds';
import { useSynthesisNames } from './use-names';

export function SynthesisView({ synthesis }: { synthesis: Synthesis }) {
  const { id, version, definition } = synthesis;
  const { api, link, archived } = useProject();
  const navigate = useNavigate();
  const ids = { synthesis: id };
  const result = useGet('/syntheses/{synthesis}/result', ids);
  const listedName = useSynthesisNames([synthesis])(definition);
  const name = definition.name || (result.value?.summary.name ?? listedName);
  const View = kindOf(definition)?.View;

  async function remove() {
    // The address of the first synthesis does not change, so that page needs the refresh.
    const refresh = !location.hash.includes(id);
    await api.post('/syntheses/{synthesis}/delete', ids, { baseVersion: version }, { refresh }).catch(explainStale);
    navigate(link('analyses'), 'replace');
  }

  function view(value: ViewProps['result']) {
    const update: ViewProps['update'] = (next, options) =>
      api
        .post('/syntheses/{synthesis}', ids, { baseVersion: value.synthesis.version, definition: next, ...options })
        .catch(explainStale);
    return View && <View result={value} update={update} remove={remove} />;
  }

  // A script has its own heading. If its result cannot be read, it can still be edited or deleted.
  if (isScript(definition) && (result.value ?? !result.error)) return <Loaded from={result}>{view}</Loaded>;

  const actions = !archived && (
    <div class="row tight">
      <a class="button quiet" href={link('syntheses', id, 'edit')}>
        Edit
      </a>
      <Button kind="quiet" confirm={`Delete “${name}”? The extracted data stay.`} onClick={remove}>
        Delete
      </Button>
    </div>
  );
  return (
    <Card title={name} actions={actions}>
      <Loaded from={result}>
        {(value) => (
          <>
            {value.retractions && <Note tone="warn">{value.retractions.text}</Note>}
            {view(value)}
          </>
        )}
      </Loaded>
    </Card>
  );
}
