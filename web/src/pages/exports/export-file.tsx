import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { isBlinded } from '../../api/failure';
import { AskButton } from '../../components/blinding/ask-button';
import type { Files } from '../../components/exports/downloads';
import { Download } from '../../ui/controls';

type Props = { name: string; api: Files; load: (api: Files) => Promise<Blob>; children: ComponentChildren };

const omittingHidden = (api: Files): Files => ({
  file: (path, ids, query) => api.file(path, ids, Object.assign({ omitHidden: true }, query)),
});

/** A download. If it would lack hidden work, the user chooses between seeing that work and leaving it out. */
export function ExportFile({ name, api, load, children }: Props) {
  const [state, setState] = useState<'untried' | 'refused' | 'asked'>('untried');

  function explain(error: unknown): never {
    if (!isBlinded(error)) throw error;
    setState('refused');
    throw new Error('This file would lack colleagues’ work on studies that you could still review.', { cause: error });
  }

  return (
    <>
      {/* A new key clears the refusal's message. */}
      <Download key={state === 'asked'} name={name} load={() => load(api).catch(explain)}>
        {children}
      </Download>
      {state === 'refused' && (
        <>
          <AskButton onAsked={() => setState('asked')} />
          <Download name={name} load={() => load(omittingHidden(api))}>
            Download without it
          </Download>
        </>
      )}
    </>
  );
}
