// A review whose only study has numbers that its analysis cannot use.
import type { Schemas } from './caller.js';
import type { Daemon } from './daemon.js';
import { JUDGED, Meanings } from './meaning.js';
import { ask } from './outcome-form.js';

/** The median of the arm "Drug" is outside its quartiles. */
export async function withUnusableMedian(daemon: Daemon) {
  const rows = [
    { median: '10', q1: '3', q3: '9', participants: 50 },
    { median: '8', q1: '7', q3: '11', participants: 50 },
  ];
  const made = await Meanings.of(
    daemon,
    [{ id: 'a', label: 'Pain', outcome: { type: 'meanSd' } }],
    [{ arms: ['Drug', 'Placebo'], tables: [{ outcome: { listed: 'a' }, rows }] }],
    [...JUDGED, ...(['median', 'q1', 'q3'] as const).map((id) => ask(id, 'decimal', 'result'))],
  );
  await made.sortArms(['Drug'], ['Placebo']);
  const analysis = await made.analyse('Pain', 'MD', { conversions: { medians: true } });
  async function finding() {
    const { findings }: Schemas['ReviewChecks'] = await made.get('checks');
    return findings.find(({ cause }) => cause === 'unusable')!;
  }
  return { made, analysis, finding };
}
