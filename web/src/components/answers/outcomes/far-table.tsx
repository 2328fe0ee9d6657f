import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { useWhenNear } from '../../../ui/long-lists';

type Props = { name: string; isFar: boolean; children: ComponentChildren };

/** An outcome's table, which has some 200 elements. If it `isFar`, only its name is drawn until it nears the screen. */
export function FarTable({ name, isFar, children }: Props) {
  const placeholder = useRef<HTMLDivElement>(null);
  const [isNear, setNear] = useState(false);
  const isDrawn = useRef(false);
  isDrawn.current ||= !isFar || isNear;
  useWhenNear(placeholder, isDrawn.current ? undefined : () => setNear(true));
  if (isDrawn.current) return <>{children}</>;
  return (
    <div ref={placeholder} class="outcome far">
      <strong class="outcome-name">{name}</strong>
    </div>
  );
}
