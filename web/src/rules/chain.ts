// Form stages that take studies from before the end of screening. Pure.
import type { Schemas } from '@evidenced/client';

type Stage = Pick<Schemas['StageView'], 'formId' | 'profileId' | 'requiresInclude'>;

/** The stage that ends the chain of screening after `profile` (none: from the start). Undefined where it branches. */
function lastAfter<S extends Stage>(stages: S[], profile?: string | null): S | undefined {
  const next = stages.filter((stage) => stage.profileId && (stage.requiresInclude ?? null) === (profile ?? null));
  if (new Set(next.map(({ profileId }) => profileId)).size !== 1) return undefined;
  const rest = stages.filter((stage) => !next.includes(stage));
  const { profileId } = next[0]!;
  const isLast = !rest.some((stage) => stage.profileId && stage.requiresInclude === profileId);
  return isLast ? next[0] : lastAfter(rest, profileId);
}

export function brokenChains<S extends Stage>(stages: S[]): { stage: S; last: S }[] {
  return stages.flatMap((stage) => {
    const last = stage.formId && !stage.profileId && lastAfter(stages, stage.requiresInclude);
    return last ? [{ stage, last }] : [];
  });
}
