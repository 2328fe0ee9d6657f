import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { isUpgradePending, METHODS_LEVEL } from '../../api/upgrade';
import { TextEditor } from '../../components/protocol/text-editor';
import { TextList } from '../../components/protocol/text-list';
import { count, dateTime } from '../../rules/format';
import { NO_AMENDMENTS_FIELDS, REASON_FIELDS, type TextField, type Values } from '../../rules/protocol';
import { Note } from '../../ui/layout';
import { Section } from './section';

const CHANGE_FIELDS: TextField[] = [
  { kind: 'text', name: 'before', label: 'Removed' },
  { kind: 'text', name: 'after', label: 'Added' },
];

export function AmendmentsSection({ protocol }: { protocol: Schemas['Protocol'] }) {
  const { api } = useProject();
  const { version, statements, amendments, unlistedAmendments, undoneSettings } = protocol;
  const explain = (amendmentId: string, baseVersion: number, values: Values) =>
    api.post('/protocol/reasons', {}, { amendmentId, baseVersion, ...values });
  return (
    <Section id="amendments" title="Amendments">
      <p class="muted">
        {amendments.length === 0 && 'None so far. '}A change to the question, criteria, outcomes, chosen methods or
        planned analyses is listed here if it lasted, and was made after the work on them began or after a version.
      </p>
      {undoneSettings && <p class="muted">{count(undoneSettings, 'setting was', 'settings were')} tried and undone.</p>}
      {unlistedAmendments && <p class="muted">Not shown: {count(unlistedAmendments, 'older amendment')}.</p>}
      {amendments.length === 0 && !isUpgradePending(METHODS_LEVEL) && (
        <TextEditor
          name="amendments"
          fields={NO_AMENDMENTS_FIELDS}
          stored={statements}
          editLabel={statements.noAmendments ? 'Edit the statement' : 'State that there were none'}
          onSave={(values) => api.post('/protocol', {}, { baseVersion: version, statements: values })}
        >
          {statements.noAmendments && <p>The manuscript says that the plan was not amended.</p>}
        </TextEditor>
      )}
      {amendments.length > 0 && statements.noAmendments && (
        <Note tone="warn">
          You stated that the plan was not amended. The manuscript lists these amendments instead.
        </Note>
      )}
      {amendments.length > 0 && (
        <ul class="list">
          {amendments.map(({ id, at, summary, before, after, reason, reasonVersion }) => (
            <li key={id} class="stack">
              <div>
                <h3>{summary}</h3>
                <small>{dateTime(at)}</small>
              </div>
              <TextList fields={CHANGE_FIELDS} values={{ before, after }} />
              <TextEditor
                name={`reason ${id}`}
                fields={REASON_FIELDS}
                stored={{ reason }}
                editLabel={reason ? 'Edit the reason' : 'Add a reason'}
                onSave={(values) => explain(id, reasonVersion, values)}
              >
                <TextList fields={REASON_FIELDS} values={{ reason }} />
              </TextEditor>
            </li>
          ))}
        </ul>
      )}
    </Section>
  );
}
