import { ColumnMeaning, type Asking } from './column-meaning';
import { PreviewPlot } from './preview-plot';
import { valuesText, type OutcomePreview as Outcome } from './report';

/** The analyses of one outcome, and the columns in which its rows differ. */
export function OutcomePreview({ outcome, ...asking }: Asking & { outcome: Outcome }) {
  const { name, plots, differences } = outcome;
  return (
    <li class="stack">
      {plots.length === 0 && (
        <div>
          <h3>{name}</h3>
          <p>It has no analysis yet.</p>
        </div>
      )}
      {plots.map(({ title, sentence, forestSvg }) => (
        <div>
          <h3>{title}</h3>
          <p>{sentence}</p>
          {forestSvg && <PreviewPlot title={title} svg={forestSvg} />}
        </div>
      ))}
      {differences.length > 0 && (
        <div class="differences" role="group" aria-label={`Columns in which the rows of ${name} differ`}>
          <p>Its rows differ in these columns. If one changes what the numbers mean, say what it is.</p>
          <ul class="list column-list">
            {differences.map((difference) => (
              <li key={difference.questionId} class="row">
                <div class="grow">
                  <strong>{difference.heading}</strong> <small>{valuesText(difference)}</small>
                </div>
                <div>
                  <ColumnMeaning
                    {...asking}
                    questionId={difference.questionId}
                    label={`What ${difference.heading} is`}
                  />
                </div>
              </li>
            ))}
          </ul>
        </div>
      )}
    </li>
  );
}
