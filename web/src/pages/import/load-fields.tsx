// The fields that say whose work a file from another tool holds, and what it means.
import type { LoadOptions, Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../api/context';
import { Choice, Field, textOf } from '../../ui/controls';
import type { Encodings } from '../../components/import/use-encodings';
import { useLoad } from '../../ui/hooks';
import { Note } from '../../ui/layout';
import { useRead } from '../../api/query';
import { FIELD_NAMES, pairsOf, rayyanNames, readingOptions, syrfNames } from '../../rules/file-options';
import { Mapping } from './mapping';
import { MemberOptions, nameOf, useMembers } from '../../components/members/members';
import { ReadingOptions, type useReading } from './reading-options';
import { SheetQuestions } from './sheet-questions';
import { TableStep } from './table-step';
import type { ResultsTable } from './use-results-table';
import { readTeamSize } from '../../components/stages/stage-team';

type Stage = Schemas['StageView'];

const MAX_FILE_BYTES = 50 * 1024 * 1024;

const TOOLS = {
  Rayyan: 'Export as RIS or CSV, with the decisions included.',
  Covidence: 'Export each list, or the extracted data, as a file of its own, and load them one after another.',
  ASReview: 'Export the labelled records as CSV, Excel or RIS.',
  SyRF: 'Export the screening or the quantitative data, with the bibliographic data and the investigators’ names.',
  'A spreadsheet':
    'One row per study or arm, with its title, DOI or author and year, and columns of decisions, answers or results.',
};

export function loadOptions(data: FormData): LoadOptions {
  const { labels, ...reading } = readingOptions(data);
  const targets = pairsOf(data, 'column').filter(([, target]) => target === 'ignore' || !(target in FIELD_NAMES));
  return {
    ...reading,
    targets: Object.fromEntries(targets),
    answers: Object.fromEntries(pairsOf(data, 'answer')),
    members: Object.fromEntries(pairsOf(data, 'member')),
    coding: Object.fromEntries(pairsOf(data, 'coding')) as LoadOptions['coding'],
    reviewer: textOf(data, 'reviewer') || undefined,
    decision: (textOf(data, 'decision') || undefined) as LoadOptions['decision'],
    addSimilar: data.has('addSimilar'),
    picks: JSON.parse(data.get('picks') as string) as LoadOptions['picks'],
  };
}

function TargetOptions({ stage: { formId, profileId } }: { stage: Stage }) {
  const { api } = useProject();
  const members = useMembers();
  const questions = useRead(['published questions', formId], async () =>
    formId ? api.questions(formId, (await api.get('/forms/{form}', { form: formId })).publishedVersion ?? 0) : [],
  );
  return (
    <optgroup label="Reviewers’ work">
      <option value="externalId">The study’s number in the other tool</option>
      <option value="reviewer">Reviewer’s name</option>
      {profileId && (
        <>
          <option value="decision">Decision</option>
          <option value="reason">Exclusion reason</option>
          <option value="comment">Note on the decision</option>
          {members.map(({ investigatorId: id }) => (
            <option value={`decision@${id}`}>Decision of {nameOf(id, members)}</option>
          ))}
        </>
      )}
      {questions.value?.map(({ id, label }) => (
        <option value={`question:${id}`}>Answer to “{label}”</option>
      ))}
    </optgroup>
  );
}

/** Only a help for the form. It fails for an encoding that the browser lacks, and the names are then typed. */
async function namesIn(file: File, encoding?: string) {
  const text = new TextDecoder(encoding).decode(await file.slice(0, MAX_FILE_BYTES).arrayBuffer());
  return [...rayyanNames(text), ...syrfNames(text)];
}

type Props = {
  stage: Stage;
  columns: ReturnType<typeof useReading>;
  table: ResultsTable;
  encodings: Encodings;
  onFileChosen: () => void;
};

export function LoadFields({ stage, columns, table, encodings, onFileChosen }: Props) {
  const { api, link } = useProject();
  const [tool, setTool] = useState<keyof typeof TOOLS>(stage.profileId ? 'Rayyan' : 'A spreadsheet');
  const [chosen, setChosen] = useState<File>();
  const encoding = encodings.of(chosen);
  const names = useLoad(async () => (chosen ? namesIn(chosen, encoding) : []), [chosen, encoding]).value ?? [];
  const [addsSimilar, setAddsSimilar] = useState(false);
  const size = useRead(['team size', stage.id], () => readTeamSize(api, stage));
  const isList = tool === 'Covidence' && Boolean(stage.profileId);
  const hasNames = tool !== 'Covidence' && tool !== 'ASReview';
  const namesEveryone = tool === 'Rayyan' || (tool === 'SyRF' && Boolean(stage.profileId));
  // One extraction of each study is taken from SyRF, and becomes the work of one member.
  const namesNobody = isList || (tool === 'SyRF' && !stage.profileId);

  function choose(file?: File) {
    columns.forget();
    table.choose(file);
    onFileChosen();
    setAddsSimilar(false);
    setChosen(file);
  }

  const readAgain = ({ target }: Event) =>
    table.setOptions(loadOptions(new FormData((target as HTMLInputElement).form!)));
  return (
    <>
      <Field label="The work was done in" hint={TOOLS[tool]}>
        <select value={tool} onChange={(event) => setTool(event.currentTarget.value as typeof tool)}>
          {Object.keys(TOOLS).map((name) => (
            <option>{name}</option>
          ))}
        </select>
      </Field>
      {!hasNames && stage.profileId && size.value && size.value !== 'solo' && (
        <Note tone="warn">
          <p>
            {tool} exports one decision per study, and this stage needs two. If those decisions are final,{' '}
            <a href={link('stages', stage.id)}>set its team size to one person</a>.
          </p>
        </Note>
      )}
      <Field label="File">
        <input type="file" name="file" required onChange={(event) => choose(event.currentTarget.files?.[0])} />
      </Field>
      {isList && (
        <Field label="At this stage, the studies in this list were">
          <select name="decision" required>
            <option value="">Choose…</option>
            <option value="include">Included</option>
            <option value="exclude">Excluded or irrelevant</option>
          </select>
        </Field>
      )}
      {!namesEveryone && (
        <Field label="Whose work is it?">
          <select name="reviewer" required={namesNobody}>
            <option value="">{!namesNobody ? 'The file says so' : 'Choose a member…'}</option>
            <MemberOptions />
          </select>
        </Field>
      )}
      {!namesNobody && (
        <fieldset class="stack" onChange={readAgain}>
          <legend>Who is who in the file?</legend>
          <Mapping group="member" keys={names} another="A reviewer’s name, as the file spells it">
            {() => (
              <>
                <option value="">Choose a member…</option>
                <MemberOptions />
                <option value="ignore">Nobody: leave this work out</option>
              </>
            )}
          </Mapping>
        </fieldset>
      )}
      {tool === 'A spreadsheet' && stage.profileId && (
        <Mapping group="coding" keys={[]} another="A code for a decision, unless you used yes and no, or 1 and 0">
          {() => (
            <>
              <option value="">Choose its meaning…</option>
              <option value="include">Include</option>
              <option value="exclude">Exclude</option>
              <option value="maybe">Maybe</option>
              <option value="undecided">No decision</option>
            </>
          )}
        </Mapping>
      )}
      <TableStep table={table} />
      <SheetQuestions
        key={columns.reading.files}
        questions={columns.reading.questions.filter(({ id }) => !table.asks(id))}
      />
      <Choice name="addSimilar" checked={addsSimilar} onChange={() => setAddsSimilar(!addsSimilar)}>
        Add similar rows: I have checked the file, and the rows that resemble a study are other studies
      </Choice>
      <div onChange={readAgain}>
        <ReadingOptions reading={columns.reading}>
          <TargetOptions stage={stage} />
        </ReadingOptions>
      </div>
    </>
  );
}
