import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { loadLibrary } from '../../api/chunks';
import { useProject } from '../../api/context';
import { fileCaveats } from '../../api/project-api';
import { useAll } from '../../api/query';
import type { Parts } from '../../components/manuscript/model';
import { hasEnded } from '../../components/prisma/flow-scope';
import { withheldText } from '../../rules/blinding';
import { changedConclusions } from '../../rules/document/conclusions';
import { DAY, DOWNLOAD, isIncomplete, sourceOf } from '../../rules/document/source';
import { dateTime } from '../../rules/format';
import { Button, Field } from '../../ui/controls';
import { useAction } from '../../ui/hooks';
import { Card, ErrorNote, Loaded, Note, Page } from '../../ui/layout';
import { Select } from '../../ui/select';
import { CheckedDocument, type Outcome } from './checked-document';
import { ScriptsNote } from './scripts-note';

const library = () => loadLibrary<typeof import('./word-file/library')>('document', 'The reader of Word files');

export function CheckDocumentPage() {
  const { api } = useProject();
  const versions = useAll('/versions', {});
  const [chosen, setChosen] = useState<{ file: File; time?: string }>();
  const [picked, setPicked] = useState<string>();
  const [day, setDay] = useState('');
  const [outcome, setOutcome] = useState<Outcome & { withheld?: string }>();
  const action = useAction();
  const saved = [...(versions.value ?? [])].sort((a, b) => b.asOf.localeCompare(a.asOf));
  const source = sourceOf(picked, chosen?.time, saved);

  async function choose(file?: File) {
    setOutcome(undefined);
    setChosen(undefined);
    if (file) setChosen({ file, time: await (await library()).sourceTimeOf(file) });
  }

  async function check({ file, time }: NonNullable<typeof chosen>) {
    setOutcome(undefined);
    const asOf = source === DOWNLOAD ? time : source === DAY ? day : undefined;
    const version = saved.find(({ id }) => id === source);
    // A frozen PRISMA report stores no manuscript.
    const printedAt = version?.recomputed ? version.asOf : asOf;
    const files = await Promise.all([
      api.file('/exports/values.json', {}, asOf ? { asOf } : { version: source }),
      api.file('/exports/values.json', {}, {}),
      printedAt
        ? api.file('/exports/manuscript-parts.json', {}, { asOf: printedAt })
        : api.file('/versions/{version}/manuscript-parts.json', { version: source }),
      api.file('/exports/manuscript-parts.json', {}, {}),
    ]);
    const [before, after, printed, reprinted] = (await Promise.all(
      files.map(async (each) => JSON.parse(await each.text())),
    )) as [Schemas['ReviewValues'], Schemas['ReviewValues'], Parts, Parts];
    const withheld = files.map((each) => fileCaveats.get(each)?.withheld).find(Boolean);
    const written = {
      ...before,
      manuscript: printed,
      isIncomplete: isIncomplete(version),
    };
    setOutcome({
      ...(await (await library()).checkDocument(file, written, { ...after, manuscript: reprinted })),
      name: file.name,
      conclusions: changedConclusions(before.conclusions, after.conclusions),
      withheld: withheld && withheldText(withheld),
    });
  }

  const options: [string, string][] = saved.map(({ id, name, asOf }) => [id, `${name}, ${dateTime(asOf)}`]);
  if (chosen?.time) options.unshift([DOWNLOAD, `The download with the records of ${dateTime(chosen.time)}`]);
  return (
    <Page
      title="Check my document"
      lead="You get a copy with a comment at each number that has changed since you wrote it. The file never leaves your browser."
    >
      <Card>
        <Loaded from={versions}>
          {() => (
            <fieldset class="stack" disabled={action.busy}>
              <Field label="Your document" hint="A .docx file in English, of at most 100 MB.">
                <input
                  type="file"
                  accept=".docx"
                  onChange={({ currentTarget: { files } }) => action.run(() => choose(files?.[0]))}
                />
              </Field>
              <Select
                label="What you wrote from"
                value={source}
                options={[...options, [DAY, 'The review on an earlier day']]}
                onChange={(value) => {
                  setPicked(value);
                  setOutcome(undefined);
                }}
              />
              {source === DAY && (
                <Field label="Day" hint="The end of that day, in UTC.">
                  <input
                    type="date"
                    data-unguarded
                    value={day}
                    onChange={(event) => {
                      setDay(event.currentTarget.value);
                      setOutcome(undefined);
                    }}
                  />
                </Field>
              )}
            </fieldset>
          )}
        </Loaded>
        {source === DAY && day && !hasEnded(day) && <Note>That day has not ended yet. Choose an earlier one.</Note>}
        <div class="row">
          <Button
            kind={outcome ? undefined : 'primary'}
            action={action}
            disabled={!chosen || (source === DAY && !hasEnded(day))}
            onClick={() => check(chosen!)}
          >
            Check
          </Button>
          {action.busy && <small role="status">Reading your document…</small>}
        </div>
        <ErrorNote error={action.error} />
        <p class="muted">
          Not checked: words such as “halved”, text boxes, pictures from elsewhere, and rows that the manuscript no
          longer has. In sentences that you have rewritten, the review’s total of participants and counts that describe
          studies are not checked either, and a number without its interval or its label can be missed.
        </p>
      </Card>
      {outcome?.withheld && <Note tone="warn">{outcome.withheld}</Note>}
      {outcome && <ScriptsNote />}
      {outcome && <CheckedDocument outcome={outcome} />}
    </Page>
  );
}
