import { useProject } from '../../../api/context';
import { useRead } from '../../../api/query';
import { Loaded } from '../../../ui/layout';
import type { Synthesis } from '../syntheses/kind';

export function ScriptText({ synthesis: { id, version }, path }: { synthesis: Synthesis; path: string }) {
  const { api } = useProject();
  const name = path.slice('scripts/'.length);
  const text = useRead(['script', id, version, path], async () =>
    (await api.file('/syntheses/{synthesis}/file', { synthesis: id }, { path })).text(),
  );
  return (
    <div class="stack tight">
      <h3>{name}</h3>
      <Loaded from={text}>
        {(value) => (
          <pre class="script-text" tabIndex={0} role="group" aria-label={name}>
            {value}
          </pre>
        )}
      </Loaded>
    </div>
  );
}
