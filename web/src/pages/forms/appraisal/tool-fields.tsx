// One appraisal tool: its name, the studies that it serves, its items and how they add up.
import { useState } from 'preact/hooks';
import type { ShippedTool } from '../../../rules/appraisal';
import { withGuide } from '../../../rules/reading-guide';
import type { Question } from '../../../rules/tree';
import { Choice, Field, Form } from '../../../ui/controls';
import { CutOffFields } from './cut-off-fields';
import { GuideFields, type TypedGuides } from './guide-fields';
import { RatedOptions } from './rated-options';
import { ToolPlacement } from './tool-placement';
import {
  displacedTools,
  itemsOf,
  linesOf,
  mayStayUnnamed,
  mostPoints,
  oneLine,
  overallSourceOf,
  sharedOptions,
  toolName,
  toolProblem,
  withCondition,
  withItems,
  withOverallSource,
  withPoints,
  withSharedOptions,
  withTool,
  type OverallSource,
  type Tool,
} from './tools';

type Props = {
  start: Tool;
  isNew: boolean;
  others: Tool[];
  questions: Question[];
  catalogue: ShippedTool[];
  onSave: (questions: Question[]) => void;
};

export function ToolFields({ start, isNew, others, questions, catalogue, onSave }: Props) {
  const [tool, setTool] = useState(start);
  const present = itemsOf(start).map(({ label }) => oneLine(label));
  const [lines, setLines] = useState(present.join('\n'));
  const [hasPoints, setHasPoints] = useState(mostPoints(start) > 0);
  const [displaces, setDisplaces] = useState(isNew);
  const [guides, setGuides] = useState<TypedGuides>(new Map());
  const { about } = tool;
  const setAbout = (changes: Partial<Tool['about']>) => setTool({ ...tool, about: { ...about, ...changes } });
  const displaced = displacedTools(questions, others, tool);
  const source = overallSourceOf(tool);

  function save() {
    const guided = tool.questions.map((item) => {
      const typed = guides.get(item.id);
      return typed ? withGuide(item, typed, catalogue) : item;
    });
    const final = withItems({ ...tool, questions: guided }, linesOf(lines, present));
    const problem = toolProblem(final);
    if (problem) throw new Error(problem);
    const edited = withTool(questions, final, isNew ? undefined : start);
    onSave(displaces ? displaced.reduce(withCondition, edited) : edited);
  }

  return (
    <Form submit={isNew ? 'Add the tool' : 'Keep the changes'} onSubmit={save}>
      <div class="pair">
        <Field
          label="Name of the tool"
          hint={start.about.name || isNew ? undefined : 'Until it has one, the manuscript asks for it.'}
        >
          <input
            required={!mayStayUnnamed(tool)}
            maxLength={100}
            value={about.name}
            onInput={(event) => setAbout({ name: event.currentTarget.value })}
          />
        </Field>
        <Field label="It rates">
          <select
            value={about.rates}
            onChange={(event) => setAbout({ rates: event.currentTarget.value as typeof about.rates })}
          >
            <option value="bias">Risk of bias</option>
            <option value="quality">Quality</option>
            <option value="applicability">Applicability</option>
          </select>
        </Field>
      </div>
      <Field label="Edition" hint="For the methods, such as “2016 edition”.">
        <input
          maxLength={100}
          value={about.edition ?? ''}
          onInput={(event) => setAbout({ edition: event.currentTarget.value || undefined })}
        />
      </Field>
      <Field label="Citation" hint="For the methods.">
        <textarea
          rows={2}
          maxLength={600}
          value={about.citation ?? ''}
          onInput={(event) => setAbout({ citation: event.currentTarget.value || undefined, doi: undefined })}
        />
      </Field>
      <ToolPlacement tool={tool} questions={questions} onChange={setTool} />
      {displaced.length > 0 && (
        <Choice checked={displaces} onChange={() => setDisplaces(!displaces)}>
          Use it for these studies instead of {displaced.map(toolName).join(' and ')}
        </Choice>
      )}
      <Field
        label="Items"
        hint="One a line. You can paste the tool’s own wording over ours: the same number of lines keeps the answers."
      >
        <textarea rows={8} value={lines} onInput={(event) => setLines(event.currentTarget.value)} />
      </Field>
      {!isNew && present.length > 0 && (
        <GuideFields items={itemsOf(start)} catalogue={catalogue} typed={guides} onChange={setGuides} />
      )}
      <RatedOptions
        title="Options of the items"
        options={sharedOptions(tool)}
        hasPoints={hasPoints}
        ratesQuality={about.rates === 'quality'}
        onChange={(options) => setTool(withSharedOptions(tool, options))}
      />
      <Choice checked={hasPoints} onChange={() => (setHasPoints(!hasPoints), setTool(withPoints(tool, !hasPoints)))}>
        Add up points
      </Choice>
      <Field label="Overall rating" hint="For subgroups, for leaving out studies at high risk, and for GRADE.">
        <select
          value={source}
          onChange={(event) => setTool(withOverallSource(tool, event.currentTarget.value as OverallSource))}
        >
          <option value="none">{about.rates === 'bias' && !hasPoints ? 'The worst domain' : 'None'}</option>
          <option value="reviewers">The reviewers judge it</option>
          {hasPoints && <option value="cutOffs">From the points, by our cut-offs</option>}
        </select>
      </Field>
      {source === 'cutOffs' && <CutOffFields about={about} onChange={(next) => setTool({ ...tool, about: next })} />}
    </Form>
  );
}
