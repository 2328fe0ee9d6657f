// What an administrator can do to a study's record.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { StudyTitle } from '../../components/study/study-link';
import { Button } from '../../ui/controls';
import { MoreMenu } from '../../ui/more-menu';
import { CorrectDialog } from './correct-dialog';
import type { Study } from '../../components/study/filters';
import { PlotWarning } from '../../components/plots/plot-warning';
import { MergeDialog } from './merge-dialog';
import { ReasonDialog } from '../../ui/reason-dialog';

type Task = 'correct' | 'merge' | 'remove' | 'restore' | { split: string };

export function StudyMenu({ study }: { study: Study }) {
  const { api } = useProject();
  const [task, setTask] = useState<Task>();
  const ids = { study: study.id };
  const close = () => setTask(undefined);
  const offer = (label: ComponentChildren, offered: Task) => <Button onClick={() => setTask(offered)}>{label}</Button>;
  const split = async (alias: string, reason: string) =>
    api.succeeded((await api.post('/studies/{study}/split', { study: alias }, { reason })).id);
  return (
    <>
      <MoreMenu of="this study">
        {study.removed?.mergedInto && offer('Split', { split: study.id })}
        {study.removed && !study.removed.mergedInto && offer('Restore', 'restore')}
        {!study.removed && [offer('Correct', 'correct'), offer('Merge', 'merge'), offer('Remove', 'remove')]}
        {!study.removed &&
          study.aliases?.map((alias) =>
            offer(
              <span>
                Split off “<StudyTitle study={alias} />”
              </span>,
              { split: alias },
            ),
          )}
      </MoreMenu>
      {task === 'correct' && <CorrectDialog study={study} onClose={close} />}
      {task === 'merge' && <MergeDialog study={study.id} onClose={close} />}
      {task === 'remove' && (
        <ReasonDialog
          title="Remove this study?"
          about="It leaves the stages and the exports. Its votes and answers are kept, and you can restore it. Your reason is printed in the PRISMA diagram and the manuscript, so write it for readers and name no person. A saved version keeps it, even if that person’s name is erased."
          submit="Remove the study"
          onSubmit={(reason) => api.post('/studies/{study}/remove', ids, { reason })}
          onClose={close}
        >
          <PlotWarning of={ids}>Removing it changes their results.</PlotWarning>
        </ReasonDialog>
      )}
      {task === 'restore' && (
        <ReasonDialog
          title="Restore this study?"
          about="It returns to the review with its votes and answers."
          submit="Restore the study"
          onSubmit={(reason) => api.post('/studies/{study}/restore', ids, { reason })}
          onClose={close}
        />
      )}
      {typeof task === 'object' && (
        <ReasonDialog
          title="Undo this merge?"
          about="The duplicate becomes a study of its own again, with its votes, answers and tags."
          submit="Split the studies"
          onSubmit={(reason) => split(task.split, reason)}
          onClose={close}
        />
      )}
    </>
  );
}
