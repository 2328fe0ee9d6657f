// Files that are easily misread give their right values, once a person has answered what she is asked.
import { after, before, test } from 'node:test';
import { Daemon } from './support/daemon.js';
import { type Answers, checkFile, contentOf, EXPECTED, withoutHeadings } from './support/sheet_files.js';

interface Case {
  /** What the person answers if she is asked, by a question's id or its part before the colon. */
  answers?: Answers;
  /** The file is also imported with meaningless headings in the place of these. */
  qualifying?: string[];
  /** What she then answers too. */
  renamedAnswers?: Answers;
}

const FILES: Record<string, Case> = {
  'placeholder-labels.zip': {},
  'plain.csv': { answers: { scales: 'MD' } },
  'risk-difference-of-zeros.rm5': {},
  'three-arms.csv': { answers: { 'column:2': 'characteristic' } },
};

let daemon: Daemon;
before(async () => (daemon = await Daemon.start()));
after(() => daemon.done());

for (const [name, { answers, qualifying, renamedAnswers }] of Object.entries(FILES)) {
  test(`${name}: ${EXPECTED[name]!.why}`, () => checkFile(daemon, name, contentOf(name), answers));
  if (qualifying)
    test(`${name} gives the same under meaningless headings`, () =>
      checkFile(daemon, name, withoutHeadings(name, qualifying), { ...answers, ...renamedAnswers }));
}
