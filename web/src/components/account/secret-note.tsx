import { useState } from 'preact/hooks';
import { Button, Field } from '../../ui/controls';
import { Note } from '../../ui/layout';

/** A link or token that is shown once. */
export function SecretNote({ label, hint, secret }: { label: string; hint: string; secret: string }) {
  const [copied, setCopied] = useState('');
  return (
    <Note tone="good">
      <div class="row inline grow">
        <Field label={label} hint={hint}>
          <input readOnly value={secret} onFocus={(event) => event.currentTarget.select()} />
        </Field>
        <Button onClick={() => navigator.clipboard.writeText(secret).then(() => setCopied(secret))}>
          {copied === secret ? 'Copied' : 'Copy'}
        </Button>
      </div>
    </Note>
  );
}
