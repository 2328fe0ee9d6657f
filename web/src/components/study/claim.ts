import type { Schemas } from '@evidenced/client';
import { ok, type ProjectApi } from '../../api/project-api';
import { onAbort } from '../../ui/hooks';

/** Claims the study until `signal` aborts. Call the result once a vote, Save or skip has ended the claim. */
export async function holdClaim(
  api: ProjectApi,
  stage: string,
  study: string,
  signal: AbortSignal,
  onClaimed?: (view: Schemas['ClaimView']) => void,
): Promise<() => void> {
  let { claim } = ok(await api.client.claims.open({ project: api.project, stage, study }, { signal }));
  if (claim) onClaimed?.(claim.view);
  onAbort(signal, () => claim?.leave(true));
  return () => {
    claim?.stop();
    claim = null;
  };
}
