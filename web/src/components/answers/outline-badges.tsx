// A form's indicator. It is green only if the daemon has validated the answers, and Complete has nothing to ask.
import type { Outline } from './use-outline';

export function OutlineBadges({ outline: { state, toDo, toCheck } }: { outline: Outline }) {
  if (state === 'checking') return <span class="badge">Checking…</span>;
  if (state === 'unchecked')
    return (
      <span
        class="badge"
        title="The server could not check the answers, so the outline may not list all that is missing."
      >
        Not checked
      </span>
    );
  if (toDo + toCheck === 0) return <span class="badge good">Nothing missing</span>;
  return (
    <>
      {toDo > 0 && <span class="badge warn">{toDo} to do</span>}{' '}
      {toCheck > 0 && <span class="badge to-check">{toCheck} to check</span>}
    </>
  );
}
