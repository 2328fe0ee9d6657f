// Trials with several times, doses and subgroups of participants. Every mean has an SD of 10 in 100 participants.
import { randomUUID } from 'node:crypto';
import { ask, choice, QUESTIONS } from './outcome-form.js';
import type { Tree } from './results.js';

export const TRIAL_QUESTIONS = [
  ...QUESTIONS,
  choice('score', 'outcome', 'final', 'change'),
  ask('subgroup', 'text', 'result'),
  { id: 'age', label: 'Mean age', kind: 'decimal' },
  { id: 'dose', label: 'Dose', kind: 'decimal', unit: 'arm' },
] as typeof QUESTIONS;

/** One number for each arm, and the name of its participants if those are a subgroup. */
type Line = { means?: number[]; events?: number[]; n?: number; subgroup?: string };
type Trial = { arms?: string[]; outcome?: Tree; study?: Tree };

const rowsOf = ({ means, events, n = 100, subgroup }: Line, ids: string[]): Tree[] =>
  ids.map((id, at) => ({
    result: 'Result',
    resultArm: [id],
    participants: n,
    ...(means ? { mean: `${means[at]}`, sd: '10' } : { events: events![at]! }),
    ...(subgroup && { subgroup }),
  }));

/** The last arm is the control. A number in an arm's name is its dose. */
export const trialWith =
  (times: Record<string, number[] | Line[]>, { arms = ['Drug', 'Placebo'], outcome, study }: Trial = {}) =>
  (): Tree => {
    const ids = arms.map(() => randomUUID());
    const instances = Object.entries(times).map(([time, lines]) => ({
      time,
      result: {
        instances: (typeof lines[0] === 'number' ? [{ means: lines as number[] }] : (lines as Line[])).flatMap((line) =>
          rowsOf(line, ids),
        ),
      },
    }));
    const armAt = (arm: string, at: number): Tree => ({
      $id: ids[at]!,
      arm,
      control: at === arms.length - 1,
      ...(/\d/.test(arm) && { dose: /\d+/.exec(arm)![0] }),
    });
    return {
      ...study,
      arm: { instances: arms.map(armAt) },
      outcome: { instances: [{ outcome: 'Pain', ...outcome, time: { instances } }] },
    };
  };
