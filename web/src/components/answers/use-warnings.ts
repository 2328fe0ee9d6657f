// Warnings about impossible numbers. They need all answers, so they wait for a pause in typing.
import { useEffect, useMemo, useRef } from 'preact/hooks';
import { useSubjects } from '../../api/subjects';
import { numberWarnings } from '../../rules/warnings';
import { keyOf } from '../../rules/tree';
import type { LiveForm } from './use-form';

const PAUSE_MS = 500;

/** Returns the look-up by a node's key. A node is redrawn when its warning changes. */
export function useWarnings(form: LiveForm): (key: string) => string | undefined {
  const shown = useRef(new Map<string, string>());
  const { tree } = form;
  const subjects = useSubjects();
  const measured = useMemo(() => [...tree.questions.values()].filter(({ measures }) => measures), [tree]);

  function update() {
    const before = shown.current;
    const asked = measured.length === 0 ? [] : tree.answers.filter((answer) => tree.asks(answer));
    shown.current = new Map(
      numberWarnings(measured, asked, subjects).map(({ place, message }) => [keyOf(place), message]),
    );
    for (const key of [...before.keys(), ...shown.current.keys()])
      if (before.get(key) !== shown.current.get(key)) form.notify(key);
  }

  useEffect(() => {
    const timer = setTimeout(update, PAUSE_MS);
    return () => clearTimeout(timer);
  });
  return (key) => shown.current.get(key);
}
