import type { ChangedConclusion } from '../../rules/document/conclusions';
import type { Unfound } from '../../rules/document/report';
import { count } from '../../rules/format';
import { Download } from '../../ui/controls';
import { Icon } from '../../ui/icon';
import { Card, Empty, Table } from '../../ui/layout';
import type { Checked, Excerpt } from './word-file/library';

export type Outcome = Checked & { name: string; conclusions: ChangedConclusion[] };

const sentenceOf = ([before, typed, after]: Excerpt) => (
  <>
    {before}
    <mark>{typed}</mark>
    {after}
  </>
);

const changesTable = (subject: string, changes: Omit<Unfound, 'isMain'>[]) => (
  <Table columns={[subject, 'When you wrote', 'Now']} rows={changes.map(({ name, was, now }) => [name, was, now])} />
);

export function CheckedDocument({ outcome }: { outcome: Outcome }) {
  const { copy, name, changed, conclusions, unmatched, unfound } = outcome;
  const shifted = changed.filter(({ marks }) => marks.some(({ shift }) => shift));
  const ordered = [...new Set([...shifted, ...changed])];
  const [main, others] = [unfound.filter(({ isMain }) => isMain), unfound.filter(({ isMain }) => !isMain)];
  const download = (
    <Download
      kind="primary"
      name={`${name.replace(/( \(checked\))?\.\w+$/, '')} (checked).docx`}
      load={async () => copy}
    >
      <Icon name="download" /> Download the copy with {count(changed.length, 'comment')}
    </Download>
  );
  return (
    <>
      <Card title="Changed numbers" actions={download}>
        {conclusions.length > 0 && changesTable('Changed conclusion', conclusions)}
        {changed.length === 0 ? (
          <Empty>None was found. That does not show that your document is correct.</Empty>
        ) : (
          <Table
            columns={['Your sentence', 'Comment']}
            rows={ordered.map(({ excerpt, lines }) => [sentenceOf(excerpt), lines.map((line) => <div>{line}</div>)])}
          />
        )}
      </Card>
      <Card title="Estimates that match no result">
        {unmatched.length === 0 ? (
          <Empty>None was found.</Empty>
        ) : (
          <>
            <p class="muted">They may be other people’s, so they have no comment.</p>
            <ul>
              {unmatched.map((excerpt) => (
                <li>{sentenceOf(excerpt)}</li>
              ))}
            </ul>
          </>
        )}
      </Card>
      <Card title="Changes that were not found in your document">
        {unfound.length === 0 && <Empty>There are none.</Empty>}
        {main.length > 0 && changesTable('Result or count', main)}
        {others.length > 0 && (
          <details>
            <summary>{count(others.length, 'change')} outside the main results</summary>
            {changesTable('Result or count', others)}
          </details>
        )}
      </Card>
    </>
  );
}
