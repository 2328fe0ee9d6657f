import type { ComponentChildren } from 'preact';
import { count } from '../../rules/format';
import { Card } from '../../ui/layout';
import type { PickedList } from './picked-list';

type Props = { list: PickedList; skipped: number; children?: ComponentChildren };

export function ListEnd({ list, skipped, children }: Props) {
  return (
    <Card title="You have reached the end of this list">
      {list.total === 0 && <p>None of its studies lacks your vote in this stage.</p>}
      {skipped > 0 && <p>You skipped {count(skipped, 'study', 'studies')}.</p>}
      {[...list.passedOver].map(([cause, n]) => (
        <p key={cause}>
          {cause}: {count(n, 'study', 'studies')}.
        </p>
      ))}
      <div class="row">{children}</div>
    </Card>
  );
}
