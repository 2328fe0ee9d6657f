import type { Analysis } from './definition';
import { withoutNumber } from './numbering';

/** The analysis's number, once and set off from a title that may begin with a dose. */
export function NumberedTitle({ analysis, title }: { analysis: Analysis; title: string }) {
  if (!analysis.number) return <>{title}</>;
  return (
    <>
      <span class="analysis-number">{analysis.number}</span> {withoutNumber(analysis, title)}
    </>
  );
}
