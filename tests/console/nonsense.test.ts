// The console decides by codes, so it works when the server's findings and refusals are nonsense.
import assert from 'node:assert/strict';
import { Amending } from '../http/support/amending.js';
import { asOperator, type Schemas } from '../http/support/caller.js';
import { approve } from '../http/support/gold.js';
import { body } from '../http/support/screening.js';
import { audit, card, click, problem, sees } from './browser.js';
import { daemon, open, setUpStories, story } from './stories.js';

setUpStories();

/** Two analyses wait for one study's arm to be sorted, another study is retracted, and two name one registration. */
async function reviewWithFindings(): Promise<Amending> {
  const made = await Amending.of(daemon, 1);
  const { review } = made;
  await made.analyse(...['8 weeks', '12 weeks'].map((time) => ({ name: time, times: [time], window: undefined })));
  await made.change('arm', 'Aspirin', 'Drug');
  await approve(review);
  const { sorting }: Schemas['AnalysisList'] = await made.get('analyses');
  const arms = sorting.arms.map((each) => (each.arm === 'Drug' ? { ...each, studyId: review.studies[1] } : each));
  await body(review.admin.post(`${review.path}/interventions`, { sorting: { ...sorting, arms } }));
  await review.addStudies([
    { title: 'RETRACTED: Early walking', authors: 'Baker', year: 2020 },
    { title: 'Rest after surgery (NCT01234567)', authors: 'Chen', year: 2018 },
    { title: 'Five years of follow-up (NCT01234567)', authors: 'Chen', year: 2023 },
  ]);
  return made;
}

story(
  'findings are folded, fixed, dismissed and reopened, and refusals are acted on, whatever their wording',
  async () => {
    const made = await reviewWithFindings();
    const { admin, project } = made.review;
    const dismissedKinds = async () =>
      ((await made.get('checks')) as Schemas['ReviewChecks']).findings.flatMap(({ kind, accepted }) =>
        accepted ? [kind] : [],
      );
    const page = await open(admin, `/projects/${project}/checks`, daemon, { nonsense: true });
    await sees(problem(page, 'in 2 analyses'), 'Group the arms');
    await page.locator('[data-unscrambled]').waitFor();
    await click(page, 'Link the reports');
    await audit(page, 'checks-link');
    await click(page.getByRole('dialog'), 'Use as main report');
    await problem(page, 'One trial may count twice').waitFor({ state: 'detached' });
    await problem(page, 'The paper is retracted')
      .getByRole('button', { name: /^Dismiss / })
      .click();
    await page.getByLabel('Reason').fill('Intended');
    await click(page, 'Dismiss it');
    await page.getByText('1 dismissed').click();
    await sees(card(page, 'Dismissed'), 'Baker 2020');
    assert.equal((await dismissedKinds()).length, 1);
    await click(page, 'Reopen');
    await page.getByText('1 dismissed').waitFor({ state: 'detached' });
    assert.deepEqual(await dismissedKinds(), []);

    await page.goto(`${daemon.api}/app/#/projects/${project}/studies?query=${encodeURIComponent('hip AND OR knee')}`);
    await page.getByRole('alert').waitFor();
    await page.waitForFunction(() => {
      const { value = '', selectionStart, selectionEnd } = document.activeElement as HTMLInputElement;
      return ['AND', 'OR'].includes(value.slice(selectionStart!, selectionEnd!));
    });
    await click(page, 'Find it as one phrase');
    await page.getByRole('alert').waitFor({ state: 'detached' });

    // Another refusal of a token gets the console's own sentence, which asks to sign in again.
    await body(asOperator(daemon, 'POST', `/v1/server/people/${admin.id}/disabled`, { disabled: true }));
    await sees(await open(admin, '/', daemon, { nonsense: true }), /disabled/);
  },
);
