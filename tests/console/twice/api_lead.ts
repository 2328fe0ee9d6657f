// The lead's own front end. It sends what a request requires, and what describes her review, but no option.
import assert from 'node:assert/strict';
import { until } from '../../http/locks/cluster.js';
import { edit, read, settled } from '../../http/support/publishing.js';
import { body } from '../../http/support/screening.js';
import { TITLE, type Lead, type Untidy } from './untidy.js';

/** Her criteria and questions are those that the console gave `model`. */
export function apiLead(untidy: Untidy, model: Untidy): Lead {
  const { lead } = untidy;
  const post = (path: string, request: object) => body(lead.post(`${untidy.review.path}${path}`, request));

  async function addScreening(name: 'Title and abstract' | 'Full text'): Promise<void> {
    const { definition } = await read(model.review, `/profiles/${model.stages[name].profileId}`);
    const { id, version } = await post('/profiles', { name, definition });
    await post(`/profiles/${id}/publications`, { baseVersion: version });
    await post('/stages', { name, profileId: id });
  }

  async function addExtraction(name: string): Promise<void> {
    const { id } = await post('/forms', {
      name,
      capacity: { target: 2 },
      questions: model.firstQuestions,
      consensus: true,
    });
    await post('/stages', { name, formId: id });
    await post(`/forms/${id}/publications`, { baseVersion: (await read(untidy.review, `/forms/${id}`)).version });
  }

  const isIdle = async () => (await read(untidy.review, '/operations')).items.every(({ finishedAt }) => finishedAt);

  return {
    async createReview() {
      await body(lead.ask('PUT', '/v1/me', { body: { name: 'Ada' } }));
      const project = { name: TITLE, roles: ['admin', 'reviewer'], kind: 'intervention', subjects: 'people' };
      const { id } = await body(lead.post('/v1/projects', project));
      await untidy.begin(id);
      await addScreening('Title and abstract');
      await addScreening('Full text');
      await addExtraction('Data extraction');
      await untidy.begin(id);
    },
    async importSearch({ source, text }) {
      const headers = { 'Content-Type': 'application/octet-stream' };
      await body(lead.finish(`${untidy.review.path}/imports?source=${source}`, { text, headers }));
      await until('the search for duplicates', isIdle);
    },
    screen: (stage) => untidy.screen(lead, stage),
    extract: (trial) => untidy.extract(lead, trial),
    async finalise() {
      await body(lead.finish(`${untidy.review.path}/forms/${untidy.review.form}/tasks/approve`, { body: {} }));
    },
    async link(extracted, original) {
      const [first, second] = [untidy.studies[extracted], untidy.studies[original]];
      const { problem } = await lead.post(`${untidy.review.path}/studies/${first}/link`, { mainReportId: second });
      assert.equal(problem['reversible'], true);
      await post(`/studies/${second}/link`, { mainReportId: first });
    },
    async acceptFirstProposal() {
      const { proposals, sorting } = await read(untidy.review, '/analysis-proposals');
      await post('/analyses', { definition: proposals[0].definition, sorting });
    },
    async addOutcome() {
      const baseVersion = await edit(untidy.review, (await model.form()).questions);
      await post(`/forms/${untidy.review.form}/publications`, { baseVersion });
      await settled(untidy.review);
    },
  };
}
