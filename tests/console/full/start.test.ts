// Starting a project from a sheet of results or a RevMan file.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { Caller } from '../../http/support/caller.js';
import { OPPOSED } from '../../http/support/revman.js';
import { pooled } from '../analyses.js';
import { attach, audit, card, click, MARKUP, reloadDuring, sees, visit, saveStage, visitStage } from '../browser.js';
import { giveReason } from '../reasons.js';
import { setSlot, slot, startPage } from '../recipes.js';
import { daemon, open, setUpStories, story } from '../stories.js';

setUpStories();

const ZINC = 'tests/fixtures/revman/zinc.rm5';

async function drop(page: Page, name: string, text: string) {
  const dataTransfer = await page.evaluateHandle(
    (file) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([file.text], file.name));
      return transfer;
    },
    { name, text },
  );
  await page.getByRole('heading', { name: 'Start from your data' }).dispatchEvent('drop', { dataTransfer });
}

const DEATHS = `Study,Arm,Outcome,Events,n,Country
Lund 2020,Walking,Death,5,100,Norway
Lund 2020,Usual care,Death,10,100,Norway
Berg 2019,Walking,Death,10,100,Sweden
Berg 2019,Usual care,Death,20,100,Sweden
`;

story('a sheet leads to its plot in six clicks, and a double click makes one project', async () => {
  const { page, projects } = await startPage();
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), click(page, 'Choose a file')]);
  await chooser.setFiles({ name: 'Walking.csv', mimeType: 'text/csv', buffer: Buffer.from(DEATHS) });
  const create = page.getByRole('button', { name: 'Create project' });
  await sees(page, 'Answer 2 more questions.');
  assert.ok(await create.isDisabled());
  await page.getByRole('radio', { name: 'Usual care' }).check();
  await page.getByRole('radio', { name: 'Lower is better' }).check();
  // Both risk ratios are 0.5, and their logarithms have the variances 0.28 and 0.13.
  await sees(card(page, 'Death'), 'Risk ratio: 0.50 (0.28 to 0.90), from 2 studies.');
  await sees(page.getByRole('group', { name: 'Forest plot of Death' }), 'Berg 2019');
  await sees(card(page, 'Death'), 'Norway (2) · Sweden (2)');
  await audit(page, 'start-sheet');
  await click(page, 'Confirm');
  await sees(card(page, 'Death'), 'A lower value favours Walking.');
  await create.dblclick();
  await pooled(page, '0.50 (95% CI 0.28 to 0.90), 2 studies');
  assert.deepEqual(await projects(), ['Walking']);
  await page.getByRole('link', { name: 'Overview' }).click();
  await sees(page, 'To have the imported data verified');
});

const SCALES = `Study,Outcome,X,Intervention,Comparator,n.e,mean.e,sd.e,n.c,mean.c,sd.c
Lund 2020,Depression,HADS,Tai chi,Usual care,50,6,4,50,8,4
Berg 2019,Depression,BDI,Dance,Usual care,50,15,10,50,20,10
Vik 2018,Depression,HADS,${MARKUP},Usual care,50,7,4,50,9,4
`;

story(
  'arms are grouped and a column is named beside the plot, and nothing is created while a doubt is open',
  async () => {
    const { page } = await startPage();
    await attach(page, 'mood.csv', SCALES);
    await page.getByRole('radio', { name: 'Lower is better' }).check();
    await audit(page, 'start-doubts');
    const arms = page.getByRole('combobox', { name: /^Under which name is (?!.*Usual care)/ });
    for (let at = 0; at < 3; at++) {
      await arms.nth(at).fill('Exercise');
      await arms.nth(at).press('Tab');
    }
    const depression = card(page, 'Depression');
    await sees(depression, /Exercise is compared with Usual care\. Mean difference.* from 3 studies\.$/);
    await page.getByRole('radio', { name: /Keep them apart/ }).check();
    await sees(depression, 'HADS (2) · BDI (1)');
    await setSlot(page, 'X', 'Unit or scale');
    // Each study's d is −0.5, and Hedges' factor for 98 degrees of freedom is 0.9923.
    await sees(depression, /SMD \(Hedges' g\): −0\.50 \(−0\.73 to −0\.27\), from 3 studies\.$/);
    await sees(page, '0 of 1 confirmed.');
    await audit(page, 'start-grouped');

    assert.ok(await page.getByRole('button', { name: 'Create project' }).isDisabled());
    await click(page, 'Confirm');
    await click(page, 'Create project');
    await page.waitForURL(/analyses/); // the preview's plot has the same words
    await sees(page, 'Favours Exercise');
  },
);

story('a doubt that changes no number is confirmed later', async () => {
  const { page } = await startPage();
  await attach(page, 'opposed.rm5', OPPOSED);
  await click(page, 'Create project');
  await page.waitForURL(/analyses/); // the preview's plot has the same words
  await sees(page, 'Nobody has confirmed how the imported file was read.');
  assert.equal(await page.getByText('Favours Drug').count(), 0);
  await audit(page, 'start-unconfirmed');
  await click(page, 'Confirm');
  await sees(page, 'Favours Drug');
  await click(page, 'Import report');
  await sees(card(page, 'Doubts'), 'Confirmed by Ada');
  await audit(page, 'import-report-doubts');
});

story('a column’s meaning is corrected with the keyboard', async () => {
  const { page } = await startPage();
  await attach(page, 'pain.csv', 'Study,n.e,mean.e,sd.e,n.c,mean.c,sd.c\nLund 2020,25,30,2,25,38,2\n');
  await page.getByRole('radio', { name: 'Lower is better' }).press('Space');
  await page.getByLabel('Name of the outcome').fill('Back pain');
  await page.keyboard.press('Enter');
  await sees(card(page, 'Back pain'), '−8.00 (−9.11 to −6.89)');
  await slot(page, 'Study').focus();
  // The menu opens on SD, and SE is next to it.
  const toSe = ['ArrowRight', 'ArrowRight', 'ArrowRight', 'Enter', 'Tab', 'Enter'];
  for (const key of [...toSe, ...toSe]) await page.keyboard.press(key);
  await sees(card(page, 'Back pain'), '−8.00 (−13.54 to −2.46)');
  await sees(page, 'Nothing is stored yet.');
  await page.getByLabel('Title of the review').press('Enter');
  await pooled(page, '−8.0');
});

story('a RevMan file shows what differs and what is not taken, and a reload makes no second project', async () => {
  const { page, projects } = await startPage();
  await audit(page, 'start-empty');
  await attach(page, 'cut.rm5', '<COCHRANE_REVIEW><COVER_SHEET>');
  await sees(page, 'the file is cut off');
  assert.equal(await page.getByRole('button', { name: 'Try again' }).count(), 0);

  const changed = readFileSync(ZINC, 'latin1').replace('O_E="-4.0"', 'O_E="-5.0"');
  await drop(page, 'changed.rm5', changed.replace('Infants', MARKUP.replaceAll('<', '&lt;')));
  await sees(page, 'Totals and subtotals that differ from the file’s: 1 of 10.');
  await sees(card(page, 'Not taken from the file'), 'The row of Ito 2017 is left out.');
  await audit(page, 'start-revman');

  await page.locator('input[type=file]').setInputFiles(ZINC);
  await sees(page, 'All 10 totals and subtotals come out as in the file.');
  assert.deepEqual(await projects(), []);
  await page.getByLabel('Title of the review').fill('Zinc, updated');
  await reloadDuring(page, 'Create project', /project-imports\?/);
  await sees(page, 'The import of zinc.rm5 was interrupted.');
  await audit(page, 'start-interrupted');
  await page.locator('input[type=file]').setInputFiles(ZINC);
  await pooled(page, '0.54 (95% CI 0.32 to 0.89)');
  assert.deepEqual(await projects(), ['Zinc, updated']);
  await audit(page, 'start-plots');
  await click(page, 'Import report');
  await sees(card(page, 'Not taken from the file'), 'The row of Ito 2017 is left out.');
  await audit(page, 'import-report');
  await visit(page, 'Screening');
  await sees(card(page, 'Title and abstract'), 'Imported with the review');
  assert.equal(await card(page, 'Title and abstract').getByRole('link', { name: /votes/ }).count(), 0);
});

story('an import that an earlier console began is resumed with its own request', async () => {
  const { page, projects } = await startPage();
  await page.locator('input[type=file]').setInputFiles(ZINC);
  await page.getByLabel('Title of the review').fill('Zinc');
  await page.evaluate(() => {
    const send = window.fetch;
    window.fetch = (url, options) => send(String(url).replace(/&minLevel=\d+/, ''), options);
    const store = Storage.prototype.setItem;
    Storage.prototype.setItem = function (key, value) {
      store.call(this, key, value.replace(/&minLevel=\d+/, ''));
    };
  });
  await reloadDuring(page, 'Create project', /project-imports\?.*minLevel/);
  await page.locator('input[type=file]').setInputFiles(ZINC);
  await pooled(page, '0.54 (95% CI 0.32 to 0.89)');
  assert.deepEqual(await projects(), ['Zinc']);
});

story('after a correction of imported data, the next page says that the study must be finalised', async () => {
  const lead = new Caller(daemon, 'evidenced:create-project');
  await lead.ask('PUT', '/v1/me', { body: { name: 'Ada' } });
  const answers = JSON.stringify([
    { id: 'control', value: 'Usual care' },
    { id: 'direction', value: 'lower' },
    { id: 'differences', value: 'describe' },
  ]);
  const file = { text: DEATHS, headers: { 'Content-Type': 'text/csv' } };
  const { id } = (await lead.ask('POST', `/v1/project-imports?answers=${encodeURIComponent(answers)}`, file)).json;
  const get = async (path: string) => (await lead.get(`/v1/projects/${id}${path}`)).json;
  const stage = (await get('/stages')).items.find(({ formId }: any) => formId);
  const session = `/studies/${(await get('/studies')).items[0].id}/forms/${stage.formId}/session`;
  const { versionId, answers: given } = await get(session);
  const { path, revision } = given.find(({ question }: any) => question === 'events');
  await lead.post(`/v1/projects/${id}${session}/complete`, {
    stage: stage.id,
    formVersion: 1,
    draft: null,
    baseVersion: versionId,
    answers: [{ question: 'events', path, value: 13, baseRevision: revision }],
  });
  const page = await open(lead, `/projects/${id}/next/${stage.id}`);
  await sees(page, 'Still to finalise: 1 study.');
  await audit(page, 'start-corrected');
});

story('a correction of a RevMan review reaches the other analyses that are ticked', async () => {
  const outcome = (name: string, at: number) =>
    `<DICH_OUTCOME NO="${at + 1}" EFFECT_MEASURE="RR" METHOD="MH" RANDOM="NO" TOTALS="YES"><NAME>${name}</NAME>
    <GROUP_LABEL_1>Drug</GROUP_LABEL_1><GROUP_LABEL_2>Placebo</GROUP_LABEL_2>
    <DICH_DATA STUDY_ID="a" EVENTS_1="21" TOTAL_1="42" EVENTS_2="26" TOTAL_2="40"/></DICH_OUTCOME>`;
  const text = `<COCHRANE_REVIEW><STUDIES_AND_REFERENCES><STUDIES><INCLUDED_STUDIES><STUDY ID="a" NAME="Aas 1957"/>
    </INCLUDED_STUDIES></STUDIES></STUDIES_AND_REFERENCES><ANALYSES_AND_DATA><COMPARISON NO="1">
    ${['Pain', 'Pain in open trials', 'Fever'].map(outcome).join('')}</COMPARISON></ANALYSES_AND_DATA></COCHRANE_REVIEW>`;
  const lead = new Caller(daemon, 'evidenced:create-project');
  await lead.ask('PUT', '/v1/me', { body: { name: 'Ada' } });
  const file = { text, headers: { 'Content-Type': 'application/octet-stream' } };
  const { id, versionId } = (await lead.ask('POST', '/v1/project-imports', file)).json;
  const get = async (path: string) => (await lead.get(`/v1/projects/${id}${path}`)).json;
  const stage = (await get('/stages')).items.find(({ formId }: any) => formId);
  const page = await open(lead, `/projects/${id}/reconcile/${stage.id}/${(await get('/studies')).items[0].id}`);
  await page
    .getByRole('group', { name: /^Pain, .*Drug: Events$/ })
    .getByRole('textbox')
    .fill('12');
  await click(page, 'Finalise');
  await sees(page, '2 other results have the old numbers too.');
  await page.getByRole('checkbox', { name: 'Pain in open trials, Drug' }).check();
  await audit(page, 'correction-copies');
  await giveReason(page);
  await sees(page, 'No extractions are waiting');
  const { corrections } = await get(`/versions/${versionId}/changes`);
  assert.deepEqual(
    corrections.map(({ result, after, unchangedIn }: any) => [result, after.value, unchangedIn]),
    [
      ['Pain', '12', ['Fever']],
      ['Pain in open trials', '12', ['Fever']],
    ],
  );
});

story(
  'a RevMan review offers its subgroups, a second extraction, and its published version if that is missing',
  async () => {
    const lead = new Caller(daemon, 'evidenced:create-project');
    await lead.ask('PUT', '/v1/me', { body: { name: 'Ada' } });
    const file = { text: readFileSync(ZINC), headers: { 'Content-Type': 'application/octet-stream' } };
    const { id, versionId } = (await lead.ask('POST', '/v1/project-imports', file)).json;
    const get = async (path: string) => (await lead.get(`/v1/projects/${id}${path}`)).json;
    const stage = (await get('/stages')).items.find(({ formId }: any) => formId);
    const { rows } = (await get(`/versions/${versionId}/content`)).analyses[0];
    const { studyId } = rows.find(({ label }: any) => label.startsWith('Møller'));

    const page = await open(lead, `/projects/${id}/extract/${stage.id}/${studyId}`);
    await click(page, '+ Children');
    await page
      .getByRole('group', { name: /Children, .*: Events$/ })
      .first()
      .waitFor();

    await visitStage(page, 'Data extraction');
    await click(page, 'More settings');
    await page.getByLabel('Extract imported studies again').check();
    await saveStage(page);
    assert.deepEqual((await get(`/forms/${stage.formId}`)).capacity, { target: 2 });
    await page.getByLabel('Most reviewers per study').fill('4');
    await saveStage(page);
    assert.deepEqual((await get(`/forms/${stage.formId}`)).capacity, { target: 2, cap: 4 });
    await audit(page, 'stage-cap');

    // The list lacks the version that the import saved, and its name is free.
    const renaming = { name: 'Hidden', baseName: (await get(`/versions/${versionId}`)).name };
    assert.equal((await lead.post(`/v1/projects/${id}/versions/${versionId}/name`, renaming)).status, 200);
    await page.evaluate((hidden) => {
      const send = window.fetch;
      window.fetch = async (url, options) => {
        const response = await send(url, options);
        if (options?.method === 'POST' || !/\/versions(\?|$)/.test(String(url))) return response;
        const list = await response.json();
        const items = list.items.filter((version: { id: string }) => version.id !== hidden);
        return new Response(JSON.stringify({ ...list, items }), { headers: { 'Content-Type': 'application/json' } });
      };
    }, versionId);
    await visit(page, 'Versions');
    await click(page, 'Save the published review');
    await page.getByRole('button', { name: 'Start an update' }).waitFor();
    await page.getByText('The published review is not saved yet').waitFor({ state: 'detached' });
  },
);
