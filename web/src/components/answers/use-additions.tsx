// Narrows a form to what was added to it, until the reader or a problem elsewhere calls for the whole form.
import type { Place } from '@evidenced/client';
import { useRef } from 'preact/hooks';
import { describeAdditions, hasAdditions, showsPlace, type Additions } from '../../rules/additions';
import type { FormTree } from '../../rules/tree';
import { Button } from '../../ui/controls';
import { useRedraw } from '../../ui/hooks';
import { Note } from '../../ui/layout';

/** `needed` are the places that must not be hidden. `advice` says what to do with the additions. */
export function useAdditions(tree: FormTree, additions: Additions | undefined, needed: Place[], advice: string) {
  const redraw = useRedraw();
  const isWhole = useRef(false);
  if (!additions || !hasAdditions(additions)) return {};
  isWhole.current ||= needed.some((place) => !showsPlace(tree, additions, place));

  function showAll() {
    isWhole.current = true;
    redraw();
  }

  const note = (
    <Note>
      <span class="grow">
        {describeAdditions(additions)} {advice}
      </span>
      {!isWhole.current && <Button onClick={showAll}>Show the whole form</Button>}
    </Note>
  );
  return { only: isWhole.current ? undefined : additions, note };
}
