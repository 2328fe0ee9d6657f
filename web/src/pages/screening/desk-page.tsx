import { useLatestOverview } from '../../components/overview/use-overview';
import { Into } from '../../ui/slot';
import { DeskFrame, useIsWorkspace, type FrameProps } from './desk-frame';
import { DeskSide } from './desk-side';
import type { Step } from './study-queue';

/** A study to vote on, beside the recent votes. `steps` are those of this visit. */
export function DeskPage({ steps = [], ...props }: FrameProps & { steps?: Step[] }) {
  const { stage, study, progress } = props;
  const isWorkspace = useIsWorkspace(props);
  const left = useLatestOverview().value?.todo.find(
    ({ kind, stageId }) => kind === 'votes' && stageId === stage.id,
  )?.count;
  return (
    <>
      <Into slot="side">
        <DeskSide stage={stage} shown={study?.id} steps={steps}>
          {!isWorkspace && progress}
        </DeskSide>
      </Into>
      <DeskFrame title={stage.name} left={left} {...props} />
    </>
  );
}
