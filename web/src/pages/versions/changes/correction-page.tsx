import { useProject } from '../../../api/context';
import { Pane } from '../../../components/viewer/pane';
import { useWorkspaceStudy } from '../../../components/viewer/use-workspace-study';
import { Workspace } from '../../../components/viewer/workspace';
import { Loaded } from '../../../ui/layout';
import { useQueryState } from '../../../ui/location';
import { CorrectedNumbers } from './corrected-numbers';
import { useChanges } from './use-changes';

/** The numbers of a study that were corrected since the version `id`, beside its paper. */
export function CorrectionPage({ id, study }: { id: string; study: string }) {
  const { link } = useProject();
  const [{ to }] = useQueryState();
  const record = useWorkspaceStudy(study);
  const changes = useChanges(id);
  return (
    <Workspace
      kind="numbers"
      study={record.value}
      title="Corrected or added numbers"
      actions={
        <a class="button" href={link('versions', id, to ? `changes?to=${to}` : 'changes')}>
          Back to the changes
        </a>
      }
    >
      <Loaded from={record}>
        {() => (
          <Pane label="Numbers">
            <Loaded from={changes}>{(value) => <CorrectedNumbers changes={value} study={study} />}</Loaded>
            <a href={`${link('studies', study)}?tab=answers`}>All of this study’s answers, and its history</a>
          </Pane>
        )}
      </Loaded>
    </Workspace>
  );
}
