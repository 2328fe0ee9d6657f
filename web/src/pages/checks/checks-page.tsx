import type { Schemas } from '@evidenced/client';
import { Button } from '../../ui/controls';
import { Card, Loaded, Note, Page } from '../../ui/layout';
import { FindingRow } from './finding-row';
import { backlogOf, backlogText, byKind, withoutRepeats, type FoldedFinding } from '../../rules/findings';
import { stepTitle, waitingText, WORK } from '../../rules/overview';
import { useChecks } from '../../components/checks/use-checks';
import { useOverview } from '../../components/overview/use-overview';
import { UpdateNote } from '../../components/versions/update-note';

const rows = (findings: FoldedFinding[]) => (
  <ul class="list">
    {findings.map((finding) => (
      <FindingRow key={finding.id} finding={finding} />
    ))}
  </ul>
);

const cards = (findings: FoldedFinding[]) =>
  byKind(findings).map((group) => (
    <Card key={group[0]!.kind} title={group[0]!.title}>
      <p class="muted">{group[0]!.effect}</p>
      {rows(withoutRepeats(group))}
    </Card>
  ));

function UnfinishedWork({ steps, todo }: Schemas['Overview']) {
  const ratings = todo.find(({ kind }) => kind === 'ratings');
  const open = steps.filter(({ kind, waiting }) => kind !== 'checks' && kind !== 'analyses' && waiting.length > 0);
  return (
    <Note>
      <div class="grow">
        <p>What follows is unfinished work. It does not count among the problems.</p>
        <ul>
          {open.map((step) => (
            <li key={`${step.kind} ${step.stageId}`}>
              {stepTitle(step, steps)}: {waitingText(step, 'all')}
            </li>
          ))}
          {ratings && <li>Summary of findings: {WORK.ratings(ratings.count, { kind: ratings.step })}</li>}
        </ul>
      </div>
    </Note>
  );
}

function Findings({ checks, overview }: { checks: Schemas['ReviewChecks']; overview: Schemas['Overview'] }) {
  const { open, findings } = checks;
  const backlog = backlogOf(findings, overview);
  return (
    <>
      <Note tone={open > 0 ? 'warn' : 'good'}>
        {backlogText(backlog)}
        {backlog.problems.length > 0 && ' Dismiss a problem if it is intended.'}
      </Note>
      {cards(backlog.problems)}
      {backlog.ofWork.length > 0 && <UnfinishedWork {...overview} />}
      {cards(backlog.ofWork)}
      {findings.length > open && <Card title="Dismissed">{rows(findings.filter(({ accepted }) => accepted))}</Card>}
    </>
  );
}

export function ChecksPage() {
  const checks = useChecks();
  const overview = useOverview();
  return (
    <Page
      title="Checks"
      lead="What is unfinished, doubtful or inconsistent in the review."
      actions={<Button onClick={() => Promise.all([checks.reload(), overview.reload()])}>Check again</Button>}
    >
      <UpdateNote />
      <Loaded from={checks}>
        {(found) => <Loaded from={overview}>{(value) => <Findings checks={found} overview={value} />}</Loaded>}
      </Loaded>
    </Page>
  );
}
