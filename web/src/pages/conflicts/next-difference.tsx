// The count of open differences. It and the N key go to the next one.
import { neighbour } from '../../components/answers/table/focus';
import { count } from '../../rules/format';
import { useWindowEvent } from '../../ui/hooks';
import { Badge } from '../../ui/layout';

const OPEN = '.suggestion, .undecided';
const TAKES_TEXT = 'input:not([type=checkbox], [type=radio]), textarea, select';

function goToNext(): void {
  const next = neighbour(document, OPEN, document.activeElement ?? document.body) ?? document.querySelector(OPEN);
  next?.scrollIntoView({ block: 'center' });
  next?.querySelector('button')?.focus({ preventScroll: true });
}

export function NextDifference({ remaining }: { remaining: number }) {
  useWindowEvent('keydown', (event) => {
    const isPressed = event.altKey
      ? event.code === 'KeyN'
      : event.key.toLowerCase() === 'n' && !(event.target as Element).matches(TAKES_TEXT);
    if (!isPressed || event.ctrlKey || event.metaKey || remaining === 0) return;
    event.preventDefault();
    goToNext();
  });
  if (remaining === 0) return <Badge tone="good">No differences left</Badge>;
  return (
    <button
      type="button"
      class="badge warn"
      aria-keyshortcuts="N Alt+N"
      title="Next difference: N, or Alt+N while typing"
      onClick={goToNext}
    >
      {count(remaining, 'difference')} left <kbd aria-hidden>N</kbd>
    </button>
  );
}
