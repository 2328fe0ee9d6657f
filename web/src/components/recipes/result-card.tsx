import { useRef } from 'preact/hooks';
import { Badge, Note } from '../../ui/layout';
import { Blockers } from './blockers';
import { blockersOf, confirm, isConfirmed } from './choices';
import { DifferingColumns } from './differing-columns';
import { DirectionField } from './direction-field';
import { PlotBasis } from './plot-basis';
import { PreviewPlot } from './preview-plot';
import { QuestionField } from './question-field';
import { columnsOf } from './recipe';
import { answerOf, type Question } from './report';
import { signatureOf, type Result } from './results';
import type { Preview } from './use-preview';
import type { Selection } from './use-selection';
import { notPooled, whyNoPlot } from './yield';

type Props = {
  preview: Preview;
  selection: Selection;
  result: Result;
  /** The questions that are or were open. */
  asked: Set<string>;
  /** Its Confirm is the page's next step. */
  isNext: boolean;
};

export function ResultCard({ preview, selection, result, asked, isNext }: Props) {
  const { name, plots, lacksPlot, direction, questions } = result;
  const { choices, report } = preview;
  const heading = useRef<HTMLHeadingElement>(null);
  const isDone = isConfirmed(choices, result) && (!preview.isOutdated || signatureOf(result) in choices.confirmed);
  const blockers = blockersOf(result);
  const measures = new Set(plots.map(({ analysis }) => analysis.measure));
  const hasMeasureColumn = result.recipes.some((at) => columnsOf(preview.recipes[at]?.slots?.['measure']).length > 0);
  const losses = notPooled(report!, result);
  // Where nothing is pooled, a plot's sentence would only repeat the reason.
  const shownPlots = lacksPlot && losses.length > 0 ? [] : plots;
  const cautions = plots.flatMap(({ analysis, warning }) => (analysis.studyCount > 0 && warning) || []);
  const warnings = [...new Set([...losses, ...cautions])].map((reason) => (
    <Note key={reason} tone="warn">
      {reason}
    </Note>
  ));
  const asking = (question: Question) => ({
    question,
    answer: answerOf(question, choices.answers),
    onAnswer: preview.answer,
  });
  function confirmIt() {
    // The button goes away.
    heading.current!.focus({ preventScroll: true });
    preview.change((now) => confirm(now, [result]));
  }
  return (
    <section class={isDone ? 'result-card' : 'result-card unconfirmed'}>
      <div class="row">
        <h2 ref={heading} class="grow" tabIndex={-1}>
          {name}
        </h2>
        {!lacksPlot && (isDone ? <Badge tone="good">Confirmed</Badge> : <Badge tone="warn">Unconfirmed</Badge>)}
      </div>
      {lacksPlot && <p>{['It has no plot.', ...whyNoPlot(report!, result.recipes, result)].join(' ')}</p>}
      {shownPlots.map(({ analysis, reviewer, sentence, sketchSvg, forestSvg }) => (
        <div>
          {analysis.name !== name && <h3>{analysis.name}</h3>}
          <p>
            {reviewer && <strong>Rows of {reviewer}: </strong>}
            {sentence}
          </p>
          {(sketchSvg ?? forestSvg) && (
            <PreviewPlot
              title={reviewer ? `${analysis.name}, by ${reviewer}` : analysis.name}
              svg={(sketchSvg ?? forestSvg)!}
            />
          )}
        </div>
      ))}
      {lacksPlot && warnings}
      {measures.size > 1 && (
        <small>
          Each measure has its own plot. To pool them as one,{' '}
          {hasMeasureColumn
            ? 'choose Measure above its column, and give its values one meaning.'
            : 'give them the same measure under Estimates and Pool as.'}
        </small>
      )}
      {questions
        .filter(({ id }) => asked.has(id) || id in choices.answers)
        .map((question) => (
          <QuestionField key={question.id} {...asking(question)} />
        ))}
      {direction && direction.topic !== 'direction' && <QuestionField {...asking(direction)} />}
      <DifferingColumns preview={preview} selection={selection} result={result} />
      {!lacksPlot && warnings}
      {!lacksPlot && <PlotBasis report={report!} result={result} />}
      <div class="row result-foot">
        {direction?.topic === 'direction' && <DirectionField {...asking(direction)} />}
        {!isDone && !lacksPlot && (
          <button
            type="button"
            class={isNext ? 'primary' : undefined}
            disabled={blockers.length > 0 || !preview.isCurrent || Boolean(report!.obstacle)}
            onClick={confirmIt}
          >
            Confirm
          </button>
        )}
      </div>
      {!lacksPlot && <Blockers questions={blockers} report={report!} />}
    </section>
  );
}
