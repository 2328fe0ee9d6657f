import { useProject } from '../../../api/context';
import { useGet } from '../../../api/query';
import { Pane } from '../../../components/viewer/pane';
import { useWorkspaceStudy } from '../../../components/viewer/use-workspace-study';
import { Workspace } from '../../../components/viewer/workspace';
import { Loaded } from '../../../ui/layout';
import { SourceNumbers } from './source-numbers';

/** The numbers that the analysis `id` takes from a study, beside its paper. */
export function SourcesPage({ id, study }: { id: string; study: string }) {
  const { link } = useProject();
  const record = useWorkspaceStudy(study);
  const result = useGet('/analyses/{analysis}/result', { analysis: id });
  return (
    <Workspace
      kind="numbers"
      study={record.value}
      title="Where the numbers come from"
      lead={result.value?.title}
      actions={
        <a class="button" href={link('analyses', `${id}?study=${study}`)}>
          Back to the plot
        </a>
      }
    >
      <Loaded from={record}>
        {() => (
          <Pane label="Numbers">
            <Loaded from={result}>{(value) => <SourceNumbers result={value} study={study} />}</Loaded>
          </Pane>
        )}
      </Loaded>
    </Workspace>
  );
}
