// Saves a stage's card. Its parts are separate commands, so some can succeed while others fail.
import type { ProjectApi } from '../../api/project-api';
import { readTeamSize, resizeTeam, setCapacity } from '../../components/stages/stage-team';
import { count } from '../../rules/format';
import { changesOf, settingsOf, setupOf, type Setup } from '../../rules/stage-setup';

export async function readSetup(api: ProjectApi, id: string) {
  const ids = { stage: id };
  const stage = await api.get('/stages/{stage}', ids);
  const [size, form, { planVersion }, events] = await Promise.all([
    readTeamSize(api, stage),
    stage.formId ? api.get('/forms/{form}', { form: stage.formId }) : undefined,
    api.get('/stages/{stage}/pool-ledger', ids, { limit: 1 }),
    api.all('/stages/{stage}/pool-ledger', ids),
  ]);
  const batches = events
    .filter(({ kind }) => kind !== 'claimReleased')
    .sort((a, b) => Date.parse(b.at) - Date.parse(a.at));
  return { stage, setup: setupOf(stage, size, form?.capacity), capacity: form?.capacity, planVersion, batches };
}

export type Stored = Awaited<ReturnType<typeof readSetup>>;

/** `base` is what the card showed when the edit began. `changes` differ from it. `following`: the stages that get its team size. */
type Saving = { api: ProjectApi; base: Stored; changes: Partial<Setup>; setup: Setup; following: string[] };

/** `save` may return a remark for the user. */
type Part = { label: string; fields: (keyof Setup)[]; save: (saving: Saving) => Promise<string | void> };

async function saveName({ api, base: { stage }, setup }: Saving) {
  await api.post('/stages/{stage}/name', { stage: stage.id }, { name: setup.name.trim(), baseName: stage.name });
}

async function saveSettings({ api, base, changes }: Saving) {
  const ids = { stage: base.stage.id };
  const now = await api.get('/stages/{stage}', ids);
  // Any setting raises the version. Only a colleague's change to the same ones makes this edit stale.
  const theirs = changesOf(setupOf(base.stage, null), setupOf(now, null));
  const isStale = SETTINGS.fields.some((field) => field in theirs && field in changes);
  const baseVersion = (isStale ? base.stage : now).settingsVersion;
  await api.succeeded((await api.post('/stages/{stage}/settings', ids, { baseVersion, ...settingsOf(changes) })).id);
}

const saveTeam = ({ api, base, setup, following }: Saving) =>
  resizeTeam(api, [base.stage.id, ...following], setup.size!, base.setup.size);

async function saveCapacity({ api, base: { stage }, changes: { cap, importedSuffices } }: Saving) {
  const { capacity } = await api.get('/forms/{form}', { form: stage.formId! });
  await setCapacity(api, stage.id, {
    ...capacity,
    ...(cap !== undefined && { cap: Number(cap) === capacity.target ? undefined : Number(cap) }),
    ...(importedSuffices !== undefined && { importedSuffices }),
  });
}

async function openStudies({ api, base: { stage, planVersion }, setup: { opens, batchSize, batchFor } }: Saving) {
  const batch = opens === 'all' ? { all: true } : { count: Number(batchSize), reviewerId: batchFor || undefined };
  const receipt = await api.post('/stages/{stage}/batches', { stage: stage.id }, { ...batch, planVersion });
  if (receipt.operationId) await api.succeeded(receipt.operationId);
  if (receipt.operationId || receipt.studies.length >= (batch.count ?? 0)) return undefined;
  const rest = receipt.more ? 'Open another batch for the rest.' : 'No others are waiting.';
  return `${count(receipt.studies.length, 'study was', 'studies were')} opened. ${rest}`;
}

const SETTINGS: Part = {
  label: 'The order and the rules for handing out studies',
  fields: ['isRanked', 'secondVotesFirst', 'requiresInclude', 'maxUnfinished', 'timeoutMinutes'],
  save: saveSettings,
};

/** In the order of saving. A new team size resets the form's cap, and a batch is drawn under the new rules. */
const PARTS: Part[] = [
  { label: 'The name', fields: ['name'], save: saveName },
  SETTINGS,
  { label: 'The team', fields: ['size'], save: saveTeam },
  { label: 'The number of extractions', fields: ['cap', 'importedSuffices'], save: saveCapacity },
  { label: 'The pilot or batch', fields: ['opens'], save: openStudies },
];

export type Saved = { failures: { part: Part; error: unknown }[]; remarks: string[] };

export async function saveSetup(
  api: ProjectApi,
  base: Stored,
  changes: Partial<Setup>,
  following: string[],
): Promise<Saved> {
  const saved: Saved = { failures: [], remarks: [] };
  for (const part of PARTS.filter(({ fields }) => fields.some((field) => field in changes))) {
    try {
      const remark = await part.save({ api, base, changes, setup: { ...base.setup, ...changes }, following });
      if (remark) saved.remarks.push(remark);
    } catch (error) {
      saved.failures.push({ part, error });
    }
  }
  return saved;
}
