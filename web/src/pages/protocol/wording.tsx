import type { Schemas } from '@evidenced/client';

/** The lines that a change removed and added, as rows of a `dl`. */
export function Wording({ change: { before, after } }: { change: Schemas['Amendment'] }) {
  const row = (label: string, text?: string) =>
    text && (
      <div>
        <dt>{label}</dt>
        <dd class="lines">{text}</dd>
      </div>
    );
  return (
    <>
      {row('Removed', before)}
      {row('Added', after)}
    </>
  );
}
