import { useGet } from '../../api/query';
import { Select } from '../../ui/select';

type Props = { synthesis: string; term?: string; onChange: (term?: string) => void };

/** Which value of a script's run a row shows. */
export function TermField({ synthesis, term, onChange }: Props) {
  const values = useGet('/syntheses/{synthesis}/result', { synthesis }).value?.script?.values ?? [];
  if (values.length === 0) return null;
  return (
    <Select
      label="Value"
      none="Choose a value"
      required
      options={values.map((value) => [value.term, `${value.term}: ${value.text}`])}
      value={term}
      onChange={onChange}
    />
  );
}
