import { useState } from 'preact/hooks';
import { Button, type ButtonProps } from '../../ui/controls';
import { useWindowEvent } from '../../ui/hooks';

/** A discard waits for the server, and a reload before its end would bring the draft back. */
export function DiscardButton({ onClick, children, ...button }: ButtonProps) {
  const [isPending, setIsPending] = useState(false);
  useWindowEvent('beforeunload', (event) => isPending && event.preventDefault());

  async function discard() {
    setIsPending(true);
    try {
      await onClick();
    } finally {
      setIsPending(false);
    }
  }
  return (
    <Button {...button} onClick={discard}>
      {isPending ? 'Discarding…' : children}
    </Button>
  );
}
