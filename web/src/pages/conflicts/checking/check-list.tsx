// One study's answers, to be confirmed one at a time against its paper.
import { useMemo, useState } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { useSubjects } from '../../../api/subjects';
import { readFinalAnswers } from '../../../components/answers/final-answer-tree';
import type { LiveForm } from '../../../components/answers/use-form';
import { finalAnswersWithCopies } from '../../../rules/resolution';
import { FormTree } from '../../../rules/tree';
import { Avatar } from '../../../ui/avatar';
import { Button } from '../../../ui/controls';
import { useLoad } from '../../../ui/hooks';
import { Icon } from '../../../ui/icon';
import { Note } from '../../../ui/layout';
import { ignoreSecondClick } from '../difference-table';
import type { OpenedComparison } from '../open-comparison';
import { CheckCard } from './check-card';
import { CheckRow } from './check-row';
import { sectionOf, type Line } from './lines';
import { PaperMarks } from './paper-marks';
import { useCheckKeys } from './use-check-keys';
import type { Checking } from './use-checking';
import { usePaper } from './use-paper';

/** So many of the latest confirmations stay in view, for a second look. */
const RECENT = 3;

const HEADINGS = [
  { section: 'unquoted', icon: 'warning', title: 'Without a quote', advice: 'Find each in the paper yourself' },
  { section: 'blank', icon: 'gap', title: 'Left blank', advice: 'Is it really not reported?' },
] as const;

type Props = { opened: OpenedComparison; checking: Checking; form: LiveForm; isBusy: boolean };

export function CheckList({ opened: { ids, questions, comparison }, checking, form, isBusy }: Props) {
  const { api } = useProject();
  const { rows, candidates, names, task } = comparison;
  const final = useLoad(async () => (task.goldId ? readFinalAnswers(api, ids.study, ids.form) : null), [task.goldId])
    .value?.tree;
  const { lines, open, current, isWaiting } = checking;
  useSubjects(); // keeps the answer while the lines' cards come and go
  const [isUnfolded, setUnfolded] = useState(false);
  const drawnAt = usePaper(ids.study, checking);
  const shownAt = isBusy || isWaiting ? undefined : drawnAt;
  useCheckKeys(checking, shownAt);
  // Where several extracted, a choice between them is no correction.
  const extracted = useMemo(
    () =>
      candidates === 1 ? new FormTree(questions, finalAnswersWithCopies(questions, rows, { answers: [] })) : undefined,
    [rows],
  );

  const done = new Map(lines.filter(checking.isDone).map((line) => [line.id, line]));
  const recent = checking.recent.flatMap((id) => done.get(id) ?? []).slice(-RECENT);
  const folded = [...done.values()].filter((line) => !recent.includes(line));
  const name = candidates === 1 ? names?.[0]?.name : undefined;
  const show = (line: Line) =>
    line.id === current?.id ? (
      <CheckCard
        key={line.id}
        line={line}
        checking={checking}
        form={form}
        isReady={shownAt !== undefined}
        final={final}
      />
    ) : (
      <CheckRow key={line.id} line={line} checking={checking} extracted={extracted} />
    );
  return (
    <section class="differences check-list" aria-label="Answers to check" onClickCapture={ignoreSecondClick}>
      <div class="checks-head">
        <h2 aria-live="polite">
          {open.length > 0 ? `${open.length} left to check` : isWaiting ? 'Saving…' : 'All checked'}
        </h2>
        <progress aria-label="Checked" max={lines.length} value={done.size} />
        <span>
          {name && <Avatar name={name} />} Extracted by{' '}
          {name ?? (candidates === 1 ? 'a colleague' : `${candidates} reviewers`)}
        </span>
      </div>
      {checking.error !== undefined && (
        <Note tone="warn">
          <span class="grow">Your correction has not reached the server yet. Checking goes on once it has.</span>
          <Button onClick={checking.retry}>Try again</Button>
        </Note>
      )}
      {folded.length > 0 && (
        <button type="button" class="checks-fold" aria-expanded={isUnfolded} onClick={() => setUnfolded(!isUnfolded)}>
          <Icon name={isUnfolded ? 'down' : 'right'} />
          {folded.length} {recent.length > 0 && 'more'} {folded.length === 1 ? 'is' : 'are'} checked
        </button>
      )}
      {[...folded.filter((line) => isUnfolded || line.id === current?.id), ...recent].map(show)}
      {open.filter((line) => sectionOf(line) === 'quoted').map(show)}
      {HEADINGS.map(({ section, icon, title, advice }) => {
        const own = open.filter((line) => sectionOf(line) === section);
        return (
          own.length > 0 && (
            <div key={section} class="checks-section">
              <div class="heading">
                <Icon name={icon} /> <h3>{title}</h3> <small>{advice}</small>
              </div>
              {own.map(show)}
            </div>
          )
        );
      })}
      <PaperMarks quotes={current?.quotes ?? []} />
    </section>
  );
}
