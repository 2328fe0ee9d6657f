import { useState } from 'preact/hooks';
import { Button, Field } from '../../ui/controls';

export function CopyField({ label, hint, text }: { label: string; hint?: string; text: string }) {
  const [copied, setCopied] = useState('');
  return (
    <div class="row inline grow">
      <Field label={label} hint={hint}>
        <input readOnly value={text} onFocus={(event) => event.currentTarget.select()} />
      </Field>
      <Button onClick={() => navigator.clipboard.writeText(text).then(() => setCopied(text))}>
        {copied === text ? 'Copied' : 'Copy'}
      </Button>
    </div>
  );
}
