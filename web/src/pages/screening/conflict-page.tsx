// Resolving a stage's conflicts one after another. The page stays mounted, so that it remembers this visit's decisions.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { refreshReads, useRead } from '../../api/query';
import { useNavigate } from '../../ui/hooks';
import { useQueryState } from '../../ui/location';
import { Into, SideLoading } from '../../ui/slot';
import { ConflictDesk } from './conflict-desk';
import { conflictAfter, readConflicts, type Conflict } from './conflict-list';
import { ConflictSide } from './conflict-side';

type Props = { stage: Schemas['StageView']; study: string };

function StageConflicts({ stage, study }: Props) {
  const { api, link } = useProject();
  const navigate = useNavigate();
  const [pages, setPages] = useState(1);
  const [resolved, setResolved] = useState<Conflict[]>([]);
  const [loads, setLoads] = useState(0);
  const read = () => readConflicts(api, stage.profileId!, pages);
  const conflicts = useRead(['conflicts', stage.profileId, pages], read).value;
  // The address names the last decision too, so Undo survives a reload.
  const [{ study: lastStudy, decision: lastDecision }] = useQueryState();
  const remembered = resolved.at(-1);
  const last = remembered
    ? { study: remembered.studyId, decision: remembered.resolved!.id }
    : lastStudy && lastDecision && { study: lastStudy, decision: lastDecision };

  function show(next: string, query = '') {
    if (next === study) setLoads(loads + 1);
    navigate(link('adjudicate', stage.id, next) + query, next === study ? 'replace' : 'assign');
    void refreshReads(api.project);
  }

  async function advance(conflict: Conflict) {
    // The decision is stored, so a failure to find the next must not look like its own.
    const latest = await read().catch(() => conflicts);
    setResolved((earlier) => [...earlier.filter(({ studyId }) => studyId !== study), conflict]);
    const query = new URLSearchParams({ study, decision: conflict.resolved!.id });
    show((latest && conflictAfter(latest, study)) ?? study, `?${query}`);
  }

  async function undo(target: { study: string; decision: string }) {
    await api.post(
      '/stages/{stage}/studies/{study}/adjudication/withdraw',
      { stage: stage.id, study: target.study },
      { baseDecision: target.decision },
      { refresh: false },
    );
    setResolved((earlier) => earlier.filter(({ studyId }) => studyId !== target.study));
    show(target.study);
  }

  const next = conflicts && conflictAfter(conflicts, study);
  return (
    <>
      {conflicts ? (
        <Into slot="side">
          <ConflictSide
            stage={stage}
            shown={study}
            conflicts={conflicts}
            resolved={resolved}
            onMore={() => setPages(pages + 1)}
          />
        </Into>
      ) : (
        <SideLoading />
      )}
      <ConflictDesk
        key={`${study} ${loads}`}
        stage={stage}
        study={study}
        last={last || undefined}
        isLastOpen={conflicts !== undefined && !next}
        onResolved={advance}
        onSkip={next ? () => navigate(link('adjudicate', stage.id, next)) : undefined}
        onUndo={undo}
      />
    </>
  );
}

export const ConflictPage = (props: Props) => <StageConflicts key={props.stage.id} {...props} />;
