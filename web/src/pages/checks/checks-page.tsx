import { Button } from '../../ui/controls';
import { count } from '../../rules/format';
import { Card, Loaded, Note, Page } from '../../ui/layout';
import { FindingRow } from './finding-row';
import { byKind, withoutRepeats, type FoldedFinding } from '../../rules/findings';
import { useChecks } from '../../components/checks/use-checks';
import { useTodo } from '../../components/overview/use-overview';
import { UpdateNote } from '../../components/versions/update-note';

export function ChecksPage() {
  const checks = useChecks();
  const todo = useTodo().value;
  const counted = todo?.find(({ kind }) => kind === 'findings')?.count;
  const rows = (findings: FoldedFinding[]) => (
    <ul class="list">
      {findings.map((finding) => (
        <FindingRow key={finding.id} finding={finding} />
      ))}
    </ul>
  );
  return (
    <Page
      title="Checks"
      lead="What is unfinished, doubtful or inconsistent in the review."
      actions={<Button onClick={checks.reload}>Check again</Button>}
    >
      <UpdateNote />
      <Loaded from={checks}>
        {({ open, findings }) => (
          <>
            <Note tone={open > 0 ? 'warn' : 'good'}>
              {open > 0
                ? `${count(open, 'open problem')}. Fix each, or dismiss it if it is intended.`
                : 'The checks found no problems.'}
              {counted !== undefined && open > counted && ' The menu does not count those that wait for other work.'}
            </Note>
            {byKind(findings.filter(({ accepted }) => !accepted)).map((group) => (
              <Card key={group[0]!.kind} title={group[0]!.title}>
                <p class="muted">{group[0]!.effect}</p>
                {rows(withoutRepeats(group))}
              </Card>
            ))}
            {findings.length > open && (
              <Card title="Dismissed">{rows(findings.filter(({ accepted }) => accepted))}</Card>
            )}
          </>
        )}
      </Loaded>
    </Page>
  );
}
