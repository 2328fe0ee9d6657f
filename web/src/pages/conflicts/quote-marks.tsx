// The paper follows the current difference, and marks each person's quote.
import { useEffect } from 'preact/hooks';
import { useOpenPdf } from '../../components/viewer/open-pdf';
import { groupBy } from '../../rules/tree';
import type { Differences } from './differences';
import { PageQuotes } from './page-quotes';
import { quotedPassages, scrollToPassage } from './quoted-passages';
import type { Settling } from './use-settling';

type Props = {
  differences: Differences;
  settling: Settling;
  /** The page opened at another answer, whose quote is shown until the user moves. */
  waits: boolean;
};

export function QuoteMarks({ differences, settling: { current, position }, waits }: Props) {
  const { pdf } = useOpenPdf();
  const passages = current && !(waits && !position.id) ? quotedPassages(current, differences) : [];
  useEffect(() => {
    // In one column, showing the passage would hide the differences.
    if (passages[0] && document.querySelector('.divider')?.checkVisibility()) scrollToPassage(passages[0]);
  }, [position]);
  if (!pdf) return null;
  const pages = groupBy(
    passages.filter(({ sha256 }) => sha256 === pdf.sha256),
    ({ page }) => String(page),
  );
  return (
    <>
      {[...pages].map(([page, onPage]) => (
        <PageQuotes key={page} view={pdf.view} passages={onPage} differences={differences} />
      ))}
    </>
  );
}
