import type { OperationView } from '@evidenced/client';
import { useContext } from 'preact/hooks';
import { useProject } from '../../api/context';
import { count } from '../../rules/format';
import { rowName } from '../../rules/sheet-rows';
import { Button, Choice } from '../../ui/controls';
import { Note } from '../../ui/layout';
import { PicksContext } from './picks';

/** The rows of a load that may have found a namesake of their study. */
export function WeakMatches({ operation: { dryRun, result } }: { operation: OperationView }) {
  const { link } = useProject();
  const { picks, pick, checkAgain } = useContext(PicksContext)!;
  const { weakMatches = [], weaklyMatched = 0 } = result?.bulkUpdate ?? {};
  if (weakMatches.length === 0) return null;
  return (
    <>
      <Note tone="warn">
        {count(weaklyMatched, 'row gives', 'rows give')} only an author and year, or a short title, which another study
        may have too. Check that each has found the right study. If not,{' '}
        {dryRun ? 'leave the row out, or' : 'undo this load and'} add the study’s full title or DOI to the file.
        {weaklyMatched > weakMatches.length &&
          ` The first ${weakMatches.length} are listed: split the file to see all.`}
      </Note>
      {weakMatches.map(({ row, citedAs, studyId, title }) => (
        <div key={row} class="row" role="group" aria-label={rowName(row)}>
          <p class="grow">
            {rowName(row)}: {citedAs} →{' '}
            <a href={link('studies', studyId)} target="_blank" rel="noreferrer">
              {title || 'Open the study'}
            </a>
          </p>
          {dryRun && (
            <Choice
              type="checkbox"
              checked={picks[row] === 'skip'}
              onChange={() => pick(row, picks[row] === 'skip' ? undefined : 'skip')}
            >
              This is another study
            </Choice>
          )}
        </div>
      ))}
      {dryRun && weakMatches.some(({ row }) => picks[row] === 'skip') && (
        <div class="row">
          <Button kind="primary" onClick={checkAgain}>
            Check again without these rows
          </Button>
        </div>
      )}
    </>
  );
}
