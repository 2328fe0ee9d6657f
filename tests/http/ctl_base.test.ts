// evidencectl replaces nothing that its user has not seen.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { after, before, test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { evidencectl } from './support/integrity.js';

const [MISUSED, REFUSED] = [2, 3];
const text = (id: string) => ({ id, label: id, kind: 'text' });

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

function project() {
  const env = { EVIDENCED_CONTROL: daemon.control, EVIDENCED_PROJECT: '' };
  const run = (words: string, file?: object | string, status = 0) => {
    const input = typeof file === 'string' ? file : JSON.stringify(file);
    const result = spawnSync(evidencectl, words.split(' '), { encoding: 'utf8', env, input });
    assert.equal(result.status, status, result.stdout + result.stderr);
    return (status === 0 ? result.stdout : result.stderr).trim();
  };
  env.EVIDENCED_PROJECT = run('project create Bases');
  const definition = { name: 'Form', capacity: { target: 1 }, questions: [text('dose')] };
  const [, form, stage] = /form +(\S+)\nstage +(\S+)/.exec(run('form publish - --stage Extraction', definition))!;
  const json = (words: string) => JSON.parse(run(`${words} --json`));
  return { run, json, form: form!, stage: stage! };
}

test('form edit takes its base from the file or --base, and keeps a colleague’s question', () => {
  const { run, json, form } = project();
  const ids = () => json(`form show ${form}`).draft.map(({ id }: { id: string }) => id);
  const seen = json(`form show ${form}`);
  run(`form edit ${form} -`, { ...seen, draft: [text('dose'), text('funder')] });

  const mine = { questions: [text('dose'), text('country')] };
  assert.match(run(`form edit ${form} -`, mine, MISUSED), /Nothing was changed.*--base.*form show/s);
  assert.match(run(`form edit ${form} -`, { ...seen, draft: mine.questions }, REFUSED), /StaleBase/);
  assert.match(run(`form edit ${form} - --base ${seen.version}`, mine, REFUSED), /StaleBase/);
  run(`form edit ${form} - --dry-run`, mine);
  assert.deepEqual(ids(), ['dose', 'funder']);

  run(`form edit ${form} -`, { ...mine, baseVersion: json(`form show ${form}`).version });
  assert.deepEqual(ids(), ['dose', 'country']);
});

test('a later publication and its policy need a base, and additions are asked for unless declined', () => {
  const { run, json, form } = project();
  const shown = () => json(`form show ${form}`);
  const add = (id: string) => run(`form edit ${form} -`, { ...shown(), draft: [...shown().draft, text(id)] });
  const asks = () => shown().policies.map(({ askAdditions }: { askAdditions?: boolean }) => askAdditions === true);
  add('funder');
  assert.match(run(`form publish ${form}`, undefined, MISUSED), /--base with the version that `form show` prints/);
  run(`form publish ${form} --base ${shown().version} --stage Second`);
  add('country');
  run(`form publish ${form} --base ${shown().version} --no-additions`);
  assert.deepEqual(asks(), [true, false]);
  assert.match(run(`policy set ${form} 2 --policy notCounted`, undefined, MISUSED), /policyGeneration/);
});

test('retrieval replaces a status only if --base names it', () => {
  const { run } = project();
  run('import -', 'title\nA trial\n');
  const study = /[\da-f-]{36}/.exec(run('export references'))![0];
  run(`retrieval retrieved --study ${study}`);
  assert.match(run(`retrieval notRetrieved --study ${study}`, undefined, REFUSED), /Nothing was changed.*--base/);
  assert.match(run(`retrieval notRetrieved --study ${study} --base sought`, undefined, REFUSED), /StaleBase/);
  run(`retrieval notRetrieved --study ${study} --base retrieved`);
});

test('stage set replaces changed settings only with their version', () => {
  const { run, json, stage } = project();
  run(`stage set ${stage} --set maxUnfinishedStudies=4`);
  assert.match(run(`stage set ${stage} --set maxUnfinishedStudies=9`, undefined, REFUSED), /--base.*settingsVersion/);
  assert.equal(json(`stage show ${stage}`).maxUnfinishedStudies, 4);
  run(`stage set ${stage} --set maxUnfinishedStudies=9 --base 2`);
});

test('a new stage follows the screening, unless it is for all studies', () => {
  const { run, json, form } = project();
  const profile = run('profile create -', { name: 'Abstracts', definition: { agreement: { mode: 'single' } } });
  run(`stage create Abstracts --profile ${profile}`);
  const requirement = (more = '') =>
    json(`stage show ${run(`stage create New --form ${form}${more}`)}`).requiresInclude;
  assert.deepEqual([requirement(), requirement(' --all')], [profile, undefined]);
});

test('member set changes roles without a base, but brings back a removed member only with one', () => {
  const { run, json } = project();
  const ada = randomUUID();
  const member = () =>
    json('member list').items.find((each: { investigatorId: string }) => each.investigatorId === ada);
  run(`member set ${ada} observer`);
  run(`member set ${ada} reviewer`);
  run(`member remove ${ada}`);
  assert.match(run(`member set ${ada} reviewer`, undefined, REFUSED), /former member.*base version 3.*--base/s);
  run(`member set ${ada} reviewer --base 2`, undefined, REFUSED);
  assert.deepEqual(member().roles, []);
  run(`member set ${ada} reviewer --base 3`);
  assert.deepEqual(member().roles, ['reviewer']);
});
