// The part of an upload form that says how to read the file.
import type { OperationResult, Schemas } from '@evidenced/client';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { Field } from '../../ui/controls';
import { FIELD_NAMES } from '../../rules/file-options';
import { Mapping } from './mapping';
import type { Question } from './sheet-questions';

const SOLVED_HERE: Schemas['ErrorCode'][] = [
  'noKnownColumn',
  'noTitleColumn',
  'sameFieldTwice',
  'unusableColumn',
  'ambiguousSheet',
  'ambiguousDelimiter',
];

/** `fields` has the field that each column was last read as; `files` counts the files that were chosen. */
type Reading = { fields: Map<string, string | null>; needsHelp: boolean; files: number; questions: Question[] };

const UNREAD: Reading = { fields: new Map(), needsHelp: false, files: 0, questions: [] };

export const questionsOf = (result: OperationResult): Question[] =>
  result.outcome === 'ValidationFailed' ? result.errors.flatMap(({ asks }) => asks ?? []) : [];

/** A load refuses such rows instead of asking, but takes this answer. */
const UNREADABLE: Question = {
  id: 'unreadable',
  text: 'What about the numbers and answers that the form does not take?',
  options: [{ value: 'skip', label: 'Skip them: an analysis will list such results as not taken' }],
};

/** Learns a file's columns from the responses to its checks. */
export function useReading() {
  const [reading, setReading] = useState(UNREAD);
  function learn(result: OperationResult): OperationResult {
    const errors = result.outcome === 'ValidationFailed' ? result.errors : [];
    const columns = [
      ...errors.flatMap(({ column }) => (column ? [{ column, field: null }] : [])),
      ...((result.outcome === 'Done' && result.operation.report?.columns) || []),
    ];
    // A sheet of answers may be refused as a list of references. Then only its load names the columns.
    const load = 'operation' in result ? result.operation?.result?.bulkUpdate : undefined;
    const unread = load?.ignoredColumns ?? [];
    const asked = questionsOf(result);
    if (load?.refusals?.some(({ code, column }) => code === 'unusableColumn' && !column)) asked.push(UNREADABLE);
    setReading((known) => ({
      questions: [...new Map([...known.questions, ...asked].map((question) => [question.id, question])).values()],
      files: known.files,
      fields: new Map([
        ...known.fields,
        ...unread.filter((column) => !known.fields.has(column)).map((column) => [column, null] as const),
        ...columns.map(({ column, field }) => [column, field] as const),
      ]),
      needsHelp: known.needsHelp || errors.some(({ code }) => SOLVED_HERE.includes(code)),
    }));
    return result;
  }
  const forget = () => setReading(({ files }) => ({ ...UNREAD, files: files + 1 }));
  const keepQuestions = (ids: string[]) =>
    setReading((known) => ({ ...known, questions: known.questions.filter(({ id }) => ids.includes(id)) }));
  return { reading, learn, forget, keepQuestions };
}

/** `children` are further options for every column. */
export function ReadingOptions({ reading, children }: { reading: Reading; children?: ComponentChildren }) {
  const automatic = (field?: string | null) => (field ? `Automatic: ${FIELD_NAMES[field] ?? field}` : 'Automatic');
  return (
    <details key={reading.files} open={reading.needsHelp || undefined}>
      <summary>Columns and reading options</summary>
      <div class="stack">
        <small>Checking the file lists its columns here. After a change, check it again.</small>
        <Mapping group="column" keys={[...reading.fields.keys()]} another="Heading of a column that is not listed">
          {(column) => (
            <>
              <option value="">{automatic(reading.fields.get(column))}</option>
              {Object.entries(FIELD_NAMES).map(([field, name]) => (
                <option value={field}>{name}</option>
              ))}
              {children}
            </>
          )}
        </Mapping>
        <div class="mapping">
          <Field label="Sheet of the workbook">
            <input name="sheet" placeholder="Automatic" />
          </Field>
          <Field label="Row with the headings">
            <input name="headerRow" type="number" min={1} max={1000} placeholder="Automatic" />
          </Field>
          <Field label="Separator">
            <select name="delimiter">
              <option value="">Automatic</option>
              <option value="comma">Comma</option>
              <option value="semicolon">Semicolon</option>
              <option value="tab">Tab</option>
            </select>
          </Field>
        </div>
      </div>
    </details>
  );
}
