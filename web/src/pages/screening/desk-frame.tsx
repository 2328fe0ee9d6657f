import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useShowsFullText } from '../../components/viewer/screening-full-text';
import type { SourceOptions } from '../../components/viewer/study-source';
import { Workspace } from '../../components/viewer/workspace';
import { PageTitle } from '../../ui/layout';
import { Into } from '../../ui/slot';

export type FrameProps = SourceOptions & {
  stage: Schemas['StageView'];
  study?: Schemas['StudyView'];
  /** No study is on its way. */
  isIdle?: boolean;
  /** For the header of a workspace. */
  status: ComponentChildren;
  progress?: ComponentChildren;
  children: ComponentChildren;
};

export const useIsWorkspace = ({ stage, study, isIdle }: Pick<FrameProps, 'stage' | 'study' | 'isIdle'>): boolean =>
  useShowsFullText(stage.profileId, study) && !isIdle;

/** A full text is shown in a workspace, and an abstract beside the criteria. A phone's header shows `left`. */
export function DeskFrame(props: FrameProps & { title: string; left?: number }) {
  const { stage, title, left, isIdle, status, progress, children, ...source } = props;
  if (useIsWorkspace({ stage, study: source.study, isIdle }))
    return (
      <Workspace kind="vote" title={title} lead={status} actions={progress} {...source}>
        {children}
      </Workspace>
    );
  return (
    <>
      <PageTitle title={title} isHidden={!isIdle} />
      <Into slot="header">
        <p class="desk-bar">
          <b>{title}</b> {left !== undefined && <small>{left.toLocaleString('en')} left</small>}
        </p>
      </Into>
      {isIdle && <p class="muted">{status}</p>}
      {children}
    </>
  );
}
