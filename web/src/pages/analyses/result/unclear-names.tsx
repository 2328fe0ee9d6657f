import { Note } from '../../../ui/layout';
import type { Result } from './use-result';

export function UnclearNames({ result: { unclearNames, studies } }: { result: Result }) {
  if (!unclearNames?.length) return null;
  const labels = new Map(studies.map(({ id, label }) => [id, label]));
  return (
    <Note tone="warn">
      <div class="grow stack tight">
        {unclearNames.map(({ studyId, text }) => (
          <p>
            {studyId && labels.has(studyId) && <b>{labels.get(studyId)}: </b>}
            {text}
          </p>
        ))}
      </div>
    </Note>
  );
}
