// Keeps a form's outline up to date. That reads the whole form and asks the daemon, so it waits for a pause in typing.
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Validation } from '../../api/validation';
import type { Comparison } from './editor';
import { countsOf, outlineOf, type Counts, type OutlineSection } from './outline';
import type { LiveForm } from './use-form';

const PAUSE_MS = 400;
/** A quicker response replaces the last result without a flicker. */
const SLOW_MS = 1000;
const RETRY_MS = 5000;

export type OutlineSource = {
  form: LiveForm;
  /** Validates the answers that the page would hand in now. */
  validate: () => Promise<Validation | undefined>;
  comparison?: Comparison;
};

export type Outline = Counts & { sections: OutlineSection[]; state: 'checking' | 'checked' | 'unchecked' };

function read({ form, comparison }: OutlineSource, validation?: Validation): Outline {
  const sections = outlineOf(form.tree, validation?.errors ?? [], comparison);
  const { toDo, toCheck } = countsOf(sections.flatMap(({ entries }) => entries));
  return { sections, toDo: toDo + (validation?.unlisted ?? 0), toCheck, state: validation ? 'checked' : 'unchecked' };
}

export function useOutline(source: OutlineSource): Outline {
  const [outline, setOutline] = useState((): Outline => ({ ...read(source), state: 'checking' }));
  const hasStarted = useRef(false);
  // The form's owner renders after every edit, which ends this effect. So a result is never shown for other answers.
  useEffect(() => {
    let isCurrent = true;
    let timer = setTimeout(update, hasStarted.current ? PAUSE_MS : 0);
    hasStarted.current = true;

    function show(next: Outline) {
      if (JSON.stringify(next) !== JSON.stringify(outline)) setOutline(next);
    }

    function update() {
      if (outline.state === 'checked') timer = setTimeout(() => show({ ...outline, state: 'checking' }), SLOW_MS);
      void source.validate().then((validation) => {
        if (!isCurrent) return;
        clearTimeout(timer);
        if (!validation) timer = setTimeout(update, RETRY_MS);
        show(read(source, validation));
      });
    }

    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  });
  return outline;
}
