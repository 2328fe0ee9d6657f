import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { Card } from '../../ui/layout';
import { useQueryState } from '../../ui/location';

type Props = { id: string; title: string; actions?: ComponentChildren; children: ComponentChildren };

/** A card that other pages link to with `?section=ID`. */
export function Section({ id, title, actions, children }: Props) {
  const [{ section }] = useQueryState();
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (section === id) element.current?.scrollIntoView();
  }, [section]);
  return (
    <div ref={element}>
      <Card title={title} actions={actions}>
        {children}
      </Card>
    </div>
  );
}
