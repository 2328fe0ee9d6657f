import { Note } from '../../ui/layout';
import { CopyField } from './copy-field';

/** A link or token that is shown once. */
export function SecretNote({ label, hint, secret }: { label: string; hint: string; secret: string }) {
  return (
    <Note tone="good">
      <CopyField label={label} hint={hint} text={secret} />
    </Note>
  );
}
