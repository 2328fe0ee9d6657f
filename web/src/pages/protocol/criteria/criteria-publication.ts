// Publishes the criteria of several stages. Each is stored and previewed before any is published.
import type { OperationView, Schemas } from '@evidenced/client';
import { BRIEFLY, problemOf, type ProjectApi } from '../../../api/project-api';
import { refreshReads } from '../../../api/query';
import { listedIfCutOff } from '../../../api/unfinished';
import { isEdited, tidied, type Edited, type Profile } from './criteria';
import { votesPolicyOf } from './votes-policy-field';

export type Preview = {
  view: Profile;
  votes: number;
  /** For one study, under the new criteria. */
  votesNeeded: number;
  rechecks: Schemas['RecheckCount'][];
  baseVersion: number;
  previewDigest?: string;
};
type OnProgress = (operation: OperationView) => void;

const PUBLISHING = { label: 'Change the criteria', advice: 'Check that every screening stage has the change.' };

/** An imported decision has no votes. */
export const hasDecisions = ({ votes, rechecks }: Preview): boolean =>
  votes > 0 || rechecks.some(({ studies }) => studies > 0);

const quorumOf = ({ mode, reviewers }: Schemas['AgreementInput']): number => (mode === 'single' ? 1 : (reviewers ?? 2));

/** A preview or a rename also raises the version, so only another publication is a conflict. */
async function baseOf(api: ProjectApi, view: Profile): Promise<number> {
  const latest = await api.get('/profiles/{profile}', { profile: view.id }, undefined, BRIEFLY);
  if (latest.publishedVersion !== view.publishedVersion)
    throw new Error('Somebody has published other criteria meanwhile. Reload this page; your text is kept.');
  return latest.version;
}

/** Of those that changed, or else of all: publishing unchanged criteria can have the studies screened again. */
export async function previewCriteria(api: ProjectApi, edits: Edited[], onProgress: OnProgress): Promise<Preview[]> {
  const all = edits.map(({ view, definition }) => ({ view, definition: tidied(definition) }));
  const changed = all.filter(({ view, definition }) => isEdited(definition, view.definition));
  const chosen = changed.length > 0 ? changed : all;
  if (chosen.some(({ definition }) => definition.reasonRequired && !definition.exclusionReasons?.length))
    throw new Error('Add an exclusion reason, or do not require one.');
  const bases = await Promise.all(chosen.map(({ view }) => baseOf(api, view)));
  const previews: Preview[] = [];
  for (const [at, { view, definition }] of chosen.entries()) {
    const ids = { profile: view.id };
    await api.post('/profiles/{profile}/draft', ids, { baseVersion: bases[at]!, definition }, { refresh: false });
    const { id } = await api.post('/profiles/{profile}/previews', ids);
    const { impact, rechecks = [], baseVersion, previewDigest } = (await api.succeeded(id, onProgress)).result!;
    previews.push({
      view,
      votes: impact?.completed ?? 0,
      votesNeeded: quorumOf(definition.agreement),
      rechecks,
      baseVersion: baseVersion!,
      previewDigest,
    });
  }
  return previews;
}

/** `data` has a policy under the id of each profile with votes. `onPublished` gets the operation that applies it. */
export async function publishCriteria(
  api: ProjectApi,
  previews: Preview[],
  data: FormData,
  onPublished: (operation?: string) => void,
): Promise<void> {
  async function publishEach() {
    for (const [at, preview] of previews.entries()) {
      const { view, votes, baseVersion, previewDigest } = preview;
      const send = (digest?: string) => {
        const request = { baseVersion, previewDigest: digest, policy: votesPolicyOf(data, preview) };
        return api.post('/profiles/{profile}/publications', { profile: view.id }, request, { refresh: false });
      };
      const { operationId } = await send(previewDigest).catch((error: unknown) => {
        // The lead has chosen what happens to this stage's votes. One more is no reason to stop half-way.
        if (at > 0 && votes > 0 && problemOf(error, 'PreviewDigestChanged')) return send();
        throw error;
      });
      onPublished(operationId);
    }
  }
  await listedIfCutOff(PUBLISHING, publishEach).finally(() => refreshReads(api.project));
}
