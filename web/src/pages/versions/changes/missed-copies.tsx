import { Note } from '../../../ui/layout';
import type { Changes } from './use-changes';

/** Warns of results that still have the numbers which were corrected in another. */
export function MissedCopies({ changes }: { changes: Changes }) {
  const results = new Map(
    changes.corrections
      .filter(({ unchangedIn }) => unchangedIn?.length)
      .map((each) => [each.studyId + each.result, each]),
  );
  return (
    <>
      {[...results].map(([key, { studyLabel, result, unchangedIn }]) => (
        <Note key={key} tone="warn">
          {studyLabel} was corrected in “{result}”. The old numbers still stand in “{unchangedIn!.join('”, “')}”. If
          that is the same result, correct it there too.
        </Note>
      ))}
    </>
  );
}
