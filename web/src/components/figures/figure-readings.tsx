// In a comparison: the reviewers' marks on the figure, and the offer of their mean.
import { meanOfReadings, type Given } from '../../rules/figure-mean';
import { passageOfFigures } from '../../rules/quote';
import { groupBy, type Value } from '../../rules/tree';
import { showPassage } from '../viewer/passage';

type Props = {
  readings: (Given & { author: string })[];
  chosen?: Value;
  onChoose: (answer: Given) => void;
};

export function FigureReadings({ readings, chosen, onChoose }: Props) {
  const figures = readings.flatMap(({ author, quotes }) =>
    (quotes ?? []).flatMap(({ sha256, page, figure }) => (figure ? [{ sha256, page, figure, author }] : [])),
  );
  if (figures.length === 0) return null;
  const pages = [...groupBy(figures, ({ sha256, page }) => `${sha256} ${page}`).values()];
  const show = (onPage: typeof figures) => showPassage(passageOfFigures(onPage[0]!, onPage));
  const mean = meanOfReadings(readings);
  return (
    <div class="figure-readings">
      {mean && (
        <button
          type="button"
          title="The readings are within 1% of the axis"
          aria-pressed={JSON.stringify(chosen) === JSON.stringify(mean.value)}
          onClick={() => {
            onChoose(mean);
            show(pages[0]!);
          }}
        >
          {Array.isArray(mean.value) ? 'Their mean at each time' : `Their mean: ${String(mean.value)}`}
        </button>
      )}
      {pages.map((onPage) => (
        <button type="button" class="quiet" onClick={() => show(onPage)}>
          Marks on page {onPage[0]!.page}
        </button>
      ))}
    </div>
  );
}
