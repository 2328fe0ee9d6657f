import type { Schemas } from '@evidenced/client';
import { TextField } from './text-field';

type Window = Schemas['TimeWindow'];
type Props = { window?: Window; onChange: (window: Window | undefined) => void };

const PARTS = [
  { key: 'from', label: 'From', placeholder: 'e.g. 3 months' },
  { key: 'to', label: 'To', placeholder: 'e.g. 6 months' },
  { key: 'preferred', label: 'Preferred time', placeholder: 'The latest' },
] as const;

/** Three empty fields are no window. */
export function WindowFields({ window, onChange }: Props) {
  const change = (next: Window) => onChange(Object.values(next).some(Boolean) ? next : undefined);
  return (
    <>
      {PARTS.map(({ key, ...field }) => (
        <TextField key={key} {...field} value={window?.[key]} onChange={(text) => change({ ...window, [key]: text })} />
      ))}
    </>
  );
}
