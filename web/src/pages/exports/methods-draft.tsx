import { useState } from 'preact/hooks';
import { Button } from '../../ui/controls';
import type { ManuscriptScope } from '../../components/exports/downloads';

/** Odd pieces are in square brackets: what the authors must add. */
const piecesOf = (paragraph: string): string[] => paragraph.split(/(\[[^\]]*\])/);

/** The methods on the page. They are read on request, because that goes through the whole project. */
export function MethodsDraft({ api, previous }: ManuscriptScope) {
  const [text, setText] = useState('');
  return (
    <>
      <div class="row">
        <Button onClick={async () => setText(await (await api.file('/exports/methods.txt', {}, { previous })).text())}>
          Show the methods
        </Button>
      </div>
      <div class="stack" aria-live="polite">
        {text &&
          text
            .split('\n\n')
            .map((paragraph) => (
              <p>{piecesOf(paragraph).map((piece, at) => (at % 2 ? <mark>{piece}</mark> : piece))}</p>
            ))}
      </div>
    </>
  );
}
