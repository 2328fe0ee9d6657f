import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { FullText, type FullTextProps } from './full-text';

type Props = Omit<FullTextProps, 'study'> & { study: Schemas['StudyView']; profile: string };

/** Screening that follows no other is of abstracts, so it shows only a full text that is already there. */
export function ScreeningFullText({ study, profile, ...rest }: Props) {
  const { stages } = useProject();
  const needsFullText = stages.some((stage) => stage.profileId === profile && stage.requiresInclude);
  return needsFullText || study.retrieval === 'retrieved' ? (
    <FullText key={study.id} study={study.id} {...rest} />
  ) : null;
}
