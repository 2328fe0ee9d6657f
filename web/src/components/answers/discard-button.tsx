import { useState } from 'preact/hooks';
import { Button, type ButtonProps } from '../../ui/controls';
import { tracked } from '../../api/commands';

/** A discard waits for the server, and a reload before its end would bring the draft back. */
export function DiscardButton({ onClick, children, ...button }: ButtonProps) {
  const [isPending, setIsPending] = useState(false);

  async function discard() {
    setIsPending(true);
    try {
      await tracked('Discard your changes', async () => onClick(), { refresh: false });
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
