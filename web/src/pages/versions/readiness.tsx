import { ChecksNote } from '../../components/checks/checks-note';
import { useDraft } from '../../components/manuscript/use-draft';
import { OpenGaps } from './open-gaps';

/** What is left to do before a version. Writing the manuscript runs the checks, so their note waits and reuses them. */
export function Readiness() {
  const draft = useDraft();
  return (
    <>
      <ChecksNote waits={!draft.value && !draft.error} />
      <OpenGaps parts={draft.value?.parts} error={draft.error} />
    </>
  );
}
