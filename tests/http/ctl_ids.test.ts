// evidencectl takes an id as the first argument or as an option.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { dataOf, evidencectl } from './support/integrity.js';

test('a bare id means the same as --form, --profile or --stage', async (context) => {
  const daemon = await Daemon.start();
  context.after(() => daemon.done());
  const directory = dataOf(daemon),
    env = { EVIDENCED_CONTROL: daemon.control, EVIDENCED_PROJECT: '' };
  const run = (words: string, status = 0) => {
    const result = spawnSync(evidencectl, words.split(' '), { encoding: 'utf8', env, cwd: directory });
    assert.equal(result.status, status, result.stdout + result.stderr);
    return (status === 0 ? result.stdout : result.stderr).trim();
  };
  const write = (name: string, content: object) => writeFileSync(join(directory, name), JSON.stringify(content));
  const definition = (label: string) => ({
    name: 'Form',
    capacity: { target: 1 },
    questions: [{ id: 'q', label, kind: 'text' }],
  });
  env.EVIDENCED_PROJECT = run('project create Ids');

  const fileNamedLikeId = randomUUID();
  write(fileNamedLikeId, definition('Dose'));
  const [, form, stage] = /form +(\S+)\nstage +(\S+)/.exec(run(`form publish ${fileNamedLikeId} --stage Extraction`))!;
  write('profile.json', { name: 'Abstracts', definition: { agreement: { mode: 'single' } } });
  const profile = run('profile create profile.json');
  run(`profile publish --profile ${profile}`);

  for (const [verb, option, id] of [
    ['form show', 'form', form],
    ['stage show', 'stage', stage],
    ['export answers', 'form', form],
    ['agreement', 'form', form],
    ['agreement --json', 'form', form],
    ['agreement', 'profile', profile],
  ]) {
    const withoutTimes = (text: string) => text.replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, '');
    assert.equal(withoutTimes(run(`${verb} ${id}`)), withoutTimes(run(`${verb} --${option} ${id}`)));
  }
  run(`agreement ${randomUUID()}`, 4);
  run(`agreement ${form} --profile ${profile}`, 2);
  assert.match(run(`form publish ${form} --form ${form}`, 2), /takes one id/);

  write('form.json', definition('Daily dose'));
  run(`form edit ${form} form.json --base 3`);
  assert.match(run(`form publish ${form} --base 4`), /formVersion +2/);
  run(`policy set ${form} 2 --policy needsUpdating --base 1`);
  assert.match(run('definition history'), /needsUpdating/);
  assert.match(run(`policy set ${profile} 2 --policy needsUpdating --base 1`, 3), /publishedVersion/);
  run(`policy set ${form} --policy needsUpdating`, 2);
});
