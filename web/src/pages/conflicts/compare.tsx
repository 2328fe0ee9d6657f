// Comparing a study's extractions, beside its paper.
import type { Schemas } from '@evidenced/client';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import { useProject } from '../../api/context';
import { isBlinded } from '../../api/project-api';
import { HiddenNote } from '../../components/blinding/hidden-note';
import { useWorkspaceStudy } from '../../components/viewer/use-workspace-study';
import { Workspace } from '../../components/viewer/workspace';
import { useLoad, useWindowEvent } from '../../ui/hooks';
import { Loaded, Page } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { ComparisonEditor } from './comparison-editor';
import { EditorClaim } from './editor-claim';
import { openComparison } from './open-comparison';

export function ComparePage({ stage, study }: { stage: Schemas['StageView']; study: string }) {
  const { api, me } = useProject();
  const claim = useMemo(() => new EditorClaim(api, { study, form: stage.formId! }), []);
  const page = useLoad((signal) => openComparison(claim, me, signal));
  const record = useWorkspaceStudy(study);
  useLayoutEffect(() => () => claim.close(), []);
  useWindowEvent('pagehide', () => void claim.release());
  useWindowEvent('pageshow', ({ persisted }) => void (persisted && page.reload()));
  const [{ analysis, finding }] = useQueryState();
  const isCheck = page.value?.comparison.itemsToCheck && !page.value.comparison.ownCandidate;
  const heading =
    analysis || (finding && !isCheck)
      ? { title: 'Correct the final answers', lead: 'Change what is wrong, then finalise to update the results.' }
      : { title: isCheck ? 'Check the answers' : 'Compare extractions' };
  if (isBlinded(page.error))
    return (
      <Page {...heading}>
        <HiddenNote what="Your colleagues’ answers" stage={stage.id} study={study} onAsked={page.reload} />
      </Page>
    );
  return (
    <Workspace kind="form" study={page.error ? undefined : record.value} {...heading}>
      <Loaded from={page}>
        {(opened) => <ComparisonEditor stage={stage.id} opened={opened} reopen={page.reload} />}
      </Loaded>
    </Workspace>
  );
}
