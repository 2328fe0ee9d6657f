import type { Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useShowsFullText } from '../../components/viewer/screening-full-text';
import type { SourceOptions } from '../../components/viewer/study-source';
import { Workspace } from '../../components/viewer/workspace';
import { Page, type PageHeading } from '../../ui/layout';

type Props = PageHeading &
  SourceOptions & {
    stage: Schemas['StageView'];
    study?: Schemas['StudyView'];
    /** No study is on its way, so the reviewer needs the menu. */
    isIdle?: boolean;
    children: ComponentChildren;
  };

/** A full text is screened in a workspace, and an abstract on an ordinary page. */
export function DeskPage({ stage, isIdle, ...props }: Props) {
  const showsFullText = useShowsFullText(stage.profileId, props.study);
  return showsFullText && !isIdle ? <Workspace kind="vote" {...props} /> : <Page {...props} />;
}
