// The words of a difference's row.
import { joined } from '../../components/answers/outcomes/outcome';
import { firstRow, type Difference } from './difference-list';
import type { Reconciling } from './reconciling';

const NOUNS: Record<string, string> = { arm: 'arm', outcome: 'outcome', time: 'time point' };

/** `label` is the whole in one line, as the form names the same answer. */
export function headingOf(difference: Difference, { differences, arms, form }: Reconciling) {
  const row = firstRow(difference);
  const { label: question, measures = '' } = form.tree.questions.get(row.question)!;
  // Instances go by the names that were chosen for them.
  const names = form.tree
    .statedTitlesOn(row.path ?? [])
    .filter(Boolean)
    .map((name) => arms.withNames(name));
  if (difference.kind === 'answer' || difference.kind === 'wording') {
    const shared = differences.sharedBy(difference.groups[0]!, form.tree) ?? names;
    const [title = question, ...rest] = shared;
    const detail = shared.length > 0 ? [...rest, question].join(' · ') : '';
    return { label: shared.length > 0 ? `${joined(...shared)}: ${question}` : question, title, detail };
  }
  const label = difference.groups.map(([first]) => differences.titleOf(first!)).join(' and ');
  const noun = NOUNS[measures];
  const inside =
    difference.groups[0]!.length > 1 ? [] : form.tree.statedTitlesOn(row.path!.slice(0, -1)).filter(Boolean);
  const detail = [...inside, ...(noun ? [] : [question])].join(' · ');
  if (difference.kind === 'unmatched') return { label, title: `Extra ${noun ?? 'entry'}`, detail };
  return { label, title: `Same ${noun ?? 'entry'}${difference.kind === 'pairing' ? '?' : ''}`, detail };
}
