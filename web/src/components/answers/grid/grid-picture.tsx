// The table as it is printed, with the cell under the pointer marked.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Cell } from '../../../rules/grid/grid';
import type { GridSource } from '../../../rules/grid/source';
import { useLoad } from '../../../ui/hooks';
import { styleOf } from './box-panel';

export function GridPicture({ paper, marked }: { paper: NonNullable<GridSource['paper']>; marked?: Cell }) {
  const picture = useLoad(paper.picture).value;
  const [isEnlarged, setEnlarged] = useState(false);
  const mark = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (isEnlarged) mark.current?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [marked]);
  return (
    <div class="grid-picture">
      <button type="button" class="quiet" onClick={() => setEnlarged(!isEnlarged)}>
        {isEnlarged ? 'Fit the picture' : 'Enlarge the picture'}
      </button>
      <div role="region" aria-label="Picture of the table" tabIndex={0}>
        <div class={isEnlarged ? 'enlarged' : undefined}>
          {picture && <img src={picture} alt="The table as it is printed" />}
          {picture && marked && <div ref={mark} class="drawn-box" style={styleOf(paper.placeOf(marked))} />}
        </div>
      </div>
    </div>
  );
}
