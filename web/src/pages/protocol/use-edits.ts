import { useRef } from 'preact/hooks';
import type { Edits } from '../../rules/protocol';
import { useUnsent } from '../../ui/unsent';

export type Draft = { edits: Edits; update: (change: (edits: Edits) => Edits) => void };

/** What is typed in one or more passages, kept over a reload. One of them may be saved while another is typed in. */
export function useEdits(name: string): Draft {
  const [edits = {}, setEdits] = useUnsent<Edits>(`protocol ${name}`);
  const latest = useRef(edits);
  latest.current = edits;
  function update(change: (edits: Edits) => Edits) {
    latest.current = change(latest.current);
    setEdits(Object.keys(latest.current).length > 0 ? latest.current : undefined);
  }
  return { edits, update };
}
