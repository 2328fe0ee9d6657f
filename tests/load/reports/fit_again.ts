// The Overview of a review whose one analysis is as large as the correlated model allows.
import assert from 'node:assert/strict';
import type { Daemon } from '../../http/support/daemon.js';
import { generator } from '../../http/support/random.js';
import { Client } from './client.js';

const STUDIES = 10;
const ROWS_PER_STUDY = 500;

function sheet(): string {
  const random = generator(1);
  const arm = (mean: number) => [(mean + random(400) / 100).toFixed(2), (3 + random(200) / 100).toFixed(2), 40];
  const rows = Array.from({ length: STUDIES * ROWS_PER_STUDY }, (_, row) => {
    const study = Math.floor(row / ROWS_PER_STUDY);
    return [`Author${'ABCDEFGHIJ'[study]} 2010`, 'Pain', ...arm(8 + study / 5), ...arm(10)].join();
  });
  const header = 'Study,Outcome,Treatment mean,Treatment SD,Treatment n,Control mean,Control SD,Control n';
  return [header, ...rows].join('\n');
}

export async function importCorrelatedReview(daemon: Daemon) {
  const lead = new Client(daemon);
  const answers = JSON.stringify([
    { id: 'repeats', value: 'effects' },
    { id: 'scales', value: 'MD' },
    { id: 'direction:Pain', value: 'lower' },
  ]);
  const query = new URLSearchParams({ fileName: 'results.csv', answers });
  const { id } = await lead.upload<{ id: string }>(`/v1/project-imports?${query.toString()}`, sheet());
  const path = `/v1/projects/${id}`;
  const { items } = JSON.parse((await lead.get(`${path}/analyses`)).toString()) as { items: { id: string }[] };
  let records = 0;
  return {
    addUnrelatedRecord: () => lead.post(`${path}/studies/batch`, { studies: [{ title: `A new record ${++records}` }] }),
    readOverview: () => lead.get(`${path}/overview?complete=true&review=true`),
    async assertAllPooled() {
      const result = await lead.get(`${path}/analyses/${items[0]!.id}/result`);
      assert.equal((JSON.parse(result.toString()) as { rows: unknown[] }).rows.length, STUDIES * ROWS_PER_STUDY);
    },
  };
}
