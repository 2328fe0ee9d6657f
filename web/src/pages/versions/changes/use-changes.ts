import type { Schemas } from '@evidenced/client';
import { useProject } from '../../../api/context';
import { useRead } from '../../../api/query';
import { keyOf } from '../../../rules/tree';
import { useQueryState } from '../../../ui/location';

export type Changes = Schemas['ReviewChanges'];
export type Correction = Schemas['NumberCorrection'];

/** The changes since `version`, until the version that `?to=` names or else until now. */
export function useChanges(version: string) {
  const { api } = useProject();
  const [{ to }] = useQueryState();
  // As a download, which has no time limit: it reads the whole project at both times.
  return useRead(['changes', version, to], async (): Promise<Changes> =>
    JSON.parse(await (await api.file('/versions/{version}/changes', { version }, { to })).text()),
  );
}

export function answerKey({ before, after }: Correction): string {
  const { questionId, path } = (after ?? before)!;
  return keyOf({ question: questionId, path });
}

export const numberName = ({ result, arm, before, after }: Correction): string =>
  `${[result, arm].filter(Boolean).join(', ')}: ${(after ?? before)!.label}`;

/** The address of a study's corrections beside its paper. `answer` is the key of the one to show first. */
export function useCorrectionLink({ from, to }: Changes) {
  const { link } = useProject();
  return (study: string, answer?: string) =>
    `${link('versions', from.id, 'changes', study)}?${new URLSearchParams({ ...(to && { to: to.id }), ...(answer && { answer }) })}`;
}
